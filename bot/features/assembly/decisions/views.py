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
    return [
        dissent_text(dissent) for dissent in list_dissents(context, ballot.meeting_id, ballot.id)
    ]


def dissent_buttons(request: Request, ballot: Ballot, box: BallotBox) -> list[Button]:
    """Return the buttons that add and withdraw a dissent.

    They are for staff, and for whoever acts for an organisation on the ballot's roll. `box` is the
    user's part of the ballot box, from `load_accessible_box`.
    """
    roll_ids = {entry.organisation_id for entry in box.roll}
    own_ids = roll_ids & set(request.list_acting_ids())
    is_staff = request.actor.is_organiser
    if not (own_ids or (roll_ids and is_staff)):
        return []
    buttons = [Button(Text("dissent-button"), callbacks.AddDissent(ballot.id, 0))]
    for dissent in list_dissents(request, ballot.meeting_id, ballot.id):
        if dissent.organisation_id in own_ids or (is_staff and dissent.is_entered):
            label = Text.of("dissent-withdraw", name=dissent.organisation)
            withdraw = callbacks.WithdrawDissent(ballot.id, dissent.organisation_id)
            buttons.append(Button(label, withdraw))
    return buttons


def decision_button(context: Context, ballot: Ballot) -> Button | None:
    if not ballot.final_at:
        return None
    decision = context.store.decisions.find_for_ballot(ballot.id)
    if decision is None:
        return None
    label = Text.of("decision-button", number=str(decision.number))
    return Button(label, callbacks.ShowDecision(decision.id))
