"""The figures and the map of connectedness."""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import asdict, replace
from datetime import UTC, datetime

from bot.chart import load_chart
from bot.cooperation.connectedness import rules
from bot.cooperation.connectedness.chart import MAX_NODES, cluster_map
from bot.cooperation.connectedness.rules import Benchmarks, Connectedness
from bot.cooperation.links.rules import Link, LinkKind, LinkState, Party
from bot.sandbox.demo.cluster import load_participants
from bot.sandbox.demo.links import load_links

BENCHMARKS = Benchmarks(20, 10, None)


def link(supplier_id: int, customer_id: int, *, is_active: bool = True) -> Link:
    return Link(
        supplier_id=supplier_id,
        customer_id=customer_id,
        supplier_name=str(supplier_id),
        customer_name=str(customer_id),
        kind=LinkKind.SUPPLY,
        subject="",
        is_active=is_active,
        state=LinkState.CONFIRMED,
        stated_by=1,
        stated_at=datetime(2026, 3, 2, tzinfo=UTC),
    )


def parties(count: int) -> list[Party]:
    return [Party(id_, str(id_), "supplier", True, None) for id_ in range(1, count + 1)]


def ids(found: Sequence[Party]) -> list[int]:
    return [party.id for party in found]


def demo_figures() -> Connectedness:
    data = load_links()
    confirmed = {p.id: p for p in load_participants() if p.status == "confirmed"}
    members = [
        Party(p.number, p.short_name, p.cluster_role, p.voting, data.shares.get(p.id))
        for p in confirmed.values()
    ]
    links = [
        link(
            confirmed[one.supplier].number, confirmed[one.customer].number, is_active=one.is_active
        )
        for one in data.links
    ]
    return rules.measure(members, links, BENCHMARKS)


def test_demo_cluster_gives_the_reference_figures() -> None:
    figures = demo_figures()
    assert (len(figures.links), figures.active_count, figures.pair_count) == (24, 22, 21)
    assert ids(figures.industrial) == [2, 3, 4, 5, 6, 7, 8, 9, 10, 12, 19, 20]
    assert ids(figures.at_share_benchmark) == [2, 3, 4, 5, 7, 8, 9, 10, 12, 19, 20]
    assert ids(figures.below_share_benchmark) == [6]
    assert ids(figures.unlinked) == [6, 26]
    assert (figures.largest_group_size, figures.density_percent) == (19, 10.0)


def test_empty_cluster_has_zeros_and_no_map() -> None:
    figures = rules.measure([], [], BENCHMARKS)
    assert (figures.largest_group_size, figures.density_percent) == (0, 0)
    assert cluster_map(figures) is None


def test_pair_counts_once_and_only_if_confirmed_active_and_voting() -> None:
    members = [*parties(4), replace(parties(5)[-1], votes=False)]
    proposed = replace(link(3, 4), state=LinkState.PROPOSED)
    links = [link(1, 2), link(2, 1), link(2, 3, is_active=False), proposed, link(4, 5)]
    figures = rules.measure(members, links, BENCHMARKS)
    assert (len(figures.links), figures.pair_count, figures.largest_group_size) == (4, 1, 2)
    assert ids(figures.unlinked) == [3]


def test_share_at_the_benchmark_reaches_it_and_a_missing_one_is_not_zero() -> None:
    shares = (20, 19, 0, None)
    members = [replace(p, share_percent=s) for p, s in zip(parties(4), shares, strict=True)]
    figures = rules.measure(members, [], BENCHMARKS)
    assert ids(figures.at_share_benchmark) == [1]
    assert ids(figures.below_share_benchmark) == [2, 3]
    assert ids(figures.without_share) == [4]


def test_participant_without_a_role_is_not_industrial_and_is_listed_once() -> None:
    roles = enumerate(("supplier", None, "authority"), 1)
    figures = rules.measure([Party(id_, "", role, True, 30) for id_, role in roles], [], BENCHMARKS)
    groups = (figures.industrial, figures.without_role, figures.others_with_share)
    assert [ids(group) for group in groups] == [[1], [2], [3]]


def test_chain_of_thousands_is_one_group() -> None:
    chain = [link(id_, id_ + 1) for id_ in range(1, 3000)]
    assert rules.measure(parties(3000), chain, BENCHMARKS).largest_group_size == 3000


def test_map_order_halves_the_arcs_of_the_demo() -> None:
    figures = demo_figures()
    neighbours = rules.find_neighbours(ids(figures.parties), figures.links)
    order = rules.order_for_map(neighbours)
    assert sorted(order) == ids(figures.parties)
    by_number = rules.total_arc_length(sorted(order), neighbours)
    assert rules.total_arc_length(order, neighbours) < by_number / 2


def test_map_has_an_arc_from_supplier_to_customer_and_survives_the_outbox() -> None:
    links = [link(1, 2), link(1, 2, is_active=False), link(3, 2, is_active=False)]
    chart = cluster_map(rules.measure(parties(3), links, BENCHMARKS)).translate(str)
    names = [node.label for node in chart.nodes]
    arcs = {(names[arc.start], names[arc.end], arc.is_dashed) for arc in chart.arcs}
    assert arcs == {("1", "2", False), ("3", "2", True)}
    assert load_chart(json.loads(json.dumps(asdict(chart)))) == chart


def test_large_cluster_is_drawn_around_the_viewer_or_else_the_busiest() -> None:
    links = [*(link(1, id_) for id_ in range(2, 50)), link(60, 61), link(61, 62)]
    figures = rules.measure(parties(100), links, BENCHMARKS)
    assert [node.label for node in cluster_map(figures, [61]).nodes] == ["60", "61", "62"]
    busiest = cluster_map(figures, [99])
    assert (busiest.nodes[0].label, len(busiest.nodes)) == ("1", MAX_NODES)
    assert busiest.title.values["total"] == 48
