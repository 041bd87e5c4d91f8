"""The figures of connectedness in words, and the map: one organisation per line, with arcs."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping, Sequence

from bot.features.cooperation import rules, services
from bot.features.cooperation.models import Link
from bot.features.cooperation.rules import Connectedness, find_neighbours, order_for_map
from bot.framework.request import Context
from bot.framework.screen import Aside, Facts, Figure, Figures, Heading, Text, Value
from bot.lib.chart import Arc, Chart, Node, Tone

MAX_NODES = 30
"""The most organisations on a map. More would be unreadable on a phone."""


def load(context: Context) -> Connectedness:
    return rules.measure(services.list_participants(context), context.store.links.list_current())


def list_figures(figures: Connectedness) -> dict[str, Value]:
    """Return the figures for the dossier, by the locale key of their label."""
    whole, tenths = f"{figures.density_percent:.1f}".split(".")
    return {
        "connectedness-links": Text.of(
            "connectedness-links-value", total=len(figures.links), active=figures.active_count
        ),
        "connectedness-pairs": figures.pair_count,
        "connectedness-group": Text.of(
            "connectedness-part", part=figures.largest_group_size, total=figures.eligible_count
        ),
        "connectedness-density": Text.of("connectedness-decimal", whole=whole, tenths=tenths),
        "connectedness-industrial": Text.of(
            "connectedness-industrial-value",
            count=len(figures.industrial),
            unknown=len(figures.without_role),
        ),
    }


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
    facts = {"connectedness-industrial": list_figures(figures)["connectedness-industrial"]}
    if is_staff:
        facts.update(list_shares(figures))
    return Aside(Heading(Text("connectedness-method")), Text("connectedness-basis"), Facts(facts))


def cluster_map(figures: Connectedness, own_ids: Collection[int] = ()) -> Chart[Value] | None:
    """Draw the cluster, or return None if it has no confirmed link.

    A cluster of more than MAX_NODES is drawn around one of `own_ids` that has links, or else around
    the organisation with the most links.
    """
    link_counts: Counter[int] = Counter()
    for link in figures.links:
        link_counts.update(link.side_ids)
    if not link_counts:
        return None
    names = {}
    for participant in figures.participants:
        if participant.votes or participant.id in link_counts:
            names[participant.id] = participant.name

    if len(names) > MAX_NODES:
        linked_own_ids = [side_id for side_id in link_counts if side_id in own_ids]
        centre_id = max(linked_own_ids or link_counts, key=lambda side_id: link_counts[side_id])
        links = [link for link in figures.links if centre_id in link.side_ids]
        return map_around(centre_id, names[centre_id], links)

    unlinked_ids = {participant.id for participant in figures.unlinked}
    nodes: dict[int, Node[Value]] = {}
    for organisation_id in order_for_map(find_neighbours(names, figures.links)):
        tone: Tone = "bad" if organisation_id in unlinked_ids else "muted"
        nodes[organisation_id] = Node(names[organisation_id], tone)
    return _draw(Text("connectedness-map"), nodes, figures.links)


def map_around(centre_id: int, name: str, links: Sequence[Link]) -> Chart[Value]:
    """Draw an organisation with its suppliers above it and its customers below.

    `links` are its confirmed links. If there are too many partners, the title says so.
    """
    suppliers = {link.supplier_id: link.supplier_name for link in links}
    customers = {link.customer_id: link.customer_name for link in links}
    partners = suppliers | customers
    del partners[centre_id]
    shown_ids = list(partners)[: MAX_NODES - 1]

    nodes: dict[int, Node[Value]] = {}
    for partner_id in shown_ids:
        if partner_id in suppliers:
            nodes[partner_id] = Node(partners[partner_id], "muted")
    nodes[centre_id] = Node(name, "accent")
    for partner_id in shown_ids:
        if partner_id not in suppliers:
            nodes[partner_id] = Node(partners[partner_id], "muted")

    key = "links-of" if len(shown_ids) == len(partners) else "connectedness-map-part"
    title = Text.of(key, organisation=name, shown=len(shown_ids), total=len(partners))
    return _draw(title, nodes, links)


def _draw(title: Text, nodes: Mapping[int, Node[Value]], links: Sequence[Link]) -> Chart[Value]:
    line_by_id = {id_: line for line, id_ in enumerate(nodes)}
    active_pairs = {link.side_ids for link in links if link.is_active}
    arcs = set()
    for link in links:
        if link.supplier_id in line_by_id and link.customer_id in line_by_id:
            is_only_planned = link.side_ids not in active_pairs
            arcs.add(
                Arc(line_by_id[link.supplier_id], line_by_id[link.customer_id], is_only_planned)
            )
    legend = [Text("connectedness-legend")]
    if any(node.tone == "bad" for node in nodes.values()):
        legend.append(Text("connectedness-legend-unlinked"))
    return Chart(
        Text("connectedness-map-alt"),
        title,
        nodes=tuple(nodes.values()),
        arcs=tuple(sorted(arcs)),
        legend=tuple(legend),
    )
