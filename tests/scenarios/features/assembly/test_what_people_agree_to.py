"""What takes effect is what the voters, the issuer and the signer had before them."""

from __future__ import annotations

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.models import (
    AGAINST,
    FOR,
    BallotKind,
    BallotSubjectKind,
    Option,
    Procedure,
)
from bot.features.people.listings.services import add_listing
from bot.features.people.models import ListingDetails, ListingRole
from bot.framework.records.callbacks import EditRecord
from tests.support.labels import ru
from tests.support.steps import absentee, assembly, minutes
from tests.support.steps.callbacks import press
from tests.support.steps.live_cards import stop_redrawing
from tests.support.steps.people import as_organiser
from tests.support.steps.records import texts, wait
from tests.support.steps.voters import add_representative, add_voters
from tests.support.steps.voting import open_card, open_remote_ballot, vote
from tests.support.users import ORGANISER
from tests.support.world import World

FEE = "Установить взнос 500 000 рублей"


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, 1, 2, 3, 4, 5)
    return world


async def edit(world: World, ballot, key: str, text: str) -> None:
    await press(world, ORGANISER, EditRecord.of(ballot))
    await world.presses_keys(ORGANISER, f"label-{key}")
    await world.says(ORGANISER, text)
    await world.presses(ORGANISER, ru("record-save"))


async def test_a_press_under_earlier_words_shows_the_new_ones_instead_of_voting(cluster):
    [ballot] = (await absentee.send_vote(cluster, "Провести семинар в мае")).ballots
    await open_card(cluster, 501, ballot)
    stop_redrawing(cluster)
    await edit(cluster, ballot, "ballot_question", FEE)

    assert FEE in await cluster.presses(501, ru("ballot-choice-for"))
    assert await cluster.rows("SELECT 1 FROM votes") == []
    assert "✓ Голос " in await cluster.presses(501, ru("ballot-choice-for"))


async def test_a_correction_on_which_people_voted_is_only_added_to(cluster):
    [ballot] = (await absentee.send_vote(cluster, FEE)).ballots
    await vote(cluster, 501, ballot, ru("ballot-choice-for"))
    await edit(cluster, ballot, "ballot_correction", "Взнос 5 000 рублей")
    await vote(cluster, 502, ballot, ru("ballot-choice-for"))

    await edit(cluster, ballot, "ballot_correction", "Всё верно")

    assert "Взнос 5 000 рублей → Всё верно" in await open_card(cluster, 502, ballot)


async def test_mending_a_typo_does_not_rename_the_organisation_that_was_elected(cluster):
    council_id = await assembly.add_body(cluster, "Совет", [3])
    meeting = await assembly.add_meeting(cluster)
    ballot = await assembly.add_ballot(
        cluster,
        meeting,
        "Избрать совет",
        kind=BallotKind.CHOICE,
        options=(Option("1", "Альфа"), Option("2", "Бета")),
        subject_kind=BallotSubjectKind.BODY,
        subject_id=council_id,
    )
    await assembly.enter_hands(cluster, ballot, dict.fromkeys(range(1, 6), "A"))
    await assembly.close_ballot(cluster, ballot)
    await minutes.issue_minutes(cluster, meeting)

    await minutes.review_replacement(cluster, "Альфа", "Гамма")
    await cluster.presses_keys(ORGANISER, "form-send-minutes_typo")

    mended = await assembly.load_ballot(cluster, ballot.id)
    assert mended.options == ballot.options
    assert "(Альфа → Гамма)" in mended.correction


async def test_staff_cannot_cast_a_secret_vote_by_listing_themselves(cluster):
    ballot = await open_remote_ballot(cluster, procedure=Procedure.SECRET)
    role = ListingRole.REPRESENTATIVE
    details = ListingDetails()
    await as_organiser(cluster, lambda r: add_listing(r, 2, r.actor.id, role, details))

    await press(cluster, ORGANISER, callbacks.CastVote(ballot.id, 2, 0, FOR))
    await press(cluster, 502, callbacks.CastVote(ballot.id, 2, 0, AGAINST))

    assert await cluster.rows("SELECT source FROM votes") == [("own",)]


async def test_a_result_added_while_the_issuer_reviews_is_shown_to_them_first(cluster):
    meeting = await assembly.add_meeting(
        cluster, secretary_id=await minutes.person_id(cluster, 503)
    )
    await minutes.review_minutes(cluster, meeting, 503)
    ballot = await assembly.add_ballot(cluster, meeting, FEE)
    await assembly.enter_hands(cluster, ballot, dict.fromkeys(range(1, 6), FOR))
    await assembly.close_ballot(cluster, ballot)

    assert FEE in await cluster.presses_keys(503, "form-send-minutes_issue")
    assert await cluster.rows("SELECT 1 FROM minutes") == []


async def test_a_ballot_that_nobody_saw_does_not_hide_new_representatives(cluster):
    await absentee.send_vote(cluster, "Провести семинар в мае")
    await wait(cluster, minutes=5)
    await add_representative(cluster, 1, 777)
    await assembly.add_ballot(cluster, await assembly.add_meeting(cluster))
    await wait(cluster, minutes=5)

    await absentee.send_vote(cluster, FEE)

    [notice] = texts(cluster, 503, FEE)
    assert "представител" in notice


async def test_minutes_reach_a_voter_that_has_left_the_body_since(cluster):
    council_id = await assembly.add_body(cluster, "Совет", [1, 2, 3, 4])
    meeting = await assembly.add_meeting(cluster, body_id=council_id)
    ballot = await assembly.add_ballot(cluster, meeting)
    await assembly.enter_hands(cluster, ballot, dict.fromkeys((1, 2, 3), FOR))
    await assembly.close_ballot(cluster, ballot)
    await as_organiser(cluster, lambda r: r.store.bodies.replace_members(council_id, [1, 2, 3]))

    await minutes.issue_minutes(cluster, meeting)

    assert [len(texts(cluster, account, "Протокол")) for account in (504, 505)] == [1, 0]
