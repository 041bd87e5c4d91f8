"""What a typed text finds or opens, in the chat and on the website."""

from __future__ import annotations

import re
from datetime import UTC, datetime
from hashlib import sha256

import pytest

from bot.features.assembly.models import FOR
from tests.plugins.search.steps import search_in_chat
from tests.support.labels import en, ru
from tests.support.plugins import collect, needs_plugins
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.announcements import send_announcement
from tests.support.steps.inbox import SEND, let_staff_hear
from tests.support.steps.meetings import PLACE, TITLE, call_meeting
from tests.support.steps.minutes import issue_minutes
from tests.support.steps.people import open_organisation
from tests.support.steps.polls import send_poll
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER, participant
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

MEMBER, OBSERVER = 502, 524
DECISIONS = (
    "Купить томограф для общего центра",
    "Утвердить правила работы на томографе",
    "Застраховать оба томографа",
    "Обучить врачей работе с томографами",
    "Продать старый ТОМОГРАФ",
)
STERILISER_NAME = "ООО «СтериУпак»"


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """Five decisions on one subject, minutes 1 to 8 of 2022 and 1 of 2023, and a coming meeting."""
    await add_voters(world, 2, 7, 13, 17, 24)
    days = [(2022, month) for month in range(1, 9)] + [(2023, 1)]
    for position, (year, month) in enumerate(days):
        starts_at = datetime(year, month, 20, 4, tzinfo=UTC)
        meeting = await assembly.add_meeting(world, f"Отчёт комиссии {month}", starts_at=starts_at)
        await assembly.check_in(world, meeting)
        for question in DECISIONS[position : position + 1]:
            ballot = await assembly.add_ballot(world, meeting, question)
            await assembly.enter_hands(world, ballot, dict.fromkeys((1, 2, 3), FOR))
            await assembly.finalise(world, await assembly.close_ballot(world, ballot))
        world.clock.tick(minutes=1)
        await issue_minutes(world, meeting)
    await call_meeting(world, agenda="Бюджет на 2026 год\nВыставка в Казани — Анна Демидова")
    await world.says(MEMBER, "/menu")
    return world


async def read_all_pages(world: World, person: int) -> str:
    """Turn the newest message's pages to the end; none has more than six rows of buttons."""
    pages = []
    while True:
        pages.append(world.screen(person))
        assert len(world.messages(person)[-1]["buttons"]) <= 6
        assert SEND in world.labels(person)
        if "→" not in world.labels(person):
            return "\n".join(pages)
        await world.presses(person, "→")


@pytest.mark.parametrize("text", ["томограф", "томографе", "ТОМОГРАФЫ", "тамограф", "томографов?"])
async def test_any_form_of_a_word_finds_every_decision(cluster: World, text: str) -> None:
    await search_in_chat(cluster, MEMBER, text)
    browser = await telegram_user_browser(cluster, MEMBER)
    await browser.opens("/meetings")
    for results in (await read_all_pages(cluster, MEMBER), await browser.searches(text)):
        assert "Решения (5)" in results
        assert all(decision in results for decision in DECISIONS)


@pytest.mark.parametrize(
    ("text", "found"),
    [
        ("протокол № 8 за 2022 год", ["8 от 20 августа 2022"]),
        ("Пришлите, пожалуйста, протокол №3 2022 г.", ["3 от 20 марта 2022"]),
        ("minutes no. 1 of 2023", ["1 от 20 января 2023"]),
        ("протокол 1", ["1 от 20 января 2023", "1 от 20 января 2022"]),
        ("протоколы за 2023 год", ["1 от 20 января 2023"]),
    ],
)
@pytest.mark.essential
async def test_minutes_are_found_by_number_and_year(
    cluster: World, text: str, found: list[str]
) -> None:
    results = " ".join((await search_in_chat(cluster, MEMBER, text)).split())
    assert re.findall(r"Протокол № (\d+ от \d+ \w+ \d+)", results) == found
    number, day = found[0].split(" от ")
    card = await cluster.presses(MEMBER, "Протокол")
    assert card.startswith(f"Протокол № {number}\n")
    assert day in card


async def test_missing_minutes_are_not_passed_off_as_found(cluster: World) -> None:
    results = await search_in_chat(cluster, MEMBER, "протокол № 8 за 2021 год")
    assert "Всех слов сразу нигде нет" in results


@pytest.mark.parametrize(
    "text",
    [
        *("когда собрание?", "Где будет следующее заседание", "во сколько начало?"),
        *("when is the meeting?", "Where is the next meeting", "ссылка на собрание"),
    ],
)
async def test_a_question_about_the_next_meeting_opens_it(cluster: World, text: str) -> None:
    browser = await telegram_user_browser(cluster, MEMBER)
    await browser.opens("/")
    for card in (await search_in_chat(cluster, MEMBER, text), await browser.searches(text)):
        assert TITLE in card
        assert PLACE in card
        assert "Поиск:" not in card


