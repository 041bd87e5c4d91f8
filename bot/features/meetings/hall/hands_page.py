"""The page on which a ballot is held in the hall: its item, with the motion and the hands."""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import show_question
from bot.features.assembly.counting.rules import count_box
from bot.features.assembly.models import ABSTAIN, AGAINST, FOR, MeetingStage, RollEntry, Threshold
from bot.features.ballots.links import reading_buttons
from bot.features.ballots.status_and_terms import option_line
from bot.features.ballots.verdict_and_bars import worded_result
from bot.features.meetings.agenda import cards
from bot.features.meetings.agenda.item_state import load_item_state
from bot.features.meetings.hall import rules, views
from bot.features.meetings.hall.callbacks import AskForHands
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
    Look,
    Row,
    Screen,
    Status,
    StatusTone,
    Table,
    Text,
    lines,
)

_COLUMNS = (Column(Text("hall-column-name")), Column(Text("hall-column-vote")))
_SEGMENT_LABELS = {
    FOR: Text("hall-segment-for"),
    AGAINST: Text("hall-segment-against"),
    ABSTAIN: Text("hall-segment-abstain"),
    ABSENT: Text("hall-segment-absent"),
}
_TONES: dict[str | None, StatusTone] = {FOR: "good", AGAINST: "bad"}


def hall_page(request: Request, hall: Hall, mark: str = "") -> Screen:
    """Return the page of a ballot that is neither final nor cancelled."""
    ballot = hall.ballot
    is_filtered = mark == UNMARKED and ballot.is_open
    state = load_item_state(request, request.store.agenda.get(ballot.agenda_item_id))

    source: callbacks.ShowHands | AskForHands = callbacks.ShowHands(ballot.id)
    if mark:
        source = AskForHands(ballot.id, mark)

    blocks = _list_ballot_blocks(request, hall, mark)
    if hall.is_marking(mark):
        mark = rules.mark_or_first(ballot, mark)
        if not ballot.is_for_or_against:
            blocks.append(views.mark_options(ballot, views.name_marks(ballot), mark))
        blocks.append(_hands_table(hall, mark, is_filtered=is_filtered))
        if ballot.opened_at and not is_filtered:
            blocks.append(_absent_table(hall))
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


def _list_ballot_blocks(request: Request, hall: Hall, mark: str) -> list[Block]:
    """Return the motion with the figures so far or, once it is counted, the verdict."""
    ballot = hall.ballot
    buttons = _list_next_steps(request, hall, mark)
    hints = views.list_hints(hall)
    if hall.has_table:
        hints.append(_hint_on_hands(hall, mark))
    if ballot.verdict:
        verdict, numbers = worded_result(ballot, count_box(ballot, hall.box))
        return [replace(verdict, text=lines(verdict.text, *hints), buttons=buttons), *numbers]

    notes = views.list_question_notes(request, ballot, has_terms=not _shows_needed(hall))
    if not hall.is_marking(mark):
        notes += map(option_line, ballot.options)
    tone: StatusTone = "active" if ballot.is_open else "neutral"
    title = Text("hall-is-open") if ballot.is_open or mark else Text("hall-is-prepared")
    motion = Callout(tone, title, show_question(ballot.question), lines(*notes, *hints), buttons)
    if ballot.is_open_electronically and hall.present:
        return [motion, _figures(hall)]
    return [motion]


def _hint_on_hands(hall: Hall, mark: str) -> Text:
    ballot = hall.ballot
    if not hall.is_marking(mark):
        return Text("hall-how")
    if ballot.verdict:
        return Text("hall-hint-counted")
    if mark == FOR:
        return Text("hall-who-for")
    if hall.awaits_hands_for or (ballot.is_for_or_against and not ballot.opened_at):
        return Text("hall-hint-hands")
    hint = Text("hall-hint")
    if ballot.is_open and hall.stage is MeetingStage.RUNNING:
        hint = Text("hall-hint-open")
    if rules.adds_up(ballot, rules.mark_or_first(ballot, mark)):
        return hint
    return Text.of("hall-hint-others-count", hint=hint)


def _list_next_steps(request: Request, hall: Hall, mark: str) -> list[Button]:
    """Return the buttons under the motion, the primary one first."""
    if hall.is_marking(mark):
        mark = rules.mark_or_first(hall.ballot, mark)
        label = views.name_marks(hall.ballot)[mark]
        return views.list_marking_steps(request, hall, mark, label)
    actions = [*views.list_actions(request, hall), *views.list_amend_buttons(hall)]
    return views.with_primary_first(hall, [*actions, views.closing_button(hall)])


