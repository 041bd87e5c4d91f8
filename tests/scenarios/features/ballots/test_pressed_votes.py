"""What one organiser cannot do to a vote that somebody else pressed, or after stepping down."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.models import Dissent, Procedure
from bot.features.ballots.callbacks import TakeBackVote
from bot.features.decisions.callbacks import WithdrawDissent
from bot.features.meetings.hall.callbacks import CloseInHall
from bot.features.people.callbacks import ShowActivity
from bot.features.people.listings import services as listings
from bot.features.people.models import ListingDetails, ListingRole, PowerOfAttorney
from bot.features.people.staff import services as staff
from bot.framework.records.callbacks import EditRecord, RemoveRecord, ShowHistory
from bot.framework.request import Request
from bot.lib.refusal import Refusal
from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.absentee import open_vote_card, reach_deadline, send_vote
from tests.support.steps.callbacks import press, press_forged
from tests.support.steps.minutes import person_id
from tests.support.steps.people import as_organiser
from tests.support.steps.records import texts, wait
from tests.support.steps.voters import add_representative, add_voters
from tests.support.steps.voting import open_card, open_remote_ballot, vote
from tests.support.users import ORGANISER, SECOND_ORGANISER
from tests.support.world import World

DIRECTOR, SECOND, THIRD = 502, 503, 504
DEPUTY, ACCOMPLICE = 592, users.STRANGER
FOR, AGAINST = ru("ballot-choice-for"), ru("ballot-choice-against")


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """The first of three organisations also has a deputy, and the organiser as a representative."""
    await add_voters(world, 2, 3, 4)
    await add_representative(world, 2, DEPUTY)
    await add_representative(world, 2, ORGANISER)
    return world


async def expire_power(world: World, account: int) -> None:
    id_ = await person_id(world, account)

    def work(request: Request) -> None:
        [listing] = request.store.listings.list_for_person(id_)
        power = PowerOfAttorney("77/секрет", valid_until=date(2026, 1, 1))
        listings.save_details(request, listing.id, replace(listing.details, power=power))

    await as_organiser(world, work)
    await world.settle()


async def step_down(world: World) -> None:
    await as_organiser(world, lambda r: staff.dismiss(r, r.store.people.get(r.actor.id)))
    await wait(world, minutes=1)


async def list_choices(world: World) -> list[str]:
    rows = await world.rows("SELECT choice FROM votes ORDER BY organisation_id")
    return [choice for (choice,) in rows]


@pytest.mark.parametrize("is_counted", [False, True])
@pytest.mark.essential
async def test_staff_neither_take_back_nor_overwrite_a_vote_that_they_made_not_own(
    cluster, is_counted
):
    ballot = await open_remote_ballot(cluster)
    await vote(cluster, DIRECTOR, ballot, FOR)
    for account in (SECOND, THIRD):
        await expire_power(cluster, account)
        await vote(cluster, account, ballot, AGAINST)
    if is_counted:
        await assembly.close_ballot(cluster, ballot)

    await open_card(cluster, SECOND_ORGANISER, ballot)
    offered = await cluster.all_labels(SECOND_ORGANISER)
    assert not {ru("ballot-enter-vote"), ru("ballot-correct-entry")} & set(offered)
    for button in (TakeBackVote(1, 2), callbacks.CastVote(1, 2, 0, "for")):
        await press_forged(cluster, ORGANISER, button)
        assert "»: голос подан" in cluster.alert(ORGANISER)
    with pytest.raises(Refusal):
        await assembly.enter_hands(cluster, ballot, {3: "for"})
    assert await list_choices(cluster) == ["for", "against", "against"]


async def test_an_edit_of_a_power_of_attorney_is_logged_without_its_details(cluster):
    await expire_power(cluster, SECOND)
    log = await press(cluster, THIRD, ShowActivity())
    assert f"изменены сведения о доверенности — Человек {SECOND}" in log
    assert "секрет" not in log + str(await cluster.rows("SELECT entry FROM journal"))
    assert len(texts(cluster, SECOND, "отмечена как истёкшая")) == 1


@pytest.mark.parametrize("steps_down", [False, True])
@pytest.mark.essential
async def test_an_organiser_neither_sees_nor_replaces_her_directors_vote(cluster, steps_down):
    ballot = await open_remote_ballot(cluster)
    await vote(cluster, DIRECTOR, ballot, AGAINST)
    if steps_down:
        await step_down(cluster)
    who_can = f"Кто может его изменить: Человек {DIRECTOR}, Человек {DEPUTY}."

    card = await open_card(cluster, ORGANISER, ballot)
    assert who_can in card
    assert AGAINST not in card
    assert FOR not in cluster.labels(ORGANISER)
    start = callbacks.StartVoting(ballot.meeting_id, 0)
    assert who_can in await press_forged(cluster, ORGANISER, start)
    await press_forged(cluster, ORGANISER, callbacks.CastVote(1, 1, 0, "for"))
    assert who_can in cluster.alert(ORGANISER)
    assert await list_choices(cluster) == ["against"]


async def test_somebody_appointed_after_the_opening_changes_only_what_they_pressed(cluster):
    ballot = await open_remote_ballot(cluster)
    await vote(cluster, DEPUTY, ballot, FOR)
    id_ = await person_id(cluster, DEPUTY)
    await as_organiser(cluster, lambda r: staff.appoint(r, r.store.people.get(id_)))

    await assembly.cast_vote(cluster, ballot, DEPUTY, "abstain")
    await assembly.cast_vote(cluster, ballot, DIRECTOR, "against")
    with pytest.raises(Refusal):
        await assembly.cast_vote(cluster, ballot, DEPUTY, "for")


async def test_somebody_who_stepped_down_before_the_opening_is_a_colleague_like_any(cluster):
    await step_down(cluster)
    ballot = await open_remote_ballot(cluster)
    await vote(cluster, DIRECTOR, ballot, AGAINST)
    await vote(cluster, ORGANISER, ballot, FOR)
    assert await list_choices(cluster) == ["for"]


@pytest.mark.parametrize("first_choice", [FOR, AGAINST])
async def test_a_director_who_presses_after_an_organiser_has_the_last_word(cluster, first_choice):
    ballot = await open_remote_ballot(cluster)
    await vote(cluster, ORGANISER, ballot, first_choice)
    await press(cluster, DIRECTOR, callbacks.CastVote(1, 1, 0, "against"))
    if first_choice != AGAINST:
        await cluster.presses_keys(DIRECTOR, "ballot-replace-vote")

    [told] = texts(cluster, ORGANISER, "заменил другой представитель")
    assert AGAINST not in told
    await press(cluster, ORGANISER, callbacks.CastVote(1, 1, 0, "for"))
    assert await list_choices(cluster) == ["against"]


@pytest.mark.parametrize("steps_down", [False, True])
async def test_somebody_whom_an_organiser_lists_late_is_not_listed_by_a_colleague(
    cluster, steps_down
):
    ballot = await open_remote_ballot(cluster)
    await vote(cluster, DIRECTOR, ballot, AGAINST)
    await start_and_consent(cluster, ACCOMPLICE)
    id_ = await person_id(cluster, ACCOMPLICE)
    if steps_down:
        await step_down(cluster)
    role = ListingRole.REPRESENTATIVE
    await as_organiser(cluster, lambda r: listings.add_listing(r, 1, id_, role, ListingDetails()))

    assert AGAINST not in await open_card(cluster, ACCOMPLICE, ballot)
    with pytest.raises(Refusal):
        await assembly.cast_vote(cluster, ballot, ACCOMPLICE, "for")


async def test_merging_a_voter_into_an_organiser_does_not_make_the_vote_hers(cluster):
    ballot = await open_remote_ballot(cluster)
    await vote(cluster, DIRECTOR, ballot, AGAINST)
    id_ = await person_id(cluster, DIRECTOR)
    await as_organiser(cluster, lambda r: listings.move_listings_and_tasks(r, id_, r.actor.id))
    with pytest.raises(Refusal):
        await assembly.cast_vote(cluster, ballot, ORGANISER, "for")


async def test_a_vote_that_is_not_own_neither_shows_nor_replaces_another_such_vote(cluster):
    ballot = await open_remote_ballot(cluster)
    for account in (DIRECTOR, DEPUTY):
        await expire_power(cluster, account)
    await vote(cluster, DIRECTOR, ballot, AGAINST)

    assert AGAINST not in await open_card(cluster, DEPUTY, ballot)
    with pytest.raises(Refusal):
        await assembly.cast_vote(cluster, ballot, DEPUTY, "for")
    await vote(cluster, DIRECTOR, ballot, ru("ballot-choice-abstain"))
    assert await list_choices(cluster) == ["abstain"]


@pytest.mark.parametrize("steps_down", [False, True])
@pytest.mark.parametrize("reason", ["listed late", "expired power", "second organisation"])
async def test_an_organiser_casts_no_secret_vote_that_is_not_own(cluster, reason, steps_down):
    if reason == "second organisation":
        await add_representative(cluster, 3, ORGANISER)
    if reason == "expired power":
        await add_representative(cluster, 3, ORGANISER, until=date(2026, 2, 1))
    ballot = await open_remote_ballot(cluster, procedure=Procedure.SECRET)
    if reason == "listed late":
        await add_representative(cluster, 3, ORGANISER)
    await press(cluster, ORGANISER, callbacks.CastVote(1, 1, 0, "for"))
    if steps_down:
        await step_down(cluster)

    assert "Тайный голос нельзя внести" in await open_card(cluster, ORGANISER, ballot)
    assert FOR not in cluster.labels(ORGANISER)
    await press(cluster, ORGANISER, callbacks.CastVote(1, 2, 0, "for"))
    assert await cluster.rows("SELECT organisation_id FROM votes") == [(1,)]


async def test_somebody_whom_staff_listed_late_cannot_withdraw_a_dissent(cluster):
    ballot = await open_remote_ballot(cluster)
    dissent = Dissent(
        ballot_id=ballot.id,
        organisation_id=2,
        organisation="",
        text="Не согласны",
        author_id=await person_id(cluster, SECOND),
        is_entered=False,
        at=cluster.clock.now(),
    )
    await as_organiser(cluster, lambda request: request.store.dissents.save(dissent))
    await add_representative(cluster, 3, ACCOMPLICE)

    await press(cluster, ACCOMPLICE, WithdrawDissent(ballot.id, 2))

    assert cluster.alert(ACCOMPLICE)
    assert await cluster.rows("SELECT text FROM dissents") == [("Не согласны",)]


async def test_having_sent_an_absentee_vote_gives_no_rights(cluster):
    sent = await send_vote(cluster)
    [ballot] = sent.ballots
    await step_down(cluster)

    staff_labels = {ru("record-edit"), ru("record-history"), ru("record-delete")}
    await open_card(cluster, ORGANISER, ballot)
    assert not staff_labels & set(await cluster.all_labels(ORGANISER))
    await open_vote_card(cluster, sent)
    assert not staff_labels & set(await cluster.all_labels(ORGANISER))
    buttons = [callbacks.ShowHands(ballot.id), CloseInHall(ballot.id)]
    for kind in (EditRecord, RemoveRecord, ShowHistory):
        buttons += [kind.of(ballot), kind.of(sent)]
    for button in buttons:
        await press(cluster, ORGANISER, button)
        assert cluster.alert(ORGANISER), button

    await assembly.cast_vote(cluster, ballot, SECOND, "for")
    await reach_deadline(cluster, sent)
    await press(cluster, ORGANISER, callbacks.IssueMinutes(sent.id))
    assert cluster.alert(ORGANISER)
    assert await cluster.rows("SELECT cancel_reason FROM ballots") == [(None,)]
