"""Handlers for reading and editing the agenda, and for meeting materials."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from bot.meetings import callbacks
from bot.meetings.action_items.views import first_on_agenda
from bot.meetings.agenda import rules, views
from bot.meetings.agenda.forms import AGAIN, ITEM, NEW_ITEMS, OF_ITEM, OF_MEETING, note_of
from bot.meetings.agenda.services import is_still_news, tell_changes, tell_later
from bot.meetings.overview.handlers import own_seats
from bot.meetings.overview.rules import Item, Meeting, MeetingStatus, is_to_begin
from bot.meetings.overview.views import done
from bot.meetings.scheduling.rules import agenda_of, written
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, Route
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.pagination import page_at
from bot.ui.parsing.rich_text import RichText
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, Text

Move = callbacks.RaiseItem | callbacks.LowerItem


_MAY = Permission.CALL_MEETINGS

Take = callbacks.TakeMaterials | callbacks.TakeMore


_SEE, _MAY_MATERIALS = Permission.SEE_MEETINGS, Permission.CALL_MEETINGS


def open_agenda(request: Request, callback: callbacks.OpenAgenda) -> Screen:
    meeting = request.store.meetings.get(callback.meeting_id)
    is_open = rules.takes_items(meeting, request.now, is_voted=_is_voted(request, meeting))
    may_change = request.may(Permission.CALL_MEETINGS) and is_open
    items = request.store.meetings.list_agenda(meeting.id)
    undone = (
        [] if meeting.is_over else first_on_agenda(request.store.duties.list_open(), request.today)
    )
    files = request.store.materials.list_of(meeting.id)
    return views.agenda(meeting, items, undone, files, may_change=may_change)


def _is_voted(request: Request, meeting: Meeting) -> bool:
    ballots = request.store.ballots.list_of_meeting(meeting.id)
    return any(ballot.called_at is not None for ballot in ballots)


def _takes_changes(request: Request, meeting: Meeting) -> bool:
    return rules.takes_changes(meeting, request.now, is_voted=_is_voted(request, meeting))


def edit_agenda(request: Request, callback: callbacks.EditAgenda | callbacks.AddItems) -> Screen:
    """Show the agenda with the actions possible now; refuse if the meeting is over."""
    meeting = request.store.meetings.get(callback.meeting_id)
    if meeting.status is not MeetingStatus.ANNOUNCED:
        _extendable(request, meeting.id)
    return _editor(request, meeting)


def _editor(request: Request, meeting: Meeting) -> Screen:
    items = request.store.meetings.list_agenda(meeting.id)
    if _takes_changes(request, meeting):
        return views.editor(meeting, items)
    if meeting.status is MeetingStatus.ANNOUNCED:
        return views.to_open(meeting, items, now=request.now)
    return views.at_meeting(meeting, items)


def show_agenda(request: Request, meeting_id: int) -> Screen:
    return _editor(request, request.store.meetings.get(meeting_id))


def _changeable(request: Request, meeting_id: int) -> Meeting:
    meeting = request.store.meetings.get(meeting_id)
    is_voted = _is_voted(request, meeting)
    rules.check_may_change_agenda(meeting, request.now, is_voted=is_voted)
    return meeting


def _extendable(request: Request, meeting_id: int) -> Meeting:
    meeting = request.store.meetings.get(meeting_id)
    is_voted = _is_voted(request, meeting)
    rules.check_may_add_items(meeting, request.now, is_voted=is_voted)
    return meeting


def open_item(request: Request, callback: callbacks.OfItem) -> Screen:
    return _item(request, callback.item_id)


def show_item(request: Request, item_id: int) -> Screen:
    return _item(request, item_id)


def _item(request: Request, item_id: int) -> Screen:
    meeting_id, item = request.store.preparation.get_item(item_id)
    meeting = request.store.meetings.get(meeting_id)
    return views.one_item(meeting, request.store.meetings.list_agenda(meeting_id), item)


def add_items(request: Request, callback: callbacks.AddItems) -> Screen:
    """Open the form for new agenda items."""
    return open_form(request, NEW_ITEMS, subject=_extendable(request, callback.meeting_id).id)


def submit_items(request: Request, draft: Draft) -> Screen:
    """Add agenda items. A change notice is scheduled only before the meeting starts."""
    meeting, new = _extendable(request, draft.subject), agenda_of(draft.answers["text"])
    if _takes_changes(request, meeting):
        return _change(request, meeting.id, lambda items: rules.with_new(items, new), "added")
    items = request.store.meetings.list_agenda(meeting.id)
    _arrange(request, meeting, rules.with_new(items, new, has_begun=True), "added at the meeting")
    return done(Text("agenda-done-at-meeting"), _editor(request, meeting))


def rewrite_item(request: Request, callback: callbacks.RewriteItem) -> Screen:
    """Open the form for an agenda item, showing its current text."""
    _, item = item_to_change(request, callback.item_id)
    return open_form(request, ITEM, subject=callback.item_id, given={"text": written([item])})


def item_to_change(request: Request, item_id: int) -> tuple[Meeting, Item]:
    meeting_id, item = request.store.preparation.get_item(item_id)
    return _changeable(request, meeting_id), item


def submit_item(request: Request, draft: Draft) -> Screen:
    """Save an edited item and schedule the change notice; warn if it was retitled."""
    meeting, _ = item_to_change(request, draft.subject)
    [new] = agenda_of(draft.answers["text"])
    shown = _change(
        request, meeting.id, lambda items: rules.rewritten(items, draft.subject, new), "rewritten"
    )
    _, item = item_to_change(request, draft.subject)
    return views.reworded(shown, meeting, item) if item.noticed else shown


def call_correction(request: Request, callback: callbacks.CallCorrection) -> Screen:
    """Stop treating a slightly retitled item as a late addition to the agenda."""
    meeting, _ = item_to_change(request, callback.item_id)
    shown = _change(
        request, meeting.id, lambda items: rules.corrected(items, callback.item_id), "corrected"
    )
    return done(shown.paragraphs[0], _item(request, callback.item_id))


def move_item(request: Request, callback: Move) -> Screen:
    """Move an item one position up or down, and show it again for further moves."""
    by = -1 if isinstance(callback, callbacks.RaiseItem) else 1
    meeting, _ = item_to_change(request, callback.item_id)
    shown = _change(
        request, meeting.id, lambda items: rules.moved(items, callback.item_id, by=by), "moved"
    )
    return done(shown.paragraphs[0], _item(request, callback.item_id))


def take_item_out(request: Request, callback: callbacks.TakeItemOut) -> Screen:
    """Remove an item, unless it has a ballot or notes for the minutes."""
    meeting, item = item_to_change(request, callback.item_id)
    for ballot in request.store.ballots.list_of_meeting(meeting.id):
        if ballot.item == item.number:
            raise Refusal("agenda-has-ballot", title=ballot.title)
    texts = request.store.minutes.texts(meeting.id)
    if any(text for (number, _), text in texts.items() if number == item.number):
        return views.has_notes(meeting, item)
    return _change(
        request, meeting.id, lambda items: rules.without(items, callback.item_id), "taken-out"
    )


def _change(
    request: Request,
    meeting_id: int,
    make: Callable[[Sequence[Item]], Sequence[Item]],
    what: str,
) -> Screen:
    """Transform and save the current agenda, and schedule the change notice."""
    meeting = _changeable(request, meeting_id)
    _arrange(request, meeting, make(request.store.meetings.list_agenda(meeting.id)), what)
    return done(views.done(what, tell_later(request, meeting)), _editor(request, meeting))


def _arrange(request: Request, meeting: Meeting, agenda: Sequence[Item], what: str) -> None:
    by, now = request.actor.id, request.now
    request.store.preparation.arrange(meeting.id, agenda, by=by, now=now)
    request.audit("agenda changed", meeting=meeting.id, what=what)


def take(request: Request, callback: Take) -> Screen:
    """Send a page of files and record the download for the user's organisations."""
    if request.store.materials.list_of(callback.meeting_id):
        own = (seat.organisation_id for seat in own_seats(request))
        request.store.materials.note_taken(callback.meeting_id, own, request.now)
    return show_files(request, callback)


