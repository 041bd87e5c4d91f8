"""The routes of an agenda item: its screen, its notes, and moving through the agenda."""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.models import AgendaItem, Meeting, MeetingStage, filter_open
from bot.features.assembly.operations.agenda import (
    get_current,
    list_considered_ids,
    make_current,
)
from bot.features.assembly.operations.cards import redraw_minutes
from bot.features.assembly.operations.meetings import close_meeting
from bot.features.assembly.operations.times import record_business, record_finish
from bot.features.assembly.policies import PART_POLICY, runs_meeting
from bot.features.decisions.typed import (
    find_place,
    list_in_doubt,
    save_item,
    save_moment,
    take_up_drafts,
)
from bot.features.meetings.agenda import cards, forms, rules, services
from bot.features.meetings.agenda.callbacks import (
    FinishMeeting,
    GoToItem,
    MarkNoteDecided,
    NoteLengths,
    UndoNote,
)
from bot.features.meetings.agenda.item_state import is_on_web
from bot.features.meetings.agenda.parser import MAX_AGENDA_ITEMS
from bot.framework.confirmation import Confirmation
from bot.framework.feature import Feature, FreeMessage
from bot.framework.forms.draft import Answers
from bot.framework.forms.reviews import Review
from bot.framework.menu import is_menu_label
from bot.framework.permissions import Permission
from bot.framework.records import access
from bot.framework.records.declaration import (
    Editing,
    Messages,
    RecordType,
    Removal,
)
from bot.framework.records.editing import created
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Block, Button, Callout, Heading, Marker, Screen, Text
from bot.lib.parsing.rich_text import html_to_text_with_urls
from bot.lib.parsing.text import paragraph_parser
from bot.lib.refusal import Refusal

AGENDA_ITEM = RecordType[AgendaItem](
    model=AgendaItem,
    load=lambda context, item_id: context.store.agenda.find(item_id),
    policy=PART_POLICY,
    title=lambda item: item.title,
    wording=lambda item: item.title,
    show=callbacks.ShowAgendaItem,
    show_list=callbacks.ShowMeetings(),
    show_parent=lambda item: callbacks.ShowMeeting(item.meeting_id),
    editing=Editing(
        permission=Permission.RUN_MEETING,
        form=forms.ITEM_FORM,
        to_answers=forms.to_answers,
        editable=services.list_editable,
        save=services.save_edit,
    ),
    removal=Removal(delete=services.delete_item, is_relied_on=services.is_relied_on),
    messages=Messages(audience=services.audience, amend_correction=services.amend_correction),
    files=lambda item: item.files.split(),
)

_parse_note = paragraph_parser(rules.MAX_NOTES_CHARS)

routes = Routes(Permission.RUN_MEETING, section=callbacks.ShowMeetings, marker=Marker.MEETING)


@routes.page(callbacks.ShowAgendaItem, permission=Permission.SEE_MEETINGS, path="/agenda/{}")
def show_item(request: Request, agenda_item: AgendaItem) -> Screen:
    """Show an item. Those of an absentee vote have no screen, so the vote's card is shown.

    While one of its ballots is open, the page of those who run the meeting has the hands.
    """
    meeting = request.store.meetings.get(agenda_item.meeting_id)
    if meeting.is_remote:
        return access.show_card(request, meeting)
    if is_on_web(request) and runs_meeting(request, meeting):
        open_ballots = filter_open(services.list_ballots(request, agenda_item))
        if open_ballots:
            hands = callbacks.ShowHands(open_ballots[-1].id)
            return request.app.routes[type(hands)].handler(request, hands)
    return cards.item_screen(request, agenda_item)


def show_meeting(request: Request, meeting: Meeting) -> Screen:
    return access.show_card(request, meeting)


def check_may_add(request: Request, meeting: Meeting) -> Answers:
    meeting.check_is_not_cancelled()
    if len(request.store.agenda.list_for(meeting.id)) >= MAX_AGENDA_ITEMS:
        raise Refusal("item-too-many", limit=MAX_AGENDA_ITEMS)
    return {}


def _describe_adding(request: Request, meeting: Meeting) -> Review:
    summary = None
    if services.has_notice_arrived(request, meeting):
        summary = Text("item-review-late")
    return Review(Text.of("item-review", title=meeting.title), summary)


