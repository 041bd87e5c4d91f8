"""The routes of requests for figures, and their record type."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime

from bot.features.people import callbacks
from bot.features.people.callbacks import ShowOrganisation
from bot.framework.acting import Acting, ActingFor
from bot.framework.feature import Feature
from bot.framework.forms.draft import Answers
from bot.framework.forms.reviews import Review
from bot.framework.forms.subjects import pack_ids
from bot.framework.permissions import Permission
from bot.framework.records import call_list
from bot.framework.records.declaration import (
    Confidentiality,
    Editing,
    Messages,
    RecordType,
    Removal,
    Rescheduling,
    Responding,
)
from bot.framework.records.editing import created
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import Marker, Screen, Text, screen
from bot.lib.refusal import Refusal, refuse_if_cancelled
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from bot.plugins.figures.requests import answer_form, cards, forms, services, views, wording
from bot.plugins.figures.requests.callbacks import (
    AskForFigures,
    GiveFigures,
    ShowFigureAnswers,
    ShowFigureRequest,
    ShowFigureRequests,
)
from bot.plugins.figures.requests.models import FigureRequest
from bot.plugins.figures.requests.policies import POLICY, list_asked_ids
from bot.plugins.figures.requests.repository import FigureRequestRepository


def _save_edit(request: Request, figure_request: FigureRequest, answers: Answers) -> None:
    edited = forms.from_answers(request, answers, figure_request)
    services.save(request, figure_request, edited, forms.list_chosen_ids(request, answers))


def _is_answered(context: Context, figure_request: FigureRequest) -> bool:
    return context.store.use(FigureRequestRepository).is_answered(figure_request.id)


def _list_running_ids(context: Context) -> list[int]:
    repository = context.store.use(FigureRequestRepository)
    return [each.id for each in repository.list_running(context.now)]


def _list_with_deadlines(
    context: Context, organisation_ids: Collection[int]
) -> list[tuple[FigureRequest, datetime]]:
    asked = context.store.use(FigureRequestRepository).list_asked_of(organisation_ids)
    return [(each, each.due_at) for each in asked]


FIGURE_REQUEST = RecordType[FigureRequest](
    model=FigureRequest,
    load=lambda context, request_id: context.store.use(FigureRequestRepository).find(request_id),
    policy=POLICY,
    title=wording.title,
    show=ShowFigureRequest,
    show_list=ShowFigureRequests(),
    editing=Editing(
        permission=Permission.MANAGE,
        form=forms.REQUEST_FORM,
        to_answers=forms.to_answers,
        related_answers=forms.related_answers,
        save=_save_edit,
    ),
    removal=Removal(delete=services.delete, is_relied_on=_is_answered, cancel=services.cancel),
    messages=Messages(
        audience=services.audience,
        notice=views.notice,
        is_stated_in_full=True,
        useful_until=lambda figure_request: figure_request.due_at,
        amend_correction=views.amend_correction,
    ),
    responding=Responding(
        confidentiality=Confidentiality(
            list_asked_of=_list_with_deadlines,
            withheld_note=Text("inbox-words-withheld"),
            reply_note=Text("inbox-not-figures"),
        ),
        entry_button=views.entry_button,
        reminder_part=lambda _context, figure_request: screen(views.asked_table(figure_request)),
    ),
    rescheduling=Rescheduling(list_scheduled_ids=_list_running_ids),
)

routes = Routes(Permission.READ, section=callbacks.ShowDirectory, marker=Marker.DOCUMENT)
routes.part(ShowOrganisation)(cards.organisation_part)


@routes.page(ShowFigureAnswers, permission=Permission.MANAGE)
def show_answers(request: Request, figure_request: FigureRequest) -> Screen:
    return cards.answers_screen(request, figure_request)


@routes.page(ShowFigureRequests, path="/figures")
def show_requests(request: Request) -> Screen:
    return cards.list_screen(request)


@routes.page(ShowFigureRequest, path="/figures/{}", allows_email_link=True)
def show_request(request: Request, figure_request: FigureRequest) -> Screen:
    return cards.request_card(request, figure_request)


def _default_answers(request: Request, column: int) -> Answers:
    column_ids = [each.id for each in request.store.use(RegisterColumnRepository).list_all()]
    if not column_ids:
        raise Refusal("figures-needs-column")
    if column in column_ids:
        return forms.answers_for_column(request, column)
    return forms.default_answers(request)


def _describe_sending(request: Request, answers: Answers) -> Review:
    figure_request = forms.from_answers(request, answers)
    return views.review(request, figure_request, forms.list_chosen_ids(request, answers))


@routes.form(
    AskForFigures,
    forms.REQUEST_FORM,
    permission=Permission.MANAGE,
    refresh=show_requests,
    initial=_default_answers,
    preview=_describe_sending,
)
def submit_request(request: Request, answers: Answers) -> Screen:
    figure_request = forms.from_answers(request, answers)
    request_id = services.add(request, figure_request, forms.list_chosen_ids(request, answers))
    return created(request, FIGURE_REQUEST, request_id)


def _list_answering_ids(request: Request, figure_request: FigureRequest) -> list[int]:
    refuse_if_cancelled(figure_request)
    if not figure_request.columns:
        raise Refusal("figures-no-columns-left")
    return list_asked_ids(request, figure_request)


def _present_values(
    request: Request, figure_request: FigureRequest, acting_for: ActingFor
) -> Answers:
    return answer_form.initial_answers(request, figure_request, acting_for.organisation_id)


@routes.form(
    GiveFigures,
    answer_form.ANSWER_FORM,
    refresh=show_request,
    initial=_present_values,
    acting=Acting(among=_list_answering_ids),
)
def submit_answer(
    request: Request, figure_request: FigureRequest, acting_for: ActingFor, answers: Answers
) -> Screen:
    """Store an answer. Staff who have entered one go back to the call list."""
    organisation_id = acting_for.organisation_id
    subject = pack_ids(figure_request.id, organisation_id)
    draft = request.store.drafts.find(request.actor.id, answer_form.ANSWER_FORM.name, subject)
    initial = draft.initial_answers if draft else {}
    seen = answer_form.read_values(figure_request, organisation_id, initial)
    services.check_not_overtaken(request, acting_for, seen)

    given = answer_form.read_values(figure_request, organisation_id, answers)
    changes = {key: value for key, value in given.items() if value != seen[key]}
    if draft:
        answer_form.check_sizes(request, figure_request, changes, draft.answers)
    is_answered = services.answer(request, figure_request, acting_for, changes)

    if not acting_for.is_entered:
        return show_request(request, figure_request).prepend(Text("figures-thanks"))
    if is_answered:
        receipt = Text.of("figures-entry-saved", name=acting_for.name)
    else:
        receipt = Text.of("figures-entry-undone", name=acting_for.name)
    return call_list.call_list_screen(request, figure_request).prepend(receipt)


routes.job(
    services.MEMBERS_JOB,
    services.update_members,
    Text("failed-job-send-figure-request"),
    about="figure_request",
)

_HOOKS = Feature(
    on_members_changed=(services.schedule_member_updates,),
)

FEATURE = routes.feature(FIGURE_REQUEST, hooks=_HOOKS)
