"""The Word file on which those who come to a meeting sign."""

from __future__ import annotations

from functools import partial

from bot.features.assembly.attendance import rules
from bot.features.assembly.attendance.seats import name_attendees
from bot.features.assembly.models import Meeting, Seat
from bot.features.assembly.operations.roll import list_seats
from bot.features.assembly.policies import runs_meeting
from bot.features.people.listings.views import describe_power
from bot.framework.request import Request
from bot.framework.screen import LazyFile
from bot.lib.refusal import Refusal
from bot.lib.reports import layout
from bot.lib.reports.docx_model import Block, Column, Style, heading, paragraph, table

SPARE_ROWS = 3
_WIDTHS = {"number": 6, "organisation": 32, "person": 26, "authority": 21, "signature": 15}


def build_sign_in_sheet(request: Request, meeting: Meeting) -> LazyFile:
    """List everybody who is invited, with whoever has come or is expected.

    Raises:
        Refusal: Unless the user runs the meeting.
    """
    if not runs_meeting(request, meeting):
        raise Refusal("button-expired")
    translate = request.app.renderer.translator.for_language(request.language)
    seats, listings = list_seats(request, meeting), request.store.listings.list_by_organisation()
    names = name_attendees(request, meeting, seats)
    day = meeting.starts_at.astimezone(request.app.zone).date()

    def to_cells(seat: Seat) -> tuple[str, str, str]:
        people = listings.get(seat.organisation_id, [])
        listing = rules.expected_attendee(seat, people)
        if seat.is_present:
            listing = next((each for each in people if each.person_id == seat.attendee_id), None)
        person = (names.get(seat.organisation_id), seat.attendee_position)
        power = ""
        if listing:
            person = (listing.name, listing.position)
        if listing and listing.power:
            power = translate("as-is", text=describe_power(listing.power, day))
        return seat.name, "\n".join(filter(None, person)), power

    guests = [
        ("", guest.name or "", "") for guest in request.store.meetings.list_guests(meeting.id)
    ]
    spare = [("", "", "")] * SPARE_ROWS
    sections = {
        "sign-in-voters": [to_cells(seat) for seat in seats if seat.votes],
        "sign-in-others": [*(to_cells(seat) for seat in seats if not seat.votes), *guests, *spare],
    }
    columns = [
        Column(translate(f"sign-in-{name}"), width, is_filled_by_hand=True)
        for name, width in _WIDTHS.items()
    ]
    when_and_where = filter(None, (translate("sign-in-when", at=meeting.starts_at), meeting.place))
    blocks: list[Block] = [paragraph("\n".join(when_and_where), style=Style.SUBTITLE)]
    for key, rows in sections.items():
        numbered = [(str(number), *cells, "") for number, cells in enumerate(rows, 1)]
        blocks += [heading(translate(key)), table(columns, numbered)] if rows else []
    secretary = request.store.people.find(meeting.secretary_id or 0)
    signer = (secretary.name if secretary else None) or ""
    blocks.append(layout.signature_line(translate("sign-in-secretary"), signer))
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
