"""An agenda item as a section of the draft minutes: its print, and the ways to add to it."""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import show_question
from bot.features.assembly.models import AgendaItem, Ballot
from bot.features.ballots.links import list_correction_buttons
from bot.features.decisions.typed import split_off_vote, split_resolutions
from bot.features.decisions.views import ask_when_decided, typed_resolution_rows
from bot.features.meetings.agenda.item_buttons import add_vote_button
from bot.features.meetings.agenda.item_state import ItemState, is_on_web, load_item_state
from bot.features.meetings.hall import views
from bot.features.meetings.hall.handlers import show_hands
from bot.features.meetings.hall.hands_page import draft_hands_page
from bot.features.meetings.hall.state import load_hall
from bot.features.minutes.draft import is_typed_up_on_page, print_item
from bot.features.minutes.page import minutes_screen
from bot.features.minutes.summary import MAX_REFERENCE_CHARS, excerpt, show_reference
from bot.framework.permissions import Permission
from bot.framework.records import access
from bot.framework.records.callbacks import EditRecord
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Button,
    Callout,
    Heading,
    Marker,
    Screen,
    Text,
    TextInput,
    lines,
    screen,
)

routes = Routes(Permission.RUN_MEETING, section=callbacks.ShowMeetings, marker=Marker.MEETING)


@routes.page(callbacks.ShowDraftItem)
def show_draft_item(request: Request, agenda_item: AgendaItem) -> Screen:
    """Show the item's section or, where there is no draft page, the card of its meeting."""
    state = load_item_state(request, agenda_item)
    is_issued = request.store.minutes.find_latest(state.meeting.id) is not None
    if is_issued or not (state.is_runner and is_on_web(request)):
        return access.show_card(request, state.meeting)

    title = Text.of("as-is", text=f"{agenda_item.number}. {agenda_item.title}")
    edit = Button(Text("record-edit"), EditRecord.of(agenda_item))
    uncounted = [ballot for ballot in state.ballots if ballot.is_prepared or ballot.is_open]
    section = screen(
        Heading(title, link=edit),
        *print_item(request, state.meeting, agenda_item),
        ask_when_decided(request, agenda_item),
        *_offer_typed_votes(agenda_item),
        *(_ask_for_votes(request, state, ballot) for ballot in uncounted),
        buttons=_list_buttons(state),
        source=callbacks.ShowDraftItem(agenda_item.id),
    )
    if not state.is_minuting:
        return section
    note = TextInput(
        callbacks.AddNote(agenda_item.id),
        Text("item-note-field"),
        Text("item-note-save"),
        is_saved_with_page=True,
    )
    return replace(section, text_input=note)


@routes.page(callbacks.ShowDraftHands)
def show_draft_hands(request: Request, ballot: Ballot, is_correction: int) -> Screen:
    """Show a ballot's hands until there are none to mark, and then the draft again."""
    meeting = request.store.meetings.get(ballot.meeting_id)
    if not is_typed_up_on_page(request, meeting) or ballot.is_final_or_cancelled:
        return show_hands(request, ballot)
    hall = load_hall(request, meeting, ballot)
    if not hall.has_table or (ballot.verdict and not is_correction):
        return minutes_screen(request, meeting)
    source = callbacks.ShowDraftHands(ballot.id, is_correction)
    return replace(draft_hands_page(request, hall), source=source)


def _offer_typed_votes(item: AgendaItem) -> list[Callout]:
    """Warn of each resolution that tells how the vote went, but would print "without a vote"."""
    offers = []
    for row, text in zip(typed_resolution_rows([item]), split_resolutions(item), strict=True):
        _words, remarks = split_off_vote(text)
        if remarks:
            title = Text.of("item-draft-typed-vote", words="; ".join(remarks))
            record = Button(Text("typed-record-vote"), row.link)
            effect = Text("item-draft-not-voted")
            offers.append(Callout("warning", title, text=effect, buttons=[record]))
    return offers


def _ask_for_votes(request: Request, state: ItemState, ballot: Ballot) -> Callout:
    """Return a ballot that has no count, and so is not printed, with the ways to give it one."""
    hall = load_hall(request, state.meeting, ballot)
    buttons = [step.demoted() for step in views.list_steps(request, hall)]
    if hall.has_table:
        buttons.append(Button(Text("hall-mark-hands"), callbacks.ShowDraftHands(ballot.id, 0)))
    title = Text("hall-is-open") if ballot.is_open else Text("hall-is-prepared")
    hints = lines(*views.list_hints(hall))
    return Callout("warning", title, show_question(ballot.question), hints, buttons)


def _list_corrections(ballot: Ballot) -> list[Button]:
    buttons = list_correction_buttons(ballot)
    if ballot.paper_count:
        return buttons
    hands = callbacks.ShowDraftHands(ballot.id, 1)
    return [replace(button, callback=hands) for button in buttons]


def _list_buttons(state: ItemState) -> list[Button]:
    """Return the buttons that add a vote or an action item, and those that correct them."""
    item = state.item
    buttons = []
    resolutions = typed_resolution_rows([item])
    for text, row in zip(split_resolutions(item), resolutions, strict=True):
        _words, remarks = split_off_vote(text)
        if remarks:  # `_offer_typed_votes` has its button
            continue
        label = Text("typed-record-vote")
        if len(resolutions) > 1:
            words = excerpt(text, MAX_REFERENCE_CHARS)
            label = Text.of("item-draft-record-vote", words=words)
        buttons.append(Button(label, row.link))
    if not resolutions:
        buttons.append(add_vote_button(item))
    buttons.append(Button(Text("item-actions-add"), callbacks.NewActionItems(item.id)))

    for ballot in state.ballots:
        for correct in _list_corrections(ballot):
            if len(state.ballots) == 1:
                buttons.append(correct)
            else:
                label = Text.of("item-draft-correct-count", words=show_reference(ballot.question))
                buttons.append(replace(correct, label=label))
    for action_item in state.action_items:
        words = excerpt(action_item.text, MAX_REFERENCE_CHARS)
        label = Text.of("item-draft-edit-action", words=words)
        buttons.append(Button(label, EditRecord.of(action_item)))
    return [button.as_common() for button in buttons]


FEATURE = routes.feature()
