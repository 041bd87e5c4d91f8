"""The declaration that gives a kind of record Edit, Remove, History, files and recall."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum
from typing import TYPE_CHECKING, Any, Generic, TypeVar

from bot.framework.callbacks import Callback, LongJob
from bot.framework.forms.draft import Answers, Draft
from bot.framework.forms.form import Form
from bot.framework.permissions import Permission
from bot.framework.policies import Policy
from bot.framework.records.filing import Filing
from bot.framework.records.models import (
    Action,
    Audience,
    Change,
    Record,
    Response,
    SearchEntry,
    Subject,
    type_name,
)
from bot.framework.screen import Button, Figure, Icon, LazyFile, Marker, Row, Screen, Text, TextFile
from bot.lib.refusal import Refusal, require_target

if TYPE_CHECKING:
    from bot.framework.request import Context, Request
    from storage.store import Store

R = TypeVar("R", bound=Record)


class CancelText(StrEnum):
    """The messages about cancelling a record. Their keys are `<Removal.cancel_wording>-<value>`."""

    BUTTON = "cancel"
    FORM_TITLE = "cancelling"
    WARNING = "cancel-sure"
    SUBMIT_BUTTON = "cancel-yes"
    RECEIPT = "cancelled"
    HISTORY_ENTRY = "cancelled-by"


@dataclass(frozen=True)
class GivenAnswer:
    """How an answer in force shows on a notice in a chat."""

    receipt: Text
    callback: Callback | None = None
    """That of the notice's option which turns green."""
    note: Text | None = None
    """Replaces the line under the prompt in a chat, such as a request to answer by a date."""
    is_dropped: bool = False
    """An edit has taken the answer away. `receipt` then says why, in an email too."""
    words: Text | None = None
    """The answer without "you", for the colleagues of whoever gave it."""
    options: Sequence[Button] = ()
    """Replace the notice's options in a chat, if turning one green is not enough."""


@dataclass(frozen=True)
class TellingChoice:
    """The last question of an edit, whether to tell of it, with the labels of its two answers."""

    question: Text
    yes_key: str = "record-save-and-tell"
    no_key: str = "record-save-silently"


@dataclass(frozen=True, kw_only=True)
class Editing(Generic[R]):
    """How a record is edited: in the form that created it, filled in with its present values."""

    permission: Permission
    """Who may edit and remove it. Reading needs the permission of the route of its card."""
    form: Form
    """The form that creates a record, and therefore edits it."""
    to_answers: Callable[[R], Answers]
    """Returns the record as answers to `form`, without those that can no longer be changed."""
    related_answers: Callable[[Context, R], Answers] = lambda _context, _record: {}
    """Returns the answers that are stored apart from the record, such as a meeting's agenda."""
    editable: Callable[[Request, R], Collection[str]] | None = None
    """Returns the keys of the answers that this user may change. By default that is all of them."""
    always_told: Callable[[Context, R], Collection[str]] = lambda _context, _record: ()
    """Returns the keys of the questions that count as `Tell.ALWAYS` in its present state.

    For example, a poll's question can be mended without a message only until somebody answers it.
    """
    save: Callable[[Request, R, Answers], int | None]
    """Stores an edit. It gets the keys of `RecordType.read_answers`, with the changes applied.

    If the edit ends the record and opens another, it returns the new one's id.
    """
    warn_of_edit: Callable[[Request, R, Answers], Sequence[Text]] = lambda *_: ()
    """Returns what the review of an edit says last: what it will erase, take away or outdate.

    It gets the record as it still is, and the answers that `save` would get. It must not write.
    """
    offer_new_text: Callable[[Request, R, str], Screen | None] = lambda *_: None
    """Answers an editor who has edited the chat message that gave the record's formatted text.

    It gets the whole text with that edit, and must not save it. None offers the ordinary Edit.
    """
    move_key: str = ""
    """The key of the date that "Move" asks for. The edit of such a record also takes a reason."""
    describe_parts: Callable[[Context, R], Callable[[Change], Text | None]] = (
        lambda _context, _record: lambda _change: None
    )
    """Returns what words an entry of its history that is about no question, such as a cell."""
    related_pages: Callable[[Request, int], Sequence[Button]] = lambda _request, _record_id: ()
    """The `Form.related_pages` of the edit, such as the way to an organisation's telephones."""
    long_job: LongJob | None = None
    """Set if a chat first offers to edit it on the website."""


