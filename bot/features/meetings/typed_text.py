"""Says under the offer for a typed text that words change no meeting, and leads to what does.

It depends on the person's meetings alone, never on the words (product rule 9).
"""

from __future__ import annotations

from bot.features.assembly import callbacks
from bot.features.assembly.operations.roll import list_seats
from bot.features.inbox.callbacks import SendToOrganisers
from bot.features.meetings import forms, lists, services
from bot.features.meetings.attendance.labels import RSVP_LABELS
from bot.features.meetings.attendance.rules import takes_rsvps
from bot.features.meetings.callbacks import CallAfterMessage, ChangeAfterMessage
from bot.framework.dates import local_day
from bot.framework.forms.services import open_form_with_defaults
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Button, Closing, Marker, Screen, Text, screen

routes = Routes(Permission.READ)


@routes.part(SendToOrganisers)
def point_to_meetings(request: Request) -> Screen:
    if request.actor.is_organiser:
        return _for_staff(request)
    for meeting in services.list_visible_upcoming(request):
        for seat in list_seats(request, meeting, request.list_own_ids()):
            if seat.rsvp and takes_rsvps(meeting, request.now):
                day = local_day(request, meeting.starts_at)
                note = Text.of("typed-keeps-rsvp", day=day, answer=RSVP_LABELS[seat.rsvp])
                change = Button(Text("typed-change-rsvp"), callbacks.ShowMeeting(meeting.id))
                return screen(Closing(note), buttons=[change])
    return screen()


def _for_staff(request: Request) -> Screen:
    buttons = [Button(Text("shortcut-meeting"), CallAfterMessage())]
    if services.list_upcoming(request):
        buttons.append(Button(Text("typed-change-meeting"), ChangeAfterMessage()))
    return screen(Closing(Text("typed-calls-no-meeting")), buttons=buttons)


@routes.button(
    CallAfterMessage, only_opens=True, permission=Permission.MANAGE, refresh=lists.upcoming_screen
)
def start_calling(request: Request) -> Screen:
    """Open the form under the organiser's message, and say that nothing was taken from it."""
    step = open_form_with_defaults(request, forms.MEETING_FORM)
    return step.append(Closing(Text("typed-how-to-call")))


@routes.button(
    ChangeAfterMessage, only_opens=True, permission=Permission.MANAGE, refresh=lists.upcoming_screen
)
def start_changing(request: Request) -> Screen:
    meetings = lists.upcoming_screen(request).marked(Marker.MEETING)
    return meetings.append(Closing(Text("typed-how-to-change")))


FEATURE = routes.feature()
