"""A meeting's papers in one press: the invitation in Word, and the archive with the materials."""

from __future__ import annotations

import re
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from bot.channels.telegram import replies
from bot.features.meetings import papers
from bot.framework.i18n import Language
from bot.framework.records.callbacks import GetGeneratedFile
from bot.framework.request import Request
from tests.support.labels import ru
from tests.support.steps import assembly
from tests.support.steps.callbacks import press, press_old
from tests.support.steps.emails import ANNA_EMAIL, email_links, open_email_world
from tests.support.steps.files import last_file
from tests.support.steps.meeting_papers import GET_ARCHIVE, download_archive, unpack
from tests.support.steps.meetings import (
    LINK,
    MANUFACTURER,
    PLACE,
    REPRESENTATIVES,
    TITLE,
    call_meeting,
    edit_meeting,
    fill_meeting_form,
    open_meeting,
    set_up_members,
)
from tests.support.steps.people import as_organiser, list_by_email
from tests.support.steps.records import wait
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER
from tests.support.web_client import WebSite, telegram_user_browser
from tests.support.word_text import text_lines
from tests.support.world import MORE, World

MEMBER = REPRESENTATIVES[MANUFACTURER]
INVITATION = "Приглашение 16.03.2026.docx"
PROGRAMME = "Общие материалы — Программа.pdf"
ESTIMATE = "2. О создании кластера — Смета.pdf"


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_members(world)
    return world


async def send_pdf(world: World, name: str) -> None:
    await world.sends_file(ORGANISER, name, f"%PDF-1.7 {name}".encode(), mime="application/pdf")


async def call_with_materials(world: World) -> None:
    """Call a meeting with a programme, and give its second item an estimate."""
    await fill_meeting_form(world)
    await send_pdf(world, "Программа.pdf")
    await world.presses(ORGANISER, ru("form-send-meeting"), ru("meeting-agenda-and-files"))
    await world.presses(ORGANISER, "О создании кластера", ru("record-edit"))
    await send_pdf(world, "Смета.pdf")
    await world.presses(ORGANISER, ru("record-save"))
    await world.app.file_fetcher.download_pending()


async def read_invitation(world: World) -> str:
    await press(world, ORGANISER, GetGeneratedFile(1, "meeting.invitation"))
    return "\n".join(text_lines(last_file(world, ORGANISER)))


@pytest.mark.essential
async def test_the_card_gives_a_letter_that_needs_no_retyping(cluster: World):
    await call_meeting(cluster)
    assert ru("papers-all-short") not in await cluster.all_labels(ORGANISER)

    await cluster.presses(ORGANISER, MORE, ru("papers-invitation"))

    text = "\n".join(text_lines(last_file(cluster, ORGANISER)))
    expected = [
        cluster.app.context.cluster_name,
        "2 марта 2026 г.",
        f"Приглашение\n{TITLE}",
        "Уважаемые коллеги!",
        ru("meeting-covering-text"),
        "16 марта 2026 г., понедельник, 10:00–",
        "(НСК)",
        PLACE,
        LINK,
        "Просим сообщить до 13 марта 2026 г., 12:00 (НСК)",
        "1\n10:00\nОткрытие собрания\nГенеральный директор",
        "2\n10:15\nО создании кластера\nЦКР",
        "3\nРазное",
        "С уважением,",
    ]
    assert re.search(".*".join(map(re.escape, expected)), text, re.DOTALL), text
    assert "Приложени" not in text


async def test_the_card_gives_the_materials_named_by_item(cluster: World):
    await call_with_materials(cluster)
    await open_meeting(cluster)

    await cluster.presses(ORGANISER, ru("papers-all-short"))

    files = unpack(last_file(cluster, ORGANISER))
    assert set(files) == {INVITATION, PROGRAMME, ESTIMATE}
    assert files[ESTIMATE] == "%PDF-1.7 Смета.pdf".encode()
    assert "Приложения\nПрограмма.pdf\nК вопросу 2: Смета.pdf" in "\n".join(
        text_lines(files[INVITATION])
    )


async def test_no_button_of_a_card_gives_way_to_the_papers(world: World):
    await add_voters(world, 2)
    await call_with_materials(world)
    member = VOTER_BASE + 2
    await open_meeting(world, member)
    assert ru("meeting-calendar") in world.labels(member)

    def make_organiser(request: Request) -> None:
        request.store.organisers.add(request.actor.id, request.now)

    await assembly.as_person(world, member, make_organiser)
    await open_meeting(world, member)

    in_sight = {ru("rsvp-coming"), ru("meeting-agenda-and-files"), ru("record-edit")}
    assert in_sight <= set(world.labels(member))
    assert ru("page-later-arrow") not in world.labels(member)


@pytest.mark.parametrize("account", [ORGANISER, MEMBER])
async def test_one_press_on_the_page_saves_the_archive(cluster: World, account: int):
    await call_with_materials(cluster)
    browser = await telegram_user_browser(cluster, account)
    await browser.opens("/meetings/1")

    response = await browser.client.get(browser.button(ru("papers-all")).action)

    assert set(unpack(response.content)) == {INVITATION, PROGRAMME, ESTIMATE}


