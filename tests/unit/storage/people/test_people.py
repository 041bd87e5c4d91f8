"""Storage of people, their consents and their current roles."""

from __future__ import annotations

import asyncio
from dataclasses import replace

import pytest

from bot.features.people.accounts.rules import Consent, RoleFacts
from bot.features.people.models import Person
from bot.lib.address import telegram_address
from tests.support.database import MINUTE, NOW, OTHER_INN, DatabaseHarness
from tests.support.engines import INTEGRITY_ERRORS

ACCOUNT = 7_123_456_789
CONSENT = Consent("2026-11", "ru", "ab" * 32, NOW)
NAME = "Ёлочка 🎄"


async def add_person(db: DatabaseHarness, ref: str = "ref-yolka") -> Person | None:
    return await db.run(
        lambda s: s.people.add_with_identity(
            telegram_address(ACCOUNT), ref=ref, name=NAME, language="ru", now=NOW
        )
    )


async def add_person_with_consent(db: DatabaseHarness) -> Person:
    person = await add_person(db)
    await db.run(lambda s: s.people.record_consent(1, CONSENT))
    return person


async def find_roles(db: DatabaseHarness) -> RoleFacts | None:
    return await db.run(lambda s: s.people.find_role_facts(telegram_address(ACCOUNT)))


async def test_person_round_trip(db: DatabaseHarness):
    expected = Person(1, "ref-yolka", NAME, "ru")

    assert await add_person(db) == expected
    assert await db.run(lambda s: s.people.get(1)) == expected
    assert await db.run(lambda s: s.people.find_by_address(telegram_address(ACCOUNT))) == expected
    assert await db.run(lambda s: s.people.find_by_address(telegram_address(ACCOUNT + 1))) is None


async def test_concurrent_registrations_of_an_account_create_one_person(db: DatabaseHarness):
    people = await asyncio.gather(*(add_person(db, ref=f"ref-{n}") for n in range(20)))

    assert sum(person is not None for person in people) == 1


async def test_name_and_language_can_be_changed(db: DatabaseHarness):
    await add_person(db)
    await db.run(lambda s: s.people.rename(1, "Демидова Ёлка"))
    await db.run(lambda s: s.people.set_language(1, "en"))

    changed = await db.run(lambda s: s.people.get(1))
    assert (changed.name, changed.language) == ("Демидова Ёлка", "en")


async def test_new_consent_supersedes_the_previous_one(db: DatabaseHarness):
    await add_person(db)
    await db.run(lambda s: s.people.record_consent(1, CONSENT))

    newer = replace(CONSENT, version="2027-01")
    await db.run(lambda s: s.people.record_consent(1, newer))
    assert db.rows("SELECT version FROM consents WHERE withdrawn_at IS NULL") == [(newer.version,)]
    assert db.rows("SELECT COUNT(*) FROM consents") == [(2,)]


async def test_roles_reflect_organiser_and_voting_status(db: DatabaseHarness):
    person = await add_person_with_consent(db)
    no_roles = RoleFacts(
        replace(person, has_signed_in=True), is_organiser=False, votes=None, has_applied=False
    )
    assert await find_roles(db) == no_roles

    await db.run(lambda s: s.organisers.add(1, NOW))
    assert await find_roles(db) == replace(no_roles, is_organiser=True)

    organisation = await db.add_organisation()
    await db.add_representative(organisation, 1)
    assert (await find_roles(db)).votes is True


async def test_voting_status_requires_a_voting_organisation(db: DatabaseHarness):
    await add_person_with_consent(db)
    observer = await db.add_organisation()
    db.execute("UPDATE organisations SET status = 'observes'")
    await db.add_representative(observer, 1)
    assert (await find_roles(db)).votes is False

    await db.add_representative(await db.add_organisation(OTHER_INN), 1)
    assert (await find_roles(db)).votes is True


async def test_listing_for_a_former_participant_gives_no_role(db: DatabaseHarness):
    await add_person_with_consent(db)
    await db.add_representative(await db.add_organisation(), 1)
    db.execute("UPDATE organisations SET status = 'former'")

    assert (await find_roles(db)).votes is None


async def test_unreachable_since_records_the_first_failure(db: DatabaseHarness):
    await add_person_with_consent(db)
    for failed_at in (NOW, NOW + MINUTE):
        await db.run(lambda s, failed_at=failed_at: s.people.mark_unreachable(1, failed_at))
    ((since,),) = db.rows("SELECT unreachable_since FROM identities")
    assert since == NOW.timestamp() * 1_000_000

    changed = [await db.run(lambda s: s.people.mark_reachable(1)) for _ in range(2)]
    assert changed == [True, False]


async def test_constraint_rejects_an_erased_person_with_a_name(db: DatabaseHarness):
    await add_person_with_consent(db)

    with pytest.raises(INTEGRITY_ERRORS, match=r"(?i)check"):
        db.execute("UPDATE people SET erased_at = 1")
