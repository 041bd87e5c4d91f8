"""Notifying the whole cluster takes as many statements for many people as for a few."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace
from datetime import datetime, timedelta
from itertools import product
from pathlib import Path

from bot.app.registry import build_app_context
from bot.features.absentee import services as absentee
from bot.features.assembly.models import (
    CLOSING_GRACE,
    AbsenteeVote,
    AgendaItem,
    Ballot,
    Meeting,
    Rsvp,
)
from bot.features.assembly.operations import attendance, ballots, votes
from bot.features.assembly.operations.roll import list_seats
from bot.features.ballots import sending_to_phones
from bot.features.ballots.sending_to_phones import send_ballot
from bot.features.meetings import services as meetings
from bot.features.minutes import services as minutes
from bot.framework.i18n import Language
from bot.framework.permissions import Actor, Role
from bot.framework.records import copies, reminders, responses
from bot.framework.records.models import Subject
from bot.framework.records.newcomers import tell_newcomers
from bot.framework.rendering import Renderer
from bot.framework.request import Context, JobContext, Request, Sender
from bot.lib.address import EMAIL, TELEGRAM, telegram_address
from bot.runtime.delivery.outbox import prepare_message
from storage.outbox import QueuedMessage
from storage.store import Store
from tests.support import engines
from tests.support.statements import count_statements
from tests.support.world import START_TIME, make_settings

ENDS_AT = START_TIME + timedelta(days=30, hours=5)
CLUSTER_SQL = (
    """INSERT INTO people (id, ref, name, language, created_at, welcomed_at)
    VALUES ({n}, 'p{n}', 'Анна', CASE {n} % 3 WHEN 0 THEN 'en' ELSE 'ru' END, 0, 0)""",
    """INSERT INTO identities (person_id, channel, address, verified_at)
    SELECT {n}, 'telegram', '{n}', 0 WHERE {n} % 2 = 1""",
    """INSERT INTO identities (person_id, channel, address)
    VALUES ({n}, 'email', '{n}@example.org')""",
    """INSERT INTO organisations (id, full_name, short_name, folded_name, status)
    VALUES ({n}, 'Общество {n}', 'ООО {n}', 'ооо {n}', 'votes')""",
    """INSERT INTO listings (organisation_id, person_id, role, listed_at)
    VALUES ({n}, {n}, CASE {n} % 2 WHEN 1 THEN 'main' ELSE 'contact' END, 0)""",
)
"""One organisation. Every second one has only a contact, who is notified by email."""


def job_at(request: Request, at: datetime, key: str) -> JobContext:
    return JobContext(at, request.store, request.app, key, at)


def remind_on_the_last_day(request: Request, record: Meeting) -> None:
    due_at = responses.list_for(request, record)[0].due_at
    at = reminders.reminder_times(request, due_at)["last"]
    reminders.remind(job_at(request, at, Subject.of(record).key))


def hold_meeting(request: Request) -> None:
    """Call it, remind twice, vote in the hall and issue the minutes."""
    store = request.store
    ends_at = ENDS_AT + timedelta(hours=2)
    meeting = store.meetings.add(
        Meeting(ref="m", title="Собрание", starts_at=ENDS_AT, ends_at=ends_at, called_at=START_TIME)
    )
    store.agenda.add(AgendaItem(meeting_id=meeting.id, number=1, title="Отчёт за год"))
    meetings.update_invitations(job_at(request, START_TIME, str(meeting.id)))
    tell_newcomers(job_at(request, START_TIME, Subject.of(meeting).key))
    remind_on_the_last_day(request, meeting)
    seats = [replace(seat, rsvp=Rsvp.COMING) for seat in list_seats(request, meeting)]
    store.seats.save(meeting.id, seats)
    meetings.remind_those_coming(job_at(request, ENDS_AT - timedelta(days=1), str(meeting.id)))

    request = replace(request, now=ENDS_AT)
    attendance.check_in(request, meeting, [replace(seat, is_entered=True) for seat in seats])
    ballot = store.ballots.add(Ballot(meeting_id=meeting.id, agenda_item_id=1, question="Принять"))
    ballot = ballots.open_ballot(request, ballot)
    send_ballot(request, meeting, ballot)
    hands = {seat.organisation_id: "for" for seat in seats}
    ballots.close_ballot(request, votes.enter_hands(request, ballot, hands))
    minutes.issue(request, store.meetings.get(meeting.id), asked_id=None, counters=None)


def hold_absentee_vote(request: Request) -> None:
    """Send it, remind once and tell the result."""
    vote = request.store.meetings.add(
        AbsenteeVote(ref="v", title="Смета", starts_at=START_TIME, ends_at=ENDS_AT)
    )
    absentee.add_questions(request, vote, [Ballot(question="Утвердить смету")])
    vote = absentee.open_vote(request, absentee.find(request, vote.id))
    copies.send_notice(request, vote)
    remind_on_the_last_day(request, vote)
    absentee.watch(job_at(request, ENDS_AT + CLOSING_GRACE, str(vote.id)))


async def notify_cluster(folder: Path, size: int) -> tuple[Counter[str], dict[str, int]]:
    """Hold a meeting and an absentee vote; return the statements and the messages of each kind."""
    folder.mkdir()
    path, address = folder / "veche.db", telegram_address(1)
    settings = make_settings(folder, public_url="https://veche.example.org")
    app = replace(build_app_context(settings), channels=(TELEGRAM, EMAIL))

    def notify(store: Store) -> None:
        actor = Actor(address, 1, "p1", roles=frozenset({Role.ORGANISER}))
        request = Request(START_TIME, store, app, actor, Language.RU, Sender(address, ""))
        hold_meeting(request)
        hold_absentee_vote(request)

    database = await engines.open_test_database(path)
    try:
        with engines.current.connect(path) as connection:
            for number, statement in product(range(1, size + 1), CLUSTER_SQL):
                connection.execute(statement.format(n=number))
            connection.execute("INSERT INTO organisers (person_id, since) VALUES (1, 0)")
            with count_statements() as statements:
                await database.transaction(notify)
            rows = connection.execute("SELECT kind, count(*) AS n FROM outbox GROUP BY kind")
            return statements, {row[0]: row[1] for row in rows.fetchall()}
    finally:
        await database.close()


async def test_ballot_for_the_hall_is_rendered_once_for_each_language_when_sent(
    tmp_path: Path, monkeypatch
):
    languages, bodies = [], []
    render_message = Renderer.render_message

    def count(renderer: Renderer, screen, language: Language, **options: object):
        languages.append(language)
        return render_message(renderer, screen, language, **options)

    def send_and_claim(request: Request, meeting: Meeting, ballot: Ballot) -> None:
        sending_to_phones.send_ballot(request, meeting, ballot)
        context = Context(request.now, request.store, request.app)
        rows = request.store.sql.all_unnamed(
            """SELECT o.id, person_id, language, kind, key, body
            FROM outbox o JOIN people p ON p.id = person_id WHERE kind = 'hall ballot'"""
        )
        with monkeypatch.context() as patch:
            patch.setattr(Renderer, "render_message", count)
            for row in rows:
                fields = {name: row[name] for name in row.keys()}  # noqa: SIM118 - not a dict
                bodies.append((prepare_message(context, QueuedMessage(**fields)), row["body"]))

    monkeypatch.setitem(globals(), "send_ballot", send_and_claim)
    await notify_cluster(tmp_path / "cluster", 12)

    assert sorted(languages) == [Language.EN, Language.RU]
    assert len(bodies) == 6
    assert all(sent == queued for sent, queued in bodies)


async def test_statement_count_does_not_grow_with_the_cluster(tmp_path: Path):
    few_statements, _ = await notify_cluster(tmp_path / "small", 4)
    statements, messages = await notify_cluster(tmp_path / "large", 20)

    assert statements == few_statements
    assert messages == {
        "notice": 20 + 19,  # the organiser gets no echo of the vote
        "reminder": 20 + 20,
        "meeting reminder": 20,
        "hall ballot": 10,  # a contact does not vote
        "minutes issued": 19,
        "absentee result": 20,
    }
