"""The chat's two screens of a ballot in the hall: how they vote, and whose hands are raised."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import show_question, show_title
from bot.features.assembly.counting.choices import split_marks
from bot.features.assembly.models import (
    ABSTAIN,
    AGAINST,
    AGAINST_ALL,
    FOR,
    Ballot,
    MeetingStage,
    Procedure,
    RollEntry,
)
from bot.features.assembly.operations.roll import list_in_hall_ids
from bot.features.assembly.operations.votes import is_taking_votes
from bot.features.ballots import status_and_terms
from bot.features.ballots.forms import PROCEDURE
from bot.features.ballots.links import reading_buttons
from bot.features.ballots.sending_to_phones import was_sent
from bot.features.meetings.attendance.cards import who_came_button
from bot.features.meetings.attendance.numbers import number_seats
from bot.features.meetings.hall import rules, views
from bot.features.meetings.hall.callbacks import (
    AskForHands,
    EnterSelectedHands,
    SelectUnmarked,
    SelectVoter,
)
from bot.features.meetings.hall.rules import ABSENT, SILENT, UNMARKED
from bot.features.meetings.hall.state import Hall
from bot.framework.callbacks import Callback
from bot.framework.chat_layout.pages import MAX_HALL_ITEMS_PER_PAGE
from bot.framework.records.callbacks import EditRecord
from bot.framework.request import Request
from bot.framework.screen import (
    Block,
    Button,
    Closing,
    Heading,
    Row,
    Screen,
    Table,
    Text,
    TextInput,
    joined,
    lines,
    screen,
)

_PROCEDURES = {
    Procedure.OPEN: Text("hall-by-name"),
    Procedure.SECRET: Text("ballot-meta-secret"),
    Procedure.PAPER: Text("ballot-meta-paper"),
}
_MOTION_ROWS = {FOR: 2, AGAINST: 2, ABSTAIN: 3, SILENT: 3}
_CHOICE_ROWS = {AGAINST_ALL: 3, ABSTAIN: 3}


def chat_screen(request: Request, hall: Hall, mark: str = "", found: Sequence[int] = ()) -> Screen:
    """Return the screen of a ballot that is neither final nor cancelled.

    Args:
        mark: Any but "" asks for the list of voters, even before the opening or beside the phones.
        found: The ids of the only organisations to list, after a search.
    """
    ballot = hall.ballot
    is_on_phones = _is_on_phones(request, hall)
    if hall.has_table and (mark or (ballot.opened_at and not is_on_phones)):
        shown = _marking_screen(request, hall, found)
    else:
        shown = _steps_screen(request, hall, is_on_phones=is_on_phones)
    if ballot.verdict:  # `AskForHands` now leads to the result
        shown = replace(shown, source=callbacks.ShowHands(ballot.id))
    if ballot.is_open and not found:  # a refresh would replace what was found with the whole list
        shown = replace(shown, live=shown.source)
    return replace(shown, text_input=TextInput(AskForHands(ballot.id, UNMARKED)))


def _is_on_phones(request: Request, hall: Hall) -> bool:
    is_open = is_taking_votes(request, hall.meeting, hall.ballot)
    return is_open and not hall.awaits_hands_for and was_sent(request, hall.ballot)


def _steps_screen(request: Request, hall: Hall, *, is_on_phones: bool) -> Screen:
    """Ask how a prepared ballot is held, or follow one that is on phones or on paper."""
    ballot = hall.ballot
    notes = views.list_question_notes(request, ballot, has_terms=True)
    notes += [Text.of("hall-option", option=show_title(option)) for option in ballot.options]
    buttons = [button.in_row(4) for button in reading_buttons(ballot) if not ballot.opened_at]
    votes = []
    if hall.has_table:
        buttons.append(Button(Text("hall-mark-hands"), AskForHands(ballot.id, UNMARKED), row=2))
        votes = _list_votes_so_far(hall)
    if not ballot.opened_at:
        ask = EditRecord.at(ballot, PROCEDURE)
        buttons.append(Button(Text("label-ballot_procedure"), ask).as_fallback())
    if ballot.is_open_electronically:  # only an organiser's screen is live
        buttons.append(Button(Text("hall-refresh"), AskForHands(ballot.id, ""), row=3))
    buttons += views.list_steps(request, hall)
    buttons.append(_back_button(callbacks.ShowAgendaItem(ballot.agenda_item_id)))

    hints = views.list_hints(hall)
    if is_on_phones:
        hints.append(Text("hall-sent"))
    turnout = _describe_turnout(hall)
    shown = screen(
        Heading(show_question(ballot.question), summary=turnout),
        lines(_PROCEDURES[ballot.procedure], *notes),
        lines(*votes),
        Closing(lines(*hints)),
        buttons=buttons,
        source=AskForHands(ballot.id, ""),
    )
    if ballot.is_open and turnout:  # "Refresh" gets an answer even if nothing has changed
        return shown.with_toast(turnout)
    return shown


def _list_votes_so_far(hall: Hall) -> list[Text]:
    """Return a line such as "For — 3" for each choice that has votes."""
    if hall.ballot.is_ranked:  # first places would mislead
        return []
    labels = views.name_marks(hall.ballot)
    counts = views.count_marks(hall)
    return [
        Text.of("ballot-strong", text=Text.of("hall-group", mark=labels[mark], count=count))
        for mark, count in counts.items()
        if count
    ]


def _back_button(parent: Callback) -> Button:
    return Button(Text("form-back"), parent).as_back()


def _describe_turnout(hall: Hall) -> Text | None:
    """Return the quorum or, once votes come in, their number."""
    ballot = hall.ballot
    present = len(hall.present)
    if ballot.is_open_electronically:
        return Text.of("hall-turnout", voted=len(hall.box.votes), present=present)
    if not hall.has_quorum or hall.stage is MeetingStage.BEFORE:
        return None
    return Text.of("hall-quorum", present=present, eligible=len(hall.box.voters))


def _marking_screen(request: Request, hall: Hall, found: Sequence[int]) -> Screen:
    ballot = hall.ballot
    labels, legend = _fit_labels(request, ballot)
    numbers = _number_voters(request, hall)
    entries = _list_entries(request, hall, found)
    entries.sort(key=lambda entry: numbers[entry.organisation_id])
    heading = Heading(show_question(ballot.question))
    if ballot.verdict:
        heading = replace(heading, status=status_and_terms.status(ballot))
    notes = views.list_question_notes(request, ballot, has_terms=False)

    parent: Callback = callbacks.ShowHands(ballot.id)
    if ballot.opened_at:
        parent = callbacks.ShowAgendaItem(ballot.agenda_item_id)
    return screen(
        heading,
        lines(*notes, *views.list_hints(hall)),
        lines(*legend),
        *_list_voter_blocks(hall, entries, labels, numbers),
        Closing(_prompt(request, hall)),
        buttons=[
            *_list_mark_buttons(ballot, labels | _name_undoings(hall, labels)),
            *_list_count_buttons(hall),
            *(button.in_row(0) for button in views.list_totals_buttons(hall)),
            *views.list_next_round_buttons(request, hall),
            who_came_button(hall.meeting).as_rare(),
            _back_button(parent),
        ],
        source=AskForHands(ballot.id, UNMARKED),
    )


def _number_voters(request: Request, hall: Hall) -> dict[int, int]:
    numbers = number_seats(request, hall.meeting)
    for voter in sorted(hall.box.voter_ids - numbers.keys()):  # it has left the body since
        numbers[voter] = max(numbers.values(), default=0) + 1
    return numbers


def _prompt(request: Request, hall: Hall) -> Text:
    if hall.selected_ids:
        return ask_about_selected(request, hall)
    if hall.ballot.verdict or hall.list_others(ABSTAIN):
        return Text("hall-press-numbers")
    return Text.of("hall-all-marked", count=len(hall.present))


def ask_about_selected(request: Request, hall: Hall) -> Text:
    numbers = _name_selected(request, hall)
    return Text.of("hall-how-selected", numbers=numbers, count=len(hall.selected_ids))


def describe_entry(request: Request, hall: Hall, mark: str) -> Text:
    """Return the toast for giving this mark to the selected: "Nos. 7 and 13: Association"."""
    labels, _legend = _fit_labels(request, hall.ballot)
    label = labels[mark.removeprefix(rules.UNDO)]
    if mark.startswith(rules.UNDO):
        label = Text.of("hall-unticked", mark=label)
    return Text.of("hall-entered", numbers=_name_selected(request, hall), mark=label)


def _name_selected(request: Request, hall: Hall) -> Text:
    numbers = _number_voters(request, hall)
    return _name_numbers(numbers[voter] for voter in hall.selected_ids)


def _name_numbers(numbers: Iterable[int]) -> Text:
    """Return "Nos. 2, 5 and 21", with no more than a page of them."""
    *others, last = map(str, sorted(numbers))
    if len(others) >= MAX_HALL_ITEMS_PER_PAGE:
        others[MAX_HALL_ITEMS_PER_PAGE - 1 :] = ["…"]
    return Text.of("hall-numbers", count=len(others), others=", ".join(others), last=last)


def _name_undoings(hall: Hall, labels: Mapping[str, Text]) -> dict[str, Text]:
    """Where a vote has several hands, offer to take back each that the selected have raised."""
    choices = [hall.get_choice(hall.box.get_voter(voter)) for voter in hall.selected_ids]
    undoings = {}
    for mark, label in labels.items():
        is_raised = any(rules.has_mark(choice, mark) for choice in choices)
        if is_raised and rules.adds_up(hall.ballot, mark):
            undoings[rules.UNDO + mark] = Text.of("hall-untick", mark=label)
    return undoings


def _list_mark_buttons(ballot: Ballot, labels: Mapping[str, Text]) -> list[Button]:
    """Return the buttons, of which those in view never move. Row 0 is under "More"."""
    buttons = []
    rows = _MOTION_ROWS
    if not ballot.is_for_or_against:
        rows = dict.fromkeys(rules.list_marks(ballot), 2) | _CHOICE_ROWS | {ABSENT: 0}
        select_all = Text.of("hall-select-unmarked", marks=ballot.max_marks)
        buttons.append(Button(select_all, SelectUnmarked(ballot.id), row=1))
    for mark, label in {**labels, UNMARKED: Text("hall-clear")}.items():
        buttons.append(Button(label, EnterSelectedHands(ballot.id, mark), row=rows.get(mark, 0)))
    return buttons


def _list_count_buttons(hall: Hall) -> list[Button]:
    """Return the button in view and, if that enters the others, the plain count for "More"."""
    ballot = hall.ballot
    if ballot.verdict:
        return [Button(Text("hall-to-ballot"), AskForHands(ballot.id, ""), row=4).as_primary()]
    close = views.closing_button(hall)
    if bulk := views.list_bulk_buttons(hall):
        return [bulk[0].as_primary().in_row(4), close.as_rare()]
    if hall.list_others(ABSTAIN) or hall.selected_ids:
        close = close.demoted()
    return [close.in_row(4)]


def _fit_labels(request: Request, ballot: Ballot) -> tuple[dict[str, Text], list[Text]]:
    """Return the marks' labels and, if options had to become "Option 1", what these stand for.

    Bare numbers would be taken for those of the organisations.
    """
    labels = views.name_marks(ballot)
    legend = []
    for mark, number in views.number_long_options(request, ballot).items():
        label = Text.of("hall-option-number", number=number)
        legend.append(Text.of("hall-legend", label=label, option=labels[mark]))
        labels[mark] = label
    absent = labels.pop(ABSENT)
    labels |= {SILENT: Text("hall-silent"), ABSENT: absent, UNMARKED: Text("hall-no-vote")}
    return labels, legend


def _list_entries(request: Request, hall: Hall, found: Sequence[int]) -> list[RollEntry]:
    """Return those who were found, or else those present. One marked as away keeps its number."""
    listed_ids = set(found)
    if not found:
        listed_ids = list_in_hall_ids(request, hall.meeting.id)
        listed_ids |= {entry.organisation_id for entry in hall.present}
        listed_ids |= hall.selected_ids
    return [entry for entry in hall.box.voters if entry.organisation_id in listed_ids]


def _list_groups(hall: Hall, entry: RollEntry) -> list[str]:
    """Return the marks under which an organisation is listed."""
    if choice := hall.get_choice(entry):
        return split_marks(choice)
    if not entry.is_present:
        return [ABSENT]
    if hall.ballot.has_public_votes or hall.is_silent(entry):
        return [SILENT]
    return [UNMARKED]


def _list_voter_blocks(
    hall: Hall, entries: Sequence[RollEntry], labels: Mapping[str, Text], numbers: Mapping[int, int]
) -> list[Block]:
    """List the names under their marks.

    If a name could stand in several groups or move to another page, the groups have only numbers.
    """
    selected_ids = hall.selected_ids
    has_pages = len(entries) > MAX_HALL_ITEMS_PER_PAGE

    def to_row(entry: RollEntry) -> Row:
        voter = entry.organisation_id
        select = SelectVoter(hall.ballot.id, voter)
        row = Row(entry.name, link=select, number=numbers[voter], is_chosen=voter in selected_ids)
        if row.is_chosen:
            row = replace(row, title=Text.of("ballot-strong", text=entry.name))
        if hall.has_pressed(entry):
            row = replace(row, title=joined(entry.name, Text("hall-pressed")))
        if has_pages or hall.ballot.is_ranked:
            row = replace(row, status=joined(*map(labels.get, _list_groups(hall, entry))))
        return row

    tables: list[Block] = []
    summaries = []
    for mark, label in labels.items():
        if group := [entry for entry in entries if mark in _list_groups(hall, entry)]:
            caption = Text.of("hall-group", mark=label, count=len(group))
            tables.append(Table(group, to_row, caption=caption))
            members = _name_numbers(numbers[entry.organisation_id] for entry in group)
            summaries.append(Text.of("hall-legend", label=caption, option=members))
    if has_pages or hall.ballot.max_marks > 1:
        return [lines(*summaries), Table(entries, to_row)]
    return tables
