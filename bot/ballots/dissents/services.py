"""Checking and recording dissenting opinions, and adding them to ballot results."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress

from bot.ballots import callbacks
from bot.ballots.dissents.rules import VotingPosition, check_may_dissent
from bot.ballots.dissents.views import author_text
from bot.ballots.overview.rules import Ballot, Choice
from bot.ballots.quorum_and_counting.rules import Verdict, effective_votes
from bot.people.organisations.rules import check_not_contact
from bot.refusal import Refusal
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Button, Screen, Text


def check_can_dissent(request: Request, ballot: Ballot, organisation_id: int) -> None:
    """Raise Refusal if the user cannot speak for the organisation, or it may not dissent now.

    Staff may enter an opinion for it, but not replace one that it wrote itself.
    """
    store = request.store
    dissents = store.dissents.list_for_ballot(ballot.id)
    wrote_itself = any(
        dissent.organisation_id == organisation_id and not dissent.is_staff_entry
        for dissent in dissents
    )
    if wrote_itself or not request.has_permission(Permission.MANAGE):
        organisation = store.organisations.get(organisation_id)
        people = store.listings.list_for(organisation_id)
        person = next((each for each in people if each.person_id == request.actor.id), None)
        if person is None:
            raise Refusal("dissent-written-itself", name=organisation.name)
        check_not_contact(person.authority)
    position = VotingPosition(
        store.ballots.find_vote(ballot.id, organisation_id),
        was_present=organisation_id in _list_present_ids(request, ballot),
    )
    meeting = store.meetings.find(ballot.meeting_id or 0)
    check_may_dissent(ballot, position, meeting, now=request.now)


def _list_present_ids(request: Request, ballot: Ballot) -> frozenset[int]:
    present = request.store.attendance.list_present_ids(ballot.meeting_id, ballot.closed_at)
    return request.store.ballots.get_roll(ballot).organisation_ids & present


def list_possible_dissenters(request: Request, ballot: Ballot) -> dict[int, str]:
    """Return the names of the organisations that voted against, by id.

    For a secret ballot, it is everyone who took part.
    """
    if ballot.is_on_paper:
        ids = _list_present_ids(request, ballot)
    else:
        votes = effective_votes(ballot, request.store.ballots.list_votes(ballot.id))
        ids = frozenset(
            id_ for id_ in votes if ballot.is_secret or votes[id_].choice == Choice.AGAINST
        )
    organisations = request.store.organisations.list_all()
    return {each.id: each.details.short_name for each in organisations if each.id in ids}


def with_dissents(request: Request, ballot: Ballot, view: Screen) -> Screen:
    """Add the recorded dissents to a result screen.

    If the decision was adopted, also add a button for each of the user's organisations that may
    still dissent.
    """
    for dissent in request.store.dissents.list_for_ballot(ballot.id):
        view = view.append(Text.of("dissent-line", name=author_text(dissent), text=dissent.text))
    if ballot.verdict != Verdict.ADOPTED:
        return view
    names = {}
    for organisation in request.store.organisations.list_for_person(request.actor_id):
        with suppress(Refusal):
            check_can_dissent(request, ballot, organisation.id)
            names[organisation.id] = organisation.details.short_name
    return with_dissent_buttons(view, ballot, names)


def with_dissent_buttons(view: Screen, ballot: Ballot, names: Mapping[int, str]) -> Screen:
    """Prepend a button to record a dissent for each organisation in `names` (id to name)."""
    key = "dissent-button-of" if len(names) > 1 else "dissent-button"
    buttons = [
        Button(Text.of(key, name=name), callbacks.StartDissent(ballot.id, organisation_id))
        for organisation_id, name in names.items()
    ]
    return view.prepend_buttons(*buttons)
