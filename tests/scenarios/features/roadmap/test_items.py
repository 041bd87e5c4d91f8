"""Reporting on, closing and correcting milestones and action items."""

from __future__ import annotations

import pytest

from bot.features.people.models import OrganisationStatus
from bot.features.people.organisations.services import merge
from bot.features.roadmap.callbacks import (
    ApplyTemplate,
    NewReport,
    NewRoadmapItem,
    Place,
    SetDone,
    SetDue,
    SetOwner,
    ShowReport,
)
from bot.sandbox.demo.cluster import start_and_consent
from tests.support.labels import ru, ru_prefix
from tests.support.steps.callbacks import press
from tests.support.steps.inbox import let_staff_hear, reply_to_newest
from tests.support.steps.live_cards import stop_redrawing
from tests.support.steps.people import as_organiser, change_status
from tests.support.steps.records import edit_fields, file_names, texts, wait
from tests.support.steps.roadmap import (
    DONE_TODAY,
    EVERYBODY,
    MARK_DONE,
    NOBODY,
    OTHER,
    OTHER_NAME,
    OWNER,
    OWNER_NAME,
    STAFF,
    add_item,
    list_messages_of_days,
    open_item,
    send_report,
)
from tests.support.steps.voters import VOTER_BASE
from tests.support.users import ORGANISER, SECOND_ORGANISER, STRANGER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

THIRD = VOTER_BASE + 4
STATES = "SELECT state FROM action_items"


@pytest.mark.essential
async def test_each_organisation_answers_an_item_for_everybody(cluster: World) -> None:
    await add_item(cluster, "Прислать данные", EVERYBODY, "20.03.2026")
    await send_report(cluster, OWNER, "Выручка 5 млн")

    assert "Прислать данные" not in await cluster.says(OWNER, "/desk")
    assert "Прислать данные\nВыполнить и сообщить" in await cluster.says(OTHER, "/desk")
    assert "Отчёты 1 из 3" in await open_item(cluster, ORGANISER, "Прислать данные")
    assert "Выручка" not in await open_item(cluster, OTHER, "Прислать данные")
    assert "Выручка" not in await press(cluster, OTHER, ShowReport(1))
    for person in (OTHER, THIRD):
        assert await cluster.rows(STATES) == [("open",)]
        await open_item(cluster, person, "Прислать данные")
        await send_report(cluster, person)
    assert await cluster.rows(STATES) == [("done",)]


async def test_closing_and_reopening_is_told_to_those_who_have_not_reported(cluster: World) -> None:
    await add_item(cluster, "Прислать данные", EVERYBODY, "20.04.2026")
    await send_report(cluster, OWNER)
    for label, heading in (
        (ru("action-done-and-tell"), "Поручение закрыто, отчёт больше не нужен"),
        (ru("action-reopen-and-tell"), "Поручение возвращено в работу"),
    ):
        await cluster.presses(ORGANISER, label)
        reported, [silent] = await list_messages_of_days(cluster, 1, OWNER, OTHER)
        assert (reported, silent.splitlines()[:2]) == ([], [heading, "Прислать данные"])


@pytest.mark.essential
async def test_forgotten_item_is_reminded_of_twice_and_then_reaches_staff(cluster: World) -> None:
    stop_redrawing(cluster)
    await add_item(cluster, "Справка", OWNER_NAME, "20.03.2026")
    assert "Вам дано поручение" in cluster.screen(OWNER)

    owner, other, staff = await list_messages_of_days(cluster, 60, OWNER, OTHER, ORGANISER)

    assert [text.splitlines()[1] for text in owner] == ["Справка"] * 2
    assert owner[0].startswith("Напоминаем: ждём отчёта до 20 марта")
    assert ru("report-new") in cluster.labels(OWNER)
    assert other == staff == []
    assert "Не отчиталась 1 организация\nСправка · срок прошёл" in await cluster.says(
        ORGANISER, "/desk"
    )
    assert OWNER_NAME in await cluster.presses(ORGANISER, "Не отчиталась")


