"""The register of decisions, repeals and dissents."""

from __future__ import annotations

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.models import AGAINST, FOR, Ballot, BallotKind, Procedure
from bot.features.decisions.callbacks import WithdrawDissent
from tests.support import users
from tests.support.labels import ru
from tests.support.steps import assembly
from tests.support.steps.callbacks import dispatch_callbacks, press
from tests.support.steps.live_cards import advance_time
from tests.support.steps.voters import add_representative, add_voters
from tests.support.steps.voting import open_card, open_details, open_remote_ballot
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

REASON = "Взнос не обоснован сметой"


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, 1, 2, 3)
    return world


async def adopt(
    world: World, question: str, choice: str = FOR, body_id=1, **fields: object
) -> Ballot:
    meeting = await assembly.add_meeting(world, is_remote=True, body_id=body_id)
    ballot = await assembly.add_ballot(world, meeting, question, **fields)
    for account in (501, 502):
        await assembly.cast_vote(world, ballot, account, choice)
    return await assembly.close_ballot(world, ballot)


async def dissent(world: World, account: int, ballot: Ballot, text: str = REASON) -> str:
    await open_card(world, account, ballot)
    if (await assembly.load_ballot(world, ballot.id)).is_open:
        await world.presses(account, ru("ballot-details"))
    await world.presses(account, ru("dissent-button"))
    await world.says(account, text)
    return await world.presses_keys(account, "form-send-dissent")


@pytest.mark.essential
async def test_the_register_words_decisions_as_statements_and_omits_procedure(cluster):
    await adopt(cluster, "Утвердить план работы?")
    await adopt(cluster, "Перейти к третьему вопросу", is_procedural=True)
    options = assembly.options("Томск", "Омск")
    await adopt(cluster, "Где провести форум?", "B", kind=BallotKind.CHOICE, options=options)

    shown = await press(cluster, 503, callbacks.ShowDecisions())

    assert "Утвердить план работы." in shown
    assert "По вопросу «Где провести форум?» выбрать: Омск." in shown
    assert "2 марта · единогласно" in shown
    assert "Перейти" not in shown


@pytest.mark.parametrize("procedure", [Procedure.OPEN, Procedure.SECRET])
async def test_the_register_says_how_many_were_in_favour(cluster, procedure):
    meeting = await assembly.add_meeting(cluster, is_remote=True)
    ballot = await assembly.add_ballot(cluster, meeting, procedure=procedure)
    for account, choice in ((501, FOR), (502, FOR), (503, AGAINST)):
        await assembly.cast_vote(cluster, ballot, account, choice)
    await assembly.close_ballot(cluster, ballot)

    outcome = ru("decision-in-favour", count=2, of=3)
    assert outcome in await press(cluster, 503, callbacks.ShowDecisions())
    assert "За: 2 из 3" in await press(cluster, 503, callbacks.ShowDecision(1))


async def test_the_register_marks_an_adopted_result_that_awaits_a_signature(cluster):
    meeting = await assembly.add_meeting(cluster)
    await assembly.check_in(cluster, meeting)
    for question, choice in (("Утвердить план", FOR), ("Утвердить взнос", AGAINST)):
        ballot = await assembly.add_ballot(cluster, meeting, question)
        await assembly.enter_hands(cluster, ballot, dict.fromkeys((1, 2, 3), choice))
        await assembly.close_ballot(cluster, ballot)

    shown = await press(cluster, 503, callbacks.ShowDecisions())

    assert f"Утвердить план. — {ru('decision-awaits-signature')}" in shown
    assert "взнос" not in shown


async def test_the_register_is_narrowed_by_body_and_by_a_word(cluster):
    group_id = await assembly.add_body(cluster, "Рабочая группа", [1, 2])
    await adopt(cluster, "Утвердить взнос")
    await adopt(cluster, "Нанять юриста", body_id=group_id)
    browser = await telegram_user_browser(cluster, 503)

    assert "Решения Протоколы Поручения" in await browser.opens("/decisions")
    of_group = await browser.presses("Рабочая группа")
    found = await browser.opens("/decisions?find=взнос")

    assert ("юриста" in of_group, "взнос" in of_group) == (True, False)
    assert ("юриста" in found, "Утвердить взнос" in found) == (False, True)
    await press(cluster, 503, callbacks.ShowBodyDecisions(group_id))
    assert "взнос" in await cluster.presses(503, ru("decisions-of-all"))


@pytest.mark.essential
async def test_a_decision_is_repealed_only_by_a_later_one_of_its_body_or_the_assembly(cluster):
    group_id = await assembly.add_body(cluster, "Рабочая группа", [1, 2])
    await adopt(cluster, "Раннее решение")
    await adopt(cluster, "Утвердить взнос")
    await adopt(cluster, "Решение группы", body_id=group_id)
    await press(cluster, users.ORGANISER, callbacks.ShowDecision(2))
    assert ru("decision-repeal") not in await cluster.all_labels(users.ORGANISER)
    await adopt(cluster, "Отменить взнос")

    await press(cluster, users.ORGANISER, callbacks.ShowDecision(2))
    assert "Отменить взнос" in await cluster.presses(users.ORGANISER, ru("decision-repeal"))
    shown = await cluster.presses(users.ORGANISER, ru("form-send-repeal"))

    assert "позднее решение («Отменить взнос», решение от 02.03.2026)" in shown
    assert ru("decision-repealed") in await press(cluster, 503, callbacks.ShowDecisions())
    assert "Отменено" not in await cluster.presses(users.ORGANISER, ru("decision-undo-repeal"))


