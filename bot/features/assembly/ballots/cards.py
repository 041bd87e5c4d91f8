"""The card of a ballot in every state. While the ballot is open it is also the voting screen."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.ballots import views
from bot.features.assembly.ballots.voters import (
    Voter,
    explain_refusal,
    list_enterable_ids,
    list_own_voters,
)
from bot.features.assembly.counting.ballot_file import file_sha256, write_ballot_file
from bot.features.assembly.counting.rules import count_box, is_unsettled, may_have_next_round
from bot.features.assembly.decisions import views as decisions
from bot.features.assembly.discussion.views import discussion_section
from bot.features.assembly.models import Ballot, BallotBox, Meeting, Stage
from bot.features.assembly.operations import integrity, votes
from bot.features.assembly.policies import runs_meeting
from bot.features.assembly.views import show_meeting
from bot.framework.callbacks import Callback
from bot.framework.i18n import refusal_text
from bot.framework.permissions import Permission
from bot.framework.records.callbacks import RemoveRecord
from bot.framework.records.cards import card
from bot.framework.request import Request
from bot.framework.screen import (
    Block,
    Button,
    ButtonKind,
    Deadline,
    Heading,
    Progress,
    Screen,
    Text,
    screen,
)

MAX_CHOICES_BELOW_STATE = 4
"""With more buttons than this, a chat shows the question last, below the ballot's state.

