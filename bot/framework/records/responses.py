"""Requests that organisations must answer: their reminders, tasks and call list.

A request is reminded of at most twice, and then becomes a task for staff.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime, timedelta

from bot.framework.acting import ActingFor
from bot.framework.feature import Task
from bot.framework.i18n import restore_links
from bot.framework.messages import MessageKind
from bot.framework.phones import phone_text
from bot.framework.records import access, callbacks, copies
from bot.framework.records.declaration import type_of
from bot.framework.records.models import Audience, Contact, Delivered, Record, Response, Subject
from bot.framework.request import Context, JobContext, Notification, Request
from bot.framework.screen import (
    Button,
    ButtonKind,
    Deadline,
    Facts,
    Heading,
    Linkified,
    Progress,
    Row,
    Screen,
    Status,
    Table,
    Text,
    screen,
)
from bot.lib.parsing.rich_text import html_to_text_with_urls
from bot.lib.refusal import Refusal

FIRST_REMINDER_WORKING_DAYS = 3
REMIND_JOB = "remind of request"
MAX_CALLS_ON_CARD = 12
OVERDUE_TASK_TTL = timedelta(days=60)
"""Later a request is nobody's task. Its card still takes answers and has the call list."""


def is_awaited_from(context: Context, person_id: int, record: Record) -> bool:
    """Return whether an organisation for which a person is listed has yet to answer."""
    awaited = context.store.responses.list_awaited_from(person_id)
    return any(response.subject == Subject.of(record) for response in awaited)


def _is_still_entered(context: Context, person_id: int, subject: Subject) -> bool:
    return context.store.responses.is_entered_for(person_id, subject)


def _is_not_entered(context: Context, person_id: int, subject: Subject) -> bool:
    return not _is_still_entered(context, person_id, subject)


REMINDER = MessageKind("reminder", before_send=is_awaited_from, is_bulk=True)
ENTERED = MessageKind("response entered", before_send=_is_still_entered)
ENTRY_UNDONE = MessageKind("entry undone", before_send=is_awaited_from)
OWN_RESTORED = MessageKind("own response restored", before_send=_is_not_entered)


def ask(
    context: Context, record: Record, organisation_ids: Collection[int], due_at: datetime
) -> None:
    """Await a response from exactly these organisations. Responses already given are kept.

    This schedules the reminders; the question itself is the record's notice.
    """
    subject = Subject.of(record)
    context.store.responses.keep_only(subject, organisation_ids)
    context.store.responses.add_all(subject, organisation_ids, due_at)
    _schedule_next_reminder(context, subject, due_at)


def stop_asking(context: Context, record: Record) -> None:
    context.store.responses.keep_only(Subject.of(record), ())


def list_for(context: Context, record: Record) -> list[Response]:
    return context.store.responses.list_for(Subject.of(record))


def mark_answered(
    request: Request, record: Record, acting_for: ActingFor, answer: Text | None = None
) -> bool:
    """Note an organisation's response and return True, or False if nothing changes.

    Its own response replaces one that staff entered, never the reverse. It is told of an entry,
    with the `answer` if the request has more than one.
    """
    subject, organisation_id = Subject.of(record), acting_for.organisation_id
    copies.schedule_posts(request, record)
    if not request.store.responses.mark_answered(
        subject, organisation_id, request.actor.id, request.now, is_entered=acting_for.is_entered
    ):
        return False
    if acting_for.is_entered:
        record_type = type_of(request, record)
        entry_hash = request.audit(
            "response entered", **{subject.type: subject.id}, organisation=organisation_id
        )
        text = Text.of("response-entered", name=acting_for.name, title=record_type.title(record))
        request.notify_all(
            request.store.copies.list_addressees(Audience([organisation_id])),
            screen(
                text,
                Facts({"response-answer": answer}) if answer else None,
                buttons=[Button(Text("record-open"), record_type.show(record.id))],
            ),
            kind=ENTERED,
            key=entry_hash,
            about=record,
            not_before=request.app.calendar.next_sending_time(request.now),
        )
    return True


def make_way_for_reply(
    request: Request, record: Record, acting_for: ActingFor, sent_at: datetime
) -> None:
    """Await an organisation's response again, so that its reply can be filed in its place.

    Raises:
        Refusal: If the organisation itself has answered since the reply was sent.
    """
    for response in list_for(request, record):
        if response.organisation_id == acting_for.organisation_id and response.is_own_after(
            sent_at
        ):
            raise Refusal("filing-answered-since", name=acting_for.name)
    request.store.responses.clear(Subject.of(record), [acting_for.organisation_id])


