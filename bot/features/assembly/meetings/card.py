"""The card of a meeting, which leads with what matters at its stage, and its summary."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.agenda.cards import current_item_part, finish_button
from bot.features.assembly.attendance import cards as attendance
from bot.features.assembly.meetings import views
from bot.features.assembly.minutes import views as minutes
from bot.features.assembly.models import Meeting, Stage
from bot.features.assembly.policies import runs_meeting
from bot.features.home.views import menu_button
from bot.features.inbox.callbacks import Topic
from bot.features.inbox.views import write_button
from bot.framework.permissions import Permission
from bot.framework.records.cards import card
from bot.framework.request import Request
from bot.framework.screen import Button, ButtonKind, Facts, Heading, Screen, Text, screen


def meeting_card(request: Request, meeting: Meeting) -> Screen:
    is_ahead = meeting.stage(request.now) is Stage.BEFORE
    lead = _leading_part(request, meeting)
    facts = views.plan_facts(request, meeting, is_short=True) | views.people_facts(request, meeting)

    buttons: list[Button | None] = []
    if is_ahead or (meeting.cancel_reason and meeting.called_at):
        buttons.append(views.calendar_button(meeting))
    if is_ahead:
        buttons.append(_copy_button(request, meeting))
    if not request.actor.is_organiser:
        buttons.append(write_button(Topic.MEETING, meeting.id))
    record_card = card(
        request,
        meeting,
        *lead.blocks,
        Facts(facts),
        buttons=buttons,
        has_file_table=False,
        has_progress=is_ahead,
    )

    label = Text("meeting-agenda-and-files") if meeting.files else Text("label-meeting_agenda")
    agenda = Button(label, callbacks.ShowAgenda(meeting.id)).as_section()
    sections = [button for button in lead.buttons if button.kind is ButtonKind.SECTION]
    actions = [button for button in lead.buttons if button.kind is not ButtonKind.SECTION]
    return record_card.prepend_buttons(*actions, agenda, *sections)


def _leading_part(request: Request, meeting: Meeting) -> Screen:
    """Return the replies before the meeting, the current item during it, the minutes after it."""
    copy_button = _copy_button(request, meeting)
    if meeting.cancel_reason:
        reason = Text.of("meeting-cancelled-because", reason=meeting.cancel_reason)
        return screen(reason, buttons=[copy_button])

    stage = meeting.stage(request.now)
    attendance_part = attendance.card_part(request, meeting)
    if stage is Stage.BEFORE:
        return attendance_part

    item_part = current_item_part(request, meeting)
    if stage is Stage.RUNNING:
        item_buttons = [button.as_primary() for button in item_part.buttons]
        first_part = screen(*item_part.blocks, buttons=item_buttons)
        buttons = [*item_buttons, *attendance_part.buttons]
        if runs_meeting(request, meeting):
            buttons.append(finish_button(meeting))
    else:
        first_part = minutes.card_part(request, meeting)
        buttons = list(first_part.buttons)
        if copy_button:
            buttons.append(copy_button)
        buttons += [*attendance_part.buttons, *item_part.buttons]

    primary = attendance_part.primary_button or first_part.primary_button
    return screen(
        *first_part.blocks, *attendance_part.blocks, buttons=_with_one_primary(buttons, primary)
    )


def _copy_button(request: Request, meeting: Meeting) -> Button | None:
    if not request.has_permission(Permission.MANAGE):
        return None
    return Button(Text("meeting-copy"), callbacks.CopyMeeting(meeting.id))


def _with_one_primary(buttons: Iterable[Button], primary: Button | None) -> list[Button]:
    """Return the buttons with every primary one but `primary` made secondary."""
    result = []
    for button in buttons:
        if button.kind is ButtonKind.PRIMARY and button != primary:
            result.append(replace(button, kind=ButtonKind.SECONDARY))
        else:
            result.append(button)
    return result


def next_meeting_screen(request: Request, meeting: Meeting) -> Screen:
    """Summarise a meeting, with the buttons to RSVP or check in until one of them is chosen."""
    attendance_part = attendance.card_part(request, meeting)
    options = [button for button in attendance_part.buttons if button.kind is ButtonKind.OPTION]
    if any(button.is_chosen for button in options):
        options = []
    return screen(
        Heading(meeting.title),
        Facts(views.plan_facts(request, meeting, is_short=True)),
        *attendance_part.blocks,
        buttons=[*options, views.open_button(meeting), menu_button()],
        source=callbacks.ShowNextMeeting(),
    )
