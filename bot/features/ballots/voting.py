"""Casting a vote: the screen for one organisation, the receipt, and who else is told."""

from __future__ import annotations

from contextlib import nullcontext, suppress
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import (
    show_question,
)
from bot.features.assembly.counting.choices import check_choice, join_marks
from bot.features.assembly.models import (
    AbsenteeVote,
    Ballot,
    Meeting,
    Vote,
    filter_open,
    filter_standing,
)
from bot.features.assembly.operations import ballots, votes
from bot.features.assembly.operations.corrections import changing_facts
from bot.features.ballots import (
    ballot_page,
    question_heading,
    status_and_terms,
    vote_emails,
    voting_section,
)
from bot.features.ballots.callbacks import Choose, EnterVote, KeepVote, ReplaceVote, TakeBackVote
from bot.features.ballots.links import card_button
from bot.features.ballots.options_panel import NO_MARKS
from bot.features.ballots.voter_card import (
    find_unanswered,
    list_next_steps,
    may_vote,
    voter_card,
)
from bot.features.ballots.voters import (
    explain_refusal,
    get_voter,
    list_enterable_ids,
    list_own_voters,
    vote_digest,
)
from bot.features.people.listings.rules import find_listing
from bot.framework.acting import FIELD, WITHHELD, Acting, ActingFor, list_candidates, resolve
from bot.framework.callbacks import Callback
from bot.framework.messages import MessageKind
from bot.framework.permissions import Permission
from bot.framework.records.models import Audience
from bot.framework.request import JobContext, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Button,
    Callout,
    Closing,
    Heading,
    Marker,
    ReplyKind,
    Row,
    Screen,
    Table,
    Text,
    lines,
    screen,
)
from bot.lib.refusal import Refusal, require_target

VOTE_ENTERED = MessageKind("vote entered")
VOTE_REPLACED = MessageKind("vote replaced")
VOTING_CANCELLED = MessageKind("voting cancelled", permission=Permission.PUBLIC)
TELL_ENTRIES_JOB = "notify of entered votes"

routes = Routes(Permission.VOTE, section=callbacks.ShowBallots, marker=Marker.BALLOT)


def _list_voter_ids(request: Request, ballot: Ballot) -> list[int]:
    if not ballot.opened_at:
        raise Refusal("ballot-is-not-open")
    return [entry.organisation_id for entry in votes.load_accessible_box(request, ballot).voters]


def _list_offered_ids(request: Request, ballot: Ballot, callback: Callback) -> list[int]:
    """Return for whom a press may be. On a notice, the user's checked-in organisations go first."""
    if getattr(callback, FIELD):
        return _list_voter_ids(request, ballot)
    if ballot.verdict:
        raise Refusal("ballot-is-over")
    ballots.check_is_unfinished(ballot)
    acting_ids = request.list_acting_ids()
    present_ids = []
    if len(acting_ids) > 1:
        box = request.store.votes.load_part(ballot.id, acting_ids, request.actor.id)
        for entry in box.present:
            if entry.organisation_id in acting_ids:
                present_ids.append(entry.organisation_id)
    return present_ids or _list_voter_ids(request, ballot)


def _list_entered_vote(request: Request, ballot: Ballot, callback: Callback) -> list[object]:
    """Return nothing for a button that only opens an organisation's choices."""
    if isinstance(callback, Choose) and not callback.choice:
        return []
    return votes.list_entered_vote(request, ballot, getattr(callback, FIELD))


_VOTERS = Acting(among=_list_offered_ids, with_former=True, rests_on=_list_entered_vote)
"""The organisations for which one can act in a ballot.

Former participants are included: the roll is fixed, and what was entered for anybody on it must
remain correctable.
"""


