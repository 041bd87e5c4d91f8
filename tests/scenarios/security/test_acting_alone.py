"""One person cannot get round a second approval, a rejection or a member's own words."""

from __future__ import annotations

from datetime import date

import pytest

from bot.ballots import callbacks as ballots
from bot.people import callbacks
from bot.sandbox.demo.cluster import start_and_consent
from bot.ui.callbacks import Callback
from tests.support.steps.ballots import add_representative, add_voters, open_ballot
from tests.support.steps.callbacks import dispatch_callbacks
from tests.support.steps.invitations import create_invitation
from tests.support.steps.people import propose_suspension
from tests.support.steps.spreadsheets import participants_xlsx, upload_spreadsheet
from tests.support.users import ORGANISER, SECOND_ORGANISER, STRANGER, participant
from tests.support.world import World

VOTER, NEW_ORGANISATION = 502, 3


@pytest.fixture
async def cluster(world: World) -> World:
    """Two organisations, whose first ballot is open."""
    await add_voters(world, 2, 3)
    await open_ballot(world)
    return world


async def press(world: World, person: int, callback: Callback) -> str:
    data = world.app.context.renderer.codec.encode(callback)
    return " ".join((await dispatch_callbacks(world, person, [data]))[0])


async def import_organisation(world: World) -> None:
    await upload_spreadsheet(world, participants_xlsx(6))
    await world.presses(ORGANISER, world.labels(ORGANISER)[0])


async def join_by_link(world: World) -> None:
    await start_and_consent(world, STRANGER)
    code = await create_invitation(world, organisation=participant(6).short_name)
    await world.starts(STRANGER, code)
    await world.presses(STRANGER, world.labels(STRANGER)[0])
    await world.says(STRANGER, "Степан Прохожий, генеральный директор")
    await world.shares_contact(STRANGER, "+73830000077")
    await world.says(STRANGER, "second@example.org")
    if "Отправить" in world.labels(STRANGER):
        await world.presses(STRANGER, "Отправить")


async def has_voter(world: World) -> bool:
    return bool(
        await world.rows(
            "SELECT 1 FROM listings r JOIN organisations o ON o.id = r.organisation_id"
            " WHERE o.id = 3 AND o.votes = 1 AND r.is_main = 1"
        )
    )


async def join_as_observer(world: World) -> None:
    await import_organisation(world)
    await press(world, ORGANISER, callbacks.DropProposal(NEW_ORGANISATION, 1))
    await join_by_link(world)


async def end_newest_mandate(world: World, organisation_id: int) -> None:
    [(mandate_id,)] = await world.rows(
        f"SELECT MAX(id) FROM listings WHERE organisation_id = {organisation_id}"
    )
    await press(world, ORGANISER, callbacks.StartEndingMandate(organisation_id, mandate_id))
    await world.says(ORGANISER, "Уволен из компании")
    await world.presses(ORGANISER, "Прекратить полномочия")


async def join_as_contact(world: World) -> None:
    await start_and_consent(world, STRANGER)
    code = await create_invitation(world, organisation=participant(6).short_name)
    await world.starts(STRANGER, code)
    await world.presses(STRANGER, world.labels(STRANGER)[0])
    await world.says(STRANGER, "Степан Прохожий, главный инженер", "нет доверенности")
    await world.says(STRANGER, "+7 383 000-00-77", "second@example.org")
    assert "Теперь вы контактное лицо" in await world.presses(STRANGER, "Отправить")


async def claim_to_be_head(world: World) -> str:
    await world.says(STRANGER, "/organisation")
    return await world.presses(STRANGER, "Указать полномочия", "Руководитель", "Отправить")


async def wait(world: World, *, days: int) -> None:
    for _ in range(days * 3):
        world.clock.tick(hours=8)
        await world.settle()


async def add_contact_of_a_voter(world: World) -> None:
    await import_organisation(world)
    await join_as_contact(world)
    await press(world, SECOND_ORGANISER, callbacks.ConfirmVotingRightProposals(1))


