"""When a link counts, and how closely the participants are linked."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from bot.features.cooperation.models import Link, LinkState
from bot.features.people.models import Organisation
from bot.lib.parsing.text_folding import fold_words
from bot.lib.refusal import Refusal

INDUSTRIAL_ROLES = frozenset({"core_manufacturer", "supplier", "engineering"})
SHARE_BENCHMARK_PERCENT = 20
"""How much of an industrial participant's output the others should use; not a legal test.

Source: Russian Government decree 779 of 31.07.2015, in its first wording.
"""

Neighbours = Mapping[int, set[int]]
"""Organisation id -> the ids of its partners, in either direction."""


def state_link(link: Link, own_ids: Collection[int], *, is_staff: bool) -> Link:
    """Return a link as somebody who acts for the organisations `own_ids` states it.

    The other side is to confirm it. It counts at once if staff state it for two other
    organisations, or if its author acts for both sides.

    Raises:
        Refusal: If a member acts for neither side.
    """
    other_ids = [side_id for side_id in link.side_ids if side_id not in own_ids]
    if not other_ids:
        return replace(link, state=LinkState.CONFIRMED, asked_id=link.customer_id, is_entered=False)
    if len(other_ids) == 1:
        return replace(link, state=LinkState.PROPOSED, asked_id=other_ids[0], is_entered=False)
    if not is_staff:
        raise Refusal("link-not-a-side")
    return replace(link, state=LinkState.CONFIRMED, asked_id=None, is_entered=True)


def edit_link(old: Link, new: Link, own_ids: Collection[int], *, is_staff: bool) -> Link:
    """Return an edited link. For the arguments and errors, see `state_link`.

    It is stated anew if it has another side, or if a side corrects it before both agree. Any other
    edit keeps the answer: the other side is told, and can still say that the link is wrong.
    """
    is_side = not {*old.side_ids}.isdisjoint(own_ids)
    if {*new.side_ids} != {*old.side_ids} or (is_side and not old.is_confirmed):
        return state_link(new, own_ids, is_staff=is_staff)
    return replace(new, state=old.state, asked_id=old.asked_id, is_entered=old.is_entered)


def may_enter_answer(link: Link) -> bool:
    """Return whether staff may answer for the asked side. They never replace its own answer."""
    return link.asked_id is not None and (link.state is LinkState.PROPOSED or link.is_entered)


def find_duplicate(link: Link, others: Iterable[Link]) -> Link | None:
    """Return another link with the same sides, kind and subject, ignoring case and punctuation."""

    def identity(each: Link) -> tuple[object, ...]:
        return each.side_ids, each.kind, fold_words(each.subject)

    return next((o for o in others if o.id != link.id and identity(o) == identity(link)), None)


@dataclass(frozen=True)
class Connectedness:
    """The figures of a cluster. "Eligible" participants are those with a vote."""

    participants: Sequence[Organisation]
    """Observers included, by name."""
    links: Sequence[Link]
    """Confirmed links, active and planned."""
    active_count: int
    eligible_count: int
    pair_count: int
    """Pairs of eligible participants with an active link in either direction."""
    largest_group_size: int
    """The most eligible participants that such pairs join; 0 if there is no pair."""
    unlinked: Sequence[Organisation]
    """Eligible participants without any active link."""
    industrial: Sequence[Organisation]
    """Eligible participants with one of INDUSTRIAL_ROLES."""
    without_role: Sequence[Organisation]
    """Eligible participants whose cluster role is empty, so that they cannot be industrial."""
    at_share_benchmark: Sequence[Organisation]
    """Industrial participants whose declared share is at least SHARE_BENCHMARK_PERCENT."""
    below_share_benchmark: Sequence[Organisation]
    without_share: Sequence[Organisation]

    @property
    def density_percent(self) -> float:
        """Linked pairs as a share of all pairs of eligible participants, to one decimal."""
        possible_pairs = self.eligible_count * (self.eligible_count - 1) // 2
        return round(100 * self.pair_count / possible_pairs, 1) if possible_pairs else 0.0


def measure(participants: Sequence[Organisation], links: Sequence[Link]) -> Connectedness:
    """Compute the figures, in linear time. Links that are not confirmed do not count."""
    confirmed = [link for link in links if link.is_confirmed]
    active = [link for link in confirmed if link.is_active]
    eligible = [each for each in participants if each.votes]
    neighbours = find_neighbours([each.id for each in eligible], active)
    linked_ids = {side_id for link in active for side_id in link.side_ids}
    group_sizes = [len(group) for group in list_groups(neighbours) if len(group) > 1]
    industrial = [each for each in eligible if each.details.cluster_role in INDUSTRIAL_ROLES]
    shares = [(each, int(share)) for each in industrial if (share := each.details.cluster_share)]
    return Connectedness(
        participants=participants,
        links=confirmed,
        active_count=len(active),
        eligible_count=len(eligible),
        pair_count=sum(map(len, neighbours.values())) // 2,
        largest_group_size=max(group_sizes, default=0),
        unlinked=[each for each in eligible if each.id not in linked_ids],
        industrial=industrial,
        without_role=[each for each in eligible if not each.details.cluster_role],
        at_share_benchmark=[each for each, share in shares if share >= SHARE_BENCHMARK_PERCENT],
        below_share_benchmark=[each for each, share in shares if share < SHARE_BENCHMARK_PERCENT],
        without_share=[each for each in industrial if not each.details.cluster_share],
    )


def find_neighbours(ids: Iterable[int], links: Iterable[Link]) -> Neighbours:
    """Return the partners of each id, counting only links with both sides among `ids`."""
    neighbours: dict[int, set[int]] = {id_: set() for id_ in ids}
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
            if (id_ := stack.pop()) not in seen:
                seen.add(id_)
                group.append(id_)
                stack += neighbours[id_]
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
            others = [id_ for id_ in best if id_ != moved_id]
            options = ([*others[:at], moved_id, *others[at:]] for at in range(len(group)))
            best = min(options, key=lambda option: total_arc_length(option, neighbours))
        order += best
    return order


def total_arc_length(order: Sequence[int], neighbours: Neighbours) -> int:
    """Return the sum, in lines, of the distances between partners."""
    line = {id_: index for index, id_ in enumerate(order)}
    return sum(abs(line[one] - line[other]) for one in order for other in neighbours[one]) // 2
