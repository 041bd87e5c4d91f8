"""A member who comes by Telegram and by a page, and votes by both doors at the same time."""

from __future__ import annotations

import asyncio
from itertools import count, cycle, islice
from typing import TYPE_CHECKING

from bot.ballots.callbacks import CastVote
from bot.ui.callbacks import CallbackCodec
from tests.support import users
from tests.support.steps.people import accepted, seat_organisers
from tests.support.web_client import ADDRESS, Browser, Mail, Office
from tests.support.world import World, settings_for

if TYPE_CHECKING:
    from pathlib import Path

ANNA, WHO = users.APPLICANT, users.participant(2)
AT_ONCE = 20
_CODEC = CallbackCodec([CastVote])
_STANDING = "SELECT id, choice FROM votes WHERE superseded_at IS NULL"


async def open_both_doors(folder: Path) -> World:
    """Open a cluster in which Анна may come by e-mail too; nobody there presses too much."""
    patient = count(0, 60).__next__
    settings = settings_for(folder, public_url=ADDRESS)
    world = await World.open(settings, mail=Mail(), flood_clock=patient)
    for account, (first, last, language) in users.NAMES.items():
        world.telegram.add_person(first, last_name=last, language_code=language, person_id=account)
    await seat_organisers(world)
    await accepted(world, WHO, person=ANNA)
    await world.says(ANNA, "/menu")
    await world.presses(ANNA, "Вход и сообщения", "Входить и по почте")
    return world


async def come_by_mail(world: World) -> Browser:
    """Let Анна log in by a letter, and agree to this door."""
    browser = await Office(world).browser().logs_in(WHO.email)
    await browser.presses("Согласен(на)")
    return browser


async def race(world: World, browser: Browser, *, presses: int) -> None:
    """Confirm votes by both doors, many at a time.

    Each of a round replaces the vote that all of them have seen, so one at most may count.
    """
    for _ in range(presses // AT_ONCE):
        [(seen, before)] = await world.rows(_STANDING) or [(0, "")]
        wanted = [choice for choice in ("for", "against", "abstain") if choice != before]
        pressed = [_CODEC.encode(CastVote(1, 1, int(str(seen)), choice)) for choice in wanted]
        newest = world.messages(ANNA)[-1]["message_id"]
        for data in islice(cycle(pressed), AT_ONCE // 2):
            world.telegram.press(ANNA, newest, data)
        await asyncio.gather(
            world.settle(),
            *(_press(browser, data) for data in islice(cycle(pressed), AT_ONCE // 2)),
        )


async def _press(browser: Browser, data: str) -> None:
    """Press on a page of its own, as in another tab."""
    tab = Browser(browser.office, {})
    tab.client.cookies = browser.client.cookies
    await tab.opens("/c/help")
    form = tab.button("Меню")
    await tab.client.post(form.action, data={**form.fields, "data": data}, follow_redirects=False)