async def test_an_early_invitee_is_approved_once_with_the_voting_right(cluster: World) -> None:
    await import_organisation(cluster)
    await join_by_link(cluster)
    assert "основной представитель: Степан Прохожий" in cluster.screen(SECOND_ORGANISER)
    assert "Входит через Telegram" in cluster.screen(SECOND_ORGANISER)
    await press(cluster, SECOND_ORGANISER, callbacks.ConfirmVotingRightProposals(1))
    assert not await has_voter(cluster)
    assert await cluster.rows("SELECT act FROM proposals WHERE settled_at IS NULL") == [("vote",)]
    await press(cluster, SECOND_ORGANISER, callbacks.ConfirmVotingRightProposals(2))
    assert await has_voter(cluster)


async def test_an_inviter_cannot_approve_their_invitee_with_a_voting_right(cluster: World) -> None:
    await import_organisation(cluster)
    await cluster.execute("UPDATE proposals SET proposed_by = 2")
    await join_by_link(cluster)
    reply = await press(cluster, ORGANISER, callbacks.ConfirmVotingRightProposals(9))
    assert "Право голоса подтверждено" in reply
    assert not await has_voter(cluster)


async def test_a_contact_needs_a_second_approval_to_take_a_vacant_vote(cluster: World) -> None:
    await add_contact_of_a_voter(cluster)
    await claim_to_be_head(cluster)
    assert "голосовать будет Степан Прохожий" in cluster.screen(SECOND_ORGANISER)
    assert "Заявка № 1" in await press(
        cluster, STRANGER, callbacks.StartAuthorityClaim(NEW_ORGANISATION)
    )
    assert "на каком основании" not in await cluster.says(STRANGER, "/desk")
    await press(cluster, ORGANISER, callbacks.AcceptApplication(1))
    await wait(cluster, days=2)
    assert not await has_voter(cluster)
    await press(cluster, SECOND_ORGANISER, callbacks.ConfirmVotingRightProposals(2))
    assert await has_voter(cluster)
    assert "У организации один голос" in cluster.screen(STRANGER)


async def test_with_one_organiser_a_contact_votes_after_notice_to_all(cluster: World) -> None:
    await add_contact_of_a_voter(cluster)
    await cluster.execute("UPDATE organisers SET ended_at = since WHERE person_id = 2")
    await claim_to_be_head(cluster)
    await wait(cluster, days=2)
    assert "будет новый представитель" in str(cluster.messages(VOTER))
    assert await has_voter(cluster)


async def test_a_refused_contact_is_not_proposed_again_automatically(cluster: World) -> None:
    await add_contact_of_a_voter(cluster)
    await claim_to_be_head(cluster)
    await press(cluster, SECOND_ORGANISER, callbacks.RefuseApplication(1))
    await cluster.says(SECOND_ORGANISER, "В организации его не знают")
    await cluster.presses(SECOND_ORGANISER, cluster.labels(SECOND_ORGANISER)[0])
    await claim_to_be_head(cluster)
    assert await cluster.rows("SELECT status FROM applications ORDER BY id") == [
        ("refused",),
        ("sent",),
    ]
    assert await cluster.rows("SELECT id FROM proposals WHERE settled_at IS NULL") == []


async def test_a_claim_made_at_an_observer_does_not_get_its_later_vote(cluster: World) -> None:
    await import_organisation(cluster)
    await press(cluster, ORGANISER, callbacks.DropProposal(NEW_ORGANISATION, 1))
    await join_as_contact(cluster)
    await claim_to_be_head(cluster)
    await press(cluster, ORGANISER, callbacks.ProposeVotingRight(NEW_ORGANISATION))
    await press(cluster, SECOND_ORGANISER, callbacks.ConfirmVotingRightProposals(2))
    await wait(cluster, days=2)
    assert not await has_voter(cluster)
    assert "Указать полномочия" in str(cluster.messages(STRANGER)[-2:])


async def test_a_claim_made_before_the_voter_left_does_not_get_the_vote(cluster: World) -> None:
    await add_representative(cluster, 2, STRANGER)
    await cluster.execute("UPDATE listings SET authority = 'contact' WHERE is_voting = 0")
    await claim_to_be_head(cluster)
    await cluster.says(VOTER, "/forget")
    await cluster.presses(VOTER, "Да, стереть")
    assert "два организатора" in await press(cluster, ORGANISER, callbacks.AcceptAuthorityClaim(1))
    assert "Укажите полномочия ещё раз" in cluster.screen(STRANGER)
    await wait(cluster, days=2)
    query = "SELECT authority FROM listings WHERE organisation_id = 1 AND ended_at IS NULL"
    assert await cluster.rows(query) == [("contact",)]


