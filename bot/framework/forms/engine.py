"""Form and question definitions, and the pure functions that move a draft between steps."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from enum import StrEnum
from functools import cached_property
from typing import TYPE_CHECKING

from bot.framework.screen import Button, Text, Value
from bot.lib.parsing.text import MAX_MESSAGE_UTF16_UNITS
from bot.lib.refusal import Refusal

if TYPE_CHECKING:
    from bot.framework.request import Context, Request
    from bot.lib.parsing.sentences import Reading

HIDDEN_KEY = "hidden"
"""The entry of `Draft.answers` that lists, separated by spaces, questions that are not asked."""

PRESET_KEY = "preset"
"""The entry of `Draft.answers` that only code fills in, and that is submitted with the answers."""

WARNED_KEY = "warned"
"""The entry of `Draft.answers` with the digest of the warning being shown, until the next move."""

SILENT_KEY = "silent"
"""The entry of `Draft.answers` of an edit that is submitted by "Correct it without telling"."""

TYPED_DAY_KEY = "typed_day"
"""The entry of `Draft.answers` with the day whose hour is being asked for, until the next move."""

ADDED_KEY = "added"
"""The entry of `Draft.answers` with what was last added to a formatted text at the review."""

CORRECTION_KEY = "correction"
"""The entry of `Draft.answers` with a text that was typed at the review, until the next move."""

ASKED_KEY = "asked"
"""The entry of `Draft.answers` that lists `Reading.asked`. A default does not skip them."""

WAITING_KEY = "waiting"
"""The entry of `Draft.answers` with those from a new message, as JSON, while she is asked whether
they replace the draft."""

LATE_KEY = "late"
"""The entry of `Draft.answers` that marks a draft which has got a message long after its question.

Such a draft is submitted only from a review, because the message may be about something else.
"""

REVIEW_STEP = "review"
"""The step after the last question, where the user checks the answers before submitting."""

Answers = Mapping[str, str]
"""Parsed answers by question key; "" means that the question was skipped."""


class InputKind(StrEnum):
    """The kind of message that answers a question."""

    TEXT = "text"
    FILE = "file"
    FORMATTED = "formatted"
    """Text that keeps its formatting; the answer is Telegram HTML."""
    MESSAGE = "message"
    """Formatted text, one file or both; the answer is `RichText` as JSON."""


class Widget(StrEnum):
    """The input of a question on a web page. Most values are HTML input types."""

    LINE = "text"
    TEXTAREA = "textarea"
    EMAIL = "email"
    PHONE = "tel"
    URL = "url"
    DATE = "date"
    DATETIME = "datetime-local"
    RADIO = "radio"
    """Only the choices. Any other widget is offered beside the choices, as "Other"."""
    CHECKBOXES = "checkboxes"
    """Any number of a picker's options."""
    SWITCH = "switch"
    FILES = "files"
    """Several files for an `InputKind.FILE` question, which otherwise takes one."""


class Tell(StrEnum):
    """When those who got a record hear that an answer was edited."""

    ALWAYS = "always"
    """For a date, a place or an owner."""
    ON_REQUEST = "on_request"
    NEVER = "never"
    """For what concerns only the editor, such as who gets the record."""


class QuestionNeededError(Exception):
    """Raised by a submit handler that needs another answer. What it has done is rolled back.

    Attributes:
        reason: Shown above the question.
        updates: Changes to the answers that leave the question unanswered; None clears one.
    """

    def __init__(self, reason: Refusal, updates: Mapping[str, str | None]) -> None:
        super().__init__(reason.key)
        self.reason = reason
        self.updates = updates


