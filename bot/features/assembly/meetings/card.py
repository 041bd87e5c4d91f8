"""The card of a meeting, which leads with what matters at its stage, and its summary."""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.agenda.cards import current_item_part
from bot.features.assembly.agenda.item_buttons import finish_button
from bot.features.assembly.agenda.overview import agenda_section
from bot.features.assembly.attendance import cards as attendance
from bot.features.assembly.meetings import papers, views
from bot.features.assembly.minutes import views as minutes
from bot.features.assembly.models import Meeting, Stage
from bot.features.assembly.policies import runs_meeting
from bot.features.assembly.views import covering_text
from bot.features.home.views import menu_button
from bot.features.inbox.callbacks import Topic
from bot.features.inbox.views import write_button
from bot.framework.permissions import Permission
from bot.framework.records.cards import card
from bot.framework.request import Request
from bot.framework.screen import (
    Aside,
    Avatar,
    Block,
    Button,
    ButtonKind,
    Callout,
    Heading,
    Options,
    Row,
    Screen,
    Table,
    Text,
    screen,
)


def meeting_card(request: Request, meeting: Meeting) -> Screen:
    is_ahead = meeting.stage(request.now) is Stage.BEFORE
    lead = _leading_part(request, meeting)
    agenda = agenda_section(meeting)
    attendees = None
    has_list = not meeting.cancel_reason and request.actor.link_subject is None
    if has_list and not attendance.is_entry_next_step(request, meeting):
        attendees = attendance.list_section(request, meeting)
    people = _people_blocks(request, meeting)
    downloads = None
    has_calendar_button = is_ahead or bool(meeting.cancel_reason and meeting.called_at)
    if papers.is_on_card(request, meeting):
        downloads = papers.download_table(request, meeting)
    elif is_ahead and not meeting.cancel_reason:
        downloads = papers.beside_calendar(request, meeting)
        has_calendar_button = False
    if attendees and attendees.max_rows:
        blocks: list[Block | None] = [agenda, Aside(downloads, attendees, *people)]
    else:
        blocks = [agenda, Aside(downloads, *people), attendees]

    buttons: list[Button | None] = []
    if has_calendar_button:
        buttons.append(views.calendar_button(meeting))
    if is_ahead:
        buttons.append(_copy_button(request, meeting))
        buttons.append(attendance.projector_button(request, meeting))
    if not request.actor.is_organiser:
        buttons.append(write_button(Topic.MEETING, meeting.id).as_fallback())
    record_card = card(
        request,
        meeting,
        *lead.blocks,
        *blocks,
        heading=views.card_heading(request, meeting),
        buttons=buttons,
        has_file_table=False,
        has_progress=is_ahead,
    )
    # The sections are repeated, so that a chat has them ahead of the card's own buttons.
    if attendees:
        record_card = record_card.prepend_buttons(attendees.button)
    return record_card.prepend_buttons(*lead.buttons, agenda.button)


def _leading_part(request: Request, meeting: Meeting) -> Screen:
    """Return the replies before the meeting, the current item during it, the minutes after it."""
    copy_button = _copy_button(request, meeting)
    if meeting.cancel_reason:
        title = Text("meeting-cancelled-heading")
        return screen(Callout("warning", title, text=meeting.cancel_reason), buttons=[copy_button])

    stage = meeting.stage(request.now)
    own_answer = attendance.own_answer(request, meeting)
    turnout = attendance.turnout(request, meeting)
    if stage is Stage.BEFORE:
        return screen(covering_text(meeting), own_answer, turnout)

    item_part = current_item_part(request, meeting)
    if stage is Stage.RUNNING:
        buttons = [attendance.projector_button(request, meeting)]
        if runs_meeting(request, meeting):
            buttons.append(finish_button(meeting))
        part = screen(own_answer, *item_part.blocks, turnout, buttons=buttons)
    else:
        minutes_part = minutes.card_part(request, meeting)
        buttons = [*minutes_part.buttons, copy_button, *item_part.buttons]
        part = screen(*minutes_part.blocks, *item_part.blocks, turnout, own_answer, buttons=buttons)

    if attendance.is_entry_next_step(request, meeting):
        who_came = attendance.who_came_button(meeting).as_primary()
        return _without_primary(part).prepend_buttons(who_came)
    return part


def _without_primary(part: Screen) -> Screen:
    """Return a part with its primary button made secondary, whether it is loose or in a callout."""

    def demote(button: Button) -> Button:
        if button.kind is ButtonKind.PRIMARY:
            return replace(button, kind=ButtonKind.SECONDARY)
        return button

    blocks: list[Block] = []
    for block in part.blocks:
        if isinstance(block, Callout):
            blocks.append(replace(block, buttons=[demote(button) for button in block.buttons]))
        else:
            blocks.append(block)
    return screen(*blocks, buttons=[demote(button) for button in part.buttons])


def _people_blocks(request: Request, meeting: Meeting) -> list[Block]:
    """Name the chair, the secretary and the guests. Only the form has addresses."""
    rows = []
    officers = (
        (meeting.chair_id, Text("label-meeting_chair")),
        (meeting.secretary_id, Text("label-meeting_secretary")),
    )
    for person_id, role in officers:
        name = request.store.people.get(person_id).name if person_id else None
        if name:
            rows.append(Row(name, [role], lead=Avatar(name)))
    blocks: list[Block] = [Table(rows, lambda row: row, caption=Text("meeting-officers"))]

    guests = request.store.meetings.list_guests(meeting.id)
    if guests:
        names = "; ".join(guest.name for guest in guests)
        blocks += [Heading(Text("label-meeting_guests")), Text.of("as-is", text=names)]
    return blocks


def _copy_button(request: Request, meeting: Meeting) -> Button | None:
    if not request.has_permission(Permission.MANAGE):
        return None
    return Button(Text("meeting-copy"), callbacks.CopyMeeting(meeting.id))


def next_meeting_screen(request: Request, meeting: Meeting) -> Screen:
    """Summarise a meeting, with the buttons to RSVP or check in until one of them is chosen."""
    own_answer: Block | None = attendance.own_answer(request, meeting)
    if isinstance(own_answer, Options) and any(button.is_chosen for button in own_answer.buttons):
        own_answer = Text.of("as-is", text=own_answer.receipt)
    return screen(
        views.card_heading(request, meeting),
        own_answer,
        attendance.turnout(request, meeting),
        buttons=[views.open_button(meeting), menu_button()],
        source=callbacks.ShowNextMeeting(),
    )
