"""The organiser's live card that shows the delivery progress of an announcement."""

from __future__ import annotations

from typing import NoReturn

import pytest

from bot.sandbox.telegram.faults import Fault
from tests.support.steps.announcements import (
    ANNA,
    ANNOUNCEMENT_TEXT,
    BORIS,
    ORGANISER,
    SECOND_ORGANISER,
    set_up_audience,
)
from tests.support.steps.live_cards import (
    advance_time,
    count_edits,
    latest_message,
    send_delayed_announcement,
)
from tests.support.world import World


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


async def test_progress_bar_updates_until_delivery_ends(cluster: World) -> None:
    initial_card = await send_delayed_announcement(cluster)
    assert "░░░░░░░░░░ 0 %" in initial_card
    assert "Доставлено: 0 из 2 чел.\nЕщё отправляется: 2" in initial_card
    card_id = latest_message(cluster)["message_id"]
    await advance_time(cluster, seconds=3)
    updated_card = cluster.screen(ORGANISER)
    assert "▓▓▓▓▓░░░░░ 50 %" in updated_card
    assert "Доставлено: 1 из 2 чел.\nЕщё отправляется: 1" in updated_card
    assert "Закончится примерно к 10:01." in updated_card
    assert "Обновить" in cluster.labels(ORGANISER)

    cluster.telegram.block(BORIS)
    await advance_time(cluster, minutes=2)
    [final_card] = [m for m in cluster.messages(ORGANISER) if m["message_id"] == card_id]
    assert "Доставлено: 1 из 2" in final_card["text"]
    assert "Вне связи, сообщения не доходят: 1" in final_card["text"]
    assert "%" not in final_card["text"]
    assert "Обновить" not in str(final_card["buttons"])
    assert await cluster.rows("SELECT * FROM live_cards WHERE is_dormant = 0") == []
    await advance_time(cluster, seconds=15)
    report = cluster.screen(ORGANISER)
    assert report.startswith("Рассылка объявления № 1 завершена\n\nДоставлено: 1 из 2")
    assert "Вне связи, сообщения не доходят: 1" in report
    assert "Кому:" not in report, "the card above names the recipients"
    assert cluster.labels(ORGANISER) == ["По организациям", "К объявлению"]
    assert "Кому: все участники кластера\n" in await cluster.presses(ORGANISER, "К объявлению")


async def test_each_organiser_has_a_live_card_in_their_language(cluster: World) -> None:
    await send_delayed_announcement(cluster)
    await cluster.says(SECOND_ORGANISER, "/language")
    await cluster.presses(SECOND_ORGANISER, "English")
    await cluster.says(SECOND_ORGANISER, "/menu")
    await cluster.presses(SECOND_ORGANISER, "Announcements", "No. 1")
    await advance_time(cluster, minutes=2)
    assert "Доставлено: 2 из 2" in str([m["text"] for m in cluster.messages(ORGANISER)])
    assert "Delivered: 2 of 2" in cluster.screen(SECOND_ORGANISER)


async def test_live_card_survives_restart(cluster: World) -> None:
    await send_delayed_announcement(cluster)
    card_id = latest_message(cluster)["message_id"]
    restarted = await cluster.restart()
    await advance_time(restarted, minutes=2)
    [final_card] = [m for m in restarted.messages(ORGANISER) if m["message_id"] == card_id]
    assert "Доставлено: 2 из 2" in final_card["text"]
    await restarted.app.close()


async def test_refresh_does_not_overwrite_another_screen(cluster: World) -> None:
    await send_delayed_announcement(cluster)
    lines = await cluster.presses(ORGANISER, "По организациям")
    await advance_time(cluster, seconds=30)
    assert cluster.screen(ORGANISER) == lines
    reopened_card = await cluster.presses(ORGANISER, "К объявлению")
    assert "50 %" in reopened_card
    await advance_time(cluster, minutes=2)
    assert "50 %" not in str([m["text"] for m in cluster.messages(ORGANISER)])