def redraw(
    request: Request, ballot: Ballot, choice: callbacks.Choice, callback: Callback
) -> Screen:
    """Show the ballot as it stands: after a refused or repeated press, or somebody's vote.

    A chat keeps the choices of the button's organisation for as long as they can be used.
    """
    organisation_id = getattr(callback, FIELD)
    if organisation_id and request.is_in_chat:
        with suppress(Refusal):
            candidates = list_candidates(request, _VOTERS, _list_voter_ids(request, ballot))
            acting_for = require_target(resolve(candidates, organisation_id))
            return _in_place(choose(request, ballot, acting_for, ""), ballot, choice)
    return _in_place(ballot_page.show_card(request, ballot), ballot, choice)


def _in_place(card: Screen, ballot: Ballot, choice: str) -> Screen:
    """Make a card replace the message on which a choice was pressed.

    A button without one only opens the ballot, and may stand under the receipt of another vote.
    """
    if not choice:
        return card
    if ballot.is_secret:
        return card.shown_as(ReplyKind.SECRET_CARD)
    return card.shown_as(ReplyKind.CARD)


def _check_is_not_over(ballot: Ballot, acting_for: ActingFor) -> None:
    if ballot.verdict and not acting_for.is_entered:
        raise Refusal("ballot-is-over")
    ballots.check_is_unfinished(ballot)


@routes.button(Choose, refresh=redraw, acting=replace(_VOTERS, secret_fields=("choice",)))
def choose(
    request: Request, ballot: Ballot, acting_for: ActingFor, choice: callbacks.Choice
) -> Screen:
    """Show an organisation's choices, with a `choice` that is still to be confirmed."""
    if choice == WITHHELD:
        card = choose(request, ballot, acting_for, NO_MARKS)
        return card.amend_options(prompt=Text("ballot-mark-again"))
    _check_is_not_over(ballot, acting_for)
    meeting = request.store.meetings.get(ballot.meeting_id)
    box = votes.load_accessible_box(request, ballot)
    voter = get_voter(request, ballot, box, acting_for.organisation_id)
    if voter.is_entered and ballot.is_secret:
        raise Refusal("ballot-secret-no-entry")
    if not voter.is_entered:
        votes.check_is_taking_votes(request, meeting, ballot)
    if not voter.may_vote:
        raise explain_refusal(request, ballot, voter)
    is_only_voter = list_own_voters(request, ballot, box) == [voter] and not voter.is_entered
    if is_only_voter and not (choice or voter.has_voted or request.is_in_chat):
        return ballot_page.show_card(request, ballot)

    alert = None
    if choice.isupper():  # letters that mark options, rather than a built-in choice
        if len(choice) > ballot.max_marks:
            alert = Text.of("ballot-too-many-marks", most=ballot.max_marks)
        choice = join_marks(ballot, choice[: ballot.max_marks])
    has_marks = choice not in {"", NO_MARKS}
    if has_marks:
        check_choice(ballot, choice)
    card = replace(voter_card(request, ballot, box, voter, choice), alert=alert)
    return _in_place(replace(card, has_marks=bool(choice)), ballot, choice)


def _quote_question(request: Request, ballot: Ballot) -> Screen:
    meeting = request.store.meetings.get(ballot.meeting_id)
    roll = question_heading.get_roll_notes(request, meeting, ballot)
    return screen(
        question_heading.title(ballot),
        *question_heading.list_blocks(request, meeting, ballot, roll),
    )


@routes.button(
    callbacks.CastVote,
    refresh=redraw,
    acting=replace(_VOTERS, quote=_quote_question),
    is_answer=True,
)
def cast_vote(
    request: Request, ballot: Ballot, acting_for: ActingFor, callback: callbacks.CastVote
) -> Screen:
    """Save a vote, unless it would replace a colleague's: no card with this button showed one."""
    _check_is_not_over(ballot, acting_for)
    choice = callback.choice
    if callback.version != ballot.wording_version:
        card = redraw(request, ballot, choice, callback).prepend(Text("ballot-was-reworded"))
        return replace(card, is_refusal=True)
    if not choice:
        card = choose(request, ballot, acting_for, NO_MARKS)
        return replace(card, alert=Text("ballot-mark-first"), is_refusal=True)
    return _save_vote(request, ballot, acting_for, 0, choice)


