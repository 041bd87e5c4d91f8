"""The screen on which a ballot is held in the hall: prepared, open and counted."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from bot.features.assembly import callbacks
from bot.features.assembly.agenda import rules
from bot.features.assembly.agenda.cards import is_on_web
from bot.features.assembly.agenda.rules import ABSENT
from bot.features.assembly.attendance.cards import who_came_button
from bot.features.assembly.ballots import views as ballot_views
from bot.features.assembly.counting.choices import selected_keys
from bot.features.assembly.counting.majorities import quorum_needed
from bot.features.assembly.counting.rules import count_box, may_have_next_round
from bot.features.assembly.models import (
    FOR,
    Ballot,
    BallotBox,
    Meeting,
    Procedure,
    RollEntry,
    Stage,
)
from bot.features.assembly.operations.ballots import must_be_edited
from bot.features.assembly.operations.roll import build_roll
from bot.framework.records.callbacks import EditRecord
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Block,
    Button,
    Choice,
    Column,
    Heading,
    Row,
    Screen,
    Table,
    Text,
    TextInput,
    Value,
    screen,
)

ORGANISATIONS_PER_CHAT_PAGE = 3
"""The rows that a chat's six leave beside the actions, the page buttons and the way back."""


@dataclass(frozen=True)
class Hall:
    """A ballot with those who vote in it."""

    meeting: Meeting
    stage: Stage
    ballot: Ballot
    box: BallotBox
    """The roll and the votes; for a prepared ballot, the roll that it would open with."""
    quorum: int
    """How many organisations must take part."""

    @property
    def present(self) -> list[RollEntry]:
        return [entry for entry in self.box.voters if entry.is_present]

    @property
    def has_quorum(self) -> bool:
        return len(self.present) >= max(self.quorum, 1)

    @property
    def may_be_unanimous(self) -> bool:
        """Whether one press can enter everybody who is present as for the motion."""
        is_plain_motion = self.ballot.is_for_or_against and not self.ballot.is_secret
        return is_plain_motion and self.has_quorum and self.stage is not Stage.BEFORE

    @property
    def may_be_amended(self) -> bool:
        """Whether it is a prepared main motion whose words can be edited."""
        ballot = self.ballot
        is_main_motion = not (ballot.options or ballot.is_procedural or ballot.subject_kind)
        is_prepared = not (ballot.opened_at or ballot.cancel_reason)
        return is_main_motion and is_prepared and self.stage is not Stage.BEFORE

    @property
    def has_table(self) -> bool:
        """Whether hands can be entered. A plain motion takes them before it is opened."""
        if self.ballot.opened_at:
            return not self.ballot.is_secret
        return self.may_be_unanimous

    @property
    def is_counted_with_others_for(self) -> bool:
        """Whether whoever was not ticked at the count was entered as for the motion."""
        hands = [vote for vote in self.box.votes.values() if not vote.source.is_pressed]
        return bool(self.ballot.verdict) and any(hand.choice == FOR for hand in hands)

    @property
    def awaits_hands_for(self) -> bool:
        """Whether it is a motion put to a show of hands, in which some are still to be entered."""
        has_only_hands = bool(self.box.votes) and not self.ballot.is_pressed
        return self.ballot.is_for_or_against and has_only_hands and bool(self.list_others(FOR))

    def list_others(self, mark: str) -> list[RollEntry]:
        """Return those present who have no vote yet, or whose raised hands leave room for it."""
        others = []
        for entry in self.present:
            has_room = rules.has_room(self.ballot, self.get_choice(entry), mark)
            if has_room and not self.has_pressed(entry):
                others.append(entry)
        return others

    def get_choice(self, entry: RollEntry) -> str | None:
        vote = self.box.votes.get(entry.organisation_id)
        return vote.choice if vote else None

    def has_pressed(self, entry: RollEntry) -> bool:
        vote = self.box.votes.get(entry.organisation_id)
        return vote is not None and vote.source.is_pressed


def load_hall(context: Context, meeting: Meeting, ballot: Ballot) -> Hall:
    if ballot.opened_at:
        box = context.store.votes.load_box(ballot)
        terms = ballot.terms
    else:
        box = BallotBox(tuple(build_roll(context, meeting, ballot)), {})
        terms = context.store.bodies.get(meeting.body_id).terms
    quorum = quorum_needed(terms.quorum, len(box.voters))
    return Hall(meeting, meeting.stage(context.now), ballot, box, quorum)


