"""Requests that organisations must answer: their reminders, tasks and call list.

A request is reminded of at most twice, and then becomes a task for staff.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from enum import Enum, auto
from itertools import repeat
from typing import TYPE_CHECKING

from bot.framework.acting import ActingFor
from bot.framework.chat_layout.pages import MAX_ITEMS_PER_PAGE
from bot.framework.dates import by_deadline, was_due
from bot.framework.feature import FreeMessage, Task
from bot.framework.i18n import restore_links
from bot.framework.menu import find_section_icon
from bot.framework.messages import MessageKind
from bot.framework.phones import contact_text, phone_text
from bot.framework.records import access, callbacks, copies
from bot.framework.records.declaration import marker_of, type_of
from bot.framework.records.models import (
    Audience,
    Contact,
    Delivered,
    EmailFault,
    Progress,
    Record,
    Response,
    Subject,
)
from bot.framework.records.reminder_text import build_reminder, open_button, repeat_notice
from bot.framework.request import Context, JobContext, Notification, Request
from bot.framework.screen import (
    Aside,
    Avatar,
    Block,
    Button,
    ButtonKind,
    Callout,
    ChatOnly,
    Closing,
    Column,
    Facts,
    Figure,
    Figures,
    Group,
    Heading,
    Icon,
    Linkified,
    NotInChat,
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
from bot.framework.stamps import HarmlessEntry, list_wordings
from bot.lib.parsing.rich_text import html_to_text_with_urls, strip_html
from bot.lib.parsing.text_folding import contains_words
from bot.lib.refusal import Refusal

if TYPE_CHECKING:
    from storage.emails import RefusedAddress

FIRST_REMINDER_WORKING_DAYS = 3
REMIND_JOB = "remind of request"
_MAX_MATCHES_SHOWN = 3
"""How many organisations are listed for a typed name. Such a list has no pages."""
MAX_CALLS_IN_CHAT = 3
MAX_CALLS_ON_CARD = 12
OVERDUE_TASK_TTL = timedelta(days=60)
"""How long after its deadline a request remains a task.

After that its card still takes answers and has the call list.
"""


def is_awaited_from(context: Context, person_id: int, record: Record) -> bool:
    """Return whether an organisation for which a person is listed has yet to answer."""
    return bool(_list_awaited(context, person_id, record))


def _list_awaited(context: Context, person_id: int, record: Record) -> list[Response]:
    awaited = context.store.responses.list_awaited_from(person_id)
    return [response for response in awaited if response.subject == Subject.of(record)]


def _is_still_entered(context: Context, person_id: int, subject: Subject) -> bool:
    return context.store.responses.is_entered_for(person_id, subject)


def _is_not_entered(context: Context, person_id: int, subject: Subject) -> bool:
    return not _is_still_entered(context, person_id, subject)


def _current_reminder(context: Context, person_id: int, subject: Subject) -> Screen | bool:
    """Drop the reminder of somebody who has answered; after half an answer, name the rest."""
    awaited = _list_awaited(context, person_id, subject)
    if not awaited:
        return False
    describe_remainder = type_of(context, subject).responding.describe_remainder
    remainder = describe_remainder(context, awaited)
    if remainder is None:
        return True
    record = access.load(context, subject)
    reminder = build_reminder(context, record, awaited[0].due_at, remainder)
    return copies.fit_to_readers(context, record, reminder)(person_id)


def _redraw_reminder(request: Request, record: Record) -> Screen | None:
    """Return the reminder in the record's present words or, once it is answered, the notice."""
    awaited = _list_awaited(request, request.actor.id, record)
    if not awaited:
        return copies.redraw_notice(request, record)
    remainder = type_of(request, record).responding.describe_remainder(request, awaited[:1])
    reminder = build_reminder(request, record, awaited[0].due_at, remainder)
    return copies.fit_to_readers(request, record, reminder)(request.actor.id)


