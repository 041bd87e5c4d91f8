"""Excluding a participant needs two organisers, or one organiser and a day's notice."""

from __future__ import annotations

import pytest

from bot.people.second_approval.rules import ProposalKind
from bot.people.second_approval.services import PROPOSALS_JOB
from bot.people.second_approval.views import MAX_LISTED_PROPOSALS
from bot.ui.parsing.tax_numbers import is_valid_inn
from storage.store import Store
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.invitations import create_organiser_invitation
from tests.support.steps.meetings import message_texts
from tests.support.steps.people import admit_organisation, register_organisers
from tests.support.steps.spreadsheets import make_xlsx, upload_spreadsheet
from tests.support.world import World

MAKER = 2
REASON = "Организация прекратила деятельность"


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """One accepted organisation, represented by the applicant."""
    await register_organisers(world)
    await admit_organisation(world, users.participant(MAKER))
    return world


async def propose_exclusion(world: World, organiser: int = users.ORGANISER) -> str:
    await world.says(organiser, "/participants ООО «Обь-Имплант»")
    await world.presses(organiser, "Предложить исключить")
    await world.says(organiser, REASON)
    return await world.says(organiser, users.participant(MAKER).inn)


async def test_exclusion_needs_second_approval_and_notifies_with_the_reason(cluster: World) -> None:
    assert "согласится ещё один организатор" in await propose_exclusion(cluster)
    assert "Решение ещё не принято" in cluster.screen(users.APPLICANT)
    prompt = cluster.screen(users.SECOND_ORGANISER)
    assert REASON in prompt
    card = await cluster.says(users.ORGANISER, "/participants ООО «Обь-Имплант»")
    assert "Подтвердить может: Пётр Кластеров" in card
    assert "Подтвердить исключение" not in cluster.labels(users.ORGANISER)
    message_id = cluster.messages(users.ORGANISER)[-1]["message_id"]
    cluster.telegram.press(users.ORGANISER, message_id, "py:1:1")
    await cluster.settle()
    assert "нужен другой организатор" in cluster.alert(users.ORGANISER)

    receipt = await cluster.presses(users.SECOND_ORGANISER, "Подтвердить исключение")
    assert "Организация ООО «Обь-Имплант» исключена из кластера" in receipt
    assert REASON in cluster.screen(users.APPLICANT)
    assert REASON in cluster.screen(users.ORGANISER)
    entries = await cluster.rows("SELECT entry FROM journal ORDER BY id DESC LIMIT 2")
    assert "organisation excluded" in str(entries[0])
    assert "exclusion proposed" in str(entries[1])


async def test_an_excluded_organisation_keeps_its_card_and_loses_its_rights(
    cluster: World,
) -> None:
    await propose_exclusion(cluster)
    await cluster.presses(users.SECOND_ORGANISER, "Подтвердить исключение")
    assert "заявитель" in await cluster.says(users.APPLICANT, "/menu")
    card = await cluster.presses(users.APPLICANT, "Моя организация")
    assert "Состояние: исключена" in card
    history = await cluster.presses(users.APPLICANT, "История")
    assert f"исключена. Причина: {REASON}" in history
    assert "недоступна" in await cluster.says(users.APPLICANT, "/participants")
    assert "Участников пока нет" in await cluster.says(users.ORGANISER, "/participants")


async def test_cancelled_proposal_does_not_exclude(cluster: World) -> None:
    await propose_exclusion(cluster)
    receipt = await cluster.presses(users.SECOND_ORGANISER, "Отменить предложение")
    assert "об исключении отменено" in receipt
    assert "об исключении отменено" in cluster.screen(users.APPLICANT)
    await cluster.presses(users.ORGANISER, "Отменить предложение")
    assert "уже есть решение" in cluster.alert(users.ORGANISER)
    assert await cluster.rows("SELECT status FROM organisations") == [("confirmed",)]