def _ask_to_replace(request: Request, ballot: Ballot, name: str, vote: Vote, choice: str) -> Screen:
    meeting = request.store.meetings.get(ballot.meeting_id)
    votes.check_is_taking_votes(request, meeting, ballot)
    check_choice(ballot, choice)
    question = Text.of(
        "ballot-replace-question",
        person=voting_section.name_presser(request, vote),
        old=status_and_terms.choice_text(ballot, vote.choice),
        new=status_and_terms.choice_text(ballot, choice),
    )
    note = lines(Text.of("ballot-pressed-by", name=name, at=vote.at), Text("ballot-replace-note"))
    # A chat's message must still follow the ballot. A page with a source would give way to it.
    source = callbacks.ShowBallot(ballot.id) if request.is_in_chat else None
    keep = KeepVote(ballot.id)
    yes = ReplaceVote(ballot.id, vote.organisation_id, vote_digest(vote), choice)
    return screen(
        *_quote_question(request, ballot).blocks,
        Closing(Callout("warning", question, text=note)),
        buttons=[
            Button(Text("ballot-keep-vote"), keep).in_row(1),
            Button(Text("ballot-replace-vote"), yes).as_confirmation(),
        ],
        source=source,
    ).marked(Marker.BALLOT)


@routes.button(KeepVote, refresh=ballot_page.show_card, is_answer=True, only_opens=True)
def keep_vote(request: Request, ballot: Ballot) -> Screen:
    return ballot_page.show_card(request, ballot)


@routes.button(ReplaceVote, refresh=redraw, acting=_VOTERS, is_answer=True)
def replace_vote(
    request: Request, ballot: Ballot, acting_for: ActingFor, digest: int, choice: callbacks.Choice
) -> Screen:
    if acting_for.is_entered or ballot.is_secret:  # neither can replace a pressed vote
        raise Refusal("button-expired")
    _check_is_not_over(ballot, acting_for)
    return _save_vote(request, ballot, acting_for, digest, choice)


def _save_vote(
    request: Request, ballot: Ballot, acting_for: ActingFor, digest: int, choice: str
) -> Screen:
    """Save a vote and show it on the card; ask first if a colleague's is not the one with `digest`.

    A receipt is queued in case the reply is lost. That of a secret vote lacks the tracking code,
    whose only copy is in the reply.
    """
    box = request.store.votes.load_part(ballot.id, [acting_for.organisation_id], request.actor.id)
    if box.has_pressed(acting_for.organisation_id):
        voter = get_voter(request, ballot, box, acting_for.organisation_id)
        standing = voter.colleagues_vote
        if standing and standing.choice != choice and vote_digest(standing) != digest:
            return _ask_to_replace(request, ballot, voter.name, standing, choice)
    with changing_facts(request, ballot) if acting_for.is_entered else nullcontext():
        receipt = votes.cast_vote(request, ballot, acting_for.organisation_id, choice)
    meeting = request.store.meetings.get(ballot.meeting_id)
    if receipt.vote != receipt.previous:
        _tell_others(request, meeting, ballot, acting_for, receipt)
    _queue_receipt(request, ballot, receipt)
    return _show_saved_vote(request, meeting, ballot, acting_for, receipt)