async def test_item_without_an_owner_is_a_task_of_the_staff(cluster: World) -> None:
    await add_item(cluster, "Снять зал", STAFF, "06.03.2026")
    assert "Снять зал" in await cluster.says(SECOND_ORGANISER, "/desk")
    assert "Снять зал" not in await cluster.says(OWNER, "/desk")
    await cluster.presses(ORGANISER, ru("action-done"))
    assert "Снять зал" not in await cluster.says(SECOND_ORGANISER, "/desk")


@pytest.mark.essential
async def test_reported_milestone_waits_for_staff_and_is_not_reminded_of(cluster: World) -> None:
    await add_item(cluster, "Каталог", OWNER_NAME, "05.03.2026", ru("phase-initiation"))
    await open_item(cluster, OWNER, "Каталог")
    await cluster.presses(OWNER, ru("report-new"))
    await cluster.says(OWNER, "Издан")
    await cluster.sends_file(OWNER, "Каталог.pdf", b"%PDF-1.7", mime="application/pdf")
    await cluster.presses(OWNER, ru("action-today"), ru("form-send-report"))

    assert await list_messages_of_days(cluster, 8, OWNER, OTHER) == [[], []]
    assert "Каталог\nПришёл отчёт" in await cluster.says(SECOND_ORGANISER, "/desk")
    await open_item(cluster, ORGANISER, "Каталог")
    await cluster.presses(ORGANISER, *MARK_DONE)
    assert "Каталог" not in await cluster.says(SECOND_ORGANISER, "/desk")
    [news], echo = await list_messages_of_days(cluster, 3, OTHER, ORGANISER)
    assert news.startswith("Выполнено: Каталог")
    assert echo == []
    await cluster.presses(
        OTHER, ru("task-reported-button"), ru_prefix("report-title", "name"), "Каталог.pdf"
    )
    assert file_names(cluster, OTHER) == ["Каталог.pdf"]


async def test_staff_return_a_reported_milestone_and_it_is_reported_again(cluster: World) -> None:
    await add_item(cluster, "Каталог", OWNER_NAME, "20.04.2026", ru("phase-initiation"))
    await open_item(cluster, OWNER, "Каталог")
    await send_report(cluster, OWNER)
    await open_item(cluster, ORGANISER, "Каталог")
    await cluster.presses(ORGANISER, ru("action-reopen"))

    [news], others = await list_messages_of_days(cluster, 1, OWNER, OTHER)
    assert (news.splitlines()[:2], others) == (
        ["Пункт дорожной карты возвращён в работу", "Каталог"],
        [],
    )
    await send_report(cluster, OWNER, "Доделано")
    assert "есть отчёт" in await open_item(cluster, ORGANISER, "Каталог")


async def test_milestone_is_renamed_and_deleted(cluster: World) -> None:
    await add_item(cluster, "Коталог", OWNER_NAME, "20.04.2026", ru("phase-initiation"))
    await edit_fields(cluster, ORGANISER, {ru("label-action_text"): "Каталог"})
    assert await list_messages_of_days(cluster, 1, OWNER) == [[]]
    assert "Каталог" in cluster.screen(OWNER)

    await cluster.presses(ORGANISER, ru("record-delete"), ru("record-delete-yes"))
    await wait(cluster)
    [recall] = texts(cluster, OWNER, "Каталог")
    assert recall.startswith("Отозвано\nКаталог")
    assert "Выполнять его и отчитываться не нужно" in cluster.screen(OWNER)
    assert "В дорожной карте пока пусто" in await cluster.says(OWNER, "/roadmap")
    assert await list_messages_of_days(cluster, 55, OWNER, OTHER) == [[], []]


@pytest.mark.essential
async def test_item_with_a_report_is_cancelled_and_can_be_reopened(cluster: World) -> None:
    await add_item(cluster, "Каталог", OWNER_NAME, "20.04.2026", ru("phase-initiation"))
    await open_item(cluster, OWNER, "Каталог")
    await send_report(cluster, OWNER)
    await open_item(cluster, ORGANISER, "Каталог")
    await cluster.presses(ORGANISER, ru("plan-cancel"))
    await cluster.says(ORGANISER, "Нет бумаги")
    await cluster.presses(ORGANISER, ru("plan-cancel-yes"))

    [[news]] = await list_messages_of_days(cluster, 1, OWNER)
    assert news.startswith("Пункт дорожной карты отменён\nКаталог")
    assert "Нет бумаги" in news
    assert "Каталог" not in await cluster.says(OTHER, "/roadmap")
    await open_item(cluster, ORGANISER, "Каталог")
    await cluster.presses(ORGANISER, ru("action-reopen"))
    assert "Каталог" in await cluster.says(OTHER, "/roadmap")
    assert "21 апреля" in await edit_fields(
        cluster, ORGANISER, {ru("label-action_due"): "21.04.2026"}
    )


