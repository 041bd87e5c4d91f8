"""Requests to the Bot API, directly and through proxies, over loopback sockets."""

from __future__ import annotations

import json
import traceback

import pytest

from bot.channels.telegram.client import create_client
from bot.channels.telegram.sender import TelegramSender
from bot.framework.rendered import RenderedButton, RenderedScreen
from bot.runtime.delivery.channel import DeliveryError, SendOutcome
from tests.support.labels import ru
from tests.support.stub_http_server import (
    HELLO,
    MESSAGE_FIELDS,
    TOKEN,
    StubHttpServer,
    expect_send_failure,
)


async def test_screen_is_sent_as_html_with_buttons_and_no_link_preview(
    server: StubHttpServer, sender: TelegramSender
) -> None:
    server.queue_success(41)
    rendered = RenderedScreen(
        "<b>Да</b>?",
        buttons=(
            (
                RenderedButton(ru("ballot-choice-for"), "v:1"),
                RenderedButton("Сайт", "", "https://a.ru"),
            ),
        ),
    )
    assert await sender.send(7, rendered) == 41
    path, fields = server.calls[0]
    assert path == f"/bot{TOKEN}/sendMessage"
    assert fields["parse_mode"] == "HTML"
    assert json.loads(fields["link_preview_options"]) == {"is_disabled": True}
    row = json.loads(fields["reply_markup"])["inline_keyboard"][0]
    assert row == [{"text": "За", "callback_data": "v:1"}, {"text": "Сайт", "url": "https://a.ru"}]


async def test_unchanged_edit_counts_as_success(
    server: StubHttpServer, sender: TelegramSender
) -> None:
    server.queue_error(400, "Bad Request: message is not modified: specified new message content")
    await sender.edit_text(7, 1, HELLO)
    assert server.calls[0][1]["message_id"] == "1"


async def test_editing_a_missing_message_raises(
    server: StubHttpServer, sender: TelegramSender
) -> None:
    server.queue_error(400, "Bad Request: message to edit not found")
    with pytest.raises(DeliveryError) as caught:
        await sender.edit_text(7, 1, HELLO)
    assert caught.value.failure.outcome is SendOutcome.REJECTED


async def test_answering_an_expired_callback_counts_as_success(
    server: StubHttpServer, sender: TelegramSender
) -> None:
    server.queue_error(400, "Bad Request: query is too old and response timeout expired")
    await sender.answer_callback("q1", "Принято", show_alert=True)
    assert server.calls[0][1] == {
        "callback_query_id": "q1",
        "text": "Принято",
        "show_alert": "true",
    }


async def test_buttons_can_be_removed(server: StubHttpServer, sender: TelegramSender) -> None:
    server.queue_success(3)
    await sender.remove_buttons(7, 3)
    path, fields = server.calls[0]
    assert path.endswith("/editMessageReplyMarkup")
    assert "reply_markup" not in fields


async def test_rejected_markup_is_resent_as_plain_text(
    server: StubHttpServer, sender: TelegramSender
) -> None:
    server.queue_error(400, "Bad Request: can't parse entities: unsupported start tag")
    server.queue_success(2)
    assert (
        await sender.send(
            7, RenderedScreen("<b>2 &lt; 3</b>", buttons=((RenderedButton("Да", "y"),),))
        )
        == 2
    )
    plain = server.calls[1][1]
    assert plain["text"] == "2 < 3"
    assert "parse_mode" not in plain
    assert json.loads(plain["reply_markup"])["inline_keyboard"][0][0]["text"] == "Да"


async def test_payload_rejected_twice_is_not_retried(
    server: StubHttpServer, sender: TelegramSender
) -> None:
    server.queue_error(400, "Bad Request: BUTTON_DATA_INVALID")
    server.queue_error(400, "Bad Request: BUTTON_DATA_INVALID")
    assert (await expect_send_failure(sender)).outcome is SendOutcome.REJECTED
    assert len(server.calls) == 2


async def test_rejected_edit_is_retried_as_plain_text(
    server: StubHttpServer, sender: TelegramSender
) -> None:
    server.queue_error(400, "Bad Request: can't parse entities: unsupported start tag")
    server.queue_success()
    await sender.edit_text(7, 1, RenderedScreen("<b>да</b>"))
    assert server.calls[1][1]["text"] == "да"


