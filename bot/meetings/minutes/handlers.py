"""Handlers for closing a meeting, reading its minutes and correcting attendance."""

from __future__ import annotations

from dataclasses import replace

from bot.meetings import callbacks
from bot.meetings.attendance.handlers import able_to_come
from bot.meetings.attendance.rules import RollLine, check_is_open, quorum, usual_mode
from bot.meetings.minutes import views
from bot.meetings.minutes.rules import (
    Cast,
    Protocol,
    Was,
    body_of,
    cast_by,
    check_is_approved,
    check_is_draft,
    quorum_after,
)
from bot.meetings.minutes.services import course_of, speech, write
from bot.meetings.minutes_approval.views import drawing
from bot.meetings.overview.rules import MEETING_IS_OVER, Meeting
from bot.meetings.rsvp.rules import Answer
from bot.meetings.scheduling.rules import of_role
from bot.people.non_responders.handlers import without_messenger
from bot.people.organisations.rules import Representative
from bot.refusal import Refusal
from bot.ui.feature import Feature, PersonalData, Route, Task, always_send
from bot.ui.i18n import Language
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import PAGE_SIZE, Screen, Text
from bot.ui.sharing import letter

_MAY = Permission.CALL_MEETINGS


def ask_to_close(request: Request, callback: callbacks.OfMeeting) -> Screen:
    """Ask whether to close the meeting, or point to a ballot that must end first."""
    meeting = request.store.meetings.get(callback.meeting_id)
    check_is_open(meeting)
    ballots = request.store.ballots.list_of_meeting(meeting.id)
    running = next((b for b in ballots if b.is_under_way), None)
    if running is not None:
        return views.ballot_first(meeting, running)
    waiting = [b for b in ballots if b.called_at is None]
    return views.sure_to_close(meeting, request.store.attendance.list_roll(meeting.id), waiting)


def close(request: Request, callback: callbacks.CloseMeeting) -> Screen:
    """Close the meeting, create the draft minutes and notify organisers (not invitees).

    Raises:
        Refusal: If the meeting is not in progress, or a ballot is still running.
    """
    meeting = request.store.meetings.get(callback.meeting_id)
    check_is_open(meeting)
    for ballot in request.store.ballots.list_of_meeting(meeting.id):
        if ballot.is_under_way:
            raise Refusal("minutes-ballot-first", title=ballot.title)
    held_on, by = meeting.plan.day(request.app.zone), request.actor.id
    if not request.store.meetings.close(meeting.id, held_on=held_on, by=by, now=request.now):
        raise Refusal("attendance-closed")
    request.store.minutes.begin(_begun(request, meeting))
    link = request.audit("meeting closed", meeting=meeting.id)
    request.store.jobs.schedule(MEETING_IS_OVER, str(meeting.id), request.now)
    said = views.closed(meeting)
    request.give_receipt(said, key=link)
    request.notify_organisers(said, kind="minutes in draft", key=link, exclude_id=by)
    return _minutes(request, request.store.meetings.get(meeting.id), is_whole=True, with_file=True)


def _begun(request: Request, meeting: Meeting) -> Protocol:
    """Take the signatories from the meeting roles, or else from the body's last minutes."""
    officers = request.store.meeting_roles.list_of(meeting.id)
    roles = ("chair", "minute_taker", "teller")
    chair, secretary, counted = (
        "\n".join(officer.name for officer in of_role(officers, role)) for role in roles
    )
    body = body_of(meeting.title)
    if not (chair or secretary) and (last := request.store.minutes.find_last_of(body)):
        chair, secretary = last.chair, last.secretary
    return Protocol(meeting.id, body, chair, secretary, counted)


def open_minutes(request: Request, callback: callbacks.OpenMinutes) -> Screen:
    """Show approved minutes, or a draft's summary to staff, the chair and minute taker."""
    return _minutes(request, _readable(request, callback.meeting_id))


def _readable(request: Request, meeting_id: int) -> Meeting:
    is_approved = request.store.minutes.get(meeting_id).is_approved
    if not (is_approved or request.may(Permission.RUN_MEETINGS, meeting_id=meeting_id)):
        raise Refusal("minutes-not-approved-yet")
    return request.store.meetings.get(meeting_id)