async def test_report_is_corrected_and_deleting_it_reopens_the_item(cluster: World) -> None:
    await add_item(cluster, "Справка", OWNER_NAME, "20.03.2026")
    await send_report(cluster, OWNER, "Гатова")
    assert await cluster.rows(STATES) == [("done",)]
    assert "Готова" in await edit_fields(cluster, OWNER, {ru("label-report_text"): "Готова"})

    await cluster.presses(OWNER, ru("record-delete"), ru("record-delete-yes"))
    assert await cluster.rows(STATES) == [("open",)]
    assert "Справка" in await cluster.says(OWNER, "/desk")
    assert await list_messages_of_days(cluster, 1, ORGANISER) == [[]]


async def test_staff_enter_a_report_that_came_by_telephone(cluster: World) -> None:
    await add_item(cluster, "Справка", OWNER_NAME, "20.03.2026")
    await cluster.presses(ORGANISER, ru("report-enter"))
    await cluster.says(ORGANISER, "Передали курьером")
    assert "Внесён организатором" in await cluster.presses(ORGANISER, ru("form-send-report"))
    assert await cluster.rows(STATES) == [("done",)]
    await wait(cluster)
    assert "Передали курьером" in await cluster.presses(OWNER, ru("record-details"))


async def test_staff_are_not_told_that_staff_will_read_their_report(cluster: World) -> None:
    await add_item(cluster, "Каталог", OWNER_NAME, "20.04.2026", ru("phase-initiation"))
    await cluster.presses(ORGANISER, ru("report-enter"))
    await cluster.says(ORGANISER, "Передали курьером", "вчера")
    receipt = await cluster.presses(ORGANISER, ru("form-send-report"))
    assert ru("report-saved") in receipt
    assert ru("report-to-confirm") not in receipt


async def test_reply_to_the_notice_is_filed_as_the_report(cluster: World) -> None:
    await add_item(cluster, "Справка", OWNER_NAME, "20.03.2026")
    await reply_to_newest(cluster, OWNER, "Отправили вчера")
    await let_staff_hear(cluster)
    await cluster.presses(ORGANISER, ru("report-file-as"))
    assert await cluster.rows("SELECT html, is_entered FROM reports") == [("Отправили вчера", 1)]
    assert await cluster.rows(STATES) == [("done",)]


async def test_new_owner_is_asked_and_the_old_one_released(cluster: World) -> None:
    await add_item(cluster, "Справка", OWNER_NAME, "20.03.2026")
    await edit_fields(cluster, ORGANISER, {ru("label-action_organisation"): OTHER_NAME})
    await wait(cluster, minutes=10)
    assert "Ответственный сменился" in cluster.screen(OWNER)
    assert "Вам дано поручение" in cluster.screen(OTHER)
    assert "Справка" not in await cluster.says(OWNER, "/desk")
    assert "Справка" in await cluster.says(OTHER, "/desk")


async def test_item_of_a_former_participant_goes_to_staff(cluster: World) -> None:
    await add_item(cluster, "Справка", OWNER_NAME, "20.03.2026")
    await change_status(cluster, OWNER_NAME, OrganisationStatus.FORMER)
    assert f"Справка\n{ru('task-owner-left')}" in await cluster.says(ORGANISER, "/desk")
    [messages] = await list_messages_of_days(cluster, 20, OWNER)
    assert "Справка" not in str(messages)


async def test_merging_moves_an_open_item_with_its_request(cluster: World) -> None:
    await add_item(cluster, "Справка", OWNER_NAME, "20.03.2026")
    await as_organiser(cluster, lambda r: merge(r, *map(r.store.organisations.get, (1, 2))))
    await wait(cluster)
    assert "Справка" in await cluster.says(OTHER, "/desk")
    await open_item(cluster, OTHER, "Справка")
    await send_report(cluster, OTHER)
    assert await cluster.rows(STATES) == [("done",)]


