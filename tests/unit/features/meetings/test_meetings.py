"""A meeting's end, its guest list, and what an edit of its agenda keeps."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.features.assembly.models import AgendaItem, Meeting
from bot.features.meetings.agenda.parser import decode_agenda
from bot.features.meetings.forms import read_guests
from bot.features.meetings.rules import default_end, merge_agenda, move_end, settle_reply_date
from bot.lib.refusal import Refusal
from bot.lib.work_calendar import WorkCalendar


def at(day: int, hour: int) -> datetime:
    return datetime(2026, 3, day, hour, tzinfo=UTC)


@pytest.mark.parametrize(
    ("agenda", "minutes"),
    [("Отчёт — 15\nСмета — 30", 45), ("Отчёт — 15\nСмета", 120), ("Отчёт — 150\nСмета", 150)],
)
def test_end_is_estimated_from_item_durations_or_two_hours(agenda: str, minutes: int) -> None:
    assert default_end(at(16, 10), decode_agenda(agenda)) - at(16, 10) == timedelta(minutes=minutes)


@pytest.mark.parametrize(
    ("old_end", "new_start", "new_end"),
    [
        (at(16, 16), at(16, 11), at(16, 17)),
        (at(16, 16), at(9, 10), at(9, 16)),
        (at(16, 12), at(17, 15), at(17, 17)),
        (at(18, 16), at(17, 10), at(18, 16)),
        (at(17, 16), at(23, 10), at(24, 16)),
    ],
)
def test_end_follows_a_new_start(old_end: datetime, new_start: datetime, new_end: datetime) -> None:
    assert move_end(at(16, 10), old_end, new_start) == new_end


@pytest.mark.parametrize(
    ("today", "start", "typed", "reply_by"),
    [
        (2, at(23, 10), at(11, 18), at(18, 18)),
        (2, at(20, 10), at(11, 18), at(13, 18)),  # the 15th is a Sunday
        (2, at(10, 10), at(11, 18), at(5, 18)),
        (2, at(6, 10), at(11, 18), None),
        (2, at(16, 15), at(11, 18), at(11, 18)),
        (2, at(23, 10), at(12, 18), at(12, 18)),
        (2, at(23, 10), None, None),
        (12, at(23, 10), at(11, 18), None),
        (12, at(16, 10), at(11, 18), at(11, 18)),
    ],
)
def test_reply_date_follows_a_new_start(
    today: int, start: datetime, typed: datetime | None, reply_by: datetime | None
) -> None:
    old = Meeting(ref="", title="", starts_at=at(16, 10), ends_at=at(16, 12), reply_by=at(11, 18))
    edited = replace(old, starts_at=start, reply_by=typed)
    calendar = WorkCalendar("RU", ZoneInfo("UTC"))
    assert settle_reply_date(old, edited, at(today, 9), calendar) == reply_by


ITEMS = [
    AgendaItem(id=10 + number, number=number, title=title, spoke=f"Заметка {number}")
    for number, title in enumerate(["Отчёт совета", "Смета — итоги", "Разное"], 1)
]


@pytest.mark.parametrize(
    ("agenda", "ids", "late_numbers"),
    [
        ("Разное\nОтчёт совета\nСмета – итоги", [13, 11, 12], []),
        ("Устав\nОтчот Совета — Ли А.\nСмета – итоги\nРазное", [0, 0, 12, 13], [1, 2]),
        ("Отчот совета\nСмета – итоги\nУстав\nРазное", [11, 12, 0, 13], [1, 3]),
        ("Отчёт совета\nРазное", [11, 13], []),
        ("Отчёт совета\nВыборы\nРазное", [11, 12, 13], [2]),
        ("Отчёт ревизора\nОтчёт совета", [0, 11], [1]),
    ],
)
def test_edited_agenda_keeps_its_items(
    agenda: str, ids: list[int], late_numbers: list[int]
) -> None:
    merged = merge_agenda(ITEMS, decode_agenda(agenda), is_late=True)
    assert [item.id for item in merged] == ids
    assert [item.number for item in merged] == list(range(1, len(ids) + 1))
    assert [item.number for item in merged if item.is_late] == late_numbers
    assert all(item.spoke == f"Заметка {item.id - 10}" for item in merged if item.id)


def test_unchanged_line_keeps_its_title_as_it_was_typed() -> None:
    [item] = merge_agenda(ITEMS, decode_agenda("Смета – итоги"), is_late=False)
    assert item.title == "Смета — итоги"


def test_guest_lines_have_a_name_and_perhaps_an_address() -> None:
    text = (
        "1. Анна Орлова <a@example.org>\nКим Б., министр\nc@example.org — Ли\nАнна, a@example.org"
    )
    guests = read_guests(text)
    assert guests == [
        ("Анна Орлова", "a@example.org"),
        ("Ким Б., министр", None),
        ("Ли", "c@example.org"),
    ]
    assert read_guests("\n".join(map(str, guests))) == guests


@pytest.mark.parametrize(
    ("text", "key"),
    [
        ("a@example.org", "meeting-guest-needs-name"),
        ("Анна a@example.org, Ким k@example.org", "meeting-guest-one-per-line"),
        ("Анна, a@example", "email"),
    ],
)
def test_unclear_guest_line_is_refused(text: str, key: str) -> None:
    with pytest.raises(Refusal, match=key):
        read_guests(text)
