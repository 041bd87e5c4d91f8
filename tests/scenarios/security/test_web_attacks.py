"""What strangers may try with letters, links and pages, and what comes of it: nothing."""

from __future__ import annotations

import re
import time
from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.ballots.callbacks import CastVote
from bot.ui.callbacks import CallbackCodec
from tests.support.steps.ballots import call
from tests.support.steps.concurrent_votes import ANNA, WHO, come_by_mail, open_both_doors
from tests.support.web_client import Browser, Office
from tests.support.world import World

VERA = "vera@ministry.example"
LINK = re.compile(r"https://\S+")
FOR = CallbackCodec([CastVote]).encode(CastVote(1, 1, 0, "for"))


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    opened = await open_both_doors(tmp_path)
    yield opened
    await opened.app.close()


@pytest.fixture
async def anna(world: World) -> Browser:
    return await come_by_mail(world)


@pytest.fixture
async def ballot(world: World, anna: Browser) -> str:
    """The letter that calls Анна to vote."""
    await anna.presses("Вход и сообщения", "Сообщения — на почту")
    await call(world)
    return anna.office.mail.letters[WHO.email][-1].text


async def facts(world: World) -> list[object]:
    """Return everything that a visit could have changed."""
    tables = ("votes", "journal", "sessions", "spent_links", "identities", "consents", "drafts")
    return [await world.rows(f"SELECT * FROM {table}") for table in tables]


async def test_whoever_gets_a_forwarded_letter_cannot_vote(
    world: World, anna: Browser, ballot: str
) -> None:
    stranger = anna.office.browser()
    for link in LINK.findall(ballot):
        assert "Получить письмо" in await stranger.opens(link)
    await stranger.client.post("/press", data={"data": FOR, "page": "1.1"})
    vera = await anna.office.browser().logs_in(VERA)
    await vera.presses("Согласен(на)")
    form = vera.button("Подать заявку")
    form.fields["data"] = FOR
    await vera.sends(form)
    assert await world.rows("SELECT * FROM votes") == []


async def test_a_program_that_opens_every_link_changes_nothing(
    world: World, anna: Browser, ballot: str
) -> None:
    office, asks = anna.office, anna.office.browser()
    await asks.opens("/login")
    await asks.sends(asks.forms[0], email=VERA)
    [login] = LINK.findall(office.mail.letters[VERA][-1].text)
    before = await facts(world)
    for visitor in (office.browser(), anna):
        for link in [*LINK.findall(ballot), login]:
            await visitor.client.head(link)
            await visitor.opens(link)
    assert await facts(world) == before
    await asks.opens(login)
    assert "Согласен(на)" in await asks.presses("Войти")


async def test_a_link_logs_in_one_browser_once(world: World) -> None:
    office = Office(world)
    asks, reads = office.browser(), office.browser()
    await asks.opens("/")
    await asks.sends(asks.forms[0], email=VERA)
    [login] = LINK.findall(office.mail.letters[VERA][-1].text)
    await reads.opens(login)
    assert f"Вы входите как {VERA}" in reads.words
    await reads.presses("Войти")
    assert "Получить письмо" in await asks.opens("/")
    await asks.opens(login)
    assert "Ссылка уже использована" in await asks.presses("Войти")


async def test_an_old_link_logs_nobody_in(world: World, monkeypatch: pytest.MonkeyPatch) -> None:
    office = Office(world)
    vera, now = office.browser(), time.time()
    await vera.opens("/")
    await vera.sends(vera.forms[0], email=VERA)
    [login] = LINK.findall(office.mail.letters[VERA][-1].text)
    monkeypatch.setattr("itsdangerous.timed.time.time", lambda: now + 21 * 60)
    assert "Ссылка уже использована или устарела" in await vera.opens(login)


async def test_a_press_counts_only_from_a_page_of_its_own_browser(
    world: World, anna: Browser, ballot: str
) -> None:
    assert "Согласовать проект" in ballot
    vera = await anna.office.browser().logs_in(VERA)
    await anna.opens("/c/help")
    form = anna.button("Спросить организаторов")
    mine, form.fields["data"] = form.fields["page"], FOR
    for token in ("1.forged", vera.forms[0].fields["page"]):
        form.fields["page"] = token
        assert "Страница устарела" in await anna.sends(form)
    form.fields["page"] = mine
    for foreign in ({"sec-fetch-site": "cross-site"}, {"sec-fetch-site": "same-site"}):
        anna.client.headers.update(foreign)
        assert "Страница устарела" in await anna.sends(form)
    assert await world.rows("SELECT * FROM votes") == []


async def test_nobody_learns_who_is_a_member(
    world: World, anna: Browser, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Neither answer needs a look at the database, so both take the same time as well."""
    seen = []
    world.clock.tick(minutes=2)
    with monkeypatch.context() as blind:
        for name in ("read", "transaction"):
            blind.delattr(f"storage.database.Database.{name}")
        for email in (WHO.email, VERA):
            asks = anna.office.browser()
            await asks.opens("/login")
            said = await asks.sends(asks.forms[0], email=email)
            seen.append(said.replace(email, "…"))
    assert seen[0] == seen[1]
    assert "Письмо отправлено" in seen[0]


async def test_a_cookie_is_for_these_pages_alone(world: World) -> None:
    vera = Office(world).browser()
    await vera.opens("/")
    await vera.sends(vera.forms[0], email=VERA)
    await vera.opens(LINK.findall(vera.office.mail.letters[VERA][-1].text)[0])
    form = vera.button("Войти")
    answer = await vera.client.post(form.action, data=form.fields, follow_redirects=False)
    kept = answer.headers["set-cookie"]
    assert kept.startswith("__Host-")
    assert {"HttpOnly", "Secure", "SameSite=lax", "Path=/"} <= set(kept.split("; "))


@pytest.mark.parametrize("way", ["everywhere", "forgotten", "here"])
async def test_a_browser_that_was_logged_out_opens_nothing(
    world: World, anna: Browser, way: str
) -> None:
    stolen = anna.office.browser()
    stolen.client.cookies.update(anna.client.cookies)
    assert WHO.short_name in await stolen.opens("/c/organisation")
    if way == "everywhere":
        await world.says(ANNA, "/menu")
        await world.presses(ANNA, "Вход и сообщения", "Выйти на всех устройствах")
    elif way == "forgotten":
        await world.says(ANNA, "/forget")
        await world.presses(ANNA, "Да, стереть")
    else:
        await anna.presses("Выйти")
    assert "Получить письмо" in await stolen.opens("/c/organisation")


async def test_a_stranger_who_left_is_out(world: World) -> None:
    vera = await Office(world).browser().logs_in(VERA)
    stolen = vera.office.browser()
    stolen.client.cookies.update(vera.client.cookies)
    await vera.presses("Выйти")
    assert "Получить письмо" in await stolen.opens("/")
