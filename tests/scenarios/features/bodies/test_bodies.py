"""Bodies: their lists and rules, elections, and dissolving them."""

from __future__ import annotations

from collections.abc import Sequence

import pytest

from bot.features.assembly.callbacks import ShowHands
from bot.features.assembly.models import (
    ASSEMBLY_ID,
    Ballot,
    BallotKind,
    BallotSubjectKind,
    Body,
    Option,
    Threshold,
    Verdict,
    VotingTerms,
)
from bot.features.assembly.operations import ballots
from bot.features.bodies.callbacks import NewBody
from bot.features.people.models import OrganisationStatus
from tests.support import users
from tests.support.labels import has_text, ru
from tests.support.steps import assembly
from tests.support.steps.announcements import ANNOUNCEMENT_TEXT, send_announcement
from tests.support.steps.bodies import create_body, open_bodies, open_body
from tests.support.steps.callbacks import dispatch_callbacks, press
from tests.support.steps.live_cards import advance_time
from tests.support.steps.people import as_organiser, change_status, open_organisation
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

ORGANISER = users.ORGANISER
NUMBERS = [number for number in range(1, 12) if users.participant(number).voting][:7]
PEOPLE = [VOTER_BASE + number for number in NUMBERS]
NAMES = [users.participant(number).short_name for number in NUMBERS]
COUNCIL_ID = 2


@pytest.fixture
async def cluster(world: World) -> World:
    """The organisation at index N has the id N + 1."""
    await add_voters(world, *NUMBERS)
    return world


def count_messages(world: World, person: int, text: str) -> int:
    return sum(text in message["text"] for message in world.messages(person))


async def read_log(world: World) -> str:
    return await (await telegram_user_browser(world, PEOPLE[-1])).opens("/activity")


async def list_member_ids(world: World) -> tuple[int, ...]:
    return (await world.app.database.read(lambda store: store.bodies.get(COUNCIL_ID))).member_ids


@pytest.mark.essential
async def test_working_group_needs_a_name_and_members_and_tells_each_once(cluster: World):
    card = await create_body(cluster, "Рабочая группа", *NAMES[:3])
    assert card.partition(ru("body-member-added"))[2].count("•") == 3
    assert "Кворум — не менее половины голосующих: 2 из 3." in card
    assert "не меньше 2 рабочих дней" in card
    told = [count_messages(cluster, person, "входит в состав") for person in PEOPLE[:4]]
    assert told == [1, 1, 1, 0]

    assert NAMES[0] in await open_body(cluster, "Рабочая группа", PEOPLE[-1])
    assert await cluster.all_labels(PEOPLE[-1]) == [ru("form-back")]
    assert f"Рабочая группа: в состав внесена организация {NAMES[0]}" in await read_log(cluster)


@pytest.mark.essential
async def test_three_votes_decide_in_a_working_group_of_three(cluster: World):
    await create_body(cluster, "Рабочая группа", *NAMES[:3])
    vote = await assembly.add_meeting(cluster, is_remote=True, body_id=COUNCIL_ID)
    ballot = await assembly.add_ballot(cluster, vote)
    for person in PEOPLE[:3]:
        await assembly.cast_vote(cluster, ballot, person, "for")
    assert (await assembly.close_ballot(cluster, ballot)).verdict is Verdict.ADOPTED
    await open_body(cluster, "Рабочая группа", PEOPLE[-1])
    assert "Заочное голосование" in await cluster.presses(PEOPLE[-1], ru("body-meetings"))


async def test_meeting_called_from_the_card_invites_only_the_members(cluster: World):
    await create_body(cluster, "Рабочая группа", *NAMES[:3])
    await cluster.presses(ORGANISER, ru("body-call-meeting"))
    await cluster.says(
        ORGANISER, "Об уставе", "20 марта 10:00", ru("meeting-mode-hall"), "Зал 2", "Разное"
    )
    await cluster.presses(ORGANISER, ru("form-send-meeting"))
    assert [count_messages(cluster, each, "Об уставе") for each in PEOPLE[:4]] == [1, 1, 1, 0]

    await open_body(cluster, "Рабочая группа")
    assert len(cluster.messages(ORGANISER)[-1]["buttons"]) <= 6
    await cluster.presses(ORGANISER, ru("body-repeat-meeting"))
    review = await cluster.says(ORGANISER, "20 апреля 10:00")
    assert "Рабочая группа" in review
    assert "Зал 2" in review


