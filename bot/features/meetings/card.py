"""The card of a meeting, which leads with what matters at its stage, and its summary."""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.models import Meeting, MeetingStage
from bot.features.assembly.policies import runs_meeting
from bot.features.assembly.views import covering_text
from bot.features.home.views import menu_button
from bot.features.inbox.callbacks import Topic
from bot.features.inbox.views import write_button
from bot.features.meetings import papers, views
from bot.features.meetings.agenda.cards import current_item_part
from bot.features.meetings.agenda.item_buttons import finish_button
from bot.features.meetings.agenda.overview import agenda_section
from bot.features.meetings.attendance import cards as attendance
from bot.features.meetings.attendance.rules import takes_rsvps
from bot.features.meetings.callbacks import ShowNextMeeting
from bot.features.minutes import views as minutes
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
    NotInChat,
    Options,
    Row,
    Screen,
    Section,
    Table,
    Text,
    screen,
)

_EDIT_ROWS = {MeetingStage.BEFORE: 1, MeetingStage.RUNNING: 2, MeetingStage.AFTER: 0}
"""After the meeting no row is fixed: the buttons depend on the state of its minutes."""


def meeting_card(request: Request, meeting: Meeting) -> Screen:
    stage = meeting.stage(request.now)
    is_ahead = stage is MeetingStage.BEFORE
    lead = _leading_part(request, meeting)
    attendees = None
    has_list = not meeting.cancel_reason and request.actor.link_subject is None
    if has_list and not attendance.is_entry_next_step(request, meeting):
        attendees = attendance.list_section(request, meeting)
    people = _people_blocks(request, meeting)
    downloads = None
    if papers.is_on_card(request, meeting):
        downloads = NotInChat(papers.download_table(request, meeting))
    if attendees and attendees.max_rows:
        blocks: list[Block | None] = [Aside(downloads, attendees, *people)]
    else:
        blocks = [Aside(downloads, *people), attendees]

    record_card = card(
        request,
        meeting,
        *lead.blocks,
        views.chat_fold(request, meeting),
        agenda_section(meeting),
        *blocks,
        heading=views.card_heading(request, meeting),
        buttons=_list_other_buttons(request, meeting),
        has_file_table=False,
        has_progress=is_ahead,
        has_own_turnout=True,
        edit_row=_EDIT_ROWS[stage],
        is_pending=takes_rsvps(meeting, request.now),
    )
    record_card = record_card.prepend_buttons(
        *lead.buttons, *_list_section_buttons(request, meeting, attendees)
    )
    if meeting.cancel_reason and request.is_in_chat:
        return replace(record_card, blocks=tuple(views.list_cancelled_blocks(request, meeting)))
    if is_ahead:
        return papers.offer_in_chat(request, meeting, record_card)
    return record_card


def _list_section_buttons(
    request: Request, meeting: Meeting, attendees: Section | None
) -> list[Button]:
    """Return the sections as a chat has them: ahead of the card's own buttons, and in their row."""
    stage = meeting.stage(request.now)
    if stage is MeetingStage.BEFORE and not request.actor.is_organiser:
        return views.invitation_buttons(meeting)
    sections = [attendees]
    if not (stage is MeetingStage.RUNNING and runs_meeting(request, meeting)):
        sections.append(agenda_section(meeting))
    buttons = [section.button.chat_only() for section in sections if section]
    if stage is MeetingStage.AFTER:
        return buttons
    return [button.in_row(1) for button in buttons]


def _list_other_buttons(request: Request, meeting: Meeting) -> list[Button | None]:
    buttons: list[Button | None] = []
    if meeting.cancel_reason and meeting.called_at:
        buttons.append(views.calendar_button(meeting))
    if papers.is_on_card(request, meeting):
        # A chair who is no organiser has it in the invitation's row.
        calendar = replace(views.calendar_button(meeting), is_in_chat=request.actor.is_organiser)
        projector = attendance.projector_button(request, meeting)
        buttons += [calendar, _copy_button(request, meeting), projector]
    if not request.actor.is_organiser:
        write = write_button(Topic.MEETING, meeting.id)
        buttons.append(write.as_fallback().not_in_chat())
        if meeting.cancel_reason:
            write = write.in_row(1)
        buttons.append(write.chat_only())
    return buttons


def _leading_part(request: Request, meeting: Meeting) -> Screen:
    """Return the replies before the meeting, the current item during it, the minutes after it."""
    copy_button = _copy_button(request, meeting)
    if meeting.cancel_reason:
        title = Text("meeting-cancelled-heading")
        return screen(Callout("warning", title, text=meeting.cancel_reason), buttons=[copy_button])

    stage = meeting.stage(request.now)
    own_answer = attendance.own_answer(request, meeting)
    turnout: Block = attendance.turnout(request, meeting)
    if stage is MeetingStage.BEFORE:
        if not runs_meeting(request, meeting):
            turnout = NotInChat(turnout)
        return screen(NotInChat(covering_text(meeting)), own_answer, turnout)

    item_part = current_item_part(request, meeting)
    if stage is MeetingStage.RUNNING:
        projector = attendance.projector_button(request, meeting)
        buttons = [*item_part.buttons, projector and projector.in_row(1)]
        if runs_meeting(request, meeting):
            buttons.append(finish_button(meeting))
        part = screen(own_answer, *item_part.blocks, turnout, buttons=buttons)
    else:
        minutes_part = minutes.card_part(request, meeting)
        buttons = [*minutes_part.buttons, copy_button, *item_part.buttons]
        part = screen(*minutes_part.blocks, *item_part.blocks, turnout, own_answer, buttons=buttons)

    if attendance.is_entry_next_step(request, meeting):
        who_came = attendance.who_came_button(meeting).as_primary()
        return _without_primary(part, row=int(stage is MeetingStage.RUNNING)).prepend_buttons(
            who_came
        )
    return part


def _without_primary(part: Screen, *, row: int) -> Screen:
    """Return a part with its primary button made secondary, whether it is loose or in a callout."""

    def demote(button: Button) -> Button:
        if button.kind is ButtonKind.PRIMARY:
            return replace(button, kind=ButtonKind.SECONDARY, row=row)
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
    officers = views.list_officers(request, meeting)
    rows = [Row(name, [role], lead=Avatar(name)) for role, name in officers]
    blocks: list[Block] = [
        NotInChat(Table(rows, lambda row: row, caption=Text("meeting-officers")))
    ]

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
    if request.is_in_chat:  # the card is no longer than a summary there
        return meeting_card(request, meeting)
    own_answer: Block | None = attendance.own_answer(request, meeting)
    if isinstance(own_answer, Options) and any(button.is_chosen for button in own_answer.buttons):
        own_answer = Text.of("as-is", text=own_answer.receipt)
    return screen(
        views.card_heading(request, meeting),
        own_answer,
        attendance.turnout(request, meeting),
        buttons=[views.open_button(meeting), menu_button()],
        source=ShowNextMeeting(),
    )
