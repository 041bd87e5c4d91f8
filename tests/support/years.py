"""Gives a cluster a past: years of meetings, announcements and finished work.

A plug-in's `tests/plugins/NAME/years.py` may define `EACH_YEAR`: pairs of a number and a function
that adds one record.
"""

from __future__ import annotations

import json
from dataclasses import replace
from datetime import datetime, timedelta
from functools import cache
from random import Random

from bot.features.assembly.models import ASSEMBLY_ID, FOR, AgendaItem, Ballot, Meeting
from bot.features.assembly.operations import attendance, ballots, votes
from bot.features.assembly.operations.roll import list_seats
from bot.features.minutes import services as minutes
from bot.features.minutes import signing
from bot.features.minutes.content import fingerprint
from bot.framework.permissions import load_actor
from bot.framework.records.models import Subject
from bot.framework.request import Request, Sender
from bot.lib.address import telegram_address
from bot.lib.parsing.text_folding import fold_words
from bot.sandbox.demo.cluster import load_participants
from storage.store import Store
from tests.support.plugins import collect_items
from tests.support.world import World

MEETINGS, BALLOTS_PER_MEETING, ANNOUNCEMENTS = 12, 5, 200
POLLS = 6
"""These are the numbers of one year."""
YEAR = timedelta(days=365)
QUIET_TIME = timedelta(days=100)
"""Between the end of the past and now, so that it leaves nobody a task."""


async def add_years(world: World, years: range, *, organiser: int, chair: int) -> None:
    """Add these years, counted back from 0 for the latest. It needs two participants.

    Args:
        organiser: The Telegram account of the secretary.
        chair: That of a representative who signs the minutes.
    """

    def work(store: Store) -> None:
        def act_as(account: int, at: datetime) -> Request:
            address, app = telegram_address(account), world.app.context
            actor = load_actor(address, store.people.find_role_facts(address))
            return Request(at, store, app, actor, app.default_language, Sender(address, ""))

        for year in reversed(years):
            start, texts = world.clock.now() - QUIET_TIME - (year + 1) * YEAR, Texts(year)
            for count, add in (
                (MEETINGS, lambda request, t: _hold(request, act_as(chair, request.now), t)),
                (ANNOUNCEMENTS, _announce),
                *collect_items("years", "EACH_YEAR"),
                (POLLS, _add_poll),
            ):
                for number in range(count):
                    add(act_as(organiser, start + YEAR * number / count), texts)
        before = world.clock.now() - QUIET_TIME / 2
        _execute(store, "DELETE FROM outbox WHERE created_at < :before", before=before)
        _execute(store, "DELETE FROM jobs WHERE state = 'waiting' AND not_before < :at", at=before)

    await world.app.database.transaction(work)


@cache
def _list_words() -> list[str]:
    texts = (f"{each.offers} {each.needs} {each.specialisation}" for each in load_participants())
    return fold_words(" ".join(texts))


class Texts:
    """Repeatable nonsense in the words of the demo's participants."""

    def __init__(self, seed: int) -> None:
        self.random = Random(seed)

    def sentence(self, words: int = 11) -> str:
        return " ".join(self.random.choices(_list_words(), k=words)).capitalize()

    def paragraphs(self, sentences: int) -> str:
        return ".\n".join(self.sentence() for _ in range(sentences))


def _execute(store: Store, sql: str, **params: object) -> None:
    store.sql._connection.execute(sql, params)


def insert(request: Request, table: str, **row: object) -> int:
    values = ", ".join(f":{column}" for column in row)
    sql = f"INSERT INTO {table} ({', '.join(row)}) VALUES ({values}) RETURNING id"
    return request.store.sql._connection.execute(sql, row).fetchall()[0][0]


def list_member_ids(request: Request) -> list[int]:
    return [each.organisation_id for each in request.store.bodies.list_members(ASSEMBLY_ID)]


def _hold(secretary: Request, chair: Request, texts: Texts) -> None:
    """Hold a meeting with a decision and a finished action item for each item of its agenda.

    The first action item is a milestone.
    """
    store, now = secretary.store, secretary.now
    meeting = store.meetings.add(
        Meeting(
            ref=secretary.app.new_ref(),
            title=f"Собрание участников {now:%m.%Y}",
            starts_at=now,
            ends_at=now + timedelta(hours=2),
            place="Технопарк, зал 2",
            chair_id=chair.actor.id,
            secretary_id=secretary.actor.id,
            called_at=now,
        )
    )
    seats = [replace(seat, is_entered=True) for seat in list_seats(secretary, meeting)]
    attendance.check_in(secretary, meeting, seats)
    hands = {seat.organisation_id: FOR for seat in seats if seat.votes}
    item_ids = []
    for number in range(1, BALLOTS_PER_MEETING + 1):
        notes = {section: texts.paragraphs(3) for section in ("heard", "spoke")}
        item = AgendaItem(meeting_id=meeting.id, number=number, title=texts.sentence(6), **notes)
        item_ids.append(store.agenda.add(item).id)
        ballot = Ballot(
            meeting_id=meeting.id, agenda_item_id=item_ids[-1], question=texts.sentence()
        )
        ballot = ballots.open_ballot(secretary, store.ballots.add(ballot))
        ballots.close_ballot(secretary, votes.enter_hands(secretary, ballot, hands))
    minutes.issue(secretary, store.meetings.get(meeting.id), asked_id=chair.actor.id, counters=None)
    content = store.minutes.load_content(store.minutes.find_latest(meeting.id))
    signing.sign(chair, store.meetings.get(meeting.id), 1, fingerprint(content, []))
    today = secretary.today.isoformat()
    for item_id in item_ids:
        insert(
            secretary,
            "action_items",
            text=texts.sentence(),
            organisation_id=texts.random.choice(list(hands)),
            phase="development" if item_id == item_ids[0] else None,
            agenda_item_id=item_id,
            state="done",
            notified_stage="done",
            is_assignee_notified=1,
            **dict.fromkeys(("due", "notified_due", "published_on", "done_on"), today),
        )


def _announce(request: Request, texts: Texts) -> None:
    """One in ten asks for an acknowledgement, which nobody ever gives."""
    due_at = request.now + timedelta(days=7) if texts.random.randrange(10) == 0 else None
    announcement_id = insert(
        request,
        "announcements",
        html=f"<b>{texts.sentence(5)}</b>\n{texts.paragraphs(4)}",
        body_id=ASSEMBLY_ID,
        send_at=request.now,
        is_sent=1,
        asks_acknowledgement=int(bool(due_at)),
        acknowledge_by=due_at,
    )
    if due_at:
        subject = Subject("announcement", announcement_id)
        request.store.responses.add_all(subject, list_member_ids(request), due_at)


def _add_poll(request: Request, texts: Texts) -> None:
    options = [[key, texts.sentence(3)] for key in (1, 2, 3)]
    insert(
        request,
        "polls",
        body_id=ASSEMBLY_ID,
        question=texts.sentence(7),
        options=json.dumps(options),
        last_key=len(options),
        allows_several=0,
        closes_at=request.now,
    )
