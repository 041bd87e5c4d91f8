"""Screens for choosing responsible organisations and previewing the roadmap template."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from functools import partial

from bot.people.directory.views import participant_picker_buttons
from bot.people.organisations.rules import Organisation
from bot.roadmap import callbacks
from bot.roadmap.milestones.views import roadmap_button
from bot.roadmap.planning import rules
from bot.roadmap.planning.rules import TemplateRole
from bot.ui.callbacks import Callback
from bot.ui.screen import Button, Screen, Text, date_with_weekday, screen


def new_milestone_owner_screen(organisations: Sequence[Organisation], *, page: int) -> Screen:
    """Ask which organisation is responsible for a new milestone."""
    rows = participant_picker_buttons(
        organisations,
        page=page,
        select_callback=callbacks.CreateMilestone,
        page_callback=callbacks.ChooseNewMilestoneOwner,
    )
    return _picker_screen(Text("roadmap-choose-owner"), rows, organisations)


def template_owner_screen(
    callback: callbacks.ChooseTemplateOwner,
    role: TemplateRole,
    organisations: Sequence[Organisation],
) -> Screen:
    """Ask which organisation takes this role in the template."""
    rows = participant_picker_buttons(
        organisations,
        page=callback.page,
        select_callback=partial(_next_step_callback, callback, role),
        page_callback=lambda number: callbacks.ChooseTemplateOwner(
            callback.assembly_ordinal, callback.host_id, callback.centre_id, number
        ),
    )
    assembly_date = rules.assembly_date_from_ordinal(callback.assembly_ordinal)
    heading = Text.of(f"roadmap-pick-{role}", anchor=date_with_weekday(assembly_date))
    return _picker_screen(heading, rows, organisations)


def _picker_screen(
    heading: Text, rows: Sequence[Sequence[Button]], organisations: Sequence[Organisation]
) -> Screen:
    if not organisations:
        return screen(Text("roadmap-no-owner"), buttons=[[roadmap_button()]])
    return screen(heading, buttons=[*rows, [roadmap_button()]])


def _next_step_callback(
    callback: callbacks.ChooseTemplateOwner, role: TemplateRole, organisation_id: int
) -> Callback:
    ordinal = callback.assembly_ordinal
    if role is TemplateRole.HOST:
        return callbacks.ChooseTemplateOwner(ordinal, organisation_id, 0, 0)
    if role is TemplateRole.CENTRE:
        return callbacks.ChooseTemplateOwner(ordinal, callback.host_id, organisation_id, 0)
    return callbacks.PreviewTemplate(ordinal, callback.host_id, callback.centre_id, organisation_id)


def template_preview_screen(
    callback: callbacks.PreviewTemplate, owners: Mapping[TemplateRole, Organisation], *, today: date
) -> Screen:
    """Show the template's date range and milestones per owner, with a button to apply it."""
    assembly_date = rules.assembly_date_from_ordinal(callback.assembly_ordinal)
    due_dates = [rules.template_due_date(entry, assembly_date) for entry in rules.TEMPLATE]
    past_count = sum(rules.is_past_due(entry, assembly_date, today) for entry in rules.TEMPLATE)
    text = Text.of(
        "roadmap-proposal",
        anchor=date_with_weekday(assembly_date),
        count=len(due_dates),
        first=date_with_weekday(due_dates[0]),
        last=date_with_weekday(due_dates[-1]),
        lines=tuple(_owner_line(role, owner) for role, owner in owners.items()),
    )
    past_note = [Text.of("roadmap-proposal-behind", count=past_count)] if past_count else []
    apply = callbacks.ApplyTemplate(
        callback.assembly_ordinal, callback.host_id, callback.centre_id, callback.authority_id
    )
    restart = Button(Text("roadmap-template-again"), callbacks.StartTemplate())
    rows = [[Button(Text("roadmap-make"), apply), restart], [roadmap_button()]]
    return screen(text, *past_note, buttons=rows)


def _owner_line(role: TemplateRole, owner: Organisation) -> Text:
    count = sum(entry.role is role for entry in rules.TEMPLATE)
    return Text.of("roadmap-share", name=owner.details.short_name, count=count)


def milestones_assigned_notice(organisation: Organisation, count: int) -> Screen:
    """Build the notice that an organisation has been assigned `count` milestones."""
    text = Text.of("roadmap-assigned", name=organisation.details.short_name, count=count)
    mine = Button(Text("roadmap-tab-mine"), callbacks.ShowRoadmap(callbacks.RoadmapView.MINE, 0))
    return screen(text, buttons=[[mine, roadmap_button()]])
