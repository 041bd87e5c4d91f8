"""Who may see and run meetings, and see and change their items, ballots and minutes.

Every participant reads every body's meetings, and a guest their own. A former member keeps the
minutes that name it as a voter. Whether a vote is valid is decided in `operations/votes.py`.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TypeVar

from bot.features.assembly.models import AgendaItem, Ballot, Decision, Meeting
from bot.framework.permissions import Permission, Role
from bot.framework.policies import Condition, Policy
from bot.framework.request import Request

T = TypeVar("T")


def may_see(request: Request, meeting: Meeting) -> bool:
    """Return whether the user may see a meeting or an absentee vote.

    Until an absentee vote is sent, only staff see it.
    """
    if meeting.is_remote and meeting.called_at is None:
        return request.actor.is_organiser
    if request.has_permission(Permission.READ):
        return True
    is_guest = Role.GUEST in request.actor.roles
    return is_guest and meeting.id in request.store.meetings.list_ids_of_guest(request.actor.id)


def _may_read_minutes(request: Request, meeting: Meeting) -> bool:
    """Return whether the user sees the meeting, or is listed for a voter that took part in it."""
    if may_see(request, meeting):
        return True
    edition = request.store.minutes.find_latest(meeting.id)
    if edition is None:
        return False
    listings = request.store.listings.list_for_person(request.actor.id)
    own_ids = {listing.organisation_id for listing in listings}
    voters = request.store.minutes.load_content(edition).attending_voters
    return any(voter.organisation_id in own_ids for voter in voters)


def limiting_guest_id(request: Request) -> int:
    """Return the user's id if they see only the meetings whose guest they are, and otherwise 0."""
    if request.has_permission(Permission.READ):
        return 0
    return request.actor.id


def runs_meeting(request: Request, meeting: Meeting) -> bool:
    """Return whether the user may run a meeting.

    Staff may. So may its chair and secretary while they can see it, but not by an emailed link.
    Their rights end for good with the first signature of its minutes. An absentee vote is run by
    the present staff alone. It may run a statement, so do not call it for each row of a list.
    """
    actor = request.actor
    if actor.is_organiser:
        return True
    if actor.link_subject is not None or actor.person_id not in meeting.officer_ids:
        return False
    if meeting.closed_at and request.store.minutes.find_last_signed(meeting.id):
        return False
    return may_see(request, meeting)


def _by_meeting(get_meeting: Callable[[Request, T], Meeting]) -> dict[Permission, Condition]:
    """Build the conditions of a policy, given the way from a record to its meeting."""
    visible = Condition(lambda request, record: may_see(request, get_meeting(request, record)))
    run = Condition(lambda request, record: runs_meeting(request, get_meeting(request, record)))
    return {
        Permission.READ: visible,
        Permission.SEE_MEETINGS: visible,
        Permission.REPRESENT: visible,
        Permission.VOTE: visible,
        Permission.RUN_MEETING: run,
    }


def _get_parent(request: Request, part: AgendaItem | Ballot | Decision) -> Meeting:
    return request.store.meetings.get(part.meeting_id)


def _load_meeting(request: Request, meeting_id: int) -> Meeting:
    return request.store.meetings.get(meeting_id)


def _load_decision(request: Request, decision_id: int) -> Decision:
    return request.store.decisions.get(decision_id)


_OF_MEETING = _by_meeting(lambda _request, meeting: meeting)
_OF_PART = _by_meeting(_get_parent)

MEETING_POLICY = Policy(any_object={Permission.MANAGE}, only_if=_OF_MEETING)
"""The policy of a meeting or an absentee vote."""
PART_POLICY = Policy(any_object={Permission.MANAGE}, only_if=_OF_PART)
"""The policy of an agenda item or a ballot."""
BODY_POLICY = Policy(any_object={Permission.READ, Permission.MANAGE})
_OF_MINUTES = _OF_MEETING | {Permission.READ_MINUTES: Condition(_may_read_minutes)}
MINUTES_POLICY = Policy({Permission.MANAGE}, _OF_MINUTES, load=_load_meeting)
"""Minutes have their meeting's id, so a handler's `minutes` parameter receives the `Meeting`."""
DECISION_POLICY = Policy({Permission.MANAGE}, _OF_PART, load=_load_decision)
