"""Screens for choosing responsible organisations and previewing the roadmap template."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date

from bot.people.directory.views import participant_rows
from bot.people.organisations.rules import Organisation
from bot.roadmap import callbacks
from bot.roadmap.milestones.views import roadmap_button
from bot.roadmap.planning import rules
from bot.roadmap.planning.rules import Part
from bot.ui.callbacks import Callback
from bot.ui.screen import Button, Screen, Text, dated, screen


def choose_owner(found: Sequence[Organisation], *, page: int) -> Screen:
    """Ask which organisation is responsible for a new milestone."""
    rows = participant_rows(
        found, page=page, chosen=callbacks.NewFor, turned=callbacks.NewMilestone
    )
    return _chooser(Text("roadmap-choose-owner"), rows, found)


def pick(callback: callbacks.Pick, part: Part, found: Sequence[Organisation]) -> Screen:
    """Ask which organisation takes this role in the template."""
    rows = participant_rows(
        found,
        page=callback.page,
        chosen=lambda organisation_id: _picked(callback, part, organisation_id),
        turned=lambda to: callbacks.Pick(callback.anchor, callback.host, callback.centre, to),
    )
    head = Text.of(f"roadmap-pick-{part}", anchor=dated(rules.anchor_of(callback.anchor)))
    return _chooser(head, rows, found)


def _chooser(head: Text, rows: Sequence[Sequence[Button]], found: Sequence[Organisation]) -> Screen:
    if not found:
        return screen(Text("roadmap-no-owner"), buttons=[[roadmap_button()]])
    return screen(head, buttons=[*rows, [roadmap_button()]])


def _picked(callback: callbacks.Pick, part: Part, organisation_id: int) -> Callback:
    if part is rules.Part.HOST:
        return callbacks.Pick(callback.anchor, organisation_id, 0, 0)
    if part is rules.Part.CENTRE:
        return callbacks.Pick(callback.anchor, callback.host, organisation_id, 0)
    return callbacks.Propose(callback.anchor, callback.host, callback.centre, organisation_id)


def proposal(
    callback: callbacks.Propose, owners: Mapping[Part, Organisation], *, today: date
) -> Screen:
    """Show the template's date range and milestones per owner, with a button to apply it."""
    anchor = rules.anchor_of(callback.anchor)
    days = [rules.due_date(each, anchor) for each in rules.TEMPLATE]
    behind = sum(rules.is_behind(each, anchor, today) for each in rules.TEMPLATE)
    text = Text.of(
        "roadmap-proposal",
        anchor=dated(anchor),
        count=len(days),
        first=dated(days[0]),
        last=dated(days[-1]),
        lines=tuple(_share(part, owner) for part, owner in owners.items()),
    )
    past = [Text.of("roadmap-proposal-behind", count=behind)] if behind else []
    make = callbacks.Make(callback.anchor, callback.host, callback.centre, callback.authority)
    again = Button(Text("roadmap-template-again"), callbacks.TakeTemplate())
    return screen(
        text, *past, buttons=[[Button(Text("roadmap-make"), make), again], [roadmap_button()]]
    )


def _share(part: Part, owner: Organisation) -> Text:
    count = sum(each.part is part for each in rules.TEMPLATE)
    return Text.of("roadmap-share", name=owner.particulars.short_name, count=count)


def entrusted(organisation: Organisation, count: int) -> Screen:
    """Build the notice that an organisation has been assigned `count` milestones."""
    text = Text.of("roadmap-entrusted", name=organisation.particulars.short_name, count=count)
    mine = Button(Text("roadmap-tab-mine"), callbacks.OpenRoadmap(callbacks.View.MINE, 0))
    return screen(text, buttons=[[mine, roadmap_button()]])
