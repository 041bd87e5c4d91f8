"""The cluster describes itself: the first organiser's way in, the form and the time zone."""

from __future__ import annotations

from collections.abc import AsyncIterator
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from bot.app.admin.checks import load_app_context
from bot.features.home.places import option_id
from bot.features.people.callbacks import GiveConsent
from bot.features.people.staff import links
from bot.framework.request import Context
from bot.runtime.workers.monitor import find_current_problems
from bot.sandbox.demo.cluster import start_and_consent
from storage.store import Store
from tests.support.labels import en, ru
from tests.support.steps import absentee, assembly, minutes
from tests.support.steps.announcements import schedule_announcement
from tests.support.steps.meetings import call_meeting, open_meeting, set_up_members
from tests.support.steps.polls import send_poll
from tests.support.users import APPLICANT, ORGANISER, SECOND_ORGANISER, STRANGER
from tests.support.web_client import FakeMailer, WebSite, telegram_user_browser
from tests.support.world import World, make_settings

NOT_OPEN = "Кластер ещё не открыт"
CONSENT = f"{GiveConsent.TAG}:ru:"
PNG = b"\x89PNG\r\n\x1a\n" + bytes(100)
UNDESCRIBED = {"cluster_name": "Кластер", "operator_name": "", "operator_address": ""}


async def start_for_the_first_time(folder: Path, **settings: object) -> World:
    world = await World.open(make_settings(folder, **settings), is_first_start=True)
    for account in (ORGANISER, STRANGER):
        world.telegram.add_person("Степан", person_id=account)
    return world


@pytest.fixture
async def new_world(tmp_path: Path) -> AsyncIterator[World]:
    """A cluster with nothing but a token."""
    world = await start_for_the_first_time(tmp_path, organisers=(), **UNDESCRIBED)
    yield world
    await world.close()


async def make_link_code(world: World) -> str:
    return await world.app.database.read(
        lambda store: links.make_code(
            Context(world.clock.now(), store, world.app.context), links.CONSOLE
        )
    )


async def list_problem_codes(world: World) -> set[str]:
    problems = await world.app.database.read(
        lambda store: find_current_problems(Context(world.clock.now(), store, world.app.context))
    )
    return {problem.code for problem in problems}


async def edit(world: World, label: str, text: str, *, user: int = ORGANISER) -> None:
    await world.says(user, "/settings")
    await world.presses(user, ru("record-edit"), label)
    await world.says(user, text)


@pytest.mark.essential
async def test_the_first_organiser_goes_from_the_link_to_the_form(new_world: World) -> None:
    world = new_world
    assert "назову её на следующем шаге" in await world.starts(
        ORGANISER, await make_link_code(world)
    )
    assert "Как называется кластер" in await world.presses(ORGANISER, ru("consent-agree"))
    assert NOT_OPEN in await world.starts(STRANGER)
    assert "operator-missing" in await list_problem_codes(world)

    await world.says(ORGANISER, "/menu")
    await world.presses(ORGANISER, ru("checklist-describe-cluster"))
    await world.says(ORGANISER, "Агрокластер", "Almaty", "ТОО «Дала»", "Алматы, пр. Абая, 1")
    assert "Страна: Казахстан" in world.screen(ORGANISER)
    saved = await world.presses(ORGANISER, ru("record-save"))

    assert "Кластер описан" in saved
    assert "Черновик" not in saved
    assert "Соберите участников" in await world.presses(ORGANISER, ru("checklist"))
    calendar = world.app.context.calendar
    assert (calendar.country, calendar.zone.key) == ("KZ", "Asia/Almaty")
    assert "ТОО «Дала»" in await world.starts(STRANGER)
    assert await list_problem_codes(world) == set()


