"""Handlers for viewing a ballot and casting votes, one per organisation."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from bot.ballots import callbacks
from bot.ballots.closing.views import with_next
from bot.ballots.dissents.handlers import with_dissents
from bot.ballots.opening.rules import definition_hash
from bot.ballots.overview.handlers import list_ballots, list_nearest, with_acts
from bot.ballots.overview.rules import Ballot, check_is_open, end_of, is_open_at
from bot.ballots.overview.views import card, checked, described, for_office, rules, with_row
from bot.ballots.results.views import result
from bot.ballots.voting import views
from bot.ballots.voting.rules import (
    Change,
    Vote,
    Voter,
    check_may_choose,
    check_may_vote,
    says_a_vote,
)
from bot.people.non_responders.handlers import without_messenger
from bot.people.organisations.rules import Organisation
from bot.refusal import Refusal
from bot.ui.feature import Feature, FreeMessage, PersonalData, Quoted, Route, Subject, always_send
from bot.ui.parsing.rich_text import words
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, Text, screen
from bot.ui.sharing import letter, take

REMEMBERED = 20
"""How many votes an organisation's history shows."""


def open_ballot(request: Request, callback: callbacks.OfBallot) -> Screen:
    """Show the ballot's card, or its result once it is counted.

    Organisers get a live card that follows the turnout. A user who may not see ballots is refused
    with the reason why they cannot vote.
    """
    ballot = _get_visible(request, callback)
    if ballot.verdict:
        return _result(request, ballot)
    shown = _card(request, ballot, seats_at(request, ballot))
    if ballot.is_opened and request.may(Permission.CALL_BALLOTS):
        return replace(shown, live=callbacks.OpenBallot(ballot.id))
    return shown


def open_seat(request: Request, callback: callbacks.OpenSeat) -> Screen:
    """Show the ballot's card with voting buttons for one of the user's organisations."""
    ballot = _get_called(request, callback)
    return _card(request, ballot, [_able_seat(request, ballot, callback.organisation_id)])


def choose(request: Request, callback: callbacks.Choose) -> Screen:
    """Ask the voter to confirm a choice; nothing is saved yet."""
    ballot = _get_called(request, callback)
    seat = _able_seat(request, ballot, callback.organisation_id)
    check_may_choose(ballot, callback.choice, earlier=seat.vote, ref=request.actor.ref)
    return views.sure(ballot, seat, callback.choice, ref=request.actor.ref)


def cast_vote(request: Request, callback: callbacks.Cast) -> Screen:
    """Save the organisation's vote, notify its other representatives and return a receipt.

    Repeating the organisation's own current choice only shows the receipt again.

    Raises:
        Refusal: If the user may not vote, or the vote changed after the confirmation was shown.
    """
    ballot = _get_called(request, callback)
    seat = _able_seat(request, ballot, callback.organisation_id)
    change = check_may_choose(ballot, callback.choice, earlier=seat.vote, ref=request.actor.ref)
    if seat.vote and change is Change.REPEATED:
        return views.receipt(ballot, seat, seat.vote)
    vote = None
    if callback.seen == (seat.vote.id if seat.vote else 0):
        vote = request.store.ballots.record_vote(
            ballot.id,
            callback.organisation_id,
            callback.choice,
            seen=seat.vote,
            ref=request.actor.ref,
            now=request.now,
        )
    if vote is None:
        raise Refusal("ballot-vote-changed-meanwhile")
    return _follow(request, ballot, seat, vote)


def _follow(request: Request, ballot: Ballot, seat: views.Seat, vote: Vote) -> Screen:
    """Write the journal entry, notify the voter's colleagues and return the receipt."""
    organisation = seat.organisation.id
    link = request.audit("vote", ballot=ballot.id, organisation=organisation, version=vote.version)
    told = views.cast_by_colleague(ballot, seat, vote, by=request.actor.name)
    for colleague in request.store.organisations.list_representatives(organisation):
        if colleague.person_id != request.actor.id:
            request.notify(colleague, told, kind="vote", key=link, mentions_id=request.actor.id)
    left = [s for s in seats_at(request, ballot) if s.vote is None and s.why_not is None]
    said = views.receipt(ballot, seat, vote, left=left)
    request.give_receipt(said, key=link)
    return said


def take_letter(request: Request, callback: callbacks.TakeLetter) -> Screen:
    """Return the question and rules, or the result, as plain text to paste into an email."""
    ballot = _get_called(request, callback)
    shown = _result(request, ballot) if ballot.verdict else _described(request, ballot)
    return letter(f"ballot-{ballot.number}", request.rendered(shown, request.language).html)


def open_rules(request: Request, callback: callbacks.OpenRules) -> Screen:
    ballot = _get_visible(request, callback)
    return rules(ballot, request.store.ballots.count_eligible(ballot))