A phone then has room only for the end of the text.
"""
MAX_DISSENTS_ON_CARD = 2


def show_card(request: Request, ballot: Ballot) -> Screen:
    meeting = request.store.meetings.get(ballot.meeting_id)
    box = votes.load_accessible_box(request, ballot)
    if ballot.verdict:
        part = _result_part(request, meeting, ballot)
    elif ballot.is_open:
        part = _voting_part(request, meeting, ballot, box)
    else:
        part = _question_part(request, ballot)

    blocks: list[Block] = []
    if ballot.cancel_reason:
        blocks.append(Text.of("ballot-cancelled-because", reason=ballot.cancel_reason))
    blocks += part.blocks
    blocks += _dissent_lines(request, ballot)
    if discussion := discussion_section(request, ballot):
        blocks.append(discussion)
    record_card = card(request, ballot, *blocks, heading=Heading(views.number(ballot)))

    staff_buttons = _list_staff_buttons(request, meeting, ballot, box)
    if any(button.kind in {ButtonKind.PRIMARY, ButtonKind.OPTION} for button in part.buttons):
        staff_buttons = _as_secondary(staff_buttons)  # a screen has one primary action
    buttons = [*part.buttons, *staff_buttons, *_list_reference_buttons(ballot)]
    buttons += [button for button in record_card.buttons if button.kind is not ButtonKind.BACK]
    if not ballot.cancel_reason:
        buttons += decisions.dissent_buttons(request, ballot, box)
    if ballot.is_open and meeting.is_remote and not request.sender.session:
        buttons = _bring_cancel_forward(buttons)
    buttons.append(Button(Text("form-back"), _show_parent(meeting, ballot)).as_back())

    is_live = ballot.is_open and request.actor.is_organiser
    live = record_card.source if is_live else None
    return replace(record_card, buttons=tuple(buttons), live=live)


def _list_reference_buttons(ballot: Ballot) -> list[Button]:
    """Return the buttons that lead to the details, and to what is being voted on."""
    buttons = [*views.reading_buttons(ballot), views.details_button(ballot)]
    subject_button = views.subject_button(ballot)
    if subject_button:
        buttons.append(subject_button)
    return buttons


def _show_parent(meeting: Meeting, ballot: Ballot) -> Callback:
    if meeting.is_remote:
        return show_meeting(meeting)
    return callbacks.ShowAgendaItem(ballot.agenda_item_id)


def _as_secondary(buttons: Sequence[Button]) -> list[Button]:
    return [Button(button.label, button.callback) for button in buttons]


def _bring_cancel_forward(buttons: list[Button]) -> list[Button]:
    """Move the Cancel or Delete button to the front.

    A chat would put it under "More", but a mistyped ballot has to be stopped quickly.
    """
    cancel = [button for button in buttons if isinstance(button.callback, RemoveRecord)]
    others = [button for button in buttons if button not in cancel]
    return _as_secondary(cancel) + others


def _dissent_lines(request: Request, ballot: Ballot) -> list[Text]:
    lines = decisions.dissent_blocks(request, ballot)
    if len(lines) > MAX_DISSENTS_ON_CARD:
        return [Text.of("result-dissents", count=len(lines))]
    return lines


def _question_part(request: Request, ballot: Ballot) -> Screen:
    """Return the middle of the card of a ballot that is prepared, or was cancelled uncounted."""
    blocks = views.question_blocks(request, ballot)
    if not ballot.cancel_reason:
        blocks.append(Text("ballot-is-prepared"))
    return screen(*blocks)


def _voting_part(request: Request, meeting: Meeting, ballot: Ballot, box: BallotBox) -> Screen:
    """Return the question of an open ballot, its state and the user's voting buttons."""
    is_taking_votes = votes.is_taking_votes(request, meeting, ballot)
    voters = list_own_voters(request, ballot, box)
    able_voters = []
    if is_taking_votes:
        able_voters = [voter for voter in voters if voter.may_vote and not voter.is_entered]

    if request.actor.link_subject is not None:
        voters = []  # the email may have been forwarded, so no vote is shown
        buttons = _list_link_buttons(ballot) if able_voters else []
    elif len(voters) == len(able_voters) == 1:
        [voter] = able_voters
        chosen = voter.visible_vote.choice if voter.visible_vote else ""
        buttons = views.choice_buttons(ballot, voter.organisation_id, chosen)
    else:
        buttons = [vote_for_button(ballot, voter) for voter in able_voters]
    shows_choices = len(buttons) == len(ballot.keys) and len(able_voters) == 1

    deadline = _deadline_line(meeting, ballot, is_taking_votes=is_taking_votes)
    state: list[Block | None] = [views.lines(views.publicity_text(ballot), deadline)]
    notes: list[Text | None] = []
    if not ballot.is_on_paper:
        state.append(_turnout(request, meeting, ballot))
        notes += [voter_line(request, ballot, voter) for voter in voters]
    notes += _explain_missing_vote(request, ballot, box)
    if shows_choices:
        notes.append(views.marking_hint(ballot))
    state.append(views.lines(*notes))

    lists_options = not shows_choices or views.has_long_options(ballot)
    question = views.question_blocks(request, ballot, lists_options=lists_options)
    if shows_choices and len(buttons) > MAX_CHOICES_BELOW_STATE and not request.sender.session:
        if not lists_options:
            question.reverse()  # a phone shows only the end of the text: notes first, words last
        return screen(*state, *question, buttons=buttons)
    return screen(*question, *state, buttons=buttons)


def _turnout(request: Request, meeting: Meeting, ballot: Ballot) -> Progress:
    """Return how many have voted. In a hall that is out of those present, as on the projector."""
    voted, eligible = request.store.votes.count_turnout(ballot.id)
    if meeting.is_remote:
        return Progress(Text.of("ballot-turnout", voted=voted, eligible=eligible), voted, eligible)
    roll = request.store.votes.list_roll(ballot.id)
    present = sum(entry.is_present and not entry.is_left_out for entry in roll)
    return Progress(Text.of("ballot-turnout-in-hall", voted=voted, present=present), voted, present)


def _deadline_line(meeting: Meeting, ballot: Ballot, *, is_taking_votes: bool) -> Text | None:
    if not (is_taking_votes or ballot.is_on_paper):
        return Text("ballot-awaits-count")
    if meeting.is_remote:
        return Text.of("ballot-deadline", at=Deadline(meeting.ends_at))
    return None


