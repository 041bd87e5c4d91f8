"""When a link counts, and the figures and the map of connectedness."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

import pytest

from bot.features.people.models import (
    Organisation,
    OrganisationDetails,
    OrganisationStatus,
)
from bot.lib.refusal import Refusal
from bot.plugins.cooperation import rules
from bot.plugins.cooperation.demo import load_links
from bot.plugins.cooperation.map_by_roles import map_for_members
from bot.plugins.cooperation.models import Link, LinkKind, LinkState
from bot.sandbox.demo.cluster import load_participants


def link(supplier_id: int, customer_id: int, *, is_active: bool = True) -> Link:
    return Link(
        supplier_id=supplier_id,
        customer_id=customer_id,
        supplier_name=str(supplier_id),
        customer_name=str(customer_id),
        kind=LinkKind.SUPPLY,
        subject="Титан",
        is_active=is_active,
        state=LinkState.CONFIRMED,
        asked_id=customer_id,
    )


def party(
    id_: int, role: str | None = "supplier", *, votes: bool = True, share: int | None = None
) -> Organisation:
    details = OrganisationDetails(
        full_name=str(id_),
        short_name=str(id_),
        cluster_role=role,
        cluster_share=None if share is None else str(share),
    )
    status = OrganisationStatus.VOTES if votes else OrganisationStatus.OBSERVES
    return Organisation(id_, details, status)


def parties(count: int) -> list[Organisation]:
    return [party(id_) for id_ in range(1, count + 1)]


def ids(found: Sequence[Organisation]) -> list[int]:
    return [each.id for each in found]


def demo_figures() -> rules.Connectedness:
    """The reference cluster is the demo without its last participant, who joined later."""
    data = load_links()
    confirmed = {p.id: p for p in load_participants()[:-1] if p.status == "listed"}
    members = [
        party(p.number, p.cluster_role, votes=p.voting, share=data.shares.get(p.id))
        for p in confirmed.values()
    ]
    links = [
        link(
            confirmed[one.supplier].number, confirmed[one.customer].number, is_active=one.is_active
        )
        for one in data.links
    ]
    return rules.measure(members, links)


def test_demo_cluster_gives_the_reference_figures() -> None:
    figures = demo_figures()
    assert (len(figures.links), figures.active_count, figures.pair_count) == (24, 22, 21)
    assert ids(figures.industrial) == [2, 3, 4, 5, 6, 7, 8, 9, 10, 12, 19, 20]
    assert ids(figures.at_share_benchmark) == [2, 3, 4, 5, 7, 8, 9, 10, 12, 19, 20]
    assert ids(figures.below_share_benchmark) == [6]
    assert ids(figures.unlinked) == [6]
    assert (figures.largest_group_size, figures.density_percent) == (19, 11.1)


@pytest.mark.parametrize(
    ("own_ids", "expected"),
    [
        ([1], (LinkState.PROPOSED, (2,), False)),
        ([2, 3], (LinkState.PROPOSED, (1,), False)),
        ([1, 2], (LinkState.CONFIRMED, (2,), False)),
        ([3], (LinkState.CONFIRMED, (1, 2), True)),
    ],
)
def test_who_answers_depends_on_whom_the_author_acts_for(own_ids, expected) -> None:
    stated = rules.state_link(link(1, 2), own_ids, is_staff=True)
    assert (stated.state, stated.answering_ids, stated.is_entered) == expected


def test_member_cannot_turn_a_link_into_one_of_others() -> None:
    with pytest.raises(Refusal):
        rules.edit_link(link(1, 2), link(3, 2), [1], is_staff=False)


def test_an_edit_reopens_a_disputed_link() -> None:
    disputed = replace(link(1, 2), state=LinkState.DISPUTED)
    by_staff = rules.edit_link(disputed, link(1, 2), [], is_staff=True)
    assert by_staff == replace(disputed, state=LinkState.PROPOSED)
    assert not rules.may_enter_answer(disputed)
    assert rules.may_enter_answer(rules.edit_link(disputed, link(1, 2), [1], is_staff=False))


@pytest.mark.parametrize("state", [LinkState.CONFIRMED, LinkState.PROPOSED])
@pytest.mark.parametrize("contract_side_id", [1, 2])
def test_merge_keeps_the_link_with_a_contract_in_its_own_state(
    state: LinkState, contract_side_id: int
) -> None:
    signed = replace(link(contract_side_id, 3), id=2, has_contract=True, contract="5", state=state)
    plain = replace(link(3 - contract_side_id, 3), id=1)
    [(ended, kept)] = rules.plan_merge([plain, signed], 1, 2)
    assert (ended.id, kept) == (1, replace(signed, supplier_id=2))


def test_merge_keeps_both_of_two_contracts_and_that_a_link_is_active() -> None:
    first = replace(link(1, 3, is_active=False), id=1, has_contract=True, contract="5")
    second = replace(link(2, 3), id=2, has_contract=True, contract="7")
    assert rules.plan_merge([first, second], 1, 2) == []
    [(_ended, kept)] = rules.plan_merge([first, replace(link(2, 3), id=2)], 1, 2)
    assert (kept.contract, kept.is_active) == ("5", True)


def test_duplicate_has_the_same_direction_and_words() -> None:
    stored = replace(link(1, 2), id=1)
    assert rules.find_duplicate(replace(link(1, 2), subject="титан."), [stored]) == stored
    assert rules.find_duplicate(link(2, 1), [stored]) is None


def test_empty_cluster_has_zeros_and_no_map() -> None:
    figures = rules.measure([], [])
    assert (figures.largest_group_size, figures.density_percent) == (0, 0)
    assert map_for_members(figures) is None


def test_pair_counts_once_and_only_if_confirmed_active_and_voting() -> None:
    members = [*parties(4), party(5, votes=False)]
    proposed = replace(link(3, 4), state=LinkState.PROPOSED)
    links = [link(1, 2), link(2, 1), link(2, 3, is_active=False), proposed, link(4, 5)]
    figures = rules.measure(members, links)
    assert (len(figures.links), figures.pair_count, figures.largest_group_size) == (4, 1, 2)
    assert ids(figures.unlinked) == [3]


def test_share_at_the_benchmark_reaches_it_and_a_missing_one_is_not_zero() -> None:
    shares = enumerate((20, 19, 0, None), 1)
    figures = rules.measure([party(id_, share=share) for id_, share in shares], [])
    assert ids(figures.at_share_benchmark) == [1]
    assert ids(figures.below_share_benchmark) == [2, 3]
    assert ids(figures.without_share) == [4]


def test_participant_without_a_role_is_not_industrial() -> None:
    figures = rules.measure([party(1), party(2, None), party(3, "authority")], [])
    assert (ids(figures.industrial), ids(figures.without_role)) == ([1], [2])


def test_chain_of_thousands_is_one_group() -> None:
    chain = [link(id_, id_ + 1) for id_ in range(1, 3000)]
    assert rules.measure(parties(3000), chain).largest_group_size == 3000


def test_only_an_active_link_with_a_contract_counts_as_contracted():
    contracted = replace(link(1, 2), has_contract=True)
    planned = replace(link(2, 3, is_active=False), has_contract=True)
    without_contract = replace(link(3, 4), contract="№ 5 от 11.05.2026")

    figures = rules.measure(parties(4), [contracted, planned, without_contract])

    assert figures.contracted_links == [contracted]
    assert figures.planned_links == [planned]
    assert figures.planned_count == 1
    assert ids(figures.industrial_with_contract) == [1, 2]
