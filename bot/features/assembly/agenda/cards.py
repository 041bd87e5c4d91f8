"""The screen of an agenda item, and the agenda's parts of the meeting's card."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.action_items.services import list_visible
from bot.features.assembly.agenda import rules, services
from bot.features.assembly.attendance import cards as attendance_cards
from bot.features.assembly.ballots import views as ballot_views
from bot.features.assembly.models import AgendaItem, Ballot, Meeting, Stage, Verdict
from bot.features.assembly.operations.agenda import find_current
from bot.features.assembly.operations.roll import list_seats
from bot.features.assembly.policies import runs_meeting
from bot.features.roadmap.callbacks import ShowActionItems
from bot.features.roadmap.views import item_line
from bot.framework.chat_layout import shorten_label
from bot.framework.records.callbacks import EditRecord, RemoveRecord
from bot.framework.records.cards import card
from bot.framework.request import Context, Request
from bot.framework.screen import Block, Button, Facts, Row, Screen, Table, Text, TextInput, screen

MAX_CHAT_NOTES_CHARS = 700
"""A chat shows only the end of a longer section."""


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
    item, is_runner = find_current(items, meeting), runs_meeting(request, meeting)
    is_running = meeting.stage(request.now) is Stage.RUNNING
    if not (item and services.is_being_minuted(request, meeting) and (is_running or is_runner)):
        return screen()
    show = Button(Text("item-run" if is_runner else "item-current"), _show(item))
    open_ballots = [ballot for ballot in services.list_ballots(request, item) if ballot.is_open]
    vote = None
    if open_ballots and not is_runner:
        vote = Button(Text("item-to-vote"), callbacks.ShowBallot(open_ballots[-1].id))
    return screen(
        Text.of("item-now", item=_heading(item, items)) if is_running else None,
        _ballot_lines(open_ballots),
        buttons=[vote, show],
    )


def finish_button(meeting: Meeting) -> Button:
    return Button(Text("item-finish"), callbacks.FinishMeeting(meeting.id))


# The item's screen


def item_screen(request: Request, item: AgendaItem) -> Screen:
    """Return the one screen of an item, for any reader at any stage of its meeting."""
    store, meeting = request.store, request.store.meetings.get(item.meeting_id)
    items, all_ballots = (
        store.agenda.list_for(meeting.id),
        store.ballots.list_for_meeting(meeting.id),
    )
    ballots = [ballot for ballot in all_ballots if ballot.agenda_item_id == item.id]
    is_runner = runs_meeting(request, meeting) and services.is_changeable(meeting)
    is_minuting = is_runner and services.is_being_minuted(request, meeting)
    is_running = meeting.stage(request.now) is Stage.RUNNING
    current = find_current(items, meeting) or item
    left_open = [b for b in all_ballots if b.is_open and b.agenda_item_id != item.id and is_runner]
    action_items = list_visible(request, meeting, item.id)
    action_lines = tuple(map(item_line, action_items))
    duration = Text.of("item-minutes", count=item.duration_minutes or 0)
    blocks: list[Block | None] = [
        _item_status(request, meeting, item),
        Text.of("item-now", item=_heading(current, items))
        if is_running and current.id != item.id
        else None,
        Facts(
            {
                "label-item_speaker": item.speaker,
                "item-duration": duration if item.duration_minutes else None,
            }
        ),
        attendance_cards.quorum_line(request, meeting) if is_minuting else None,
        *(_notes(request, item, is_minuting=is_minuting) if is_runner else ()),
        _ballot_lines(ballots),
        Text.of("item-left-open", lines=_ballot_lines(left_open)) if left_open else None,
        Text.of("item-action-items", lines=action_lines) if action_lines else None,
    ]

    leading = (
        _running_buttons(request, meeting, items, item, ballots)
        if is_minuting
        else _reading_buttons(request, meeting, items, item, is_runner=is_runner)
    )
    actions = (ShowActionItems if action_items else callbacks.NewActionItems)(item.id)
    previous = items[item.number - 2] if item.number > 1 else None
    others = [
        *map(_ballot_button, [*left_open, *reversed(ballots)]),
        attendance_cards.who_came_button(meeting) if is_minuting else None,
        Button(Text("item-actions"), actions) if is_runner or action_items else None,
        Button(Text("item-other-ballot"), callbacks.NewBallot(item.id)) if is_runner else None,
        Button(Text("item-previous"), _show(previous)) if previous else None,
        attendance_cards.projector_button(request, meeting) if is_minuting else None,
        finish_button(meeting) if is_runner and is_running else None,
    ]
    result = card(request, item, *blocks, heading=_heading(item, items), buttons=others)
    note_input = TextInput(callbacks.AddNote(item.id), Text("item-note-field"))
    return replace(
        result,
        buttons=_merge_buttons(leading, result.buttons, is_runner=is_runner),
        live=result.source if is_running else None,
        text_input=note_input if is_minuting else None,
    )


def _merge_buttons(
    leading: Sequence[Button | None], rest: Sequence[Button], *, is_runner: bool
) -> tuple[Button, ...]:
    """Put the leading buttons ahead of the card's own, and show no action twice."""
    by_callback: dict[object, Button] = {}
    for button in filter(None, [*leading, *rest]):
        if is_runner or not isinstance(button.callback, EditRecord | RemoveRecord):
            by_callback.setdefault(button.callback or button.url, button)
    return tuple(by_callback.values())


