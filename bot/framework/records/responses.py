"""Asks organisations to answer a record by a deadline, and notes who has answered."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime, timedelta

from bot.framework.acting import ActingFor
from bot.framework.messages import MessageKind
from bot.framework.records import copies
from bot.framework.records.awaited import is_awaited_from, select_missing
from bot.framework.records.declaration import marker_of, type_of
from bot.framework.records.models import (
    Audience,
    Record,
    Response,
    Subject,
)
from bot.framework.records.reminder_text import open_button, repeat_notice
from bot.framework.records.reminders import REMINDER, schedule_next_reminder
from bot.framework.request import Context, Notification, Request
from bot.framework.screen import (
    Facts,
    Heading,
    Screen,
    Text,
    screen,
)
from bot.lib.refusal import Refusal

OVERDUE_TASK_TTL = timedelta(days=60)
"""How long after its deadline a request remains a task.

After that its card still takes answers and has the call list.
"""


def _is_still_entered(context: Context, person_id: int, subject: Subject) -> bool:
    return context.store.responses.is_entered_for(person_id, subject)


def _is_not_entered(context: Context, person_id: int, subject: Subject) -> bool:
    return not _is_still_entered(context, person_id, subject)


def _redraw_undoing(request: Request, record: Record) -> Screen | None:
    """Return the news that an entry was undone, for as long as it asks the reader to answer."""
    if not is_awaited_from(request, request.actor.id, record):
        return None
    message = repeat_notice(request, record, Text("response-entry-undone"))
    return copies.fit_to_readers(request, record, message)(request.actor.id)


ENTERED = MessageKind("response entered", before_send=_is_still_entered)
ENTRY_UNDONE = MessageKind(
    "entry undone",
    before_send=is_awaited_from,
    keeps_old_values=True,
    redraw=_redraw_undoing,
    news=lambda _request, _record: Text("response-entry-undone"),
)
OWN_RESTORED = MessageKind("own response restored", before_send=_is_not_entered)


def ask(
    context: Context, record: Record, organisation_ids: Collection[int], due_at: datetime
) -> None:
    """Await a response from exactly these organisations. Responses already given are kept.

    This schedules the reminders; the question itself is the record's notice. Reminders that are
    still queued are dropped if they name another deadline.
    """
    subject = Subject.of(record)
    if any(response.due_at != due_at for response in select_missing(list_for(context, record))):
        context.store.outbox.expire_waiting(subject, REMINDER.name, context.now)
    context.store.responses.keep_only(subject, organisation_ids)
    context.store.responses.add_all(subject, organisation_ids, due_at)
    context.redraw_answers(record, ())
    schedule_next_reminder(context, subject, due_at)


def update_asked(
    context: Context, record: Record, organisation_ids: Collection[int], due_at: datetime
) -> None:
    """Do what `ask` does when the deadline stays. A reminder that is due today is not skipped."""
    subject = Subject.of(record)
    has_reminders = bool(select_missing(list_for(context, record)))
    context.store.responses.keep_only(subject, organisation_ids)
    context.store.responses.add_all(subject, organisation_ids, due_at)
    context.redraw_answers(record, ())
    if not has_reminders:
        schedule_next_reminder(context, subject, due_at)


def stop_asking(context: Context, record: Record) -> None:
    """Await no further responses to a record. Those already given are kept."""
    context.store.responses.keep_only(Subject.of(record), ())
    context.store.cards.mark_stale_in_inbox(context.now)


def list_for(context: Context, record: Record) -> list[Response]:
    return context.store.responses.list_for(Subject.of(record))


def load_answered(context: Context, record: Record) -> dict[int, Response]:
    """Return the responses of those who have answered, by organisation id."""
    return {each.organisation_id: each for each in list_for(context, record) if each.answered_at}


def find_response(context: Context, record: Record, organisation_id: int) -> Response | None:
    """Return an organisation's response, given or awaited; None if it was not asked."""
    for response in list_for(context, record):
        if response.organisation_id == organisation_id:
            return response
    return None


def mark_answered(
    request: Request, record: Record, acting_for: ActingFor, answer: Text | None = None
) -> bool:
    """Note an organisation's response and return True, or False if nothing changes.

    Its own response replaces one that staff entered, never the reverse. It is told of an entry,
    with the `answer` if the request has more than one.
    """
    copies.schedule_posts(request, record)
    request.redraw_answers(record, [acting_for.organisation_id])
    request.store.cards.mark_stale_in_inbox(request.now, organisation_id=acting_for.organisation_id)
    has_changed = request.store.responses.mark_answered(
        Subject.of(record),
        acting_for.organisation_id,
        request.actor.id,
        request.now,
        is_entered=acting_for.is_entered,
    )
    if not has_changed:
        return False
    if acting_for.is_entered:
        _audit_and_notify_of_entry(request, record, acting_for, answer)
    return True


