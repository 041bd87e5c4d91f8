"""The figures of connectedness in words, and the map: one organisation per line, with arcs."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping, Sequence

from bot.features.cooperation import rules, services
from bot.features.cooperation.models import Link
from bot.features.cooperation.rules import Connectedness, find_neighbours, order_for_map
from bot.framework.request import Context
from bot.framework.screen import Facts, Text, Value
from bot.lib.chart import Arc, Chart, Node, Tone

MAX_NODES = 30
"""More would be unreadable on a phone."""


def load(context: Context) -> Connectedness:
    return rules.measure(services.list_participants(context), context.store.links.list_current())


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
            "connectedness-industrial": Text.of(
                "connectedness-industrial-value",
                count=len(figures.industrial),
                unknown=len(figures.without_role),
            ),
        }
    )


def share_facts(figures: Connectedness) -> Facts:
    """Return how many industrial participants reach the benchmark. Only for staff."""
    shares = Text.of(
        "connectedness-shares-value",
        benchmark=rules.SHARE_BENCHMARK_PERCENT,
        reached=len(figures.at_share_benchmark),
        below=len(figures.below_share_benchmark),
        unknown=len(figures.without_share),
    )
    return Facts({"connectedness-shares": shares if figures.industrial else None})


def cluster_map(figures: Connectedness, own_ids: Collection[int] = ()) -> Chart[Value] | None:
    """Draw the cluster, or return None if it has no confirmed link.

    A cluster of more than MAX_NODES is drawn around one of `own_ids` that has links, or else around
    the organisation with the most links.
    """
    link_counts = Counter(side_id for link in figures.links for side_id in link.side_ids)
    if not link_counts:
        return None
    names = {p.id: p.name for p in figures.participants if p.votes or p.id in link_counts}
    if len(names) > MAX_NODES:
        centre_id = max(link_counts, key=lambda id_: (id_ in own_ids, link_counts[id_]))
        links = [link for link in figures.links if centre_id in link.side_ids]
        return map_around(centre_id, names[centre_id], links)
    tones: dict[int, Tone] = {each.id: "bad" for each in figures.unlinked}
    nodes: dict[int, Node[Value]] = {
        id_: Node(names[id_], tones.get(id_, "muted"))
        for id_ in order_for_map(find_neighbours(names, figures.links))
    }
    return _draw(Text("connectedness-map"), nodes, figures.links)


def map_around(centre_id: int, name: str, links: Sequence[Link]) -> Chart[Value]:
    """Draw an organisation with its suppliers above it and its customers below.

    `links` are its confirmed links. If there are too many partners, the title says so.
    """
    suppliers = {link.supplier_id: link.supplier_name for link in links}
    partners = suppliers | {link.customer_id: link.customer_name for link in links}
    del partners[centre_id]
    shown = list(partners)[: MAX_NODES - 1]
    order = [id_ for id_ in shown if id_ in suppliers]
    order += [centre_id, *(id_ for id_ in shown if id_ not in suppliers)]
    nodes: dict[int, Node[Value]] = {
        id_: Node(name, "accent") if id_ == centre_id else Node(partners[id_], "muted")
        for id_ in order
    }
    key = "links-of" if len(shown) == len(partners) else "connectedness-map-part"
    return _draw(
        Text.of(key, organisation=name, shown=len(shown), total=len(partners)), nodes, links
    )


def _draw(title: Text, nodes: Mapping[int, Node[Value]], links: Sequence[Link]) -> Chart[Value]:
    line = {id_: index for index, id_ in enumerate(nodes)}
    active_pairs = {link.side_ids for link in links if link.is_active}
    arcs = {
        Arc(line[link.supplier_id], line[link.customer_id], link.side_ids not in active_pairs)
        for link in links
        if link.supplier_id in line and link.customer_id in line
    }
    legend = [Text("connectedness-legend")]
    if any(node.tone == "bad" for node in nodes.values()):
        legend.append(Text("connectedness-legend-unlinked"))
    return Chart(
        title,
        Text("connectedness-map-alt"),
        nodes=tuple(nodes.values()),
        arcs=tuple(sorted(arcs)),
        legend=tuple(legend),
    )
