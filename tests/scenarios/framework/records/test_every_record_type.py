"""What Edit, Delete and History promise, for every declared record type and in both channels.

The answers come from the form's questions; the exceptions are listed below.
"""

from __future__ import annotations

import re
from collections.abc import Awaitable, Callable, Iterator
from functools import partial

import pytest

from bot.app.registry import ALL_FEATURES
from bot.framework.callbacks import Callback
from bot.framework.confirmation import Confirm
from bot.framework.forms import pickers
from bot.framework.forms.callbacks import StepCallback
from bot.framework.forms.engine import InputKind, Question
from bot.framework.records import history
from bot.framework.records.callbacks import (
    EditRecord,
    EraseOldValues,
    GetStoredFile,
    RemoveRecord,
    ShowHistory,
)
from bot.framework.records.declaration import RecordType
from bot.framework.records.models import Audience, Subject
from bot.framework.request import Request
from bot.framework.screen import Text
from bot.sandbox.demo.cluster import start_and_consent
from bot.sandbox.telegram.models import Message
from tests.support.records import samples
from tests.support.records.clients import ChatClient, Client, PageClient
from tests.support.records.samples import SAMPLE_WORD, Sample
from tests.support.records.setup import MEMBERS, set_up_cluster
from tests.support.snapshots import cached_step
from tests.support.steps.staff import add_organiser, remove_organiser
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER, SECOND_ORGANISER, STRANGER
from tests.support.world import World

FIXED_FIELDS = {
    "document_file": "It becomes version 1, whose own form replaces it.",
    "action_done_on": "A new item is not done. The road map's scenarios correct it afterwards.",
}
"""Question key -> the product's rule by which no state of the record lets it be edited."""
REPLACING_FIELDS = {"listing_email", "listing_holder"}
"""Another address ends a listing and opens a new one: see people/test_listings.py."""
LATER_FIELDS = {"ballot_correction"}
"""Asked only once somebody has voted: see assembly/test_absentee.py."""
FILES_OF_PARENT = {"review": 1}
"""Type -> how many files it lists that belong to the record which it is about."""

MEMBER, OTHER_MEMBER, *_ = MEMBERS
IS_DELETED = "Эта запись удалена"

Connect = Callable[[int], Awaitable[Client]]
Create = Callable[..., Awaitable[tuple[int, dict[str, str]]]]

every_type = pytest.mark.parametrize(
    "record_type", ALL_FEATURES.record_types.values(), ids=ALL_FEATURES.record_types
)
every_field = pytest.mark.parametrize(
    ("record_type", "question"),
    [
        pytest.param(record_type, question, id=f"{name}-{question.key}")
        for name, record_type in ALL_FEATURES.record_types.items()
        for question in record_type.editing.form.questions
        if question.key not in REPLACING_FIELDS | LATER_FIELDS
    ],
)


@pytest.fixture(params=[ChatClient, PageClient], ids=["chat", "page"])
def channel(request: pytest.FixtureRequest) -> type[Client]:
    return request.param


@pytest.fixture
async def connect(world: World, channel: type[Client], record_type: RecordType) -> Connect:
    """Gives the channel's client for a Telegram account."""
    await set_up_cluster(world)
    if record_type.name == "link":
        await add_voters(world, 5)  # so that each of its two sides has two samples
    return partial(channel.connect, world)


@pytest.fixture
def create(
    world: World,
    channel: type[Client],
    connect: Connect,
    record_type: RecordType,
    question: Question,
) -> Create:
    """Creates a record to which the question applies; gives its id and its editable answers.

    Call it before `connect`: with a new session in the database, the cached step would run again.
    """
    return partial(create_with, world, channel, record_type, question)


async def create_with(
    world: World,
    channel: type[Client],
    record_type: RecordType,
    question: Question,
    *,
    is_full: bool,
) -> tuple[int, dict[str, str]]:
    client, form = ChatClient(world, ORGANISER), record_type.editing.form
    plan = await client.read(partial(samples.plan_answers, form=form, is_full=is_full, given={}))
    answers = {
        q.key: plan[q.key].value if q.key in plan else q.default or "" for q in form.questions
    }
    given = samples.plan_choices_for(form, question, answers)
    record_id = await create_once(world, channel, record_type.name, *given.items(), is_full=is_full)
    return record_id, await client.read_answers(record_type, record_id)


@cached_step
async def create_once(
    world: World, channel: type[Client], type_name: str, *given: tuple[str, Sample], is_full: bool
) -> int:
    author, record_type = (
        await channel.connect(world, ORGANISER),
        ALL_FEATURES.record_types[type_name],
    )
    return await author.create(record_type, is_full=is_full, given=dict(given))


