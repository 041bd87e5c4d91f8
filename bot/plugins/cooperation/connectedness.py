"""The figures of connectedness in words."""

from __future__ import annotations

from bot.framework.request import Context
from bot.framework.screen import Aside, Facts, Figure, Figures, Heading, Text, Value
from bot.plugins.cooperation import rules
from bot.plugins.cooperation.repository import LinkRepository
from bot.plugins.cooperation.rules import Connectedness


def load(context: Context) -> Connectedness:
    return rules.measure(
        context.store.organisations.list_participants(),
        context.store.use(LinkRepository).list_current(),
    )


def list_shares(figures: Connectedness) -> dict[str, Value]:
    """Return how many industrial participants reach the benchmark. Only for staff."""
    shares = None
    if figures.industrial:
        shares = Text.of(
            "connectedness-shares-value",
            benchmark=rules.SHARE_BENCHMARK_PERCENT,
            reached=len(figures.at_share_benchmark),
            below=len(figures.below_share_benchmark),
            unknown=len(figures.without_share),
        )
    return {"connectedness-shares": shares}


def main_figures(figures: Connectedness) -> Figures:
    """Return the numbers at the top of the page. Those about pairs need an active link."""
    active = Text.of("connectedness-active", count=figures.active_count)
    items = [Figure(Text("connectedness-all-links"), len(figures.links), note=active)]
    if figures.pair_count:
        whole, tenths = f"{figures.density_percent:.1f}".split(".")
        density = Text.of("connectedness-percent", whole=whole, tenths=tenths)
        group_size = figures.largest_group_size
        total = figures.eligible_count
        unit = Text.of("of-total", total=total)
        items += [
            Figure(Text("connectedness-pairs"), figures.pair_count),
            Figure(Text("connectedness-largest"), group_size, unit, done=group_size, total=total),
            Figure(Text("connectedness-density"), density, note=Text("connectedness-of-pairs")),
        ]
    return Figures(items)


def background(figures: Connectedness, *, is_staff: bool) -> Aside:
    """Say how the numbers are counted. Only staff see the shares of output."""
    industrial = Text.of(
        "connectedness-industrial-value",
        count=len(figures.industrial),
        unknown=len(figures.without_role),
    )
    facts: dict[str, Value] = {"connectedness-industrial": industrial}
    if is_staff:
        facts.update(list_shares(figures))
    return Aside(Heading(Text("connectedness-method")), Text("connectedness-basis"), Facts(facts))
