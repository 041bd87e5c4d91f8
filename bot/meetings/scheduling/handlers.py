"""Handlers to schedule, repeat, manage, change or cancel a meeting, and assign roles."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import datetime
from functools import partial

from bot.meetings import callbacks
from bot.meetings.attendance.rules import quorum
from bot.meetings.overview.handlers import list_meetings, open_meeting, tell_invited
from bot.meetings.overview.rules import MEETING_IS_OVER, Meeting, MeetingStatus, Seat, is_ahead
from bot.meetings.overview.views import agenda_lines, card_of, done
from bot.meetings.reminders.rules import Reminder
from bot.meetings.reminders.services import drop_reminders, set_reminders
from bot.meetings.rsvp.rules import silent
from bot.meetings.scheduling import rules, views
from bot.meetings.scheduling.forms import (
    CANCELLATION,
    CHANGE,
    FILES,
    MEETING,
    OF_PLAN,
    OFFICER,
    REPLY_BY,
    answers_of,
    answers_to_repeat,
    files_of,
    plan_of,
    without_place,
)
from bot.meetings.scheduling.rules import check_may_name, reply_by
from bot.meetings.scheduling.services import is_news, notice_of, say_call
from bot.people.non_responders.handlers import without_messenger
from bot.people.staff.handlers import ROLE, ask_who, look_for, picked
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, PersonalData, Route, always_send
from bot.ui.forms.engine import REVIEW, Draft, asked, is_complete, question_at, started
from bot.ui.forms.services import ask, open_form
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, Text
from bot.ui.sharing import letter

OnOne = callbacks.Manage | callbacks.Change | callbacks.Cancel

OnOffice = callbacks.OpenOffices | callbacks.NameOfficer | callbacks.TakeOffice


def call_meeting(request: Request, _callback: callbacks.CallMeeting) -> Screen:
    """Open the form for a new meeting."""
    return open_form(request, MEETING)


def submit_meeting(request: Request, draft: Draft) -> Screen:
    """Create the meeting, schedule its reminders and notify invitees and staff."""
    plan = plan_of(draft.answers)
    rules.check_plan(plan, request.now)
    number = request.store.meetings.call(
        draft.answers["meeting_title"],
        plan,
        rules.agenda_of(draft.answers["meeting_agenda"]),
        ref=request.app.new_ref(),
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
    store, by, now = request.store, request.actor.id, request.now
    items = {item.number: item.id for item in store.meetings.list_agenda(meeting.id)}
    for file in files_of(draft.answers):
        item = items.get(file.item or 0)
        store.materials.add(meeting.id, file.reference, item_id=item, by=by, now=now, told_at=now)


def ask_for_item(request: Request, draft: Draft, answer: str) -> Screen | None:
    """Show the next form question with the name of an uploaded file above it.

    Names the file whose agenda item is being asked for, or else the one just uploaded. Returns
    None, to continue as usual, if there is neither.
    """
    files, question = files_of(draft.answers), question_at(MEETING, draft)
    waiting = without_place(draft.answers) if question and FILES in question.said_by else []
    if not waiting and (question is None or answer != draft.answers.get(FILES)):
        return None
    name = request.store.files.get_name((waiting or files[-1:])[0].reference)
    return done(views.about_file(name, is_asked=bool(waiting)), ask(request, draft))


def manage(request: Request, callback: OnOne) -> Screen:
    """Show the management screen, as a live card while check-in is open."""
    shown = show_console(request, callback.meeting_id)
    status = request.store.meetings.get(callback.meeting_id).status
    is_under_way = status is MeetingStatus.REGISTRATION
    return replace(shown, live=callbacks.Manage(callback.meeting_id)) if is_under_way else shown


def show_console(request: Request, meeting_id: int) -> Screen:
    """Build the screen for running a meeting from its current RSVPs, roll and ballots."""
    meeting = request.store.meetings.get(meeting_id)
    roll = request.store.attendance.list_roll(meeting.id)
    seats = request.store.meetings.list_seats()
    replies = request.store.replies.of_meeting(meeting.id)
    quiet = {seat.organisation_id for seat in silent(seats, replies)}
    return views.console(
        meeting,
        seats,
        replies,
        lost=request.store.silent.list_lost(quiet) if request.may(Permission.ENTER_ANSWERS) else (),
        quorum=quorum(roll) if roll else None,
        ballots=request.store.ballots.list_of_meeting(meeting.id),
        now=request.local_now,
    )


def change(request: Request, callback: callbacks.Change) -> Screen:
    """Open the change form, prefilled with the current plan."""
    meeting = _changeable(request, callback.meeting_id)
    return open_form(request, CHANGE, subject=meeting.id, given=answers_of(meeting.plan))


def _changeable(request: Request, meeting_id: int) -> Meeting:
    meeting = request.store.meetings.get(meeting_id)
    rules.check_may_change(meeting)
    return meeting


def ask_for_deadline(request: Request, draft: Draft, _answer: str) -> Screen | None:
    """Ask for the deadline again if it has passed and the change invalidates RSVPs.

    Returns None if the form can continue as usual.
    """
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
    """Save the new plan, reset reminders and invalidated RSVPs, and notify everyone."""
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
    """Delete other staff members' change drafts, which are based on the old plan."""
    drafts = request.store.drafts
    for organiser in request.list_staff():
        draft = drafts.find(organiser.person_id, CHANGE.name, meeting.id)
        if draft is not None and organiser.person_id != request.actor.id:
            drafts.drop(organiser.person_id, draft)