def _tell_news(context: Context, record: Record, news: Text) -> Screen:
    record_type = type_of(context, record)
    heading = Heading(record_type.title(record))
    message = screen(news, heading, buttons=[open_button(context, record)])
    return message.marked(marker_of(context, record_type))


def _audit_and_notify_of_entry(
    request: Request, record: Record, acting_for: ActingFor, answer: Text | None
) -> None:
    subject = Subject.of(record)
    record_type = type_of(request, record)
    entry_hash = request.audit(
        "response entered", **{subject.type: subject.id}, organisation=acting_for.organisation_id
    )
    message = _tell_news(request, record, Text("response-entered"))
    message = message.append(Facts({"email-organisation": acting_for.name}))
    message = message.reworded_for_email(
        Heading(record_type.title(record), eyebrow=Text("email-kind-response-entered")),
        Text("email-response-entered"),
        Facts({"email-organisation": acting_for.name}),
    )
    if answer:
        message = message.append(Facts({"response-answer": answer}))
    request.notify_all(
        request.store.copies.list_addressees(Audience([acting_for.organisation_id])),
        message,
        kind=ENTERED,
        key=entry_hash,
        about=record,
    )


def make_way_for_reply(
    request: Request, record: Record, acting_for: ActingFor, sent_at: datetime
) -> None:
    """Await an organisation's response again, so that its reply can be filed in its place.

    Raises:
        Refusal: If the organisation itself has answered since the reply was sent.
    """
    response = request.store.responses.find(Subject.of(record), acting_for.organisation_id)
    if response and response.is_own_after(sent_at):
        raise Refusal("filing-answered-since", name=acting_for.name)
    request.store.responses.clear(Subject.of(record), [acting_for.organisation_id])


def undo_entry(
    request: Request, record: Record, organisation_id: int, *, is_awaited: bool = True
) -> None:
    """Clear a response if staff entered it, and tell those who had heard of the entry.

    Args:
        is_awaited: False if the caller puts back the response that the entry had replaced.
    """
    subject = Subject.of(record)
    if not request.store.responses.clear_entered(subject, organisation_id):
        return
    copies.schedule_posts(request, record)
    request.redraw_answers(record, [organisation_id])
    entry_hash = request.audit(
        "entry undone", **{subject.type: subject.id}, organisation=organisation_id
    )

    informed_ids = set()
    for copy in request.store.copies.list_current(subject):
        if copy.kind == ENTERED.name and (copy.may_have_arrived or copy.is_being_sent):
            informed_ids.add(copy.person_id)
    addressees = request.store.copies.list_addressees(Audience([organisation_id]))
    recipients = [addressee for addressee in addressees if addressee.person_id in informed_ids]

    record_type = type_of(request, record)
    if is_awaited:
        kind = ENTRY_UNDONE
        email_text = Text("email-entry-undone")
        message = repeat_notice(request, record, Text("response-entry-undone"))
    else:
        kind = OWN_RESTORED
        email_text = Text("email-own-restored")
        message = _tell_news(request, record, Text("response-own-restored"))
    heading = Heading(record_type.title(record), eyebrow=Text("email-kind-entry-undone"))
    message = message.reworded_for_email(heading, email_text)
    message_for = copies.fit_to_readers(request, record, message)
    notifications = []
    for recipient in recipients:
        notice = message_for(recipient.person_id)
        notifications.append(Notification(recipient, notice, kind, entry_hash, about=record))
    request.notify_each(notifications)


def list_entered_ids(context: Context, record: Record) -> set[int]:
    """Return the organisations whose answers staff entered."""
    return {each.organisation_id for each in list_for(context, record) if each.is_entered}


def list_owed_by(context: Context, person_id: int) -> list[Response]:
    """Return what a person's organisations have yet to answer, unless it is long overdue."""
    return context.store.responses.list_awaited_from(person_id, context.now - OVERDUE_TASK_TTL)


def list_given_by(context: Context, organisation_ids: Collection[int]) -> list[Response]:
    """Return these organisations' responses, unless the deadline is long past."""
    return context.store.responses.list_given(organisation_ids, context.now - OVERDUE_TASK_TTL)