@pytest.mark.parametrize(
    ("given", "city", "picked", "expected"),
    [
        ({}, "London", "", ("United Kingdom", "GB", "en", False)),
        ({}, "Moscow", "", ("Russia", "RU", "en", True)),
        ({}, "London", "Ireland", ("Ireland", "IE", "en", False)),
        ({"country": "RU", "default_language": "ru"}, "London", "", ("Russia", "RU", "ru", True)),
    ],
)
async def test_the_first_organisers_answers_give_the_language_and_country(
    tmp_path: Path, given: dict[str, str], city: str, picked: str, expected: tuple[object, ...]
) -> None:
    world = await start_for_the_first_time(tmp_path, organisers=(), **UNDESCRIBED, **given)
    try:
        await world.starts(ORGANISER, await make_link_code(world))
        await world.presses(ORGANISER, "English", en("consent-agree"))
        review = await world.says(ORGANISER, "Thames Medtech", city, "Thames Ltd", "1 High Street")
        if picked:
            await world.presses(ORGANISER, en("label-cluster_country"))
            review = await world.says(ORGANISER, picked)
        await world.presses(ORGANISER, en("record-save"))

        country_name, *settings = expected
        assert f"Country: {country_name}" in review
        assert "Language: " in review
        cluster = world.app.context.cluster.get()
        assert [cluster.country, cluster.language, cluster.requires_identifiers] == settings
    finally:
        await world.close()


async def test_somebody_in_the_organisers_setting_is_led_to_the_form(tmp_path: Path) -> None:
    world = await start_for_the_first_time(
        tmp_path, operator_name="", time_zone=ZoneInfo("Asia/Omsk")
    )
    try:
        await start_and_consent(world, ORGANISER)
        assert "Кто оператор персональных данных" in world.screen(ORGANISER)
    finally:
        await world.close()


async def test_members_are_not_greeted_as_newcomers_by_an_empty_database(tmp_path: Path) -> None:
    """The data folder is lost, and the settings describe the cluster."""
    world = await start_for_the_first_time(tmp_path)
    try:
        for text in ("/start", "/start A" + "b" * 21, "Где собрание?"):
            assert NOT_OPEN in await world.says(STRANGER, text)
            assert world.labels(STRANGER) == []
        world.telegram.press(STRANGER, world.messages(STRANGER)[-1]["message_id"], CONSENT)
        await world.settle()
        assert await world.rows("SELECT COUNT(*) FROM consents") == [(0,)]

        await start_and_consent(world, ORGANISER)
        assert "нужно ваше согласие" in await world.starts(STRANGER)
    finally:
        await world.close()


async def test_settings_are_only_initial_values(world: World) -> None:
    """Changing TIME_ZONE moves nothing, in the bot or in a console command."""
    changed = {"time_zone": ZoneInfo("Europe/Moscow"), "cluster_name": "Х", "operator_name": "Х"}
    stored = world.app.context.cluster.get()
    world.settings = world.settings.model_copy(update=changed)
    assert (await world.restart()).app.context.cluster.get() == stored
    assert load_app_context(world.settings).cluster.get() == stored


async def test_settings_written_after_the_first_start_still_prefill(new_world: World) -> None:
    new_world.settings = new_world.settings.model_copy(update={"cluster_name": "Север"})
    world = await new_world.restart()
    assert "Север" in await world.starts(ORGANISER, await make_link_code(world))


async def test_a_change_that_is_rolled_back_leaves_the_description(world: World) -> None:
    cluster, database = world.app.context.cluster, world.app.database
    before = cluster.get()

    def fail(store: Store) -> None:
        cluster.save(store, replace(before, name="Север"))
        raise LookupError(world.app.context.cluster_name)

    def fail_in_savepoint(store: Store) -> None:
        with pytest.raises(LookupError), store.savepoint():
            fail(store)

    with pytest.raises(LookupError, match="Север"):
        await database.transaction(fail)
    await database.transaction(fail_in_savepoint)
    assert cluster.get() == await database.transaction(lambda _store: cluster.get()) == before


