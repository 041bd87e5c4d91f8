"""The card of a ballot in every state. While the ballot is open it is also the voting screen."""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.ballots import views
from bot.features.assembly.ballots.voters import Voter, list_enterable_ids, list_own_voters
from bot.features.assembly.counting.ballot_file import file_sha256, write_ballot_file
from bot.features.assembly.counting.rules import count_box, may_have_next_round
from bot.features.assembly.decisions import views as decisions
from bot.features.assembly.models import Ballot, BallotBox, Meeting, Stage
from bot.features.assembly.operations import integrity, votes
from bot.features.assembly.policies import runs_meeting
from bot.features.assembly.views import show_meeting
from bot.framework.permissions import Permission
from bot.framework.records.callbacks import RemoveRecord
from bot.framework.records.cards import card
from bot.framework.request import Request
from bot.framework.screen import Button, ButtonKind, Deadline, Progress, Screen, Text, screen

MAX_CHOICES_BELOW_STATE = 4
"""Above more buttons a phone shows only the end of the text, so the question goes there."""
MAX_DISSENTS_ON_CARD = 2


def show_card(request: Request, ballot: Ballot) -> Screen:
    meeting = request.store.meetings.get(ballot.meeting_id)
    box = votes.load_accessible_box(request, ballot)
    if ballot.verdict:
        part = _result_part(request, meeting, ballot)
    elif ballot.is_open:
        part = _voting_part(request, meeting, ballot, box)
    else:
        part = screen(
            *views.question_blocks(ballot),
            None if ballot.cancel_reason else Text("ballot-is-prepared"),
        )
    reason = ballot.cancel_reason
    shown = card(
        request,
        ballot,
        Text.of("ballot-cancelled-because", reason=reason) if reason else None,
        *part.blocks,
        *_dissent_lines(request, ballot),
        heading=views.number(ballot),
    )
    staff_buttons = _list_staff_buttons(request, meeting, ballot, box)
    if any(each.kind in {ButtonKind.PRIMARY, ButtonKind.OPTION} for each in part.buttons):
        staff_buttons = [Button(each.label, each.callback) for each in staff_buttons]
    buttons = [*part.buttons, *staff_buttons, views.details_button(ballot)]
    if ballot.subject_kind:
        label = Text(f"ballot-subject-{ballot.subject_kind}")
        buttons.append(Button(label, callbacks.ShowBallotSubject(ballot.id)))
    if ballot.is_on_legal_form and ballot.is_open and request.has_permission(Permission.READ):
        buttons.append(Button(Text("guide"), callbacks.ShowGuide()))
    general = [each for each in shown.buttons if each.kind is not ButtonKind.BACK]
    dissent = [] if reason else decisions.dissent_buttons(request, ballot, box)
    buttons += [*general, *dissent]
    if ballot.is_open and meeting.is_remote and not request.sender.session:
        buttons = _bring_cancel_forward(buttons)
    parent = (
        show_meeting(meeting)
        if meeting.is_remote
        else callbacks.ShowAgendaItem(ballot.agenda_item_id)
    )
    buttons.append(Button(Text("form-back"), parent).as_back())
    is_live = ballot.is_open and request.actor.is_organiser
    return replace(shown, buttons=tuple(buttons), live=shown.source if is_live else None)


def _bring_cancel_forward(buttons: list[Button]) -> list[Button]:
    """A chat would put it under "More", but a mistyped ballot has to be stopped quickly."""
    cancel = [each for each in buttons if isinstance(each.callback, RemoveRecord)]
    others = [each for each in buttons if each not in cancel]
    return [*(Button(each.label, each.callback) for each in cancel), *others]


def _dissent_lines(request: Request, ballot: Ballot) -> list[Text]:
    lines = decisions.dissent_blocks(request, ballot)
    is_short = len(lines) <= MAX_DISSENTS_ON_CARD
    return lines if is_short else [Text.of("result-dissents", count=len(lines))]


