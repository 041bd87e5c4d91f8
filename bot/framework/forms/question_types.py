"""`Question`, and its parts for text, choices, pickers and files."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime
from enum import StrEnum
from typing import TYPE_CHECKING

from bot.framework.forms.draft import (
    NO_CONTROL,
    Answers,
    Control,
    Draft,
    FormState,
    first_offer_key,
)
from bot.framework.screen import Button, Text
from bot.lib.parsing.text import MAX_MESSAGE_UTF16_UNITS

if TYPE_CHECKING:
    from bot.framework.request import Context, Request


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


@dataclass(frozen=True)
class ParseContext:
    """What a parser may use besides the input: the answers so far and the cluster's local time."""

    answers: Answers
    now: datetime
    control: Control = NO_CONTROL
    is_whole_answer: bool = False
    """The input is the edited content of a field, never a correction to the saved answer."""

    @property
    def today(self) -> date:
        return self.now.date()

    @property
    def state(self) -> FormState:
        return FormState(self.answers, self.control)

    def day_of(self, key: str) -> date:
        """Return the day that a time alone is on: the one just typed or offered, or the answer's.

        Without any of these it is today.
        """
        if self.control.typed_day:
            return self.control.typed_day
        if key in self.control.asked and first_offer_key(key) in self.answers:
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


def always_ask(_answers: Answers) -> bool:
    """Return True: the default `Question.when` condition."""
    return True


@dataclass(frozen=True)
class TextRules:
    """How a question takes typed text."""

    max_page_chars: int = MAX_MESSAGE_UTF16_UNITS
    """The longest text that a page accepts; by default, as much as fits in a chat message."""
    is_dated_list: bool = False
    """Whether each line of its text has a date, as in a poll on dates or a pasted plan."""
    correction_hint: Text | None = None
    """Follows the notes in a chat: how to correct the answer by typing."""
    hour_hint_key: str = "form-hour-hint"
    """The examples under "At what time?", which follows a day that was typed without its hour."""


@dataclass(frozen=True)
class Choices:
    """The fixed answers of a question. It can be iterated and searched like its `values`."""

    values: tuple[str, ...] = ()
    """Values offered as buttons."""
    label_prefix: str = ""
    """The label of a choice is the locale message `<label_prefix>-<choice>`."""
    labels: Mapping[str, Text] = field(default_factory=dict, hash=False)
    """Replace the messages `<label_prefix>-<choice>`, as in a question that is made from data."""
    hints: Mapping[str, Text] = field(default_factory=dict, hash=False)
    """A line that explains a choice, for those that need one."""
    offers: Callable[[str, FormState], bool] = lambda _choice, _answers: True
    """Whether a choice is shown, given the earlier answers."""
    preselected: str = ""
    """The choice that a page ticks until there is an answer. Unlike a default, a chat asks it."""
    pickers: Mapping[str, str] = field(default_factory=dict, hash=False)
    """The key of the picker that follows a choice. A name that is typed here is sought in each."""

    def __iter__(self) -> Iterator[str]:
        return iter(self.values)

    def __len__(self) -> int:
        return len(self.values)

    def __contains__(self, value: object) -> bool:
        return value in self.values


@dataclass(frozen=True)
class Picker:
    """The options of a question that come from the database. Its answer is ids and spaces."""

    options: Callable[[Context], Mapping[int, str]] | None = None
    """Returns {id: label} in the order to show."""
    subject_options: Callable[[Context, int], Mapping[int, str]] | None = None
    """Replaces `options` where they depend on the form's subject, which it gets."""
    labels: Callable[[Context], Mapping[int, str]] | None = None
    """The `options` with those that are no longer offered, which a record may still have."""
    describe_options: Callable[[Context, Collection[int]], Mapping[int, str]] = (
        lambda _context, _ids: {}
    )
    """Returns {id: a line that a page shows under the label} for some of these options."""
    exclusions: Callable[[Context], Sequence[Exclusion]] = lambda _context: ()
    """Returns the options that other answers rule out."""
    find_new_label: Callable[[Answers], str | None] = lambda _answers: None
    """Returns the label of the picked option if another answer, not yet submitted, renames it."""
    is_known_to_have_options: Callable[[Request], bool] = lambda _request: False
    """If this is true, a form opens without listing the options of its optional picker."""


@dataclass(frozen=True)
class FileRules:
    """Which files a question takes."""

    extensions: tuple[str, ...] = ()
    """The accepted file name extensions, with the dot."""


@dataclass(frozen=True)
class Question:
    """One question of a form.

    What only one kind of question needs is in `text`, `choices`, `picker` or `files`. These can be
    combined: a time of sending is typed, but also has the choice "Now".
    """

    key: str
    """The stored name of the answer; also selects `question-<key>` and `label-<key>` texts.

    For the key "text", the prompt is `question-<form name>`. A web page prefers `field-<key>`
    where the prompt suits only a chat.
    """
    parse: Callable[[str, ParseContext], str]
    """Converts input to the stored value or raises Refusal. A stored value must parse to itself."""
    text: TextRules = TextRules()
    choices: Choices = Choices()
    picker: Picker | None = None
    files: FileRules = FileRules()
    when: Callable[[FormState], bool] = always_ask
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
    parse_many: Callable[[str, ParseContext], Mapping[str, str | None]] | None = None
    """Replaces `parse` for new input that may answer several questions at once.

    Returns values by question key; None clears an answer, so that it is asked again.
    """
    suggest: Callable[[FormState], Suggestions] = lambda _answers: Suggestions()
    notes: Callable[[Answers], Sequence[Text]] = lambda _answers: ()
    """Paragraphs shown with an existing answer, at its question and in the review."""
    prompt_key: Callable[[FormState], str] | None = None
    """Chooses the `question-<name>` prompt from earlier answers; by default the name is `key`."""
    chat_prompt: Callable[[FormState], Text | None] = lambda _answers: None
    """Returns a chat's own prompt, such as one that names the form's subject."""
    buttons: Callable[[Request, Draft], Sequence[Button]] = lambda _request, _draft: ()
    """Returns further buttons of its step in a chat, which leave the form open."""
    default: str | None = None
    """The answer with which the form opens. A chat then does not ask, and a page folds it."""
    look_up: Callable[[Context], Answers] | None = None
    """Returns facts from the database on which `when` conditions depend.

    They stand among the answers but are not submitted, and are renewed whenever a draft is loaded.
    """
    tell: Tell = Tell.ON_REQUEST
    label: Text | None = None
    """Replaces the message `label-<key>`, in a question that is made from data."""
    prompt: Text | None = None
    """Replaces the message `question-<key>` in the same way."""
    has_own_page: bool = False
    """Whether the website asks it before the fields, since it decides which fields there are.

    An edit has it among the fields.
    """
    resolve: Callable[[Context, Answers], str] | None = None
    """Returns the answer to display if it stands for another, as "usual" does for a date."""
    is_always_submitted: bool = False
    """Whether its answer is submitted even if another answer has since made `when` false."""

    def applies(self, state: FormState) -> bool:
        """Return whether it is asked: its condition holds, and it is not hidden."""
        return self.when(state) and not state.is_hidden(self.key)

    @property
    def has_dates(self) -> bool:
        return self.text.is_dated_list or self.widget in {Widget.DATE, Widget.DATETIME}

    @property
    def is_picker(self) -> bool:
        return self.picker is not None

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