async def test_change_of_list_is_told_only_to_those_concerned(cluster: World):
    await create_body(cluster, "Совет", *NAMES[:2])
    before = len(cluster.messages(PEOPLE[1]))
    await cluster.presses(ORGANISER, ru("record-edit"), ru("label-body_members"))
    await cluster.says(ORGANISER, NAMES[0])
    await cluster.presses(ORGANISER, NAMES[0])
    await cluster.says(ORGANISER, NAMES[2])
    await cluster.presses(ORGANISER, ru("form-complete"), ru("record-save"))
    await advance_time(cluster, minutes=11)
    assert "больше не входит" in cluster.screen(PEOPLE[0])
    assert len(cluster.messages(PEOPLE[1])) == before
    assert "теперь входит" in cluster.screen(PEOPLE[2])
    assert f"Совет: из состава выбыла организация {NAMES[0]}" in await read_log(cluster)


async def test_assembly_has_editable_rules_and_cannot_be_removed(cluster: World):
    card = await open_body(cluster, ru("body-assembly"))
    assert "7 организаций\n7 с правом голоса\nВ него входят все участники" in card
    assert not {ru("record-delete"), ru("body-cancel"), ru("body-elect")} & {
        *await cluster.all_labels(ORGANISER)
    }
    await cluster.presses(ORGANISER, ru("record-edit"))
    assert not {ru("label-body_name"), ru("label-body_members")} & {
        *await cluster.all_labels(ORGANISER)
    }
    await cluster.presses(
        ORGANISER,
        ru("label-body_quorum"),
        ru("body-quorum-two_thirds"),
        ru("label-body_notice_days"),
    )
    assert "от 0 до 90" in await cluster.says(ORGANISER, "2 недели")
    await cluster.says(ORGANISER, "21 день")
    card = await cluster.presses(ORGANISER, ru("record-save"))
    assert "две трети голосующих: 5 из 7" in card
    assert "за 21 день" in card

    await advance_time(cluster, minutes=11)
    assert count_messages(cluster, PEOPLE[0], "Стало: Две трети") == 1
    assert "Изменены правила общего собрания" in await read_log(cluster)
    await dispatch_callbacks(cluster, ORGANISER, ["del:1:body"])
    assert "Общее собрание" in await open_bodies(cluster)


async def test_body_that_has_met_is_dissolved_and_leaves_the_pickers(cluster: World):
    await create_body(cluster, "Совет", *NAMES[:2])
    await assembly.add_meeting(cluster, body_id=COUNCIL_ID)
    await open_body(cluster, "Совет")
    assert ru("record-delete") not in await cluster.all_labels(ORGANISER)
    assert "причина роспуска" in await cluster.presses(ORGANISER, ru("body-cancel"))
    await cluster.says(ORGANISER, "Задача выполнена")
    assert "Состав распущен" in await cluster.presses(ORGANISER, ru("body-cancel-yes"))

    assert count_messages(cluster, PEOPLE[0], "Причина — Задача выполнена") == 1
    await open_body(cluster, "Совет")
    assert await cluster.all_labels(ORGANISER) == [
        ru("body-meetings"),
        ru("menu-decisions"),
        ru("record-history"),
        ru("form-back"),
    ]
    log = await read_log(cluster)
    assert "Совет: состав распущен" in log
    assert "Задача выполнена" not in log
    await cluster.says(ORGANISER, "/poll Где?\nТут\nТам")
    await cluster.presses_keys(ORGANISER, "poll-kind-opinion", "poll-anonymity-named")
    assert ru("label-poll_body") not in await cluster.all_labels(ORGANISER)


