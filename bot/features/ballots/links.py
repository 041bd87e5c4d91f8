"""The buttons that lead to a ballot's screens and to what it is about."""

from __future__ import annotations

from collections.abc import Sequence

from bot.features.assembly import callbacks
from bot.features.assembly.models import (
    AbsenteeVote,
    Ballot,
    Meeting,
    Procedure,
)
from bot.features.assembly.operations.ballots import find_subject
from bot.features.ballots.callbacks import (
    ShowBallotDetails,
    ShowBallotSubject,
    ShowBallotVotes,
    ShowResolutions,
)
from bot.framework.parts import notice_parts
from bot.framework.records.models import Response
from bot.framework.request import Context
from bot.framework.screen import (
    Button,
    Text,
    by_channel,
)


def reading_buttons(ballot: Ballot) -> list[Button]:
    """Return the ways to what helps to choose, until the ballot is counted or cancelled."""
    if ballot.verdict or ballot.cancel_reason:
        return []
    buttons = []
    if ballot.is_on_legal_form:
        buttons.append(compare_button(ballot))
    if ballot.has_option_resolutions and not ballot.is_for_or_against:
        buttons.append(resolutions_button(ballot))
    return buttons


def compare_button(ballot: Ballot) -> Button:
    label = by_channel(chat=Text("guide-compare-short"), elsewhere=Text("guide-compare"))
    compare = Button(label, callbacks.CompareLegalForms(ballot.id))
    return compare.as_fallback()  # a reminder's email keeps this kind


def material_buttons(context: Context, ballot: Ballot) -> list[Button]:
    """Return the ways to a ballot's subject and, while there is a choice, to the legal forms."""
    buttons = []
    if subject := subject_button(context, ballot):
        buttons.append(subject)
    if ballot.is_on_legal_form and not (ballot.verdict or ballot.cancel_reason):
        buttons.append(compare_button(ballot))
    return buttons


def reading_row(context: Context, meeting: Meeting, ballot: Ballot) -> list[Button]:
    """Return the last buttons of an uncounted ballot in a chat, on its notice and on every card.

    Once a remote ballot has opened, they include the buttons of the `NoticePart`s for `Ballot`.
    """
    buttons = material_buttons(context, ballot)
    if meeting.is_remote and ballot.opened_at:
        buttons += notice_parts(context, ballot).buttons
    buttons.append(details_button(ballot))
    return [button.in_row(3).chat_only() for button in buttons]


def result_rows(ballot: Ballot, *, has_minutes: bool, dissent: Sequence[Button]) -> list[Button]:
    """Return the last buttons of a result in a chat, on its notice and on its card."""
    buttons = []
    if has_minutes:
        minutes = callbacks.ShowMinutes(ballot.meeting_id)
        buttons.append(Button(Text("ballot-minutes"), minutes, row=3))
    if ballot.names_voters:
        buttons.append(Button(Text("ballot-all-votes"), ShowBallotVotes(ballot.id), row=3))
    buttons += [button.in_row(4) for button in (*dissent, details_button(ballot))]
    return [button.chat_only() for button in buttons]


def resolutions_button(ballot: Ballot) -> Button:
    return Button(Text("ballot-resolutions"), ShowResolutions(ballot.id))


def subject_button(context: Context, ballot: Ballot) -> Button | None:
    """Return the button to what the ballot decides on, such as a body, if there is one."""
    subject = find_subject(context, ballot)
    if subject is None:
        return None
    return Button(subject.label, ShowBallotSubject(ballot.id))


def details_button(ballot: Ballot) -> Button:
    return Button(Text("ballot-details"), ShowBallotDetails(ballot.id))


def next_round_button(ballot: Ballot) -> Button:
    """Return the button that prepares the next round in the same hall."""
    return Button(Text("hall-next-round"), callbacks.NextRoundInHall(ballot.id))


def list_correction_buttons(ballot: Ballot) -> list[Button]:
    """Return "Correct the count" for a hall's result that staff entered and can still change."""
    if not ballot.awaits_signature or ballot.procedure is Procedure.SECRET:
        return []
    label = Text("ballot-correct-count")
    if ballot.paper_count:
        return [Button(label, callbacks.EnterPaperCount(ballot.id))]
    return [Button(label, callbacks.ShowHands(ballot.id))]


def card_button(ballot: Ballot) -> Button:
    return Button(Text("ballot-to-card"), callbacks.ShowBallot(ballot.id))


def start_voting_button(vote: AbsenteeVote) -> Button:
    """Return the button that leads to the first question that the user has not answered."""
    return Button(Text("ballot-go-vote"), callbacks.StartVoting(vote.id, 0)).as_primary()


def entry_button(vote: AbsenteeVote, response: Response) -> Button:
    """Return the call list's button with which staff enter or correct a phoned vote."""
    label = Text("ballot-correct-entry") if response.answered_at else Text("ballot-enter-vote")
    return Button(label, callbacks.StartVoting(vote.id, response.organisation_id))
