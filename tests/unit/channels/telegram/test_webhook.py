"""The webhook and the health, readiness and metrics endpoints, over real sockets."""

from __future__ import annotations

import asyncio
import json
import tracemalloc

import httpx
import pytest
import pytest_asyncio
from prometheus_client import CollectorRegistry, Counter
from starlette.applications import Starlette
from starlette.responses import StreamingResponse
from starlette.routing import Route

from bot.app.server.health import STARTING, health_routes
from bot.channels.telegram.webhook import MAX_BODY_BYTES, webhook_route
from bot.config.errors import FatalError
from bot.framework.problems import Problem
from bot.framework.screen import Text
from bot.runtime.http_server import bind_socket, start_http_server
from storage.database import DatabaseUnavailableError
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

pytestmark = pytest.mark.asyncio(loop_scope="module")  # the tests share one server

SECRET = "the-secret-of-the-webhook"
SECRET_HEADER = "X-Telegram-Bot-Api-Secret-Token"
UPDATE = {"update_id": 7, "message": {"text": "привет"}}


class WebhookServer:
    """The application under test, a client for it and the updates that it accepted."""

    def __init__(self) -> None:
        self.accepted: list[dict[str, object]] = []
        self.problems: list[Problem] = []
        self.busy = False
        self.metrics = CollectorRegistry()
        health = health_routes(find_problems=lambda: self.problems, metrics=self.metrics)
        webhook = webhook_route("/hook/7", secret=SECRET, accept=self.accept)
        self.app = Starlette(routes=[*health, webhook])
        self.port = 0

    async def accept(self, update: dict[str, object]) -> None:
        if self.busy:
            raise DatabaseUnavailableError
        self.accepted.append(update)

    @property
    def address(self) -> str:
        return f"http://127.0.0.1:{self.port}"

    async def post(self, content=None, *, path="/hook/7", **headers: str) -> httpx.Response:
        headers = {"Content-Type": "application/json", SECRET_HEADER: SECRET} | {
            name.replace("_", "-"): value for name, value in headers.items()
        }
        content = json.dumps(UPDATE) if content is None else content
        async with httpx.AsyncClient(trust_env=False, timeout=HANG_TIMEOUT_SECONDS) as client:
            return await client.post(self.address + path, content=content, headers=headers)

    async def get(self, path: str) -> httpx.Response:
        async with httpx.AsyncClient(trust_env=False, timeout=HANG_TIMEOUT_SECONDS) as client:
            return await client.get(self.address + path)

    async def send_raw(self, *lines: str) -> str:
        """Send raw HTTP lines and return the response's status line."""
        reader, writer = await asyncio.open_connection("127.0.0.1", self.port)
        writer.write("\r\n".join([*lines, "", ""]).encode())
        response = await reader.readline()
        writer.close()
        await writer.wait_closed()
        return response.decode().strip()


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def shared_server():
    webhook_server = WebhookServer()
    server = await start_http_server(webhook_server.app, "127.0.0.1", 0)
    webhook_server.port = server.port
    yield webhook_server
    await server.stop()


@pytest.fixture
def webhook_server(shared_server):
    shared_server.accepted.clear()
    shared_server.problems.clear()
    shared_server.busy = False
    return shared_server


async def test_valid_update_is_accepted(webhook_server):
    assert (await webhook_server.post()).status_code == 200
    assert webhook_server.accepted == [UPDATE]


@pytest.mark.parametrize("content_type", ["application/json; charset=utf-8", "Application/JSON"])
async def test_content_type_ignores_charset_and_case(webhook_server, content_type):
    assert (await webhook_server.post(Content_Type=content_type)).status_code == 200


async def test_busy_bot_returns_503_with_retry_after(webhook_server):
    webhook_server.busy = True
    response = await webhook_server.post()
    assert response.status_code == 503
    assert response.headers["Retry-After"] == "2"


@pytest.mark.parametrize(
    "secret", ["", "wrong", SECRET + "x", SECRET[:-1], SECRET.upper(), "пароль"]
)
async def test_a_wrong_secret_is_forbidden(webhook_server, secret):
    headers = {SECRET_HEADER: secret.encode(), "Content-Type": "application/json"}
    async with httpx.AsyncClient(trust_env=False, timeout=HANG_TIMEOUT_SECONDS) as client:
        response = await client.post(
            f"{webhook_server.address}/hook/7", json=UPDATE, headers=headers
        )
    assert response.status_code == 403
    assert webhook_server.accepted == []


async def test_missing_or_duplicate_secret_header_is_forbidden(webhook_server):
    start = ["POST /hook/7 HTTP/1.1", "Host: x", "Content-Type: application/json"]
    body = ["Content-Length: 2", "", "{}"]
    assert "403" in await webhook_server.send_raw(*start, *body)
    assert "403" in await webhook_server.send_raw(
        *start, *[f"{SECRET_HEADER}: {SECRET}"] * 2, *body
    )


