"""Whoever wishes it gets letters: with everything that a message in the chat would hold."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.support.steps import meetings
from tests.support.steps.announcements import ANNA, BOSS, NEWS, address, gather
from tests.support.steps.emails import (
    ANNA_AT,
    Posted,
    cluster_with_mail,
    files_of,
    text_of,
    write_to,
)

PDF, PHOTO = b"%PDF-1.7 agenda", b"\xff\xd8\xff photo"
LARGE = b"0" * (6 * 1024 * 1024)


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[Posted]:
    async with cluster_with_mail(tmp_path) as world:
        yield world


async def test_an_announcement_comes_with_its_files_and_what_follows_joins_it(
    cluster: Posted,
) -> None:
    await gather(cluster)
    await write_to(cluster, ANNA)
    await cluster.says(BOSS, "/announce")
    await cluster.says(BOSS, NEWS)
    await cluster.presses(BOSS, "Дальше: кому", "Все участники", "Отправить сейчас")
    [first] = cluster.mail.letters_to(ANNA_AT)
    assert first["Subject"].startswith("Объявление № 1: Собрание переносится на пятницу")
    assert first["From"].addresses[0].display_name == "Кластер «Обской»"
    assert first["Auto-Submitted"] == "auto-generated"
    assert first["List-Unsubscribe"] == "<https://cluster.example/p/io>"
    assert NEWS in text_of(first)
    assert "Спросить организаторов: https://cluster.example/p/" in text_of(first)
    await cluster.presses(BOSS, "Исправить текст")
    await cluster.says(BOSS, "Собрание в четверг.")
    await cluster.presses(BOSS, "Исправить у всех", "Да, исправить")
    await cluster.presses(BOSS, "Все объявления", "№ 1", "Отозвать", "Да, отозвать")
    _, corrected, withdrawn = cluster.mail.letters_to(ANNA_AT)
    assert "в четверг" in text_of(corrected)
    assert corrected["In-Reply-To"] == withdrawn["In-Reply-To"] == first["Message-ID"]


async def test_files_go_along_as_far_as_a_mailbox_takes_them(cluster: Posted) -> None:
    await gather(cluster)
    await write_to(cluster, ANNA)
    await cluster.says(BOSS, "/announce")
    kinds = {"Повестка общего собрания.pdf": PDF, "Устав.docx": LARGE, "Атлас.pdf": LARGE}
    for name, content in kinds.items():
        await cluster.sends_file(BOSS, name, content, mime="application/octet-stream")
    await cluster.sends_file(BOSS, "", PHOTO, mime="image/jpeg", as_photo=True)
    await cluster.says(BOSS, NEWS)
    await cluster.presses(BOSS, "Готово", "Дальше: кому", "Все участники", "Отправить сейчас")
    [letter] = cluster.mail.letters_to(ANNA_AT)
    assert {*files_of(letter)} == {"Повестка общего собрания.pdf", "Устав.docx", "photo.jpg"}
    assert files_of(letter)["Повестка общего собрания.pdf"] == PDF
    assert "Файл «Атлас.pdf» не поместился в письмо" in text_of(letter)


async def test_a_meeting_comes_with_its_materials_and_an_event_for_the_calendar(
    cluster: Posted,
) -> None:
    await meetings.gather(cluster)
    await write_to(cluster, ANNA)
    await meetings.describe(cluster)
    await cluster.sends_file(BOSS, "Устав.pdf", PDF, mime="application/pdf")
    await cluster.presses(BOSS, "Ко всему собранию", "Созвать собрание")
    called = cluster.mail.letters_to(ANNA_AT)[-1]
    assert called["Subject"].startswith("Собрание 16 марта 2026 г.: Общее собрание")
    assert "О создании кластера — ЦКР" in text_of(called)
    assert files_of(called)["Устав.pdf"] == PDF
    event = next(e for e in called.iter_attachments() if e.get_content_type() == "text/calendar")
    assert event.get_param("method") == "PUBLISH"
    await meetings.run(cluster)
    await cluster.presses(BOSS, "Отменить собрание")
    await cluster.says(BOSS, "Зал занят")
    await cluster.presses(BOSS, "Отменить собрание")
    cancelled = cluster.mail.letters_to(ANNA_AT)[-1]
    assert cancelled["In-Reply-To"] == called["Message-ID"]
    [event] = cancelled.iter_attachments()
    assert event.get_param("method") == "CANCEL"


async def test_a_letter_whose_fate_nobody_knows_comes_again_and_says_so(cluster: Posted) -> None:
    await gather(cluster)
    await write_to(cluster, ANNA)
    cluster.mail.says = ["+"]
    await address(cluster)
    await cluster.presses(BOSS, "Отправить сейчас")
    cluster.clock.tick(seconds=5)
    await cluster.settle()
    first, again = cluster.mail.letters_to(ANNA_AT)
    assert "Повтор" not in text_of(first)
    assert "Повтор" in text_of(again)
    assert again["Message-ID"] == first["Message-ID"]


async def test_letters_keep_quiet_hours_topics_and_one_message_on_mondays(cluster: Posted) -> None:
    await meetings.gather(cluster)
    await write_to(cluster, ANNA)
    await meetings.call(cluster)
    await cluster.says(ANNA, "/menu")
    await cluster.presses(ANNA, "Уведомления", "Отключить: проекты")
    cluster.clock.tick(days=4, hours=10, minutes=30)  # Friday, 20:30
    before = len(cluster.mail.letters_to(ANNA_AT))
    await address(cluster)
    await cluster.presses(BOSS, "Отправить после тихих часов")
    await address(cluster)
    await cluster.presses(BOSS, "Тема: общие", "проекты", "Отправить после тихих часов")
    cluster.clock.tick(days=1)
    await cluster.settle()
    assert len(cluster.mail.letters_to(ANNA_AT)) == before
    for _ in range(3):
        cluster.clock.tick(hours=14)
        await cluster.settle()
    assert [each["Subject"] for each in cluster.mail.letters_to(ANNA_AT)[before:]] == [
        "Чего ждут от вас и вашей организации в ближайшие две недели",
        "Объявление № 1: Собрание переносится на пятницу. Просим подтвердить …",
    ]


async def test_a_server_that_takes_no_files_gets_the_words(cluster: Posted) -> None:
    await gather(cluster)
    await write_to(cluster, ANNA)
    cluster.mail.says = ["552 5.3.4 the message is too big"]
    await cluster.says(BOSS, "/announce")
    await cluster.sends_file(BOSS, "Устав.pdf", PDF, mime="application/pdf")
    await cluster.says(BOSS, NEWS)
    await cluster.presses(BOSS, "Готово", "Дальше: кому", "Все участники", "Отправить сейчас")
    [letter] = cluster.mail.letters_to(ANNA_AT)
    assert NEWS in text_of(letter)
    assert "Файл «Устав.pdf» не поместился в письмо" in text_of(letter)
    assert files_of(letter) == {}


async def test_an_english_reader_gets_english_letters(cluster: Posted) -> None:
    await gather(cluster)
    await write_to(cluster, ANNA)
    await cluster.says(ANNA, "/language")
    await cluster.presses(ANNA, "English")
    await address(cluster)
    await cluster.presses(BOSS, "Отправить сейчас")
    letter = cluster.mail.letters_to(ANNA_AT)[-1]
    assert letter["Subject"].startswith("Announcement No. 1: Собрание переносится")
    assert "You can answer on your page" in text_of(letter)
