"""The page on which a ballot is held in the hall: its item, with the motion and the hands."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import show_question
from bot.features.assembly.counting.rules import count_box
from bot.features.assembly.models import AGAINST, FOR, RollEntry
from bot.features.ballots.links import reading_buttons
from bot.features.ballots.status_and_terms import choice_text, numbered, option_line
from bot.features.ballots.verdict_and_bars import has_threshold, worded_result
from bot.features.meetings.agenda import cards
from bot.features.meetings.agenda.item_state import load_item_state
from bot.features.meetings.hall import rules, views
from bot.features.meetings.hall.callbacks import (
    AskForHands,
    EnterHand,
    EnterOtherHands,
    NewAmendment,
)
from bot.features.meetings.hall.rules import ABSENT, UNMARKED
from bot.features.meetings.hall.state import Hall
from bot.framework.records.callbacks import EditRecord, RemoveRecord
from bot.framework.request import Request
from bot.framework.screen import (
    Avatar,
    Block,
    Button,
    Callout,
    Choice,
    Column,
    Figure,
    Figures,
    Heading,
    Look,
    Row,
    Screen,
    Status,
    StatusTone,
    Table,
    Text,
    lines,
    screen,
)

_COLUMNS = (Column(Text("hall-column-name")), Column(Text("hall-column-vote")))
_GROUP_LABELS = {
    "": Text("hall-present-voters"),
    UNMARKED: Text("hall-no-vote"),
    ABSENT: Text("hall-absent-voters"),
}
_TONES: dict[str | None, StatusTone] = {FOR: "good", AGAINST: "bad"}


def hall_page(request: Request, hall: Hall, mark: str = "") -> Screen:
    """Return the page of a ballot that is neither final nor cancelled.

    Args:
        mark: "unmarked" or "absent" lists those organisations in place of all who are present.
    """
    ballot = hall.ballot
    state = load_item_state(request, request.store.agenda.get(ballot.agenda_item_id))

    source: callbacks.ShowHands | AskForHands = callbacks.ShowHands(ballot.id)
    if mark:
        source = AskForHands(ballot.id, mark)

    numbers = {}
    blocks: list[Block] = [_motion(request, hall)]
    if _shows_tallies(hall):
        numbers = views.number_long_options(request, ballot)
        blocks.append(_tallies(hall, numbers))
    elif ballot.is_open_electronically:
        blocks.append(_turnout(hall))
    if hall.has_table:
        blocks += [_bulk_menu(hall), _hands_table(hall, numbers, mark)]
    notes = []
    if state.item.has_notes:
        notes = cards.notes_blocks(request, state)
    ballots = [*state.ballots, *state.ballots_left_open]
    ballot_list = Table(ballots, cards.ballot_row, caption=Text("item-ballots"))
    blocks.append(cards.item_aside(request, state, *notes, ballot_list))
    page = cards.item_card(request, state, blocks)
    page = replace(page, buttons=_list_head_buttons(hall, page), source=source, live=None)
    if ballot.opened_at:
        return page
    # Here "Edit" means the motion, so the item's own is left to its page.
    of_item = (EditRecord.of(state.item), RemoveRecord.of(state.item))
    return page.keep_buttons(lambda button: button.callback not in of_item)


def draft_hands_page(request: Request, hall: Hall) -> Screen:
    """Return only the motion and the hands of those present, as a step of the draft minutes."""
    ballot = hall.ballot
    item = request.store.agenda.get(ballot.agenda_item_id)
    to_draft = callbacks.ShowMinutes(ballot.meeting_id)
    card = callbacks.ShowBallot(ballot.id)
    motion = _motion(request, hall)
    leading_away = (card, NewAmendment(ballot.id))
    steps = [button for button in motion.buttons if button.callback not in leading_away]
    if ballot.verdict:
        steps.append(Button(Text("hall-to-draft"), to_draft).as_primary())

    numbers = {}
    blocks: list[Block] = [replace(motion, buttons=steps)]
    if _shows_tallies(hall):
        numbers = views.number_long_options(request, ballot)
        blocks.append(_tallies(hall, numbers))
    blocks += [_bulk_menu(hall), replace(_hands_table(hall, numbers, ""), filters=())]
    page = screen(
        Heading(Text.of("as-is", text=f"{item.number}. {item.title}")),
        *blocks,
        buttons=[Button(Text("minutes-draft"), to_draft).as_back()],
    )
    replaced = [callbacks.ShowHands(ballot.id), callbacks.ShowAgendaItem(item.id), card]
    return replace(page, replaces=replaced)


def _list_head_buttons(hall: Hall, item_page: Screen) -> tuple[Button, ...]:
    """Return the item's buttons. None is primary: the next step is under the motion."""
    ballot = hall.ballot
    buttons = []
    if not ballot.is_open:  # while it is open, this is the item's page
        buttons.append(
            Button(Text("hall-to-item"), callbacks.ShowAgendaItem(ballot.agenda_item_id))
        )
    if not ballot.opened_at:
        buttons += reading_buttons(ballot)
    for button in item_page.buttons:
        if button.callback != callbacks.ShowHands(ballot.id):
            buttons.append(button.demoted())
    return tuple(buttons)


