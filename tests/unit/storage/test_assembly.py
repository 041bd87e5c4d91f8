"""Storage of meetings, ballots and minutes, and the invariants that the schema enforces."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

import pytest

from bot.features.assembly.models import (
    AgendaItem,
    Ballot,
    BallotKind,
    BallotSubjectKind,
    Meeting,
    Option,
    Procedure,
    RollEntry,
    Vote,
    VoteSource,
)
from bot.lib.refusal import Refusal
from storage.store import Store
from tests.support.database import MINUTE, NOW, OTHER_INN, DatabaseHarness
from tests.support.engines import INTEGRITY_ERRORS

BALLOT = Ballot(meeting_id=1, agenda_item_id=1, question="Утвердить план")
VOTE = Vote(1, "for", VoteSource.OWN, 1, NOW, "AAAA-BBBB-CCCC", "salt")


@pytest.fixture(autouse=True)
async def open_ballot(db: DatabaseHarness) -> None:
    """Two people, two organisations, two meetings, and a ballot with the first on its roll."""
    await db.add_people(2)
    await db.add_organisation()
    await db.add_organisation(OTHER_INN)

    def work(store: Store) -> None:
        for ref in ("a", "b"):
            store.meetings.add(Meeting(ref=ref, title=ref, starts_at=NOW, ends_at=NOW + MINUTE))
        store.agenda.add(AgendaItem(meeting_id=1, number=1, title="О плане"))
        store.ballots.update(replace(store.ballots.add(BALLOT), opened_at=NOW))
        entry = RollEntry(1, "Технопарк", is_left_out=False, is_present=True, representative_ids=())
        store.votes.add_roll(1, [entry])

    await db.run(work)


def insert_vote(organisation_id: int = 1) -> str:
    return f"""INSERT INTO votes (ballot_id, organisation_id, choice, source, person_id, at)
        VALUES (1, {organisation_id}, 'for', 'own', 1, 0)"""


def insert_dissent(organisation_id: int = 1, text: str = "Дорого") -> str:
    return f"""INSERT INTO dissents (ballot_id, organisation_id, text, author_id, is_entered, at)
        VALUES (1, {organisation_id}, '{text}', 1, 0, 0)"""


def insert_decision(number: int) -> str:
    return f"""INSERT INTO decisions (year, number, ballot_id, decided_on, winners)
        VALUES (2026, {number}, 1, '2026-11-25', '')"""


def insert_minutes(meeting_id: int = 1, *, body_id: int = 1, number: int = 1) -> str:
    return f"""INSERT INTO minutes (meeting_id, edition, body_id, year, number, content, issued_at,
            issued_by, needs_signature, signer_ids)
        VALUES ({meeting_id}, 1, {body_id}, 2026, {number}, '{{}}', 0, 1, 1, '[]')"""


SEAT = "INSERT INTO seats (meeting_id, organisation_id, name, votes) VALUES (1, 1, 'Технопарк', 1)"
COUNT = "UPDATE ballots SET closed_at = 1, verdict = 'adopted'"
FINALISE = "UPDATE ballots SET final_at = 1, file_sha256 = 'ab'"
VIOLATIONS = {
    "a meeting that ends as it starts": ["UPDATE meetings SET ends_at = starts_at"],
    "a meeting of no body": ["UPDATE meetings SET body_id = 9"],
    "two meetings with one calendar id": ["UPDATE meetings SET ref = 'a'"],
    "a remote ballot that may last no time": ["UPDATE bodies SET min_ballot_days = 0"],
    "an item without a title": ["UPDATE agenda_items SET title = ''"],
    "a ballot without its item": ["DELETE FROM agenda_items"],
    "two seats of one organisation": [SEAT, SEAT],
    "a vote from outside the roll": [insert_vote(2)],
    "two votes of one organisation": [insert_vote(), insert_vote()],
    "a voter taken off the roll": [insert_vote(), "DELETE FROM ballot_rolls"],
    "a count of a ballot that never opened": [COUNT, "UPDATE ballots SET opened_at = NULL"],
    "a close without a verdict": ["UPDATE ballots SET closed_at = 1"],
    "a verdict without a close": ["UPDATE ballots SET verdict = 'adopted'"],
    "a final result without a count": [FINALISE],
    "a final result without its hash": [COUNT, "UPDATE ballots SET final_at = 1"],
    "a cancelled final result": [COUNT, FINALISE, "UPDATE ballots SET cancel_reason = 'x'"],
    "a dissent from outside the roll": [insert_dissent(2)],
    "a dissent without a reason": [insert_dissent(text="")],
    "two dissents of one organisation": [insert_dissent(), insert_dissent()],
    "two decisions of one ballot": [insert_decision(1), insert_decision(2)],
    "one edition issued twice": [insert_minutes(), insert_minutes(number=2)],
    "two minutes with one number": [insert_minutes(1), insert_minutes(2)],
    "a signature of nobody": [insert_minutes(), "UPDATE minutes SET signed_at = 1"],
    "a signature of the issuer": [
        insert_minutes(),
        "UPDATE minutes SET signed_at = 1, signed_by = 2",
        "UPDATE minutes SET signed_by = issued_by",
    ],
}
"""Statements of which only the last one is wrong."""


@pytest.mark.parametrize("statements", VIOLATIONS.values(), ids=VIOLATIONS)
async def test_schema_rejects(db: DatabaseHarness, statements: list[str]):
    db.execute(*statements[:-1])
    with pytest.raises(INTEGRITY_ERRORS):
        db.execute(statements[-1])


async def test_ballot_round_trip(db: DatabaseHarness):
    election = replace(
        BALLOT,
        kind=BallotKind.CHOICE,
        procedure=Procedure.SECRET,
        options=(Option("1", "«Обь»"), Option("7", 'ООО "Луч"')),
        seats=2,
        max_marks=2,
        left_out_ids=(2,),
        left_out_reason="Кандидат",
        subject_kind=BallotSubjectKind.BODY,
        subject_id=1,
    )
    saved = await db.run(lambda s: s.ballots.add(election))
    assert await db.run(lambda s: s.ballots.get(2)) == saved == replace(election, id=2)
    with pytest.raises(Refusal):
        await db.run(lambda s: s.ballots.get(404))


async def test_final_ballot_is_not_overwritten_from_a_stale_read(db: DatabaseHarness):
    stale = await db.run(lambda s: s.ballots.get(1))
    db.execute(COUNT, FINALISE)
    with pytest.raises(Refusal, match="ballot-is-final"):
        await db.run(lambda s: s.ballots.update(stale))


async def test_new_vote_replaces_the_previous_one(db: DatabaseHarness):
    changed = replace(VOTE, choice="against", person_id=2, at=NOW + MINUTE, tracking_code=None)
    for vote in (VOTE, changed):
        await db.run(lambda s, vote=vote: s.votes.save(1, [vote]))
    box = await db.run(lambda s: s.votes.load_box(s.ballots.get(1)))
    assert box.votes == {1: changed}


async def test_ballot_has_one_next_round_unless_that_is_cancelled(db: DatabaseHarness):
    next_round = replace(BALLOT, previous_id=1)
    first = await db.run(lambda s: s.ballots.add(next_round))
    with pytest.raises(INTEGRITY_ERRORS):
        await db.run(lambda s: s.ballots.add(next_round))
    await db.run(lambda s: s.ballots.update(replace(first, cancel_reason="Опечатка")))
    second = await db.run(lambda s: s.ballots.add(next_round))
    assert await db.run(lambda s: s.ballots.find_next_round(1)) == second


async def test_long_secret_choice_is_not_listed_as_a_code(db: DatabaseHarness):
    await db.run(lambda s: s.votes.add_secret_choice(1, "2222-3333-4444", "ABCDEFGHIJKL"))
    assert await db.run(lambda s: s.votes.list_secret_codes()) == {"222233334444"}


async def test_decisions_are_numbered_per_year(db: DatabaseHarness):
    for day in (date(2026, 12, 30), date(2027, 1, 11), date(2026, 12, 31)):
        await db.run(lambda s, day=day: s.decisions.add(s.ballots.add(BALLOT).id, day, ()))
    assert db.rows("SELECT year, number FROM decisions ORDER BY id") == [
        (2026, 1),
        (2027, 1),
        (2026, 2),
    ]


async def test_minutes_are_numbered_per_body_and_year(db: DatabaseHarness):
    council_id = await db.run(lambda s: s.bodies.add("Совет"))
    db.execute(insert_minutes(1, number=4), insert_minutes(2, body_id=council_id))
    series = ((1, 2026), (council_id, 2026), (1, 2027))
    assert await db.run(lambda s: [s.minutes.find_next_number(*each) for each in series]) == [
        5,
        2,
        1,
    ]
