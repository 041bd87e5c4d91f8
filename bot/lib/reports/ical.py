"""iCalendar files for meetings (RFC 5545, RFC 5546)."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import UTC, datetime

import icalendar

from bot.lib.mailboxes import with_ascii_domain

CALENDAR_DOWNLOAD = "calendar"
"""The name in `RecordType.downloads` of a file that emails carry as an attachment."""
CALENDAR_FILE_NAME = "meeting.ics"

_NO_ORGANISER_EMAIL = "noreply@veche.invalid"
"""The organiser's address if the cluster has no mailbox: RFC 5546 requires one."""


@dataclass(frozen=True)
class CalendarEvent:
    """A calendar entry. All datetimes are timezone-aware."""

    uid: str
    version: int
    """The revision. A higher one replaces the entry with the same `uid` in the user's calendar."""
    starts_at: datetime
    ends_at: datetime
    created_at: datetime
    title: str
    place: str | None
    link: str | None
    """A bare URL."""
    description: str
    organiser_name: str
    organiser_email: str | None
    attendee_email: str | None
    """Who is invited. With an attendee the file is an invitation; without, a published event."""
    is_cancelled: bool = False


class _Text(icalendar.vText):
    """A text that keeps every backslash. `icalendar` takes one before "N" for a line break."""

    def to_ical(self) -> bytes:
        return b"\\\\".join(icalendar.vText(part).to_ical() for part in self.split("\\"))


def render_ical(event: CalendarEvent) -> str:
    """Return the text of an .ics file: CRLF line ends, lines up to 75 octets, times in UTC."""
    entry = icalendar.Event()
    entry.add("uid", event.uid)
    entry.add("sequence", event.version)
    entry.add("dtstamp", event.created_at.astimezone(UTC))
    entry.add("dtstart", event.starts_at.astimezone(UTC))
    entry.add("dtend", event.ends_at.astimezone(UTC))
    organiser = f"mailto:{event.organiser_email or _NO_ORGANISER_EMAIL}"
    entry.add("organizer", organiser, {"CN": _plain_name(event.organiser_name)})
    if event.attendee_email:
        _add_attendee(entry, event.attendee_email)
    entry.add("summary", event.title)
    status = "CANCELLED" if event.is_cancelled else "CONFIRMED"
    entry.add("status", status)
    if location := event.place or event.link:
        entry.add("location", location)
    if event.link:
        entry.add("url", event.link)
    if event.description:
        entry.add("description", event.description)

    file = icalendar.Calendar()
    file.add("version", "2.0")
    file.add("prodid", "-//Veche//Meetings//RU")
    if event.is_cancelled:
        file.add("method", "CANCEL")
    elif event.attendee_email:
        file.add("method", "REQUEST")
    else:
        file.add("method", "PUBLISH")
    file.add_component(entry)
    return _to_bytes(file).decode()


def with_attendee(text: str, email: str) -> bytes:
    """Address an .ics file that was rendered without an attendee."""
    file = icalendar.Calendar.from_ical(text)
    _add_attendee(file.subcomponents[0], email)
    return _to_bytes(file)


def _to_bytes(file: icalendar.Component) -> bytes:
    entry = file.subcomponents[0]
    for name in ("SUMMARY", "LOCATION", "DESCRIPTION"):
        if name in entry:
            entry[name] = _Text(str(entry[name]))
    content: bytes = file.to_ical(sorted=False)
    return content


def _add_attendee(entry: icalendar.Component, email: str) -> None:
    """Add an attendee whom the calendar will not ask to reply: organisations do that in the bot."""
    entry.add("attendee", f"mailto:{with_ascii_domain(email)}", {"RSVP": "FALSE"})


def _plain_name(name: str) -> str:
    """Avoid the characters that need RFC 6868 escapes, which not every calendar reads."""
    return "".join(character for character in name.replace('"', "'") if character.isprintable())
