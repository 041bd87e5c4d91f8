"""The meeting list and card, and the texts and buttons that other screens reuse."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass
from datetime import datetime, tzinfo
from functools import partial

from bot.ballots.quorum_and_counting.majorities import ClusterRules
from bot.home.menu.views import menu_button
from bot.meetings import callbacks
from bot.meetings.attendance.rules import AttendanceMode, Quorum
from bot.meetings.overview.rules import (
    Meeting,
    MeetingPlan,
    MeetingStatus,
    Seat,
    is_before_start,
    is_check_in_open,
)
from bot.meetings.rsvp.rules import QuorumForecast, Rsvp, RsvpAnswer, possible_answers
from bot.people.non_responders.views import response_with_source_text
from bot.ui.screen import (
    Block,
    Button,
    Facts,
    Heading,
    Linkified,
    Progress,
    Row,
    Screen,
    ShortTime,
    Status,
    Table,
    Text,
    screen,
)


@dataclass(frozen=True)
class Participation:
    """The RSVP and check-in state shown on a card, keyed by organisation id."""

    seats: tuple[Seat, ...]
    """The viewer's organisations."""
    rsvps: Mapping[int, Rsvp]
    present_ids: set[int]
    unauthorised_ids: set[int]
    """Organisations for which the viewer has no valid authority today."""
    turnout: Progress | None
    """The quorum or its forecast; None for a cancelled meeting."""


def meeting_list_screen(
    meeting_ids: Sequence[int], load: Callable[[int], Meeting], *, can_schedule: bool, now: datetime
) -> Screen:
    def to_row(meeting_id: int) -> Row:
        meeting = load(meeting_id)
        is_announced = meeting.status is MeetingStatus.ANNOUNCED
        is_running = meeting.status is MeetingStatus.REGISTRATION
        text = Text(f"meetings-status-{meeting.status}")
        status = None if is_announced else Status(text, "active" if is_running else "neutral")
        details = [ShortTime(meeting.plan.starts, now), status, meeting.plan.place]
        return Row(meeting.title, details, callbacks.ShowMeeting(meeting.id))

    columns = ("label-meeting_title", "meeting-when", "meetings-status", "meeting-place")
    return screen(
        Heading(Text("meetings-list")),
        Table(meeting_ids, to_row, columns) if meeting_ids else Text("meetings-none"),
        buttons=[_schedule_button() if can_schedule else None, menu_button()],
        source=callbacks.ShowMeetings(),
    )


def _schedule_button() -> Button:
    return Button(Text("meetings-new"), callbacks.StartScheduleMeeting()).as_primary()


def no_next_meeting_screen(*, can_schedule: bool) -> Screen:
    return screen(
        Heading(Text("meeting-next")),
        Text("meeting-next-none"),
        None if can_schedule else Text("meeting-next-wait"),
        buttons=[_schedule_button() if can_schedule else None, menu_button()],
        source=callbacks.ShowNextMeeting(),
    )


def next_meeting_screen(meeting: Meeting, participation: Participation, *, now: datetime) -> Screen:
    """Summarise a meeting, with RSVP or check-in buttons if the viewer still has to use them."""
    has_replied = all(seat.organisation_id in participation.rsvps for seat in participation.seats)
    is_done = has_replied and meeting.status is MeetingStatus.ANNOUNCED
    options = [] if is_done else _participation_buttons(meeting, participation, now=now)
    return screen(
        *_summary_blocks(meeting, participation, now),
        buttons=[*options, meeting_card_button(meeting), menu_button()],
        source=callbacks.ShowNextMeeting(),
    )


def meeting_card_screen(
    meeting: Meeting, participation: Participation, *, has_materials: bool, now: datetime
) -> Screen:
    """Build the part of the meeting card that is the same for members and staff."""
    is_closed = meeting.status is MeetingStatus.CLOSED
    rsvps = Button(Text("meeting-who"), callbacks.ShowRsvps(meeting.id))
    materials = Button(Text("materials-get"), callbacks.ShowMaterials(meeting.id))
    return screen(
        *_summary_blocks(meeting, participation, now),
        buttons=[
            *_participation_buttons(meeting, participation, now=now),
            minutes_button(meeting.id).as_primary() if is_closed else None,
            agenda_button(meeting).as_section(),
            materials.as_section() if has_materials else None,
            None if meeting.is_over else rsvps.as_section(),
            None if is_closed else calendar_button(meeting),
            Button(Text("meetings-all"), callbacks.ShowMeetings()).as_back(),
        ],
        source=callbacks.ShowMeeting(meeting.id),
    )


