"""Filters over the whole roadmap: overdue, upcoming and by phase."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta

from bot.people.organisations.rules import Organisation
from bot.roadmap.milestones.rules import Milestone, MilestoneStatus, Phase

UPCOMING_DAYS = 14
"""How far ahead the default roadmap view looks."""


def milestones_due_on(milestones: Sequence[Milestone], day: date) -> list[Milestone]:
    """Return the unfinished milestones due on this day."""
    return [milestone for milestone in unfinished(milestones) if milestone.due == day]


def milestones_due_soon(milestones: Sequence[Milestone], today: date) -> list[Milestone]:
    """Return the unfinished milestones due after today and within UPCOMING_DAYS."""
    last_day = today + timedelta(UPCOMING_DAYS)
    return [milestone for milestone in unfinished(milestones) if today < milestone.due <= last_day]


def milestones_due_later(milestones: Sequence[Milestone], today: date) -> list[Milestone]:
    """Return the unfinished milestones due more than UPCOMING_DAYS from today."""
    last_day = today + timedelta(UPCOMING_DAYS)
    return [milestone for milestone in unfinished(milestones) if milestone.due > last_day]


def find_final_milestone(milestones: Sequence[Milestone]) -> Milestone | None:
    """Return the roadmap's goal: the last milestone due in the formalisation phase."""
    candidates = [milestone for milestone in milestones if milestone.phase is Phase.FORMALISATION]
    return max(candidates, key=lambda milestone: (milestone.due, milestone.id), default=None)


def milestones_in_phase(milestones: Sequence[Milestone], phase: Phase) -> list[Milestone]:
    return [milestone for milestone in milestones if milestone.phase is phase]


def count_done(milestones: Sequence[Milestone]) -> int:
    return sum(milestone.status is MilestoneStatus.DONE for milestone in milestones)


def milestones_owned_by(
    milestones: Sequence[Milestone], organisations: Sequence[Organisation]
) -> list[Milestone]:
    owner_ids = {organisation.id for organisation in organisations}
    return [milestone for milestone in milestones if milestone.organisation_id in owner_ids]


def unfinished(milestones: Sequence[Milestone]) -> list[Milestone]:
    """Return the milestones that are neither done nor cancelled."""
    return [milestone for milestone in milestones if milestone.is_unfinished]
