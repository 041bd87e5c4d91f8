"""Handlers for viewing a ballot and casting votes, one per organisation."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import replace

from bot.ballots import callbacks
from bot.ballots.closing_and_run_offs.views import with_follow_up_buttons
from bot.ballots.cluster_rules.views import roll_changes_table
from bot.ballots.dissents.services import with_dissents
from bot.ballots.overview import views
from bot.ballots.overview.handlers import show_ballots
from bot.ballots.overview.rules import Ballot, Choice, check_is_open, is_open_at, voting_end_time
from bot.ballots.overview.services import (
    list_current_ballots,
    list_open_ballots,
    with_organiser_controls,
)
from bot.ballots.overview.views import (
    ballot_card_screen,
    ballot_rules_screen,
)
from bot.ballots.quorum_and_counting.rules import Verdict
from bot.ballots.results.views import decision_buttons, result_screen
from bot.ballots.staff_entries.services import with_result_review
from bot.ballots.verification.views import stopped_screen, void_screen, with_ballot_file
from bot.ballots.voting import rules
from bot.ballots.voting import secrecy_views as secrecy
from bot.ballots.voting import views as voting_views
from bot.ballots.voting.rules import BallotSeat, VoteChange, Voter
from bot.ballots.voting.services import save_vote
from bot.people.models import Organisation
from bot.people.non_responders.handlers import build_non_telegram_instructions
from bot.refusal import Refusal
from bot.ui.feature import (
    Answer,
    Feature,
    FreeMessage,
    InquiryTopic,
    QuotedMessage,
    Route,
    Task,
    always_send,
)
from bot.ui.mailto import email_text_button, email_text_screen
from bot.ui.parsing.rich_text import strip_html
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Screen, Text, screen

_VOTING_WORDS = (
    r"(про|пере)?голос(ова|у|\b)|бюллетен|втор\w+ тур"
    r"|vot(e|ing)|ballot|polls?\b|run.?off|second round"
)
_RESULT_WORDS = (
    r"(итог|результат)(?!\w* (собрани|заседани))|кто победил|results?\b|who won"
    r"|чем (за)?кончил\w+ (голосовани|выбор)|how did the (vote|voting|ballot|election) (end|go)"
)


def list_voting_tasks(request: Request) -> list[Task]:
    """Return a task for each vote that the user can cast and their organisation has not."""
    repository = request.store.ballots
    pending = repository.list_pending_votes(request.actor.id, request.now)
    return [
        views.voting_task(ballot, name)
        for ballot, name in pending
        if not request.store.meetings.is_past(ballot.meeting_id, request.now)
    ]


def list_organisation_ballot_tasks(
    context: Context, organisation_ids: Collection[int]
) -> Iterator[tuple[int, Task]]:
    """Yield tasks for upcoming ballots and for the organisations' missing remote votes.

    A newly admitted organisation is not on the roll of ballots that had already opened.
    """
    ballots = list_current_ballots(context)
    if upcoming := [ballot for ballot in ballots if not ballot.has_opened]:
        for organisation in context.store.organisations.get_many(organisation_ids).values():
            for ballot in upcoming if organisation.votes else ():
                yield organisation.id, views.upcoming_ballot_task(ballot)
    for ballot in ballots:
        if ballot.meeting_id is None and is_open_at(ballot, context.now):
            for seat in context.store.ballots.list_seats_without_vote(ballot.id, organisation_ids):
                yield seat.organisation_id, views.voting_task(ballot, seat.name)


def show_ballot(request: Request, callback: callbacks.BallotCallback) -> Screen:
    """Show the ballot's card, or its result once it is counted.

    Organisers get a live card that follows the turnout.
    """
    ballot = request.store.ballots.get(callback.ballot_id)
    if ballot.verdict:
        return _show_result(request, ballot)
    if ballot.is_stopped:
        return stopped_screen(ballot, may_void=request.has_permission(Permission.MANAGE))
    view = _show_card(request, ballot, list_user_seats(request, ballot))
    if ballot.has_opened and request.has_permission(Permission.MANAGE):
        return replace(view, live=callbacks.ShowBallot(ballot.id))
    return view


def show_choices(request: Request, callback: callbacks.ShowChoices) -> Screen:
    """Show the ballot's card with voting buttons for one of the user's organisations."""
    ballot = request.store.ballots.get(callback.ballot_id)
    seat = _get_votable_seat(request, ballot, callback.organisation_id)
    return _show_card(request, ballot, [seat])


def ask_to_cast_vote(request: Request, callback: callbacks.AskToCastVote) -> Screen:
    """Ask the voter to confirm a choice; nothing is saved yet."""
    ballot = request.store.ballots.get(callback.ballot_id)
    seat = _get_votable_seat(request, ballot, callback.organisation_id)
    is_marking = ballot.has_selection and callback.choice != Choice.ABSTAIN
    choice = Choice.ABSTAIN if is_marking else callback.choice  # the screen checks the marks
    rules.check_choice(
        ballot, choice, previous=seat.vote, ref=request.actor.ref, source=seat.source
    )
    return voting_views.vote_confirmation_screen(
        ballot, seat, callback.choice, ref=request.actor.ref
    ).append(secrecy.publicity_text(ballot))


def cast_vote(request: Request, callback: callbacks.CastVote) -> Screen:
    """Save the organisation's vote, notify its other representatives and return a receipt.

    Repeating the organisation's own current choice only shows the receipt again.

    Raises:
        Refusal: If the user may not vote, or the vote changed after the confirmation was shown.
    """
    ballot = request.store.ballots.get(callback.ballot_id)
    seat = _get_votable_seat(request, ballot, callback.organisation_id)
    change = rules.check_choice(
        ballot, callback.choice, previous=seat.vote, ref=request.actor.ref, source=seat.source
    )
    if seat.vote and change is VoteChange.REPEATED:
        return voting_views.vote_receipt(ballot, seat, seat.vote)
    if callback.seen_vote_id != (seat.vote.id if seat.vote else 0):
        raise Refusal("ballot-vote-conflict")
    organisation_id = seat.organisation.id
    vote, entry_hash = save_vote(
        request, ballot, organisation_id, callback.choice, seen=seat.vote, manual_source=seat.source
    )
    actor, organisations = request.actor, request.store.organisations
    for colleague in () if vote.is_manual else seat.representatives:  # an entry has its own notice
        if colleague.person_id != actor.id:
            notice = voting_views.colleague_voted_notice(ballot, seat, vote, voter_name=actor.name)
            request.notify(colleague, notice, kind="vote", key=entry_hash, mentions_id=actor.id)
    other_seats = (
        _load_seat(request, ballot, organisations.get(other_id))
        for other_id in organisations.list_ids_for_person(actor.id)
        if other_id != organisation_id
    )
    unvoted_seats = [other for other in other_seats if not (other.vote or other.refusal)]
    receipt = voting_views.vote_receipt(ballot, seat, vote, unvoted_seats=unvoted_seats)
    request.queue_receipt(receipt, key=entry_hash, is_chat_only=ballot.is_secret)
    return secrecy.with_tracking_code(receipt, vote) if ballot.is_secret else receipt


def show_cast_vote(request: Request, callback: callbacks.CastVote) -> Screen:
    """Show the ballot or, to whoever has cast a secret vote, that it counted.

    That is a new message, because the pressed one may now hold the only copy of the code.
    """
    ballot = request.store.ballots.get(callback.ballot_id)
    vote = request.store.ballots.find_vote(ballot.id, callback.organisation_id)
    if not (ballot.is_secret and vote and vote.ref == request.actor.ref):
        return show_ballot(request, callback)
    seat = BallotSeat(request.store.organisations.get(vote.organisation_id), vote, None)
    return replace(voting_views.vote_receipt(ballot, seat, vote), permanent=True)


def download_ballot_text(request: Request, callback: callbacks.DownloadBallotText) -> Screen:
    """Return the question and rules, or the result, as plain text to paste into an email."""
    ballot = request.store.ballots.get(callback.ballot_id)
    if ballot.called_at is None:
        raise Refusal("ballot-not-on")
    view = _show_result(request, ballot) if ballot.verdict else _build_ballot_text(request, ballot)
    return email_text_screen(f"ballot-{ballot.number}", request.render(view, request.language).html)


def show_ballot_rules(request: Request, callback: callbacks.ShowBallotRules) -> Screen:
    ballot = request.store.ballots.get(callback.ballot_id)
    view = ballot_rules_screen(ballot, request.store.ballots.count_eligible(ballot))
    changes = request.store.ballots.list_roll_changes(ballot.id)
    return view.append(roll_changes_table(changes)) if changes else view


def _build_ballot_text(request: Request, ballot: Ballot) -> Screen:
    eligible = request.store.ballots.count_eligible(ballot)
    instructions = build_non_telegram_instructions(request, "read" if ballot.is_secret else "vote")
    description = (*views.question_blocks(ballot), *views.adoption_rule_lines(ballot, eligible))
    return screen(*description, voting_views.deadline_text(ballot), *instructions)


def _show_card(request: Request, ballot: Ballot, seats: list[BallotSeat]) -> Screen:
    present = request.store.ballots.count_present(ballot)
    eligible = request.store.ballots.count_eligible(ballot)
    view = ballot_card_screen(ballot, seats, request.now, present=present, eligible=eligible)
    meeting = request.store.meetings.find(ballot.meeting_id or 0)
    if meeting is not None:
        view = view.prepend_buttons(*voting_views.check_in_buttons(meeting, seats, now=request.now))
    if request.has_permission(Permission.MANAGE):
        return with_organiser_controls(request, ballot, view)
    meeting_id = ballot.meeting_id or 0
    may_see_turnout = request.has_permission(Permission.SEE_TURNOUT, meeting_id=meeting_id)
    if not (may_see_turnout and ballot.has_opened and is_open_at(ballot, request.now)):
        return view
    may_enter = request.has_permission(Permission.RUN_MEETINGS, meeting_id=meeting_id)
    return view.prepend_buttons(*views.turnout_buttons(ballot, may_enter=may_enter))


def _show_result(request: Request, ballot: Ballot) -> Screen:
    outcome = request.store.ballots.get_outcome(ballot)
    decision = request.store.decisions.find_for_ballot(ballot.id)
    if outcome.verdict is Verdict.VOID:
        view = void_screen(ballot)
    else:
        run_off = request.store.ballots.find_run_off(ballot.id)
        view = result_screen(ballot, outcome, decision, run_off, request.app.calendar)
        view = with_ballot_file(view, ballot, outcome)
    view = with_result_review(request, ballot, view)
    view = replace(with_dissents(request, ballot, view), source=callbacks.ShowBallot(ballot.id))
    repeat = request.store.ballots.find_repeat(ballot.id)
    if repeat and repeat.has_opened:
        view = view.append(voting_views.ballot_text("result-repeated", repeat))
    if not request.has_permission(Permission.MANAGE):
        return view
    during_meeting = request.store.meetings.is_in_progress(ballot.meeting_id)
    view = with_follow_up_buttons(
        view, ballot, outcome.verdict, during_meeting=during_meeting, is_repeated=bool(repeat)
    )
    if decision:
        view = view.append_buttons(*decision_buttons(decision))
    return view.append_buttons(email_text_button(callbacks.DownloadBallotText(ballot.id)))


def list_user_seats(request: Request, ballot: Ballot) -> list[BallotSeat]:
    """Return the user's organisations, each with its vote and any obstacle to voting.

    Empty before the opening. After the closing, only those that voted are included.
    """
    if not ballot.has_opened:
        return []
    own_organisations = request.store.organisations.list_for_person(request.actor.id)
    seats = [_load_seat(request, ballot, organisation) for organisation in own_organisations]
    return [seat for seat in seats if seat.vote is not None or is_open_at(ballot, request.now)]


def _load_seat(request: Request, ballot: Ballot, organisation: Organisation) -> BallotSeat:
    store, meeting_id = request.store, ballot.meeting_id
    vote = store.ballots.find_vote(ballot.id, organisation.id)
    if vote and ballot.is_secret:
        name = organisation.details.short_name
        return BallotSeat(organisation, vote, Refusal("ballot-secret-voted", name=name))
    representatives = store.listings.list_for(organisation.id)
    user = next(person for person in representatives if person.person_id == request.actor.id)
    on_roll = store.ballots.is_on_roll(ballot.id, organisation.id)
    checked_in = meeting_id is not None and store.attendance.is_present(meeting_id, organisation.id)
    is_past = store.meetings.is_past(meeting_id, request.now)
    voter = Voter(organisation, user.authority, on_roll, checked_in, is_past)
    try:
        rules.check_may_vote(ballot, voter, now=request.now)
    except Refusal as obstacle:
        return BallotSeat(organisation, vote, obstacle)
    if not (user.power and user.power.is_expired(request.today)):
        return BallotSeat(organisation, vote, None, representatives)
    if vote and not vote.is_manual:
        refusal = Refusal("ballot-own-vote-stands", name=organisation.details.short_name)
        return BallotSeat(organisation, vote, refusal)
    return BallotSeat(organisation, vote, None, representatives, rules.VoteSource.EXPIRED_POWER)


def _get_votable_seat(request: Request, ballot: Ballot, organisation_id: int) -> BallotSeat:
    """Return the organisation's seat; refuse unless the user may vote for it now."""
    seat = _load_seat(request, ballot, request.store.organisations.get(organisation_id))
    if seat.vote and not ballot.is_secret and not is_open_at(ballot, request.now):
        choice = voting_views.choice_text(ballot, seat.vote.choice)
        ended_at = voting_end_time(ballot)
        raise Refusal("ballot-closed-counted", at=ended_at, name=seat.name, choice=choice)
    if seat.vote is None:
        check_is_open(ballot, request.now)
    if not ballot.has_opened:
        raise Refusal("ballot-not-open-yet", at=ballot.opens_at)
    if seat.refusal:
        raise seat.refusal
    return seat


