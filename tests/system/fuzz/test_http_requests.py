"""No malformed request to any HTTP route causes a server error."""

from __future__ import annotations

import gc
import itertools
import re
from collections.abc import Iterator, Sequence
from typing import Any
from urllib.parse import quote, urlencode

import httpx
import pytest
from prometheus_client import CollectorRegistry
from starlette.applications import Starlette
from starlette.routing import BaseRoute, Mount, Route
from structlog.testing import capture_logs

from bot.app.composition import build_web_routes
from bot.app.server.health import health_routes
from bot.channels.telegram.webhook import SECRET_HEADER, webhook_route
from bot.channels.web.sessions import Authenticator, Visitor
from bot.features.announcements.callbacks import NewAnnouncement
from bot.features.assembly.callbacks import NewAbsenteeVote, NewMeeting
from bot.features.people.accounts.rules import SESSION_TTL
from bot.features.people.callbacks import StartApplication
from bot.framework.callbacks import Callback
from bot.lib.address import telegram_address
from bot.sandbox.demo.cluster import start_and_consent
from tests.support.users import ORGANISER
from tests.support.web_client import PUBLIC_URL, SECRET, FakeMailer
from tests.support.world import World

HEADER_VALUES = [b"", b"http://[", b"[", b"\xff\xb2", b'";=,\\', b"bytes=9-1", b"9" * 5000]
VALUES = [*HEADER_VALUES, b"\0", b"\r\n", b"\xed\xa0\x80", b"-1", b"9" * 30, "²℀?#%".encode()]
HEADERS = ["host", "origin", "referer", "accept-language", "range", "if-modified-since"]
PARAMETERS = ["next", "page", "note", "q", "in", "edit", "email", "inline"]
FIELDS = ["page", "next", "email", "command", "data", "typed", "draft", "remove", "code"]
FIELDS += ["target", "date", "again"]
FORM = b"application/x-www-form-urlencoded"
MULTIPART = b"multipart/form-data; boundary=b"
CONTENT_TYPES = [FORM, MULTIPART, b"multipart/form-data", MULTIPART + b"b" * 500]
CONTENT_TYPES += [b"application/json", FORM + b"; charset=utf-7", b"a; b*=c''%ff", b"a; b*0*"]
PART = b'--b\r\nContent-Disposition: form-data; name="%s"%s\r\n\r\n%s\r\n'
BODIES = [b"\xff=%", b"--b\r\n\0", b"--b\r\n\r\n\r\n--b--", b"[" * 5000, b'{"update_id": 1e999}']


def list_endpoints(routes: Sequence[BaseRoute], prefix: str = "") -> Iterator[tuple[str, str]]:
    """Yield (method, path template)."""
    for route in routes:
        if isinstance(route, Route):
            yield "POST" if "POST" in (route.methods or ()) else "GET", prefix + route.path
        elif isinstance(route, Mount) and route.routes:
            yield from list_endpoints(route.routes, prefix + route.path)
        else:
            yield "GET", prefix + "/static/{file}"


def malformed_requests(method: str, template: str, token: str) -> Iterator[dict[str, Any]]:
    """Yield httpx arguments that each spoil one part of a request with a valid CSRF `token`."""
    path = re.sub(r"{.*?}", "participants", template.replace("{file}", "page.js"))
    form: dict[str, str | bytes] = {"page": token, "typed": "a"}

    def build(url: str = path, body: bytes = b"", **headers: bytes) -> dict[str, Any]:
        content = body or urlencode(form)
        return {"url": url, "content": content, "headers": {"content-type": FORM, **headers}}

    for value in HEADER_VALUES:
        yield build(path, b"", **dict.fromkeys([*HEADERS, SECRET_HEADER], value))
        yield build(cookie=b"__Host-visitor=%s; __Host-visitor=.%s.a.b" % (value, value))
    for value in VALUES:
        yield build(re.sub(r"{.*?}|(?<!})$", quote(value), template))
        yield build(f"{path}?{urlencode(dict.fromkeys(PARAMETERS, value))}")
    for content_type, body in itertools.product(
        CONTENT_TYPES, BODIES if method == "POST" else BODIES[:1]
    ):
        yield build(path, body, **{"content-type": content_type})
    if method == "POST":
        for name, value in itertools.product(FIELDS, VALUES):
            yield build(body=urlencode(form | {name: value}).encode())
        for name, value in [
            *zip(FIELDS, VALUES[1:], strict=False),
            *(("typed", v) for v in VALUES),
        ]:
            file = PART % (name.encode(), b'; filename="%s"' % value, value)
            body = PART % (b"page", b"", token.encode()) + file + b"--b--"
            yield build(path, body, **{"content-type": MULTIPART})


