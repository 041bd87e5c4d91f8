"""The questions that describe one ballot, and their conversion to and from the record."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from itertools import count

from bot.features.assembly.ballot_words import LEGAL_FORM_QUESTION
from bot.features.assembly.counting.choices import MAX_OPTIONS, count_allowed_marks
from bot.features.assembly.counting.majorities import allows_most_votes
from bot.features.assembly.models import (
    LEGAL_FORM_KEYS,
    Ballot,
    BallotKind,
    Bilingual,
    Meeting,
    Option,
    Procedure,
    Threshold,
    ThresholdBase,
    VotingTerms,
)
from bot.features.assembly.operations.ballots import (
    get_body_terms,
    may_change_procedural,
    may_reword,
)
from bot.features.assembly.operations.roll import list_invited_ids
from bot.features.ballots import election_form, legal_form, resolutions
from bot.features.ballots.election_form import CANDIDATES
from bot.features.ballots.legal_form import OFFERED, OWN_LEGAL_FORMS
from bot.features.ballots.milestones import list_milestone_titles, list_open_milestones
from bot.framework.forms import questions
from bot.framework.forms.draft import (
    Answers,
    Draft,
    FormState,
    also_offered_key,
    merge,
)
from bot.framework.forms.form import UnusableChoices
from bot.framework.forms.question_types import Choices, ParseContext, Question, Tell, Widget
from bot.framework.forms.questions import (
    YES,
    Condition,
    picked_ids,
    to_picked,
    to_picked_id,
    yes_or_no,
)
from bot.framework.forms.reading import TEXTS_KEY
from bot.framework.request import Context
from bot.framework.screen import Text
from bot.lib.parsing.choices import ChoiceKeys, read_choice
from bot.lib.parsing.text import (
    filled_lines,
    normalise_filled,
    paragraph_parser,
    reason_parser,
    shorten_line,
    split_list,
    strip_list_markers,
)
from bot.lib.parsing.text_folding import fold_words
from bot.lib.refusal import Refusal
from bot.lib.vocabulary.ballots import AND_PATTERN, BUILT_IN_CHOICE_PATTERN, OR_PATTERN

MAX_QUESTION_CHARS = 1000
MAX_OPTION_CHARS = 80
_MAX_TYPED_OPTIONS = 2 * MAX_OPTIONS
"""With room for lines that are left out, such as "abstain". A longer list is refused unread."""
MAX_OWN_LEGAL_FORMS = MAX_OPTIONS - len(LEGAL_FORM_KEYS)
MAX_REASON_CHARS = 300
MAX_RESOLUTION_CHARS = 1500

QUESTION = "ballot_question"
CORRECTION = "ballot_correction"
KIND = "ballot_kind"
ELECTS = "ballot_elects"
OPTIONS = "ballot_options"
SEATS = "ballot_seats"
RESOLUTION = "ballot_resolution"
ELECTED_SEATS = "ballot_elected_seats"
PROCEDURE = "ballot_procedure"
MAJORITY = "ballot_majority"
IS_PROCEDURAL = "ballot_is_procedural"
MILESTONE = "ballot_milestone"
LEAVES_OUT = "ballot_leaves_out"
LEFT_OUT = "ballot_left_out"
LEFT_OUT_REASON = "ballot_left_out_reason"

ELECTION = "election"
"""A kind in the form only: a choice among people, or among organisations for a body's seats."""
LEGAL_FORM = "legal_form"
"""A kind in the form only: the ready-made choice among legal forms."""
PEOPLE = "people"
ORGANISATIONS = "organisations"
"""The answers to ELECTS. Once saved, an election of people is edited as an ordinary choice."""
NO_SEATS = "order"
"""The answer about seats for a ballot that only puts its options in order."""