def ballot_inquiry_title(request: Request, ballot_id: int) -> Text:
    """Name a ballot as the topic of an inquiry; refuse if the user may not see it."""
    ballot = request.store.ballots.get(ballot_id)
    return Text.of("ballot-subject", title=ballot.title)


def handle_typed_vote(request: Request, message: FreeMessage) -> Screen | None:
    """Answer a message such as «за» with the open ballot's buttons; no vote is saved.

    Shows the ballot list if several are open. Returns None if the text is not a vote or the user
    has nothing to vote on.
    """
    text = "" if message.is_edited or message.content.file else strip_html(message.content.html)
    if warning := _warn_of_typed_secret_vote(request, text, list_open_ballots(request)):
        return warning
    if not rules.is_typed_vote(text) or not request.has_permission(Permission.VOTE):
        return None
    ballots = [
        ballot for ballot in list_current_ballots(request) if _votable_names(request, ballot)
    ]
    if len(ballots) != 1:
        return show_ballots(request, callbacks.ShowBallots()) if ballots else None
    view = show_ballot(request, callbacks.ShowBallot(ballots[0].id))
    return view.prepend(Text("ballot-by-button"))


def answer_about_voting(request: Request, text: str) -> Screen:
    """Show the card of the only open ballot, or else the list."""
    ballots = list_open_ballots(request)
    if len(ballots) == 1:
        return show_ballot(request, callbacks.ShowBallot(ballots[0].id))
    listing = show_ballots(request, text)
    return listing if ballots else listing.prepend(Text("ballots-none-open"))