async def list_other_answers(
    client: Client, question: Question, current: dict[str, str]
) -> list[Sample]:
    valid = await client.read(lambda request: samples.list_samples(request, question, current))
    return [sample for sample in valid if sample.value != current[question.key]]


async def plan_change(
    client: Client, record_type: RecordType, current: dict[str, str], key: str, sample: Sample
) -> dict[str, Sample]:
    return await client.read(
        lambda request: samples.plan_edit(request, record_type.editing.form, current, {key: sample})
    )


async def in_words(client: Client, question: Question, value: str) -> str:
    """Return an answer as screens show it."""

    def describe(request: Request) -> str:
        is_file = question.input_kind is InputKind.FILE  # `read_answers` gives names
        words = value if is_file else pickers.in_words(request, question, value)
        text = Text.of("as-is", text=history.display(question, words))
        return request.app.renderer.translator.to_plain_text(text, request.language)

    return " ".join((await client.read(describe)).replace("\N{WORD JOINER}", "").split())


def find_text_question(record_type: RecordType, answers: dict[str, str]) -> Question:
    questions = [
        q for q in record_type.editing.form.questions if SAMPLE_WORD in answers.get(q.key, "")
    ]
    assert questions, f"A {record_type.name} has no free text by which to recognise it."
    return questions[0]


def list_changed_keys(before: dict[str, str], after: dict[str, str]) -> set[str]:
    return {key for key in {*before, *after} if before.get(key) != after.get(key)}


# Editing


@every_field
@pytest.mark.parametrize("is_full", [False, True], ids=["defaults", "full"])
async def test_field_of_the_create_form_can_be_edited(
    world: World,
    create: Create,
    connect: Connect,
    record_type: RecordType,
    question: Question,
    *,
    is_full: bool,
) -> None:
    """A record with all defaults and one with none are in different states, such as "sent"."""
    key, empty = question.key, await world.take_snapshot()
    record_id, before = await create(is_full=is_full)
    if key not in before:
        await world.restore_snapshot(empty)
        _, other = await create(is_full=not is_full)
        assert (key in other) != (key in FIXED_FIELDS), (
            "Only a rule in FIXED_FIELDS may fix a field."
        )
        return
    assert key not in FIXED_FIELDS
    author = await connect(ORGANISER)
    [new, *_] = await list_other_answers(author, question, before)
    await author.edit(
        record_type, record_id, await plan_change(author, record_type, before, key, new)
    )

    after = await author.read_answers(record_type, record_id)
    assert after[key] == new.value
    dependent = {
        q.key for q in record_type.editing.form.questions if q.when(before) != q.when(after)
    }
    assert list_changed_keys(before, after) - dependent == {key}
    await author.send(record_type.show(record_id))
    shown = await author.press(ShowHistory)
    was, now = [await in_words(author, question, each[key]) for each in (before, after)]
    assert f"Было: {was} Стало: {now}" in shown


@every_field
async def test_edits_of_different_fields_both_survive(
    create: Create, connect: Connect, record_type: RecordType, question: Question
) -> None:
    record_id, before = await create(is_full=True)
    first, second = await connect(ORGANISER), await connect(SECOND_ORGANISER)
    others = [
        q
        for q in record_type.editing.form.questions
        if q.key in before and q is not question and q.when({}) and q.key not in REPLACING_FIELDS
    ]
    if question.key not in before or not others:
        pytest.skip("There are no two fields to edit.")
    plans = []
    for each in (question, others[0]):
        [new, *_] = await list_other_answers(first, each, before)
        plans.append(await plan_change(first, record_type, before, each.key, new))

    await second.start_editing(record_type, record_id)
    await second.fill(plans[1])
    await first.edit(record_type, record_id, plans[0])
    await second.submit()

    expected = {key: sample.value for plan in plans for key, sample in plan.items()}
    after = await first.read_answers(record_type, record_id)
    assert {key: after[key] for key in expected} == expected


@every_field
async def test_field_that_somebody_changed_meanwhile_is_asked_again(
    create: Create, connect: Connect, record_type: RecordType, question: Question
) -> None:
    record_id, before = await create(is_full=True)
    first, second, key = await connect(ORGANISER), await connect(SECOND_ORGANISER), question.key
    if key not in before:
        pytest.skip("The field is fixed.")
    others = await list_other_answers(first, question, before)
    firsts, seconds = others[0], others[-1]  # the same, if the field has only two values
    seconds_plan = await plan_change(second, record_type, before, key, seconds)

    await second.start_editing(record_type, record_id)
    await second.fill(seconds_plan)
    await first.edit(
        record_type, record_id, await plan_change(first, record_type, before, key, firsts)
    )
    shown = await second.submit()

    assert (await first.read_answers(record_type, record_id))[key] == firsts.value
    if firsts == seconds:
        assert await second.find_draft() is None, "Editors who agree are not asked again."
        return
    assert f"Ваш вариант: {await in_words(second, question, seconds.value)}" in shown
    await second.fill({key: seconds})
    await second.submit()
    assert (await first.read_answers(record_type, record_id))[key] == seconds.value