_REPLACED_KEY = "ballot_replaced_options"
"""The entry of a draft that keeps typed look-alikes of built-in choices. It is not submitted."""
_CONTENT_KEYS = (KIND, OPTIONS, SEATS, *election_form.KEYS, ELECTED_SEATS)
_STRICTER_THRESHOLDS = {
    "two_thirds": Threshold.TWO_THIRDS,
    "three_quarters": Threshold.THREE_QUARTERS,
    "unanimous": Threshold.UNANIMOUS,
}
_FORMER_MAJORITIES = {
    "half_of_all": VotingTerms(base=ThresholdBase.ELIGIBLE),
    "two_thirds_of_all": VotingTerms(threshold=Threshold.TWO_THIRDS, base=ThresholdBase.ELIGIBLE),
    "three_quarters_of_all": VotingTerms(
        threshold=Threshold.THREE_QUARTERS, base=ThresholdBase.ELIGIBLE
    ),
    "all": VotingTerms(threshold=Threshold.UNANIMOUS, base=ThresholdBase.ELIGIBLE),
}
"""A stored ballot may have these, and an edit keeps them. For a new one the body sets the base."""
_MAJORITIES = {
    "body": VotingTerms(),
    **{answer: VotingTerms(threshold=share) for answer, share in _STRICTER_THRESHOLDS.items()},
    "most_votes": VotingTerms(threshold=Threshold.PLURALITY),
    **_FORMER_MAJORITIES,
}
"""The terms that each answer to the question about the majority asks for."""
_IMPOSSIBLE_CHOICE_TEXT_KEYS = {
    ELECTION: "ballot-impossible-election",
    ORGANISATIONS: "ballot-impossible-election",
    "most_votes": "ballot-impossible-most_votes",
    Procedure.PAPER: "ballot-impossible-paper",
}
KIND_NAMES: Mapping[str, Text] = {
    BallotKind.MOTION: Text("ballot-kind-name-motion"),
    BallotKind.CHOICE: Text("ballot-kind-name-choice"),
    BallotKind.RANKING: Text("ballot-kind-name-ranking"),
    LEGAL_FORM: Text("ballot-kind-name-legal_form"),
    ELECTION: Text("ballot-kind-name-election"),
}
_BUILT_IN_LOOK_ALIKE = re.compile(BUILT_IN_CHOICE_PATTERN)
"""Matches the folded words of an option that means "against all" or "abstain"."""

parse_question = paragraph_parser(MAX_QUESTION_CHARS)


def parse_options(text: str, _context: ParseContext) -> str:
    """Return one title on each line, without the list's bullets or numbers.

    Raises:
        Refusal: If there are too many, or one is too long, repeated or a built-in choice.
    """
    titles = strip_list_markers(normalise_filled(text.splitlines()))
    if not titles:
        raise Refusal("answers-empty")
    if len(titles) > MAX_OPTIONS:
        raise Refusal("ballot-too-many-options", most=MAX_OPTIONS)
    seen = set()
    for title in titles:
        if len(title) > MAX_OPTION_CHARS:
            raise Refusal(
                "ballot-option-too-long",
                option=shorten_line(title, MAX_OPTION_CHARS),
                most=MAX_OPTION_CHARS,
            )
        if title.casefold() in seen:
            raise Refusal("ballot-same-options", option=title)
        if _is_built_in(title):
            raise Refusal("ballot-only-built-in-options", option=title)
        seen.add(title.casefold())
    return "\n".join(titles)


def _is_built_in(title: str) -> bool:
    return bool(_BUILT_IN_LOOK_ALIKE.fullmatch(" ".join(fold_words(title))))


def _split_options(text: str, answers: Answers) -> list[str]:
    """Return the lines of a list, or the parts of one that is typed in a single line.

    "Anna Orlova, director" stays one candidate, since only its first part begins like a name. The
    review shows what was understood (product rule 9).
    """
    lines = filled_lines(text)
    if len(lines) != 1 or not has_options(answers):
        return lines
    if _is_choice(answers):
        return split_list(text)
    names = split_list(text, f"{OR_PATTERN}|{AND_PATTERN}")
    if all(name.partition(" ")[0].istitle() for name in names):
        return names
    return lines


