"""The questions that describe one ballot, and their conversion to and from the record."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from itertools import count

from bot.features.assembly.bodies.forms import list_body_names
from bot.features.assembly.counting.choices import MAX_OPTIONS
from bot.features.assembly.models import (
    Ballot,
    BallotKind,
    Option,
    Procedure,
    Threshold,
    ThresholdBase,
    VotingTerms,
)
from bot.features.assembly.operations.ballots import may_reword
from bot.framework.forms import questions
from bot.framework.forms.engine import (
    HIDDEN_KEY,
    Answers,
    Form,
    ParseContext,
    Question,
    Tell,
    Widget,
)
from bot.framework.forms.questions import NO, YES, Condition, picked_ids, to_picked
from bot.framework.permissions import Permission
from bot.framework.request import Context, Request
from bot.framework.screen import Text
from bot.lib.parsing.text import paragraph_parser, reason_parser, strip_list_markers
from bot.lib.parsing.text_folding import fold_words
from bot.lib.refusal import Refusal

MAX_QUESTION_CHARS = 1000
MAX_OPTION_CHARS = 80
MAX_REASON_CHARS = 300

QUESTION = "ballot_question"
CORRECTION = "ballot_correction"
KIND = "ballot_kind"
OPTIONS = "ballot_options"
SEATS = "ballot_seats"
ELECTED_BODY = "ballot_elected_body"
CANDIDATES = "ballot_candidates"
ELECTED_SEATS = "ballot_elected_seats"
PROCEDURE = "ballot_procedure"
MAJORITY = "ballot_majority"
IS_PROCEDURAL = "ballot_is_procedural"
MILESTONE = "ballot_milestone"
LEAVES_OUT = "ballot_leaves_out"
LEFT_OUT = "ballot_left_out"
LEFT_OUT_REASON = "ballot_left_out_reason"

ELECTION = "election"
"""A kind in the form only: a choice among organisations, whose winners become a body's list."""
BODY_SUBJECT = "body"
NO_SEATS = "order"

_REPLACED_KEY = "ballot_replaced_options"
"""The entry of a draft that keeps typed look-alikes of built-in choices. It is not submitted."""
_CONTENT_KEYS = (KIND, OPTIONS, SEATS, ELECTED_BODY, CANDIDATES, ELECTED_SEATS)
_MAJORITIES = {
    "body": VotingTerms(),
    "most_votes": VotingTerms(threshold=Threshold.PLURALITY),
    "two_thirds": VotingTerms(threshold=Threshold.TWO_THIRDS),
    "three_quarters": VotingTerms(threshold=Threshold.THREE_QUARTERS),
    "unanimous": VotingTerms(threshold=Threshold.UNANIMOUS),
    "half_of_all": VotingTerms(base=ThresholdBase.ELIGIBLE),
    "two_thirds_of_all": VotingTerms(threshold=Threshold.TWO_THIRDS, base=ThresholdBase.ELIGIBLE),
    "three_quarters_of_all": VotingTerms(
        threshold=Threshold.THREE_QUARTERS, base=ThresholdBase.ELIGIBLE
    ),
    "all": VotingTerms(threshold=Threshold.UNANIMOUS, base=ThresholdBase.ELIGIBLE),
}
_BUILT_IN_LOOK_ALIKE = re.compile(
    r"(?:я )?(?:голосую )?(?:"
    r"против(?: вс[ея]\w*| обо[ие]х)?(?: (?:кандидат|вариант|предлож|перечисл)\w*)*"
    r"|воздерж(?:ал\w*|ать?ся|усь|иваюсь|иваемся|имся|ание)(?: от голосования)?"
    r"|ни (?:за )?(?:кого|один|одного|одна|одно)(?: из)?"
    r"(?: (?:них|\w+нных|кандидат\w*|вариант\w*))*"
    r"|никто|никого|ничего"
    r")|(?:i )?(?:abstain(?:ed)?|abstention|against(?: all| both| everyone| everybody)?(?: \w+s)?"
    r"|(?:none|neither)(?: of (?:the above|these|them))?|nobody|no one|nota)"
)
"""Matches the folded words of an option that means "against all" or "abstain"."""

