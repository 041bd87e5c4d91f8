"""In Chromium with scripts on, every form is sent and every confirmation is agreed to.

The forms and confirmations come from the registry, and are opened by the buttons of real pages.
To try one, name it: `-k "test_form[listing]"`.
"""

from __future__ import annotations

from collections.abc import AsyncIterator
from dataclasses import dataclass

import pytest
import pytest_asyncio
from playwright.async_api import BrowserContext

from bot.framework.forms.question_types import always_ask
from tests.support.crawl.assembly import SIGNED
from tests.support.crawl.browser import BrowserUser
from tests.support.crawl.chat import route_name
from tests.support.crawl.cluster import Cluster
from tests.support.crawl.openings import Opening, OpeningFinder, Openings, declares_confirmation
from tests.support.crawl.tab import Tab
from tests.support.crawl.web import serve_from_copy
from tests.support.http_server import serve_asgi
from tests.support.plugins import ALL_FEATURES
from tests.support.run_cache import build_once
from tests.support.sandbox_page import USES_BROWSER_LOOP
from tests.support.web_client import WebSite

pytestmark = [USES_BROWSER_LOOP, pytest.mark.nightly]

FORMS = {route.form.name: route.form for route in ALL_FEATURES.forms}
CHAT_ONLY_FORMS = {"ballot_comment", "cell_value"}
"""A page has a field of its own for a comment, and takes a cell's value however late it comes."""
_ONLY_OF_NEW_BALLOTS = {
    "ballot_elects",  # a saved election of people is a choice, so an edit elects organisations
    *("offered_legal_forms", "own_legal_forms"),  # once saved, they are ordinary options
}
UNASKED_QUESTIONS = {
    "absentee_vote_edit": {
        *_ONLY_OF_NEW_BALLOTS,
        "absentee_split",  # an edit rewords one ballot, and never makes several of it
        "first_legal_force",
    },
    "meeting_edit": {"first_legal_force"},  # it is asked when a meeting or a ballot is called
    "ballot_edit": {*_ONLY_OF_NEW_BALLOTS, "first_legal_force"},
    # An answer is never printed more openly than its request first promised.
    "figure_request_edit": {"figure_in_total"},
    # They follow a name that is typed over another, which happens only in `listing_edit`.
    "listing": {"listing_renamed", "listing_old_address"},
}
"""By form: questions that it cannot ask. It shares them with another form, which does.

A question that only needs other data belongs in `QUESTION_STATES`, or in `TYPED_CAUSES`.
"""
FORMS_THAT_WARN = {"attendance", "attendee"}
"""They have no review, so a meeting with signed minutes makes them ask."""


@dataclass(frozen=True)
class Site:
    cluster: Cluster
    url: str
    openings: Openings


@pytest_asyncio.fixture(loop_scope="session", scope="module")
async def site(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[Site]:
    async with Cluster.build(tmp_path_factory.mktemp("forms"), is_imported=False) as cluster:
        with serve_from_copy(cluster):
            with cluster.rolled_back():
                openings = await build_once("openings", OpeningFinder(cluster).find)
            async with serve_asgi(WebSite(cluster, "http://127.0.0.1").asgi_app) as url:
                yield Site(cluster, url, openings)


@pytest_asyncio.fixture(loop_scope="session")
async def user(site: Site, context: BrowserContext) -> AsyncIterator[BrowserUser]:
    """Somebody at a browser. An error of a page's script fails the test."""
    errors: list[str] = []
    page = await context.new_page()
    await page.set_viewport_size({"width": 1200, "height": 100})  # little to paint
    page.on("pageerror", lambda error: errors.append(error.message))
    yield BrowserUser(site.cluster, Tab(page, site.url))
    assert errors == []


def is_about_signed_meeting(site: Site, opening: Opening) -> bool:
    callback = site.cluster.app.context.renderer.codec.decode(opening.presses[-1])
    return getattr(callback, "meeting_id", None) == SIGNED


@pytest.mark.parametrize("name", sorted(FORMS.keys() - CHAT_ONLY_FORMS))
async def test_form(site: Site, user: BrowserUser, name: str) -> None:
    openings = site.openings.forms.get(name)
    assert openings, "no page has a button that opens it"
    conditional_keys = {each.key for each in FORMS[name].questions if each.when is not always_ask}
    wanted_keys = conditional_keys - UNASKED_QUESTIONS.get(name, set())
    for opening in openings:
        await user.send_every_way(opening, name)
        if user.sent_keys and wanted_keys <= user.sent_keys:
            break
    assert user.sent_keys
    assert conditional_keys - user.sent_keys == UNASKED_QUESTIONS.get(name, set())

    for opening in openings:
        if is_about_signed_meeting(site, opening):
            await user.send_once(opening, name)
            break
    assert user.warning_count or name not in FORMS_THAT_WARN


async def test_every_confirmation(site: Site, user: BrowserUser) -> None:
    problems = []
    for name, openings in site.openings.confirmations.items():
        by_effect = {opening.changed_tables: opening for opening in openings}
        for opening in by_effect.values():
            try:
                await user.confirm(opening)
            except AssertionError as error:
                problems.append(f"{name}, {opening}: {error}")
    assert not problems, "\n".join(problems)
    declared = {route_name(route) for route in ALL_FEATURES.routes if declares_confirmation(route)}
    assert declared - site.openings.confirmations.keys() == set(), "no page leads to these"