def hall_screen(request: Request, hall: Hall, mark: str = "", found: Sequence[int] = ()) -> Screen:
    """Return the screen of a ballot that is neither final nor cancelled.

    Args:
        mark: What the buttons of a chat's rows enter; by default the first of `list_marks`.
        found: The ids of the only organisations to list, after a search.
    """
    ballot = hall.ballot
    marks = rules.list_marks(ballot)
    if mark not in marks:
        mark = marks[0]
    entries = _list_entries(hall, found) if hall.has_table else []
    row_marks = _list_row_marks(request, ballot, mark, is_single_match=len(found) == 1)
    actions = []
    if ballot.opened_at:
        actions = _opened_actions(request, hall, mark)
    elif not must_be_edited(request, ballot):
        actions = _prepared_actions(hall)

    page_rows = ORGANISATIONS_PER_CHAT_PAGE
    if len(actions) > 1:  # they take a second row
        page_rows -= 1
    is_paged = len(entries) > page_rows and not is_on_web(request)

    blocks: list[Block | None] = [Heading(ballot_views.number(ballot))]
    blocks += ballot_views.question_blocks(request, _without_hints_once_open(ballot))
    blocks += _describe_state(hall)
    if entries:
        blocks.append(_hint(hall))
    if is_paged:
        blocks.append(Text("hall-hint-search"))
    columns = [Column(Text("hall-column-name")), Column(Text("hall-column-vote"))]
    blocks.append(
        Table(entries, lambda entry: _row(hall, entry, row_marks), columns, min_chat_rows=page_rows)
    )

    buttons = [action.as_option() for action in actions]
    if hall.has_table and ballot.opened_at and len(row_marks) == 1:
        buttons += _mark_buttons(ballot, chosen_mark=mark)
    buttons.append(_closing_button(hall))
    if not ballot.opened_at and not entries:
        buttons += ballot_views.reading_buttons(ballot)
    to_item = Button(Text("hall-to-item"), callbacks.ShowAgendaItem(ballot.agenda_item_id))
    if ballot.is_open:  # it then shares the last row with the page buttons
        to_item = to_item.as_back()
    buttons.append(to_item)

    ask_for_mark = callbacks.AskForHands(ballot.id, mark)
    source = callbacks.ShowHands(ballot.id) if mark == marks[0] else ask_for_mark
    # A refresh would replace what a search found with the whole list.
    live = source if ballot.is_open and not found else None
    return screen(
        *blocks, buttons=buttons, source=source, live=live, text_input=TextInput(ask_for_mark)
    )


def _hint(hall: Hall) -> Text:
    if not hall.ballot.opened_at:
        return Text("hall-hint-prepared")
    if hall.ballot.is_open and hall.stage is Stage.RUNNING and not hall.awaits_hands_for:
        return Text("hall-hint-open")
    return Text("hall-hint")


def _without_hints_once_open(ballot: Ballot) -> Ballot:
    """Leave room for the hands: whoever enters them needs no help in choosing."""
    if not ballot.opened_at:
        return ballot
    return replace(ballot, options=tuple(replace(option, hint=None) for option in ballot.options))


def _list_row_marks(
    request: Request, ballot: Ballot, mark: str, *, is_single_match: bool
) -> tuple[str, ...]:
    """Return the marks for which each row has a button. A page has a menu in the cell instead."""
    if is_on_web(request):
        return ()
    if is_single_match:
        return rules.list_marks(ballot)
    return (mark,)


def _mark_buttons(ballot: Ballot, *, chosen_mark: str) -> list[Button]:
    """Return the buttons that choose which mark the rows enter."""
    buttons = []
    for mark in rules.list_marks(ballot):
        button = Button(_mark_text(ballot, mark), callbacks.AskForHands(ballot.id, mark))
        buttons.append(button.as_ballot_option(is_chosen=mark == chosen_mark))
    return buttons


def _describe_state(hall: Hall) -> list[Block | None]:
    """Return the result or, until the count, the quorum and the turnout."""
    ballot = hall.ballot
    if ballot.verdict:
        return [*ballot_views.result_blocks(ballot, count_box(ballot, hall.box))]
    if hall.stage is Stage.BEFORE:
        return [Text("hall-prepared")]

    quorum_key = "hall-quorum" if hall.has_quorum else "hall-no-quorum"
    present = len(hall.present)
    eligible = len(hall.box.voters)
    blocks: list[Block | None] = [
        Text.of(quorum_key, present=present, eligible=eligible, needed=max(hall.quorum, 1))
    ]
    if ballot.is_open and ballot.is_on_paper:
        blocks.append(Text("hall-on-paper"))
    elif ballot.is_open:
        blocks.append(Text.of("hall-turnout", voted=len(hall.box.votes), present=present))
    if ballot.procedure is Procedure.SECRET and hall.stage is Stage.AFTER:
        blocks.append(Text("hall-secret-too-late"))
    return blocks


def _closing_button(hall: Hall) -> Button:
    """Return "Close and count" if the ballot can be counted, or else the way to its words.

    Counting is the primary step, except where "The others: For" counts. Either way, a chat never
    puts it under "More".
    """
    ballot = hall.ballot
    if not ballot.opened_at:
        return Button(Text("record-edit"), EditRecord.of(ballot))
    if ballot.is_open and not ballot.is_on_paper:
        close = Button(Text("hall-close"), callbacks.CloseInHall(ballot.id))
        if hall.awaits_hands_for:
            return close.as_fallback()
        return close.as_primary()
    return Button(Text("hall-to-ballot"), callbacks.ShowBallot(ballot.id))


