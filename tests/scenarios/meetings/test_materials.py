"""Meeting materials: attaching files, uploading new versions and downloading them."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.samples.files import file_content
from tests.support.steps.meetings import (
    AGENDA,
    LINK,
    REPRESENTATIVES,
    STARTS_AT,
    TITLE,
    fill_meeting_form,
    message_texts,
    open_meeting_card,
    open_meeting_controls,
    schedule_meeting,
    set_up_members,
)
from tests.support.web_client import WebSite, create_session_cookie
from tests.support.world import World

ORGANISER, READER = users.ORGANISER, users.APPLICANT
PDF_MIME = "application/pdf"


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_members(world)
    return world


async def send_pdf(world: World, name: str) -> str:
    return await world.sends_file(ORGANISER, name, file_content(name), mime=PDF_MIME)


async def attach_files(world: World, *names: str) -> str:
    """Attach files to the meeting rather than to an agenda item."""
    await open_meeting_controls(world)
    await world.presses(ORGANISER, "Материалы", "Приложить файлы")
    for name in names:
        await send_pdf(world, name)
    return await world.presses(ORGANISER, "Готово")


def received_file_names(world: World, person: int) -> list[str]:
    file_ids = [m["document"]["file_id"] for m in world.messages(person) if m.get("document")]
    return [world.telegram.find_file(file_id).name for file_id in file_ids]


async def test_file_with_agenda_as_caption_saves_both(cluster: World) -> None:
    await cluster.says(ORGANISER, "/meetings")
    await cluster.presses(ORGANISER, "Созвать собрание")
    await cluster.says(ORGANISER, TITLE, STARTS_AT)
    await cluster.presses(ORGANISER, "Онлайн")
    await cluster.says(ORGANISER, LINK)
    cluster.telegram.send_file(
        ORGANISER, "Записка.pdf", b"%PDF", mime=PDF_MIME, caption="О бюджете"
    )
    await cluster.settle()
    review = cluster.screen(ORGANISER)
    assert "О бюджете" in review
    assert "Материалы: 1 файл" in review


async def test_files_are_listed_in_the_notice_and_downloads_are_tracked(cluster: World) -> None:
    await fill_meeting_form(cluster)
    prompt = await send_pdf(cluster, "Записка.pdf")
    assert prompt.startswith("Записка.pdf\n")
    assert "К какому вопросу повестки относится этот файл?" in prompt
    await send_pdf(cluster, "Карта.pdf")
    next_prompt = await cluster.presses(ORGANISER, "2. О создании кластера")
    assert next_prompt.startswith("Карта.pdf\n")
    review = await cluster.presses(ORGANISER, "Ко всему собранию")
    assert "Материалы: 2 файла" in review
    await cluster.presses(ORGANISER, "Созвать собрание")
    notice = cluster.screen(READER)
    assert "Ответьте, пожалуйста, до" in notice
    assert "Материалы\n• Карта.pdf\n• Записка.pdf (к вопросу 2)" in notice
    await cluster.presses(READER, "Материалы")
    assert received_file_names(cluster, READER) == ["Карта.pdf", "Записка.pdf"]
    await open_meeting_controls(cluster)
    overview = await cluster.presses(ORGANISER, "Материалы")
    assert "Последние файлы взяли: 1. ООО «Обь-Имплант»" in overview
    assert "Ещё не брали: 2." in overview


async def test_new_version_is_announced_and_outdated_downloads_are_listed(cluster: World) -> None:
    await schedule_meeting(cluster)
    receipt = await attach_files(cluster, "Устав.pdf")
    assert "Приложен 1 файл. Все узнают об этом: 2 марта 2026" in receipt
    cluster.clock.tick(minutes=5)
    await cluster.settle()
    assert "Новые материалы:\nУстав.pdf" in cluster.screen(READER)
    await cluster.presses(READER, "Материалы")

    restarted = await cluster.restart()
    restarted.clock.tick(days=1)
    await open_meeting_controls(restarted)
    await restarted.presses(ORGANISER, "Материалы", "Устав", "Новая редакция")
    await send_pdf(restarted, "Устав 2.pdf")
    await restarted.says(ORGANISER, "изменён пункт 4")
    await restarted.presses(ORGANISER, "Готово")
    restarted.clock.tick(minutes=5)
    await restarted.settle()
    assert "Устав 2.pdf, редакция 2: изменён пункт 4" in restarted.screen(READER)
    await open_meeting_controls(restarted)
    assert "Взяли только прежние: 1. ООО «Обь-Имплант»" in await restarted.presses(
        ORGANISER, "Материалы"
    )
    await restarted.presses(READER, "Материалы")
    assert received_file_names(restarted, READER) == ["Устав.pdf", "Устав 2.pdf"]
    await restarted.app.close()


async def test_file_with_the_same_name_becomes_a_new_version(cluster: World) -> None:
    await schedule_meeting(cluster)
    await attach_files(cluster, "Смета.docx")
    receipt = await attach_files(cluster, "смета.docx", "Устав.docx")
    assert "Приложены 2 файла." in receipt
    assert "«смета.docx» здесь уже был, поэтому это его новая редакция." in receipt
    cluster.clock.tick(minutes=5)
    await cluster.settle()
    assert "смета.docx, редакция 2\nУстав.docx" in cluster.screen(READER)


async def test_file_follows_its_agenda_item_and_can_be_removed(cluster: World) -> None:
    await schedule_meeting(cluster)
    await open_meeting_controls(cluster)
    await cluster.presses(ORGANISER, "Повестка", "О создании кластера", "Приложить файлы")
    await send_pdf(cluster, "Проект.pdf")
    await cluster.presses(ORGANISER, "Готово", "Выше")
    await open_meeting_card(cluster, READER)
    await cluster.presses(READER, "Материалы", "Проект.pdf (к вопросу 1)")
    assert received_file_names(cluster, READER) == ["Проект.pdf"]
    await open_meeting_controls(cluster)
    await cluster.presses(ORGANISER, "Материалы", "Проект", "Убрать файл")
    await open_meeting_card(cluster, READER)
    assert "Материалы" not in await cluster.all_labels(READER)


async def test_file_sent_at_any_form_step_is_attached(cluster: World) -> None:
    await cluster.says(ORGANISER, "/meetings")
    await cluster.presses(ORGANISER, "Созвать собрание")
    prompt = await send_pdf(cluster, "Записка.pdf")
    assert prompt.startswith("Файл приложен к собранию: Записка.pdf.")
    assert "Как называется собрание?" in prompt
    await cluster.says(ORGANISER, TITLE, STARTS_AT)
    await cluster.presses(ORGANISER, "Онлайн")
    await cluster.says(ORGANISER, LINK)
    prompt = await send_pdf(cluster, "Карта.pdf")
    assert prompt.startswith("Файл приложен к собранию: Карта.pdf.")
    assert "Повестка." in prompt
    item_prompt = await cluster.says(ORGANISER, AGENDA)
    assert item_prompt.startswith("Записка.pdf\n")
    assert "К какому вопросу повестки относится этот файл?" in item_prompt
    assert "Материалы: 2 файла" in await cluster.presses(ORGANISER, "Все 2 — ко всему собранию")


async def test_text_without_a_file_prompts_for_the_file(cluster: World) -> None:
    await schedule_meeting(cluster)
    await open_meeting_controls(cluster)
    await cluster.presses(ORGANISER, "Материалы", "Приложить файлы")
    assert "Сначала пришлите файл" in await cluster.says(ORGANISER, "Вот устав")


async def test_files_survive_erasure_of_their_uploader(cluster: World) -> None:
    await fill_meeting_form(cluster)
    await send_pdf(cluster, "Записка.pdf")
    await cluster.presses(ORGANISER, "Ко всему собранию", "Созвать собрание")
    await cluster.app.file_fetcher.download_pending()
    await cluster.says(ORGANISER, "/forget")
    await cluster.presses(ORGANISER, "Да, стереть")
    assert "Записка.pdf" in await cluster.presses(READER, "Материалы")
    assert await cluster.rows("SELECT state, owner_id FROM files") == [("stored", None)]


async def test_strangers_cannot_download_and_members_cannot_attach(cluster: World) -> None:
    await schedule_meeting(cluster)
    await attach_files(cluster, "Устав.pdf")
    await start_and_consent(cluster, users.STRANGER)
    forged = {
        users.STRANGER: ("sm:1", "smf:1:1", "sk:1"),
        READER: ("sg:1", "sv:1:1", "ss:1:1", "sx:1:1"),
    }
    for person, callbacks in forged.items():
        for data in callbacks:
            cluster.telegram.press(person, cluster.messages(person)[-1]["message_id"], data)
            await cluster.settle()
            assert "устарела" in cluster.alert(person), data
    assert received_file_names(cluster, users.STRANGER) == []


async def test_materials_in_english(cluster: World) -> None:
    person = REPRESENTATIVES[3]
    await cluster.says(person, "/language")
    await cluster.presses(person, "English")
    await schedule_meeting(cluster)
    await attach_files(cluster, "Charter.pdf")
    cluster.clock.tick(minutes=5)
    await cluster.settle()
    assert "New materials:\nCharter.pdf" in cluster.screen(person)
    assert "Materials for the meeting" in await cluster.presses(person, "Materials")
    assert len([t for t in message_texts(cluster, person) if "New materials" in t]) == 1


async def test_web_page_shows_the_whole_meeting(cluster: World) -> None:
    await schedule_meeting(cluster)
    await attach_files(cluster, "Устав.pdf")
    site = WebSite(cluster, "http://cluster.example.org")
    for person in (ORGANISER, READER):
        cookie, browser = (
            await create_session_cookie(cluster, person, site.address),
            site.new_client(),
        )
        browser.client.cookies.set(cookie["name"], cookie["value"])
        page = await browser.opens("/meetings/1")
        assert "О создании кластера" in page
        assert "Устав.pdf" in page
        assert f'href="{LINK}"' in browser.html
        assert ("+7" in page) == (person == ORGANISER)
