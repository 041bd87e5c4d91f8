"""The declaration that gives a kind of record Edit, Remove, History, files and recall."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import TYPE_CHECKING, Any, Generic, TypeVar

from bot.framework.callbacks import Callback
from bot.framework.forms.engine import Answers, Form
from bot.framework.permissions import Permission
from bot.framework.policies import Policy
from bot.framework.records.filing import Filing
from bot.framework.records.models import (
    Action,
    Audience,
    Change,
    Record,
    Response,
    Subject,
    type_name,
)
from bot.framework.screen import Button, LazyFile, Screen, Text, TextFile
from bot.lib.refusal import Refusal

if TYPE_CHECKING:
    from bot.framework.request import Context, Request

R = TypeVar("R", bound=Record)


@dataclass(frozen=True, kw_only=True)
class RecordType(Generic[R]):
    """What the platform must know about a kind of record. Pass it to `Routes.feature`.

    The type is named after its class, as in the callback field `<name>_id` and in the locale
    message `record-name-<name>`. The rules are those under "Every mistake can be corrected" in
    docs/architecture.md.
    """

    model: type[R]
    load: Callable[[Context, int], R | None]
    policy: Policy
    """Its conditions get the record."""
    edit_permission: Permission
    """For editing and removing. Reading needs the permission of the route of `show`."""
    remove_permission: Permission | None = None
    """Replaces `edit_permission` for removing."""
    title: Callable[[R], str | Text]
    show: Callable[[int], Callback]
    """The callback class of the record's card."""
    show_list: Callback
    """Where to go on once the record is gone."""

    show_parent: Callable[[R], Callback] | None = None
    """Replaces `show_list` for a record that is part of another's card."""
    form: Form
    """The form that creates a record, and therefore edits it."""
    to_answers: Callable[[R], Answers]
    """The record as answers to `form`. Leave out those that can no longer be changed."""
    related_answers: Callable[[Context, R], Answers] = lambda _context, _record: {}
    """The answers that are stored apart from the record, such as a meeting's agenda."""
    editable: Callable[[Request, R], Collection[str]] | None = None
    """The keys of the answers that this user may change, if that is not all of them."""
    save: Callable[[Request, R, Answers], int | None]
    """Stores an edit. It gets the keys of `read_answers`, with the changes applied.

    If the edit ends the record and opens another, it returns the new one's id.
    """
    delete: Callable[[Request, R], None]

    is_relied_on: Callable[[Context, R], bool] = lambda _context, _record: False
    """Whether somebody has answered, voted or the like, so that it can only be cancelled."""
    cancel: Callable[[Request, R, str], Button | None] | None = None
    """Marks it as cancelled, given the reason, and may return what to offer next.

    Without it, what is relied on stays.
    """
    is_permanent: Callable[[Context, R], bool] = lambda _context, _record: False
    """Whether it can be neither deleted nor cancelled any more, as a final result."""
    cancel_wording: str = "record"
    """Replaces "record" in the messages `record-cancel*` and `question-record_reason`."""

    audience: Callable[[Context, R], Audience] = lambda _context, _record: Audience()
    """Who should have its notice now; nobody while it is still to be sent."""
    concerned_ids: Callable[[Context, R], Collection[int]] = lambda _context, _record: ()
    """The organisations that know of it from another record's notice, as of one question."""
    notice: Callable[[Context, R], Screen] | None = None
    """The message for the audience. The platform adds the files and keeps the copies current."""
    chooses_own_time: bool = False
    """Its form asks when to send, so its notice does not wait for the end of quiet hours."""
    needed_by: Callable[[R], datetime | None] = lambda _record: None
    """Its notice and corrections do not wait for quiet hours that end after this time."""
    list_scheduled_ids: Callable[[Context], Collection[int]] = lambda _context: ()
    """The records whose times, as `form` asks for them, follow a change of the time zone."""
    only_moves_later: Callable[[R], bool] = lambda _record: False
    """Whether `save` refuses an earlier time."""
    amend_correction: Callable[[Context, R, Sequence[Change], Screen], Screen] = (
        lambda _context, _record, _changes, message: message
    )
    """Adds to the "was / now" message about these changes, which are oldest first.

    It runs only if they have not been undone, so it may also do what the message announces.
    """
    cancellation_notice: Callable[[R], Screen] | None = None
    """Replaces the general message of a recall, which does not name the record, once cancelled."""
    recall_notice: Callable[[Context, R], Screen] | None = None
    """Replaces it once deleted, or for those who left the audience. It must quote no typed text."""
    answered_label: str = "record-answered"
    """The locale key of the card's label for how many have responded."""
    entry_button: Callable[[R, Response], Button | None] = lambda _record, _response: None
    """The button of the call list with which staff enter or correct an organisation's response."""

    filing: Filing[R] | None = None
    """Lets staff file an item of the inbox as an answer to the record."""
    files: Callable[[R], Sequence[str]] = lambda _record: ()
    """The references of its stored files. Whoever may read the record gets them."""
    downloads: Mapping[str, Callable[[Request, R], TextFile | LazyFile]] = field(
        default_factory=dict
    )
    """Builders of generated files, by name, for whoever may read the record."""

    @property
    def name(self) -> str:
        return type_name(self.model)

    @property
    def label(self) -> Text:
        """What users call such a record, capitalised."""
        return Text(f"record-name-{self.name}")

    def back_from(self, record: R) -> Callback:
        return self.show_parent(record) if self.show_parent else self.show_list

    def read_answers(self, context: Context, record: R) -> Answers:
        return {**self.to_answers(record), **self.related_answers(context, record)}

    def list_editable(self, request: Request, record: R) -> Answers:
        """Return the current answers that this user may change."""
        answers = self.read_answers(request, record)
        keys = self.editable(request, record) if self.editable else answers
        return {key: value for key, value in answers.items() if key in keys}

    def get(self, context: Context, record_id: int) -> R:
        """Return a record; raise a Refusal that says so if it was deleted."""
        record = self.load(context, record_id)
        if record is not None:
            return record
        deletion = context.store.changes.find(Subject(self.name, record_id), Action.DELETED)
        if deletion is None:
            raise Refusal("button-expired")
        raise Refusal("record-is-deleted", kind=self.label, at=deletion.at)


def type_of(context: Context, record: Record) -> RecordType[Any]:
    """Return the declaration of a record or `Subject`; raise Refusal for an unknown type."""
    record_type = context.app.features.record_types.get(Subject.of(record).type)
    if record_type is None:
        raise Refusal("button-expired")
    return record_type
