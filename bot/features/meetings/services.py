"""Calling, editing and removing a meeting, and its jobs.

Delivering the notice, and correcting and recalling its copies, are done by `bot.framework.records`.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from datetime import date, datetime, time, timedelta
from textwrap import shorten

from bot.features.assembly.models import (
    OVERRUN,
    Guest,
    Meeting,
    MeetingStage,
    Rsvp,
    filter_standing,
    select_ids_by_rsvp,
)
from bot.features.assembly.operations import meetings
from bot.features.assembly.operations.ballots import cancel_ballots
from bot.features.assembly.operations.cards import redraw_business, redraw_open_ballots
from bot.features.assembly.operations.corrections import changing_facts
from bot.features.assembly.operations.hall_numbers import fix_numbers
from bot.features.assembly.operations.past_members import list_members_at
from bot.features.assembly.operations.roll import fix_roll, list_invited_ids, list_seats
from bot.features.assembly.operations.times import follow_edit
from bot.features.assembly.policies import may_see
from bot.features.bodies import force
from bot.features.meetings import forms, keys, rules, views
from bot.features.meetings.agenda import services as item_services
from bot.features.meetings.agenda.parser import decode_agenda
from bot.features.meetings.agenda_question import AGENDA
from bot.features.meetings.attendance import moves
from bot.features.meetings.attendance.guests import guest_options
from bot.features.meetings.attendance.rules import (
    PROMISES,
    has_anybody_come,
    list_answers,
    takes_rsvps,
)
from bot.features.meetings.attendance.views import rsvp_options
from bot.features.meetings.rules import GuestLine
from bot.features.people.listings.services import find_or_add_person, find_other_holder
from bot.features.roadmap.template import describe_following_steps, follow_moved_meeting
from bot.framework.forms.draft import Answers
from bot.framework.messages import MessageKind
from bot.framework.records import copies, editing, responses
from bot.framework.records.corrections import name_changes
from bot.framework.records.history import describe_net_changes
from bot.framework.records.models import Action, Addressee, Audience, Change, Subject
from bot.framework.request import Context, JobContext, Notification, Request
from bot.framework.screen import ChatOnly, Screen, Text, joined
from bot.lib.refusal import Refusal

MAX_WARNED_NAMES_CHARS = 300
REMIND_JOB = "remind of meeting"
CLOSE_JOB = "close meeting"
INVITE_JOB = "invite to meeting"
"""The job that follows a change of members, and at the start stops awaiting RSVPs."""
RSVP_DEADLINE_TIME = time(12)
"""When RSVPs are usually due on the last working day before, which leaves time to telephone."""
REMINDER_TIME = time(15)
"""When those who are coming are reminded, on the same day."""


def _is_eve(context: Context, _person_id: int, subject: Subject) -> bool:
    """Return False if the meeting has been put off since its reminder was queued."""
    meeting = context.store.meetings.get(subject.id)
    return _reminder_time(context, meeting) <= context.now


def _redraw_reminder(request: Request, meeting: Meeting) -> Screen | None:
    """Return the reminder with the reader's answer, until they decline or RSVPs end."""
    if not takes_rsvps(meeting, request.now):
        return None
    reminders = _build_reminders(request, meeting)
    by_person = {addressee.person_id: reminder for addressee, reminder in reminders.items()}
    return by_person.get(request.actor.id)


REMINDER = MessageKind(
    "meeting reminder",
    before_send=_is_eve,
    is_bulk=True,
    is_reminder=True,
    redraw=_redraw_reminder,
    news=views.reminder_news,
)


def find(context: Context, meeting_id: int) -> Meeting | None:
    """Return the meeting with this id; None if there is none, or it is an absentee vote."""
    meeting = context.store.meetings.find(meeting_id)
    if meeting is None or meeting.is_remote:
        return None
    return meeting


def audience(context: Context, meeting: Meeting) -> Audience:
    """Return the body's members, the guests and the officers; nobody if it was never called."""
    if meeting.called_at is None:
        return Audience()
    organisation_ids = set(list_invited_ids(context, meeting))
    if meeting.closed_at:  # a newcomer that did not come has no seat, but keeps its invitation
        members = list_members_at(context, meeting.body_id, meeting.closed_at)
        organisation_ids |= {member.organisation_id for member in members}
    person_ids = context.store.meetings.list_invited_person_ids(meeting)
    guest_ids = [guest.person_id for guest in context.store.meetings.list_guests(meeting.id)]
    return Audience(sorted(organisation_ids), person_ids, invited_ids=guest_ids)


