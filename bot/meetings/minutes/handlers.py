"""Closing a meeting, and reading its minutes: the draft, then what was approved."""

from __future__ import annotations

from dataclasses import replace

from bot.meetings.attendance.rules import check_is_open
from bot.meetings.card.rules import MEETING_IS_OVER, Meeting
from bot.meetings.card.views import OfMeeting, OpenMinutes
from bot.meetings.files.views import PaperKind, drawing
from bot.meetings.minutes import views
from bot.meetings.minutes.due_work import course_of, speech, write
from bot.meetings.minutes.rules import Protocol, body_of, check_is_approved
from bot.meetings.offices.rules import of_role
from bot.people.silent.handlers import without_messenger
from bot.refusal import Refusal
from bot.ui.access import Action
from bot.ui.feature import DeskRow, Feature, Kept, Route, always
from bot.ui.letters import letter
from bot.ui.request import Request
from bot.ui.screen import Screen, Text
from bot.ui.texts import Language


def ask_to_close(request: Request, press: OfMeeting) -> Screen:
    """Ask before the meeting is closed; a ballot that is under way comes first."""
    meeting = request.store.meetings.get(press.meeting_id)
    check_is_open(meeting)
    ballots = request.store.ballots.list_of_meeting(meeting.id)
    running = next((b for b in ballots if b.is_under_way), None)
    if running is not None:
        return views.ballot_first(meeting, running)
    waiting = [b for b in ballots if b.called_at is None]
    return views.sure_to_close(meeting, request.store.attendance.list_roll(meeting.id), waiting)


def close(request: Request, press: views.CloseMeeting) -> Screen:
    """Close the meeting: organisers get the draft, everybody else only what is approved."""
    meeting = request.store.meetings.get(press.meeting_id)
    check_is_open(meeting)
    for ballot in request.store.ballots.list_of_meeting(meeting.id):
        if ballot.is_under_way:
            raise Refusal("minutes-ballot-first", title=ballot.title)
    held_on, by = meeting.plan.day(request.house.zone), request.actor.id
    if not request.store.meetings.close(meeting.id, held_on=held_on, by=by, now=request.now):
        raise Refusal("attendance-closed")
    request.store.minutes.begin(_begun(request, meeting))
    link = request.enter("meeting closed", meeting=meeting.id)
    request.store.due_work.schedule(MEETING_IS_OVER, str(meeting.id), request.now)
    said = views.closed(meeting)
    request.give_receipt(said, about=link)
    request.tell_organisers(said, kind="minutes in draft", about=link, but=by)
    return _minutes(request, request.store.meetings.get(meeting.id), is_whole=True, with_file=True)


def _begun(request: Request, meeting: Meeting) -> Protocol:
    """Return the minutes with the chair, the secretary and the tellers who were named before.

    Where nobody was, those who signed last time are likely to sign again: the approval names them.
    """
    officers = request.store.meeting_roles.list_of(meeting.id)
    roles = ("chair", "minute_taker", "teller")
    chair, secretary, counted = (
        "\n".join(officer.name for officer in of_role(officers, role)) for role in roles
    )
    body = body_of(meeting.title)
    if not (chair or secretary) and (last := request.store.minutes.find_last_of(body)):
        chair, secretary = last.chair, last.secretary
    return Protocol(meeting.id, body, chair, secretary, counted)


def open_minutes(request: Request, press: OpenMinutes) -> Screen:
    """Show the minutes; a draft is for organisers, the chair and whoever takes the minutes."""
    return _minutes(request, _readable(request, press.meeting_id))


def _readable(request: Request, meeting_id: int) -> Meeting:
    is_approved = request.store.minutes.get(meeting_id).is_approved
    if not (is_approved or request.may(Action.RUN_MEETINGS, meeting_id=meeting_id)):
        raise Refusal("minutes-not-approved-yet")
    return request.store.meetings.get(meeting_id)


def read_draft(request: Request, press: views.ReadDraft) -> Screen:
    """Give all words of a draft."""
    return _minutes(request, _readable(request, press.meeting_id), is_whole=True)


def show_end(request: Request, press: OfMeeting) -> Screen:
    """Show the minutes of a closed meeting, else what must be answered before it is closed."""
    is_over = request.store.minutes.find(press.meeting_id) is not None
    return show_minutes(request, press.meeting_id) if is_over else ask_to_close(request, press)


def show_minutes(request: Request, meeting_id: int) -> Screen:
    return _minutes(request, request.store.meetings.get(meeting_id))


def _minutes(
    request: Request, meeting: Meeting, *, is_whole: bool = False, with_file: bool = False
) -> Screen:
    protocol = request.store.minutes.get(meeting.id)
    if protocol.is_approved:
        return _approved(request, meeting, protocol)
    course = course_of(request, meeting)
    minutes = write(request, meeting, request.language, course)
    may_write = request.may(Action.CALL_MEETINGS)
    shown = views.draft(meeting, minutes, course.unsaid(), may_write=may_write, is_whole=is_whole)
    if not with_file:
        return shown
    say = speech(request, request.language)
    return replace(shown, paper=drawing(PaperKind.MINUTES, minutes, say))


def _approved(request: Request, meeting: Meeting, protocol: Protocol) -> Screen:
    """Show the words that were approved, and what was wrong in them."""
    wrong = request.store.minutes.list_corrections(meeting.id)
    may_correct = request.may(Action.CALL_MEETINGS)
    words = _approved_words(request, meeting, protocol)
    return views.approved(meeting, words, wrong, may_correct=may_correct)


def _approved_words(request: Request, meeting: Meeting, protocol: Protocol) -> tuple[Text, ...]:
    """Return the words that were approved; those of an earlier version are written again."""
    kept = protocol.russian if request.language is Language.RU else protocol.english
    return views.frozen(kept) if kept else views.words_of(write(request, meeting, request.language))


def take_letter(request: Request, press: views.TakeLetter) -> Screen:
    """Give approved minutes as the text of a letter."""
    meeting = request.store.meetings.get(press.meeting_id)
    protocol = request.store.minutes.get(meeting.id)
    check_is_approved(protocol)
    words = _approved_words(request, meeting, protocol)
    said = views.with_corrections(words, request.store.minutes.list_corrections(meeting.id))
    shown = Screen((*said, *without_messenger(request, "read")))
    return letter(f"minutes-{meeting.id}", request.rendered(shown, request.language).html)


def list_to_approve(request: Request) -> list[DeskRow]:
    """Return the minutes that wait for an organiser's approval."""
    if not request.may(Action.CALL_MEETINGS):
        return []
    get = request.store.meetings.get
    return [views.to_approve(get(id_)) for id_ in request.store.minutes.list_in_draft()]


def list_own(request: Request) -> Kept:
    """Return what the person wrote into minutes."""
    written = request.store.minutes.list_texts_by(request.actor.id)
    return Kept("kept-minutes", [Text("kept-minutes-text", each) for each in written])


FEATURE = Feature(
    routes=(
        Route(views.AskToCloseMeeting, ask_to_close, Action.RUN_MEETINGS, fresh=show_end),
        Route(views.CloseMeeting, close, Action.RUN_MEETINGS, fresh=show_end),
        Route(OpenMinutes, open_minutes, Action.SEE_MEETINGS),
        Route(views.ReadDraft, read_draft, Action.SEE_MEETINGS),
        Route(views.TakeLetter, take_letter, Action.CALL_MEETINGS),
    ),
    tasks=(list_to_approve,),
    personal_data=(list_own,),
    before_send={"minutes in draft": always},
)
