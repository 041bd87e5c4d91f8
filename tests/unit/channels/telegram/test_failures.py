"""Classification of Bot API failures, from HTTP responses and exception causes."""

from __future__ import annotations

import asyncio
import traceback
from contextlib import closing

import pytest
from telegram.error import Conflict, NetworkError, RetryAfter, TimedOut

from bot.channels.telegram import request
from bot.channels.telegram.client import MAX_POLL_CONNECTIONS, create_client
from bot.channels.telegram.failures import NotSentError, classify_error
from bot.channels.telegram.sender import TelegramSender
from bot.framework.rendered import RenderedScreen
from bot.runtime.delivery.channel import DeliveryError, SendOutcome
from tests.support.stub_http_server import (
    HELLO,
    MESSAGE_FIELDS,
    TOKEN,
    RawResponse,
    StubHttpServer,
    expect_send_failure,
)

UNEXPECTED_RESPONSES = [
    (200, {"ok": False}),
    (200, {"ok": True, "result": None}),
    (200, {"ok": True, "result": True}),
    (200, {"ok": True, "result": {}}),
    (200, []),
    (200, {"result": {"message_id": 1, **MESSAGE_FIELDS}}),
    (200, "<html>"),
    (302, ""),
    (500, {"ok": False, "description": "Internal Server Error"}),
    (500, []),
    (502, "<html>Bad Gateway</html>"),
    (504, ""),
    (200, "[" * 100_000),
]


@pytest.mark.parametrize(("status", "body"), UNEXPECTED_RESPONSES)
async def test_unexpected_response_is_maybe_sent(
    status: int, body: object, server: StubHttpServer, sender: TelegramSender
) -> None:
    server.queue_response(status, body)
    assert (await expect_send_failure(sender)).outcome is SendOutcome.MAYBE_SENT


@pytest.mark.parametrize(
    ("retry_after", "pause"),
    [(3, 3), (0, 1), ("5", 5), ("soon", 1), (None, 1), (10**15, 900), (-4, 1), (2.5, 2.5)],
)
async def test_429_is_not_sent_and_retry_after_is_clamped(
    retry_after: object, pause: float, server: StubHttpServer, sender: TelegramSender
) -> None:
    server.queue_error(429, "Too Many Requests: retry later", retry_after=retry_after)
    failure = await expect_send_failure(sender)
    assert (failure.outcome, failure.retry_after) == (SendOutcome.NOT_SENT, pause)


API_ERRORS = [
    (403, "Forbidden: bot was blocked by the user", SendOutcome.RECIPIENT_GONE),
    (403, "Forbidden: user is deactivated", SendOutcome.RECIPIENT_GONE),
    (403, "Forbidden: bot was kicked from the group chat", SendOutcome.RECIPIENT_GONE),
    (403, "Forbidden: bot can't initiate conversation with a user", SendOutcome.RECIPIENT_GONE),
    (400, "Bad Request: chat not found", SendOutcome.RECIPIENT_GONE),
    (400, "Bad Request: private chat not found", SendOutcome.RECIPIENT_GONE),
    (401, "Unauthorized", SendOutcome.UNAUTHORISED),
    (409, "Conflict: terminated by other getUpdates request", SendOutcome.CONFLICT),
]


@pytest.mark.parametrize(("status", "description", "outcome"), API_ERRORS)
async def test_api_error_is_classified(
    status: int,
    description: str,
    outcome: SendOutcome,
    server: StubHttpServer,
    sender: TelegramSender,
) -> None:
    server.queue_error(status, description)
    failure = await expect_send_failure(sender)
    assert failure.outcome is outcome
    assert failure.detail.lower() in description.lower()
    assert len(server.calls) == 1


async def test_a_wrong_path_is_blamed_on_the_address_and_retried(
    server: StubHttpServer, sender: TelegramSender
) -> None:
    """The library takes Telegram's own 404 for a refusal of the token."""
    server.queue_error(404, "Not Found")
    failure = await expect_send_failure(sender)
    assert (failure.outcome, failure.reason) == (SendOutcome.NOT_SENT, "")
    assert "TELEGRAM_API_URL" in failure.detail