@dataclass(frozen=True)
class ParseContext:
    """What a parser may use besides the input: the answers so far and the cluster's local time."""

    answers: Answers
    now: datetime
    is_whole_answer: bool = False
    """The input is the edited content of a field, never a correction to the saved answer."""

    @property
    def today(self) -> date:
        return self.now.date()

    @property
    def typed_day(self) -> date | None:
        """The day whose hour is being asked for, if one was typed without it."""
        typed = self.answers.get(TYPED_DAY_KEY)
        return date.fromisoformat(typed) if typed else None

    def day_of(self, key: str) -> date:
        """Return the day that a time alone is on: the one just typed or offered, or the answer's.

        Without any of these it is today.
        """
        if self.typed_day:
            return self.typed_day
        is_asked = key in self.answers.get(ASKED_KEY, "").split()
        if is_asked and first_offer_key(key) in self.answers:
            key = first_offer_key(key)
        try:
            answer = datetime.fromisoformat(self.answers[key])
        except (KeyError, ValueError):
            return self.today
        return answer.astimezone(self.now.tzinfo).date() if answer.tzinfo else answer.date()


@dataclass(frozen=True)
class Suggestions:
    """Answers derived from earlier ones and offered as buttons."""

    answers: tuple[tuple[Text, str], ...] = ()
    """(button label, text to submit) pairs."""
    hint: Text | None = None
    """An explanation shown under the question."""


@dataclass(frozen=True)
class Exclusion:
    """Options that a picker does not offer while other questions have certain answers."""

    answers: Answers
    ids: Collection[int]
    refusal_key: str
    """The message for somebody who has picked them anyway. It gets their `names`."""

    def applies(self, answers: Answers) -> bool:
        return all(answers.get(key) == value for key, value in self.answers.items())


def list_hidden_keys(answers: Answers) -> list[str]:
    return answers.get(HIDDEN_KEY, "").split()


def also_offered_key(question_key: str) -> str:
    """Return the entry of `Draft.answers` with former options that a picker still offers."""
    return f"also_offered_{question_key}"


def known_day_key(question_key: str) -> str:
    """Return the entry of `Draft.answers` with a day whose hour is still to be asked."""
    return f"known_day_{question_key}"


def first_offer_key(question_key: str) -> str:
    """Return the entry of `Draft.answers` with the answer that a question's first offer gives."""
    return f"first_offer_{question_key}"


def always_ask(_answers: Answers) -> bool:
    """Return True: the default `Question.when` condition."""
    return True


