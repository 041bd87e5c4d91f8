"""Links between participants, the survey that collects them, and connectedness."""

from __future__ import annotations

from pathlib import Path
from unittest.mock import patch

import pytest

from bot.features.people.models import ListingRole, OrganisationStatus
from bot.framework.records.callbacks import ShowHistory
from bot.plugins.cooperation import callbacks, exports, services
from tests.plugins.cooperation.steps import (
    open_section,
    show_connectedness,
    start_link_survey,
    state_link,
)
from tests.support.labels import ru
from tests.support.records.clients import ChatClient
from tests.support.snapshots import cached_step
from tests.support.steps import meetings
from tests.support.steps.callbacks import press
from tests.support.steps.counting import CountedChat
from tests.support.steps.email_buttons import check_buttons_of_latest_email
from tests.support.steps.emails import link_email, open_email_world
from tests.support.steps.files import last_file, read_xlsx
from tests.support.steps.people import add_colleague, change_status, open_organisation
from tests.support.steps.records import edit_fields
from tests.support.steps.roadmap import list_messages_of_days, open_item, send_report
from tests.support.steps.voters import VOTER_BASE, add_representative, add_voters
from tests.support.users import COLLEAGUE, ORGANISER, participant
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

CUSTOMER, THIRD, SUPPLIER = 502, 503, 507
CUSTOMER_NAME, THIRD_NAME, SUPPLIER_NAME = (participant(n).short_name for n in (2, 3, 7))
SUBJECT = "Стерильная упаковка"


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3, 7)
    return world


async def propose(world: World, person: int = SUPPLIER) -> str:
    return await state_link(world, person, SUPPLIER_NAME, CUSTOMER_NAME, SUBJECT)


async def add_link(world: World) -> None:
    await propose(world)
    await world.presses(CUSTOMER, ru("link-confirm"))


async def open_link(world: World, person: int) -> ChatClient:
    client = await ChatClient.connect(world, person)
    await client.send(callbacks.ShowLink(1))
    return client


@pytest.mark.essential
async def test_link_counts_only_after_one_press_of_the_other_side(cluster: World) -> None:
    assert "Ждёт подтверждения" in await propose(cluster)
    assert "Заявлена как действующая" in cluster.screen(SUPPLIER)
    assert ru("link-confirm") not in cluster.labels(SUPPLIER)
    assert "Подтверждённых связей пока нет" in await show_connectedness(cluster, THIRD)
    assert "Связей пока нет" in await press(cluster, THIRD, callbacks.ShowLinks(3))
    assert SUBJECT not in (await open_link(cluster, THIRD)).text
    assert f"Не подтверждены\n1. {SUPPLIER_NAME}" in await show_connectedness(cluster)
    assert SUBJECT in await cluster.says(CUSTOMER, "/desk")

    await cluster.presses_under(CUSTOMER, SUBJECT, ru("link-confirm"))

    assert cluster.screen(SUPPLIER).startswith("Связь подтверждена")
    assert ru("link-dispute") not in cluster.labels(SUPPLIER)
    assert SUBJECT not in await cluster.says(CUSTOMER, "/desk")
    figures = await show_connectedness(cluster, THIRD)
    assert "Всего связей: 1 · Действует 1" in figures
    assert "33,3 %" in figures
    assert THIRD_NAME not in figures, "members are not told who has no links"
    assert f"Без действующих связей · 1\n1. {THIRD_NAME}" in await show_connectedness(cluster)
    received = await open_section(
        cluster, CUSTOMER, ru("links-own", organisation="ООО «Обь-Имплант»")
    )
    assert f"Поставщики\n1. {SUPPLIER_NAME}" in received


async def test_link_is_stated_and_confirmed_on_the_page(cluster: World) -> None:
    page = await telegram_user_browser(cluster, SUPPLIER)
    await page.opens("/participants/3/links")
    await page.presses(ru("link-new"))
    await page.fills(link_supplier="3", link_customer="1", link_subject=SUBJECT, link_kind="rnd")
    await page.presses(ru("form-send-link"))
    page = await telegram_user_browser(cluster, CUSTOMER)
    await page.opens("/links/1")
    assert f"{CUSTOMER_NAME} подтверждает" in await page.presses(ru("link-confirm"))


async def test_page_names_a_partner_once_and_opens_each_of_its_links(cluster: World) -> None:
    await add_link(cluster)
    await state_link(cluster, SUPPLIER, SUPPLIER_NAME, CUSTOMER_NAME, "Газовая обработка")
    page = await telegram_user_browser(cluster, CUSTOMER)
    shown = await page.opens("/participants/1/links")
    assert shown.count(SUPPLIER_NAME) == 1
    assert ru("link-status-proposed").lower() in shown.lower()
    assert 'href="/links/1"' in page.html
    assert 'href="/links/2"' in page.html


