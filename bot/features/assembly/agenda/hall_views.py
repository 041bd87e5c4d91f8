"""The chat's screen of a ballot in the hall, and the parts that it shares with `hall_page`."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.agenda import rules
from bot.features.assembly.agenda.hall_state import Hall
from bot.features.assembly.agenda.rules import ABSENT
from bot.features.assembly.attendance.cards import who_came_button
from bot.features.assembly.ballot_words import show_question, show_title
from bot.features.assembly.ballots import views as ballot_views
from bot.features.assembly.ballots.results import result_blocks
from bot.features.assembly.counting.choices import selected_keys
from bot.features.assembly.counting.rules import count_box, may_have_next_round
from bot.features.assembly.models import FOR, Ballot, Procedure, RollEntry, Stage
from bot.features.assembly.operations.ballots import must_be_edited
from bot.framework.records.callbacks import EditRecord
from bot.framework.request import Request
from bot.framework.screen import (
    Block,
    Button,
    ButtonKind,
    Callout,
    Column,
    Heading,
    Options,
    Row,
    Screen,
    Table,
    Text,
    TextInput,
    lines,
    screen,
)

ORGANISATIONS_PER_CHAT_PAGE = 3
"""The rows that a chat's six leave beside the actions, the page buttons and the way back."""
COLUMNS = (Column(Text("hall-column-name")), Column(Text("hall-column-vote")))


def chat_screen(request: Request, hall: Hall, mark: str = "", found: Sequence[int] = ()) -> Screen:
    """Return the screen of a ballot that is neither final nor cancelled.

    Args:
        mark: What the buttons of the rows enter; by default the first of `list_marks`.
        found: The ids of the only organisations to list, after a search.
    """
    ballot = hall.ballot
    marks = rules.list_marks(ballot)
    if mark not in marks:
        mark = marks[0]
    entries = _list_entries(hall, found) if hall.has_table else []
    row_marks = marks if len(found) == 1 else (mark,)
    actions = list_actions(request, hall, [mark])
    page_rows = ORGANISATIONS_PER_CHAT_PAGE
    if len(actions) > 1:  # they take a second row
        page_rows -= 1

    blocks: list[Block | None] = [Heading(show_question(ballot.question))]
    if notes := list_question_notes(request, ballot):
        blocks.append(lines(*notes))
    state = _list_counts(hall)
    if ballot.verdict:
        blocks += result_blocks(ballot, count_box(ballot, hall.box))
    state += list_hints(hall)
    if len(entries) > page_rows:
        state.append(Text("hall-hint-search"))
    # As options the actions lead the keyboard, and never go under "More".
    actions = [replace(action, kind=ButtonKind.OPTION) for action in actions]
    blocks.append(Callout("active", state_title(hall), text=lines(*state), buttons=actions))

    def to_row(entry: RollEntry) -> Row:
        buttons = list_hand_buttons(hall, entry, row_marks)
        return Row(entry.name, [describe_vote(hall, entry)], buttons=buttons)

    blocks.append(Table(entries, to_row, COLUMNS))
    if hall.has_table and ballot.opened_at and len(row_marks) == 1:
        blocks.append(_mark_options(ballot, chosen_mark=mark))

    buttons: list[Button | None] = [closing_button(hall)]
    if not ballot.opened_at and not entries:
        buttons += ballot_views.reading_buttons(ballot)
    to_item = item_button(ballot)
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


def item_button(ballot: Ballot) -> Button:
    return Button(Text("hall-to-item"), callbacks.ShowAgendaItem(ballot.agenda_item_id))


def state_title(hall: Hall) -> Text:
    if hall.ballot.verdict:
        return Text("hall-is-counted")
    if hall.ballot.opened_at:
        return Text("hall-is-open")
    return Text("hall-is-prepared")


def list_question_notes(request: Request, ballot: Ballot, *, has_terms: bool = True) -> list[Text]:
    """Return what goes with the wording: its correction, its terms and its options."""
    notes = []
    if ballot.correction:
        notes.append(Text.of("ballot-corrected", text=ballot.correction))
    if ballot.is_procedural:
        notes.append(Text("ballot-procedural"))
    notes += ballot_views.list_notes(request, ballot)
    if has_terms and (terms := ballot_views.terms_note(request, ballot)):
        notes.append(terms)
    for option in ballot.options:
        if ballot.opened_at:  # whoever enters hands needs room, and no help in choosing
            notes.append(Text.of("hall-option", option=show_title(option)))
        else:
            notes.append(ballot_views.option_line(option))
    return notes