def undo_entry(
    request: Request, record: Record, organisation_id: int, *, is_awaited: bool = True
) -> None:
    """Clear a response if staff entered it, and tell those who had heard of the entry.

    Args:
        is_awaited: False if the caller puts back the response that the entry had replaced.
    """
    subject, repository = Subject.of(record), request.store.copies
    if not request.store.responses.clear_entered(subject, organisation_id):
        return
    copies.schedule_posts(request, record)
    entry_hash = request.audit(
        "entry undone", **{subject.type: subject.id}, organisation=organisation_id
    )
    told_ids = {
        copy.person_id
        for copy in repository.list_current(subject)
        if copy.kind == ENTERED.name and (copy.may_have_arrived or copy.state == "sending")
    }
    record_type = type_of(request, record)
    key = "response-entry-undone" if is_awaited else "response-own-restored"
    text = Text.of(key, title=record_type.title(record))
    request.notify_all(
        (
            each
            for each in repository.list_addressees(Audience([organisation_id]))
            if each.person_id in told_ids
        ),
        screen(text, buttons=[Button(Text("record-open"), record_type.show(record.id))]),
        kind=ENTRY_UNDONE if is_awaited else OWN_RESTORED,
        key=entry_hash,
        about=record,
        not_before=request.app.calendar.next_sending_time(request.now),
    )


# Reminders


def reminder_times(context: Context, due_at: datetime) -> dict[str, datetime]:
    """Return the mornings of the third working day before the deadline, and of the last one."""
    calendar, day = context.app.calendar, due_at.astimezone(context.app.zone).date()
    is_last_day = calendar.is_working_day(day) and calendar.start_of_day(day) < due_at
    return {
        "first": calendar.start_of_day(
            calendar.add_working_days(day, -FIRST_REMINDER_WORKING_DAYS)
        ),
        "last": calendar.start_of_day(day if is_last_day else calendar.add_working_days(day, -1)),
    }


def _schedule_next_reminder(context: Context, subject: Subject, due_at: datetime) -> None:
    """Nobody is reminded on the day on which they were asked, or last reminded."""
    times = reminder_times(context, due_at).values()
    later = [at for at in times if at.astimezone(context.app.zone).date() > context.today]
    if later:
        context.store.jobs.schedule(REMIND_JOB, subject.key, min(later))


def remind(job: JobContext) -> None:
    """Send the reminder that is due. Its key keeps a moved deadline from repeating it."""
    subject = Subject.from_key(job.key)
    missing = _missing(job.store.responses.list_for(subject))
    if not missing or missing[0].due_at <= job.now:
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
    subject = missing[0].subject
    record_type, record = type_of(context, subject), access.load(context, subject)
    notice = (
        record_type.messages.notice(context, record) if record_type.messages.notice else screen()
    )
    answers = (b for b in notice.buttons if b.kind in {ButtonKind.PRIMARY, ButtonKind.OPTION})
    reminder = screen(
        Heading(Text.of("reminder-title", title=record_type.title(record))),
        next((block for block in notice.blocks if isinstance(block, Facts)), None),
        Text.of("reminder-due", type=subject.type, at=Deadline(missing[0].due_at)),
        buttons=[*answers, Button(Text("record-open"), record_type.show(subject.id))],
    )
    guest_ids, for_guest = (
        copies.list_guest_ids(context, record),
        copies.for_guest(context, reminder),
    )
    send_at = context.app.calendar.next_sending_time(context.now)
    audience = Audience([each.organisation_id for each in missing])
    context.notify_each(
        Notification(
            each,
            for_guest if each.person_id in guest_ids else reminder,
            REMINDER,
            key,
            not_before=send_at,
            expires_at=expires_at,
            about=subject,
        )
        for each in context.store.copies.list_addressees(audience)
        if each.person_id != context.actor_id
    )


def _may_remind_by_hand(request: Request, responses: Sequence[Response]) -> bool:
    days = {r.reminded_at.astimezone(request.app.zone).date() for r in responses if r.reminded_at}
    return bool(_missing(responses)) and all(day < request.today for day in days)


def remind_by_hand(request: Request, callback: callbacks.RemindByHand) -> Screen:
    """Remind those who have not answered; at most once a day."""
    responses = request.store.responses.list_for(callback.subject)
    if not _may_remind_by_hand(request, responses):
        raise Refusal("reminder-not-now")
    send_at = request.app.calendar.next_sending_time(request.now)
    request.store.responses.mark_reminded(callback.subject, send_at)
    day = send_at.astimezone(request.app.zone).date()
    _send_reminders(request, _missing(responses), key=day.isoformat())
    status = (
        Text("reminder-sent") if send_at == request.now else Text.of("reminder-later", at=send_at)
    )
    return show_call_list(request, callback).prepend(status)