def show_files(request: Request, callback: Take) -> Screen:
    """Send a page of the meeting's files without recording a download."""
    meeting = request.store.meetings.get(callback.meeting_id)
    found = request.store.materials.list_of(meeting.id)
    page = callback.page if isinstance(callback, callbacks.TakeMore) else 0
    return views.files(meeting, found, page=page) if found else views.none_yet(meeting)


def keep(
    request: Request, callback: callbacks.KeepMaterials | callbacks.KeepPage | callbacks.AddFiles
) -> Screen:
    page = callback.page if isinstance(callback, callbacks.KeepPage) else 0
    return _kept(request, callback.meeting_id, page=page)


def show_kept(request: Request, meeting_id: int) -> Screen:
    return _kept(request, meeting_id)


def _kept(request: Request, meeting_id: int, *, page: int = 0) -> Screen:
    meeting = request.store.meetings.get(meeting_id)
    found = request.store.materials.list_of(meeting.id)
    taken = request.store.materials.list_taken(meeting.id)
    seats = request.store.meetings.list_seats()
    place = page_at([file.id for file in found], page)
    return views.kept(meeting, found, place, rules.readers(seats, taken, found))


def _meeting(request: Request, meeting_id: int) -> Meeting:
    meeting = request.store.meetings.get(meeting_id)
    has = len(request.store.materials.list_of(meeting.id))
    rules.check_may_add(meeting, has=has, more=1)
    return meeting


