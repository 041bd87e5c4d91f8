"""Form and question definitions, and the pure functions that move a draft between steps."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from enum import StrEnum

from bot.refusal import Refusal
from bot.ui.parsing.rich_text import RichText
from bot.ui.screen import Text

REVIEW = "review"
"""The step after the last question, where the user checks the answers before submitting."""

Answers = Mapping[str, str]
"""Parsed answers by question key; "" means that the question was skipped."""


class Takes(StrEnum):
    """The kind of message that answers a question."""

    TEXT = "text"
    CARD = "card"
    """Text, or a vCard sent as a contact or as a file."""
    CONTACT = "contact"
    """A phone number, typed or shared through Telegram's contact button."""
    FILE = "file"
    MESSAGE = "message"
    """Formatted text, a file or both; the answer is `RichText` as JSON."""


@dataclass(frozen=True)
class Asked:
    """What a parser may use besides the input: the answers so far and the cluster's local time."""

    answers: Answers
    now: datetime

    @property
    def today(self) -> date:
        return self.now.date()


@dataclass(frozen=True)
class Offer:
    """Answers derived from earlier ones and offered as buttons."""

    answers: tuple[tuple[Text, str], ...] = ()
    """(button label, text to submit) pairs."""
    said: Text | None = None
    """An explanation shown under the question."""


def always(_answers: Answers) -> bool:
    """Return True: the default `Question.when` condition."""
    return True


@dataclass(frozen=True)
class Question:
    """One question of a form."""

    key: str
    """The stored name of the answer; also selects `question-<key>` and `label-<key>` texts.

    For the key "text", the prompt is `question-<form name>`.
    """
    parse: Callable[[str, Asked], str]
    """Converts input to the stored value or raises Refusal. A stored value must parse to itself."""
    choices: tuple[str, ...] = ()
    """Values offered as buttons."""
    labels: str = ""
    """The label of a choice is the locale message `<label_prefix>-<choice>`."""
    when: Callable[[Answers], bool] = always
    """Whether the question applies, given the answers so far."""
    shown: Callable[[str], object] = lambda value: value
    """Converts the stored value to a `Text` variable for showing to the user."""
    optional: bool = False
    takes: Takes = Takes.TEXT
    kinds: tuple[str, ...] = ()
    """The accepted file name extensions, with the dot."""
    joins: Callable[[Sequence[RichText]], RichText] | None = None
    """Combines several messages into one answer, or raises Refusal.

    If set, messages can be collected in the draft until the user presses "Done".
    """
    needs_words: bool = True
    """Whether the prompt asks for text when only files have been collected."""
    waits: bool = False
    """Ask only if the user selects the question on the review screen."""
    reads: Callable[[str, Asked], Mapping[str, str | None]] | None = None
    """Replaces `parse` for new input that may answer several questions at once.

    Returns values by question key; None clears an answer, so that it is asked again.
    """
    offers: Callable[[Answers], Offer] = lambda _answers: Offer()
    confirms: tuple[str, ...] = ()
    """Keys of extracted answers that this step asks to confirm. Its own answer is not submitted."""
    beside: tuple[str, ...] = ()
    """Keys of further answers that can be edited from this confirmation step."""
    is_meant_by: Callable[[str], bool] | None = None
    """Whether text sent at a review or confirmation step corrects this answer, e.g. an email."""
    said_by: tuple[str, ...] = ()
    """Keys of questions whose input may fill this one in too.

    It shares their step number, and "Back" skips it in favour of them.
    """
    asks: Callable[[Answers], str] | None = None
    """Chooses the `question-<name>` prompt from earlier answers; by default the name is `key`."""


@dataclass(frozen=True)
class Form:
    """A sequence of questions, asked one at a time."""

    name: str
    """Stored in drafts and buttons, and part of locale keys such as `form-name-<name>`."""
    questions: tuple[Question, ...]
    is_final: bool = False
    """Submitting cannot be undone or affects somebody at once, so a review is always shown."""
    prepares: bool = False
    """Submitting only leads to the feature's own confirmation screen, so no review is needed."""
    takes_a_while: bool = False
    """Show "Later" instead of "Cancel", and move the edit buttons to a screen of their own."""

    @property
    def is_single(self) -> bool:
        return len(self.questions) == 1

    @property
    def asks_one(self) -> bool:
        """Whether there is exactly one question apart from those asked on demand."""
        return sum(not question.waits for question in self.questions) == 1

    @property
    def reviewed(self) -> bool:
        """Whether a review screen precedes submission; otherwise the last answer submits."""
        return self.is_final or not (self.asks_one or self.prepares)