def list_upcoming(request: Request) -> list[Meeting]:
    """Return the user's meetings that are not over, the nearest first. Staff get all of them."""
    repository = request.store.meetings
    unclosed = repository.list_unclosed()
    upcoming = [
        meeting for meeting in unclosed if meeting.stage(request.now) is not MeetingStage.AFTER
    ]
    if request.actor.is_organiser or not upcoming:
        return upcoming
    body_ids = repository.list_body_ids_of(request.actor.id)
    guest_of_ids = repository.list_ids_of_guest(request.actor.id)
    return [
        meeting for meeting in upcoming if meeting.body_id in body_ids or meeting.id in guest_of_ids
    ]


def list_visible_upcoming(request: Request) -> list[Meeting]:
    """Return those of `list_upcoming` that the user may see."""
    return [meeting for meeting in list_upcoming(request) if may_see(request, meeting)]


def list_future_ids(context: Context) -> list[int]:
    """Return the ids of the meetings that are not closed and have yet to start."""
    unclosed = context.store.meetings.list_unclosed()
    return [meeting.id for meeting in unclosed if meeting.starts_at > context.now]


def shift_cancelled(context: Context, shift: Callable[[datetime], datetime]) -> None:
    """Keep the hours of cancelled meetings whose time is still to come, in a new time zone.

    One that would move into the past stays, since a past moment is read in the old zone.
    """
    for meeting in context.store.meetings.list_all(is_remote=False):
        starts_at = shift(meeting.starts_at)
        if not meeting.cancel_reason or min(meeting.starts_at, starts_at) <= context.now:
            continue
        shifted = replace(meeting, starts_at=starts_at, ends_at=shift(meeting.ends_at))
        if meeting.reply_by and meeting.reply_by > context.now:
            shifted = replace(shifted, reply_by=shift(meeting.reply_by))
        context.store.meetings.update(shifted)


# Calling and editing


def check_may_meet(context: Context, body_id: int) -> None:
    context.store.bodies.get(body_id).check_is_not_dissolved()


def add(request: Request, answers: Answers) -> int:
    meeting = replace(forms.from_answers(answers), ref=request.app.new_ref())
    check_may_meet(request, meeting.body_id)
    force.save_answer(request, meeting.body_id, answers)
    meeting = request.store.meetings.add(meeting)
    _save(request, meeting, answers, old=None)
    return meeting.id


def list_editable_keys(request: Request, meeting: Meeting) -> Collection[str]:
    """Return the keys of the questions. The body is fixed once the meeting has begun."""
    editable = {question.key for question in forms.MEETING_FORM.questions}
    if _has_begun(request, meeting):
        editable.remove(forms.BODY)
    if not takes_rsvps(meeting, request.now):
        editable.remove(keys.REPLY_BY)
    return editable


def _has_begun(context: Context, meeting: Meeting) -> bool:
    """Return whether anybody has come or anything has been put to the vote or minuted."""
    seats = context.store.seats.list_for(meeting.id)
    return has_anybody_come(seats) or meetings.is_on_record(context, meeting)


def warn_of_edit(request: Request, old: Meeting, answers: Answers) -> list[Text]:
    """Say whose answers and check-ins an edit erases, and which other dates move with it."""
    meeting = forms.from_answers(answers, old)
    told_start, moved_at = _read_move(
        request, old, request.store.changes.list_to_tell(Subject.of(old))
    )
    if meeting.starts_at != old.starts_at:
        moved_at = request.now
    reopened = replace(meeting, closed_at=None)  # as a postponed one will be
    losses = {
        "meeting-edit-drops-rsvps": moves.list_outdated_rsvps(
            request, reopened, told_start, moved_at
        ),
        "meeting-edit-clears-check-ins": moves.list_outdated_check_ins(request, old, meeting),
    }
    warnings = []
    for key, (seats, guests) in losses.items():
        if names := [seat.name for seat in seats] + [guest.name for guest in guests]:
            listed = shorten(", ".join(names), MAX_WARNED_NAMES_CHARS, placeholder="…")
            warnings.append(Text.of(key, count=len(names), names=listed))
    warnings += describe_following_steps(request, old, meeting)
    return warnings + _describe_reply_date(request, old, meeting)


