"""Words that stand under a member's name are changed by nobody but their author."""

from __future__ import annotations

import pytest

from bot.framework.records.callbacks import EditRecord, RemoveRecord
from bot.framework.records.declaration import RecordType
from tests.support.labels import ru
from tests.support.plugins import ALL_FEATURES
from tests.support.records.clients import ChatClient, Client
from tests.support.records.every_type import (
    Connect,
    correct_text,
    find_text_question,
    has_members_words,
    list_other_answers,
)
from tests.support.records.setup import MEMBERS
from tests.support.steps.voters import VOTER_BASE, add_representative
from tests.support.users import COLLEAGUE, ORGANISER, SECOND_ORGANISER, participant
from tests.support.world import World

_TYPES = {name: each for name, each in ALL_FEATURES.record_types.items() if has_members_words(each)}
_ENTERED_TYPES = {
    name: each for name, each in _TYPES.items() if "is_entered" in each.model.__annotations__
}
every_type = pytest.mark.parametrize("record_type", _TYPES.values(), ids=_TYPES)
every_entered_type = pytest.mark.parametrize(
    "record_type", _ENTERED_TYPES.values(), ids=_ENTERED_TYPES
)


async def find_author(world: World) -> int:
    """Return the representative of the organisation for which test records are made."""
    first = await ChatClient(world, ORGANISER).read(lambda r: r.store.organisations.list_all()[0])
    return next(each for each in MEMBERS if participant(each - VOTER_BASE).short_name == first.name)


async def write(world: World, connect: Connect, record_type: RecordType) -> tuple[Client, int]:
    """Let a member with a colleague create a record; return the author and the record's id."""
    account = await find_author(world)
    await add_representative(world, account - VOTER_BASE, COLLEAGUE)
    opener = await (await connect(ORGANISER)).build_opener(record_type)
    author = await connect(account)
    await author.submit_new(record_type, opener)
    return author, 1


async def is_entered(client: Client, record_type: RecordType, record_id: int) -> bool:
    return await client.read(lambda request: record_type.get(request, record_id).is_entered)


def count_news(world: World, account: int, start: str) -> int:
    return sum(start in message["text"] for message in world.messages(account))


@every_type
@pytest.mark.parametrize("account", [ORGANISER, COLLEAGUE], ids=["organiser", "colleague"])
async def test_nobody_else_can_open_the_edit(
    world: World, connect: Connect, record_type: RecordType, account: int
) -> None:
    _author, record_id = await write(world, connect, record_type)
    other = await connect(account)

    await other.send(record_type.show(record_id))
    assert not other.find(EditRecord, record_type=record_type.name)
    assert bool(other.find(RemoveRecord)) == (account == ORGANISER)
    await other.send(EditRecord(record_id, record_type.name))
    assert await other.find_draft() is None


@every_entered_type
async def test_the_author_edits_and_is_told_of_a_deletion(
    world: World, connect: Connect, record_type: RecordType
) -> None:
    author, record_id = await write(world, connect, record_type)
    old_text = await correct_text(author, record_type, record_id)
    assert old_text not in (await author.read_answers(record_type, record_id)).values()
    await add_representative(world, author.account - VOTER_BASE, SECOND_ORGANISER)

    await (await connect(SECOND_ORGANISER)).delete(record_type, record_id)

    assert count_news(world, author.account, "Организаторы удалили") == 1


@every_entered_type
async def test_an_entry_of_staff_is_marked_until_a_representative_rewrites_it(
    world: World, connect: Connect, record_type: RecordType
) -> None:
    staff = await connect(ORGANISER)
    record_id = await staff.create(record_type)
    member = await connect(await find_author(world))
    await correct_text(staff, record_type, record_id)
    assert await is_entered(staff, record_type, record_id)
    assert count_news(world, member.account, "Организаторы исправили") == 1

    await correct_text(member, record_type, record_id)

    assert not await is_entered(staff, record_type, record_id)
    assert ru("record-is-fixed") in await staff.send(EditRecord(record_id, record_type.name))


@every_entered_type
async def test_an_old_draft_does_not_overwrite_the_members_words(
    world: World, connect: Connect, record_type: RecordType
) -> None:
    record_id = await (await connect(ORGANISER)).create(record_type)
    staff, member = await connect(ORGANISER), await connect(await find_author(world))
    before = await staff.read_answers(record_type, record_id)
    question = find_text_question(record_type, before)
    *_, staffs_text = await list_other_answers(staff, question, before)
    await staff.start_editing(record_type, record_id)
    await correct_text(member, record_type, record_id)
    members_words = await staff.read_answers(record_type, record_id)

    await staff.fill({question.key: staffs_text})
    await staff.submit()

    assert await staff.read_answers(record_type, record_id) == members_words