def _take_options(text: str, context: ParseContext) -> dict[str, str | None]:
    """Parse typed options, leaving out those that mean "against all" or "abstain".

    The built-in choices stand in for them, and the review says so. If no other option is left, the
    whole text goes to `parse_options`, which refuses it.
    """
    typed_lines = _split_options(text, context.answers)
    if len(typed_lines) > _MAX_TYPED_OPTIONS:
        raise Refusal("ballot-too-many-options", most=MAX_OPTIONS)
    option_lines = []
    replaced_lines = []
    for line in typed_lines:
        if any(_is_built_in(title) for title in strip_list_markers([line.strip()])):
            replaced_lines.append(line)
        else:
            option_lines.append(line)
    options_text = "\n".join(option_lines)
    if not options_text.strip():
        options_text = text
    options = parse_options(options_text, context)
    answers = {OPTIONS: options, _REPLACED_KEY: "\n".join(replaced_lines) or None}
    resolution = context.answers.get(RESOLUTION)
    old_titles = context.answers.get(OPTIONS, "").splitlines()
    if resolution and old_titles:
        titles = options.splitlines()
        answers[RESOLUTION] = resolutions.follow_options(resolution, old_titles, titles)
    return answers


def _parse_own_legal_forms(text: str, context: ParseContext) -> str:
    options = parse_options(text, context)
    if len(options.splitlines()) > MAX_OWN_LEGAL_FORMS:
        raise Refusal("ballot-too-many-options", most=MAX_OWN_LEGAL_FORMS)
    return options


def _note_replaced(answers: Answers) -> list[Text]:
    lines = answers.get(_REPLACED_KEY, "").splitlines()
    titles = strip_list_markers(line.strip() for line in lines)
    return [Text.of("ballot-built-in-instead", option=title) for title in titles]


def _parse_resolution(text: str, context: ParseContext) -> str:
    """Return the field with the winner's place as it is stored, so that the review shows it.

    Where the form does not ask for the options, `from_answers` is the first to read the field.
    """
    text = paragraph_parser(MAX_RESOLUTION_CHARS)(text)
    if text.endswith("?"):
        raise Refusal("ballot-resolution-is-question")
    titles = context.answers.get(OPTIONS, "").splitlines()
    if not titles or _is_legal_form(context.answers):
        return text
    return resolutions.read_resolutions(text, titles).to_text()


def _seats_question(key: str, choices: tuple[str, ...], when: Condition) -> Question:
    numbers = [str(number) for number in range(1, MAX_OPTIONS + 1)]

    def parse(text: str, _context: ParseContext) -> str:
        answer = text.strip()
        if answer not in choices and answer not in numbers:
            raise Refusal("ballot-seats-shape", most=MAX_OPTIONS)
        return answer

    def display(answer: str) -> Text | str:
        return Text("ballot-seats-order") if answer == NO_SEATS else answer

    return Question(
        key,
        parse,
        choices=Choices(choices, label_prefix="ballot-seats"),
        when=when,
        display=display,
    )


def _limit_choice(question: Question, choice: str, is_possible: Condition) -> Question:
    """Return the question with one choice that depends on the other answers."""

    def offers(value: str, answers: FormState) -> bool:
        return value != choice or is_possible(answers)

    def parse(text: str, context: ParseContext) -> str:
        if not offers(text, context.state):
            raise Refusal(_IMPOSSIBLE_CHOICE_TEXT_KEYS[choice])
        return question.parse(text, context)

    def is_on_offer(value: str, answers: FormState) -> bool:
        return offers(value, answers) and question.choices.offers(value, answers)

    return replace(question, choices=replace(question.choices, offers=is_on_offer), parse=parse)


def _is_kind(*kinds: str) -> Callable[[Answers], bool]:
    return lambda answers: answers.get(KIND) in kinds


def _is_shown(key: str) -> Condition:
    return lambda state: not state.is_hidden(key)


def _leaves_out(answers: Answers) -> bool:
    return answers.get(LEAVES_OUT) == YES


def _takes_options(answers: FormState) -> bool:
    """Return whether the form asks for options.

    It also does when the kind is hidden, as in an opened ballot, whose options can be retitled.
    """
    return has_options(answers) or not _is_shown(KIND)(answers)


def _takes_resolution(answers: FormState) -> bool:
    has_winners = _takes_options(answers) and answers.get(SEATS) != NO_SEATS
    return has_winners or _is_legal_form(answers)


def _elects_people(answers: Answers) -> bool:
    return answers.get(KIND) == ELECTION and answers.get(ELECTS) == PEOPLE


def elects_organisations(answers: Answers) -> bool:
    return answers.get(KIND) == ELECTION and not _elects_people(answers)


