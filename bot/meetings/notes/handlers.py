"""Handlers for taking notes on agenda items, during a meeting and in the draft minutes."""

from __future__ import annotations

from functools import partial

from bot.ballots.counting.rules import Verdict
from bot.ballots.dissents.handlers import objectors, record, show_opinions
from bot.ballots.dissents.rules import Objector, is_opinion, opinion_in
from bot.ballots.opening.rules import item_without_reason
from bot.ballots.overview.rules import Choice
from bot.home.inquiries.rules import Unaddressed
from bot.meetings import callbacks
from bot.meetings.action_items.forms import DUTIES
from bot.meetings.action_items.rules import Source
from bot.meetings.minutes.rules import Ending, Part, Place, check_takes_notes
from bot.meetings.minutes.services import course_of, item_of
from bot.meetings.minutes.views import item_words
from bot.meetings.notes import views
from bot.meetings.notes.forms import ADMISSION, LONGEST, PART, PART_AGAIN
from bot.meetings.overview.rules import MeetingStatus
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, Route
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.parsing.rich_text import words
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, Text

OnItem = (
    callbacks.EndItem
    | callbacks.OpenItemCourse
    | callbacks.WritePart
    | callbacks.MakeResolution
    | callbacks.NoteAt
)


def open_items(request: Request, callback: callbacks.OfMeeting) -> Screen:
    """List the agenda items so that one can be chosen for editing in the minutes."""
    meeting = request.store.meetings.get(callback.meeting_id)
    return views.items(meeting, request.store.meetings.list_agenda(meeting.id))


def open_item(request: Request, callback: OnItem) -> Screen:
    return _item(request, callback.meeting_id, callback.item)


def _item(request: Request, meeting_id: int, number: int) -> Screen:
    """Build an item's screen. Voted resolutions are reworded in the decision register."""
    words = _words(request, meeting_id, number)
    protocol = request.store.minutes.find(meeting_id)
    if protocol is not None and protocol.is_approved:
        return views.item(meeting_id, number, words, (), parts=())
    ballots = request.store.ballots.list_of_meeting(meeting_id)
    decided = [b.id for b in ballots if b.item == number and request.store.decisions.find_of(b.id)]
    is_written = bool(_text_at(request, Place(meeting_id, number, Part.RESOLVED)))
    parts = [part for part in Part if part is not Part.RESOLVED or is_written or not decided]
    endings = _endings(request, meeting_id, number)
    opposed = _opposed(request, meeting_id, number)
    return views.item(
        meeting_id, number, words, decided, parts=parts, endings=endings, opposed=opposed
    )


def _opposed(request: Request, meeting_id: int, number: int) -> list[int]:
    """Return the item's ballots that were adopted with at least one vote against."""
    voted = course_of(request, request.store.meetings.get(meeting_id)).voted
    return [
        one.ballot.id
        for one in voted
        if one.ballot.item == number
        and one.outcome.verdict is Verdict.ADOPTED
        and one.outcome.tallies.get(Choice.AGAINST)
    ]


def _endings(request: Request, meeting_id: int, number: int) -> list[Ending]:
    """Offer no standard outcome if a ballot or action items already provide one."""
    course = course_of(request, request.store.meetings.get(meeting_id))
    text = course.texts.get((number, Part.RESOLVED))
    is_open = text is not None or number in course.unsaid()
    is_voted = any(one.ballot.item == number for one in course.voted)
    if not is_open or is_voted:
        return []
    return [*([] if text else [Ending.NOTED]), *([] if text == "" else [Ending.NONE])]


def end_item(request: Request, callback: callbacks.EndItem) -> Screen:
    """Record "noted" or "no resolution" for an item, and show the next unresolved one."""
    place = _writable(request, Place(callback.meeting_id, callback.item, Part.RESOLVED).number)
    plain, language = request.app.renderer.texts.plain, request.app.default_language
    noted = plain(Text("minutes-noted"), language)
    _write(request, place, noted if callback.how is Ending.NOTED else "")
    left = course_of(request, request.store.meetings.get(place.meeting_id)).unsaid()
    if not left:
        return _item(request, place.meeting_id, place.item)
    following = next((number for number in left if number > place.item), left[0])
    return views.next_to_end(place.item, _item(request, place.meeting_id, following))


def _words(request: Request, meeting_id: int, number: int) -> Text:
    meeting = request.store.meetings.get(meeting_id)
    say = partial(request.app.renderer.texts.plain, language=request.language)
    return item_words(item_of(course_of(request, meeting), number, say))


