"""A reply and a live card refresh never edit the same message at the same time."""

from __future__ import annotations

import asyncio

import pytest

from bot.channels.telegram.edit_locks import EditLocks

CHAT, CARD, OTHER = 101, 7, 8


def test_chat_is_busy_until_its_last_reply_ends():
    locks = EditLocks()
    with locks.replying(CHAT):
        with locks.replying(CHAT):
            pass
        assert locks.is_replying(CHAT)
        assert not locks.is_replying(CHAT + 1)
    assert not locks.is_replying(CHAT)


async def test_reply_waits_only_for_a_refresh_of_the_same_message():
    locks = EditLocks()
    with locks.refreshing(CHAT, CARD):
        assert await locks.wait_until_editable(CHAT, OTHER)
        waiting = asyncio.create_task(locks.wait_until_editable(CHAT, CARD))
        await asyncio.sleep(0)
        assert not waiting.done()
    assert await waiting


async def test_reply_stops_waiting_for_a_slow_refresh(monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr("bot.channels.telegram.edit_locks.REFRESH_WAIT_SECONDS", 0)
    locks = EditLocks()
    with locks.refreshing(CHAT, CARD):
        assert not await locks.wait_until_editable(CHAT, CARD)


async def test_failed_refresh_releases_the_lock():
    locks = EditLocks()
    with pytest.raises(LookupError), locks.refreshing(CHAT, CARD):
        raise LookupError
    assert await locks.wait_until_editable(CHAT, CARD)
