"""Grows the route crawl's cluster, which has every kind of record, to a size.

Its own records stay small. It gets more organisations, a year of history, and a record of the full
size in each state that matters. Those have the same ids at every size.

A plug-in's `tests/plugins/NAME/bench.py` may define `grow(request)`, which adds its rows.
"""

from __future__ import annotations

from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass
from datetime import timedelta
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, TypeVar

from bot.features.absentee.callbacks import SendNow
from bot.features.absentee.forms import MAX_QUESTIONS
from bot.features.assembly.callbacks import ShowMinutes
from bot.features.assembly.models import (
    Ballot,
    Vote,
    VoteSource,
)
from bot.features.assembly.operations import integrity
from bot.features.meetings.handlers import MEETING
from bot.features.minutes.callbacks import SignMinutes
from bot.framework.records.editing import created
from bot.framework.request import Request
from tests.bench.features.records import (
    add_organisations,
    begin_meeting,
    choose_vote,
    decide_items,
    hold_meeting,
)
from tests.bench.features.seeded import SEED
from tests.support.crawl.cluster import Cluster
from tests.support.crawl.roles import DELETED, Role
from tests.support.plugins import collect
from tests.support.records.clients import ChatClient
from tests.support.run_cache import build_once
from tests.support.steps import assembly
from tests.support.steps.minutes import issue_minutes
from tests.support.steps.people import as_organiser
from tests.support.web_client import FakeMailer
from tests.support.world import Snapshot
from tests.support.years import Texts, add_years, insert, list_member_ids

SIGNED, ISSUED, FINISHED, RUNNING, PLANNED, OPEN_VOTE = range(1000, 7000, 1000)
"""The id of a meeting, and of its first agenda item and ballot. FINISHED has no minutes yet."""
SAMPLE = 7000
"""The id of a record of each of SAMPLE_TYPES that is addressed to everybody."""
SAMPLE_TYPES = {"poll": "polls", "announcement": "announcements"}
FIRST_ADDED = DELETED + 1
"""The id of the first organisation that the crawl's cluster lacks."""
_CRAWLED_PARTICIPANTS = 5
_MEETING_TABLES = ("meetings", "agenda_items", "ballots")
_GROWING_TABLES = (*_MEETING_TABLES, "organisations", "people", "listings", "action_items")
_FIRST_NEW_ID = 10_000
"""What a script adds to those tables must have the same id at every size."""
_built: dict[str, Any] = {}

T = TypeVar("T")


@dataclass(frozen=True)
class Size:
    organisations: int
    items: int
    """Those of each agenda. The rows of lists and files are in proportion to it."""

    def __str__(self) -> str:
        return f"{self.organisations} organisations, {self.items} items"


@asynccontextmanager
async def open_cluster(size: Size) -> AsyncIterator[Cluster]:
    """Run a cluster of this size. It is built only once in a process."""
    crawled = await _build_once("crawl-False", partial(Cluster._fill, is_imported=False))
    with TemporaryDirectory() as folder:
        cluster = await Cluster._open_empty(Path(folder), FakeMailer())
        cluster.person_ids, cluster.invitation_code = crawled.person_ids, crawled.invitation_code
        try:
            await cluster.restore_snapshot(crawled.snapshot)
            snapshot = await _build_once(str(size), partial(_grow, cluster, size))
            await cluster.restore_snapshot(snapshot)
            await _set_next_id(cluster, _FIRST_NEW_ID, *_GROWING_TABLES)
            yield cluster
        finally:
            await cluster.close()


async def _build_once(name: str, build: Callable[[], Awaitable[T]]) -> T:
    if name not in _built:
        _built[name] = await build_once(name, build)
    return _built[name]


async def _grow(cluster: Cluster, size: Size) -> Snapshot:
    texts = Texts(SEED)
    await add_organisations(cluster, size.organisations - _CRAWLED_PARTICIPANTS)
    await add_years(cluster, range(1), organiser=Role.ORGANISER.value, chair=Role.MAIN.value)
    await as_organiser(cluster, partial(_add_milestones, count=size.items, texts=texts))
    for grow in collect("bench", "grow"):
        await as_organiser(cluster, grow)
    await _add_meetings(cluster, size, texts)
    await _add_absentee_vote(cluster, size, texts)
    client = ChatClient(cluster, Role.ORGANISER.value)
    for name, table in SAMPLE_TYPES.items():
        await cluster.deliver_receipts()
        await _set_next_id(cluster, SAMPLE, table)
        await client.create(cluster.app.context.features.record_types[name])
    for _ in range(2):  # so that no work is waiting, which would count as that of every action
        cluster.clock.tick(minutes=15)
        await cluster.settle()
    await cluster.execute("UPDATE cards SET is_watched = 0")  # every action would redraw them
    await cluster.execute("DELETE FROM handled_updates")
    return await cluster.take_snapshot()


