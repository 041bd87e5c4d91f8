"""The chat's two screens of a ballot in the hall: how they vote, and whose hands are raised."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import show_question, show_title
from bot.features.assembly.counting.rules import count_box
from bot.features.assembly.models import (
    ABSTAIN,
    AGAINST,
    BUILT_IN_CHOICES,
    FOR,
    Ballot,
    RollEntry,
    Stage,
)
from bot.features.assembly.operations.votes import is_taking_votes
from bot.features.ballots import status_and_terms
from bot.features.ballots.links import card_button, reading_buttons
from bot.features.ballots.sending_to_phones import was_sent
from bot.features.ballots.verdict_and_bars import result_blocks
from bot.features.meetings.hall import rules, views
from bot.features.meetings.hall.callbacks import AskForHands, EnterHand, EnterOtherHands, PutToVote
from bot.features.meetings.hall.rules import ABSENT
from bot.features.meetings.hall.state import Hall
from bot.features.people.organisations.rules import name_sort_key
from bot.framework.callbacks import Callback
from bot.framework.chat_layout.sizes import label_width, max_label_width
from bot.framework.forms.questions import in_user_language
from bot.framework.request import Request
from bot.framework.screen import (
    Block,
    Button,
    Closing,
    Folded,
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

MAX_NAMED_OPTIONS = 6
"""More options than this are called "Option 1" on their buttons, which fits three to a row."""

_MOTION_MARKS = {
    FOR: Text("hall-mark-for"),
    AGAINST: Text("hall-mark-against"),
    ABSTAIN: Text("hall-mark-abstain"),
}


def chat_screen(request: Request, hall: Hall, mark: str = "", found: Sequence[int] = ()) -> Screen:
    """Return the screen of a ballot that is neither final nor cancelled.

    Args:
        mark: What a number enters; by default the first of `list_marks`.
        found: The ids of the only organisations to list, after a search.
    """
    ballot = hall.ballot
    is_on_phones = not (mark and hall.has_table) and _is_on_phones(request, hall)
    if found or (hall.is_marking(mark) and not is_on_phones):
        mark = rules.mark_or_first(ballot, mark)
        shown = _marking_screen(request, hall, mark, found)
    else:
        shown = _steps_screen(request, hall, is_on_phones=is_on_phones)
    if ballot.is_open and not found:  # a refresh would replace what was found with the whole list
        shown = replace(shown, live=shown.source)
    search = AskForHands(ballot.id, rules.mark_or_first(ballot, mark))
    return replace(shown, text_input=TextInput(search))


def _is_on_phones(request: Request, hall: Hall) -> bool:
    is_open = is_taking_votes(request, hall.meeting, hall.ballot)
    return is_open and not hall.awaits_hands_for and was_sent(request, hall.ballot)


def _steps_screen(request: Request, hall: Hall, *, is_on_phones: bool) -> Screen:
    """Ask how a prepared ballot is held, or follow one that is on phones or on paper."""
    ballot = hall.ballot
    notes = views.list_question_notes(request, ballot, has_terms=True)
    notes += [Text.of("hall-option", option=show_title(option)) for option in ballot.options]
    blocks: list[Block] = [
        Heading(show_question(ballot.question), summary=_describe_turnout(hall)),
        lines(*notes),
        Closing(lines(*views.list_hints(hall))),
    ]
    if ballot.verdict:
        blocks += result_blocks(ballot, count_box(ballot, hall.box))
    actions = views.list_actions(request, hall)
    if hall.has_table and actions:
        blocks.append(Closing(Text("hall-how")))
    if is_on_phones:
        blocks.append(Closing(Text("hall-sent")))
        actions += _list_hands_after_phones(hall)
    if ballot.is_open_electronically:  # only an organiser's screen is live
        actions.append(Button(Text("hall-refresh"), callbacks.ShowHands(ballot.id)))

    buttons = _arrange_steps(hall, actions)
    buttons.append(_back_button(callbacks.ShowAgendaItem(ballot.agenda_item_id)))
    shown = screen(*blocks, buttons=buttons, source=callbacks.ShowHands(ballot.id))
    turnout = _describe_turnout(hall)
    if ballot.is_open and turnout:  # "Refresh" gets an answer even if nothing has changed
        return shown.with_toast(turnout)
    return shown


def _list_hands_after_phones(hall: Hall) -> list[Button]:
    if not hall.has_table:
        return []
    mark_hands = views.mark_hands_button(hall.ballot)
    if not (hall.may_be_unanimous and hall.box.votes):
        return [mark_hands]
    # The card's button lifts "The others are for" above the item's button that leads here.
    others_for = views.list_others_for_buttons(hall)[:1]
    return [*others_for, mark_hands, card_button(hall.ballot)]


def _arrange_steps(hall: Hall, actions: Sequence[Button]) -> list[Button]:
    """Give each action a row, above the ways to edit or count the ballot.

    Those that open it share the third row from the bottom. The buttons that lead here stand higher
    or lower, so the second tap of a double tap misses them.
    """
    ballot = hall.ballot
    if not ballot.opened_at:
        actions = [*reading_buttons(ballot), *actions]
    opening_row = len(actions) + 1
    buttons = []
    for row, action in enumerate(actions, 1):
        can_open = isinstance(action.callback, EnterOtherHands | PutToVote)
        buttons.append(action.in_row(opening_row if can_open and not ballot.opened_at else row))
    for button in [*views.list_amend_buttons(hall), views.closing_button(hall)]:
        buttons.append(button.in_row(opening_row + 1))
    return buttons


def _back_button(parent: Callback) -> Button:
    return Button(Text("form-back"), parent).as_back()


def _describe_turnout(hall: Hall) -> Text | None:
    """Return the quorum or, once votes come in, their number; nothing after the count."""
    ballot = hall.ballot
    if ballot.verdict or hall.stage is Stage.BEFORE:
        return None
    present = len(hall.present)
    if hall.awaits_hands_for:
        hands = hall.hands
        return Text.of("hall-hands", against=hands.count(AGAINST), abstaining=hands.count(ABSTAIN))
    if ballot.is_open_electronically:
        return Text.of("hall-turnout", voted=len(hall.box.votes), present=present)
    if not hall.has_quorum:
        return None
    return Text.of("hall-quorum", present=present, eligible=len(hall.box.voters))


def _marking_screen(request: Request, hall: Hall, mark: str, found: Sequence[int]) -> Screen:
    ballot = hall.ballot
    labels, legend = _fit_labels(request, ballot)
    notes = views.list_question_notes(request, ballot, has_terms=False)
    heading = Heading(show_question(ballot.question), summary=_describe_turnout(hall))
    if ballot.verdict:
        heading = replace(heading, status=status_and_terms.status(ballot))
    blocks: list[Block] = [heading, lines(*notes, *views.list_hints(hall))]
    if not ballot.is_for_or_against:
        blocks += [lines(*legend), Folded(status_and_terms.terms_note(request, ballot))]

    buttons = _list_marking_buttons(request, hall, mark, labels[mark])
    entries = _list_entries(request, hall, found)
    if len(found) == 1:
        [entry] = entries
        blocks.append(Closing(joined(entry.name, views.describe_vote(hall, entry))))
        buttons += map(Button.as_option, views.list_hand_buttons(hall, entry, labels))
    else:
        options = views.mark_options(ballot, labels, mark)
        if ballot.is_for_or_against and not ballot.verdict and mark in {AGAINST, ABSTAIN}:
            against, abstain, *seldom_used = options.buttons
            options = replace(options, buttons=[against, abstain])
            buttons += map(Button.as_rare, seldom_used)
        blocks.append(Table(entries, lambda each: _row(hall, each, mark, labels), is_numbered=True))
        blocks.append(replace(options, note=Text("attendance-press-number")))

    parent: Callback = callbacks.ShowHands(ballot.id)
    if ballot.opened_at:
        parent = callbacks.ShowAgendaItem(ballot.agenda_item_id)
    source = AskForHands(ballot.id, mark)
    return screen(*blocks, buttons=[*buttons, _back_button(parent)], source=source)


def _list_marking_buttons(request: Request, hall: Hall, mark: str, label: Text) -> list[Button]:
    ballot = hall.ballot
    buttons = views.list_marking_steps(request, hall, mark, label)
    if rules.adds_up(ballot, mark) and not ballot.verdict:
        # Always two rows, or the count would take the place of "The others" once that is pressed.
        others = (each for each in buttons if isinstance(each.callback, EnterOtherHands))
        refresh = Button(Text("hall-refresh"), AskForHands(ballot.id, mark))
        return [views.closing_button(hall).in_row(1), next(others, refresh).in_row(2)]
    if ballot.is_open and hall.awaits_hands_for:  # the first of them counts it
        buttons[1:] = map(Button.as_rare, buttons[1:])
    return buttons


def _fit_labels(request: Request, ballot: Ballot) -> tuple[dict[str, Text], list[Text]]:
    """Return the marks' labels and, if options had to become "Option 1", what these stand for.

    Bare numbers would be taken for those of the organisations.
    """
    labels = views.name_marks(ballot)
    option_marks = [mark for mark in labels if mark not in {*BUILT_IN_CHOICES, ABSENT}]
    widths = [label_width(in_user_language(request, labels[mark])) for mark in option_marks]
    legend = []
    if len(widths) > MAX_NAMED_OPTIONS or max(widths, default=0) > max_label_width(2):
        for number, mark in enumerate(option_marks, 1):
            label = Text.of("hall-option-number", number=number)
            legend.append(Text.of("hall-legend", label=label, option=labels[mark]))
            labels[mark] = label
    return labels, legend


def _list_entries(request: Request, hall: Hall, found: Sequence[int]) -> list[RollEntry]:
    """Return those who were found, or else those present. One marked as away keeps its number."""
    listed_ids = set(found)
    if not found:
        seats = request.store.seats.list_for(hall.meeting.id)
        listed_ids = {seat.organisation_id for seat in seats if seat.is_in_hall}
        listed_ids |= {entry.organisation_id for entry in hall.present}
    entries = [entry for entry in hall.box.voters if entry.organisation_id in listed_ids]
    return sorted(entries, key=lambda entry: name_sort_key(entry.name))


def _row(hall: Hall, entry: RollEntry, mark: str, labels: Mapping[str, Text]) -> Row:
    """Return a row whose number sets `mark`, or takes it off. A pressed vote has no number."""
    if hall.has_pressed(entry):
        return Row(entry.name, status=Text("hall-mark-pressed"), is_chosen=False)
    choice = hall.get_choice(entry)
    is_ticked = rules.has_mark(choice, mark)
    names = _MOTION_MARKS if hall.ballot.is_for_or_against else labels
    status = joined(*(name for each, name in names.items() if rules.has_mark(choice, each)))
    if not entry.is_present:
        status = Text("hall-mark-absent")
    return Row(
        entry.name,
        link=EnterHand(hall.ballot.id, entry.organisation_id, int(not is_ticked), mark),
        status=status,
        is_chosen=is_ticked or choice in {AGAINST, ABSTAIN},
    )