def _show_saved_vote(
    request: Request,
    meeting: Meeting,
    ballot: Ballot,
    acting_for: ActingFor,
    receipt: votes.Receipt,
) -> Screen:
    if not ballot.is_open:  # an entered vote has been recounted, and may have made it final
        recounted = ballot_page.show_card(request, request.store.ballots.get(ballot.id))
        return recounted.prepend(voting_section.vote_line(ballot, receipt.vote, receipt.name))
    if not (request.is_in_chat or ballot.is_secret or acting_for.is_entered):
        return ballot_page.show_card(request, ballot)  # a page has the receipt under its options
    box = votes.load_accessible_box(request, ballot)
    voter = get_voter(request, ballot, box, acting_for.organisation_id)
    if not request.is_in_chat:
        steps = list_next_steps(request, meeting, ballot, box, voter)
        if ballot.is_secret and meeting.is_remote and len(request.list_own_ids()) == 1:
            steps = []  # the page under the receipt leads to the next question
        status = _receipt_screen(ballot, receipt).prepend_buttons(*steps)
        return replace(status, kind=ReplyKind.RECEIPT, has_secret=ballot.is_secret)

    card = voter_card(request, ballot, box, voter).with_toast(Text("ballot-vote-recorded"))
    if not ballot.is_secret:
        return card
    code = Text.of("ballot-secret-code", code=receipt.vote.tracking_code)
    message = _news(Text("ballot-keep-code"), ballot, code)
    message = replace(message, source=callbacks.ShowBallot(ballot.id))
    return replace(card, kind=ReplyKind.SECRET_CARD, has_secret=True, secret_receipt=message)


def _news(news: Text, ballot: Ballot, text: Text | None) -> Screen:
    message = screen(news, Heading(status_and_terms.short_question(ballot)), Closing(text))
    return message.marked(Marker.BALLOT)


def _receipt_screen(ballot: Ballot, receipt: votes.Receipt) -> Screen:
    """Return a receipt that stands without the card: a page's status, or a late message."""
    vote = receipt.vote
    values = {
        "question": status_and_terms.short_question(ballot),
        "name": receipt.name,
        "code": vote.tracking_code,
    }
    if ballot.is_secret:
        text = Text.of("ballot-receipt-secret", **values)
    else:
        key = "ballot-receipt" if vote.source.is_pressed else "ballot-receipt-entered"
        text = Text.of(key, choice=status_and_terms.choice_text(ballot, vote.choice), **values)
    remark = voting_section.NOT_OWN_EXPLANATIONS.get(vote.source)
    message = screen(lines(text, remark), buttons=[card_button(ballot)])
    return message.marked(Marker.BALLOT)


def _queue_receipt(request: Request, ballot: Ballot, receipt: votes.Receipt) -> None:
    vote = receipt.vote
    if ballot.is_secret:
        message = _news(Text("ballot-vote-recorded"), ballot, Text("ballot-secret-counted"))
        message = message.append_buttons(card_button(ballot))
        request.queue_receipt(message, key=f"{ballot.id}:{vote.organisation_id}", is_chat_only=True)
        return
    message = vote_emails.reword_receipt(
        _receipt_screen(ballot, receipt), ballot, vote, receipt.name
    )
    request.queue_receipt(message, key=str(vote.tracking_code))


def _list_open_ballots(request: Request, meeting: Meeting, acting_for: ActingFor) -> list[Ballot]:
    """Return the ballots that take the user's vote now. Staff cannot enter a secret one."""
    open_ballots = []
    for ballot in request.store.ballots.list_for_meeting(meeting.id):
        if acting_for.is_entered and ballot.is_secret:
            continue
        if votes.is_taking_votes(request, meeting, ballot):
            open_ballots.append(ballot)
    return open_ballots


def _tell_others(
    request: Request,
    meeting: Meeting,
    ballot: Ballot,
    acting_for: ActingFor,
    receipt: votes.Receipt,
) -> None:
    """Tell an organisation of a vote that staff entered, or a person that theirs was replaced.

    A hand that was entered in a hall is reported with the minutes instead.
    """
    vote = receipt.vote
    previous = receipt.previous
    if acting_for.is_entered and meeting.is_remote:
        key = f"{meeting.id}:{acting_for.organisation_id}"
        request.store.jobs.schedule(TELL_ENTRIES_JOB, key, request.now)
    elif previous and previous.source.is_pressed and previous.person_id != vote.person_id:
        _tell_colleague(request, ballot, previous, vote)


