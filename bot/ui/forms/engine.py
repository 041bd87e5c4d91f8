"""Questions one at a time: a pure engine whose whole state is a draft in the database."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from enum import StrEnum

from bot.refusal import Refusal
from bot.ui.parsing.rich_text import RichText
from bot.ui.screen import Text

REVIEW = "review"
"""The step at which every answer is there and the person reads the card before sending it."""

Answers = Mapping[str, str]


class Takes(StrEnum):
    """What kind of message answers a question; MESSAGE is a text or a file, formatting kept.

    CARD is a text or a visiting card, sent as a contact or as a file.
    """

    TEXT = "text"
    CARD = "card"
    CONTACT = "contact"
    FILE = "file"
    MESSAGE = "message"


@dataclass(frozen=True)
class Asked:
    """What a parser may look at beside the text.

    The answers so far and the day in the cluster's zone.
    """

    answers: Answers
    now: datetime

    @property
    def today(self) -> date:
        """The day in the cluster's zone."""
        return self.now.date()


@dataclass(frozen=True)
class Offer:
    """Answers that can be given with one press, since earlier ones suggest them.

    Each is what a button says and the text that it stands for; `said` explains them.
    """

    answers: tuple[tuple[Text, str], ...] = ()
    said: Text | None = None


def always(_answers: Answers) -> bool:
    return True


@dataclass(frozen=True)
class Question:
    """One question of a form.

    `parse` turns what was typed into a clean value or raises Refusal; a clean value parses to
    itself. `choices` are ids whose labels are the sentences `<labels>-<id>`. `when` tells whether
    the question is asked at all; `shown` turns the kept value into what the review card prints.
    `kinds` are the endings that the name of a file may have. With `joins` several messages may make
    one answer: they gather, by their ids, until the person says that they are all; it returns the
    whole or raises Refusal. Words among them may be missing unless it `needs_words`. One that
    `waits` is asked only when its name is pressed in the review.

    People may say more than they were asked: `reads` turns one text into several answers by their
    keys, None for one that must be given again. A question that `confirms` others shows what was
    read and is no answer itself; those `beside` them can be corrected there too. `said_by` names
    those that may have told this answer: people go back to them. `is_meant_by` knows an answer by
    its look, as an address of mail: where answers are only read once more, it corrects its own.
    `asks` names the sentence where it depends on earlier answers, else that is the key.
    """

    key: str
    parse: Callable[[str, Asked], str]
    choices: tuple[str, ...] = ()
    labels: str = ""
    when: Callable[[Answers], bool] = always
    shown: Callable[[str], object] = lambda value: value
    optional: bool = False
    takes: Takes = Takes.TEXT
    kinds: tuple[str, ...] = ()
    joins: Callable[[Sequence[RichText]], RichText] | None = None
    needs_words: bool = True
    waits: bool = False
    reads: Callable[[str, Asked], Mapping[str, str | None]] | None = None
    offers: Callable[[Answers], Offer] = lambda _answers: Offer()
    confirms: tuple[str, ...] = ()
    beside: tuple[str, ...] = ()
    is_meant_by: Callable[[str], bool] | None = None
    said_by: tuple[str, ...] = ()
    asks: Callable[[Answers], str] | None = None


@dataclass(frozen=True)
class Form:
    """A questionnaire.

    `is_final` says that what it does cannot be undone, or weighs on somebody at once. What it
    `prepares` waits for a last button on a card of its own. One that `takes_a_while` is often put
    off, and has so many lines that each is changed from a list of its own.
    """

    name: str
    questions: tuple[Question, ...]
    is_final: bool = False
    prepares: bool = False
    takes_a_while: bool = False

    @property
    def is_single(self) -> bool:
        return len(self.questions) == 1

    @property
    def asks_one(self) -> bool:
        return sum(not question.waits for question in self.questions) == 1

    @property
    def reviewed(self) -> bool:
        """Whether several answers, or a final one, are read once more; else the last sends it."""
        return self.is_final or not (self.asks_one or self.prepares)


@dataclass(frozen=True)
class Draft:
    """An unfinished form: the step it stands at and the answers so far ("" is a skipped question).

    `subject` is the id of what the form is about (0 when it is about nothing yet); `version` grows
    with every change, so that a press on an older screen is known as such. `messages` tells which
    message was meant for which question, by its id: people correct what they wrote. `given` are the
    answers with which it was opened, as they stand elsewhere.
    """

    form: str
    subject: int = 0
    step: str = ""
    answers: Mapping[str, str] = field(default_factory=dict)
    version: int = 0
    messages: Mapping[str, str] = field(default_factory=dict)
    given: Mapping[str, str] = field(default_factory=dict)
    changed_at: datetime | None = field(default=None, compare=False)

    @property
    def is_begun(self) -> bool:
        """Whether the person has answered something: otherwise nothing is lost with it."""
        return self.answers != self.given


