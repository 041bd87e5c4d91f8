"""The parts of a cluster map."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from enum import IntEnum
from typing import Generic, NamedTuple

from bot.lib.charts.chart import Words

COUNT = "#"
"""Stands in a label for a number that only the layout knows."""


class Member(NamedTuple):
    """An organisation that has a link."""

    id: int
    name: str


class Strength(IntEnum):
    """What an arrow says. An arrow that stands for several links shows the strongest."""

    PLANNED = 1
    ACTIVE = 2
    CONTRACT = 3
    """Active, with a contract."""


class Supply(NamedTuple):
    """A link between two members."""

    supplier_id: int
    customer_id: int
    strength: Strength


@dataclass(frozen=True)
class Role(Generic[Words]):
    """The organisations that have one role in the cluster."""

    title: Words
    members: tuple[Member, ...]
    unlinked_count: int = 0
    """How many more there are, without any link. The map never gets their names."""
    is_core: bool = False
    """Whether its boxes stand out."""

    def translate(self, to_text: Callable[[Words], str]) -> Role[str]:
        return Role(to_text(self.title), self.members, self.unlinked_count, self.is_core)


@dataclass(frozen=True)
class ChainStage(Generic[Words]):
    """A stage of the value chain, which is a column of the map."""

    title: Words
    """It may be empty."""
    roles: tuple[Role[Words], ...]

    def translate(self, to_text: Callable[[Words], str]) -> ChainStage[str]:
        return ChainStage(
            to_text(self.title), tuple(role.translate(to_text) for role in self.roles)
        )


@dataclass(frozen=True)
class Wording(Generic[Words]):
    """The labels that are the same on every map."""

    planned: Words
    active: Words
    contract: Words
    more: Words
    """Follows the names of a role, and has the COUNT of its other organisations."""
    unnamed: Words
    """Has the COUNT of organisations in a role that names none."""
    inside: Words
    """Has the COUNT of links within a role."""
    counted: Words
    """Explains the number on an arrow between two roles."""
    left_out: Words
    """Has the COUNT of links between roles that have no arrow."""

    def translate(self, to_text: Callable[[Words], str]) -> Wording[str]:
        return Wording(**{name: to_text(label) for name, label in vars(self).items()})


def fill_in(label: str, count: int) -> str:
    return label.replace(COUNT, str(count))
