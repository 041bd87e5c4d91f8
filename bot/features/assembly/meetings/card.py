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
    stage, is_staff = meeting.stage(request.now), request.actor.is_organiser
    lead = _leading_part(request, meeting)
    facts = views.plan_facts(request, meeting, is_short=True) | views.people_facts(request, meeting)
    may_ask = not is_staff
    has_event = stage is Stage.BEFORE or (meeting.cancel_reason and meeting.called_at)
    shown = card(
        request,
        meeting,
        *lead.blocks,
        Facts(facts),
        buttons=[
            views.calendar_button(meeting) if has_event else None,
            _copy_button(request, meeting) if stage is Stage.BEFORE else None,
            write_button(Topic.MEETING, meeting.id) if may_ask else None,
        ],
        has_file_table=False,
        has_progress=stage is Stage.BEFORE,
    )
    label = Text("meeting-agenda-and-files" if meeting.files else "label-meeting_agenda")
    agenda = Button(label, callbacks.ShowAgenda(meeting.id)).as_section()
    sections = [button for button in lead.buttons if button.kind is ButtonKind.SECTION]
    actions = [button for button in lead.buttons if button not in sections]
    return shown.prepend_buttons(*actions, agenda, *sections)


def _leading_part(request: Request, meeting: Meeting) -> Screen:
    """Return the replies before the meeting, the current item during it, the minutes after it."""
    stage, copy = meeting.stage(request.now), _copy_button(request, meeting)
    if meeting.cancel_reason:
        reason = Text.of("meeting-cancelled-because", reason=meeting.cancel_reason)
        return screen(reason, buttons=[copy])
    present = attendance.card_part(request, meeting)
    if stage is Stage.BEFORE:
        return present
    item = current_item_part(request, meeting)
    if stage is Stage.RUNNING:
        first = screen(*item.blocks, buttons=[button.as_primary() for button in item.buttons])
        finish = finish_button(meeting) if runs_meeting(request, meeting) else None
        buttons = [*first.buttons, *present.buttons, finish]
    else:
        first = minutes.card_part(request, meeting)
        buttons = [*first.buttons, copy, *present.buttons, *item.buttons]
    primary = present.primary_button or first.primary_button
    return screen(
        *first.blocks, *present.blocks, buttons=_with_one_primary(filter(None, buttons), primary)
    )


def _copy_button(request: Request, meeting: Meeting) -> Button | None:
    button = Button(Text("meeting-copy"), callbacks.CopyMeeting(meeting.id))
    return button if request.has_permission(Permission.MANAGE) else None


def _with_one_primary(buttons: Iterable[Button], primary: Button | None) -> list[Button]:
    return [
        replace(button, kind=ButtonKind.SECONDARY)
        if button.kind is ButtonKind.PRIMARY and button != primary
        else button
        for button in buttons
    ]


def next_meeting_screen(request: Request, meeting: Meeting) -> Screen:
    """Summarise a meeting, with the buttons to RSVP or check in until one of them is chosen."""
    present = attendance.card_part(request, meeting)
    options = [button for button in present.buttons if button.kind is ButtonKind.OPTION]
    is_answered = any(button.is_chosen for button in options)
    return screen(
        Heading(meeting.title),
        Facts(views.plan_facts(request, meeting, is_short=True)),
        *present.blocks,
        buttons=[*([] if is_answered else options), views.open_button(meeting), menu_button()],
        source=callbacks.ShowNextMeeting(),
    )