def has_options(answers: Answers) -> bool:
    return _is_choice(answers) or _elects_people(answers)


def _takes_elected_seats(answers: Answers) -> bool:
    """Return False for a single person, who stands for one seat and is voted for or against."""
    has_single_person = _elects_people(answers) and len(answers.get(OPTIONS, "").splitlines()) == 1
    return answers.get(KIND) == ELECTION and not has_single_person


def _takes_text(answers: Answers) -> bool:
    """Return False where the question is ready-made, unless the user has typed her own."""
    is_ready_made = _is_legal_form(answers) or elects_organisations(answers)
    return QUESTION in answers or not is_ready_made


def _splits_text(answers: FormState) -> bool:
    """Return whether a chat takes the question and its options in one message."""
    return is_new(answers) and _is_shown(OPTIONS)(answers) and has_options(answers)


_is_choice = _is_kind(BallotKind.CHOICE, BallotKind.RANKING)
_is_legal_form = _is_kind(LEGAL_FORM)
is_new = _is_shown(OFFERED)
"""Whether the answers are those of a new ballot. An edit hides the legal forms on offer."""


def _choose_text_prompt(answers: FormState, of_motion: str) -> str:
    if not is_new(answers):
        return QUESTION
    if answers.get(KIND) == BallotKind.MOTION:
        return of_motion
    return "ballot_post" if _elects_people(answers) else "ballot_choice"


def _ask_with_options(answers: FormState) -> Text | None:
    if not _splits_text(answers) or OPTIONS in answers:
        return None
    if _elects_people(answers):
        return Text("ballot-ask-post-and-people")
    return Text("ballot-ask-question-and-options")


def build_text_question(
    parse: Callable[[str], str] = parse_question, motion_prompt: str = "ballot_motion"
) -> Question:
    """Build the question for a ballot's words, which is worded and read according to its kind."""
    return replace(
        questions.text_question(QUESTION, parse, Widget.TEXTAREA, when=_takes_text),
        prompt_key=lambda answers: _choose_text_prompt(answers, motion_prompt),
        chat_prompt=_ask_with_options,
    )


def _change_kind(kind: str, context: ParseContext) -> dict[str, str | None]:
    """Return what follows from choosing another kind."""
    answers = context.answers
    old_kind = answers.get(KIND)
    updates: dict[str, str | None] = {KIND: kind, PROCEDURE: answers.get(PROCEDURE, Procedure.OPEN)}
    if old_kind == LEGAL_FORM and OFFERED in answers and _is_choice({KIND: kind}):
        question, options = legal_form.spell_out(answers)
        return {**updates, QUESTION: answers.get(QUESTION, question), OPTIONS: options}
    if old_kind == LEGAL_FORM:
        updates |= {RESOLUTION: "", MILESTONE: ""}
    if kind == LEGAL_FORM:
        updates |= {RESOLUTION: "", MILESTONE: answers[legal_form.MILESTONE_ID]}
    if kind == ELECTION:  # its secrecy is a deciding question
        updates |= {ELECTS: None, PROCEDURE: None}
    if old_kind == BallotKind.MOTION and QUESTION in answers and TEXTS_KEY not in answers:
        # A page's field is not kept as a message, so the options are read from it here.
        keys = ChoiceKeys(QUESTION, OPTIONS, deadline="")
        read = read_choice(answers[QUESTION], context.now, keys).values
        if read.keys() == {QUESTION, OPTIONS}:
            updates |= read
    return updates


def start_answers(context: Context, kind: str) -> dict[str, str]:
    """Return the answers of a form that opens with its kind chosen."""
    facts = ParseContext(legal_form.look_up_facts(context), context.now)
    return merge({}, _change_kind(kind, facts))


