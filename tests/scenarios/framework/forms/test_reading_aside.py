"""A long text is read once, outside any transaction, and only up to a limit."""

from __future__ import annotations

import asyncio
import sys
from threading import Event, current_thread

import pytest

from bot.framework.forms import reading
from bot.framework.forms.kept_readings import MAX_CHARS_IN_TRANSACTION
from bot.framework.forms.reading import MAX_READ_CHARS
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import add_voters
from tests.support.timeouts import HANG_TIMEOUT_SECONDS
from tests.support.users import ORGANISER
from tests.support.world import World

CALL = ru("shortcut-meeting")
HEAD = "Тема: Экспорт\nДата: 19 марта, 11:00\nМесто: зал 2\n"
REMARK = "При себе иметь паспорт.\n"


def make_letter(chars: int) -> str:
    return (HEAD + REMARK * chars)[: chars - 1] + "!"


LETTER = make_letter(2 * MAX_CHARS_IN_TRANSACTION)


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, 2)
    return world


@pytest.fixture
def threads(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Return a list that gets the thread's name at each reading."""
    names, read_checked = [], reading.read_checked

    def read_noted(*arguments: object) -> object:
        names.append(current_thread().name)
        return read_checked(*arguments)

    monkeypatch.setattr(reading, "read_checked", read_noted)
    return names


@pytest.fixture
def ticking(cluster: World, monkeypatch: pytest.MonkeyPatch) -> None:
    """Give each transaction another time, as a real clock does."""

    def now() -> object:
        cluster.clock.tick(seconds=0.001)
        return cluster.clock.now()

    monkeypatch.setattr(cluster.app.update_receiver._dispatcher, "_now", now)


async def open_empty_form(world: World) -> None:
    await world.says(ORGANISER, "/meetings")
    await world.presses(ORGANISER, CALL)


async def send_rich(world: World, text: str) -> str:
    world.telegram.send_rich(ORGANISER, [{"type": "paragraph", "text": text}])
    await world.settle()
    return world.screen(ORGANISER)


async def list_read_texts(world: World) -> list[str]:
    draft = await as_organiser(world, lambda each: each.store.drafts.find_open(each.actor.id))
    return [text for text, _written_at in reading.list_texts(draft.answers)]


@pytest.mark.usefixtures("ticking")
async def test_a_letter_to_an_open_form_is_read_once_aside(cluster: World, threads: list[str]):
    await open_empty_form(cluster)
    usual_seconds = sys.getswitchinterval()
    await cluster.says(ORGANISER, LETTER)
    assert threads == ["text-reader_0"]
    assert await list_read_texts(cluster) == [LETTER]
    assert sys.getswitchinterval() == usual_seconds


@pytest.mark.usefixtures("ticking")
async def test_the_press_on_a_job_reads_a_letter_once_aside(cluster: World, threads: list[str]):
    await cluster.says(ORGANISER, LETTER)
    await cluster.presses(ORGANISER, CALL)
    assert threads == ["text-reader_0"]
    assert await list_read_texts(cluster) == [LETTER]


async def test_a_short_text_is_read_once_in_its_transaction(cluster: World, threads: list[str]):
    await open_empty_form(cluster)
    await cluster.says(ORGANISER, HEAD)
    [thread] = threads
    assert not thread.startswith("text-reader")


async def test_the_parts_of_a_paste_are_joined_once(cluster: World):
    await open_empty_form(cluster)
    letter = make_letter(6000)
    await cluster.says(ORGANISER, letter)
    [text] = await list_read_texts(cluster)
    assert text.split() == letter.split()


async def test_others_write_while_a_letter_is_read(cluster: World, monkeypatch: pytest.MonkeyPatch):
    has_begun, may_end, read_checked = Event(), Event(), reading.read_checked

    def read_slowly(*arguments: object) -> object:
        has_begun.set()
        assert may_end.wait(HANG_TIMEOUT_SECONDS)
        return read_checked(*arguments)

    await open_empty_form(cluster)
    monkeypatch.setattr(reading, "read_checked", read_slowly)
    saying = asyncio.create_task(cluster.says(ORGANISER, LETTER))
    try:
        assert await asyncio.to_thread(has_begun.wait, HANG_TIMEOUT_SECONDS)
        organisers = await cluster.app.database.transaction(lambda s: s.organisers.list_all())
        assert organisers
        assert not saying.done()
    finally:
        may_end.set()
        await saying
    assert await list_read_texts(cluster) == [LETTER]


async def test_a_letter_at_the_limit_is_read(cluster: World):
    await open_empty_form(cluster)
    await send_rich(cluster, make_letter(MAX_READ_CHARS))
    assert list(map(len, await list_read_texts(cluster))) == [MAX_READ_CHARS]


async def test_a_longer_letter_is_refused_unread(cluster: World, threads: list[str]):
    await open_empty_form(cluster)
    shown = await send_rich(cluster, make_letter(MAX_READ_CHARS + 1))
    assert ru("text-too-long", limit=MAX_READ_CHARS) in shown
    assert threads == []
    assert await list_read_texts(cluster) == []