# Tasks and the call list


def _title(context: Context, subject: Subject) -> object:
    return type_of(context, subject).title(access.load(context, subject))


def _to_tasks(context: Context, awaited: Sequence[Response]) -> dict[Subject, Task]:
    return {
        subject: Task(
            due_at,
            Text.of("response-task", type=subject.type, title=_title(context, subject)),
            Button(Text("record-open"), type_of(context, subject).show(subject.id)),
        )
        for subject, due_at in {each.subject: each.due_at for each in awaited}.items()
    }


def list_organisation_tasks(context: Context, ids: Collection[int]) -> dict[int, list[Task]]:
    """Map each of these organisations to the requests that it has yet to answer, by deadline."""
    awaited = context.store.responses.list_missing(ids, context.now - OVERDUE_TASK_TTL)
    by_subject = _to_tasks(context, awaited)
    tasks: dict[int, list[Task]] = {organisation_id: [] for organisation_id in ids}
    for response in awaited:
        tasks[response.organisation_id].append(by_subject[response.subject])
    return tasks


def list_owed_by(context: Context, person_id: int) -> list[Response]:
    """Return what a person's organisations have yet to answer, unless it is long overdue."""
    return context.store.responses.list_awaited_from(person_id, context.now - OVERDUE_TASK_TTL)


def list_given_by(context: Context, organisation_ids: Collection[int]) -> list[Response]:
    """Return these organisations' responses, unless the deadline is long past."""
    return context.store.responses.list_given(organisation_ids, context.now - OVERDUE_TASK_TTL)


def list_tasks(request: Request) -> list[Task]:
    """Return what the user's organisations have yet to answer and, for staff, whom to call."""
    tasks = [*_to_tasks(request, list_owed_by(request, request.actor.id)).values()]
    if not request.actor.is_organiser:
        return tasks
    overdue = request.store.responses.count_overdue(request.now - OVERDUE_TASK_TTL, request.now)
    return tasks + [
        Task(
            None,
            Text.of(
                "call-list-task", type=subject.type, title=_title(request, subject), count=count
            ),
            _call_button(subject),
        )
        for subject, count in overdue.items()
    ]


def _call_button(record: Record) -> Button:
    return Button(Text("call-list-button"), callbacks.ShowCallList.of(record))


def _list_delivered(context: Context, record: Record) -> list[Delivered]:
    """A record without a notice of its own is told with others, to all who can be reached."""
    record_type = type_of(context, record)
    ids = record_type.messages.audience(context, record).organisation_ids
    if record_type.messages.notice or not ids:
        return context.store.copies.list_delivered(Subject.of(record), ids)
    unreachable = context.store.organisations.list_unreachable(context.app.channels)
    return [Delivered(id_, has_arrived=id_ not in unreachable, is_waiting=False) for id_ in ids]


def with_progress(request: Request, record: Record, card: Screen) -> Screen:
    """For staff, add "27 of 30" for delivery and responses, and the button of the call list."""
    if not request.actor.is_organiser or access.is_cancelled(request, record):
        return card
    delivered, responses = _list_delivered(request, record), list_for(request, record)
    has_notice = type_of(request, record).messages.notice is not None
    if not (delivered and (responses or has_notice)):
        return card
    audience_ids = {each.organisation_id for each in delivered}
    responses = [each for each in responses if each.organisation_id in audience_ids]

    def progress(done: int, total: int) -> Progress:
        return Progress(Text.of("record-progress", done=done, total=total), done, total)

    answered = len(responses) - len(_missing(responses))
    arrived = sum(each.has_arrived for each in delivered)
    facts = {
        "record-delivered": progress(arrived, len(delivered)) if has_notice else None,
        type_of(request, record).responding.answered_label: progress(answered, len(responses))
        if responses
        else None,
        "record-in-group": _describe_posts(request, record),
    }
    is_worth_a_look = arrived < len(delivered) or any(
        response.is_entered or not response.answered_at for response in responses
    )
    card = card.append(Facts(facts))
    return card.prepend_buttons(_call_button(record)) if is_worth_a_look else card


def _describe_posts(context: Context, record: Record) -> Status | None:
    states = {post.state for post in copies.list_posts(context, record)}
    if states - {"sent", "ready", "sending"}:
        return Status(Text("record-post-failed"), "bad")
    return Status(Text("record-posted"), "good") if states == {"sent"} else None