async def test_the_only_later_decision_repeals_one_on_the_website(cluster):
    await adopt(cluster, "Утвердить взнос")
    await adopt(cluster, "Отменить взнос")
    page = await telegram_user_browser(cluster, users.ORGANISER)
    await page.opens("/decisions/1")

    assert "Отменить взнос" in await page.presses(ru("decision-repeal"))
    await page.presses(ru("form-send-repeal"))

    assert ru("decision-repealed") in await page.opens("/decisions")


@pytest.mark.essential
async def test_a_dissent_from_a_final_decision_stands_beside_it_and_reaches_staff(cluster):
    ballot = await adopt(cluster, "Утвердить взнос")

    await dissent(cluster, 503, ballot)

    assert REASON in cluster.screen(users.ORGANISER)
    assert REASON in await press(cluster, 501, callbacks.ShowDecision(1))
    assert ru("decision-has-dissent") in await press(cluster, 501, callbacks.ShowDecisions())


async def test_a_decisions_card_in_the_chat_follows_its_dissents(cluster):
    ballot = await adopt(cluster, "Утвердить взнос")
    await press(cluster, 501, callbacks.ShowDecision(1))
    await advance_time(cluster, hours=3)

    await dissent(cluster, 503, ballot)

    await advance_time(cluster, seconds=5)
    assert any(REASON in message["text"] for message in cluster.messages(501))


async def test_a_dissent_is_changed_and_withdrawn_by_its_organisation(cluster):
    ballot = await open_remote_ballot(cluster)
    await dissent(cluster, 503, ballot)

    await dissent(cluster, 503, ballot, "Смета не приложена")

    shown = await open_details(cluster, 503, ballot)
    assert "Смета не приложена" in shown
    assert REASON not in shown
    await cluster.presses(503, ru("dissent-withdraw-nth", count=1))
    assert "Смета" not in await open_details(cluster, 503, ballot)


async def test_the_author_is_told_when_a_colleague_withdraws_a_dissent(cluster):
    await add_representative(cluster, 3, 603)
    ballot = await open_remote_ballot(cluster)
    await dissent(cluster, 503, ballot)

    await open_details(cluster, 603, ballot)
    await cluster.presses(603, ru("dissent-withdraw-nth", count=1))

    assert ru("dissent-withdrawn-by-colleague") in cluster.screen(503)


async def test_an_old_button_does_not_withdraw_words_that_a_colleague_has_written_since(cluster):
    await add_representative(cluster, 3, 603)
    ballot = await open_remote_ballot(cluster)
    await dissent(cluster, 503, ballot)
    withdraw = await cluster.button_data(503, WithdrawDissent(ballot.id, 3))
    await dissent(cluster, 603, ballot, "Смета не приложена")

    await dispatch_callbacks(cluster, 503, [withdraw])

    assert await cluster.rows("SELECT text FROM dissents") == [("Смета не приложена",)]


async def test_neither_staff_nor_somebody_whom_they_list_can_remove_an_own_dissent(cluster):
    ballot = await open_remote_ballot(cluster)
    await dissent(cluster, 503, ballot)
    await add_representative(cluster, 3, 777)

    for account in (users.ORGANISER, 777):
        await press(cluster, account, WithdrawDissent(ballot.id, 3))
        await press(cluster, account, callbacks.AddDissent(ballot.id, 3))
        await cluster.says(account, "Мы согласны")
        assert ru("form-send-dissent") not in cluster.labels(account)

    assert await cluster.rows("SELECT text FROM dissents") == [(REASON,)]


async def test_an_organiser_who_is_a_colleague_cannot_remove_a_dissent(cluster):
    await add_representative(cluster, 3, users.ORGANISER)
    ballot = await open_remote_ballot(cluster)
    await dissent(cluster, 503, ballot)

    await press(cluster, users.ORGANISER, WithdrawDissent(ballot.id, 3))

    assert await cluster.rows("SELECT text FROM dissents") == [(REASON,)]


async def test_staff_enter_a_telephoned_dissent_and_its_organisation_is_told(cluster):
    ballot = await adopt(cluster, "Утвердить взнос")

    await press(cluster, users.ORGANISER, callbacks.AddDissent(ballot.id, 3))
    await cluster.says(users.ORGANISER, REASON)
    await cluster.presses_keys(users.ORGANISER, "form-send-dissent")

    assert f"(записано организатором): {REASON}" in cluster.screen(503)


async def test_an_organisation_off_the_roll_is_offered_no_dissent(cluster):
    group_id = await assembly.add_body(cluster, "Рабочая группа", [1, 2])
    ballot = await adopt(cluster, "Решение группы", body_id=group_id)

    await open_card(cluster, 503, ballot)

    assert ru("dissent-button") not in await cluster.all_labels(503)


async def test_rewording_a_dissent_again_and_again_stops_messaging_staff(cluster):
    ballot = await open_remote_ballot(cluster)
    for number in range(6):
        await dissent(cluster, 503, ballot, f"Смета не приложена, редакция {number}")

    assert str(cluster.messages(users.ORGANISER)).count("Смета не приложена") == 3
    assert await cluster.rows("SELECT text FROM dissents") == [("Смета не приложена, редакция 5",)]