async def test_disputed_link_is_corrected_and_confirmed_by_the_other_side(cluster: World) -> None:
    await add_link(cluster)
    await cluster.presses(CUSTOMER, ru("link-dispute"))
    assert cluster.screen(SUPPLIER).startswith("Связь не подтвердили")
    await open_section(cluster, SUPPLIER)
    assert not (await open_link(cluster, ORGANISER)).find(callbacks.ConfirmLink)

    assert ru("link-disputed") in cluster.unfolded(CUSTOMER)
    await edit_fields(cluster, CUSTOMER, {ru("label-link_subject"): "Картонные коробки"})
    assert cluster.screen(SUPPLIER).startswith("Связь ждёт подтверждения\nКартонные коробки")
    assert ru("link-confirm") in cluster.labels(SUPPLIER)
    assert "Подтверждённых связей пока нет" in await show_connectedness(cluster)
    assert "Картонные коробки" in await cluster.says(SUPPLIER, "/desk")
    await (await open_link(cluster, SUPPLIER)).press(callbacks.ConfirmLink)
    assert "Всего связей: 1" in await show_connectedness(cluster)


async def test_edit_of_a_confirmed_link_is_told_and_a_new_side_is_asked(cluster: World) -> None:
    await add_link(cluster)
    await edit_fields(cluster, CUSTOMER, {ru("label-link_status"): ru("link-status-planned")})
    assert "планируется" in cluster.screen(SUPPLIER)
    await cluster.presses(SUPPLIER, ru("link-confirm"))
    assert "Всего связей: 1\nНи одна пока не действует" in await show_connectedness(cluster)

    await edit_fields(cluster, CUSTOMER, {ru("label-link_supplier"): THIRD_NAME})
    assert "Подтверждённых связей пока нет" in await show_connectedness(cluster)
    assert ru("link-confirm") in cluster.labels(THIRD)


async def test_wrong_sides_and_duplicates_are_not_stored(cluster: World) -> None:
    assert "совпадают" in await state_link(cluster, SUPPLIER, "упак", "упак", SUBJECT)
    await propose(cluster, THIRD)
    assert "Одной из сторон" in cluster.alert(THIRD) + cluster.screen(THIRD)
    await cluster.says(SUPPLIER, CUSTOMER_NAME)
    await cluster.presses(SUPPLIER, ru("form-send-link"))
    assert "уже указана" in await propose(cluster, CUSTOMER)
    assert ru("link-confirm") in cluster.labels(CUSTOMER)
    assert await cluster.rows("SELECT count(*) FROM links") == [(1,)]


async def test_link_of_staff_counts_at_once_and_either_side_can_object(cluster: World) -> None:
    assert "Внесено организаторами" in await propose(cluster, ORGANISER)
    assert "Всего связей: 1" in await show_connectedness(cluster)
    assert SUBJECT in cluster.screen(CUSTOMER)
    await cluster.presses(CUSTOMER, ru("link-confirm"))
    confirm, dispute = cluster.keyboard(SUPPLIER)[0]
    await cluster.presses(SUPPLIER, ru("link-dispute"))
    assert cluster.keyboard(SUPPLIER)[0] == [confirm, f"✓ {dispute}"]
    assert "Подтверждённых связей пока нет" in await show_connectedness(cluster)


async def test_silence_becomes_a_task_and_staff_enter_the_answer(cluster: World) -> None:
    await propose(cluster)
    cluster.clock.tick(days=21)
    await cluster.settle()
    assert "Не ответила 1 организация" in await cluster.says(ORGANISER, "/desk")
    staff = await open_link(cluster, ORGANISER)
    assert "внесено организаторами" in await staff.send(callbacks.ConfirmLink(1, 1))
    assert "Организаторы внесли ваш ответ" in cluster.screen(CUSTOMER)

    await (await open_link(cluster, CUSTOMER)).press(callbacks.DisputeLink)
    assert "уже ответила сама" in await staff.send(callbacks.ConfirmLink(1, 1))


async def test_confirmed_link_is_ended_with_a_reason(cluster: World) -> None:
    await add_link(cluster)
    await press(cluster, CUSTOMER, callbacks.ShowLink(1))
    await cluster.presses(CUSTOMER, ru("link-cancel"))
    await cluster.says(CUSTOMER, "Договор закончился")
    await cluster.presses(CUSTOMER, ru("link-cancel-yes"))
    assert cluster.screen(SUPPLIER).startswith("Связь прекращена")
    assert "Подтверждённых связей пока нет" in await show_connectedness(cluster)
    customer = await open_link(cluster, CUSTOMER)
    assert "связь прекращена" in await customer.send(callbacks.ConfirmLink(1, 0))