@pytest.mark.parametrize(
    ("text", "start"),
    [
        ("Участники", "В кластере 5 организаций"),
        pytest.param("документы", "Документы", marks=needs_plugins("documents")),
        ("что мне нужно сделать?", "Вас ждёт 1 задача"),
        ("повестка", "Повестка"),
        ("протоколы", "Решения · Протоколы\n\n1. Собрание"),
        pytest.param("проекты", "Совместные проекты", marks=needs_plugins("cooperation")),
        pytest.param("карта кластера", "Карта кластера", marks=needs_plugins("cooperation")),
        ("дорожная карта", "Дорожная карта"),
        ("диаграмма Ганта", "Дорожная карта"),
        ("Собрания", "Собрания"),
        ("опрос", "Голосования"),
        ("где проголосовать?", "Голосования"),
        ("какие итоги голосования?", "Голосования"),
    ],
)
async def test_a_section_opens_by_its_name_or_a_synonym(
    cluster: World, text: str, start: str
) -> None:
    assert (await search_in_chat(cluster, MEMBER, text)).startswith(start)


async def test_a_section_with_a_similar_name_hides_no_results(cluster: World) -> None:
    await send_announcement(cluster, "Опрос о кадрах пройдёт в мае")
    browser = await telegram_user_browser(cluster, MEMBER)
    await browser.opens("/")
    for results in (
        await search_in_chat(cluster, MEMBER, "опрос"),
        await browser.searches("опрос"),
    ):
        assert "Опрос о кадрах" in results
        assert "Разделы (1)" in results


@needs_plugins("cooperation")
async def test_the_word_cluster_is_searched_for_and_opens_no_section(cluster: World) -> None:
    browser = await telegram_user_browser(cluster, MEMBER)
    await browser.opens("/")
    assert "Поиск:" in await browser.searches("кластер")
    assert "Поиск:" not in await browser.searches("связанность кластера")


async def test_a_section_and_its_later_tab_open_by_their_names(cluster: World) -> None:
    assert (await search_in_chat(cluster, MEMBER, "сообщения")).startswith(ru("menu-messages"))
    cluster.clock.tick(minutes=3)
    await search_in_chat(cluster, MEMBER, "прошедшие собрания")
    assert ru("meetings-past") not in cluster.labels(MEMBER), "it is the current tab"
    assert ru("meetings-upcoming") in cluster.labels(MEMBER)


async def test_results_are_grouped_by_kind_and_quote_the_passage(cluster: World) -> None:
    await send_announcement(cluster, "Новости недели\nЗаявки на выставку принимаем до среды.")
    await send_poll(cluster, "Куда поедем?\n1. На выставку\n2. На завод")
    passages = {
        "Собрания (1)": "Выставка в Казани",
        "Опросы (1)": "На выставку",
        "Объявления (1)": "Заявки на выставку принимаем до среды.",
    }
    for mention_exhibition in collect("searched", "mention_exhibition"):
        passages |= await mention_exhibition(cluster, MEMBER)
    await search_in_chat(cluster, MEMBER, "выставка")
    results = await read_all_pages(cluster, MEMBER)
    for group, passage in passages.items():
        assert passage in results.rpartition(f"{group}\n")[2].partition("\n\n")[0]
    assert "Протоколы (9)" in await search_in_chat(cluster, MEMBER, "отчёты комиссий")


async def test_results_stay_and_keep_their_own_words(cluster: World) -> None:
    first_page = await search_in_chat(cluster, MEMBER, "отчёты комиссий")
    await search_in_chat(cluster, MEMBER, "томограф")
    await search_in_chat(cluster, MEMBER, "стерилизация")
    cluster = await cluster.restart()
    count = len(cluster.messages(MEMBER))
    await cluster.presses(MEMBER, "→")
    assert len(cluster.messages(MEMBER)) == count
    next_page = cluster.messages(MEMBER)[-3]["text"]
    assert next_page != first_page
    assert next_page.startswith(ru("search-heading", words="отчёты комиссий"))
    assert DECISIONS[0] in await cluster.presses(MEMBER, DECISIONS[0])
    assert "Человек 507" in await cluster.presses(MEMBER, STERILISER_NAME)
    assert len(cluster.messages(MEMBER)) == count + 2


@pytest.mark.parametrize(
    "text",
    [
        *("СТЕРИЛИЗАЦИИ", "стерелизация", STERILISER_NAME, participant(7).inn, "Брдск"),
        *("кто у нас занимается стерилизацией", "ищу поставщика стерилизации", "Человек 507"),
    ],
)
async def test_a_participant_is_found_by_its_card(cluster: World, text: str) -> None:
    assert STERILISER_NAME in await search_in_chat(cluster, OBSERVER, text)


async def test_a_very_long_query_is_searched_for_by_its_first_words(cluster: World) -> None:
    numbers = [sha256(bytes([n])).hexdigest() for n in range(60)]
    await search_in_chat(cluster, OBSERVER, " ".join(["бердск", *numbers]))
    assert STERILISER_NAME in cluster.screen(OBSERVER)