def started(
    form: Form,
    *,
    subject: int = 0,
    answers: Mapping[str, str] | None = None,
    given: Mapping[str, str] | None = None,
) -> Draft:
    """Return a new draft; with answers it opens where the first one is missing.

    Or at the review. Those that are `given` stand elsewhere as well.
    """
    known, first = dict(answers or given or {}), form.questions[0].key
    draft = Draft(form.name, subject, first, known, given=dict(given or {}))
    return _onward(form, draft) if known else draft


def asked(form: Form, answers: Mapping[str, str]) -> tuple[Question, ...]:
    """Return the questions that these answers call for, in order."""
    return tuple(q for q in form.questions if q.when(answers))


def question_at(form: Form, draft: Draft) -> Question | None:
    """Return the question the draft stands at, or None at the review."""
    return next((q for q in form.questions if q.key == draft.step), None)


def answered(form: Form, draft: Draft, text: str, *, now: datetime) -> Draft:
    """Take an answer to the present question; raises Refusal when it is not one.

    At the review it is for the only question, or for the one that knows it by its look.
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
    """Leave an optional question out; raises Refusal for one that must be answered."""
    question = question_at(form, draft)
    if question is None or not question.optional:
        raise Refusal("form-not-optional")
    return _onward(form, replace(draft, answers={**draft.answers, question.key: ""}))


def kept(form: Form, draft: Draft) -> Draft:
    """Go on from an answered question with its answer as it was."""
    question = question_at(form, draft)
    if question is None or question.key not in draft.answers:
        raise Refusal("form-not-answered")
    return _onward(form, draft)


def stepped_back(form: Form, draft: Draft) -> Draft:
    """Go to the question before this one; raises Refusal at the first.

    A question opened again from a complete form leads back to the review with its answer as it was.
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
    """Open one question again from the review; its answer leads back to the review."""
    if key not in {q.key for q in asked(form, draft.answers)}:
        raise Refusal("form-no-such-question")
    return replace(draft, step=key, version=draft.version + 1)


def rechecked(form: Form, draft: Draft, *, now: datetime) -> Draft:
    """Drop answers that no longer hold today, as a term that has run out: ask before sending."""
    answers = _still_valid(form, dict(draft.answers), now)
    return draft if answers == draft.answers else _onward(form, replace(draft, answers=answers))


def outdated(form: Form, draft: Draft, *, now: datetime) -> Refusal | None:
    """Return why the first answer that no longer fits does not, or None when all do."""
    asked_ = Asked(draft.answers, now)
    given = ((q, draft.answers.get(q.key)) for q in asked(form, draft.answers))
    refusals = (_refusal(question, value, asked_) for question, value in given if value)
    return next((refusal for refusal in refusals if refusal), None)


def relevant(form: Form, answers: Mapping[str, str]) -> dict[str, str]:
    """Return only the answers to questions that are asked: what may be sent."""
    return {q.key: answers[q.key] for q in told(form, answers) if q.key in answers}


def told(form: Form, answers: Answers) -> tuple[Question, ...]:
    """Return the questions whose answers make up the card."""
    return tuple(q for q in asked(form, answers) if not q.confirms)


def is_complete(form: Form, draft: Draft) -> bool:
    """Tell whether every question that is asked has an answer or was skipped."""
    return _onward(form, draft).step == REVIEW


def _onward(form: Form, draft: Draft) -> Draft:
    wanted = (q.key for q in asked(form, draft.answers) if not q.waits)
    missing = (key for key in wanted if key not in draft.answers)
    return replace(draft, step=next(missing, REVIEW), version=draft.version + 1)


def _still_valid(form: Form, answers: dict[str, str], now: datetime) -> dict[str, str]:
    """Drop answers that no longer fit a changed one, so that they are asked again."""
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
    """Return the number of the present step, and how many there may be."""
    own = {draft.step, *draft.messages.values()}
    order = [q.key for q in form.questions]
    reached = order.index(draft.step) if draft.step in order else len(order)
    steps = _steps(form, draft.answers, own)
    number = sum(order.index(q.key) <= reached for q in steps)
    return max(number, 1), max(_most(form, draft.answers, own), number, 1)


def _steps(form: Form, answers: Answers, own: Collection[str]) -> list[Question]:
    """Return the questions that are steps: one that asks for the rest of an answer shares its step.

    What was read of other answers is none, unless people typed it themselves.
    """
    known = [q for q in asked(form, answers) if not (q.confirms or (q.waits and q.key not in own))]
    keys = {q.key for q in known}
    told = {q.key for q in known if q.said_by and q.key in answers} - {*own}
    return [q for q in known if q.key not in told and not keys.intersection(q.said_by)]


def _most(form: Form, answers: Answers, own: Collection[str]) -> int:
    """Count the steps on the longest way that the choices still leave open."""
    choosing = (q for q in asked(form, answers) if q.choices and q.key not in answers)
    question = next(choosing, None)
    if question is None:
        return len(_steps(form, answers, own))
    after = ({**answers, question.key: choice} for choice in question.choices)
    ways = {tuple(q.key for q in asked(form, way)): way for way in after}
    return max(_most(form, way, own) for way in ways.values())