def _summary_blocks(
    meeting: Meeting, participation: Participation, now: datetime
) -> list[Block | None]:
    plan, is_announced = meeting.plan, meeting.status is MeetingStatus.ANNOUNCED
    due_at = plan.rsvp_due_at(now)
    reply_by = ShortTime(due_at, now) if is_announced and due_at < plan.starts else None
    when = ShortTime(plan.starts, now)
    seats = () if meeting.status is MeetingStatus.CANCELLED else participation.seats
    return [
        Heading(meeting.title),
        status_text(meeting),
        Facts({"meeting-when": when, **_venue(plan), "label-meeting_reply_by": reply_by}),
        participation.turnout,
        *(_participation_line(meeting, participation, seat) for seat in seats),
        Text("meeting-authority-over") if participation.unauthorised_ids else None,
    ]


def _participation_buttons(
    meeting: Meeting, participation: Participation, *, now: datetime
) -> list[Button]:
    unauthorised_ids, seats = participation.unauthorised_ids, participation.seats
    excluded_ids = unauthorised_ids | participation.present_ids
    eligible_seats = [seat for seat in seats if seat.organisation_id not in excluded_ids]
    return rsvp_or_check_in_buttons(meeting, eligible_seats, now=now, rsvps=participation.rsvps)


def status_text(meeting: Meeting) -> Text | None:
    """Describe the stage of the meeting; None while it is only announced."""
    if meeting.status is MeetingStatus.ANNOUNCED:
        return None
    reason, number = Linkified(meeting.reason), meeting.minutes_number or 0
    return Text.of(f"meeting-state-{meeting.display_status}", reason=reason, number=number)


def plan_facts(plan: MeetingPlan) -> Facts:
    """Return the full date, the format and the venue, for a notice."""
    meeting_format = Text(f"meeting-form-{plan.format}")
    return Facts(
        {"meeting-when": plan.starts, "label-meeting_form": meeting_format, **_venue(plan)}
    )


def _venue(plan: MeetingPlan) -> dict[str, Linkified]:
    values = {"meeting-place": plan.place, "meeting-link": plan.link}
    return {label: Linkified(value) for label, value in values.items() if value}


def quorum_forecast_text(forecast: QuorumForecast) -> Progress:
    text = Text("meeting-forecast", asdict(forecast))
    return Progress(text, forecast.promised, forecast.eligible)


def _participation_line(meeting: Meeting, participation: Participation, seat: Seat) -> Text:
    if meeting.status in {MeetingStatus.REGISTRATION, MeetingStatus.CLOSED}:
        is_present = seat.organisation_id in participation.present_ids
        key = "meeting-own-present" if is_present else "meeting-own-absent"
        return Text.of(key, name=seat.name)
    rsvp = participation.rsvps.get(seat.organisation_id)
    if rsvp is None:
        return Text.of("meeting-own-pending", name=seat.name)
    if rsvp.source:
        return Text.of("meeting-own-entered", name=seat.name, answer=rsvp_answer_text(rsvp))
    return Text.of(
        "meeting-own-reply", name=seat.name, answer=Text(f"meeting-answer-{rsvp.answer}")
    )


def rsvp_answer_text(rsvp: Rsvp) -> Text:
    """Return an organisation's answer in the third person, with its source if staff entered it."""
    text = Text(f"meeting-entered-{rsvp.answer}")
    return response_with_source_text(text, rsvp.source) if rsvp.source else text


def quorum_line(quorum: Quorum) -> Progress:
    """Return a line saying how many have checked in and whether that is a quorum."""
    text = Text.of(
        "meeting-quorum" if quorum.is_reached else "meeting-no-quorum",
        registered=quorum.registered,
        eligible=quorum.eligible,
        percent=quorum.percent,
        rule=quorum.rule.value,
    )
    return Progress(text, quorum.registered, quorum.eligible)


