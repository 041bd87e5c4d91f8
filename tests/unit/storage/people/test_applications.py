"""Storage of applications: uniqueness, decisions, questions and the review queue."""

from __future__ import annotations

import asyncio
from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from bot.people.applications.rules import (
    PENDING_STATUSES,
    Application,
    ApplicationKind,
    ApplicationStatus,
)
from bot.refusal import Refusal
from storage.store import Store
from tests.support.database import (
    APPLICATION_ANSWERS,
    INN,
    NOW,
    OTHER_INN,
    TECHNOPARK,
    DatabaseHarness,
)
from tests.support.engines import INTEGRITY_ERRORS

LATER = NOW + timedelta(hours=1)


async def decide(
    db: DatabaseHarness, application_id: int | None, status: ApplicationStatus, **kwargs: Any
) -> bool:
    params = {"decided_by": None, "now": LATER} | kwargs
    return await db.run(lambda s: s.applications.decide(application_id, status, **params))


async def get_application(db: DatabaseHarness, application_id: int | None) -> Application:
    application = await db.run(lambda s: s.applications.get(application_id))
    assert application is not None
    return application


async def test_application_round_trip(db: DatabaseHarness):
    (anna,) = await db.add_people(1)
    unusual_answers = {
        **APPLICATION_ANSWERS,
        "full_name": '<b>ООО</b> & "Рога" ё 𝕏 \u2028',
        "kpp": "",
    }
    application_id = await db.add_application(anna, answers=unusual_answers)

    assert await get_application(db, application_id) == Application(
        id=1,
        kind=ApplicationKind.ORGANISATION,
        person_id=anna,
        organisation_id=None,
        inn=INN,
        answers=unusual_answers,
        status=ApplicationStatus.SENT,
        sent_at=NOW,
        decided_at=None,
        decided_by=None,
        reason="",
        question="",
        reply="",
    )


async def test_unknown_application_id_is_refused(db: DatabaseHarness):
    with pytest.raises(Refusal, match="application-none"):
        await db.run(lambda s: s.applications.get(404))


async def test_person_can_have_only_one_pending_application(db: DatabaseHarness):
    (anna,) = await db.add_people(1)
    application_ids = await asyncio.gather(
        db.add_application(anna), db.add_application(anna, OTHER_INN)
    )

    assert sorted(application_id or 0 for application_id in application_ids) == [0, 1]


@pytest.mark.parametrize(
    "status", [ApplicationStatus.RETURNED, ApplicationStatus.REFUSED, ApplicationStatus.WITHDRAWN]
)
async def test_new_applications_are_accepted_after_a_decision(
    db: DatabaseHarness, status: ApplicationStatus
):
    anna, boris = await db.add_people(2)
    await decide(db, await db.add_application(anna), status)

    assert await db.add_application(anna, OTHER_INN) is not None
    assert await db.add_application(boris) is not None


async def test_application_with_an_open_question_is_still_pending(db: DatabaseHarness):
    (anna,) = await db.add_people(1)
    application_id = await db.add_application(anna)
    assert await db.run(
        lambda s: s.applications.save_question(application_id, "Кто подписал?", NOW)
    )

    assert await db.add_application(anna, OTHER_INN) is None


async def test_several_people_can_apply_to_join_one_organisation(db: DatabaseHarness):
    anna, boris, vera = await db.add_people(3)
    organisation = await db.add_organisation()
    joining = {"kind": ApplicationKind.JOINING, "organisation_id": organisation}

    assert await db.add_application(anna) is not None
    assert await db.add_application(boris, **joining) is not None
    assert await db.add_application(vera, **joining) is not None
    assert await db.add_application(vera, **joining) is None
    waiting = await db.run(lambda s: s.applications.list_pending_join_requests(organisation))
    assert [application.person_id for application in waiting] == [boris, vera]


