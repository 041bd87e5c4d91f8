"""Handlers to schedule, repeat, manage, change or cancel a meeting, and assign roles."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime
from functools import partial

from bot.meetings import callbacks
from bot.meetings.agenda_and_materials import parser
from bot.meetings.agenda_and_materials.formatting import agenda_table
from bot.meetings.agenda_and_materials.views import material_line
from bot.meetings.overview.handlers import show_meeting, show_meetings
from bot.meetings.overview.rules import (
    MEETING_ENDED_JOB,
    Meeting,
    MeetingStatus,
    Seat,
    is_before_start,
    is_upcoming,
)
from bot.meetings.overview.services import (
    load_own_meeting_card,
    load_rsvps,
    meeting_notice_builder,
    notify_invitees,
    recipient_count_text,
    refresh_meeting_notice,
)
from bot.meetings.overview.views import (
    optional_list,
    plan_facts,
    short_notice_lines,
    status_text,
)
from bot.meetings.reminders.services import cancel_reminders, reschedule_reminders
from bot.meetings.rsvp.rules import invalidated_answers
from bot.meetings.scheduling_and_roles import forms, rules, views
from bot.meetings.scheduling_and_roles.person_picker import (
    DRAFT_ROLE_KEY,
    get_picked_person,
    search_person_picker,
    start_person_picker,
)
from bot.people.non_responders.handlers import build_non_telegram_instructions
from bot.people.non_responders.services import unreachable_lines
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, Route, always_send, id_from_key
from bot.ui.forms.engine import (
    Draft,
    current_question,
)
from bot.ui.forms.services import open_form, save_and_show_step, start_form
from bot.ui.mailto import email_text_screen
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import (
    Heading,
    Screen,
    Text,
    screen,
)

_STAFF = Permission.MANAGE


def start_schedule_meeting(request: Request, _callback: callbacks.StartScheduleMeeting) -> Screen:
    """Open the form for a new meeting."""
    return open_form(request, forms.MEETING_FORM)


def start_schedule_meeting_at(
    request: Request, callback: callbacks.StartScheduleMeetingAt
) -> Screen:
    """Open the form for a new meeting with its start filled in. An unfinished draft is kept."""
    draft = request.store.drafts.find(request.actor.id, forms.MEETING_FORM.name, 0)
    answers = forms.with_start(draft.answers if draft else {}, callback.starts, request.local_now)
    note = Text.of("poll-meeting-start", at=datetime.fromisoformat(answers["meeting_starts"]))
    return open_form(request, forms.MEETING_FORM, answers=answers).prepend(note)


def submit_meeting(request: Request, draft: Draft) -> Screen:
    """Create the meeting, schedule its reminders and notify invitees and staff."""
    plan = forms.plan_from_answers(draft.answers)
    rules.check_plan(plan, request.now)
    meeting_id = request.store.meetings.add(
        draft.answers["meeting_title"],
        plan,
        parser.decode_agenda(draft.answers["meeting_agenda"]),
        ref=request.app.new_ref(),
        actor_id=request.actor.id,
        now=request.now,
    )
    meeting = request.store.meetings.get(meeting_id)
    store, actor_id, now = request.store, request.actor.id, request.now
    item_ids = {item.number: item.id for item in store.meetings.list_agenda(meeting.id)}
    for file in forms.attachments_from_answers(draft.answers):
        item = item_ids.get(file.item or 0)
        store.materials.add(
            meeting.id, file.reference, item_id=item, actor_id=actor_id, now=now, announced_at=now
        )
    if draft.subject:
        _carry_over(request, draft.subject, meeting)
    request.audit("meeting called", meeting=meeting.id, edition=meeting.edition)
    reschedule_reminders(request, meeting)
    build_notice = meeting_notice_builder(request, meeting)
    count = _notify_invitees_and_staff(request, meeting, build_notice, kind="meeting called")
    receipt = Text.of("meeting-created", count=count)
    return views.staff_receipt(receipt, meeting)


def acknowledge_attachment(request: Request, draft: Draft, answer: str) -> Screen | None:
    """Show the next form question with the name of an uploaded file above it.

    Names the file whose agenda item is being asked for, or else the one just uploaded. Returns
    None, to continue as usual, if there is neither.
    """
    files = forms.attachments_from_answers(draft.answers)
    if not files:
        return None
    question = current_question(forms.MEETING_FORM, draft)
    asks_for_item = question and forms.FILES_KEY in question.filled_by
    unassigned = forms.unassigned_attachments(draft.answers) if asks_for_item else []
    if not unassigned and (question is None or answer != draft.answers.get(forms.FILES_KEY)):
        return None
    name = request.store.files.get_name((unassigned or files[-1:])[0].reference)
    key = "materials-which" if unassigned else "materials-attached"
    heading = Text.of(key, name=name or Text("materials-photo"))
    return save_and_show_step(request, draft).prepend(heading)


def start_change_meeting(request: Request, callback: callbacks.StartChangeMeeting) -> Screen:
    """Open the change form, prefilled with the current plan."""
    meeting = _get_changeable_meeting(request, callback.meeting_id)
    initial = forms.plan_to_answers(meeting.plan)
    if meeting.plan.is_past(request.now):
        initial[forms.IS_PAST_KEY] = "1"
    return open_form(request, forms.CHANGE_MEETING_FORM, subject_id=meeting.id, initial=initial)


def _get_changeable_meeting(request: Request, meeting_id: int) -> Meeting:
    meeting = request.store.meetings.get(meeting_id)
    rules.check_can_change_meeting(meeting)
    return meeting


def submit_change(request: Request, draft: Draft) -> Screen:
    """Save the new plan, reset reminders and invalidated RSVPs, and notify everyone.

    The correction of a past meeting is only announced: nobody is reminded or asked to reply.
    """
    store, now = request.store, request.now
    old, plan = store.meetings.get(draft.subject), forms.plan_from_answers(draft.answers)
    rules.check_plan_change(old.plan, plan, now, store.meetings.get_announced_start(old))
    store.meetings.update_plan(old, plan, actor_id=request.actor.id, now=now)
    meeting = store.meetings.get(old.id)
    request.audit("meeting changed", meeting=meeting.id, edition=meeting.edition)
    _delete_stale_change_drafts(request, meeting)
    rsvps = load_rsvps(request, meeting.id, store.meetings.list_seats())
    build_notice = partial(views.meeting_changed_notice, meeting, old.plan, rsvps=rsvps, now=now)
    if plan.is_past(now):
        cancel_reminders(request, meeting)
        _notify_invitees_and_staff(request, meeting, lambda _: build_notice(()), kind="meeting")
    else:
        reschedule_reminders(request, meeting)
        invalidated = invalidated_answers(old.plan, plan)
        store.rsvps.invalidate(meeting.id, invalidated, now)
        kind = "meeting called" if invalidated else "meeting changed"
        _notify_invitees_and_staff(request, meeting, build_notice, kind=kind)
    return views.staff_receipt(Text("meeting-change-done"), meeting)


def _delete_stale_change_drafts(request: Request, meeting: Meeting) -> None:
    """Delete other staff members' change drafts, which are based on the old plan."""
    drafts = request.store.drafts
    for staff_member in request.store.organisers.list_all():
        draft = drafts.find(staff_member.person_id, forms.CHANGE_MEETING_FORM.name, meeting.id)
        if draft is not None and staff_member.person_id != request.actor.id:
            drafts.delete(staff_member.person_id, draft)


