"""iCalendar files for meetings (RFC 5545, RFC 5546)."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import UTC, datetime


@dataclass(frozen=True)
class CalendarEvent:
    """A calendar entry. All datetimes are timezone-aware."""

    uid: str
    version: int
    """A higher version replaces the entry with the same `uid` in the user's calendar."""
    starts_at: datetime
    ends_at: datetime
    created_at: datetime
    title: str
    place: str
    link: str
    description: str
    organiser_name: str
    organiser_uri: str
    is_cancelled: bool = False


def render_ical(event: CalendarEvent) -> str:
    """Return the text of an .ics file: CRLF line ends, lines up to 75 octets, times in UTC."""
    import icalendar  # noqa: PLC0415 - slow to import and rarely needed

    entry = icalendar.Event()
    entry.add("uid", event.uid)
    entry.add("sequence", event.version)
    entry.add("dtstamp", event.created_at.astimezone(UTC))
    entry.add("dtstart", event.starts_at.astimezone(UTC))
    entry.add("dtend", event.ends_at.astimezone(UTC))
    entry.add("organizer", event.organiser_uri, {"CN": _plain_name(event.organiser_name)})
    entry.add("summary", event.title)
    entry.add("status", "CANCELLED" if event.is_cancelled else "CONFIRMED")
    if event.place or event.link:
        entry.add("location", event.place or event.link)
    if event.link:
        entry.add("url", event.link)
    if event.description:
        entry.add("description", event.description)

    file = icalendar.Calendar()
    file.add("version", "2.0")
    file.add("prodid", "-//Veche//Meetings//RU")
    file.add("method", "CANCEL" if event.is_cancelled else "PUBLISH")
    file.add_component(entry)
    content: bytes = file.to_ical(sorted=False)
    return content.decode()


def _plain_name(name: str) -> str:
    """Avoid the characters that need RFC 6868 escapes, which not every calendar reads."""
    return "".join(character for character in name.replace('"', "'") if character.isprintable())