def cancel(request: Request, callback: callbacks.Cancel) -> Screen:
    """Open the form that asks for the reason for cancelling."""
    meeting = _changeable(request, callback.meeting_id)
    return open_form(request, CANCELLATION, subject=meeting.id)


def warn_of_cancellation(request: Request, draft: Draft) -> Text:
    """Return the form's review text: the meeting, the reason and the recipient count."""
    meeting = request.store.meetings.get(draft.subject)
    return views.sure_to_cancel(meeting, draft.answers["text"], _who_is_told(request))


def warn_of_call(request: Request, _draft: Draft) -> Text:
    """Return the form's review text: how many people will be notified."""
    return Text.of("meeting-call-sure", who=_who_is_told(request))


def warn_of_change(request: Request, _draft: Draft) -> Text:
    """Return the form's review text: how many people will be notified."""
    return Text.of("meeting-change-sure", who=_who_is_told(request))


def _who_is_told(request: Request) -> Text:
    return views.who_is_told(request.store.meetings.list_members())


def submit_cancellation(request: Request, draft: Draft) -> Screen:
    """Cancel the meeting and its reminders, and notify everyone, even in quiet hours."""
    meeting = _changeable(request, draft.subject)
    reason, by = draft.answers["text"], request.actor.id
    if not request.store.meetings.cancel(meeting.id, reason=reason, by=by, now=request.now):
        raise Refusal("meeting-changed-meanwhile")
    meeting = request.store.meetings.get(meeting.id)
    link = _journal(request, "meeting cancelled", meeting)
    drop_reminders(request, meeting, Reminder)
    request.store.jobs.schedule(MEETING_IS_OVER, str(meeting.id), request.now)
    said = views.cancelled(meeting)
    _tell_everybody(request, meeting, lambda _seats: said, kind="meeting")
    return _done(request, meeting, Text("meeting-cancel-told"), about=link)


def _done(request: Request, meeting: Meeting, said: Text, *, about: str) -> Screen:
    shown = done(said, show_console(request, meeting.id))
    request.give_receipt(shown, key=about)
    return shown


def _tell_everybody(
    request: Request, meeting: Meeting, said: Callable[[tuple[Seat, ...]], Screen], *, kind: str
) -> int:
    """Return the number of invitees. The shared key prevents duplicates to invited staff."""
    about = f"{meeting.id}:{meeting.edition}"
    invited = tell_invited(request, meeting, said, kind=kind, about=about)
    shown = views.for_organisers(said(()), meeting)
    request.notify_staff(shown, kind=kind, key=about, exclude_id=request.actor.id)
    return invited


def _journal(request: Request, act: str, meeting: Meeting) -> str:
    return request.audit(act, meeting=meeting.id, edition=meeting.edition)


