"""The texts and buttons that `hands_in_chat` and `hands_page` share."""

from __future__ import annotations

from bot.features.assembly import callbacks
from bot.features.assembly.counting.choices import choice_from_keys, selected_keys
from bot.features.assembly.counting.rules import count_box
from bot.features.assembly.models import (
    ABSTAIN,
    AGAINST,
    BUILT_IN_CHOICES,
    FOR,
    Ballot,
    MeetingStage,
    Procedure,
)
from bot.features.assembly.operations.ballots import may_add_next_round, must_be_edited
from bot.features.ballots import status_and_terms
from bot.features.ballots.links import card_button, next_round_button
from bot.features.ballots.question_heading import list_remarks
from bot.features.meetings.attendance.cards import who_came_button
from bot.features.meetings.hall import rules
from bot.features.meetings.hall.callbacks import (
    CloseInHall,
    EnterOtherHands,
    NewAmendment,
    PutToVote,
)
from bot.features.meetings.hall.rules import ABSENT
from bot.features.meetings.hall.state import Hall
from bot.framework.chat_layout.sizes import label_width, max_label_width
from bot.framework.forms.questions import in_user_language
from bot.framework.records.callbacks import EditRecord
from bot.framework.request import Request
from bot.framework.screen import (
    Button,
    Text,
    by_channel,
)

MAX_NAMED_OPTIONS = 6
"""With more options than this, their buttons have numbers in place of names."""

_MOTION_LABELS = {
    AGAINST: Text("hall-segment-against"),
    ABSTAIN: Text("hall-segment-abstain"),
    FOR: Text("hall-segment-for"),
    ABSENT: Text("hall-absent"),
}


def list_question_notes(request: Request, ballot: Ballot, *, has_terms: bool) -> list[Text]:
    """Return what goes with the wording: its correction and its terms."""
    notes = list_remarks(ballot)
    notes += status_and_terms.list_notes(request, ballot)
    if has_terms and (terms := status_and_terms.terms_note(request, ballot)):
        notes.append(terms)
    return notes


def list_hints(hall: Hall) -> list[Text]:
    """Say what stands in the way of the ballot, and what to do next."""
    ballot = hall.ballot
    if hall.stage is MeetingStage.BEFORE:
        return [Text("hall-prepared")]
    hints = []
    if not ballot.verdict and not hall.has_quorum:
        present = len(hall.present)
        hints.append(Text.of("hall-no-quorum", present=present, needed=max(hall.quorum, 1)))
    if ballot.is_open and ballot.is_on_paper:
        hints.append(Text("hall-on-paper"))
    if ballot.has_hand_totals:
        hints.append(by_channel(chat=Text("ballot-hand-totals")))  # a page shows the result
    if ballot.procedure is Procedure.SECRET and hall.stage is MeetingStage.AFTER:
        hints.append(Text.of("hall-secret-too-late", is_open=str(ballot.is_open)))
    return hints


def name_marks(ballot: Ballot) -> dict[str, Text]:
    """Return the label of each mark, in the order of the ballot's choices."""
    labels = {}
    for mark in rules.list_marks(ballot):
        if ballot.is_for_or_against or mark in {ABSTAIN, ABSENT}:
            labels[mark] = _MOTION_LABELS[mark]
        else:
            labels[mark] = status_and_terms.key_text(ballot, selected_keys(ballot, mark)[0])
    return labels


def number_long_options(request: Request, ballot: Ballot) -> dict[str, int]:
    """Return each option's number by its mark, or nothing if their names fit on buttons."""
    labels = name_marks(ballot)
    option_marks = [mark for mark in labels if mark not in {*BUILT_IN_CHOICES, ABSENT}]
    widths = [label_width(in_user_language(request, labels[mark])) for mark in option_marks]
    if len(widths) > MAX_NAMED_OPTIONS or max(widths, default=0) > max_label_width(2):
        return {mark: number for number, mark in enumerate(option_marks, 1)}
    return {}


def count_marks(hall: Hall) -> dict[str, int]:
    """Return the votes so far by mark, whether by phone or by hand. Never show a secret one's."""
    ballot = hall.ballot
    tallies = count_box(ballot, hall.box).tallies
    return {choice_from_keys(ballot, [key]): tallies[key] for key in ballot.keys}


def list_steps(request: Request, hall: Hall) -> list[Button]:
    """Return the ways to go on with a ballot, in a chat's rows. Marking hands is not among them."""
    if not hall.ballot.opened_at:
        return _list_first_steps(request, hall)
    return [
        *list_bulk_buttons(hall),
        *list_next_round_buttons(request, hall),
        closing_button(hall).in_row(3),
        *list_totals_buttons(hall),
    ]


def _list_first_steps(request: Request, hall: Hall) -> list[Button]:
    ballot = hall.ballot
    edit = Button(Text("record-edit"), EditRecord.of(ballot), row=3)
    if hall.stage is MeetingStage.BEFORE or not hall.box.voters or must_be_edited(request, ballot):
        return [edit]
    steps = []
    if hall.may_be_unanimous:
        steps.append(Button(Text("hall-unanimously"), EnterOtherHands(ballot.id, FOR), row=1))
    if not hall.has_quorum:
        steps.append(who_came_button(hall.meeting).in_row(1))
    if hall.stage is MeetingStage.RUNNING and not ballot.is_on_paper:
        steps.append(Button(Text("hall-vote"), PutToVote(ballot.id), row=1))
    elif not hall.has_table and ballot.procedure is not Procedure.SECRET:
        steps.append(Button(Text("hall-open"), PutToVote(ballot.id), row=1))
    steps += list_totals_buttons(hall)
    if hall.may_be_amended:
        steps.append(Button(Text("hall-amend"), NewAmendment(ballot.id), row=3))
    return [*steps, edit]


def list_bulk_buttons(hall: Hall) -> list[Button]:
    """Return the button that enters all the unmarked as for a motion, and counts it."""
    count = len(hall.list_others(FOR))
    if not (count and hall.may_be_unanimous) or hall.ballot.verdict:
        return []
    label = Text.of("hall-others-for", count=count)
    button = Button(label, EnterOtherHands(hall.ballot.id, FOR), row=1)
    if hall.awaits_hands_for:
        return [button.as_primary()]
    return [button]


def closing_button(hall: Hall) -> Button:
    """Return "Close and count" if there are votes to count, or else the way to the ballot's card.

    Counting is the primary step once a quorum has voted, unless hands in favour are still to come.
    """
    ballot = hall.ballot
    if ballot.verdict:
        return Button(Text("hall-to-ballot"), callbacks.ShowBallot(ballot.id)).as_primary()
    if not hall.box.votes:
        return card_button(ballot)
    close = Button(Text("hall-close"), CloseInHall(ballot.id))
    if hall.awaits_hands_for or hall.has_too_few_votes:
        return close
    return close.as_primary()


def list_totals_buttons(hall: Hall) -> list[Button]:
    ballot = hall.ballot
    if not hall.takes_totals:
        return []
    button = Button(Text("hall-enter-totals"), callbacks.EnterPaperCount(ballot.id), row=2)
    if ballot.is_on_paper:
        return [button.as_primary()]
    return [button]


def list_next_round_buttons(request: Request, hall: Hall) -> list[Button]:
    """Return "Next round" if one is due. Once minutes are signed, this meeting can hold none."""
    ballot = hall.ballot
    if request.store.minutes.find_last_signed(ballot.meeting_id):
        return []
    if may_add_next_round(request, ballot, count_box(ballot, hall.box)):
        return [next_round_button(ballot)]
    return []