async def test_deleting_a_body_takes_back_its_messages(cluster: World):
    await create_body(cluster, "Совте", NAMES[0])
    await cluster.presses(ORGANISER, ru("record-delete"), ru("record-delete-yes"))
    assert count_messages(cluster, PEOPLE[0], "Совте") == 0
    assert "удалили совет или группу" in cluster.screen(PEOPLE[0])


async def test_membership_follows_a_merge(cluster: World):
    await create_body(cluster, "Совет", NAMES[0])
    await open_organisation(cluster, NAMES[0], ru("merge-button"), NAMES[1], ru("merge-yes"))
    assert await list_member_ids(cluster) == (2,)


async def test_announcement_to_a_body_reaches_only_its_members(cluster: World):
    await create_body(cluster, "Совет", *NAMES[:2])
    assert " · Совет" in await send_announcement(
        cluster, ANNOUNCEMENT_TEXT, ru("label-announcement_audience"), "Совет"
    )
    assert [count_messages(cluster, each, ANNOUNCEMENT_TEXT) for each in PEOPLE[:3]] == [1, 1, 0]


# Elections


async def hold_election(
    world: World, candidate_ids: Sequence[int], choices: Sequence[str], *, seats: int = 2
) -> Ballot:
    """Count an election by hands, which awaits the signature. A choice has a letter per mark."""
    meeting = await assembly.add_meeting(world)
    await assembly.check_in(world, meeting)
    ballot = await assembly.add_ballot(
        world,
        meeting,
        "Избрать совет",
        kind=BallotKind.CHOICE,
        options=tuple(Option(str(id_), NAMES[id_ - 1]) for id_ in candidate_ids),
        seats=seats,
        max_marks=seats,
        terms=VotingTerms(threshold=Threshold.PLURALITY),
        subject_kind=BallotSubjectKind.BODY,
        subject_id=COUNCIL_ID,
    )
    return await count_hands(world, ballot, choices)


async def count_hands(world: World, ballot: Ballot, choices: Sequence[str]) -> Ballot:
    await assembly.enter_hands(world, ballot, dict(enumerate(choices, 1)))
    return await assembly.close_ballot(world, ballot)


async def test_election_fills_the_body_only_once_it_is_final(cluster: World):
    assert "Состав пока не определён" in await create_body(cluster, "Совет")
    ballot = await hold_election(cluster, [3, 4, 5], ["AC", "AC", "AB", "C"])
    assert await list_member_ids(cluster) == ()

    await assembly.finalise(cluster, ballot)
    assert await list_member_ids(cluster) == (3, 5)
    await cluster.settle()
    card = await open_body(cluster, "Совет")
    assert card.partition("По итогам выборов 2 марта")[2].count("•") == 2
    assert ru("body-election") in await cluster.all_labels(ORGANISER)
    assert f"Совет: в состав избрана организация {NAMES[2]}" in await read_log(cluster)

    await cluster.presses(
        ORGANISER, ru("record-edit"), ru("label-body_quorum"), ru("body-quorum-two_thirds")
    )
    assert "По итогам выборов" in await cluster.presses(ORGANISER, ru("record-save"))
    await cluster.presses(ORGANISER, ru("record-edit"), ru("label-body_members"))
    await cluster.says(ORGANISER, NAMES[0])
    card = await cluster.presses(ORGANISER, ru("form-complete"), ru("record-save"))
    assert f"{ru('body-member-added')}\n• {NAMES[0]}" in card
    assert card.partition("По итогам выборов")[2].count("•") == 2


@pytest.mark.parametrize("order", [(0, 1), (1, 0)])
async def test_list_is_the_winners_of_all_final_rounds(cluster: World, order: tuple[int, int]):
    await create_body(cluster, "Совет", NAMES[0])
    first = await hold_election(cluster, [3, 4, 5], ["AB", "AC", "AB", "AC"])
    second = await as_organiser(
        cluster, lambda r: ballots.open_ballot(r, ballots.add_next_round(r, first))
    )
    rounds = [first, await count_hands(cluster, second, ["B", "B", "B", "A"])]
    for index in order:
        await assembly.finalise(cluster, rounds[index])
    assert await list_member_ids(cluster) == (3, 5)