# History


async def correct_text(client: Client, record_type: RecordType, record_id: int) -> str:
    """Replace a text of a record, and return the old one."""
    answers = await client.read_answers(record_type, record_id)
    question = find_text_question(record_type, answers)
    [new, *_] = await list_other_answers(client, question, answers)
    await client.edit(record_type, record_id, {question.key: new})
    return answers[question.key]


@every_type
async def test_history_is_only_for_staff_and_the_author(
    world: World, connect: Connect, record_type: RecordType
) -> None:
    await start_and_consent(world, STRANGER)
    await add_organiser(world, MEMBER)
    author, editor = await connect(MEMBER), await connect(SECOND_ORGANISER)
    record_id = await author.create(record_type)
    old_text = await correct_text(editor, record_type, record_id)
    card, show_history = record_type.show(record_id), ShowHistory(record_id, record_type.name)
    assert old_text in await editor.press(ShowHistory)
    for account in (MEMBER, SECOND_ORGANISER):
        await remove_organiser(world, account)

    colleague = await connect(ORGANISER)
    await colleague.send(card)
    assert old_text in await colleague.press(ShowHistory)
    may_author_read = SAMPLE_WORD in await author.send(card)
    assert (old_text in await author.send(show_history)) == may_author_read
    for account in (OTHER_MEMBER, STRANGER, SECOND_ORGANISER):
        client = await connect(account)
        assert old_text not in await client.send(card)
        assert not client.find(ShowHistory)
        assert old_text not in await client.send(show_history)
        assert "Изменено" not in client.text


@every_type
async def test_staff_erase_old_values(
    world: World, connect: Connect, record_type: RecordType
) -> None:
    staff, member = await connect(ORGANISER), await connect(MEMBER)
    record_id = await staff.create(record_type)
    old_text = await correct_text(staff, record_type, record_id)
    answers = await staff.read_answers(record_type, record_id)
    await staff.press(ShowHistory)
    await staff.press(EraseOldValues)
    [agree] = staff.find(Confirm)

    await member.send(agree)
    assert old_text in str(await world.rows("SELECT * FROM changes"))

    shown = await staff.send(agree)
    assert old_text not in shown
    assert re.search("Изменено .* Ольга Секретарёва .*значения стёрты", shown)
    for table in ("changes", "journal", "outbox", "drafts"):
        assert old_text not in str(await world.rows(f"SELECT * FROM {table}")), table
    assert await staff.read_answers(record_type, record_id) == answers


# Deleting


async def create_and_send(client: Client, record_type: RecordType) -> int:
    """Create a record with every field filled in and, if it is scheduled, wait for its time."""
    record_id = await client.create(record_type, is_full=True)
    if await read_audience(client, record_type, record_id) == Audience():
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
            successor = (
                "(Ждём вашего ответа|Выполнить и сообщить): «.*?»|Идёт голосование .*? Идёт, срок"
                f"|{SAMPLE_WORD} FirstMeetingTitle Когда: .*? О собрании"
            )
            assert SAMPLE_WORD not in re.sub(successor, "", shown), button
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
        answers[q.key] for q in questions if q.input_kind is InputKind.FILE and q.when(answers)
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

    def list_holders() -> set[int]:
        return {
            message.chat_id
            for message in list_bot_messages(world, except_chat=ORGANISER)
            if any(word in f"{message.text} {message.content}" for word in (SAMPLE_WORD, *names))
        }

    if record_type.messages.notice:
        others = {*audience.person_ids} - {await author.read(lambda request: request.actor.id)}
        assert len(list_holders()) >= len(audience.organisation_ids) + len(others) > 0

    await author.delete(record_type, record_id)

    assert list_holders() == set()
    assert SAMPLE_WORD not in str(await world.rows("SELECT body FROM outbox"))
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
        world.clock.current_time += samples.FIRST_SAMPLE_PASSED_AFTER
        await world.settle()
    texts = [message.text for message in list_bot_messages(world, except_chat=ORGANISER)]
    assert SAMPLE_WORD not in str(texts)
    assert await world.rows("SELECT kind FROM jobs WHERE state = 'failed'") == []