def add_files(request: Request, callback: callbacks.AddFiles) -> Screen:
    """Open the form for uploading files for the meeting as a whole."""
    return open_form(request, OF_MEETING, subject=_meeting(request, callback.meeting_id).id)


def submit_files(request: Request, draft: Draft) -> Screen:
    """Save files for the meeting as a whole; announce them if it has not started."""
    said = _add(request, _meeting(request, draft.subject), draft)
    return done(said, _kept(request, draft.subject))


def add_item_files(request: Request, callback: callbacks.AddItemFiles) -> Screen:
    """Open the form for uploading files for an agenda item."""
    item_to_change(request, callback.item_id)
    return open_form(request, OF_ITEM, subject=callback.item_id)


def submit_item_files(request: Request, draft: Draft) -> Screen:
    """Save files for an agenda item and schedule the change notice."""
    meeting, item = item_to_change(request, draft.subject)
    said = _add(request, meeting, draft, item)
    return done(said, show_item(request, item.id))


def _add(request: Request, meeting: Meeting, draft: Draft, item: Item | None = None) -> Text:
    """Save the uploads. A file with the name of an existing one becomes its new version."""
    written, store = _written(draft), request.store.materials
    there = store.list_of(meeting.id)
    rules.check_may_add(meeting, has=len(there), more=len(written.files))
    note, by, now = note_of(written), request.actor.id, request.now
    item_id = item.id if item else None
    renewed = []
    for file in written.files:
        name = request.store.files.get_name(file)
        if same := rules.of_same_name(there, name, item):
            store.renew(same.id, file, note=note, by=by, now=now)
            renewed.append(name)
        else:
            store.add(meeting.id, file, item_id=item_id, note=note, by=by, now=now)
    said = _told(request, meeting, many=len(written.files))
    return views.with_renewed(said, renewed)


