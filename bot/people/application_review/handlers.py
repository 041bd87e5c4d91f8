"""Reviewing applications: accept, ask, return or refuse. The first decision wins."""

from __future__ import annotations

from functools import partial

from bot.people import callbacks
from bot.people.application_review import forms, services, views
from bot.people.application_review.rules import ApplicationReview
from bot.people.application_review.services import decision_deadline
from bot.people.applications.forms import FORMS_BY_KIND
from bot.people.applications.rules import (
    PENDING_STATUSES,
    Application,
    ApplicationStatus,
    is_contact,
)
from bot.people.applications.views import application_text
from bot.people.organisations.rules import Organisation, has_vote_by_default
from bot.people.second_approval.rules import ProposalKind, check_can_confirm_proposal
from bot.people.second_approval.services import (
    apply_proposal,
    create_proposal,
    get_auto_approval_time,
    is_founding,
    is_proposal_open,
    list_approver_ids,
    propose_voting_right,
    record_voting_right,
)
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import (
    Command,
    Feature,
    FormRoute,
    InquiryTopic,
    MenuEntry,
    Route,
    Task,
    always_send,
    id_from_key,
)
from bot.ui.forms.engine import Draft, Form
from bot.ui.forms.services import open_form
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Screen, Text

MAX_REVIEW_TASKS = 8


def show_queue(request: Request, _trigger: Callback | Command) -> Screen:
    applications = request.store.applications
    has_non_responders = bool(applications.list_unanswered())
    return views.queue_screen(applications.list_pending(), has_non_responders=has_non_responders)


def show_review(request: Request, callback: callbacks.ApplicationCallback) -> Screen:
    return show_review_by_id(request, callback.application_id)


def show_review_by_id(request: Request, application_id: int) -> Screen:
    """Show the review card of an application; raise Refusal if the user may not see it."""
    review = _get_review(request, application_id)
    can_decide = review.can_be_decided_by(request.actor.id, is_organiser=request.actor.is_organiser)
    effective_at = get_auto_approval_time(request, review.proposal) if review.proposal else None
    form = FORMS_BY_KIND[review.application.kind]
    can_accept = _can_accept(request, review)
    return views.review_card(
        review, form, can_decide=can_decide, can_accept=can_accept, effective_at=effective_at
    )


def _can_accept(request: Request, review: ApplicationReview) -> bool:
    if review.proposal and not review.colleague_reviewer:
        return request.actor.id in list_approver_ids(request, review.proposal)
    return review.can_be_decided_by(request.actor.id, is_organiser=request.actor.is_organiser)


def show_scan(request: Request, callback: callbacks.ShowApplicationScan) -> Screen:
    """Send the power of attorney scan that is attached to an application."""
    review = _get_review(request, callback.application_id)
    if not review.application.answers.get("scan"):
        raise Refusal("application-none")
    return views.scan_screen(review.application)


def accept_application(request: Request, callback: callbacks.ApplicationCallback) -> Screen:
    """Accept an application and show its updated review card.

    A new organisation is admitted at once; after the founding, its vote needs a second approval. A
    contact, or a colleague accepted by the voting representative, is also admitted at once. Anyone
    else who applies for a registered organisation needs a second approval: the first organiser's
    acceptance proposes it and the second one's confirms it.
    """
    review = _get_decidable_review(request, callback.application_id)
    application, organisation = review.application, review.organisation
    if organisation is None:
        as_observer = isinstance(callback, callbacks.AcceptAsObserver)
        _accept_organisation(request, application, as_observer=as_observer)
    elif review.colleague_reviewer is not None or is_contact(application.answers):
        services.admit_colleague(request, application, organisation, decided_by=request.actor.id)
    elif review.proposal is None:
        _propose_mandate(request, application, organisation)
    else:
        approver_ids = list_approver_ids(request, review.proposal)
        check_can_confirm_proposal(review.proposal, request.actor.id, approver_ids=approver_ids)
        apply_proposal(request, review.proposal)
    updated = request.store.applications.get(application.id)
    return views.with_decision_alert(updated, show_review_by_id(request, updated.id))


def _accept_organisation(request: Request, application: Application, *, as_observer: bool) -> None:
    organisation = services.admit_organisation(request, application, decided_by=request.actor.id)
    votes_from = None
    gets_vote = has_vote_by_default(organisation.details.cluster_role) and not as_observer
    if gets_vote and is_founding(request):
        record_voting_right(request, organisation.id)
        organisation = request.store.organisations.get(organisation.id)
    elif gets_vote:
        votes_from = get_auto_approval_time(request, propose_voting_right(request, organisation))
    notice = views.organisation_welcome_notice(organisation, votes_from=votes_from)
    services.audit_and_welcome_applicant(
        request, "application accepted", application, organisation.id, notice
    )


def _propose_mandate(
    request: Request, application: Application, organisation: Organisation
) -> None:
    proposal = create_proposal(
        request, ProposalKind.MANDATE, organisation.id, application_id=application.id
    )
    request.refresh_live_cards(callbacks.ReviewApplication(application.id))
    request.audit("mandate proposed", application=application.id, organisation=organisation.id)
    approvers = [*map(request.store.people.get, list_approver_ids(request, proposal))]
    effective_at = get_auto_approval_time(request, proposal)
    review = services.load_review(request, application)
    card = views.review_card(review, FORMS_BY_KIND[application.kind], effective_at=effective_at)
    warning = views.replacement_proposed_notice(organisation, application, effective_at)
    key = str(proposal.id)
    for people, notice in ((approvers, card), (review.representatives, warning)):
        request.notify_all(
            people, notice, kind="mandate proposed", key=key, mentions_id=application.person_id
        )