def _describe_reply_date(context: Context, old: Meeting, edited: Meeting) -> list[Text]:
    """Say what becomes of a meeting's own reply date, unless the editor has just given it."""
    if edited.reply_by is None:
        return []
    reply_by = rules.settle_reply_date(old, edited, context.local_now, context.app.calendar)
    if reply_by is None:
        return [Text("meeting-edit-drops-reply-by")]
    if reply_by != edited.reply_by:
        return [Text.of("meeting-edit-moves-reply-by", old=edited.reply_by, new=reply_by)]
    if reply_by == old.reply_by and edited.starts_at != old.starts_at:
        return [Text.of("meeting-edit-keeps-reply-by", at=reply_by)]
    return []


def save_edit(request: Request, old: Meeting, answers: Answers) -> None:
    """Save an edited meeting.

    One that was closed without having begun opens again if it gets a new date or body.

    Raises:
        Refusal: If it would end before it starts, has begun and would move to a future day, or has
            signed minutes and would move to another day.
    """
    meeting = forms.from_answers(answers, old)
    if meeting.ends_at <= meeting.starts_at:  # two editors have changed one of them each
        raise Refusal("date-end-early")
    reply_by = rules.settle_reply_date(old, meeting, request.local_now, request.app.calendar)
    meeting = replace(meeting, reply_by=reply_by)
    moves.clear_outdated_check_ins(request, old, meeting)
    has_begun = _has_begun(request, old)
    day = _local_day(request, meeting)
    is_new_day = day != _local_day(request, old)
    if has_begun and is_new_day and day > request.today:
        raise Refusal("meeting-has-begun")
    if meeting.starts_at != old.starts_at:
        meetings.check_may_be_dated(request, old, meeting.starts_at)
    is_postponed = meeting.starts_at != old.starts_at and meeting.ends_at > request.now
    if not has_begun and (is_postponed or meeting.body_id != old.body_id):
        meeting = replace(meeting, closed_at=None, quorum=None, legal_force=None, roll_version=None)
        request.store.meetings.save_roll_state(meeting)
    follow_moved_meeting(request, old, meeting)
    _save(request, meeting, answers, old=old)
    if not editing.has_readers(request, old):  # so no correction will follow
        moves.drop_outdated_rsvps(request, meeting, old.starts_at, request.now)


def _find_old_start(meeting: Meeting, changes: Sequence[Change]) -> datetime | None:
    """Return the start that people were last told, if it has changed."""
    old_value = views.find_told_value(changes, keys.START)
    if not old_value:
        return None
    old_start = datetime.fromisoformat(old_value)
    if old_start == meeting.starts_at:
        return None
    return old_start


def _read_move(
    context: Context, meeting: Meeting, changes: Sequence[Change]
) -> tuple[datetime, datetime]:
    """Return the start that people were last told, and when the present one was set."""
    times = [change.at for change in changes if change.field == keys.START]
    return _find_old_start(meeting, changes) or meeting.starts_at, max(times, default=context.now)


def _find_old_place(meeting: Meeting, changes: Sequence[Change]) -> str | None:
    """Return the place that people were last told, if another has replaced it."""
    old_place = views.find_told_value(changes, keys.PLACE)
    if meeting.place in {None, old_place}:
        return None
    return old_place


def _besides_time(changes: Sequence[Change]) -> list[Change]:
    return [change for change in changes if change.field not in {keys.START, keys.END}]


def word_correction(context: Context, meeting: Meeting, changes: Sequence[Change]) -> Text | None:
    if _find_old_start(meeting, changes):
        others = name_changes(context, meeting, _besides_time(changes))
        return joined(views.moved_news(context, meeting), others)
    return None


def amend_correction(
    context: Context, meeting: Meeting, changes: Sequence[Change], message: Screen
) -> Screen:
    """Show the old start, drop the answers that no longer hold, and offer to answer anew."""
    if not context.store.sql.read_only:  # or else a sent correction is being redrawn
        moves.drop_outdated_rsvps(context, meeting, *_read_move(context, meeting, changes))
    if told_start := _find_old_start(meeting, changes):
        old_place = _find_old_place(meeting, changes)
        message = views.with_old_start(context, meeting, message, told_start, old_place)
        if old_place:
            changes = [change for change in changes if change.field != keys.PLACE]
            news = word_correction(context, meeting, changes)
            message = views.open_with_new_place(meeting, message, news)
        besides_start = [change for change in changes if change.field != keys.START]
        others = describe_net_changes(context, meeting, besides_start)
        message = message.append(ChatOnly(*others))
    if meeting.starts_at <= context.now:
        return message
    return views.amend_correction(meeting, message)


