"""The dossier, as the official who gets it reads it."""

from __future__ import annotations

import re
from datetime import timedelta
from io import BytesIO
from pathlib import Path
from typing import Any

import docx
import pytest

from bot.channels.web.urls import to_path
from bot.config.errors import FatalError
from bot.features.assembly.models import AGAINST, FOR, Meeting
from bot.features.decisions.callbacks import RepealDecision
from bot.plugins.dossier.callbacks import DownloadDossier
from bot.plugins.dossier.console import export_dossier
from tests.plugins.cooperation.steps import state_link
from tests.plugins.dossier.steps import Archive, download_dossier, open_dossier
from tests.support.labels import ru
from tests.support.statements import count_statements
from tests.support.steps import absentee, assembly, minutes, roadmap, voting
from tests.support.steps.callbacks import press
from tests.support.steps.people import register_organisers
from tests.support.steps.roadmap import MARK_DONE, OWNER_NAME, add_item
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER, participant
from tests.support.web_client import find_saved_file, telegram_user_browser
from tests.support.word_text import text_lines
from tests.support.world import World

FIRST, SECOND = VOTER_BASE + 2, VOTER_BASE + 3
SCAN = b"%PDF-1.7 signed"


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3)
    return world


async def hold_meeting(world: World, *questions: str) -> Meeting:
    """Adopt the questions by hands and issue the minutes, which await the chair's signature."""
    meeting = await assembly.add_meeting(world, chair_id=await minutes.person_id(world, FIRST))
    await assembly.check_in(world, meeting)
    for question in questions:
        await count_hands(world, meeting, question, FOR)
    await minutes.issue_minutes(world, meeting)
    return meeting


async def count_hands(world: World, meeting: Meeting, text: str, choice: str, **fields: Any):
    ballot = await assembly.add_ballot(world, meeting, text, **fields)
    await assembly.enter_hands(world, ballot, {1: choice, 2: choice})
    await assembly.close_ballot(world, ballot)


async def decide(world: World, *questions: str) -> None:
    await minutes.sign_minutes(world, await hold_meeting(world, *questions), FIRST)


async def sign_by_scan(world: World) -> None:
    await world.presses(ORGANISER, ru("minutes-add-scan"))
    await world.sends_file(ORGANISER, "IMG_0042.pdf", SCAN, mime="application/pdf")
    await world.presses(ORGANISER, ru("form-send-minutes_scan"))
    await world.app.file_fetcher.download_pending()


async def test_an_empty_cluster_has_a_dossier_without_empty_sections(world: World):
    await register_organisers(world)
    assert ru("gap-participants") in await open_dossier(world)

    dossier = await download_dossier(world)

    assert [*dossier.files] == ["Досье кластера по состоянию на 2 марта 2026 г.docx"]
    assert dossier.lines[2:5] == ["ДОСЬЕ КЛАСТЕРА", "по состоянию на 2 марта 2026 г.", "2026"]
    assert re.findall(r"^\d\. .+", dossier.text, re.MULTILINE) == []


@pytest.mark.essential
async def test_participants_are_a_table_without_anybodys_contacts(cluster: World):
    dossier = await download_dossier(cluster)

    for number in (2, 3):
        assert participant(number).inn in dossier.text
    people = await cluster.rows("SELECT phone FROM listings UNION SELECT name FROM people")
    text, _, _preparer = dossier.text.rpartition("Исполнитель: ")
    assert not any(value and value in text for (value,) in people)
    assert "@" not in text


async def test_missing_roles_are_told_to_staff_and_not_to_the_ministry(cluster: World):
    await state_link(cluster, ORGANISER, *(participant(n).short_name for n in (2, 3)), "Корпуса")
    await cluster.execute("UPDATE organisations SET cluster_role = NULL")
    assert "У 2 участников не указана роль" in await open_dossier(cluster)

    text = (await download_dossier(cluster)).text

    assert "Корпуса" in text
    assert "без роли" not in text


async def test_members_can_neither_see_nor_download_it(cluster: World):
    await cluster.says(FIRST, "/menu")
    assert ru("dossier") not in await cluster.all_labels(FIRST)
    await press(cluster, FIRST, DownloadDossier())
    assert "В архиве" not in cluster.screen(FIRST)


async def test_every_body_is_listed_with_its_members_whatever_its_name(cluster: World):
    await assembly.add_body(cluster, "Президиум", [2])
    await assembly.add_body(cluster, "Совет", [1], cancel_reason="Распущен")

    text = (await download_dossier(cluster)).text

    assert f"Президиум\n{participant(3).short_name}" in text
    assert "Совет" not in text


async def test_only_adopted_decisions_and_signed_minutes_are_included(cluster: World):
    meeting = await assembly.add_meeting(cluster, chair_id=await minutes.person_id(cluster, FIRST))
    await assembly.check_in(cluster, meeting)
    await count_hands(cluster, meeting, "Утвердить смету", FOR)
    await count_hands(cluster, meeting, "Повысить взнос", AGAINST)
    await count_hands(cluster, meeting, "Объявить перерыв", FOR, is_procedural=True)
    await minutes.issue_minutes(cluster, meeting)
    assert ru("gap-minutes", count=1) in await open_dossier(cluster)
    assert [*(await download_dossier(cluster)).annexes] == ["1. Реестр участников.xlsx"]

    await minutes.sign_minutes(cluster, meeting, FIRST)
    failed = await absentee.send_vote(cluster, "Купить томограф")
    for account in (FIRST, SECOND):
        await voting.vote(cluster, account, failed.ballots[0], ru("ballot-choice-against"))
    await absentee.reach_deadline(cluster, failed)
    assert await cluster.rows("SELECT COUNT(*) FROM minutes") == [(2,)]
    dossier = await download_dossier(cluster)

    assert [*dossier.annexes] == [
        "1. Протокол № 1 от 2 марта 2026 г. (Общее собрание).docx",
        "2. Реестр участников.xlsx",
    ]
    assert "Утвердить смету." in dossier.lines
    assert ru("proceedings-omitted-votes") in dossier.text
    assert not re.search("взнос|перерыв|томограф|[0-9a-f]{16}", dossier.text)


