"""Erasing a person removes their personal data and leaves only a pseudonym."""

from __future__ import annotations

from datetime import date, timedelta

import pytest
from bot.people.applications.rules import ApplicationKind, ApplicationStatus

from bot.address import telegram_address
from bot.people.accounts.rules import Consent, RoleFacts
from bot.people.models import Authority, Basis, OrganisationStatus, Person
from bot.ui.forms.engine import Draft
from storage.outbox import AttemptResult, DeliveryState
from storage.store import Store
from tests.support.database import APPLICATION_ANSWERS, MINUTE, NOW, OTHER_INN, DatabaseHarness

ACCOUNT = 7_123_456_789
LATER = NOW + timedelta(days=3)
CONSENT = Consent("2026-11", "ru", "ab" * 32, NOW)
PERSONAL_DATA = {
    "name": "Демидова Ёлка Ильинична",
    "position": "Заместительница по особым вопросам",
    "phone": "+79130001122",
    "email": "yolka.demidova@example.org",
    "proxy": "Доверенность-77/ё",
    "scan": "BQACAgIAAxkBAAIBY2scan",
    "reply": "Мой отпуск до пятницы",
    "question": "Это вы, Ёлка Ильинична?",
    "reason": "Ёлка Ильинична не указана в реестре",
    "message": "Ёлка Ильинична, вас приняли",
    "telegram id as text": str(ACCOUNT),
    "draft": "недописанное слово",
    "card": "Заявка: Ёлка Ильинична, +7 913 000-11-22",
    "news": "Ёлка Ильинична ответила на вопрос",
    "search": "ёлочные игрушки",
    "request": "Позвоните Ёлке Ильиничне",
}
MANDATE = {
    "position": PERSONAL_DATA["position"],
    "phone": PERSONAL_DATA["phone"],
    "email": PERSONAL_DATA["email"],
    "authority": Authority(
        Basis.POWER_OF_ATTORNEY,
        PERSONAL_DATA["proxy"],
        date(2026, 1, 1),
        date(2027, 1, 1),
        PERSONAL_DATA["scan"],
    ),
    "now": NOW,
}
PERSONAL_ANSWERS = {
    **APPLICATION_ANSWERS,
    **{key: PERSONAL_DATA[key] for key in ("name", "phone", "email", "scan")},
}


async def add_person(db: DatabaseHarness, ref: str = "ref-yolka") -> Person | None:
    return await db.run(
        lambda s: s.people.add_with_identity(
            telegram_address(ACCOUNT), ref=ref, name="Ёлочка 🎄", language="ru", now=NOW
        )
    )


async def find_roles(db: DatabaseHarness) -> RoleFacts | None:
    return await db.run(lambda s: s.people.find_role_facts(telegram_address(ACCOUNT)))


async def erase(db: DatabaseHarness, person_id: int) -> None:
    await db.run(lambda s: s.people.erase(person_id, LATER))


async def populate_personal_data(db: DatabaseHarness) -> int:
    """Put data of person 1 in each table that can hold it; return the organisation id."""
    await add_person(db)
    (colleague,) = await db.add_people(1)
    organisation = await db.add_organisation()
    await notify_colleague(db, colleague)

    def operation(store: Store) -> None:
        store.people.record_consent(1, CONSENT)
        store.people.rename(1, PERSONAL_DATA["name"])
        store.organisers.add(1, NOW)
        store.drafts.save_as_open(
            1, Draft("reply", 7, "text", {"text": PERSONAL_DATA["draft"]}, 1), NOW
        )
        store.outbox.enqueue(1, kind="news", key="1", body=PERSONAL_DATA["message"], now=NOW)
        store.outbox.claim(NOW, lease=MINUTE, skip_chats=(), limit=1)
        store.searches.save(1, PERSONAL_DATA["search"], NOW)
        store.contact_requests.add(
            1, PERSONAL_DATA["request"], NOW, from_id=organisation, to_id=organisation
        )
        store.journal.append("application accepted", actor_ref="ref-yolka", details={}, now=NOW)
        store.organisations.update_status(
            organisation, OrganisationStatus.CONFIRMED, actor_ref="ref-yolka", now=NOW
        )

    await db.run(operation)
    await db.add_representative(organisation, 1, **MANDATE)
    await db.add_representative(organisation, colleague)
    await add_rejected_application(db)
    await db.add_application(1, OTHER_INN, answers=PERSONAL_ANSWERS | {"id": str(ACCOUNT)})
    return organisation


