"""Organisations with only a name and contacts without one work, and nothing is made up for them."""

from __future__ import annotations

import re

import pytest

from bot.address import email_address, telegram_address
from bot.people.organisations.rules import OrganisationDetails
from bot.registry import FEATURES
from storage.store import Store
from tests.support.snapshots import cached_step
from tests.support.steps import ballots, meetings
from tests.support.steps.announcements import compose_announcement
from tests.support.steps.callbacks import dispatch_callbacks, forge_callback
from tests.support.steps.invitations import create_invitation
from tests.support.steps.meeting_ballots import adopt_motion_at_meeting
from tests.support.steps.meetings import CERAMICS, MANUFACTURER, REPRESENTATIVES
from tests.support.steps.people import register_organisers
from tests.support.steps.spreadsheets import latest_document, make_xlsx, upload_spreadsheet
from tests.support.users import ORGANISER, STRANGER
from tests.support.world import World

BARE, LISTED, MEMBER = "Ромашка", "ООО «Лад»", 502
UNREACHABLE = f"Не получат 2 организации: {LISTED}, {BARE}."
GAP = re.compile(r"None|«»|\(\)|<b></b>|, *[,.]|, *$|: $|^, |\ue000", re.MULTILINE)


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """Three voters: one with only a name, one with a nameless contact, one with a member."""
    await register_organisers(world)
    details = OrganisationDetails(full_name=BARE, short_name=BARE)
    await world.app.database.transaction(lambda store: store.organisations.add(details, votes=True))
    rows = ("Название", "ИНН", "Почта"), (LISTED, "5499000018", "info@example.org")
    await upload_spreadsheet(world, make_xlsx(*rows))
    await world.presses(ORGANISER, "Загрузить")
    await ballots.add_representative(world, 2, MEMBER)
    return world


async def test_no_screen_shows_a_gap(cluster: World) -> None:
    await meetings.schedule_meeting(cluster, form="Онлайн")
    await ballots.open_ballot(cluster)
    callbacks = [
        forge_callback(route.trigger, object_id)
        for feature in FEATURES
        for route in feature.routes
        if route.is_read_only and not isinstance(route.trigger, str)
        for object_id in (1, 2)
    ]
    for person in (MEMBER, ORGANISER):
        screens = await dispatch_callbacks(cluster, person, callbacks)
        assert BARE in str(screens)
        assert [text for _alert, text in screens if GAP.search(text)] == []
    assert await cluster.rows("SELECT error_code FROM handled_updates WHERE error_code <> ''") == []


@pytest.mark.parametrize("table", ["Участники", "Представители"])
async def test_nameless_contacts_are_exported_and_imported_unchanged(
    world: World, table: str
) -> None:
    await register_organisers(world)
    sheet = make_xlsx(
        ("Название", "ИНН", "ФИО", "Должность", "Почта"),
        (LISTED, "5499000018", "", "", "info@example.org"),
        (BARE, "5499000025", "Анна Демидова", "", "anna@example.org"),
        (BARE, "5499000025", "", "Бухгалтер", "pay@example.org"),
    )
    await upload_spreadsheet(world, sheet)
    await world.presses(ORGANISER, "Загрузить")
    names = await world.rows(
        "SELECT name FROM representatives r JOIN people p ON p.id = person_id ORDER BY r.id"
    )
    assert names == [(None,), ("Анна Демидова",), (None,)]
    await world.says(ORGANISER, "/menu")
    await world.presses(ORGANISER, "Таблицы Excel", table)
    assert "Без изменений: 2" in await upload_spreadsheet(world, latest_document(world))


async def test_the_list_and_the_card_omit_what_is_unknown(cluster: World) -> None:
    assert f"{LISTED}\n" in await cluster.says(MEMBER, "/participants")
    card = await cluster.presses(MEMBER, LISTED)
    assert "Роль" not in card
    assert "ОГРН" not in card
    assert "ИНН: 5499000018" in card
    assert "\n\n\n" not in card


async def test_a_nameless_contact_joins_under_their_own_name(cluster: World) -> None:
    code = await create_invitation(cluster, "Пригласить: info", organisation=LISTED)
    await cluster.starts(STRANGER, code)
    await cluster.presses(STRANGER, "Согласен(на)", "Да, это я")
    await cluster.says(STRANGER, "Пётр Ладов, директор")
    await cluster.shares_contact(STRANGER, "+7 383 000-00-77")
    await cluster.presses(STRANGER, "Отправить")
    await cluster.says(STRANGER, "/organisation")
    assert "Пётр Ладов · директор" in await cluster.presses(STRANGER, "Представители: 1")