async def test_signed_minutes_stay_while_a_new_edition_awaits_its_signature(cluster: World):
    meeting = await hold_meeting(cluster, "Утвердить смету")
    await minutes.sign_minutes(cluster, meeting, FIRST)
    signed = await minutes.read_minutes(cluster, meeting)
    await minutes.issue_minutes(cluster, meeting)

    [file, _register] = (await download_dossier(cluster)).annexes.values()

    assert text_lines(file) == signed


async def test_a_repealed_decision_is_marked(cluster: World):
    await decide(cluster, "Утвердить взнос", "Отменить взнос")
    await press(cluster, ORGANISER, RepealDecision(1))
    await cluster.presses(ORGANISER, ru("form-send-repeal"))

    lines = (await download_dossier(cluster)).lines

    assert "Отменено (протокол № 1 от 02.03.2026, п. 1.2).\nУтвердить взнос." in lines
    assert "Отменить взнос." in lines


async def test_a_scan_accompanies_its_minutes_and_a_lost_one_is_named(
    cluster: World, tmp_path: Path
):
    await hold_meeting(cluster, "Утвердить смету")
    await sign_by_scan(cluster)
    title = "Протокол № 1 от 2 марта 2026 г. (Общее собрание)"

    dossier = await download_dossier(cluster)
    assert dossier.annexes[f"1. {title} — скан.pdf"] == SCAN
    assert f"{title} с копией подписанного экземпляра." in dossier.lines

    contents = cluster.app.file_store.contents
    for digest in contents.list_digests():
        contents.write(digest, b"damaged")
    exported = export_dossier(cluster.settings, tmp_path / "dossier.zip")
    assert exported.missing == [title]
    archive = Archive((tmp_path / "dossier.zip").read_bytes())
    assert "экземпляра — представляется отдельно." in archive.text
    with pytest.raises(FatalError, match=r"dossier\.zip"):
        export_dossier(cluster.settings, tmp_path / "dossier.xlsx")


async def test_the_road_map_is_a_table_and_a_chart_as_wide_as_the_text(cluster: World):
    await roadmap.add_item(
        cluster, "Устав", participant(2).short_name, "01.12.2026", ru("phase-initiation")
    )
    await cluster.presses(ORGANISER, *MARK_DONE)
    await roadmap.add_item(cluster, "Реестр", roadmap.STAFF, "01.03.2027", ru("phase-initiation"))
    await roadmap.add_item(cluster, "Заказать пропуска", roadmap.STAFF, "01.04.2026")

    dossier = await download_dossier(cluster)

    assert f"1\nУстав\n{participant(2).short_name}\n01.12.2026\nвыполнено" in dossier.text
    assert "выполнено\n02.03.2026" in dossier.text
    assert "2\nРеестр\nОрганизаторы\n01.03.2027\nв плане" in dossier.text
    assert "пропуска" not in dossier.text
    summary = docx.Document(BytesIO(dossier.summary))
    [chart] = summary.inline_shapes
    assert round(chart.width.mm) == 165


async def test_the_profile_is_corrected_on_the_website(cluster: World):
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/dossier")
    await page.presses(ru("dossier-edit-profile"))
    await page.fills(
        cluster_type="industrial",
        dossier_about="Медизделия",
        specialised_organisation="АНО «Кластр»",
        registration_number="1165499000018",
    )
    assert list(page.errors) == ["registration_number"]
    assert ru("record-saved") in await page.fills(registration_number="1165499000017")
    await page.presses(ru("dossier-edit-profile"))
    await page.fills(specialised_organisation="АНО «Кластер»")

    text = (await download_dossier(cluster)).text

    for line in ("Промышленный", "Медизделия", "АНО «Кластер»", "1165499000017"):
        assert line in text


async def test_statements_do_not_grow_with_the_meetings(cluster: World):
    async def count() -> int:
        await open_dossier(cluster)
        with count_statements() as counts:
            await cluster.presses(ORGANISER, ru("dossier-download"))
        return counts.total()

    await decide(cluster, "Утвердить смету")
    before = await count()
    for days in (1, 2):
        cluster.clock.current_time += timedelta(days=days)
        await decide(cluster, "Утвердить план")
    assert await count() == before


async def test_dossier_does_not_call_an_observer_late(cluster: World) -> None:
    await add_item(cluster, "Каталог", OWNER_NAME, "05.02.2026", ru("phase-initiation"))
    assert ru("action-stage-overdue") in (await download_dossier(cluster)).text

    await cluster.execute(
        "UPDATE organisations SET status = 'observes'"
        " WHERE id IN (SELECT organisation_id FROM action_items)"
    )

    text = (await download_dossier(cluster)).text
    assert "05.02.2026" in text
    assert ru("action-stage-overdue") not in text
    assert not re.search(rf"05\.02\.2026\s*{ru('gantt-ahead')}|оно в плане", text)


async def test_one_press_saves_the_archive_on_the_website(cluster: World) -> None:
    browser = await telegram_user_browser(cluster, ORGANISER)
    codec = cluster.app.context.renderer.codec

    response = await browser.client.get(to_path(codec, codec.encode(DownloadDossier())))

    assert "attachment" in await find_saved_file(browser, response)
