"""Saves votes, hands and paper totals together with their journal entries. Nothing is sent."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from functools import partial

from bot.features.assembly.counting import rules
from bot.features.assembly.counting.choices import check_choice
from bot.features.assembly.counting.tracking_codes import make_tracking_code
from bot.features.assembly.models import (
    UNDISCLOSED,
    Ballot,
    BallotBox,
    Meeting,
    MeetingStage,
    PaperCount,
    RollEntry,
    Vote,
    VoteSource,
)
from bot.features.assembly.operations import absentee, attendance, ballots, integrity
from bot.features.assembly.operations.roll import list_seats
from bot.features.people.listings.rules import filter_representatives
from bot.features.people.models import Listing
from bot.features.people.own_records import load_own_listings
from bot.framework.request import Context, Request
from bot.framework.stamps import describe_entry
from bot.lib.refusal import Refusal

MAX_NAMED_REPRESENTATIVES = 3
"""How many are named as able to change a vote. The refusal must fit Telegram's alert."""


@dataclass(frozen=True)
class Receipt:
    """What `cast_vote` has saved."""

    vote: Vote
    """The vote, with its choice and tracking code.

    In a secret ballot nothing else links the voter to the choice, so never store it.
    """
    previous: Vote | None
    """The organisation's vote until now; `vote` itself if the press changed nothing."""
    name: str
    """The organisation's name on the roll, under which the minutes will have the vote."""


def is_taking_votes(context: Context, meeting: Meeting, ballot: Ballot) -> bool:
    """Return whether representatives can press a vote now."""
    is_running = meeting.stage(context.now) is MeetingStage.RUNNING
    return is_running and ballot.is_open_electronically


def check_is_taking_votes(context: Context, meeting: Meeting, ballot: Ballot) -> None:
    """Raise Refusal unless representatives can press a vote now."""
    if ballot.is_on_paper:
        raise Refusal("ballot-is-on-paper")
    if not is_taking_votes(context, meeting, ballot):
        raise Refusal("ballot-is-not-open")


def load_accessible_box(request: Request, ballot: Ballot) -> BallotBox:
    """Return the part of the ballot box that concerns the user. Never count that part.

    Staff get the whole box. A member gets only their own organisations, so that casting a vote
    takes equally long in a cluster of any size.
    """
    if request.actor.is_organiser:
        return request.store.votes.load_box(ballot)
    return load_own_box(request, ballot)


def load_own_box(request: Request, ballot: Ballot) -> BallotBox:
    """Return the part of the box with the user's own organisations, even for staff."""
    own_ids = request.list_own_ids()
    return request.store.votes.load_part(ballot.id, own_ids, request.actor.id)


def find_source(
    request: Request, ballot: Ballot, box: BallotBox, entry: RollEntry
) -> VoteSource | None:
    """Return how the user's vote for an organisation would count; None if they cannot cast it."""
    for listing in load_own_listings(request):
        is_theirs = listing.organisation_id == entry.organisation_id
        if is_theirs and request.may_act_for(entry.organisation_id):
            return _classify_press(request, ballot, box, entry, listing)
    return VoteSource.ENTERED if request.actor.is_organiser else None


def _classify_press(
    context: Context, ballot: Ballot, box: BallotBox, entry: RollEntry, listing: Listing
) -> VoteSource:
    # Former organisers count too. Otherwise an organiser could list themselves for every
    # organisation, and step down just before the opening.
    since = min(listing.listed_at, ballot.opened_at or context.now)
    is_organiser = context.store.votes.has_been_organiser(listing.person_id, since=since)
    is_listed_by_staff = False
    if listing.listed_by and listing.person_id not in entry.representative_ids:
        is_listed_by_staff = is_staff_in(context, ballot, listing.listed_by)
    return rules.classify_press(
        listing,
        entry,
        box.votes.values(),
        is_organiser=is_organiser,
        is_listed_by_staff=is_listed_by_staff,
        today=context.today,
    )


def is_staff_in(context: Context, ballot: Ballot, person_id: int) -> bool:
    """Return whether a person is an organiser, or was one at any moment since the opening."""
    return context.store.votes.has_been_organiser(person_id, since=ballot.opened_at or context.now)


