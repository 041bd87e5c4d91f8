"""The meeting list and card, and the texts and buttons that other screens reuse."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from zoneinfo import ZoneInfo

from bot.home.menu.views import menu_button
from bot.meetings import callbacks
from bot.meetings.attendance.rules import Mode, Quorum
from bot.meetings.overview.rules import Item, Meeting, MeetingStatus, Plan, Seat
from bot.meetings.rsvp.rules import Answer, possible_answers, takes_replies
from bot.people.non_responders.views import said_by
from bot.people.powers_of_attorney.views import state_for
from bot.ui.pagination import Page, numbered
from bot.ui.screen import Button, Screen, Tappable, Text, TextFile, in_rows, pages, screen


@dataclass(frozen=True)
class Standing:
    """The RSVP and check-in state shown on a card, keyed by organisation id."""

    seats: tuple[Seat, ...] = ()
    """The viewer's organisations."""
    replies: Mapping[int, Answer] | None = None
    sources: Mapping[int, str] | None = None
    """How each RSVP that staff entered was received, e.g. by phone."""
    present: frozenset[int] = frozenset()
    lapsed: frozenset[int] = frozenset()
    """Organisations for which the viewer has no valid authority today."""


def meetings(found: Sequence[Meeting], place: Page, *, may_call: bool, zone: ZoneInfo) -> Screen:
    call = [[Button(Text("meetings-call"), callbacks.CallMeeting())]] if may_call else []
    if not found:
        return screen(Text("meetings-none"), buttons=[*call, [menu_button()]])
    lines = [_line(meeting, zone) for meeting in found]
    said, rows = numbered(lines, [callbacks.OpenMeeting(m.id) for m in found], first=place.first)
    turn = pages(place.number, is_more=place.is_more, to=callbacks.OpenMeetings)
    return screen(Text("meetings-list"), said, buttons=[*rows, turn, *call, [menu_button()]])


def _line(meeting: Meeting, zone: ZoneInfo) -> Text:
    key = f"meetings-line-{meeting.status if meeting.is_over else 'ahead'}"
    plan = meeting.plan
    return Text.of(key, at=plan.starts, day=plan.day(zone), title=meeting.title)


def subject(meeting: Meeting, zone: ZoneInfo) -> Text:
    """Return the meeting's date and title, as the topic of an inquiry."""
    return Text.of("meeting-subject", day=meeting.plan.day(zone), title=meeting.title)


def card(
    meeting: Meeting,
    standing: Standing,
    *,
    now: datetime,
    quorum: Quorum | None = None,
    others: Sequence[Text] = (),
    may_manage: bool = False,
) -> Screen:
    """Build the meeting card with the viewer's RSVP or check-in state and buttons."""
    counts = [quorum_line(quorum)] if quorum else []
    return screen(
        *card_of(meeting),
        *counts,
        *standing_of(meeting, standing),
        *([Text("meeting-authority-over")] if standing.lapsed else []),
        *others,
        buttons=[
            *_own_buttons(meeting, standing, now=now),
            *(manage_buttons(meeting) if may_manage else []),
            *more_of(meeting),
            [Button(Text("meetings-all"), callbacks.BackToMeetings(meeting.id)), menu_button()],
        ],
    )


def manage_buttons(meeting: Meeting) -> list[list[Button]]:
    """Return button rows to manage the meeting and, once it is over, to repeat it."""
    run = Button(Text("meeting-manage"), callbacks.Manage(meeting.id))
    again = [Button(Text("meeting-call-again"), callbacks.CallAgain(meeting.id))]
    return [[run], again] if meeting.is_over else [[run]]


def _own_buttons(meeting: Meeting, standing: Standing, *, now: datetime) -> list[Sequence[Button]]:
    lapsed, seats = standing.lapsed, standing.seats
    able = [seat for seat in seats if seat.organisation_id not in lapsed | standing.present]
    mending = [[state_for(s.organisation_id, s.name)] for s in seats if s.organisation_id in lapsed]
    return [*buttons_of(meeting, able, now=now), *mending]


def card_of(meeting: Meeting) -> tuple[Text, ...]:
    """Return two paragraphs: the title with time and venue, and the status."""
    head = Text.of("meeting-card", title=meeting.title, lines=plan_lines(meeting.plan))
    state = Text.of(
        f"meeting-state-{meeting.standing}",
        reply_by=meeting.plan.reply_by,
        reason=Tappable(meeting.reason),
        number=meeting.minutes or 0,
    )
    return head, state


def plan_lines(plan: Plan) -> tuple[Text, ...]:
    """Return lines for the start time and format, then the place and link if set."""
    place = (Text.of("meeting-place", place=Tappable(plan.place)),) if plan.place else ()
    link = (Text.of("meeting-link", link=Tappable(plan.link)),) if plan.link else ()
    held = Text.of("meeting-held", form=Text(f"meeting-form-{plan.form}"))
    return Text.of("meeting-when", at=plan.starts), held, *place, *link


def standing_of(meeting: Meeting, standing: Standing) -> tuple[Text, ...]:
    """Return a paragraph with each seat's RSVP or check-in state; none without seats."""
    lines = tuple(_own_line(meeting, standing, seat) for seat in standing.seats)
    return (Text.of("lines", lines=lines),) if lines else ()


