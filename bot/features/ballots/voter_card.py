"""The card on which one organisation votes. In a chat, every press redraws it in place."""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.models import Ballot, BallotBox, BallotKind, Meeting
from bot.features.assembly.operations import votes
from bot.features.assembly.policies import runs_meeting
from bot.features.assembly.views import show_meeting
from bot.features.ballots import question_heading, status_and_terms, voting_section
from bot.features.ballots.callbacks import Choose, TakeBackVote
from bot.features.ballots.links import compare_button, details_button, reading_row
from bot.features.ballots.options_panel import (
    NO_MARKS,
    confirm_button,
    own_panel,
    takes_one_press,
    takes_several,
)
from bot.features.ballots.voters import Voter, get_voter, list_own_voters
from bot.framework.callbacks import Callback
from bot.framework.chat_layout.keyboard import become_numbers
from bot.framework.records.callbacks import ShowCallList
from bot.framework.request import Request
from bot.framework.screen import (
    Block,
    Button,
    Callout,
    ChatOnly,
    Closing,
    Group,
    NotInChat,
    Screen,
    Text,
    by_channel,
    lines,
    screen,
)


def find_sole_voter(
    request: Request, meeting: Meeting, ballot: Ballot, box: BallotBox
) -> Voter | None:
    """Return the organisation whose `voter_card` is the ballot's card for this user, if any."""
    if not request.is_in_chat or runs_meeting(request, meeting):
        return None
    voters = list_own_voters(request, ballot, box)
    if len(voters) != 1 or not votes.is_taking_votes(request, meeting, ballot):
        return None
    [voter] = voters
    if voter.may_vote or (ballot.is_secret and voter.has_voted):
        return voter
    return None


def voter_card(
    request: Request, ballot: Ballot, box: BallotBox, voter: Voter, marks: str = ""
) -> Screen:
    """Show an organisation's choices with its vote, or with `marks` that are not yet confirmed.

    A page has no source, so that the marks appear in no address.
    """
    meeting = request.store.meetings.get(ballot.meeting_id)
    if ballot.is_secret and voter.has_voted:
        card = _secret_vote_part(request, ballot, box, voter)
    else:
        card = _choices_part(request, meeting, ballot, voter, marks)
    card = card.prepend(question_heading.heading(request, meeting, ballot))
    back: Callback = callbacks.ShowBallot(ballot.id)
    if request.is_in_chat:
        steps = list_next_steps(request, meeting, ballot, box, voter)
        source = Choose(ballot.id, voter.organisation_id, "")
        card = replace(card, source=source).append_buttons(*steps)
        card = card.append(Group(*voting_section.explain_missing_vote(request, ballot, box)))
    if find_sole_voter(request, meeting, ballot, box):
        card = replace(card, source=back)
        back = show_parent(request, meeting, ballot)
    return card.append_buttons(Button(Text("form-back"), back).as_back())


def show_parent(request: Request, meeting: Meeting, ballot: Ballot) -> Callback:
    if not meeting.is_remote:
        return callbacks.ShowAgendaItem(ballot.agenda_item_id)
    if len(request.store.ballots.list_for_meeting(meeting.id)) == 1:
        return callbacks.ShowBallots()
    return show_meeting(meeting)


def _secret_vote_part(request: Request, ballot: Ballot, box: BallotBox, voter: Voter) -> Screen:
    vote = box.votes[voter.organisation_id]
    if vote.person_id == request.actor.id:
        remark = voting_section.NOT_OWN_EXPLANATIONS.get(vote.source)
        receipt = lines(Text.of("ballot-secret-cast", name=voter.name), remark)
    else:
        person = voting_section.name_presser(request, vote)
        receipt = Text.of("ballot-secret-cast-by", name=voter.name, person=person)
    return screen(Closing(receipt), buttons=[details_button(ballot).in_row(3)])