@dataclass(frozen=True)
class Question:
    """One question of a form."""

    key: str
    """The stored name of the answer; also selects `question-<key>` and `label-<key>` texts.

    For the key "text", the prompt is `question-<form name>`. A web page prefers `field-<key>`
    where the prompt suits only a chat.
    """
    parse: Callable[[str, ParseContext], str]
    """Converts input to the stored value or raises Refusal. A stored value must parse to itself."""
    choices: tuple[str, ...] = ()
    """Values offered as buttons."""
    former_choices: tuple[str, ...] = ()
    """Those of `choices` that are offered only where one is the answer already."""
    choice_hints: Mapping[str, Text] = field(default_factory=dict, hash=False)
    """A line that explains a choice, for those that need one."""
    choice_pickers: Mapping[str, str] = field(default_factory=dict, hash=False)
    """The key of the picker that follows a choice. A name that is typed here is sought in each."""
    offers: Callable[[str, Answers], bool] = lambda _choice, _answers: True
    """Whether a choice is shown, given the earlier answers."""
    label_prefix: str = ""
    """The label of a choice is the locale message `<label_prefix>-<choice>`."""
    when: Callable[[Answers], bool] = always_ask
    """Whether the question applies, given the answers so far."""
    display: Callable[[str], object] = lambda value: value
    """Converts the stored value to a `Text` variable for showing to the user."""
    optional: bool = False
    skip_key: str = "form-skip"
    """The label of the button that leaves an optional question unanswered."""
    empty_text_key: str = "form-no-answer"
    """The message that stands for an empty answer. It must say so if a value is then assumed."""
    input_kind: InputKind = InputKind.TEXT
    widget: Widget = Widget.LINE
    is_dated_list: bool = False
    """Whether each line of its text has a date, as in a poll on dates or a pasted plan."""
    file_extensions: tuple[str, ...] = ()
    """The accepted file name extensions, with the dot."""
    max_page_chars: int = MAX_MESSAGE_UTF16_UNITS
    """The longest text that a page accepts; by default, as much as fits in a chat message."""
    parse_many: Callable[[str, ParseContext], Mapping[str, str | None]] | None = None
    """Replaces `parse` for new input that may answer several questions at once.

    Returns values by question key; None clears an answer, so that it is asked again.
    """
    suggest: Callable[[Answers], Suggestions] = lambda _answers: Suggestions()
    notes: Callable[[Answers], Sequence[Text]] = lambda _answers: ()
    """Paragraphs shown with an existing answer, at its question and in the review."""
    correction_hint: Text | None = None
    """Follows the notes in a chat: how to correct the answer by typing."""
    hour_hint_key: str = "form-hour-hint"
    """The examples under "At what time?", which follows a day that was typed without its hour."""
    prompt_key: Callable[[Answers], str] | None = None
    """Chooses the `question-<name>` prompt from earlier answers; by default the name is `key`."""
    chat_prompt: Callable[[Answers], Text | None] = lambda _answers: None
    """Returns a chat's own prompt, such as one that names the form's subject."""
    buttons: Callable[[Request, Draft], Sequence[Button]] = lambda _request, _draft: ()
    """Returns further buttons of its step in a chat, which leave the form open."""
    default: str | None = None
    """The answer with which the form opens. A chat then does not ask, and a page folds it."""
    options: Callable[[Context], Mapping[int, str]] | None = None
    """Returns {id: label} of a picker's options. Its answer is ids separated by spaces."""
    subject_options: Callable[[Context, int], Mapping[int, str]] | None = None
    """Replaces `options` where they depend on the form's subject, which it gets."""
    is_known_to_have_options: Callable[[Request], bool] = lambda _request: False
    """If this is true, a form opens without listing the options of its optional picker."""
    labels: Callable[[Context], Mapping[int, str]] | None = None
    """The `options` with those that are no longer offered, which a record may still have."""
    describe_options: Callable[[Context, Collection[int]], Mapping[int, str]] = (
        lambda _context, _ids: {}
    )
    """Returns {id: a line that a page shows under the label} for some of these options."""
    find_new_label: Callable[[Answers], str | None] = lambda _answers: None
    """Returns the label of the picked option if another answer, not yet submitted, renames it."""
    exclusions: Callable[[Context], Sequence[Exclusion]] = lambda _context: ()
    """Returns the options of a picker that other answers rule out."""
    preselected: str = ""
    """The choice that a page ticks until there is an answer. Unlike a `default`, a chat asks it."""
    look_up: Callable[[Context], Answers] | None = None
    """Returns facts from the database on which `when` conditions depend.

    They stand among the answers but are not submitted, and are renewed whenever a draft is loaded.
    """
    tell: Tell = Tell.ON_REQUEST
    label: Text | None = None
    """Replaces the message `label-<key>`, in a question that is made from data."""
    prompt: Text | None = None
    """Replaces the message `question-<key>` in the same way."""
    choice_labels: Mapping[str, Text] = field(default_factory=dict, hash=False)
    """Replace the messages `<label_prefix>-<choice>` in the same way."""
    has_own_page: bool = False
    """Whether the website asks it before the fields, since it decides which fields there are.

    An edit has it among the fields.
    """
    resolve: Callable[[Context, Answers], str] | None = None
    """Returns the answer to display if it stands for another, as "usual" does for a date."""
    is_always_submitted: bool = False
    """Whether its answer is submitted even if another answer has since made `when` false."""

    def applies(self, answers: Answers) -> bool:
        """Return whether it is asked: its condition holds, and it is not hidden."""
        return self.when(answers) and self.key not in list_hidden_keys(answers)

    def list_choices(self, answers: Answers) -> list[str]:
        withdrawn = set(self.former_choices) - {answers.get(self.key, "")}
        return [choice for choice in self.choices if choice not in withdrawn]

    @property
    def has_dates(self) -> bool:
        return self.is_dated_list or self.widget in {Widget.DATE, Widget.DATETIME}

    @property
    def is_picker(self) -> bool:
        return bool(self.options or self.subject_options)

    @property
    def is_review_only(self) -> bool:
        return self.default is not None

    @property
    def is_file_list(self) -> bool:
        """Whether it was built by `questions.files`."""
        return self.input_kind is InputKind.FILE and self.default is not None

    @property
    def accepts_files(self) -> bool:
        return self.input_kind in {InputKind.FILE, InputKind.MESSAGE}


