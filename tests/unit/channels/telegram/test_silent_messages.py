"""No message of a silent screen makes a sound."""

from __future__ import annotations

import pytest

from bot.framework.rendered import RenderedScreen
from bot.sandbox.telegram.faults import Fault
from bot.sandbox.telegram.models import Upload
from tests.support.users import ORGANISER
from tests.support.world import World

KINDS = ("voice", "audio", "video", "video_note", "photo", "photo", "document", "document")


@pytest.mark.parametrize("is_silent", [True, False])
async def test_files_are_silent_and_every_text_is_as_silent_as_its_screen(
    world: World, is_silent: bool
) -> None:
    await world.says(ORGANISER, "/start")
    group = world.telegram.add_group("Cluster", [ORGANISER])
    files = [world.telegram.save_file(Upload("file", b"content"), kind) for kind in KINDS]
    references = " ".join(f"{file.kind}:{file.file_id}" for file in files)
    for method in ("sendMediaGroup", "sendMessage"):
        world.telegram.faults.add(Fault("400", method=method, description="Bad Request: refused"))
    screen = RenderedScreen("word " * 1000, document=references, is_silent=is_silent)

    await world.app.telegram_sender.send_all(group.id, screen)

    messages = world.telegram.history(ORGANISER, group.id)
    assert {message["kind"] for message in messages} == {"text", *KINDS}
    for message in messages:
        assert message["is_silent"] == (is_silent or message["kind"] != "text")
