"""The page of an open ballot below its title: the reader's options, and the turnout."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.counting.majorities import quorum_needed
from bot.features.assembly.models import Ballot, BallotBox, Meeting, Vote, VoteSource, filter_open
from bot.features.assembly.operations import votes
from bot.features.assembly.policies import runs_meeting
from bot.features.assembly.views import covering_text, sentences
from bot.features.ballots import question_heading, status_and_terms
from bot.features.ballots.callbacks import Choose, ReplaceVote
from bot.features.ballots.links import details_button
from bot.features.ballots.options_panel import (
    change_note,
    choice_panel,
    own_panel,
    takes_one_press,
)
from bot.features.ballots.voters import Voter, explain_refusal, list_own_voters, vote_digest
from bot.features.home.views import person_name
from bot.framework import dates
from bot.framework.i18n import refusal_text
from bot.framework.request import Request
from bot.framework.screen import (
    Aside,
    Block,
    Button,
    Callout,
    ChatOnly,
    Figure,
    Figures,
    Heading,
    Mark,
    NotInChat,
    Options,
    Screen,
    Text,
    Value,
    by_channel,
    lines,
    screen,
)

NOT_OWN_EXPLANATIONS = {
    VoteSource.LISTED_LATE: Text("ballot-not-own-listed_late"),
    VoteSource.EXPIRED_POWER: Text("ballot-not-own-expired_power"),
    VoteSource.ORGANISER: Text("ballot-not-own-organiser"),
}


def voting_part(request: Request, meeting: Meeting, ballot: Ballot, box: BallotBox) -> Screen:
    """Return what is voted on, then the user's options or why they have none, and the turnout.

    In a chat this is for those who do not get a `voter_card`, such as staff and observers.
    """
    is_taking_votes = votes.is_taking_votes(request, meeting, ballot)
    voters = list_own_voters(request, ballot, box)
    able_voters = []
    if is_taking_votes:
        able_voters = [voter for voter in voters if voter.may_vote and not voter.is_entered]
    is_by_link = request.actor.link_subject is not None
    if is_by_link or ballot.is_on_paper:
        voters = []  # an email may have been forwarded, so no vote is shown
    missing_notes = explain_missing_vote(request, ballot, box)

    roll = question_heading.get_roll_notes(request, meeting, ballot)
    blocks = question_heading.list_blocks(request, meeting, ballot, roll)
    notes = [voter_line(request, ballot, voter) for voter in voters] + missing_notes
    buttons = []
    next_question = None
    if len(voters) == 1 and voters[0].has_voted and meeting.is_remote and is_taking_votes:
        next_question = _offer_next_question(request, meeting, voters[0])
    if is_by_link and able_voters:
        blocks += _blocks_for_link(meeting, ballot)
    elif len(voters) == len(able_voters) == 1:
        panel = answered_panel(request, meeting, ballot, voters[0])
        blocks.append(NotInChat(panel, lines(*missing_notes), next_question))
        blocks.append(ChatOnly(question_heading.option_list(ballot), lines(*notes)))
        go_vote = Choose(ballot.id, voters[0].organisation_id, "")
        buttons.append(Button(Text("ballot-go-vote"), go_vote).as_option().chat_only())
    elif able_voters:
        names = [vote_for_button(ballot, voter) for voter in able_voters]
        blocks.append(question_heading.option_list(ballot))
        blocks.append(Options(Text("ballot-for-whom"), names, note=lines(*notes)))
    else:
        is_cast = ballot.is_secret and any(voter.has_voted for voter in voters)
        state = _state_callout(ballot, notes, is_taking_votes=is_taking_votes, is_cast=is_cast)
        blocks.append(state)
        blocks += [NotInChat(next_question), question_heading.option_list(ballot)]
    if meeting.is_remote:  # below the options, which a phone then shows on its first screen
        blocks.append(NotInChat(covering_text(meeting)))
    return screen(*blocks, *_describe_turnout(request, meeting, ballot, roll), buttons=buttons)


def _blocks_for_link(meeting: Meeting, ballot: Ballot) -> list[Block | None]:
    """Return the way to vote for somebody who came by an emailed link.

    Each button first asks for the emailed code, so none may carry a secret choice.
    """
    if takes_one_press(ballot):
        return [choice_panel(meeting, ballot)]
    go_vote = Button(Text("ballot-go-vote"), Choose(ballot.id, 0, "")).as_primary()
    invitation = Callout("active", Text("ballot-your-vote"), buttons=[go_vote])
    return [question_heading.option_list(ballot), invitation]


def answered_panel(request: Request, meeting: Meeting, ballot: Ballot, voter: Voter) -> Options:
    """Return an organisation's choices, with its vote and the receipt if the user may see them."""
    vote = voter.visible_vote
    if vote is None:
        return own_panel(meeting, ballot, voter, "")
    panel = own_panel(meeting, ballot, voter, vote.choice)
    receipt = _describe_receipt(request, ballot, vote, voter.name)
    note = by_channel(chat=change_note(meeting, ballot), elsewhere=panel.note)
    if voter.colleagues_vote is None:
        return replace(panel, receipt=receipt, note=note)
    buttons = [_as_replacement(button, vote) for button in panel.buttons]
    note = by_channel(
        chat=sentences(Text("ballot-one-vote"), change_note(meeting, ballot)), elsewhere=panel.note
    )
    return replace(panel, receipt=receipt, note=note, buttons=buttons)


