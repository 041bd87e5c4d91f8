"""The website's start page, help and footer, for each kind of user."""

from __future__ import annotations

import re

import pytest

from bot.channels.web.command_names import name_command
from bot.sandbox.demo.cluster import start_and_consent
from tests.support.labels import en, ru
from tests.support.plugins import ALL_FEATURES
from tests.support.snapshots import cached_step
from tests.support.statements import count_statements
from tests.support.steps import absentee, meetings
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER, STRANGER
from tests.support.web_client import WebClient, telegram_user_browser
from tests.support.world import World

MEMBER = VOTER_BASE + 2


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3, 7)
    await meetings.call_meeting(world)
    await absentee.send_vote(world)
    return world


async def open_start_page(world: World, account: int) -> WebClient:
    browser = await telegram_user_browser(world, account)
    await browser.opens("/")
    return browser


async def test_staff_see_what_is_missing_and_can_begin_things(cluster: World) -> None:
    page = await open_start_page(cluster, ORGANISER)
    assert "Доброе утро, Ольга Общее собрание — через" in page.text
    assert "Для кворума нужны ещё 2 организации." in page.text
    assert "0 из 3 проголосовали" in page.text
    assert ru("overview-vote-closes") in page.text
    await page.presses(ru("meeting-new"))
    assert page.url.startswith("/forms/")


@pytest.mark.essential
async def test_a_member_answers_the_invitation_with_one_press(cluster: World) -> None:
    page = await open_start_page(cluster, MEMBER)
    assert ru("meeting-new") not in page.text
    assert absentee.QUESTION in page.text
    await page.presses(ru("rsvp-coming"))
    assert "1 из 3 обещала быть" in await page.opens("/")
    assert ru("rsvp-not_coming") not in page.text


async def test_promises_are_not_called_a_quorum(cluster: World) -> None:
    for account in (MEMBER, VOTER_BASE + 3):
        page = await open_start_page(cluster, account)
        await page.presses(ru("rsvp-coming"))
    text = await page.opens("/")
    assert ru("overview-quorum-expected") in text
    assert ru("overview-quorum-reached") not in text


async def test_the_tasks_are_listed_once_for_the_page_and_its_menu(cluster: World) -> None:
    assert f"{ru('page-home')} 2 " in (await open_start_page(cluster, MEMBER)).text
    page = await telegram_user_browser(cluster, ORGANISER)
    with count_statements() as counts:
        await page.opens("/")
    assert counts["find_oldest_open_inbox_item"] == 1


async def test_a_newcomer_sees_only_the_way_to_apply(cluster: World) -> None:
    await start_and_consent(cluster, STRANGER)
    page = await open_start_page(cluster, STRANGER)
    assert ru("home-newcomer") in page.text
    assert meetings.TITLE not in page.text
    assert absentee.QUESTION not in page.text
    await page.presses(ru("menu-apply"))
    assert page.url.startswith("/forms/")


async def test_an_empty_cluster_shows_the_first_steps_once(world: World) -> None:
    await start_and_consent(world, ORGANISER)
    page = await open_start_page(world, ORGANISER)
    assert ru("checklist") in page.text
    assert ru("task-next-step") not in page.text
    assert page.button(ru("organisation-new"))


async def test_the_footer_switches_the_language_and_stays_on_the_page(cluster: World) -> None:
    page = await telegram_user_browser(cluster, MEMBER)
    await page.opens("/help")
    assert en("help-title") in await page.presses(ru("language-en"))
    assert page.url == "/help"
    assert en("menu-meetings") in await cluster.says(MEMBER, "/menu") + str(cluster.labels(MEMBER))


async def test_the_website_shows_no_chat_commands(cluster: World) -> None:
    page = await telegram_user_browser(cluster, ORGANISER)
    for path in ("/help", "/privacy"):
        assert not re.findall(r" /[a-z]{3,}", await page.opens(path))
    commands = {
        f"/{route.trigger}" for route in ALL_FEATURES.routes if isinstance(route.trigger, str)
    }
    assert [command for command in commands if not name_command(command, ru)] == []
    assert name_command("/unknown", ru) is None