def _local_day(context: Context, meeting: Meeting) -> date:
    return meeting.starts_at.astimezone(context.app.zone).date()


def _save(request: Request, meeting: Meeting, answers: Answers, *, old: Meeting | None) -> None:
    """Store a meeting with its agenda and guests, and call it unless it is already over."""
    files = request.store.files.list_by_reference(meeting.files.split())
    newest_by_name = {file.name.casefold(): file.reference for file in files}
    meeting = replace(meeting, files=" ".join(newest_by_name.values()))
    if meeting.called_at is None and not meeting.closed_at and meeting.ends_at > request.now:
        meeting = replace(meeting, called_at=request.now)
    request.store.meetings.update(meeting)
    follow_edit(request, meeting, old, has_end=bool(answers[keys.END]))
    _save_agenda(request, meeting, answers[AGENDA])
    _save_guests(request, meeting, forms.read_guests(answers[forms.GUESTS]), old=old)
    if old:
        redraw_business(request, meeting.id)  # its buttons depend on its time and its officers
    if meeting.called_at is None:
        meetings.close_meeting(request, meeting)
        if old and old.starts_at != meeting.starts_at:
            meetings.correct_roll(request, meeting)
        return

    jobs = request.store.jobs
    key = str(meeting.id)
    _ask_for_rsvps(request, meeting)
    # After an edit it runs at once, since it may have been about to invite a newcomer.
    jobs.schedule(INVITE_JOB, key, request.now if old else meeting.starts_at)
    jobs.schedule(CLOSE_JOB, key, meeting.ends_at + OVERRUN, is_automatic=True)
    remind_at = _reminder_time(request, meeting)
    if remind_at > request.now:
        jobs.schedule(REMIND_JOB, key, remind_at, is_automatic=True)
    elif old and old.starts_at != meeting.starts_at:
        jobs.cancel(REMIND_JOB, key, request.now)


def _save_agenda(request: Request, meeting: Meeting, stored: str) -> None:
    """Make the meeting's items match the agenda that the form has stored as text.

    Raises:
        Refusal: If an item with notes, files, ballots or action items would be deleted, or an item
            of issued minutes would get another number: decisions are cited by it.
    """
    repository = request.store.agenda
    old_items = repository.list_for(meeting.id)
    is_late = item_services.has_notice_arrived(request, meeting)
    items = rules.merge_agenda(old_items, decode_agenda(stored), is_late=is_late)
    if request.store.minutes.find_latest(meeting.id):
        old_numbers = {item.id: item.number for item in old_items}
        if any(item.id and item.number != old_numbers[item.id] for item in items):
            raise Refusal("meeting-agenda-is-numbered")
    kept_ids = {item.id for item in items}
    removed_items = [item for item in old_items if item.id not in kept_ids]
    for item in removed_items:
        has_ballots = bool(item_services.list_ballots(request, item))
        if item.has_notes or has_ballots or item.files or item_services.is_relied_on(request, item):
            raise Refusal("meeting-agenda-item-in-use", title=item.title)
        editing.delete_record(request, item)
    for item in items:
        if item.id:
            repository.update(item)
        else:
            repository.add(replace(item, meeting_id=meeting.id))


def _save_guests(
    request: Request, meeting: Meeting, lines: Sequence[GuestLine], *, old: Meeting | None
) -> None:
    """Replace the meeting's guests with those of these lines.

    A guest of another meeting who is to chair or minute this one becomes its guest too.
    """
    repository = request.store.meetings
    guests = repository.list_guests(meeting.id)
    person_ids = [_find_or_add_guest(request, line, guests) for line in lines]
    new_officer_ids = {meeting.chair_id, meeting.secretary_id}
    if old:
        new_officer_ids -= {old.chair_id, old.secretary_id}
    for person in repository.list_possible_officers():
        if person.id in new_officer_ids and not person.is_insider:
            person_ids.append(person.id)
    repository.replace_guests(meeting.id, person_ids, request.now)
    if meeting.stage(request.now) is MeetingStage.RUNNING:
        fix_numbers(request, meeting, repository.list_guests(meeting.id))


