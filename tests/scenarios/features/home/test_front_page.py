"""What the website shows to a visitor who is not signed in."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import httpx
import pytest

from bot.channels.web import public_pages
from bot.features.home.front_page import APPLY_START_CODE
from storage.database import DatabaseUnavailableError
from tests.support import users
from tests.support.labels import en, ru
from tests.support.statements import count_statements
from tests.support.steps.accounts import open_world_with_mail
from tests.support.steps.voters import add_voters
from tests.support.web_client import WebSite, telegram_user_browser
from tests.support.world import World

EMAIL = "nina@example.org"


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[World]:
    async with open_world_with_mail(tmp_path) as world:
        await add_voters(world, 2, 3, 7)
        yield world


async def test_staff_choose_the_text_and_switch_the_figures_on(cluster: World) -> None:
    visitor = WebSite(cluster).new_client()
    assert ru("front-default-text") in await visitor.opens("/")
    assert ru("front-size") not in visitor.text

    staff = await telegram_user_browser(cluster, users.ORGANISER)
    await staff.opens("/settings/cluster")
    await staff.presses(ru("record-edit"))
    await staff.fills(cluster_front_text="Мы <b>вместе</b>.\n\nС 2020 года.", cluster_figures="yes")
    assert "Мы <b>вместе</b>." in await staff.presses(ru("cluster-front-open"))

    page = await visitor.opens("/")
    assert "В кластере 3 организации" in page
    assert "О кластере С 2020 года." in page
    assert ru("front-decided") not in page, "there is no decision"
    names = await cluster.rows("SELECT name FROM people UNION SELECT short_name FROM organisations")
    assert not [name for (name,) in names if name and name in page]

    with count_statements() as counts:
        await visitor.opens("/")
    assert not counts


async def test_apply_leads_through_the_code_and_consent_to_the_form(cluster: World) -> None:
    visitor = WebSite(cluster).new_client()
    await visitor.opens("/")
    assert ru("page-apply-title") in await visitor.presses(ru("menu-apply"))
    await visitor.submits(visitor.forms[0], email=EMAIL)
    await visitor.enters_code(EMAIL)
    await visitor.presses(ru("consent-agree"))
    assert visitor.url == "/forms/application"


async def test_without_email_the_application_is_made_in_the_bot(world: World) -> None:
    await add_voters(world, 2)
    visitor = WebSite(world).new_client()
    await visitor.opens("/")
    assert visitor.button(ru("front-apply-in-bot")).action.endswith(f"?start={APPLY_START_CODE}")
    await world.starts(users.STRANGER, APPLY_START_CODE)
    await world.presses(users.STRANGER, ru("consent-agree"))
    assert await world.rows("SELECT form FROM drafts") == [("application",)]


async def test_a_visitor_keeps_the_chosen_language_up_to_the_consent(cluster: World) -> None:
    visitor = WebSite(cluster).new_client()
    await visitor.opens("/login?next=/meetings")
    assert en("page-send-code") in await visitor.presses(ru("language-en"))
    assert visitor.url == "/login?next=/meetings"
    assert en("help-title") in await visitor.presses(en("menu-help"))
    await visitor.logs_in(EMAIL)
    assert visitor.button(en("consent-agree"))


@pytest.mark.parametrize(
    ("error", "status", "title"),
    [(RuntimeError(), 500, "page-failed"), (DatabaseUnavailableError(), 503, "page-down")],
)
async def test_a_failure_is_a_page_with_an_alert(
    world: World, monkeypatch: pytest.MonkeyPatch, error: Exception, status: int, title: str
) -> None:
    def fail(*_arguments: object) -> None:
        raise error

    monkeypatch.setattr(public_pages, "front_screen", fail)
    site = WebSite(world)
    site.transport = httpx.ASGITransport(site.asgi_app, raise_app_exceptions=False)
    visitor = site.new_client()
    assert ru(title) in await visitor.opens("/", status=status)
    assert 'role="alert"' in visitor.html
    assert ru("page-missing") in await visitor.opens("/static/none.css", status=404)