def _as_replacement(button: Button, shown: Vote) -> Button:
    """Let one press replace a colleague's vote that the same card shows."""
    cast = button.callback
    if not isinstance(cast, callbacks.CastVote):
        return button
    callback = ReplaceVote(cast.ballot_id, cast.acting_for, vote_digest(shown), cast.choice)
    return replace(button, callback=callback)


def name_presser(request: Request, vote: Vote) -> Value:
    return person_name(request.store.people.get(vote.person_id).name)


def vote_line(ballot: Ballot, vote: Vote, name: str) -> Text:
    """Return a chat's receipt. `name` is the one on the roll, which the minutes will have."""
    choice = status_and_terms.choice_text(ballot, vote.choice)
    return Text.of(
        "ballot-vote-line", source=vote.source.value, name=name, kind=vote.choice, choice=choice
    )


def code_line(vote: Vote) -> Text:
    return Text.of("ballot-code-line", code=vote.tracking_code)


def _describe_receipt(request: Request, ballot: Ballot, vote: Vote, name: str) -> Text:
    on_page = Text.of(
        "ballot-panel-receipt",
        source=vote.source.value,
        day=dates.short_day(request, dates.local_day(request, vote.at)),
        time=dates.clock_time(request, vote.at),
        choice=status_and_terms.choice_text(ballot, vote.choice),
        code=vote.tracking_code,
    )
    in_chat = lines(vote_line(ballot, vote, name), code_line(vote))
    receipt = by_channel(chat=in_chat, elsewhere=on_page)
    if vote.person_id == request.actor.id:
        return lines(receipt, NOT_OWN_EXPLANATIONS.get(vote.source))
    if not vote.source.is_pressed:
        return receipt
    return lines(
        receipt, Text.of("ballot-pressed-by", name=name_presser(request, vote), at=vote.at)
    )


def _state_callout(
    ballot: Ballot, notes: Sequence[Text], *, is_taking_votes: bool, is_cast: bool
) -> Block:
    """Tell a reader who has nothing to press how the voting stands. `notes` are about their own."""
    if ballot.is_on_paper:
        return Callout("active", Text("ballot-on-paper"), text=lines(*notes))
    if not is_taking_votes:
        return Callout("neutral", Text("ballot-awaits-count"), text=lines(*notes))
    if len(notes) == 1 and is_cast:
        return Callout("good", notes[0])
    if notes:
        return Callout("neutral", Text("ballot-your-vote"), text=lines(*notes))
    return NotInChat(
        Callout("active", Text("ballot-awaits-votes"), text=status_and_terms.publicity_text(ballot))
    )


def _offer_next_question(request: Request, vote: Meeting, voter: Voter) -> Callout | None:
    """Lead somebody who has answered this question of an absentee vote to those that remain."""
    if voter.source is None or voter.is_entered:
        return None
    awaited_ids = request.store.votes.list_awaited_ballot_ids(vote.id, voter.organisation_id)
    if not awaited_ids:
        return None
    ballots = request.store.ballots.list_for_meeting(vote.id)
    remaining = [ballot for ballot in filter_open(ballots) if ballot.id in awaited_ids]
    if not remaining:
        return None
    go_on = Button(Text("ballot-next-question"), callbacks.ShowBallot(remaining[0].id))
    title = Text.of("ballot-questions-remain", count=len(remaining))
    return Callout("active", title, buttons=[go_on.as_primary()])