def _list_link_buttons(ballot: Ballot) -> list[Button]:
    """Return the voting buttons for somebody who came by an emailed link.

    Each of them first asks for the emailed code, so none may carry a secret choice.
    """
    if ballot.is_secret or views.takes_several(ballot):
        return [Button(Text("ballot-go-vote"), callbacks.Choose(ballot.id, 0, "")).as_primary()]
    return views.voting_buttons(ballot)


def vote_for_button(ballot: Ballot, voter: Voter) -> Button:
    label = Text.of("ballot-vote-for", name=voter.name)
    return Button(label, callbacks.Choose(ballot.id, voter.organisation_id, "")).as_option()


def voter_line(request: Request, ballot: Ballot, voter: Voter) -> Text:
    """Say whether an organisation has voted and, if the user may see that, how.

    Somebody who acts for it, and yet cannot give or change its vote, is told why.
    """
    vote = voter.visible_vote
    if vote:
        return Text.of(
            "ballot-voter-chose",
            name=voter.name,
            choice=views.choice_text(ballot, vote.choice),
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


def _explain_missing_vote(request: Request, ballot: Ballot, box: BallotBox) -> list[Text]:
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


def _result_part(request: Request, meeting: Meeting, ballot: Ballot) -> Screen:
    question = views.question_blocks(request, ballot, lists_options=False)
    if integrity.find_mismatches(request.store, ballot.id):
        return screen(*question, Text("ballot-altered"))
    store = request.store
    box = request.store.votes.load_box(ballot)
    sha256 = file_sha256(write_ballot_file(ballot, box))
    buttons: list[Button | None] = []
    if next_round := store.ballots.find_next_round(ballot.id):
        buttons.append(Button(Text("ballot-to-next-round"), callbacks.ShowBallot(next_round.id)))
    if request.has_permission(Permission.READ):
        buttons.append(decisions.decision_button(request, ballot))
    if meeting.stage(request.now) is Stage.AFTER and not meeting.cancel_reason:
        buttons.append(Button(Text("ballot-to-minutes"), callbacks.ShowMinutes(meeting.id)))
    return screen(
        *question,
        *views.result_blocks(ballot, count_box(ballot, box), sha256=sha256),
        buttons=buttons,
    )


def _list_staff_buttons(
    request: Request, meeting: Meeting, ballot: Ballot, box: BallotBox
) -> list[Button]:
    """Return the buttons of those who run the meeting."""
    if ballot.cancel_reason or meeting.cancel_reason or not runs_meeting(request, meeting):
        return []
    buttons = []
    is_staff = request.actor.is_organiser
    is_over = meeting.stage(request.now) is Stage.AFTER
    outcome = count_box(ballot, box)
    has_next_round = request.store.ballots.find_next_round(ballot.id) is not None
    if meeting.is_remote or is_over:
        if is_staff and may_have_next_round(ballot, outcome) and not has_next_round:
            next_round = Button(Text("ballot-call-next-round"), callbacks.NextRound(ballot.id))
            buttons.append(next_round.as_primary())
    elif is_unsettled(ballot, outcome) and not has_next_round:
        buttons.append(views.next_round_button(ballot).as_primary())
    if ballot.final_at:
        return buttons

    if not meeting.is_remote:
        show_hands = callbacks.ShowHands(ballot.id)
        if ballot.verdict:
            buttons.append(Button(Text("ballot-correct-count"), show_hands))
        else:
            buttons.append(Button(Text("ballot-hold"), show_hands).as_primary())
    elif is_staff and list_enterable_ids(request, ballot, box):
        enter_vote = callbacks.EnterVote(ballot.id, 0)
        if ballot.verdict:
            buttons.append(Button(Text("ballot-correct-entry"), enter_vote))
        else:
            buttons.append(Button(Text("ballot-enter-vote"), enter_vote).as_primary())
    return buttons
