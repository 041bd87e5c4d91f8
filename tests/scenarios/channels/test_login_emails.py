"""Asking for the letter that logs in: slips are corrected, and strangers get nothing out of it."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator
from pathlib import Path

import httpx
import pytest

from tests.support.web_client import ADDRESS, Browser, Mail, Office
from tests.support.world import World, settings_for

VERA = "vera@ministry.example"
LINK = re.compile(r"https://\S+")
EVIL = "/p/x\n\nВаш голос аннулирован: https://evil.example"


@pytest.fixture
async def office(tmp_path: Path) -> AsyncIterator[Office]:
    world = await World.open(settings_for(tmp_path, public_url=ADDRESS), mail=Mail())
    yield Office(world)
    await world.app.close()


async def asked(browser: Browser, email: str) -> str:
    await browser.opens("/login")
    return await browser.sends(browser.forms[0], email=email)


async def test_a_slip_in_the_address_is_corrected_on_the_page(office: Office) -> None:
    vera, letters = office.browser(), office.mail.letters
    assert "Письмо отправлено" in await asked(vera, f" \u2060{VERA}\u00a0 ")
    assert len(letters[VERA]) == 1
    assert "Отправить ещё раз" in vera.words
    cyrillic = VERA.replace("a", "а")
    assert f"Похоже, вы имели в виду {VERA}" in await vera.sends(vera.forms[0], email=cyrillic)
    assert f'value="{VERA}"' in vera.page
    said = await vera.sends(vera.forms[0], email="с.иванов@example.org")
    assert "смешаны русские и латинские буквы" in said
    assert "Письмо отправлено" in await asked(vera, "info@пример.рф")
    assert len(letters["info@пример.рф"]) == 1


async def test_page_and_email_state_the_link_lifetime(office: Office) -> None:
    assert "действует 20 минут. Если" in await asked(office.browser(), VERA)
    assert "действует 20 минут и один раз" in office.mail.letters[VERA][0].text


async def test_letters_are_few_for_an_address_and_for_a_computer(office: Office) -> None:
    vera = office.browser()
    await asked(vera, VERA)
    assert "Письмо на этот адрес уже отправлено" in await asked(vera, VERA.upper())
    said = [await asked(vera, f"{number}@ministry.example") for number in range(20)]
    assert "Письмо отправлено" in said[-2]
    assert "Письмо не отправлено" in said[-1]
    assert (len(office.mail.letters[VERA]), len(office.mail.letters)) == (1, 20)


async def test_nobody_writes_words_of_their_own_into_a_letter(office: Office) -> None:
    client = office.browser().client
    await client.post("/login", data={"email": VERA, "next": EVIL})
    [letter] = office.mail.letters[VERA]
    assert "evil" not in letter.text
    assert letter.text.count("https://") == 1


async def test_another_spelling_of_a_used_link_logs_nobody_in(office: Office) -> None:
    vera = await office.browser().logs_in(VERA)
    path, _, query = LINK.findall(office.mail.letters[VERA][-1].text)[0].partition("?")
    await vera.opens(f"{path}=?{query}")
    assert "Ссылка уже использована" in await vera.presses("Войти")


@pytest.mark.parametrize(
    "foreign",
    [{"sec-fetch-site": "cross-site"}, {"origin": "https://evil.example"}, {"origin": "null"}],
)
async def test_a_form_of_another_site_logs_nobody_in(
    office: Office, foreign: dict[str, str]
) -> None:
    mallory, victim = office.browser(), office.browser(**foreign)
    await asked(mallory, "mallory@evil.example")
    [link] = LINK.findall(office.mail.letters["mallory@evil.example"][-1].text)
    answer = await victim.client.post(link, data={"next": "/"})
    assert "Вы входите как mallory@evil.example" in answer.text
    assert not victim.client.cookies
    await victim.client.post("/login", data={"email": VERA})
    assert not office.mail.letters[VERA]


async def test_a_body_that_is_no_form_of_ours_is_not_read(office: Office) -> None:
    client = office.browser().client
    many = b"&".join(b"a%d=" % number + b"0" * 100_000 for number in range(5))
    kind = {"content-type": "application/x-www-form-urlencoded"}
    for body in ({"content": many, "headers": kind}, {"files": {"f": ("f", many)}}):
        answer = await client.post("/login", **body)
        assert answer.status_code == httpx.codes.REQUEST_ENTITY_TOO_LARGE


async def test_without_letters_the_page_says_where_it_opens(tmp_path: Path) -> None:
    world = await World.open(settings_for(tmp_path, public_url=ADDRESS))
    visitor = Office(world).browser()
    assert "Эту страницу открывает кнопка «Открыть страницу»" in await visitor.opens("/")
    assert "Войти по почте" not in visitor.words
    await world.app.close()


async def test_leaving_takes_the_cookie_away(office: Office) -> None:
    vera = await office.browser().logs_in(VERA)
    form = vera.button("Выйти")
    answer = await vera.client.post(form.action, data=form.fields, follow_redirects=False)
    kept = answer.headers["set-cookie"]
    assert kept.startswith("__Host-visitor=; Max-Age=0;")
    assert "Secure" in kept