def _find_or_add_guest(request: Request, line: GuestLine, guests: Sequence[Guest]) -> int:
    """Return a guest's id. Their name can be mended only while nothing else uses it.

    Raises:
        Refusal: If the address is known under another name, or as a shared mailbox.
    """
    store = request.store
    for guest in guests:
        if guest.name == line.name and guest.email == line.email:
            return guest.person_id
    if line.email is None:
        namesake_id = store.meetings.find_guest_without_address(line.name)
        return namesake_id or find_or_add_person(request, line.name, None).id
    person = find_or_add_person(request, line.name, line.email)
    is_personal = store.listings.has_anything_personal(person.id)
    is_only_here = store.listings.count_places(person.id) == 1 and not is_personal
    if is_only_here and any(guest.person_id == person.id for guest in guests):
        store.people.rename(person.id, line.name)
    elif person.is_shared_mailbox or find_other_holder(request, line.name, line.email):
        raise Refusal("meeting-guest-address-known", email=line.email, name=person.name)
    elif person.name is None:
        store.people.rename(person.id, line.name)
    return person.id


# Removing


def is_relied_on(context: Context, meeting: Meeting) -> bool:
    has_action_items = bool(context.store.action_items.list_for_meeting(meeting.id))
    return has_action_items or meetings.is_relied_on(context, meeting)


def delete(request: Request, meeting: Meeting) -> None:
    """Delete a meeting with its items and ballots, and erase the old values in their history."""
    items = request.store.agenda.list_for(meeting.id)
    ballots = request.store.ballots.list_for_meeting(meeting.id)
    meetings.delete_meeting(request, meeting)
    for part in (*map(Subject.of, items), *map(Subject.of, ballots)):
        request.store.changes.erase_values(part)
        request.store.changes.add(part, Action.DELETED, request.actor.id, request.now)
        copies.update_copies(request, part)
    references = []
    for item in items:
        references += item.files.split()
    request.store.files.delete_unused(references)


def cancel(request: Request, meeting: Meeting, reason: str) -> None:
    """Cancel a meeting and its ballots, and remove its files and those of its items.

    A cancelled meeting cannot be edited, so nobody could delete the files later.
    """
    standing = filter_standing(request.store.ballots.list_for_meeting(meeting.id))
    with changing_facts(request, meeting):
        cancel_ballots(request, standing, reason)
    for ballot in standing:
        editing.finish_cancelling(request, ballot, reason)
    for item in request.store.agenda.list_for(meeting.id):
        if item.files:
            request.store.agenda.update(replace(item, files=""))
            copies.update_copies(request, item)
            request.store.files.delete_unused(item.files.split())
    meetings.cancel_meeting(request, replace(meeting, files=""), reason)


# Jobs


def _on_day_before(context: Context, meeting: Meeting, at: time) -> datetime:
    """Return this time on the last working day before the meeting."""
    day = context.app.calendar.add_working_days(_local_day(context, meeting), -1)
    return datetime.combine(day, at, context.app.zone)


def _reminder_time(context: Context, meeting: Meeting) -> datetime:
    """Return the working day before or, if it was not called before that, the very day before."""
    at = _on_day_before(context, meeting, REMINDER_TIME)
    if meeting.called_at and at.date() > meeting.called_at.astimezone(context.app.zone).date():
        return at
    eve = _local_day(context, meeting) - timedelta(days=1)
    return datetime.combine(eve, REMINDER_TIME, context.app.zone)


def _usual_rsvp_deadline(
    context: Context, meeting: Meeting, old_deadlines: Collection[datetime]
) -> datetime:
    """Return noon of the last working day before or, at short notice, the start."""
    due_at = _on_day_before(context, meeting, RSVP_DEADLINE_TIME)
    if due_at.date() <= context.today and due_at not in old_deadlines:
        return meeting.starts_at
    return due_at


def _ask_for_rsvps(context: Context, meeting: Meeting) -> None:
    """Await the present members' RSVPs until the start."""
    if not takes_rsvps(meeting, context.now):
        responses.stop_asking(context, meeting)
        return
    asked = responses.list_for(context, meeting)
    old_deadlines = {response.organisation_id: response.due_at for response in asked}
    due_at = meeting.reply_by or _usual_rsvp_deadline(context, meeting, old_deadlines.values())
    invited_ids = list_invited_ids(context, meeting)
    known_deadlines = {old_deadlines[id_] for id_ in invited_ids if id_ in old_deadlines}
    if known_deadlines == {due_at}:
        responses.update_asked(context, meeting, invited_ids, due_at)
    else:
        responses.ask(context, meeting, invited_ids, due_at)


def _takes_invitations(context: Context, meeting: Meeting) -> bool:
    """Return whether a meeting was called, and has neither been closed nor reached its end."""
    is_over = meeting.stage(context.now) is MeetingStage.AFTER or meeting.ends_at <= context.now
    return meeting.called_at is not None and not is_over


