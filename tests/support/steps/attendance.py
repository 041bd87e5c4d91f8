"""Steps for RSVPs, check-in and "Who came?"."""

from __future__ import annotations

import re
from datetime import timedelta
from typing import Any

from bot.features.assembly import callbacks
from bot.features.assembly.models import Meeting, Seat
from bot.features.assembly.operations.roll import list_seats
from bot.features.meetings.attendance.callbacks import ShowProjectorLink
from bot.framework.records import copies, responses
from bot.framework.request import Request
from tests.support.labels import ru
from tests.support.steps.assembly import add_meeting
from tests.support.steps.callbacks import press
from tests.support.steps.people import as_organiser
from tests.support.users import ORGANISER
from tests.support.world import World

LINK = "https://video.example/assembly"


async def call_meeting(world: World, *item_titles: str, **fields: Any) -> Meeting:
    """Add a meeting in two weeks, in a hall and online, and send its notice."""
    defaults = {"starts_at": world.clock.now() + timedelta(days=14), "link": LINK}
    meeting = await add_meeting(world, *item_titles, **defaults | fields)

    def work(request: Request) -> None:
        ids = [seat.organisation_id for seat in list_seats(request, meeting)]
        responses.ask(request, meeting, ids, meeting.starts_at)
        copies.send_notice(request, meeting)

    await as_organiser(world, work)
    await world.settle()
    return meeting


async def open_card(world: World, meeting: Meeting, account: int = ORGANISER) -> str:
    return await press(world, account, callbacks.ShowMeeting(meeting.id))


async def open_list(world: World, meeting: Meeting, account: int = ORGANISER) -> str:
    return await press(world, account, callbacks.ShowAttendance(meeting.id))


async def scan_qr_code(world: World, meeting: Meeting, account: int) -> str:
    return await world.starts(account, f"checkin-{meeting.id}")


async def check_in_by_qr_code(world: World, meeting: Meeting, account: int) -> str:
    await scan_qr_code(world, meeting, account)
    return await world.presses(account, ru("attendance-here-in_person"))


async def get_projector_path(world: World, meeting: Meeting) -> str:
    text = await press(world, ORGANISER, ShowProjectorLink(meeting.id))
    return re.findall(r"/projector/\S+", text)[0]


async def load_seats(world: World, meeting: Meeting) -> dict[int, Seat]:
    """Return the invited organisations by id."""
    seats = await as_organiser(world, lambda r: list_seats(r, r.store.meetings.get(meeting.id)))
    return {seat.organisation_id: seat for seat in seats}
