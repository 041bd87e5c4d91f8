"""Everybody reads the agenda; organisers change it until the meeting begins."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from bot.meetings.agenda import rules, views
from bot.meetings.agenda.due_work import is_still_news, tell_changes, tell_later
from bot.meetings.agenda.forms import ITEM, NEW_ITEMS
from bot.meetings.card.rules import Item, Meeting, MeetingStatus
from bot.meetings.card.views import AddItems, OpenAgenda, done
from bot.meetings.convening.rules import agenda_of, written
from bot.meetings.duties.views import first_on_agenda
from bot.refusal import Refusal
from bot.ui.access import Action
from bot.ui.feature import Feature, FormRoute, Route
from bot.ui.forms.engine import Draft
from bot.ui.forms.filling import open_form
from bot.ui.request import Request
from bot.ui.screen import Screen, Text

Move = views.RaiseItem | views.LowerItem


def open_agenda(request: Request, press: OpenAgenda) -> Screen:
    meeting = request.store.meetings.get(press.meeting_id)
    is_open = rules.takes_items(meeting, request.now, is_voted=_is_voted(request, meeting))
    may_change = request.may(Action.CALL_MEETINGS) and is_open
    items = request.store.meetings.list_agenda(meeting.id)
    undone = (
        [] if meeting.is_over else first_on_agenda(request.store.duties.list_open(), request.today)
    )
    files = request.store.materials.list_of(meeting.id)
    return views.agenda(meeting, items, undone, files, may_change=may_change)


def _is_voted(request: Request, meeting: Meeting) -> bool:
    """Tell whether something was put to the vote at the meeting."""
    ballots = request.store.ballots.list_of_meeting(meeting.id)
    return any(ballot.called_at is not None for ballot in ballots)


def _takes_changes(request: Request, meeting: Meeting) -> bool:
    return rules.takes_changes(meeting, request.now, is_voted=_is_voted(request, meeting))


def edit_agenda(request: Request, press: views.EditAgenda | AddItems) -> Screen:
    """Show what can be changed; at the hour of the meeting its registration comes first."""
    meeting = request.store.meetings.get(press.meeting_id)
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
    """Return a meeting that takes new items: before it begins, and while it goes on."""
    meeting = request.store.meetings.get(meeting_id)
    is_voted = _is_voted(request, meeting)
    rules.check_may_add_items(meeting, request.now, is_voted=is_voted)
    return meeting


def open_item(request: Request, press: views.OfItem) -> Screen:
    return _item(request, press.item_id)


def show_item(request: Request, item_id: int) -> Screen:
    return _item(request, item_id)


def _item(request: Request, item_id: int) -> Screen:
    meeting_id, item = request.store.preparation.get_item(item_id)
    meeting = request.store.meetings.get(meeting_id)
    return views.one_item(meeting, request.store.meetings.list_agenda(meeting_id), item)


def add_items(request: Request, press: AddItems) -> Screen:
    """Ask for the new items."""
    return open_form(request, NEW_ITEMS, subject=_extendable(request, press.meeting_id).id)


def submit_items(request: Request, draft: Draft) -> Screen:
    """Add items; a meeting that has begun hears of them in the hall, and can decide at once."""
    meeting, new = _extendable(request, draft.subject), agenda_of(draft.answers["text"])
    if _takes_changes(request, meeting):
        return _change(request, meeting.id, lambda items: rules.with_new(items, new), "added")
    items = request.store.meetings.list_agenda(meeting.id)
    _arrange(request, meeting, rules.with_new(items, new, has_begun=True), "added at the meeting")
    return done(Text("agenda-done-at-meeting"), _editor(request, meeting))


def rewrite_item(request: Request, press: views.RewriteItem) -> Screen:
    """Ask for the item once more, with the words of now to copy."""
    _, item = item_to_change(request, press.item_id)
    return open_form(request, ITEM, subject=press.item_id, given={"text": written([item])})


def item_to_change(request: Request, item_id: int) -> tuple[Meeting, Item]:
    meeting_id, item = request.store.preparation.get_item(item_id)
    return _changeable(request, meeting_id), item


def submit_item(request: Request, draft: Draft) -> Screen:
    meeting, _ = item_to_change(request, draft.subject)
    [new] = agenda_of(draft.answers["text"])
    shown = _change(
        request, meeting.id, lambda items: rules.rewritten(items, draft.subject, new), "rewritten"
    )
    _, item = item_to_change(request, draft.subject)
    return views.reworded(shown, meeting, item) if item.noticed else shown


def call_correction(request: Request, press: views.CallCorrection) -> Screen:
    """Take the organiser's word that only a typing error was corrected; both stay on record."""
    meeting, _ = item_to_change(request, press.item_id)
    shown = _change(
        request, meeting.id, lambda items: rules.corrected(items, press.item_id), "corrected"
    )
    return done(shown.paragraphs[0], _item(request, press.item_id))