def answer_about_result(request: Request, text: str) -> Screen:
    """Show the result of the latest counted ballot, or else what is being voted on."""
    ballots = map(request.store.ballots.get, request.store.ballots.list_published_ids())
    latest = next((ballot for ballot in ballots if ballot.verdict), None)
    return _show_result(request, latest) if latest else answer_about_voting(request, text)


def typed_vote_reply_hint(request: Request, text: str, quoted: QuotedMessage) -> Screen | None:
    """Explain that a reply whose first line reads like a vote is not one, and offer buttons.

    Refers to the ballots in the quoted message, or else to those in which the user can vote.
    Returns None if there are none or the reply does not read like a vote.
    """
    first_line = text.strip().partition("\n")[0]
    quoted_ids = {
        callback.ballot_id
        for callback in quoted.callbacks
        if isinstance(callback, callbacks.BallotCallback)
    }
    quoted_ballots = [ballot for ballot in map(request.store.ballots.find, quoted_ids) if ballot]
    ballots = quoted_ballots or list_current_ballots(request)
    if warning := _warn_of_typed_secret_vote(request, first_line, ballots):
        return warning
    if not rules.is_typed_vote(first_line) or not request.has_permission(Permission.VOTE):
        return None
    candidates = [(ballot, _votable_names(request, ballot)) for ballot in ballots]
    relevant = [(ballot, names) for ballot, names in candidates if quoted_ballots or names]
    return voting_views.typed_vote_hint_screen(relevant)


