"""Says under the offer for a typed text that words change no meeting, and leads to what does.

Whoever runs a meeting that is going on is first offered to note the text under one of its items.
All this depends on the person's meetings alone, never on the words (product rule 9).
"""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.models import AgendaItem
from bot.features.assembly.operations.roll import list_seats
from bot.features.assembly.policies import runs_meeting
from bot.features.inbox.callbacks import SendToOrganisers
from bot.features.inbox.handlers import check_own_message
from bot.features.inbox.models import InboxItem, ItemState
from bot.features.meetings import forms, lists, services
from bot.features.meetings.agenda.handlers import AGENDA_ITEM, add_note, show_item
from bot.features.meetings.attendance.labels import RSVP_LABELS
from bot.features.meetings.attendance.rules import takes_rsvps
from bot.features.meetings.callbacks import CallAfterMessage, ChangeAfterMessage, NoteMessage
from bot.features.meetings.card import meeting_card
from bot.features.meetings.menu_part import find_running
from bot.framework.dates import local_day
from bot.framework.forms.services import (
    get_resumable_draft,
    open_form_with_defaults,
    save_and_show_step,
)
from bot.framework.permissions import Permission
from bot.framework.policies import authorise
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Button, Closing, Marker, Options, Screen, Text, lines, screen
from bot.lib.parsing.rich_text import html_to_text_with_urls
from bot.lib.refusal import Refusal

routes = Routes(Permission.READ)


@routes.part(SendToOrganisers)
def offer_to_note(request: Request, inbox_item: InboxItem) -> Screen:
    meeting = find_running(request)
    if meeting is None or not runs_meeting(request, meeting) or not inbox_item.html:
        return screen()
    buttons = []
    for item in request.store.agenda.list_for(meeting.id):
        label = Text.of("as-is", text=item.title)
        buttons.append(Button(label, NoteMessage(item.id, inbox_item.id)))
    return screen(Options(Text.of("typed-note-offer", title=meeting.title), buttons))


def check_may_note(request: Request, agenda_item_id: int, inbox_item_id: int) -> None:
    authorise(request, Permission.RUN_MEETING, {AGENDA_ITEM.name: agenda_item_id})
    check_own_message(request, inbox_item_id)


@routes.button(
    NoteMessage, permission=Permission.RUN_MEETING, refresh=show_item, authorise=check_may_note
)
def note_message(request: Request, agenda_item: AgendaItem, inbox_item: InboxItem) -> Screen:
    """Move a held message into an item's notes, so that a second press cannot repeat it."""
    if inbox_item.state is not ItemState.HELD:
        raise Refusal("button-expired")
    request.store.inbox.delete(inbox_item.id)
    receipt = add_note(request, agenda_item, html_to_text_with_urls(inbox_item.html))
    return receipt.marked(Marker.MEETING)


@routes.part(SendToOrganisers)
def point_to_meetings(request: Request, inbox_item_id: int) -> Screen:
    if request.actor.is_organiser:
        return _for_staff(request, inbox_item_id)
    for meeting in services.list_visible_upcoming(request):
        for seat in list_seats(request, meeting, request.list_own_ids()):
            if seat.rsvp and takes_rsvps(meeting, request.now):
                day = local_day(request, meeting.starts_at)
                note = Text.of("typed-keeps-rsvp", day=day, answer=RSVP_LABELS[seat.rsvp])
                change = Button(Text("typed-change-rsvp"), callbacks.ShowMeeting(meeting.id))
                return screen(Options(lines(Text("typed-rsvp-offer"), note), [change]))
    return screen()


def _for_staff(request: Request, inbox_item_id: int) -> Screen:
    buttons = [Button(Text("shortcut-meeting"), CallAfterMessage(inbox_item_id))]
    if services.list_upcoming(request):
        buttons.append(Button(Text("typed-change-meeting"), ChangeAfterMessage()))
    return screen(Closing(Text("typed-calls-no-meeting")), buttons=buttons)


@routes.button(
    CallAfterMessage,
    only_opens=True,
    permission=Permission.MANAGE,
    refresh=lists.upcoming_screen,
    authorise=check_own_message,
)
def start_calling(request: Request, inbox_item: InboxItem) -> Screen:
    """Open the form, which quotes the message for copying. An earlier draft is offered instead."""
    opened = open_form_with_defaults(request, forms.MEETING_FORM)
    draft = get_resumable_draft(request, forms.MEETING_FORM.name, 0)
    if draft.has_changes:
        return opened
    answers = {**draft.answers, forms.TYPED_MESSAGE: html_to_text_with_urls(inbox_item.html)}
    step = save_and_show_step(request, replace(draft, answers=answers, initial_answers=answers))
    return step.append(Closing(Text("typed-how-to-call")))


@routes.button(
    ChangeAfterMessage, only_opens=True, permission=Permission.MANAGE, refresh=lists.upcoming_screen
)
def start_changing(request: Request) -> Screen:
    """Show the only coming meeting, or else the list to choose from."""
    meetings = services.list_upcoming(request)
    if len(meetings) == 1:
        shown = meeting_card(request, meetings[0])
    else:
        shown = lists.upcoming_screen(request)
    return shown.marked(Marker.MEETING).append(Closing(Text("typed-how-to-change")))


FEATURE = routes.feature()