parse_question = paragraph_parser(MAX_QUESTION_CHARS)


def parse_options(text: str, _context: ParseContext) -> str:
    """Return one title on each line, without the list's bullets or numbers.

    Raises:
        Refusal: If there are too many, or one is too long, repeated or a built-in choice.
    """
    lines = paragraph_parser(MAX_OPTIONS * (MAX_OPTION_CHARS + 5))(text).splitlines()
    titles = strip_list_markers(lines)
    if not titles:
        raise Refusal("answers-empty")
    if len(titles) > MAX_OPTIONS:
        raise Refusal("ballot-too-many-options", most=MAX_OPTIONS)
    seen = set()
    for title in titles:
        if len(title) > MAX_OPTION_CHARS:
            raise Refusal("ballot-option-too-long", option=title, most=MAX_OPTION_CHARS)
        if title.casefold() in seen:
            raise Refusal("ballot-same-options", option=title)
        if _is_built_in(title):
            raise Refusal("ballot-only-built-in-options", option=title)
        seen.add(title.casefold())
    return "\n".join(titles)


def _is_built_in(title: str) -> bool:
    return bool(_BUILT_IN_LOOK_ALIKE.fullmatch(" ".join(fold_words(title))))


def _take_options(text: str, context: ParseContext) -> dict[str, str | None]:
    """Let the built-in choices stand in for their look-alikes, and note that for the review."""
    lines = text.splitlines()
    replaced = [
        line for line in lines if any(map(_is_built_in, strip_list_markers([line.strip()])))
    ]
    kept = "\n".join(line for line in lines if line not in replaced)
    return {
        OPTIONS: parse_options(kept if kept.strip() else text, context),
        _REPLACED_KEY: "\n".join(replaced) or None,
    }


def _note_replaced(answers: Answers) -> list[Text]:
    titles = strip_list_markers(map(str.strip, answers.get(_REPLACED_KEY, "").splitlines()))
    return [Text.of("ballot-built-in-instead", option=title) for title in titles]


def _seats_question(key: str, choices: tuple[str, ...], when: Condition) -> Question:
    def parse(text: str, _context: ParseContext) -> str:
        if text.strip() not in {*choices, *map(str, range(1, MAX_OPTIONS + 1))}:
            raise Refusal("ballot-seats-shape", most=MAX_OPTIONS)
        return text.strip()

    return Question(
        key,
        parse,
        choices=choices,
        label_prefix="ballot-seats",
        when=when,
        display=lambda value: Text("ballot-seats-order") if value == NO_SEATS else value,
    )


def _limit_choice(question: Question, choice: str, is_possible: Condition) -> Question:
    """Return the question with one choice that depends on the other answers."""

    def offers(value: str, answers: Answers) -> bool:
        return value != choice or is_possible(answers)

    def parse(text: str, context: ParseContext) -> str:
        if not offers(text, context.answers):
            raise Refusal(f"ballot-impossible-{choice}")
        return question.parse(text, context)

    return replace(question, offers=offers, parse=parse)


def _is_kind(*kinds: str) -> Condition:
    return lambda answers: answers.get(KIND) in kinds


def _is_shown(key: str) -> Condition:
    return lambda answers: key not in answers.get(HIDDEN_KEY, "").split()


def _leaves_out(answers: Answers) -> bool:
    return answers.get(LEAVES_OUT) == YES


def _list_electable_bodies(context: Context) -> dict[int, str]:
    """A guest who runs a meeting may not read about the cluster's bodies."""
    if isinstance(context, Request) and not context.has_permission(Permission.READ):
        return {}
    bodies = context.store.bodies.list_all()
    return {
        body.id: body.name or "" for body in bodies if not (body.is_assembly or body.cancel_reason)
    }


def _list_open_milestones(context: Context) -> dict[int, str]:
    """Only staff close milestones, so only they may let a ballot do it."""
    if isinstance(context, Request) and not context.actor.is_organiser:
        return {}
    items = context.store.action_items.list_open()
    return {item.id: item.text for item in items if item.is_milestone}


def _list_milestone_titles(context: Context) -> dict[int, str]:
    return {item.id: item.text for item in context.store.action_items.list_milestones()}