def _running_buttons(
    request: Request,
    meeting: Meeting,
    items: Sequence[AgendaItem],
    item: AgendaItem,
    ballots: Sequence[Ballot],
) -> list[Button | None]:
    """The primary button is what must be done before the meeting can move on."""
    current = find_current(items, meeting) or item
    if current.id != item.id:
        onwards = Button(Text("item-go-here"), callbacks.GoToItem(item.id, current.number))
    elif item.number < len(items):
        onwards = Button(Text("item-next"), callbacks.GoToItem(items[item.number].id, item.number))
    else:
        onwards = Button(Text("item-issue"), callbacks.IssueMinutes(meeting.id))
    is_hall_empty = not any(seat.is_present for seat in list_seats(request, meeting))
    first = (
        attendance_cards.who_came_button(meeting)
        if is_hall_empty
        else _pending_ballot_button(ballots)
    )
    save_note = Button(Text("item-note-save"), callbacks.AddNote(item.id))
    return [
        (first or onwards).as_primary(),
        onwards,
        Button(Text("item-current"), _show(current)) if current.id != item.id else None,
        Button(Text("item-motion"), callbacks.NewMotion(item.id)),
        save_note if is_on_web(request) else None,
    ]


def _pending_ballot_button(ballots: Sequence[Ballot]) -> Button | None:
    """Return the way to an open ballot, or to the latest amendment, or to the first draft."""
    if open_ids := [ballot.id for ballot in ballots if ballot.is_open]:
        return Button(Text("item-to-vote"), callbacks.ShowHands(open_ids[-1]))
    if prepared := [each for each in ballots if not (each.opened_at or each.cancel_reason)]:
        amendments = [each for each in prepared if each.is_procedural or each.previous_id]
        ballot = amendments[-1] if amendments else prepared[0]
        return Button(Text("item-put"), callbacks.ShowHands(ballot.id))
    repeated_ids = {ballot.previous_id for ballot in ballots}
    for ballot in ballots:
        is_undecided = ballot.verdict in {Verdict.RUN_OFF, Verdict.TIE}
        if is_undecided and ballot.awaits_signature and ballot.id not in repeated_ids:
            return next_round_button(ballot)
    return None


def _reading_buttons(
    request: Request,
    meeting: Meeting,
    items: Sequence[AgendaItem],
    item: AgendaItem,
    *,
    is_runner: bool,
) -> list[Button | None]:
    has_minutes = request.store.minutes.find_latest(meeting.id) is not None
    following = items[item.number] if item.number < len(items) else None
    motion = Button(
        Text("item-motion" if has_minutes else "item-draft"), callbacks.NewMotion(item.id)
    )
    minutes = Button(Text("item-show-minutes"), callbacks.ShowMinutes(meeting.id))
    extract = Button(Text("item-extract"), callbacks.GetExtract(item.id))
    return [
        minutes.as_primary() if has_minutes else None,
        Button(Text("item-next"), _show(following)) if following else None,
        extract if has_minutes and item.is_reached else None,
        motion if is_runner else None,
    ]


def next_round_button(ballot: Ballot) -> Button:
    return Button(Text("hall-next-round"), callbacks.NextRoundInHall(ballot.id))


def _show(item: AgendaItem) -> callbacks.ShowAgendaItem:
    return callbacks.ShowAgendaItem(item.id)


def _heading(item: AgendaItem, items: Sequence[AgendaItem]) -> Text:
    return Text.of("item-heading", number=item.number, total=len(items), title=item.title)


def _item_status(context: Context, meeting: Meeting, item: AgendaItem) -> Text | None:
    if meeting.cancel_reason:
        return Text("item-cancelled")
    if meeting.stage(context.now) is Stage.AFTER and not item.is_reached:
        return Text("item-not-considered")
    return Text("item-late") if item.is_late else None


def _notes(request: Request, item: AgendaItem, *, is_minuting: bool) -> list[Text]:
    paragraphs = []
    for section, text in rules.get_notes(item).items():
        is_cut = len(text) > MAX_CHAT_NOTES_CHARS and not is_on_web(request)
        shown = f"…{text[-MAX_CHAT_NOTES_CHARS:]}" if is_cut else text
        if text:
            paragraphs.append(
                Text.of("item-notes", label=Text(f"label-item_{section}"), text=shown)
            )
    return paragraphs or ([Text("item-notes-hint")] if is_minuting else [])


def _ballot_lines(ballots: Sequence[Ballot]) -> Text | None:
    lines = tuple(
        Text.of(
            "item-ballot",
            number=str(ballot.id),
            question=ballot_views.mark_if_procedural(ballot, ballot.correction or ballot.question),
            status=ballot_views.status(ballot),
        )
        for ballot in ballots
    )
    return Text.of("lines", lines=lines) if lines else None


def _ballot_button(ballot: Ballot) -> Button:
    title = shorten_label(f"{ballot.id}. {' '.join(ballot.question.split())}")
    return Button(Text.of("item-ballot-button", title=title), callbacks.ShowBallot(ballot.id))
