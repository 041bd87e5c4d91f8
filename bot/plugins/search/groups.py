"""The groups of results: one for each `Kind`, and one for each record type that is searched."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from bot.features.assembly.callbacks import ShowDecision, ShowMinutes
from bot.framework.callbacks import Callback
from bot.framework.feature import Feature
from bot.framework.screen import Icon
from bot.plugins.search.models import Kind


@dataclass(frozen=True)
class Group:
    """How the results of one kind are shown. `Searching` describes the fields."""

    label: str
    position: int
    icon: Icon | None = None
    show: Callable[[int], Callback] | None = None
    """The button that opens a result, given its id. Sections and people have their own links."""
    capitalises_titles: bool = False


_OWN_GROUPS: dict[str, Group] = {
    Kind.SECTION: Group("search-kind-section", 0),
    Kind.PERSON: Group("search-kind-person", 20),
    Kind.DECISION: Group("search-kind-decision", 30, Icon.DECISION, ShowDecision),
    Kind.MINUTES: Group("search-kind-minutes", 80, Icon.FILE, ShowMinutes),
}


def list_groups(features: Feature) -> dict[str, Group]:
    """Return the groups by `Entry.kind` and in their order, which puts the most numerous last."""
    groups = dict(_OWN_GROUPS)
    for name, record_type in features.record_types.items():
        if searching := record_type.searching:
            groups[name] = Group(
                searching.label,
                searching.position,
                searching.icon,
                record_type.show,
                searching.capitalises_titles,
            )
    return dict(sorted(groups.items(), key=lambda item: item[1].position))
