"""An essential test can press only what is on the screen; see tests/support/strictness.py."""

from __future__ import annotations

import pytest

from bot.features.roadmap.callbacks import ApplyTemplate, ShowRoadmap
from tests.support.labels import ru
from tests.support.steps.announcements import compose_announcement
from tests.support.steps.callbacks import press, press_forged, send_callback
from tests.support.steps.people import register_organisers
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import EDIT, MORE, World


@pytest.fixture
async def menu(world: World) -> World:
    await register_organisers(world)
    await world.says(ORGANISER, "/menu")
    return world


@pytest.mark.essential
async def test_a_button_under_more_is_pressed_only_after_more(menu: World) -> None:
    with pytest.raises(LookupError, match='under "More"') as failure:
        await menu.presses(ORGANISER, ru("menu-preferences"))
    assert str(menu.labels(ORGANISER)) in str(failure.value)

    await menu.presses(ORGANISER, MORE, ru("menu-preferences"))
    assert ru("menu-account") in menu.labels(ORGANISER)


@pytest.mark.essential
async def test_a_field_under_edit_is_opened_only_after_edit(menu: World) -> None:
    await compose_announcement(menu)
    with pytest.raises(LookupError, match='under "Edit"'):
        await menu.presses(ORGANISER, ru("label-announcement_subject"))
    await menu.presses(ORGANISER, EDIT, ru("label-announcement_subject"))


@pytest.mark.essential
async def test_an_earlier_message_must_be_named(menu: World) -> None:
    await menu.says(ORGANISER, "/meetings")
    with pytest.raises(LookupError, match="under the earlier"):
        await menu.presses(ORGANISER, ru("menu-roadmap"))
    await menu.presses_under(ORGANISER, menu.settings.cluster_name, ru("menu-roadmap"))


@pytest.mark.essential
async def test_a_callback_that_acts_is_sent_only_if_shown_or_forged_on_purpose(menu: World) -> None:
    with pytest.raises(LookupError, match="sees no button that sends ApplyTemplate"):
        await press(menu, ORGANISER, ApplyTemplate())
    with pytest.raises(LookupError, match="sees no button that sends ApplyTemplate"):
        await menu.all_trigger({ORGANISER: ApplyTemplate()})

    await press(menu, ORGANISER, ShowRoadmap())  # it only shows something
    question = await send_callback(menu, ORGANISER, ApplyTemplate())
    await menu.says(ORGANISER, "/cancel")
    assert await press_forged(menu, ORGANISER, ApplyTemplate()) == question


@pytest.mark.essential
async def test_a_link_in_a_closed_menu_is_followed_only_after_opening_it(menu: World) -> None:
    page = await telegram_user_browser(menu, ORGANISER)
    await page.opens("/meetings")
    with pytest.raises(LookupError, match="is folded under"):
        await page.presses(ru("menu-preferences"))
    page.unfolds(ru("page-account", name="Ольга Секретарёва"))
    assert ru("cluster-settings") in await page.presses(ru("menu-preferences"))
