"""Sign-in by email: address validation, rate limits and protection against forgery."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import httpx
import pytest
from pydantic import SecretStr
from structlog.testing import capture_logs

from bot.app.server.health import can_serve, list_problems
from tests.support.bot_process import free_port
from tests.support.labels import ru
from tests.support.problems import by_code
from tests.support.smtp_server import SENDER, serve_smtp
from tests.support.steps.people import list_by_email, register_organisers
from tests.support.users import add_accounts
from tests.support.web_client import PUBLIC_URL, FakeMailer, WebClient, WebSite, find_emailed_code
from tests.support.world import World, make_settings

VERA = "vera@ministry.example"
INJECTED_NEXT_PATH = "/p/x\n\nВаш голос аннулирован: https://evil.example"


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    world = await World.open(make_settings(tmp_path, public_url=PUBLIC_URL), mail=FakeMailer())
    yield world
    await world.app.close()


@pytest.fixture
def site(world: World) -> WebSite:
    return WebSite(world)


async def request_login_email(browser: WebClient, email: str) -> str:
    await browser.opens("/login")
    return await browser.submits(browser.forms[0], email=email)


async def test_mistyped_address_gets_a_suggested_correction(site: WebSite) -> None:
    vera, emails = site.new_client(), site.mail.emails
    assert "Введите здесь код" in await request_login_email(vera, f" \u2060{VERA}\u00a0 ")
    assert len(emails[VERA]) == 1
    assert "Отправить ещё раз" in vera.text
    cyrillic = VERA.replace("a", "а")
    assert f"Похоже, вы имели в виду {VERA}" in await vera.submits(vera.forms[-1], email=cyrillic)
    assert f'value="{VERA}"' in vera.html
    page_text = await vera.submits(vera.forms[0], email="с.иванов@example.org")
    assert "смешаны русские и латинские буквы" in page_text
    assert "Введите здесь код" in await request_login_email(vera, "info@пример.рф")
    assert len(emails["info@пример.рф"]) == 1


async def test_refused_address_without_a_suggestion_stays_in_its_field(site: WebSite) -> None:
    browser = site.new_client()
    await browser.asks_for_code("orlova")
    assert browser.forms[0].fields["email"] == "orlova"


async def test_page_and_email_state_the_code_lifetime(site: WebSite) -> None:
    assert "действует 20 мин. Если" in await request_login_email(site.new_client(), VERA)
    assert "действует 20 мин." in site.mail.emails[VERA][0].text


async def test_login_emails_are_rate_limited_per_address_and_client(site: WebSite) -> None:
    vera = site.new_client()
    await request_login_email(vera, VERA)
    assert "Код на этот адрес уже отправлен" in await request_login_email(vera, VERA.upper())
    page_texts = [
        await request_login_email(vera, f"{number}@ministry.example") for number in range(25)
    ]
    assert "Введите здесь код" in page_texts[-2]
    assert "очень много кодов" in page_texts[-1]
    assert (len(site.mail.emails[VERA]), len(site.mail.emails)) == (1, 25)


async def test_spellings_of_a_mailbox_share_its_limit(world: World, site: WebSite) -> None:
    for minute in range(15):
        for name in (f"victim+{minute}", f"Vic.Tim+{minute}", "v.ictim", "VICTIM"):
            await request_login_email(site.new_client(), f"{name}@ministry.example")
        world.clock.tick(minutes=1)
    assert sum(map(len, site.mail.emails.values())) == 4


@pytest.mark.parametrize("name", ["vera", "vera+{}", "other{}"])
async def test_attacker_cannot_lock_a_member_out(world: World, site: WebSite, name: str) -> None:
    await (await site.new_client().logs_in(VERA)).presses(ru("consent-agree"))
    world.clock.tick(minutes=2)
    for number in range(70):
        await request_login_email(site.new_client(), f"{name.format(number)}@ministry.example")
    site.transport = httpx.ASGITransport(site.asgi_app, client=("203.0.113.7", 1))
    assert "Подать заявку" in (await site.new_client().logs_in(VERA)).text


async def test_one_network_gets_few_codes_for_members_addresses(
    world: World, site: WebSite
) -> None:
    members = [f"member{number}@ministry.example" for number in range(3)]
    add_accounts(world.telegram)
    await register_organisers(world)
    for number, email in enumerate(members):
        await list_by_email(world, "Анна Орлова", email, organisation=f"Завод № {number}")
        await (await site.new_client().logs_in(email)).presses(ru("consent-agree"))
    site.mail.emails.clear()
    for _ in range(60):
        world.clock.tick(minutes=10)
        for email in members:
            await request_login_email(site.new_client(), email)
    # The network's burst, one more in each of ten hours, and two for each address.
    assert sum(map(len, site.mail.emails.values())) <= 25 + 10 + 2 * len(members)


async def test_member_signs_in_often_from_a_network_that_has_used_up_its_limit(
    world: World, site: WebSite
) -> None:
    await (await site.new_client().logs_in(VERA)).presses(ru("consent-agree"))
    for number in range(25):
        await request_login_email(site.new_client(), f"{number}@ministry.example")
    for _ in range(5):
        world.clock.tick(minutes=2)
        assert "Подать заявку" in (await site.new_client().logs_in(VERA)).text


async def test_next_parameter_cannot_inject_text_into_the_email(site: WebSite) -> None:
    client = site.new_client().client
    await client.post("/login", data={"email": VERA, "next": INJECTED_NEXT_PATH})
    [email] = site.mail.emails[VERA]
    assert "evil" not in email.text
    assert email.text.count("https://") == 0


@pytest.mark.parametrize(
    "headers",
    [{"sec-fetch-site": "cross-site"}, {"origin": "https://evil.example"}, {"origin": "null"}],
)
async def test_cross_site_form_cannot_sign_in_or_request_an_email(
    site: WebSite, headers: dict[str, str]
) -> None:
    browser, victim = site.new_client(), site.new_client(**headers)
    await request_login_email(browser, "mallory@evil.example")
    code = find_emailed_code(site.mail.emails["mallory@evil.example"][-1].text)
    await browser.client.post("/login/code", data={"code": code}, headers=headers)
    assert "__Host-visitor" not in browser.client.cookies
    await victim.client.post("/login", data={"email": VERA})
    assert not site.mail.emails[VERA]


async def test_oversized_login_request_is_rejected(site: WebSite) -> None:
    client = site.new_client().client
    large_body = b"&".join(b"a%d=" % number + b"0" * 100_000 for number in range(5))
    headers = {"content-type": "application/x-www-form-urlencoded"}
    for body in ({"content": large_body, "headers": headers}, {"files": {"f": ("f", large_body)}}):
        response = await client.post("/login", **body)
        assert response.status_code == httpx.codes.REQUEST_ENTITY_TOO_LARGE


async def test_login_page_points_to_telegram_when_email_is_disabled(tmp_path: Path) -> None:
    world = await World.open(make_settings(tmp_path, public_url=PUBLIC_URL))
    visitor = WebSite(world).new_client()
    assert "нажмите «Открыть сайт» в меню бота" in await visitor.opens("/login")
    assert "Получить код" not in visitor.text
    await world.app.close()


async def test_sign_out_clears_the_session_cookie(site: WebSite) -> None:
    vera = await site.new_client().logs_in(VERA)
    form = vera.button(ru("page-logout"))
    response = await vera.client.post(form.action, data=form.fields, follow_redirects=False)
    cookie = response.headers["set-cookie"]
    assert cookie.startswith("__Host-visitor=; Max-Age=0;")
    assert "Secure" in cookie


@pytest.mark.parametrize("page", ["/p/no:1", "/c/start/a-B_1", "/meetings/3/attendance?q=a&page=2"])
async def test_target_page_survives_every_failed_attempt(site: WebSite, page: str) -> None:
    await (await site.new_client().logs_in(VERA)).presses(ru("consent-agree"))
    vera = site.new_client()
    await vera.opens(page)
    for email in ("vera", "wrong@ministry.example", "wrong@ministry.example", VERA):
        await vera.submits(vera.forms[-1], email=email)
    await vera.types_code("00000000")
    code = find_emailed_code(site.mail.emails[VERA][-1].text)
    response = await vera.client.post("/login/code", data={"code": code}, follow_redirects=False)
    assert response.headers["location"] == page


async def test_target_page_is_always_local(site: WebSite) -> None:
    vera = site.new_client()
    for target in ("//evil.example", "https://evil.example", "/%5Cevil", "/p/..//evil", "/p/x%0A"):
        await vera.opens(f"/login?next={target}")
        assert vera.forms[0].fields["next"] == "/"


async def test_mail_outage_is_reported_when_email_is_the_only_channel(tmp_path: Path) -> None:
    port = free_port()
    mail = {"mail_url": SecretStr(f"smtp://127.0.0.1:{port}"), "mail_from": SENDER}
    world = await World.open(
        make_settings(tmp_path, public_url=PUBLIC_URL, bot_token=SecretStr(""), **mail)
    )
    try:
        vera = WebSite(world).new_client()
        with capture_logs() as logs:
            for _ in range(3):
                assert "Наш почтовый сервер" in await request_login_email(vera, VERA)
                world.clock.tick(minutes=10)
        assert "sign-in email failed" in str(logs)
        assert VERA not in str(logs)
        assert "does not answer" in by_code(list_problems(world.app))["email-down"]
        assert not can_serve(list_problems(world.app))
        async with serve_smtp(port) as server:
            await world.app.mailer.check_login()
            assert list_problems(world.app) == []
            assert "Введите здесь код" in await request_login_email(vera, VERA)
            server.rejected_recipients["no@ministry.example"] = "550 5.1.1 User unknown"
            assert "Проверьте адрес и" in await request_login_email(vera, "no@ministry.example")
            assert list_problems(world.app) == []
    finally:
        await world.app.close()


async def test_address_with_an_encoded_word_is_invalid(site: WebSite) -> None:
    for email in ("=?utf-8?q?a=0Ab?=@example.org", "=?utf-8?q??=@example.org"):
        assert "Введите здесь код" not in await request_login_email(site.new_client(), email)
    assert not site.mail.emails


async def test_other_cookies_are_not_parsed(site: WebSite, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delattr("starlette.requests.cookie_parser")
    client = (await site.new_client().logs_in(VERA)).client
    [(name, value)] = client.cookies.items()
    response = await client.get("/", headers={"cookie": f'a="\\"; {name}={value}; x{name}=b'})
    assert "Даю согласие" in response.text


async def test_form_part_with_many_options_is_refused(site: WebSite) -> None:
    response = await site.new_client().client.post("/login", files={";" * 100: b""})
    assert response.status_code == httpx.codes.REQUEST_ENTITY_TOO_LARGE
