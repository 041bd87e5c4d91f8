"""A data folder and a backup of 0.6.0 keep working. tests/fixtures/README.md lists their data."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from storage.migrate import list_migrations
from tests.support.legacy_data import restore_backup, unpack_data_folder, upgraded_world
from tests.support.steps.live_cards import advance_time
from tests.support.steps.meetings import message_texts, open_minutes
from tests.support.steps.spreadsheets import latest_document
from tests.support.users import ORGANISER, SECOND_ORGANISER
from tests.support.world import World

pytestmark = pytest.mark.sqlite_only

MEMBER, PROFILE_EDITOR, NEW_APPLICANT = 201, 2003, 305
MEETING_AUTHOR, ANNOUNCEMENT_AUTHOR, IMPORTER = 105, 106, 107
QUEUED_TEXT = "Открыт приём заявок на выставку."


@pytest.fixture(params=["folder", "backup"])
async def upgraded(request: pytest.FixtureRequest, tmp_path: Path) -> AsyncIterator[World]:
    is_backup = request.param == "backup"
    settings = await restore_backup(tmp_path) if is_backup else unpack_data_folder(tmp_path)
    async with upgraded_world(settings) as world:
        await world.settle()
        await advance_time(world, seconds=10)
        if is_backup:
            await world.presses(ORGANISER, "Отправить")  # release the messages on hold
        yield world
        assert await world.rows("SELECT fault FROM inbox WHERE fault <> ''") == []


def count_received(world: World, person: int, fragment: str) -> int:
    return sum(fragment in text for text in message_texts(world, person))


async def test_the_database_is_current_and_the_journal_verifies(upgraded: World):
    assert await upgraded.rows("PRAGMA user_version") == [(list_migrations()[-1][0],)]
    assert await upgraded.rows("PRAGMA foreign_key_check") == []
    verdict = await upgraded.app.database.read(lambda store: store.journal.verify())
    assert verdict.valid_entries > 0
    assert verdict.first_broken is None


async def test_queued_messages_go_out_once_with_their_files(upgraded: World):
    assert count_received(upgraded, MEMBER, QUEUED_TEXT) == 1
    assert latest_document(upgraded, MEMBER) == b"%PDF-1.7 leaflet"
    emails = upgraded.app.mailer.emails["member@example.org"]
    [email] = [email for email in emails if QUEUED_TEXT in email.text]
    assert [file.content for file in email.attachments] == [b"%PDF-1.7 leaflet"]


async def test_a_live_card_is_still_refreshed(upgraded: World):
    await advance_time(upgraded, seconds=30)
    [card] = [
        text for text in message_texts(upgraded, ORGANISER) if "Объявление № 4 отправлено" in text
    ]
    assert "Доставлено: 6 из" in card


async def test_pending_jobs_run(upgraded: World):
    await advance_time(upgraded, hours=6)
    assert count_received(upgraded, MEMBER, "Принято: Провести выставку") == 1
    assert count_received(upgraded, MEMBER, "О взносах") == 1
    assert count_received(upgraded, MEMBER, "Завтра семинар по экспорту.") == 1

    await advance_time(upgraded, days=14)
    assert count_received(upgraded, MEMBER, "«Место собрания» завершено") == 1
    assert await upgraded.rows("SELECT kind FROM due_work WHERE tries > 0") == []


async def test_drafts_continue(upgraded: World):
    assert "Шаг 7\n" in await upgraded.says(NEW_APPLICANT, "Медицинские информационные системы")
    assert "Предложения: Керамика" in await upgraded.says(PROFILE_EDITOR, "Керамика")

    await upgraded.presses(MEETING_AUTHOR, "Онлайн")
    await upgraded.says(MEETING_AUTHOR, "https://meet.example.org/5", "Разное", "16.04.2026 18:00")
    await upgraded.presses(MEETING_AUTHOR, "Созвать собрание")
    assert "20 апреля 2026 г.: Пятое собрание" in upgraded.screen(MEMBER)

    assert "Материалы семинара" in await upgraded.presses(ANNOUNCEMENT_AUTHOR, "Готово")
    assert latest_document(upgraded, ANNOUNCEMENT_AUTHOR) == b"%PDF-1.7 2"


async def test_old_buttons_work(upgraded: World):
    assert "Голос принят" in await upgraded.presses(MEMBER, "Кольцово", "Подтвердить голос")

    await upgraded.presses(MEMBER, "Ознакомлен", "Буду онлайн")
    assert await upgraded.rows("SELECT announcement_id FROM acknowledgements") == [(1,)]
    assert await upgraded.rows("SELECT meeting_id, answer FROM meeting_replies") == [(4, "online")]

    await upgraded.presses(SECOND_ORGANISER, "Принять наблюдателем")
    assert ("ООО «СтериУпак»",) in await upgraded.rows("SELECT short_name FROM organisations")


async def test_uploaded_spreadsheets_can_be_imported(upgraded: World):
    await upgraded.presses(IMPORTER, "Загрузить новые (2)")
    assert upgraded.alert(IMPORTER), "an old preview is shown again, by the current rules"
    await upgraded.presses(IMPORTER, "Загрузить новые (2)")
    assert count_received(upgraded, IMPORTER, "Новых участников: 2") == 1

    await upgraded.presses(SECOND_ORGANISER, "Загрузить остальные (2)", "Загрузить новые")
    assert ("Петров Иван",) in await upgraded.rows("SELECT name FROM people")


async def test_minutes_are_readable_and_a_draft_can_be_approved(upgraded: World):
    approved = await open_minutes(upgraded, MEMBER)
    assert "«за» — 3, «против» — 1, «воздержались» — 0" in approved

    await upgraded.says(ORGANISER, "/meetings")
    await upgraded.presses(ORGANISER, "Второе собрание", "Протокол")
    await upgraded.presses(ORGANISER, "Утвердить протокол", "Да, утвердить")
    text = await upgraded.presses(ORGANISER, "Протокол")
    assert text.startswith("ПРОТОКОЛ № 2")
    assert "«за» — 3, «против» — 0, «воздержались» — 1" in text