def _voting_part(request: Request, meeting: Meeting, ballot: Ballot, box: BallotBox) -> Screen:
    is_taking_votes = votes.is_taking_votes(request, meeting, ballot)
    voters = list_own_voters(request, ballot, box)
    able = [each for each in voters if each.may_vote and is_taking_votes and not each.is_entered]
    if request.actor.link_subject is not None:  # the email may have been forwarded
        voters, buttons = [], _list_link_buttons(ballot) if able else []
    elif len(voters) == len(able) == 1:
        vote = able[0].visible_vote
        buttons = views.choice_buttons(ballot, able[0].organisation_id, vote.choice if vote else "")
    else:
        buttons = [vote_for_button(ballot, each) for each in able]
    shows_choices = len(buttons) == len(ballot.keys) and len(able) == 1

    voted, eligible = request.store.votes.count_turnout(ballot.id)
    turnout = Text.of("ballot-turnout", voted=voted, eligible=eligible)
    deadline = (
        Text.of("ballot-deadline", at=Deadline(meeting.ends_at)) if meeting.is_remote else None
    )
    if not (is_taking_votes or ballot.is_on_paper):
        deadline = Text("ballot-awaits-count")
    question = views.question_blocks(
        ballot, lists_options=not shows_choices or views.has_long_options(ballot)
    )
    state = [
        views.lines(views.publicity_text(ballot), deadline),
        None if ballot.is_on_paper else Progress(turnout, voted, eligible),
        views.lines(
            *(voter_line(ballot, each) for each in voters if not ballot.is_on_paper),
            *_explain_missing_vote(request, ballot, box),
            views.marking_hint(ballot) if shows_choices else None,
        ),
    ]
    if shows_choices and len(buttons) > MAX_CHOICES_BELOW_STATE and not request.sender.session:
        return screen(*state, *question, buttons=buttons)
    return screen(*question, *state, buttons=buttons)


def _list_link_buttons(ballot: Ballot) -> list[Button]:
    """Each of them asks for the emailed code, so none may carry a secret choice."""
    if ballot.is_secret or views.takes_several(ballot):
        return [Button(Text("ballot-go-vote"), callbacks.Choose(ballot.id, 0, "")).as_primary()]
    return views.voting_buttons(ballot)


def vote_for_button(ballot: Ballot, voter: Voter) -> Button:
    label = Text.of("ballot-vote-for", name=voter.name)
    return Button(label, callbacks.Choose(ballot.id, voter.organisation_id, "")).as_option()


def voter_line(ballot: Ballot, voter: Voter) -> Text:
    """Say whether an organisation has voted and, if the user may see that, how."""
    if vote := voter.visible_vote:
        choice, source = views.choice_text(ballot, vote.choice), vote.source.value
        code = vote.tracking_code
        return Text.of(
            "ballot-voter-chose", name=voter.name, choice=choice, source=source, code=code
        )
    if voter.has_voted:
        return Text.of("ballot-voter-voted", name=voter.name)
    key = "ballot-voter-pending" if voter.source else "ballot-voter-contact"
    return Text.of(key, name=voter.name)


def _explain_missing_vote(request: Request, ballot: Ballot, box: BallotBox) -> list[Text]:
    roll = {entry.organisation_id: entry for entry in box.roll}
    lines = []
    for organisation in request.list_own_organisations():
        entry, name = roll.get(organisation.id), organisation.name
        if entry is None:
            lines.append(Text.of("ballot-voter-not-on-roll", name=name))
        elif entry.is_left_out:
            lines.append(Text.of("ballot-voter-left-out", name=name, reason=ballot.left_out_reason))
    return lines


def _result_part(request: Request, meeting: Meeting, ballot: Ballot) -> Screen:
    question = views.question_blocks(ballot, lists_options=False)
    if integrity.find_mismatches(request.store, ballot.id):
        return screen(*question, Text("ballot-altered"))
    store, box = request.store, request.store.votes.load_box(ballot)
    sha256 = file_sha256(write_ballot_file(ballot, box))
    buttons: list[Button | None] = []
    if following := store.ballots.find_next_round(ballot.id):
        buttons.append(Button(Text("ballot-to-next-round"), callbacks.ShowBallot(following.id)))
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
    if ballot.cancel_reason or meeting.cancel_reason or not runs_meeting(request, meeting):
        return []
    buttons = []
    is_staff, is_over = request.actor.is_organiser, meeting.stage(request.now) is Stage.AFTER
    is_undecided = may_have_next_round(ballot, count_box(ballot, box))
    needs_round = is_undecided and (meeting.is_remote or is_over)
    if is_staff and needs_round and not request.store.ballots.find_next_round(ballot.id):
        next_round = Button(Text("ballot-call-next-round"), callbacks.NextRound(ballot.id))
        buttons.append(next_round.as_primary())
    if ballot.final_at:
        return buttons
    if not meeting.is_remote:
        hands = Button(
            Text("ballot-correct-count" if ballot.verdict else "ballot-hold"),
            callbacks.ShowHands(ballot.id),
        )
        return [*buttons, hands if ballot.verdict else hands.as_primary()]
    if is_staff and list_enterable_ids(request, ballot, box):
        enter = callbacks.EnterVote(ballot.id, 0)
        label = Text("ballot-correct-entry" if ballot.verdict else "ballot-enter-vote")
        buttons.append(
            Button(label, enter) if ballot.verdict else Button(label, enter).as_primary()
        )
    return buttons
