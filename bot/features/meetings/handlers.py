"""The routes and the record type of meetings, and what the subpackages register."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Annotated

from bot.features.assembly import callbacks
from bot.features.assembly.counting.majorities import quorum_needed
from bot.features.assembly.models import Body, Meeting
from bot.features.assembly.operations.meetings import has_final_result
from bot.features.assembly.policies import MEETING_POLICY, limiting_guest_id
from bot.features.assembly.views import body_name
from bot.features.bodies import force_question
from bot.features.bodies.views import describe_force
from bot.features.home.my_tasks import staff_only
from bot.features.home.views import menu_button
from bot.features.meetings import forms, keys, lists, menu_part, papers, services, typed_text, views
from bot.features.meetings.action_items import handlers as action_item_handlers
from bot.features.meetings.agenda import handlers as agenda_handlers
from bot.features.meetings.agenda.overview import agenda_screen
from bot.features.meetings.agenda_question import AGENDA
from bot.features.meetings.attendance import cards as attendance
from bot.features.meetings.attendance import handlers as attendance_handlers
from bot.features.meetings.attendance import replies
from bot.features.meetings.attendance.rules import takes_rsvps
from bot.features.meetings.callbacks import ShowNextMeeting, ShowPastMeetings
from bot.features.meetings.card import meeting_card, next_meeting_screen
from bot.features.meetings.hall import (
    draft_item,
    paper_count,
    tasks,
    typed_resolutions,
    who_was_there,
)
from bot.features.meetings.hall import handlers as hall_handlers
from bot.features.people.reachability import describe_audience, warn_of_unreached
from bot.features.polls import services as polls
from bot.features.polls.models import Poll
from bot.features.polls.tally import find_meeting_id
from bot.framework.dates import local_day, short_day
from bot.framework.feature import CommandPlace, Feature, MenuSection, Task, merge_features
from bot.framework.forms.draft import Answers, Control, Draft, FormState
from bot.framework.forms.question_types import ParseContext
from bot.framework.forms.rehearsal import commonest_notice
from bot.framework.forms.reviews import Review
from bot.framework.forms.services import open_form_with_defaults
from bot.framework.permissions import Permission
from bot.framework.records.callbacks import EditRecord
from bot.framework.records.declaration import (
    Editing,
    Messages,
    RecordType,
    Removal,
    Rescheduling,
    Responding,
    Searching,
)
from bot.framework.records.editing import created
from bot.framework.records.models import SearchEntry
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Button,
    Heading,
    Icon,
    Marker,
    Screen,
    Text,
    lines,
    screen,
)
from bot.lib.reports.ical import CALENDAR_DOWNLOAD


def _warn_of_short_notice(context: Context, meeting: Meeting) -> list[Text]:
    required = context.store.bodies.get(meeting.body_id).notice_days
    days = (meeting.starts_at.astimezone(context.app.zone).date() - context.today).days
    if days >= required:
        return []
    return [Text.of("meeting-short-notice", days=max(days, 0), required=required)]


def _warn_of_edit(request: Request, old: Meeting, answers: Answers) -> list[Text]:
    """Say what an edit erases, and check the notice of a meeting that is brought forward."""
    warnings = services.warn_of_edit(request, old, answers)
    new = forms.from_answers(answers, old)
    is_brought_forward = local_day(request, new.starts_at) < local_day(request, old.starts_at)
    if is_brought_forward and new.starts_at > request.now:
        return _warn_of_short_notice(request, new) + warnings
    return warnings


def _list_search_entries(request: Request) -> Iterator[SearchEntry]:
    return request.store.meetings.list_search_entries(limiting_guest_id(request))


MEETING = RecordType[Meeting](
    model=Meeting,
    wording=lambda meeting: (meeting.title, meeting.starts_at.timestamp(), meeting.place),
    load=services.find,
    policy=MEETING_POLICY,
    title=lambda meeting: meeting.title,
    show=callbacks.ShowMeeting,
    show_list=callbacks.ShowMeetings(),
    show_parent=lists.show_tab_of,
    editing=Editing(
        permission=Permission.MANAGE,
        form=forms.EDITED_FORM,
        to_answers=forms.to_answers,
        related_answers=forms.related_answers,
        editable=services.list_editable_keys,
        save=services.save_edit,
        warn_of_edit=_warn_of_edit,
        move_key=keys.START,
    ),
    removal=Removal(
        delete=services.delete,
        is_relied_on=services.is_relied_on,
        cancel=services.cancel,
        is_permanent=has_final_result,
        cancel_wording="meeting",
    ),
    messages=Messages(
        audience=services.audience,
        notice=views.notice,
        becomes_card=lambda request, meeting: not takes_rsvps(meeting, request.now),
        useful_until=lambda meeting: meeting.closed_at or meeting.ends_at,
        correction_news=services.word_correction,
        amend_correction=services.amend_correction,
        cancellation_notice=views.cancellation_notice,
        amend_recall=views.amend_recall,
        for_invited=views.for_guest,
    ),
    responding=Responding(
        entry_button=attendance.entry_button,
        filing=replies.FILING,
        list_answers=attendance.list_answers,
    ),
    rescheduling=Rescheduling(
        list_scheduled_ids=services.list_future_ids, shift_cancelled=services.shift_cancelled
    ),
    files=lambda meeting: meeting.files.split(),
    downloads={CALENDAR_DOWNLOAD: views.calendar_file, **papers.DOWNLOADS, **attendance.DOWNLOADS},
    searching=Searching(
        list_entries=_list_search_entries,
        label="search-kind-meeting",
        position=70,
        icon=Icon.CALENDAR,
        permission=Permission.SEE_MEETINGS,
    ),
)

routes = Routes(Permission.SEE_MEETINGS, section=callbacks.ShowMeetings, marker=Marker.MEETING)
routes.shortcut(callbacks.NewMeeting(), "shortcut-meeting", 3)
routes.tab(MenuSection.MEETINGS, callbacks.ShowMeetings(), "meetings-upcoming", 1)
routes.tab(MenuSection.MEETINGS, ShowPastMeetings(), "meetings-past", 2)
routes.job(
    services.INVITE_JOB, services.update_invitations, Text("failed-job-invite"), about="meeting"
)
routes.job(
    services.REMIND_JOB,
    services.remind_those_coming,
    Text("failed-job-remind-of-meeting"),
    about="meeting",
)
routes.job(
    services.CLOSE_JOB,
    services.close_overrun,
    Text("failed-job-close-meeting"),
    about="meeting",
    is_closing=True,
)


@routes.page(
    callbacks.ShowMeetings, path="/meetings", command="meetings", command_place=CommandPlace(21)
)
def show_meetings(request: Request) -> Screen:
    return lists.upcoming_screen(request)


@routes.page(ShowPastMeetings, path="/meetings/past")
def show_past_meetings(request: Request) -> Screen:
    return lists.past_screen(request)


@routes.page(callbacks.ShowMeeting, path="/meetings/{}", allows_email_link=True)
def show_meeting(request: Request, meeting: Meeting) -> Screen:
    return meeting_card(request, meeting)


@routes.page(callbacks.ShowAgenda, path="/meetings/{}/agenda", allows_email_link=True)
def show_agenda(request: Request, meeting: Meeting) -> Screen:
    downloads = None
    if not papers.is_on_card(request, meeting):
        downloads = papers.download_table(request, meeting)
    return papers.offer_in_chat(request, meeting, agenda_screen(request, meeting, downloads))


@routes.page(ShowNextMeeting, path="/meetings/next", found_as=("meeting-next", 10))
def show_next_meeting(request: Request) -> Screen:
    if upcoming := services.list_upcoming(request):
        return next_meeting_screen(request, upcoming[0])
    return screen(
        Heading(Text("meeting-next")),
        Text("meeting-next-none"),
        buttons=[lists.new_button(request), menu_button()],
        source=ShowNextMeeting(),
    )


# Calling a meeting


_EDITS = (
    {
        keys.START: Text("meeting-edit-when"),
        keys.FORMAT: Text("meeting-edit-where"),
        AGENDA: Text("label-meeting_agenda"),
    },
    {
        keys.TITLE: Text("label-meeting_title"),
        forms.GUESTS: Text("label-meeting_guests"),
        forms.FILES: Text("label-meeting_files"),
    },
)


def _find_source_poll(request: Request, draft: Draft) -> Poll | None:
    """Return the poll from which the form was started, if it still invites that body."""
    if not draft.control.preset:
        return None
    poll = request.store.polls.find(int(draft.control.preset))
    meeting = forms.from_answers(draft.answers)
    is_called = meeting.ends_at > request.now
    if is_called and poll and poll.body_id == meeting.body_id:
        return poll
    return None


def describe_calling(request: Request, draft: Draft) -> Review:
    """Quote the notice, and say who gets it, whom it will not reach, and whether it is late."""
    answers = draft.answers
    meeting = forms.from_answers(answers)
    body = request.store.bodies.get(meeting.body_id)
    name = body_name(body)
    legal_force = describe_force(force_question.apply_answer(body, answers))

    def list_buttons(draft: Draft) -> list[Button]:
        return [force_question.change_button(body, draft)]

    if meeting.ends_at <= request.now:
        question = Text.of("meeting-review-past", body=name)
        summary = lines(Text("meeting-preview-past"), legal_force)
        return Review(
            question,
            summary,
            edits=_EDITS,
            quoted_keys=[force_question.FORCE],
            buttons=list_buttons,
        )

    member_ids = request.store.bodies.list_member_ids(body.id)
    addressed = Text.of("meeting-review-body", body=name)
    audience = describe_audience(request, addressed, len(member_ids), request.now)
    voter_count = len(request.store.bodies.list_voter_ids(body.id))
    quorum = quorum_needed(body.terms.quorum, voter_count)
    warnings = _warn_of_short_notice(request, meeting) + warn_of_unreached(request, member_ids)
    poll = _find_source_poll(request, draft)
    if poll and find_meeting_id(request, poll):
        warnings.append(Text.of("poll-has-meeting", question=poll.question))
    elif poll and poll.is_open(request.now):
        warnings.append(Text.of("meeting-ends-poll", question=poll.question))
    quoted_keys = answers.keys() - {forms.FILES, forms.GUESTS}
    if len(answers[AGENDA]) > views.MAX_NOTICE_AGENDA_CHARS:
        quoted_keys.remove(AGENDA)
    day = short_day(request, local_day(request, meeting.starts_at))
    return Review(
        Text.of("meeting-review", body=name, day=day),
        lines(Text.of("meeting-review-audience", audience=audience, quorum=quorum), legal_force),
        buttons=list_buttons,
        cards=commonest_notice,
        edits=_EDITS,
        quoted_keys=quoted_keys,
        warnings=warnings,
    )


def _submit_label(request: Request, answers: Answers) -> Text:
    meeting = forms.from_answers(answers)
    if meeting.ends_at <= request.now:
        return Text("meeting-record-past")
    if count := len(request.store.bodies.list_member_ids(meeting.body_id)):
        return Text.of("meeting-invite", count=count)
    return Text("form-send-meeting")


@routes.form(
    callbacks.NewMeeting,
    forms.MEETING_FORM,
    permission=Permission.MANAGE,
    refresh=show_meetings,
    initial=forms.default_secretary,
    preview=describe_calling,
    submit_label=_submit_label,
)
def submit_meeting(request: Request, draft: Draft) -> Screen:
    meeting_id = services.add(request, draft.answers)
    if poll := _find_source_poll(request, draft):
        polls.note_meeting(request, poll, meeting_id)
    return created(request, MEETING, meeting_id)


@routes.button(
    callbacks.CopyMeeting, only_opens=True, permission=Permission.MANAGE, refresh=show_meeting
)
def start_copy(request: Request, meeting: Meeting) -> Screen:
    services.check_may_meet(request, meeting.body_id)
    answers = forms.copy_answers(request, meeting)
    return open_form_with_defaults(request, forms.MEETING_FORM, answers=answers)


@routes.button(
    callbacks.CallMeeting, only_opens=True, permission=Permission.MANAGE, refresh=show_meetings
)
def start_for_body(request: Request, body: Body) -> Screen:
    services.check_may_meet(request, body.id)
    return open_form_with_defaults(request, forms.MEETING_FORM, answers={forms.BODY: str(body.id)})


@routes.button(
    callbacks.CallMeetingFromPoll,
    only_opens=True,
    permission=Permission.MANAGE,
    refresh=show_meetings,
)
def start_from_poll(request: Request, poll: Poll, start: Annotated[str, 32]) -> Screen:
    if meeting_id := find_meeting_id(request, poll):
        news = Text.of("poll-has-meeting", question=poll.question)
        return show_meeting(request, MEETING.get(request, meeting_id)).prepend(news)
    services.check_may_meet(request, poll.body_id)
    answers = FormState({forms.BODY: str(poll.body_id)}, Control(preset=str(poll.id)))
    answers = answers.updated(forms.apply_start(start, ParseContext({}, request.local_now)))
    return open_form_with_defaults(request, forms.MEETING_FORM, answers=answers)


@staff_only
def _list_tasks(request: Request) -> list[Task]:
    """List the places and links of which an organiser has said "I will say later"."""
    tasks = []
    for meeting in services.list_upcoming(request):
        if meeting.lacks_place:
            tasks.append(_to_task(meeting, keys.PLACE, Text("task-meeting-place")))
        if meeting.lacks_link:
            tasks.append(_to_task(meeting, keys.LINK, Text("task-meeting-link")))
    return tasks


def _to_task(meeting: Meeting, key: str, text: Text) -> Task:
    button = Button(Text("task-meeting-say"), EditRecord.at(meeting, key))
    return Task(
        meeting.starts_at,
        text,
        button,
        detail=meeting.title,
        icon=Icon.CALENDAR,
        marker=Marker.MEETING,
    )


_HOOKS = Feature(on_members_changed=(services.schedule_invitations,), tasks=(_list_tasks,))

FEATURE = merge_features(
    [
        routes.feature(MEETING, hooks=_HOOKS),
        attendance_handlers.FEATURE,
        agenda_handlers.FEATURE,
        hall_handlers.FEATURE,
        paper_count.FEATURE,
        typed_resolutions.FEATURE,
        draft_item.FEATURE,
        who_was_there.FEATURE,
        typed_text.FEATURE,
        tasks.FEATURE,
        menu_part.FEATURE,
        action_item_handlers.FEATURE,
    ]
)