async def test_application_to_join_requires_an_organisation(db: DatabaseHarness):
    (anna,) = await db.add_people(1)
    with pytest.raises(INTEGRITY_ERRORS, match=r"(?i)check"):
        await db.add_application(anna, kind=ApplicationKind.JOINING)


async def test_only_one_concurrent_decision_succeeds(db: DatabaseHarness):
    people = await db.add_people(21)
    application_id = await db.add_application(people[0])
    statuses = sorted(set(ApplicationStatus) - PENDING_STATUSES) * 5
    outcomes = await asyncio.gather(
        *(
            decide(db, application_id, status, decided_by=by, reason=f"Причина {by}")
            for by, status in zip(people[1:], statuses, strict=True)
        )
    )

    assert outcomes.count(True) == 1
    first = outcomes.index(True)
    decided = await get_application(db, application_id)
    assert (decided.status, decided.decided_by) == (statuses[first], people[1 + first])
    assert (decided.reason, decided.decided_at) == (f"Причина {people[1 + first]}", LATER)


async def test_decided_application_accepts_no_question_or_reply(db: DatabaseHarness):
    (anna,) = await db.add_people(1)
    application_id = await db.add_application(anna)
    await db.run(lambda s: s.applications.save_question(application_id, "Кто подписал?", NOW))
    await decide(db, application_id, ApplicationStatus.REFUSED)

    assert not await db.run(
        lambda s: s.applications.save_question(application_id, "А теперь?", NOW)
    )
    assert not await db.run(lambda s: s.applications.save_reply(application_id, anna, "Директор"))
    assert (await get_application(db, application_id)).question == "Кто подписал?"


async def test_only_the_applicant_can_reply_and_the_last_reply_wins(
    db: DatabaseHarness,
):
    anna, boris = await db.add_people(2)
    application_id = await db.add_application(anna)

    async def reply(person_id: int, text: str) -> bool:
        return await db.run(lambda s: s.applications.save_reply(application_id, person_id, text))

    assert not await reply(anna, "Меня не спрашивали")
    await db.run(lambda s: s.applications.save_question(application_id, "Кто подписал?", NOW))
    assert not await reply(boris, "Это я")
    assert [await reply(anna, "Директор"), await reply(anna, "Нет, другой")] == [True, True]
    answered = await get_application(db, application_id)
    assert (answered.status, answered.reply) == (ApplicationStatus.SENT, "Нет, другой")


async def test_new_question_clears_the_previous_reply(db: DatabaseHarness):
    (anna,) = await db.add_people(1)
    application_id = await db.add_application(anna)
    await db.run(lambda s: s.applications.save_question(application_id, "Кто подписал?", NOW))
    await db.run(lambda s: s.applications.save_reply(application_id, anna, "Директор"))
    await db.run(lambda s: s.applications.save_question(application_id, "Какой?", NOW))

    application = await get_application(db, application_id)
    assert (application.status, application.question, application.reply) == (
        ApplicationStatus.ASKED,
        "Какой?",
        "",
    )


async def test_acceptance_records_the_new_organisation(db: DatabaseHarness):
    (anna,) = await db.add_people(1)
    application_id = await db.add_application(anna)
    organisation = await db.add_organisation()
    await decide(db, application_id, ApplicationStatus.ACCEPTED, organisation_id=organisation)

    assert (await get_application(db, application_id)).organisation_id == organisation


async def test_rejected_application_to_join_retains_its_organisation(db: DatabaseHarness):
    (anna,) = await db.add_people(1)
    organisation = await db.add_organisation()
    application_id = await db.add_application(
        anna, kind=ApplicationKind.JOINING, organisation_id=organisation
    )
    await decide(db, application_id, ApplicationStatus.REFUSED)

    assert (await get_application(db, application_id)).organisation_id == organisation