def schedule_invitations(context: Context) -> None:
    for meeting in context.store.meetings.list_unclosed():
        if _takes_invitations(context, meeting):
            context.store.jobs.schedule(INVITE_JOB, str(meeting.id), context.now)
        if meeting.stage(context.now) is MeetingStage.RUNNING:  # even if it overruns
            redraw_business(context, meeting.id)


def update_invitations(job: JobContext) -> None:
    """Invite those who have joined since the notice, and withdraw it from those who have left."""
    meeting = find(job, int(job.key))
    if meeting is None:
        return
    _ask_for_rsvps(job, meeting)
    redraw_open_ballots(job, meeting)
    if job.now >= meeting.starts_at:  # its invitations take no more answers
        job.redraw_cards(meeting)
        has_drafts = any(item.decided for item in job.store.agenda.list_for(meeting.id))
        if has_drafts and meeting.roll_version is None:  # drafted resolutions are its business
            fix_roll(job, meeting.id)
    if not _takes_invitations(job, meeting):
        return
    _tell_former_participants(job, meeting)
    look_again_at = copies.catch_up(job, meeting)
    if job.now < meeting.starts_at:
        run_at = min(look_again_at or meeting.starts_at, meeting.starts_at)
        job.store.jobs.schedule(INVITE_JOB, job.key, run_at)


def _tell_former_participants(context: Context, meeting: Meeting) -> None:
    """Cancel the calendar entries of those whose organisation has left the cluster.

    The recall of a notice tells only those who still have access, such as a council's ex-member.
    """
    dropped = copies.list_dropped_notices(context, meeting)
    arrived = [copy for copy in dropped if copy.may_have_arrived and not copy.has_access]
    if not arrived:
        return
    leaver_ids = context.store.listings.filter_people_of_leavers(
        [copy.person_id for copy in arrived]
    )
    leavers_notices = [copy for copy in arrived if copy.person_id in leaver_ids]
    copies.tell_of_recall(context, meeting, leavers_notices)


def remind_those_coming(job: JobContext) -> None:
    """Remind the organisations that promised to come, and the guests who have not declined.

    Nothing else reminds a guest to answer, so one who has not is asked again here.
    """
    meeting = find(job, int(job.key))
    if meeting is None or not takes_rsvps(meeting, job.now):
        return
    key = _local_day(job, meeting).isoformat()
    notifications = []
    for addressee, message in _build_reminders(job, meeting).items():
        notifications.append(
            Notification(
                addressee,
                message,
                REMINDER,
                key,
                expires_at=meeting.starts_at,
                about=meeting,
            )
        )
    job.notify_each(notifications)


def _build_reminders(context: Context, meeting: Meeting) -> dict[Addressee, Screen]:
    """Return each person's reminder, with their answer. Whoever gave several sees none of them."""
    reminder = views.reminder(context, meeting)
    list_addressees = context.store.copies.list_addressees
    seats = list_seats(context, meeting)
    reminders: dict[Addressee, Screen] = {}
    for answer in sorted(PROMISES.intersection(list_answers(meeting))):
        answered = reminder.append(ChatOnly(rsvp_options(meeting, answer)))
        ids = select_ids_by_rsvp(seats, answer)
        for addressee in list_addressees(Audience(ids)):
            if addressee in reminders:
                reminders[addressee] = reminder.append(ChatOnly(rsvp_options(meeting)))
            else:
                reminders[addressee] = answered

    guests = context.store.meetings.list_guests(meeting.id)
    answers = {guest.person_id: guest.rsvp for guest in guests if guest.rsvp is not Rsvp.NOT_COMING}
    invited_ids = copies.list_invited_ids(context, meeting, copies.list_guest_ids(context, meeting))
    for addressee in list_addressees(Audience(person_ids=list(answers))):
        if addressee.person_id not in invited_ids:  # their organisation answers for them
            reminders.setdefault(addressee, reminder)
        elif (given := answers[addressee.person_id]) in list_answers(meeting):
            reminders[addressee] = reminder.append(ChatOnly(guest_options(meeting, given)))
        else:  # an email asks too
            reminders[addressee] = replace(
                reminder, blocks=(*reminder.blocks, guest_options(meeting))
            )
    return reminders


def close_overrun(job: JobContext) -> None:
    """Close a meeting that nobody has finished within OVERRUN of its announced end."""
    meeting = find(job, int(job.key))
    if meeting and job.now >= meeting.ends_at + OVERRUN:
        meetings.close_meeting(job, meeting)
