"""The screen of an agenda item, and the agenda's parts of the meeting's card."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from bot.features.assembly import callbacks
from bot.features.assembly.action_items.services import list_visible
from bot.features.assembly.agenda import rules, services
from bot.features.assembly.attendance import cards as attendance_cards
from bot.features.assembly.ballot_words import (
    show_question,
)
from bot.features.assembly.ballots import views as ballot_views
from bot.features.assembly.counting.rules import is_unsettled, needs_next_round
from bot.features.assembly.models import AgendaItem, Ballot, Meeting, Stage
from bot.features.assembly.operations.agenda import find_current
from bot.features.assembly.operations.ballots import count
from bot.features.assembly.operations.roll import list_seats
from bot.features.assembly.policies import runs_meeting
from bot.features.roadmap.callbacks import ShowActionItems
from bot.features.roadmap.models import ActionItem
from bot.features.roadmap.views import item_line
from bot.framework.chat_layout import shorten_label
from bot.framework.records.callbacks import EditRecord, RemoveRecord
from bot.framework.records.cards import card
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Block,
    Button,
    Facts,
    Heading,
    Row,
    Screen,
    Table,
    Text,
    TextInput,
    Value,
    screen,
)

MAX_CHAT_NOTES_CHARS = 700
"""How much of each section of the notes a chat shows. Of a longer one it shows the end."""


_SECTION_LABELS = {
    rules.NoteSection.HEARD: Text("label-item_heard"),
    rules.NoteSection.SPOKE: Text("label-item_spoke"),
    rules.NoteSection.DECIDED: Text("item-decided-heading"),
}


def is_on_web(request: Request) -> bool:
    return bool(request.sender.session)


# For the meeting's card


def agenda_table(context: Context, meeting: Meeting) -> Table[AgendaItem]:
    """Return the agenda, each row of which opens its item."""

    def to_row(item: AgendaItem) -> Row:
        details = [item.speaker, _item_status(context, meeting, item)]
        return Row(item.title, details, link=callbacks.ShowAgendaItem(item.id))

    return Table(context.store.agenda.list_for(meeting.id), to_row, is_numbered=True)


def current_item_part(request: Request, meeting: Meeting) -> Screen:
    """Return the blocks and buttons about the current item; none unless it is being minuted."""
    items = request.store.agenda.list_for(meeting.id)
    item = find_current(items, meeting)
    is_runner = runs_meeting(request, meeting)
    is_running = meeting.stage(request.now) is Stage.RUNNING
    if item is None or not services.is_being_minuted(request, meeting):
        return screen()
    if not is_running and not is_runner:
        return screen()

    open_ballots = [ballot for ballot in services.list_ballots(request, item) if ballot.is_open]
    buttons = []
    if is_runner:
        buttons.append(Button(Text("item-run"), _show(item)))
    else:
        if open_ballots:
            buttons.append(Button(Text("item-to-vote"), callbacks.ShowBallot(open_ballots[-1].id)))
        buttons.append(Button(Text("item-current"), _show(item)))

    part = screen(_ballot_lines(open_ballots), buttons=buttons)
    if is_running:
        return part.prepend(Text.of("item-now", item=_heading(item, items)))
    return part


def finish_button(meeting: Meeting) -> Button:
    return Button(Text("item-finish"), callbacks.FinishMeeting(meeting.id))


# The item's screen


@dataclass(frozen=True, kw_only=True)
class _ItemState:
    """What the screen of an agenda item depends on, for one user."""

    meeting: Meeting
    agenda: Sequence[AgendaItem]
    item: AgendaItem
    current: AgendaItem
    """The item under discussion, which may be another one."""
    ballots: Sequence[Ballot]
    ballots_left_open: Sequence[Ballot]
    """The open ballots of other items, of which only those who run the meeting are reminded."""
    action_items: Sequence[ActionItem]
    is_running: bool
    is_runner: bool
    """Whether the user runs the meeting, and it can still be changed."""
    is_minuting: bool
    """Whether the user runs the meeting, and it has begun and has no minutes yet."""

    @property
    def is_current(self) -> bool:
        return self.item.id == self.current.id

    @property
    def previous(self) -> AgendaItem | None:
        if self.item.number <= 1:
            return None
        return self.agenda[self.item.number - 2]  # the numbers begin with 1

    @property
    def following(self) -> AgendaItem | None:
        if self.item.number >= len(self.agenda):
            return None
        return self.agenda[self.item.number]


def _load_item_state(request: Request, item: AgendaItem) -> _ItemState:
    meeting = request.store.meetings.get(item.meeting_id)
    agenda = request.store.agenda.list_for(meeting.id)
    is_runner = runs_meeting(request, meeting) and services.is_changeable(meeting)
    ballots = []
    ballots_left_open = []
    for ballot in request.store.ballots.list_for_meeting(meeting.id):
        if ballot.agenda_item_id == item.id:
            ballots.append(ballot)
        elif ballot.is_open and is_runner:
            ballots_left_open.append(ballot)
    return _ItemState(
        meeting=meeting,
        agenda=agenda,
        item=item,
        current=find_current(agenda, meeting) or item,
        ballots=ballots,
        ballots_left_open=ballots_left_open,
        action_items=list_visible(request, meeting, item.id),
        is_running=meeting.stage(request.now) is Stage.RUNNING,
        is_runner=is_runner,
        is_minuting=is_runner and services.is_being_minuted(request, meeting),
    )


def item_screen(request: Request, item: AgendaItem) -> Screen:
    """Return the one screen of an item, for any reader at any stage of its meeting."""
    state = _load_item_state(request, item)
    item_card = card(
        request,
        item,
        *_item_blocks(request, state),
        heading=Heading(_heading(item, state.agenda)),
        buttons=_other_buttons(request, state),
    )
    if state.is_minuting:
        leading_buttons = _minuting_buttons(request, state)
        note_input = TextInput(callbacks.AddNote(item.id), Text("item-note-field"))
    else:
        leading_buttons = _reading_buttons(request, state)
        note_input = None
    buttons = _merge_buttons(leading_buttons, item_card.buttons, is_runner=state.is_runner)
    live = item_card.source if state.is_running else None
    return replace(item_card, buttons=buttons, live=live, text_input=note_input)


def _item_blocks(request: Request, state: _ItemState) -> list[Block | None]:
    item = state.item
    blocks: list[Block | None] = [_item_status(request, state.meeting, item)]
    if state.is_running and not state.is_current:
        blocks.append(Text.of("item-now", item=_heading(state.current, state.agenda)))

    facts: dict[str, Value] = {"label-item_speaker": item.speaker}
    if item.duration_minutes:
        facts["item-duration"] = Text.of("item-minutes", count=item.duration_minutes)
    blocks.append(Facts(facts))

    if state.is_minuting:
        blocks.append(attendance_cards.quorum_line(request, state.meeting))
    if state.is_runner:
        blocks += _notes(request, item, is_minuting=state.is_minuting)
    blocks.append(_ballot_lines(state.ballots))
    if state.ballots_left_open:
        blocks.append(Text.of("item-left-open", lines=_ballot_lines(state.ballots_left_open)))
    if state.action_items:
        lines = tuple(item_line(action_item) for action_item in state.action_items)
        blocks.append(Text.of("item-action-items", lines=lines))
    return blocks


def _merge_buttons(
    leading: Sequence[Button], rest: Sequence[Button], *, is_runner: bool
) -> tuple[Button, ...]:
    """Put the leading buttons ahead of the card's own, and show no action twice."""
    by_callback: dict[object, Button] = {}
    for button in [*leading, *rest]:
        if is_runner or not isinstance(button.callback, EditRecord | RemoveRecord):
            by_callback.setdefault(button.callback or button.url, button)
    return tuple(by_callback.values())