def _choices_part(
    request: Request, meeting: Meeting, ballot: Ballot, voter: Voter, marks: str
) -> Screen:
    roll = question_heading.get_roll_notes(request, meeting, ballot)
    blocks = question_heading.list_blocks(request, meeting, ballot, roll)
    buttons = reading_row(request, meeting, ballot)
    if voter.is_entered:
        blocks.append(Text("ballot-entering"))
        if meeting.is_remote and meeting.closed_at:
            blocks.append(Text("ballot-result-resent"))
    if (voter.is_entered or len(request.list_acting_ids()) > 1) and (marks or not voter.has_voted):
        blocks.append(ChatOnly(Closing(Text.of("ballot-vote-of", name=voter.name))))

    chosen = marks
    if marks == NO_MARKS:
        blocks.append(own_panel(meeting, ballot, voter, ""))
        chosen = ""
    elif marks:
        blocks += _ask_to_confirm(meeting, ballot, voter, marks)
    else:
        blocks.append(voting_section.answered_panel(request, meeting, ballot, voter))
        chosen = voter.visible_vote.choice if voter.visible_vote else ""
    if not takes_one_press(ballot):
        buttons.append(confirm_button(ballot, voter.organisation_id, chosen).chat_only())

    buttons += question_heading.list_resolutions_links(ballot)
    if voter.is_entered and voter.has_voted:
        take_back = TakeBackVote(ballot.id, voter.organisation_id)
        buttons.append(Button(Text("ballot-take-back"), take_back, row=4).as_destructive())
    if ballot.is_on_legal_form:
        buttons.append(compare_button(ballot).not_in_chat())
    return screen(*blocks, buttons=buttons)


def _ask_to_confirm(meeting: Meeting, ballot: Ballot, voter: Voter, marks: str) -> list[Block]:
    choice = status_and_terms.choice_text(ballot, marks)
    chosen = Text.of("ballot-chosen", choice=choice)
    marked = Text.of("ballot-strong", text=chosen)
    if takes_several(ballot) and marks.isupper():
        marked = Text.of("ballot-marked", count=len(marks), most=ballot.max_marks, choice=choice)
        if ballot.kind is BallotKind.CHOICE and become_numbers(ballot.option_titles):
            marked = Text.of("ballot-marked-in-list", count=len(marks), most=ballot.max_marks)
    warning = Text("ballot-confirm-open")
    if ballot.is_secret:
        warning = Text("ballot-confirm-secret")
    elif voter.has_voted:
        warning = Text("ballot-confirm-change")
    panel = own_panel(meeting, ballot, voter, marks)
    confirm = confirm_button(ballot, voter.organisation_id, marks)
    return [
        ChatOnly(Closing(lines(marked, warning))),
        replace(
            panel, prompt=by_channel(elsewhere=panel.prompt), note=by_channel(elsewhere=panel.note)
        ),
        NotInChat(Callout("active", chosen, text=warning, buttons=[confirm])),
    ]


def list_next_steps(
    request: Request, meeting: Meeting, ballot: Ballot, box: BallotBox, voter: Voter
) -> list[Button]:
    """Return the ways on to other votes. They are the same before and after this one."""
    buttons = []
    if next_ballot := find_unanswered(request, meeting, voter.organisation_id, after_id=ballot.id):
        choose_next = Choose(next_ballot.id, voter.organisation_id, "")
        buttons.append(Button(Text("ballot-next-question"), choose_next, row=1))
    if voter.is_entered and meeting.is_remote and ballot.is_open:
        buttons.append(Button(Text("call-list-button"), ShowCallList.of(meeting), row=2))
    elif not voter.is_entered and len(request.list_acting_ids()) > 1:
        others = [each for each in list_own_voters(request, ballot, box) if each != voter]
        for other in sorted(others, key=lambda each: each.has_voted):
            if other.may_vote and not other.is_entered:
                choose = Choose(ballot.id, other.organisation_id, "")
                return [*buttons, Button(Text("ballot-next-organisation"), choose, row=2)]
    return buttons


def find_unanswered(
    request: Request, meeting: Meeting, organisation_id: int, *, after_id: int = 0
) -> Ballot | None:
    """Return the next ballot that awaits the user's vote, going round to the skipped ones."""
    awaited_ids = set(request.store.votes.list_awaited_ballot_ids(meeting.id, organisation_id))
    for ballot_id in sorted(awaited_ids - {after_id}, key=lambda each: (each < after_id, each)):
        ballot = request.store.ballots.get(ballot_id)
        if votes.is_taking_votes(request, meeting, ballot) and may_vote(
            request, ballot, organisation_id
        ):
            return ballot
    return None


def may_vote(request: Request, ballot: Ballot, organisation_id: int) -> bool:
    box = request.store.votes.load_part(ballot.id, [organisation_id], request.actor.id)
    return bool(box.voters) and get_voter(request, ballot, box, organisation_id).may_vote