@pytest.mark.parametrize(
    "body", [{"ok": False, "error_code": 404, "description": "Not Found"}, "<html>404</html>"]
)
async def test_a_server_that_serves_no_files_is_not_called_a_wrong_address(
    server: StubHttpServer, sender: TelegramSender, body: object
) -> None:
    file = {"file_id": "a", "file_unique_id": "b", "file_path": "/var/lib/api/documents/1.pdf"}
    server.queue_response(200, {"ok": True, "result": file})
    server.queue_response(404, body)
    with pytest.raises(DeliveryError, match=r"not_sent: .* does not serve files .* --local"):
        await sender.download_file("document:a")


async def test_a_reason_as_long_as_a_token_still_chooses_the_fallback(
    server: StubHttpServer, sender: TelegramSender
) -> None:
    server.queue_error(400, "Bad Request: MEDIA_CAPTION_TOO_LONG")
    server.queue_success()
    server.queue_success()
    await sender.send_file(7, HELLO, name="plan.pdf", content=b"content")
    assert server.calls[-1][1]["text"] == HELLO.html


async def test_migrated_group_reports_its_new_id(
    server: StubHttpServer, sender: TelegramSender
) -> None:
    server.queue_error(400, "Bad Request: group chat was upgraded", migrate_to_chat_id=-1009)
    failure = await expect_send_failure(sender)
    assert (failure.outcome, failure.new_chat_id) == (SendOutcome.NOT_SENT, -1009)


async def test_disconnect_during_the_request_is_maybe_sent(
    server: StubHttpServer, sender: TelegramSender
) -> None:
    server.responses.append(None)
    assert (await expect_send_failure(sender)).outcome is SendOutcome.MAYBE_SENT


async def test_truncated_response_is_maybe_sent(
    server: StubHttpServer, sender: TelegramSender
) -> None:
    server.responses.append(b'HTTP/1.1 200 OK\r\nContent-Length: 900\r\n\r\n{"ok"')
    server.closes_after_response = True
    assert (await expect_send_failure(sender)).outcome is SendOutcome.MAYBE_SENT