@dataclass(frozen=True, kw_only=True)
class Removal(Generic[R]):
    """How a record is removed: deleted while nobody has relied on it, and cancelled after that."""

    permission: Permission | None = None
    """Who may remove it, if that differs from who may edit it."""
    delete: Callable[[Request, R], None]
    """Deletes its rows. The framework deletes its files and recalls its messages."""
    kind: Callable[[R], str] = lambda _record: ""
    """Selects the noun in `record-delete-sure`, where the name of the type does not."""
    describe_loss: Callable[[Context, R], Text | None] = lambda _context, _record: None
    """Returns a warning of what else is deleted with it."""
    is_relied_on: Callable[[Context, R], bool] = lambda _context, _record: False
    """Whether somebody has answered, voted or the like, so that it can only be cancelled."""
    cancel: Callable[[Request, R, str], Button | None] | None = None
    """Marks it as cancelled, given the reason, and may return a button for what to do next.

    Without it, a record that is relied on cannot be removed.
    """
    is_permanent: Callable[[Context, R], bool] = lambda _context, _record: False
    """Whether it can be neither deleted nor cancelled any more, like a final result."""
    cancel_wording: str = "record"
    """Selects the set of messages about cancelling: a body is "dissolved", and a link is "ended".

    The set has one message for each `CancelText`, and the prompt `question-<wording>_reason`.
    """

    def cancel_text_key(self, text: CancelText) -> str:
        """Return a key such as "meeting-cancel-sure"."""
        return f"{self.cancel_wording}-{text}"


@dataclass(frozen=True, kw_only=True)
class Messages(Generic[R]):
    """Who is told of a record, and in what words. By default nobody is."""

    audience: Callable[[Context, R], Audience] = lambda _context, _record: Audience()
    """Returns who should have its notice now: nobody, while it is still to be sent."""
    concerned_ids: Callable[[Context, R], Collection[int]] = lambda _context, _record: ()
    """Returns the organisations that know of it from the notice of another record.

    For example, a ballot is announced in the notice of its absentee vote.
    """
    notice: Callable[[Context, R], Screen] | None = None
    """Builds the message for the audience. The framework adds the files and corrects the copies."""
    becomes_card: Callable[[Request, R], bool] = lambda _request, _record: False
    """Whether this reader's notice is now redrawn as the record's card, which has the outcome."""
    is_stated_in_full: bool = False
    """Whether its notice says all that its page does, so that an email needs no "Open" button."""
    is_emailed_first: bool = False
    """Whether emails about it overtake other broadcasts, which may take an hour to go out."""
    is_notice_obsolete: Callable[[Context, int], bool] = lambda _context, _record_id: False
    """Whether a notice that is still queued, as after an outage, is no longer to be sent."""
    useful_until: Callable[[R], datetime | None] = lambda _record: None
    """Returns when it is over, after which nobody is told of a correction."""
    correction_news: Callable[[Context, R, Sequence[Change]], Text | None] = (
        lambda _context, _record, _changes: None
    )
    """Returns a first line that tells these changes in a chat: "The meeting has moved to …".

    It replaces the "was / now" lines there, so `amend_correction` should add the old value.
    """
    amend_correction: Callable[[Context, R, Sequence[Change], Screen], Screen] = (
        lambda _context, _record, _changes, message: message
    )
    """Adds to the "was / now" message about these changes, which are oldest first.

    A chat shows the whole notice under those lines, so wrap what repeats it in `NotInChat`.
    """
    news_job: str = ""
    """The kind of job with which the feature itself tells of changes, so that reviews quote it."""
    offer_to_tell_more: Callable[[Context, R, Answers], TellingChoice | None] = lambda *_: None
    """Given the changed answers, returns a question to the editor if `tell_more` would act."""
    tell_more: Callable[[Request, R, Answers, Draft], None] = lambda *_: None
    """Arranges who else hears of the changed answers, once they are in the record's history.

    The draft's `Control.is_silent` is set unless the editor chose to tell people beyond
    the audience.
    """
    cancellation_notice: Callable[[Context, R], Screen] | None = None
    """Builds the message that it was cancelled, in place of the general recall with the reason."""
    amend_recall: Callable[[Context, R, Screen], Screen] = lambda _context, _record, message: (
        message
    )
    """Adds to the message that it was deleted, or no longer concerns the reader.

    It must quote no typed text, which may be the very thing that is being recalled.
    """
    for_invited: Callable[[R, Screen], Screen] = lambda _record, message: message
    """Gives a notice or a correction the answer buttons of those in `Audience.invited_ids`."""


