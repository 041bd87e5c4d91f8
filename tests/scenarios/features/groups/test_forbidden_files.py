"""A group that forbids files still gets the text, and word of what is missing."""

from __future__ import annotations

import pytest

from bot.framework.rendered import RenderedScreen
from bot.sandbox.telegram.faults import Fault
from tests.support.labels import has_text, ru
from tests.support.scripted_bot import make_png
from tests.support.steps.announcements import ANNA, ANNOUNCEMENT_TEXT, ORGANISER
from tests.support.steps.groups import TITLE, list_messages, list_posts
from tests.support.steps.records import announce, delete, edit, file_names, texts, wait
from tests.support.world import World

IN_GROUP = (ru("label-announcement_groups"), TITLE, ru("form-complete"))
CANNOT_WRITE = "Бот не может писать"


@pytest.mark.parametrize("names", [("a.pdf",), ("a.pdf", "b.pdf")])
async def test_post_without_its_files_is_published_corrected_and_recalled(
    cluster: World, group: int, names: tuple[str, ...]
) -> None:
    cluster.telegram.data.chats[group].forbidden_kinds = ["document"]
    await announce(cluster, *IN_GROUP, files=names)
    *notes, post = list_posts(cluster, group)
    assert ANNOUNCEMENT_TEXT in post
    for name, note in zip(names, notes, strict=True):
        assert has_text(note, "file-left-out-here", name=name)
        assert len(cluster.find_messages(ORGANISER, "file-not-posted", name=name, group=TITLE)) == 1
    assert not texts(cluster, ORGANISER, CANNOT_WRITE)
    assert file_names(cluster, ANNA) == list(names)
    assert not cluster.telegram.line.upload_counts

    await edit(cluster, text="Собрание в субботу.")
    await wait(cluster, minutes=1)
    assert list_posts(cluster, group)[:-1] == notes
    assert "Собрание в субботу." in list_posts(cluster, group)[-1]

    await delete(cluster)
    await wait(cluster, minutes=1)
    assert list_posts(cluster, group) == []


async def test_only_the_forbidden_kind_is_left_out(cluster: World, group: int) -> None:
    cluster.telegram.data.chats[group].forbidden_kinds = ["photo"]
    photo = await cluster.app.file_store.add("map.png", make_png(64, 48), "photo")
    document = await cluster.app.file_store.add("a.txt", b"content")
    await cluster.app.telegram_sender.send(
        group, RenderedScreen("News", document=f"{photo} {document}")
    )
    note, file, text = list_messages(cluster, group)[-3:]
    assert has_text(note["text"], "file-left-out-here", name="map.png")
    assert (file["document"]["file_name"], text["text"]) == ("a.txt", "News")


async def test_group_that_forbids_texts_too_is_reported_as_closed(
    cluster: World, group: int
) -> None:
    cluster.telegram.data.chats[group].forbidden_kinds = ["document"]
    refusal = "Bad Request: not enough rights to send text messages to the chat"
    cluster.telegram.faults.add(Fault("400", "sendMessage", group, times=9, description=refusal))
    await announce(cluster, *IN_GROUP, files=("a.pdf",))
    assert texts(cluster, ORGANISER, CANNOT_WRITE)
    assert not cluster.find_messages(ORGANISER, "file-not-posted", name=..., group=...)
