"""The Word file on which those who come to a meeting sign."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from functools import partial

from bot.features.assembly.models import Meeting, Seat
from bot.features.assembly.operations.roll import list_seats
from bot.features.assembly.policies import runs_meeting
from bot.features.meetings.attendance import rules
from bot.features.meetings.attendance.seats import name_attendees
from bot.features.people.listings.rules import find_listing
from bot.features.people.listings.views import describe_power
from bot.features.people.models import Listing
from bot.framework.request import Request
from bot.framework.screen import LazyFile
from bot.lib.parsing.text import join_filled
from bot.lib.refusal import Refusal
from bot.lib.reports import layout
from bot.lib.reports.docx_model import Block, Column, Style, heading, paragraph, table
from bot.lib.reports.models import Translate

SPARE_ROWS = 3
"""Empty rows for people who were not expected."""

_COLUMN_WIDTHS = {
    "sign-in-number": 6,
    "sign-in-organisation": 32,
    "sign-in-person": 26,
    "sign-in-authority": 21,
    "sign-in-signature": 15,
}
"""The relative width of each column, by the locale key of its heading."""

_Cells = tuple[str, str, str]
"""The printed cells of a row: the organisation, the person and their authority."""


def build_sign_in_sheet(request: Request, meeting: Meeting) -> LazyFile:
    """List everybody who is invited, with whoever has come or is expected.

    A closed meeting's sheet has only the names of those who came: today's cards may not be theirs.

    Raises:
        Refusal: Unless the user runs the meeting.
    """
    if not runs_meeting(request, meeting):
        raise Refusal("button-expired")
    translate = request.app.renderer.translator.for_language(request.language)
    seats = list_seats(request, meeting)
    listings = {} if meeting.is_finished else request.store.listings.list_by_organisation()
    names = name_attendees(request, meeting, seats)
    day = meeting.starts_at.astimezone(request.app.zone).date()

    voter_rows = []
    other_rows = []
    for seat in seats:
        listing = _find_attendee(seat, listings.get(seat.organisation_id, []))
        cells = _to_cells(
            seat, listing, names.get(seat.organisation_id), day=day, translate=translate
        )
        if seat.votes:
            voter_rows.append(cells)
        else:
            other_rows.append(cells)
    for guest in request.store.meetings.list_guests(meeting.id):
        other_rows.append(("", guest.name or "", ""))
    other_rows += [("", "", "")] * SPARE_ROWS

    when_and_where = translate("sign-in-when", at=meeting.starts_at)
    if meeting.place:
        when_and_where += f"\n{meeting.place}"
    blocks = [
        paragraph(when_and_where, style=Style.SUBTITLE),
        *_section(translate("sign-in-voters"), voter_rows, translate),
        *_section(translate("sign-in-others"), other_rows, translate),
        layout.signature_line(translate("sign-in-secretary"), _secretary_name(request, meeting)),
    ]
    render = partial(
        layout.render_document,
        translate("sign-in-title"),
        blocks,
        translate,
        author=request.app.cluster_name,
        created_on=day,
        above_title=(request.app.cluster_name, meeting.title),
    )
    return LazyFile(f"{translate('sign-in-sheet')} {day:%d.%m.%Y}.docx", render)


def _find_attendee(seat: Seat, listings: Sequence[Listing]) -> Listing | None:
    """Return the listed person who has come or, if nobody has, who is expected."""
    if not seat.is_present:
        return rules.expected_attendee(seat, listings) or rules.announced_deputy(seat, listings)
    return find_listing(listings, seat.attendee_id)


def _to_cells(
    seat: Seat, listing: Listing | None, name: str | None, *, day: date, translate: Translate
) -> _Cells:
    """Describe the listed attendee if there is one, and else whoever was checked in as `name`."""
    position = seat.attendee_position
    authority = ""
    if listing:
        name = listing.name
        position = listing.position
        if listing.power:
            authority = translate("as-is", text=describe_power(listing.power, day))
    person = join_filled("\n", (name, position))
    return seat.name, person, authority


def _section(title: str, rows: Sequence[_Cells], translate: Translate) -> list[Block]:
    """Return a heading and a table with numbers and room to sign; nothing if there are no rows."""
    if not rows:
        return []
    columns = [
        Column(translate(key), width, is_filled_by_hand=True)
        for key, width in _COLUMN_WIDTHS.items()
    ]
    numbered_rows = [(str(number), *cells, "") for number, cells in enumerate(rows, 1)]
    return [heading(title), table(columns, numbered_rows)]


def _secretary_name(request: Request, meeting: Meeting) -> str:
    if meeting.secretary_id is None:
        return ""
    return request.store.people.get(meeting.secretary_id).name or ""
