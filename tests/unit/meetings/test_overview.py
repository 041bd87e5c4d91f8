"""Rules of meetings: when one is likely to end, and for whom a person acts."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

from bot.meetings.overview.rules import Member, Plan, Seat, by_person, ends
from bot.meetings.scheduling.rules import agenda_of

STARTS = datetime(2016, 7, 5, 4, tzinfo=UTC)
REPLY_BY = datetime(2016, 6, 30, 12, tzinfo=UTC)
PLAN = Plan(STARTS, "Технопарк", "https://meet.example.org", REPLY_BY)
SEATS = [Seat(1, "А", votes=True), Seat(2, "Б", votes=True), Seat(3, "Н", votes=False)]


def test_a_meeting_ends_when_its_items_do_or_after_two_hours():
    assert ends(PLAN, agenda_of("А — 15\nБ — Кто — 25")) == STARTS + timedelta(minutes=40)
    assert ends(PLAN, agenda_of("А")) == STARTS + timedelta(hours=2)
    assert ends(PLAN, agenda_of("А — 10\nБ")) == STARTS + timedelta(hours=2)
    assert ends(PLAN, agenda_of("А — 150\nБ")) == STARTS + timedelta(minutes=150)


def test_a_person_of_two_organisations_is_met_once():
    first, second = Member(7, "ru", SEATS[0]), Member(7, "ru", SEATS[1])
    other = Member(8, "en", SEATS[0])
    assert by_person([first, second, other]) == {
        first: (SEATS[0], SEATS[1]),
        other: (SEATS[0],),
    }
