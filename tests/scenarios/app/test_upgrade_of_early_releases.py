"""Data of 1.0 to 1.3 open directly, and what their migrations drop is saved first."""

from __future__ import annotations

import asyncio
import shutil
from datetime import timedelta
from pathlib import Path

import pytest

from bot.app.admin.checks import find_damage, list_advice
from bot.app.admin.restore import rehearse_restore, restore_backup
from bot.app.admin.retired_texts import list_retired_texts
from bot.app.admin.startup import open_configured_database
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.features.minutes import files
from bot.framework.i18n import Language
from bot.framework.records.callbacks import ShowHistory
from bot.framework.request import Context
from bot.framework.screen import LazyFile
from storage.store import Store
from tests.support.labels import ru
from tests.support.releases.activity import SECRETARY
from tests.support.releases.saved import (
    RELEASES_DIR,
    cluster_settings,
    connect,
    deliver_queue,
    every_early_release,
    install_release,
    needs_saved_plugins,
    start_cluster,
)
from tests.support.steps.callbacks import press
from tests.support.steps.files import docx_text
from tests.support.web_client import telegram_user_browser

pytestmark = needs_saved_plugins

ANNUAL_REPORT = "Главное событие года — решение участников создать кластер."
"""From the demo's report in 1.1.0 to 1.3.0."""


async def upgrade(settings: Settings) -> None:
    database = await open_configured_database(settings)
    await database.close()


def read_saved_text(settings: Settings) -> str:
    [path] = list_retired_texts(settings)
    return path.read_text(encoding="utf-8")


@pytest.mark.essential
@every_early_release
async def test_cluster_opens_undamaged_and_the_operator_is_told_of_the_file(
    release: Path, tmp_path: Path
):
    settings, facts = install_release(release, tmp_path)

    async with start_cluster(settings, facts.saved_at) as world:
        browser = await telegram_user_browser(world, SECRETARY)
        assert "Обь-Имплант" in await browser.opens("/participants")
        assert "Утвердить смету" in await browser.opens("/decisions")
        damage = await asyncio.to_thread(find_damage, settings, world.app.context, facts.saved_at)

    assert damage == []
    [path] = list_retired_texts(settings)
    assert any(str(path) in note for note in list_advice(settings))
    assert (ANNUAL_REPORT in read_saved_text(settings)) == (release.name != "1.0.0")


@pytest.mark.parametrize("version", ["1.1.0", "1.3.0"])
async def test_annual_reports_are_saved_without_contacts_or_drafts(version: str, tmp_path: Path):
    settings, _facts = install_release(RELEASES_DIR / version, tmp_path)
    plans = "Вложить 1 500 000 руб. до 01.06.2025. Пишите anna@example.org, +7 913 123-45-67"
    with connect(settings) as old:
        old.execute(f"INSERT INTO annual_report_texts VALUES (2024, 'R&D <растёт>', '{plans}')")
        drafts = old.execute("SELECT answers FROM drafts").fetchall()
    assert "начатый до обновления" in str(drafts)

    await upgrade(settings)

    text = read_saved_text(settings)
    assert f"{ru('retired-report-results', year='2024')}\n\nR&D <растёт>\n" in text
    assert "Вложить 1 500 000 руб. до 01.06.2025. Пишите […], […]\n" in text
    assert ANNUAL_REPORT in text
    assert "начатый до обновления" not in text


@pytest.mark.parametrize("hides_names", [0, 1])
async def test_dropped_poll_answer_is_saved_unless_names_were_hidden(
    hides_names: int, tmp_path: Path
):
    settings, _facts = install_release(RELEASES_DIR / "1.3.0", tmp_path)
    with connect(settings) as old:
        [(poll_id,)] = old.execute("SELECT id FROM polls WHERE question = 'Где обедать?'")
        old.execute(f"UPDATE polls SET hides_names = {hides_names} WHERE id = {poll_id}")
        old.execute(f"UPDATE poll_answers SET marks = '2' WHERE poll_id = {poll_id}")
        old.execute("UPDATE organisations SET status = 'former' WHERE id = 2")
        old.execute(
            "INSERT INTO activity (at, act, is_by_organiser, organisation_id, value)"
            " VALUES (1, 'status_changed', 1, 2, 'former')"
        )

    await upgrade(settings)

    lines = [line for line in read_saved_text(settings).splitlines() if "Где обедать?" in line]
    expected = [] if hides_names else ["Где обедать? — ООО «Обь-Имплант»: Университет"]
    assert lines == expected