def cancellation_warning(request: Request, draft: Draft) -> Text:
    """Return the form's review text: the meeting, the reason and the recipient count."""
    meeting = request.store.meetings.get(draft.subject)
    at, reason = meeting.plan.starts, draft.answers["text"]
    return _preview_text(request, "meeting-cancel-sure", title=meeting.title, at=at, reason=reason)


def _preview_text(request: Request, key: str, **values: object) -> Text:
    """Return the message `key` with `$who` gets the notice, and name those who do not."""
    preview = Text.of(key, who=recipient_count_text(request), **values)
    return Text.of("lines", lines=(preview, *unreachable_lines(request)))


def new_meeting_warning(request: Request, draft: Draft) -> Text:
    """Return the form's review text: how many people will be notified, and if too late."""
    plan = forms.plan_from_answers(draft.answers)
    required = request.store.cluster_settings.get_rules()
    notes = short_notice_lines(required, plan, request.now, request.app.zone)
    return Text.of("lines", lines=(_preview_text(request, "meeting-new-sure"), *notes))


def change_warning(request: Request, draft: Draft) -> Text:
    """Return the form's review text: how many people will be notified, and if too late."""
    meeting = request.store.meetings.get(draft.subject)
    plan = forms.plan_from_answers(draft.answers)
    notes = short_notice_lines(meeting.rules, plan, meeting.called_at, request.app.zone)
    return Text.of("lines", lines=(_preview_text(request, "meeting-change-sure"), *notes))


