"""Check-in screens and notices: the roll, bulk check-in and the check-in code."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime, timedelta
from functools import partial

from bot.home.menu.views import menu_button
from bot.meetings import callbacks
from bot.meetings.attendance.rules import Arrival, RollLine, expected, in_order, quorum
from bot.meetings.overview.rules import Meeting, MeetingStatus, Seat
from bot.meetings.overview.views import back_to, buttons_of, quorum_line, with_card
from bot.people.organisations.rules import Representative
from bot.reports.checkin_poster import Entrance, picture, sheet
from bot.ui.feature import TODAY, USUAL_PLACE, Task
from bot.ui.screen import PAGE_SIZE, Button, LazyFile, Screen, Text, pages, screen


def open_button(meeting: Meeting, now: datetime) -> Button:
    """Return the button that opens check-in, labelled for late entry on a past meeting."""
    label = "attendance-enter" if meeting.plan.is_past(now) else "attendance-open"
    return Button(Text(label), callbacks.OpenRegistration(meeting.id))


def roll_button(meeting: Meeting) -> Button:
    return Button(Text("attendance-roll-button"), callbacks.OpenRoll(meeting.id, 0))


def close_button(meeting: Meeting) -> Button:
    return Button(Text("meeting-close"), callbacks.AskToCloseMeeting(meeting.id))


def sure_to_open(meeting: Meeting, who: Text, *, now: datetime) -> Screen:
    """Ask whether to open check-in already, showing the time left and who is notified."""
    hours, minutes = divmod((meeting.plan.starts - now) // timedelta(minutes=1), 60)
    said = Text.of("attendance-early", hours=hours, minutes=minutes, who=who)
    yes = Button(Text("attendance-early-yes"), callbacks.OpenEarly(meeting.id))
    return screen(said, buttons=[[yes], [Button(Text("form-back"), callbacks.Manage(meeting.id))]])


def opened(meeting: Meeting, seats: Sequence[Seat], *, now: datetime) -> Screen:
    """Build the notice that check-in is open, with buttons for the recipient's seats."""
    said = Text.of("attendance-opened", form=meeting.plan.form)
    return with_card(said, meeting, seats, now=now)


def roll(
    meeting: Meeting,
    lines: Sequence[RollLine],
    promised: frozenset[int],
    *,
    page: int,
    is_unused: bool = False,
) -> Screen:
    """Build a live page of the roll, with the quorum and a check-in toggle per seat.

    Those who promised to attend come first. For a closed meeting only the final quorum is shown.
    """
    if meeting.status is MeetingStatus.CLOSED:
        return _final(meeting, lines)
    awaited = {seat.organisation_id for seat in expected(lines, promised)}
    shown = in_order(lines, promised)[page * PAGE_SIZE : (page + 1) * PAGE_SIZE]
    is_more = len(lines) > (page + 1) * PAGE_SIZE
    turn = pages(page, is_more=is_more, to=lambda at: callbacks.OpenRoll(meeting.id, at))
    again = Button(Text("attendance-refresh"), callbacks.OpenRoll(meeting.id, page))
    undo = Button(Text("attendance-take-back"), callbacks.TakeOpeningBack(meeting.id))
    key = "attendance-roll-late" if meeting.is_entered_late else "attendance-roll"
    return screen(
        Text.of(key, title=meeting.title),
        quorum_line(quorum(lines)),
        *([Text.of("expected-left", count=len(awaited))] if awaited else []),
        *_who_is_there(shown),
        buttons=[
            expected_button(meeting, len(awaited)),
            *([_tick(meeting, line, page, awaited)] for line in shown),
            turn,
            [again, close_button(meeting)],
            [undo] if is_unused else [],
            [Button(Text("meeting-manage"), callbacks.Manage(meeting.id))],
        ],
        live=callbacks.OpenRoll(meeting.id, page),
    )


def _who_is_there(shown: Sequence[RollLine]) -> tuple[Text, ...]:
    came = tuple(
        Text.of(
            "attendance-came",
            name=line.seat.name,
            person=line.presence.person,
            mode=line.presence.mode,
        )
        for line in shown
        if line.presence and line.presence.person
    )
    return (Text.of("attendance-who-is-there", lines=came),) if came else ()


def who_came(callback: callbacks.Tick, able: Sequence[Representative]) -> Screen:
    """Ask which of an organisation's representatives has come."""
    where = (callback.meeting_id, callback.page, callback.organisation_id)
    rows = [
        [Button(Text.of("as-is", text=each.name), callbacks.TickByName(*where, each.person_id))]
        for each in able
    ]
    back = Button(Text("form-back"), callbacks.OpenRoll(callback.meeting_id, callback.page))
    return screen(Text("attendance-who-came"), buttons=[*rows, [back]])


