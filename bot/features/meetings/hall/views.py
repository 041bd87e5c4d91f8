"""The texts and buttons that `hands_in_chat` and `hands_page` share."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from bot.features.assembly import callbacks
from bot.features.assembly.counting.choices import selected_keys
from bot.features.assembly.counting.rules import count_box
from bot.features.assembly.models import (
    ABSTAIN,
    AGAINST,
    FOR,
    Ballot,
    MeetingStage,
    Procedure,
    RollEntry,
)
from bot.features.assembly.operations.ballots import may_add_next_round, must_be_edited
from bot.features.ballots import status_and_terms
from bot.features.ballots.links import card_button, next_round_button
from bot.features.ballots.question_heading import list_remarks
from bot.features.meetings.attendance.cards import who_came_button
from bot.features.meetings.hall import rules
from bot.features.meetings.hall.callbacks import (
    AskForHands,
    CloseInHall,
    EnterHand,
    EnterOtherHands,
    NewAmendment,
    PutToVote,
)
from bot.features.meetings.hall.rules import ABSENT
from bot.features.meetings.hall.state import Hall
from bot.framework.records.callbacks import EditRecord
from bot.framework.request import Request
from bot.framework.screen import (
    Button,
    ButtonKind,
    Options,
    Text,
    by_channel,
)

_MOTION_LABELS = {
    AGAINST: Text("hall-segment-against"),
    ABSTAIN: Text("hall-segment-abstain"),
    FOR: Text("hall-segment-for"),
    ABSENT: Text("hall-absent"),
}
_PROMPTS = {
    ABSTAIN: Text("hall-who-abstain"),
    ABSENT: Text("hall-who-absent"),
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
    if (
        not ballot.verdict
        and ballot.procedure is Procedure.SECRET
        and hall.stage is MeetingStage.AFTER
    ):
        hints.append(Text.of("hall-secret-too-late", is_open=str(ballot.is_open)))
    return hints


def name_marks(ballot: Ballot) -> dict[str, Text]:
    """Return the label of each mark, in the order in which a chair asks."""
    labels = {}
    for mark in rules.list_marks(ballot):
        if ballot.is_for_or_against or mark in {ABSTAIN, ABSENT}:
            labels[mark] = _MOTION_LABELS[mark]
        else:
            labels[mark] = status_and_terms.key_text(ballot, selected_keys(ballot, mark)[0])
    return labels


def mark_options(ballot: Ballot, labels: Mapping[str, Text], chosen_mark: str) -> Options:
    """Ask whose hands are raised, above the choice of the mark that the rows enter."""
    buttons = []
    for mark, label in labels.items():
        ask = AskForHands(ballot.id, mark)
        buttons.append(Button(label, ask, is_chosen=mark == chosen_mark))
    for_option = Text.of("hall-who-option", option=name_marks(ballot)[chosen_mark])
    return Options(_PROMPTS.get(chosen_mark, for_option), buttons)


def closing_button(hall: Hall) -> Button:
    """Return "Close and count" if there are votes to count, or else the way to its words.

    Counting is the primary step once a quorum has voted, except where "The others: For" counts.
    """
    ballot = hall.ballot
    if not ballot.opened_at:
        return Button(Text("record-edit"), EditRecord.of(ballot))
    if ballot.is_open_electronically:
        if not hall.box.votes:
            return card_button(ballot)
        close = Button(Text("hall-close"), CloseInHall(ballot.id))
        if hall.awaits_hands_for or hall.has_too_few_votes:
            return close
        return close.as_primary()
    if ballot.is_open:  # on paper, and not counted yet
        return card_button(ballot)
    return Button(Text("hall-to-ballot"), callbacks.ShowBallot(ballot.id))


def list_actions(request: Request, hall: Hall) -> list[Button]:
    """Return the ways to go on with a ballot, apart from its hands and its count."""
    ballot = hall.ballot
    if not ballot.opened_at:
        if must_be_edited(request, ballot):
            return []
        return _prepared_actions(hall)

    return [*list_totals_buttons(hall), *list_next_round_buttons(request, hall)]


def list_totals_buttons(hall: Hall) -> list[Button]:
    ballot = hall.ballot
    if not hall.takes_totals:
        return []
    label = Text("hall-enter-totals")
    if ballot.paper_count:
        label = Text("paper-correct")
    elif ballot.is_on_paper:
        label = Text("paper-enter")
    return [Button(label, callbacks.EnterPaperCount(ballot.id))]


def list_next_round_buttons(request: Request, hall: Hall) -> list[Button]:
    ballot = hall.ballot
    if may_add_next_round(request, ballot, count_box(ballot, hall.box)):
        return [next_round_button(ballot)]
    return []


def _prepared_actions(hall: Hall) -> list[Button]:
    """Return the ways to go on with a ballot that has not been opened."""
    if hall.stage is MeetingStage.BEFORE:
        return []
    ballot = hall.ballot
    actions = []
    if hall.may_be_unanimous:
        actions.append(_others_button(hall, Text("hall-unanimously"), FOR))
    if hall.has_table:
        actions += [mark_hands_button(ballot), *list_totals_buttons(hall)]
    if not hall.has_quorum:
        actions.append(who_came_button(hall.meeting))
    if hall.stage is MeetingStage.RUNNING and not ballot.is_on_paper:
        actions.append(Button(Text("hall-vote"), PutToVote(ballot.id)))
    elif not hall.has_table and ballot.procedure is not Procedure.SECRET:
        actions.append(Button(Text("hall-open"), PutToVote(ballot.id)))
    return actions


def mark_hands_button(ballot: Ballot) -> Button:
    first_mark = rules.list_marks(ballot)[0]
    return Button(Text("hall-mark-hands"), AskForHands(ballot.id, first_mark))


def list_amend_buttons(hall: Hall) -> list[Button]:
    if not hall.may_be_amended:
        return []
    return [Button(Text("hall-amend"), NewAmendment(hall.ballot.id))]


def list_marking_steps(request: Request, hall: Hall, mark: str, label: Text) -> list[Button]:
    """Return the buttons beside the list of hands, of which the first is the primary one.

    One of them gives `mark`, which it names by `label`, to all the others who are present. For a
    motion that mark is always "for". Where only one option can be chosen, the ticked hands may be
    the dissenters', so each option has such a button and none of them is primary.
    """
    ballot = hall.ballot
    count = len(hall.list_others(mark))
    totals = list_totals_buttons(hall)
    steps = []
    if ballot.opened_at:
        steps = [*list_next_round_buttons(request, hall), closing_button(hall)]
    if ballot.has_hand_totals:
        return with_primary_first(hall, [*totals, *steps])
    steps += totals
    fillers = []
    if ballot.is_for_or_against:
        fillers = list_others_for_buttons(hall)
    elif count and ballot.max_marks == 1:
        for choice, name in name_marks(ballot).items():
            if choice != ABSENT:
                others = Text.of("hall-others", count=count, choice=name)
                fillers.append(_others_button(hall, others, choice))
        return [*fillers, *map(Button.demoted, steps)]
    elif count and mark != ABSENT:
        fillers = [_others_button(hall, Text.of("hall-others", count=count, choice=label), mark)]
    if mark == FOR:  # whoever is left unmarked here did not vote, so the count leads
        return with_primary_first(hall, [*steps, *fillers])
    return with_primary_first(hall, [*fillers, *steps])


def list_others_for_buttons(hall: Hall) -> list[Button]:
    """Return the buttons that enter the others as for a motion: with the count, and without it."""
    count = len(hall.list_others(FOR))
    if not count:
        return []
    return [
        _others_button(hall, Text.of("hall-others-for", count=count), FOR),
        _others_button(hall, Text("hall-others-except"), rules.FOR_EXCEPT).as_rare(),
    ]


def _others_button(hall: Hall, label: Text, mark: str) -> Button:
    return Button(label, EnterOtherHands(hall.ballot.id, mark))


def with_primary_first(hall: Hall, buttons: Sequence[Button]) -> list[Button]:
    """Move the primary button to the front. If there is none, the first becomes it.

    A count with too few votes never does.
    """
    ordered = sorted(buttons, key=lambda button: button.kind is not ButtonKind.PRIMARY)
    if hall.has_too_few_votes and ordered and isinstance(ordered[0].callback, CloseInHall):
        return ordered
    return [*map(Button.as_primary, ordered[:1]), *ordered[1:]]


def describe_vote(hall: Hall, entry: RollEntry) -> Text:
    """Return a present voter's vote in words. One that was pressed shows only once counted."""
    ballot = hall.ballot
    choice = hall.get_choice(entry)
    if hall.has_pressed(entry):
        if choice and ballot.verdict:
            return Text.of(
                "hall-pressed-choice", choice=status_and_terms.choice_text(ballot, choice)
            )
        return Text("hall-pressed")
    if choice:
        return status_and_terms.choice_text(ballot, choice)
    if hall.is_silent(entry):
        return Text("hall-silent")
    return Text("hall-no-vote")


def list_hand_buttons(hall: Hall, entry: RollEntry, labels: Mapping[str, Text]) -> list[Button]:
    """Return a button for each mark: it ticks the mark, or unticks one that is ticked."""
    buttons = []
    for mark, name in labels.items():
        if mark == ABSENT and not entry.is_present:
            continue
        is_ticked = rules.has_mark(hall.get_choice(entry), mark)
        label = name
        if is_ticked:
            label = Text.of("hall-untick", mark=label)
        toggle = EnterHand(hall.ballot.id, entry.organisation_id, int(not is_ticked), mark)
        buttons.append(Button(label, toggle))
    return buttons