def _minuting_buttons(request: Request, state: _ItemState) -> list[Button]:
    """Return the leading buttons for the user who is taking the minutes.

    The primary one is what must be done before the meeting can move on: entering who came, or
    holding a ballot. If there is nothing of the kind, it is moving on.
    """
    item = state.item
    if not state.is_current:
        onwards = Button(Text("item-go-here"), callbacks.GoToItem(item.id, state.current.number))
    elif state.following:
        onwards = Button(Text("item-next"), callbacks.GoToItem(state.following.id, item.number))
    else:
        onwards = Button(Text("item-issue"), callbacks.IssueMinutes(state.meeting.id))

    if any(seat.is_present for seat in list_seats(request, state.meeting)):
        primary = _pending_ballot_button(request, state.ballots) or onwards
    else:
        primary = attendance_cards.who_came_button(state.meeting)

    buttons = [primary.as_primary(), onwards]  # `_merge_buttons` drops a repeat
    unsettled = _list_unsettled(request, state.ballots)
    if unsettled and not isinstance(primary.callback, callbacks.NextRoundInHall):
        buttons.append(ballot_views.next_round_button(unsettled[-1]))
    if not state.is_current:
        buttons.append(Button(Text("item-current"), _show(state.current)))
    buttons.append(Button(Text("item-motion"), callbacks.NewMotion(item.id)))
    if is_on_web(request):
        buttons.append(Button(Text("item-note-save"), callbacks.AddNote(item.id)))
    return buttons


def _pending_ballot_button(context: Context, ballots: Sequence[Ballot]) -> Button | None:
    """Return the way to the ballot that the item is waiting for; None if there is none.

    That is an open ballot, else the latest prepared amendment or next round, else the first
    prepared motion, else the next round of a choice that ended in a run-off or a tie.
    """
    open_ballots = [ballot for ballot in ballots if ballot.is_open]
    if open_ballots:
        return Button(Text("item-to-vote"), callbacks.ShowHands(open_ballots[-1].id))

    prepared = [ballot for ballot in ballots if not ballot.opened_at and not ballot.cancel_reason]
    if prepared:
        urgent = [ballot for ballot in prepared if ballot.is_procedural or ballot.previous_id]
        next_ballot = urgent[-1] if urgent else prepared[0]
        return Button(Text("item-put"), callbacks.ShowHands(next_ballot.id))

    for ballot in _list_unsettled(context, ballots):
        if needs_next_round(ballot, count(context, ballot)):
            return ballot_views.next_round_button(ballot)
    return None