async def notify_colleague(db: DatabaseHarness, colleague: int) -> None:
    """Create a sent and a queued message that mention person 1, and an unrelated one."""

    def operation(store: Store) -> None:
        fields = {"now": NOW, "mentions_id": 1}
        store.outbox.enqueue(
            colleague, kind="application", key="1", body=PERSONAL_DATA["card"], **fields
        )
        [sent] = store.outbox.claim(NOW, lease=MINUTE, skip_chats=(), limit=1)
        store.outbox_attempts.finish(sent, AttemptResult(DeliveryState.SENT, "done"), NOW)
        store.outbox.enqueue(
            colleague, kind="replied", key="1", body=PERSONAL_DATA["news"], **fields
        )
        store.outbox.enqueue(colleague, kind="news", key="1", body="О погоде", now=NOW)

    await db.run(operation)


async def add_rejected_application(db: DatabaseHarness) -> None:
    """Add an application with a question, a reply and a reason for rejection."""
    application_id = await db.add_application(1, answers=PERSONAL_ANSWERS)
    steps = [
        lambda s: s.applications.save_question(application_id, PERSONAL_DATA["question"], NOW),
        lambda s: s.applications.save_reply(application_id, 1, PERSONAL_DATA["reply"]),
        lambda s: s.applications.decide(
            application_id,
            ApplicationStatus.REFUSED,
            decided_by=1,
            now=NOW,
            reason=PERSONAL_DATA["reason"],
        ),
    ]
    for step in steps:
        assert await db.run(step)


async def find_personal_data(db: DatabaseHarness) -> set[str]:
    """Return the PERSONAL_DATA keys whose values occur in the raw files or an SQL dump."""
    await db.database._writer._driver.execute_fetchall("PRAGMA wal_checkpoint(TRUNCATE)")
    files = b"".join(path.read_bytes() for path in db.path.parent.iterdir())
    with db.connect() as connection:
        dump = "\n".join(connection.iterdump())
    return {
        label for label, value in PERSONAL_DATA.items() if value.encode() in files or value in dump
    }


@pytest.mark.sqlite_only
async def test_erasure_removes_all_personal_data_from_the_files(db: DatabaseHarness):
    await populate_personal_data(db)
    assert await find_personal_data(db) == {*PERSONAL_DATA}

    await erase(db, 1)
    assert await find_personal_data(db) == set()


async def test_erasure_preserves_the_journal_and_decisions(db: DatabaseHarness):
    organisation = await populate_personal_data(db)
    head = (await db.run(lambda s: s.journal.verify())).head_hash
    await erase(db, 1)

    verification = await db.run(lambda s: s.journal.verify())
    assert (verification.head_hash, verification.valid_entries, verification.first_broken) == (
        head,
        1,
        None,
    )
    assert db.rows("SELECT by_ref FROM organisation_history") == [("ref-yolka",)]
    applications = await db.run(lambda s: s.applications.list_for_person(1))
    assert [(a.status, a.decided_by, a.answers) for a in applications] == [
        (ApplicationStatus.REFUSED, 1, {}),
        (ApplicationStatus.WITHDRAWN, None, {}),
    ]
    assert await db.run(lambda s: s.organisations.get(organisation)) is not None