@dataclass(frozen=True, kw_only=True)
class Confidentiality(Generic[R]):
    """How the inbox treats a message that may hold a confidential answer to a record."""

    list_asked_of: Callable[[Context, Collection[int]], Sequence[tuple[R, datetime]]]
    """Returns the records that take an answer from any of these organisations, with deadlines."""
    withheld_note: Text
    """Stands in the email to staff in place of the message."""
    reply_note: Text
    """Tells the sender that a reply is not yet an answer."""


@dataclass(frozen=True, kw_only=True)
class Responding(Generic[R]):
    """How staff see and enter what organisations answer to a record."""

    answered_label: str = "record-answered"
    """The locale key of the card's label for how many have responded."""
    entry_button: Callable[[R, Response], Button | None] = lambda _record, _response: None
    """Returns the call list's button with which staff enter or correct a response."""
    filing: Filing[R] | None = None
    """Lets staff file an item of the inbox as an answer to the record."""
    confidentiality: Confidentiality[R] | None = None
    """Set if no email may quote an answer, and no reply may be filed where members see it."""
    warn_of_reply: Callable[[R], Text | None] = lambda _record: None
    """Returns what somebody must know before a reply in words goes to the organisers.

    A chat then holds the reply until its sender agrees. An email has it in the receipt.
    """
    list_answers: Callable[[Context, R], Sequence[tuple[Audience, GivenAnswer]]] = (
        lambda _context, _record: ()
    )
    """Returns each answer in force, with those whose corrected notice or correction shows it.

    Anybody else whose organisations have answered reads only that the answer is recorded.
    """
    reminder_news: str = "reminder-news"
    """The locale key of a reminder's first line in a chat; `$by` is "by 11 January, 18:00"."""
    reminder_part: Callable[[Context, R], Screen] = lambda _context, _record: Screen(())
    """Returns the blocks and buttons that a reminder has besides those of the notice.

    A chat shows the whole notice, so wrap what repeats it in `NotInChat`.
    The eyebrow of its `email.heading`, if it has one, replaces the type's label in the email.
    """
    describe_remainder: Callable[[Context, Sequence[Response]], Text | None] = (
        lambda _context, _awaited: None
    )
    """Given a person's awaited responses to one record, says what is left if a part is answered."""
    has_own_reminders: Callable[[R], bool] = lambda _record: False
    """Whether its feature sends the automatic reminders itself, to join them with other news.

    It then also lists the staff's task once the deadline has passed.
    """
    has_turnout: bool = True
    """Whether staff's start page and weekly note say how many have responded so far."""


@dataclass(frozen=True, kw_only=True)
class Rescheduling(Generic[R]):
    """Which records keep their time on the clock when the cluster's time zone is changed."""

    list_scheduled_ids: Callable[[Context], Collection[int]] = lambda _context: ()
    """Returns the records that are still to come. Each is edited through its form."""
    only_moves_later: Callable[[R], bool] = lambda _record: False
    """Whether an edit to an earlier time would be refused."""
    shift_cancelled: Callable[[Context, Callable[[datetime], datetime]], None] | None = None
    """Applies the given function to the future times of cancelled records, and tells nobody."""


@dataclass(frozen=True)
class Publicity:
    """What the website's front page tells visitors about a kind of record. It names nobody."""

    benefit: Row
    """A reason to join the cluster."""
    count: Callable[[Store], Figure]
    """Shown if staff have switched the figures on, unless it is zero."""


@dataclass(frozen=True, kw_only=True)
class Searching:
    """What a search finds of a kind of record, and how it groups the results."""

    list_entries: Callable[[Request], Iterable[SearchEntry]]
    """Returns the records that the user may open, the latest first.

    Applying the policy to thousands of records would be too slow, so the query must repeat it.
    """
    permission: Permission = Permission.READ
    """Without it, a user finds none."""
    label: str
    """The locale key of the group's name, in the plural. `search-words-<label>` adds synonyms."""
    position: int
    """The group's place, from 10 for participants to 110 for announcements."""
    icon: Icon | None
    """None shows the initials of the title instead."""
    capitalises_titles: bool = False


