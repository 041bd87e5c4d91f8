"""Notifying the whole cluster takes as many statements for many people as for a few."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace
from datetime import timedelta
from itertools import product
from pathlib import Path

from bot.address import EMAIL, TELEGRAM, telegram_address
from bot.ballots.closing_and_run_offs.services import close_and_count_ballot
from bot.ballots.opening.services import open_published_ballot, publish
from bot.ballots.reminders.services import send_vote_reminders
from bot.meetings.reminders.rules import MeetingReminder, day_before_reminder_time
from bot.meetings.reminders.services import announce_check_in, send_rsvp_reminder
from bot.meetings.scheduling_and_roles.forms import MEETING_FORM
from bot.meetings.scheduling_and_roles.handlers import submit_meeting
from bot.registry import build_app_context
from bot.ui.forms.engine import Draft
from bot.ui.i18n import Language
from bot.ui.permissions import Actor
from bot.ui.request import JobContext, Request, Sender
from storage.store import Store
from tests.bench.cluster import BALLOT
from tests.support import engines
from tests.support.statements import count_statements
from tests.support.world import START_TIME, make_settings

ENDS_AT = START_TIME + timedelta(days=30, hours=5)
ANSWERS = {
    "meeting_title": "Общее собрание",
    "meeting_starts": ENDS_AT.isoformat(),
    "meeting_place": "Новосибирск",
    "meeting_agenda": "Отчёт за год",
}
CLUSTER_SQL = (
    """INSERT INTO people (id, ref, name, language, created_at)
    VALUES ({n}, 'p{n}', 'Анна', CASE {n} % 3 WHEN 0 THEN 'en' ELSE 'ru' END, 0)""",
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


async def notify_cluster(folder: Path, size: int) -> tuple[Counter[str], dict[str, int]]:
    """Hold a meeting and a ballot; return the statements run and the messages of each kind."""
    folder.mkdir()
    path, address = folder / "veche.db", telegram_address(1)
    settings = make_settings(folder, public_url="https://veche.example.org")
    app = replace(build_app_context(settings), channels=(TELEGRAM, EMAIL))

    def notify(store: Store) -> None:
        actor = Actor(address, 1, "p1")
        request = Request(START_TIME, store, app, actor, Language.RU, Sender(address, ""))
        submit_meeting(request, Draft(MEETING_FORM.name, answers=ANSWERS))
        meeting = store.meetings.get(1)
        at = day_before_reminder_time(meeting.plan, app.calendar)
        send_rsvp_reminder(JobContext(at, store, app, "1", at))
        announce_check_in(request, meeting, key="1")
        store.ballots.add(replace(BALLOT, opens_at=START_TIME, closes_at=ENDS_AT), actor_ref="")
        publish(request, store.ballots.get(1))
        open_published_ballot(request, store.ballots.get(1))
        at = ENDS_AT - timedelta(hours=3)
        send_vote_reminders(JobContext(at, store, app, "1:3", at))
        at = ENDS_AT + timedelta(hours=1)
        close_and_count_ballot(JobContext(at, store, app, "1", at))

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


async def test_statement_count_does_not_grow_with_the_cluster(tmp_path: Path):
    few_statements, _ = await notify_cluster(tmp_path / "small", 4)
    statements, messages = await notify_cluster(tmp_path / "large", 20)

    assert statements == few_statements
    assert messages["meeting called"] == messages["meeting registration"] == 20
    assert messages[MeetingReminder.TO_REPLY] == messages["ballot reminder"] == 20
    assert messages["ballot opened"] == messages["ballot result"] == 20