def check_roll(request: Request, callback: callbacks.CheckRoll) -> Screen:
    """Show whether the question, terms and roll still match the hash taken at the opening."""
    ballot = _get_visible(request, callback)
    if not ballot.is_opened:
        raise Refusal("ballot-not-on")
    roll = request.store.ballots.get_roll(ballot)
    is_unchanged = definition_hash(ballot, roll.organisations) == roll.hash
    return checked(ballot, is_unchanged=is_unchanged)


def _described(request: Request, ballot: Ballot) -> Screen:
    eligible = request.store.ballots.count_eligible(ballot)
    how = without_messenger(request, "vote")
    return screen(*described(ballot, eligible), views.until(ballot), *how)


def _card(request: Request, ballot: Ballot, seats: list[views.Seat]) -> Screen:
    is_over = ballot.is_opened and not is_open_at(ballot, request.now)
    present = request.store.ballots.count_present(ballot)
    eligible = request.store.ballots.count_eligible(ballot)
    shown = card(ballot, seats, is_over=is_over, present=present, eligible=eligible)
    meeting = request.store.meetings.find(ballot.meeting_id or 0)
    if meeting is not None:
        rows = views.way_in(meeting, seats, now=request.now)
        shown = replace(shown, buttons=(*map(tuple, rows), *shown.buttons))
    if request.may(Permission.CALL_BALLOTS):
        return with_acts(request, ballot, shown)
    may_see = request.may(Permission.SEE_TURNOUT, meeting_id=ballot.meeting_id or 0)
    if not may_see or is_over or not ballot.is_opened:
        return shown
    return for_office(shown, ballot, may_enter=request.may(Permission.ENTER_HANDS))


def _result(request: Request, ballot: Ballot) -> Screen:
    came = request.store.ballots.get_outcome(ballot)
    decision = request.store.decisions.find_of(ballot.id)
    shown = result(ballot, came, decision, request.store.ballots.find_run_off(ballot.id))
    shown = with_dissents(request, ballot, shown)
    is_organiser = request.may(Permission.CALL_BALLOTS)
    if not is_organiser:
        return shown
    is_on = request.store.meetings.is_on(ballot.meeting_id)
    shown = with_next(shown, ballot, came.verdict, is_meeting_on=is_on)
    return with_row(shown, take(callbacks.TakeLetter(ballot.id)))


def _get_called(request: Request, callback: callbacks.OfBallot) -> Ballot:
    ballot = request.store.ballots.get(callback.ballot_id)
    if ballot.called_at is None:
        raise Refusal("ballot-not-on")
    return ballot


def _get_visible(request: Request, callback: callbacks.OfBallot) -> Ballot:
    ballot = _get_called(request, callback)
    if not request.may(Permission.SEE_BALLOTS):
        raise _why_not(request, ballot)
    return ballot


def seats_at(request: Request, ballot: Ballot) -> list[views.Seat]:
    """Return the user's organisations, each with its vote and any obstacle to voting.

    Empty before the opening. After the closing, only those that voted are included.
    """
    if not ballot.is_opened:
        return []
    mine = request.store.organisations.list_of(request.actor.id)
    seats = [_seat(request, ballot, organisation) for organisation in mine]
    return [s for s in seats if s.vote is not None or is_open_at(ballot, request.now)]


def _seat(request: Request, ballot: Ballot, organisation: Organisation) -> views.Seat:
    vote = request.store.ballots.find_vote(ballot.id, organisation.id)
    voter = _voter(request, ballot, organisation)
    try:
        check_may_vote(ballot, voter, now=request.now, today=request.today)
    except Refusal as refusal:
        return views.Seat(organisation, vote, refusal)
    return views.Seat(organisation, vote, None)


def _voter(request: Request, ballot: Ballot, organisation: Organisation) -> Voter:
    store, meeting = request.store, ballot.meeting_id
    people = store.organisations.list_representatives(organisation.id)
    own = next(person for person in people if person.person_id == request.actor.id)
    return Voter(
        organisation,
        own.authority,
        on_roll=store.ballots.is_on_roll(ballot.id, organisation.id),
        checked_in=meeting is not None and store.attendance.is_present(meeting, organisation.id),
    )


def _able_seat(request: Request, ballot: Ballot, organisation_id: int) -> views.Seat:
    """Return the organisation's seat; refuse unless the user may vote for it now."""
    mine = request.store.organisations.list_of(request.actor.id)
    organisation = next((o for o in mine if o.id == organisation_id), None)
    if organisation is None:
        raise Refusal("ballot-for-participants")
    if counted := _counted(request, ballot, organisation):
        raise counted
    check_is_open(ballot, request.now)
    if not ballot.is_opened:
        raise Refusal("ballot-not-open-yet", at=ballot.opens_at)
    seat = _seat(request, ballot, organisation)
    if seat.why_not:
        raise seat.why_not
    return seat