def start_decision(form: Form, request: Request, callback: callbacks.ApplicationCallback) -> Screen:
    """Open the form for a question, or for the reason for a return or a refusal."""
    application = _get_decidable_review(request, callback.application_id).application
    return open_form(request, form, subject_id=application.id)


def submit_question(request: Request, draft: Draft) -> Screen:
    """Save the reviewer's question and send it to the applicant."""
    application = _get_decidable_review(request, draft.subject).application
    request.store.applications.save_question(application.id, draft.answers["text"], request.now)
    request.refresh_live_cards(callbacks.ReviewApplication(application.id))
    return _report_decision(request, application.id, "applicant asked")


def refusal_warning(request: Request, draft: Draft) -> Text:
    """Return the confirmation question shown before an application is refused."""
    application = request.store.applications.get(draft.subject)
    return application_text("review-refuse-sure", application, reason=draft.answers["text"])


def return_or_refuse(status: ApplicationStatus, request: Request, draft: Draft) -> Screen:
    """Return the application for correction or refuse it, and send the applicant the reason."""
    application = _get_decidable_review(request, draft.subject).application
    services.record_decision(
        request, application, status, decided_by=request.actor.id, reason=draft.answers["text"]
    )
    return _report_decision(request, application.id, f"application {status}")


def _report_decision(request: Request, application_id: int, action: str) -> Screen:
    application = request.store.applications.get(application_id)
    services.audit_and_notify_applicant(
        request, action, application, views.applicant_notice(application)
    )
    return views.with_decision_alert(application, show_review_by_id(request, application_id))


def _get_decidable_review(request: Request, application_id: int) -> ApplicationReview:
    review = _get_review(request, application_id)
    review.check_can_be_decided_by(request.actor.id, is_organiser=request.actor.is_organiser)
    return review


def _get_review(request: Request, application_id: int) -> ApplicationReview:
    return services.load_review(request, request.store.applications.get(application_id))


def is_application_pending(context: Context, _person_id: int, key: str) -> bool:
    application = context.store.applications.get(id_from_key(key))
    return application.status in PENDING_STATUSES


def list_review_tasks(request: Request) -> list[Task]:
    """Return a task for each pending application that the user may decide.

    Voting representatives get their colleagues' requests to join; organisers get the start of
    the queue.
    """
    store, is_organiser = request.store, request.actor.is_organiser
    pending = []
    for organisation_id in store.organisations.list_ids_for_voting_representative(request.actor.id):
        pending += store.applications.list_pending_join_requests(organisation_id)
    if is_organiser:
        queued = store.applications.list_pending()[:MAX_REVIEW_TASKS]
        pending += [application for application in queued if application not in pending]
    tasks = []
    for application in pending:
        review = services.load_review(request, application)
        if _can_accept(request, review):
            deadline = decision_deadline(application, request.app.calendar)
            tasks.append(views.review_task(application, deadline))
    return tasks


def application_topic_title(request: Request, application_id: int) -> Text:
    """Return an application's title for an inquiry; refuse users who may not see it."""
    review = _get_review(request, application_id)
    return application_text("application-matter", review.application)


_review_route = partial(Route, permission=Permission.MANAGE_PEOPLE, refresh=show_review)
_decision_route = partial(_review_route, edit_in_place=True)
_decision_form = partial(
    FormRoute,
    permission=Permission.MANAGE_PEOPLE,
    refresh=show_review_by_id,
    subject="application",
    precondition=_get_decidable_review,
)

FEATURE = Feature(
    routes=(
        Route("applications", show_queue, Permission.MANAGE),
        Route(callbacks.ShowApplicationQueue, show_queue, Permission.MANAGE),
        Route(callbacks.ReviewApplication, show_review, Permission.MANAGE_PEOPLE),
        _decision_route(callbacks.AcceptApplication, accept_application),
        _decision_route(callbacks.AcceptAsObserver, accept_application),
        _decision_route(callbacks.AskApplicant, partial(start_decision, forms.QUESTION_FORM)),
        _decision_route(
            callbacks.ReturnApplication, partial(start_decision, forms.RETURN_REASON_FORM)
        ),
        _decision_route(
            callbacks.RefuseApplication, partial(start_decision, forms.REFUSAL_REASON_FORM)
        ),
        _review_route(callbacks.ShowApplicationScan, show_scan),
    ),
    forms=(
        _decision_form(forms.QUESTION_FORM, submit=submit_question),
        _decision_form(
            forms.RETURN_REASON_FORM, submit=partial(return_or_refuse, ApplicationStatus.RETURNED)
        ),
        _decision_form(
            forms.REFUSAL_REASON_FORM,
            submit=partial(return_or_refuse, ApplicationStatus.REFUSED),
            warning=refusal_warning,
        ),
    ),
    menu=(
        MenuEntry(
            "menu-applications",
            callbacks.ShowApplicationQueue(),
            Permission.MANAGE,
            8,
        ),
    ),
    jobs={services.REVIEW_REMINDER: services.send_review_reminders},
    tasks=(list_review_tasks,),
    inquiry_topics={
        "application": InquiryTopic(application_topic_title, callbacks.ReviewApplication)
    },
    before_send={
        "application": is_application_pending,
        "application replied": is_application_pending,
        "applicant asked": always_send,
        "application returned": always_send,
        "application refused": always_send,
        "application accepted": always_send,
        "representative admitted": always_send,
        "colleague joined": always_send,
        "acts for several": always_send,
        "mandate proposed": is_proposal_open,
        services.REVIEW_REMINDER: services.refresh_review_reminder,
    },
)
