"""How closely the participants are linked. Time is proportional to participants plus links."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from bot.cooperation.links.rules import Link, Party

INDUSTRIAL_ROLES = frozenset({"core_manufacturer", "supplier", "engineering"})

Neighbours = Mapping[int, set[int]]
"""Organisation id -> the ids of its partners, in either direction."""


@dataclass(frozen=True)
class Benchmarks:
    """What organisers compare the figures with; never a statement of legal compliance.

    The field names are those of table columns.
    """

    min_share_percent: int
    """The share of an industrial participant's output that others use."""
    min_industrial: int
    benchmarks_checked_on: date | None
    """When organisers last compared them with the rules in force; None if never."""


@dataclass(frozen=True)
class Connectedness:
    """The figures of a cluster. "Eligible" participants are those with a vote.

    Shares and contracts in here are only for organisers and the organisations concerned.
    """

    parties: Sequence[Party]
    """All participants, observers included, by name."""
    links: Sequence[Link]
    """Confirmed links, active and planned."""
    awaiting: Sequence[Link]
    """Links that await an answer. Only for organisers and their sides."""
    active_count: int
    eligible_count: int
    pair_count: int
    """Pairs of eligible participants with an active link in either direction."""
    largest_group_size: int
    """The most eligible participants that such pairs join; 0 if there is no pair."""
    unlinked: Sequence[Party]
    """Eligible participants without any active link."""
    industrial: Sequence[Party]
    """Eligible participants with one of INDUSTRIAL_ROLES."""
    without_role: Sequence[Party]
    """Eligible participants whose cluster role is empty, so that they cannot be industrial."""
    benchmarks: Benchmarks

    @property
    def density_percent(self) -> float:
        """Linked pairs as a share of all pairs of eligible participants, to one decimal."""
        possible_pairs = self.eligible_count * (self.eligible_count - 1) // 2
        return round(100 * self.pair_count / possible_pairs, 1) if possible_pairs else 0.0

    @property
    def at_share_benchmark(self) -> list[Party]:
        minimum = self.benchmarks.min_share_percent
        declared = (party for party in self.industrial if party.share_percent is not None)
        return [party for party in declared if (party.share_percent or 0) >= minimum]

    @property
    def below_share_benchmark(self) -> list[Party]:
        minimum = self.benchmarks.min_share_percent
        declared = (party for party in self.industrial if party.share_percent is not None)
        return [party for party in declared if (party.share_percent or 0) < minimum]

    @property
    def without_share(self) -> list[Party]:
        return [party for party in self.industrial if party.share_percent is None]

    @property
    def others_with_share(self) -> list[Party]:
        """Those who declared a share and are in neither `industrial` nor `without_role`."""
        listed = {*self.industrial, *self.without_role}
        declared = (party for party in self.parties if party.share_percent is not None)
        return [party for party in declared if party not in listed]


def measure(
    parties: Sequence[Party], links: Sequence[Link], benchmarks: Benchmarks
) -> Connectedness:
    """Compute the figures. Links that are not confirmed do not count."""
    confirmed = [link for link in links if link.is_confirmed]
    active = [link for link in confirmed if link.is_active]
    eligible = [party for party in parties if party.votes]
    neighbours = find_neighbours([party.id for party in eligible], active)
    linked_ids = {side_id for link in active for side_id in link.side_ids}
    group_sizes = [len(group) for group in list_groups(neighbours) if len(group) > 1]
    return Connectedness(
        parties=parties,
        links=confirmed,
        awaiting=[link for link in links if link.awaited_id],
        active_count=len(active),
        eligible_count=len(eligible),
        pair_count=sum(map(len, neighbours.values())) // 2,
        largest_group_size=max(group_sizes, default=0),
        unlinked=[party for party in eligible if party.id not in linked_ids],
        industrial=[party for party in eligible if party.cluster_role in INDUSTRIAL_ROLES],
        without_role=[party for party in eligible if not party.cluster_role],
        benchmarks=benchmarks,
    )


def find_neighbours(ids: Iterable[int], links: Iterable[Link]) -> Neighbours:
    """Return the partners of each id, counting only links with both sides among `ids`."""
    neighbours: dict[int, set[int]] = {party_id: set() for party_id in ids}
    for link in links:
        if link.supplier_id in neighbours and link.customer_id in neighbours:
            neighbours[link.supplier_id].add(link.customer_id)
            neighbours[link.customer_id].add(link.supplier_id)
    return neighbours


def list_groups(neighbours: Neighbours) -> list[list[int]]:
    """Return the connected components, each in depth-first order."""
    groups, seen = [], set[int]()
    for first_id in neighbours:
        group, stack = [], [first_id]
        while stack:
            if (party_id := stack.pop()) not in seen:
                seen.add(party_id)
                group.append(party_id)
                stack += neighbours[party_id]
        if group:
            groups.append(group)
    return groups


def order_for_map(neighbours: Neighbours) -> list[int]:
    """Return the ids group by group, smallest group first, in an order that keeps arcs short.

    Meant for a few dozen organisations: it tries each of them in each place.
    """
    order = []
    for group in sorted(list_groups(neighbours), key=len):
        best = group
        for moved_id in group * 2:
            others = [party_id for party_id in best if party_id != moved_id]
            options = ([*others[:at], moved_id, *others[at:]] for at in range(len(group)))
            best = min(options, key=lambda option: total_arc_length(option, neighbours))
        order += best
    return order


def total_arc_length(order: Sequence[int], neighbours: Neighbours) -> int:
    """Return the sum, in lines, of the distances between partners."""
    line = {party_id: index for index, party_id in enumerate(order)}
    return sum(abs(line[one] - line[other]) for one in order for other in neighbours[one]) // 2
