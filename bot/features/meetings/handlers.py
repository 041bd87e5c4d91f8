"""The routes and the record type of meetings, and what the subpackages register."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Annotated

from bot.features.assembly import callbacks
from bot.features.assembly.models import Body, Meeting
from bot.features.assembly.operations.meetings import has_final_result
from bot.features.assembly.policies import MEETING_POLICY, limiting_guest_id
from bot.features.home.views import menu_button
from bot.features.meetings import forms, lists, papers, services, views
from bot.features.meetings.action_items import handlers as action_item_handlers
from bot.features.meetings.agenda import handlers as agenda_handlers
from bot.features.meetings.agenda.overview import agenda_screen
from bot.features.meetings.agenda_question import AGENDA, describe_lines
from bot.features.meetings.attendance import cards as attendance
from bot.features.meetings.attendance import handlers as attendance_handlers
from bot.features.meetings.attendance import replies
from bot.features.meetings.callbacks import ShowNextMeeting, ShowPastMeetings
from bot.features.meetings.card import meeting_card, next_meeting_screen
from bot.features.meetings.hall import handlers as hall_handlers
from bot.features.meetings.hall import paper_count, tasks
from bot.features.people.reachability import count_reached
from bot.framework import sending_time
from bot.framework.dates import local_day
from bot.framework.email_preview import EmailPreview
from bot.framework.feature import CommandPlace, Feature, MenuSection, merge_features
from bot.framework.forms.engine import Answers, Draft, ParseContext
from bot.framework.forms.reviews import Review
from bot.framework.forms.services import open_form_with_defaults
from bot.framework.permissions import Permission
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
    Capitalised,
    Heading,
    Icon,
    Linkified,
    Marker,
    Screen,
    Text,
    Unfolded,
    by_channel,
    joined,
    lines,
    screen,
)
from bot.lib.refusal import Refusal
from bot.lib.reports.ical import CALENDAR_DOWNLOAD


def _warn_of_short_notice(context: Context, meeting: Meeting) -> Text | None:
    required = context.store.bodies.get(meeting.body_id).notice_days
    days = (meeting.starts_at.astimezone(context.app.zone).date() - context.today).days
    if days >= required:
        return None
    return Text.of("meeting-short-notice", days=max(days, 0), required=required)


def _describe_move(context: Context, old: Meeting, new: Meeting) -> Text | None:
    """Check the notice of a meeting that is brought forward, while that can still be undone."""
    if context.now < new.starts_at and local_day(context, new.starts_at) < local_day(
        context, old.starts_at
    ):
        return _warn_of_short_notice(context, new)
    return None


def _list_search_entries(request: Request) -> Iterator[SearchEntry]:
    return request.store.meetings.list_search_entries(limiting_guest_id(request))


MEETING = RecordType[Meeting](
    model=Meeting,
    load=services.find,
    policy=MEETING_POLICY,
    title=lambda meeting: meeting.title,
    show=callbacks.ShowMeeting,
    show_list=callbacks.ShowMeetings(),
    show_parent=lists.show_tab_of,
    editing=Editing(
        permission=Permission.MANAGE,
        form=forms.MEETING_FORM,
        to_answers=forms.to_answers,
        related_answers=forms.related_answers,
        editable=services.list_editable_keys,
        save=services.save_edit,
        describe_effect=_describe_move,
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
        useful_until=lambda meeting: meeting.ends_at,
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
    rescheduling=Rescheduling(list_scheduled_ids=services.list_future_ids),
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


def describe_calling(request: Request, answers: Answers) -> Review:
    """Quote the notice, and say who gets it, whom it will not reach, and whether it is late."""
    meeting = forms.from_answers(answers)
    if meeting.ends_at <= request.now:
        return Review(Text("meeting-review-past"), Text("meeting-preview-past"))
    body = request.store.bodies.get(meeting.body_id)
    member_ids = request.store.bodies.list_member_ids(body.id)
    warnings = sending_time.warn_of_silence(request)
    if warning := _warn_of_short_notice(request, meeting):
        warnings.append(warning)
    quoted_keys = [forms.TITLE, forms.BODY, forms.START, forms.END, forms.PLACE, forms.LINK, AGENDA]
    if meeting.secretary_id == request.actor.id:  # the default
        quoted_keys.append(forms.SECRETARY)
    when = Capitalised(views.short_period(request, meeting))
    online = None
    if meeting.link:
        online = Text.of("meeting-review-online", link=Linkified(meeting.link))
    count, unreached = count_reached(request, member_ids)
    audience = joined(body.name, Text.of("meeting-preview", count=count))
    return Review(
        Text("meeting-review"),
        by_channel(chat=audience, elsewhere=lines(when, audience)),
        quotation=[
            Unfolded(Heading(meeting.title, summary=lines(when, meeting.place, online))),
            lines(*describe_lines(answers[AGENDA])),
        ],
        quoted_keys=quoted_keys,
        warnings=[*warnings, *unreached],
    )


def _submit_label(request: Request, answers: Answers) -> Text:
    if forms.from_answers(answers).ends_at <= request.now:
        return Text("meeting-record-past")
    return Text("form-send-meeting")


def _is_ahead(request: Request, draft: Draft) -> bool:
    """Return False for a past meeting, which is only recorded."""
    return forms.from_answers(draft.answers).ends_at > request.now


@routes.form(
    callbacks.NewMeeting,
    forms.MEETING_FORM,
    permission=Permission.MANAGE,
    refresh=show_meetings,
    initial=forms.default_secretary,
    preview=describe_calling,
    submit_label=_submit_label,
    email_preview=EmailPreview(when=_is_ahead),
)
def submit_meeting(request: Request, answers: Answers) -> Screen:
    return created(request, MEETING, services.add(request, answers))


@routes.button(callbacks.CopyMeeting, permission=Permission.MANAGE, refresh=show_meeting)
def start_copy(request: Request, meeting: Meeting) -> Screen:
    answers = forms.copy_answers(request, meeting)
    return open_form_with_defaults(request, forms.MEETING_FORM, answers=answers)


@routes.button(callbacks.CallMeeting, permission=Permission.MANAGE, refresh=show_meetings)
def start_for_body(request: Request, body: Body, start: Annotated[str, 32]) -> Screen:
    """Open the form for a meeting of this body, with its start filled in unless `start` is ""."""
    if body.cancel_reason:
        raise Refusal("body-is-dissolved", name=body.name)
    answers = {forms.BODY: str(body.id)}
    if start:
        answers |= forms.apply_start(start, ParseContext({}, request.local_now))
    return open_form_with_defaults(request, forms.MEETING_FORM, answers=answers)


_HOOKS = Feature(on_members_changed=(services.schedule_invitations,))

FEATURE = merge_features(
    [
        routes.feature(MEETING, hooks=_HOOKS),
        attendance_handlers.FEATURE,
        agenda_handlers.FEATURE,
        hall_handlers.FEATURE,
        paper_count.FEATURE,
        tasks.FEATURE,
        action_item_handlers.FEATURE,
    ]
)
