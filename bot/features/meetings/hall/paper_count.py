"""The form with the totals of a paper ballot or a show of hands. It counts, and corrects."""

from __future__ import annotations

from bot.features.assembly.ballot_words import (
    show_wording,
    translate_ballot,
)
from bot.features.assembly.callbacks import EnterPaperCount
from bot.features.assembly.models import Ballot, PaperCount
from bot.features.assembly.operations import ballots, votes
from bot.features.assembly.operations.corrections import changing_facts
from bot.features.ballots.status_and_terms import choice_text, key_text
from bot.features.meetings.agenda import services
from bot.features.meetings.agenda.item_state import is_on_web
from bot.features.meetings.hall import rules
from bot.features.meetings.hall.handlers import open_for_totals, show_hands, show_result
from bot.features.meetings.hall.state import Hall, load_hall
from bot.features.meetings.hall.views import name_marks
from bot.framework.forms.draft import Answers, Draft, FormState
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import ParseContext, Question, Suggestions, Widget
from bot.framework.forms.questions import in_user_language, text_question
from bot.framework.forms.reviews import Review
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Marker, Screen, Text, lines
from bot.lib.parsing.text import MAX_MESSAGE_UTF16_UNITS, paragraph_parser
from bot.lib.refusal import Refusal

ISSUED = "paper_issued"
INVALID = "paper_invalid"
TOTALS = "paper_totals"

LEGEND = "legend"
"""An initial answer that is not asked: the motion and its numbered choices, as plain text."""
PROMPT = "prompt"
"""An initial answer that is not asked: the key of the wording in which TOTALS is asked."""

_parse_lines = paragraph_parser(MAX_MESSAGE_UTF16_UNITS // 2)


def _parse_issued(text: str) -> str:
    return str(rules.parse_number(text))


def _parse_invalid(text: str, context: ParseContext) -> str:
    invalid = rules.parse_number(text)
    issued = int(context.answers.get(ISSUED, invalid))
    if invalid > issued:
        raise Refusal("paper-too-many-invalid", issued=issued)
    return str(invalid)


def _show_legend(answers: Answers) -> Suggestions:
    return Suggestions(hint=Text.of("as-is", text=answers.get(LEGEND, "")))


PAPER_COUNT_FORM = Form(
    "paper_count",
    (
        text_question(ISSUED, _parse_issued),
        Question(INVALID, _parse_invalid),
        Question(
            TOTALS,
            lambda text, _context: _parse_lines(text),
            widget=Widget.TEXTAREA,
            suggest=_show_legend,
            prompt_key=lambda answers: answers.get(PROMPT, TOTALS),
        ),
    ),
)

routes = Routes(Permission.RUN_MEETING, marker=Marker.BALLOT)


def _load_hall(request: Request, ballot: Ballot) -> Hall:
    return load_hall(request, services.get_meeting(request, ballot), ballot)


def start_count(request: Request, ballot: Ballot) -> Answers:
    """Return the legend and, for a correction, the numbers that were entered."""
    ballots.check_takes_paper_count(ballot)
    if not _load_hall(request, ballot).takes_totals:
        raise Refusal("ballot-is-not-open")
    legend = [show_wording(ballot)]
    for number, key in rules.number_keys(ballot).items():
        legend.append(Text.of("paper-legend", number=number, choice=key_text(ballot, key)))
    answers = {PROMPT: "paper_rankings" if ballot.is_ranked else TOTALS}
    if count := ballot.paper_count:
        answers |= {ISSUED: str(count.issued), INVALID: str(count.invalid)}
        totals = rules.format_totals(ballot, count)
        if is_on_web(request) or ballot.is_on_paper:  # a chat lists a paper count's three answers
            answers[TOTALS] = totals
        else:  # a chat would not ask a question that has an answer
            legend.append(Text.of("paper-so-far", totals=totals))
    answers[LEGEND] = in_user_language(request, Text.of("lines", lines=tuple(legend)))
    if not ballot.is_on_paper:
        return FormState(answers).hiding(ISSUED, INVALID)
    return answers


def check_issued(request: Request, draft: Draft, answer: str) -> None:
    """Raise Refusal if more papers were handed out than there were voters in the hall."""
    if not answer:  # it is not asked for a show of hands
        return
    ballot = request.store.ballots.get(draft.subject)
    box = request.store.votes.load_box(ballot)
    present = len(box.present)
    if int(answer) > present:
        raise Refusal("paper-too-many-issued", present=present)


def check_totals(request: Request, draft: Draft, answer: str) -> None:
    """Raise Refusal if the totals cannot be read, or there were too few voters to give them."""
    ballot = request.store.ballots.get(draft.subject)
    answers = draft.answers
    totals = _parse_totals(request, ballot, answer)
    if not ballot.is_on_paper:
        rules.check_totals(ballot, totals, len(_load_hall(request, ballot).present))
    elif ISSUED in answers and INVALID in answers:
        rules.check_totals(ballot, totals, int(answers[ISSUED]) - int(answers[INVALID]))


def _parse_totals(request: Request, ballot: Ballot, text: str) -> dict[str, int]:
    return rules.parse_totals(translate_ballot(ballot, request.language), text)


def _read_count(request: Request, ballot: Ballot, answers: Answers) -> PaperCount:
    totals = _parse_totals(request, ballot, answers[TOTALS])
    if not ballot.is_on_paper:
        return PaperCount(rules.count_fewest_voters(ballot, totals), 0, totals)
    if ISSUED not in answers:  # it was a show of hands when the form was opened
        raise Refusal("button-expired")
    return PaperCount(int(answers[ISSUED]), int(answers[INVALID]), totals)


def describe_count(request: Request, ballot: Ballot, answers: Answers) -> Review:
    """Show the totals as they were understood, and how many voters they leave unaccounted for."""
    count = _read_count(request, ballot, answers)
    summary = [show_wording(ballot)]
    labels = name_marks(ballot)
    for choice, total in count.totals.items():
        label = labels.get(choice, choice_text(ballot, choice))  # a ranking has several marks
        summary.append(Text.of("hall-group", mark=label, count=total))

    voter_count = count.issued - count.invalid
    missing_key = "paper-missing"
    if not ballot.is_on_paper:
        voter_count = len(_load_hall(request, ballot).present)
        missing_key = "result-silent"
    missing = voter_count - sum(count.totals.values())
    if missing > 0 and not ballot.has_several_marks:
        summary.append(Text.of(missing_key, count=missing))
    return Review(Text("paper-review"), lines(*summary), quoted_keys=[TOTALS])


@routes.form(
    EnterPaperCount,
    PAPER_COUNT_FORM,
    refresh=show_hands,
    initial=start_count,
    preview=describe_count,
    checks={ISSUED: check_issued, TOTALS: check_totals},
)
def submit_count(request: Request, ballot: Ballot, answers: Answers) -> Screen:
    services.check_is_changeable(request, ballot)
    count = _read_count(request, ballot, answers)
    with changing_facts(request, ballot):
        counted = votes.enter_paper_count(request, open_for_totals(request, ballot), count)
    return show_result(request, counted)


FEATURE = routes.feature()
