"""An announcement's subject, how a recall names it, and writing to one organisation."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.support.labels import ru
from tests.support.steps.announcements import (
    ANNA,
    ANNOUNCEMENT_TEXT,
    BORIS,
    ORGANISER,
    compose_announcement,
    set_up_audience,
)
from tests.support.steps.emails import (
    ANNA_EMAIL,
    EmailWorld,
    email_text,
    link_email,
    open_email_world,
)
from tests.support.steps.people import open_organisation
from tests.support.steps.records import announce, delete, open_card, texts, wait

SUBJECT = "Новая дата совета"


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[EmailWorld]:
    """Anna reads email, and Boris the chat."""
    async with open_email_world(tmp_path) as world:
        await set_up_audience(world)
        await link_email(world, ANNA)
        yield world


async def send_with_subject(world: EmailWorld) -> None:
    await compose_announcement(world)
    await world.presses(ORGANISER, ru("label-announcement_subject"))
    await world.says(ORGANISER, SUBJECT)
    await world.presses(ORGANISER, ru("form-send-announcement"))


async def change_subject(world: EmailWorld, subject: str) -> None:
    await open_card(world, ru("record-edit"), ru("label-announcement_subject"))
    await world.says(ORGANISER, subject)
    await world.presses(ORGANISER, ru("record-save"))


async def test_review_follows_the_text_at_once(cluster: EmailWorld) -> None:
    assert ANNOUNCEMENT_TEXT in await compose_announcement(cluster)
    assert ru("send-now") in cluster.labels(ORGANISER)


async def test_subject_heads_the_email_the_chat_and_the_list(cluster: EmailWorld) -> None:
    await send_with_subject(cluster)
    [email] = cluster.mail.emails_to(ANNA_EMAIL)
    assert email["Subject"] == SUBJECT
    assert ANNOUNCEMENT_TEXT in email_text(email)
    assert cluster.screen(BORIS) == f"{SUBJECT}\n{ANNOUNCEMENT_TEXT}"
    await cluster.says(BORIS, "/menu")
    assert SUBJECT in await cluster.presses(BORIS, ru("menu-messages"))


async def test_recall_has_the_subject_that_each_reader_has(cluster: EmailWorld) -> None:
    await send_with_subject(cluster)
    await change_subject(cluster, "Совет в пятницу")
    await delete(cluster)
    _first, recall = cluster.mail.emails_to(ANNA_EMAIL)
    assert f"Отзываем сообщение «{SUBJECT}»" in recall["Subject"]
    assert "пятницу" not in email_text(recall)
    assert cluster.screen(BORIS).startswith("Отозвано\nСовет в пятницу")


async def test_erased_subject_is_not_repeated(cluster: EmailWorld) -> None:
    await send_with_subject(cluster)
    await change_subject(cluster, "Совет в пятницу")
    await open_card(cluster, ru("record-history"), ru("history-erase"), ru("history-erase-yes"))
    assert SUBJECT not in str(await cluster.rows("SELECT body, emailed_title FROM outbox"))
    await delete(cluster)
    assert "сообщение отозвано" in cluster.mail.emails_to(ANNA_EMAIL)[-1]["Subject"]


async def test_recall_brings_no_whole_text_back_into_a_chat(cluster: EmailWorld) -> None:
    await announce(cluster, text="Пароль 1234")
    await delete(cluster)
    assert not texts(cluster, BORIS, "1234")
    assert cluster.screen(BORIS).startswith("Отозвано\nОбъявление № 1")


async def test_recall_of_a_file_names_its_message(cluster: EmailWorld) -> None:
    await announce(cluster, files=("Смета.pdf", "Устав.pdf"))
    await open_card(cluster, ru("record-edit"), ru("label-announcement_files"), "Смета.pdf")
    await cluster.presses(ORGANISER, ru("form-complete"), ru("record-save"))
    await wait(cluster)
    _first, warning, _again = cluster.mail.emails_to(ANNA_EMAIL)
    assert "Файл отозван: Собрание переносится на пятницу" in warning["Subject"]
    assert "Отозван файл: Смета." in email_text(warning)
    assert texts(cluster, BORIS, "Файл отозван\nСобрание переносится на пятницу")


async def test_staff_write_to_one_organisation_from_its_card(cluster: EmailWorld) -> None:
    await open_organisation(cluster, "СтериУпак", ru("announcement-write-to"))
    await cluster.says(ORGANISER, ANNOUNCEMENT_TEXT)
    await cluster.presses(ORGANISER, ru("form-send-announcement"))
    assert ANNOUNCEMENT_TEXT in cluster.screen(BORIS)
    assert not cluster.mail.emails_to(ANNA_EMAIL)

    await open_organisation(cluster, "СтериУпак", person=BORIS)
    assert ru("announcement-write-to") not in await cluster.all_labels(BORIS)