async def test_one_press_on_a_members_card_gives_the_archive(cluster: World):
    await call_with_materials(cluster)
    await open_meeting(cluster, MEMBER)
    in_sight = {ru("rsvp-coming"), ru("meeting-agenda-and-files"), ru("meeting-calendar")}
    assert in_sight <= set(cluster.labels(MEMBER))

    await cluster.presses(MEMBER, ru("papers-all-short"))

    assert set(unpack(last_file(cluster, MEMBER))) == {INVITATION, PROGRAMME, ESTIMATE}


async def test_without_materials_a_members_card_gives_the_invitation(cluster: World):
    await call_meeting(cluster)

    await open_meeting(cluster, MEMBER, ru("papers-invitation"))

    assert "Уважаемые коллеги!" in text_lines(last_file(cluster, MEMBER))


async def test_a_member_finds_the_archive_beside_the_files_in_the_chat(cluster: World):
    await call_with_materials(cluster)

    await open_meeting(cluster, MEMBER, ru("meeting-agenda-and-files"), ru("papers-all-short"))

    assert set(unpack(last_file(cluster, MEMBER))) == {INVITATION, PROGRAMME, ESTIMATE}


async def test_an_emailed_link_gets_no_file_of_an_item_and_no_token_is_printed(tmp_path: Path):
    async with open_email_world(tmp_path) as world:
        await add_voters(world, 2)
        await list_by_email(world, "Орлова Вера", ANNA_EMAIL, organisation="Лад")
        await call_with_materials(world)
        await wait(world)
        link = email_links(world.mail.emails_to(ANNA_EMAIL)[0])[ru("meeting-open")]
        browser = WebSite(world).new_client()
        await browser.opens(link)

        response = await browser.client.get(browser.button(ru("papers-all")).action)

    files = unpack(response.content)
    assert set(files) == {INVITATION, PROGRAMME}
    assert not re.search(r"Смета|Орлова|[\w-]{30}", " ".join(text_lines(files[INVITATION])))


async def test_a_lost_file_is_named_on_the_card_in_the_letter_and_in_the_archive(cluster: World):
    await call_with_materials(cluster)
    await cluster.execute("UPDATE files SET sha256 = '', state = 'lost' WHERE name = 'Смета.pdf'")
    assert "Один файл в архив не войдёт" in await open_meeting(cluster)

    files = await download_archive(cluster)

    assert set(files) == {INVITATION, PROGRAMME, "Не вошло в архив.txt"}
    assert ESTIMATE in files["Не вошло в архив.txt"].decode()
    assert "К вопросу 2: Смета.pdf — направляется отдельно" in text_lines(files[INVITATION])


async def test_what_does_not_fit_the_archive_is_named(
    cluster: World, monkeypatch: pytest.MonkeyPatch
):
    await call_with_materials(cluster)
    monkeypatch.setattr(papers, "MAX_ARCHIVE_BYTES", 40)

    assert set(await download_archive(cluster)) == {INVITATION, PROGRAMME, "Не вошло в архив.txt"}


async def test_the_chat_says_what_to_do_with_an_archive_that_telegram_would_refuse(
    cluster: World, monkeypatch: pytest.MonkeyPatch
):
    await call_with_materials(cluster)
    monkeypatch.setattr(replies, "MAX_UPLOAD_BYTES", 100)

    shown = await open_meeting(cluster, ORGANISER, ru("papers-all-short"))

    assert "больше 50 МБ" in shown
    assert "по одному из повестки" in shown


async def test_a_moved_meeting_says_so_but_a_typo_mended_at_once_does_not(cluster: World):
    await call_meeting(cluster)
    await edit_meeting(cluster, ru("label-meeting_start"), "17.03.2026 10:00")
    assert ru("papers-moved") not in await read_invitation(cluster)

    cluster.clock.tick(hours=1)
    await edit_meeting(cluster, ru("label-meeting_start"), "24.03.2026 10:00")

    text = await read_invitation(cluster)
    assert ru("papers-moved") in text
    assert "24 марта 2026 г., вторник" in text
    assert not re.search("1[67] марта", text)


async def test_a_cancelled_meeting_has_no_papers(cluster: World):
    await call_meeting(cluster)
    await cluster.execute("UPDATE meetings SET cancel_reason = 'Зал занят'")

    assert ru("papers-meeting-cancelled") in await press_old(cluster, ORGANISER, GET_ARCHIVE)
    browser = await telegram_user_browser(cluster, ORGANISER)
    assert ru("papers-in-word") not in await browser.opens("/meetings/1")


async def test_a_past_meeting_invites_nobody(cluster: World):
    await assembly.add_meeting(
        cluster, starts_at=cluster.clock.now() - timedelta(days=3), link=LINK
    )

    text = await read_invitation(cluster)

    assert "Повестка дня\nСобрание участников" in text
    assert "О плане работы" in text
    assert not re.search("Пригла|Просим|Докладчик|Время|meet", text)


async def test_the_english_letter_has_only_the_typed_words_in_russian(cluster: World):
    await call_meeting(
        cluster, title="Kick-off", place="Hall 2", link="", agenda="Budget — Ann — 15"
    )

    def build(request: Request) -> bytes:
        request = replace(request, language=Language.EN)
        return papers.build_invitation(request, request.store.meetings.get(1)).render()

    lines = text_lines(await as_organiser(cluster, build))

    body = "\n".join(lines[lines.index("2 March 2026") : lines.index("Kind regards,")])
    assert "Invitation\nKick-off\nDear colleagues," in body
    assert "Monday 16 March 2026, 10:00" in body
    assert not re.search("[а-я]", body)
