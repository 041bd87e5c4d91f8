"""A deleted record leaves no copy, file or job, and its old buttons say what happened."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest

from bot.framework.callbacks import Callback
from bot.framework.confirmation import Confirm
from bot.framework.forms.callbacks import StepCallback
from bot.framework.forms.draft import FormState
from bot.framework.forms.question_types import InputKind
from bot.framework.records.callbacks import (
    EditRecord,
    EraseOldValues,
    GetStoredFile,
    RemoveRecord,
    ShowHistory,
)
from bot.framework.records.declaration import RecordType
from bot.framework.records.models import Audience, Subject
from bot.framework.screen import Marker
from bot.sandbox.telegram.models import Message
from tests.support.labels import ru
from tests.support.plugins import collect_entries
from tests.support.records import samples
from tests.support.records.clients import ChatClient, Client, PageClient
from tests.support.records.every_type import (
    FIXED_FIELDS,
    Connect,
    correct_text,
    every_type,
)
from tests.support.records.samples import SAMPLE_WORD
from tests.support.records.setup import MEMBERS
from tests.support.steps.records import pass_time
from tests.support.users import ORGANISER, SECOND_ORGANISER
from tests.support.world import World

FILES_OF_PARENT = collect_entries("samples", "FILES_OF_PARENT")
"""Type -> how many files it lists that belong to the record which it is about."""

MEMBER = MEMBERS[0]
IS_DELETED = "Эта запись удалена"
RECALL_KINDS = ("notice recalled", "action item withdrawn")


async def list_recall_ids(world: World) -> set[int]:
    """Return the chat messages that tell of a recall, and so repeat the title that was sent."""
    rows = await world.rows(f"SELECT message_id FROM outbox WHERE kind IN {RECALL_KINDS}")
    return {message_id for (message_id,) in rows}


async def create_and_send(client: Client, record_type: RecordType) -> int:
    """Create a record with every field filled in and, if it is scheduled, wait for its time."""
    record_id = await client.create(record_type, is_full=True)
    if await read_audience(client, record_type, record_id) != Audience():
        return record_id
    if record_type.messages.notice:
        await pass_time(client.world, days=samples.FIRST_SAMPLE_PASSED_AFTER.days)
    else:
        client.world.clock.current_time += samples.FIRST_SAMPLE_PASSED_AFTER
        await client.world.settle()
    return record_id


async def read_audience(client: Client, record_type: RecordType, record_id: int) -> Audience:
    return await client.read(
        lambda request: record_type.messages.audience(request, record_type.get(request, record_id))
    )


def is_about(client: Client, button: Callback, subject: Subject) -> bool:
    """Return whether a button names a record, itself or through the button that it wraps."""
    values = vars(button)
    wrapped = client.codec.find(values.get("action") or values.get("source") or "")
    kind = getattr(values.get("kind"), "name", "").lower()
    return (
        getattr(button, "subject", None) == subject
        or values.get(f"{subject.type}_id") == subject.id
        or (kind, values.get("subject_id")) == subject
        or (wrapped is not None and is_about(client, wrapped, subject))
    )


async def explore(client: Client, record_type: RecordType, subject: Subject) -> set[Callback]:
    """Open all the screens of a record without changing it; return the buttons that name it."""
    routes, opened = client.world.app.context.routes, set()
    pending = {record_type.show(subject.id)}
    while pending:
        opened.add(button := pending.pop())
        if routes[type(button)].is_read_only or isinstance(button, RemoveRecord | EraseOldValues):
            await client.send(button)
        pending = {each for each in client.seen_buttons if is_about(client, each, subject)} - opened
    return opened & client.seen_buttons


def list_bot_messages(world: World, *, except_chat: int = 0) -> Iterator[Message]:
    for message in world.telegram.data.messages.values():
        is_from_bot = message.sender_id not in world.telegram.data.people
        if is_from_bot and not message.deleted and message.chat_id != except_chat:
            yield message


def list_chat_buttons(client: Client, subject: Subject) -> set[Callback]:
    messages = (m for m in list_bot_messages(client.world) if m.chat_id == client.account)
    rows = (row for message in messages for row in message.inline_keyboard or ())
    buttons = (client.codec.find(each.get("callback_data", "")) for row in rows for each in row)
    return {button for button in buttons if button and is_about(client, button, subject)}


@pytest.mark.nightly
@every_type
async def test_old_buttons_say_that_the_record_was_deleted_and_reach_nothing_else(
    world: World, connect: Connect, record_type: RecordType
) -> None:
    author, editor = await connect(ORGANISER), await connect(SECOND_ORGANISER)
    subject = Subject(record_type.name, await create_and_send(author, record_type))
    await correct_text(author, record_type, subject.id)
    old_buttons = {}
    for client in (author, await connect(MEMBER)):
        in_chat = list_chat_buttons(client, subject)
        old_buttons[client] = in_chat | await explore(client, record_type, subject)
    await editor.start_editing(record_type, subject.id)
    old_buttons[editor] = {each for each in editor.buttons if isinstance(each, StepCallback)}
    assert {EditRecord, Confirm} <= set(map(type, old_buttons[author]))
    assert old_buttons[editor]

    await author.delete(record_type, subject.id)
    successor_id = await author.create(record_type)
    assert successor_id != subject.id

    async def read_state() -> list[object]:
        tables = ("journal", "changes", "responses")
        rows = [await world.rows(f"SELECT * FROM {table}") for table in tables]
        return [*rows, await author.read_answers(record_type, successor_id)]

    state = await read_state()
    for client, buttons in old_buttons.items():
        for button in sorted(buttons, key=repr):
            shown = await client.send(button)
            assert ("Удалено" if isinstance(button, ShowHistory) else IS_DELETED) in shown, button
            # A page falls back to the start page, where the successor may await an answer.
            captions = ("task-heading", "rsvp-question", "home-running", "home-coming")
            starts = [*map(ru, captions), *Marker]  # a marker opens each task on the chat's menu
            above_lists = re.split("|".join(map(re.escape, starts)), shown)[0]
            assert SAMPLE_WORD not in above_lists, button
    assert await read_state() == state


@every_type
async def test_deleting_recalls_every_copy_and_file(
    world: World, connect: Connect, record_type: RecordType
) -> None:
    author, member = await connect(ORGANISER), await ChatClient.connect(world, MEMBER)
    record_id = await create_and_send(author, record_type)
    answers = await author.read_answers(record_type, record_id)
    questions = [q for q in record_type.editing.form.questions if q.key not in FIXED_FIELDS]
    names = [
        answers[q.key]
        for q in questions
        if q.input_kind is InputKind.FILE and q.when(FormState(answers))
    ]
    buttons = await explore(author, record_type, Subject(record_type.name, record_id))
    downloads = [button for button in buttons if isinstance(button, GetStoredFile)]
    file_count = len(names) + FILES_OF_PARENT.get(record_type.name, 0)
    assert len(downloads) == file_count, "`files` must list the files of every question."
    for download in downloads:
        await member.send(download)
    page = await PageClient.connect(world, MEMBER)
    await page.send(record_type.show(record_id))
    links = re.findall(r'"(/(?:files?|picture)/[^"]+)"', page.page.html)
    audience = await read_audience(author, record_type, record_id)

    async def list_holders() -> set[int]:
        recall_ids = await list_recall_ids(world)
        return {
            message.chat_id
            for message in list_bot_messages(world, except_chat=ORGANISER)
            if message.message_id not in recall_ids
            and any(word in f"{message.text} {message.content}" for word in (SAMPLE_WORD, *names))
        }

    if record_type.messages.notice:
        others = {*audience.person_ids} - {await author.read(lambda request: request.actor.id)}
        assert len(await list_holders()) >= len(audience.organisation_ids) + len(others) > 0

    await author.delete(record_type, record_id)
    world.clock.tick(seconds=10)  # a live card is redrawn only every few seconds
    await world.settle()

    assert await list_holders() == set()
    bodies = await world.rows(f"SELECT body FROM outbox WHERE kind NOT IN {RECALL_KINDS}")
    assert SAMPLE_WORD not in str(bodies)
    assert not {*names} & {name for (name,) in await world.rows("SELECT name FROM files")}
    for link in links:
        assert (await page.page.client.get(link)).content not in map(samples.file_content, names)


@every_type
async def test_deleted_record_sends_nothing_later(
    world: World, connect: Connect, record_type: RecordType
) -> None:
    author = await connect(ORGANISER)
    await author.delete(record_type, await author.create(record_type, is_full=True))
    for _ in range(2):
        await pass_time(world, days=samples.FIRST_SAMPLE_PASSED_AFTER.days)
    recall_ids = await list_recall_ids(world)
    messages = list_bot_messages(world, except_chat=ORGANISER)
    texts = [message.text for message in messages if message.message_id not in recall_ids]
    assert SAMPLE_WORD not in str(texts)
    assert await world.rows("SELECT kind FROM jobs WHERE state = 'failed'") == []