UnusableChoices = Mapping[tuple[str, str], Refusal]
"""Why a choice cannot be used, by (question key, choice)."""


@dataclass(frozen=True)
class Form:
    """A sequence of questions, asked one at a time in a chat and all at once on the web.

    Pass it to `Routes.form`. The answers are strings, by `Question.key`, and "" means none. Until
    they are submitted, they are a `Draft` in the database. The *review* is the last screen, on
    which the user can check and change them.
    """

    name: str
    """Stored in drafts and buttons, and part of locale keys such as `form-name-<name>`."""
    questions: tuple[Question, ...]
    """In the order of asking. `bot.framework.forms.questions` builds the common kinds."""
    is_irreversible: bool = False
    """Submitting cannot be undone or affects somebody at once, so a review is always shown."""
    is_destructive: bool = False
    """Whether submitting cancels something, so that its button is red."""
    is_sent_at_once: bool = False
    """A chat submits it with the last answer, although it has several questions."""
    is_reviewed_if: Callable[[Request, Draft], bool] = lambda _request, _draft: False
    """Whether these answers get a review although the form does not usually need one."""
    is_edit: bool = False
    """It edits a record, so only the answers that were changed are checked."""
    custom_title: Text | None = None
    """Replaces the message `form-name-<name>` as the title."""
    echo: Callable[[Request, Draft], Value] | None = None
    """Returns what has been understood so far, which a chat shows above each question.

    It replaces "Meeting · step 2 of 4", which suits only a form of fixed length. Answers may be
    missing from the draft.
    """
    summary: Text | None = None
    """A sentence under the title of its page."""
    related_pages: Callable[[Request, int], Sequence[Button]] = lambda _request, _subject: ()
    """Given `Draft.subject`, returns links to what users expect among its fields, but is not."""
    submit_label: Text | None = None
    """Replaces the message `form-send-<name>` on the button that submits it."""
    find_unusable_choices: Callable[[Context, Draft], UnusableChoices] = lambda _context, _draft: {}
    """Returns the choices that the database rules out, given the draft's answers.

    They are not offered. If a later answer rules out an earlier one, that is asked again.
    """
    build_for: Callable[[Request, int], Form] | None = None
    """Returns this form with the questions for one subject, if those are made from data.

    It gets `Draft.subject`, and is called whenever a draft is used, so saved drafts follow the
    data. A question whose meaning has changed must therefore get another key.
    """
    read: Callable[[Request, str, ParseContext], Reading] | None = None
    """Returns what a whole message says about its questions; see `bot.framework.forms.reading`.

    It may run outside the transaction, so it must not use the request unless `read_uses_store`.
    """
    read_uses_store: bool = False
    """Whether `read` looks something up, and so runs within the transaction each time."""

    @property
    def title(self) -> Text:
        """What users call it: `custom_title`, or else the message `form-name-<name>`."""
        return self.custom_title or Text(f"form-name-{self.name}")

    @cached_property
    def questions_by_key(self) -> dict[str, Question]:
        """Its `questions` by their keys."""
        return {question.key: question for question in self.questions}

    @property
    def defaults(self) -> dict[str, str]:
        """The `Question.default` of each question that has one, by key."""
        return {each.key: each.default for each in self.questions if each.default is not None}

    @property
    def has_defaults(self) -> bool:
        """Whether it opens with answers: its `defaults`, or the values of the edited record."""
        return self.is_edit or bool(self.defaults)

    @property
    def needs_changes(self) -> bool:
        """Whether submitting the answers with which it opened would do nothing.

        A form of one picker opens complete if there is only one option, with nothing to change.
        """
        is_single_picker = self.has_single_question and self.questions[0].is_picker
        return self.is_edit or not (self.has_defaults or is_single_picker)

    @property
    def has_single_question(self) -> bool:
        """Whether it always has just one question, which a form with `build_for` does not."""
        return len(self.questions) == 1 and self.build_for is None

    @property
    def has_single_step(self) -> bool:
        """Whether it `has_single_question` and does not edit a record."""
        return self.has_single_question and not self.is_edit

    @property
    def needs_review(self) -> bool:
        """Whether a review screen precedes submission; otherwise the last answer submits."""
        if self.is_irreversible:
            return True
        return not self.has_single_step and not self.is_sent_at_once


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
    initial_answers: Mapping[str, str] = field(default_factory=dict)
    """The initial answers, prefilled from existing data."""
    changed_at: datetime | None = field(default=None, compare=False)
    """When it was last saved, which is when its present question was asked."""

    @property
    def has_changes(self) -> bool:
        """Whether the answers differ from the initial ones, so that deleting would lose input."""
        return merge(self.answers, {LATE_KEY: None}) != self.initial_answers


