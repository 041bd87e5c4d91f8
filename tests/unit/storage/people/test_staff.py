"""Storage of organisers, pending appointments and the first organiser's code."""

from __future__ import annotations

import asyncio
from datetime import datetime

import pytest

from bot.address import telegram_address
from bot.people.staff.rules import SETUP_CODE_TTL, Organiser
from tests.support.database import MICROSECOND, MINUTE, NOW, DatabaseHarness
from tests.support.engines import INTEGRITY_ERRORS

CODE = "not-a-secret-of-anybody"


async def redeem_code(db: DatabaseHarness, now: datetime = NOW, code: str = CODE) -> bool:
    return await db.run(lambda s: s.organisers.redeem_setup_code(code, now))


async def save_code(db: DatabaseHarness, now: datetime = NOW, code: str = CODE) -> None:
    await db.run(lambda s: s.organisers.save_setup_code(code, now))


async def test_only_one_concurrent_use_of_a_code_succeeds(db: DatabaseHarness):
    await save_code(db)
    outcomes = await asyncio.gather(*(redeem_code(db) for _ in range(20)))

    assert outcomes.count(True) == 1
    assert not await redeem_code(db)


@pytest.mark.parametrize("wrong_code", ["", CODE.upper(), CODE + " ", "%", "' OR 1=1 --", "х" * 64])
async def test_wrong_code_is_rejected_and_the_right_one_stays_valid(
    db: DatabaseHarness, wrong_code: str
):
    await save_code(db)

    assert not await redeem_code(db, code=wrong_code)
    assert await redeem_code(db)


async def test_code_expires_after_30_minutes(db: DatabaseHarness):
    assert SETUP_CODE_TTL == 30 * MINUTE
    await save_code(db)

    assert not await redeem_code(db, NOW + SETUP_CODE_TTL)
    assert await redeem_code(db, NOW + SETUP_CODE_TTL - MICROSECOND)


async def test_new_code_invalidates_the_previous_one(db: DatabaseHarness):
    await save_code(db, code="first")
    await save_code(db, code="second")

    assert not await redeem_code(db, code="first")
    assert await redeem_code(db, code="second")


async def test_adding_an_organiser_invalidates_the_code_permanently(db: DatabaseHarness):
    anna, boris = await db.add_people(2)
    await save_code(db)
    assert await db.run(lambda s: s.organisers.add(anna, NOW))
    assert not await redeem_code(db)

    await db.run(lambda s: s.organisers.add(boris, NOW))
    await db.run(lambda s: s.organisers.remove(anna, NOW))
    await db.run(lambda s: s.organisers.remove(boris, NOW))
    assert not await redeem_code(db)


async def test_code_is_invalid_while_an_organiser_exists(db: DatabaseHarness):
    (anna,) = await db.add_people(1)
    await db.run(lambda s: s.organisers.add(anna, NOW))
    await save_code(db)

    assert not await redeem_code(db)


async def test_code_is_not_stored_in_plain_text(db: DatabaseHarness):
    await save_code(db)
    await redeem_code(db)
    await db.database.close()

    assert CODE.encode() not in b"".join(p.read_bytes() for p in db.path.parent.iterdir())


async def test_organiser_is_added_only_once(db: DatabaseHarness):
    (anna,) = await db.add_people(1)
    assert not await db.run(lambda s: s.organisers.has_any())
    outcomes = await asyncio.gather(
        *(db.run(lambda s: s.organisers.add(anna, NOW)) for _ in range(5))
    )

    assert outcomes.count(True) == 1
    assert await db.run(lambda s: s.organisers.has_any())
    assert await db.run(lambda s: s.organisers.list_all()) == [
        Organiser(anna, "ref-0", "Имя-0", "ru", NOW)
    ]


async def test_reappointed_organiser_is_listed_last(db: DatabaseHarness):
    anna, boris = await db.add_people(2)
    for person in (anna, boris):
        await db.run(lambda s, person=person: s.organisers.add(person, NOW))

    removed = [await db.run(lambda s: s.organisers.remove(anna, NOW)) for _ in range(2)]
    assert removed == [True, False]
    assert await db.run(lambda s: s.organisers.add(anna, NOW + MINUTE))
    organisers = await db.run(lambda s: s.organisers.list_all())
    assert [organiser.person_id for organiser in organisers] == [boris, anna]


async def test_organiser_must_be_an_existing_person(db: DatabaseHarness):
    with pytest.raises(INTEGRITY_ERRORS, match=r"(?i)foreign key"):
        await db.run(lambda s: s.organisers.add(404, NOW))


async def test_appointment_is_created_and_consumed_only_once(db: DatabaseHarness):
    appointed = [
        await db.run(lambda s: s.organisers.appoint(telegram_address(2**40), NOW)) for _ in range(2)
    ]
    assert appointed == [True, False]
    assert await db.run(lambda s: s.organisers.list_appointments()) == [telegram_address(2**40)]

    used = await asyncio.gather(
        *(
            db.run(lambda s: s.organisers.delete_appointment(telegram_address(2**40)))
            for _ in range(5)
        )
    )
    assert used.count(True) == 1
    assert await db.run(lambda s: s.organisers.list_appointments()) == []


async def test_pending_appointment_does_not_invalidate_the_code(db: DatabaseHarness):
    await save_code(db)
    await db.run(lambda s: s.organisers.appoint(telegram_address(101), NOW))

    assert not await db.run(lambda s: s.organisers.has_any())
    assert await redeem_code(db)