def _shows_tallies(hall: Hall) -> bool:
    """Return whether the choices have figures. In a ranking, first places would mislead."""
    return hall.has_table and not hall.ballot.is_ranked


def _motion(request: Request, hall: Hall) -> Callout:
    """Return the motion or, once it is counted, the verdict, with the ways to go on."""
    ballot = hall.ballot
    buttons = views.list_steps(request, hall)
    hints = views.list_hints(hall)
    if ballot.verdict:
        verdict, _numbers = worded_result(ballot, count_box(ballot, hall.box))
        return replace(verdict, text=lines(verdict.text, *hints), buttons=buttons)

    notes = views.list_question_notes(request, ballot, has_terms=not ballot.is_for_or_against)
    if hall.may_be_unanimous:
        hints.append(Text("hall-hint-hands"))
    for option in ballot.options:
        if option.typed_resolution or not _shows_tallies(hall):
            notes.append(option_line(option))
    motion = Callout(
        "neutral",
        Text("hall-is-prepared"),
        show_question(ballot.question),
        lines(*notes, *hints),
        buttons,
    )
    if ballot.is_open:
        return replace(motion, tone="active", title=Text("hall-is-open"))
    return motion


def _turnout(hall: Hall) -> Figures:
    voted = len(hall.box.votes)
    present = len(hall.present)
    unit = Text.of("of-total", total=present)
    return Figures([Figure(Text("hall-voted"), voted, unit, done=voted, total=max(present, 1))])


def _tallies(hall: Hall, numbers: Mapping[str, int]) -> Figures:
    """Return each choice's votes so far. An option that the rows call by a number has it here."""
    ballot = replace(hall.ballot, terms=hall.terms)
    labels = views.name_marks(ballot)
    for mark, number in numbers.items():
        labels[mark] = numbered(number, labels[mark])
    figures = [Figure(labels[mark], count) for mark, count in views.count_marks(hall).items()]
    if ballot.is_for_or_against and has_threshold(ballot):
        needed = Text.of("hall-needed", needed=count_box(ballot, hall.box).needed)
        figures[0] = replace(figures[0], unit=needed)
    if not ballot.verdict:
        figures.append(Figure(Text("hall-no-vote"), len(hall.box.awaited_in_hall)))
    return Figures(figures)


def _bulk_menu(hall: Hall) -> Table[Row]:
    """Return the one control that gives an option to all the others. A motion has a button."""
    ballot = hall.ballot
    buttons = []
    for mark, label in views.name_marks(ballot).items():
        if mark != ABSENT and (others := hall.list_others(mark)):
            text = Text.of("hall-others", choice=label, count=len(others))
            buttons.append(Button(text, EnterOtherHands(ballot.id, mark)))
    rows = []
    if buttons and not (ballot.is_for_or_against or ballot.verdict):
        menu = Choice(Status(Text("hall-others-choose"), "active"), buttons)
        rows.append(Row(Text("hall-others-alike"), status=menu))
    return Table(rows, lambda row: row)


def _hands_table(hall: Hall, numbers: Mapping[str, int], shown_group: str) -> Table[RollEntry]:
    """Return one row for each voter. Among those present, a hand moves no row."""
    ballot = hall.ballot
    groups = {
        "": hall.present,
        UNMARKED: hall.box.awaited_in_hall,
        ABSENT: [entry for entry in hall.box.voters if not entry.is_present],
    }
    if shown_group not in groups:
        shown_group = ""
    filters = []
    for group, label in _GROUP_LABELS.items():
        show = AskForHands(ballot.id, group)
        filters.append(
            Button(label, show, is_chosen=group == shown_group, count=len(groups[group]))
        )

    labels = views.name_marks(ballot) | {ABSENT: Text("hall-segment-absent")}
    for mark, number in numbers.items():
        labels[mark] = Text.of("as-is", text=str(number))
    return Table(
        groups[shown_group],
        lambda entry: _row(hall, entry, labels),
        _COLUMNS,
        look=Look.GRID,
        filters=filters,
        search=Text("attendance-search"),
    )


def _row(hall: Hall, entry: RollEntry, labels: Mapping[str, Text]) -> Row:
    """Return an organisation with a button for each mark. Pressing a ticked one takes it back."""
    ballot = hall.ballot
    row = Row(entry.name, lead=Avatar(entry.name, is_organisation=True))
    if entry.organisation_id in hall.barred_ids:
        return replace(row, details=[Text("attendance-mark-former")])
    choice = hall.get_choice(entry)
    vote = Text("hall-no-vote")
    if choice:
        vote = choice_text(ballot, choice)
    if hall.has_pressed(entry):
        return replace(row, details=[Text.of("hall-pressed-choice", choice=vote)])
    if ballot.is_ranked:  # the buttons cannot show the order
        row = replace(row, status=vote)

    segments = []
    for mark, label in labels.items():
        is_ticked = rules.has_mark(choice, mark)
        toggle = EnterHand(ballot.id, entry.organisation_id, int(not is_ticked), mark)
        if mark != ABSENT or entry.is_present:
            segments.append(Button(label, toggle, is_chosen=is_ticked))
    return replace(row, details=[Choice(Status(vote, _TONES.get(choice, "neutral")), segments)])
