"""Handlers with which a teller enters the totals of a ballot held on paper, and so closes it."""

from __future__ import annotations

import json

from bot.ballots import callbacks
from bot.ballots.closing_and_run_offs.services import count_and_notify
from bot.ballots.overview.rules import Ballot, BallotKind, Choice, check_is_open
from bot.ballots.paper import rules
from bot.ballots.paper.rules import parse_number
from bot.ballots.quorum_and_counting.rules import PaperCount
from bot.ballots.results.handlers import show_ballot_by_id
from bot.ballots.verification.comparison import compute_commitments
from bot.ballots.verification.services import close_and_commit
from bot.ballots.voting.handlers import show_ballot
from bot.ballots.voting.views import ballot_text, choice_text
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, Route
from bot.ui.forms.engine import Answers, Draft, Form, ParseContext, Question, Suggestions, Widget
from bot.ui.forms.questions import text_question
from bot.ui.forms.services import open_form
from bot.ui.parsing.text import MAX_MESSAGE_UTF16_UNITS, paragraph_parser
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, Text

_parse_lines = paragraph_parser(MAX_MESSAGE_UTF16_UNITS // 2)


def _parse_invalid(text: str, context: ParseContext) -> str:
    invalid = parse_number(text)
    if invalid > (issued := int(context.answers.get("paper_issued", invalid))):
        raise Refusal("paper-too-many-invalid", issued=issued)
    return str(invalid)


def _show_legend(answers: Answers) -> Suggestions:
    return Suggestions(hint=Text.of("as-is", text=answers.get("legend", "")))


# The initial answers "legend" and "layout" describe the ballot's choices.
PAPER_COUNT_FORM = Form(
    "paper_count",
    (
        text_question("paper_issued", lambda text: str(parse_number(text))),
        Question("paper_invalid", _parse_invalid),
        Question(
            "paper_totals",
            lambda text, _context: _parse_lines(text),
            widget=Widget.TEXTAREA,
            suggest=_show_legend,
            prompt_key=lambda answers: answers.get("layout", "paper_totals"),
        ),
    ),
)


def start_paper_count(request: Request, callback: callbacks.StartPaperCount) -> Screen:
    ballot = _get_open_ballot(request, callback.ballot_id)
    translator = request.app.renderer.translator
    initial = {
        "legend": translator.to_plain_text(legend_text(ballot), request.language),
        "layout": "paper_rankings" if ballot.kind is BallotKind.RANKED else "paper_totals",
    }
    return open_form(request, PAPER_COUNT_FORM, subject_id=ballot.id, initial=initial)


def _get_open_ballot(request: Request, ballot_id: int) -> Ballot:
    ballot = request.store.ballots.get(ballot_id)
    if not (ballot.is_on_paper and ballot.has_opened):
        raise Refusal("button-expired")
    check_is_open(ballot, request.now)
    return ballot


def check_issued(request: Request, draft: Draft, answer: str) -> None:
    present = request.store.ballots.count_present(request.store.ballots.get(draft.subject))
    if int(answer) > present:
        raise Refusal("paper-too-many-issued", present=present)


def check_totals(request: Request, draft: Draft, _answer: str) -> None:
    if {"paper_issued", "paper_invalid"} <= draft.answers.keys():
        rules.check_totals(*_read_count(request, draft))


def _read_count(request: Request, draft: Draft) -> tuple[Ballot, PaperCount]:
    ballot, answers = request.store.ballots.get(draft.subject), draft.answers
    totals = rules.parse_totals(ballot, answers["paper_totals"])
    return ballot, PaperCount(int(answers["paper_issued"]), int(answers["paper_invalid"]), totals)


def review_paper_count(request: Request, draft: Draft) -> Text:
    return review_text(*_read_count(request, draft))


def submit_paper_count(request: Request, draft: Draft) -> Screen:
    """Save and journal the totals, then close and count the ballot, and show its result."""
    ballot, count = _read_count(request, draft)
    request.store.paper_counts.add(ballot.id, count, ref=request.actor.ref, now=request.now)
    request.audit(
        "papers counted",
        ballot=ballot.id,
        issued=count.issued,
        invalid=count.invalid,
        totals=json.dumps(count.totals, sort_keys=True),
        **compute_commitments(request.store, ballot.id, "paper"),
    )
    close_and_commit(request, ballot.id, at=request.now)
    count_and_notify(request, request.store.ballots.get(ballot.id))
    return show_ballot_by_id(request, ballot.id)


def legend_text(ballot: Ballot) -> Text:
    """Number the choices as `parse_totals` expects them."""
    numbered = dict(enumerate(ballot.choices, 1))
    if ballot.kind is BallotKind.RANKED:
        numbered[0] = numbered.pop(len(numbered))
    lines = (
        Text.of("paper-legend", number=number, choice=choice_text(ballot, key))
        for number, key in numbered.items()
    )
    return Text.of("lines", lines=tuple(lines))


def review_text(ballot: Ballot, count: PaperCount) -> Text:
    """Show the totals as they were understood, and how many papers they leave unaccounted for."""
    lines = [ballot_text("paper-review", ballot)]
    tally_key = "paper-ranking-tally" if ballot.kind is BallotKind.RANKED else "result-tally"
    for choice, papers in count.totals.items():
        key = "result-tally-abstain" if choice == Choice.ABSTAIN else tally_key
        lines.append(Text.of(key, choice=choice_text(ballot, choice), votes=papers))
    missing = count.issued - count.invalid - sum(count.totals.values())
    if missing > 0:
        lines.append(Text.of("paper-missing", count=missing))
    return Text.of("lines", lines=tuple(lines))


FEATURE = Feature(
    routes=(
        Route(callbacks.StartPaperCount, start_paper_count, Permission.COUNT_PAPERS, show_ballot),
    ),
    forms=(
        FormRoute(
            PAPER_COUNT_FORM,
            Permission.COUNT_PAPERS,
            submit_paper_count,
            show_ballot_by_id,
            {"paper_issued": check_issued, "paper_totals": check_totals},
            subject="ballot",
            warning=review_paper_count,
            precondition=_get_open_ballot,
        ),
    ),
)