async def test_two_organisers_keep_each_others_changes(world: World) -> None:
    for user in (ORGANISER, SECOND_ORGANISER):
        await start_and_consent(world, user)
    await edit(world, ru("label-cluster_name"), "Север")
    await edit(world, ru("label-cluster_zone"), "Москва", user=SECOND_ORGANISER)
    await world.presses(SECOND_ORGANISER, ru("record-save"))
    card = await world.presses(ORGANISER, ru("record-save"))
    assert all(part in card for part in ("Сохранено", "Север", "Москва"))
    journal = str(await world.rows("SELECT * FROM journal"))
    assert all(part in journal for part in ("settings changed", "time zone changed"))


async def test_with_only_mail_the_link_leads_to_the_form_on_the_website(tmp_path: Path) -> None:
    settings = make_settings(tmp_path, organisers=(), **UNDESCRIBED)
    world = await World.open(settings, mail=FakeMailer(), is_first_start=True)
    try:
        site = WebSite(world)
        assert NOT_OPEN in (await site.new_client().logs_in("director@example.org")).text
        path = f"/c/start/{await make_link_code(world)}"
        page = await site.new_client().logs_in("anna@example.org", path)
        assert "Сначала опишите кластер" in await page.presses(ru("consent-agree"))
        await page.fills(
            cluster_name="Север",
            cluster_zone=str(option_id("Europe/Moscow")),
            cluster_operator="АНО «Север»",
            cluster_address="Мурманск",
        )
        assert "Россия" in page.text
        assert "Кластер описан" in await page.presses(ru("record-save"))
        assert world.app.context.zone.key == "Europe/Moscow"
        assert "Север" in await site.new_client().opens("/login")
    finally:
        await world.close()


async def test_the_logo_is_shown_to_the_signed_out_until_it_is_removed(world: World) -> None:
    await start_and_consent(world, ORGANISER)
    page, visitor = await telegram_user_browser(world, ORGANISER), WebSite(world).new_client()
    await page.opens("/settings/cluster")
    await page.presses(ru("record-edit"))
    assert "PNG, JPG" in await page.attaches("logo.svg", content=b"<svg/>")
    assert "не принят" in await page.attaches("logo.png", content=b"<svg/>")
    assert "до 2 МБ." in await page.attaches("logo.png", content=PNG + bytes(2**21))
    assert "слишком велик" in page.errors["cluster_logo"]
    assert "Сохранено" in await page.attaches("logo.png", content=PNG)

    await world.app.file_store.delete_unreferenced()
    await visitor.opens("/login")
    assert 'src="/logo?' in visitor.html
    logo = await visitor.client.get("/logo")
    assert (logo.content, logo.headers["content-type"]) == (PNG, "image/png")
    reference = world.app.context.cluster.get().logo
    owners = await world.rows(f"SELECT owner_id FROM files WHERE reference = '{reference}'")
    assert owners == [(None,)]  # so it outlasts the erasure of its uploader

    await page.presses(ru("record-edit"))
    await page.submits(page.input_form, remove=reference)
    await visitor.opens("/login")
    assert "/logo" not in visitor.html
    assert await world.app.file_store.read(reference) is None