def build_kind_question(polls: tuple[str, ...] = (), prompt: str = KIND) -> Question:
    """Build the first question. The kind is never inferred from a text (product rule 10).

    Args:
        polls: Choices that come first, and for which the form's route opens another form.
    """
    kinds = (BallotKind.MOTION, BallotKind.CHOICE, BallotKind.RANKING, LEGAL_FORM, ELECTION)
    question = questions.choice_question(KIND, (*polls, *map(str, kinds)))

    def offers(kind: str, answers: FormState) -> bool:
        if is_new(answers):
            return True
        may_elect = kind != ELECTION or election_form.is_possible(answers)
        return may_elect and kind not in {*polls, LEGAL_FORM}

    def take_kind(text: str, context: ParseContext) -> Mapping[str, str | None]:
        answers = context.state
        kind = question.parse(text, context)
        if not offers(kind, answers):
            raise Refusal(_IMPOSSIBLE_CHOICE_TEXT_KEYS.get(kind, "form-choose-button"))
        if not is_new(answers) or kind in {answers.get(KIND), *polls}:
            return {KIND: kind}
        return _change_kind(kind, context)

    return replace(
        question,
        choices=replace(question.choices, offers=offers),
        parse_many=take_kind,
        display=lambda kind: KIND_NAMES.get(kind, kind),
        prompt_key=lambda answers: prompt if is_new(answers) else KIND,
        has_own_page=True,
    )


ELECTION_QUESTIONS = (
    replace(
        _limit_choice(
            questions.choice_question(
                ELECTS,
                (PEOPLE, ORGANISATIONS),
                when=lambda answers: answers.get(KIND) == ELECTION and _is_shown(KIND)(answers),
            ),
            ORGANISATIONS,
            election_form.is_possible,
        ),
        has_own_page=True,
    ),
    *election_form.build_questions(elects_organisations),
)
"""What an election asks right after the kind."""
CORRECTION_QUESTION = questions.optional_text(CORRECTION, parse_question, Widget.TEXTAREA)
CONTENT_QUESTIONS = (
    Question(
        OPTIONS,
        parse_options,
        widget=Widget.TEXTAREA,
        when=_takes_options,
        parse_many=_take_options,
        notes=_note_replaced,
        prompt_key=lambda answers: "ballot_people" if _elects_people(answers) else OPTIONS,
    ),
    legal_form.build_question(_is_legal_form, _parse_own_legal_forms),
    Question(
        OWN_LEGAL_FORMS,
        _parse_own_legal_forms,
        widget=Widget.TEXTAREA,
        when=_is_legal_form,
        optional=True,
        default="",
        tell=Tell.ALWAYS,
    ),
    replace(_seats_question(SEATS, ("1", "2", "3", NO_SEATS), _is_choice), default="1"),
    Question(
        RESOLUTION,
        _parse_resolution,
        widget=Widget.TEXTAREA,
        when=_takes_resolution,
        prompt_key=lambda answers: "legal_resolution" if _is_legal_form(answers) else RESOLUTION,
        optional=True,
        empty_text_key="ballot-resolution-usual",
        skip_key="ballot-resolution-usual",
        default="",
    ),
    _seats_question(ELECTED_SEATS, (), _takes_elected_seats),
    election_form.build_candidates_question(elects_organisations),
)
REMOTE_PROCEDURE_QUESTION = questions.choice_question(
    PROCEDURE, (str(Procedure.OPEN), str(Procedure.SECRET))
)
"""Only an election asks it. Choosing any other kind answers it with "Open"."""
HALL_PROCEDURE_QUESTION = _limit_choice(
    questions.choice_question(PROCEDURE, tuple(map(str, Procedure))),
    Procedure.PAPER,
    _is_shown(IS_PROCEDURAL),  # which it is only in a hall
)


def _offers_majority(choice: str, answers: Answers) -> bool:
    """Offer a withdrawn majority only to a ballot that has it already."""
    return choice not in _FORMER_MAJORITIES or choice == answers.get(MAJORITY)


RULE_QUESTIONS = (
    _limit_choice(
        replace(
            questions.choice_question(
                MAJORITY, Choices(tuple(_MAJORITIES), offers=_offers_majority), default="body"
            ),
            when=lambda answers: answers.get(KIND) != BallotKind.RANKING,
        ),
        "most_votes",
        lambda answers: answers.get(KIND) != BallotKind.MOTION or not _is_shown(KIND)(answers),
    ),
    questions.pick(
        MILESTONE,
        options=list_open_milestones,
        labels=list_milestone_titles,
        optional=True,
        tell=Tell.NEVER,
    ),
    questions.switch(LEAVES_OUT, default=False),
    questions.pick_organisation(LEFT_OUT, many=True, when=_leaves_out),
    questions.text_question(LEFT_OUT_REASON, reason_parser(MAX_REASON_CHARS), when=_leaves_out),
)


