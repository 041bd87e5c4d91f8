"""Roadmap list screens, the export table and the briefing."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime

from bot.home.menu.views import menu_button
from bot.people.non_responders.views import silent_button
from bot.people.organisations.rules import Organisation
from bot.reports import models
from bot.reports.briefing import summary
from bot.reports.models import Assignment, Decided, Say, Summary
from bot.reports.spreadsheet_writer import Cell, Table
from bot.roadmap import callbacks
from bot.roadmap.milestones.rules import Milestone, MilestoneStatus, Phase
from bot.roadmap.milestones.views import (
    line_of,
    open_button,
    phase_of,
    roadmap_button,
    standing_of,
    titled,
)
from bot.roadmap.overview import rules
from bot.ui.callbacks import Callback
from bot.ui.pending_responses import Matter
from bot.ui.screen import PAGE_SIZE, Button, LazyFile, Screen, Text, in_rows, pages, screen

MOST_IN_NEXT = 8

MOST = 4


def coming(milestones: Sequence[Milestone], *, today: date, may_plan: bool) -> Screen:
    """Show the goal, the overdue count, and what is due today, soon or else next.

    `may_plan` adds the buttons for creating milestones.
    """
    if not milestones:
        return screen(
            Text("roadmap-empty"), buttons=[*_plan([], may_plan=may_plan), [menu_button()]]
        )
    late = rules.overdue(milestones, today)
    now, soon = rules.due_on(milestones, today), rules.coming(milestones, today)[:MOST_IN_NEXT]
    later = rules.farther(milestones, today)[:1] if not now and not soon else []
    sections = [
        *([Text.of("roadmap-overdue-count", count=len(late))] if late else []),
        *_section("roadmap-today", now, today=today),
        *_section("roadmap-soon", soon, today=today),
        *_section("roadmap-later", later, today=today),
    ]
    buttons = [*_openers([*now, *soon, *later]), *_tabs(len(late))]
    return screen(
        Text("roadmap"),
        *_goal(milestones, today),
        *(sections or [Text("roadmap-all-done")]),
        buttons=[*buttons, *_plan(milestones, may_plan=may_plan), [menu_button()]],
    )


def _section(key: str, milestones: Sequence[Milestone], *, today: date) -> list[Text]:
    lines = tuple(line_of(m, today=today) for m in milestones)
    return [Text.of(key, days=rules.SOON, lines=lines)] if lines else []


def _goal(milestones: Sequence[Milestone], today: date) -> list[Text]:
    last = rules.formalisation(milestones)
    if last is None:
        return []
    if last.status is MilestoneStatus.DONE:
        return [Text.of("roadmap-goal-reached", day=last.done_on)]
    days = (last.due - today).days
    key = "roadmap-goal" if days >= 0 else "roadmap-goal-late"
    return [Text.of(key, days=abs(days), day=last.due)]


def _openers(milestones: Sequence[Milestone]) -> list[Sequence[Button]]:
    return in_rows([open_button(m) for m in milestones], width=3)


def _tabs(late: int) -> list[list[Button]]:
    return [
        [
            Button(
                Text.of("roadmap-tab-overdue", count=late),
                callbacks.OpenRoadmap(callbacks.View.OVERDUE, 0),
            ),
            Button(Text("roadmap-tab-phases"), callbacks.OpenPhases()),
        ],
        [Button(Text("roadmap-tab-mine"), callbacks.OpenRoadmap(callbacks.View.MINE, 0))],
    ]


def _plan(milestones: Sequence[Milestone], *, may_plan: bool) -> list[list[Button]]:
    if not may_plan:
        return []
    has_template = any(m.code for m in milestones)
    template = [] if has_template else [Button(Text("roadmap-template"), callbacks.TakeTemplate())]
    return [[Button(Text("roadmap-new"), callbacks.NewMilestone(0)), *template]]


def part_of(view: callbacks.View, found: Sequence[Milestone], *, today: date, page: int) -> Screen:
    """Show one page of the milestones that the caller has selected for `view`."""
    return _listed(
        found,
        page=page,
        today=today,
        head=Text.of(f"roadmap-view-{view}", count=len(found)),
        turn=lambda to: callbacks.OpenRoadmap(view, to),
    )


def with_silent(shown: Screen) -> Screen:
    """Add the button with which staff remind overdue owners or enter their answers."""
    ask = silent_button(Matter.MILESTONE, 0, "milestones-silent-button")
    return replace(shown, buttons=(*shown.buttons[:-1], (ask,), *shown.buttons[-1:]))


def phase(one: Phase, found: Sequence[Milestone], *, today: date, page: int) -> Screen:
    """Show how many of a phase's milestones are done, and one page of them."""
    head = Text.of(
        "roadmap-phase", phase=Text(f"phase-{one}"), done=rules.done(found), total=len(found)
    )
    return _listed(
        found, page=page, today=today, head=head, turn=lambda to: callbacks.OpenPhase(to, one)
    )