@routes.form(
    callbacks.NewAgendaItem,
    forms.ITEM_FORM,
    refresh=show_meeting,
    initial=check_may_add,
    preview=_describe_adding,
    is_reviewed_on_page=False,
)
def submit_item(request: Request, meeting: Meeting, answers: Answers) -> Screen:
    check_may_add(request, meeting)
    return created(request, AGENDA_ITEM, services.add_item(request, meeting, answers).id)


# Moving through the agenda


def show_current_item(request: Request, agenda_item: AgendaItem) -> Screen:
    meeting = services.get_meeting(request, agenda_item)
    current = get_current(request.store.agenda.list_for(meeting.id), meeting)
    return cards.item_screen(request, current)


@routes.button(GoToItem, refresh=show_current_item)
def go_to_item(request: Request, agenda_item: AgendaItem, number: int) -> Screen:
    """Make an item the current one.

    Args:
        number: The item that was current when the button was shown. If somebody else has moved the
            meeting on since then, the press is refused.
    """
    meeting = _get_minuted_meeting(request, agenda_item)
    current = get_current(request.store.agenda.list_for(meeting.id), meeting)
    if current.number != number:
        raise Refusal("item-moved-on")
    if agenda_item.number == number + 1 and current.id != meeting.current_item_id:
        # The first item is current from the start, so nothing has marked it as considered yet.
        take_up_drafts(request, replace(current, is_reached=True))
    make_current(request, meeting, take_up_drafts(request, agenda_item))
    request.store.drafts.close_open(request.actor.id)  # the next text is a note, not an answer
    shown = cards.item_screen(request, request.store.agenda.get(agenda_item.id))
    if is_on_web(request) and current.remarks:
        # On a page this very press may have saved a note, whose receipt nobody has seen.
        earlier, _, last_line = current.remarks.rpartition("\n")
        lengths = rules.notes_lengths(replace(current, remarks=earlier))
        return shown.prepend(_remark_receipt(current, lengths, last_line))
    return shown


def _get_minuted_meeting(request: Request, item: AgendaItem) -> Meeting:
    """Return an item's meeting; raise Refusal unless it has begun and has no minutes yet."""
    meeting = services.get_meeting(request, item)
    if services.is_being_minuted(request, meeting):
        return meeting
    if meeting.stage(request.now) is MeetingStage.BEFORE:
        raise Refusal("item-not-begun")
    raise Refusal("item-minutes-issued")


def warn_of_finishing(request: Request, meeting: Meeting) -> Confirmation:
    """Ask before finishing, and point out open ballots and the items that were not considered."""
    if meeting.stage(request.now) is not MeetingStage.RUNNING:
        raise Refusal("item-not-running")
    ballots = request.store.ballots.list_for_meeting(meeting.id)
    items = request.store.agenda.list_for(meeting.id)
    considered_ids = list_considered_ids(request, meeting, items)
    skipped = [str(item.number) for item in items if item.id not in considered_ids]

    blocks: list[Block] = [Heading(Text("item-finish-sure")), Text("item-finish-effect")]
    if any(ballot.is_open_electronically for ballot in ballots):
        blocks.append(Text("item-finish-open"))
    if skipped:
        blocks.append(
            Text.of("item-finish-skipped", numbers=", ".join(skipped), count=len(skipped))
        )
    return Confirmation(blocks, Text("item-finish-yes"), is_destructive=False)


@routes.button(FinishMeeting, refresh=show_meeting, confirm=warn_of_finishing)
def finish_meeting(request: Request, meeting: Meeting) -> Screen:
    meeting = close_meeting(request, record_finish(request, meeting))
    return show_meeting(request, meeting).prepend(Text("item-finished"))


# Notes


@routes.button(callbacks.AddNote, refresh=show_item, only_opens=True)
def save_empty_note(request: Request, agenda_item: AgendaItem) -> Screen:
    """Answer a press of "Save" on a page whose field is empty; a text goes to `take_note`."""
    return show_item(request, agenda_item).prepend(Text("item-note-empty"))


def take_note(request: Request, callback: callbacks.AddNote, message: FreeMessage) -> Screen | None:
    """Add a text to the notes of the item on whose screen it was typed.

    Returns None for a chat message that is no note, so that other handlers get it.
    """
    item = request.store.agenda.get(callback.agenda_item_id)
    text = html_to_text_with_urls(message.content.html)
    if not message.is_from_field:
        meeting = request.store.meetings.get(item.meeting_id)
        if is_menu_label(request, text) or not services.takes_chat_notes(request, meeting):
            return None
    if message.forwarded_from:
        text = f"{message.forwarded_from}: {text}"
    return add_note(request, item, text)


