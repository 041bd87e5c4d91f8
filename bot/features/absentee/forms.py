"""The form of an absentee vote, and its conversion to and from the record."""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial

from bot.features.absentee import rules
from bot.features.assembly.models import (
    ASSEMBLY_ID,
    AbsenteeVote,
    Ballot,
    BallotKind,
    Option,
)
from bot.features.ballots import forms as ballot_forms
from bot.features.ballots import reading, review
from bot.features.bodies.force_question import ask_force
from bot.features.bodies.forms import ask_body, list_body_names
from bot.framework.forms import questions
from bot.framework.forms.callbacks import ChooseAnswer
from bot.framework.forms.draft import Answers, Control, Draft, FormState
from bot.framework.forms.form import Form, UnusableChoices
from bot.framework.forms.question_types import Choices, ParseContext, Question, Tell, Widget
from bot.framework.forms.questions import NOW
from bot.framework.request import Context
from bot.framework.screen import Button, Text, Value
from bot.lib.parsing.text import paragraph_parser
from bot.lib.refusal import Refusal

MAX_QUESTIONS = 20
MAX_TEXT_CHARS = 3500
"""The limit for all questions together. It leaves room for the other lines of a chat message."""

DEADLINE = reading.DEADLINE
SPLIT = "absentee_split"
BODY = "absentee_body"
OPENS_AT = "absentee_opens_at"
FILES = "absentee_files"
ITEM = "absentee_item"
COVERING_TEXT = "absentee_covering_text"
SEPARATE = "separate"
WHOLE = "whole"
"""The answers to SPLIT."""
USUAL = "usual"
"""The deadline that follows from the opening and the body."""
DATE_POLL = "date_poll"
OPINION_POLL = "opinion_poll"
"""The answers about the kind that lead to the form of a poll."""


def parse_text(text: str) -> str:
    text = paragraph_parser(MAX_TEXT_CHARS)(text)
    motions, _other_lines = rules.split_questions(text)
    if len(motions) > MAX_QUESTIONS:
        raise Refusal("absentee-too-many-questions", most=MAX_QUESTIONS)
    for motion in motions:
        ballot_forms.parse_question(motion)
    return text


def _list_lines_around(answers: Answers) -> list[str]:
    """Return the lines before and after a numbered list of motions, which may be one motion."""
    if answers.get(ballot_forms.KIND) != BallotKind.MOTION:
        return []
    return rules.split_questions(answers.get(ballot_forms.QUESTION, ""))[1]


def _parse_split(answer: str, context: ParseContext) -> str:
    if answer not in {SEPARATE, WHOLE}:
        raise Refusal("form-choose-button")
    if answer == WHOLE:
        ballot_forms.parse_question(context.answers[ballot_forms.QUESTION])
    return answer


def _note_lines_around(answers: Answers) -> list[Text]:
    if answers.get(SPLIT) != SEPARATE:
        return []
    return questions.left_out_text(_list_lines_around(answers))


def _parse_deadline(text: str, context: ParseContext) -> str:
    if text == USUAL:
        return text
    return questions.parse_deadline(DEADLINE, text, context)


def read_opening(context: Context, opens_at: str) -> datetime:
    return context.now if opens_at == NOW else datetime.fromisoformat(opens_at)


def _resolve_deadline(context: Context, answers: Answers) -> str:
    """Return the deadline as a time, also if it is the usual one."""
    if answers[DEADLINE] != USUAL:
        return answers[DEADLINE]
    starts_at = read_opening(context, answers.get(OPENS_AT, NOW))
    days = _get_min_days(context, answers)
    return rules.usual_deadline(context.app.calendar, starts_at, days).isoformat()


def _get_min_days(context: Context, answers: Answers) -> int:
    bodies = context.store.bodies
    body = bodies.find(read_body_id(answers, ASSEMBLY_ID)) or bodies.get(ASSEMBLY_ID)
    return body.min_ballot_days


def _offer_earliest_deadline(context: Context, draft: Draft) -> list[Button]:
    """Offer the deadline that the review advises, in place of one that is too soon."""
    deadline = draft.answers.get(DEADLINE, USUAL)
    if deadline == USUAL or OPENS_AT not in draft.answers:  # a sent vote has no such answer
        return []
    calendar = context.app.calendar
    starts_at = read_opening(context, draft.answers[OPENS_AT])
    days = _get_min_days(context, draft.answers)
    if datetime.fromisoformat(deadline) >= rules.earliest_deadline(calendar, starts_at, days):
        return []
    advised = rules.advised_deadline(calendar, starts_at, days).astimezone(calendar.zone)
    answer = ChooseAnswer(draft.version, f"{advised:%d.%m.%Y %H:%M}")
    return [Button(Text.of("as-is", text=advised), answer).as_option()]


