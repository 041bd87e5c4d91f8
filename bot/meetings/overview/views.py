"""The list of meetings, the card of one, its agenda; and the buttons they carry."""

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
    """What a card says of the person's organisations: what they replied, whether they came.

    `sources` say how a reply came that an organiser entered; `lapsed` have no authority in force.
    """

    seats: tuple[Seat, ...] = ()
    replies: Mapping[int, Answer] | None = None
    sources: Mapping[int, str] | None = None
    present: frozenset[int] = frozenset()
    lapsed: frozenset[int] = frozenset()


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
    """Name it to whoever reads what was written about it."""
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
    """Show a meeting to one person: what they replied, and what `others` know, as its files."""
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
    """Return what leads organisers on: one that is over may be called again."""
    run = Button(Text("meeting-manage"), callbacks.Manage(meeting.id))
    again = [Button(Text("meeting-call-again"), callbacks.CallAgain(meeting.id))]
    return [[run], again] if meeting.is_over else [[run]]


def _own_buttons(meeting: Meeting, standing: Standing, *, now: datetime) -> list[Sequence[Button]]:
    lapsed, seats = standing.lapsed, standing.seats
    able = [seat for seat in seats if seat.organisation_id not in lapsed | standing.present]
    mending = [[state_for(s.organisation_id, s.name)] for s in seats if s.organisation_id in lapsed]
    return [*buttons_of(meeting, able, now=now), *mending]


def card_of(meeting: Meeting) -> tuple[Text, ...]:
    """Return what everybody may know of a meeting: title, time, place, and how it stands."""
    head = Text.of("meeting-card", title=meeting.title, lines=plan_lines(meeting.plan))
    state = Text.of(
        f"meeting-state-{meeting.standing}",
        reply_by=meeting.plan.reply_by,
        reason=Tappable(meeting.reason),
        number=meeting.minutes or 0,
    )
    return head, state


def plan_lines(plan: Plan) -> tuple[Text, ...]:
    """Return when and where, a line each."""
    place = (Text.of("meeting-place", place=Tappable(plan.place)),) if plan.place else ()
    link = (Text.of("meeting-link", link=Tappable(plan.link)),) if plan.link else ()
    held = Text.of("meeting-held", form=Text(f"meeting-form-{plan.form}"))
    return Text.of("meeting-when", at=plan.starts), held, *place, *link


def standing_of(meeting: Meeting, standing: Standing) -> tuple[Text, ...]:
    """Return what the person's organisations replied, and whether they have registered."""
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
    """Say how many have registered, and whether that is a quorum."""
    return Text.of(
        "meeting-quorum" if quorum.is_there else "meeting-no-quorum",
        registered=quorum.registered,
        eligible=quorum.eligible,
        percent=quorum.percent,
    )


def buttons_of(meeting: Meeting, seats: Sequence[Seat], *, now: datetime) -> list[Sequence[Button]]:
    """Return what an organisation may do now; anyone who acts for several first chooses one."""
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
    """Return the buttons that open the agenda, the files, who comes, the calendar, the minutes."""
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
    """Return one item: number, title, speaker, minutes, and whether it came after the notice."""
    speaker = Text.of("agenda-speaker", name=item.speaker) if item.speaker else ""
    minutes = Text.of("agenda-length", minutes=item.minutes) if item.minutes else ""
    reason = Text.of("agenda-added-reason", reason=item.reason) if item.reason else ""
    key = "agenda-reworded" if item.noticed else "agenda-added"
    added = Text.of(key, reason=reason, was=item.noticed) if item.is_added else ""
    topic = {"number": item.number, "title": Tappable(item.title)}
    return Text.of("agenda-line", **topic, speaker=speaker, minutes=minutes, added=added)


def calendar(meeting: Meeting, paper: TextFile) -> Screen:
    """Give the file for a calendar beside the card."""
    said = "cancels" if meeting.status is MeetingStatus.CANCELLED else "file"
    return Screen((Text(f"meeting-calendar-{said}"),), file=paper)


def told(said: Text, meeting: Meeting) -> Screen:
    """Tell a person something about a meeting, with the way to its card."""
    return screen(said, buttons=[[back_to(meeting)]])


def with_card(said: Text, meeting: Meeting, seats: Sequence[Seat], *, now: datetime) -> Screen:
    """Tell a person something, with the time and place of the meeting below."""
    buttons = [*buttons_of(meeting, seats, now=now), *more_of(meeting)]
    return screen(said, *card_of(meeting)[:1], buttons=buttons)


def done(said: Text, shown: Screen) -> Screen:
    """Say what was done, with how things stand now below."""
    return replace(shown, paragraphs=(said, *shown.paragraphs))


def back_to(meeting: Meeting) -> Button:
    return Button(Text("meeting-open"), callbacks.OpenMeeting(meeting.id))