async def test_card_keeps_updating_without_buttons_after_a_command(cluster: World) -> None:
    await send_delayed_announcement(cluster)
    card_id = latest_message(cluster)["message_id"]
    menu = await cluster.says(ORGANISER, "/menu")
    await advance_time(cluster, seconds=5)
    assert cluster.screen(ORGANISER) == menu
    [old_card] = [m for m in cluster.messages(ORGANISER) if m["message_id"] == card_id]
    assert "50 %" in old_card["text"]
    assert old_card["buttons"] == []


async def test_reopened_card_replaces_the_earlier_live_card(cluster: World) -> None:
    await send_delayed_announcement(cluster)
    first = latest_message(cluster)["message_id"]
    await cluster.says(ORGANISER, "/menu")
    await cluster.presses(ORGANISER, "Объявления", "№ 1")
    await advance_time(cluster, seconds=5)
    await advance_time(cluster, minutes=2)
    texts = {m["message_id"]: m["text"] for m in cluster.messages(ORGANISER)}
    assert " 0 %" in texts.pop(first)
    assert "%" not in str(texts)


async def test_deleted_card_stops_updating_without_notice(cluster: World) -> None:
    await send_delayed_announcement(cluster)
    card = cluster.telegram.find_message(ORGANISER, latest_message(cluster)["message_id"])
    card.deleted = True
    before = len(cluster.messages(ORGANISER))
    await advance_time(cluster, seconds=5)
    assert len(cluster.messages(ORGANISER)) == before
    assert await cluster.rows("SELECT * FROM live_cards WHERE is_dormant = 0") == []
    assert ANNOUNCEMENT_TEXT in cluster.screen(ANNA)


async def test_failed_edit_is_retried(cluster: World) -> None:
    await send_delayed_announcement(cluster, seconds=600)
    cluster.telegram.faults.add(Fault("lost", method="editmessagetext", chat_id=ORGANISER))
    await advance_time(cluster, seconds=5)
    assert "50 %" in cluster.screen(ORGANISER)
    cluster.telegram.faults.add(
        Fault("429", method="editmessagetext", chat_id=ORGANISER, retry_after=20)
    )
    await cluster.presses(ORGANISER, "По организациям", "К объявлению")
    assert "50 %" in cluster.screen(ORGANISER)
    for _ in range(3):
        await advance_time(cluster, minutes=5)
    assert "Доставлено: 2 из 2" in cluster.screen(ORGANISER)


async def test_unchanged_card_is_not_edited(cluster: World) -> None:
    await send_delayed_announcement(cluster, seconds=600)
    await advance_time(cluster, seconds=90)
    before = count_edits(cluster, ORGANISER)
    for _ in range(10):
        await advance_time(cluster, seconds=1)
    assert count_edits(cluster, ORGANISER) == before


async def test_card_stops_updating_after_two_hours(cluster: World) -> None:
    await send_delayed_announcement(cluster, seconds=900)
    cluster.telegram.block(BORIS)
    cluster.clock.tick(hours=2)
    await cluster.app.live_card_updater.refresh_due_cards()
    assert " 0 %" in cluster.screen(ORGANISER)
    assert await cluster.rows("SELECT * FROM live_cards WHERE is_dormant = 0") == []


async def test_rendering_error_is_logged_once_and_stops_updates(
    cluster: World,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
    caplog: pytest.LogCaptureFixture,
) -> None:
    initial_card = await send_delayed_announcement(cluster)

    def broken(*_: object) -> NoReturn:
        raise ZeroDivisionError

    with monkeypatch.context() as patched:
        patched.setattr("bot.announcements.sending.views.progress_bar_line", broken)
        for _ in range(4):
            await advance_time(cluster, seconds=3)
    assert cluster.screen(ORGANISER) == initial_card
    assert await cluster.rows("SELECT * FROM live_cards WHERE is_dormant = 0") == []
    logged = capsys.readouterr().out + caplog.text
    assert logged.count("live card closed after an error") == 1

    await cluster.presses(ORGANISER, "Обновить")
    await advance_time(cluster, minutes=2)
    assert "Доставлено: 2 из 2" in cluster.screen(ORGANISER)