def _display_deadline(answer: str) -> Text | datetime:
    if answer == USUAL:
        return Text("absentee-deadline-usual")
    return datetime.fromisoformat(answer)


def _echo(context: Context, draft: Draft) -> Value:
    body = None
    if draft.step not in {BODY, ballot_forms.ELECTS} and BODY in draft.answers:
        body = list_body_names(context).get(int(draft.answers[BODY]))
    return review.echo(context, draft, body)


def _list_coming_items(context: Context) -> dict[int, str]:
    labels = {}
    for item_id, starts_at, title in context.store.absentee_votes.list_coming_items(context.now):
        labels[item_id] = f"{starts_at.astimezone(context.app.zone):%d.%m}: {title}"
    return labels


def _unless_at_meeting(question: Question) -> Question:
    return replace(question, when=lambda answers: question.when(answers) and not answers.get(ITEM))


def _find_unusable_choices(context: Context, draft: Draft) -> UnusableChoices:
    """Rule out what the body or the sent notice forbids. The subject, if any, is the vote."""
    store = context.store
    body_id = ASSEMBLY_ID
    base = _read_base(draft.control.preset)
    if draft.subject:
        body_id = store.meetings.get(draft.subject).body_id
        base = store.ballots.list_for_meeting(draft.subject)[0]
    body_id = read_body_id(draft.answers, body_id)
    item = store.agenda.find(int(draft.answers.get(ITEM) or 0))
    if item:
        body_id = store.meetings.get(item.meeting_id).body_id
    body = store.bodies.find(body_id)
    if body is None:  # it was deleted, and its picker will ask again
        return {}
    too_weak = ballot_forms.list_too_weak_choices(body.terms, draft.state, base)
    return {**too_weak, **_find_unusable_deadlines(context, draft)}


def _find_unusable_deadlines(context: Context, draft: Draft) -> UnusableChoices:
    """Rule out an earlier deadline once a vote is sent, and the usual one, which may be earlier."""
    vote = context.store.meetings.find(draft.subject)
    if vote is None or not vote.called_at:
        return {}
    refusal = Refusal("absentee-only-later", at=vote.ends_at)
    unusable = {(DEADLINE, USUAL): refusal}
    answer = draft.answers.get(DEADLINE, USUAL)
    is_typed = answer not in {USUAL, draft.initial_answers.get(DEADLINE)}
    if is_typed and datetime.fromisoformat(answer) < vote.ends_at:
        unusable[DEADLINE, answer] = refusal
    return unusable


_BALLOT_QUESTIONS = (*ballot_forms.CONTENT_QUESTIONS, ballot_forms.REMOTE_PROCEDURE_QUESTION)
_BODY_QUESTION = ask_body(BODY, counts_voters=True, tell=Tell.NEVER)
_VOTE_QUESTIONS = (
    ask_force(BODY),
    Question(
        DEADLINE,
        _parse_deadline,
        choices=Choices((USUAL,), label_prefix="absentee-deadline"),
        widget=Widget.DATETIME,
        display=_display_deadline,
        resolve=_resolve_deadline,
        buttons=_offer_earliest_deadline,
        default=USUAL,
        tell=Tell.ALWAYS,
    ),
    replace(questions.now_or_later(OPENS_AT), tell=Tell.NEVER),
    questions.files(FILES),
)
_TEXT_QUESTION = ballot_forms.build_text_question(parse_text, "absentee_text")
_SPLIT_QUESTION = replace(
    questions.choice_question(
        SPLIT, (SEPARATE, WHOLE), when=lambda answers: bool(_list_lines_around(answers))
    ),
    parse=_parse_split,
    notes=_note_lines_around,
)

ABSENTEE_FORM = Form(
    "absentee_vote",
    (
        ballot_forms.build_kind_question((DATE_POLL, OPINION_POLL), "absentee_kind"),
        *ballot_forms.ELECTION_QUESTIONS,
        _BODY_QUESTION,
        _TEXT_QUESTION,
        _SPLIT_QUESTION,
        ballot_forms.CORRECTION_QUESTION,
        *_BALLOT_QUESTIONS,
        *_VOTE_QUESTIONS,
        *ballot_forms.RULE_QUESTIONS,
        questions.covering_text(COVERING_TEXT),
    ),
    echo=_echo,
    find_unusable_choices=_find_unusable_choices,
    read=reading.read_ballot,
)
EDITED_FORM = replace(ABSENTEE_FORM, read=partial(questions.read_new_deadline, DEADLINE))
PROPOSAL_FORM = Form(
    "proposal",
    (
        ballot_forms.build_kind_question(),
        *ballot_forms.ELECTION_QUESTIONS,
        questions.pick(ITEM, options=_list_coming_items, optional=True),
        _unless_at_meeting(_BODY_QUESTION),
        _TEXT_QUESTION,
        _SPLIT_QUESTION,
        *_BALLOT_QUESTIONS,
        *map(_unless_at_meeting, _VOTE_QUESTIONS),
        *ballot_forms.RULE_QUESTIONS,
        _unless_at_meeting(questions.covering_text(COVERING_TEXT)),
    ),
    echo=_echo,
    find_unusable_choices=_find_unusable_choices,
    read=reading.read_ballot,
)
"""The form of a prefilled ballot, which may also go to an item of a coming meeting."""
QUESTION_FORM = Form(
    "absentee_question",
    (
        ballot_forms.build_kind_question(),
        *ballot_forms.ELECTION_QUESTIONS,
        ballot_forms.build_text_question(),
        _SPLIT_QUESTION,
        *_BALLOT_QUESTIONS,
        *ballot_forms.RULE_QUESTIONS,
    ),
    echo=_echo,
    find_unusable_choices=_find_unusable_choices,
    read=reading.read_ballot,
)