async def test_a_proposed_voting_right_names_who_will_vote(cluster: World) -> None:
    await join_as_observer(cluster)
    await press(cluster, ORGANISER, callbacks.ProposeVotingRight(NEW_ORGANISATION))
    for callback in (
        callbacks.ShowVotingRightProposals(),
        callbacks.ShowProposals(),
        callbacks.ShowOrganisation(NEW_ORGANISATION),
    ):
        view = await press(cluster, SECOND_ORGANISER, callback)
        assert "основной представитель: Степан Прохожий" in view
        assert "пригласят по адресу" not in view


@pytest.mark.parametrize(
    "old_button",
    [callbacks.ConfirmVotingRightProposals(1), callbacks.ConfirmProposal(NEW_ORGANISATION, 1)],
)
async def test_an_old_button_does_not_approve_a_new_representative(
    cluster: World, old_button: Callback
) -> None:
    await import_organisation(cluster)
    await add_representative(cluster, 6, 506)
    assert "новый основной представитель" in await press(cluster, SECOND_ORGANISER, old_button)
    await press(cluster, SECOND_ORGANISER, old_button)
    assert not await has_voter(cluster)
    await press(cluster, SECOND_ORGANISER, callbacks.ConfirmVotingRightProposals(2))
    assert await has_voter(cluster)


async def test_a_mandate_ended_before_the_voting_right_is_not_restored(cluster: World) -> None:
    await join_as_observer(cluster)
    await end_newest_mandate(cluster, NEW_ORGANISATION)
    cluster.clock.tick(seconds=10)
    await press(cluster, ORGANISER, callbacks.ProposeVotingRight(NEW_ORGANISATION))
    await press(cluster, SECOND_ORGANISER, callbacks.ConfirmVotingRightProposals(2))
    assert "только её основной" in await press(cluster, ORGANISER, callbacks.RestoreMandate(1))


async def test_one_organiser_cannot_undo_an_approved_dismissal(cluster: World) -> None:
    await end_newest_mandate(cluster, 1)
    await cluster.presses(SECOND_ORGANISER, "Прекратить полномочия")
    assert "Вернуть полномочия" not in cluster.labels(ORGANISER)
    assert "только её основной" in await press(cluster, ORGANISER, callbacks.RestoreMandate(1))


async def test_after_a_rejection_claims_wait_for_acceptance(world: World) -> None:
    async def claim() -> list[tuple[object, ...]]:
        await press(world, VOTER, callbacks.StartAuthorityClaim(2))
        await world.says(VOTER, "77", "02.03.2026", "31.12.2026")
        for label in ("Пропустить", "Отправить"):
            if label in world.labels(VOTER):
                await world.presses(VOTER, label)
        return await world.rows("SELECT id FROM powers WHERE began_at IS NOT NULL")

    await add_voters(world, 3)
    await add_representative(world, 2, VOTER, until=date(2026, 3, 2))
    assert await claim() == [(1,)]
    await press(world, ORGANISER, callbacks.StartAuthorityRejection(1))
    await world.says(ORGANISER, "Доверенность поддельная")
    assert await claim() == [(1,)]
    assert await claim() == [(1,)]
    await press(world, ORGANISER, callbacks.AcceptAuthorityClaim(3))
    assert await claim() == [(1,), (3,), (4,)]


async def test_a_suspension_is_named_in_the_menu_and_in_a_refused_entry(cluster: World) -> None:
    await propose_suspension(cluster, participant(2).short_name)
    await cluster.presses(SECOND_ORGANISER, "Подтвердить приостановку")
    menu = await cluster.says(VOTER, "/menu")
    assert "приостановлена" in menu
    assert "подать заявку" not in menu
    assert "Подать заявку" not in cluster.labels(VOTER)
    entry = ballots.EnterManualVote(1, 1, ballots.VoteSource.PHONE, "for")
    assert "участие приостановлено" in await press(cluster, ORGANISER, entry)
