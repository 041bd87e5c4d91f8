"""The call list: those whom staff should phone or remind about a record."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from enum import Enum, auto
from typing import TYPE_CHECKING

from bot.framework.chat_layout.pages import MAX_ITEMS_PER_PAGE
from bot.framework.feature import FreeMessage
from bot.framework.phones import contact_text, phone_text
from bot.framework.records import access, callbacks
from bot.framework.records.awaited import select_missing
from bot.framework.records.declaration import marker_of, type_of
from bot.framework.records.models import (
    Contact,
    Delivered,
    EmailFault,
    Record,
    Response,
    Subject,
)
from bot.framework.records.reminders import REMINDER, count_to_remind, send_reminders
from bot.framework.records.responses import list_for
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Avatar,
    Block,
    Button,
    Callout,
    ChatOnly,
    Closing,
    Column,
    Heading,
    Row,
    Screen,
    Table,
    Text,
    TextInput,
    by_channel,
    joined,
    lines,
    screen,
)
from bot.lib.parsing.rich_text import strip_html
from bot.lib.parsing.text_folding import contains_words
from bot.lib.refusal import Refusal

if TYPE_CHECKING:
    from storage.emails import RefusedAddress

_MAX_MATCHES_SHOWN = 3
"""How many organisations are listed for a typed name. Such a list has no pages."""
MAX_CALLS_IN_CHAT = 3
MAX_CALLS_ON_CARD = 12


def remind_by_hand(request: Request, callback: callbacks.RemindByHand) -> Screen:
    """Remind those who have not answered; at most once a day."""
    responses = request.store.responses.list_for(callback.subject)
    if not count_to_remind(request, callback.subject):
        raise Refusal("reminder-not-now")
    request.store.responses.mark_reminded(callback.subject, request.now)
    request.redraw_answers(callback.subject, ())
    # A reminder of the bot's own may be waiting for the morning, and would go out with this one.
    request.store.outbox.expire_waiting(callback.subject, REMINDER.name, request.now)
    send_reminders(request, select_missing(responses), key=request.today.isoformat())
    return show_call_list(request, callback).prepend(Text("reminder-sent"))


def call_button(record: Record) -> Button:
    return Button(Text("call-list-button"), callbacks.ShowCallList.of(record))


def _list_delivered(context: Context, record: Record) -> list[Delivered]:
    """Return how far a record has got to each organisation of its audience.

    A record without a notice of its own is announced together with others. It counts as having
    arrived wherever somebody can be reached.
    """
    record_type = type_of(context, record)
    ids = record_type.messages.audience(context, record).organisation_ids
    if record_type.messages.notice or not ids:
        return context.store.copies.list_delivered(Subject.of(record), ids)
    unreachable = context.store.organisations.list_unreachable(context.app.channels)
    return [
        Delivered(organisation_id, has_arrived=organisation_id not in unreachable, is_waiting=False)
        for organisation_id in ids
    ]


def _describe_contact(contact: Contact) -> Text:
    address = phone_text(contact.phone) if contact.phone else contact_text(contact.email)
    if not (contact.name or address):
        return Text("call-list-nobody")
    on_page = Text.of("call-list-person", person=contact.name, phone=address)
    return by_channel(chat=joined(address, contact.name), elsewhere=on_page)


def whom_to_call(request: Request, record: Record) -> tuple[Text, ...]:
    """List for staff those whom no message about a record can reach; () if there are none."""
    messages = type_of(request, record).messages
    organisation_ids = set(messages.concerned_ids(request, record))
    if messages.notice:
        organisation_ids.update(messages.audience(request, record).organisation_ids)
    if not (organisation_ids and request.actor.is_organiser):
        return ()
    unreachable = request.store.organisations.list_unreachable(request.app.channels)
    contacts = request.store.responses.list_contacts(organisation_ids.intersection(unreachable))
    if not contacts:
        return ()
    calls = [
        Text.of("pending-line", name=contact.organisation, contact=_describe_contact(contact))
        for contact in contacts[:MAX_CALLS_ON_CARD]
    ]
    omitted_count = len(contacts) - len(calls)
    if omitted_count:
        calls.append(Text.of("pending-more", count=omitted_count))
    named = Text.of("pending-whom-to-phone", count=len(contacts), lines=tuple(calls))
    if len(contacts) <= MAX_CALLS_IN_CHAT:
        return (named,)
    counted = Text.of("pending-unreachable", count=len(contacts))
    return (by_channel(chat=counted, elsewhere=named),)


def show_call_list(request: Request, callback: callbacks.RecordCallback) -> Screen:
    return call_list_screen(request, access.load(request, callback.subject))


class _CallGroup(Enum):
    """Why an organisation is on the call list. The tables appear in this order."""

    UNREACHED = auto()
    WAITING = auto()
    SILENT = auto()
    ENTERED = auto()


_CALL_GROUP_CAPTIONS = {
    _CallGroup.UNREACHED: Text("call-list-unreached"),
    _CallGroup.WAITING: Text("call-list-waiting"),
    _CallGroup.SILENT: Text("call-list-silent"),
    _CallGroup.ENTERED: Text("call-list-entered"),
}


_EMAIL_FAULT_TEXTS = {
    EmailFault.MAILBOX_FULL: Text("email-fault-mailbox-full"),
    EmailFault.DEFERRED: Text("email-fault-deferred"),
    EmailFault.DOUBTFUL: Text("email-fault-deferred"),
    EmailFault.REFUSED: Text("email-fault-refused"),
    EmailFault.UNCONFIRMED: Text("email-fault-unconfirmed"),
    EmailFault.BOUNCED: Text("email-fault-bounced"),
}


def _find_call_group(delivery: Delivered, response: Response | None) -> _CallGroup | None:
    """Return None if there is no reason to call the organisation."""
    if response and response.answered_at:
        return _CallGroup.ENTERED if response.is_entered else None
    if not delivery.has_arrived:
        return _CallGroup.WAITING if delivery.is_waiting else _CallGroup.UNREACHED
    if response:
        return _CallGroup.SILENT
    return None


def describe_refusal(refused: RefusedAddress) -> Text:
    """Say why an email did not arrive, in plain words and then in the mail server's."""
    reason = _EMAIL_FAULT_TEXTS[EmailFault(refused.reason)]
    if refused.reply:
        return Text.of("email-fault-with-reply", reason=reason, reply=refused.reply)
    return reason