def submit_cancellation(request: Request, draft: Draft) -> Screen:
    """Cancel the meeting and its reminders, and notify everyone, even in quiet hours."""
    meetings, reason = request.store.meetings, draft.answers["text"]
    meetings.cancel(draft.subject, reason=reason, actor_id=request.actor.id, now=request.now)
    meeting = meetings.get(draft.subject)
    request.audit("meeting cancelled", meeting=meeting.id, edition=meeting.edition)
    cancel_reminders(request, meeting)
    request.store.jobs.schedule(MEETING_ENDED_JOB, str(meeting.id), request.now)
    notice = views.meeting_cancelled_notice(meeting)
    _notify_invitees_and_staff(request, meeting, lambda _seats: notice, kind="meeting")
    return views.staff_receipt(Text("meeting-cancel-done"), meeting)


def _notify_invitees_and_staff(
    request: Request,
    meeting: Meeting,
    build_notice: Callable[[tuple[Seat, ...]], Screen],
    *,
    kind: str,
) -> int:
    """Return the number of invitees. The shared key prevents duplicates to invited staff."""
    key = f"{meeting.id}:{meeting.edition}"
    invitee_count = notify_invitees(request, meeting, build_notice, kind=kind, key=key)
    request.notify_organisers(build_notice(()), kind=kind, key=key, exclude_id=request.actor.id)
    return invitee_count