async def _set_next_id(cluster: Cluster, id_: int, *tables: str) -> None:
    for table in tables:
        await cluster.execute(f"UPDATE sqlite_sequence SET seq = {id_ - 1} WHERE name = '{table}'")


def _add_milestones(request: Request, count: int, texts: Texts) -> None:
    member_ids = list_member_ids(request)
    for _ in range(count):
        due = (request.today + timedelta(days=texts.random.randint(40, 400))).isoformat()
        insert(
            request,
            "action_items",
            text=texts.sentence(7),
            organisation_id=texts.random.choice(member_ids),
            phase="development",
            is_assignee_notified=1,
            due=due,
            notified_due=due,
            published_on=request.today.isoformat(),
        )


async def _add_meetings(cluster: Cluster, size: Size, texts: Texts) -> None:
    chair_id = cluster.person_ids[Role.MAIN]
    for id_ in (SIGNED, ISSUED, FINISHED):
        await _set_next_id(cluster, id_, *_MEETING_TABLES)
        meeting = await hold_meeting(cluster, size.items, texts, chair_id=chair_id)
        if id_ != FINISHED:
            await issue_minutes(cluster, meeting)
        if id_ == SIGNED:
            await cluster.act(Role.MAIN, ShowMinutes(id_), SignMinutes)
        await cluster.deliver_receipts()

    await _set_next_id(cluster, RUNNING, *_MEETING_TABLES)
    meeting = await begin_meeting(cluster, size.items, texts, chair_id=chair_id)
    ballot = await assembly.add_ballot(cluster, meeting, texts.sentence())
    await as_organiser(cluster, partial(_cast_votes, ballot=ballot, texts=texts))
    await assembly.add_ballot(cluster, meeting, texts.sentence(), item=2, is_open=False)
    await as_organiser(cluster, partial(decide_items, meeting=meeting, first_item=3, texts=texts))

    await _set_next_id(cluster, PLANNED, *_MEETING_TABLES)
    starts_at = cluster.clock.now() + timedelta(days=14)
    titles = [texts.sentence(6) for _ in range(size.items)]
    await assembly.add_meeting(cluster, *titles, starts_at=starts_at, chair_id=chair_id)
    await as_organiser(cluster, lambda request: created(request, MEETING, PLANNED))
    await cluster.settle()


def _cast_votes(request: Request, ballot: Ballot, texts: Texts) -> None:
    """Save a vote of each added organisation. The crawl's own have yet to vote."""
    cast = []
    for id_ in list_member_ids(request):
        if id_ >= FIRST_ADDED:
            code = f"ABCD-{ballot.id:04}-{id_:04}"
            cast.append(
                Vote(id_, choose_vote(texts), VoteSource.OWN, id_, request.now, code, "salt")
            )
    request.store.votes.save(ballot.id, cast)
    integrity.commit_votes(request, ballot, cast)


async def _add_absentee_vote(cluster: Cluster, size: Size, texts: Texts) -> None:
    await _set_next_id(cluster, OPEN_VOTE, *_MEETING_TABLES)
    questions = [texts.sentence() for _ in range(MAX_QUESTIONS * size.items // 100)]
    starts_at = cluster.clock.now() + timedelta(hours=1)
    vote = await assembly.add_meeting(
        cluster, *questions, is_remote=True, starts_at=starts_at, called_at=None
    )
    for number, question in enumerate(questions, 1):
        await assembly.add_ballot(cluster, vote, question, item=number, is_open=False)
    await cluster.act(Role.ORGANISER, SendNow(OPEN_VOTE))
    await cluster.settle()
    for id_ in range(OPEN_VOTE, OPEN_VOTE + len(questions)):
        ballot = await assembly.load_ballot(cluster, id_)
        await as_organiser(cluster, partial(_cast_votes, ballot=ballot, texts=texts))