def tell_entries(job: JobContext) -> None:
    """Send an organisation one message with all that staff have entered in an absentee vote."""
    store = job.store
    meeting_id, organisation_id = map(int, job.key.split(":"))
    entries = _list_entered_votes(job, meeting_id, organisation_id)
    if not entries:
        return
    meeting = store.meetings.get(meeting_id)
    last_ballot, last_vote = max(entries, key=lambda entry: entry[1].at)
    names = {entry.organisation_id: entry.name for entry in store.votes.list_roll(last_ballot.id)}
    name = names[organisation_id]

    texts = [Text.of("ballot-vote-entered", name=name, count=len(entries))]
    for ballot, vote in entries:
        answer = Text.of(
            "ballot-entered-answer",
            question=status_and_terms.short_question(ballot),
            choice=status_and_terms.choice_text(ballot, vote.choice),
        )
        texts.append(answer)
    if len(entries) == 1:
        button = card_button(last_ballot)
    else:
        button = Button(Text("ballot-to-card"), callbacks.ShowAbsenteeVote(meeting_id))
    notice = screen(
        Text("ballot-entered-title"),
        Heading(show_question(meeting.title)),
        lines(*texts),
        Text("ballot-entered-if-wrong"),
        buttons=[button],
    ).marked(Marker.BALLOT)
    notice = vote_emails.reword_entries(notice, meeting, entries, name)
    job.notify_all(
        store.copies.list_addressees(Audience([organisation_id])),
        notice,
        kind=VOTE_ENTERED,
        key=job.app.new_ref(),
        about=meeting,
        exclude_id=last_vote.person_id,
    )


routes.job(
    TELL_ENTRIES_JOB, tell_entries, Text("failed-job-tell-entered-votes"), about="absentee_vote"
)


def _list_entered_votes(
    job: JobContext, meeting_id: int, organisation_id: int
) -> list[tuple[Ballot, Vote]]:
    entries = []
    for ballot in filter_standing(job.store.ballots.list_for_meeting(meeting_id)):
        vote = job.store.votes.load_box(ballot).votes.get(organisation_id)
        if vote and not vote.source.is_pressed:
            entries.append((ballot, vote))
    return entries


def _tell_taken_back(request: Request, ballot: Ballot, acting_for: ActingFor) -> None:
    text = Text.of("ballot-vote-taken-back", name=acting_for.name)
    notice = _news(Text("ballot-taken-back-title"), ballot, text).append_buttons(
        card_button(ballot)
    )
    request.notify_all(
        request.store.copies.list_addressees(Audience([acting_for.organisation_id])),
        vote_emails.reword_taken_back(notice, ballot, acting_for.name),
        kind=VOTE_ENTERED,
        key=request.app.new_ref(),
        about=ballot,
        exclude_id=request.actor.id,
    )


def _tell_colleague(request: Request, ballot: Ballot, previous: Vote, vote: Vote) -> None:
    """Tell the person who pressed the previous vote that it has been replaced.

    They learn the new choice only if they could replace it in turn.
    """
    listings = request.store.listings.list_for(vote.organisation_id)
    recipients = [listing for listing in listings if listing.person_id == previous.person_id]
    replaced = Text.of("ballot-vote-replaced", person=request.actor.name)
    new_choice = None
    able = votes.list_able_to_replace(request, ballot, vote.organisation_id)
    if find_listing(able, previous.person_id):
        new_choice = Text.of(
            "ballot-vote-now", choice=status_and_terms.choice_text(ballot, vote.choice)
        )
    notice = _news(Text("ballot-replaced-title"), ballot, lines(replaced, new_choice))
    notice = notice.append_buttons(card_button(ballot))
    request.notify_all(
        recipients,
        vote_emails.reword_replaced(notice, ballot, request.actor.name, new_choice),
        kind=VOTE_REPLACED,
        key=request.app.new_ref(),
        about=ballot,
        mentions_id=request.actor.id,
    )