async def test_read_timeout_is_maybe_sent(
    server: StubHttpServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(request, "READ_TIMEOUT_SECONDS", 0.05)
    server.responses.append(b"")
    sender = TelegramSender(create_client(TOKEN, api_url=server.url))
    assert (await expect_send_failure(sender)).outcome is SendOutcome.MAYBE_SENT
    await sender.close()


@pytest.mark.parametrize("target", ["http://127.0.0.1:1", "http://nowhere.invalid", "tls"])
async def test_connection_failure_is_not_sent(target: str, server: StubHttpServer) -> None:
    api_url = server.url.replace("http", "https") if target == "tls" else target
    sender = TelegramSender(create_client(TOKEN, api_url=api_url))
    assert (await expect_send_failure(sender)).outcome is SendOutcome.NOT_SENT
    await sender.close()


@pytest.mark.parametrize("response", [None, b"HTTP/1.1 502 Bad Gateway\r\n\r\n"])
async def test_proxy_tunnel_failure_is_not_sent(
    response: RawResponse, server: StubHttpServer
) -> None:
    server.responses.append(response)
    sender = TelegramSender(
        create_client(TOKEN, api_url="https://nowhere.invalid", proxy_url=server.url)
    )
    assert (await expect_send_failure(sender)).outcome is SendOutcome.NOT_SENT
    assert [path for path, _ in server.calls] == ["nowhere.invalid:443"]
    await sender.close()


async def test_proxy_password_is_not_quoted_in_an_error(server: StubHttpServer) -> None:
    server.responses.append(b"HTTP/1.1 407 Proxy Authentication Required\r\n\r\n")
    proxy = server.url.replace("//", "//user:hunter%402%21@")
    client = create_client(TOKEN, api_url="https://nowhere.invalid", proxy_url=proxy)
    with pytest.raises(NetworkError, match=r"cannot connect.*407") as failure:
        await client.get_me()
    assert "hunter" not in "".join(traceback.format_exception(failure.value))
    await TelegramSender(client).close()


@pytest.mark.parametrize(
    "response", [None, b"\x05\xff", b""], ids=["disconnects", "refuses", "stays silent"]
)
async def test_socks_handshake_failure_is_not_sent(
    response: RawResponse, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def fail_handshake(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with closing(writer):
            await reader.read(3)
            if response is not None:
                writer.write(response)
                await reader.read()

    if response == b"":
        monkeypatch.setattr(request, "CONNECT_TIMEOUT_SECONDS", 0.05)
    listener = await asyncio.start_server(fail_handshake, "127.0.0.1", 0)
    proxy = f"socks5://127.0.0.1:{listener.sockets[0].getsockname()[1]}"
    sender = TelegramSender(create_client(TOKEN, api_url="http://nowhere.invalid", proxy_url=proxy))
    assert (await expect_send_failure(sender)).outcome is SendOutcome.NOT_SENT
    await sender.close()
    listener.close()


@pytest.mark.parametrize("scheme", ["http", "socks5"])
async def test_failed_handshakes_do_not_exhaust_the_pool(
    scheme: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The HTTP proxy drops the tunnel that it opened, and the SOCKS proxy stays silent."""
    attempts = []

    async def fail_handshake(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        attempts.append(writer)
        with closing(writer):
            if await reader.read(1) == b"C":
                await reader.readuntil(b"\r\n\r\n")
                writer.write(b"HTTP/1.1 200 OK\r\n\r\n")
            else:
                await reader.read()

    monkeypatch.setattr(request, "CONNECT_TIMEOUT_SECONDS", 0.2)
    listener = await asyncio.start_server(fail_handshake, "127.0.0.1", 0)
    proxy = f"{scheme}://127.0.0.1:{listener.sockets[0].getsockname()[1]}"
    client = create_client(TOKEN, api_url="https://nowhere.invalid", proxy_url=proxy)
    while len(attempts) <= MAX_POLL_CONNECTIONS:  # an exhausted pool makes no more attempts
        with pytest.raises(NotSentError):
            await client.get_updates()
    await client.close_connections()
    listener.close()


@pytest.mark.parametrize("scheme", ["http", "socks5"])
async def test_disconnect_during_a_proxied_request_is_maybe_sent(
    scheme: str, server: StubHttpServer
) -> None:
    proxy = server.url.replace("http", scheme)
    server.responses.append(None)
    sender = TelegramSender(create_client(TOKEN, api_url="http://nowhere.invalid", proxy_url=proxy))
    assert (await expect_send_failure(sender)).outcome is SendOutcome.MAYBE_SENT
    assert len(server.calls) == 1
    await sender.close()


@pytest.mark.parametrize("status", [401, 404, 409])
async def test_error_after_the_first_part_is_maybe_sent(
    status: int, server: StubHttpServer, sender: TelegramSender
) -> None:
    server.queue_success(41)
    server.queue_error(status, "No")
    failure = await expect_send_failure(sender, RenderedScreen("а" * 5000))
    assert (failure.outcome, failure.sent_message_ids) == (SendOutcome.MAYBE_SENT, (41,))


@pytest.mark.parametrize(
    ("error", "outcome"),
    [
        (TimedOut(), SendOutcome.MAYBE_SENT),
        (KeyError("result"), SendOutcome.MAYBE_SENT),
        (AttributeError("'str' object"), SendOutcome.MAYBE_SENT),
        (asyncio.CancelledError(), SendOutcome.MAYBE_SENT),
        (Conflict("terminated by other getUpdates request"), SendOutcome.CONFLICT),
    ],
)
def test_outcome_follows_the_exception(error: BaseException, outcome: SendOutcome) -> None:
    assert classify_error(error).outcome is outcome


def test_retry_after_is_read_from_the_library_exception(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PTB_TIMEDELTA", "true")
    assert classify_error(RetryAfter(7)).retry_after == 7