async def test_lone_organiser_excludes_a_day_after_notice(
    cluster: World,
) -> None:
    await cluster.says(users.SECOND_ORGANISER, "/organisers")
    await cluster.presses(users.SECOND_ORGANISER, "Уйти из организаторов", "Да, уйти")
    assert "3 марта 2026 г., вторник, 17:00" in await propose_exclusion(cluster)
    cluster.clock.tick(hours=7)
    await cluster.settle()
    notice = cluster.screen(users.APPLICANT)
    assert "ООО «Обь-Имплант» (ИНН 5499000025): организация будет исключена из кластера" in notice

    restarted = await cluster.restart()
    restarted.clock.tick(hours=23, minutes=59)
    await restarted.settle()
    assert await restarted.rows("SELECT status FROM organisations") == [("confirmed",)]
    restarted.clock.tick(minutes=1)
    await restarted.settle()
    assert "исключена из кластера" in restarted.screen(users.ORGANISER)
    assert "исключена из кластера" in restarted.screen(users.APPLICANT)
    await restarted.app.close()


async def test_confirmation_requires_the_matching_inn(cluster: World) -> None:
    await cluster.says(users.ORGANISER, "/participants ООО «Обь-Имплант»")
    await cluster.presses(users.ORGANISER, "Предложить исключить")
    await cluster.says(users.ORGANISER, REASON)
    error_reply = await cluster.says(users.ORGANISER, users.participant(3).inn)
    assert "Нужен ИНН или название этой организации: ООО «Обь-Имплант»" in error_reply
    assert await cluster.rows("SELECT COUNT(*) FROM proposals WHERE act = 'exclusion'") == [(0,)]


async def test_organiser_just_invited_by_the_proposer_cannot_approve(cluster: World) -> None:
    """The new organiser could be the proposer's second account."""
    await cluster.starts(users.STRANGER, await create_organiser_invitation(cluster))
    await cluster.presses(users.STRANGER, "Согласен(на)", "Стать организатором")
    await cluster.presses(users.ORGANISER, "Подтвердить")
    await cluster.presses(users.SECOND_ORGANISER, "Подтвердить назначение")
    await propose_exclusion(cluster)
    card = await cluster.says(users.STRANGER, "/participants ООО «Обь-Имплант»")
    assert "Подтвердить может: Пётр Кластеров" in card
    assert "Подтвердить исключение" not in cluster.labels(users.STRANGER)


async def propose_exclusions(world: World, count: int) -> list[str]:
    """Save proposals for `count` new organisations, due to be announced; return their INNs."""
    candidates = (str(number) for number in range(5498000000, 5498001000))
    inns = [inn for inn in candidates if is_valid_inn(inn)][:count]
    rows = [(f"ООО «Завод {inn}»", inn) for inn in inns]
    await upload_spreadsheet(world, make_xlsx(("Наименование", "ИНН"), *rows))
    await world.presses(users.ORGANISER, "Загрузить")

    def propose(store: Store) -> None:
        proposer_id, now = store.organisers.list_all()[0].person_id, world.clock.now()
        for organisation in store.organisations.list_all():
            if organisation.details.inn in inns:
                store.proposals.drop_for_organisation(organisation.id, now)
                store.proposals.add(
                    ProposalKind.EXCLUSION, organisation.id, proposed_by=proposer_id, now=now
                )
        store.jobs.schedule(PROPOSALS_JOB, now.isoformat(), now)

    await world.app.database.transaction(propose)
    world.clock.tick(days=14)
    return inns


async def test_notice_is_sent_without_a_proposal_dropped_before_delivery(cluster: World) -> None:
    dropped_inn, open_inn = await propose_exclusions(cluster, 2)
    await cluster.app.scheduler.run_due_jobs()

    def drop_first(store: Store) -> None:
        first = store.proposals.list_open()[0]
        store.proposals.drop_for_organisation(first.organisation_id, cluster.clock.now())

    await cluster.app.database.transaction(drop_first)
    await cluster.settle()
    received = "".join(message_texts(cluster, users.APPLICANT))
    assert f"(ИНН {open_inn}): организация будет исключена" in received
    assert f"(ИНН {dropped_inn})" not in received


async def test_proposals_that_do_not_fit_one_notice_are_all_announced(cluster: World) -> None:
    inns = await propose_exclusions(cluster, MAX_LISTED_PROPOSALS + 1)
    await cluster.settle()
    received = "".join(message_texts(cluster, users.APPLICANT))
    assert [inn for inn in inns if f"(ИНН {inn})" not in received] == []
