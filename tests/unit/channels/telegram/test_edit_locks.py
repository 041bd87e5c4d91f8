"""Answers and renewals of one message are kept apart."""

from __future__ import annotations

import asyncio

import pytest

from bot.channels.telegram.edit_locks import EditLocks
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

CHAT, CARD, OTHER = 101, 7, 8


def test_a_chat_is_being_answered_until_the_last_of_its_answers_has_ended():
    turns = EditLocks()
    with turns.replying(CHAT):
        with turns.replying(CHAT):
            pass
        assert turns.is_replying(CHAT)
        assert not turns.is_replying(CHAT + 1)
    assert not turns.is_replying(CHAT)


async def test_an_answer_waits_for_a_renewal_of_its_own_message_alone():
    turns = EditLocks(wait_seconds=HANG_TIMEOUT_SECONDS)
    with turns.refreshing(CHAT, CARD):
        assert await turns.wait_until_editable(CHAT, OTHER)
        waiting = asyncio.create_task(turns.wait_until_editable(CHAT, CARD))
        await asyncio.sleep(0)
        assert not waiting.done()
    assert await waiting


async def test_an_answer_goes_elsewhere_when_a_renewal_takes_too_long():
    turns = EditLocks(wait_seconds=0)
    with turns.refreshing(CHAT, CARD):
        assert not await turns.wait_until_editable(CHAT, CARD)


async def test_a_renewal_that_failed_is_over_too():
    turns = EditLocks()
    with pytest.raises(LookupError), turns.refreshing(CHAT, CARD):
        raise LookupError
    assert await turns.wait_until_editable(CHAT, CARD)
