"""The management and role screens, and notices of new, changed or cancelled meetings."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from itertools import accumulate

from bot.ballots.opening.views import (
    ballot_status_line,
    view_ballot_button,
)
from bot.ballots.overview.rules import Ballot
from bot.meetings import callbacks
from bot.meetings.agenda_and_materials.formatting import agenda_table
from bot.meetings.agenda_and_materials.rules import Material
from bot.meetings.agenda_and_materials.views import materials_list
from bot.meetings.attendance.views import (
    open_check_in_button,
    roll_button,
)
from bot.meetings.overview.rules import (
    AgendaItem,
    Meeting,
    MeetingPlan,
    MeetingStatus,
    Seat,
)
from bot.meetings.overview.views import (
    calendar_button,
    manage_button,
    materials_button,
    meeting_card_button,
    plan_facts,
    rsvp_or_check_in_buttons,
    short_notice_lines,
)
from bot.meetings.rsvp.rules import RsvpAnswer, invalidated_answers
from bot.meetings.scheduling_and_roles.rules import MeetingRole, MeetingRoleHolder, filter_by_role
from bot.people.non_responders.views import non_responders_button
from bot.ui.mailto import email_text_button
from bot.ui.pending_responses import ResponseKind
from bot.ui.screen import (
    Button,
    Facts,
    Heading,
    Linkified,
    Row,
    Screen,
    Table,
    Text,
    screen,
)

MAX_NOTICE_AGENDA_CHARS = 1_500


def add_staff_actions(
    card: Screen, meeting: Meeting, ballots: Sequence[Ballot], *, now: datetime
) -> Screen:
    """Add the ballots and actions for those who run a meeting. `now` must be in local time."""
    roles = Button(Text("staff-button"), callbacks.ShowMeetingRoles(meeting.id))
    if meeting.status is MeetingStatus.REGISTRATION:
        run, roll = manage_button(meeting).as_primary(), roll_button(meeting).as_section()
        return card.prepend_buttons(run, roll).append_buttons(roles)

    card = card.append(Table(ballots, _ballot_row))
    email_text = email_text_button(callbacks.DownloadNoticeText(meeting.id))
    if meeting.is_over:
        repeat = Button(Text("meeting-duplicate"), callbacks.StartRepeatMeeting(meeting.id))
        return card.append_buttons(repeat, email_text)

    steps = [non_responders_button(ResponseKind.MEETING, meeting.id)]
    if meeting.plan.starts.astimezone(now.tzinfo).date() <= now.date():
        steps.insert(0, open_check_in_button(meeting, now))
    change = Button(Text("meeting-change"), callbacks.StartChangeMeeting(meeting.id))
    cancel = Button(Text("meeting-cancel"), callbacks.StartCancelMeeting(meeting.id))
    return card.append_buttons(
        steps[0].as_primary(), *steps[1:], change, roles, email_text, cancel.as_destructive()
    )


def _ballot_row(ballot: Ballot) -> Row:
    return Row(ballot_status_line(ballot, present=0), buttons=[view_ballot_button(ballot)])


def staff_receipt(text: Text, meeting: Meeting) -> Screen:
    email_text = email_text_button(callbacks.DownloadNoticeText(meeting.id))
    return screen(text, buttons=[meeting_card_button(meeting).as_primary(), email_text])


def meeting_notice(
    meeting: Meeting,
    agenda: Sequence[AgendaItem],
    materials: Sequence[Material],
    *,
    now: datetime,
) -> Screen:
    """Build the invitation to a meeting, with agenda and file names.

    `now` must be in the cluster's time zone.
    """
    day = meeting.plan.starts.astimezone(now.tzinfo).date()
    running_lengths = accumulate(len(item.title) + len(item.speaker or "") for item in agenda)
    shown_count = sum(length <= MAX_NOTICE_AGENDA_CHARS for length in running_lengths)
    omitted_count = len(agenda) - shown_count
    return screen(
        Heading(Text.of("meeting-notice-head", day=day, title=meeting.title)),
        plan_facts(meeting.plan),
        *short_notice_lines(meeting.rules, meeting.plan, meeting.called_at, now.tzinfo),
        agenda_table(agenda[:shown_count], caption=Text("meeting-agenda")),
        Text.of("sheet-more", count=omitted_count) if omitted_count else None,
        materials_list(materials),
        buttons=[materials_button(meeting) if materials else None, *_notice_buttons(meeting)],
    )


def with_rsvp_request(
    notice: Screen, meeting: Meeting, seats: Sequence[Seat], *, now: datetime
) -> Screen:
    """Ask the recipient of an invitation to reply for their organisations, if they have any."""
    if not seats:
        return notice
    options = rsvp_or_check_in_buttons(meeting, seats, now=now)
    return notice.append(rsvp_request_text(meeting.plan, now)).prepend_buttons(*options)


def _notice_buttons(meeting: Meeting) -> list[Button]:
    return [calendar_button(meeting), meeting_card_button(meeting)]


def rsvp_request_text(plan: MeetingPlan, now: datetime) -> Text:
    """Ask for an RSVP, naming the reply-by date if there is one ahead."""
    due_at = plan.rsvp_due_at(now)
    return Text.of(
        "meeting-notice-until" if due_at < plan.starts else "meeting-notice", until=due_at
    )


def meeting_changed_notice(
    meeting: Meeting,
    old_plan: MeetingPlan,
    seats: Sequence[Seat],
    *,
    rsvps: Mapping[int, RsvpAnswer],
    now: datetime,
) -> Screen:
    """Say what changed and whether to RSVP again. `rsvps` are those given before the change."""
    answers = {rsvps.get(seat.organisation_id) for seat in seats}
    invalidated = invalidated_answers(old_plan, meeting.plan)
    validity = Text("meeting-asked-again" if answers & invalidated else "meeting-reply-stands")
    needs_rsvp = bool(answers & {None, *invalidated})
    return screen(
        Heading(Text.of("meeting-changed", title=meeting.title)),
        _plan_changes(old_plan, meeting.plan),
        *short_notice_lines(meeting.rules, meeting.plan, meeting.called_at, now.tzinfo),
        validity if answers - {None} else None,
        rsvp_request_text(meeting.plan, now) if needs_rsvp else None,
        buttons=[*rsvp_or_check_in_buttons(meeting, seats, now=now), *_notice_buttons(meeting)],
    )


def _plan_changes(old: MeetingPlan, new: MeetingPlan) -> Facts:
    pairs = {
        "meeting-when": (old.starts, new.starts),
        "meeting-place": (old.place, new.place),
        "meeting-link": tuple(link and Linkified(link) for link in (old.link, new.link)),
        "label-meeting_reply_by": (old.reply_by, new.reply_by),
    }
    blank = Text("meeting-difference-none")
    return Facts(
        {
            label: Text.of("meeting-difference", before=before or blank, after=after or blank)
            for label, (before, after) in pairs.items()
            if before != after
        }
    )


def meeting_cancelled_notice(meeting: Meeting) -> Screen:
    heading = Heading(Text.of("meeting-cancelled", title=meeting.title))
    reason = Linkified(meeting.reason)
    facts = Facts({"meeting-was-planned": meeting.plan.starts, "meeting-reason": reason})
    return screen(heading, facts, buttons=_notice_buttons(meeting))


def meeting_roles_facts(holders: Sequence[MeetingRoleHolder]) -> Facts:
    def names(role: MeetingRole) -> str:
        return ", ".join(holder.name for holder in filter_by_role(holders, role) if holder.name)

    return Facts({f"staff-{role}": names(role) or None for role in MeetingRole})


def meeting_roles_screen(meeting: Meeting, holders: Sequence[MeetingRoleHolder]) -> Screen:
    """Build the list of role holders, with buttons to assign and revoke roles."""

    def to_row(holder: MeetingRoleHolder) -> Row:
        callback = callbacks.RevokeMeetingRole(meeting.id, holder.person_id, holder.role)
        revoke = Button(Text.of("staff-take", name=holder.name), callback).as_destructive()
        return Row(role_line(holder.name, holder.role), buttons=[revoke])

    assign_buttons = [
        Button(Text(f"staff-name-{role}"), callbacks.StartAssignMeetingRole(meeting.id, role))
        for role in MeetingRole
    ]
    return screen(
        Heading(Text.of("staff-of", title=meeting.title)),
        Table(holders, to_row) if holders else Text("staff-none"),
        buttons=[*assign_buttons, meeting_card_button(meeting).as_back()],
        source=callbacks.ShowMeetingRoles(meeting.id),
    )


def role_line(name: str | None, role: str) -> Text:
    return Text.of("staff-line", name=name, role=Text(f"role-{role}"))


def role_assigned_notice(
    meeting: Meeting, role: MeetingRole, agenda: Sequence[AgendaItem]
) -> Screen:
    """Build the notice for a new role holder, with the meeting's time, venue and agenda."""
    return screen(
        Heading(Text.of(f"staff-you-{role}", title=meeting.title)),
        plan_facts(meeting.plan),
        agenda_table(agenda),
        Text(f"staff-you-{role}-hint"),
        buttons=[materials_button(meeting), *_notice_buttons(meeting)],
    )
