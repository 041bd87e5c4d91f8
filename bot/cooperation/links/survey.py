"""The staff ask every participant for its links by a date, and see who has not answered."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import replace
from datetime import date, datetime, time

from bot.cooperation import callbacks
from bot.cooperation.links import views
from bot.cooperation.links.forms import SURVEY_FORM
from bot.cooperation.links.rules import SURVEY_REMINDER_LEAD, LinkSurvey
from bot.people.models import Listing
from bot.people.non_responders.handlers import show_non_responders_for
from bot.people.non_responders.services import with_unreachable
from bot.people.non_responders.views import response_with_source_text
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, Route, Task, id_from_key
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.pending_responses import (
    PendingResponse,
    PendingResponseHooks,
    PendingResponseList,
    RecordedResponse,
    Reminders,
    ResponseKind,
)
from bot.ui.permissions import Permission
from bot.ui.request import Context, JobContext, Notification, Request
from bot.ui.screen import Button, Heading, Screen, Text, screen

REMINDER_JOB = "link survey: reminder"
"""Stored job kind. Its key is empty, because only one survey is open at a time."""


def find_unanswered_survey(context: Context, organisation_id: int) -> LinkSurvey | None:
    surveys = context.store.link_surveys
    survey = surveys.find_open(context.today)
    return survey if survey and surveys.filter_unanswered(survey.id, [organisation_id]) else None


def record_answer(context: Context, organisation_id: int) -> bool:
    """Count the organisation as having answered; return False if no answer was awaited."""
    survey = context.store.link_surveys.find_open(context.today)
    return survey is not None and context.store.link_surveys.add_answer(survey.id, organisation_id)


def start_survey(request: Request, _callback: callbacks.StartLinkSurvey) -> Screen:
    return open_form(request, SURVEY_FORM)


def _preview(request: Request, draft: Draft) -> Text:
    is_open = request.store.link_surveys.find_open(request.today)
    key = "link-survey-preview-move" if is_open else "link-survey-preview"
    due = date.fromisoformat(draft.answers["link_survey_due"])
    return with_unreachable(request, Text.of(key, due=due))


def submit_survey(request: Request, draft: Draft) -> Screen:
    """Start a survey or move the date of the open one, and ask those who have not answered."""
    surveys, due = request.store.link_surveys, date.fromisoformat(draft.answers["link_survey_due"])
    survey = replace(surveys.find_open(request.today) or surveys.add(due, request.now), due=due)
    surveys.save_due(survey)
    request.audit("link survey sent", survey=survey.id, due=due.isoformat())
    send_at = _queue_requests(request, survey, "request")
    planned_at = request.app.calendar.start_of_day(due - SURVEY_REMINDER_LEAD)
    remind_at = request.app.calendar.reminder_time(planned_at, _deadline(request, survey))
    if remind_at > send_at:
        request.store.jobs.schedule(REMINDER_JOB, "", remind_at)
    else:
        request.store.jobs.cancel(REMINDER_JOB, "", request.now)
    key = "link-survey-sent-later" if send_at > request.now else "link-survey-sent"
    return _show_progress(request, 0).prepend(Text.of(key, at=send_at))


def _show_progress(request: Request, _subject: object) -> Screen:
    if survey := request.store.link_surveys.find_open(request.today):
        return show_non_responders_for(request, ResponseKind.LINK_SURVEY, survey.id)
    return screen(Text("link-survey-closed"), buttons=[views.TO_COOPERATION])


def _deadline(context: Context, survey: LinkSurvey) -> datetime:
    return datetime.combine(survey.due, time(23, 59), context.app.zone)


def _build_requests(
    context: Context, survey: LinkSurvey, stage: str
) -> Iterator[tuple[Listing, Screen]]:
    pending_ids = set(context.store.link_surveys.list_non_responder_ids(survey.id))
    people = context.store.listings.list_by_organisation()
    for party in context.store.links.list_parties():
        if party.id in pending_ids:
            notice = screen(
                Heading(Text.of(f"link-survey-{stage}", due=survey.due)),
                Text.of("link-survey-explanation", organisation=party.name),
                buttons=[
                    *views.statement_buttons(party.id, is_surveyed=True),
                    views.own_links_button(party.id),
                ],
            )
            for person in people.get(party.id, ()):
                yield person, context.adapt_to_role(person, notice)


def _queue_requests(context: Context, survey: LinkSurvey, stage: str) -> datetime:
    """Queue the request for those who have not answered; return when it will be sent."""
    send_at = context.app.calendar.next_sending_time(context.now)
    key = f"{survey.id}:{survey.due}:{stage}"
    context.notify_each(
        Notification(
            person, notice, "link survey", f"{person.organisation_id}:{key}", not_before=send_at
        )
        for person, notice in _build_requests(context, survey, stage)
    )
    return send_at


def send_reminders(job: JobContext) -> None:
    if survey := job.store.link_surveys.find_open(job.today):
        _queue_requests(job, survey, "reminder")


def is_request_current(context: Context, person_id: int, key: str) -> bool:
    """`key` is `<organisation id>:<survey id>:<date>:<stage>`."""
    organisation_id = id_from_key(key)
    survey = find_unanswered_survey(context, organisation_id)
    is_same = survey is not None and f":{survey.id}:{survey.due}:" in key
    return is_same and context.is_listed_for(person_id, organisation_id)


def list_organisation_tasks(
    context: Context, organisation_ids: Collection[int]
) -> Iterator[tuple[int, Task]]:
    surveys = context.store.link_surveys
    if survey := surveys.find_open(context.today):
        for id_ in surveys.filter_unanswered(survey.id, organisation_ids):
            button = Button(Text("link-survey-answer"), callbacks.ShowLinks(id_))
            task = Task(
                _deadline(context, survey), Text("link-survey-task"), button, needs_authority=True
            )
            yield id_, task


def _get_open_survey(context: Context, survey_id: int) -> LinkSurvey:
    survey = context.store.link_surveys.find_open(context.today)
    if survey is None or survey.id != survey_id:
        raise Refusal("link-survey-closed")
    return survey


def _list_pending(context: Context, survey_id: int) -> PendingResponseList:
    survey = _get_open_survey(context, survey_id)
    pending_ids = context.store.link_surveys.list_non_responder_ids(survey.id)
    return PendingResponseList(
        Text.of("link-survey-title", due=survey.due),
        Button(Text("connectedness-title"), callbacks.ShowConnectedness()),
        [PendingResponse(id_, id_, survey.started_at) for id_ in pending_ids],
        {"none": Text("links-no-more")},
    )


def _build_reminders(context: Context, survey_id: int) -> Reminders:
    return list(_build_requests(context, _get_open_survey(context, survey_id), "reminder"))


def _is_pending_for(context: Context, survey_id: int, person_id: int) -> bool:
    own_ids = context.store.organisations.list_ids_for_person(person_id)
    surveys = (find_unanswered_survey(context, own_id) for own_id in own_ids)
    return any(survey and survey.id == survey_id for survey in surveys)


def _record_for_organisation(
    request: Request, _survey_id: int, organisation_id: int, _answer: str, source: str
) -> RecordedResponse:
    record_answer(request, organisation_id)
    answer = response_with_source_text(Text("links-no-more"), source)
    text = Text.of("link-survey-entered", answer=answer)
    notice = screen(text, buttons=[views.own_links_button(organisation_id)])
    return RecordedResponse(organisation_id, notice)


FEATURE = Feature(
    routes=(
        Route(callbacks.StartLinkSurvey, start_survey, Permission.MANAGE, has_side_effects=True),
    ),
    forms=(
        FormRoute(SURVEY_FORM, Permission.MANAGE, submit_survey, _show_progress, warning=_preview),
    ),
    jobs={REMINDER_JOB: send_reminders},
    pending_responses={
        ResponseKind.LINK_SURVEY: PendingResponseHooks(
            _list_pending, _build_reminders, _is_pending_for, _record_for_organisation
        )
    },
    before_send={"link survey": is_request_current},
)
