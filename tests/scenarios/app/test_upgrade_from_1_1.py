"""The present code goes on with what version 1.1.0 stored for the first time.

test_upgrade.py checks the rest of its data, like those of every released version.
"""

from __future__ import annotations

from collections.abc import AsyncIterator
from datetime import timedelta
from pathlib import Path

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.minutes.callbacks import SignMinutes
from bot.framework.forms.callbacks import SubmitForm
from bot.plugins.discussion.callbacks import ShowDiscussion
from bot.plugins.dossier.callbacks import NewAnnualReport
from tests.plugins.dossier.steps import download_dossier
from tests.support.labels import ru
from tests.support.records.clients import ChatClient
from tests.support.releases.activity import ANSWERING_MEMBER, CHAIR, DISSENTER, SECRETARY
from tests.support.releases.saved import RELEASES_DIR, install_release, start_cluster
from tests.support.steps.files import docx_text, last_file
from tests.support.web_client import telegram_user_browser
from tests.support.world import World


@pytest.fixture
async def upgraded(tmp_path: Path) -> AsyncIterator[World]:
    settings, facts = install_release(RELEASES_DIR / "1.1.0", tmp_path)
    async with start_cluster(settings, facts.saved_at + timedelta(minutes=1)) as world:
        for _ in range(4):  # queued messages to one chat are sent seconds apart
            await world.settle()
            world.clock.tick(seconds=3)
        yield world


async def open_chat(world: World, account: int) -> ChatClient:
    await world.says(account, "/menu")
    return ChatClient(world, account)


@pytest.mark.essential
async def test_half_an_answer_to_a_request_for_figures_is_completed(upgraded: World):
    await upgraded.says(ANSWERING_MEMBER, "888")
    await upgraded.presses(ANSWERING_MEMBER, ru("form-send-figure_answer"))

    saved = await upgraded.rows(
        """SELECT c.name, v.value FROM register_cells v
        JOIN register_columns c ON c.id = v.column_id
        WHERE v.value IN ('777', '888') ORDER BY v.value"""
    )
    assert saved == [("Работники", "777"), ("Выручка", "888")]


@pytest.mark.essential
async def test_discussion_keeps_an_edit_and_a_removal(upgraded: World):
    [(ballot_id,)] = await upgraded.rows("SELECT max(ballot_id) FROM ballot_comments")
    member = await open_chat(upgraded, DISSENTER)

    discussion = await member.send(ShowDiscussion(ballot_id))

    assert "Предлагаю май." in discussion
    assert ru("discussion-removed-mark") in discussion


@pytest.mark.essential
async def test_signature_registers_a_resolution_without_a_vote(upgraded: World):
    typed = "SELECT text, correction FROM decisions WHERE text LIKE 'Собираться%' ORDER BY id"
    corrected = ("Собираться по четвергам", "Собираться по пятницам")
    assert await upgraded.rows(typed) == [corrected]
    editions = await upgraded.app.database.read(lambda store: store.minutes.list_latest())
    [meeting_id] = [each.meeting_id for each in editions if each.awaits_signature]

    chair = await open_chat(upgraded, CHAIR)
    await chair.send(callbacks.ShowMinutes(meeting_id))
    await chair.press(SignMinutes)

    assert await upgraded.rows(typed) == [corrected, ("Собираться по четвергам", None)]


@pytest.mark.essential
async def test_task_of_an_import_still_waits(upgraded: World):
    browser = await telegram_user_browser(upgraded, SECRETARY)
    assert "Технополис" in await browser.opens("/tasks")


async def test_dossier_and_annual_report_print_the_saved_texts_and_columns(upgraded: World):
    dossier = await download_dossier(upgraded, SECRETARY)
    assert "Просим дать замечания к досье" in dossier.text
    assert "Подписантов" in dossier.text
    assert "Работники" in dossier.text

    secretary = await open_chat(upgraded, SECRETARY)
    await secretary.send(NewAnnualReport())
    await secretary.press(SubmitForm)
    assert "Главное событие года" in docx_text(last_file(upgraded, SECRETARY))