async def test_a_failure_after_the_first_part_is_maybe_sent(
    server: StubHttpServer, sender: TelegramSender
) -> None:
    server.queue_success(1)
    server.queue_error(429, "Too Many Requests: retry after 4", retry_after=4)
    failure = await expect_send_failure(sender, RenderedScreen("а" * 3000 + "\n\n" + "б" * 3000))
    assert (failure.outcome, failure.retry_after) == (SendOutcome.MAYBE_SENT, 4)
    assert failure.sent_message_ids == (1,)


async def test_album_precedes_the_text_and_all_ids_are_returned(
    server: StubHttpServer, sender: TelegramSender
) -> None:
    server.queue_response(
        200, {"ok": True, "result": [{"message_id": n, **MESSAGE_FIELDS} for n in (4, 5)]}
    )
    server.queue_success(6)
    assert await sender.send_all(7, RenderedScreen("Вот", document="photo:a photo:b")) == (4, 5, 6)
    (path, album), (_, text) = server.calls
    assert path.endswith("sendMediaGroup")
    assert [(m["type"], m["media"]) for m in json.loads(album["media"])] == [
        ("photo", "a"),
        ("photo", "b"),
    ]
    assert text["text"] == "Вот"


async def test_generated_file_is_sent_with_its_name(
    server: StubHttpServer, sender: TelegramSender
) -> None:
    server.queue_success(8)
    sent = await sender.send_file(
        7, RenderedScreen("Ваши данные"), name="данные.txt", content=b"xyz"
    )
    path, fields = server.calls[0]
    assert (sent, path.rpartition("/")[2]) == (8, "sendDocument")
    assert "данные.txt" in fields["raw"]
    assert "xyz" in fields["raw"]


async def test_connection_errors_do_not_leak_the_token() -> None:
    sender = TelegramSender(create_client(TOKEN, api_url="http://127.0.0.1:1"))
    for call in (sender.send(7, HELLO), sender.call_api(lambda client: client.initialize())):
        with pytest.raises(DeliveryError) as caught:
            await call
        trace = "".join(traceback.format_exception(caught.value))
        assert TOKEN not in trace + repr(caught.value.__context__) + repr(sender)
    await sender.close()


async def test_unauthorised_error_does_not_leak_the_token(
    server: StubHttpServer, sender: TelegramSender
) -> None:
    server.queue_error(401, "Unauthorized")
    with pytest.raises(DeliveryError) as caught:
        await sender.call_api(lambda client: client.initialize())
    assert caught.value.failure.outcome is SendOutcome.UNAUTHORISED
    assert TOKEN not in str(caught.value)


async def test_calls_go_through_an_http_proxy(server: StubHttpServer) -> None:
    proxy = server.url.replace("//", "//user:pass@")
    sender = TelegramSender(
        create_client(TOKEN, api_url="http://telegram.invalid", proxy_url=proxy)
    )
    server.queue_success(5)
    assert await sender.send(7, HELLO) == 5
    assert server.calls[0][0] == f"http://telegram.invalid/bot{TOKEN}/sendMessage"
    assert server.headers[0]["proxy-authorization"].startswith("Basic ")
    await sender.close()


@pytest.mark.parametrize("scheme", ["socks5", "socks5h"])
async def test_calls_and_dns_lookups_go_through_a_socks_proxy(
    scheme: str, server: StubHttpServer
) -> None:
    proxy = server.url.replace("http", scheme)
    sender = TelegramSender(
        create_client(TOKEN, api_url="http://telegram.invalid:8081", proxy_url=proxy)
    )
    server.queue_success(6)
    assert await sender.send(7, HELLO) == 6
    assert server.socks_targets == [("telegram.invalid", 8081)]
    await sender.close()


@pytest.mark.parametrize("proxy", ["http://127.0.0.1:1", "socks5://127.0.0.1:1"])
async def test_unreachable_proxy_means_not_sent(proxy: str) -> None:
    sender = TelegramSender(
        create_client(TOKEN, api_url="http://telegram.invalid", proxy_url=proxy)
    )
    assert (await expect_send_failure(sender)).outcome is SendOutcome.NOT_SENT
    await sender.close()
