"""Action items: pasting them under an agenda item, telling the assignees, and finishing them."""

from __future__ import annotations

from datetime import timedelta

import pytest

from bot.features.assembly import callbacks
from bot.features.meetings.action_items.callbacks import ShowAllActionItems
from bot.features.roadmap import lifecycle, news
from bot.features.roadmap.callbacks import Place, SetDone, ShowActionItem, ShowActionItems
from bot.features.roadmap.models import ActionItemStage
from bot.features.roadmap.views import status
from bot.framework.i18n import Language
from bot.framework.request import Request
from storage.sql import from_micros
from tests.support.labels import has_text, ru
from tests.support.steps.assembly import add_body, add_meeting
from tests.support.steps.callbacks import press
from tests.support.steps.minutes import issue_minutes
from tests.support.steps.people import as_organiser, download_personal_data
from tests.support.steps.records import texts, wait
from tests.support.steps.roadmap import open_item, send_report
from tests.support.steps.voters import VOTER_BASE, add_representative, add_voters
from tests.support.users import ORGANISER, SECOND_ORGANISER, participant
from tests.support.world import World

HEAD, OTHER, COLLEAGUE = VOTER_BASE + 2, VOTER_BASE + 3, VOTER_BASE + 90
LINES = """Обь-Имплант — подготовить справку о формах — 20 марта
все участники — прислать данные о поставках — 25.03.2026"""


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3)
    await add_meeting(world, "Разное")
    await world.execute("UPDATE people SET name = 'Борис Заречный' WHERE ref = 'ref-502'")
    return world


async def paste(world: World, text: str, item_id: int = 1) -> str:
    await press(world, ORGANISER, callbacks.NewActionItems(item_id))
    return await world.says(ORGANISER, text)


async def publish(world: World, meeting_id: int = 1) -> list[str]:
    """Return the paragraphs for the minutes' message, by the assignee's id."""

    def work(request: Request) -> list[str]:
        translate = request.app.renderer.translator.to_plain_text
        lifecycle.publish(request, meeting_id)
        paragraphs = news.take_for_minutes(request, meeting_id)
        return [translate(paragraphs[id_], Language.RU) for id_ in sorted(paragraphs)]

    return await as_organiser(world, work)


async def test_tab_has_published_items_with_open_ones_first_and_lateness_in_private(
    cluster: World,
) -> None:
    await paste(cluster, "Обь-Имплант — справка — 10 марта\nОбь-Имплант — смета — 20 марта")
    assert ru("action-none") in await press(cluster, HEAD, ShowAllActionItems())
    await publish(cluster)
    await press(cluster, ORGANISER, SetDone(1, 1, Place.CARD))
    cluster.clock.tick(days=30)
    await cluster.settle()

    late = ru(status(ActionItemStage.OVERDUE).text.key)
    for account, sees_lateness in ((HEAD, True), (ORGANISER, True), (OTHER, False)):
        shown = await press(cluster, account, ShowAllActionItems())
        assert shown.index("Смета") < shown.index(ru("action-group-done")) < shown.index("Справка")
        assert (late in shown) == sees_lateness


@pytest.mark.essential
async def test_items_are_hidden_until_the_minutes_and_then_tracked(cluster: World) -> None:
    await press(cluster, ORGANISER, callbacks.ShowAgendaItem(1))
    await cluster.presses(ORGANISER, ru("item-actions"))
    assert "Записаны 2 поручения" in await cluster.says(ORGANISER, LINES)
    assert "справку" not in await cluster.says(HEAD, "/desk")
    assert "справку" not in await press(cluster, HEAD, ShowActionItems(1))
    assert "справку" not in await press(cluster, HEAD, ShowActionItem(1))

    for_head, for_other = await publish(cluster)
    assert "Вам даны поручения" in for_head
    assert "прислать данные" in for_other
    assert "справку" not in for_other
    assert await publish(cluster) == [for_head, for_other]  # for a reissue

    assert "справку" in await cluster.says(HEAD, "/desk")
    await open_item(cluster, HEAD, "Подготовить справку")
    await send_report(cluster, HEAD)
    await wait(cluster, minutes=10)
    assert "Поручение выполнено" in cluster.screen(SECOND_ORGANISER)
    await cluster.presses(SECOND_ORGANISER, ru("task-reported-button"), ru("action-reopen"))
    await wait(cluster, minutes=10)
    assert "Поручение возвращено в работу" in cluster.screen(HEAD)


async def test_only_the_person_is_told_of_their_item(cluster: World) -> None:
    await add_representative(cluster, 2, COLLEAGUE)
    receipt = await paste(cluster, "Заречному до 20 марта подготовить устав")
    assert "Подготовить устав\nДо 20 марта · Борис Заречный (ООО «Обь-Имплант»)" in receipt
    [paragraph] = await publish(cluster)
    assert "Вам дано поручение" in paragraph
    assert "подготовить устав" in await cluster.says(HEAD, "/desk")
    assert "Поручения" in await download_personal_data(cluster, HEAD)