def _takes_options(answers: Answers) -> bool:
    """An opened ballot's kind is hidden, though the titles of its options may not be."""
    return _has_options(answers) or not _is_shown(KIND)(answers)


_has_options = _is_kind(BallotKind.CHOICE, BallotKind.RANKING)
_is_election = _is_kind(ELECTION)

TEXT_QUESTION = questions.text_question(QUESTION, parse_question, Widget.TEXTAREA)
CORRECTION_QUESTION = questions.optional_text(CORRECTION, parse_question, Widget.TEXTAREA)
CONTENT_QUESTIONS = (
    _limit_choice(
        questions.choice_question(
            KIND, (*map(str, BallotKind), ELECTION), default=str(BallotKind.MOTION)
        ),
        ELECTION,
        _is_shown(ELECTED_BODY),
    ),
    Question(
        OPTIONS,
        parse_options,
        widget=Widget.TEXTAREA,
        when=_takes_options,
        parse_many=_take_options,
        notes=_note_replaced,
    ),
    replace(_seats_question(SEATS, ("1", "2", "3", NO_SEATS), _has_options), default="1"),
    questions.pick(
        ELECTED_BODY, options=_list_electable_bodies, labels=list_body_names, when=_is_election
    ),
    questions.pick_organisation(CANDIDATES, many=True, when=_is_election),
    _seats_question(ELECTED_SEATS, ("3", "5", "7"), _is_election),
)
REMOTE_PROCEDURE_QUESTION = questions.choice_question(
    PROCEDURE, (str(Procedure.OPEN), str(Procedure.SECRET)), default=str(Procedure.OPEN)
)
RULE_QUESTIONS = (
    _limit_choice(
        questions.choice_question(
            MAJORITY,
            tuple(_MAJORITIES),
            default="body",
            when=lambda answers: answers.get(KIND) != BallotKind.RANKING,
        ),
        "most_votes",
        lambda answers: _takes_options(answers) or _is_election(answers),
    ),
    questions.pick(
        MILESTONE,
        options=_list_open_milestones,
        labels=_list_milestone_titles,
        optional=True,
        tell=Tell.NEVER,
    ),
    questions.switch(LEAVES_OUT, default=False),
    questions.pick_organisation(LEFT_OUT, many=True, when=_leaves_out),
    questions.text_question(LEFT_OUT_REASON, reason_parser(MAX_REASON_CHARS), when=_leaves_out),
)

BALLOT_FORM = Form(
    "ballot",
    (
        TEXT_QUESTION,
        CORRECTION_QUESTION,
        *CONTENT_QUESTIONS,
        _limit_choice(
            questions.choice_question(
                PROCEDURE, tuple(map(str, Procedure)), default=str(Procedure.OPEN)
            ),
            Procedure.PAPER,
            _is_shown(IS_PROCEDURAL),  # which it is only in a hall
        ),
        questions.switch(IS_PROCEDURAL, default=False),
        *RULE_QUESTIONS,
    ),
)


def initial_answers(context: Context) -> dict[str, str]:
    """Hide what a new ballot cannot have."""
    hidden = [CORRECTION] if _list_electable_bodies(context) else [CORRECTION, ELECTED_BODY]
    return {HIDDEN_KEY: " ".join(hidden)}


def list_fixed_keys(ballot: Ballot) -> tuple[str, ...]:
    """Return the questions that a ballot's subject or previous round has answered for good."""
    if ballot.subject_kind not in {None, BODY_SUBJECT}:
        return (QUESTION, *_CONTENT_KEYS, IS_PROCEDURAL)
    return _CONTENT_KEYS if ballot.previous_id else ()


