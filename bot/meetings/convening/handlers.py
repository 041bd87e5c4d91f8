"""Running meetings: call one, see how it stands, change it, call it off."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial

from bot.meetings.attendance.rules import quorum
from bot.meetings.card.handlers import list_meetings, tell_invited
from bot.meetings.card.rules import MEETING_IS_OVER, Meeting, MeetingStatus, Seat
from bot.meetings.card.views import CallMeeting, Manage, done
from bot.meetings.convening import rules, views
from bot.meetings.convening.due_work import is_news, notice_of, say_call
from bot.meetings.convening.forms import (
    CANCELLATION,
    CHANGE,
    FILES,
    MEETING,
    OF_PLAN,
    REPLY_BY,
    answers_of,
    files_of,
    plan_of,
    without_place,
)
from bot.meetings.reminders.due_work import drop_reminders, set_reminders
from bot.meetings.reminders.rules import Reminder
from bot.meetings.repeating.handlers import carry_over, propose_deadline
from bot.meetings.replies.rules import silent
from bot.refusal import Refusal
from bot.ui.access import Action
from bot.ui.feature import Feature, FormRoute, Route, always
from bot.ui.forms.engine import Draft, is_complete, question_at, started
from bot.ui.forms.filling import ask, open_form
from bot.ui.request import Request
from bot.ui.screen import Screen, Text

OnOne = Manage | views.Change | views.Cancel


def call_meeting(request: Request, _press: CallMeeting) -> Screen:
    """Ask for the title, the time and the rest."""
    return open_form(request, MEETING)


def submit_meeting(request: Request, draft: Draft) -> Screen:
    plan = plan_of(draft.answers)
    rules.check_plan(plan, request.now)
    number = request.store.meetings.call(
        draft.answers["meeting_title"],
        plan,
        rules.agenda_of(draft.answers["meeting_agenda"]),
        ref=request.house.new_ref(),
        by=request.actor.id,
        now=request.now,
    )
    meeting = request.store.meetings.get(number)
    _keep_files(request, meeting, draft)
    if draft.subject:
        carry_over(request, draft.subject, meeting)
    link = _journal(request, "meeting called", meeting)
    set_reminders(request, meeting)
    told = _tell_everybody(request, meeting, notice_of(request, meeting), kind="meeting called")
    return _done(request, meeting, Text.of("meeting-called", count=told), about=link)


def _keep_files(request: Request, meeting: Meeting, draft: Draft) -> None:
    """Keep the files of a new meeting, each with its item."""
    store, by, now = request.store, request.actor.id, request.now
    items = {item.number: item.id for item in store.meetings.list_agenda(meeting.id)}
    for file in files_of(draft.answers):
        item = items.get(file.item or 0)
        store.materials.add(meeting.id, file.reference, item_id=item, by=by, now=now, told_at=now)


def ask_for_item(request: Request, draft: Draft, answer: str) -> Screen | None:
    """Name the file whose item is asked for; one that came before that is only confirmed."""
    files, question = files_of(draft.answers), question_at(MEETING, draft)
    waiting = without_place(draft.answers) if question and FILES in question.said_by else []
    if not waiting and (question is None or answer != draft.answers.get(FILES)):
        return None
    name = request.store.files.get_name((waiting or files[-1:])[0].reference)
    return done(views.about_file(name, is_asked=bool(waiting)), ask(request, draft))


def manage(request: Request, press: OnOne) -> Screen:
    """Show how a meeting stands; on its day the screen is kept up to date."""
    shown = show_console(request, press.meeting_id)
    status = request.store.meetings.get(press.meeting_id).status
    is_under_way = status is MeetingStatus.REGISTRATION
    return replace(shown, live=Manage(press.meeting_id)) if is_under_way else shown


def show_console(request: Request, meeting_id: int) -> Screen:
    meeting = request.store.meetings.get(meeting_id)
    roll = request.store.attendance.list_roll(meeting.id)
    seats = request.store.meetings.list_seats()
    replies = request.store.replies.of_meeting(meeting.id)
    quiet = {seat.organisation_id for seat in silent(seats, replies)}
    return views.console(
        meeting,
        seats,
        replies,
        lost=request.store.silent.list_lost(quiet) if request.may(Action.ENTER_ANSWERS) else (),
        quorum=quorum(roll) if roll else None,
        ballots=request.store.ballots.list_of_meeting(meeting.id),
        now=request.local_now,
    )


def change(request: Request, press: views.Change) -> Screen:
    """Open the form with the plan as it is."""
    meeting = _changeable(request, press.meeting_id)
    return open_form(request, CHANGE, subject=meeting.id, given=answers_of(meeting.plan))


def _changeable(request: Request, meeting_id: int) -> Meeting:
    meeting = request.store.meetings.get(meeting_id)
    rules.check_may_change(meeting)
    return meeting


def ask_for_deadline(request: Request, draft: Draft, _answer: str) -> Screen | None:
    """Ask until when to reply, where people are asked again and the deadline has passed."""
    if not is_complete(CHANGE, draft):
        return None
    old, new = request.store.meetings.get(draft.subject).plan, plan_of(draft.answers)
    if not rules.needs_deadline(old, new, request.now):
        return None
    known = {key: value for key, value in draft.answers.items() if key != REPLY_BY}
    begun = started(CHANGE, subject=draft.subject, answers=known)
    asked = replace(begun, version=draft.version + 1)
    return ask(request, asked, refusal=Refusal("meeting-reply-by-past", at=new.reply_by))


def submit_change(request: Request, draft: Draft) -> Screen:
    """Tell everybody the difference; where it matters they are asked for their reply again."""
    old = _changeable(request, draft.subject)
    plan = plan_of(draft.answers)
    rules.check_change(old.plan, plan, request.now)
    if not request.store.meetings.change(old, plan, by=request.actor.id, now=request.now):
        raise Refusal("meeting-changed-meanwhile")
    meeting = request.store.meetings.get(old.id)
    link = _journal(request, "meeting changed", meeting)
    _forget_other_drafts(request, meeting)
    set_reminders(request, meeting)
    replies = request.store.replies.of_meeting(meeting.id)
    gone = rules.outdated(old.plan, plan)
    request.store.replies.supersede_all(meeting.id, gone, request.now)
    standing = views.Replies(replies, gone)
    said = partial(views.changed, meeting, old.plan, replies=standing, now=request.now)
    _tell_everybody(request, meeting, said, kind="meeting called" if gone else "meeting changed")
    return _done(request, meeting, Text("meeting-change-told"), about=link)


def _forget_other_drafts(request: Request, meeting: Meeting) -> None:
    """Drop the changes that colleagues have begun: they began with the old plan."""
    drafts = request.store.drafts
    for organiser in request.list_office():
        draft = drafts.find(organiser.person_id, CHANGE.name, meeting.id)
        if draft is not None and organiser.person_id != request.actor.id:
            drafts.drop(organiser.person_id, draft)


def cancel(request: Request, press: views.Cancel) -> Screen:
    """Ask for the reason."""
    meeting = _changeable(request, press.meeting_id)
    return open_form(request, CANCELLATION, subject=meeting.id)


def warn_of_cancellation(request: Request, draft: Draft) -> Text:
    meeting = request.store.meetings.get(draft.subject)
    return views.sure_to_cancel(meeting, draft.answers["text"], _who_is_told(request))


def warn_of_call(request: Request, _draft: Draft) -> Text:
    """Say before a meeting is called how many people are told at once."""
    return Text.of("meeting-call-sure", who=_who_is_told(request))


def warn_of_change(request: Request, _draft: Draft) -> Text:
    return Text.of("meeting-change-sure", who=_who_is_told(request))


def _who_is_told(request: Request) -> Text:
    return views.who_is_told(request.store.meetings.list_members())


def submit_cancellation(request: Request, draft: Draft) -> Screen:
    """Call the meeting off: everybody is told at once, in quiet hours too."""
    meeting = _changeable(request, draft.subject)
    reason, by = draft.answers["text"], request.actor.id
    if not request.store.meetings.cancel(meeting.id, reason=reason, by=by, now=request.now):
        raise Refusal("meeting-changed-meanwhile")
    meeting = request.store.meetings.get(meeting.id)
    link = _journal(request, "meeting cancelled", meeting)
    drop_reminders(request, meeting, Reminder)
    request.store.due_work.schedule(MEETING_IS_OVER, str(meeting.id), request.now)
    said = views.cancelled(meeting)
    _tell_everybody(request, meeting, lambda _seats: said, kind="meeting")
    return _done(request, meeting, Text("meeting-cancel-told"), about=link)


def _done(request: Request, meeting: Meeting, said: Text, *, about: str) -> Screen:
    shown = done(said, show_console(request, meeting.id))
    request.give_receipt(shown, about=about)
    return shown


def _tell_everybody(
    request: Request, meeting: Meeting, said: Callable[[tuple[Seat, ...]], Screen], *, kind: str
) -> int:
    """Tell everybody who is invited, and the rest of the office; return how many are invited.

    An organiser who is invited was told as such: nobody gets a second message about one entry.
    """
    about = f"{meeting.id}:{meeting.edition}"
    invited = tell_invited(request, meeting, said, kind=kind, about=about)
    shown = views.for_organisers(said(()), meeting)
    request.tell_office(shown, kind=kind, about=about, but=request.actor.id)
    return invited


def _journal(request: Request, act: str, meeting: Meeting) -> str:
    return request.enter(act, meeting=meeting.id, edition=meeting.edition)


FEATURE = Feature(
    routes=(
        Route(CallMeeting, call_meeting, Action.CALL_MEETINGS, fresh=list_meetings),
        Route(Manage, manage, Action.RUN_MEETINGS),
        Route(views.Change, change, Action.CALL_MEETINGS, fresh=manage),
        Route(views.Cancel, cancel, Action.CALL_MEETINGS, fresh=manage),
    ),
    forms=(
        FormRoute(
            MEETING,
            Action.CALL_MEETINGS,
            submit_meeting,
            list_meetings,
            checks={
                "meeting_starts": propose_deadline,
                REPLY_BY: ask_for_item,
                FILES: ask_for_item,
            },
            warns=warn_of_call,
        ),
        FormRoute(
            CHANGE,
            Action.CALL_MEETINGS,
            submit_change,
            show_console,
            checks=dict.fromkeys(OF_PLAN, ask_for_deadline),
            warns=warn_of_change,
            allows=_changeable,
        ),
        FormRoute(
            CANCELLATION,
            Action.CALL_MEETINGS,
            submit_cancellation,
            show_console,
            warns=warn_of_cancellation,
            allows=_changeable,
        ),
    ),
    before_send={"meeting": always, "meeting called": say_call, "meeting changed": is_news},
)
