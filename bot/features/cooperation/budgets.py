"""Adds up the budgets of projects, which people type as free text."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from decimal import Decimal

from bot.features.cooperation.models import Project
from bot.framework.screen import Text
from bot.lib.parsing import quantities
from bot.lib.parsing.text import normalise_text
from bot.lib.refusal import Refusal

_BUDGET = re.compile(r"(?P<before>[^\d+−–-]*)\d(?:[\d .,'’]*\d)?(?P<after>[^\d,;=+(?%–-]*)")
"""One number with words around it. A range, a sum or a remark does not match."""


@dataclass(frozen=True)
class Budgets:
    """The budgets of some projects, all in one unit."""

    amounts: dict[int, Decimal]
    """By project id."""
    before: str
    """What the first budget has before its number, such as "RUB "."""
    after: str
    """What it has after its number, such as " million"."""

    @property
    def total(self) -> Decimal:
        return sum(self.amounts.values(), Decimal(0))

    @property
    def unit(self) -> str:
        """The unit alone, for the heading of a column: "RUB million"."""
        return " ".join(f"{self.before} {self.after}".split())

    def with_unit(self, amount: Decimal) -> Text:
        """Return an amount as the budgets are written: "RUB 395 million"."""
        return Text.of("budget-with-unit", before=self.before, number=amount, after=self.after)


def read_budgets(projects: Sequence[Project]) -> Budgets | None:
    """Return the budgets if each project has one, and all are a number with the same unit.

    Otherwise return None: a sum or a ranking that left a project out would mislead.
    """
    budgets = None
    for project in projects:
        text = normalise_text(project.budget or "")
        match = _BUDGET.fullmatch(text)
        if match is None:
            return None
        own = Budgets({}, match["before"], match["after"])
        if budgets is None:
            budgets = own
        if not own.unit.strip(".") or not quantities.is_same_unit(own.unit, budgets.unit):
            return None
        try:
            budgets.amounts[project.id] = quantities.parse_quantity(text, own.unit)
        except Refusal:
            return None
    return budgets


def list_odd_budgets(projects: Sequence[Project]) -> list[Project]:
    """Return the projects that keep the budgets from being added up; [] if none has a budget.

    Those are the ones outside the largest group of budgets that can be.
    """
    if len(projects) <= 1 or not any(project.budget for project in projects):
        return []
    groups: list[list[Project]] = []
    for project in projects:
        if read_budgets([project]) is None:
            continue
        for group in groups:
            if read_budgets([group[0], project]):
                group.append(project)
                break
        else:
            groups.append([project])
    usual_ids = {project.id for project in max(groups, key=len, default=[])}
    return [project for project in projects if project.id not in usual_ids]