def _list_counts(hall: Hall) -> list[Text]:
    """Return the quorum and the turnout, from the start of the meeting until the count."""
    ballot = hall.ballot
    if ballot.verdict or hall.stage is Stage.BEFORE or not hall.has_quorum:
        return []
    present = len(hall.present)
    counts = [Text.of("hall-quorum", present=present, eligible=len(hall.box.voters))]
    if ballot.is_open and not ballot.is_on_paper:
        counts.append(Text.of("hall-turnout", voted=len(hall.box.votes), present=present))
    return counts


def list_hints(hall: Hall) -> list[Text]:
    """Say what stands in the way of the ballot, and what to do next."""
    ballot = hall.ballot
    if hall.stage is Stage.BEFORE:
        return [Text("hall-prepared")]
    hints = []
    if not ballot.verdict and not hall.has_quorum:
        present = len(hall.present)
        hints.append(Text.of("hall-no-quorum", present=present, needed=max(hall.quorum, 1)))
    if ballot.is_open and ballot.is_on_paper:
        hints.append(Text("hall-on-paper"))
    if not ballot.verdict and ballot.procedure is Procedure.SECRET and hall.stage is Stage.AFTER:
        hints.append(Text("hall-secret-too-late"))
    if hall.has_table:
        hints.append(_hint_on_hands(hall))
    return hints


def _hint_on_hands(hall: Hall) -> Text:
    if not hall.ballot.opened_at:
        return Text("hall-hint-prepared")
    if hall.ballot.verdict:
        return Text("hall-hint-counted")
    if hall.awaits_hands_for:
        return Text("hall-hint-hands")
    if hall.stage is Stage.RUNNING:
        return Text("hall-hint-open")
    return Text("hall-hint")


def _mark_options(ballot: Ballot, *, chosen_mark: str) -> Options:
    """Return the choice of the mark that the rows enter."""
    buttons = []
    for mark in rules.list_marks(ballot):
        ask = callbacks.AskForHands(ballot.id, mark)
        buttons.append(Button(_mark_text(ballot, mark), ask, is_chosen=mark == chosen_mark))
    prompt = Text.of("hall-asking-for", mark=_mark_text(ballot, chosen_mark))
    return Options(prompt, buttons, is_ballot=True)


def closing_button(hall: Hall) -> Button:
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


def list_actions(request: Request, hall: Hall, marks: Sequence[str]) -> list[Button]:
    """Return the ways to go on with a ballot.

    Args:
        marks: The options that can be given to all the others. For a motion it is always "for".
    """
    ballot = hall.ballot
    if not ballot.opened_at:
        if must_be_edited(request, ballot):
            return []
        return _prepared_actions(hall)

    actions = []
    if not ballot.is_secret:
        actions += _other_hands_buttons(hall, marks)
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


def _other_hands_buttons(hall: Hall, marks: Sequence[str]) -> list[Button]:
    """Return the buttons that give one mark to all who are present and have room for it."""
    ballot = hall.ballot
    if ballot.is_for_or_against:
        marks = [FOR]
    checksum = rules.attendance_checksum(hall.box.voters)
    buttons = []
    for mark in marks:
        count = len(hall.list_others(mark))
        if mark == ABSENT or not count:
            continue
        if mark == FOR:
            label = Text.of("hall-others-for", count=count)
        else:
            label = Text.of("hall-others", count=count, choice=_mark_text(ballot, mark))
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


def describe_vote(hall: Hall, entry: RollEntry) -> Text:
    """Return an organisation's vote in words. One that was pressed shows only once counted."""
    ballot = hall.ballot
    choice = hall.get_choice(entry)
    if hall.has_pressed(entry):
        if choice and ballot.verdict:
            return Text.of("hall-pressed-choice", choice=ballot_views.choice_text(ballot, choice))
        return Text("hall-pressed")
    if choice:
        return ballot_views.choice_text(ballot, choice)
    if entry.is_present:
        return Text("hall-no-vote")
    return Text("hall-absent")


def list_hand_buttons(hall: Hall, entry: RollEntry, marks: Sequence[str]) -> list[Button]:
    """Return a button for each mark: it ticks the mark, or unticks one that is ticked."""
    if hall.has_pressed(entry):
        return []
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