def _list_enterable_ids(request: Request, ballot: Ballot) -> set[int]:
    return list_enterable_ids(request, ballot, request.store.votes.load_box(ballot))


@routes.button(
    EnterVote,
    only_opens=True,
    permission=Permission.MANAGE,
    refresh=ballot_page.show_card,
    acting=Acting(among=_list_enterable_ids, with_former=True),
)
def enter_vote(request: Request, ballot: Ballot, acting_for: ActingFor) -> Screen:
    return choose(request, ballot, acting_for, "")


@routes.button(
    TakeBackVote,
    permission=Permission.MANAGE,
    refresh=ballot_page.show_card,
    acting=_VOTERS,
)
def take_back_vote(request: Request, ballot: Ballot, acting_for: ActingFor) -> Screen:
    """Remove a vote that staff entered, and tell the organisation."""
    had_voted = acting_for.organisation_id in request.store.votes.load_box(ballot).votes
    with changing_facts(request, ballot):
        ballot = votes.enter_hands(request, ballot, {acting_for.organisation_id: None})
    if had_voted and request.store.meetings.get(ballot.meeting_id).is_remote:
        _tell_taken_back(request, ballot, acting_for)
    status = Text.of("ballot-taken-back", name=acting_for.name)
    return ballot_page.show_card(request, ballot).prepend(status)


def _list_all_voter_ids(request: Request, absentee_vote: AbsenteeVote) -> set[int]:
    open_ballots = filter_open(request.store.ballots.list_for_meeting(absentee_vote.id))
    if not open_ballots:
        raise Refusal("ballot-is-not-open")
    voter_ids: set[int] = set()
    for ballot in open_ballots:
        voter_ids.update(_list_voter_ids(request, ballot))
    return voter_ids


@routes.button(
    callbacks.StartVoting,
    only_opens=True,
    refresh=ballot_page.show_absentee_vote,
    acting=Acting(among=_list_all_voter_ids),
)
def start_voting(request: Request, absentee_vote: AbsenteeVote, acting_for: ActingFor) -> Screen:
    """Show the first question that an organisation has not answered, or else all its answers."""
    if ballot := find_unanswered(request, absentee_vote, acting_for.organisation_id):
        return choose(request, ballot, acting_for, "")
    open_ballots = _list_open_ballots(request, absentee_vote, acting_for)
    if not open_ballots:
        if acting_for.is_entered:
            raise Refusal("ballot-secret-no-entry")
        raise Refusal("ballot-is-not-open")
    organisation_id = acting_for.organisation_id
    if len(open_ballots) == 1 and may_vote(request, open_ballots[0], organisation_id):
        return choose(request, open_ballots[0], acting_for, "")

    def to_row(ballot: Ballot) -> Row:
        box = request.store.votes.load_part(ballot.id, [organisation_id], request.actor.id)
        if not box.voters:
            return Row(status_and_terms.short_question(ballot), [Text("ballot-not-on-roll")])
        voter = get_voter(request, ballot, box, organisation_id)
        link = Choose(ballot.id, organisation_id, "") if voter.may_vote else None
        return Row(
            status_and_terms.short_question(ballot),
            [voting_section.voter_line(request, ballot, voter)],
            link=link,
        )

    all_answered = None
    if not request.store.votes.list_awaited_ballot_ids(absentee_vote.id, organisation_id):
        all_answered = Text("ballot-all-answered")
    return screen(
        Heading(show_question(absentee_vote.title), summary=all_answered),
        Table(open_ballots, to_row),
        buttons=[Button(Text("form-back"), callbacks.ShowAbsenteeVote(absentee_vote.id)).as_back()],
    ).marked(Marker.BALLOT)
