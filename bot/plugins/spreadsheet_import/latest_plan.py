"""Keeps the latest plan, so that a list's preview and its buttons do not each make it again.

A plan follows from its `PlanInputs` alone. Each use reads them afresh and compares them with those
of the kept plan, so it cannot be stale.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from bot.plugins.spreadsheet_import import erased_people, rules
from bot.plugins.spreadsheet_import.models import Entry
from bot.plugins.spreadsheet_import.rules import Plan, Register


@dataclass(frozen=True)
class PlanInputs:
    """The arguments of `rules.plan_import`."""

    entries: Sequence[Entry]
    register: Register
    shared_mailboxes: Mapping[str, int]
    same_organisations: Mapping[str, bool]
    status_answers: Mapping[str, int]


class LatestPlan:
    """Any thread may use it. Nobody may change a plan that it has returned."""

    def __init__(self) -> None:
        self._kept: tuple[PlanInputs, Plan] | None = None

    def get_or_make(self, inputs: PlanInputs) -> Plan:
        kept = self._kept
        if kept and kept[0] == inputs:
            return kept[1]
        plan = rules.plan_import(**vars(inputs))
        erased_people.drop_personal_cells(plan)
        self._kept = (inputs, plan)
        return plan

    def forget(self) -> None:
        """Drop the plan, which names many people."""
        self._kept = None


latest_plan = LatestPlan()
