"""When a link counts, and how closely the participants are linked."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from bot.features.people.models import Organisation
from bot.lib.parsing.text_folding import fold_words
from bot.lib.refusal import Refusal
from bot.plugins.cooperation.models import Link, LinkState

INDUSTRIAL_ROLES = frozenset({"core_manufacturer", "supplier", "engineering"})
SHARE_BENCHMARK_PERCENT = 20
"""How much of an industrial participant's output the others should use; not a legal test.

Source: Russian Government decree 779 of 31.07.2015, in its first wording.
"""

Neighbours = Mapping[int, set[int]]
"""The partners of each organisation, whether suppliers or customers: id -> ids."""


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

    No answer outlasts an edit (product rule 3). A side's edit states the link anew, and so does one
    that gives it another side. After any other edit by staff, the side that was asked is asked
    again; a link that staff stated goes on counting as their entry.
    """
    has_other_sides = set(new.side_ids) != set(old.side_ids)
    is_edited_by_side = not set(own_ids).isdisjoint(old.side_ids)
    if has_other_sides or is_edited_by_side or old.asked_id is None:
        edited = state_link(new, own_ids, is_staff=is_staff)
    else:
        edited = replace(new, state=LinkState.PROPOSED, asked_id=old.asked_id, is_entered=False)
    is_asked_again = edited.state is LinkState.PROPOSED and not has_other_sides
    return replace(edited, is_changed=is_asked_again and (old.is_confirmed or old.is_changed))


def answer_link(link: Link, side_id: int, state: LinkState, *, is_entered: bool) -> Link:
    """Return a link that a side has confirmed or disputed.

    Confirming a link that staff stated leaves both sides free to dispute it.
    """
    if link.asked_id is None and state is LinkState.CONFIRMED:
        if side_id == link.supplier_id:
            return replace(link, has_supplier_confirmed=True, is_changed=False)
        return replace(link, has_customer_confirmed=True, is_changed=False)
    return replace(
        link,
        state=state,
        asked_id=side_id,
        is_entered=is_entered,
        is_changed=False,
        has_supplier_confirmed=False,
        has_customer_confirmed=False,
    )


def may_enter_answer(link: Link) -> bool:
    """Return whether staff may answer for the asked side. They never replace its own answer."""
    return link.asked_id is not None and (link.state is LinkState.PROPOSED or link.is_entered)


def find_duplicate(link: Link, others: Iterable[Link]) -> Link | None:
    """Return another link with the same sides, kind and subject, ignoring case and punctuation."""
    for other in others:
        if other.id != link.id and _duplicate_key(other) == _duplicate_key(link):
            return other
    return None


def _duplicate_key(link: Link) -> tuple[object, ...]:
    return link.side_ids, link.kind, fold_words(link.subject)


class DoubledLink(NamedTuple):
    """A link that a merge ends, because another says the same."""

    ended: Link
    kept: Link


def plan_merge(links: Iterable[Link], duplicate_id: int, survivor_id: int) -> list[DoubledLink]:
    """Return the links that merging two organisations doubles, each with the one that stays.

    The one with a contract stays, in its own state, so that nobody's confirmation comes to stand on
    a contract that they did not see. Links with different contracts both stay. A planned link that
    stays becomes active if the sides have confirmed its double as active.
    """
    moved = [
        _move_side(link, duplicate_id, survivor_id)
        for link in links
        if set(link.side_ids) != {duplicate_id, survivor_id}
    ]

    staying: list[Link] = []
    doubled = []
    for link in sorted(moved, key=_rank_in_merge):
        kept = find_duplicate(
            link, [each for each in staying if link.contract in {None, each.contract}]
        )
        if kept is None:
            staying.append(link)
            continue
        if link.is_active and link.is_agreed and kept.is_confirmed:
            kept = replace(kept, is_active=True)
        doubled.append(DoubledLink(link, kept))
    return doubled


def _move_side(link: Link, old_id: int, new_id: int) -> Link:
    """Return a link with another organisation in one side's place, under the old name."""
    if link.asked_id == old_id:
        link = replace(link, asked_id=new_id)
    if link.supplier_id == old_id:
        return replace(link, supplier_id=new_id)
    if link.customer_id == old_id:
        return replace(link, customer_id=new_id)
    return link


