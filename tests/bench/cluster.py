"""Bulk-creates benchmark databases with one representative per organisation."""

from __future__ import annotations

import json
import sqlite3
from collections.abc import Sequence
from contextlib import closing
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from itertools import cycle
from pathlib import Path
from typing import Any

from bot.features.absentee.services import find, open_vote
from bot.features.assembly.models import (
    UNDISCLOSED,
    AbsenteeVote,
    AgendaItem,
    Ballot,
    Vote,
    VoteSource,
)
from bot.features.assembly.operations import integrity
from bot.features.assembly.operations.meetings import close_meeting
from bot.features.minutes.services import issue_automatically
from bot.framework.request import Context
from storage.migrate import migrate
from tests.support.world import Clock, World, make_settings

ORGANISATIONS = 3000
"""The size of a large cluster."""
FIRST_ACCOUNT = 1_000_000_000
ORGANISER = FIRST_ACCOUNT + 1
"""The Telegram account of the organiser, who also represents the first organisation."""
BALLOT_ID = 1
OPENS_AT = datetime(2026, 1, 1, tzinfo=UTC)
TIME_TO_DEADLINE = timedelta(days=90)
"""Too far for a reminder to be due. Telegram would refuse a date that is years ahead."""
QUESTION = "Утвердить название?"
SEQUENCE_SQL = (
    "WITH RECURSIVE n (id) AS (SELECT 1 UNION ALL SELECT id + 1 FROM n WHERE id < :count)"
)
INSERT_STATEMENTS = (
    """INSERT INTO people (id, ref, name, language, created_at, signed_in_at)
    SELECT id, printf('%016x', id), 'Анна Демидова', 'ru', 0, 0 FROM n""",
    """INSERT INTO identities (person_id, channel, address, verified_at)
    SELECT id, 'telegram', CAST(:first + id AS TEXT), 0 FROM n""",
    """INSERT INTO consents (person_id, version, language, sha256, agreed_at)
    SELECT id, '1', 'ru', '', 0 FROM n""",
    """INSERT INTO organisations (
        id, inn, ogrn, full_name, short_name, folded_name, legal_form, cluster_role,
        specialisation, address, status
    )
    SELECT
        id, printf('%010d', id), printf('%013d', id), 'Общество № ' || id, 'ООО «' || id || '»',
        'ооо ' || id, 'ooo', 'manufacturer', 'приборы', 'Новосибирск', 'votes'
    FROM n""",
    """INSERT INTO listings (id, organisation_id, person_id, role, position, phone, listed_at)
    SELECT id, id, id, 'main', 'директор', '+73830000000', 0 FROM n""",
)

BALLOT_WORDING = Ballot(meeting_id=1, agenda_item_id=1, question=QUESTION).words_and_stage
"""What the stamps of the open ballot's buttons are made of."""


def account_of(organisation_id: int) -> int:
    """Return the Telegram account of an organisation's representative."""
    return FIRST_ACCOUNT + organisation_id


async def create_cluster(folder: Path, organisations: int) -> Path:
    """Create `folder/data` with this many organisations and one open ballot.

    Returns:
        The path of the database.
    """
    path = database_path(folder)
    path.parent.mkdir(mode=0o700, parents=True)
    migrate(path)
    with closing(sqlite3.connect(path)) as connection, connection:
        for statement in INSERT_STATEMENTS:
            into, select = statement.split("SELECT", 1)
            values = {"count": organisations, "first": FIRST_ACCOUNT}
            connection.execute(f"{into} {SEQUENCE_SQL} SELECT {select}", values)
    world = await World.open(make_settings(path.parent), clock=Clock(OPENS_AT))
    try:
        app = world.app.context
        ballot = await world.app.database.transaction(
            lambda store: _open_ballot(Context(OPENS_AT, store, app))
        )
        assert ballot.id == BALLOT_ID
    finally:
        await world.close()
    return path


def add_email_addresses(folder: Path) -> None:
    """Give everybody an email address besides their Telegram account."""
    with closing(sqlite3.connect(database_path(folder))) as connection, connection:
        connection.execute(
            """INSERT INTO identities (person_id, channel, address, verified_at)
            SELECT id, 'email', 'member' || id || '@example.org', 0 FROM people"""
        )


def database_path(folder: Path) -> Path:
    return folder / "data" / "veche.db"


def count_rows(folder: Path, source: str) -> int:
    """Return the number of rows in `source`: a table, with an optional WHERE clause."""
    with closing(sqlite3.connect(database_path(folder))) as connection:
        return connection.execute(f"SELECT COUNT(*) FROM {source}").fetchone()[0]


def check_votes_saved(folder: Path, votes: int) -> None:
    saved = count_rows(folder, "votes")
    assert saved == votes, f"{saved} of {votes} votes were saved"


def _open_ballot(context: Context, **fields: Any) -> Ballot:
    """Open an absentee vote without sending its notice."""
    store = context.store
    ends_at = datetime.now(UTC) + TIME_TO_DEADLINE
    vote = store.meetings.add(
        AbsenteeVote(
            ref=context.app.new_ref(), title=QUESTION, starts_at=context.now, ends_at=ends_at
        )
    )
    item = store.agenda.add(AgendaItem(meeting_id=vote.id, number=1, title=QUESTION))
    ballot = Ballot(meeting_id=vote.id, agenda_item_id=item.id, question=QUESTION, **fields)
    ballot_id = store.ballots.add(ballot).id
    open_vote(context, find(context, vote.id))
    return store.ballots.get(ballot_id)


def code_of(ballot: Ballot, organisation_id: int) -> str:
    """Return the tracking code of a vote that `add_voted_ballot` has saved."""
    return f"ABCD-{ballot.id:04}-{organisation_id:04}"


def add_voted_ballot(
    context: Context,
    *,
    first_id: int = 1,
    choices: Sequence[str] = ("for",),
    source: VoteSource = VoteSource.OWN,
    **fields: Any,
) -> Ballot:
    """Open a ballot in which the organisations from `first_id` have made these choices in turn."""
    store = context.store
    ballot = _open_ballot(context, **fields)
    _voted, eligible = store.votes.count_turnout(ballot.id)
    votes = [
        Vote(id_, choice, source, id_, context.now, code_of(ballot, id_), "salt")
        for id_, choice in zip(range(first_id, eligible + 1), cycle(choices))
    ]
    if ballot.is_secret:
        by_code = {vote.tracking_code: vote.choice for vote in votes}
        store.sql.change("upsert_secret_votes", ballot_id=ballot.id, choices=json.dumps(by_code))
        store.votes.add_secret_choice(ballot.id, *by_code.popitem())  # sorts and pads the row
        votes = [replace(vote, choice=UNDISCLOSED, tracking_code=None, salt=None) for vote in votes]
    store.votes.save(ballot.id, votes)
    integrity.commit_votes(context, ballot, votes)
    return ballot


def count_ballot(context: Context, ballot: Ballot) -> None:
    """Close a ballot's absentee vote and, if it is final, issue the minutes. Nothing is sent."""
    vote = close_meeting(context, context.store.meetings.get(ballot.meeting_id))
    issue_automatically(context, vote)
    assert not context.store.ballots.get(ballot.id).mismatches