def _warn_of_typed_secret_vote(request: Request, text: str, ballots: list[Ballot]) -> Screen | None:
    """Answer a member's text that names a choice in a secret ballot, so that it is not stored."""
    matches = [ballot for ballot in ballots if rules.reads_like_secret_vote(ballot, text)]
    if not any(list_user_seats(request, ballot) for ballot in matches):
        return None
    return secrecy.typed_vote_warning(matches)


def _list_votable_seats(request: Request, ballot: Ballot) -> list[BallotSeat]:
    return [seat for seat in list_user_seats(request, ballot) if seat.refusal is None]


def _votable_names(request: Request, ballot: Ballot) -> dict[int, str]:
    """Return the names of the organisations that the user can vote for now, by id."""
    return {seat.organisation.id: seat.name for seat in _list_votable_seats(request, ballot)}


FEATURE = Feature(
    routes=(
        Route(callbacks.ShowBallot, show_ballot, Permission.VOTE, allows_email_link=True),
        Route(
            callbacks.ShowBallotRules, show_ballot_rules, Permission.VOTE, allows_email_link=True
        ),
        Route(callbacks.ShowChoices, show_choices, Permission.VOTE, refresh=show_ballot),
        Route(callbacks.AskToCastVote, ask_to_cast_vote, Permission.VOTE, refresh=show_ballot),
        Route(callbacks.CastVote, cast_vote, Permission.VOTE, refresh=show_cast_vote),
        Route(callbacks.DownloadBallotText, download_ballot_text, Permission.MANAGE),
    ),
    tasks=(list_voting_tasks,),
    organisation_tasks=(list_organisation_ballot_tasks,),
    before_send={"vote": always_send},
    inquiry_topics={"ballot": InquiryTopic(ballot_inquiry_title, callbacks.ShowBallot)},
    answers=(
        Answer(_RESULT_WORDS, Permission.READ, answer_about_result),
        Answer(_VOTING_WORDS, Permission.READ, answer_about_voting),
    ),
    message_handlers=(handle_typed_vote,),
    reply_hints=(typed_vote_reply_hint,),
)
