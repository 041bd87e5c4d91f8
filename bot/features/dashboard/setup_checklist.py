"""The organiser's checklist that leads from an empty cluster to its first meeting."""

from __future__ import annotations

from bot.features.assembly.callbacks import NewMeeting
from bot.features.assembly.models import ASSEMBLY_ID
from bot.features.home.callbacks import EditClusterSettings, ShowChecklist
from bot.features.home.views import menu_button
from bot.features.people.callbacks import InviteApplicants, NewOrganisation, ShowNotJoined
from bot.framework.feature import URGENT
from bot.framework.parts import page_parts
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Button,
    Heading,
    Marker,
    Row,
    Screen,
    Status,
    Table,
    Text,
    screen,
)
from bot.lib.refusal import Refusal

routes = Routes(Permission.MANAGE, marker=Marker.ORGANISATION)


@routes.page(ShowChecklist, dashboard=("checklist", URGENT))
def show_checklist(request: Request) -> Screen:
    """Show the steps, with the next one as the primary action.

    Raises:
        Refusal: Once a meeting has been held, or most have joined and a meeting or ballot has
            been called. Never before somebody has joined.
    """
    store = request.store
    joined = store.listings.count_joined_participants()
    if joined and store.meetings.has_any(is_remote=False, must_be_closed=True):
        raise Refusal("checklist-done")
    total = len(store.bodies.list_members(ASSEMBLY_ID))
    have_most_joined = 2 * joined > total
    has_meeting = store.meetings.has_any(is_remote=False)
    if have_most_joined and (has_meeting or store.meetings.has_any(is_remote=True)):
        raise Refusal("checklist-done")

    steps = [
        _step(Text.of("checklist-add", count=total), is_done=total > 0),
        _step(Text.of("checklist-joined", joined=joined, total=total), is_done=0 < joined == total),
        _step(Text("checklist-meeting"), is_done=has_meeting),
    ]
    actions = []
    if not request.app.cluster.get().is_described:
        steps.insert(0, _step(Text("checklist-describe"), is_done=False))
        actions.append(Button(Text("checklist-describe-cluster"), EditClusterSettings()))
    invite_applicants = Button(Text("applicants-invite"), InviteApplicants())
    if not total:
        actions.append(invite_applicants)
        actions += page_parts(request, ShowChecklist()).buttons  # quicker ways to add them
        actions.append(Button(Text("organisation-new"), NewOrganisation()))
    if joined < total:
        actions.append(Button(Text("checklist-invite"), ShowNotJoined()))
    if total and not has_meeting:
        call_meeting = Button(Text("checklist-call-meeting"), NewMeeting())
        if have_most_joined:
            actions.insert(0, call_meeting)
        else:
            actions.append(call_meeting)
    if total:
        actions.append(invite_applicants)
    next_step, *others = actions
    return screen(
        Heading(Text("checklist")),
        Table(steps, lambda row: row, is_numbered=True),
        buttons=[next_step.as_primary(), *others, menu_button()],
        source=ShowChecklist(),
    )


def _step(title: Text, *, is_done: bool) -> Row:
    if is_done:
        return Row(title, status=Status(Text("checklist-step-done"), "good"), tone="good")
    return Row(title)


FEATURE = routes.feature()