def _rank_in_merge(link: Link) -> tuple[int, ...]:
    """Return a sort key that puts first the link which should stay."""
    return (
        link.state is LinkState.DISPUTED,
        not link.has_contract,
        not link.contract,
        not link.is_confirmed,
        not link.is_agreed,
        not link.is_active,
        link.id,
    )


@dataclass(frozen=True)
class Connectedness:
    """The figures of a cluster. "Eligible" participants are those with a vote."""

    participants: Sequence[Organisation]
    """All participants, observers included, ordered by name."""
    links: Sequence[Link]
    """The links that count, active and planned: those confirmed, and those that staff entered."""
    active_count: int
    """How many of those links are active."""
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
    """Industrial participants whose declared share is lower."""
    without_share: Sequence[Organisation]
    """Industrial participants that have declared no share."""

    @property
    def planned_count(self) -> int:
        return len(self.links) - self.active_count

    @property
    def active_links(self) -> list[Link]:
        return [link for link in self.links if link.is_active]

    @property
    def planned_links(self) -> list[Link]:
        return [link for link in self.links if not link.is_active]

    @property
    def contracted_links(self) -> list[Link]:
        """The active links for which a contract is stated, whether or not it may be printed."""
        return [link for link in self.active_links if link.has_contract]

    @property
    def industrial_with_contract(self) -> list[Organisation]:
        """The industrial participants that are a side of one of `contracted_links`."""
        side_ids = count_by_side(self.contracted_links).keys()
        return [participant for participant in self.industrial if participant.id in side_ids]

    @property
    def density_percent(self) -> float:
        """Linked pairs as a share of all pairs of eligible participants, to one decimal."""
        possible_pairs = self.eligible_count * (self.eligible_count - 1) // 2
        if possible_pairs == 0:
            return 0.0
        return round(100 * self.pair_count / possible_pairs, 1)


def count_by_side(links: Iterable[Link]) -> Counter[int]:
    """Count the links of each organisation, whether it supplies or receives."""
    counts: Counter[int] = Counter()
    for link in links:
        counts.update(link.side_ids)
    return counts


def measure(participants: Sequence[Organisation], links: Sequence[Link]) -> Connectedness:
    """Compute the figures, in linear time. Links that are not confirmed do not count."""
    confirmed = [link for link in links if link.is_confirmed]
    active = [link for link in confirmed if link.is_active]
    eligible = [participant for participant in participants if participant.votes]
    neighbours = find_neighbours([participant.id for participant in eligible], active)
    group_sizes = [len(group) for group in list_groups(neighbours) if len(group) > 1]
    linked_ids = count_by_side(active).keys()

    industrial = [
        participant
        for participant in eligible
        if participant.details.cluster_role in INDUSTRIAL_ROLES
    ]
    at_share_benchmark = []
    below_share_benchmark = []
    without_share = []
    for participant in industrial:
        share = participant.details.cluster_share
        if not share:
            without_share.append(participant)
        elif int(share) >= SHARE_BENCHMARK_PERCENT:
            at_share_benchmark.append(participant)
        else:
            below_share_benchmark.append(participant)

    return Connectedness(
        participants=participants,
        links=confirmed,
        active_count=len(active),
        eligible_count=len(eligible),
        pair_count=sum(len(partner_ids) for partner_ids in neighbours.values()) // 2,
        largest_group_size=max(group_sizes, default=0),
        unlinked=[participant for participant in eligible if participant.id not in linked_ids],
        industrial=industrial,
        without_role=[
            participant for participant in eligible if not participant.details.cluster_role
        ],
        at_share_benchmark=at_share_benchmark,
        below_share_benchmark=below_share_benchmark,
        without_share=without_share,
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
    groups = []
    seen_ids = set()
    for first_id in neighbours:
        group = []
        stack = [first_id]
        while stack:
            current_id = stack.pop()
            if current_id not in seen_ids:
                seen_ids.add(current_id)
                group.append(current_id)
                stack += neighbours[current_id]
        if group:
            groups.append(group)
    return groups