def read_draft(request: Request, callback: callbacks.ReadDraft) -> Screen:
    """Show the full text of the minutes; a draft only to those who run the meeting."""
    return _minutes(request, _readable(request, callback.meeting_id), is_whole=True)


def show_end(request: Request, callback: callbacks.OfMeeting) -> Screen:
    """Show the minutes if the meeting is closed, otherwise ask whether to close it."""
    is_over = request.store.minutes.find(callback.meeting_id) is not None
    return (
        show_minutes(request, callback.meeting_id) if is_over else ask_to_close(request, callback)
    )


def show_minutes(request: Request, meeting_id: int) -> Screen:
    """Show the approved minutes or the draft's summary. Does not check read access."""
    return _minutes(request, request.store.meetings.get(meeting_id))


def _minutes(
    request: Request, meeting: Meeting, *, is_whole: bool = False, with_file: bool = False
) -> Screen:
    """Build the screen of approved or draft minutes. Does not check read access.

    For a draft, `full_text` replaces the summary with the text and `with_file` attaches the DOCX.
    """
    protocol = request.store.minutes.get(meeting.id)
    if protocol.is_approved:
        return _approved(request, meeting, protocol)
    course = course_of(request, meeting)
    minutes = write(request, meeting, request.language, course)
    may_write = request.may(Permission.CALL_MEETINGS)
    shown = views.draft(meeting, minutes, course.unsaid(), may_write=may_write, is_whole=is_whole)
    if not with_file:
        return shown
    say = speech(request, request.language)
    return replace(shown, file=drawing(callbacks.PaperKind.MINUTES, minutes, say))


def _approved(request: Request, meeting: Meeting, protocol: Protocol) -> Screen:
    wrong = request.store.minutes.list_corrections(meeting.id)
    may_correct = request.may(Permission.CALL_MEETINGS)
    words = _approved_words(request, meeting, protocol)
    return views.approved(meeting, words, wrong, may_correct=may_correct)


def _approved_words(request: Request, meeting: Meeting, protocol: Protocol) -> tuple[Text, ...]:
    """Return the text frozen on approval, or rebuild it if an earlier release saved none."""
    kept = protocol.russian if request.language is Language.RU else protocol.english
    return views.frozen(kept) if kept else views.words_of(write(request, meeting, request.language))


def take_letter(request: Request, callback: callbacks.TakeLetter) -> Screen:
    """Send approved minutes and their corrections as plain text to paste into an email."""
    meeting = request.store.meetings.get(callback.meeting_id)
    protocol = request.store.minutes.get(meeting.id)
    check_is_approved(protocol)
    words = _approved_words(request, meeting, protocol)
    said = views.with_corrections(words, request.store.minutes.list_corrections(meeting.id))
    shown = Screen((*said, *without_messenger(request, "read")))
    return letter(f"minutes-{meeting.id}", request.rendered(shown, request.language).html)


def list_to_approve(request: Request) -> list[Task]:
    """Return a task for each draft of minutes, if the user may approve them."""
    if not request.may(Permission.CALL_MEETINGS):
        return []
    get = request.store.meetings.get
    return [views.to_approve(get(id_)) for id_ in request.store.minutes.list_in_draft()]


def list_own(request: Request) -> PersonalData:
    """Return the `/mydata` section that lists notes and corrections written by the user."""
    written = request.store.minutes.list_texts_by(request.actor.id)
    return PersonalData("kept-minutes", [Text("kept-minutes-text", each) for each in written])


def open_presence(request: Request, callback: callbacks.OpenPresence) -> Screen:
    """Show the roll for correction; refuse unless the minutes are a draft."""
    return _roll(request, _in_draft(request, callback.meeting_id), callback.page)


def _in_draft(request: Request, meeting_id: int) -> Meeting:
    check_is_draft(request.store.minutes.get(meeting_id))
    return request.store.meetings.get(meeting_id)


def _roll(request: Request, meeting: Meeting, page: int) -> Screen:
    return views.roll(meeting, request.store.attendance.list_roll(meeting.id), page=page)