def rsvp_or_check_in_buttons(
    meeting: Meeting,
    seats: Sequence[Seat],
    *,
    now: datetime,
    rsvps: Mapping[int, Rsvp] | None = None,
) -> list[Button]:
    """Return check-in buttons if it is open, else RSVP buttons until the start, else none.

    With several seats, the buttons choose an organisation first. The answer in `rsvps`, which is
    keyed by organisation id, is marked.
    """
    can_check_in = is_check_in_open(meeting, now)
    if can_check_in:
        seats = [seat for seat in seats if not (seat.votes and seat.is_contact)]
    if not seats or not (can_check_in or is_before_start(meeting, now)):
        return []
    if len(seats) > 1:
        return [seat_button(meeting, seat) for seat in seats]
    organisation_id = seats[0].organisation_id
    if can_check_in:
        return _check_in_buttons(meeting, organisation_id)
    rsvp = (rsvps or {}).get(organisation_id)
    return rsvp_buttons(meeting, organisation_id, RsvpAnswer, rsvp.answer if rsvp else None)


def seat_button(meeting: Meeting, seat: Seat) -> Button:
    show = callbacks.ShowMeetingForOrganisation(meeting.id, seat.organisation_id)
    return Button(Text.of("meeting-for", name=seat.name), show).as_option()


def rsvp_buttons(
    meeting: Meeting,
    organisation_id: int,
    answers: Iterable[RsvpAnswer],
    chosen: RsvpAnswer | None = None,
) -> list[Button]:
    """Return buttons for those of `answers` that the meeting offers."""
    record = partial(callbacks.RecordRsvp, meeting.id, organisation_id)
    return [
        Button(Text(f"meeting-answer-{each}"), record(each)).as_option(is_chosen=each == chosen)
        for each in answers
        if each in possible_answers(meeting.plan)
    ]


def _check_in_buttons(meeting: Meeting, organisation_id: int) -> list[Button]:
    modes = [AttendanceMode.IN_PERSON] if meeting.plan.place else []
    if meeting.plan.link:
        modes.append(AttendanceMode.ONLINE)
    check_in = partial(callbacks.CheckIn, meeting.id, organisation_id)
    return [Button(Text(f"attendance-here-{mode}"), check_in(mode)).as_option() for mode in modes]


def agenda_button(meeting: Meeting) -> Button:
    return Button(Text("meeting-agenda"), callbacks.ShowAgenda(meeting.id))


def calendar_button(meeting: Meeting) -> Button:
    """An email with this button gets the calendar event as an attachment."""
    return Button(Text("meeting-calendar"), callbacks.DownloadCalendarFile(meeting.id))


def notice_with_meeting_button(text: Text, meeting: Meeting) -> Screen:
    """Build a message of `text` with a button that opens the meeting card."""
    return screen(text, buttons=[meeting_card_button(meeting)])


def meeting_card_button(meeting: Meeting) -> Button:
    return Button(Text("meeting-open"), callbacks.ShowMeeting(meeting.id))


def manage_button(meeting: Meeting) -> Button:
    if meeting.status is not MeetingStatus.REGISTRATION:
        return meeting_card_button(meeting)
    return Button(Text("meeting-manage"), callbacks.ManageMeeting(meeting.id))


def back_to_manage_button(meeting: Meeting) -> Button:
    return Button(Text("form-back"), callbacks.ManageMeeting(meeting.id)).as_back()


def materials_button(meeting: Meeting) -> Button:
    """An email with this button gets the files as attachments."""
    return Button(Text("materials-get"), callbacks.DownloadMaterials(meeting.id))


def minutes_button(meeting_id: int) -> Button:
    return Button(Text("meeting-minutes"), callbacks.ShowMinutes(meeting_id))


def draft_minutes_button(meeting_id: int) -> Button:
    return Button(Text("minutes-draft"), callbacks.ShowMinutes(meeting_id))


def back_to_record_button(meeting: Meeting) -> Button:
    """Lead to the minutes of a closed meeting, or else to its current item."""
    if meeting.status is not MeetingStatus.CLOSED:
        return manage_button(meeting).as_back()
    button = minutes_button if meeting.minutes_number else draft_minutes_button
    return button(meeting.id).as_back()


def optional_list(key: str, lines: Iterable[Text]) -> list[Text]:
    """Return the paragraph `key` with `lines`, or no paragraph if there are none."""
    lines = tuple(lines)
    return [Text.of(key, lines=lines)] if lines else []


def short_notice_lines(
    rules: ClusterRules, plan: MeetingPlan, called_at: datetime, zone: tzinfo | None
) -> list[Text]:
    """Say that a meeting is called with less than the notice period; [] if it is not."""
    days = (plan.starts.astimezone(zone).date() - called_at.astimezone(zone).date()).days
    text = Text.of("meeting-short-notice", days=days, required=rules.notice_days)
    return [text] if days < rules.notice_days else []
