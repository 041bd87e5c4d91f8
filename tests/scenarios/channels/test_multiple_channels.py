"""People who use Telegram, email and the web page with one account."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.features.assembly.operations.integrity import find_mismatches
from tests.support import users
from tests.support.labels import ru
from tests.support.steps.absentee import send_vote
from tests.support.steps.announcements import send_announcement
from tests.support.steps.concurrent_votes import (
    ANNA,
    PARTICIPANT,
    PRESSES_PER_ROUND,
    log_in_by_email,
    open_two_channel_world,
    vote_concurrently,
)
from tests.support.steps.people import as_organiser
from tests.support.web_client import WebClient
from tests.support.world import World

ORGANISER = users.ORGANISER


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    world = await open_two_channel_world(tmp_path)
    yield world
    await world.app.close()


@pytest.fixture
async def anna(world: World) -> WebClient:
    """Anna's browser, signed in by email."""
    return await log_in_by_email(world)


async def test_blocked_bot_falls_back_to_email(world: World, anna: WebClient) -> None:
    emails = anna.site.mail.emails[PARTICIPANT.email]
    world.telegram.block(ANNA)
    await send_announcement(world)
    assert "Собрание переносится на пятницу" in emails[-1].text
    world.clock.tick(seconds=10)
    await world.settle()
    assert "Доставлено 1 из 1" in world.screen(ORGANISER)
    assert f"ID {ANNA} (сообщения не доходят)" in await anna.opens("/account")


async def test_concurrent_votes_from_two_channels_leave_one_current_vote(
    world: World, anna: WebClient
) -> None:
    await send_vote(world)
    await vote_concurrently(world, anna, presses=3 * PRESSES_PER_ROUND)
    [(code, source)] = await world.rows("SELECT tracking_code, source FROM votes")
    assert source == "own"
    assert code in await anna.opens("/ballots/1")
    assert not await as_organiser(world, lambda request: find_mismatches(request.store, 1))


async def test_erasure_and_sign_out_are_confirmed_on_the_page(anna: WebClient) -> None:
    await anna.opens("/c/forget")
    assert "данные стёрты" in await anna.presses(ru("erase-yes"))
    assert "нужно ваше согласие" in await anna.opens("/c/start")
    await anna.presses(ru("consent-agree"))
    await anna.presses(ru("menu-preferences"), ru("menu-account"))
    assert "Получить код" in await anna.presses(ru("account-sign-out"))
