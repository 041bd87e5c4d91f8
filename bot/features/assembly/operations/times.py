"""Records when a meeting in a hall really began and ended, for its minutes.

A meeting begins with its first business: a note, a move to an agenda item, or a ballot. A check-in
is no business, because people come up to an hour early. It ends when somebody finishes it or
issues its minutes, unless they do so long afterwards. A time that was not observed stays unknown,
and the plan never stands in for it. The secretary can correct both times when she issues minutes.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta

from bot.features.assembly.models import Meeting, MeetingStage
from bot.features.assembly.operations.roll import fix_roll
from bot.framework.request import Context

MAX_DELAY_OF_ISSUE = timedelta(minutes=30)
"""Minutes that are issued this soon after the last business are issued in the hall."""


def _is_in_session(meeting: Meeting, now: datetime) -> bool:
    if meeting.is_remote or meeting.stage(now) is not MeetingStage.RUNNING:
        return False
    return now <= meeting.session_ends_at


def record_business(context: Context, meeting_id: int) -> None:
    """Note that a meeting is at work now. The first such moment is its beginning."""
    meeting = context.store.meetings.get(meeting_id)
    if meeting.roll_version is None:
        fix_roll(context, meeting_id)
    context.store.seats.count_business(meeting_id)
    if _is_in_session(meeting, context.now):
        began_at = meeting.began_at or context.now
        meeting = replace(meeting, began_at=began_at, last_business_at=context.now)
        context.store.meetings.save_real_times(meeting)


def record_finish(context: Context, meeting: Meeting) -> Meeting:
    """Note that somebody is finishing the meeting now, and return it as saved."""
    if not _is_in_session(meeting, context.now):
        return meeting
    meeting = replace(meeting, ended_at=context.now)
    context.store.meetings.save_real_times(meeting)
    return meeting


def as_issued(
    meeting: Meeting, now: datetime, *, began_at: datetime | None, ended_at: datetime | None
) -> Meeting:
    """Return the meeting with the times that minutes would state if they were issued now.

    Args:
        began_at: The secretary's correction; None to keep what was recorded.
        ended_at: The same for the end.
    """
    recorded_end = meeting.ended_at
    last_business_at = meeting.last_business_at
    is_just_over = last_business_at and now - last_business_at <= MAX_DELAY_OF_ISSUE
    if is_just_over and _is_in_session(meeting, now):
        recorded_end = now
    if began_at and recorded_end:
        is_of_other_day = abs(began_at - meeting.held_at) > timedelta(hours=12)
        if recorded_end < began_at or is_of_other_day:
            recorded_end = None
    return replace(
        meeting, began_at=began_at or meeting.began_at, ended_at=ended_at or recorded_end
    )


def follow_edit(context: Context, meeting: Meeting, old: Meeting | None, *, has_end: bool) -> None:
    """Keep the real times in step with the times that staff have typed into the meeting's form.

    What is typed about a meeting that is over is what happened. Before that it is a plan, and a
    move only makes the recorded times void. A corrected day keeps the hour of the end.

    Args:
        old: The meeting before the edit; None if it is new.
        has_end: Whether the end was typed, and not worked out from the agenda.
    """
    is_new_start = old is None or old.starts_at != meeting.starts_at
    is_new_end = old is None or old.ends_at != meeting.ends_at
    if not (is_new_start or is_new_end):
        return
    began_at = meeting.began_at
    ended_at = meeting.ended_at
    zone = context.app.zone
    old_day = (old or meeting).starts_at.astimezone(zone).date()
    moved_by = meeting.starts_at.astimezone(zone).date() - old_day
    if ended_at:
        ended_at = ended_at.astimezone(zone) + moved_by
    if moved_by:
        began_at = None
    if meeting.stage(context.now) is MeetingStage.BEFORE:
        began_at = None
        ended_at = None

    is_recorded = meeting.called_at is None
    if is_recorded or meeting.stage(context.now) is MeetingStage.AFTER:
        # An end that only moved along with the start is still the planned one.
        has_moved_along = old and old.ends_at - old.starts_at == meeting.ends_at - meeting.starts_at
        if is_new_start and meeting.starts_at <= context.now:
            began_at = meeting.starts_at
        if has_end and meeting.ends_at <= context.now and (is_recorded or not has_moved_along):
            ended_at = meeting.ends_at
    if began_at and ended_at and not began_at <= ended_at <= context.now:
        ended_at = None
    context.store.meetings.save_real_times(replace(meeting, began_at=began_at, ended_at=ended_at))


def calendar_version(context: Context, meeting: Meeting, edit_count: int, at: datetime) -> int:
    """Return the version that the calendar file had at this time, after so many edits.

    A calendar ignores a version that it already has. So every edit and the removal raise it, and so
    does an organisation that leaves or comes back.
    """
    if meeting.called_at is None:
        return edit_count
    return edit_count + context.store.activity.count_leavings_and_returns(meeting.called_at, at)