async def test_a_called_meeting_keeps_its_hour_in_a_new_zone_and_people_are_told(
    world: World,
) -> None:
    """10:00 does not turn into 06:00."""
    await set_up_members(world)
    await call_meeting(world)
    await send_poll(world)
    await absentee.send_vote(world)
    await schedule_announcement(world, "10.03.2026 11:00")
    times = (
        "SELECT ends_at FROM meetings UNION ALL SELECT closes_at FROM polls "
        "UNION ALL SELECT send_at FROM announcements"
    )
    before = await world.rows(times)

    await edit(world, ru("label-cluster_zone"), "Москва")
    question = await world.presses(ORGANISER, ru("record-save"))
    assert "10:00 (НСК) · Станет: 16 марта 2026 г., понедельник, 10:00 (МСК)" in question
    assert "Станет" not in world.unfolded(ORGANISER)
    assert ru("cluster-zone-effect") in world.unfolded(ORGANISER)
    assert world.app.context.zone.key == "Asia/Novosibirsk"
    await world.presses(ORGANISER, ru("cluster-zone-yes"))

    shift = timedelta(hours=4) // timedelta(microseconds=1)
    assert await world.rows(times) == [(at + shift,) for (at,) in before]
    assert "10:00" in await open_meeting(world, APPLICANT)
    world.clock.current_time += timedelta(hours=4)
    await world.settle()
    texts = [message.get("text", "") for message in world.messages(APPLICANT)]
    corrections = [text for text in texts if text.startswith(ru("cluster-zone-news"))]
    assert len(corrections) == 3
    assert all("сменил часовой пояс" in each for each in corrections)
    assert any("Было: 16 марта 2026 г., понедельник, 10:00 (НСК)" in each for each in corrections)
    assert any("Стало: 16 марта 2026 г., понедельник, 10:00 (МСК)" in each for each in corrections)


async def test_a_new_zone_keeps_the_rsvps_for_an_evening_meeting(world: World) -> None:
    await set_up_members(world)
    await call_meeting(world, when="16 марта 22:00")
    await world.presses(APPLICANT, ru("rsvp-coming"))

    await edit(world, ru("label-cluster_zone"), "Владивосток")
    await world.presses(ORGANISER, ru("record-save"), ru("cluster-zone-yes"))
    world.clock.tick(minutes=11)
    await world.settle()

    assert "сменил часовой пояс" in world.screen(APPLICANT)
    assert ru("rsvp-receipt-coming") in world.screen(APPLICANT)
    assert await world.rows("SELECT kind FROM jobs WHERE failed_attempts > 0") == []
    assert await world.rows("SELECT count(rsvp) FROM seats") == [(1,)]


@pytest.mark.parametrize(
    ("typed", "shown"), [("10 марта 15:00", "10 марта, 15:00"), ("сегодня 13:00", "16:00")]
)
async def test_a_reply_date_keeps_its_hour_in_a_new_zone_unless_that_has_passed(
    world: World, typed: str, shown: str
) -> None:
    await set_up_members(world)
    await call_meeting(world, reply_by=typed)

    await edit(world, ru("label-cluster_zone"), "Владивосток")
    await world.presses(ORGANISER, ru("record-save"), ru("cluster-zone-yes"))

    card = await open_meeting(world, APPLICANT)
    assert "16 марта, 10:00" in card
    assert shown in card


async def test_a_new_zone_does_not_shorten_an_open_vote(world: World) -> None:
    await set_up_members(world)
    await absentee.send_vote(world)
    deadline = (await absentee.latest_vote(world)).ends_at
    await edit(world, ru("label-cluster_zone"), "Иркутск")
    assert "не сокращается" in await world.presses(ORGANISER, ru("record-save"))
    await world.presses(ORGANISER, ru("cluster-zone-yes"))
    assert (await absentee.latest_vote(world)).ends_at == deadline
    assert "сменил часовой пояс" in world.screen(APPLICANT)


async def test_issued_minutes_outlast_a_new_zone_and_name(world: World) -> None:
    await set_up_members(world)
    meeting = await assembly.add_meeting(world)
    await assembly.check_in(world, meeting)
    await minutes.issue_minutes(world, meeting)
    card = await minutes.open_minutes(world, meeting)
    labels, lines = world.labels(ORGANISER), await minutes.read_minutes(world, meeting)
    assert "Протокол № 1" in card

    await edit(world, ru("label-cluster_zone"), "Москва")
    await world.presses(ORGANISER, ru("label-cluster_name"))
    await world.says(ORGANISER, "Север")
    assert "Сохранено" in await world.presses(ORGANISER, ru("record-save"))
    await minutes.open_minutes(world, meeting)
    assert world.labels(ORGANISER) == labels
    assert await minutes.read_minutes(world, meeting) == lines