@dataclass(frozen=True)
class ShownReview:
    """What the user was last shown as the review of a draft."""

    digest: int
    """The CRC-32 of its words."""
    at: datetime
    """The time for which it was drawn."""


def new_draft(
    form: Form,
    *,
    subject_id: int = 0,
    answers: Mapping[str, str] = {},
    initial: Mapping[str, str] = {},
) -> Draft:
    """Return an unsaved draft at its first unanswered question, or at the review if complete.

    `answers` count as the user's input. `initial` values come from existing data and do not count
    as changes; they prefill the questions that `answers` leave open.
    """
    prefilled = {**initial, **answers}
    draft = Draft(
        form=form.name,
        subject=subject_id,
        step=form.questions[0].key,
        answers=dict(prefilled),
        initial_answers=dict(initial),
    )
    if not prefilled:
        return draft
    return advance(form, draft)


def lacks_initial_answers(form: Form, draft: Draft) -> bool:
    """Return whether the form seems to have gained a question since the draft was begun.

    A form opens with all its defaults, an edit also with the record's values, and a draft reaches
    the review only when it is complete.
    """
    for question in _list_untouched_questions(form, draft):
        if question.default is not None:
            return True
        if form.is_edit and question.applies(draft.initial_answers):
            return True
        if draft.step == REVIEW_STEP and question.applies(draft.answers):
            return True
    return False


def add_initial_answers(form: Form, draft: Draft, initial: Answers) -> Draft:
    """Return the draft as if the questions that it knows nothing of had been there from the start.

    Args:
        initial: The answers with which the form would open now.
    """
    additions = {}
    newly_hidden = []
    for question in _list_untouched_questions(form, draft):
        if question.key in initial:
            additions[question.key] = initial[question.key]
        if question.key in list_hidden_keys(initial):
            newly_hidden.append(question.key)

    def extend(answers: Answers) -> Answers:
        extended = {**answers, **additions}
        if newly_hidden:
            extended[HIDDEN_KEY] = " ".join([*list_hidden_keys(answers), *newly_hidden])
        return extended

    return replace(
        draft, answers=extend(draft.answers), initial_answers=extend(draft.initial_answers)
    )


def _list_untouched_questions(form: Form, draft: Draft) -> list[Question]:
    """Return the questions that the draft has neither answered, nor prefilled, nor hidden."""
    known_keys = {*draft.answers, *draft.initial_answers, *list_hidden_keys(draft.answers)}
    return [question for question in form.questions if question.key not in known_keys]


def repair_step(form: Form, draft: Draft) -> Draft:
    """Return the draft at a step that it can be at, after its form has gained or lost questions."""
    if draft.step == REVIEW_STEP:
        # The version stays: the review's buttons still mean the same, and "Send" asks for the rest.
        return replace(draft, step=advance(form, draft).step)
    if current_question(form, draft) is None:
        # A new version, so that the buttons of the vanished question do not answer another one.
        return advance(form, draft)
    return draft


def applicable_questions(form: Form, answers: Mapping[str, str]) -> tuple[Question, ...]:
    """Return the questions whose `when` condition holds for these answers, in order."""
    return tuple(question for question in form.questions if question.applies(answers))


def current_question(form: Form, draft: Draft) -> Question | None:
    """Return the question of the draft's step, or None at the review."""
    return form.questions_by_key.get(draft.step)