def propose_deadline(request: Request, draft: Draft, _answer: str) -> Screen | None:
    """When repeating a meeting, fill in the RSVP deadline and go to the form's review.

    Returns None for a new meeting, or unless the deadline is the only missing answer.
    """
    missing = {question.key for question in asked(MEETING, draft.answers)} - draft.answers.keys()
    if not draft.subject or missing != {REPLY_BY}:
        return None
    before = request.store.meetings.get(draft.subject).plan
    starts = datetime.fromisoformat(draft.answers["meeting_starts"])
    proposed = reply_by(before, starts, request.now, request.app.zone).isoformat()
    return ask(request, replace(draft, answers={**draft.answers, REPLY_BY: proposed}, step=REVIEW))


def call_again(request: Request, callback: callbacks.CallAgain) -> Screen:
    """Open the form for a new meeting, copying all but the dates from an earlier one."""
    meeting = request.store.meetings.get(callback.meeting_id)
    agenda = request.store.meetings.list_agenda(meeting.id)
    files = request.store.materials.list_of(meeting.id)
    given = answers_to_repeat(meeting, agenda, files)
    return open_form(request, MEETING, subject=meeting.id, given=given)


def carry_over(request: Request, before_id: int, meeting: Meeting) -> None:
    """Carry reminder settings, unopened ballots and roles over to a repeated meeting.

    Roles are copied, and their holders notified, only if the user may assign roles.
    """
    store, by, now = request.store, request.actor.id, request.now
    for kind, is_on in store.preparation.list_reminder_choices(before_id).items():
        store.preparation.choose_reminder(meeting.id, kind, is_on=is_on)
    items = {item.title: item.number for item in store.meetings.list_agenda(meeting.id)}
    store.preparation.put_off_ballots(before_id, meeting.id, items)
    officers = store.meeting_roles.list_of(before_id) if request.may(Permission.GIVE_ROLES) else []
    for one in officers:
        store.meeting_roles.give(meeting.id, one.person_id, one.role, by=by, now=now)
        link = request.audit(
            "meeting role given",
            meeting=meeting.id,
            person=store.people.get(one.person_id).ref,
            role=one.role,
        )
        request.notify_all(
            [one], views.named(meeting, callbacks.Office(one.role)), kind="meeting role", key=link
        )


def open_offices(request: Request, callback: OnOffice) -> Screen:
    return _shown(request, request.store.meetings.get(callback.meeting_id))


def _staffed(request: Request, meeting_id: int) -> Meeting:
    meeting = request.store.meetings.get(meeting_id)
    check_may_name(meeting)
    return meeting


def ask_for_officer(request: Request, callback: callbacks.NameOfficer) -> Screen:
    """Open the form that asks who gets a meeting role."""
    meeting = _staffed(request, callback.meeting_id)
    return ask_who(request, OFFICER, callback.office, subject=meeting.id)


def name_officer(request: Request, draft: Draft) -> Screen:
    """Assign a role and notify the person. A new chair or minute taker replaces the old.

    Raises:
        Refusal: If the person already has the role, or the meeting is over.
    """
    meeting, person = _staffed(request, draft.subject), picked(request, draft)
    office, by, now = callbacks.Office(draft.given[ROLE]), request.actor.id, request.now
    roles = request.store.meeting_roles
    if not roles.give(meeting.id, person.person_id, office, by=by, now=now):
        raise Refusal("roles-has-it", name=person.name)
    link = _enter(request, meeting.id, person.person_id, office, "meeting role given")
    if person.is_here and person.person_id != by:
        request.notify(person, views.named(meeting, office), kind="meeting role", key=link)
    said = Text.of("offices-named", name=person.name, role=Text(f"role-{office}"))
    return _shown(request, meeting, said)


def show_offices(request: Request, meeting_id: int) -> Screen:
    return _shown(request, request.store.meetings.get(meeting_id))