@dataclass(frozen=True)
class Draft:
    """The state of a form that a user is filling in. The fields match table columns."""

    form: str
    """The name of the form."""
    subject: int = 0
    """The id of the object that the form is about, such as a meeting; 0 if there is none."""
    step: str = ""
    """The key of the current question, or REVIEW_STEP."""
    answers: Mapping[str, str] = field(default_factory=dict)
    """Parsed answers by question key; "" for a skipped question."""
    version: int = 0
    """Increases with every change. Buttons carry it, so outdated ones can be recognised."""
    messages: Mapping[str, str] = field(default_factory=dict)
    """{chat message id: question key}, so that editing a message can correct its answer."""
    given: Mapping[str, str] = field(default_factory=dict)
    """The initial answers, prefilled from existing data."""
    changed_at: datetime | None = field(default=None, compare=False)

    @property
    def is_begun(self) -> bool:
        """Whether the answers differ from the initial ones, so that deleting would lose input."""
        return self.answers != self.given


def started(
    form: Form,
    *,
    subject: int = 0,
    answers: Mapping[str, str] | None = None,
    given: Mapping[str, str] | None = None,
) -> Draft:
    """Return an unsaved draft at its first unanswered question, or at the review if complete.

    `answers` count as the user's input. `initial` values come from existing data and do not count
    as changes; they prefill the draft if there are no `answers`.
    """
    known, first = dict(answers or given or {}), form.questions[0].key
    draft = Draft(form.name, subject, first, known, given=dict(given or {}))
    return _onward(form, draft) if known else draft


def asked(form: Form, answers: Mapping[str, str]) -> tuple[Question, ...]:
    """Return the questions whose `when` condition holds for these answers, in order."""
    return tuple(q for q in form.questions if q.when(answers))


def question_at(form: Form, draft: Draft) -> Question | None:
    """Return the question of the draft's step, or None at the review."""
    return next((q for q in form.questions if q.key == draft.step), None)


def answered(form: Form, draft: Draft, text: str, *, now: datetime) -> Draft:
    """Parse an answer and return the draft advanced to its first unanswered question.

    Other answers that the new one makes invalid are dropped. At a review or confirmation step, the
    text goes to the form's only question or to the one that `recognises` it.

    Raises:
        Refusal: If the text is invalid or no question accepts it.
    """
    question = form.questions[0] if form.is_single else question_at(form, draft)
    if question is None or question.confirms:
        question = _meant(form, draft.answers, text) or question
    if question is None:
        raise Refusal("form-review-takes-buttons")
    said = _read(question, text, Asked(draft.answers, now))
    together = {key: value for key, value in {**draft.answers, **said}.items() if value is not None}
    return _onward(form, replace(draft, answers=_still_valid(form, together, now)))


def _meant(form: Form, answers: Answers, text: str) -> Question | None:
    known = asked(form, answers)
    return next((q for q in known if q.is_meant_by and q.is_meant_by(text)), None)


def _read(question: Question, text: str, asked_: Asked) -> Mapping[str, str | None]:
    if question.reads is not None:
        return question.reads(text, asked_)
    return {question.key: question.parse(text, asked_)}


def skipped(form: Form, draft: Draft) -> Draft:
    """Set the current answer to "" and advance; raise Refusal unless the question is optional."""
    question = question_at(form, draft)
    if question is None or not question.optional:
        raise Refusal("form-not-optional")
    return _onward(form, replace(draft, answers={**draft.answers, question.key: ""}))


def kept(form: Form, draft: Draft) -> Draft:
    """Advance without changing the current answer; raise Refusal if there is none."""
    question = question_at(form, draft)
    if question is None or question.key not in draft.answers:
        raise Refusal("form-not-answered")
    return _onward(form, draft)