def add_note(request: Request, item: AgendaItem, text: str) -> Screen:
    """Save a note and show its receipt; raise Refusal unless the meeting is being minuted."""
    _get_minuted_meeting(request, item)
    noted = replace(rules.add_note(item, _parse_note(text)), is_reached=True)
    _save_notes(request, noted)
    request.link_message(noted)
    record_business(request, item.meeting_id)
    lengths = rules.notes_lengths(item)
    reply = _show_with_undo(request, noted, lengths)
    if noted.remarks == item.remarks or noted.decided != item.decided:
        return reply.prepend(Text.of("item-noted", number=item.number))
    return reply.prepend(_remark_receipt(noted, lengths))


def _remark_receipt(item: AgendaItem, lengths: NoteLengths, quote: str | None = None) -> Callout:
    """Offer to make the last remark a decision: whatever its words, only its author knows."""
    mark = MarkNoteDecided(item.id, rules.notes_digest(item), lengths)
    button = Button(Text("item-note-is-decision"), mark).as_option()
    title = Text.of("item-noted-as-remark", number=item.number)
    return Callout("active", title, quote, Text("item-note-if-decided"), [button])


def _save_notes(request: Request, item: AgendaItem) -> None:
    save_item(request, item)
    request.redraw_cards(item)
    redraw_minutes(request, item.meeting_id)


def _show_with_undo(request: Request, item: AgendaItem, lengths: NoteLengths) -> Screen:
    item = request.store.agenda.get(item.id)  # saving has given new resolutions their moment
    reply = replace(show_item(request, item), live=None)  # a refresh would drop "Undo"
    undo = Button(Text("item-note-undo"), UndoNote(item.id, rules.notes_digest(item), lengths))
    if not is_on_web(request):  # it gets a row of its own, and pushes nothing under "More"
        undo = undo.as_option()
    return reply.prepend_buttons(undo)


@routes.button(MarkNoteDecided, refresh=show_item)
def mark_note_decided(
    request: Request, agenda_item: AgendaItem, digest: int, lengths: NoteLengths
) -> Screen:
    _get_minuted_meeting(request, agenda_item)
    item = rules.move_to_decided(agenda_item, digest, lengths)
    _save_notes(request, item)
    receipt = Text.of("item-noted-as-decision", number=item.number)
    return _show_with_undo(request, item, lengths).prepend(receipt)


@routes.button(UndoNote, refresh=show_item)
def undo_note(
    request: Request, agenda_item: AgendaItem, digest: int, lengths: NoteLengths
) -> Screen:
    _get_minuted_meeting(request, agenda_item)
    item = rules.undo_note(agenda_item, digest, lengths)
    _save_notes(request, item)
    return show_item(request, request.store.agenda.get(item.id)).prepend(Text("item-note-undone"))


def _list_asked_about(request: Request, agenda_item: AgendaItem, digest: int) -> list[object]:
    """Return whom the question names, since a further mark may change that."""
    nearest = list_in_doubt(request, agenda_item).get(find_place(agenda_item, digest))
    return [nearest and nearest.encode()]


@routes.button(callbacks.SayWhenDecided, refresh=show_item, rests_on=_list_asked_about)
def say_when_decided(
    request: Request, agenda_item: AgendaItem, digest: int, is_before: int
) -> Screen:
    services.check_is_changeable(request, agenda_item)
    place = find_place(agenda_item, digest)
    nearest = list_in_doubt(request, agenda_item).get(place)
    if nearest is None:
        raise Refusal("typed-has-changed")
    if is_before:
        item = save_moment(request, agenda_item, place, nearest)
        receipt = Text.of("item-noted-as-decision", number=item.number)
        return show_item(request, item).prepend(receipt)
    as_marked = replace(agenda_item.moments[place], added_ids=frozenset())
    item = save_moment(request, agenda_item, place, as_marked)
    return show_item(request, item).prepend(Text("record-saved"))


FEATURE = routes.feature(AGENDA_ITEM, hooks=Feature(text_handlers={callbacks.AddNote: take_note}))
