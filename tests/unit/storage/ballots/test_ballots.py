"""Storage of ballots, votes and decisions, including concurrent voting."""

from __future__ import annotations

import asyncio
import random
from dataclasses import replace
from datetime import datetime, timedelta

import pytest

from bot.ballots.opening.rules import Roll, build_roll
from bot.ballots.overview.rules import Ballot, BallotKind
from bot.ballots.quorum_and_counting.majorities import (
    DecisionClass,
    QuorumRule,
    Threshold,
    ThresholdBase,
    VotingTerms,
)
from bot.ballots.voting.rules import Vote
from storage.sqlite import open_database
from storage.store import Store
from tests.support.database import MICROSECOND, NOW, DatabaseHarness
from tests.support.engines import INTEGRITY_ERRORS

CLOSES_AT = NOW + timedelta(days=3)
TERMS = VotingTerms(
    QuorumRule.GTE_HALF, Threshold.MAJORITY, ThresholdBase.PARTICIPATING, DecisionClass.ADVISORY
)
BALLOT = Ballot(
    id=0,
    number=0,
    title="Соглашение",
    question="Согласовать соглашение?",
    kind=BallotKind.FOR_AGAINST,
    options=(),
    terms=TERMS,
    opens_at=NOW,
    closes_at=CLOSES_AT,
    may_change=True,
)
CONCURRENT_VOTERS = 40
VOTE_ATTEMPTS = 10_000


async def open_ballot(
    db: DatabaseHarness, *, organisations: int = 2, ballot: Ballot = BALLOT
) -> Ballot:
    """Add organisations and open a ballot with all of them on the roll."""
    ids = [await db.add_organisation(f"{5499000000 + n}") for n in range(organisations)]

    def operation(store: Store) -> Ballot:
        ballot_id = store.ballots.add(ballot, actor_ref="ref-0")
        store.ballots.publish(ballot_id, opens_at=NOW, now=NOW)
        number = store.ballots.next_number()
        numbered = replace(store.ballots.get(ballot_id), number=number)
        assert store.ballots.mark_opened(numbered, build_roll(numbered, ids))
        return store.ballots.get(ballot_id)

    return await db.run(operation)


async def cast_vote(
    db: DatabaseHarness,
    ballot: Ballot,
    choice: str = "for",
    *,
    organisation_id: int = 1,
    previous_vote: Vote | None = None,
    at: datetime = NOW,
) -> Vote | None:
    return await db.run(
        lambda s: s.ballots.record_vote(
            ballot.id, organisation_id, choice, seen=previous_vote, ref="ref-0", now=at
        )
    )


async def test_ballot_round_trip(db: DatabaseHarness):
    ballot = await open_ballot(db)

    assert (ballot.number, ballot.eligible, ballot.took_part) == (1, 2, 0)
    assert replace(ballot, id=0, number=0, eligible=0, called_at=None, roll_hash="") == BALLOT
    roll = await db.run(lambda s: s.ballots.get_roll(ballot))
    assert roll == build_roll(ballot, [1, 2])


async def test_new_vote_supersedes_the_previous_one(db: DatabaseHarness):
    ballot = await open_ballot(db)
    first = await cast_vote(db, ballot)
    second = await cast_vote(db, ballot, "against", previous_vote=first)

    assert second.version == 2
    assert await db.run(lambda s: s.ballots.list_votes(ballot.id)) == [second]
    assert db.rows("SELECT choice, superseded_at IS NULL FROM votes ORDER BY id") == [
        ("for", 0),
        ("against", 1),
    ]
    assert db.rows("SELECT took_part FROM ballots") == [(1,)]


async def test_vote_based_on_a_stale_read_is_rejected(db: DatabaseHarness):
    ballot = await open_ballot(db)
    first = await cast_vote(db, ballot)
    second = await cast_vote(db, ballot, "against", previous_vote=first)

    assert await cast_vote(db, ballot) is None
    assert await cast_vote(db, ballot, previous_vote=first) is None
    assert await db.run(lambda s: s.ballots.find_vote(ballot.id, 1)) == second


async def test_vote_before_opening_is_rejected(db: DatabaseHarness):
    await db.add_organisation()
    ballot_id = await db.run(lambda s: s.ballots.add(BALLOT, actor_ref="ref-0"))
    await db.run(lambda s: s.ballots.publish(ballot_id, opens_at=NOW, now=NOW))
    assert await cast_vote(db, replace(BALLOT, id=ballot_id)) is None


async def test_vote_after_the_deadline_or_closing_is_rejected(db: DatabaseHarness):
    ballot = await open_ballot(db)
    end = CLOSES_AT + timedelta(seconds=1)

    assert await cast_vote(db, ballot, at=end) is None
    assert await cast_vote(db, ballot, at=end - MICROSECOND) is not None
    assert await db.run(lambda s: s.ballots.close(ballot.id, at=NOW))
    assert await cast_vote(db, ballot, organisation_id=2) is None


async def test_constraint_rejects_a_voter_who_is_not_on_the_roll(db: DatabaseHarness):
    ballot = await open_ballot(db)
    await db.add_organisation("5499999999")

    with pytest.raises(INTEGRITY_ERRORS):
        await cast_vote(db, ballot, organisation_id=3)