async def test_deadlines_that_are_entered_later_count_from_the_meeting(cluster: World) -> None:
    [(starts_at,)] = await cluster.rows("SELECT starts_at FROM meetings")
    held_on = from_micros(starts_at).date()
    await wait(cluster, days=(held_on - cluster.clock.now().date()).days + 7)
    passed = held_on + timedelta(days=2)
    await paste(cluster, f"Обь-Имплант — справка — {passed}\nОбь-Имплант — смета — через 2 недели")
    rows = await cluster.rows("SELECT due FROM action_items ORDER BY id")
    assert rows == [(str(passed),), (str(held_on + timedelta(weeks=2)),)]


async def test_an_organiser_without_an_organisation_can_be_an_assignee(cluster: World) -> None:
    await paste(cluster, "Кластерову до 20 марта разослать протокол")
    await publish(cluster)
    assert "разослать протокол" in await cluster.says(SECOND_ORGANISER, "/desk")
    assert "разослать протокол" not in await cluster.says(ORGANISER, "/desk")
    await open_item(cluster, SECOND_ORGANISER, "Разослать протокол")
    await cluster.presses(SECOND_ORGANISER, ru("action-done"))
    await cluster.says(SECOND_ORGANISER, "/forget")
    await cluster.presses(SECOND_ORGANISER, ru("erase-yes"))
    shown = await press(cluster, ORGANISER, ShowActionItems(1))
    assert "Выполнено 2 марта · Организаторы" in shown
    card = await cluster.presses(ORGANISER, "Разослать протокол")
    assert "Ответственный — организаторы" in card


async def test_everybody_means_the_members_of_the_meetings_body(cluster: World) -> None:
    council_id = await add_body(cluster, "Совет", [1])
    meeting = await add_meeting(cluster, body_id=council_id)
    await paste(cluster, "все — прислать данные — 25.03.2026", item_id=2)
    assert len(await publish(cluster, meeting.id)) == 1
    assert "прислать данные" in await cluster.says(HEAD, "/desk")
    assert "прислать данные" not in await cluster.says(OTHER, "/desk")


async def test_a_name_that_fits_two_organisers_is_refused(cluster: World) -> None:
    await cluster.execute(
        "UPDATE people SET name = 'Ким Олег' WHERE id IN (SELECT person_id FROM organisers)"
    )
    assert "несколько человек" in await paste(cluster, "Ким — справка — 20 марта")


async def test_an_invalid_line_is_reported_and_nothing_is_saved(cluster: World) -> None:
    assert "Строка 1: «подготовить справку»" in await paste(cluster, "подготовить справку")
    errors_by_input = {
        "Обь-Имплант — справка — потом": "Строка 1: срок «потом» непонятен",
        "Обь-Имплант — справка — 20 марта\nНеведомые — отчёт — 20 марта": "Строка 2: участника",
    }
    for typed, error in errors_by_input.items():
        assert error in await cluster.says(ORGANISER, typed)
    assert await cluster.rows("SELECT COUNT(*) FROM action_items") == [(0,)]
    assert "Поручение записано" in await cluster.says(ORGANISER, "Обь-Имплант — справка — 20 марта")


async def test_items_added_after_the_minutes_are_told_at_once_in_one_message(
    cluster: World,
) -> None:
    await issue_minutes(cluster, await cluster.app.database.read(lambda s: s.meetings.get(1)))
    before = len(cluster.messages(HEAD))
    review = await paste(cluster, LINES)
    assert "Вам даны поручения" in review
    assert len(cluster.messages(HEAD)) == before
    assert has_text(review, "minutes-will-be-outdated", minutes=..., topics=...)
    assert "получат сообщения" in await cluster.presses(ORGANISER, ru("form-send-action_items"))
    assert len(cluster.messages(HEAD)) == before + 1
    assert "Вам даны поручения" in cluster.screen(HEAD)
    await cluster.presses(
        ORGANISER,
        "Подготовить справку",
        ru("record-edit"),
        ru("label-action_phase"),
        ru("phase-initiation"),
    )
    await cluster.presses(ORGANISER, ru("record-save"))
    assert "Выполнено 0 из 1" in await cluster.says(OTHER, "/roadmap")


async def test_others_cannot_assign_or_complete_items(cluster: World) -> None:
    await paste(cluster, f"{participant(2).short_name} — справка — 20 марта")
    await publish(cluster)
    for callback in (callbacks.NewActionItems(1), SetDone(1, 1, Place.CARD)):
        await press(cluster, OTHER, callback)
        assert "устарела" in cluster.alert(OTHER)
    assert await cluster.rows("SELECT state FROM action_items") == [("open",)]


async def test_cancelling_a_published_item_tells_the_assignees_why(cluster: World) -> None:
    await paste(cluster, "все участники — прислать данные — 25.03.2026")
    await publish(cluster)
    await cluster.presses(ORGANISER, "Прислать данные", ru("plan-cancel"))
    await cluster.says(ORGANISER, "Данные уже собраны")
    await cluster.presses(ORGANISER, ru("plan-cancel-yes"))
    await wait(cluster, minutes=10)
    for account in (HEAD, OTHER):
        assert texts(cluster, account, "Поручение отменено")
        assert texts(cluster, account, "Данные уже собраны")
        assert "прислать данные" not in await cluster.says(account, "/desk")
