"""Scenario steps in which one member votes in Telegram and on the web at the same time."""

from __future__ import annotations

import asyncio
from itertools import count, cycle, islice
from typing import TYPE_CHECKING

from bot.features.assembly.callbacks import CastVote
from tests.support import users
from tests.support.steps.accounts import request_code
from tests.support.steps.people import admit_organisation, register_organisers
from tests.support.web_client import PUBLIC_URL, FakeMailer, WebClient, WebSite
from tests.support.world import World, make_settings

if TYPE_CHECKING:
    from pathlib import Path

ANNA, PARTICIPANT = users.APPLICANT, users.participant(2)
PRESSES_PER_ROUND = 20


async def open_two_channel_world(folder: Path) -> World:
    """Open a world in which `ANNA` has enabled email sign-in and nobody is throttled."""
    fast_clock = count(0, 60).__next__
    settings = make_settings(folder, public_url=PUBLIC_URL)
    world = await World.open(settings, mail=FakeMailer(), flood_clock=fast_clock)
    users.add_accounts(world.telegram)
    await register_organisers(world)
    await admit_organisation(world, PARTICIPANT, person=ANNA)
    await world.says(ANNA, await request_code(world, ANNA, PARTICIPANT.email))
    return world


async def log_in_by_email(world: World) -> WebClient:
    """Sign `ANNA` in on the web and return her client, showing the menu."""
    return await WebSite(world).new_client().logs_in(PARTICIPANT.email, "/c/menu")


async def vote_concurrently(world: World, client: WebClient, *, presses: int) -> None:
    """Press every choice of ballot 1 in concurrent rounds, half in Telegram, half on the web."""
    payloads = [
        await world.button_data(ANNA, CastVote(1, 1, 0, choice))
        for choice in ("for", "against", "abstain")
    ]
    for _ in range(presses // PRESSES_PER_ROUND):
        message_id = world.messages(ANNA)[-1]["message_id"]
        for data in islice(cycle(payloads), PRESSES_PER_ROUND // 2):
            world.telegram.press(ANNA, message_id, data)
        await asyncio.gather(
            world.settle(),
            *(
                _press_in_new_tab(client, data)
                for data in islice(cycle(payloads), PRESSES_PER_ROUND // 2)
            ),
        )


async def _press_in_new_tab(client: WebClient, data: str) -> None:
    tab = WebClient(client.site, {})
    tab.client.cookies = client.client.cookies
    await tab.opens("/c/help")
    form = next(form for form in tab.forms if form.action == "/press")
    await tab.client.post(form.action, data={**form.fields, "data": data}, follow_redirects=False)
