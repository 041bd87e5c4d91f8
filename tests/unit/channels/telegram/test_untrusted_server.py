"""Odd answers of the Bot API's server neither expose our files nor repeat a message."""

from __future__ import annotations

from pathlib import Path

import pytest

from bot.channels.telegram.sender import TelegramSender
from bot.framework.rendered import RenderedScreen
from tests.support.stub_http_server import MESSAGE_FIELDS, TOKEN, StubHttpServer

KINDS = ("document", "photo", "voice", "audio", "video", "video_note")
SECRET = "the contents of a local file"


@pytest.fixture(params=["{folder}/settings", "settings"])
def local_path(
    request: pytest.FixtureRequest, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> str:
    (tmp_path / "settings").write_text(SECRET, encoding="utf-8")
    monkeypatch.chdir(tmp_path)
    return request.param.format(folder=tmp_path)


def queue_result(server: StubHttpServer, result: object) -> None:
    server.queue_response(200, {"ok": True, "result": result})


async def test_download_comes_from_the_server_whatever_its_path(
    server: StubHttpServer, sender: TelegramSender, local_path: str
) -> None:
    queue_result(server, {"file_id": "a", "file_unique_id": "a", "file_path": local_path})
    server.queue_response(200, "from the server")
    assert await sender.download_file("document:a") == b"from the server"
    assert server.calls[1][0] == f"/file/bot{TOKEN}/{local_path}"


@pytest.mark.parametrize("kind", KINDS)
async def test_file_id_that_names_a_local_file_is_sent_as_an_id(
    server: StubHttpServer, sender: TelegramSender, local_path: str, kind: str
) -> None:
    server.queue_success()
    server.queue_success()
    await sender.send(7, RenderedScreen("Text", document=f"{kind}:{local_path}"))
    assert SECRET not in str(server.calls)
    assert server.calls[0][1][kind] == local_path


@pytest.mark.parametrize("kind", ["document", "photo"])
async def test_album_does_not_reveal_that_a_local_file_exists(
    server: StubHttpServer, sender: TelegramSender, local_path: str, kind: str
) -> None:
    queue_result(server, [{"message_id": number, **MESSAGE_FIELDS} for number in (1, 2)])
    server.queue_success()
    await sender.send(7, RenderedScreen("Text", document=f"{kind}:{local_path} {kind}:b"))
    assert f'"media": "{local_path}"' in server.calls[0][1]["media"]


@pytest.mark.parametrize(
    "field",
    [{"date": "today"}, {"date": 10**18}, {"chat": {}}, {"entities": [{}]}, {"document": {"a": 1}}],
)
async def test_message_with_an_unreadable_field_counts_as_sent(
    server: StubHttpServer, sender: TelegramSender, field: dict[str, object]
) -> None:
    messages = [{"message_id": number, **MESSAGE_FIELDS, **field} for number in (1, 2, 3, 4)]
    voice, *album, text = messages
    for result in (voice, album, text, text, text):
        queue_result(server, result)
    screen = RenderedScreen("Text", document="voice:a photo:b photo:c")
    assert await sender.send_all(7, screen) == (1, 2, 3, 4)
    assert await sender.edit_text_or_caption(7, 4, screen) == 4
    await sender.remove_buttons(7, 4)