async def ask_for_owner(world: World) -> None:
    """Add a milestone, and press "Name the owner" on its card."""
    await press(world, ORGANISER, NewRoadmapItem())
    await world.says(ORGANISER, "Каталог", "06.03.2026")
    await world.presses(ORGANISER, ru("action-name-owner"))


async def test_erased_person_is_named_nowhere_and_the_organisation_keeps_the_item(
    cluster: World,
) -> None:
    await cluster.execute("UPDATE people SET name = 'Борис Заречный' WHERE ref = 'ref-502'")
    await ask_for_owner(cluster)
    await cluster.says(ORGANISER, ru("action-for-person"), "Заречный")
    assert "Заречный" in await cluster.presses(ORGANISER, ru("record-save"))
    await list_messages_of_days(cluster, 7)
    assert "Срок прошёл 6 марта" in str(await list_messages_of_days(cluster, 2, OWNER))

    await cluster.says(OWNER, "/forget")
    await cluster.presses(OWNER, ru("erase-yes"))
    card = await open_item(cluster, OTHER, "Каталог")
    assert f"ООО «{OWNER_NAME}»" in card
    assert "Заречный" not in card
    assert "Заречный" not in str(texts(cluster, OTHER))


async def test_members_cannot_plan_close_or_report_for_others(cluster: World) -> None:
    await add_item(cluster, "Каталог", OWNER_NAME, "20.04.2026", ru("phase-initiation"))
    await start_and_consent(cluster, STRANGER)
    assert "Каталог" not in await cluster.says(STRANGER, "/roadmap")
    await open_item(cluster, OTHER, "Каталог")
    assert await cluster.all_labels(OTHER) == [ru("form-back")]
    before = await cluster.rows("SELECT * FROM action_items")
    attempts = (SetDone(1, 1, Place.CARD), SetOwner(1, 2), SetDue(1, "2026-05-05"), ApplyTemplate())
    for callback in attempts:
        await press(cluster, OWNER, callback)
    for acting_for in (0, 1, 2):
        await press(cluster, OTHER, NewReport(1, acting_for))
    assert await cluster.rows("SELECT * FROM action_items") == before
    assert await cluster.rows("SELECT form FROM drafts") == []


async def test_date_owner_and_state_are_edited_in_the_table(cluster: World) -> None:
    await add_item(cluster, "Каталог", OWNER_NAME, "20.04.2026", ru("phase-initiation"))
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/roadmap")
    move = ru("record-move-and-tell")
    assert "До 5 мая" in await page.submits(page.button(move), date="2026-05-05")
    for day in ("0202-01-01", "soon"):
        await page.submits(page.button(move), date=day)
    await page.presses(OTHER_NAME)
    assert await cluster.rows("SELECT due, organisation_id FROM action_items") == [
        ("2026-05-05", 2)
    ]
    await page.presses(ru("action-done"), ru("page-next"), DONE_TODAY)
    assert "Выполнено 1 из 1" in await page.opens("/roadmap")
    assert "Выполнено 15 января" in await page.submits(
        page.button(ru("record-save")), date="2026-01-15"
    )
    assert "Выполнено 0 из 1" in await page.presses(ru("action-reopen"))
    assert "Было: 20 апреля" in await page.presses("Каталог", ru("record-history"))

    member = await telegram_user_browser(cluster, OWNER)
    assert "Каталог" in await member.opens("/roadmap")
    assert "editable" not in member.html


@pytest.mark.parametrize(("name", "is_person"), [(OWNER_NAME, False), ("Заречный", True)])
async def test_name_typed_at_who_is_responsible_is_offered(
    cluster: World, name: str, *, is_person: bool
) -> None:
    await cluster.execute("UPDATE people SET name = 'Борис Заречный' WHERE ref = 'ref-502'")
    await ask_for_owner(cluster)
    await cluster.says(ORGANISER, name)
    card = await cluster.presses(ORGANISER, name, ru("record-save"))

    assert name in card
    assert ("Заречный" in card) == is_person


