"""A vote or a signature from an email waits for a sign-in, and every page on the way says so."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.support.labels import ru
from tests.support.samples import minutes as samples
from tests.support.steps import absentee, meetings
from tests.support.steps.emails import (
    ANNA_EMAIL,
    EmailWorld,
    email_links,
    link_email,
    open_email_world,
)
from tests.support.steps.minutes import issue_minutes
from tests.support.steps.people import list_by_email
from tests.support.web_client import WebClient, WebSite

FOR = ru("ballot-choice-for")
NOT_CAST = ru("page-vote-not-cast")


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[EmailWorld]:
    async with open_email_world(tmp_path) as world:
        yield world


@pytest.fixture
async def cluster(world: EmailWorld) -> EmailWorld:
    await meetings.set_up_members(world)
    await list_by_email(world, "Орлова Вера", ANNA_EMAIL, organisation="Лад")
    return world


async def follow_link(world: EmailWorld, label: str) -> WebClient:
    browser = WebSite(world).new_client()
    await browser.opens(email_links(world.mail.emails_to(ANNA_EMAIL)[-1])[label])
    return browser


def top_of(browser: WebClient) -> str:
    """Return the first notice of the page, which stands right under its title."""
    return re.findall(r'(?s)class="callout notice.*?</div>', browser.html)[0]


async def test_every_page_says_that_the_vote_is_not_cast_until_it_is(cluster: EmailWorld) -> None:
    await absentee.send_vote(cluster)
    browser = await follow_link(cluster, ru("ballot-go-vote"))
    path = "/p/" + browser.button(FOR).fields["data"]
    assert NOT_CAST in await browser.opens("/".join(browser.url.split("/")[:3]) + path)
    assert NOT_CAST in await browser.presses(FOR)
    assert NOT_CAST in await browser.types_code("00000000")
    assert NOT_CAST in await browser.enters_code(ANNA_EMAIL)
    assert await cluster.rows("SELECT 1 FROM votes") == []

    assert NOT_CAST not in await browser.presses(ru("consent-agree"))
    assert ru("ballot-vote-recorded") in top_of(browser)
    assert await cluster.rows("SELECT choice FROM votes") == [("for",)]
    assert NOT_CAST not in await browser.opens(path)


async def test_a_secret_vote_is_still_not_cast_after_the_code(cluster: EmailWorld) -> None:
    secret = {ru("label-ballot_procedure"): ru("ballot-procedure-secret")}
    await absentee.send_vote(cluster, fields=secret)
    browser = await follow_link(cluster, ru("ballot-go-vote"))
    assert NOT_CAST in await browser.presses(ru("ballot-go-vote"))
    await browser.enters_code(ANNA_EMAIL)
    await browser.presses(ru("consent-agree"))
    assert ru("page-vote-to-confirm") in top_of(browser)

    assert NOT_CAST not in await browser.presses(FOR, ru("ballot-confirm"))
    assert await cluster.rows("SELECT 1 FROM secret_votes") != []


async def test_a_code_that_cannot_be_sent_leaves_the_vote_plainly_uncast(
    cluster: EmailWorld,
) -> None:
    await absentee.send_vote(cluster)
    browser = await follow_link(cluster, ru("ballot-go-vote"))
    other_device = browser.site.new_client()
    await other_device.asks_for_code(ANNA_EMAIL)
    shown = await browser.presses(FOR)
    assert ru("page-email-later") in shown
    assert NOT_CAST in shown


async def test_an_ordinary_sign_in_has_nothing_unfinished(cluster: EmailWorld) -> None:
    browser = WebSite(cluster).new_client()
    assert ru("page-code-to-go-on") not in await browser.asks_for_code(ANNA_EMAIL)


async def test_a_signature_waits_for_the_code_too(world: EmailWorld) -> None:
    await samples.add_members(world)
    await link_email(world, samples.CHAIR, ANNA_EMAIL)
    await issue_minutes(world, await samples.hold_meeting(world))
    world.clock.tick(minutes=5)
    await world.settle()
    browser = await follow_link(world, ru("minutes-sign"))
    assert ru("page-not-signed") in await browser.presses(ru("minutes-sign"))

    assert ru("page-not-signed") not in await browser.enters_code(ANNA_EMAIL)
    assert ru("minutes-state-signed") in browser.text