def may_cast(
    context: Context, ballot: Ballot, previous: Vote | None, person_id: int, source: VoteSource
) -> bool:
    """Return whether a person may give an organisation's vote, as long as the ballot takes votes.

    Args:
        previous: The organisation's vote until now.
        source: How the person's vote would count.
    """
    if ballot.is_secret:
        if previous:
            return False
        # Staff cannot enter a secret vote, and listing themselves must not get around that.
        return source is VoteSource.OWN or not is_staff_in(context, ballot, person_id)
    if previous is None:
        return True
    is_organiser = is_staff_in(context, ballot, person_id)
    return rules.may_replace(previous, person_id, source, is_organiser=is_organiser)


def may_press(context: Context, ballot: Ballot, box: BallotBox, listing: Listing) -> bool:
    """Return `may_cast` for a representative. `box` has their organisation and their own votes."""
    organisation_id = listing.organisation_id
    source = _classify_press(context, ballot, box, box.get_voter(organisation_id), listing)
    return may_cast(context, ballot, box.votes.get(organisation_id), listing.person_id, source)


def list_able_to_replace(context: Context, ballot: Ballot, organisation_id: int) -> list[Listing]:
    """Return the representatives who can change an organisation's vote now."""
    store = context.store
    if not is_taking_votes(context, store.meetings.get(ballot.meeting_id), ballot):
        return []
    if not store.organisations.get(organisation_id).is_participant:
        return []
    able = []
    for listing in filter_representatives(store.listings.list_for(organisation_id)):
        box = store.votes.load_part(ballot.id, [organisation_id], listing.person_id)
        if may_press(context, ballot, box, listing):
            able.append(listing)
    return able


def explain_refusal(
    context: Context,
    ballot: Ballot,
    organisation_id: int,
    name: str,
    *,
    has_voted: bool,
    source: VoteSource | None = None,
) -> Refusal:
    """Return why `may_cast` said no for the organisation `name`, and who can change its vote.

    Args:
        source: How the refused vote would have counted.
    """
    if ballot.is_secret and has_voted:
        return Refusal("ballot-secret-vote-stands", name=name)
    if ballot.is_secret:
        return Refusal("ballot-secret-no-entry")
    names = []
    for listing in list_able_to_replace(context, ballot, organisation_id):
        if listing.name:
            names.append(listing.name)
    people = ", ".join(names[:MAX_NAMED_REPRESENTATIVES])
    if source is VoteSource.LISTED_LATE:
        return Refusal("ballot-listed-too-late", name=name, count=len(names), people=people)
    if not names:
        return Refusal("ballot-pressed-vote-stands", name=name)
    return Refusal("ballot-pressed-vote-changed-by", name=name, people=people)


def cast_vote(request: Request, ballot: Ballot, organisation_id: int, choice: str) -> Receipt:
    """Save the vote that the user presses for their organisation or, as staff, enters for another.

    In a hall it also checks the organisation in. Staff can enter a vote until the result is final.

    Raises:
        Refusal: If the voting is over, the choice is invalid, the organisation has no vote, or
            `may_cast` forbids it.
    """
    ballots.check_is_unfinished(ballot)
    _check_was_opened(ballot)
    meeting = request.store.meetings.get(ballot.meeting_id)
    box = request.store.votes.load_part(ballot.id, [organisation_id], request.actor.id)
    entry = box.get_voter(organisation_id)
    source = find_source(request, ballot, box, entry)
    previous = box.votes.get(organisation_id)
    if source is None:
        raise Refusal("acting-for-nobody")
    if source.is_pressed:
        check_is_taking_votes(request, meeting, ballot)
    if not may_cast(request, ballot, previous, request.actor.id, source):
        has_voted = previous is not None
        raise explain_refusal(
            request, ballot, organisation_id, entry.name, has_voted=has_voted, source=source
        )
    if not source.is_pressed:
        ballot = enter_hands(request, ballot, {organisation_id: choice})
        return Receipt(
            request.store.votes.load_box(ballot).votes[organisation_id], previous, entry.name
        )

    check_choice(ballot, choice)
    if previous and _is_repeated(request, ballot, previous, choice, source):
        return Receipt(previous, previous, entry.name)
    vote = _new_vote(request, organisation_id, choice, source)
    _save_pressed_vote(request, meeting, ballot, vote)
    return Receipt(vote, previous, entry.name)