def _own_line(meeting: Meeting, standing: Standing, seat: Seat) -> Text:
    if meeting.status in {MeetingStatus.REGISTRATION, MeetingStatus.CLOSED}:
        is_present = seat.organisation_id in standing.present
        key = "meeting-own-present" if is_present else "meeting-own-absent"
        return Text.of(key, name=seat.name)
    answer = (standing.replies or {}).get(seat.organisation_id)
    if answer is None:
        return Text.of("meeting-own-silent", name=seat.name)
    source = (standing.sources or {}).get(seat.organisation_id)
    if source is None:
        return Text.of("meeting-own-reply", name=seat.name, answer=Text(f"meeting-answer-{answer}"))
    said = said_by(Text(f"meeting-entered-{answer}"), source)
    return Text.of("meeting-own-entered", name=seat.name, answer=said)


def quorum_line(quorum: Quorum) -> Text:
    """Return a line saying how many have checked in and whether that is a quorum."""
    return Text.of(
        "meeting-quorum" if quorum.is_there else "meeting-no-quorum",
        registered=quorum.registered,
        eligible=quorum.eligible,
        percent=quorum.percent,
    )


def buttons_of(meeting: Meeting, seats: Sequence[Seat], *, now: datetime) -> list[Sequence[Button]]:
    """Return rows of RSVP or check-in buttons, whichever is open now, or no rows.

    With several seats, the buttons choose an organisation first.
    """
    may_reply, is_past = takes_replies(meeting, now), meeting.plan.is_past(now)
    may_register = meeting.status is MeetingStatus.REGISTRATION and not is_past
    if not seats or not (may_reply or may_register):
        return []
    if len(seats) > 1:
        return [
            [
                Button(
                    Text.of("meeting-for", name=s.name),
                    callbacks.OpenFor(meeting.id, s.organisation_id),
                )
            ]
            for s in seats
        ]
    own = seats[0].organisation_id
    return in_rows(_reply_buttons(meeting, own) if may_reply else _check_in(meeting, own))


def _reply_buttons(meeting: Meeting, organisation_id: int) -> list[Button]:
    return [
        Button(
            Text(f"meeting-answer-{answer}"), callbacks.Reply(meeting.id, organisation_id, answer)
        )
        for answer in possible_answers(meeting.plan)
    ]


def _check_in(meeting: Meeting, organisation_id: int) -> list[Button]:
    ways = {Mode.IN_PERSON: meeting.plan.place, Mode.ONLINE: meeting.plan.link}
    return [
        Button(
            Text(f"attendance-here-{mode}"), callbacks.CheckIn(meeting.id, organisation_id, mode)
        )
        for mode, way in ways.items()
        if way
    ]


def more_of(meeting: Meeting) -> list[Sequence[Button]]:
    """Return rows for agenda, materials, attendees, calendar or minutes, by status."""
    agenda = Button(Text("meeting-agenda"), callbacks.OpenAgenda(meeting.id))
    files = Button(Text("materials-take"), callbacks.TakeMaterials(meeting.id))
    if meeting.status is MeetingStatus.CLOSED:
        return [
            [agenda, Button(Text("meeting-minutes"), callbacks.OpenMinutes(meeting.id))],
            [files],
        ]
    calendar = Button(Text("meeting-calendar"), callbacks.TakeCalendar(meeting.id))
    if meeting.status is MeetingStatus.CANCELLED:
        return [[calendar]]
    return [
        [agenda, files],
        [Button(Text("meeting-who"), callbacks.OpenReplies(meeting.id)), calendar],
    ]


def agenda_lines(items: Sequence[Item]) -> Text:
    return Text.of("lines", lines=tuple(agenda_line(item) for item in items))


def agenda_line(item: Item) -> Text:
    """Return the number, title, speaker and duration, marked if added or retitled late."""
    speaker = Text.of("agenda-speaker", name=item.speaker) if item.speaker else ""
    minutes = Text.of("agenda-length", minutes=item.minutes) if item.minutes else ""
    reason = Text.of("agenda-added-reason", reason=item.reason) if item.reason else ""
    key = "agenda-reworded" if item.noticed else "agenda-added"
    added = Text.of(key, reason=reason, was=item.noticed) if item.is_added else ""
    topic = {"number": item.number, "title": Tappable(item.title)}
    return Text.of("agenda-line", **topic, speaker=speaker, minutes=minutes, added=added)


def calendar(meeting: Meeting, paper: TextFile) -> Screen:
    """Build the message that carries an iCalendar file."""
    said = "cancels" if meeting.status is MeetingStatus.CANCELLED else "file"
    return Screen((Text(f"meeting-calendar-{said}"),), file=paper)


def told(said: Text, meeting: Meeting) -> Screen:
    """Build a message of `text` with a button that opens the meeting card."""
    return screen(said, buttons=[[back_to(meeting)]])


def with_card(said: Text, meeting: Meeting, seats: Sequence[Seat], *, now: datetime) -> Screen:
    """Build a message of `text`, the time and venue, and the recipient's card buttons."""
    buttons = [*buttons_of(meeting, seats, now=now), *more_of(meeting)]
    return screen(said, *card_of(meeting)[:1], buttons=buttons)


def done(said: Text, shown: Screen) -> Screen:
    """Return a copy of a screen with `text` as its first paragraph."""
    return replace(shown, paragraphs=(said, *shown.paragraphs))


def back_to(meeting: Meeting) -> Button:
    return Button(Text("meeting-open"), callbacks.OpenMeeting(meeting.id))