async def test_links_of_a_former_organisation_do_not_count(cluster: World) -> None:
    await add_link(cluster)
    await change_status(cluster, SUPPLIER_NAME, OrganisationStatus.FORMER)
    assert "Подтверждённых связей пока нет" in await show_connectedness(cluster)
    assert "Связей пока нет" in await open_section(
        cluster, CUSTOMER, ru("links-own", organisation="ООО «Обь-Имплант»")
    )


async def test_merging_the_two_sides_ends_their_link_and_its_request(cluster: World) -> None:
    await propose(cluster)
    await open_organisation(
        cluster, SUPPLIER_NAME, ru("merge-button"), CUSTOMER_NAME, ru("merge-yes")
    )
    assert SUBJECT not in await cluster.says(CUSTOMER, "/desk")
    assert "Прекращена" in (await open_link(cluster, CUSTOMER)).text


@pytest.mark.parametrize("is_copy_confirmed", [False, True])
async def test_merging_keeps_one_of_two_equal_links(cluster: World, is_copy_confirmed: bool):
    await state_link(cluster, THIRD, THIRD_NAME, CUSTOMER_NAME, SUBJECT.lower())
    if is_copy_confirmed:
        await cluster.presses(CUSTOMER, ru("link-confirm"))
    await add_link(cluster)

    await open_organisation(cluster, SUPPLIER_NAME, ru("merge-button"), THIRD_NAME, ru("merge-yes"))

    figures = await show_connectedness(cluster)
    assert "Всего связей: 1" in figures
    assert "Не подтверждены" not in figures
    assert "упаковка" not in await cluster.says(CUSTOMER, "/desk")


async def test_the_review_in_the_chat_asks_for_a_contract_until_it_is_given(cluster: World) -> None:
    await cluster.says(SUPPLIER, "/cooperation")
    await cluster.presses(SUPPLIER, ru("link-new"))
    await cluster.says(SUPPLIER, SUPPLIER_NAME, CUSTOMER_NAME, SUBJECT)
    assert ru("link-contract-offer") in await cluster.presses(
        SUPPLIER, ru("link-kind-supply"), ru("link-has-contract-yes")
    )

    await cluster.presses(SUPPLIER, ru("form-correct"), ru("label-link_contract"))
    assert ru("link-contract-offer") not in await cluster.says(SUPPLIER, "№ 5")


async def test_contract_and_share_reach_only_the_sides_and_the_organisers(cluster: World) -> None:
    await add_link(cluster)
    await edit_fields(cluster, CUSTOMER, {ru("label-link_contract"): "Д-17"})
    await cluster.presses(SUPPLIER, ru("link-confirm"))
    assert "Д-17" in (await open_link(cluster, SUPPLIER)).text
    await cluster.says(SUPPLIER, "/organisation")
    assert "Доля в кластере: 66" in await edit_fields(
        cluster, SUPPLIER, {ru("label-organisation_cluster_share"): "66%"}
    )

    assert "Доля" not in await show_connectedness(cluster, THIRD)
    assert "Доля" not in await cluster.presses(THIRD, SUPPLIER_NAME, ru("links-open-card"))
    card = (await open_link(cluster, THIRD)).text
    assert SUBJECT in card
    assert "Д-17" not in card
    await open_section(cluster, THIRD, ru("connectedness-title"), ru("connectedness-matrix"))
    title, subtitle, *table = filter(any, read_xlsx(last_file(cluster, THIRD)))
    assert title[0] == ru("connectedness-matrix-title")
    assert "по состоянию на" in subtitle[0]
    header, *rows = table
    assert (header[1], rows[2]) == (CUSTOMER_NAME, [SUPPLIER_NAME, "1", "", ""])

    assert "от 20 % — у 1, ниже — у 0, не указана — у 2" in await show_connectedness(cluster)
    await cluster.says(ORGANISER, "/participants")
    shown = await cluster.presses(ORGANISER, ru("directory-export"), ru("table-links"))
    assert "конфиденциально" in shown
    row = read_xlsx(last_file(cluster, ORGANISER))[1]
    assert (row[0], *row[5:8]) == (SUPPLIER_NAME, "Не указано", "Д-17", "66")


async def test_matrix_of_a_large_cluster_lists_pairs(cluster: World) -> None:
    await add_link(cluster)
    with patch.object(exports, "MAX_GRID_SIZE", 2):
        await open_section(
            cluster, ORGANISER, ru("connectedness-title"), ru("connectedness-matrix")
        )
    _title, _subtitle, _header, *rows = filter(any, read_xlsx(last_file(cluster, ORGANISER)))
    assert rows == [[SUPPLIER_NAME, CUSTOMER_NAME, "1"]]


async def test_statements_to_one_partner_are_limited_per_day(cluster: World) -> None:
    with patch.object(services, "LINK_QUOTA", 1):
        await propose(cluster)
        reply = await state_link(cluster, SUPPLIER, SUPPLIER_NAME, CUSTOMER_NAME, "Коробки")
    assert "Суточный предел" in reply + cluster.alert(SUPPLIER)
    assert "Коробки" not in cluster.screen(CUSTOMER)


