"""The box, the button and the help about them come and go with the plug-in."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.labels import ru
from tests.support.steps.voters import add_voters
from tests.support.users import add_accounts
from tests.support.web_client import telegram_user_browser
from tests.support.world import World, make_settings

MEMBER = 502


@pytest.mark.parametrize("plugins", [(), ("search",)])
async def test_it_is_offered_only_while_loaded(tmp_path: Path, plugins: tuple[str, ...]) -> None:
    is_loaded = bool(plugins)
    world = await World.open(make_settings(tmp_path, plugins=plugins))
    add_accounts(world.telegram)
    try:
        await add_voters(world, 2)
        await world.says(MEMBER, "имплант")
        assert (ru("inbox-search") in world.labels(MEMBER)) is is_loaded
        assert (ru("search-help") in await world.says(MEMBER, "/help")) is is_loaded
        assert "/documents" not in world.unfolded(MEMBER)
        assert await world.says(MEMBER, "/documents") == await world.says(MEMBER, "/menu")

        browser = await telegram_user_browser(world, MEMBER)
        assert (ru("help-search") in await browser.opens("/help")) is is_loaded
        assert ('role="search"' in browser.html) is is_loaded
        if is_loaded:
            assert "Участники (1)" in await browser.searches("имплант")
    finally:
        await world.close()