def _opened_actions(request: Request, hall: Hall, mark: str) -> list[Button]:
    """Return the ways to go on with a ballot that is open or counted."""
    ballot = hall.ballot
    actions = []
    if not ballot.is_secret:
        actions += _other_hands_buttons(request, hall, mark)
    if ballot.is_on_paper:
        label = Text("paper-correct") if ballot.verdict else Text("paper-enter")
        actions.append(Button(label, callbacks.EnterPaperCount(ballot.id)))
    is_undecided = may_have_next_round(ballot, count_box(ballot, hall.box))
    if is_undecided and not request.store.ballots.find_next_round(ballot.id):
        actions.append(ballot_views.next_round_button(ballot))
    return actions


def _prepared_actions(hall: Hall) -> list[Button]:
    """Return the ways to go on with a ballot that has not been opened."""
    if hall.stage is Stage.BEFORE:
        return []
    ballot = hall.ballot
    actions = []
    if hall.may_be_unanimous:
        checksum = rules.attendance_checksum(hall.box.voters)
        all_for = callbacks.EnterOtherHands(ballot.id, checksum, FOR)
        actions.append(Button(Text("hall-unanimously"), all_for))
    if not hall.has_quorum:
        actions.append(who_came_button(hall.meeting))
    if hall.stage is Stage.RUNNING or ballot.procedure is not Procedure.SECRET:
        actions.append(Button(Text("hall-vote"), callbacks.PutToVote(ballot.id)))
    if hall.may_be_amended:
        actions.append(Button(Text("hall-amend"), callbacks.NewAmendment(ballot.id)))
    return actions


def _other_hands_buttons(request: Request, hall: Hall, asked_mark: str) -> list[Button]:
    """Return the buttons that give one mark to all who are present and have room for it.

    For a motion that mark is "for". Among options, a page offers each of them, and a chat only the
    one that is being asked for.
    """
    ballot = hall.ballot
    marks: Sequence[str]
    if ballot.is_for_or_against:
        marks = [FOR]
    elif is_on_web(request):
        marks = rules.list_marks(ballot)
    else:
        marks = [asked_mark]

    checksum = rules.attendance_checksum(hall.box.voters)
    buttons = []
    for mark in marks:
        others = hall.list_others(mark)
        if mark != ABSENT and others:
            label = Text.of("hall-others", count=len(others), choice=_mark_text(ballot, mark))
            buttons.append(Button(label, callbacks.EnterOtherHands(ballot.id, checksum, mark)))
    return buttons


def _list_entries(hall: Hall, found: Sequence[int]) -> list[RollEntry]:
    """Return the organisations that the table lists, or only those that a search found.

    Those that can be ticked come first. After the count, those that were not for a motion lead.
    """
    if found:
        return [entry for entry in hall.box.voters if entry.organisation_id in found]
    if not hall.ballot.opened_at:
        return hall.present

    def sort_key(entry: RollEntry) -> tuple[bool, bool, bool]:
        was_for = bool(hall.ballot.verdict) and hall.get_choice(entry) == FOR
        return hall.has_pressed(entry), not entry.is_present, was_for

    return sorted(hall.box.voters, key=sort_key)


def _row(hall: Hall, entry: RollEntry, offered_marks: Sequence[str]) -> Row:
    """Return an organisation's row. A pressed vote has no buttons, and shows only once counted."""
    ballot = hall.ballot
    choice = hall.get_choice(entry)
    if hall.has_pressed(entry):
        if choice and ballot.verdict:
            choice_text = ballot_views.choice_text(ballot, choice)
            return Row(entry.name, [Text.of("hall-pressed-choice", choice=choice_text)])
        return Row(entry.name, [Text("hall-pressed")])

    state: Value
    if choice:
        state = ballot_views.choice_text(ballot, choice)
    elif entry.is_present:
        state = Text("hall-no-vote")
    else:
        state = Text("hall-absent")
    page_options = _hand_buttons(hall, entry, rules.list_marks(ballot))
    chat_buttons = _hand_buttons(hall, entry, offered_marks)
    return Row(entry.name, [Choice(state, page_options)], buttons=chat_buttons)


def _hand_buttons(hall: Hall, entry: RollEntry, marks: Sequence[str]) -> list[Button]:
    """Return a button for each mark: it ticks the mark, or unticks one that is ticked."""
    buttons = []
    for mark in marks:
        if mark == ABSENT and not entry.is_present:
            continue
        is_ticked = rules.has_mark(hall.get_choice(entry), mark)
        label = _mark_text(hall.ballot, mark)
        if is_ticked:
            label = Text.of("hall-untick", mark=label)
        toggle = callbacks.EnterHand(
            hall.ballot.id, entry.organisation_id, int(not is_ticked), mark
        )
        buttons.append(Button(label, toggle))
    return buttons


def _mark_text(ballot: Ballot, mark: str) -> Text:
    if mark == ABSENT:
        return Text("hall-absent")
    return ballot_views.key_text(ballot, selected_keys(ballot, mark)[0])