async def test_contact_hears_of_links_but_cannot_state_or_confirm_them(cluster: World) -> None:
    await add_colleague(cluster, participant(2), role=ListingRole.CONTACT)
    await propose(cluster)
    assert SUBJECT in cluster.screen(COLLEAGUE)
    assert ru("link-confirm") not in cluster.labels(COLLEAGUE)
    await cluster.says(COLLEAGUE, "/cooperation")
    assert ru("link-new") not in cluster.labels(COLLEAGUE)
    await (await open_link(cluster, COLLEAGUE)).send(callbacks.ConfirmLink(1, 1))
    assert await cluster.rows("SELECT state FROM links") == [("proposed",)]


async def test_survey_is_an_action_item_for_everybody(cluster: World) -> None:
    await start_link_survey(cluster, "19.03.2026")
    for person in (SUPPLIER, CUSTOMER, THIRD):
        assert "Указать связи с участниками" in await cluster.says(person, "/desk")


async def test_stating_a_link_answers_the_survey(cluster: World) -> None:
    await start_link_survey(cluster, "12.03.2026")
    await cluster.presses(SUPPLIER, ru("link-new"))
    await cluster.says(SUPPLIER, SUPPLIER_NAME, CUSTOMER_NAME, SUBJECT)
    await cluster.presses(
        SUPPLIER, ru("link-kind-supply"), ru("link-has-contract-no"), ru("form-send-link")
    )
    assert "уже указана" in await propose(cluster, CUSTOMER)

    messages = await list_messages_of_days(cluster, 11, SUPPLIER, CUSTOMER, THIRD)

    assert ["Напоминаем: ждём отчёта" in str(each) for each in messages] == [False, False, True]
    await open_item(cluster, THIRD, "Указать связи")
    await send_report(cluster, THIRD, "Связей нет")
    assert await cluster.rows("SELECT state FROM action_items") == [("done",)]


async def test_empty_cluster_offers_nothing_that_would_be_refused(world: World) -> None:
    await add_voters(world)
    assert "Подтверждённых связей пока нет" in await show_connectedness(world)
    for section in (ru("needs"), ru("projects")):
        await open_section(world, ORGANISER, section)
        assert len(world.labels(ORGANISER)) == 1


@pytest.mark.parametrize(
    "change",
    ["organisation_id = 2", "role = 'contact'", "ended_at = 1"],
    ids=["moved to another member", "became a contact", "left"],
)
async def test_history_is_closed_to_an_author_who_no_longer_acts_for_a_side(
    cluster: World, change: str
) -> None:
    await add_link(cluster)
    await edit_fields(cluster, CUSTOMER, {ru("label-link_subject"): "Картонные коробки"})
    author = await open_link(cluster, SUPPLIER)
    assert SUBJECT in await author.send(ShowHistory(1, "link"))

    await cluster.execute("UPDATE listings SET role = 'representative' WHERE organisation_id = 3")
    await cluster.execute(f"UPDATE listings SET {change} WHERE organisation_id = 3")

    assert SUBJECT not in await author.send(ShowHistory(1, "link"))


async def test_last_of_many_choices_is_in_view(world: World) -> None:
    await add_voters(world, 1, 2)
    member = VOTER_BASE + 1
    await world.says(member, "/cooperation")
    await world.presses(member, ru("link-new"))
    await world.presses(member, world.labels(member)[0])
    await world.presses(member, world.labels(member)[1])
    await world.says(member, "Корпуса")

    assert ru("more-button") not in world.labels(member)
    review = await CountedChat(world, member).presses("Финансирование", ru("link-has-contract-no"))
    assert "Финансирование" in review


async def test_emailed_buttons_of_the_survey_open_pages_that_offer_them(tmp_path: Path) -> None:
    async with open_email_world(tmp_path) as world:
        await meetings.set_up_members(world)
        await link_email(world, meetings.REPRESENTATIVES[meetings.MANUFACTURER])
        await start_link_survey(world, "19.03.2026")
        await check_buttons_of_latest_email(world)


async def test_card_gives_the_answer_once(cluster: World) -> None:
    await propose(cluster)
    await press(cluster, ORGANISER, callbacks.ShowLink(1))

    card = await cluster.presses(ORGANISER, ru("link-dispute"), CUSTOMER_NAME)

    assert card.count("считает сведения неверными") == 1


async def test_a_colleagues_confirmation_turns_the_notice_into_the_same_card(
    cluster: World,
) -> None:
    await add_representative(cluster, 2, 602)
    await add_link(cluster)
    assert cluster.labels(602) == cluster.labels(CUSTOMER)