def list_too_weak_choices(
    body_terms: VotingTerms, answers: FormState, base: Ballot
) -> UnusableChoices:
    """Return the ranking and "Most votes", if the body that votes needs more than they give.

    So too a majority that is no stricter than the body's, unless it is chosen: it does no harm.

    Args:
        base: The ballot that the form began with. It says what the form does not ask.
    """
    is_election = base.is_election
    if _is_shown(KIND)(answers):
        is_election = elects_organisations(answers)
    unusable = {}
    if not allows_most_votes(body_terms, is_election=False):  # an election is a kind of its own
        unusable[KIND, str(BallotKind.RANKING)] = Refusal("ballot-ranking-too-weak")
    if not allows_most_votes(body_terms, is_election=is_election):
        unusable[MAJORITY, "most_votes"] = Refusal("ballot-most-votes-too-weak")
    strictness = list(Threshold).index
    for answer, threshold in _STRICTER_THRESHOLDS.items():
        is_stricter = strictness(threshold) > strictness(body_terms.threshold)
        if not is_stricter and answer != answers.get(MAJORITY):
            unusable[MAJORITY, answer] = Refusal("form-choose-button")
    return unusable


def find_unusable_choices(context: Context, draft: Draft) -> UnusableChoices:
    """Rule out choices in the form of a new ballot under an agenda item, or in a ballot's edit."""
    if context.app.forms[draft.form].form.is_edit:
        ballot = context.store.ballots.get(draft.subject)
    else:
        ballot = Ballot(meeting_id=context.store.agenda.get(draft.subject).meeting_id, question="")
    return list_too_weak_choices(get_body_terms(context, ballot), draft.state, ballot)


def initial_answers(_context: Context) -> FormState:
    """Hide what a new ballot cannot have."""
    return FormState().hiding(CORRECTION)


def offer_former_members(context: Context, meeting: Meeting) -> dict[str, str]:
    """Let those who have left since a past meeting stand in its ballots, or be left out of them."""
    participant_ids = questions.list_participants(context).keys()
    seat_ids = set(list_invited_ids(context, meeting))
    former_ids = to_picked(seat_ids - participant_ids)
    return {also_offered_key(CANDIDATES): former_ids, also_offered_key(LEFT_OUT): former_ids}


def list_fixed_keys(ballot: Ballot) -> tuple[str, ...]:
    """Return the questions that a ballot's subject or previous round has answered for good."""
    if ballot.subject_kind and not ballot.is_election:
        return (QUESTION, *_CONTENT_KEYS, RESOLUTION, IS_PROCEDURAL)
    if not ballot.previous_id:
        return ()
    if _may_have_resolution(ballot):
        return _CONTENT_KEYS
    return (*_CONTENT_KEYS, RESOLUTION)


def _may_have_resolution(ballot: Ballot) -> bool:
    """Return whether options win in it. In an election, its subject says what that means."""
    return bool(ballot.options and ballot.seats and not ballot.subject_kind)


def to_answers(ballot: Ballot) -> dict[str, str]:
    """Return the answers that can still be changed."""
    answers = {
        QUESTION: ballot.question,
        **_content_to_answers(ballot),
        RESOLUTION: resolutions.list_typed(ballot).to_text(),
        PROCEDURE: str(ballot.procedure),
        MAJORITY: _majority_to_answer(ballot.terms),
        IS_PROCEDURAL: yes_or_no(ballot.is_procedural),
        MILESTONE: to_picked_id(ballot.milestone_id),
        LEAVES_OUT: yes_or_no(ballot.left_out_ids),
        LEFT_OUT: to_picked(ballot.left_out_ids),
        LEFT_OUT_REASON: ballot.left_out_reason or "",
    }
    for key in list_fixed_keys(ballot):
        del answers[key]
    if not ballot.opened_at:
        return answers

    editable_keys = []
    if may_reword(ballot):
        editable_keys.append(QUESTION)
        if answers.get(OPTIONS):
            editable_keys.append(OPTIONS)
        if _may_have_resolution(ballot):
            editable_keys.append(RESOLUTION)
    if may_change_procedural(ballot):
        editable_keys.append(IS_PROCEDURAL)
    if not ballot.final_at:
        editable_keys.append(MILESTONE)
    answers = {key: answers[key] for key in editable_keys if key in answers}
    if ballot.correction or not may_reword(ballot):
        answers[CORRECTION] = ballot.correction or ""
    return answers


