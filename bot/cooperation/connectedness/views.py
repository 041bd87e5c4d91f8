"""The screens of connectedness and of its benchmarks."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from bot.chart import Chart
from bot.cooperation import callbacks
from bot.cooperation.connectedness.rules import Benchmarks, Connectedness
from bot.cooperation.links.rules import Party
from bot.cooperation.links.views import TO_COOPERATION
from bot.people.callbacks import ShowOrganisation
from bot.ui.screen import Button, Facts, Heading, Row, Screen, Table, Text, Value, screen

CONNECTEDNESS_BUTTON = Button(Text("connectedness-title"), callbacks.ShowConnectedness())


def figures_facts(figures: Connectedness) -> Facts:
    """Return the figures that every member may see."""
    whole, tenths = f"{figures.density_percent:.1f}".split(".")
    return Facts(
        {
            "connectedness-links": Text.of(
                "connectedness-links-value", total=len(figures.links), active=figures.active_count
            ),
            "connectedness-pairs": figures.pair_count,
            "connectedness-group": Text.of(
                "connectedness-part", part=figures.largest_group_size, total=figures.eligible_count
            ),
            "connectedness-density": Text.of("connectedness-decimal", whole=whole, tenths=tenths),
            "connectedness-industrial": _industrial_text(figures),
        }
    )


def _industrial_text(figures: Connectedness) -> Text:
    return Text.of(
        "connectedness-against",
        count=len(figures.industrial),
        minimum=figures.benchmarks.min_industrial,
        unknown=len(figures.without_role),
    )


def benchmarks_note(benchmarks: Benchmarks) -> Text:
    """Say that benchmarks are not legal requirements, and when they were last checked."""
    day = benchmarks.benchmarks_checked_on
    return Text.of("benchmarks-checked", day=day) if day else Text("benchmarks-unchecked")


def connectedness_screen(
    figures: Connectedness, chart: Chart[Value] | None, staff_buttons: Sequence[Button]
) -> Screen:
    """Show the figures and the map. The lists, which open each organisation, are its text."""
    active = [link for link in figures.links if link.is_active]
    given = Counter(link.supplier_id for link in active)
    received = Counter(link.customer_id for link in active)
    linked = [party for party in figures.parties if party.id in given or party.id in received]

    def to_row(party: Party) -> Row:
        counts = Text.of("connectedness-counts", given=given[party.id], received=received[party.id])
        has_links = party.id in given or party.id in received
        return Row(party.name, [counts] if has_links else [], callbacks.ShowLinks(party.id))

    matrix = Button(Text("connectedness-matrix"), callbacks.DownloadLinkMatrix())
    unlinked_caption = Text.of("connectedness-unlinked", count=len(figures.unlinked))
    return screen(
        Heading(Text("connectedness-title")),
        figures_facts(figures),
        Text("connectedness-basis"),
        chart,
        Table(figures.unlinked, to_row, caption=unlinked_caption),
        Table(linked, to_row, caption=Text.of("connectedness-linked", count=len(linked))),
        buttons=[matrix if figures.links else None, *staff_buttons, TO_COOPERATION],
        source=callbacks.ShowConnectedness(),
    )


def benchmarks_screen(figures: Connectedness) -> Screen:
    """List the declared shares, and those who lack a share or a role. Only for organisers."""

    def to_row(party: Party) -> Row:
        card = None if party.cluster_role else ShowOrganisation(party.id)
        if party.share_percent is None:
            return Row(party.name, link=card)
        title = Text.of("benchmarks-share", name=party.name, percent=party.share_percent)
        return Row(title, link=card)

    minimum = figures.benchmarks.min_share_percent
    groups = {
        "benchmarks-without-role": figures.without_role,
        "benchmarks-below": figures.below_share_benchmark,
        "benchmarks-undeclared": figures.without_share,
        "benchmarks-reached": figures.at_share_benchmark,
        "benchmarks-others": figures.others_with_share,
    }
    return screen(
        Heading(Text("benchmarks-title")),
        Facts({"connectedness-industrial": _industrial_text(figures)}),
        Text.of("benchmarks-share-rule", minimum=minimum),
        *(
            Table(parties, to_row, caption=Text.of(key, count=len(parties)))
            for key, parties in groups.items()
        ),
        benchmarks_note(figures.benchmarks),
        buttons=[
            Button(Text("benchmarks-edit"), callbacks.EditBenchmarks()),
            CONNECTEDNESS_BUTTON.as_back(),
        ],
        source=callbacks.ShowBenchmarks(),
    )