def _counted(request: Request, ballot: Ballot, organisation: Organisation) -> Refusal | None:
    """Return a refusal that names the vote that counted, if voting is over and there is one."""
    vote = request.store.ballots.find_vote(ballot.id, organisation.id)
    if vote is None or is_open_at(ballot, request.now):
        return None
    name, choice = organisation.particulars.short_name, views.choice_text(ballot, vote.choice)
    return Refusal("ballot-closed-counted", at=end_of(ballot), name=name, choice=choice)


def _why_not(request: Request, ballot: Ballot) -> Refusal:
    reasons = [seat.why_not for seat in seats_at(request, ballot) if seat.why_not]
    return next(iter(reasons), Refusal("ballot-for-participants"))


def remember_votes(request: Request, organisation_id: int) -> list[tuple[datetime, Text]]:
    """Return (time, description) of the organisation's latest votes, replaced ones included."""
    votes = request.store.ballots.list_votes_of(organisation_id, many=REMEMBERED)
    return [(vote.at, views.remembered(ballot, vote)) for ballot, vote in votes]


def list_own(request: Request) -> PersonalData:
    """Return the votes that the user cast for any organisation, for `/mydata`."""
    store = request.store
    votes = store.own_acts.list_votes(request.actor.ref)
    return PersonalData("kept-votes", [views.own(store.ballots.get(v.ballot_id), v) for v in votes])


def name_subject(request: Request, ballot_id: int) -> Text:
    """Name a ballot as the topic of an inquiry; refuse if the user may not see it."""
    if not request.may(Permission.SEE_BALLOTS):
        raise Refusal("ballot-none-such")
    ballot = _get_called(request, callbacks.OpenBallot(ballot_id))
    return Text.of("ballot-subject", title=ballot.title)


def hear_vote(request: Request, said: FreeMessage) -> Screen | None:
    """Answer a message such as «за» with the open ballot's buttons; no vote is saved.

    Shows the ballot list if several are open. Returns None if the text is not a vote or the user
    has nothing to vote on.
    """
    text = "" if said.is_edited or said.written.file else words(said.written.html)
    if not says_a_vote(text) or not request.may(Permission.VOTE):
        return None
    found = [ballot for ballot in list_nearest(request) if _voters(request, ballot)]
    if len(found) != 1:
        return list_ballots(request, callbacks.OpenBallots(0)) if found else None
    shown = open_ballot(request, callbacks.OpenBallot(found[0].id))
    return replace(shown, paragraphs=(Text("ballot-by-button"), *shown.paragraphs))


def say_it_is_no_vote(request: Request, text: str, quoted: Quoted) -> Screen | None:
    """Explain that a reply whose first line reads like a vote is not one, and offer buttons.

    Refers to the ballots in the quoted message, or else to those in which the user can vote.
    Returns None if there are none or the reply does not read like a vote.
    """
    if not says_a_vote(text.strip().partition("\n")[0]) or not request.may(Permission.VOTE):
        return None
    store = request.store.ballots
    about = {
        callback.ballot_id
        for callback in quoted.presses
        if isinstance(callback, callbacks.OfBallot)
    }
    found = [store.get(each) for each in about] or list_nearest(request)
    known = [(ballot, _voters(request, ballot)) for ballot in found]
    return views.no_vote([each for each in known if about or each[1]])


def _voters(request: Request, ballot: Ballot) -> dict[int, str]:
    """Return the names of the organisations that the user can vote for now, by id."""
    able = [seat for seat in seats_at(request, ballot) if seat.why_not is None]
    return {seat.organisation.id: seat.name for seat in able}


FEATURE = Feature(
    routes=(
        Route(callbacks.OpenBallot, open_ballot, Permission.VOTE),
        Route(callbacks.OpenRules, open_rules, Permission.VOTE, refresh=open_ballot),
        Route(callbacks.CheckRoll, check_roll, Permission.VOTE, refresh=open_ballot),
        Route(callbacks.OpenSeat, open_seat, Permission.VOTE, refresh=open_ballot),
        Route(callbacks.Choose, choose, Permission.VOTE, refresh=open_ballot),
        Route(callbacks.Cast, cast_vote, Permission.VOTE, refresh=open_ballot),
        Route(callbacks.TakeLetter, take_letter, Permission.CALL_BALLOTS),
    ),
    history=(remember_votes,),
    before_send={"vote": always_send},
    personal_data=(list_own,),
    inquiry_topics={"ballot": Subject(name_subject, callbacks.OpenBallot)},
    message_handlers=(hear_vote,),
    reply_hints=(say_it_is_no_vote,),
)
