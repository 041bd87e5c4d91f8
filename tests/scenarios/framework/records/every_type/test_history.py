"""Who sees the History of a record, and how its old values are erased."""

from __future__ import annotations

import re

from bot.framework.confirmation import Confirm
from bot.framework.records.callbacks import (
    EditRecord,
    EraseOldValues,
    ShowHistory,
)
from bot.framework.records.declaration import RecordType
from bot.sandbox.demo.cluster import start_and_consent
from tests.support.records.every_type import (
    Connect,
    correct_text,
    every_type,
)
from tests.support.records.setup import MEMBERS
from tests.support.steps.staff import add_organiser, remove_organiser
from tests.support.users import ORGANISER, SECOND_ORGANISER, STRANGER
from tests.support.world import World

MEMBER, OTHER_MEMBER, *_ = MEMBERS


@every_type
async def test_history_is_only_for_staff_and_an_author_who_may_still_edit(
    world: World, connect: Connect, record_type: RecordType
) -> None:
    await start_and_consent(world, STRANGER)
    await add_organiser(world, MEMBER)
    author, editor = await connect(MEMBER), await connect(SECOND_ORGANISER)
    record_id = await author.create(record_type)
    if record_type.name == "inbox_item":  # only its sender rewords a message
        editor = author
    old_text = await correct_text(editor, record_type, record_id)
    card, show_history = record_type.show(record_id), ShowHistory(record_id, record_type.name)
    assert old_text in await editor.press(ShowHistory)
    for account in (MEMBER, SECOND_ORGANISER):
        await remove_organiser(world, account)

    colleague = await connect(ORGANISER)
    await colleague.send(card)
    assert old_text in await colleague.press(ShowHistory)
    await author.send(card)
    may_author_edit = bool(author.find(EditRecord))
    assert (old_text in await author.send(show_history)) == may_author_edit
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