def _redraw_undoing(request: Request, record: Record) -> Screen | None:
    """Return the news that an entry was undone, for as long as it asks the reader to answer."""
    if not is_awaited_from(request, request.actor.id, record):
        return None
    message = repeat_notice(request, record, Text("response-entry-undone"))
    return copies.fit_to_readers(request, record, message)(request.actor.id)


REMINDER = MessageKind(
    "reminder",
    before_send=_current_reminder,
    is_bulk=True,
    is_reminder=True,
    keeps_old_values=True,
    redraw=_redraw_reminder,
    is_whole_card=True,
)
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
    if any(response.due_at != due_at for response in _missing(list_for(context, record))):
        context.store.outbox.expire_waiting(subject, REMINDER.name, context.now)
    context.store.responses.keep_only(subject, organisation_ids)
    context.store.responses.add_all(subject, organisation_ids, due_at)
    context.redraw_answers(record, ())
    _schedule_next_reminder(context, subject, due_at)


def update_asked(
    context: Context, record: Record, organisation_ids: Collection[int], due_at: datetime
) -> None:
    """Do what `ask` does when the deadline stays. A reminder that is due today is not skipped."""
    subject = Subject.of(record)
    has_reminders = bool(_missing(list_for(context, record)))
    context.store.responses.keep_only(subject, organisation_ids)
    context.store.responses.add_all(subject, organisation_ids, due_at)
    context.redraw_answers(record, ())
    if not has_reminders:
        _schedule_next_reminder(context, subject, due_at)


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


# Reminders


def reminder_times(context: Context, due_at: datetime) -> dict[str, datetime]:
    """Return the mornings of the third working day before the deadline, and of the last one.

    The keys, "first" and "last", become the keys of the reminders in the outbox.
    """
    calendar = context.app.calendar
    due_day = due_at.astimezone(context.app.zone).date()
    first_day = calendar.add_working_days(due_day, -FIRST_REMINDER_WORKING_DAYS)
    if calendar.is_working_day(due_day) and calendar.start_of_day(due_day) < due_at:
        last_day = due_day
    else:
        last_day = calendar.add_working_days(due_day, -1)
    return {"first": calendar.start_of_day(first_day), "last": calendar.start_of_day(last_day)}


def find_next_reminder_time(context: Context, due_at: datetime) -> datetime | None:
    """Return the earliest of `reminder_times` that falls on a later day than today, if any.

    If only days off are left, it is the deadline's own morning: waiting would be too late.
    """
    last_morning = context.app.calendar.start_of_day(due_at.astimezone(context.app.zone).date())
    times = [at for at in (*reminder_times(context, due_at).values(), last_morning) if at < due_at]
    later = [at for at in times if at.astimezone(context.app.zone).date() > context.today]
    return min(later, default=None)


def _schedule_next_reminder(context: Context, subject: Subject, due_at: datetime) -> None:
    if remind_at := find_next_reminder_time(context, due_at):
        context.store.jobs.schedule(REMIND_JOB, subject.key, remind_at, is_automatic=True)


def remind(job: JobContext) -> None:
    """Send the reminder that is due. Its key keeps a moved deadline from repeating it."""
    subject = Subject.from_key(job.key)
    missing = _missing(job.store.responses.list_for(subject))
    if not missing or missing[0].due_at <= job.now:
        return
    if type_of(job, subject).responding.has_own_reminders(access.load(job, subject)):
        return
    due_at = missing[0].due_at
    passed = [name for name, at in reminder_times(job, due_at).items() if at <= job.now]
    if passed:
        _send_reminders(job, missing, key=passed[-1], expires_at=due_at)
    _schedule_next_reminder(job, subject, due_at)


def _missing(responses: Sequence[Response]) -> list[Response]:
    return [response for response in responses if response.answered_at is None]


