"""Form drafts: one open form per person."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.framework.forms.draft import Control, Draft, FormState, Replacement
from bot.framework.forms.engine import REVIEW_STEP
from tests.support.database import NOW, DatabaseHarness
from tests.support.engines import INTEGRITY_ERRORS

APPLICATION_DRAFT = Draft(
    "application", 0, "kpp", {"inn": "5499000018", "full_name": "АО «Ёж» & <b>"}, 3
)
REPLY_DRAFT = Draft("reply", 7, "text", {}, 1)
ANNA, BORIS = 1, 2


@pytest.fixture
async def drafts_db(db: DatabaseHarness) -> DatabaseHarness:
    """A database with two people."""
    assert await db.add_people(2) == [ANNA, BORIS]
    return db


async def save_draft(
    db: DatabaseHarness, draft: Draft, minutes: int = 0, person_id: int = ANNA
) -> None:
    saved_at = NOW + timedelta(minutes=minutes)
    await db.run(lambda s: s.drafts.close_open(person_id, unless=draft))
    await db.run(lambda s: s.drafts.save(person_id, draft, saved_at, is_open=True))


async def find_open_draft(db: DatabaseHarness, person_id: int = ANNA) -> Draft | None:
    return await db.run(lambda s: s.drafts.find_open(person_id))


async def test_draft_round_trip(drafts_db: DatabaseHarness):
    await save_draft(drafts_db, APPLICATION_DRAFT)

    assert await find_open_draft(drafts_db) == APPLICATION_DRAFT
    assert await find_open_draft(drafts_db, BORIS) is None


async def test_saving_replaces_the_previous_version(drafts_db: DatabaseHarness):
    await save_draft(drafts_db, APPLICATION_DRAFT)
    updated = replace(APPLICATION_DRAFT, step=REVIEW_STEP, answers={"kpp": ""}, version=4)
    await save_draft(drafts_db, updated)

    assert await find_open_draft(drafts_db) == updated
    assert await drafts_db.run(lambda s: s.drafts.list_for_person(ANNA)) == [updated]


async def test_opening_another_form_preserves_the_interrupted_draft(drafts_db: DatabaseHarness):
    await save_draft(drafts_db, APPLICATION_DRAFT)
    await save_draft(drafts_db, REPLY_DRAFT)

    assert await find_open_draft(drafts_db) == REPLY_DRAFT
    assert await drafts_db.run(lambda s: s.drafts.find(ANNA, "application", 0)) == APPLICATION_DRAFT
    assert await drafts_db.run(lambda s: s.drafts.list_for_person(ANNA)) == [
        REPLY_DRAFT,
        APPLICATION_DRAFT,
    ]
    await save_draft(drafts_db, APPLICATION_DRAFT)
    assert await find_open_draft(drafts_db) == APPLICATION_DRAFT


async def test_saving_from_a_page_leaves_the_open_form_open(drafts_db: DatabaseHarness):
    await save_draft(drafts_db, APPLICATION_DRAFT)
    await drafts_db.run(lambda s: s.drafts.save(ANNA, APPLICATION_DRAFT, NOW, is_open=False))
    await drafts_db.run(lambda s: s.drafts.save(ANNA, REPLY_DRAFT, NOW, is_open=False))

    assert await find_open_draft(drafts_db) == APPLICATION_DRAFT


async def test_each_subject_has_its_own_draft(drafts_db: DatabaseHarness):
    other_subject = replace(REPLY_DRAFT, subject=8, answers={"text": "О восьмой"})
    await save_draft(drafts_db, REPLY_DRAFT)
    await save_draft(drafts_db, other_subject)

    assert await drafts_db.run(lambda s: s.drafts.list_for_person(ANNA)) == [
        other_subject,
        REPLY_DRAFT,
    ]
    assert await drafts_db.run(lambda s: s.drafts.find(ANNA, "reply", 7)) == REPLY_DRAFT
    assert await drafts_db.run(lambda s: s.drafts.find(ANNA, "reply", 9)) is None


async def test_constraint_rejects_a_second_open_form(drafts_db: DatabaseHarness):
    await save_draft(drafts_db, APPLICATION_DRAFT)
    await save_draft(drafts_db, REPLY_DRAFT)

    with pytest.raises(INTEGRITY_ERRORS, match=r"(?i)unique"):
        drafts_db.execute("UPDATE drafts SET is_open = 1")


async def test_drafts_of_different_people_are_independent(drafts_db: DatabaseHarness):
    await save_draft(drafts_db, APPLICATION_DRAFT)
    await save_draft(drafts_db, replace(APPLICATION_DRAFT, step="inn"), person_id=BORIS)
    await drafts_db.run(lambda s: s.drafts.delete(ANNA, APPLICATION_DRAFT))

    assert await find_open_draft(drafts_db) is None
    assert (await find_open_draft(drafts_db, BORIS)).step == "inn"


async def test_leaving_all_forms_preserves_only_drafts_with_answers(drafts_db: DatabaseHarness):
    await save_draft(drafts_db, APPLICATION_DRAFT)
    await save_draft(drafts_db, REPLY_DRAFT)
    await drafts_db.run(lambda s: s.drafts.close_open(ANNA))
    await drafts_db.run(lambda s: s.drafts.delete_expired_unchanged(NOW + timedelta(days=2)))

    assert await find_open_draft(drafts_db) is None
    assert await drafts_db.run(lambda s: s.drafts.list_for_person(ANNA)) == [APPLICATION_DRAFT]


async def test_deleted_draft_can_be_started_again(drafts_db: DatabaseHarness):
    await save_draft(drafts_db, APPLICATION_DRAFT)
    await drafts_db.run(lambda s: s.drafts.delete(ANNA, APPLICATION_DRAFT))
    assert await drafts_db.run(lambda s: s.drafts.list_for_person(ANNA)) == []

    await save_draft(drafts_db, replace(APPLICATION_DRAFT, version=1))
    assert (await find_open_draft(drafts_db)).version == 1


async def test_drafts_are_listed_most_recently_saved_first(drafts_db: DatabaseHarness):
    reply_draft = replace(REPLY_DRAFT, answers={"text": "да"})
    await save_draft(drafts_db, reply_draft, minutes=1)
    await save_draft(drafts_db, APPLICATION_DRAFT, minutes=2)
    await save_draft(drafts_db, reply_draft, minutes=3)
    await drafts_db.run(lambda s: s.drafts.close_open(ANNA))

    assert await drafts_db.run(lambda s: s.drafts.list_for_person(ANNA)) == [
        reply_draft,
        APPLICATION_DRAFT,
    ]
    assert await drafts_db.run(lambda s: s.drafts.list_for_person(BORIS)) == []


async def test_draft_requires_an_existing_person(drafts_db: DatabaseHarness):
    with pytest.raises(INTEGRITY_ERRORS, match=r"(?i)foreign key"):
        await save_draft(drafts_db, APPLICATION_DRAFT, person_id=404)


async def test_control_is_stored_apart_from_the_answers(drafts_db: DatabaseHarness):
    initial = Control(hidden=frozenset({"kpp", "ogrn"}), preset="7")
    waiting = Replacement(FormState({"inn": "1"}, initial), "inbox_item:3")
    control = replace(initial, typed_day=NOW.date(), is_late=True, warned=5, waiting=waiting)
    draft = replace(APPLICATION_DRAFT, control=control, initial_control=initial)

    await save_draft(drafts_db, draft)

    assert await find_open_draft(drafts_db) == draft
