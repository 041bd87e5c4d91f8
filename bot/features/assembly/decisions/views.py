"""Dissents as they stand beside a result, and the buttons that lead to them and to a decision."""

from __future__ import annotations

from bot.features.assembly import callbacks
from bot.features.assembly.models import Ballot, BallotBox, Dissent
from bot.framework.request import Context, Request
from bot.framework.screen import Button, Text


def list_dissents(context: Context, meeting_id: int, ballot_id: int) -> list[Dissent]:
    dissents = context.store.dissents.list_for_meeting(meeting_id)
    return [dissent for dissent in dissents if dissent.ballot_id == ballot_id]


def dissent_text(dissent: Dissent) -> Text:
    key = "dissent-entered-line" if dissent.is_entered else "dissent-line"
    return Text.of(key, name=dissent.organisation, text=dissent.text)


def dissent_blocks(context: Context, ballot: Ballot) -> list[Text]:
    return [dissent_text(each) for each in list_dissents(context, ballot.meeting_id, ballot.id)]


def dissent_buttons(request: Request, ballot: Ballot, box: BallotBox) -> list[Button]:
    """Return those of staff, and of whoever acts for an organisation on the ballot's roll.

    `box` is the user's part of it, from `load_accessible_box`.
    """
    roll_ids = {entry.organisation_id for entry in box.roll}
    own_ids, is_staff = roll_ids & {*request.list_acting_ids()}, request.actor.is_organiser
    if not (own_ids or (roll_ids and is_staff)):
        return []
    withdrawals = [
        Button(
            Text.of("dissent-withdraw", name=each.organisation),
            callbacks.WithdrawDissent(ballot.id, each.organisation_id),
        )
        for each in list_dissents(request, ballot.meeting_id, ballot.id)
        if each.organisation_id in own_ids or (is_staff and each.is_entered)
    ]
    return [Button(Text("dissent-button"), callbacks.AddDissent(ballot.id, 0)), *withdrawals]


def decision_button(context: Context, ballot: Ballot) -> Button | None:
    decision = context.store.decisions.find_for_ballot(ballot.id) if ballot.final_at else None
    if decision is None:
        return None
    label = Text.of("decision-button", number=str(decision.number))
    return Button(label, callbacks.ShowDecision(decision.id))