def _send_reminders(
    context: Context, missing: Sequence[Response], *, key: str, expires_at: datetime | None = None
) -> None:
    """Remind the people of the organisations whose responses to one record are missing."""
    subject = missing[0].subject
    record = access.load(context, subject)
    reminder = build_reminder(context, record, missing[0].due_at)
    reminder_for = copies.fit_to_readers(context, record, reminder)
    audience = Audience([response.organisation_id for response in missing])

    notifications = []
    for addressee in context.store.copies.list_addressees(audience):
        if addressee.person_id == context.actor_id:
            continue
        message = reminder_for(addressee.person_id)
        notifications.append(
            Notification(
                addressee,
                message,
                REMINDER,
                key,
                expires_at=expires_at,
                about=subject,
            )
        )
    context.notify_each(notifications)


def _count_to_remind(request: Request, subject: Subject) -> int:
    """Count the missing responses; 0 if a reminder by hand is dated today or later."""
    today = request.app.calendar.start_of_day(request.today)
    return request.store.responses.count_to_remind(subject, since=today)


def list_remind_button(request: Request, record: Record) -> list[Button]:
    """Return the staff's "Remind the 9 yet to answer", unless it would be refused."""
    if count := _count_to_remind(request, Subject.of(record)):
        label = Text.of("record-remind", count=count)
        return [Button(label, callbacks.RemindByHand.of(record)).as_common()]
    return []


def list_reminder_grounds(request: Request, subject: Subject) -> list[object]:
    """Return what "Remind" rests on, so that it writes to no more than its label has counted.

    An answer that has come since only spares somebody the reminder, and outdates nothing.
    """
    asked_count, answered_count = request.store.responses.count_asked_and_answered(subject)
    wordings = list_wordings(request, {subject.type: subject.id})
    return [*wordings, asked_count, *repeat(HarmlessEntry(), answered_count)]


def remind_by_hand(request: Request, callback: callbacks.RemindByHand) -> Screen:
    """Remind those who have not answered; at most once a day."""
    responses = request.store.responses.list_for(callback.subject)
    if not _count_to_remind(request, callback.subject):
        raise Refusal("reminder-not-now")
    request.store.responses.mark_reminded(callback.subject, request.now)
    request.redraw_answers(callback.subject, ())
    # A reminder of the bot's own may be waiting for the morning, and would go out with this one.
    request.store.outbox.expire_waiting(callback.subject, REMINDER.name, request.now)
    _send_reminders(request, _missing(responses), key=request.today.isoformat())
    return show_call_list(request, callback).prepend(Text("reminder-sent"))


# Tasks and the call list


def _title(context: Context, subject: Subject) -> Text:
    title = type_of(context, subject).title(access.load(context, subject))
    return Text.of("as-is", text=title)


def _to_tasks(context: Context, awaited: Sequence[Response]) -> dict[Subject, Task]:
    """Return one task for each record, however many of its responses are awaited."""
    deadlines = {response.subject: response.due_at for response in awaited}
    tasks = {}
    for subject, due_at in deadlines.items():
        card = type_of(context, subject).show(subject.id)
        title = _title(context, subject)
        tasks[subject] = Task(
            due_at,
            title,
            Button(Text.of("response-task-button", type=subject.type), card),
            detail=Text.of("response-task", type=subject.type),
            icon=find_section_icon(context, card),
            in_chat=Row(title, [_describe_duty(context, subject, due_at)], link=card),
        )
    return tasks


def _describe_duty(context: Context, subject: Subject, due_at: datetime) -> Text | None:
    """Return "Vote by 11 January, 18:00", or say that a late answer is still awaited."""
    if due_at < context.now:
        return joined(Text.of("response-task", type=subject.type), was_due(context, due_at))
    return Text.of("response-task-due", type=subject.type, deadline=by_deadline(context, due_at))


def list_organisation_tasks(context: Context, ids: Collection[int]) -> dict[int, list[Task]]:
    """Map each of these organisations to the requests that it has yet to answer, by deadline."""
    awaited = context.store.responses.list_missing(ids, context.now - OVERDUE_TASK_TTL)
    by_subject = _to_tasks(context, awaited)
    tasks: dict[int, list[Task]] = {organisation_id: [] for organisation_id in ids}
    for response in awaited:
        tasks[response.organisation_id].append(by_subject[response.subject])
    return tasks


