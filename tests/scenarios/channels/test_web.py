"""Whoever has no Telegram takes part by pages: the same screens, entered by a letter."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.address import EMAIL, Address
from bot.reports import docx_process
from tests.support import users
from tests.support.steps import announcements, meetings
from tests.support.steps.emails import write_to
from tests.support.steps.people import accepted, apply, own_file, seat_organisers
from tests.support.web_client import ADDRESS, Browser, Mail, Office, logged_in
from tests.support.world import World, settings_for

VERA = "vera@ministry.example"
BOSS, ANNA = users.ORGANISER, users.APPLICANT


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    """A new cluster that people enter by Telegram and by e-mail."""
    settings = settings_for(tmp_path, public_url=ADDRESS)
    opened = await World.open(settings, mail=Mail())
    for account, (first, last, language) in users.NAMES.items():
        opened.telegram.add_person(first, last_name=last, language_code=language, person_id=account)
    yield opened
    await opened.app.close()


async def agreed(world: World, email: str = VERA) -> Browser:
    browser = await Office(world).browser().logs_in(email)
    await browser.presses("Согласен(на)")
    return browser


async def organising(world: World) -> Browser:
    """Return the browser of an organiser who has no Telegram."""
    now, address = world.clock.now(), Address(EMAIL, VERA)
    await world.app.database.transaction(lambda store: store.organisers.appoint(address, now))
    return await agreed(world)


async def inside_telegram(world: World, account: int) -> Browser:
    """Return the browser of somebody who is known by Telegram."""
    browser, known = Office(world).browser(), await logged_in(world, account, ADDRESS)
    browser.client.cookies.set(f"__Host-{known['name']}", known["value"])
    return browser


async def test_a_stranger_logs_in_by_a_letter_and_agrees(world: World) -> None:
    vera = await Office(world).browser().logs_in(VERA)
    assert "Коротко о согласии" in vera.words
    assert await world.rows("SELECT COUNT(*) FROM identities") == [(0,)]
    await vera.presses("Согласен(на)")
    assert "Подать заявку" in vera.words
    assert await world.rows("SELECT channel, address FROM identities") == [("email", VERA)]


async def test_an_organiser_attaches_a_file_that_a_browser_can_open(world: World) -> None:
    vera = await organising(world)
    await vera.writes("/announce")
    await vera.attaches("Повестка.pdf", content=b"%PDF-1.7 agenda", text="К собранию")
    assert "К собранию" in vera.words
    [link] = re.findall(r'href="(/file/[^"]+)"', vera.page)
    answer = await vera.client.get(link)
    assert answer.content == b"%PDF-1.7 agenda"
    assert "attachment" in answer.headers["content-disposition"]


async def test_nothing_of_an_announcement_is_lost_that_is_written_in_parts(world: World) -> None:
    vera = await organising(world)
    await vera.writes("/announce")
    assert "К файлам нужен текст" in await vera.attaches("Схема.pdf", "Договор.pdf")
    assert "Объявление № 1 Субботник в 10:00" in await vera.writes("Субботник в 10:00")
    await vera.presses("Приложить файлы")
    await vera.attaches("Смета.pdf")
    assert vera.button("Смета.pdf")
    await vera.presses("Изменить текст")
    assert vera.field.typed == {"text", "file"}
    assert ">Субботник в 10:00</textarea>" in vera.page
    assert "Субботник в 11:00" in await vera.writes("Субботник в 11:00")
    [(files,)] = await world.rows("SELECT file FROM announcements")
    assert len(files.split()) == 3


async def test_an_answer_goes_to_the_question_beside_which_it_was_written(world: World) -> None:
    vera = await organising(world)
    await vera.opens("/c/meetings")
    await vera.presses("Созвать собрание")
    title = vera.field
    await vera.presses("Объявления", "Новое объявление")
    assert "Когда начало?" in await vera.sends(title, text="Общее собрание")
    await vera.writes("02.04.2026 10:00")
    back = await vera.sends(title, text="Ещё одно собрание")
    assert "ответ никому не отправлен" in back
    assert "Ещё одно собрание" in back


async def test_what_is_written_in_the_chat_answers_no_question_of_a_page(world: World) -> None:
    await seat_organisers(world)
    who = users.participant(2)
    await accepted(world, who, person=ANNA)
    anna = await inside_telegram(world, ANNA)
    await anna.opens("/c/help")
    await anna.presses("Спросить организаторов")
    assert "Передать организаторам?" in await world.says(ANNA, "Петя, я обедаю")
    assert await world.rows("SELECT COUNT(*) FROM inquiries") == [(0,)]


async def test_the_link_of_a_letter_says_which_press_is_left(world: World) -> None:
    await announcements.gather(world)
    await announcements.write(world)
    await world.presses(BOSS, "Дальше: кому", "Все участники")
    await world.presses(BOSS, "Кнопка «Ознакомлен»: нет", "Отправить сейчас")
    anna = await inside_telegram(world, ANNA)
    shown = await anna.opens("/p/wk:1")
    assert announcements.NEWS in shown
    assert "Остался один шаг: нажмите «Ознакомлен»" in shown
    assert await world.rows("SELECT COUNT(*) FROM acknowledgements") == [(0,)]
    assert "Отмечено: вы прочитали объявление № 1" in await anna.presses("Ознакомлен")


async def test_photos_are_seen_and_files_have_their_names(world: World) -> None:
    vera = await organising(world)
    await vera.writes("/announce")
    await vera.attaches("Схема.jpg", content=b"\xff\xd8\xff\xe0", text="Субботник")
    [picture] = re.findall(r'<img src="([^"]+)" alt="Схема.jpg"', vera.page)
    answer = await vera.client.get(picture)
    assert answer.headers["content-type"] == "image/jpeg"
    await vera.presses("Приложить файлы")
    await vera.attaches("Смета.pdf")
    assert vera.button("Смета.pdf").action.startswith("/file/")


async def test_an_organiser_finds_a_participant_and_copies_an_address(world: World) -> None:
    await seat_organisers(world)
    who = users.participant(2)
    await accepted(world, who, person=ANNA)
    vera = await organising(world)
    await vera.opens("/c/meetings")
    [find] = [form for form in vera.forms if "find" in form.fields]
    shown = await vera.sends(find, text=who.inn)
    assert who.specialisation in shown
    assert "\N{WORD JOINER}" not in vera.page


async def test_files_of_a_meeting_are_chosen_while_it_is_read_once_more(world: World) -> None:
    vera = await organising(world)
    await vera.opens("/c/meetings")
    await vera.presses("Созвать собрание")
    assert vera.field.typed == {"text"}
    await vera.writes("Общее собрание")
    assert vera.field.typed == {"text", "at"}
    await vera.sends(vera.field, at="2026-04-02T10:00")
    assert not [form for form in vera.forms if form.action == "/say"]
    await vera.presses("Онлайн")
    await vera.writes("telemost.yandex.ru/j/12345", "О вступлении", "01.04.2026 10:00")
    assert "Ссылка: https://telemost.yandex.ru/j/12345" in vera.words
    assert "Начало: 2 апреля 2026 г., четверг, 10:00" in vera.words
    assert vera.field.typed == {"file"}
    assert "Материалы: 2 файла" in await vera.attaches("Смета.pdf", "Записка.pdf")


async def test_a_paper_that_cannot_be_written_leaves_its_words_on_the_page(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    vera = await organising(world)
    await vera.opens("/c/menu")
    await vera.presses("Сводка для руководства")
    [paper] = re.findall(r'href="(/paper/[^"]+)"', vera.page)
    assert (await vera.client.get(paper)).content.startswith(b"PK")
    monkeypatch.setattr(docx_process, "MAX_ATTEMPTS", 0)
    said = await vera.opens(paper)
    assert "Файл сделать не получилось." in said
    assert "Участники (с правом голоса): 0" in said


async def test_whoever_takes_part_by_telegram_confirms_there_that_they_came_by_mail(
    world: World,
) -> None:
    await seat_organisers(world)
    who = users.participant(2)
    await accepted(world, who, person=ANNA)
    anna = await Office(world).browser().logs_in(who.email)
    assert "Если это вы, подтвердите вход в Telegram" in anna.words
    await anna.presses("Подтвердить в Telegram")
    await world.settle()
    assert who.email in world.screen(ANNA)
    await world.presses(ANNA, "Да, это я")
    asked = await anna.presses("Продолжить")
    assert "вы впервые входите этим способом" in asked
    assert "адрес электронной почты, по которому я вхожу" in asked
    assert "Telegram" not in asked
    await anna.presses("Согласен(на)")
    assert who.short_name in await anna.opens("/c/organisation")
    kept = await own_file(world, ANNA)
    assert "версия 2026-11" in kept
    assert "версия 2026-12" in kept


async def test_whoever_does_not_agree_to_letters_goes_on_by_telegram(world: World) -> None:
    await seat_organisers(world)
    who = users.participant(2)
    await accepted(world, who, person=ANNA)
    anna = await Office(world).browser().logs_in(who.email)
    await anna.presses("Подтвердить в Telegram")
    await world.settle()
    await world.presses(ANNA, "Да, это я")
    await anna.presses("Продолжить")
    assert "Без согласия войти этим способом нельзя" in await anna.presses("Не согласен(на)")
    assert who.short_name in await world.says(ANNA, "/organisation")


async def test_whoever_did_not_ask_closes_the_door_again(world: World) -> None:
    await seat_organisers(world)
    who = users.participant(2)
    await accepted(world, who, person=ANNA)
    stranger = await Office(world).browser().logs_in(who.email)
    await stranger.presses("Подтвердить в Telegram")
    await world.settle()
    await world.presses(ANNA, "Да, это я")
    await world.presses(ANNA, "Нет, не я")
    assert "Вход по почте закрыт" in world.screen(ANNA)
    assert who.short_name not in await stranger.opens("/c/organisation")


async def test_an_organiser_sorts_and_filters_the_participants_at_a_desk(world: World) -> None:
    await seat_organisers(world)
    await accepted(world, users.participant(2), person=ANNA)
    await accepted(world, users.participant(7), person=users.COLLEAGUE)
    vera = await organising(world)
    first, second = users.participant(2), users.participant(7)
    shown = await vera.opens("/table/participants?by=0&down=1")
    assert {first.short_name in shown, second.short_name in shown} == {True}
    assert second.short_name not in await vera.opens(f"/table/participants?q={first.inn}")
    [card] = re.findall(r'<td><a href="(/p/[^"]+)"', vera.page)
    assert first.specialisation in await vera.opens(card)
    file = await vera.client.get(f"/table/participants/file?q={first.inn}")
    assert file.content.startswith(b"PK")


async def test_a_table_says_who_is_silent_and_leads_to_what_it_is_about(world: World) -> None:
    await meetings.gather(world)
    await meetings.call(world)
    vera = await organising(world)
    shown = await vera.opens("/table/replies?q=не+ответила&by=1&down=1")
    assert "не ответила" in shown
    [kept] = [form for form in vera.forms if form.action.endswith("/table/replies")]
    assert (kept.fields["by"], kept.fields["down"]) == ("1", "1")
    await vera.presses("Открыть карточку: там можно и напомнить")
    assert meetings.TITLE in vera.words


async def test_a_file_is_made_anew_whenever_its_page_is_asked_for_it(world: World) -> None:
    vera = await agreed(world)
    await vera.opens("/c/mydata")
    [link] = re.findall(r'href="(/paper/[^"]+)"', vera.page)
    answer = await vera.client.get(link)
    assert "my-data.html" in answer.headers["content-disposition"]
    assert "<!doctype html>" in answer.text


async def test_a_member_sees_no_table_of_the_organisers(world: World) -> None:
    vera = await agreed(world)
    assert "Подать заявку" in await vera.opens("/table/participants")


async def test_a_question_about_what_was_withdrawn_meanwhile_closes_no_page(world: World) -> None:
    await seat_organisers(world)
    now, address = world.clock.now(), Address(EMAIL, VERA)
    await world.app.database.transaction(lambda store: store.organisers.appoint(address, now))
    vera = await agreed(world)
    await apply(world, users.participant(2))
    await vera.opens("/c/applications")
    await vera.presses("Задать вопрос")
    await world.presses(ANNA, "Карточка заявки", "Отозвать заявку", "Да, отозвать")
    assert "Мои задачи" in await vera.opens("/")


async def test_an_applicant_sees_on_the_first_page_how_the_application_stands(world: World) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(2), person=ANNA)
    await write_to(world, ANNA, VERA)
    anna = await Office(world).browser().logs_in(VERA)
    assert "Заявка № 1" in anna.words
    assert "Сейчас от вас ничего не нужно" not in anna.words
