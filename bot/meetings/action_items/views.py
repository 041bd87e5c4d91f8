"""Lists, cards, notices and tasks for action items."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, datetime, time, tzinfo

from bot.home.menu.views import menu_button
from bot.meetings import callbacks
from bot.meetings.action_items.rules import Duty, DutyState
from bot.ui.feature import Task
from bot.ui.pagination import numbered
from bot.ui.parsing.person_names import initials
from bot.ui.screen import Button, Screen, Text, screen

MOST = 16
END_OF_DAY = time(23, 59)


def who_of(duty: Duty) -> Text:
    """Name the assignee: «ЦКР», «Иванов И. И. (ЦКР)», an organiser or all participants.

    An organiser whose data was erased stays the assignee and is shown without a name.
    """
    if duty.person and not duty.who:
        return Text.of("as-is", text=initials(duty.person))
    if duty.person:
        return Text.of("duties-person", person=initials(duty.person), who=duty.who)
    if duty.person_id and not duty.who:
        return Text("duties-organiser")
    return Text.of("as-is", text=duty.who) if duty.who else Text("duties-everybody")


def duty_line(duty: Duty) -> Text:
    """Return the assignee, task and due date in one line."""
    return Text.of("minutes-duty", who=who_of(duty), text=duty.text, due=duty.due)


def duties(meeting_id: int, found: Sequence[Duty], *, may_keep: bool) -> Screen:
    back = [[Button(Text("meeting-minutes"), callbacks.OpenMinutes(meeting_id))]]
    if not found:
        give = (
            [[Button(Text("duties-give"), callbacks.EntrustItem(meeting_id, 0))]]
            if may_keep
            else []
        )
        return screen(Text("duties-none"), buttons=[*give, *back])
    said, rows = numbered(
        [*map(_listed, found)], [callbacks.OpenDuty(d.id) for d in found], first=1
    )
    give = (
        [[Button(Text("duties-give-more"), callbacks.EntrustItem(meeting_id, 0))]]
        if may_keep
        else []
    )
    return screen(Text("duties-of-meeting"), said, buttons=[*rows, *give, *back])


def _listed(duty: Duty) -> Text:
    return Text.of("duties-line", state=duty.state.value, what=duty_line(duty))


def card(duty: Duty, *, is_own: bool, may_keep: bool, may_plan: bool) -> Screen:
    """Build the card of an action item with the buttons that the viewer may use."""
    is_open = duty.state is DutyState.OPEN
    done = Button(Text("duties-done"), callbacks.ReportDone(duty.id))
    keep = [
        [Button(Text("duties-milestone"), callbacks.MakeMilestone(duty.id))]
        if may_plan and is_open
        else [],
        [Button(Text("duties-drop"), callbacks.Drop(duty.id))] if may_keep and is_open else [],
        [Button(Text("duties-reopen"), callbacks.Reopen(duty.id))]
        if may_keep and duty.state is DutyState.DONE
        else [],
    ]
    source = (
        [Button(Text("duties-button"), callbacks.OpenDuties(duty.meeting_id))]
        if duty.meeting_id
        else []
    )
    return screen(
        Text.of("duties-card", who=who_of(duty), text=duty.text, due=duty.due),
        Text(f"duties-state-{duty.state}"),
        buttons=[
            [done] if is_open and (is_own or may_keep) else [],
            *keep,
            source,
            [menu_button()],
        ],
    )


def how_to_give(asked: Screen, decided: Text) -> Screen:
    """Put the text of a resolution above the form's question, so that it can be copied."""
    now = Text.of("wording-now", text=decided)
    return replace(asked, paragraphs=(now, *asked.paragraphs))


def given(found: Sequence[Duty], *, is_told: bool) -> Screen:
    """Confirm new action items, saying whether assignees are notified now or later."""
    said, rows = numbered(
        [*map(duty_line, found)], [callbacks.OpenDuty(d.id) for d in found], first=1
    )
    key = "duties-given-told" if is_told else "duties-given"
    meeting_id = found[0].meeting_id
    back = [Button(Text("minutes-draft"), callbacks.OpenMinutes(meeting_id))] if meeting_id else []
    return screen(Text.of(key, count=len(found)), said, buttons=[*rows, back, [menu_button()]])


def entrusted(found: Sequence[Duty]) -> Screen:
    """Build one notice listing the new action items of a person or organisation."""
    said, rows = numbered(
        [*map(duty_line, found)], [callbacks.OpenDuty(d.id) for d in found], first=1
    )
    key = "duties-entrusted-you" if all(duty.person_id for duty in found) else "duties-entrusted"
    return screen(Text.of(key, count=len(found)), said, buttons=[*rows])


def reported(duty: Duty) -> Screen:
    """Build the notice to organisers that an action item was marked as done."""
    look = Button(Text("duties-open"), callbacks.OpenDuty(duty.id))
    return screen(Text.of("duties-reported", what=duty_line(duty)), buttons=[[look]])


def told_of(key: str, duty: Duty) -> Screen:
    """Build a notice to the assignee from the locale message `text_key`."""
    look = Button(Text("duties-open"), callbacks.OpenDuty(duty.id))
    return screen(Text.of(key, what=duty_line(duty)), buttons=[[look]])


def row(duty: Duty, zone: tzinfo) -> Task:
    """Return the entry for "My tasks", due at the end of the item's due date."""
    until = datetime.combine(duty.due, END_OF_DAY, zone)
    text = Text.of("desk-duty", text=duty.text)
    return Task(until, text, Button(Text("duties-open"), callbacks.OpenDuty(duty.id)))


def first_on_agenda(found: Sequence[Duty], today: date) -> list[Text]:
    """Return the paragraph shown above an agenda, with overdue items marked, if any."""
    if not found:
        return []
    lines = tuple(
        Text.of("duties-late", what=duty_line(d)) if d.due < today else duty_line(d)
        for d in found[:MOST]
    )
    more = [Text.of("duties-more", count=len(found) - MOST)] if len(found) > MOST else []
    return [Text.of("duties-on-agenda", lines=(*lines, *more))]