def list_entered_ids(context: Context, record: Record) -> set[int]:
    """Return the organisations whose answers staff entered."""
    return {each.organisation_id for each in list_for(context, record) if each.is_entered}


def list_owed_by(context: Context, person_id: int) -> list[Response]:
    """Return what a person's organisations have yet to answer, unless it is long overdue."""
    return context.store.responses.list_awaited_from(person_id, context.now - OVERDUE_TASK_TTL)


def list_given_by(context: Context, organisation_ids: Collection[int]) -> list[Response]:
    """Return these organisations' responses, unless the deadline is long past."""
    return context.store.responses.list_given(organisation_ids, context.now - OVERDUE_TASK_TTL)


def list_tasks(request: Request) -> list[Task]:
    """Return what the user's organisations have yet to answer and, for staff, whom to call."""
    awaited = list_owed_by(request, request.actor.id)
    tasks = list(_to_tasks(request, awaited).values())
    if not request.actor.is_organiser:
        return tasks
    overdue = request.store.responses.count_overdue(request.now - OVERDUE_TASK_TTL, request.now)
    for subject, count in overdue.items():
        record_type = type_of(request, subject)
        record = access.load(request, subject)
        if record_type.responding.has_own_reminders(record):
            continue
        title = record_type.title(record)
        text = Text.of("call-list-task", type=subject.type, count=count)
        detail = joined(title, Text("call-list-task-late"))
        button = call_button(subject)
        task = Task(None, text, button, detail=detail, icon=Icon.PHONE, is_late=True)
        tasks.append(replace(task, marker=marker_of(request, record_type)))
    return tasks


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


def _count_progress(context: Context, record: Record) -> Progress:
    """Return the sums of what `_list_delivered` and `list_for` list, without loading their rows."""
    record_type = type_of(context, record)
    ids = record_type.messages.audience(context, record).organisation_ids
    progress = context.store.copies.count_progress(Subject.of(record), ids)
    if record_type.messages.notice or not progress.asked:
        return progress
    unreachable = context.store.organisations.list_unreachable(context.app.channels)
    reachable_ids = set(ids).difference(unreachable)
    count = len(reachable_ids)
    return replace(progress, total=len(ids), arrived=count, arrived_or_queued=count)


def with_progress(
    request: Request,
    record: Record,
    card: Screen,
    *,
    has_own_turnout: bool,
    is_correction_waiting: bool,
) -> Screen:
    """Add "27 of 30" for delivery and responses, the call list's button and "Remind".

    Only staff get them. If there is nothing to add, the very same `card` is returned.
    """
    if not request.actor.is_organiser or access.is_cancelled(request, record):
        return card
    record_type = type_of(request, record)
    progress = _count_progress(request, record)
    has_notice = record_type.messages.notice is not None
    if not progress.total or not (progress.asked or has_notice):
        return card

    figures = []
    bars = []
    if has_notice and not is_correction_waiting:
        figures.append(_share(Text("record-delivered"), progress.arrived, progress.total))
        bars.append(_delivery_bar(record, figures[-1], progress, is_brief=has_own_turnout))
    if progress.asked:
        answered_label = Text(record_type.responding.answered_label)
        figures.append(_share(answered_label, progress.answered, progress.asked))
        if not has_own_turnout:
            bars.append(_bar("record-share", figures[-1]))

    caption = Heading(Text("record-delivery") if has_notice else Text("record-responses"))
    if call := _follow_up_button(record, progress):
        caption = replace(caption, link=Button(call.label, call.callback))
        card = card.append_buttons(call.chat_only())
    card = card.append_buttons(*list_remind_button(request, record))
    return card.append(
        NotInChat(Aside(caption, Figures(figures, as_bars=True))),
        ChatOnly(Figures(bars)),
        Group(_warn_of_failed_post(request, record)),
    )