def current_candidates(context: Context, ballot: Ballot) -> Answers:
    """Return the answer that shows the editor of an election who stands in it after any merges."""
    candidate_ids = picked_ids(to_answers(ballot).get(CANDIDATES, ""))
    if not candidate_ids:
        return {}
    return {CANDIDATES: to_picked(election_form.follow_merges(context, candidate_ids))}


def _content_to_answers(ballot: Ballot) -> dict[str, str]:
    """Return the answers about a ballot's kind, options and seats."""
    seats = str(ballot.seats or NO_SEATS)
    if ballot.is_election:
        return {
            KIND: ELECTION,
            OPTIONS: "",
            SEATS: "1",
            **election_form.to_answers(ballot),
            ELECTED_SEATS: seats,
        }
    return {
        KIND: str(ballot.kind),
        OPTIONS: "\n".join(ballot.option_titles),
        SEATS: seats,
        **election_form.to_answers(ballot),
        ELECTED_SEATS: "",
    }


def _majority_to_answer(terms: VotingTerms) -> str:
    for answer, offered in _MAJORITIES.items():
        if offered.threshold is terms.threshold and offered.base is terms.base:
            return answer
    return "most_votes"


def from_answers(context: Context, answers: Answers, base: Ballot) -> Ballot:
    """Return `base` with the answers applied. What they do not cover stays as it is.

    Raises:
        Refusal: If there are too many candidates, an opened ballot gains or loses options, or
            the resolution does not fit the options.
    """
    ballot = replace(
        base,
        question=answers.get(QUESTION, base.question),
        correction=answers.get(CORRECTION, base.correction) or None,
        procedure=Procedure(answers.get(PROCEDURE, base.procedure)),
        terms=_MAJORITIES.get(answers.get(MAJORITY, ""), base.terms),
    )
    if IS_PROCEDURAL in answers:
        ballot = replace(ballot, is_procedural=answers[IS_PROCEDURAL] == YES)
    if MILESTONE in answers:
        ballot = replace(ballot, milestone_id=questions.picked_id(answers[MILESTONE]))
    if _leaves_out(answers):
        ids = tuple(picked_ids(answers[LEFT_OUT]))
        ballot = replace(ballot, left_out_ids=ids, left_out_reason=answers[LEFT_OUT_REASON])
    elif LEAVES_OUT in answers:
        ballot = replace(ballot, left_out_ids=(), left_out_reason=None)
    if KIND in answers:
        ballot = _with_content(context, answers, ballot)
        stays_election = base.elects_people and _is_choice(answers)
        ballot = replace(ballot, elects_people=stays_election or _elects_people(answers))
    elif OPTIONS in answers:
        ballot = replace(ballot, options=_retitle(base.options, answers[OPTIONS].splitlines()))
    if base.opened_at and not _changes_choice_words(base, answers):
        return replace(ballot, options=base.options)
    if (base.is_on_legal_form or OFFERED in answers) and not ballot.subject_kind:
        ballot = replace(ballot, options=_recognise_legal_forms(context, ballot.options))
    else:
        bare_options = tuple(Option(option.key, option.title) for option in ballot.options)
        ballot = replace(ballot, options=bare_options)
    return _with_resolutions(ballot, answers.get(RESOLUTION, ""))


def _changes_choice_words(ballot: Ballot, answers: Answers) -> bool:
    current = to_answers(ballot)
    return any(answers.get(key) != current.get(key) for key in (OPTIONS, RESOLUTION))


def _recognise_legal_forms(context: Context, options: Sequence[Option]) -> tuple[Option, ...]:
    """Give each option whose title names a legal form the key, hint and resolution of that form.

    Only the title counts. So an option that was moved keeps its words, and one that was reworded
    loses them: they would now say something else.
    """
    free_keys = map(str, count(1))
    recognised: dict[str, Option] = {}
    for option in options:
        ready_made = legal_form.find_option(context, option.title)
        if ready_made is None:
            key = next(free_keys)
            recognised[key] = Option(key, option.title)
        elif ready_made.key in recognised:
            raise Refusal("ballot-same-options", option=option.title)
        else:
            recognised[ready_made.key] = ready_made
    return tuple(recognised.values())