def _shows_needed(hall: Hall) -> bool:
    """Return whether the hands in favour can be held against the number that adopts a motion."""
    ballot = hall.ballot
    has_only_hands = ballot.is_for_or_against and hall.has_table and not ballot.is_pressed
    return has_only_hands and hall.has_quorum and ballot.terms.threshold is not Threshold.PLURALITY


def _figures(hall: Hall) -> Figures:
    """Count a motion's hands. Votes that were pressed are only counted together until the close."""
    ballot = hall.ballot
    votes = hall.box.votes.values()
    present = len(hall.present)
    if not (ballot.is_for_or_against and hall.has_table):
        unit = Text.of("of-total", total=present)
        voted = len(votes)
        return Figures([Figure(Text("hall-voted"), voted, unit, done=voted, total=present)])

    hands = hall.hands
    pressed_count = len(votes) - len(hands)
    in_favour = Figure(_SEGMENT_LABELS[FOR], hands.count(FOR))
    if _shows_needed(hall):
        needed = count_box(ballot, hall.box).needed
        in_favour = replace(in_favour, unit=Text.of("hall-needed", needed=needed))
    figures = [
        in_favour,
        Figure(_SEGMENT_LABELS[AGAINST], hands.count(AGAINST)),
        Figure(_SEGMENT_LABELS[ABSTAIN], hands.count(ABSTAIN)),
    ]
    if pressed_count:
        figures.append(Figure(Text("hall-pressed-count"), pressed_count))
    figures.append(Figure(Text("hall-no-vote"), len(hall.box.awaited_in_hall)))
    return Figures(figures)


def _hands_table(hall: Hall, mark: str, *, is_filtered: bool) -> Table[RollEntry]:
    """Return the voters who are present, by name. A hand moves no row."""
    ballot = hall.ballot
    entries = hall.present
    filters = []
    if ballot.is_open:
        unmarked = hall.box.awaited_in_hall
        show_all = callbacks.ShowHands(ballot.id)
        show_unmarked = AskForHands(ballot.id, UNMARKED)
        filters = [
            Button(Text("hall-all"), show_all, is_chosen=not is_filtered, count=len(entries)),
            Button(Text("hall-no-vote"), show_unmarked, is_chosen=is_filtered, count=len(unmarked)),
        ]
        if is_filtered:
            entries = unmarked
    # Segments hold a motion's marks. The options of a choice are long, and get a menu.
    look = Look.GRID if ballot.is_for_or_against else Look.PLAIN
    return Table(
        entries,
        lambda entry: _row(hall, entry, mark),
        _COLUMNS,
        look=look,
        filters=filters,
        search=Text("attendance-search"),
    )


def _absent_table(hall: Hall) -> Table[RollEntry]:
    """Return the other voters, each with a menu: a latecomer's hand can still be entered."""

    def to_row(entry: RollEntry) -> Row:
        menu = views.list_hand_buttons(hall, entry, views.name_marks(hall.ballot))
        avatar = Avatar(entry.name, is_organisation=True)
        return Row(entry.name, lead=avatar, status=Choice(Text("hall-enter-late"), menu))

    absent = [entry for entry in hall.box.voters if not entry.is_present]
    return Table(absent, to_row, caption=Text("hall-absent-voters"))


def _row(hall: Hall, entry: RollEntry, asked_mark: str) -> Row:
    ballot = hall.ballot
    avatar = Avatar(entry.name, is_organisation=True)
    vote = views.describe_vote(hall, entry)
    if hall.has_pressed(entry):
        return Row(entry.name, [vote], lead=avatar)
    if not ballot.is_for_or_against:
        menu = views.list_hand_buttons(hall, entry, views.name_marks(ballot))
        tick = []
        if not rules.has_mark(hall.get_choice(entry), asked_mark):
            tick = views.list_hand_buttons(hall, entry, {asked_mark: Text("hall-tick")})
        return Row(entry.name, [Choice(vote, menu)], buttons=tick, lead=avatar)

    choice = hall.get_choice(entry)
    segments = []
    for mark, label in _SEGMENT_LABELS.items():
        for button in views.list_hand_buttons(hall, entry, {mark: label}):
            segments.append(replace(button, label=label, is_chosen=mark == choice))
    state = Status(vote, _TONES.get(choice, "neutral"))
    return Row(entry.name, [Choice(state, segments)], lead=avatar)
