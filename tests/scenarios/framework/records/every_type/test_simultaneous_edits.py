"""Two people edit a record at once, and neither overwrites the other unseen."""

from __future__ import annotations

import pytest

from bot.framework.forms.draft import FormState
from bot.framework.forms.question_types import Question
from bot.framework.records.declaration import RecordType
from tests.support.labels import ru
from tests.support.records.every_type import (
    REPLACING_FIELDS,
    Connect,
    Create,
    every_kind_of_field,
    in_words,
    list_other_answers,
    plan_change,
)
from tests.support.users import ORGANISER, SECOND_ORGANISER

GOVERNING_FIELDS = REPLACING_FIELDS | {"ballot_kind"}
"""Changing one of these ends other fields: a choice that becomes a motion has no options."""


@pytest.fixture(autouse=True)
def _skip_words_of_one_person(record_type: RecordType) -> None:
    if record_type.name == "inbox_item":
        pytest.skip("Only its sender edits a message: see test_authorship.py.")


@every_kind_of_field
async def test_edits_of_different_fields_both_survive(
    create: Create, connect: Connect, record_type: RecordType, question: Question
) -> None:
    record_id, before = await create(is_full=True)
    first, second = await connect(ORGANISER), await connect(SECOND_ORGANISER)
    others = [
        q
        for q in record_type.editing.form.questions
        if q.key in before
        and q is not question
        and q.when(FormState())
        and q.key not in GOVERNING_FIELDS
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
    if ru("press-outdated") in await second.submit():  # its review had the old title or notice
        await second.submit()

    expected = {key: sample.value for plan in plans for key, sample in plan.items()}
    after = await first.read_answers(record_type, record_id)
    assert {key: after[key] for key in expected} == expected


@every_kind_of_field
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
    if (await first.read_answers(record_type, record_id))[key] == seconds.value:
        pytest.skip("The chat has saved it at once.")
    await first.edit(
        record_type, record_id, await plan_change(first, record_type, before, key, firsts)
    )
    shown = await second.submit()

    assert (await first.read_answers(record_type, record_id))[key] == firsts.value
    if firsts == seconds:
        if ru("press-outdated") in shown:  # its review showed a change that is none any more
            await second.submit()
        assert await second.find_draft() is None, "Editors who agree are not asked again."
        return
    assert f"Ваш вариант: {await in_words(second, question, seconds.value)}" in shown
    await second.fill({key: seconds})
    await second.submit()
    assert (await first.read_answers(record_type, record_id))[key] == seconds.value
