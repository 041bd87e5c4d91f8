"""The spreadsheet of RSVPs and attendance."""

from __future__ import annotations

from functools import partial

from bot.features.assembly.attendance.rules import presence_of
from bot.features.assembly.models import Seat
from bot.features.assembly.operations.roll import list_seats
from bot.framework.i18n import Language
from bot.framework.request import Context
from bot.framework.screen import Text
from bot.lib.reports.spreadsheet_writer import Table

_COLUMNS = (
    "attendance-meeting",
    "label-meeting_start",
    "attendance-organisation",
    "rsvp-column",
    "attendance-status",
)


def export_rsvps(context: Context, language: Language) -> Table:
    """Return a row for each organisation invited to each meeting that was not cancelled."""
    translate = partial(context.app.renderer.translator.to_plain_text, language=language)

    def describe(seat: Seat) -> tuple[str, str, str]:
        observer = Text.of("attendance-observer", name=seat.name)
        return (
            seat.name if seat.votes else translate(observer),
            translate(Text(f"rsvp-is-{seat.rsvp or 'missing'}")),
            translate(Text(f"attendance-is-{presence_of(seat)}")) if seat.is_present else "",
        )

    rows = tuple(
        (meeting.title, meeting.starts_at.astimezone(context.app.zone).date(), *describe(seat))
        for meeting in context.store.meetings.list_all(is_remote=False)
        if not meeting.cancel_reason
        for seat in list_seats(context, meeting)
    )
    header = tuple(translate(Text(key)) for key in _COLUMNS)
    return Table(translate(Text("table-replies")), header, rows, context.local_now)