def is_change_notice_relevant(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the meeting of a queued change notice is still to start."""
    return is_before_start(context.store.meetings.get(id_from_key(key)), context.now)


def start_repeat_meeting(request: Request, callback: callbacks.StartRepeatMeeting) -> Screen:
    """Open the form for a new meeting, copying all but the dates from an earlier one."""
    meeting = request.store.meetings.get(callback.meeting_id)
    agenda = request.store.meetings.list_agenda(meeting.id)
    materials = request.store.materials.list_for_meeting(meeting.id)
    answers = forms.repeat_meeting_answers(meeting, agenda, materials)
    return open_form(request, forms.MEETING_FORM, subject_id=meeting.id, initial=answers)


def _carry_over(request: Request, previous_id: int, meeting: Meeting) -> None:
    """Carry unopened ballots and roles over to a repeated meeting.

    Roles are copied, and their holders notified, only if the user may assign roles.
    """
    store, actor_id, now = request.store, request.actor.id, request.now
    item_numbers = {item.title: item.number for item in store.meetings.list_agenda(meeting.id)}
    store.agendas.carry_over_ballots(previous_id, meeting.id, item_numbers)
    if not request.has_permission(Permission.MANAGE):
        return
    for holder in store.meeting_roles.list_for_meeting(previous_id):
        role = holder.role
        store.meeting_roles.assign(meeting.id, holder.person_id, role, actor_id=actor_id, now=now)
        key = _audit_role(request, meeting.id, holder.person_id, role, "meeting role given")
        notice = views.role_assigned_notice(
            meeting, role, request.store.meetings.list_agenda(meeting.id)
        )
        request.notify_all([holder], notice, kind="meeting role", key=key)


def show_meeting_roles(request: Request, callback: callbacks.MeetingCallback) -> Screen:
    return _load_roles_screen(request, callback.meeting_id)


def _get_meeting_for_role_change(request: Request, meeting_id: int) -> Meeting:
    meeting = request.store.meetings.get(meeting_id)
    rules.check_can_change_roles(meeting)
    return meeting


def start_assign_role(request: Request, callback: callbacks.StartAssignMeetingRole) -> Screen:
    """Open the form that asks who gets a meeting role."""
    meeting = _get_meeting_for_role_change(request, callback.meeting_id)
    return start_person_picker(
        request, forms.MEETING_ROLE_FORM, callback.role, subject_id=meeting.id
    )


def submit_meeting_role(request: Request, draft: Draft) -> Screen:
    """Assign a role and notify the person. A new chair or minute taker replaces the old.

    Raises:
        Refusal: If the person already has the role.
    """
    meeting, person = request.store.meetings.get(draft.subject), get_picked_person(request, draft)
    role, actor_id = rules.MeetingRole(draft.initial_answers[DRAFT_ROLE_KEY]), request.actor.id
    roles = request.store.meeting_roles
    if not roles.assign(meeting.id, person.person_id, role, actor_id=actor_id, now=request.now):
        raise Refusal("roles-has-it", name=person.name)
    key = _audit_role(request, meeting.id, person.person_id, role, "meeting role given")
    if person.person_id != actor_id:
        request.notify(
            person,
            views.role_assigned_notice(
                meeting, role, request.store.meetings.list_agenda(meeting.id)
            ),
            kind="meeting role",
            key=key,
        )
    receipt = Text.of("staff-named", name=person.name, role=Text(f"role-{role}"))
    return _load_roles_screen(request, meeting.id).prepend(receipt)


def revoke_meeting_role(request: Request, callback: callbacks.RevokeMeetingRole) -> Screen:
    """End a person's meeting role and notify them."""
    meeting, role = _get_meeting_for_role_change(request, callback.meeting_id), callback.role
    if not request.store.meeting_roles.revoke(meeting.id, callback.person_id, role, request.now):
        raise Refusal("roles-taken-before")
    key = _audit_role(request, meeting.id, callback.person_id, role, "meeting role taken")
    person, role_name = request.store.people.get(callback.person_id), Text(f"role-{role}")
    notice = screen(Text.of("staff-relieved", title=meeting.title, role=role_name))
    request.notify(person, notice, kind="meeting role", key=key)
    receipt = Text.of("staff-taken", name=person.name, role=role_name)
    return _load_roles_screen(request, meeting.id).prepend(receipt)


def _audit_role(
    request: Request, meeting_id: int, person_id: int, role: rules.MeetingRole, action: str
) -> str:
    ref = request.store.people.get(person_id).ref
    return request.audit(action, meeting=meeting_id, person=ref, role=role)


def _load_roles_screen(request: Request, meeting_id: int) -> Screen:
    holders = request.store.meeting_roles.list_for_meeting(meeting_id)
    return views.meeting_roles_screen(request.store.meetings.get(meeting_id), holders)


def download_notice_text(request: Request, callback: callbacks.DownloadNoticeText) -> Screen:
    """Send the meeting or cancellation notice as plain text to paste into an email."""
    meeting = request.store.meetings.get(callback.meeting_id)
    if meeting.status is MeetingStatus.CANCELLED:
        notice = views.meeting_cancelled_notice(meeting)
    else:
        agenda = agenda_table(request.store.meetings.list_agenda(meeting.id))
        materials = request.store.materials.list_for_meeting(meeting.id)
        files = optional_list("share-files", map(material_line, materials))
        notice = screen(
            Heading(meeting.title), status_text(meeting), plan_facts(meeting.plan), agenda, *files
        )
        if is_upcoming(meeting, request.now):
            notice = notice.append(
                views.rsvp_request_text(meeting.plan, request.now),
                *build_non_telegram_instructions(request, "reply"),
            )
    return email_text_screen(f"meeting-{meeting.id}", request.render(notice, request.language).html)


_scheduling = partial(Route, permission=_STAFF, refresh=show_meetings)
_changing = partial(Route, permission=_STAFF, refresh=show_meeting)
_assigning = partial(Route, permission=Permission.MANAGE, refresh=show_meeting_roles)
_change_form = partial(
    FormRoute,
    refresh=load_own_meeting_card,
    subject="meeting",
    precondition=_get_changeable_meeting,
)

FEATURE = Feature(
    routes=(
        _scheduling(callbacks.StartScheduleMeeting, start_schedule_meeting),
        _scheduling(callbacks.StartScheduleMeetingAt, start_schedule_meeting_at),
        _changing(callbacks.StartChangeMeeting, start_change_meeting),
        _changing(callbacks.StartCancelMeeting, partial(start_form, forms.CANCEL_MEETING_FORM)),
        _changing(callbacks.StartRepeatMeeting, start_repeat_meeting),
        Route(callbacks.ShowMeetingRoles, show_meeting_roles, Permission.MANAGE),
        _assigning(callbacks.StartAssignMeetingRole, start_assign_role),
        _assigning(callbacks.RevokeMeetingRole, revoke_meeting_role),
        Route(callbacks.DownloadNoticeText, download_notice_text, _STAFF),
    ),
    forms=(
        FormRoute(
            forms.MEETING_FORM,
            _STAFF,
            submit_meeting,
            show_meetings,
            subject="meeting",
            checks={
                "meeting_agenda": acknowledge_attachment,
                forms.FILES_KEY: acknowledge_attachment,
            },
            warning=new_meeting_warning,
        ),
        _change_form(forms.CHANGE_MEETING_FORM, _STAFF, submit_change, warning=change_warning),
        _change_form(
            forms.CANCEL_MEETING_FORM, _STAFF, submit_cancellation, warning=cancellation_warning
        ),
        FormRoute(
            forms.MEETING_ROLE_FORM,
            Permission.MANAGE,
            submit_meeting_role,
            _load_roles_screen,
            {"text": search_person_picker},
            subject="meeting",
            precondition=_get_meeting_for_role_change,
        ),
    ),
    before_send={
        "meeting": always_send,
        "meeting called": refresh_meeting_notice,
        "meeting changed": is_change_notice_relevant,
        "meeting role": always_send,
    },
)
