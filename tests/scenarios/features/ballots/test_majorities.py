"""A body that needs more than a simple majority cannot decide by most votes or by a ranking."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.models import (
    Ballot,
    BallotKind,
    BallotSubjectKind,
    Threshold,
    Verdict,
    VotingTerms,
)
from bot.features.assembly.operations import ballots
from bot.framework.records.callbacks import EditRecord
from bot.lib.refusal import Refusal
from tests.support.labels import ru
from tests.support.records.clients import PageClient
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.absentee import compose_choice, compose_vote, latest_vote
from tests.support.steps.agenda import list_items, open_hands
from tests.support.steps.callbacks import press
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER
from tests.support.world import World

OPTIONS = assembly.options("Принять устав", "Отклонить", "Отложить")
MOST_VOTES = {
    "kind": BallotKind.CHOICE,
    "options": OPTIONS,
    "terms": VotingTerms(threshold=Threshold.PLURALITY),
}
RANKING = {"kind": BallotKind.RANKING, "options": OPTIONS, "max_marks": 3}
TWO_TO_ONE = {1: "A", 2: "A", 3: "B", 4: "abstain", 5: "abstain"}
THREE_QUARTERS = "threshold = 'three_quarters'"


@cached_step
async def set_up(world: World) -> None:
    await add_voters(world, 2, 3, 4, 5, 6)


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up(world)
    return world


async def set_rule(world: World, rule: str = THREE_QUARTERS, body_id: int = 1) -> None:
    await world.execute(f"UPDATE bodies SET {rule} WHERE id = {body_id}")


async def prepare(world: World, **fields: object) -> Ballot:
    meeting = await assembly.add_meeting(world, "Об уставе")
    await assembly.check_in(world, meeting)
    return await assembly.add_ballot(world, meeting, "Устав", is_open=False, **fields)


async def open_ballot(world: World, ballot: Ballot) -> Ballot:
    return await as_organiser(world, lambda request: ballots.open_ballot(request, ballot))


async def count(world: World, ballot: Ballot, hands: dict[int, str]) -> Ballot:
    await assembly.enter_hands(world, ballot, dict(hands))
    return await assembly.close_ballot(world, ballot)


@pytest.mark.parametrize("rule", [THREE_QUARTERS, "base = 'eligible'"])
@pytest.mark.parametrize("seats", [1, 2])
async def test_prepared_choice_must_reach_the_majority_and_says_so(cluster, rule, seats):
    ballot = await prepare(cluster, **MOST_VOTES, seats=seats, max_marks=seats)
    await set_rule(cluster, rule)

    assert "«Больше голосов» не действует" in await open_hands(cluster, ballot)
    assert "Для решения нужно" in await cluster.presses_keys(ORGANISER, "hall-vote")
    assert (await count(cluster, ballot, TWO_TO_ONE)).verdict is not Verdict.ADOPTED


async def test_seats_of_a_body_still_go_by_most_votes(cluster: World):
    await set_rule(cluster)
    council_id = await assembly.add_body(cluster, "Совет", [])
    subject = {"subject_kind": BallotSubjectKind.BODY, "subject_id": council_id}
    ballot = await open_ballot(cluster, await prepare(cluster, **MOST_VOTES, **subject))

    assert (await count(cluster, ballot, TWO_TO_ONE)).verdict is Verdict.ADOPTED


@pytest.mark.parametrize("fields", [MOST_VOTES, RANKING])
async def test_open_ballot_keeps_its_rules_but_its_next_round_does_not(cluster, fields):
    ballot = await open_ballot(cluster, await prepare(cluster, **fields))
    await set_rule(cluster)
    ballot = await count(cluster, ballot, {1: "A", 2: "B"})
    assert ballot.verdict is Verdict.TIE

    following = await as_organiser(cluster, lambda request: ballots.add_next_round(request, ballot))
    following = await open_ballot(cluster, following)
    assert (following.kind, following.max_marks) == (BallotKind.CHOICE, 1)
    assert following.terms.threshold is Threshold.THREE_QUARTERS


async def test_prepared_ranking_is_not_offered_for_opening_until_it_is_edited(cluster: World):
    ballot = await prepare(cluster, **RANKING)
    await set_rule(cluster)

    assert ru("ballot-ranking-must-change") in await open_hands(cluster, ballot)
    assert ru("hall-vote") not in await cluster.all_labels(ORGANISER)
    with pytest.raises(Refusal, match="ballot-ranking-must-change"):
        await open_ballot(cluster, ballot)

    assert ru("ballot-ranking-too-weak") in await press(cluster, ORGANISER, EditRecord.of(ballot))
    await cluster.presses_keys(ORGANISER, "ballot-kind-choice", "record-save")
    await open_hands(cluster, ballot)
    assert ru("hall-vote") in await cluster.all_labels(ORGANISER)


@pytest.mark.parametrize("is_in_hall", [False, True])
async def test_form_offers_neither_a_ranking_nor_most_votes(cluster: World, is_in_hall: bool):
    await set_rule(cluster)
    if is_in_hall:
        [item] = await list_items(cluster, await assembly.add_meeting(cluster, "Об уставе"))
        await press(cluster, ORGANISER, callbacks.NewBallot(item.id))
        await cluster.presses_keys(ORGANISER, "ballot-kind-choice")
        await cluster.says(ORGANISER, "Устав\nПринять\nОтклонить")
    else:
        await compose_choice(cluster, "Устав", "Принять\nОтклонить")

    await cluster.presses_keys(ORGANISER, "label-ballot_kind")
    assert ru("ballot-kind-ranking") not in await cluster.all_labels(ORGANISER)
    assert ru("ballot-ranking-too-weak") in await cluster.says(ORGANISER, ru("ballot-kind-ranking"))
    await cluster.presses_keys(ORGANISER, "ballot-kind-choice", "label-ballot_majority")
    assert ru("ballot-majority-most_votes") not in await cluster.all_labels(ORGANISER)


@pytest.mark.parametrize("is_picked_later", [False, True])
async def test_most_votes_is_asked_again_when_the_body_needs_more(cluster, is_picked_later):
    council_id = await assembly.add_body(cluster, "Совет", [1, 2, 3])
    await set_rule(cluster, body_id=council_id)
    await compose_choice(cluster, "Устав", "Принять\nОтклонить")
    await cluster.presses_keys(ORGANISER, "label-ballot_majority", "ballot-majority-most_votes")

    if is_picked_later:
        shown = await cluster.presses(ORGANISER, ru("label-absentee_body"), "Совет")
    else:
        await set_rule(cluster)
        shown = await cluster.presses_keys(ORGANISER, "form-send-absentee_vote")
    assert ru("ballot-most-votes-too-weak") in shown
    await cluster.presses_keys(ORGANISER, "ballot-majority-body", "form-send-absentee_vote")
    [ballot] = (await latest_vote(cluster)).ballots
    assert ballot.terms == replace(VotingTerms(), threshold=Threshold.THREE_QUARTERS)


async def test_ranking_is_among_the_first_choices_while_the_rules_allow_it(cluster: World):
    await press(cluster, ORGANISER, callbacks.NewAbsenteeVote())
    assert ru("ballot-kind-ranking") in cluster.labels(ORGANISER)
    await cluster.presses_keys(ORGANISER, "ballot-kind-ranking")
    await cluster.says(ORGANISER, "Где провести форум?\nТомск\nОмск")
    await cluster.presses_keys(ORGANISER, "form-send-absentee_vote")
    [ballot] = (await latest_vote(cluster)).ballots
    assert (ballot.kind, ballot.max_marks) == (BallotKind.RANKING, 2)

    await set_rule(cluster)
    await press(cluster, ORGANISER, callbacks.NewAbsenteeVote())
    assert ru("ballot-kind-choice") in cluster.labels(ORGANISER)
    assert ru("ballot-kind-ranking") not in cluster.labels(ORGANISER)


async def test_form_offers_only_majorities_that_are_stricter(cluster: World):
    await set_rule(cluster)
    await compose_vote(cluster)
    await cluster.presses_keys(ORGANISER, "label-ballot_majority")

    keys = ("ballot-majority-body", "ballot-majority-unanimous", "form-back")
    assert cluster.labels(ORGANISER) == [ru(key) for key in keys]


async def test_page_offers_most_votes_only_for_a_body_that_allows_it(cluster: World):
    await set_rule(cluster)
    council_id = await assembly.add_body(cluster, "Совет", [1, 2, 3])
    staff = await PageClient.connect(cluster, ORGANISER)
    await staff.send(callbacks.NewAbsenteeVote())
    await staff.page.presses(ru("ballot-kind-choice"))

    assert f"""data-when-any='{{"absentee_body": ["{council_id}"]}}'""" in staff.page.html
    fields = {"ballot_question": "Где?", "ballot_options": "Омск\nТомск"}
    fields["ballot_majority"] = "most_votes"
    assert ru("ballot-most-votes-too-weak") in await staff.page.fills(**fields, absentee_body="1")
    assert ru("review-card") in await staff.page.fills(**fields, absentee_body=str(council_id))