def correct(request: Request, callback: callbacks.CorrectPresence) -> Screen:
    """Mark an organisation as present or absent in the draft minutes.

    Asks for confirmation if this removes a voter, or gains or loses the quorum. Ballot results do
    not change: they count who was checked in when the ballot closed.
    """
    meeting = _in_draft(request, callback.meeting_id)
    roll = request.store.attendance.list_roll(meeting.id)
    line = _line_of(roll, callback.organisation_id)
    page = roll.index(line) // PAGE_SIZE
    if (line.presence is not None) is (callback.was is Was.THERE):
        return _roll(request, meeting, page)
    able = _able(request, meeting, callback)
    if len(able) > 1:
        return views.who_came(callback, able, page=page)
    now, then = quorum(roll), quorum_after(roll, callback.organisation_id, callback.was)
    cast = _cast(request, meeting, callback.organisation_id) if callback.was is Was.AWAY else []
    turns = now.is_there != then.is_there
    if (turns or cast) and not isinstance(callback, callbacks.CorrectSurely):
        quorums = (now, then) if turns else None
        return views.sure(callback, line.seat.name, cast, quorums, page=page)
    _keep(request, meeting, callback.organisation_id, able)
    return _roll(request, meeting, page)


def _cast(request: Request, meeting: Meeting, organisation_id: int) -> list[Cast]:
    """Assess the organisation's votes, skipping ballots that have only totals."""
    store, found = request.store, []
    for ballot in store.ballots.list_of_meeting(meeting.id):
        if ballot.verdict and not store.headcounts.find(ballot.id):
            present = store.attendance.list_present(meeting.id, ballot.closed_at)
            votes, roll = store.ballots.list_votes(ballot.id), store.ballots.get_roll(ballot)
            found.append(cast_by(organisation_id, ballot, roll, votes, present))
    return [one for one in found if one]


def _line_of(roll: list[RollLine], organisation_id: int) -> RollLine:
    found = next((line for line in roll if line.seat.organisation_id == organisation_id), None)
    if found is None:
        raise Refusal("attendance-not-on-roll")
    return found


def _able(
    request: Request, meeting: Meeting, callback: callbacks.CorrectPresence
) -> list[Representative]:
    """Return the chosen representative, else all authorised ones; none for an absence."""
    if callback.was is Was.AWAY:
        return []
    able = able_to_come(request, meeting, callback.organisation_id)
    return [one for one in able if one.person_id == callback.person_id] or able


def _keep(
    request: Request, meeting: Meeting, organisation_id: int, came: list[Representative]
) -> None:
    attendance, now = request.store.attendance, request.now
    for acting in came:
        reply = request.store.replies.of_meeting(meeting.id).get(organisation_id)
        mode = usual_mode(meeting.plan, promised_online=reply is Answer.ONLINE)
        closed_at = request.store.minutes.get(meeting.id).closed_at or now
        if not attendance.restore(meeting.id, acting, since=closed_at):
            attendance.check_in(meeting.id, acting, mode, by=request.actor.id, now=now)
    if not came:
        attendance.withdraw(meeting.id, organisation_id, now)
    was = Was.THERE if came else Was.AWAY
    about = {"meeting": meeting.id, "organisation": organisation_id, "was": was.value}
    request.audit("attendance corrected", **about)


def show_state(
    request: Request, callback: callbacks.OpenPresence | callbacks.CorrectPresence
) -> Screen:
    return show_minutes(request, callback.meeting_id)


FEATURE = Feature(
    routes=(
        Route(callbacks.AskToCloseMeeting, ask_to_close, Permission.RUN_MEETINGS, refresh=show_end),
        Route(callbacks.CloseMeeting, close, Permission.RUN_MEETINGS, refresh=show_end),
        Route(callbacks.OpenMinutes, open_minutes, Permission.SEE_MEETINGS),
        Route(callbacks.ReadDraft, read_draft, Permission.SEE_MEETINGS),
        Route(callbacks.TakeLetter, take_letter, Permission.CALL_MEETINGS),
        Route(callbacks.OpenPresence, open_presence, _MAY, refresh=show_state),
        Route(callbacks.CorrectPresence, correct, _MAY, refresh=show_state),
        Route(callbacks.CorrectSurely, correct, _MAY, refresh=show_state),
    ),
    tasks=(list_to_approve,),
    personal_data=(list_own,),
    before_send={"minutes in draft": always_send},
)