async def test_organisations_name_finds_its_person(cluster: World) -> None:
    await cluster.execute("UPDATE people SET name = 'Борис Заречный' WHERE ref = 'ref-502'")
    await ask_for_owner(cluster)

    assert "Заречный" in await cluster.says(ORGANISER, ru("action-for-person"), OWNER_NAME)


@pytest.mark.essential
async def test_a_milestone_takes_four_actions_and_is_sent_to_nobody(cluster: World) -> None:
    await cluster.says(ORGANISER, "/menu")
    before = texts(cluster, OWNER)
    await cluster.presses(ORGANISER, ru("menu-roadmap"), ru("roadmap-add"))
    card = await cluster.says(ORGANISER, "Каталог", "20 апреля")
    await wait(cluster, minutes=15)

    assert "20 апреля" in card
    assert ru("action-name-owner") in cluster.labels(ORGANISER)
    assert "Каталог" in await cluster.says(OTHER, "/roadmap")
    assert texts(cluster, OWNER) == before


@pytest.mark.parametrize(("due", "message_count"), [("05.05.2026", 1), ("15.01.2026", 0)])
async def test_moved_milestone_is_reviewed_only_if_people_are_told(
    cluster: World, due: str, message_count: int
) -> None:
    await add_item(cluster, "Каталог", EVERYBODY, "20.04.2026", ru("phase-initiation"))
    await wait(cluster, hours=1)
    await cluster.presses_keys(ORGANISER, "record-edit", "label-action_due")
    await cluster.says(ORGANISER, due)
    if message_count:
        await cluster.presses_keys(ORGANISER, "record-move-and-tell")

    assert ru("record-saved") in cluster.screen(ORGANISER)
    [messages] = await list_messages_of_days(cluster, 1, OWNER)
    assert len(messages) == message_count


@pytest.mark.essential
async def test_what_was_never_planned_is_told_as_done_in_one_form(cluster: World) -> None:
    await cluster.says(ORGANISER, "/menu")
    await cluster.presses_keys(ORGANISER, "shortcut-milestone", "roadmap-something-else")
    await cluster.says(ORGANISER, "Получен грант", "Пять миллионов")
    review = await cluster.presses(ORGANISER, ru("action-yesterday"))
    before = len(texts(cluster, OTHER))
    await cluster.presses(ORGANISER, ru("form-send-reached_milestone"))
    await wait(cluster, minutes=15)

    [news] = texts(cluster, OTHER)[before:]
    for words in ("Выполнено: Получен грант", "Пять миллионов"):
        assert words in news
        assert words in review


@pytest.mark.parametrize(("due", "is_in_progress"), [("12.03.2026", True), ("12.04.2026", False)])
async def test_postponed_milestone_stays_in_progress(
    cluster: World, due: str, is_in_progress: bool
) -> None:
    await add_item(cluster, "Каталог", NOBODY, due, ru("phase-initiation"))
    await cluster.presses(ORGANISER, ru("record-move", type="action_item"))
    await cluster.says(ORGANISER, "30.06.2026")
    await cluster.presses(ORGANISER, ru("action-tell-nobody"))

    page = await telegram_user_browser(cluster, OTHER)
    card = await page.opens("/action-items/1")
    assert "30 июня" in card
    assert (ru("gantt-under-way") in card.lower()) is is_in_progress


async def test_adding_says_that_all_members_will_see_it(cluster: World) -> None:
    note = ru("roadmap-is-public")
    page = await telegram_user_browser(cluster, SECOND_ORGANISER)
    await page.opens("/roadmap")
    assert note in await page.presses(ru("roadmap-new"))

    await cluster.says(ORGANISER, "/roadmap")
    assert note in await cluster.presses(ORGANISER, ru("roadmap-add"))
    assert note in await cluster.says(ORGANISER, "Выставка — 15 мая\nСайт — 1 июня")
    await cluster.presses(ORGANISER, ru("form-cancel"))

    await cluster.says(ORGANISER, "Взыскать долг — 20 мая")  # this skips the first question
    assert note in await cluster.presses(ORGANISER, ru("typed-to-roadmap"))