def ask_for_part(request: Request, callback: callbacks.WritePart) -> Screen:
    """Open the form for a section of an item's notes, showing any existing text.

    For a resolution on a late item, the chair's reason is asked first.
    """
    place = Place(callback.meeting_id, callback.item, callback.part)
    _writable(request, place.number)
    if place.part is Part.RESOLVED and (asked := reason_first(request, place)):
        return asked
    text = _text_at(request, place)
    if not text:
        return open_form(request, PART, subject=place.number)
    return open_form(request, PART_AGAIN, subject=place.number, given={"minutes_part": text})


def _text_at(request: Request, place: Place) -> str:
    return request.store.minutes.texts(place.meeting_id).get((place.item, place.part), "")


def _writable(request: Request, subject: int) -> Place:
    """Decode a form subject; refuse before the meeting and after approval."""
    place = Place.of_number(subject)
    meeting = request.store.meetings.get(place.meeting_id)
    check_takes_notes(meeting, request.store.minutes.find(meeting.id))
    if place.item not in {item.number for item in request.store.meetings.list_agenda(meeting.id)}:
        raise Refusal("course-no-such-item")
    return place


def submit_part(request: Request, draft_: Draft) -> Screen:
    """Replace the text of one section of an item's notes."""
    place = _writable(request, draft_.subject)
    _write(request, place, draft_.answers.get("minutes_part", ""))
    return _item(request, place.meeting_id, place.item)


def _write(request: Request, place: Place, text: str) -> int:
    return request.store.minutes.write(place, text, by=request.actor.id, now=request.now)


def show_part(request: Request, subject: int) -> Screen:
    """Show the notes of the item that a form subject (`NotesLocation`) refers to."""
    place = Place.of_number(subject)
    return _item(request, place.meeting_id, place.item)


def offer_note(request: Request, unaddressed_id: int) -> Screen | None:
    """Offer to save a free message as a note for the minutes; None for non-staff.

    The offer covers the meetings in progress, or else the latest draft minutes.
    """
    if not request.may(Permission.CALL_MEETINGS):
        return None
    ids = _going_on(request) or request.store.minutes.list_in_draft()[-1:]
    return views.offered(unaddressed_id, ids)


def _going_on(request: Request) -> list[int]:
    ahead = request.store.meetings.list_ahead()
    return [meeting.id for meeting in ahead if meeting.status is MeetingStatus.REGISTRATION]


def choose_item(request: Request, callback: callbacks.ChooseItem) -> Screen:
    """Ask which agenda item the user's free message is a note for."""
    request.store.unaddressed.get(callback.unaddressed_id, request.actor.id)
    meeting = request.store.meetings.get(callback.meeting_id)
    check_takes_notes(meeting, request.store.minutes.find(meeting.id))
    found = request.store.meetings.list_agenda(meeting.id)
    return views.which_item(callback.unaddressed_id, meeting, found)


def note(request: Request, callback: callbacks.NoteAt) -> Screen:
    """Move a saved free message into the discussion notes of an agenda item."""
    found = request.store.unaddressed.get(callback.unaddressed_id, request.actor.id)
    place = _writable(request, Place(callback.meeting_id, callback.item, Part.SPOKE).number)
    written = _add(request, place, _spoken(found))
    speaker = found.speakers.get(max(found.messages, key=int), "")
    after = len(f"{speaker}: ") if speaker else 0
    request.store.unaddressed.drop(found.id)
    words = _words(request, place.meeting_id, place.item)
    opposed = _opposed(request, place.meeting_id, place.item) if is_opinion(found.text) else []
    return views.noted(
        place.meeting_id, place.item, words, written=written, after=after, opposed=opposed
    )


def make_opinion(request: Request, callback: callbacks.MakeOpinion) -> Screen:
    """Move an item's last discussion note to the ballot's dissents.

    Asks whose dissent it is unless that is already clear.

    Raises:
        Refusal: If the ballot has no result, or the notes changed or are no longer editable.
    """
    ballot = request.store.ballots.get(callback.ballot_id)
    if not ballot.verdict:
        raise Refusal("votes-only-after-the-end")
    spoke = _writable(request, Place(ballot.meeting_id or 0, ballot.item, Part.SPOKE).number)
    if request.store.minutes.find_latest(spoke) != callback.written:
        raise Refusal("course-changed-meanwhile")
    names = objectors(request, ballot)
    whose = callback.organisation_id or (next(iter(names)) if len(names) == 1 else 0)
    if not whose:
        return views.whose_opinion(callback, spoke, names)
    *before, last = _text_at(request, spoke).splitlines()
    record(request, Objector(callback.ballot_id, whose), opinion_in(last))
    _write(request, spoke, "\n".join(before))
    return _item(request, spoke.meeting_id, spoke.item)