def move_item(request: Request, press: Move) -> Screen:
    """Move it by one place, and stay with it: the next press moves it on."""
    by = -1 if isinstance(press, views.RaiseItem) else 1
    meeting, _ = item_to_change(request, press.item_id)
    shown = _change(
        request, meeting.id, lambda items: rules.moved(items, press.item_id, by=by), "moved"
    )
    return done(shown.paragraphs[0], _item(request, press.item_id))


def take_item_out(request: Request, press: views.TakeItemOut) -> Screen:
    """Take an item out, unless a ballot waits for it or words for the minutes stand at it."""
    meeting, item = item_to_change(request, press.item_id)
    for ballot in request.store.ballots.list_of_meeting(meeting.id):
        if ballot.item == item.number:
            raise Refusal("agenda-has-ballot", title=ballot.title)
    texts = request.store.minutes.texts(meeting.id)
    if any(text for (number, _), text in texts.items() if number == item.number):
        return views.has_notes(meeting, item)
    return _change(
        request, meeting.id, lambda items: rules.without(items, press.item_id), "taken-out"
    )


def _change(
    request: Request,
    meeting_id: int,
    make: Callable[[Sequence[Item]], Sequence[Item]],
    what: str,
) -> Screen:
    """Change the agenda as it is now; people are told later."""
    meeting = _changeable(request, meeting_id)
    _arrange(request, meeting, make(request.store.meetings.list_agenda(meeting.id)), what)
    return done(views.done(what, tell_later(request, meeting)), _editor(request, meeting))


def _arrange(request: Request, meeting: Meeting, agenda: Sequence[Item], what: str) -> None:
    by, now = request.actor.id, request.now
    request.store.preparation.arrange(meeting.id, agenda, by=by, now=now)
    request.enter("agenda changed", meeting=meeting.id, what=what)


_MAY = Action.CALL_MEETINGS
FEATURE = Feature(
    routes=(
        Route(OpenAgenda, open_agenda, Action.SEE_MEETINGS),
        Route(views.EditAgenda, edit_agenda, _MAY),
        Route(views.OpenItem, open_item, _MAY),
        Route(AddItems, add_items, _MAY, fresh=edit_agenda),
        Route(views.RewriteItem, rewrite_item, _MAY, fresh=open_item),
        Route(views.CallCorrection, call_correction, _MAY, fresh=open_item),
        Route(views.RaiseItem, move_item, _MAY, fresh=open_item),
        Route(views.LowerItem, move_item, _MAY, fresh=open_item),
        Route(views.TakeItemOut, take_item_out, _MAY, fresh=edit_agenda),
    ),
    forms=(
        FormRoute(NEW_ITEMS, _MAY, submit_items, show_agenda, allows=_extendable),
        FormRoute(ITEM, _MAY, submit_item, show_item, allows=item_to_change),
    ),
    jobs={rules.TELL: tell_changes},
    before_send={"meeting agenda": is_still_news},
)