async def test_unauthenticated_request_is_rejected_before_its_body(webhook_server):
    head = ["POST /hook/7 HTTP/1.1", "Host: x", "Content-Type: application/json"]
    assert "403" in await webhook_server.send_raw(*head, f"Content-Length: {MAX_BODY_BYTES}")
    assert "413" in await webhook_server.send_raw(*head, "Content-Length: 80000000")
    assert "411" in await webhook_server.send_raw(*head, "Transfer-Encoding: chunked")


async def test_unauthenticated_bodies_are_not_buffered(webhook_server):
    async def chunks():
        for _ in range(200):
            yield b"x" * 100_000

    headers = {SECRET_HEADER: "wrong", "Content-Length": "20000000"}
    tracemalloc.start()
    posts = [webhook_server.post(chunks(), **headers) for _ in range(4)]
    try:
        responses = await asyncio.gather(*posts)
        _, peak_bytes = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert [response.status_code for response in responses] == [413] * 4
    assert peak_bytes < 40_000_000


async def test_excessive_content_length_is_rejected_before_the_body(webhook_server):
    head = ["POST /hook/7 HTTP/1.1", "Host: x", "Content-Type: application/json"]
    length = f"Content-Length: {MAX_BODY_BYTES + 1}"
    assert "413" in await webhook_server.send_raw(*head, f"{SECRET_HEADER}: {SECRET}", length)


async def test_body_at_the_size_limit_is_accepted(webhook_server):
    body = json.dumps(UPDATE)
    assert (await webhook_server.post(body + " " * (MAX_BODY_BYTES - len(body)))).status_code == 200


@pytest.mark.parametrize(
    "body",
    [
        "",
        "{",
        "[]",
        "null",
        "7",
        '"text"',
        "{}",
        '{"update_id": "7"}',
        '{"update_id": true}',
        '{"update_id": ' + "9" * 5000 + "}",
        "[" * 500_000,
        b"\xff\xfe",
    ],
    ids=lambda body: str(body)[:18],
)
async def test_malformed_update_is_a_bad_request(webhook_server, body):
    assert (await webhook_server.post(body)).status_code == 400
    assert webhook_server.accepted == []


async def test_form_content_type_is_rejected(webhook_server):
    response = await webhook_server.post(Content_Type="application/x-www-form-urlencoded")
    assert response.status_code == 415


async def test_other_methods_and_paths_are_rejected(webhook_server):
    assert (await webhook_server.get("/hook/7")).status_code == 405
    assert (await webhook_server.get("/hook/8")).status_code == 404
    assert (await webhook_server.post(path="/hook")).status_code == 404


async def test_health_readiness_and_metrics_endpoints_respond(webhook_server):
    Counter("answers", "Answers sent", registry=webhook_server.metrics).inc(3)
    assert (await webhook_server.get("/healthz")).status_code == 200
    assert (await webhook_server.get("/readyz")).json() == []
    metrics = await webhook_server.get("/metrics")
    assert "answers_total 3.0" in metrics.text
    assert metrics.headers["Content-Type"].startswith("text/plain")


async def test_readiness_lists_all_problems_and_fails_only_if_one_stops_the_service(webhook_server):
    webhook_server.problems.append(Problem(Text("problem-backup-missing")))
    response = await webhook_server.get("/readyz")
    assert response.status_code == 200
    [row] = response.json()
    assert (row["code"], row["since"]) == ("backup-missing", None)
    assert row["text"].startswith("There is no backup.")

    webhook_server.problems.append(STARTING)
    response = await webhook_server.get("/readyz")
    assert (response.status_code, len(response.json())) == (503, 2)


async def test_requests_are_not_logged(webhook_server, caplog):
    caplog.set_level(1)
    await webhook_server.post(**{SECRET_HEADER: "a-wrong-secret"})
    await webhook_server.post()
    clients = ("httpx", "httpcore", "asyncio")
    assert [line for line in caplog.records if not line.name.startswith(clients)] == []


async def test_port_in_use_is_a_fatal_error_with_a_hint(webhook_server):
    with pytest.raises(FatalError, match=f"port {webhook_server.port} is taken.*put HTTP_PORT="):
        await start_http_server(webhook_server.app, "127.0.0.1", webhook_server.port)


async def test_non_local_host_is_a_fatal_error():
    with pytest.raises(FatalError, match="HTTP_HOST"):
        bind_socket("203.0.113.7", 0)


async def test_server_stops_despite_an_open_stream():
    async def forever():
        yield b"data: hello\n\n"
        await asyncio.Event().wait()

    app = WebhookServer().app
    app.routes.append(Route("/events", lambda _: StreamingResponse(forever())))
    server = await start_http_server(app, "127.0.0.1", 0)
    reader, writer = await asyncio.open_connection("127.0.0.1", server.port)
    writer.write(b"GET /events HTTP/1.1\r\nHost: x\r\n\r\n")
    await reader.readuntil(b"hello")
    await server.stop()
    await asyncio.wait_for(reader.read(), HANG_TIMEOUT_SECONDS)  # returns once the server hangs up
    with pytest.raises(ConnectionRefusedError):
        await asyncio.open_connection(*writer.get_extra_info("peername"))
    writer.close()