def _is_repeated(
    request: Request, ballot: Ballot, previous: Vote, choice: str, source: VoteSource
) -> bool:
    """Return whether a press changes nothing, because the same choice has been pressed before.

    An own vote still replaces one that is not own. It also takes over an organiser's, who could
    otherwise change what her colleague has pressed too.
    """
    if not previous.source.is_pressed or previous.choice != choice:
        return False
    if previous.person_id != request.actor.id and is_staff_in(request, ballot, previous.person_id):
        return False
    return previous.is_own or source is not VoteSource.OWN


def _save_pressed_vote(request: Request, meeting: Meeting, ballot: Ballot, vote: Vote) -> None:
    """Store and journal a vote. The choice of a secret one is stored apart from the voter."""
    stored = vote
    if ballot.is_secret:
        request.store.votes.add_secret_choice(ballot.id, str(vote.tracking_code), vote.choice)
        stored = replace(vote, choice=UNDISCLOSED, tracking_code=None, salt=None)
    if not ballot.is_pressed:
        request.store.ballots.update(replace(ballot, is_pressed=True))
    request.store.votes.save(ballot.id, [stored])
    integrity.commit_votes(request, ballot, [stored])
    _redraw_votes(request, meeting, ballot, [vote.organisation_id])
    if meeting.is_remote:
        absentee.update_responses(request, meeting, [vote.organisation_id])
    else:
        _check_in_voter(request, meeting, ballot, vote.organisation_id)


def _redraw_votes(
    request: Request, meeting: Meeting, ballot: Ballot, organisation_ids: Collection[int]
) -> None:
    request.redraw_answers(ballot, organisation_ids)
    if meeting.is_remote:  # its notice is the ballot's card too
        request.redraw_answers(meeting, organisation_ids)


def enter_hands(request: Request, ballot: Ballot, choices: Mapping[int, str | None]) -> Ballot:
    """Enter or correct open votes for organisations, and recount if the ballot is closed.

    In a hall, a hand shows that the organisation was there, and the first one replaces any totals.
    The caller checks who may enter.

    Args:
        choices: By organisation id. None takes an entry back.

    Raises:
        Refusal: If the ballot is secret or finished, or somebody has pressed one of these votes.
    """
    ballots.check_is_unfinished(ballot)
    if ballot.is_secret:
        raise Refusal("ballot-secret-no-entry")
    store = request.store
    box = _load_box(request, ballot)
    meeting = store.meetings.get(ballot.meeting_id)
    source = VoteSource.ENTERED if meeting.is_remote else VoteSource.HAND
    new_votes = []
    removed_ids = []
    for organisation_id, choice in choices.items():
        entry = box.get_voter(organisation_id)
        previous = box.votes.get(organisation_id)
        if box.has_pressed(organisation_id):
            raise explain_refusal(request, ballot, organisation_id, entry.name, has_voted=True)
        if choice is None:
            if previous:
                removed_ids.append(organisation_id)
        elif not previous or previous.choice != choice:
            check_choice(ballot, choice)
            new_votes.append(_new_vote(request, organisation_id, choice, source))
    if not (new_votes or removed_ids):
        return ballot
    voter_ids = {vote.organisation_id for vote in new_votes}
    _check_may_join(request, meeting, box, voter_ids)
    if ballot.verdict:
        ballots.check_is_intact(request, ballot)
    store.votes.delete(ballot.id, removed_ids)
    store.votes.save(ballot.id, new_votes)
    integrity.commit_votes(request, ballot, new_votes, removed_ids)
    _redraw_votes(request, meeting, ballot, choices.keys())
    if meeting.is_remote:
        absentee.update_responses(request, meeting, choices.keys())
        return ballots.recount(request, ballot)

    store.votes.set_presence(ballot.id, voter_ids, is_present=True)
    ballot = ballots.recount(request, replace(ballot, paper_count=None))
    _check_in_by_hands(request, meeting, voter_ids)
    return ballot


def _check_may_join(
    request: Request, meeting: Meeting, box: BallotBox, voter_ids: Collection[int]
) -> None:
    """Refuse to add a former member to a ballot. One that took part in it can be corrected."""
    present_ids = {entry.organisation_id for entry in box.present}
    attendance.check_may_arrive(request, meeting, set(voter_ids) - present_ids)


def _check_in_by_hands(request: Request, meeting: Meeting, voter_ids: Collection[int]) -> None:
    """Check in the organisations that raised a hand although nobody had checked them in."""
    overlooked = []
    for seat in list_seats(request, meeting):
        if seat.organisation_id in voter_ids and not seat.is_present:
            overlooked.append(replace(seat, is_entered=True))
    attendance.check_in(request, meeting, overlooked)