async def test_erasure_marks_the_consent_as_withdrawn(db: DatabaseHarness):
    await populate_personal_data(db)
    await erase(db, 1)

    assert db.rows("SELECT id FROM consents WHERE person_id = 1 AND withdrawn_at IS NULL") == []
    ((version, withdrawn),) = db.rows("SELECT version, withdrawn_at FROM consents")
    assert (version, withdrawn) == (CONSENT.version, LATER.timestamp() * 1_000_000)


async def test_erasure_ends_all_roles_and_does_not_affect_others(db: DatabaseHarness):
    organisation = await populate_personal_data(db)
    colleague = await db.run(lambda s: s.people.get(2))
    await erase(db, 1)

    assert await find_roles(db) is None
    assert not await db.run(lambda s: s.organisers.list_all())
    assert await db.run(lambda s: s.organisations.list_for_person(1)) == []
    remaining = await db.run(lambda s: s.listings.list_for(organisation))
    assert [(r.person_id, r.phone) for r in remaining] == [(2, "+73830000001")]
    assert await db.run(lambda s: s.people.get(2)) == colleague


async def test_erased_person_has_no_name_or_address(db: DatabaseHarness):
    await populate_personal_data(db)
    await db.run(lambda s: s.people.mark_unreachable(1, NOW))
    await erase(db, 1)

    assert await db.run(lambda s: s.people.get(1)) == Person(1, "ref-yolka", None, "ru")
    assert db.rows("SELECT * FROM identities WHERE person_id = 1") == []


async def test_erasure_clears_messages_that_mention_the_person(
    db: DatabaseHarness,
):
    await populate_personal_data(db)
    await erase(db, 1)

    deliveries = db.rows("SELECT kind, state, body FROM outbox WHERE person_id = 2 ORDER BY id")
    assert deliveries == [
        ("application", "sent", ""),
        ("replied", "cancelled", ""),
        ("news", "ready", "О погоде"),
    ]


async def test_erasure_withdraws_a_pending_application(db: DatabaseHarness):
    await populate_personal_data(db)
    await erase(db, 1)

    assert db.rows("SELECT status FROM applications ORDER BY id")[-1] == ("withdrawn",)
    assert await db.add_application(2, OTHER_INN) is not None


async def test_erasure_is_idempotent(db: DatabaseHarness):
    await populate_personal_data(db)
    await erase(db, 1)
    before = dump_tables(db)
    await db.run(lambda s: s.people.erase(1, LATER + MINUTE))

    assert dump_tables(db) == before


def dump_tables(db: DatabaseHarness) -> dict[str, list[str]]:
    tables = db.rows("SELECT name FROM sqlite_master WHERE type = 'table'")
    return {name: sorted(map(str, db.rows(f"SELECT * FROM {name}"))) for (name,) in tables}


async def test_erased_person_can_register_as_a_new_person(db: DatabaseHarness):
    await populate_personal_data(db)
    await erase(db, 1)
    new_person = await add_person(db, ref="ref-again")

    assert (new_person.id, new_person.ref) == (3, "ref-again")
    assert await find_roles(db) is None
    await db.run(lambda s: s.people.record_consent(3, CONSENT))
    assert await find_roles(db) == RoleFacts(new_person, False, None, False)


@pytest.mark.sqlite_only
async def test_erasure_is_rolled_back_with_its_transaction(db: DatabaseHarness):
    def operation(store: Store) -> None:
        store.people.erase(1, LATER)
        raise LookupError

    await populate_personal_data(db)
    with pytest.raises(LookupError):
        await db.run(operation)

    assert await find_personal_data(db) == {*PERSONAL_DATA}


async def test_erased_applicant_is_not_listed_as_waiting_to_join(db: DatabaseHarness):
    organisation = await db.add_organisation()
    await add_person(db)
    await db.add_application(
        1, kind=ApplicationKind.JOINING, organisation_id=organisation, answers=PERSONAL_ANSWERS
    )
    await erase(db, 1)

    assert await db.run(lambda s: s.applications.list_pending_join_requests(organisation)) == []
