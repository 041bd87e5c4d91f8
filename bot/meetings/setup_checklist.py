"""The organiser's checklist that leads from an empty cluster to its first meeting."""

from __future__ import annotations

from dataclasses import replace

from bot.home.menu.views import menu_button
from bot.meetings.callbacks import ShowChecklist, StartScheduleMeeting
from bot.meetings.overview.rules import MeetingStatus
from bot.people.callbacks import ShowUnrepresented
from bot.people.invitations.rules import EmailStatus
from bot.people.invitations.services import load_unrepresented
from bot.people.invitations.views import invite_unrepresented_button
from bot.people.spreadsheets.views import add_participant_button, upload_spreadsheet_button
from bot.refusal import Refusal
from bot.ui.feature import DashboardSection, Feature, Route
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Button, Heading, Row, Screen, Table, Text, screen


def show_checklist(request: Request, callback: ShowChecklist) -> Screen:
    """Show the steps, with the next one as the primary action.

    Raises:
        Refusal: Once a meeting has been held, or most have joined and a meeting or ballot has
            been called. Never before somebody has joined.
    """
    store = request.store
    progress = store.invitations.get_progress()
    total, invited, joined = progress.total, progress.invited, progress.joined
    have_most_joined = 2 * joined > total
    has_meeting = bool(store.meetings.list_ids())
    if have_most_joined and (has_meeting or store.ballots.list_published_ids()):
        raise Refusal("checklist-done")
    meetings = map(store.meetings.get, store.meetings.list_ids())
    if joined and any(meeting.status is MeetingStatus.CLOSED for meeting in meetings):
        raise Refusal("checklist-done")

    statuses = [contact.status for contact in load_unrepresented(request).contacts]
    # Participants without an address need a link by hand, and do not hold up the meeting.
    has_invited = (invited > joined or have_most_joined) and EmailStatus.UNSENT not in statuses
    inviting = Text.of("checklist-invited", invited=invited, total=total)
    joining = Text.of("invitation-joined", joined=joined, total=total)
    steps = [
        _step(Text.of("checklist-add", count=total), is_done=total > 0),
        _step(inviting if invited else Text("checklist-invite"), is_done=has_invited),
        _step(joining if total else Text("checklist-wait"), is_done=0 < total == joined),
        _step(Text("checklist-meeting"), is_done=has_meeting),
    ]
    others = Button(Text.of("checklist-others", uninvited=total - invited), ShowUnrepresented())
    if not total:
        next_step = upload_spreadsheet_button()
        steps[0] = replace(steps[0], buttons=[add_participant_button()])
    elif not has_invited:
        next_step = invite_unrepresented_button()
    elif has_meeting:
        next_step = others
    else:
        next_step = Button(Text("checklist-call-meeting"), StartScheduleMeeting())
        steps[1] = replace(steps[1], buttons=[others] if invited < total else [])
    failed = statuses.count(EmailStatus.FAILED)
    return screen(
        Heading(Text("checklist")),
        Table(steps, lambda row: row),
        Text.of("checklist-failed", count=failed) if failed else None,
        buttons=[next_step.as_primary(), menu_button()],
        source=callback,
    )


def _step(text: Text, *, is_done: bool) -> Row:
    return Row(Text.of("checklist-step-done", step=text) if is_done else text)


FEATURE = Feature(
    routes=(Route(ShowChecklist, show_checklist, Permission.MANAGE),),
    dashboard=(DashboardSection("checklist", ShowChecklist(), 1, is_urgent=True),),
)
