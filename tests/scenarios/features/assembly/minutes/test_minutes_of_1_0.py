"""The editions that version 1.0.0 issued keep the words that they had, and are cited by item."""

from __future__ import annotations

import json
import re
from collections.abc import AsyncIterator
from dataclasses import replace
from datetime import timedelta
from hashlib import sha256
from pathlib import Path

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.decisions.wording import decision_source
from bot.features.assembly.minutes import files
from bot.framework.i18n import Language
from bot.framework.request import Context
from bot.framework.screen import LazyFile
from storage.store import Store
from tests.support.labels import ru
from tests.support.paths import FIXTURES
from tests.support.releases.activity import CHAIR
from tests.support.releases.saved import RELEASES_DIR, install_release, start_cluster
from tests.support.steps.callbacks import press
from tests.support.steps.records import texts
from tests.support.word_text import text_lines
from tests.support.world import World

TEXT_HASHES = json.loads((FIXTURES / "minutes_of_1_0.json").read_text(encoding="utf-8"))
"""The SHA-256 of each file's text, by "meeting edition language". Version 1.0.0 printed them."""
UNSIGNED_MEETING_ID = 27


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
    await upgraded.app.minutes_writer.store_pending()

    hashes = {}
    rows = await upgraded.rows("SELECT meeting_id, edition, language, file FROM minutes_files")
    for meeting_id, edition, language, reference in rows:
        stored = await upgraded.app.file_store.read(reference)
        hashes[f"{meeting_id} {edition} {language}"] = hash_text(stored.content)
    assert hashes == TEXT_HASHES


async def test_signature_and_dissent_that_come_before_the_storing_are_not_printed(
    upgraded: World,
) -> None:
    now = upgraded.clock.now()

    def sign_and_dissent(store: Store) -> LazyFile:
        edition = store.minutes.find_latest(UNSIGNED_MEETING_ID)
        signer_id = edition.asked_id
        store.minutes.save_signature(replace(edition, signed_at=now, signed_by=signer_id))
        [dissent, *_others] = store.minutes.load_content(edition).dissents
        store.dissents.save(replace(dissent, text="Позднее мнение", at=now))
        signed = store.minutes.find_latest(UNSIGNED_MEETING_ID)
        return files.minutes_file(Context(now, store, upgraded.app.context), signed, Language.RU)

    file = await upgraded.app.database.transaction(sign_and_dissent)
    assert hash_text(file.render()) == TEXT_HASHES[f"{UNSIGNED_MEETING_ID} 1 ru"]


async def test_extract_quotes_the_resolutions_as_the_minutes_worded_them(upgraded: World) -> None:
    def list_files(store: Store) -> list[LazyFile]:
        context = Context(upgraded.clock.now(), store, upgraded.app.context)
        edition = store.minutes.find_latest(UNSIGNED_MEETING_ID)
        found = [files.minutes_file(context, edition, Language.RU)]
        for item in store.agenda.list_for(UNSIGNED_MEETING_ID):
            found.append(files.extract_file(context, edition, item.id, Language.RU))
        return found

    def list_resolutions(file: LazyFile) -> list[str]:
        lines = text_lines(file.render())
        return [line.partition(":")[2] for line in lines if line.startswith("РЕШИЛИ")]

    minutes, *extracts = await upgraded.app.database.read(list_files)
    quoted = [words for extract in extracts for words in list_resolutions(extract)]
    assert quoted
    assert quoted == list_resolutions(minutes)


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