async def test_confidential_values_leave_the_cards_and_stay_in_their_history(tmp_path: Path):
    settings, facts = install_release(RELEASES_DIR / "1.0.0", tmp_path)
    with connect(settings) as old:  # as after an import, neither value is in the history
        old.execute("UPDATE organisations SET cluster_share = '87' WHERE id = 2")
        old.execute("UPDATE links SET contract = 'No. 77-SECRET' WHERE id = 1")
        [(link_subject,)] = old.execute("SELECT subject FROM links WHERE id = 1")

    async with start_cluster(settings, facts.saved_at) as world:
        await deliver_queue(world)
        assert "87" in await press(world, SECRETARY, ShowHistory(2, "organisation"))
        assert "77-SECRET" in await press(world, SECRETARY, ShowHistory(1, "link"))
        assert await world.rows("SELECT id FROM organisations WHERE cluster_share <> ''") == []
        assert await world.rows("SELECT id FROM links WHERE contract <> ''") == []

    text = read_saved_text(settings)
    assert "ООО «Обь-Имплант»" in text
    assert f"ООО «Приобская биокерамика» → ООО «Обь-Имплант»: {link_subject}\n" in text
    assert "87" not in text
    assert "77-SECRET" not in text


async def test_account_notice_that_waited_during_the_upgrade_is_sent(tmp_path: Path):
    settings, facts = install_release(RELEASES_DIR / "1.0.0", tmp_path)
    expires_at = int((facts.saved_at + timedelta(days=1)).timestamp() * 1_000_000)
    with connect(settings) as old:  # both queues stored a message in the same way
        old.execute(
            "INSERT INTO account_messages (channel, address, body, not_before, expires_at)"
            f" SELECT 'telegram', '{SECRETARY}', body, 0, {expires_at} FROM outbox"
            " WHERE body LIKE '%main_columns%' ORDER BY id LIMIT 1"
        )

    async with start_cluster(settings, facts.saved_at) as world:
        assert await world.rows("SELECT address FROM account_messages") == [(str(SECRETARY),)]
        await deliver_queue(world)
        assert await world.rows("SELECT address FROM account_messages") == []


async def test_nothing_is_upgraded_until_the_file_can_be_written(tmp_path: Path):
    first, _facts = install_release(RELEASES_DIR / "1.1.0", tmp_path / "first")
    await upgrade(first)
    [saved] = list_retired_texts(first)
    settings, _facts = install_release(RELEASES_DIR / "1.1.0", tmp_path / "second")
    obstacle = settings.data_dir / saved.name
    obstacle.mkdir()

    with pytest.raises(FatalError, match="nothing was upgraded"):
        await upgrade(settings)
    with connect(settings) as old:
        assert old.execute("SELECT year FROM annual_report_texts").fetchall() == [(2026,)]
        assert old.execute("SELECT count(*) FROM drafts").fetchone()[0] > 0

    obstacle.rmdir()
    await upgrade(settings)
    assert ANNUAL_REPORT in read_saved_text(settings)


async def test_data_that_lose_nothing_get_no_file(tmp_path: Path):
    settings, _facts = install_release(RELEASES_DIR / "1.3.0", tmp_path)
    with connect(settings) as old:
        old.execute("UPDATE annual_report_texts SET results = '', plans = ''")

    await upgrade(settings)

    assert list_retired_texts(settings) == []


def test_restore_saves_the_file_and_its_rehearsal_does_not(tmp_path: Path):
    settings = cluster_settings(tmp_path / "data")
    backup = Path(shutil.copy(RELEASES_DIR / "1.1.0" / "backup.zip", tmp_path))

    _report, damage = rehearse_restore(settings, backup, force=True)
    assert damage == []
    assert list_retired_texts(settings) == []

    restore_backup(settings, backup, force=True)
    assert ANNUAL_REPORT in read_saved_text(settings)


async def test_minutes_without_a_file_show_their_stored_text_and_add_no_facts(tmp_path: Path):
    settings, facts = install_release(RELEASES_DIR / "1.0.0", tmp_path)
    hall_meeting_id = 27
    absentee_vote_id = 13

    async with start_cluster(settings, facts.saved_at) as world:

        def list_files(store: Store) -> list[LazyFile]:
            context = Context(world.clock.now(), store, world.app.context)
            editions = map(store.minutes.find_latest, (hall_meeting_id, absentee_vote_id))
            return [files.minutes_file(context, edition, Language.RU) for edition in editions]

        hall, absentee = [
            docx_text(file.render()) for file in await world.app.database.read(list_files)
        ]

    assert ru("minutes-doc-from-stored-text") in hall
    assert f"{ru('minutes-doc-decided')} Продлить аренду." in hall
    assert f"{ru('minutes-doc-agreed')} собираться по четвергам." in hall
    assert "Ставка аренды завышена" in hall
    assert ru("minutes-doc-recorded-afterwards") not in hall
    assert ru("minutes-doc-understanding-note") not in hall
    assert ru("minutes-doc-counted-by-system") in absentee