def build_app(world: World) -> Starlette:
    pages = build_web_routes(
        world.app,
        secret=SECRET,
        public_url=PUBLIC_URL,
        mailer=FakeMailer(),
        now=world.clock.now,
        clock=world.clock.timestamp,
        request_clock=itertools.count().__next__,
    )
    health = health_routes(find_problems=list, metrics=CollectorRegistry())
    webhook = webhook_route("/hook", secret=SECRET, accept=world.app.update_receiver.accept_json)
    return Starlette(routes=[*health, webhook, *pages])


async def sign_in(world: World, client: httpx.AsyncClient) -> str:
    """Give the client an organiser's session and the webhook secret; return a CSRF token."""
    auth = Authenticator(SECRET, is_secure=True)
    visitor, now = Visitor.new(telegram_address(ORGANISER)), world.clock.now()
    await world.app.database.transaction(
        lambda store: store.sessions.add(visitor.session, visitor.address, now + SESSION_TTL)
    )
    cookie = auth.cookie_value(visitor)
    client.headers["cookie"] = f"__Host-visitor={cookie}"
    client.headers[SECRET_HEADER] = SECRET
    assert (await client.get("/participants")).status_code == 200
    return auth.create_csrf_token(visitor)


async def find_failure(client: httpx.AsyncClient, method: str, request: dict[str, Any]) -> str:
    """Send a request; describe the exception, logged error or server error that it causes."""
    try:
        with capture_logs() as logs:
            response = await client.request(method, **request)
        assert not [entry for entry in logs if entry["log_level"] == "error"]
        assert response.status_code < 500
    except Exception as error:  # noqa: BLE001 - all are reported together
        return f"{error!r:.100}"
    return ""


async def test_readable_urls_survive_any_id_and_query(world: World) -> None:
    await start_and_consent(world, ORGANISER)
    transport = httpx.ASGITransport(build_app(world))
    ids = ["0", "1", "9" * 18, "9" * 19, "²", "\N{ARABIC-INDIC DIGIT ONE}"]
    paths = world.app.context.renderer.codec.paths.values()
    templates = [*paths, "/forms/meeting_edit/{}", "/forms/minutes_typo/{}"]
    urls = {template.replace("{}", id_) for template in templates for id_ in ids}
    for path, value in itertools.product(templates, VALUES):
        if "{}" not in path:
            urls.add(f"{path}?{urlencode({'q': value, 'page': value})}")
    async with httpx.AsyncClient(transport=transport, base_url=PUBLIC_URL) as client:
        await sign_in(world, client)
        for url in sorted(urls):
            assert not await find_failure(client, "GET", {"url": url}), url


@pytest.mark.parametrize(
    "start", [NewMeeting(), NewAbsenteeVote(), StartApplication(), NewAnnouncement()]
)
async def test_open_form_survives_malformed_fields(world: World, start: Callback) -> None:
    await start_and_consent(world, ORGANISER)
    context, transport = world.app.context, httpx.ASGITransport(build_app(world))
    async with httpx.AsyncClient(transport=transport, base_url=PUBLIC_URL) as client:
        for value in [*VALUES, b"9999-12-31T23:59", b"0001-01-01T00:00", b"2026-02-30"]:
            world.clock.tick(seconds=10)
            token = await sign_in(world, client)
            press = {"page": token, "data": context.renderer.codec.encode(start)}
            await client.post("/press", data=press)
            [(name, version)] = await world.rows("SELECT form, version FROM drafts")
            body = PART % (b"page", b"", token.encode()) + PART % (b"draft", b"", b"%d" % version)
            for question in context.forms[name].form.questions:
                key = question.key.encode()
                body += PART % (key, b"", value[:2000])  # all together fit MAX_FORM_BYTES
                if question.accepts_files:
                    body += PART % (key + b"-file", b'; filename="a.pdf"', value)
            url, headers = f"/forms/{name}", {"content-type": MULTIPART}
            request = {"url": url, "content": body + b"--b--", "headers": headers}
            assert not await find_failure(client, "POST", request), value
            assert not await find_failure(client, "GET", {"url": url}), value
            assert await world.rows("SELECT version FROM drafts") != [(version,)], value


@pytest.mark.filterwarnings("ignore:Unclosed file <tempfile.Spooled:ResourceWarning")
@pytest.mark.parametrize("is_signed_in", [False, True])
async def test_malformed_requests_cause_no_server_error(world: World, is_signed_in: bool) -> None:
    await start_and_consent(world, ORGANISER)
    app = build_app(world)
    failures = {}
    async with httpx.AsyncClient(transport=httpx.ASGITransport(app), base_url=PUBLIC_URL) as client:
        for method, template in list_endpoints(app.routes):
            token = await sign_in(world, client) if is_signed_in else ""
            for request in malformed_requests(method, template, token):
                world.clock.tick(seconds=2)
                if failure := await find_failure(client, method, request):
                    failures[failure] = f"{method} {request!r:.300}"
    gc.collect()  # files posted to a sign-in form stay in memory until they are collected
    assert not failures, "\n".join(map(str, failures.items()))
