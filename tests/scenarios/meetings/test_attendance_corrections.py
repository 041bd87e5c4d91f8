"""Correcting attendance in draft minutes, which never changes ballot results."""

from __future__ import annotations

import pytest

from bot.ballots.callbacks import DisputeEntry, PutToVoteWithoutQuorum
from bot.meetings.callbacks import DownloadExtract, DownloadReport, DownloadSignInSheet, ReportKind
from bot.ui.callbacks import Callback, CallbackCodec
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.meeting_ballots import (
    VOTERS,
    adopt_motion_at_meeting,
    close_voting,
    draft_motion,
    invite_three_voters,
    open_check_in,
    put_to_vote,
    vote_on_motion,
)
from tests.support.steps.meetings import (
    MANUFACTURER,
    REPRESENTATIVES,
    approve_minutes,
    close_meeting,
    docx_text,
    open_meeting_controls,
    open_minutes,
)
from tests.support.steps.secret_ballots import press
from tests.support.steps.spreadsheets import latest_document
from tests.support.world import World

ORGANISER, HEAD = users.ORGANISER, REPRESENTATIVES[MANUFACTURER]
LAST_JOURNAL_ENTRY_SQL = "SELECT entry FROM journal ORDER BY id DESC LIMIT 1"


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """A closed meeting at which one of two participants checked in and voted."""
    await adopt_motion_at_meeting(world, HEAD)
    await close_meeting(world)
    world.clock.tick(minutes=20)
    return world


async def test_correction_updates_the_draft_but_not_ballot_results(
    cluster: World,
) -> None:
    prompt = await cluster.presses(ORGANISER, "Кто был на собрании")
    assert "Зарегистрировано 1 из 2 участников" in prompt
    screen_text = await cluster.presses(ORGANISER, "Отметить: ООО «Приобская биокерамика»")
    assert "Зарегистрировано 2 из 2 участников" in screen_text
    assert "attendance corrected" in str(await cluster.rows("SELECT entry FROM journal"))
    draft = await cluster.presses(ORGANISER, "Проект протокола")
    assert "ООО «Приобская биокерамика» — " in draft
    assert "внесено после собрания" in draft
    assert "Голосовали: «за» — 1, «против» — 0" in draft
    assert "Решение принято" in draft

    await cluster.presses(ORGANISER, "Кто был на собрании", "Снять отметку: ООО «Приобская")
    assert "внесено после собрания" not in await cluster.presses(ORGANISER, "Проект протокола")


async def test_correction_that_loses_quorum_needs_confirmation(cluster: World) -> None:
    prompt = await cluster.presses(
        ORGANISER, "Кто был на собрании", "Снять отметку: ООО «Обь-Имплант»"
    )
    assert "кворума не станет, и решения собрания можно будет оспорить" in prompt
    assert "Эта организация голосовала:\n«Соглашение об участии» — За" in prompt
    assert "Голос был решающим: без него итог другой — кворума нет." in prompt
    assert "ООО «Обь-Имплант» — Борис Заречный" in await open_minutes(cluster)

    restarted = await cluster.restart()
    await restarted.presses(ORGANISER, "Кто был на собрании", "Снять отметку: ООО «Обь-Имплант»")
    screen_text = await restarted.presses(ORGANISER, "Да, исправить")
    assert "Кворума нет" in screen_text
    draft = await restarted.presses(ORGANISER, "Проект протокола")
    assert "«за» — 1" in draft, "the vote counts as it was cast"
    assert "учтены организации, зарегистрированные в тот момент: 1." in draft
    assert "не значатся среди присутствовавших: ООО «Обь-Имплант»" in draft
    await restarted.presses(ORGANISER, "Кто был на собрании")
    assert "Кворум есть" in await restarted.presses(ORGANISER, "Отметить: ООО «Обь-Имплант»")
    restored = await open_minutes(restarted)
    assert "ООО «Обь-Имплант» — Борис Заречный, Генеральный директор; очно" in restored
    assert "внесено после собрания" not in restored, "an undone correction is not in the minutes"
    assert "не значатся" not in restored
    await restarted.app.close()


async def test_correction_is_refused_after_approval_and_for_members(cluster: World) -> None:
    await cluster.presses(ORGANISER, "Кто был на собрании")
    await open_minutes(cluster, users.SECOND_ORGANISER)
    await approve_minutes(cluster, person=users.SECOND_ORGANISER)
    await cluster.presses(ORGANISER, "Отметить: ООО «Приобская биокерамика»")
    assert "уже утверждён" in cluster.alert(ORGANISER) + cluster.screen(ORGANISER)
    last_message_id = cluster.messages(HEAD)[-1]["message_id"]
    for data in ("ul:1:0", "uu:1:0:1", "uua:1:0:1", "uta:1:1", "utg:1"):
        cluster.telegram.press(HEAD, last_message_id, data)
        await cluster.settle()
        assert "устарела" in cluster.alert(HEAD), data
    rows = await cluster.rows("SELECT COUNT(*) FROM attendance WHERE withdrawn_at IS NULL")
    assert rows == [(1,)]