async def test_search_follows_a_correction(cluster: World) -> None:
    await send_announcement(cluster, "Привезли тренажёры")
    await cluster.presses(ORGANISER, ru("record-edit"), ru("label-announcement_text"))
    await cluster.says(ORGANISER, "Привезли жёлтые шезлонги")
    await cluster.presses(ORGANISER, ru("record-save"))
    assert "Объявления" not in await search_in_chat(cluster, ORGANISER, "тренажёры")
    assert "Объявления (1)" in await search_in_chat(cluster, ORGANISER, "желтый шезлонг")


async def test_english_words_are_stemmed_too(cluster: World) -> None:
    await send_announcement(cluster, "Two companies are voting on deliveries")
    await cluster.says(MEMBER, "/language")
    await cluster.presses(MEMBER, ru("language-en"))
    results = await search_in_chat(cluster, MEMBER, "company delivery", en)
    assert "Announcements (1)" in results
    assert en("inbox-send") in cluster.labels(MEMBER)


@pytest.mark.parametrize(
    "text", ["", "—", "%", "' OR x = x --", "((.*", "<script>", "ß" * 3000, "²"], ids=range(8)
)
async def test_odd_text_finds_nothing(cluster: World, text: str) -> None:
    browser = await telegram_user_browser(cluster, MEMBER)
    await browser.opens("/")
    page = await browser.searches(text)
    assert ("Ничего не нашлось" if text else "Введите любые слова") in page
    assert "<script>" not in browser.html


async def test_a_corrected_typo_is_named(cluster: World) -> None:
    assert "вы имели в виду «томограф" in await search_in_chat(cluster, MEMBER, "тамограф")
    assert "вы имели в виду" not in await search_in_chat(cluster, MEMBER, "томографы")


async def test_a_text_that_opened_the_meeting_can_still_be_sent(cluster: World) -> None:
    assert PLACE in await search_in_chat(cluster, MEMBER, "когда собрание?")
    await cluster.presses(MEMBER, SEND)
    assert "когда собрание?" in await let_staff_hear(cluster)


async def test_a_sum_is_found_with_or_without_spaces(cluster: World) -> None:
    for text in ("Взнос 120 000 рублей", "Аренда 120000 рублей", "Зал на 120 мест"):
        await send_announcement(cluster, text)
    for text in ("120000", "120 000"):
        assert "Объявления (2)" in await search_in_chat(cluster, MEMBER, text)


async def test_asking_what_was_decided_finds_decisions(cluster: World) -> None:
    results = await search_in_chat(cluster, MEMBER, "что решили по томографу")
    assert "Решения (5)" in results
    assert "Всех слов сразу" not in results


async def test_a_word_in_any_spelling_is_a_query(cluster: World) -> None:
    await send_announcement(cluster, "По\u00adстав\u00adка йода")
    for text in ("по\u00adставка", "поста\u0301вка", "и\u0306од", "пocтaвкa"):
        assert "Объявления (1)" in await search_in_chat(cluster, MEMBER, text), text


@pytest.mark.parametrize("words", ["таблицы excel", "выгрузить"])
async def test_the_exports_are_found_by_staff(cluster: World, words: str) -> None:
    assert ru("tables-details") in await search_in_chat(cluster, ORGANISER, words)
    assert ru("tables-details") not in await search_in_chat(cluster, MEMBER, words)


async def test_an_organisation_is_found_by_its_former_name(cluster: World) -> None:
    await open_organisation(cluster, STERILISER_NAME)
    await cluster.presses(ORGANISER, ru("record-edit"), ru("label-organisation_short_name"))
    await cluster.says(ORGANISER, "АО «Квазар»")
    await cluster.presses(ORGANISER, ru("record-save"))
    await cluster.presses(ORGANISER, ru("record-edit"), ru("label-organisation_short_name"))
    await cluster.says(ORGANISER, "Заря")
    await cluster.presses(ORGANISER, ru("record-save"))
    assert "Заря\nРанее: АО «Квазар»" in await search_in_chat(cluster, ORGANISER, "квазар")


async def test_an_announcement_is_found_by_its_subject(cluster: World) -> None:
    await send_announcement(cluster, "Ждём всех в среду")
    await cluster.execute("UPDATE announcements SET subject = 'Новая дата совета'")
    assert "Новая дата совета" in await search_in_chat(cluster, MEMBER, "дата совета")


async def test_a_result_has_no_invisible_characters(cluster: World) -> None:
    browser = await telegram_user_browser(cluster, ORGANISER)
    await browser.opens("/meetings")
    await browser.searches(participant(2).inn)
    assert "\N{WORD JOINER}" not in browser.html
    assert participant(2).specialisation in await browser.presses(participant(2).short_name)
    assert "\N{WORD JOINER}" not in browser.html


async def test_too_long_a_query_is_refused(cluster: World) -> None:
    browser = await telegram_user_browser(cluster, MEMBER)
    assert ru("text-too-long", limit=4096) in await browser.opens(f"/search?q={'a' * 5000}")