def mark_absent(request: Request, ballot: Ballot, organisation_id: int) -> Ballot:
    """Record that an organisation was out of the hall during one ballot, and recount.

    Raises:
        Refusal: If the ballot is finished, or the organisation pressed a vote in it.
    """
    ballots.check_is_unfinished(ballot)
    box = _load_box(request, ballot)
    entry = box.get_voter(organisation_id)
    if box.has_pressed(organisation_id):
        raise Refusal("attendance-has-vote", name=entry.name)
    ballots.check_is_intact(request, ballot)
    request.store.votes.delete(ballot.id, [organisation_id])
    request.store.votes.set_presence(ballot.id, [organisation_id], is_present=False)
    integrity.commit_votes(request, ballot, (), [organisation_id])
    request.redraw_answers(ballot, [organisation_id])
    return ballots.recount(request, ballot)


def mark_not_voting(request: Request, ballot: Ballot, voter_ids: Collection[int]) -> Ballot:
    """Record that organisations were in the hall during a ballot without voting, and recount.

    Raises:
        Refusal: As `enter_hands` does.
    """
    ballot = enter_hands(request, ballot, dict.fromkeys(voter_ids))
    meeting = request.store.meetings.get(ballot.meeting_id)
    _check_may_join(request, meeting, _load_box(request, ballot), voter_ids)
    ballots.check_is_intact(request, ballot)
    request.store.votes.set_presence(ballot.id, voter_ids, is_present=True)
    request.redraw_answers(ballot, voter_ids)
    ballot = ballots.recount(request, ballot)
    _check_in_by_hands(request, meeting, voter_ids)
    return ballot


def enter_paper_count(request: Request, ballot: Ballot, paper_count: PaperCount) -> Ballot:
    """Save or correct the totals of a ballot in a hall, which closes and counts it.

    The totals of a show of hands replace any hands that were entered by name.

    Raises:
        Refusal: If it is remote or not opened, or `check_takes_paper_count` refuses it.
    """
    ballots.check_takes_paper_count(ballot)
    if request.store.meetings.get(ballot.meeting_id).is_remote:
        raise Refusal("ballot-is-not-open")
    named_ids = list(_load_box(request, ballot).votes)
    ballots.check_is_intact(request, ballot)
    if named_ids:
        request.store.votes.delete(ballot.id, named_ids)
        integrity.commit_votes(request, ballot, (), named_ids)
    counted = replace(ballot, paper_count=paper_count)
    if ballot.verdict:
        return ballots.recount(request, counted)
    return ballots.close_ballot(request, counted)


def _check_was_opened(ballot: Ballot) -> None:
    if not ballot.opened_at:
        raise Refusal("ballot-is-not-open")


def _load_box(context: Context, ballot: Ballot) -> BallotBox:
    _check_was_opened(ballot)
    return context.store.votes.load_box(ballot)


def _new_vote(request: Request, organisation_id: int, choice: str, source: VoteSource) -> Vote:
    new_ref = request.app.new_ref
    code = make_tracking_code(new_ref())
    salt = new_ref() + new_ref()
    return Vote(organisation_id, choice, source, request.actor.id, request.now, code, salt)


def _check_in_voter(
    request: Request, meeting: Meeting, ballot: Ballot, organisation_id: int
) -> None:
    """Check in an organisation that pressed a vote in a hall, with the user as its attendee.

    If it is checked in already, the user is recorded only where no attendee was named.
    """
    request.store.votes.set_presence(ballot.id, [organisation_id], is_present=True)
    arrived = [
        replace(seat, attendee_id=request.actor.id, attendee_name=None, attendee_position=None)
        for seat in list_seats(request, meeting, [organisation_id])
        if not (seat.is_in_hall and (seat.attendee_id or seat.attendee_name))
    ]
    if arrived:
        attendance.check_in(request, meeting, arrived)


def list_entered_vote(context: Context, ballot: Ballot, organisation_id: int) -> list[object]:
    """Return an organisation's vote as the grounds of a button with which staff would change it.

    A pressed vote's choice is left out, since it could be worked out from the stamp.
    """
    box = context.load_once(("box", ballot.id), partial(context.store.votes.load_box, ballot))
    vote = box.votes.get(organisation_id)
    if vote is None:
        return []
    if vote.source.is_pressed:
        return ["pressed"]
    return [describe_entry(context, organisation_id, vote.person_id, vote.choice)]
