"""The page of an absentee vote: the list of its questions, or the page of its only ballot."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.features.absentee import forms, services, views
from bot.features.absentee.callbacks import AddQuestion, CloseEarly, SendNow
from bot.features.assembly import callbacks
from bot.features.assembly.models import AbsenteeVote, Ballot, MeetingStage, Outcome
from bot.features.assembly.operations import ballots
from bot.features.assembly.views import body_name, covering_text, load_named_body
from bot.features.ballots import ballot_page, question_heading, record, status_and_terms
from bot.features.ballots.links import start_voting_button
from bot.features.minutes.views import card_part
from bot.framework.records.callbacks import RemoveRecord
from bot.framework.records.cards import card
from bot.framework.request import Request
from bot.framework.screen import (
    Aside,
    Block,
    Button,
    ButtonKind,
    Figures,
    Row,
    Screen,
    Status,
    Table,
    Text,
    Value,
    screen,
)


def show_card(request: Request, vote: AbsenteeVote) -> Screen:
    if len(vote.ballots) == 1:
        [ballot] = vote.ballots
        return ballot_page.build_page(request, vote, ballot, _part_for_ballot(request, vote))
    return _show_questions(request, vote)


def _part_for_ballot(request: Request, vote: AbsenteeVote) -> Screen:
    """Return what the page of a vote's only ballot has from the vote.

    Edit, Cancel and History are the vote's, whose form has the ballot's questions too. After the
    close only the result can be cancelled.
    """
    [ballot] = vote.ballots
    vote_card = card(
        request,
        vote,
        has_file_table=False,
        has_progress=not vote.closed_at,
        has_own_turnout=True,
        is_pending=_is_open(request, vote),
    )
    blocks = [*_describe_delivery(request, vote_card), *_explain_early_close(request, vote)]
    buttons = _list_staff_buttons(request, vote)
    if vote.closed_at:
        minutes = card_part(request, vote)
        if ballot.awaits_signature:
            buttons += minutes.buttons
            if request.store.minutes.find_latest(vote.id):  # it says who is to sign
                blocks += minutes.blocks if request.is_in_chat else minutes.for_page().flat_blocks
        else:
            buttons += [replace(button, kind=ButtonKind.SECONDARY) for button in minutes.actions]
        ballot_buttons = card(request, ballot).buttons
        buttons += [
            button for button in ballot_buttons if isinstance(button.callback, RemoveRecord)
        ]
    return screen(*blocks, buttons=[*buttons, *vote_card.buttons])


def _is_open(request: Request, vote: AbsenteeVote) -> bool:
    return vote.stage(request.now) is MeetingStage.RUNNING


def _explain_early_close(request: Request, vote: AbsenteeVote) -> list[Block]:
    """Tell staff why a running vote has no button that closes it."""
    if not (request.actor.is_organiser and _is_open(request, vote)):
        return []
    if services.may_close_early(request, vote):
        return []
    return [Text("absentee-closes-early-if")]


def _describe_delivery(request: Request, vote_card: Screen) -> list[Block]:
    """Return staff's figures without the number of answers, which is the ballot's turnout."""
    if request.is_in_chat:
        return list(vote_card.blocks[1:])
    blocks: list[Block] = []
    for block in vote_card.for_page().flat_blocks:
        if isinstance(block, Figures):
            blocks.append(replace(block, items=block.items[:1]))
        elif block is not vote_card.heading:
            blocks.append(block)
    return blocks


def _list_staff_buttons(request: Request, vote: AbsenteeVote) -> list[Button]:
    """Return what staff can do with the whole vote until it is counted."""
    if not request.actor.is_organiser or vote.closed_at:
        return []
    if vote.cancel_reason:
        return [record.corrected_button(vote.ballots[0]).as_primary()]
    buttons = []
    if vote.stage(request.now) is MeetingStage.BEFORE:
        if not any(ballots.must_be_edited(request, ballot) for ballot in vote.ballots):
            send_now = SendNow(vote.id)
            buttons.append(Button(Text("absentee-send-now"), send_now).as_primary())
        if len(vote.ballots) < forms.MAX_QUESTIONS:
            buttons.append(
                Button(
                    Text("absentee-add-question"),
                    AddQuestion(vote.id),
                    row=int(len(vote.ballots) == 1),
                )
            )
    elif services.may_close_early(request, vote):
        buttons.append(Button(Text("absentee-close"), CloseEarly(vote.id)).as_primary())
    return buttons


def _show_questions(request: Request, vote: AbsenteeVote) -> Screen:
    """List several questions with their results or, until then, with what the user has answered."""
    body = body_name(load_named_body(request, vote))
    heading = replace(views.heading(vote), eyebrow=body, status=views.status(request, vote))
    blocks: list[Block | None] = []
    buttons = _list_staff_buttons(request, vote)
    minutes = card_part(request, vote)
    outcomes = {}
    own_states: dict[int, Status] = {}
    if vote.cancel_reason:
        blocks.append(status_and_terms.cancelled_callout(vote.cancel_reason))
    elif vote.closed_at:
        outcomes = {each.id: ballots.count(request, each) for each in views.list_standing(vote)}
        buttons += minutes.buttons
        if request.actor.is_organiser:
            buttons += views.next_round_buttons(request, vote, outcomes)
    else:
        heading = replace(heading, meta=views.list_meta(request, vote))
        blocks.append(covering_text(vote))
        own_states = _find_own_states(request, vote)
        buttons = _list_voting_buttons(vote, own_states) + buttons

    def to_row(ballot: Ballot) -> Row:
        return _question_row(ballot, outcomes.get(ballot.id), own_states.get(ballot.id))

    blocks.append(Table(vote.ballots, to_row, is_numbered=True))
    blocks.append(status_and_terms.advisory_note(*vote.ballots))
    blocks += [*_explain_early_close(request, vote), *minutes.blocks]
    blocks.append(Aside(views.find_common_terms(request, vote)))
    return card(
        request,
        vote,
        *blocks,
        heading=heading,
        buttons=buttons,
        has_progress=not vote.closed_at,
        is_pending=_is_open(request, vote),
    )


def _question_row(ballot: Ballot, outcome: Outcome | None, own_state: Status | None) -> Row:
    link = callbacks.ShowBallot(ballot.id)
    if ballot.cancel_reason:
        return views.withdrawn_row(ballot)
    details: list[Value] = [question_heading.summary(ballot)]
    if outcome is None:
        return Row(question_heading.title(ballot), details, link=link, status=own_state)
    details.append(views.list_tallies(ballot, outcome))
    status = status_and_terms.status(ballot)
    return Row(question_heading.title(ballot), details, link=link, status=status, tone=status.tone)


_AWAITED = Status(Text("ballots-awaits-vote"), "active")
_ANSWERED = Status(Text("ballots-has-voted"), "good")


def _find_own_states(request: Request, vote: AbsenteeVote) -> dict[int, Status]:
    """Return, by ballot id, whether the user's organisations have voted where they have a vote."""
    if vote.stage(request.now) is not MeetingStage.RUNNING:
        return {}
    acting_ids = request.list_acting_ids()
    states = {}
    for ballot in views.list_standing(vote):
        box = request.store.votes.load_part(ballot.id, acting_ids)
        if box.voter_ids - box.votes.keys():
            states[ballot.id] = _AWAITED
        elif box.voters:
            states[ballot.id] = _ANSWERED
    return states


def _list_voting_buttons(vote: AbsenteeVote, own_states: Mapping[int, Status]) -> list[Button]:
    if _AWAITED in own_states.values():
        return [start_voting_button(vote)]
    if own_states:
        return [Button(Text("absentee-my-vote"), callbacks.StartVoting(vote.id, 0))]
    return []