def _told(request: Request, meeting: Meeting, *, many: int) -> Text:
    """Schedule the change notice if the meeting has not started; return the receipt."""
    at = tell_later(request, meeting) if is_to_begin(meeting, request.now) else None
    return views.added(many, at)


def open_file(request: Request, callback: callbacks.OfFile) -> Screen:
    return show_file(request, callback.file_id)


def show_file(request: Request, file_id: int) -> Screen:
    return views.one_file(request.store.materials.get(file_id))


def send_again(request: Request, callback: callbacks.SendAgain) -> Screen:
    """Open the form for uploading a new version of a material."""
    return open_form(request, AGAIN, subject=request.store.materials.get(callback.file_id).id)


def submit_edition(request: Request, draft: Draft) -> Screen:
    """Save a new version of a material; announce it if the meeting has not started."""
    file, written = request.store.materials.get(draft.subject), _written(draft)
    request.store.materials.renew(
        file.id, written.file, note=note_of(written), by=request.actor.id, now=request.now
    )
    said = _told(request, request.store.meetings.get(file.meeting_id), many=1)
    return done(said, show_file(request, file.id))


def _written(draft: Draft) -> RichText:
    return RichText.from_kept(draft.answers["text"])


def remove(request: Request, callback: callbacks.RemoveFile) -> Screen:
    """Remove a material from the meeting. Its versions stay in the database."""
    file = request.store.materials.get(callback.file_id)
    request.store.materials.remove(file.id, request.now)
    shown = _kept(request, file.meeting_id)
    return done(Text.of("materials-removed", name=file.name), shown)


FEATURE = Feature(
    routes=(
        Route(callbacks.OpenAgenda, open_agenda, Permission.SEE_MEETINGS),
        Route(callbacks.EditAgenda, edit_agenda, _MAY),
        Route(callbacks.OpenItem, open_item, _MAY),
        Route(callbacks.AddItems, add_items, _MAY, refresh=edit_agenda),
        Route(callbacks.RewriteItem, rewrite_item, _MAY, refresh=open_item),
        Route(callbacks.CallCorrection, call_correction, _MAY, refresh=open_item),
        Route(callbacks.RaiseItem, move_item, _MAY, refresh=open_item),
        Route(callbacks.LowerItem, move_item, _MAY, refresh=open_item),
        Route(callbacks.TakeItemOut, take_item_out, _MAY, refresh=edit_agenda),
        Route(callbacks.TakeMaterials, take, _SEE, refresh=show_files),
        Route(callbacks.TakeMore, take, _SEE, refresh=show_files),
        Route(callbacks.KeepMaterials, keep, _MAY_MATERIALS),
        Route(callbacks.KeepPage, keep, _MAY_MATERIALS),
        Route(callbacks.AddFiles, add_files, _MAY_MATERIALS, refresh=keep),
        Route(callbacks.OpenFile, open_file, _MAY_MATERIALS),
        Route(callbacks.SendAgain, send_again, _MAY_MATERIALS, refresh=open_file),
        Route(callbacks.RemoveFile, remove, _MAY_MATERIALS, refresh=open_file),
        Route(callbacks.AddItemFiles, add_item_files, _MAY_MATERIALS, refresh=open_item),
    ),
    forms=(
        FormRoute(NEW_ITEMS, _MAY, submit_items, show_agenda, precondition=_extendable),
        FormRoute(ITEM, _MAY, submit_item, show_item, precondition=item_to_change),
        FormRoute(OF_MEETING, _MAY_MATERIALS, submit_files, show_kept, precondition=_meeting),
        FormRoute(
            OF_ITEM, _MAY_MATERIALS, submit_item_files, show_item, precondition=item_to_change
        ),
        FormRoute(
            AGAIN,
            _MAY_MATERIALS,
            submit_edition,
            show_file,
            precondition=lambda request, file_id: request.store.materials.get(file_id),
        ),
    ),
    jobs={rules.TELL: tell_changes},
    before_send={"meeting agenda": is_still_news},
)