def _list_unsettled(context: Context, ballots: Sequence[Ballot]) -> list[Ballot]:
    """Return the counted ballots that left their question open, and have no next round yet."""
    unsettled = []
    for ballot in ballots:
        if not ballot.awaits_signature or context.store.ballots.find_next_round(ballot.id):
            continue
        if is_unsettled(ballot, count(context, ballot)):
            unsettled.append(ballot)
    return unsettled


def _reading_buttons(request: Request, state: _ItemState) -> list[Button]:
    """Return the leading buttons for a user who is not taking the minutes."""
    item = state.item
    has_minutes = request.store.minutes.find_latest(state.meeting.id) is not None
    buttons = []
    if has_minutes:
        show_minutes = Button(Text("item-show-minutes"), callbacks.ShowMinutes(state.meeting.id))
        buttons.append(show_minutes.as_primary())
    if state.following:
        buttons.append(Button(Text("item-next"), _show(state.following)))
    if has_minutes and item.is_reached:
        buttons.append(Button(Text("item-extract"), callbacks.GetExtract(item.id)))
    if state.is_runner:
        label = Text("item-motion") if has_minutes else Text("item-draft")
        buttons.append(Button(label, callbacks.NewMotion(item.id)))
    return buttons


def _other_buttons(request: Request, state: _ItemState) -> list[Button | None]:
    """Return the buttons that follow the leading ones."""
    item = state.item
    buttons: list[Button | None] = []
    for ballot in [*state.ballots_left_open, *reversed(state.ballots)]:
        buttons.append(_ballot_button(ballot))
    if state.is_minuting:
        buttons.append(attendance_cards.who_came_button(state.meeting))
    if state.action_items:
        buttons.append(Button(Text("item-actions"), ShowActionItems(item.id)))
    elif state.is_runner:
        buttons.append(Button(Text("item-actions"), callbacks.NewActionItems(item.id)))
    if state.is_runner:
        buttons.append(Button(Text("item-other-ballot"), callbacks.NewBallot(item.id)))
    if state.is_runner and not has_legal_form_ballot(state.ballots):
        buttons.append(Button(Text("guide-add-ballot"), callbacks.AddLegalFormBallot(item.id)))
    if state.previous:
        buttons.append(Button(Text("item-previous"), _show(state.previous)))
    if state.is_minuting:
        buttons.append(attendance_cards.projector_button(request, state.meeting))
    if state.is_runner and state.is_running:
        buttons.append(finish_button(state.meeting))
    return buttons


def has_legal_form_ballot(ballots: Sequence[Ballot]) -> bool:
    return any(ballot.is_on_legal_form and not ballot.cancel_reason for ballot in ballots)


def _show(item: AgendaItem) -> callbacks.ShowAgendaItem:
    return callbacks.ShowAgendaItem(item.id)


def _heading(item: AgendaItem, items: Sequence[AgendaItem]) -> Text:
    return Text.of("item-heading", number=item.number, total=len(items), title=item.title)


def _item_status(context: Context, meeting: Meeting, item: AgendaItem) -> Text | None:
    if meeting.cancel_reason:
        return Text("item-cancelled")
    if meeting.stage(context.now) is Stage.AFTER and not item.is_reached:
        return Text("item-not-considered")
    if item.is_late:
        return Text("item-late")
    return None


def _notes(request: Request, item: AgendaItem, *, is_minuting: bool) -> list[Text]:
    """Return a paragraph for each section that has notes, or else a hint on how to take them."""
    paragraphs = []
    for section, text in rules.get_notes(item).items():
        if not text:
            continue
        excerpt = text
        if len(text) > MAX_CHAT_NOTES_CHARS and not is_on_web(request):
            excerpt = f"…{text[-MAX_CHAT_NOTES_CHARS:]}"
        paragraphs.append(Text.of("item-notes", label=_SECTION_LABELS[section], text=excerpt))
    if is_minuting and not paragraphs:
        return [Text("item-notes-hint")]
    return paragraphs


def _ballot_lines(ballots: Sequence[Ballot]) -> Text | None:
    if not ballots:
        return None
    lines = []
    for ballot in ballots:
        wording = show_question(ballot.correction or ballot.question)
        question = ballot_views.mark_if_procedural(ballot, wording)
        status = ballot_views.status(ballot)
        lines.append(
            Text.of("item-ballot", number=str(ballot.id), question=question, status=status)
        )
    return Text.of("lines", lines=tuple(lines))


def _ballot_button(ballot: Ballot) -> Button:
    def to_label(question: str) -> str:
        return shorten_label(f"{ballot.id}. {' '.join(question.split())}")

    title = show_question(ballot.question, to_label)
    return Button(Text.of("item-ballot-button", title=title), callbacks.ShowBallot(ballot.id))