async def test_an_organisation_with_only_a_name_gets_a_representative(cluster: World) -> None:
    await cluster.starts(STRANGER, await create_invitation(cluster, organisation=BARE))
    await cluster.presses(STRANGER, "Согласен(на)")
    await cluster.says(STRANGER, "Пётр Ладов, директор")
    await cluster.shares_contact(STRANGER, "+7 383 000-00-77")
    await cluster.says(STRANGER, "petr@example.org")
    await cluster.presses(STRANGER, "Отправить")
    assert f"{BARE}: представитель теперь на связи" in cluster.screen(ORGANISER)
    assert BARE in await cluster.says(STRANGER, "/organisation")


async def test_an_organisation_with_only_a_name_owns_a_milestone(cluster: World) -> None:
    await cluster.says(ORGANISER, "/roadmap")
    await cluster.presses(ORGANISER, "Новая веха", BARE)
    await cluster.says(ORGANISER, "Выставка")
    await cluster.presses(ORGANISER, "Стратегические документы")
    await cluster.says(ORGANISER, "15.08.2026", "Каталог")
    card = await cluster.presses(ORGANISER, "Пропустить", "Пропустить", "Добавить веху")
    assert f"Ответственный: {BARE}" in card


async def test_an_organisation_with_only_a_name_owns_an_action_item(world: World) -> None:
    await adopt_motion_at_meeting(world, REPRESENTATIVES[MANUFACTURER], REPRESENTATIVES[CERAMICS])
    details = OrganisationDetails(full_name=BARE, short_name=BARE)
    await world.app.database.transaction(lambda store: store.organisations.add(details, votes=True))
    await meetings.close_meeting(world)
    await meetings.open_minutes(world)
    await world.presses(ORGANISER, "Исправить по пунктам", "Разное", "Дать поручение")
    await world.says(ORGANISER, f"{BARE} — подготовить справку — 20 марта")
    await world.presses(ORGANISER, "Проект протокола")
    await meetings.approve_minutes(world)
    assert f"{BARE}: подготовить справку" in await meetings.open_minutes(world)


async def test_an_exclusion_is_confirmed_by_name(cluster: World) -> None:
    await cluster.says(ORGANISER, f"/participants {BARE}")
    await cluster.presses(ORGANISER, "Предложить исключить")
    await cluster.says(ORGANISER, "Ликвидирована", "ромашка")
    assert await cluster.rows("SELECT organisation_id FROM proposals WHERE act = 'exclusion'") == [
        (1,)
    ]


async def test_meeting_previews_count_what_is_delivered(cluster: World) -> None:
    previews = [await meetings.fill_meeting_form(cluster)]
    assert "отправляется 1 человеку" in await cluster.presses(ORGANISER, "Созвать собрание")
    assert await cluster.rows(
        "SELECT COUNT(*) FROM outbox JOIN representatives USING (person_id)"
        " WHERE kind = 'meeting called' AND state = 'sent'"
    ) == [(1,)]
    await meetings.open_meeting_controls(cluster)
    await cluster.presses(ORGANISER, "Изменить", "Место")
    previews.append(await cluster.says(ORGANISER, "Малый зал"))
    await cluster.presses(ORGANISER, "Изменить собрание")
    await meetings.open_meeting_controls(cluster)
    await cluster.presses(ORGANISER, "Отменить собрание")
    previews.append(await cluster.says(ORGANISER, "Карантин"))
    for preview in previews:
        assert "1 человек из 1 организации" in preview
        assert UNREACHABLE in preview


async def test_ballot_and_announcement_previews_name_the_unreachable(cluster: World) -> None:
    assert UNREACHABLE in await ballots.draft_ballot(cluster)
    assert UNREACHABLE in await compose_announcement(cluster)


async def test_people_on_a_disabled_channel_are_not_counted(cluster: World) -> None:
    def move_to_email(store: Store) -> None:
        person, now = store.people.find_by_address(telegram_address(MEMBER)), cluster.clock.now()
        store.people.add_verified_identity(person.id, email_address("member@example.org"), now)
        store.people.mark_unreachable(person.id, now)

    await cluster.app.database.transaction(move_to_email)
    assert "0 человек из 0 организаций" in await meetings.fill_meeting_form(cluster)
