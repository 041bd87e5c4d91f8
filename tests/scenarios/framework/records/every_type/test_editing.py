"""Every field of the form that creates a record can be edited, and History shows it."""

from __future__ import annotations

import pytest

from bot.framework.forms.draft import FormState
from bot.framework.forms.question_types import Question
from bot.framework.records.callbacks import (
    ShowHistory,
)
from bot.framework.records.declaration import RecordType
from tests.support.records.every_type import (
    FIXED_FIELDS,
    Connect,
    Create,
    every_kind_of_field,
    in_words,
    list_other_answers,
    plan_change,
)
from tests.support.users import ORGANISER
from tests.support.world import World


def list_changed_keys(before: dict[str, str], after: dict[str, str]) -> set[str]:
    return {key for key in {*before, *after} if before.get(key) != after.get(key)}


@every_kind_of_field
@pytest.mark.parametrize(
    "is_full", [pytest.param(False, marks=pytest.mark.nightly), True], ids=["defaults", "full"]
)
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
            f"{key} cannot be edited: add it to `to_answers`, or with its rule to FIXED_FIELDS."
        )
        return
    assert key not in FIXED_FIELDS
    author = await connect(ORGANISER)
    [new, *_] = await list_other_answers(author, question, before)
    await author.edit(
        record_type, record_id, await plan_change(author, record_type, before, key, new)
    )

    after = await author.read_answers(record_type, record_id)
    assert after[key] == new.value, f"{key} was not saved: see the form's mapping and the query."
    dependent = {
        q.key
        for q in record_type.editing.form.questions
        if q.when(FormState(before)) != q.when(FormState(after))
    }
    if key == "meeting_start":  # a meeting's own reply date moves with it
        dependent.add("meeting_reply_by")
    assert list_changed_keys(before, after) - dependent == {key}
    await author.send(record_type.show(record_id))
    shown = await author.press(ShowHistory)
    was, now = [await in_words(author, question, each[key]) for each in (before, after)]
    # A chat joins the lines of an entry with dots.
    assert f"Было: {was} Стало: {now}".replace(" · ", " ") in shown.replace(" · ", " ")
