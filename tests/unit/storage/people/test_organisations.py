"""Storage of organisations and representatives, one of whom holds the vote."""

from __future__ import annotations

import asyncio
from dataclasses import replace
from datetime import date, timedelta

import pytest

from bot.address import telegram_address
from bot.people.organisations.rules import (
    Authority,
    Basis,
    MembershipChange,
    Organisation,
    OrganisationStatus,
    Representative,
)
from storage.store import Store
from tests.support.database import INN, NOW, OTHER_INN, TECHNOPARK, DatabaseHarness
from tests.support.engines import INTEGRITY_ERRORS

ENTREPRENEUR = replace(
    TECHNOPARK,
    inn="049900001242",
    ogrn="304540600000123",
    kpp=None,
    full_name='Индивидуальный предприниматель <b>Ёлкина</b> & "Ко"',
    short_name="ИП «Ёлкина» №\u00a01 — 𝕏",
    legal_form="ip",
    offers=None,
    needs="Первая строка\nВторая строка",
)
POWER_OF_ATTORNEY = Authority(
    Basis.POWER_OF_ATTORNEY, "14-ё/26", date(2026, 2, 28), date(2028, 2, 29), "document:BQACAgIAAxk"
)


async def voter_ids(db: DatabaseHarness, organisation_id: int) -> list[int]:
    representatives = await db.run(lambda s: s.organisations.list_representatives(organisation_id))
    return [
        representative.person_id for representative in representatives if representative.is_voting
    ]


async def add_team(db: DatabaseHarness, count: int) -> tuple[int, dict[int, int]]:
    """Return the organisation id and {person id: mandate id}; the first person votes."""
    organisation = await db.add_organisation()
    people = await db.add_people(count)
    mandate_ids = {person: await db.add_representative(organisation, person) for person in people}
    return organisation, {
        person: mandate_id for person, mandate_id in mandate_ids.items() if mandate_id is not None
    }


@pytest.mark.parametrize(("details", "votes"), [(TECHNOPARK, True), (ENTREPRENEUR, False)])
async def test_organisation_round_trip(db: DatabaseHarness, details, votes):
    def operation(store: Store) -> tuple[Organisation | None, Organisation | None]:
        organisation_id = store.organisations.add(details, votes=votes)
        by_inn = store.organisations.find_by_inn(details.inn)
        return store.organisations.get(organisation_id or 0), by_inn

    organisation = Organisation(1, details, votes, OrganisationStatus.CONFIRMED)
    assert await db.run(operation) == (organisation, organisation)


async def test_unknown_organisation_is_not_found(db: DatabaseHarness):
    assert await db.run(lambda s: s.organisations.find(404)) is None
    assert await db.run(lambda s: s.organisations.find_by_inn(INN)) is None
    assert await db.run(lambda s: s.organisations.list_representatives(404)) == []


async def test_only_one_concurrent_insert_of_an_inn_succeeds(db: DatabaseHarness):
    ids = await asyncio.gather(*(db.add_organisation() for _ in range(20)))

    assert sorted(number or 0 for number in ids) == [0] * 19 + [1]


@pytest.mark.parametrize("inn", ["", "549900001", "54990000180", "5499000012420"])
async def test_constraint_rejects_an_inn_of_invalid_length(db: DatabaseHarness, inn: str):
    with pytest.raises(INTEGRITY_ERRORS, match=r"(?i)check"):
        await db.add_organisation(inn)


async def test_representative_round_trip(db: DatabaseHarness):
    organisation = await db.add_organisation()
    (anna,) = await db.add_people(1)
    mandate_id = await db.add_representative(
        organisation,
        anna,
        position="И. о. «директора»",
        phone="+73830000001;ext=12",
        email="ёлка@пример.рф",
        authority=POWER_OF_ATTORNEY,
    )

    representatives = await db.run(lambda s: s.organisations.list_representatives(organisation))
    assert representatives == [
        Representative(
            id=mandate_id,
            organisation_id=organisation,
            person_id=anna,
            ref="ref-0",
            name="Имя-0",
            language="ru",
            position="И. о. «директора»",
            phone="+73830000001;ext=12",
            email="ёлка@пример.рф",
            authority=POWER_OF_ATTORNEY,
            is_voting=True,
            channel="telegram",
            has_account=True,
        )
    ]


@pytest.mark.parametrize(
    "authority",
    [
        Authority(Basis.POWER_OF_ATTORNEY),
        replace(POWER_OF_ATTORNEY, issued=None),
        Authority(Basis.POWER_OF_ATTORNEY, "14"),
    ],
)
async def test_power_of_attorney_requires_an_issue_date(db: DatabaseHarness, authority: Authority):
    organisation = await db.add_organisation()
    (anna,) = await db.add_people(1)

    with pytest.raises(INTEGRITY_ERRORS, match=r"(?i)check"):
        await db.add_representative(organisation, anna, authority=authority)


