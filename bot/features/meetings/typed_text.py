"""Adds the jobs for staff to the offer under a typed text.

Whoever runs a meeting that is going on is first offered to note the text under one of its items.
What is offered depends on the person's meetings alone, never on the words (product rule 9).
"""

from __future__ import annotations

from bot.features.assembly.models import AgendaItem
from bot.features.assembly.policies import runs_meeting
from bot.features.home.views import menu_button
from bot.features.inbox.callbacks import FillForm, SendToOrganisers
from bot.features.inbox.handlers import check_own_message
from bot.features.inbox.models import InboxItem, ItemState
from bot.features.inbox.views import job_button
from bot.features.meetings import forms, services
from bot.features.meetings.agenda.handlers import AGENDA_ITEM, add_note, show_item
from bot.features.meetings.callbacks import ChangeAfterMessage, NoteMessage
from bot.features.meetings.menu_part import find_running
from bot.features.roadmap.forms import ITEM_FORM
from bot.features.roadmap.models import select_open
from bot.framework.callbacks import Callback
from bot.framework.dates import short_day
from bot.framework.forms.question_types import ParseContext
from bot.framework.permissions import Permission
from bot.framework.policies import authorise
from bot.framework.records.declaration import type_of
from bot.framework.records.models import Record
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Button,
    Heading,
    Marker,
    Options,
    Row,
    Screen,
    Table,
    Text,
    screen,
)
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
def offer_jobs(request: Request, inbox_item_id: int) -> Screen:
    """Offer staff to call a meeting, to add to the road map, and to move what is to come."""
    if not request.actor.is_organiser:
        return screen()
    buttons = [
        job_button(Text("shortcut-meeting"), inbox_item_id, forms.MEETING_FORM, row=1),
        job_button(Text("typed-to-roadmap"), inbox_item_id, ITEM_FORM, row=2),
    ]
    if _list_movable(request):
        move = Button(Text("typed-change-meeting"), ChangeAfterMessage(inbox_item_id))
        buttons.append(move.in_row(3))
    return screen(buttons=buttons)


def _list_movable(request: Request) -> list[Record]:
    """Return the coming meetings, the open ballots and polls, and the open milestones."""
    store = request.store
    return [
        *services.list_upcoming(request),
        *store.absentee_votes.list_running(),
        *store.polls.list_open(request.now),
        *select_open(store.action_items.list_milestones()),
    ]


@routes.page(ChangeAfterMessage, permission=Permission.MANAGE, authorise=check_own_message)
def choose_what_moves(
    request: Request, inbox_item: InboxItem, callback: ChangeAfterMessage
) -> Screen:
    """Ask which record a message moves or extends. One that is cancelled opens its card."""

    def to_row(record: Record) -> Row:
        record_type = type_of(request, record)
        editing = record_type.editing
        day = ParseContext(editing.to_answers(record), request.local_now).day_of(editing.move_key)
        link: Callback = FillForm(inbox_item.id, record.id, record_type.edit_form_name)
        if callback.is_cancelling:
            link = record_type.show(record.id)
        title = record_type.title(record)
        return Row(title, status=short_day(request, day), link=link, group=record_type.label)

    heading = Text("typed-what-moves")
    other = Button(Text("typed-cancel-instead"), ChangeAfterMessage(inbox_item.id, 1))
    if callback.is_cancelling:
        heading = Text("typed-what-is-cancelled")
        other = Button(Text("form-back"), ChangeAfterMessage(inbox_item.id)).as_back()
    return screen(
        Heading(heading),
        Table(_list_movable(request), to_row),
        buttons=[other, menu_button()],
        source=callback,
    ).marked(Marker.MEETING)


FEATURE = routes.feature()
