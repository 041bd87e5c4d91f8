"""The buttons of an agenda item's screen, the most useful first."""

from __future__ import annotations

from collections.abc import Sequence

from bot.features.assembly import callbacks
from bot.features.assembly.counting.rules import is_unsettled, needs_next_round
from bot.features.assembly.models import (
    AgendaItem,
    Ballot,
    Meeting,
    MeetingStage,
    Verdict,
    filter_open,
)
from bot.features.assembly.operations.agenda import list_considered_ids
from bot.features.assembly.operations.ballots import count
from bot.features.assembly.operations.roll import list_seats
from bot.features.ballots.links import next_round_button
from bot.features.decisions.typed import list_correctable
from bot.features.meetings.agenda.callbacks import FinishMeeting, GoToItem
from bot.features.meetings.agenda.item_state import ItemState
from bot.features.meetings.attendance import cards as attendance_cards
from bot.features.meetings.attendance.rules import has_anybody_come
from bot.features.meetings.attendance.seats import count_quorum
from bot.features.minutes.signers import may_issue
from bot.features.minutes.views import begin_issue, open_button
from bot.features.roadmap.callbacks import ShowActionItems
from bot.framework.records.callbacks import EditRecord, RemoveRecord
from bot.framework.request import Context, Request
from bot.framework.screen import Button, Text


def finish_button(meeting: Meeting) -> Button:
    return Button(Text("item-finish"), FinishMeeting(meeting.id))


def add_vote_button(item: AgendaItem) -> Button:
    return Button(Text("item-add-vote"), callbacks.NewBallot(item.id))


def merge_buttons(
    leading: Sequence[Button], rest: Sequence[Button], *, is_runner: bool
) -> tuple[Button, ...]:
    """Put the leading buttons ahead of the card's own, and show no action twice."""
    by_callback: dict[object, Button] = {}
    for button in [*leading, *rest]:
        if is_runner or not isinstance(button.callback, EditRecord | RemoveRecord):
            by_callback.setdefault(button.callback or button.url, button)
    return tuple(by_callback.values())


def onwards_button(state: ItemState) -> Button:
    item = state.item
    if not state.is_current:
        return Button(Text("item-go-here"), GoToItem(item.id, state.current.number))
    if state.following:
        return Button(Text("item-next"), GoToItem(state.following.id, item.number))
    return Button(Text("item-issue"), callbacks.IssueMinutes(state.meeting.id))


def issue_after_end_button(request: Request, meeting: Meeting) -> Button | None:
    """Return the way to the minutes once a meeting is finished or its announced end has passed."""
    is_over = meeting.is_finished or request.now >= meeting.ends_at
    if is_over and may_issue(request, meeting):
        return Button(Text("item-issue"), begin_issue(request, meeting))
    return None


def minuting_buttons(request: Request, state: ItemState) -> list[Button]:
    """Return the leading buttons for the user who is taking the minutes.

    The primary one is what must be done before the meeting can move on: entering who came, or
    holding a ballot. If there is nothing of the kind, it is moving on.
    """
    item = state.item
    onwards = onwards_button(state)
    if has_anybody_come(list_seats(request, state.meeting)):
        primary = _pending_ballot_button(request, state) or onwards
    else:
        primary = attendance_cards.who_came_button(state.meeting)

    buttons = [primary.as_primary(), onwards]  # `merge_buttons` drops a repeat
    unsettled = _list_unsettled(request, state.ballots)
    if unsettled and not isinstance(primary.callback, callbacks.NextRoundInHall):
        buttons.append(next_round_button(unsettled[-1]))
    if not state.is_current:
        buttons.append(Button(Text("item-current"), _show(state.current)))
    buttons.append(add_vote_button(item))
    issue = issue_after_end_button(request, state.meeting)
    if issue and issue.label != onwards.label:
        buttons.append(issue)
    return buttons


def _pending_ballot_button(context: Context, state: ItemState) -> Button | None:
    """Return the way to the ballot that the item is waiting for; None if there is none.

    That is an open ballot, else the latest prepared amendment or next round, else the first
    prepared motion, else the next round of a choice that ended in a run-off or a tie. A ballot that
    lacked a quorum is repeated too, if the hall has one.
    """
    ballots = state.ballots
    open_ballots = filter_open(ballots)
    if open_ballots:
        return Button(Text("item-to-vote"), callbacks.ShowHands(open_ballots[-1].id))

    prepared = [ballot for ballot in ballots if ballot.is_prepared]
    if prepared:
        urgent = [ballot for ballot in prepared if ballot.is_procedural or ballot.previous_id]
        next_ballot = urgent[-1] if urgent else prepared[0]
        return Button(Text("item-put"), callbacks.ShowHands(next_ballot.id))

    for ballot in _list_unsettled(context, ballots):
        may_succeed = (
            ballot.verdict is Verdict.NO_QUORUM and not count_quorum(context, state.meeting).missing
        )
        if may_succeed or needs_next_round(ballot, count(context, ballot)):
            return next_round_button(ballot)
    return None


def _list_unsettled(context: Context, ballots: Sequence[Ballot]) -> list[Ballot]:
    """Return the counted ballots that left their question open, and have no next round yet."""
    unsettled = []
    for ballot in ballots:
        if not ballot.awaits_signature or context.store.ballots.find_next_round(ballot.id):
            continue
        if is_unsettled(ballot, count(context, ballot)):
            unsettled.append(ballot)
    return unsettled


def reading_buttons(request: Request, state: ItemState) -> list[Button]:
    """Return the leading buttons for a user who is not taking the minutes."""
    item = state.item
    has_minutes = request.store.minutes.find_latest(state.meeting.id) is not None
    buttons = []
    if has_minutes:
        show_minutes = Button(Text("item-show-minutes"), callbacks.ShowMinutes(state.meeting.id))
        buttons.append(show_minutes.as_primary())
    if state.following:
        buttons.append(Button(Text("item-next"), _show(state.following)))
    if has_minutes and list_considered_ids(request, state.meeting, [item]):
        buttons.append(Button(Text("item-extract"), callbacks.GetExtract(item.id)))
    if state.is_runner:
        buttons.append(add_vote_button(item))
    return buttons


def other_buttons(request: Request, state: ItemState) -> list[Button | None]:
    """Return the buttons that follow the leading ones."""
    item = state.item
    buttons: list[Button | None] = []
    if state.is_minuting:
        buttons.append(attendance_cards.who_came_button(state.meeting))
    if state.action_items:
        buttons.append(Button(Text("item-actions"), ShowActionItems(item.id)))
    elif state.is_runner:
        buttons.append(Button(Text("item-actions"), callbacks.NewActionItems(item.id)))
    if state.previous:
        buttons.append(Button(Text("item-previous"), _show(state.previous)))
    if state.is_minuting:
        buttons.append(attendance_cards.projector_button(request, state.meeting))
        buttons.append(open_button(state.meeting.id, "minutes-draft").not_in_chat())
    has_begun = state.meeting.stage(request.now) is not MeetingStage.BEFORE
    if state.is_runner and has_begun and list_correctable(request, item):
        buttons.append(
            Button(Text("hall-who-was-there"), callbacks.ShowTypedHall(item.id)).as_rare()
        )
    if state.is_runner and state.is_running:
        buttons.append(finish_button(state.meeting))
    return buttons


def _show(item: AgendaItem) -> callbacks.ShowAgendaItem:
    return callbacks.ShowAgendaItem(item.id)
