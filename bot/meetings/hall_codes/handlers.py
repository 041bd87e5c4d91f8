"""People in the hall register by a code or a link, for every organisation that they act for."""

from __future__ import annotations

from bot.meetings.attendance.handlers import register_own, show_day, what_is_next
from bot.meetings.attendance.rules import Mode, check_is_open
from bot.meetings.card.handlers import own_seats
from bot.meetings.card.rules import Meeting
from bot.meetings.card.views import done
from bot.meetings.hall_codes import rules, views
from bot.meetings.hall_codes.rules import HallCode
from bot.papers.entrance import Entrance
from bot.refusal import Refusal
from bot.ui.access import Action
from bot.ui.feature import Feature, Kept, Route, Unasked
from bot.ui.request import Request
from bot.ui.screen import Screen, Text
from bot.ui.texts import refused
from bot.ui.typed.written import words


def show_code(request: Request, press: views.ShowCode) -> Screen:
    meeting, entrance = _entrance(request, press.meeting_id)
    return views.on_the_wall(meeting, entrance)


def print_code(request: Request, press: views.PrintCode) -> Screen:
    """Give the sheet in the language of whoever prints it."""
    meeting, entrance = _entrance(request, press.meeting_id)
    say, language = request.house.voice.texts.plain, request.language
    steps = [say(Text(key), language) for key in ("hall-code-scan", "hall-code-type")]
    return views.on_the_door(entrance, meeting.title, steps, language=language)


def _entrance(request: Request, meeting_id: int) -> tuple[Meeting, Entrance]:
    meeting = request.store.meetings.get(meeting_id)
    check_is_open(meeting)
    codes = request.store.hall_codes.list_open()
    shown = next((each for each in codes if each.meeting_id == meeting.id), None)
    if shown is None:
        raise Refusal("hall-code-none")
    return meeting, Entrance(shown.code, request.house.link_with(shown.link))


def take_code(request: Request, said: Unasked) -> Screen | None:
    """Register whoever types the code from the wall; slow down whoever tries others."""
    typed = "" if said.is_edited or said.written.file else rules.code_in(words(said.written.html))
    codes = request.store.hall_codes.list_open() if typed else []
    if not codes:
        return None
    wrong = request.store.hall_codes.find_wrong(request.actor.id, request.now)
    rules.check_may_try(wrong, request.now)
    found = next((each for each in codes if each.code == typed), None)
    if found is not None:
        request.store.hall_codes.forget_wrong(request.actor.id)
        return _come_in(request, found)
    many = wrong.many + 1 if wrong else 1
    request.store.hall_codes.note_wrong(request.actor.id, many, request.now)
    meetings = [request.store.meetings.get(each.meeting_id) for each in codes]
    is_last = many >= rules.FREE_TRIES
    return views.wrong(meetings, own_seats(request), now=request.now, is_last=is_last)


def follow_link(request: Request, link: str) -> Screen | None:
    """Register whoever has read the code at the door with a camera."""
    if not rules.is_of_hall(link):
        return None
    codes = request.store.hall_codes.list_open()
    found = next((each for each in codes if each.link == link), None)
    if found is None:
        raise Refusal("hall-code-closed")
    return _come_in(request, found)


def _come_in(request: Request, code: HallCode) -> Screen:
    """Register all organisations that the person acts for; say of each how it went."""
    meeting, seats = request.store.meetings.get(code.meeting_id), own_seats(request)
    if not seats:
        return views.for_nobody()
    mode = Mode.IN_PERSON if meeting.plan.place else Mode.ONLINE
    said = []
    for seat in seats:
        try:
            said.append(register_own(request, meeting, seat, mode))
        except Refusal as refusal:
            said.append(refused(refusal))
    return done(Text.of("lines", lines=tuple(said)), what_is_next(request, meeting, seats))


def list_own(request: Request) -> Kept:
    wrong = request.store.hall_codes.find_wrong(request.actor.id, request.now)
    lines = [Text.of("kept-wrong-code", many=wrong.many, at=wrong.at)] if wrong else []
    return Kept("kept-wrong-codes", lines)


FEATURE = Feature(
    routes=(
        Route(views.ShowCode, show_code, Action.RUN_MEETINGS, fresh=show_day),
        Route(views.PrintCode, print_code, Action.RUN_MEETINGS, fresh=show_day),
    ),
    message_handlers=(take_code,),
    deep_links=(follow_link,),
    personal_data=(list_own,),
)
