"""The screen on which a ballot is held in the hall: prepared, open and counted."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from bot.features.assembly import callbacks
from bot.features.assembly.agenda import rules
from bot.features.assembly.agenda.cards import is_on_web, next_round_button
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
from bot.features.assembly.operations.roll import build_roll
from bot.framework.records.callbacks import EditRecord
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Block,
    Button,
    Choice,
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
"""With one row of actions, the row that turns pages and the last one, that makes six."""


@dataclass(frozen=True)
class Hall:
    """A ballot with those who vote in it."""

    meeting: Meeting
    stage: Stage
    ballot: Ballot
    box: BallotBox
    """For a prepared ballot, what it would be at the opening."""
    quorum: int

    @property
    def present(self) -> list[RollEntry]:
        return [entry for entry in self.box.voters if entry.is_present]

    @property
    def has_quorum(self) -> bool:
        return len(self.present) >= max(self.quorum, 1)

    @property
    def may_be_unanimous(self) -> bool:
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
        return not self.ballot.is_secret if self.ballot.opened_at else self.may_be_unanimous

    @property
    def is_counted_with_others_for(self) -> bool:
        """Whether whoever was not ticked at the count was entered as for the motion."""
        hands = (vote.choice for vote in self.box.votes.values() if not vote.source.is_pressed)
        return bool(self.ballot.verdict) and FOR in hands

    def list_others(self, mark: str) -> list[RollEntry]:
        """Return those present who have no vote yet, or whose raised hands leave room for it."""
        return [
            entry
            for entry in self.present
            if not self.has_pressed(entry)
            and rules.has_room(self.ballot, self.get_choice(entry), mark)
        ]

    def get_choice(self, entry: RollEntry) -> str | None:
        vote = self.box.votes.get(entry.organisation_id)
        return vote.choice if vote else None

    def has_pressed(self, entry: RollEntry) -> bool:
        vote = self.box.votes.get(entry.organisation_id)
        return vote is not None and vote.source.is_pressed


def load_hall(context: Context, meeting: Meeting, ballot: Ballot) -> Hall:
    if ballot.opened_at:
        box, terms = context.store.votes.load_box(ballot), ballot.terms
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
    ballot, marks = hall.ballot, rules.list_marks(hall.ballot)
    mark = mark if mark in marks else marks[0]
    entries = _list_entries(hall, found) if hall.has_table else []
    actions, last_row = _list_actions(request, hall, mark)
    has_second_row = sum(action is not None for action in actions) > 1
    page_rows = ORGANISATIONS_PER_CHAT_PAGE - int(has_second_row)
    is_paged = len(entries) > page_rows and not is_on_web(request)
    row_marks = () if is_on_web(request) else marks if len(found) == 1 else (mark,)
    table = Table(
        entries,
        lambda entry: _row(hall, entry, row_marks),
        ("hall-column-name", "hall-column-vote"),
        min_chat_rows=page_rows,
    )
    asks_for_mark = hall.has_table and ballot.opened_at and len(row_marks) == 1
    mark_buttons = [
        Button(_mark_text(ballot, each), callbacks.AskForHands(ballot.id, each)).as_ballot_option(
            is_chosen=each == mark
        )
        for each in (marks if asks_for_mark else ())
    ]
    is_default = mark == marks[0]
    source = (
        callbacks.ShowHands(ballot.id) if is_default else callbacks.AskForHands(ballot.id, mark)
    )
    return screen(
        Heading(ballot_views.number(ballot)),
        *ballot_views.question_blocks(ballot),
        *_describe_state(hall),
        Text("hall-hint-prepared" if not ballot.opened_at else "hall-hint") if entries else None,
        Text("hall-hint-search") if is_paged else None,
        table,
        buttons=[
            *(action.as_option(is_chosen=action.is_chosen) for action in actions if action),
            *mark_buttons,
            *last_row,
            Button(Text("hall-to-item"), callbacks.ShowAgendaItem(ballot.agenda_item_id)),
        ],
        source=source,
        live=source if ballot.is_open and not (is_paged or found) else None,
        text_input=TextInput(callbacks.AskForHands(ballot.id, mark)),
    )


def _describe_state(hall: Hall) -> list[Block | None]:
    ballot = hall.ballot
    if ballot.verdict:
        return [*ballot_views.result_blocks(ballot, count_box(ballot, hall.box))]
    if hall.stage is Stage.BEFORE:
        return [Text("hall-prepared")]
    presence = Text.of(
        "hall-quorum" if hall.has_quorum else "hall-no-quorum",
        present=len(hall.present),
        eligible=len(hall.box.voters),
        needed=max(hall.quorum, 1),
    )
    turnout = Text.of("hall-turnout", voted=len(hall.box.votes), present=len(hall.present))
    is_too_late = ballot.procedure is Procedure.SECRET and hall.stage is Stage.AFTER
    return [
        presence,
        turnout if ballot.is_open and not ballot.is_on_paper else None,
        Text("hall-on-paper") if ballot.is_open and ballot.is_on_paper else None,
        Text("hall-secret-too-late") if is_too_late else None,
    ]


def _list_actions(
    request: Request, hall: Hall, mark: str
) -> tuple[list[Button | None], list[Button | None]]:
    """Return the ways to go on, and what shares the last row with the way back."""
    ballot = hall.ballot
    if not ballot.opened_at:
        edit = Button(Text("record-edit"), EditRecord.of(ballot))
        return _prepared_actions(hall), [edit]
    paper_label = Text("paper-correct" if ballot.verdict else "paper-enter")
    paper = Button(paper_label, callbacks.EnterPaperCount(ballot.id))
    is_undecided = may_have_next_round(ballot, count_box(ballot, hall.box))
    has_next_round = is_undecided and not request.store.ballots.find_next_round(ballot.id)
    actions = [
        *(() if ballot.is_secret else _other_hands_buttons(request, hall, mark)),
        paper if ballot.is_on_paper else None,
        next_round_button(ballot) if has_next_round else None,
    ]
    if ballot.is_open and not ballot.is_on_paper:
        return actions, [Button(Text("hall-close"), callbacks.CloseInHall(ballot.id))]
    return actions, [Button(Text("hall-to-ballot"), callbacks.ShowBallot(ballot.id))]


def _prepared_actions(hall: Hall) -> list[Button | None]:
    ballot, checksum = hall.ballot, rules.attendance_checksum(hall.box.voters)
    unanimously = Button(
        Text("hall-unanimously"), callbacks.EnterOtherHands(ballot.id, checksum, FOR)
    )
    may_open = hall.stage is Stage.RUNNING or (
        hall.stage is Stage.AFTER and ballot.procedure is not Procedure.SECRET
    )
    amend = Button(Text("hall-amend"), callbacks.NewAmendment(ballot.id))
    needs_people = hall.stage is not Stage.BEFORE and not hall.has_quorum
    return [
        unanimously if hall.may_be_unanimous else None,
        who_came_button(hall.meeting) if needs_people else None,
        Button(Text("hall-vote"), callbacks.PutToVote(ballot.id)) if may_open else None,
        amend if hall.may_be_amended else None,
    ]


def _other_hands_buttons(request: Request, hall: Hall, mark: str) -> list[Button]:
    """The others are for a motion. Among options, they get the mark that is being asked for."""
    ballot, checksum = hall.ballot, rules.attendance_checksum(hall.box.voters)
    offered = rules.list_marks(ballot) if is_on_web(request) else [mark]
    return [
        Button(
            Text.of(
                "hall-others", count=len(hall.list_others(each)), choice=_mark_text(ballot, each)
            ),
            callbacks.EnterOtherHands(ballot.id, checksum, each),
        )
        for each in ([FOR] if ballot.is_for_or_against else offered)
        if each != ABSENT and hall.list_others(each)
    ]


def _list_entries(hall: Hall, found: Sequence[int]) -> list[RollEntry]:
    """Those who can be ticked come first; after the count, those who were not for a motion."""
    if found:
        return [entry for entry in hall.box.voters if entry.organisation_id in found]
    if not hall.ballot.opened_at:
        return hall.present

    def position(entry: RollEntry) -> tuple[bool, bool, bool]:
        is_ordinary = bool(hall.ballot.verdict) and hall.get_choice(entry) == FOR
        return hall.has_pressed(entry), not entry.is_present, is_ordinary

    return sorted(hall.box.voters, key=position)


def _row(hall: Hall, entry: RollEntry, offered_marks: Sequence[str]) -> Row:
    ballot, choice = hall.ballot, hall.get_choice(entry)
    if hall.has_pressed(entry):
        shown = ballot_views.choice_text(ballot, choice) if choice and ballot.verdict else None
        own = Text.of("hall-pressed-choice", choice=shown) if shown else Text("hall-pressed")
        return Row(entry.name, [own])

    def is_ticked(mark: str) -> bool:
        return not entry.is_present if mark == ABSENT else rules.has_mark(choice, mark)

    def button(mark: str) -> Button:
        enter = callbacks.EnterHand(
            ballot.id, entry.organisation_id, int(not is_ticked(mark)), mark
        )
        label = _mark_text(ballot, mark)
        return Button(Text.of("hall-untick", mark=label) if is_ticked(mark) else label, enter)

    def is_useful(mark: str) -> bool:
        return mark != ABSENT or entry.is_present

    state: Value = Text("hall-no-vote" if entry.is_present else "hall-absent")
    if choice:
        state = ballot_views.choice_text(ballot, choice)
    options = [button(mark) for mark in filter(is_useful, rules.list_marks(ballot))]
    buttons = [button(mark) for mark in filter(is_useful, offered_marks)]
    return Row(entry.name, [Choice(state, options)], buttons=buttons)


def _mark_text(ballot: Ballot, mark: str) -> Text:
    if mark == ABSENT:
        return Text("hall-absent")
    return ballot_views.key_text(ballot, selected_keys(ballot, mark)[0])