def _describe_turnout(
    request: Request, meeting: Meeting, ballot: Ballot, roll: question_heading.RollNotes
) -> list[Block]:
    caption = Heading(Text("ballot-progress"), link=details_button(ballot))
    if ballot.is_on_paper:
        return [NotInChat(Aside(caption, roll.terms))]
    figure = turnout_figure(request, meeting, ballot)
    on_page = figure
    if not runs_meeting(request, meeting):  # a member finds the rules in the details
        on_page = replace(figure, note=None)
    return [NotInChat(Aside(caption, Figures([on_page]))), turnout_in_chat(figure)]


def turnout_in_chat(figure: Figure) -> Block:
    phrase = Text.of("ballot-turnout", voted=figure.done, total=figure.total)
    return ChatOnly(Figures([replace(figure, label=phrase, number="", unit=None)]))


def turnout_figure(request: Request, meeting: Meeting, ballot: Ballot) -> Figure:
    """Return how many have voted. In a hall that is out of those present, as on the projector."""
    voted, eligible = request.store.votes.count_turnout(ballot.id)
    figure = Figure(Text("ballot-voted"), voted, done=voted)
    if not meeting.is_remote:
        present = request.store.votes.count_roll(ballot.id).present
        unit = Text.of("ballot-of-present", count=present)
        note = by_channel(elsewhere=status_and_terms.terms_note(request, ballot))
        return replace(figure, unit=unit, total=present, note=note)

    needed = quorum_needed(ballot.terms.quorum, eligible)
    mark = None
    quorum = Text.of("ballot-quorum", needed=needed, eligible=eligible)
    if needed:
        mark = Mark(needed, Text.of("ballot-mark-quorum", needed=needed))
        quorum = Text.of("ballot-quorum-missing", count=max(needed - voted, 0))
    if voted < needed:
        figure = replace(figure, tone="warning")
    majority = None
    if ballot.seats:
        majority = Text.of(
            "ballot-needs-majority", majority=status_and_terms.describe_majority(ballot)
        )
    unit = Text.of("ballot-of-organisations", count=eligible)
    note = by_channel(
        chat=Text.of("ballot-strong", text=quorum), elsewhere=sentences(quorum, majority)
    )
    return replace(figure, unit=unit, total=eligible, mark=mark, note=note)


def vote_for_button(ballot: Ballot, voter: Voter) -> Button:
    label = Text.of("ballot-vote-for", name=voter.name)
    return Button(label, Choose(ballot.id, voter.organisation_id, ""))


def voter_line(request: Request, ballot: Ballot, voter: Voter) -> Text:
    """Say whether an organisation has voted and, if the user may see that, how.

    Somebody who acts for it, and yet cannot give or change its vote, is told why.
    """
    vote = voter.visible_vote
    if vote:
        return Text.of(
            "ballot-voter-chose",
            name=voter.name,
            choice=status_and_terms.choice_text(ballot, vote.choice),
            source=vote.source.value,
            code=vote.tracking_code,
        )
    is_final_vote = ballot.is_secret and voter.has_voted
    if voter.source and not (voter.may_vote or is_final_vote):
        return refusal_text(explain_refusal(request, ballot, voter))
    if voter.has_voted:
        return Text.of("ballot-voter-voted", name=voter.name)
    if voter.source is None:
        return Text.of("ballot-voter-contact", name=voter.name)
    return Text.of("ballot-voter-pending", name=voter.name)


def explain_missing_vote(request: Request, ballot: Ballot, box: BallotBox) -> list[Text]:
    """Return a line for each of the user's organisations that has no vote in the ballot."""
    roll = {entry.organisation_id: entry for entry in box.roll}
    lines = []
    for organisation in request.list_own_organisations():
        entry = roll.get(organisation.id)
        name = organisation.name
        if entry is None:
            lines.append(Text.of("ballot-voter-not-on-roll", name=name))
        elif entry.is_left_out:
            lines.append(Text.of("ballot-voter-left-out", name=name, reason=ballot.left_out_reason))
    return lines