def take_office(request: Request, callback: callbacks.TakeOffice) -> Screen:
    """End a person's meeting role and notify them."""
    meeting, now = _staffed(request, callback.meeting_id), request.now
    if not request.store.meeting_roles.take(meeting.id, callback.person_id, callback.office, now):
        raise Refusal("roles-taken-before")
    link = _enter(request, meeting.id, callback.person_id, callback.office, "meeting role taken")
    person = request.store.people.get(callback.person_id)
    told = views.relieved(meeting, callback.office)
    request.notify(person, told, kind="meeting role", key=link)
    said = Text.of("offices-taken", name=person.name, role=Text(f"role-{callback.office}"))
    return _shown(request, meeting, said)


def _enter(
    request: Request, meeting_id: int, person_id: int, office: callbacks.Office, act: str
) -> str:
    ref = request.store.people.get(person_id).ref
    return request.audit(act, meeting=meeting_id, person=ref, role=office)


def _shown(request: Request, meeting: Meeting, said: Text | None = None) -> Screen:
    return views.offices(meeting, request.store.meeting_roles.list_of(meeting.id), said)


def list_own(request: Request) -> PersonalData:
    """Return the `/mydata` section that lists the user's meeting roles."""
    store = request.store
    return PersonalData(
        "kept-meeting-roles",
        [
            Text.of("offices-line", name=store.meetings.get(id_).title, role=Text(f"role-{role}"))
            for id_, roles in store.meeting_roles.held_by(request.actor.id).items()
            for role in sorted(roles)
        ],
    )


def take_letter(request: Request, callback: callbacks.TakeLetterLetters) -> Screen:
    """Send the meeting or cancellation notice as plain text to paste into an email."""
    meeting = request.store.meetings.get(callback.meeting_id)
    if meeting.status is MeetingStatus.CANCELLED:
        shown = views.cancelled(meeting)
    else:
        shown = _notice(request, meeting)
    return letter(f"meeting-{meeting.id}", request.rendered(shown, request.language).html)


def _notice(request: Request, meeting: Meeting) -> Screen:
    store = request.store
    return Screen(
        (
            *card_of(meeting),
            agenda_lines(store.meetings.list_agenda(meeting.id)),
            *views.attached(store.materials.list_of(meeting.id)),
            *(without_messenger(request, "reply") if is_ahead(meeting, request.now) else ()),
        )
    )


FEATURE = Feature(
    routes=(
        Route(callbacks.CallMeeting, call_meeting, Permission.CALL_MEETINGS, refresh=list_meetings),
        Route(callbacks.Manage, manage, Permission.RUN_MEETINGS),
        Route(callbacks.Change, change, Permission.CALL_MEETINGS, refresh=manage),
        Route(callbacks.Cancel, cancel, Permission.CALL_MEETINGS, refresh=manage),
        Route(callbacks.CallAgain, call_again, Permission.CALL_MEETINGS, refresh=open_meeting),
        Route(callbacks.OpenOffices, open_offices, Permission.GIVE_ROLES),
        Route(callbacks.NameOfficer, ask_for_officer, Permission.GIVE_ROLES, refresh=open_offices),
        Route(callbacks.TakeOffice, take_office, Permission.GIVE_ROLES, refresh=open_offices),
        Route(callbacks.TakeLetterLetters, take_letter, Permission.CALL_MEETINGS),
    ),
    forms=(
        FormRoute(
            MEETING,
            Permission.CALL_MEETINGS,
            submit_meeting,
            list_meetings,
            checks={
                "meeting_starts": propose_deadline,
                REPLY_BY: ask_for_item,
                FILES: ask_for_item,
            },
            warning=warn_of_call,
        ),
        FormRoute(
            CHANGE,
            Permission.CALL_MEETINGS,
            submit_change,
            show_console,
            checks=dict.fromkeys(OF_PLAN, ask_for_deadline),
            warning=warn_of_change,
            precondition=_changeable,
        ),
        FormRoute(
            CANCELLATION,
            Permission.CALL_MEETINGS,
            submit_cancellation,
            show_console,
            warning=warn_of_cancellation,
            precondition=_changeable,
        ),
        FormRoute(
            OFFICER,
            Permission.GIVE_ROLES,
            name_officer,
            show_offices,
            {"text": look_for},
            precondition=_staffed,
        ),
    ),
    before_send={
        "meeting": always_send,
        "meeting called": say_call,
        "meeting changed": is_news,
        "meeting role": always_send,
    },
    personal_data=(list_own,),
)