def prefill(ballot: Ballot) -> FormState:
    """Return the answers to PROPOSAL_FORM for an unsaved ballot.

    What its subject or previous round has fixed is not asked, and is carried in the preset.
    A fixed question is among the answers too, so that the form can show it.
    """
    hidden = list(ballot_forms.list_fixed_keys(ballot))
    if ballot.previous_id:
        hidden += [BODY, ITEM]
    known = {ballot_forms.QUESTION: ballot.question, **ballot_forms.to_answers(ballot)}
    answers = {key: value for key, value in known.items() if value}
    kind = {ballot_forms.KIND: str(ballot.kind), ballot_forms.ELECTS: ballot_forms.ORGANISATIONS}
    return FormState(kind | answers, Control(preset=_write_preset(ballot))).hiding(*hidden)


def _write_preset(ballot: Ballot) -> str:
    """Return as JSON what the draft must remember of a ballot, although the form may not ask it."""
    preset = {
        "question": ballot.question,
        "kind": ballot.kind,
        "seats": ballot.seats,
        "max_marks": ballot.max_marks,
        "previous_id": ballot.previous_id,
        "elects_people": ballot.elects_people,
        "subject_kind": ballot.subject_kind,
        "subject_id": ballot.subject_id,
        "options": [(option.key, option.title) for option in ballot.options],
    }
    return json.dumps(preset)


def _read_base(stored_preset: str) -> Ballot:
    """Return the ballot that a form was prefilled with, or else a blank one."""
    if not stored_preset:
        return Ballot(question="")
    preset = json.loads(stored_preset)
    return Ballot(
        question=preset["question"],
        kind=BallotKind(preset["kind"]),
        seats=preset["seats"],
        max_marks=preset["max_marks"],
        previous_id=preset["previous_id"],
        elects_people=preset["elects_people"],
        subject_kind=preset["subject_kind"],
        subject_id=preset["subject_id"],
        options=tuple(Option(key, title) for key, title in preset["options"]),
    )


def read_body_id(answers: Answers, default: int) -> int:
    return int(answers.get(BODY) or default)


def read_ballots(context: Context, answers: Answers, preset: str = "") -> list[Ballot]:
    """Return the unsaved ballots of a submitted form: several, for a numbered list of motions."""
    ballot = ballot_forms.from_answers(context, answers, _read_base(preset))
    if not is_plain_motion(ballot) or answers.get(SPLIT) == WHOLE:
        return [ballot]
    first, *others = rules.split_questions(ballot.question)[0]
    motions = [replace(ballot, question=first)]
    for question in others:  # only the first one closes the milestone
        motions.append(replace(ballot, question=question, milestone_id=None))
    return motions


def is_plain_motion(ballot: Ballot) -> bool:
    """Return whether a ballot is only its words, and so can be an item of a numbered list."""
    return not (ballot.options or ballot.subject_kind or ballot.previous_id)


def join_questions(ballots: Sequence[Ballot]) -> str:
    """Return motions as the numbered list that `read_ballots` takes apart."""
    texts = (ballot.words_to_reuse for ballot in ballots)
    return "\n".join(f"{number}. {text}" for number, text in enumerate(texts, 1))


def to_answers(vote: AbsenteeVote) -> Answers:
    """Return what can still be changed. Each of several questions is edited on its own card."""
    answers = {FILES: vote.files, COVERING_TEXT: vote.covering_text}
    if not vote.closed_at:
        answers[DEADLINE] = vote.ends_at.isoformat()
    if not vote.called_at:
        answers |= {BODY: str(vote.body_id), OPENS_AT: vote.starts_at.isoformat()}
    if len(vote.ballots) == 1:
        answers |= ballot_forms.to_answers(vote.ballots[0])
        answers.pop(ballot_forms.IS_PROCEDURAL, None)
    return answers


def current_candidates(context: Context, vote: AbsenteeVote) -> Answers:
    if len(vote.ballots) != 1:
        return {}
    return ballot_forms.current_candidates(context, vote.ballots[0])
