"""Screens for choosing responsible organisations and previewing the roadmap template."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from functools import partial

from bot.people.models import Organisation
from bot.roadmap import callbacks
from bot.roadmap.milestones.views import owners_table, roadmap_button
from bot.roadmap.planning import rules
from bot.roadmap.planning.rules import TemplateRole
from bot.ui.callbacks import Callback
from bot.ui.screen import (
    Button,
    Facts,
    Heading,
    Row,
    Screen,
    Table,
    Text,
    date_with_weekday,
    screen,
)
from bot.work_calendar import WorkCalendar


def new_milestone_owner_screen(organisations: Sequence[Organisation]) -> Screen:
    """Ask which organisation is responsible for a new milestone."""
    return screen(
        Heading(Text("roadmap-choose-owner")),
        None if organisations else Text("roadmap-no-owner"),
        owners_table(organisations, callbacks.CreateMilestone),
        buttons=[roadmap_button()],
        source=callbacks.ChooseNewMilestoneOwner(),
    )


def template_owner_screen(
    callback: callbacks.ChooseTemplateOwner,
    role: TemplateRole,
    organisations: Sequence[Organisation],
) -> Screen:
    """Ask which organisation takes this role in the template."""
    assembly_date = rules.assembly_date_from_ordinal(callback.assembly_ordinal)
    return screen(
        Heading(Text("roadmap-pick")),
        Facts({"roadmap-anchor": date_with_weekday(assembly_date)}),
        Text(f"roadmap-pick-{role}" if organisations else "roadmap-no-owner"),
        owners_table(organisations, partial(_next_step_callback, callback, role)),
        buttons=[roadmap_button()],
        source=callback,
    )


def _next_step_callback(
    callback: callbacks.ChooseTemplateOwner, role: TemplateRole, organisation_id: int
) -> Callback:
    ordinal = callback.assembly_ordinal
    if role is TemplateRole.HOST:
        return callbacks.ChooseTemplateOwner(ordinal, organisation_id, 0)
    if role is TemplateRole.CENTRE:
        return callbacks.ChooseTemplateOwner(ordinal, callback.host_id, organisation_id)
    return callbacks.PreviewTemplate(ordinal, callback.host_id, callback.centre_id, organisation_id)


def template_preview_screen(
    callback: callbacks.PreviewTemplate,
    owners: Mapping[TemplateRole, Organisation],
    calendar: WorkCalendar,
    *,
    today: date,
) -> Screen:
    """Show the template's date range and milestones per owner, with a button to apply it."""
    assembly_date = rules.assembly_date_from_ordinal(callback.assembly_ordinal)
    due_dates = [
        rules.template_due_date(entry, assembly_date, calendar) for entry in rules.TEMPLATE
    ]
    past_count = sum(due < today for due in due_dates)
    first, last = date_with_weekday(due_dates[0]), date_with_weekday(due_dates[-1])
    span = Text.of("roadmap-proposal-span", count=len(due_dates), first=first, last=last)
    apply = callbacks.ApplyTemplate(
        callback.assembly_ordinal, callback.host_id, callback.centre_id, callback.authority_id
    )
    restart = Button(Text("roadmap-template-again"), callbacks.StartTemplate())
    return screen(
        Heading(Text("roadmap-proposal")),
        Facts({"roadmap-anchor": date_with_weekday(assembly_date), "roadmap-count": span}),
        Table(list(owners), lambda role: Row(_owner_line(role, owners[role]))),
        Text.of("roadmap-proposal-behind", count=past_count) if past_count else None,
        buttons=[Button(Text("roadmap-make"), apply).as_primary(), restart, roadmap_button()],
        source=callback,
    )


def _owner_line(role: TemplateRole, owner: Organisation) -> Text:
    count = sum(entry.role is role for entry in rules.TEMPLATE)
    return Text.of("roadmap-share", name=owner.details.short_name, count=count)


def milestones_assigned_notice(organisation: Organisation, count: int) -> Screen:
    """Build the notice that an organisation has been assigned `count` milestones."""
    text = Text.of("roadmap-assigned", name=organisation.details.short_name, count=count)
    return screen(
        Heading(text), Text("roadmap-assigned-hint"), buttons=[roadmap_button().as_primary()]
    )