async def test_vacant_seat_is_filled_by_a_next_round_and_the_elected_stay(cluster: World):
    await create_body(cluster, "Совет")
    first = await hold_election(cluster, [3, 4, 5], ["A"] * 4)
    await press(cluster, ORGANISER, ShowHands(first.id))
    await cluster.presses(ORGANISER, ru("hall-next-round"))
    await assembly.finalise(cluster, first)

    second = await as_organiser(
        cluster, lambda r: ballots.open_ballot(r, r.store.ballots.find_next_round(first.id))
    )
    await assembly.finalise(cluster, await count_hands(cluster, second, ["B"] * 4))

    assert await list_member_ids(cluster) == (3, 5)


@pytest.mark.parametrize(("choice", "member_ids"), [("for", (3,)), ("against", (1,))])
async def test_single_candidate_replaces_the_list_only_if_elected(
    cluster: World, choice: str, member_ids: tuple[int, ...]
):
    await create_body(cluster, "Совет", NAMES[0])
    await assembly.finalise(cluster, await hold_election(cluster, [3], [choice] * 5, seats=1))
    assert await list_member_ids(cluster) == member_ids


async def test_signer_is_told_that_the_election_has_replaced_their_organisation(cluster: World):
    await create_body(cluster, "Совет", NAMES[0])
    ballot = await hold_election(cluster, [3], ["for"] * 5, seats=1)

    await assembly.as_person(cluster, PEOPLE[0], lambda r: ballots.finalise(r, ballot))
    await cluster.settle()

    assert count_messages(cluster, PEOPLE[0], "больше не входит в состав") == 1


async def test_winner_that_was_merged_before_the_signature_is_followed(cluster: World):
    await create_body(cluster, "Совет")
    ballot = await hold_election(cluster, [3, 4, 5], ["AB"] * 4)
    await as_organiser(cluster, lambda r: r.store.organisations.merge(3, 6, r.now))
    await as_organiser(cluster, lambda r: r.store.organisations.merge(6, 7, r.now))
    await assembly.finalise(cluster, ballot)
    assert await list_member_ids(cluster) == (4, 7)


async def test_earlier_election_that_is_signed_late_does_not_replace_a_later_one(cluster: World):
    await create_body(cluster, "Совет")
    earlier = await hold_election(cluster, [3, 4, 5], ["AB"] * 4)
    await advance_time(cluster, days=1)
    await assembly.finalise(cluster, await hold_election(cluster, [3, 4, 5], ["BC"] * 4))
    await assembly.finalise(cluster, earlier)
    assert await list_member_ids(cluster) == (4, 5)


async def test_some_members_of_a_body_are_read_as_on_its_whole_list(world):
    await add_voters(world, 2, 3, 4, 5, 24)
    council = await assembly.add_body(world, "Совет", [1, 2, 5])
    await change_status(world, users.participant(3).short_name, OrganisationStatus.FORMER)
    ids = {1, 2, 3, 5}

    def read(request):
        return [
            request.store.bodies.list_members(body_id, only_ids)
            for body_id in (ASSEMBLY_ID, council)
            for only_ids in (None, ids)
        ]

    register, of_register, whole_council, of_council = await as_organiser(world, read)

    assert of_register == [each for each in register if each.organisation_id in ids]
    assert {each.organisation_id: each.votes for each in of_register} == {
        1: True,
        3: True,
        5: False,
    }
    assert of_council == whole_council
    assert {each.organisation_id for each in of_council} == {1, 5}


async def test_the_review_of_a_new_body_states_its_default_rules(cluster: World):
    await press(cluster, ORGANISER, NewBody())
    await cluster.says(ORGANISER, "Совет", NAMES[0])
    review = await cluster.presses(ORGANISER, ru("form-complete"))
    terms = Body(name=None).terms
    assert has_text(review, "body-rule-force", force=str(terms.legal_force))
    assert has_text(review, "body-rule-quorum", rule=str(terms.quorum), needed=1, voters=1)
    assert has_text(review, "body-joined", organisation=NAMES[0], name="Совет")