def _describe_contact(contact: Contact) -> Text:
    address = phone_text(contact.phone) if contact.phone else contact.email
    person = Text.of("call-list-person", person=contact.name, phone=address)
    return person if contact.name or address else Text("call-list-nobody")


def whom_to_call(request: Request, record: Record) -> tuple[Text, ...]:
    """For staff, list those whom no message about a record can reach; () if there are none."""
    record_type, store = type_of(request, record), request.store
    ids = {*record_type.messages.concerned_ids(request, record)}
    if record_type.messages.notice:
        ids.update(record_type.messages.audience(request, record).organisation_ids)
    if not (ids and request.actor.is_organiser):
        return ()
    unreachable = store.organisations.list_unreachable(request.app.channels)
    contacts = store.responses.list_contacts(ids.intersection(unreachable))
    lines = [
        Text.of("pending-line", name=each.organisation, contact=_describe_contact(each))
        for each in contacts[:MAX_CALLS_ON_CARD]
    ]
    if omitted := len(contacts) - len(lines):
        lines.append(Text.of("pending-more", count=omitted))
    text = Text.of("pending-whom-to-phone", count=len(contacts), lines=tuple(lines))
    return (text,) if contacts else ()


def as_text_button(request: Request, record: Record) -> Button | None:
    """Return "Copy as text" for staff, if the record has a notice that is in force."""
    has_notice = type_of(request, record).messages.notice and not access.is_cancelled(
        request, record
    )
    button = Button(Text("record-as-text"), callbacks.CopyAsText.of(record))
    return button if has_notice and request.actor.is_organiser else None


def show_as_text(request: Request, callback: callbacks.CopyAsText) -> Screen:
    """Show a notice in the cluster's language, without its files and with its options as a list."""
    record_type, record = type_of(request, callback.subject), access.load(request, callback.subject)
    if record_type.messages.notice is None or access.is_cancelled(request, record):
        raise Refusal("record-is-cancelled")
    notice = request.render(
        record_type.messages.notice(request, record), request.app.default_language
    )
    options = [f"\n• {each.label}" for each in notice.actions if each.kind == ButtonKind.OPTION]
    text = restore_links(html_to_text_with_urls(notice.html)) + "".join(options)
    return screen(
        Heading(Text("record-as-text")),
        Text.of("record-text", text=Linkified(text)),
        buttons=[Button(Text("form-back"), record_type.show(record.id)).as_back()],
        source=callback,
    )


def show_call_list(request: Request, callback: callbacks.RecordCallback) -> Screen:
    return call_list_screen(request, access.load(request, callback.subject))


def call_list_screen(request: Request, record: Record) -> Screen:
    """List those who were not reached or have not answered, with their telephone numbers."""
    record_type, responses = type_of(request, record), list_for(request, record)
    by_organisation = {response.organisation_id: response for response in responses}
    delivered = {each.organisation_id: each for each in _list_delivered(request, record)}
    groups: dict[str, list[Contact]] = {"unreached": [], "waiting": [], "silent": [], "entered": []}
    for contact in request.store.responses.list_contacts(delivered):
        delivery = delivered[contact.organisation_id]
        response = by_organisation.get(contact.organisation_id)
        if response and response.answered_at:
            groups["entered"] += [contact] if response.is_entered else []
        elif not delivery.has_arrived:
            groups["waiting" if delivery.is_waiting else "unreached"].append(contact)
        elif response:
            groups["silent"].append(contact)

    def to_row(contact: Contact) -> Row:
        response = by_organisation.get(contact.organisation_id)
        button = record_type.responding.entry_button(record, response) if response else None
        details = _describe_contact(contact)
        return Row(contact.organisation, [details], buttons=[button] if button else [])

    remind_button = Button(Text("reminder-button"), callbacks.RemindByHand.of(record))
    may_remind = groups["silent"] and _may_remind_by_hand(request, responses)
    return screen(
        Heading(Text.of("call-list-title", title=record_type.title(record))),
        *(
            Table(
                rows,
                to_row,
                ("call-list-organisation", "call-list-contact"),
                caption=Text(f"call-list-{name}"),
            )
            for name, rows in groups.items()
        ),
        None if any(groups.values()) else Text("call-list-empty"),
        buttons=[
            remind_button.as_primary() if may_remind else None,
            as_text_button(request, record),
            Button(Text("form-back"), record_type.show(record.id)).as_back(),
        ],
        source=callbacks.ShowCallList.of(record),
    )