async def test_organisation_without_a_representative_is_added_with_a_typed_name(
    cluster: World,
) -> None:
    cluster.clock.tick(days=2)
    await cluster.execute("UPDATE listings SET ended_at = 1 WHERE organisation_id = 2")
    await cluster.presses(ORGANISER, "Кто был на собрании", "Отметить: ООО «Приобская биокерамика»")
    await cluster.says(ORGANISER, "Орлова Вера", "№ 7 от 16.03.2026 до 16.03.2026")
    expected = "Орлова Вера; очно; доверенность № 7 от 16 марта 2026 г.; внесено после собрания"
    assert expected in await open_minutes(cluster)


@pytest.mark.parametrize("is_counted", [True, False])
async def test_undone_check_in_means_absent_unless_a_ballot_counted_it(
    world: World, is_counted: bool
) -> None:
    undo = "Снять отметку: ООО «Приобская"
    await invite_three_voters(world)
    await draft_motion(world)
    await open_check_in(world, *VOTERS)
    await put_to_vote(world)
    await vote_on_motion(world, HEAD, "За")
    if is_counted:
        await vote_on_motion(world, VOTERS[1], "За")
        await close_voting(world)
        await press_on_roll(world, undo)
    else:
        await press_on_roll(world, undo)
        await close_voting(world)
    draft = await close_meeting(world)
    turnout = f"Зарегистрировано {1 + is_counted} из 3"
    assert turnout in draft
    assert ("присутствие не до конца собрания" in draft) is is_counted
    lost = "Кворум утрачен в ходе собрания"
    assert (lost in draft) is is_counted
    for callback in (DownloadExtract(1, 2), DownloadReport(1, ReportKind.MINUTES)):
        text = await download_text(world, callback)
        assert turnout in text
        assert ("Кворум имеется" in text) is is_counted
        assert (lost in text) is is_counted
        assert text.count("СЛУШАЛИ") == 1, "items untouched after the quorum was lost"
    sheet = await download_text(world, DownloadSignInSheet(1))
    assert ("Приобская биокерамика" in sheet) is is_counted


async def press_on_roll(world: World, label: str) -> None:
    world.clock.tick(minutes=5)
    await open_meeting_controls(world)
    await world.presses(ORGANISER, "Регистрация", label)
    world.clock.tick(minutes=5)


async def test_those_who_were_never_present_together_make_no_quorum(world: World) -> None:
    await invite_three_voters(world)
    await draft_motion(world)
    await open_check_in(world, HEAD)
    await press(world, ORGANISER, PutToVoteWithoutQuorum(1, 1))
    await close_voting(world)
    await press_on_roll(world, "Снять отметку: ООО «Обь-Имплант»")
    await press_on_roll(world, "Отметить: ООО «Приобская")
    assert "Кворума нет" in await close_meeting(world)
    text = await download_text(world, DownloadReport(1, ReportKind.MINUTES))
    assert "одновременно: 1 из 3 (33 %). Кворума нет." in text.replace("\xa0", " ")
    assert "присутствие не до конца собрания" in text


@pytest.mark.parametrize("is_disputed", [True, False])
async def test_false_check_in_that_a_ballot_counted_can_be_removed(
    world: World, is_disputed: bool
) -> None:
    check_in, undo = "Отметить: ООО «Приобская", "Снять отметку: ООО «Приобская"
    await invite_three_voters(world)
    await draft_motion(world)
    await open_check_in(world, HEAD)
    await press_on_roll(world, check_in)
    await put_to_vote(world)
    await vote_on_motion(world, HEAD, "За")
    await close_voting(world)
    if is_disputed:
        await press(world, VOTERS[1], DisputeEntry(1))
    await press_on_roll(world, undo)
    await close_meeting(world)
    if not is_disputed:
        world.clock.tick(minutes=5)
        await world.presses(ORGANISER, "Кто был на собрании", check_in, undo, "Да, исправить")
    draft = await open_minutes(world)
    assert "Зарегистрировано 1 из 3" in draft
    assert "не значатся среди присутствовавших: ООО «Приобская" in draft


async def test_extract_explains_a_correction_that_contradicts_a_ballot(cluster: World) -> None:
    await cluster.presses(
        ORGANISER, "Кто был на собрании", "Снять отметку: ООО «Обь-Имплант»", "Да, исправить"
    )
    extract = await download_text(cluster, DownloadExtract(1, 2))
    assert "не значатся среди присутствовавших: ООО «Обь-Имплант»" in extract


async def download_text(world: World, callback: Callback) -> str:
    data = CallbackCodec([type(callback)]).encode(callback)
    await world.says(ORGANISER, "/menu")
    world.telegram.press(ORGANISER, world.messages(ORGANISER)[-1]["message_id"], data)
    await world.settle()
    return docx_text(latest_document(world))