def _follow_up_button(record: Record, progress: Progress) -> Button | None:
    """Return the call list's button, named after its most urgent part; None if it is empty."""
    call = call_button(record)
    if progress.answered < progress.asked:
        return replace(call.as_primary(), count=progress.asked - progress.answered)
    if progress.entered:
        return replace(call, label=Text("call-list-entered-button"))
    if progress.arrived_or_queued < progress.total:
        return replace(call, label=Text("call-list-unreached-button"))
    return None


def _delivery_bar(record: Record, share: Figure, progress: Progress, *, is_brief: bool) -> Figure:
    if not progress.arrived and progress.arrived_or_queued == progress.total:
        return Figure(Text.of("record-sending", count=progress.total), "")
    if is_brief and progress.arrived == progress.total:
        return Figure(Text("record-delivered-to-all"), "")
    return _bar("record-delivered-to", share, type=Subject.of(record).type)


def _bar(key: str, share: Figure, **values: str) -> Figure:
    """Return a share as one phrase, which a chat writes after the bar."""
    phrase = Text.of(key, label=share.label, done=share.done, total=share.total, **values)
    return replace(share, label=phrase, number="", unit=None)


def _share(label: Text, done: int, total: int) -> Figure:
    return Figure(label, done, Text.of("of-total", total=total), done=done, total=total)


def _warn_of_failed_post(context: Context, record: Record) -> Text | None:
    if all(post.is_sent or post.is_pending for post in copies.list_posts(context, record)):
        return None
    return Text("record-post-failed")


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


def as_text_button(request: Request, record: Record) -> Button | None:
    """Return "Copy as text" for staff, if the record has a notice that is in force."""
    if type_of(request, record).messages.notice is None or not request.actor.is_organiser:
        return None
    if access.is_cancelled(request, record):
        return None
    return Button(Text("record-as-text"), callbacks.CopyAsText.of(record)).as_rare()


def show_as_text(request: Request, callback: callbacks.CopyAsText) -> Screen:
    """Show a notice in the cluster's language, without its files and with its options as a list."""
    record_type = type_of(request, callback.subject)
    record = access.load(request, callback.subject)
    if record_type.messages.notice is None or access.is_cancelled(request, record):
        raise Refusal("record-is-cancelled")
    notice = record_type.messages.notice(request, record)
    rendered = request.app.renderer.render_page(notice, request.app.default_language)
    text = restore_links(html_to_text_with_urls(rendered.html))
    for button in rendered.actions:
        if button.kind == ButtonKind.OPTION and not button.hint:  # the text lists those with one
            text += f"\n• {button.label}"
    return screen(
        Heading(Text("record-as-text-title"), summary=Text("record-as-text-hint")),
        Text.of("record-text", text=Linkified(text)),
        buttons=[Button(Text("form-back"), record_type.show(record.id)).as_back()],
        source=callback,
    ).marked(marker_of(request, record_type))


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

    missing = [each for each in _missing(responses) if each.organisation_id in deliveries_by_id]
    blocks: list[Block] = [_call_list_heading(request, record, len(missing), asks=bool(responses))]
    columns = (Column(Text("call-list-organisation")), Column(Text("call-list-contact")))
    for group, contacts in groups.items():
        caption = _CALL_GROUP_CAPTIONS[group]
        blocks.append(Table(contacts, to_row, columns, caption=caption))
    blocks.append(_call_list_hints(request, record, missing, sum(map(len, groups.values()))))
    if not any(groups.values()):
        blocks.append(Callout("good", Text("call-list-empty"), text=Text("call-list-empty-hint")))

    buttons = []
    if groups[_CallGroup.SILENT] and _count_to_remind(request, Subject.of(record)):
        remind = callbacks.RemindByHand.of(record)
        buttons.append(Button(Text("reminder-button"), remind).as_primary())
    buttons.append(Button(Text("form-back"), record_type.show(record.id)).as_back())
    source = callbacks.ShowCallList.of(record)
    call_list = screen(*blocks, buttons=buttons, source=source, text_input=TextInput(source))
    return call_list.marked(marker_of(request, record_type))