@dataclass(frozen=True, kw_only=True)
class RecordType(Generic[R]):
    """Declares a kind of record, which then gets Edit, Delete, History, files and notices.

    Pass it to `Routes.feature`. `R` is the record's class. The type is named after that class, as
    in the callback field `<name>_id` and in the locale message `record-name-<name>`. Add a field
    here, or to a group such as `Editing`, only if several types need it.
    """

    model: type[R]
    """The record's dataclass."""
    load: Callable[[Context, int], R | None]
    """Returns the record with this id, or None if there is none."""
    policy: Policy
    """Who may read and change which records. Its conditions get the record."""
    title: Callable[[R], str | Text]
    """Returns what the record is called in headings and lists."""

    show: Callable[[int], Callback]
    """The callback class of the record's card. It is called with the record's id."""
    show_list: Callback
    """The list to which "Back" leads from the card, and where to go once the record is gone."""
    show_parent: Callable[[R], Callback] | None = None
    """Returns where to go instead of `show_list`, for a record that is part of another's card."""

    wording: Callable[[R], object] | None = None
    """Returns the words, options and stage that people answer, but never anybody's answer.

    Once they change, the record's earlier buttons no longer act; see `bot.framework.stamps`.
    """
    editing: Editing[R]
    """Who may edit a record, in which form, and how the answers are saved."""
    removal: Removal[R]
    """How a record is deleted or, once somebody has relied on it, cancelled."""
    messages: Messages[R] = field(default_factory=Messages)
    """Who is told of a record and its changes, and in what words. By default nobody is."""
    responding: Responding[R] = field(default_factory=Responding)
    """How staff see and enter what organisations answer to a record, such as an RSVP."""
    rescheduling: Rescheduling[R] = field(default_factory=Rescheduling)
    """Which records keep their local time when the cluster's time zone is changed."""
    searching: Searching | None = None
    """What a search finds of these records; None for nothing."""
    publicity: Publicity | None = None
    """What the website's front page tells visitors about them; None for nothing."""

    files: Callable[[R], Sequence[str]] = lambda _record: ()
    """Returns the references of its stored files. Whoever may read the record gets them."""
    downloads: Mapping[str, Callable[[Request, R], TextFile | LazyFile]] = field(
        default_factory=dict
    )
    """Builders of generated files, by name, for whoever may read the record."""

    @property
    def name(self) -> str:
        """The name of `model` in snake case, such as "action_item". It is stored."""
        return type_name(self.model)

    @property
    def label(self) -> Text:
        """What users call such a record, capitalised."""
        return Text(f"record-name-{self.name}")

    @property
    def remove_permission(self) -> Permission:
        """Who may delete or cancel a record: by default, whoever may edit it."""
        return self.removal.permission or self.editing.permission

    @property
    def replaced_text(self) -> Text:
        """The receipt of an edit that ended the record and opened another; see `Editing.save`."""
        return Text(f"record-replaced-{self.name}")

    @property
    def edit_form_name(self) -> str:
        """The `Form.name` of the generated form that edits a record."""
        return f"{self.name}_edit"

    @property
    def cancel_form_name(self) -> str:
        """The `Form.name` of the generated form that asks why a record is cancelled."""
        return f"{self.name}_cancel"

    def back_from(self, record: R) -> Callback:
        """Return where "Back" leads from the record's card."""
        if self.show_parent:
            return self.show_parent(record)
        return self.show_list

    def read_answers(self, context: Context, record: R) -> Answers:
        """Return the record as answers to its form, including `Editing.related_answers`."""
        return {**self.editing.to_answers(record), **self.editing.related_answers(context, record)}

    def build_notice(self, context: Context, record: R) -> Screen:
        """Return the record's notice without its files; an empty screen if the type has none."""
        if self.messages.notice is None:
            return Screen(())
        return self.messages.notice(context, record)

    def list_editable(self, request: Request, record: R) -> Answers:
        """Return the current answers that this user may change."""
        answers = self.read_answers(request, record)
        if self.editing.editable is None:
            return answers
        keys = self.editing.editable(request, record)
        return {key: value for key, value in answers.items() if key in keys}

    def get(self, context: Context, record_id: int) -> R:
        """Return a record. Does not check permissions.

        Raises:
            Refusal: If there is none. If it was deleted, the message says when.
        """
        record = context.find_record(self, record_id)
        if record is not None:
            return record
        deletion = context.store.changes.find(Subject(self.name, record_id), Action.DELETED)
        raise Refusal("record-is-deleted", kind=self.label, at=require_target(deletion).at)


def marker_of(context: Context, record_type: RecordType[Any]) -> Marker | None:
    """Return what opens the chat's messages about such a record: the marker of its card."""
    return context.app.routes[type(record_type.show(0))].marker


def type_of(context: Context, record: Record) -> RecordType[Any]:
    """Return the declaration of a record or `Subject`; raise Refusal for an unknown type."""
    return require_target(context.app.features.record_types.get(Subject.of(record).type))
