"""Version 1.3.0 read remarks from reviewers' files and compared versions. Its data survive."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from datetime import timedelta
from pathlib import Path

import pytest

from bot.framework.records.callbacks import GetGeneratedFile
from tests.scenarios.app.test_adoption import execute
from tests.support.labels import ru
from tests.support.releases.activity import SECRETARY
from tests.support.releases.saved import (
    RELEASES_DIR,
    install_release,
    needs_saved_plugins,
    start_cluster,
)
from tests.support.steps.callbacks import press_old
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

pytestmark = needs_saved_plugins

FILE_ID = 13
FILE_NAME = "Положение о взносах.docx"
FILE = f"(SELECT reference FROM files WHERE id = {FILE_ID})"
ADD_REMARKS = f"""
INSERT INTO review_comments (
    id, review_id, organisation_id, is_entered, is_read, source_id, html, files,
    section, quotation, is_change, conclusion, explanation, revision
) VALUES
    (4, 1, 5, 0, 1, NULL, '', {FILE}, '', '', 0, NULL, '', 0),
    (5, 1, 5, 0, 1, 4, '50', '', '2. Fees', '100', 1, 'partly', '75 will do', 1),
    (6, 1, 5, 0, 1, 4, 'Why &lt;5?', '', 'R&D <new>', 'a<b & c', 0, 'noted', '', 2),
    (7, 1, 6, 0, 1, NULL, '<b>See</b> the file', {FILE}, '', '', 0, NULL, '', 0),
    (8, 1, 6, 0, 1, 7, 'No discounts.', '', '', '', 1, NULL, '', 0),
    (9, 1, 6, 0, 1, 7, '', '', '', 'by March', 1, 'rejected', 'It is needed', 1),
    (10, 1, 6, 0, 1, 7, 'Too long', '', '1. Goal', '', 0, NULL, '', 0),
    (11, 1, 7, 0, 0, NULL, '', {FILE}, '', '', 0, NULL, '', 0)
"""
"""The saved cluster has three typed comments. These add a file without a text (4) and one with a
text (7), each followed by its remarks, and a file that was still to be read (11)."""
TEXTS = {
    "en": [
        "<i>2. Fees</i> — Replace “100” with “50”",
        "<i>R&amp;D &lt;new&gt;</i> — On “a&lt;b &amp; c”: Why &lt;5?",
        "<b>See</b> the file",
        "Add: “No discounts.”",
        "Delete: “by March”",
        "<i>1. Goal</i> — Too long",
        "",
    ],
    "ru": [
        "<i>2. Fees</i> — Вместо «100» изложить: «50»",
        "<i>R&amp;D &lt;new&gt;</i> — К словам «a&lt;b &amp; c»: Why &lt;5?",
        "<b>See</b> the file",
        "Дополнить: «No discounts.»",
        "Исключить: «by March»",
        "<i>1. Goal</i> — Too long",
        "",
    ],
}


@asynccontextmanager
async def upgrade(folder: Path, *statements: str) -> AsyncIterator[World]:
    """Run the statements on the data of 1.3.0, and then start the present code on them."""
    settings, facts = install_release(RELEASES_DIR / "1.3.0", folder)
    for statement in statements:
        execute(settings, statement)
    async with start_cluster(settings, facts.saved_at + timedelta(minutes=1)) as world:
        yield world


@pytest.mark.parametrize("language", TEXTS)
async def test_remarks_keep_their_section_and_quotation_in_words(tmp_path: Path, language: str):
    set_language = f"UPDATE cluster_settings SET language = '{language}'"
    async with upgrade(tmp_path, ADD_REMARKS, set_language) as world:
        rows = await world.rows("SELECT html FROM review_comments WHERE id > 3 ORDER BY id")
    assert [html for (html,) in rows] == TEXTS[language]


async def test_comments_keep_their_files_and_answers_and_no_more_await_one(tmp_path: Path):
    async with upgrade(tmp_path, ADD_REMARKS) as world:
        answers = await world.rows(
            """SELECT id, conclusion, explanation, revision FROM review_comments
            WHERE conclusion IS NOT NULL ORDER BY id"""
        )
        assert answers == [
            (1, "accepted", "", 1),
            (4, "partly", "75 will do", 1),
            (6, "noted", "", 2),
            (9, "rejected", "It is needed", 1),
        ]
        browser = await telegram_user_browser(world, SECRETARY)
        assert ru("review-counts", total=10, unanswered=6) in await browser.opens("/reviews/1")
        assert "R&D <new> — К словам «a<b & c»: Why <5?" in await browser.opens("/comments/6")
        for comment_id in (4, 7, 11):
            assert FILE_NAME in await browser.opens(f"/comments/{comment_id}")
            download = await browser.client.get(browser.button(FILE_NAME).action)
            assert download.content.startswith(b"PK")


async def test_unfinished_edit_of_a_remark_is_dropped(tmp_path: Path):
    drafts = """INSERT INTO drafts
            (person_id, form, subject, step, answers, version, is_open, changed_at)
        VALUES (1, 'comment_edit', 2, 'review', '{}', 1, 0, 0),
            (1, 'comment_edit', 6, 'review', '{}', 1, 0, 0)"""
    async with upgrade(tmp_path, ADD_REMARKS, drafts) as world:
        assert await world.rows("SELECT subject FROM drafts WHERE form = 'comment_edit'") == [(2,)]


async def test_extracted_texts_stay_and_a_waiting_version_is_read(tmp_path: Path):
    async with upgrade(
        tmp_path,
        "UPDATE document_versions SET text = 'Read by 1.3.0' WHERE id < 5",
        "UPDATE document_versions SET readability = NULL WHERE id = 3",  # to be compared again
        "UPDATE document_versions SET readability = NULL, text = '' WHERE id = 5",
    ) as world:
        await world.settle()
        *kept, (newly_read,) = await world.rows("SELECT text FROM document_versions ORDER BY id")
    assert kept == [("Read by 1.3.0",)] * 4
    assert "Ежегодный взнос" in newly_read


async def test_button_that_downloaded_the_changes_is_outdated(tmp_path: Path):
    async with upgrade(tmp_path) as world:
        button = GetGeneratedFile(3, "document_version.changes")
        assert ru("button-expired") in await press_old(world, SECRETARY, button)
