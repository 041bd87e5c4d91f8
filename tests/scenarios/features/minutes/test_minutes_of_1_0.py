"""The editions that version 1.0.0 issued keep the words that they had, and are cited by item."""

from __future__ import annotations

import json
import re
import sqlite3
from collections.abc import AsyncIterator
from contextlib import closing
from dataclasses import replace
from datetime import timedelta
from hashlib import sha256
from pathlib import Path

import pytest

from bot.app.admin.restore import restore_backup
from bot.app.admin.startup import open_configured_database
from bot.config.errors import FatalError
from bot.config.settings import POSTGRES_SCHEMA
from bot.features.assembly import callbacks
from bot.features.decisions.wording import decision_source
from bot.features.minutes import files
from bot.framework.i18n import Language
from bot.framework.request import Context
from bot.framework.screen import LazyFile
from bot.lib.reports.render_process import RenderError
from storage.store import Store
from tests.support.labels import ru
from tests.support.paths import FIXTURES
from tests.support.releases.activity import CHAIR
from tests.support.releases.saved import (
    RELEASES_DIR,
    cluster_settings,
    install_release,
    start_cluster,
    unpack,
)
from tests.support.steps.callbacks import press
from tests.support.steps.records import texts
from tests.support.word_text import text_lines
from tests.support.world import World

TEXT_HASHES = json.loads((FIXTURES / "minutes_of_1_0.json").read_text(encoding="utf-8"))
"""The SHA-256 of each file's text, by "meeting edition language". Version 1.0.0 printed them."""
UNSIGNED_MEETING_ID = 27
REFUSAL = re.escape("run version 1.1.0 (commit df3ee466)")

without_stored_files = pytest.mark.parametrize(
    "statement",
    [
        "DROP TABLE minutes_files",
        f"DELETE FROM minutes_files WHERE meeting_id = {UNSIGNED_MEETING_ID} AND language = 'en'",
    ],
    ids=["1.1.0 never ran", "1.1.0 was stopped early"],
)


@pytest.fixture
async def upgraded(tmp_path: Path) -> AsyncIterator[World]:
    settings, facts = install_release(RELEASES_DIR / "1.0.0", tmp_path)
    async with start_cluster(settings, facts.saved_at + timedelta(minutes=1)) as world:
        yield world


def hash_text(content: bytes) -> str:
    """Hash a file's text without the check codes, which differ between the two engines' data."""
    text = re.sub(r"[0-9A-F]{4}-[0-9A-F]{4}", "", "\n".join(text_lines(content)))
    return sha256(text.encode()).hexdigest()


async def test_every_edition_is_stored_with_its_words(upgraded: World) -> None:
    hashes = {}
    rows = await upgraded.rows("SELECT meeting_id, edition, language, file FROM minutes_files")
    for meeting_id, edition, language, reference in rows:
        stored = await upgraded.app.file_store.read(reference)
        hashes[f"{meeting_id} {edition} {language}"] = hash_text(stored.content)
    assert hashes == TEXT_HASHES


async def test_whole_file_is_given_in_place_of_an_extract(upgraded: World) -> None:
    def get_extract(store: Store) -> LazyFile:
        context = Context(upgraded.clock.now(), store, upgraded.app.context)
        edition = store.minutes.find_latest(UNSIGNED_MEETING_ID)
        item = store.agenda.list_for(UNSIGNED_MEETING_ID)[0]
        return files.extract_file(context, edition, item.id, Language.RU)

    file = await upgraded.app.database.read(get_extract)
    assert hash_text(file.render()) == TEXT_HASHES[f"{UNSIGNED_MEETING_ID} 1 ru"]


async def test_lost_file_is_not_printed_in_other_words(upgraded: World) -> None:
    app = replace(upgraded.app.context, read_file_content=lambda _digest: None)

    def get_file(store: Store) -> LazyFile:
        edition = store.minutes.find_latest(UNSIGNED_MEETING_ID)
        return files.minutes_file(Context(upgraded.clock.now(), store, app), edition, Language.RU)

    file = await upgraded.app.database.read(get_file)
    with pytest.raises(RenderError):
        file.render()


@without_stored_files
async def test_start_is_refused_before_any_migration(tmp_path: Path, statement: str) -> None:
    settings, _facts = install_release(RELEASES_DIR / "1.0.0", tmp_path)
    if settings.uses_postgres:
        psycopg = pytest.importorskip("psycopg")
        connection = psycopg.connect(settings.database_url.get_secret_value(), autocommit=True)
        connection.execute(f"SET search_path = {POSTGRES_SCHEMA}")
        select_version = "SELECT version FROM schema_version"
    else:
        connection = sqlite3.connect(settings.database_path, isolation_level=None)
        select_version = "PRAGMA user_version"

    with closing(connection):
        connection.execute(statement)
        version = connection.execute(select_version).fetchall()
        with pytest.raises(FatalError, match=REFUSAL):
            await open_configured_database(settings)
        assert connection.execute(select_version).fetchall() == version


@without_stored_files
def test_restore_is_refused(tmp_path: Path, statement: str) -> None:
    unpack(RELEASES_DIR / "1.0.0" / "sqlite.tar.xz", tmp_path / "old")
    backup = tmp_path / "old" / "veche.db"
    with closing(sqlite3.connect(backup, isolation_level=None)) as connection:
        connection.execute(statement)

    with pytest.raises(FatalError, match=REFUSAL):
        restore_backup(cluster_settings(tmp_path), backup, force=True)


async def test_decisions_are_cited_by_minutes_and_agenda_item(upgraded: World) -> None:
    def list_citations(store: Store) -> list[tuple[str, str]]:
        pairs = []
        for decision in store.decisions.list_all():
            edition = store.minutes.find_latest(decision.meeting_id)
            if edition:
                day = store.minutes.load_content(edition).day
                item = store.agenda.get(decision.agenda_item_id)
                expected = f"протокол № {edition.number} от {day:%d.%m.%Y}, вопрос {item.number}"
                cited = upgraded.app.context.in_default_language(decision_source(decision))
                pairs.append((cited, expected))
        return pairs

    pairs = await upgraded.app.database.read(list_citations)

    assert len(pairs) > 10
    assert [cited for cited, expected in pairs if not cited.endswith(expected)] == []


async def test_signer_is_shown_typed_resolutions_and_they_stay_out_of_the_register(
    upgraded: World,
) -> None:
    [(typed,)] = await upgraded.rows(
        f"SELECT max(decided) FROM agenda_items WHERE meeting_id = {UNSIGNED_MEETING_ID}"
    )
    count_before = len(await upgraded.rows("SELECT id FROM decisions"))

    await press(upgraded, CHAIR, callbacks.ShowMinutes(UNSIGNED_MEETING_ID))
    assert f"без голосования\n{typed}" in " ".join(texts(upgraded, CHAIR)[-3:])
    await upgraded.presses(CHAIR, ru("minutes-sign"))

    assert len(await upgraded.rows("SELECT id FROM decisions")) > count_before
    assert await upgraded.rows("SELECT id FROM decisions WHERE ballot_id IS NULL") == []
    assert await upgraded.rows("SELECT id FROM decisions WHERE clause LIKE '%.%'") == []
