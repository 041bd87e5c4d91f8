"""Reminders of a meeting when their time comes; none in quiet hours."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from datetime import datetime

from bot.meetings.overview.rules import Meeting, MeetingStatus, Seat, by_person, is_ahead
from bot.meetings.reminders.rules import (
    TO_COME,
    Reminder,
    another_deadline,
    calls_to_open,
    holds_until,
    next_call_to_open,
    reminders,
    to_come,
)
from bot.meetings.reminders.views import reminder, replies_over, to_open
from bot.meetings.rsvp.rules import COMING, Answer, silent, takes_replies
from bot.meetings.scheduling.views import promise
from bot.quiet_hours import is_open, next_opening
from bot.ui.request import Due, Occasion
from bot.ui.screen import Screen


def remind_to_reply(due: Due) -> None:
    """Remind the organisations that are silent; nothing after the deadline for replies."""
    meeting = due.store.meetings.find(int(due.about))
    if meeting is not None and takes_replies(meeting, due.now):
        replies = due.store.replies.of_meeting(meeting.id)
        _remind(due, Reminder.TO_REPLY, meeting, lambda s: s.organisation_id not in replies)


def remind_to_come(which: Reminder, due: Due) -> None:
    """Remind those who come, unless the next reminder is due by now, or the meeting has begun."""
    meeting = due.store.meetings.find(int(due.about))
    if meeting is None or meeting.status is MeetingStatus.CANCELLED:
        return
    if _is_newest(due, which, meeting):
        replies = due.store.replies.of_meeting(meeting.id)
        _remind(due, which, meeting, lambda s: replies.get(s.organisation_id) in COMING)


def _is_newest(occasion: Occasion, which: Reminder, meeting: Meeting) -> bool:
    choices = occasion.store.preparation.list_reminder_choices(meeting.id)
    until = holds_until(which, meeting.plan, occasion.house.zone, choices)
    return until is not None and occasion.now < until


def set_reminders(occasion: Occasion, meeting: Meeting) -> None:
    """Set every reminder of a meeting as it is planned now."""
    drop_reminders(occasion, meeting, Reminder)
    choices = occasion.store.preparation.list_reminder_choices(meeting.id)
    wanted = reminders(meeting.plan, occasion.now, occasion.house.zone, choices)
    _schedule(occasion, meeting, wanted)


def set_chosen(occasion: Occasion, meeting: Meeting) -> None:
    """Set the reminders of those who come once more: an organiser has chosen others."""
    drop_reminders(occasion, meeting, TO_COME)
    choices = occasion.store.preparation.list_reminder_choices(meeting.id)
    _schedule(occasion, meeting, to_come(meeting.plan, occasion.house.zone, choices))


def _schedule(occasion: Occasion, meeting: Meeting, wanted: Mapping[Reminder, datetime]) -> None:
    for which, at in wanted.items():
        if at > occasion.now:
            occasion.store.due_work.schedule(which, str(meeting.id), at)


def drop_reminders(occasion: Occasion, meeting: Meeting, among: Iterable[Reminder]) -> None:
    for which in among:
        occasion.store.due_work.drop(which, str(meeting.id), occasion.now)


def tell_who_replied(due: Due) -> None:
    """Tell the organisers at the deadline who has replied and who has not."""
    meeting = due.store.meetings.find(int(due.about))
    if meeting is not None and is_ahead(meeting, due.now) and due.now > meeting.plan.reply_by:
        about = f"{meeting.id}:{meeting.edition}"
        due.tell_organisers(_who_replied(due, meeting), kind=Reminder.REPLIES_OVER, about=about)


def _who_replied(occasion: Occasion, meeting: Meeting) -> Screen:
    seats = occasion.store.meetings.list_seats()
    replies = occasion.store.replies.of_meeting(meeting.id)
    quiet = {seat.organisation_id for seat in silent(seats, replies)}
    contacts = occasion.store.silent.list_contacts(quiet)
    until = another_deadline(meeting.plan, occasion.now, occasion.house.zone)
    return replies_over(meeting, promise(seats, replies), contacts, until=until)


def say_who_replied(occasion: Occasion, _person_id: int, about: str) -> Screen | bool:
    """Say it as it is now; nothing once the deadline was moved or the meeting has begun."""
    meeting = _as_planned(occasion, about)
    if meeting is None or not is_ahead(meeting, occasion.now):
        return False
    return _who_replied(occasion, meeting)


def remind_to_open(due: Due) -> None:
    """Remind the organisers to open the registration, and set the next reminder.

    A late one says how things stand now; nothing more once the registration is open.
    """
    meeting = due.store.meetings.find(int(due.about))
    if meeting is None or meeting.status is not MeetingStatus.ANNOUNCED:
        return
    if passed := _calls_so_far(due, meeting):
        about = f"{meeting.id}:{meeting.edition}:{passed}"
        due.tell_office(_to_open(due, meeting), kind=Reminder.TO_OPEN, about=about)
    set_next_call(due, meeting)


def set_next_call(occasion: Occasion, meeting: Meeting) -> None:
    """Let the organisers be reminded once more to open the registration, if it is not too late."""
    following = next_call_to_open(meeting.plan, occasion.now, occasion.house.zone)
    if following is not None:
        occasion.store.due_work.schedule(Reminder.TO_OPEN, str(meeting.id), following)


def remind_still_to_open(occasion: Occasion, _person_id: int, about: str) -> Screen | bool:
    """Say how things stand now, unless a later reminder does."""
    meeting = _as_planned(occasion, about)
    if meeting is None or meeting.status is not MeetingStatus.ANNOUNCED:
        return False
    is_last = about.endswith(f":{_calls_so_far(occasion, meeting)}")
    return is_last and _to_open(occasion, meeting)


def _calls_so_far(occasion: Occasion, meeting: Meeting) -> int:
    return sum(at <= occasion.now for at in calls_to_open(meeting.plan, occasion.house.zone))


def _to_open(occasion: Occasion, meeting: Meeting) -> Screen:
    is_day = occasion.today >= meeting.plan.day(occasion.house.zone)
    return to_open(meeting, occasion.now, is_day=is_day)


def _remind(due: Due, which: Reminder, meeting: Meeting, concerns: Callable[[Seat], bool]) -> None:
    """Remind now; in quiet hours at their end, unless that is too late."""
    if is_open(due.now, due.house.zone):
        _remind_now(due, which, meeting, concerns)
        return
    event = meeting.plan.reply_by if which is Reminder.TO_REPLY else meeting.plan.starts
    opening = next_opening(due.now, due.house.zone)
    if opening < event:
        due.store.due_work.schedule(which, due.about, opening)


def _remind_now(
    due: Due, which: Reminder, meeting: Meeting, concerns: Callable[[Seat], bool]
) -> None:
    """Remind whoever acts for an organisation that this concerns, each person once."""
    members = [m for m in due.store.meetings.list_members() if concerns(m.seat)]
    about, replies = f"{meeting.id}:{meeting.edition}", due.store.replies.of_meeting(meeting.id)
    for person, seats in by_person(members).items():
        due.tell(
            person, reminder(which, meeting, seats, replies, now=due.now), kind=which, about=about
        )


def is_reply_awaited(occasion: Occasion, person_id: int, about: str) -> bool:
    meeting = _as_planned(occasion, about)
    if meeting is None or not takes_replies(meeting, occasion.now):
        return False
    return None in _answers(occasion, person_id, meeting)


def is_expected(which: Reminder, occasion: Occasion, person_id: int, about: str) -> bool:
    """Tell whether a person comes to a meeting that is still ahead as it was planned.

    And whether no later reminder has taken the place of this one.
    """
    meeting = _as_planned(occasion, about)
    if meeting is None or not is_ahead(meeting, occasion.now):
        return False
    is_coming = not COMING.isdisjoint(_answers(occasion, person_id, meeting))
    return is_coming and _is_newest(occasion, which, meeting)


def _as_planned(occasion: Occasion, about: str) -> Meeting | None:
    """Return the meeting of a reminder, unless it was changed since: its notice says more."""
    meeting_id, edition, *_ = about.split(":")
    meeting = occasion.store.meetings.get(int(meeting_id))
    return meeting if edition == str(meeting.edition) else None


def _answers(occasion: Occasion, person_id: int, meeting: Meeting) -> set[Answer | None]:
    """Return what the organisations of a person have replied; None stands for silence."""
    replies = occasion.store.replies.of_meeting(meeting.id)
    mine = occasion.store.organisations.list_of(person_id)
    return {replies.get(organisation.id) for organisation in mine if organisation.is_confirmed}