def stepped_back(form: Form, draft: Draft) -> Draft:
    """Return the draft at the previous question; raise Refusal at the first.

    From a question that was reopened in a complete form, go back to the review instead.
    """
    if draft.step != REVIEW and is_complete(form, draft):
        return _onward(form, draft)
    questions = asked(form, draft.answers)
    keys = [q.key for q in questions]
    before = questions[: keys.index(draft.step)] if draft.step in keys else questions
    own = [q.key for q in before if not (q.waits or {*q.said_by} & {*keys})]
    if not own:
        raise Refusal("form-first-question")
    return replace(draft, step=own[-1], version=draft.version + 1)


def jumped(form: Form, draft: Draft, key: str) -> Draft:
    """Return the draft at the given question; raise Refusal if that question does not apply."""
    if key not in {q.key for q in asked(form, draft.answers)}:
        raise Refusal("form-no-such-question")
    return replace(draft, step=key, version=draft.version + 1)


def rechecked(form: Form, draft: Draft, *, now: datetime) -> Draft:
    """Drop answers that are no longer valid, such as a past date, and move to the first gap.

    Returns the same draft if all answers are still valid.
    """
    answers = _still_valid(form, dict(draft.answers), now)
    return draft if answers == draft.answers else _onward(form, replace(draft, answers=answers))


def outdated(form: Form, draft: Draft, *, now: datetime) -> Refusal | None:
    """Return the refusal for the first answer that is no longer valid, or None if all are."""
    asked_ = Asked(draft.answers, now)
    given = ((q, draft.answers.get(q.key)) for q in asked(form, draft.answers))
    refusals = (_refusal(question, value, asked_) for question, value in given if value)
    return next((refusal for refusal in refusals if refusal), None)


def relevant(form: Form, answers: Mapping[str, str]) -> dict[str, str]:
    """Return the answers without those to confirmation steps and inapplicable questions."""
    return {q.key: answers[q.key] for q in told(form, answers) if q.key in answers}


def told(form: Form, answers: Answers) -> tuple[Question, ...]:
    """Return the questions listed in the review: all that apply, except confirmation steps."""
    return tuple(q for q in asked(form, answers) if not q.confirms)


def is_complete(form: Form, draft: Draft) -> bool:
    """Return whether every applicable question, except on-demand ones, is answered or skipped."""
    return _onward(form, draft).step == REVIEW


def _onward(form: Form, draft: Draft) -> Draft:
    wanted = (q.key for q in asked(form, draft.answers) if not q.waits)
    missing = (key for key in wanted if key not in draft.answers)
    return replace(draft, step=next(missing, REVIEW), version=draft.version + 1)


def _still_valid(form: Form, answers: dict[str, str], now: datetime) -> dict[str, str]:
    kept = dict(answers)
    for question in asked(form, answers):
        value = kept.get(question.key)
        if value and _refusal(question, value, Asked(kept, now)):
            del kept[question.key]
    return kept


def _refusal(question: Question, value: str, asked_: Asked) -> Refusal | None:
    try:
        question.parse(value, asked_)
    except Refusal as refusal:
        return refusal
    return None


def place_in(form: Form, draft: Draft) -> tuple[int, int]:
    """Return (current step counted from 1, greatest possible total), for "Step 2 of 5"."""
    own = {draft.step, *draft.messages.values()}
    order = [q.key for q in form.questions]
    reached = order.index(draft.step) if draft.step in order else len(order)
    steps = _steps(form, draft.answers, own)
    number = sum(order.index(q.key) <= reached for q in steps)
    return max(number, 1), max(_most(form, draft.answers, own), number, 1)


def _steps(form: Form, answers: Answers, own: Collection[str]) -> list[Question]:
    """Return the questions that count as steps.

    Confirmations and automatically filled answers do not count. A question shares the step of those
    that it is `filled_by`.
    """
    known = [q for q in asked(form, answers) if not (q.confirms or (q.waits and q.key not in own))]
    keys = {q.key for q in known}
    told = {q.key for q in known if q.said_by and q.key in answers} - {*own}
    return [q for q in known if q.key not in told and not keys.intersection(q.said_by)]


def _most(form: Form, answers: Answers, own: Collection[str]) -> int:
    """Count the steps on the longest path through the choices that are not made yet."""
    choosing = (q for q in asked(form, answers) if q.choices and q.key not in answers)
    question = next(choosing, None)
    if question is None:
        return len(_steps(form, answers, own))
    after = ({**answers, question.key: choice} for choice in question.choices)
    ways = {tuple(q.key for q in asked(form, way)): way for way in after}
    return max(_most(form, way, own) for way in ways.values())