async def test_only_the_first_representative_gets_the_vote(db: DatabaseHarness):
    organisation, team = await add_team(db, 3)

    assert await voter_ids(db, organisation) == list(team)[:1]


async def test_one_of_concurrently_added_representatives_gets_the_vote(db: DatabaseHarness):
    organisation = await db.add_organisation()
    people = await db.add_people(10)
    await asyncio.gather(*(db.add_representative(organisation, person) for person in people))

    assert len(await voter_ids(db, organisation)) == 1
    assert len(db.rows("SELECT id FROM representatives")) == 10


async def test_person_has_one_mandate_per_organisation(db: DatabaseHarness):
    organisation = await db.add_organisation()
    (anna,) = await db.add_people(1)
    mandate_ids = await asyncio.gather(
        *(db.add_representative(organisation, anna) for _ in range(5))
    )

    assert sorted(mandate_id or 0 for mandate_id in mandate_ids) == [0, 0, 0, 0, 1]


async def test_person_can_vote_for_two_organisations(db: DatabaseHarness):
    (anna,) = await db.add_people(1)
    organisation_ids = [await db.add_organisation(inn) for inn in (INN, OTHER_INN)]
    for organisation in organisation_ids:
        await db.add_representative(organisation, anna)

    assert [await voter_ids(db, organisation) for organisation in organisation_ids] == [
        [anna],
        [anna],
    ]
    represented = await db.run(lambda s: s.organisations.list_for_person(anna))
    assert [organisation.details.inn for organisation in represented] == [INN, OTHER_INN]


async def test_constraint_rejects_a_second_voting_representative(db: DatabaseHarness):
    await add_team(db, 2)

    with pytest.raises(INTEGRITY_ERRORS, match=r"(?i)unique"):
        db.execute("UPDATE representatives SET is_voting = 1")


async def test_handover_moves_the_vote_and_its_holder_is_listed_first(db: DatabaseHarness):
    organisation, team = await add_team(db, 3)
    chair, _, third = team

    await db.run(lambda s: s.mandates.give_vote(organisation, team[third]))
    assert await voter_ids(db, organisation) == [third]
    representatives = await db.run(lambda s: s.organisations.list_representatives(organisation))
    assert [representative.person_id for representative in representatives] == [third, chair, 2]


async def test_vacant_vote_passes_to_the_longest_serving_colleague(db: DatabaseHarness):
    organisation, team = await add_team(db, 3)
    chair, second, third = team

    async def promote(leaver: int) -> bool:
        await db.run(lambda s: s.people.erase(leaver, NOW))
        return await db.run(lambda s: s.organisations.reassign_vacant_vote(organisation))

    assert not await db.run(lambda s: s.organisations.reassign_vacant_vote(organisation))
    assert await promote(chair)
    assert await voter_ids(db, organisation) == [second]
    assert await promote(second)
    assert await voter_ids(db, organisation) == [third]
    assert not await promote(third)
    assert await voter_ids(db, organisation) == []


async def test_newcomer_to_an_empty_organisation_gets_the_vote(db: DatabaseHarness):
    organisation, team = await add_team(db, 1)
    await db.run(lambda s: s.people.erase(next(iter(team)), NOW))
    newcomer = await db.run(
        lambda s: s.people.add_with_identity(
            telegram_address(7), ref="ref-7", name="Новая", language="ru", now=NOW
        )
    )
    await db.add_representative(organisation, newcomer.id)

    assert await voter_ids(db, organisation) == [newcomer.id]


async def test_status_history_is_chronological(db: DatabaseHarness):
    organisation = await db.add_organisation()
    history = [
        MembershipChange(NOW, OrganisationStatus.CONFIRMED, ""),
        MembershipChange(
            NOW + timedelta(days=1), OrganisationStatus.SUSPENDED, "Взносы «не» уплачены"
        ),
        MembershipChange(NOW + timedelta(days=2), OrganisationStatus.CONFIRMED, "Уплачены"),
    ]
    for change in history:
        await db.run(
            lambda s, change=change: s.organisations.update_status(
                organisation, change.status, actor_ref="ref-0", now=change.at, reason=change.reason
            )
        )

    assert await db.run(lambda s: s.organisations.list_membership_changes(organisation)) == history
    saved = await db.run(lambda s: s.organisations.get(organisation))
    assert saved.status is OrganisationStatus.CONFIRMED


async def test_status_history_requires_an_existing_organisation(db: DatabaseHarness):
    with pytest.raises(INTEGRITY_ERRORS, match=r"(?i)foreign key"):
        await db.run(
            lambda s: s.organisations.update_status(
                404, OrganisationStatus.EXCLUDED, actor_ref="x", now=NOW
            )
        )