def apply_answer(form: Form, draft: Draft, text: str, *, now: datetime) -> Draft:
    """Parse an answer and return the draft advanced to its first unanswered question.

    Other answers that the new one makes invalid are dropped. At the review, the text goes to the
    form's only question.

    Raises:
        Refusal: If the text is invalid or no question accepts it.
    """
    question = form.questions[0] if form.has_single_question else current_question(form, draft)
    if question is None:
        raise Refusal("form-review-takes-buttons")
    parsed = parse_answers(question, text, ParseContext(draft.answers, now))
    merged = merge(draft.answers, parsed)
    valid_answers = _drop_invalid_answers(form, draft, merged, now)
    return advance(form, replace(draft, answers=valid_answers))


class PartlyReadError(Refusal):
    """Refuses one value of a text that answers several questions. The chat keeps the others.

    Attributes:
        updates: What was read, as `Question.parse_many` would have returned it.
    """

    def __init__(self, key: str, updates: Mapping[str, str | None], **details: object) -> None:
        super().__init__(key, suggestion=None, **details)
        self.updates = updates


def merge(answers: Answers, updates: Mapping[str, str | None]) -> dict[str, str]:
    """Return the updated answers, without those whose update is None."""
    merged = {**answers, **updates}
    return {key: value for key, value in merged.items() if value is not None}


def parse_answers(question: Question, text: str, context: ParseContext) -> Mapping[str, str | None]:
    """Return the answers that new input sets, or clears with None; raise Refusal if invalid."""
    if question.parse_many is not None:
        return question.parse_many(text, context)
    return {question.key: question.parse(text, context)}


def keep_day(draft: Draft, day: date) -> Draft:
    """Return the draft still at its question, which now waits for the hour of this day."""
    answers = {**draft.answers, TYPED_DAY_KEY: day.isoformat()}
    return replace(draft, answers=answers, version=draft.version + 1)


def skip_question(form: Form, draft: Draft) -> Draft:
    """Set the current answer to "" and advance; raise Refusal unless the question is optional."""
    question = current_question(form, draft)
    if question is None or not question.optional:
        raise Refusal("form-not-optional")
    return advance(form, replace(draft, answers={**draft.answers, question.key: ""}))


def keep_answer(form: Form, draft: Draft) -> Draft:
    """Advance without changing the current answer; raise Refusal if there is none."""
    question = current_question(form, draft)
    if question is None or question.key not in draft.answers:
        raise Refusal("form-not-answered")
    return advance(form, draft)


def is_reopened(form: Form, draft: Draft) -> bool:
    """Return whether the draft is at a question, although it is ready for the review.

    A step with checkboxes does not count: its first tick may complete the form.
    """
    question = current_question(form, draft)
    if question is None or not is_complete(form, draft):
        return False
    return question.widget is not Widget.CHECKBOXES or question.key in draft.initial_answers


def step_back(form: Form, draft: Draft) -> Draft:
    """Return the draft at the previous question; raise Refusal at the first.

    From a question that was reopened in a complete form, go back to the review instead. From
    "At what time?", go back to the day.
    """
    if TYPED_DAY_KEY in draft.answers:
        return _move_to(draft, draft.step)
    if is_reopened(form, draft):
        return advance(form, draft)
    earlier_questions = []
    for question in applicable_questions(form, draft.answers):
        if question.key == draft.step:
            break
        earlier_questions.append(question)
    if earlier_questions and _depends_on(form, draft, earlier_questions[-1]):
        return _move_to(draft, earlier_questions[-1].key)
    for question in reversed(earlier_questions):
        if not question.is_review_only:
            return _move_to(draft, question.key)
    raise Refusal("form-first-question")


def _depends_on(form: Form, draft: Draft, earlier: Question) -> bool:
    """Return whether the current question is asked only because a default was changed."""
    question = current_question(form, draft)
    if question is None or earlier.default is None:
        return False
    return not question.when({**draft.answers, earlier.key: earlier.default})


def jump_to_question(form: Form, draft: Draft, key: str) -> Draft:
    """Return the draft at the given question; raise Refusal if that question does not apply."""
    if key not in _applicable_keys(form, draft.answers):
        raise Refusal("form-no-such-question")
    return _move_to(draft, key)


