"""Stored editions in format 1 keep the words that they had, and are cited by item."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from bot.app.admin.checks import find_damage
from bot.features.assembly import callbacks
from bot.features.decisions.wording import decision_source
from bot.features.minutes import files
from bot.framework.i18n import Language
from bot.framework.request import Context
from bot.framework.screen import LazyFile
from bot.lib.reports.render_process import RenderError
from storage.store import Store
from tests.support.labels import ru
from tests.support.releases.activity import CHAIR
from tests.support.releases.saved import (
    RELEASE,
    cluster_settings,
    start_cluster,
    unpack,
)
from tests.support.steps.callbacks import press
from tests.support.steps.records import texts
from tests.support.word_text import text_lines
from tests.support.world import World

pytestmark = pytest.mark.sqlite_only

UNSIGNED_MEETING_ID = 27


@pytest.fixture
async def upgraded(tmp_path: Path) -> AsyncIterator[World]:
    facts = unpack(RELEASE / "upgraded.tar.xz", tmp_path)
    settings = cluster_settings(tmp_path)
    async with start_cluster(settings, facts.saved_at + timedelta(minutes=1)) as world:
        yield world


async def test_their_files_ballots_and_journal_verify(upgraded: World) -> None:
    app = upgraded.app
    assert await asyncio.to_thread(find_damage, app.settings, app.context, app.now()) == []


async def test_whole_file_is_given_in_place_of_an_extract(upgraded: World) -> None:
    def get_extract(store: Store) -> LazyFile:
        context = Context(upgraded.clock.now(), store, upgraded.app.context)
        edition = store.minutes.find_latest(UNSIGNED_MEETING_ID)
        item = store.agenda.list_for(UNSIGNED_MEETING_ID)[0]
        return files.extract_file(context, edition, item.id, Language.RU)

    file = await upgraded.app.database.read(get_extract)
    [(reference,)] = await upgraded.rows(
        "SELECT file FROM minutes_files"
        f" WHERE meeting_id = {UNSIGNED_MEETING_ID} AND language = 'ru'"
    )
    assert file.render() == (await upgraded.app.file_store.read(reference)).content


async def test_signed_copy_has_the_stored_words_and_the_signer(upgraded: World) -> None:
    def list_valid(store: Store) -> list[files.IssuedMinutes]:
        context = Context(upgraded.clock.now(), store, upgraded.app.context)
        return files.list_valid_minutes(context, Language.RU)

    valid = await upgraded.app.database.read(list_valid)
    issued = next(each for each in valid if each.edition.signed_by and each.content.format == 1)
    stored = text_lines(issued.read_stored())
    copy = text_lines(issued.read_file())

    assert [line for line in copy if line in stored] == stored
    assert f"{ru('minutes-doc-copy-signed')}\n{issued.edition.signer_name}" in "\n".join(copy)


async def test_lost_file_is_not_printed_in_other_words(upgraded: World) -> None:
    app = replace(upgraded.app.context, read_file_content=lambda _digest: None)

    def get_file(store: Store) -> LazyFile:
        edition = store.minutes.find_latest(UNSIGNED_MEETING_ID)
        return files.minutes_file(Context(upgraded.clock.now(), store, app), edition, Language.RU)

    file = await upgraded.app.database.read(get_file)
    with pytest.raises(RenderError):
        file.render()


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
