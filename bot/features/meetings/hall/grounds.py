"""The rules and hands on which each of the hall's buttons rests; see `bot.framework.stamps`."""

from __future__ import annotations

from bot.features.assembly.models import ABSTAIN, Ballot
from bot.features.assembly.operations.votes import list_entered_vote
from bot.features.ballots.sending_to_phones import was_sent
from bot.features.meetings.hall import rules
from bot.features.meetings.hall.callbacks import HandMark
from bot.features.meetings.hall.state import Hall, load_hall
from bot.framework.request import Request
from bot.framework.stamps import HarmlessEntry


def _load_once(request: Request, ballot: Ballot) -> Hall:
    def load() -> Hall:
        return load_hall(request, request.store.meetings.get(ballot.meeting_id), ballot)

    return request.load_once(("hall", ballot.id), load)


def list_rules(request: Request, ballot: Ballot) -> list[object]:
    """Return how the ballot is counted. Its opening, as by the first hand, does not change that."""
    return [_load_once(request, ballot).terms, ballot.is_procedural, ballot.left_out_ids]


def list_hand(request: Request, ballot: Ballot, voter: int) -> list[object]:
    return [*list_rules(request, ballot), *list_entered_vote(request, ballot, voter)]


def list_changed_since_selected(request: Request, ballot: Ballot) -> list[object]:
    """Return the marks that have changed since the user selected their organisations.

    The selection itself is left out: an option may be pressed before the selection is redrawn.
    """
    hall = _load_once(request, ballot)
    changed = hall.checksum_marks(hall.selection.selected) - hall.selection.seen
    return [*list_rules(request, ballot), *sorted(changed)]


def _list_with_room(request: Request, ballot: Ballot, mark: HandMark) -> list[object]:
    """Return who would get this mark, were it not for the hands that the user has entered."""
    hall = _load_once(request, ballot)
    others: list[tuple[int, str | None]] = []
    own_votes = []
    for entry in hall.present:
        vote = hall.box.votes.get(entry.organisation_id)
        if hall.has_pressed(entry):
            continue
        if vote and vote.person_id == request.actor.id:
            own_votes.append(vote)
            others.append((entry.organisation_id, None))
        elif rules.has_room(ballot, hall.get_choice(entry), mark):
            others.append((entry.organisation_id, hall.get_choice(entry)))
    own_votes.sort(key=lambda vote: vote.at)
    own_entries = [HarmlessEntry(vote.organisation_id) for vote in own_votes]
    return [*list_rules(request, ballot), others, *own_entries]


def list_others(request: Request, ballot: Ballot, mark: HandMark) -> list[object]:
    return [was_sent(request, ballot), *_list_with_room(request, ballot, mark)]


def list_unmarked(request: Request, ballot: Ballot) -> list[object]:
    return _list_with_room(request, ballot, ABSTAIN)