def revalidate(form: Form, draft: Draft, *, now: datetime) -> Draft:
    """Drop answers that are no longer valid, such as a past date, and move to the first gap.

    Returns the same draft if all answers are still valid.
    """
    answers = _drop_invalid_answers(form, draft, dict(draft.answers), now)
    if answers == draft.answers:
        return draft
    return advance(form, replace(draft, answers=answers))


def find_validation_error(form: Form, draft: Draft, *, now: datetime) -> Refusal | None:
    """Return the refusal for the first answer that is no longer valid, or None if all are."""
    context = ParseContext(draft.answers, now)
    for question in applicable_questions(form, draft.answers):
        refusal = _find_refusal(form, draft, question, context)
        if refusal is not None:
            return refusal
    return None


def answers_to_submit(form: Form, answers: Mapping[str, str]) -> dict[str, str]:
    """Return the answers without those to inapplicable questions."""
    keys = [*_applicable_keys(form, answers), PRESET_KEY]
    keys += [question.key for question in form.questions if question.is_always_submitted]
    return {key: answers[key] for key in keys if key in answers}


def to_submission(form: Form, draft: Draft, *, is_silent: bool = False) -> Draft:
    """Return the draft as the form's submit handler gets it. For `is_silent`, see SILENT_KEY."""
    answers = answers_to_submit(form, draft.answers)
    if is_silent:
        answers[SILENT_KEY] = "yes"
    return replace(draft, answers=answers)


def is_complete(form: Form, draft: Draft) -> bool:
    """Return whether every applicable question is answered or skipped."""
    return advance(form, draft).step == REVIEW_STEP


def advance(form: Form, draft: Draft) -> Draft:
    """Return the next version of the draft, at its first unanswered question or the review."""
    asked_keys = set(draft.answers.get(ASKED_KEY, "").split()) - {draft.step}
    answers = merge(draft.answers, {ASKED_KEY: " ".join(sorted(asked_keys)) or None})
    draft = replace(draft, answers=answers)
    for key in _applicable_keys(form, answers):
        is_offered = key in asked_keys and answers.get(key) == draft.initial_answers.get(key)
        if key not in answers or is_offered:
            draft = _move_to(draft, key)
            day = answers.get(known_day_key(key))
            return replace(draft, answers=merge(draft.answers, {TYPED_DAY_KEY: day}))
    return _move_to(draft, REVIEW_STEP)


def needs_check(form: Form, draft: Draft, key: str, value: str) -> bool:
    """Return whether an answer must be validated.

    What an edited record already has, such as a date that has passed, is accepted as it is.
    """
    return not form.is_edit or value != draft.initial_answers.get(key)


def _applicable_keys(form: Form, answers: Answers) -> list[str]:
    return [question.key for question in applicable_questions(form, answers)]


def _move_to(draft: Draft, step: str) -> Draft:
    answers = merge(draft.answers, {TYPED_DAY_KEY: None, CORRECTION_KEY: None, WARNED_KEY: None})
    return replace(draft, step=step, answers=answers, version=draft.version + 1)


def _drop_invalid_answers(
    form: Form, draft: Draft, answers: dict[str, str], now: datetime
) -> dict[str, str]:
    valid_answers = dict(answers)
    for question in applicable_questions(form, answers):
        if _find_refusal(form, draft, question, ParseContext(valid_answers, now)) is not None:
            del valid_answers[question.key]
    return valid_answers


def _find_refusal(
    form: Form, draft: Draft, question: Question, context: ParseContext
) -> Refusal | None:
    """Return why the context's answer to a question is invalid; None if it is valid or absent."""
    value = context.answers.get(question.key)
    if not value or not needs_check(form, draft, question.key, value):
        return None
    try:
        question.parse(value, context)
    except Refusal as refusal:
        return refusal
    return None


def format_answers(values: Mapping[str, object]) -> dict[str, str]:
    """Return a record's values as a form's answers. A missing value gives an empty answer."""
    return {key: str(value or "") for key, value in values.items()}
