"""The spreadsheet of RSVPs and attendance."""

from __future__ import annotations

from functools import partial

from bot.features.assembly.models import Presence, Seat
from bot.features.assembly.operations.roll import list_seats
from bot.features.meetings.attendance.labels import RSVP_STATUS_LABELS
from bot.features.meetings.attendance.rules import presence_of
from bot.framework.i18n import Language
from bot.framework.request import Context
from bot.framework.screen import Text
from bot.lib.reports.spreadsheet_writer import Table

_COLUMN_TEXT_KEYS = (
    "attendance-meeting",
    "label-meeting_start",
    "attendance-organisation",
    "rsvp-column",
    "attendance-status",
)
_PRESENCE_CELLS = {
    Presence.IN_PERSON: Text("attendance-cell-in_person"),
    Presence.ONLINE: Text("attendance-cell-online"),
    Presence.PRESENT: Text("attendance-cell-present"),
    Presence.LEFT: Text("attendance-cell-left"),
}


def export_rsvps(context: Context, language: Language) -> Table:
    """Return a row for each organisation invited to each meeting that was not cancelled."""
    translate = partial(context.app.renderer.translator.to_plain_text, language=language)

    def describe(seat: Seat) -> tuple[str, str, str]:
        name = seat.name
        if not seat.votes:
            name = translate(Text.of("attendance-observer", name=seat.name))
        presence = translate(_PRESENCE_CELLS[presence_of(seat)]) if seat.is_present else ""
        return name, translate(RSVP_STATUS_LABELS[seat.rsvp]), presence

    rows = []
    for meeting in context.store.meetings.list_all(is_remote=False):
        if meeting.cancel_reason:
            continue
        day = meeting.starts_at.astimezone(context.app.zone).date()
        for seat in list_seats(context, meeting):
            rows.append((meeting.title, day, *describe(seat)))
    header = tuple(translate(Text(key)) for key in _COLUMN_TEXT_KEYS)
    return Table(translate(Text("table-replies")), header, tuple(rows), context.local_now)