def _spoken(said: Unaddressed) -> str:
    """Return one line, or a "Speaker: text" line per message if any were forwarded."""
    if not said.speakers:
        return " ".join(said.text.split())
    lines = []
    for number in sorted(said.messages, key=int):
        line = " ".join(words(said.messages[number]).split())
        who = said.speakers.get(number)
        lines.append(f"{who}: {line}" if who else line)
    return "\n".join(lines)


def _add(request: Request, place: Place, text: str) -> int:
    """Append a line and return the revision id; refuse if the section gets too long."""
    written = "\n".join(filter(None, (_text_at(request, place), text)))
    if len(written) > LONGEST * 2:
        raise Refusal("course-full", number=place.item)
    return _write(request, place, written)


def make_resolution(request: Request, callback: callbacks.MakeResolution) -> Screen:
    """Move an item's last discussion note to its resolutions.

    For a late item, the chair's reason is asked first.

    Raises:
        Refusal: If the notes changed since the button was shown, or are no longer editable.
    """
    spoke = _writable(request, Place(callback.meeting_id, callback.item, Part.SPOKE).number)
    if request.store.minutes.find_latest(spoke) != callback.written:
        raise Refusal("course-changed-meanwhile")
    return reason_first(request, spoke) or _resolve_last(request, spoke, callback.after)


def _resolve_last(request: Request, spoke: Place, after: int = 0) -> Screen:
    *before, last = _text_at(request, spoke).splitlines()
    _write(request, spoke, "\n".join(before))
    _add(request, Place(spoke.meeting_id, spoke.item, Part.RESOLVED), last[after:])
    return _item(request, spoke.meeting_id, spoke.item)


def reason_first(request: Request, place: Place) -> Screen | None:
    """Open the form for the chair's reason to decide an item that was not in the notice.

    Returns None if no reason is needed. `location.section` encodes the action to resume afterwards:
    RESOLVED to edit the resolution, SPOKE to convert the last note, HEARD to add action items.
    """
    agenda = request.store.meetings.list_agenda(place.meeting_id)
    minutes = request.store.minutes.find(place.meeting_id)
    if item_without_reason(place.item, agenda) is None or (minutes and minutes.is_approved):
        return None
    return open_form(request, ADMISSION, subject=place.number)


def submit_reason(request: Request, draft_: Draft) -> Screen:
    """Save the chair's reason for deciding a late item, and resume the pending action."""
    place = _writable(request, draft_.subject)
    agenda = request.store.meetings.list_agenda(place.meeting_id)
    if item := item_without_reason(place.item, agenda):
        request.store.preparation.record_reason(item.id, draft_.answers["text"])
        request.audit("late item admitted", meeting=place.meeting_id, item=item.number)
    if place.part is Part.SPOKE:
        return _resolve_last(request, place)
    if place.part is Part.HEARD:
        return open_form(request, DUTIES, subject=Source(place.meeting_id, place.item).number)
    return ask_for_part(request, callbacks.WritePart(place.meeting_id, place.item, place.part))


_MAY = Permission.CALL_MEETINGS
FEATURE = Feature(
    routes=(
        Route(callbacks.OpenItems, open_items, _MAY),
        Route(callbacks.OpenItemCourse, open_item, _MAY),
        Route(callbacks.WritePart, ask_for_part, _MAY, refresh=open_item),
        Route(callbacks.EndItem, end_item, _MAY, refresh=open_item),
        Route(callbacks.ChooseItem, choose_item, _MAY),
        Route(callbacks.NoteAt, note, _MAY, refresh=open_item),
        Route(callbacks.MakeResolution, make_resolution, _MAY, refresh=open_item),
        Route(callbacks.MakeOpinion, make_opinion, _MAY, refresh=show_opinions),
    ),
    forms=(
        FormRoute(ADMISSION, _MAY, submit_reason, show_part, precondition=_writable),
        FormRoute(PART, _MAY, submit_part, show_part, precondition=_writable),
        FormRoute(PART_AGAIN, _MAY, submit_part, show_part, precondition=_writable),
    ),
    message_suggestions=(offer_note,),
)