def to_answers(ballot: Ballot) -> dict[str, str]:
    """Return the answers that can still be changed."""
    is_election = ballot.subject_kind == BODY_SUBJECT
    seats = str(ballot.seats or NO_SEATS)
    majorities = {(terms.threshold, terms.base): name for name, terms in _MAJORITIES.items()}
    answers = {
        QUESTION: ballot.question,
        KIND: ELECTION if is_election else str(ballot.kind),
        OPTIONS: "" if is_election else "\n".join(option.title for option in ballot.options),
        SEATS: "1" if is_election else seats,
        ELECTED_BODY: str(ballot.subject_id) if is_election else "",
        CANDIDATES: to_picked(int(option.key) for option in ballot.options if is_election),
        ELECTED_SEATS: seats if is_election else "",
        PROCEDURE: str(ballot.procedure),
        MAJORITY: majorities.get((ballot.terms.threshold, ballot.terms.base), "most_votes"),
        IS_PROCEDURAL: YES if ballot.is_procedural else NO,
        MILESTONE: str(ballot.milestone_id or ""),
        LEAVES_OUT: YES if ballot.left_out_ids else NO,
        LEFT_OUT: to_picked(ballot.left_out_ids),
        LEFT_OUT_REASON: ballot.left_out_reason or "",
    }
    answers = {key: value for key, value in answers.items() if key not in list_fixed_keys(ballot)}
    if not ballot.opened_at:
        return answers
    keys = [QUESTION, *([OPTIONS] if answers.get(OPTIONS) else [])] if may_reword(ballot) else []
    keys += [] if ballot.final_at else [IS_PROCEDURAL, MILESTONE]
    answers = {key: answers[key] for key in keys if key in answers}
    if ballot.correction or not may_reword(ballot):
        answers[CORRECTION] = ballot.correction or ""
    return answers


def from_answers(context: Context, answers: Answers, base: Ballot) -> Ballot:
    """Return `base` with the answers applied. What they do not cover stays as it is.

    Raises:
        Refusal: If there are too many candidates, or an opened ballot gains or loses options.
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
        ballot = replace(ballot, milestone_id=next(iter(picked_ids(answers[MILESTONE])), None))
    if _leaves_out(answers):
        ids = tuple(picked_ids(answers[LEFT_OUT]))
        ballot = replace(ballot, left_out_ids=ids, left_out_reason=answers[LEFT_OUT_REASON])
    elif LEAVES_OUT in answers:
        ballot = replace(ballot, left_out_ids=(), left_out_reason=None)
    if KIND in answers:
        return _with_content(context, answers, ballot)
    if OPTIONS in answers:
        return replace(ballot, options=_retitle(base.options, answers[OPTIONS].splitlines()))
    return ballot


def _with_content(context: Context, answers: Answers, ballot: Ballot) -> Ballot:
    options: tuple[Option, ...] = ()
    kind, seats, body_id = answers[KIND], "1", None
    if kind == ELECTION:
        kind, seats, body_id = BallotKind.CHOICE, answers[ELECTED_SEATS], int(answers[ELECTED_BODY])
        ids, names = picked_ids(answers[CANDIDATES]), questions.list_organisation_names(context)
        options = tuple(Option(str(id_), name) for id_, name in names.items() if id_ in ids)
        if len(options) > MAX_OPTIONS:
            raise Refusal("ballot-too-many-options", most=MAX_OPTIONS)
    elif kind != BallotKind.MOTION:
        options, seats = (
            _build_options(ballot.options, answers[OPTIONS].splitlines()),
            answers[SEATS],
        )
    seat_count = 0 if seats == NO_SEATS else int(seats)
    is_unlimited = kind == BallotKind.RANKING or not seat_count
    return replace(
        ballot,
        kind=BallotKind(kind),
        options=options,
        seats=seat_count,
        max_marks=max(1, len(options) if is_unlimited else min(seat_count, len(options))),
        subject_kind=BODY_SUBJECT if body_id else None,
        subject_id=body_id,
    )


def _build_options(old: Sequence[Option], titles: Sequence[str]) -> tuple[Option, ...]:
    """A title that stays keeps its key, which may stand for a legal form."""
    keys = {option.title: option.key for option in old}
    free_keys = (key for key in map(str, count(1)) if key not in keys.values())
    return tuple(Option(keys.get(title) or next(free_keys), title) for title in titles)


def _retitle(old: Sequence[Option], titles: Sequence[str]) -> tuple[Option, ...]:
    if len(titles) != len(old):
        raise Refusal("ballot-options-are-fixed", count=len(old))
    return tuple(Option(option.key, title) for option, title in zip(old, titles, strict=True))
