"""Who may see and change ballots. Whether a vote is valid is decided in `voting/rules.py`."""

from __future__ import annotations

from bot.ballots.staff_entries.services import list_officers
from bot.ballots.voting.rules import check_is_participant
from bot.refusal import Refusal
from bot.ui.permissions import Permission, Role
from bot.ui.policies import Condition, Policy
from bot.ui.request import Request


def _is_published(request: Request, ballot_id: int) -> bool:
    return request.store.ballots.is_published(ballot_id)


def _runs_its_meeting(request: Request, ballot_id: int) -> bool:
    ballot = request.store.ballots.find(ballot_id)
    meeting_id = (ballot and ballot.meeting_id) or 0
    is_entitled = request.has_permission(Permission.RUN_MEETINGS, meeting_id=meeting_id)
    return is_entitled and request.store.meetings.is_in_progress(meeting_id)


def _can_open_and_close(request: Request, ballot_id: int) -> bool:
    return request.actor.is_organiser or _runs_its_meeting(request, ballot_id)


def _can_enter_votes(request: Request, ballot_id: int) -> bool:
    is_staff = request.has_permission(Permission.MANAGE)
    return (is_staff or _runs_its_meeting(request, ballot_id)) and _is_published(request, ballot_id)


def _is_its_teller(request: Request, ballot_id: int) -> bool:
    ballot = request.store.ballots.find(ballot_id)
    if ballot is None or not ballot.is_on_paper:
        return False
    return Role.TELLER in request.actor.meeting_roles.get(ballot.meeting_id or 0, ())


def _can_count_papers(request: Request, ballot_id: int) -> bool:
    if _is_its_teller(request, ballot_id):
        return _is_published(request, ballot_id)
    return _can_enter_votes(request, ballot_id)


def _is_visible(request: Request, ballot_id: int) -> bool:
    """Members, staff and those running its meeting see a published ballot. Others are told why."""
    is_member = request.has_permission(Permission.READ)
    if not (
        is_member or _is_its_teller(request, ballot_id) or _runs_its_meeting(request, ballot_id)
    ):
        for organisation in request.store.organisations.list_for_person(request.actor.id):
            check_is_participant(organisation)
        raise Refusal("ballot-for-participants")
    return _is_published(request, ballot_id)


def _is_listed(request: Request, ballot_id: int) -> bool:
    return request.has_permission(Permission.MANAGE) or _is_published(request, ballot_id)


def _can_see_turnout(request: Request, ballot_id: int) -> bool:
    meeting_id = request.store.ballots.get(ballot_id).meeting_id or 0
    is_entitled = request.has_permission(Permission.SEE_TURNOUT, meeting_id=meeting_id)
    return is_entitled and _is_published(request, ballot_id)


def _is_not_poll(request: Request, ballot_id: int) -> bool:
    return not request.store.ballots.is_poll(ballot_id)


def _is_not_formal(request: Request, poll_id: int) -> bool:
    ballot = request.store.ballots.find(poll_id)
    return ballot is None or ballot.is_poll


def _is_sent_or_staff(request: Request, poll_id: int) -> bool:
    return request.has_permission(Permission.MANAGE) or _is_published(request, poll_id)


def _is_its_officer(request: Request, ballot_id: int) -> bool:
    officers = list_officers(request, request.store.ballots.get(ballot_id))
    return any(person.person_id == request.actor.id for person in officers)


def _is_entry_for_own_organisation(request: Request, entry_id: int) -> bool:
    own_ids = request.store.organisations.list_ids_for_person(request.actor.id)
    return request.store.staff_entries.find_organisation_id(entry_id) in own_ids


_VISIBLE = Condition(_is_visible, "ballot-not-on")
_LISTED = Condition(_is_listed, "ballot-not-on")

POLICIES = {
    "poll": Policy(
        is_of_type=_is_not_formal,
        any_object={Permission.MANAGE},
        only_if={Permission.READ: Condition(_is_sent_or_staff), Permission.VOTE: _VISIBLE},
    ),
    "staff_entry": Policy(only_if={Permission.VOTE: Condition(_is_entry_for_own_organisation)}),
    "ballot": Policy(
        is_of_type=_is_not_poll,
        any_object={Permission.MANAGE},
        only_if={
            Permission.READ: _LISTED,
            Permission.USE_OWN_DATA: _LISTED,
            Permission.VOTE: _VISIBLE,
            Permission.REPRESENT: _VISIBLE,
            Permission.ASK_ORGANISERS: _VISIBLE,
            Permission.RUN_AGENDA: Condition(_can_open_and_close),
            Permission.COUNT_PAPERS: Condition(_can_count_papers),
            Permission.RECORD_MANUAL_VOTES: Condition(_can_enter_votes),
            Permission.CONFIRM_RESULTS: Condition(_is_its_officer),
            Permission.SEE_NON_RESPONDERS: Condition(_can_see_turnout),
        },
    ),
}