@pytest.mark.parametrize(
    "change",
    [
        "status = 'accepted'",
        "decided_at = 1",
        "status = 'forgotten'",
        "kind = 'alliance'",
        "person_id = 404",
        "decided_by = 404",
        "organisation_id = 404",
        "kind = 'joining'",
    ],
)
async def test_constraints_reject_an_inconsistent_application(db: DatabaseHarness, change: str):
    (anna,) = await db.add_people(1)
    await db.add_application(anna)

    with pytest.raises(INTEGRITY_ERRORS):
        db.execute(f"UPDATE applications SET {change}")


async def test_queue_is_paginated_oldest_first(db: DatabaseHarness):
    people = await db.add_people(5)
    for index, person in enumerate(people):
        await db.add_application(person, f"540000000{index}")
    await decide(db, 2, ApplicationStatus.REFUSED)

    pending = await db.run(lambda s: s.applications.list_pending())
    assert [application.id for application in pending] == [1, 3, 4, 5]


async def test_empty_queue_has_no_applications(db: DatabaseHarness):
    assert await db.run(lambda s: s.applications.list_pending()) == []


async def test_latest_application_is_found_per_person(db: DatabaseHarness):
    anna, boris = await db.add_people(2)
    await decide(db, await db.add_application(anna), ApplicationStatus.RETURNED)
    await db.add_application(anna, OTHER_INN)

    def read_applications(store: Store) -> tuple[Application | None, Application | None, list[int]]:
        all_ids = [application.id for application in store.applications.list_for_person(anna)]
        latest = store.applications.find_latest_for_person
        return latest(anna), latest(boris), all_ids

    newest, missing, all_ids = await db.run(read_applications)
    assert (newest.inn, missing, all_ids) == (OTHER_INN, None, [1, 2])


@pytest.mark.parametrize("first", [ApplicationStatus.REFUSED, ApplicationStatus.RETURNED])
async def test_any_earlier_refusal_with_the_same_inn_is_found(
    db: DatabaseHarness, first: ApplicationStatus
):
    anna, boris, vera = await db.add_people(3)
    for application_id in range(1, 8):
        await db.add_application(anna)
        await decide(
            db, application_id, ApplicationStatus.RETURNED if application_id > 1 else first
        )
    await decide(db, await db.add_application(boris, OTHER_INN), ApplicationStatus.REFUSED)
    application_id = await db.add_application(vera)
    await decide(db, application_id, ApplicationStatus.REFUSED)
    await db.add_application(vera)

    application = await get_application(db, application_id)
    background = await db.run(lambda s: s.applications.get_related_records(application))
    assert background.was_refused is (first is ApplicationStatus.REFUSED)
    assert background.duplicate_names == ()


async def test_duplicates_have_another_inn_and_the_same_ogrn_or_name(db: DatabaseHarness):
    (anna,) = await db.add_people(1)
    existing = [
        replace(TECHNOPARK, short_name="Свой ИНН"),
        replace(TECHNOPARK, inn=OTHER_INN, short_name="Тот же ОГРН"),
        replace(TECHNOPARK, inn="5499000032", ogrn="1", short_name="ООО «ОБСКОЙ медтехнопарк»"),
        replace(TECHNOPARK, inn="5499000040", ogrn="2", short_name="Другой"),
    ]
    for details in existing:
        await db.run(lambda s, p=details: s.organisations.add(p, votes=True))
    application = await get_application(db, await db.add_application(anna))
    background = await db.run(lambda s: s.applications.get_related_records(application))

    assert sorted(background.duplicate_names) == ["ООО «ОБСКОЙ медтехнопарк»", "Тот же ОГРН"]


async def test_organisation_being_joined_is_not_a_duplicate(db: DatabaseHarness):
    (anna,) = await db.add_people(1)
    organisation = await db.add_organisation()
    application_id = await db.add_application(
        anna, kind=ApplicationKind.JOINING, organisation_id=organisation
    )
    application = await get_application(db, application_id)

    background = await db.run(lambda s: s.applications.get_related_records(application))
    assert background.duplicate_names == ()