def _call_row(
    context: Context,
    record: Record,
    contact: Contact,
    response: Response | None,
    refusal: Text | None = None,
) -> Row:
    avatar = Avatar(contact.organisation, is_organisation=True)
    row = Row(contact.organisation, [_describe_contact(contact)], lead=avatar)
    if refusal:
        row = Row(contact.organisation, [joined(_describe_contact(contact), refusal)], lead=avatar)
    if response is None:
        return row
    entry_button = type_of(context, record).responding.entry_button(record, response)
    if entry_button is None:
        return row
    if response.answered_at:  # a bare number must not take an entry back
        return replace(row, buttons=[entry_button])
    return replace(row, buttons=[entry_button], chat_link=entry_button.callback)


def _call_list_heading(
    context: Context, record: Record, missing_count: int, *, asks: bool
) -> Heading:
    record_type = type_of(context, record)
    text = Text("call-list-unreached-button")
    if missing_count:
        text = Text.of("call-list-task", type=record_type.name, count=missing_count)
    elif asks:
        text = Text("record-responses")
    return Heading(text, summary=record_type.title(record))


def _call_list_hints(
    context: Context, record: Record, missing: Sequence[Response], listed_count: int
) -> Block:
    hints = []
    if missing and type_of(context, record).responding.entry_button(record, missing[0]):
        hints.append(Text("call-list-how-to-enter"))
    if listed_count > MAX_ITEMS_PER_PAGE:
        hints.append(Text("pick-hint"))
    return ChatOnly(Closing(lines(*hints)))


def search_call_list(
    request: Request, target: callbacks.ShowCallList, message: FreeMessage
) -> Screen | None:
    """List the organisations that a typed text names, answered or not; None if there are none."""
    record = access.load(request, target.subject)
    words = strip_html(message.content.html)
    ids = [delivery.organisation_id for delivery in _list_delivered(request, record)]
    contacts = request.store.responses.list_contacts(ids)
    matches = [contact for contact in contacts if contains_words(contact.organisation, words)]
    if not matches:
        return None
    responses = {response.organisation_id: response for response in list_for(request, record)}

    def to_row(contact: Contact) -> Row:
        response = responses.get(contact.organisation_id)
        if response and response.answered_at and not response.is_entered:
            return Row(contact.organisation, [Text("call-list-has-answered")])
        return _call_row(request, record, contact, response)

    record_type = type_of(request, record)
    title = Text.of("call-list-found", count=len(matches))
    return screen(
        Heading(title, summary=record_type.title(record)),
        Table(matches[:_MAX_MATCHES_SHOWN], to_row),
        Closing(Text("call-list-type-more")) if len(matches) > _MAX_MATCHES_SHOWN else None,
        buttons=[Button(Text("form-back"), target).as_back()],
        text_input=TextInput(target),
    ).marked(marker_of(request, record_type))


def call_list_screen(request: Request, record: Record) -> Screen:
    """List those who were not reached or have not answered, with their telephone numbers."""
    record_type = type_of(request, record)
    responses = list_for(request, record)
    responses_by_id = {response.organisation_id: response for response in responses}
    deliveries_by_id = {each.organisation_id: each for each in _list_delivered(request, record)}
    groups: dict[_CallGroup, list[Contact]] = {group: [] for group in _CallGroup}
    for contact in request.store.responses.list_contacts(deliveries_by_id):
        delivery = deliveries_by_id[contact.organisation_id]
        group = _find_call_group(delivery, responses_by_id.get(contact.organisation_id))
        if group is not None:
            groups[group].append(contact)

    refusals = {}
    for refused in request.store.emails.list_refused_addresses(request.now):
        refusals[refused.organisation_id] = describe_refusal(refused)

    def to_row(contact: Contact) -> Row:
        response = responses_by_id.get(contact.organisation_id)
        return _call_row(request, record, contact, response, refusals.get(contact.organisation_id))

    missing = [
        each for each in select_missing(responses) if each.organisation_id in deliveries_by_id
    ]
    blocks: list[Block] = [_call_list_heading(request, record, len(missing), asks=bool(responses))]
    columns = (Column(Text("call-list-organisation")), Column(Text("call-list-contact")))
    for group, contacts in groups.items():
        caption = _CALL_GROUP_CAPTIONS[group]
        blocks.append(Table(contacts, to_row, columns, caption=caption))
    blocks.append(_call_list_hints(request, record, missing, sum(map(len, groups.values()))))
    if not any(groups.values()):
        blocks.append(Callout("good", Text("call-list-empty"), text=Text("call-list-empty-hint")))

    buttons = []
    if groups[_CallGroup.SILENT] and count_to_remind(request, Subject.of(record)):
        remind = callbacks.RemindByHand.of(record)
        buttons.append(Button(Text("reminder-button"), remind).as_primary())
    buttons.append(Button(Text("form-back"), record_type.show(record.id)).as_back())
    source = callbacks.ShowCallList.of(record)
    call_list = screen(*blocks, buttons=buttons, source=source, text_input=TextInput(source))
    return call_list.marked(marker_of(request, record_type))