def _with_resolutions(ballot: Ballot, text: str) -> Ballot:
    """Return the ballot with the resolutions of the form's field, which replace ready-made ones.

    Raises:
        Refusal: If a line is for no option, or for one of several that win together.
    """
    if not _may_have_resolution(ballot):
        text = ""
    typed = resolutions.read_resolutions(text, ballot.option_titles)
    if typed.by_title and ballot.seats > 1:
        raise Refusal("ballot-resolution-several-seats")

    keeps_ready_made = ballot.seats == 1 and typed.common is None
    options = []
    for option in ballot.options:
        resolution = None
        if words := typed.by_title.get(option.title):
            resolution = Bilingual(ru=words, en=words)
        elif keeps_ready_made:
            resolution = option.resolution
        options.append(replace(option, resolution=resolution))
    return replace(ballot, options=tuple(options), resolution=typed.common)


def _with_content(context: Context, answers: Answers, ballot: Ballot) -> Ballot:
    """Return the ballot with the kind, options, seats and elected body of the answers.

    An election to a body, and the ballot on the legal form, get their question if they have none.
    """
    question = ballot.question
    subject_kind = None
    subject_id = None
    if elects_organisations(answers):
        title = election_form.word_question(context, answers)
        question = question or context.app.in_default_language(title)
        kind = BallotKind.CHOICE
        candidate_ids = election_form.follow_merges(context, picked_ids(answers[CANDIDATES]))
        options = _build_candidates(context, candidate_ids)
        seats = _read_seats(answers[ELECTED_SEATS])
        subject_kind = election_form.read_subject_kind(answers)
        subject_id = election_form.read_body_id(answers)
    elif _elects_people(answers):
        kind = BallotKind.CHOICE
        options = _build_options(ballot.options, answers[OPTIONS].splitlines())
        seats = int(answers.get(ELECTED_SEATS, 1))
    elif _is_legal_form(answers):
        question = question or context.app.in_default_language(LEGAL_FORM_QUESTION)
        kind = BallotKind.CHOICE
        options = legal_form.build_options(context, answers)
        seats = 1
    elif answers[KIND] == BallotKind.MOTION:
        kind = BallotKind.MOTION
        options = ()
        seats = 1
    else:
        kind = BallotKind(answers[KIND])
        options = _build_options(ballot.options, answers[OPTIONS].splitlines())
        seats = _read_seats(answers[SEATS])

    max_marks = count_allowed_marks(kind, seats, len(options))
    return replace(
        ballot,
        question=question,
        kind=kind,
        options=options,
        seats=seats,
        max_marks=max(1, max_marks),
        subject_kind=subject_kind,
        subject_id=subject_id,
    )


def _read_seats(answer: str) -> int:
    return 0 if answer == NO_SEATS else int(answer)


def _build_candidates(context: Context, organisation_ids: set[int]) -> tuple[Option, ...]:
    """Return an option for each organisation, with the organisation's id as its key."""
    options = []
    for organisation_id, name in questions.list_organisation_names(context).items():
        if organisation_id in organisation_ids:
            options.append(Option(str(organisation_id), name))
    if len(options) > MAX_OPTIONS:
        raise Refusal("ballot-too-many-options", most=MAX_OPTIONS)
    return tuple(options)


def _build_options(old: Sequence[Option], titles: Sequence[str]) -> tuple[Option, ...]:
    """Return an option for each title. A new title gets the lowest number that is free as its key.

    A title that stays keeps its key.
    """
    keys = {option.title: option.key for option in old}
    free_keys = (key for key in map(str, count(1)) if key not in keys.values())
    return tuple(Option(keys.get(title) or next(free_keys), title) for title in titles)


def _retitle(old: Sequence[Option], titles: Sequence[str]) -> tuple[Option, ...]:
    if len(titles) != len(old):
        raise Refusal("ballot-options-are-fixed", count=len(old))
    return tuple(Option(option.key, title) for option, title in zip(old, titles, strict=True))
