"""By-elections, the order in which elections take effect, and an election that creates its body."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta
from itertools import permutations
from typing import Any

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.models import Ballot, BallotKind, BallotSubjectKind, Body, Option
from bot.features.assembly.operations import ballots, integrity
from bot.features.bodies import services
from bot.features.decisions.wording import decision_text
from bot.features.meetings.hall.callbacks import PutToVote
from bot.features.people.models import OrganisationStatus
from bot.framework.forms.callbacks import ResumeForm
from bot.framework.records.callbacks import EditRecord
from bot.framework.request import Request
from tests.support import users
from tests.support.labels import ru
from tests.support.steps import assembly
from tests.support.steps.absentee import latest_vote, let_assembly_vote, reach_deadline
from tests.support.steps.agenda import list_items
from tests.support.steps.bodies import create_body, open_body
from tests.support.steps.callbacks import press
from tests.support.steps.live_cards import advance_time
from tests.support.steps.minutes import person_id
from tests.support.steps.people import as_organiser, change_status
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

NUMBERS = [number for number in range(1, 12) if users.participant(number).voting][:7]
PEOPLE = [VOTER_BASE + number for number in NUMBERS]
NAMES = [users.participant(number).short_name for number in NUMBERS]
COUNCIL = "Совет кластера"
COUNCIL_ID = 2
WHOLE = BallotSubjectKind.BODY
BY_ELECTION = BallotSubjectKind.BY_ELECTION
ELECTION_KIND = (ru("ballot-kind-election"), ru("ballot-elects-organisations"))
OPENLY = (ru("form-complete"), ru("ballot-procedure-open"))
"""The presses that lead from the candidates to the review."""
ASSEMBLY = ru("body-assembly")


@pytest.fixture
async def cluster(world: World) -> World:
    """The organisation at index N has the id N + 1."""
    await add_voters(world, *NUMBERS)
    return world


async def load_council(world: World) -> Body:
    return await as_organiser(world, lambda request: request.store.bodies.get(COUNCIL_ID))


async def list_body_names(world: World) -> list[object]:
    return [name for (name,) in await world.rows("SELECT name FROM bodies WHERE id > 1")]


async def count_hands(world: World, ballot: Ballot, choices: Sequence[str]) -> Ballot:
    await assembly.enter_hands(world, ballot, dict(enumerate(choices, 1)))
    return await assembly.close_ballot(world, ballot)


async def elect(
    world: World, kind: BallotSubjectKind, *winner_ids: int, seats: int = 0, **meeting_fields: Any
) -> Ballot:
    """Count an election that these win against organisations 6 and 7. It awaits the signature."""
    await advance_time(world, days=1)
    meeting = await assembly.add_meeting(world, called_at=None, **meeting_fields)
    await assembly.check_in(world, meeting, [1, 2, 3, 4])
    ballot = await assembly.add_ballot(
        world,
        meeting,
        "Избрать в совет кластера",
        kind=BallotKind.CHOICE,
        options=tuple(Option(str(id_), NAMES[id_ - 1]) for id_ in (*winner_ids, 6, 7)),
        seats=seats or len(winner_ids),
        max_marks=seats or len(winner_ids),
        subject_kind=kind,
        subject_id=COUNCIL_ID,
    )
    return await count_hands(world, ballot, ["ABCDE"[: len(winner_ids)]] * 4)


async def edit_list(world: World, *member_ids: int) -> None:
    def work(request: Request) -> None:
        old = request.store.bodies.get(COUNCIL_ID)
        services.save(request, old, replace(old, member_ids=member_ids))

    await as_organiser(world, work)


async def start_hall_ballot(world: World) -> None:
    [item] = await list_items(world, await assembly.add_meeting(world, called_at=None))
    await press(world, ORGANISER, callbacks.NewBallot(item.id))


# The form


@pytest.mark.essential
async def test_remote_by_election_adds_its_winner_and_the_card_says_how_each_came(cluster: World):
    await create_body(cluster, COUNCIL)
    await assembly.finalise(cluster, await elect(cluster, WHOLE, 1))
    await edit_list(cluster, 1, 2)
    await cluster.settle()
    await open_body(cluster, COUNCIL)
    await cluster.presses(ORGANISER, ru("body-elect"), ru("ballot-election-effect-add"), ASSEMBLY)
    await cluster.says(ORGANISER, "1")
    assert not {NAMES[0], NAMES[1]} & set(cluster.labels(ORGANISER))
    await cluster.says(ORGANISER, NAMES[0])
    assert ru("form-complete") in cluster.labels(ORGANISER)  # without a count of ticks
    await cluster.says(ORGANISER, NAMES[2], NAMES[3])
    await cluster.presses(ORGANISER, *OPENLY, ru("form-send-absentee_vote"))

    notice = cluster.screen(PEOPLE[0])
    assert ru("ballot-is-by-election") in notice
    assert ru("ballot-seats", seats=1) in notice
    assert COUNCIL.lower() in notice
    assert ru("ballot-seats-in-body", body=COUNCIL, seats=1) not in notice
    for person in PEOPLE[:4]:
        await cluster.presses(person, NAMES[2])
    await reach_deadline(cluster, await latest_vote(cluster))

    card = await open_body(cluster, COUNCIL)
    assert f"По итогам выборов 3 марта\n• {NAMES[0]}" in card
    assert f"Внесли организаторы\n• {NAMES[1]}" in card
    assert NAMES[2] in card.partition("По итогам довыборов ")[2]
    assert NAMES[3] not in card
    resolution = await as_organiser(
        cluster, lambda r: r.app.in_default_language(decision_text(r.store.decisions.get(2)))
    )
    assert resolution == f"Дополнительно избрать в {COUNCIL.lower()}: {NAMES[2]}."


async def test_sitting_members_stand_when_the_whole_body_is_elected(cluster: World):
    await create_body(cluster, COUNCIL, NAMES[0])
    await cluster.presses(
        ORGANISER, ru("body-elect"), ru("ballot-election-effect-replace"), ASSEMBLY
    )
    await cluster.says(ORGANISER, "1")
    await cluster.says(ORGANISER, NAMES[0], NAMES[1])
    await cluster.presses(ORGANISER, *OPENLY, ru("form-send-absentee_vote"))
    assert ru("ballot-is-election") in cluster.screen(PEOPLE[3])


async def test_body_whose_election_awaits_the_signature_can_have_a_by_election(cluster: World):
    await create_body(cluster, COUNCIL)
    await elect(cluster, WHOLE, 1, 2)
    await cluster.presses(ORGANISER, ru("body-elect"))
    assert ru("ballot-election-effect-add") in cluster.labels(ORGANISER)


async def test_by_election_in_a_hall_is_edited_and_committed(cluster: World):
    await create_body(cluster, COUNCIL, NAMES[0])
    await start_hall_ballot(cluster)
    await cluster.presses(ORGANISER, *ELECTION_KIND, COUNCIL, ru("ballot-election-effect-replace"))
    await cluster.says(ORGANISER, "1")
    await cluster.says(ORGANISER, NAMES[1], NAMES[2])
    await cluster.presses(ORGANISER, *OPENLY, ru("form-send-ballot"))
    await press(cluster, ORGANISER, EditRecord(1, "ballot"))
    await cluster.presses(
        ORGANISER,
        ru("label-ballot_election_effect"),
        ru("ballot-election-effect-add"),
        ru("record-save"),
    )
    prepared = await press(cluster, PEOPLE[0], callbacks.ShowBallot(1))
    assert COUNCIL.lower() in prepared
    assert ru("ballot-seats", seats=1) in prepared
    await press(cluster, ORGANISER, PutToVote(1))
    card = await press(cluster, PEOPLE[0], callbacks.ShowBallot(1))
    assert ru("ballot-is-by-election") in card
    assert ru("ballot-seats", seats=1) in card
    assert COUNCIL.lower() in card
    assert COUNCIL not in card

    await cluster.execute("UPDATE ballots SET subject_kind = 'body'")
    assert await as_organiser(cluster, lambda r: integrity.find_mismatches(r.store, 1))


async def prepare_hall_election(world: World, effect: str) -> None:
    """Organisations 2, 3 and 4 stand for one seat of a council that has organisation 1."""
    await create_body(world, COUNCIL, NAMES[0])
    await start_hall_ballot(world)
    await world.presses(ORGANISER, *ELECTION_KIND, COUNCIL, effect)
    await world.says(ORGANISER, "1", *NAMES[1:4])
    await world.presses(ORGANISER, *OPENLY, ru("form-send-ballot"))


async def reword_prepared_ballot(world: World) -> Ballot:
    await world.presses(ORGANISER, ru("label-ballot_question"))
    await world.says(ORGANISER, "Избрать в новый совет")
    await world.presses(ORGANISER, ru("record-save"))
    return await assembly.load_ballot(world, 1)


@pytest.mark.parametrize(("successor_id", "candidate_ids"), [(6, {3, 4, 6}), (3, {3, 4})])
async def test_edit_of_an_election_puts_the_successor_in_place_of_a_merged_candidate(
    cluster: World, successor_id: int, candidate_ids: set[int]
):
    await prepare_hall_election(cluster, ru("ballot-election-effect-replace"))
    await as_organiser(cluster, lambda r: r.store.organisations.merge(2, 5, r.now))
    await as_organiser(cluster, lambda r: r.store.organisations.merge(5, successor_id, r.now))

    assert "#2" not in await press(cluster, ORGANISER, EditRecord(1, "ballot"))
    await cluster.presses(ORGANISER, ru("label-ballot_candidates"))
    assert f"✓ {NAMES[successor_id - 1]}" in str(cluster.labels(ORGANISER))
    await cluster.presses(ORGANISER, ru("form-complete"))
    ballot = await reword_prepared_ballot(cluster)
    assert len(ballot.options) == len(candidate_ids)
    assert set(ballot.options) == {Option(str(id_), NAMES[id_ - 1]) for id_ in candidate_ids}


async def test_by_election_can_be_reworded_after_a_candidate_has_joined_the_body(cluster: World):
    await prepare_hall_election(cluster, ru("ballot-election-effect-add"))
    await edit_list(cluster, 1, 2)
    await press(cluster, ORGANISER, EditRecord(1, "ballot"))
    ballot = await reword_prepared_ballot(cluster)
    assert ballot.question == "Избрать в новый совет"
    assert len(ballot.options) == 3


async def test_page_ticks_no_deciding_answer_and_takes_no_sitting_member(cluster: World):
    await create_body(cluster, COUNCIL, NAMES[0])
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens(f"/bodies/{COUNCIL_ID}")
    await page.presses(ru("body-elect"))
    deciding = {"ballot_election_effect": "add", "absentee_body": "1", "ballot_procedure": "open"}
    assert not any(page.input_form.fields[key] for key in deciding)
    assert page.html.count("data-unless") == 1
    await page.fills(ballot_candidates="1 2 3", ballot_elected_seats="1", **deciding)
    assert f"в довыборах не участвуют: {NAMES[0]}" in await page.presses(
        ru("absentee-start-choice")
    )
    assert page.html.count('class="check ruled-out"') == 1
    await page.fills(ballot_candidates="2 3")
    await page.presses(ru("absentee-start-choice"))

    [ballot] = (await latest_vote(cluster)).ballots
    assert ballot.is_by_election
    assert {option.key for option in ballot.options} == {"2", "3"}


# A new body


@pytest.mark.parametrize("is_remote", [False, True])
@pytest.mark.parametrize("has_other_body", [False, True])
async def test_first_election_creates_its_body_only_when_it_is_submitted(
    cluster: World, is_remote: bool, has_other_body: bool
):
    if has_other_body:
        await create_body(cluster, "Комиссия", NAMES[0])
    if is_remote:
        await cluster.says(ORGANISER, "/ballot")
    else:
        await start_hall_ballot(cluster)
    await cluster.presses(ORGANISER, *ELECTION_KIND)
    assert (COUNCIL in cluster.labels(ORGANISER)) != has_other_body
    await let_assembly_vote(cluster, await cluster.says(ORGANISER, COUNCIL))
    await cluster.says(ORGANISER, "1", NAMES[0], NAMES[1])
    assert "Выборы в совет кластера" in await cluster.presses(ORGANISER, *OPENLY)
    assert COUNCIL not in await list_body_names(cluster)

    await cluster.presses(
        ORGANISER, ru("form-send-absentee_vote" if is_remote else "form-send-ballot")
    )
    assert (await list_body_names(cluster))[-1] == COUNCIL
    ballot = await assembly.load_ballot(cluster, 1)
    assert (ballot.subject_kind, ballot.subject_id) == (WHOLE, COUNCIL_ID + has_other_body)


async def test_first_election_creates_its_body_on_the_page(cluster: World):
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/ballots")
    await page.presses(ru("absentee-new"), *ELECTION_KIND)
    await page.fills(
        ballot_procedure="secret",
        ballot_new_body=COUNCIL,
        ballot_candidates="1 2 3",
        ballot_elected_seats="3",
    )
    await page.presses(ru("absentee-start-choice"))
    assert await list_body_names(cluster) == [COUNCIL]
    assert (await assembly.load_ballot(cluster, 1)).subject_id == COUNCIL_ID


async def test_draft_that_is_older_than_the_body_offers_it(cluster: World):
    await cluster.says(ORGANISER, "/ballot")
    await cluster.presses(ORGANISER, *ELECTION_KIND, COUNCIL)
    await cluster.says(ORGANISER, "1")
    await cluster.presses(ORGANISER, NAMES[0], NAMES[1], *OPENLY)
    await create_body(cluster, COUNCIL)

    await press(cluster, ORGANISER, ResumeForm(0, "absentee_vote"))
    refusal = await cluster.presses(
        ORGANISER, ru("ballot-another-body"), ru("form-send-absentee_vote")
    )
    assert "уже есть" in refusal
    await cluster.presses(ORGANISER, COUNCIL, ru("form-send-absentee_vote"))
    assert await list_body_names(cluster) == [COUNCIL]
    assert (await assembly.load_ballot(cluster, 1)).subject_id == COUNCIL_ID


async def test_chair_who_is_no_organiser_cannot_create_a_body(cluster: World):
    await create_body(cluster, COUNCIL)
    chair_id = await person_id(cluster, PEOPLE[0])
    [item] = await list_items(cluster, await assembly.add_meeting(cluster, chair_id=chair_id))
    await press(cluster, PEOPLE[0], callbacks.NewBallot(item.id))
    await cluster.presses(PEOPLE[0], *ELECTION_KIND, ru("form-back"))
    assert cluster.labels(PEOPLE[0])[0].startswith(f"✓ {COUNCIL}")
    assert ru("ballot-another-body") not in cluster.labels(PEOPLE[0])


# The order of elections


@pytest.mark.parametrize("order", list(permutations(range(3))))
async def test_election_and_its_by_elections_may_be_signed_in_any_order(
    cluster: World, order: tuple[int, ...]
):
    await create_body(cluster, COUNCIL, NAMES[4])
    held = [
        await elect(cluster, WHOLE, 1, 2),
        await elect(cluster, BY_ELECTION, 3),
        await elect(cluster, BY_ELECTION, 4),
    ]
    for index in order:
        await assembly.finalise(cluster, held[index])
    council = await load_council(cluster)
    assert council.member_ids == (1, 2, 3, 4)
    assert council.election_ids == {1: held[0].id, 2: held[0].id, 3: held[1].id, 4: held[2].id}


@pytest.mark.parametrize("kind", [WHOLE, BY_ELECTION])
@pytest.mark.parametrize("order", [(0, 1), (1, 0)])
async def test_later_election_of_the_whole_body_prevails(
    cluster: World, kind: BallotSubjectKind, order: tuple[int, int]
):
    await create_body(cluster, COUNCIL, NAMES[4])
    held = [await elect(cluster, kind, 3), await elect(cluster, WHOLE, 1, 2)]
    await assembly.finalise(cluster, held[order[0]])
    await edit_list(cluster, *(await load_council(cluster)).member_ids, 6)
    await assembly.finalise(cluster, held[order[1]])
    assert set((await load_council(cluster)).member_ids) - {6} == {1, 2}


async def test_old_election_that_is_entered_later_does_not_replace_a_newer_one(cluster: World):
    await create_body(cluster, COUNCIL)
    await assembly.finalise(cluster, await elect(cluster, WHOLE, 1, 2))
    last_month = cluster.clock.now() - timedelta(days=30)
    await assembly.finalise(cluster, await elect(cluster, WHOLE, 3, starts_at=last_month))
    assert (await load_council(cluster)).member_ids == (1, 2)


@pytest.mark.parametrize("kind", [WHOLE, BY_ELECTION])
async def test_next_round_adds_its_winners_and_keeps_what_staff_changed(
    cluster: World, kind: BallotSubjectKind
):
    await create_body(cluster, COUNCIL, NAMES[4])
    first = await elect(cluster, kind, 1, 2, seats=3)
    second = await as_organiser(
        cluster, lambda r: ballots.open_ballot(r, ballots.add_next_round(r, first))
    )
    assert second.subject_kind == kind
    await assembly.finalise(cluster, first)
    await edit_list(cluster, 1, 4)
    await assembly.finalise(cluster, await count_hands(cluster, second, ["B"] * 4))

    council = await load_council(cluster)
    assert council.member_ids == (1, 4, 7)
    assert council.election_ids == {1: first.id, 7: second.id}


async def test_by_election_follows_a_merge_and_skips_a_winner_that_has_left(cluster: World):
    await create_body(cluster, COUNCIL, NAMES[0])
    ballot = await elect(cluster, BY_ELECTION, 2, 3)
    meeting = await as_organiser(cluster, lambda r: r.store.meetings.get(ballot.meeting_id))
    await assembly.mark_left(cluster, meeting, 2)
    await change_status(cluster, NAMES[1], OrganisationStatus.FORMER)
    await as_organiser(cluster, lambda r: r.store.organisations.merge(3, 4, r.now))
    await assembly.finalise(cluster, ballot)
    await as_organiser(cluster, lambda r: r.store.organisations.merge(4, 5, r.now))

    council = await load_council(cluster)
    assert council.member_ids == (1, 5)
    assert council.election_ids == {5: ballot.id}


async def test_body_with_a_by_election_is_only_dissolved_and_then_gains_nobody(cluster: World):
    await create_body(cluster, COUNCIL, NAMES[0])
    ballot = await elect(cluster, BY_ELECTION, 2)
    await open_body(cluster, COUNCIL)
    await cluster.presses(ORGANISER, ru("body-cancel"))
    await cluster.says(ORGANISER, "Задача выполнена")
    await cluster.presses(ORGANISER, ru("body-cancel-yes"))
    await assembly.finalise(cluster, ballot)
    assert (await load_council(cluster)).member_ids == (1,)
