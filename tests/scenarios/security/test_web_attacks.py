"""Attacks on emailed links, web sign-in and sessions."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.features.assembly.callbacks import CastVote
from tests.support.labels import ru
from tests.support.steps.absentee import QUESTION, send_vote
from tests.support.steps.accounts import emailed_code
from tests.support.steps.concurrent_votes import (
    ANNA,
    PARTICIPANT,
    log_in_by_email,
    open_two_channel_world,
)
from tests.support.web_client import WebClient, WebSite
from tests.support.world import World

VERA_EMAIL = "vera@ministry.example"
LINK_PATTERN = re.compile(r"https://\S+")
VOTE_FOR = CastVote(1, 1, 0, "for")


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    world = await open_two_channel_world(tmp_path)
    yield world
    await world.app.close()


@pytest.fixture
async def anna(world: World) -> WebClient:
    return await log_in_by_email(world)


@pytest.fixture
async def ballot_email(world: World, anna: WebClient) -> str:
    """The text of the email that invites Anna to vote."""
    await world.settle()
    world.telegram.block(ANNA)
    await send_vote(world)
    return anna.site.mail.emails[PARTICIPANT.email][-1].text


async def snapshot(world: World) -> list[object]:
    """Return the rows of the tables that a web request could change."""
    tables = ("votes", "journal", "sessions", "sign_in_codes", "identities", "consents", "drafts")
    return [await world.rows(f"SELECT * FROM {table}") for table in tables]


async def test_forwarded_email_does_not_allow_voting(
    world: World, anna: WebClient, ballot_email: str
) -> None:
    stranger = anna.site.new_client()
    for link in LINK_PATTERN.findall(ballot_email):
        await stranger.opens(link)
        assert "Получить код" in await stranger.opens("/ballots/1")
    vote = await world.button_data(ANNA, VOTE_FOR)
    await stranger.client.post("/press", data={"data": vote, "page": "1.1"})
    vera = await anna.site.new_client().logs_in(VERA_EMAIL)
    await vera.presses(ru("consent-agree"))
    form = vera.button(ru("menu-apply"))
    form.fields["data"] = vote
    await vera.submits(form)
    assert await world.rows("SELECT * FROM votes") == []


async def test_link_scanner_changes_nothing(
    world: World, anna: WebClient, ballot_email: str
) -> None:
    site, requester = anna.site, anna.site.new_client()
    await requester.opens("/login")
    await requester.submits(requester.forms[0], email=VERA_EMAIL)
    before = await snapshot(world)
    for visitor in (site.new_client(), anna):
        for link in LINK_PATTERN.findall(ballot_email):
            await visitor.client.head(link)
            await visitor.opens(link)
    assert await snapshot(world) == before
    assert "Даю согласие" in await requester.enters_code(VERA_EMAIL)


async def test_csrf_attempts_are_rejected(world: World, anna: WebClient, ballot_email: str) -> None:
    assert QUESTION in ballot_email
    vera = await anna.site.new_client().logs_in(VERA_EMAIL)
    await anna.opens("/c/help")
    form = anna.button(ru("inbox-write"))
    own_token, form.fields["data"] = form.fields["page"], await world.button_data(ANNA, VOTE_FOR)
    for token in ("1.forged", vera.forms[0].fields["page"]):
        form.fields["page"] = token
        assert "Страница устарела" in await anna.submits(form)
    form.fields["page"] = own_token
    for headers in ({"sec-fetch-site": "cross-site"}, {"sec-fetch-site": "same-site"}):
        anna.client.headers.update(headers)
        assert "Страница устарела" in await anna.submits(form)
    assert await world.rows("SELECT * FROM votes") == []


async def test_session_cookie_has_security_attributes(world: World) -> None:
    vera = WebSite(world).new_client()
    await vera.opens("/login")
    await vera.submits(vera.forms[0], email=VERA_EMAIL)
    code = emailed_code(world, VERA_EMAIL)
    response = await vera.client.post("/login/code", data={"code": code}, follow_redirects=False)
    cookie = response.headers.get_list("set-cookie")[0]
    assert cookie.startswith("__Host-")
    assert {"HttpOnly", "Secure", "SameSite=lax", "Path=/"} <= set(cookie.split("; "))


@pytest.mark.parametrize("method", ["everywhere", "forgotten", "here"])
async def test_ended_session_invalidates_a_stolen_cookie(
    world: World, anna: WebClient, method: str
) -> None:
    await world.settle()
    stolen = anna.site.new_client()
    stolen.client.cookies.update(anna.client.cookies)
    assert PARTICIPANT.short_name in await stolen.opens("/participants")
    if method == "everywhere":
        await world.says(ANNA, "/menu")
        await world.presses(
            ANNA, ru("menu-preferences"), ru("menu-account"), ru("account-sign-out")
        )
    elif method == "forgotten":
        await world.says(ANNA, "/forget")
        await world.presses(ANNA, ru("erase-yes"))
    else:
        await anna.presses(ru("page-logout"))
    assert "Получить код" in await stolen.opens("/participants")


async def test_sign_out_before_consent_invalidates_the_cookie(world: World) -> None:
    vera = await WebSite(world).new_client().logs_in(VERA_EMAIL)
    stolen = vera.site.new_client()
    stolen.client.cookies.update(vera.client.cookies)
    await vera.presses(ru("page-logout"))
    assert "Получить код" in await stolen.opens("/")