def phases(milestones: Sequence[Milestone]) -> Screen:
    """List the phases that have milestones, each with how many are done."""
    groups = [(each, rules.of_phase(milestones, each)) for each in Phase]
    used = [(each, found) for each, found in groups if found]
    lines = tuple(
        Text.of(
            "roadmap-phase-line",
            phase=Text(f"phase-{each}"),
            done=rules.done(found),
            total=len(found),
        )
        for each, found in used
    )
    buttons = [[Button(Text(f"phase-{each}"), callbacks.OpenPhase(0, each))] for each, _ in used]
    return screen(Text.of("roadmap-phases", lines=lines), buttons=[*buttons, [roadmap_button()]])


def _listed(
    found: Sequence[Milestone],
    *,
    page: int,
    today: date,
    head: Text,
    turn: Callable[[int], Callback],
) -> Screen:
    shown = found[page * PAGE_SIZE : (page + 1) * PAGE_SIZE]
    lines = tuple(line_of(m, today=today) for m in shown)
    listed = [Text.of("lines", lines=lines)] if lines else []
    around = pages(page, is_more=len(found) > (page + 1) * PAGE_SIZE, to=turn)
    buttons = [*_openers(shown), around, [roadmap_button()]]
    return screen(head, *listed, buttons=buttons)


def table(
    found: Sequence[Milestone],
    owners: Mapping[int, Organisation],
    say: Callable[[Text], str],
    now: datetime,
) -> Table:
    """Build the roadmap export with statuses as of `now`; `owners` is keyed by id."""
    columns = ("number", "milestone", "due", "status", "owner", "phase", "done")
    head = tuple(say(Text(f"table-{column}")) for column in columns)
    rows = tuple(_row(each, owners[each.organisation_id], say, now.date()) for each in found)
    opens = tuple(callbacks.OpenMilestone(each.id) for each in found)
    late = frozenset(str(each.id) for each in rules.overdue(found, now.date()))
    return Table(say(Text("table-roadmap")), head, rows, now, opens=opens, late=late)


def _row(
    milestone: Milestone, owner: Organisation, say: Callable[[Text], str], today: date
) -> tuple[Cell, ...]:
    return (
        str(milestone.id),
        say(titled(milestone)),
        milestone.due,
        say(standing_of(milestone, today)),
        owner.particulars.short_name,
        say(phase_of(milestone)),
        milestone.done_on,
    )


def briefing(told: Summary, say: Say) -> Screen:
    """Show the briefing as text with a DOCX attached, which is rendered on sending."""
    name = f"{say('briefing-file')} {told.made_on:%d.%m.%Y}.docx"
    return Screen(
        (
            Text.of("briefing", day=told.made_on, lines=tuple(_facts(told))),
            *_part("briefing-decisions", [_decided(one) for one in told.decisions[:MOST]]),
            *_part("briefing-phases", [_phase(one) for one in told.phases]),
            *_part("briefing-overdue", [_task(one) for one in told.overdue[:MOST]]),
            *_part("briefing-assignments", [_task(one) for one in told.assignments[:MOST]]),
        ),
        ((Button(Text("briefing-again"), callbacks.TakeBriefing()), menu_button()),),
        file=LazyFile(name, lambda: summary(told, say)),
        permanent=True,
    )


def _facts(told: Summary) -> list[Text]:
    counted = [Text.of("briefing-count", what=what, count=n) for what, n in told.participants]
    ahead = [Text.of("briefing-meeting", meeting=told.meeting)] if told.meeting else []
    return [*counted, *ahead]


def _part(key: str, lines: list[Text]) -> tuple[Text, ...]:
    return (Text.of(key, lines=tuple(lines)),) if lines else ()


def _decided(one: Decided) -> Text:
    return Text.of("briefing-decision", source=one.source, text=one.text)


def _phase(one: models.Phase) -> Text:
    return Text.of("briefing-phase", name=one.name, done=one.done, planned=one.planned)


def _task(one: Assignment) -> Text:
    return Text.of("minutes-duty", who=one.who, text=one.text, due=one.due or "")