async def test_constraint_rejects_a_second_current_vote(db: DatabaseHarness):
    ballot = await open_ballot(db)
    await cast_vote(db, ballot)

    with pytest.raises(INTEGRITY_ERRORS):
        db.execute(
            "INSERT INTO votes (ballot_id, organisation_id, version, choice, ref, at)"
            " VALUES (1, 1, 2, 'against', 'ref-1', 0)"
        )


async def test_each_ballot_transition_happens_only_once(db: DatabaseHarness):
    ballot = await open_ballot(db)
    renumbered = replace(ballot, number=2)

    assert not await db.run(
        lambda s: s.ballots.mark_opened(renumbered, Roll(frozenset({1}), "other"))
    )
    assert not await db.run(lambda s: s.ballots.unpublish(ballot.id))
    assert not await db.run(lambda s: s.ballots.discard(ballot.id, NOW))
    assert not await db.run(lambda s: s.ballots.save_verdict(ballot.id, "adopted", took_part=1))
    closings = await asyncio.gather(
        *(db.run(lambda s: s.ballots.close(ballot.id, at=CLOSES_AT)) for _ in range(2))
    )
    settled = await asyncio.gather(
        *(
            db.run(lambda s: s.ballots.save_verdict(ballot.id, "adopted", took_part=1))
            for _ in range(2)
        )
    )
    assert sorted(closings) == sorted(settled) == [False, True]
    day = CLOSES_AT.date()
    decision = await db.run(lambda s: s.decisions.add(ballot, None, decided_on=day))
    assert (decision.number, decision.year) == (1, 2026)
    assert await db.run(lambda s: s.decisions.add(ballot, None, decided_on=day)) is None


async def test_decisions_are_numbered_per_year(db: DatabaseHarness):
    numbers = []
    for year in (2026, 2026, 2027):
        ballot_id = await db.run(lambda s: s.ballots.add(BALLOT, actor_ref="ref-0"))
        ballot, day = replace(BALLOT, id=ballot_id), CLOSES_AT.date().replace(year=year)
        decision = await db.run(lambda s, b=ballot, d=day: s.decisions.add(b, None, decided_on=d))
        numbers.append((decision.year, decision.number))
    assert numbers == [(2026, 1), (2026, 2), (2027, 1)]


async def test_ballot_has_at_most_one_run_off(db: DatabaseHarness):
    first = await open_ballot(db)
    run_off = replace(BALLOT, run_off_of=first.id)

    assert await db.run(lambda s: s.ballots.add(run_off, actor_ref="clock"))
    assert await db.run(lambda s: s.ballots.add(run_off, actor_ref="clock")) is None


@pytest.mark.sqlite_only
async def test_concurrent_voting_leaves_consistent_data(db: DatabaseHarness):
    ballot = await open_ballot(db, organisations=25)
    other = await open_database(db.path)
    rng = random.Random(2016)
    for database in (db.database, other):
        await database.disable_fsync()
    saved_counts = await asyncio.gather(
        *(
            _vote_repeatedly(database, ballot, rng)
            for database in (db.database, other) * (CONCURRENT_VOTERS // 2)
        )
    )
    await other.close()

    assert db.rows("SELECT COUNT(*) FROM votes") == [(sum(saved_counts),)]
    assert sum(saved_counts) > VOTE_ATTEMPTS // 10
    assert (
        db.rows(
            "SELECT organisation_id FROM votes WHERE superseded_at IS NULL"
            " GROUP BY organisation_id HAVING COUNT(*) <> 1"
        )
        == []
    )
    assert (
        db.rows(
            "SELECT organisation_id FROM votes GROUP BY organisation_id"
            " HAVING COUNT(*) <> MAX(version) OR MAX(superseded_at IS NULL) <> 1"
        )
        == []
    )
    assert (
        db.rows(
            "SELECT 1 FROM votes v WHERE superseded_at IS NULL AND EXISTS"
            " (SELECT 1 FROM votes w WHERE w.organisation_id = v.organisation_id AND w.id > v.id)"
        )
        == []
    )
    assert db.rows("SELECT took_part FROM ballots") == db.rows(
        "SELECT COUNT(DISTINCT organisation_id) FROM votes"
    )


async def _vote_repeatedly(database, ballot: Ballot, rng: random.Random) -> int:
    """Read and vote in separate transactions; return how many votes were saved."""
    saved_count = 0
    for _ in range(VOTE_ATTEMPTS // CONCURRENT_VOTERS):
        organisation_id, choice = rng.randint(1, 25), rng.choice(ballot.choices)
        previous_vote = await database.read(
            lambda s, organisation_id=organisation_id: s.ballots.find_vote(
                ballot.id, organisation_id
            )
        )

        def operation(
            store: Store,
            organisation_id=organisation_id,
            choice=choice,
            previous_vote=previous_vote,
        ) -> Vote | None:
            return store.ballots.record_vote(
                ballot.id, organisation_id, choice, seen=previous_vote, ref="ref-0", now=NOW
            )

        saved_count += await database.transaction(operation) is not None
    return saved_count


async def test_a_long_secret_choice_is_not_listed_as_a_code(db: DatabaseHarness):
    ballot = await open_ballot(db)
    await db.run(lambda s: s.secret_votes.add(ballot.id, "7KQ2-M9XD-04TB", "ABCDEFGHJKMN"))
    assert await db.run(lambda s: s.secret_votes.list_codes()) == {"7KQ2M9XD04TB"}