def _final(meeting: Meeting, lines: Sequence[RollLine]) -> Screen:
    head = Text.of("attendance-over", title=meeting.title)
    minutes = Button(Text("meeting-minutes"), callbacks.OpenMinutes(meeting.id))
    buttons = [[minutes], [back_to(meeting)]]
    return screen(head, quorum_line(quorum(lines)), buttons=buttons)


def to_run(meeting: Meeting, now: datetime) -> Task | None:
    """Return the task to open check-in or close a past meeting; None while it runs."""
    is_past = meeting.plan.is_past(now)
    if meeting.status is MeetingStatus.ANNOUNCED:
        key = "desk-meeting-enter" if is_past else "desk-meeting-start"
    elif is_past:
        key = "desk-meeting-close"
    else:
        return None
    is_ahead = meeting.status is MeetingStatus.ANNOUNCED
    manage = Button(Text("meeting-manage"), callbacks.Manage(meeting.id))
    run = open_button(meeting, now) if is_ahead else manage
    said = Text.of(key, title=meeting.title, at=meeting.plan.starts)
    return Task(None, said, run, place=USUAL_PLACE if is_past else TODAY)


def _tick(meeting: Meeting, line: RollLine, page: int, awaited: Collection[int]) -> Button:
    where = (meeting.id, page, line.seat.organisation_id)
    if line.presence is None:
        is_awaited = line.seat.organisation_id in awaited and not meeting.is_entered_late
        key = "expected-tick" if is_awaited else "attendance-tick"
        return Button(Text.of(key, name=line.seat.name), callbacks.Tick(*where))
    label = Text.of(f"attendance-is-{line.presence.mode}", name=line.seat.name)
    return Button(label, callbacks.Untick(*where))


def registered(meeting: Meeting, line: RollLine) -> Text:
    """Return the confirmation of an organisation's check-in, with its time."""
    at = line.presence.at if line.presence else ""
    return Text.of("attendance-registered", name=line.seat.name, title=meeting.title, at=at)


def expected_button(meeting: Meeting, many: int) -> list[Button]:
    """Return a row with the button to check in all expected; empty for fewer than two."""
    label = Text.of("expected-all", count=many)
    return [Button(label, callbacks.AskToTickExpected(meeting.id))] if many > 1 else []


def sure(meeting: Meeting, arrivals: Sequence[Arrival], back: Button) -> Screen:
    """Ask to confirm, listing who will be checked in and who lacks authority."""
    able = [each for each in arrivals if each.acting]
    lines = tuple(_line(each) for each in able)
    unable = tuple(Text.of("as-is", text=each.seat.name) for each in arrivals if not each.acting)
    yes = Button(Text.of("expected-yes", count=len(able)), callbacks.TickExpected(meeting.id))
    return screen(
        Text.of("expected-sure", count=len(able), lines=lines),
        *([Text.of("expected-without-authority", lines=unable)] if unable else []),
        buttons=[[yes] if able else [], [back]],
    )


def _line(arrival: Arrival) -> Text:
    person = arrival.acting.name if arrival.acting else ""
    return Text.of(f"expected-{arrival.mode}", name=arrival.seat.name, person=person)


def code_button(meeting: Meeting) -> Button:
    return Button(Text("hall-code-button"), callbacks.ShowCode(meeting.id))


def on_the_wall(meeting: Meeting, entrance: Entrance) -> Screen:
    """Build a message with the check-in code and a PNG of it for a projector."""
    said = Text.of("hall-code", code=" ".join(entrance.code), title=meeting.title)
    print_ = Button(Text("hall-code-print"), callbacks.PrintCode(meeting.id))
    shown = screen(
        said, buttons=[[print_], [Button(Text("meeting-manage"), callbacks.Manage(meeting.id))]]
    )
    return Screen(
        shown.paragraphs,
        shown.buttons,
        file=LazyFile(f"{entrance.code}.png", partial(picture, entrance)),
    )


def on_the_door(entrance: Entrance, title: str, steps: Sequence[str], *, language: str) -> Screen:
    """Build a message that carries the printable HTML poster with the check-in code."""
    draw = partial(sheet, entrance, title, steps, language=language)
    return Screen((Text("hall-code-sheet"),), file=LazyFile(f"{entrance.code}.html", draw))


def wrong(
    meetings: Sequence[Meeting], seats: Sequence[Seat], *, now: datetime, is_last: bool
) -> Screen:
    """Say that the check-in code is wrong and, if `must_wait`, that retries are delayed.

    Offers the check-in buttons instead if exactly one meeting is in progress.
    """
    rows = buttons_of(meetings[0], seats, now=now) if len(meetings) == 1 else []
    said = [
        Text("hall-code-wrong"),
        *([Text("hall-code-or-button")] if rows else []),
        *([Text("hall-code-wrong-last")] if is_last else []),
    ]
    return screen(*said, buttons=[*rows, [menu_button()]])


def for_nobody() -> Screen:
    """Explain how to check in to someone who represents no confirmed organisation."""
    return screen(Text("hall-code-for-nobody"), buttons=[[menu_button()]])
