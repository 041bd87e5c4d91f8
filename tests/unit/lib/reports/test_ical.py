"""Calendar files follow RFC 5545."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from hypothesis import assume, given
from hypothesis import strategies as st

from bot.lib.reports.ical import CalendarEvent, render_ical, with_attendee

OCTETS_PER_LINE = 75  # RFC 5545, 3.1
NSK = ZoneInfo("Asia/Novosibirsk")
STARTS_AT = datetime(2016, 7, 5, 10, tzinfo=NSK)
EVENT = CalendarEvent(
    uid="0123456789abcdef@veche",
    version=0,
    starts_at=STARTS_AT,
    ends_at=STARTS_AT + timedelta(minutes=150),
    created_at=datetime(2016, 6, 21, 10, tzinfo=NSK),
    title="Общее собрание потенциальных участников медико-технологического кластера",
    place="Технопарк, зал 2; вход со двора",
    link="https://meet.example.org/cluster-2016",
    description="Открытие — 15\nРазное",
    organiser_name="Кластер «Медтех»",
    organiser_email="cluster@example.org",
    attendee_email="anna@example.org",
)


def unfolded_lines(event: CalendarEvent) -> list[str]:
    return render_ical(event).replace("\r\n ", "").split("\r\n")


def test_event_has_all_expected_properties():
    assert unfolded_lines(EVENT) == [
        "BEGIN:VCALENDAR",
        "VERSION:2.0",
        "PRODID:-//Veche//Meetings//RU",
        "METHOD:REQUEST",
        "BEGIN:VEVENT",
        "UID:0123456789abcdef@veche",
        "SEQUENCE:0",
        "DTSTAMP:20160621T040000Z",
        "DTSTART:20160705T040000Z",
        "DTEND:20160705T063000Z",
        'ORGANIZER;CN="Кластер «Медтех»":mailto:cluster@example.org',
        "ATTENDEE;RSVP=FALSE:mailto:anna@example.org",
        "SUMMARY:Общее собрание потенциальных участников медико-технологического кластера",
        "STATUS:CONFIRMED",
        "LOCATION:Технопарк\\, зал 2\\; вход со двора",
        "URL:https://meet.example.org/cluster-2016",
        "DESCRIPTION:Открытие — 15\\nРазное",
        "END:VEVENT",
        "END:VCALENDAR",
        "",
    ]


def test_cancellation_has_the_same_uid_and_a_later_sequence():
    cancelled = unfolded_lines(replace(EVENT, version=3, is_cancelled=True))
    assert {"METHOD:CANCEL", "STATUS:CANCELLED", "SEQUENCE:3"} <= set(cancelled)
    assert "UID:0123456789abcdef@veche" in cancelled


def test_event_without_email_is_published_without_attendees():
    lines = unfolded_lines(replace(EVENT, organiser_email=None, attendee_email=None))
    assert "METHOD:PUBLISH" in lines
    assert 'ORGANIZER;CN="Кластер «Медтех»":mailto:noreply@veche.invalid' in lines
    assert "ATTENDEE" not in str(lines)


def test_utc_offset_depends_on_the_event_date():
    """Novosibirsk moved from UTC+6 to UTC+7 on 24 July 2016."""
    later = datetime(2016, 7, 25, 10, tzinfo=NSK)
    assert "DTSTART:20160725T030000Z" in unfolded_lines(replace(EVENT, starts_at=later))


def test_location_falls_back_to_the_link():
    assert "LOCATION:https://meet.example.org/cluster-2016" in unfolded_lines(
        replace(EVENT, place="")
    )


def test_backslash_is_escaped_before_other_characters():
    assert r"SUMMARY:a\\\;b\,c" in unfolded_lines(replace(EVENT, title=r"a\;b,c"))


def test_organiser_name_cannot_break_out_of_its_parameter():
    lines = unfolded_lines(replace(EVENT, organiser_name='A "B"\r\nC:D'))
    assert "ORGANIZER;CN=\"A 'B'C:D\":mailto:cluster@example.org" in lines


@given(
    st.text(
        st.characters(
            exclude_categories=("Cs",),
            exclude_characters="\r\n\v\f\x1c\x1d\x1e\x85\u2028\u2029",
        ),
        max_size=300,
    )
)
def test_lines_are_folded_at_75_octets_between_characters(title: str):
    assume("\\N" not in title)  # icalendar treats this sequence as a line break
    content = render_ical(replace(EVENT, title=title))
    raw_lines = content.encode().split(b"\r\n")
    assert max(len(raw_line) for raw_line in raw_lines) <= OCTETS_PER_LINE
    for raw_line in raw_lines:
        raw_line.decode()
    escaped = title.replace("\\", "\\\\").replace(";", "\\;").replace(",", "\\,")
    assert f"\r\nSUMMARY:{escaped}\r\n" in content.replace("\r\n ", "")


@pytest.mark.parametrize("size", [66, 67, 68, 140, 141, 142])
def test_folding_at_boundary_lengths(size: int):
    content = render_ical(replace(EVENT, title="x" * size))
    assert f"\r\nSUMMARY:{'x' * size}\r\n" in content.replace("\r\n ", "")
    assert (f"\r\nSUMMARY:{'x' * size}\r\n" in content) == (size < OCTETS_PER_LINE - 8)


def test_a_backslash_before_n_is_no_line_break():
    path = r"S:\Cluster\Notes\new"
    text = render_ical(replace(EVENT, title=path, place=path, description=path))
    for file in (text, with_attendee(text, "oleg@example.org").decode()):
        assert file.count(r":S:\\Cluster\\Notes\\new" + "\r\n") == 3
