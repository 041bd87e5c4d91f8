"""Reviewing applications: accept, ask, return or refuse. The first decision wins."""

from __future__ import annotations

from collections.abc import Callable

from bot.people import callbacks
from bot.people.application_review import views
from bot.people.application_review.forms import (
    QUESTION_FORM,
    REFUSAL_REASON_FORM,
    RETURN_REASON_FORM,
)
from bot.people.application_review.services import (
    REVIEW_REMINDER,
    admit_colleague,
    admit_organisation,
    audit_and_notify_applicant,
    audit_and_welcome_applicant,
    load_review,
    record_decision,
    refresh_review_reminder,
    send_review_reminders,
)
from bot.people.application_review.views import (
    organisation_welcome_notice,
    replacement_proposed_notice,
    with_decision_alert,
)
from bot.people.applications.rules import (
    PENDING_STATUSES,
    Application,
    ApplicationReview,
    ApplicationStatus,
    decision_deadline,
    is_contact,
)
from bot.people.applications.views import organisation_label
from bot.people.organisations.rules import Organisation, has_vote_by_default
from bot.people.second_approval.rules import ProposalKind, check_can_confirm_proposal
from bot.people.second_approval.services import (
    apply_proposal,
    create_proposal,
    get_auto_approval_time,
    is_proposal_open,
    list_approver_ids,
    propose_voting_right,
)
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import (
    Command,
    Feature,
    FormRoute,
    Handler,
    InquiryTopic,
    MenuEntry,
    Route,
    Task,
    always_send,
    id_from_key,
)
from bot.ui.forms.engine import Draft, Form
from bot.ui.forms.services import open_form
from bot.ui.permissions import Permission, Role
from bot.ui.request import Context, Request
from bot.ui.screen import PAGE_SIZE, Screen, Text
from bot.working_days import add_working_days

ReviewCallback = (
    callbacks.ReviewApplication
    | callbacks.AcceptApplication
    | callbacks.AcceptAsObserver
    | callbacks.AskApplicant
    | callbacks.ReturnApplication
    | callbacks.RefuseApplication
    | callbacks.ShowApplicationScan
)


def show_queue(request: Request, trigger: Callback | Command) -> Screen:
    """Show a page of the applications that await a decision, oldest first."""
    page = trigger.page if isinstance(trigger, callbacks.ShowApplicationQueue) else 0
    applications = request.store.applications
    pending = applications.list_pending(limit=PAGE_SIZE, offset=page * PAGE_SIZE)
    non_responder_count = len(applications.list_unanswered())
    return views.queue_screen(
        pending,
        total=applications.count_pending(),
        non_responder_count=non_responder_count,
        page=page,
    )


def show_review(request: Request, callback: ReviewCallback) -> Screen:
    return show_review_by_id(request, callback.application_id)


def show_review_by_id(request: Request, application_id: int) -> Screen:
    """Show the review card of an application; raise Refusal if the user may not see it."""
    review, is_organiser = _get_review(request, application_id), _is_organiser(request)
    if not review.is_visible_to(request.actor.id, is_organiser=is_organiser):
        raise Refusal("application-none")
    can_decide = review.can_be_decided_by(request.actor.id, is_organiser=is_organiser)
    takes_effect_at = get_auto_approval_time(request, review.proposal) if review.proposal else None
    return views.review_card(review, can_decide=can_decide, effective_at=takes_effect_at)


def show_scan(request: Request, callback: callbacks.ShowApplicationScan) -> Screen:
    """Send the power of attorney scan that is attached to an application."""
    review = _get_review(request, callback.application_id)
    can_view = review.is_visible_to(request.actor.id, is_organiser=_is_organiser(request))
    if not can_view or not review.application.answers.get("scan"):
        raise Refusal("application-none")
    return views.scan_screen(review.application)


def accept_application(
    request: Request, callback: callbacks.AcceptApplication | callbacks.AcceptAsObserver
) -> Screen:
    """Accept an application and show its updated review card.

    A new organisation is admitted at once; its voting right, if any, needs a second approval. A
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
        admit_colleague(request, application, organisation, decided_by=request.actor.id)
    else:
        _propose_or_confirm_mandate(request, review, organisation)
    updated = request.store.applications.get(application.id)
    return with_decision_alert(updated, show_review_by_id(request, updated.id))


def _accept_organisation(request: Request, application: Application, *, as_observer: bool) -> None:
    organisation = admit_organisation(request, application, decided_by=request.actor.id)
    gets_vote = has_vote_by_default(organisation.details.cluster_role) and not as_observer
    takes_effect_at = (
        get_auto_approval_time(request, propose_voting_right(request, organisation))
        if gets_vote
        else None
    )
    notice = organisation_welcome_notice(organisation, votes_from=takes_effect_at)
    audit_and_welcome_applicant(
        request, "application accepted", application, organisation.id, notice
    )


def _propose_or_confirm_mandate(
    request: Request, review: ApplicationReview, organisation: Organisation
) -> None:
    if review.proposal is None:
        _propose_mandate(request, review.application, organisation)
        return
    approver_ids = list_approver_ids(request, review.proposal)
    check_can_confirm_proposal(review.proposal, request.actor.id, approver_ids=approver_ids)
    apply_proposal(request, review.proposal)


def _propose_mandate(
    request: Request, application: Application, organisation: Organisation
) -> None:
    proposal = create_proposal(
        request, ProposalKind.MANDATE, organisation.id, application_id=application.id
    )
    request.refresh_live_cards(callbacks.ReviewApplication(application.id))
    request.audit("mandate proposed", application=application.id, organisation=organisation.id)
    approver_ids = list_approver_ids(request, proposal)
    takes_effect_at, review = (
        get_auto_approval_time(request, proposal),
        load_review(request, application),
    )
    request.notify_all(
        [
            organiser
            for organiser in request.store.organisers.list_all()
            if organiser.person_id in approver_ids
        ],
        views.review_card(review, effective_at=takes_effect_at),
        kind="mandate proposed",
        key=str(proposal.id),
        mentions_id=application.person_id,
    )
    request.notify_all(
        review.representatives,
        replacement_proposed_notice(organisation, application, takes_effect_at),
        kind="mandate proposed",
        key=str(proposal.id),
        mentions_id=application.person_id,
    )


def _make_form_opener(form: Form) -> Handler:

    def start_form(request: Request, callback: ReviewCallback) -> Screen:
        application = _get_decidable_review(request, callback.application_id).application
        return open_form(request, form, subject_id=application.id)

    return start_form


def submit_question(request: Request, draft: Draft) -> Screen:
    """Save the reviewer's question and send it to the applicant."""
    application = _get_decidable_review(request, draft.subject).application
    request.store.applications.save_question(application.id, draft.answers["text"], request.now)
    request.refresh_live_cards(callbacks.ReviewApplication(application.id))
    return _report_decision(
        request, application.id, "applicant asked", views.reviewer_question_notice
    )


def submit_return(request: Request, draft: Draft) -> Screen:
    """Return the application for correction and send the reason to the applicant."""
    return _return_or_refuse(
        request, draft, ApplicationStatus.RETURNED, views.application_returned_notice
    )


def refusal_warning(request: Request, draft: Draft) -> Text:
    """Return the confirmation question shown before an application is refused."""
    application = request.store.applications.get(draft.subject)
    params = {"number": application.id, "name": organisation_label(application)}
    return Text.of("admission-refuse-sure", **params, reason=draft.answers["text"])


def submit_refusal(request: Request, draft: Draft) -> Screen:
    """Refuse the application and send the reason to the applicant."""
    return _return_or_refuse(
        request, draft, ApplicationStatus.REFUSED, views.application_refused_notice
    )


def _return_or_refuse(
    request: Request,
    draft: Draft,
    status: ApplicationStatus,
    build_notice: Callable[[Application], Screen],
) -> Screen:
    application = _get_decidable_review(request, draft.subject).application
    record_decision(
        request, application, status, decided_by=request.actor.id, reason=draft.answers["text"]
    )
    return _report_decision(request, application.id, f"application {status}", build_notice)


def _report_decision(
    request: Request,
    application_id: int,
    action: str,
    build_notice: Callable[[Application], Screen],
) -> Screen:
    application = request.store.applications.get(application_id)
    audit_and_notify_applicant(request, action, application, build_notice(application))
    return with_decision_alert(application, show_review_by_id(request, application_id))


def _get_decidable_review(request: Request, application_id: int) -> ApplicationReview:
    review = _get_review(request, application_id)
    review.check_can_be_decided_by(request.actor.id, is_organiser=_is_organiser(request))
    return review


def _get_review(request: Request, application_id: int) -> ApplicationReview:
    return load_review(request, request.store.applications.get(application_id))


def _is_organiser(request: Request) -> bool:
    return Role.ORGANISER in request.actor.roles


def is_application_pending(context: Context, _person_id: int, key: str) -> bool:
    application = context.store.applications.get(id_from_key(key))
    return application.status in PENDING_STATUSES


def list_review_tasks(request: Request) -> list[Task]:
    """Return a task for each pending application that the user may decide.

    Voting representatives get their colleagues' requests to join; organisers get the first page of
    the queue.
    """
    store, is_organiser = request.store, _is_organiser(request)
    led_organisation_ids = store.organisations.list_ids_for_voting_representative(request.actor.id)
    joining = [
        application
        for organisation_id in led_organisation_ids
        for application in store.applications.list_pending_join_requests(organisation_id)
    ]
    queued = store.applications.list_pending(limit=PAGE_SIZE) if is_organiser else []
    reviews = [
        load_review(request, application)
        for application in {
            application.id: application for application in (*joining, *queued)
        }.values()
    ]
    return [
        views.review_task(
            review.application,
            decision_deadline(review.application, request.app.zone, add_working_days),
        )
        for review in reviews
        if review.can_be_decided_by(request.actor.id, is_organiser=is_organiser)
    ]


def application_topic_title(request: Request, application_id: int) -> Text:
    """Return an application's title for an inquiry; refuse users who may not see it."""
    review = _get_review(request, application_id)
    is_own = review.application.person_id == request.actor.id
    if not (is_own or review.is_visible_to(request.actor.id, is_organiser=_is_organiser(request))):
        raise Refusal("application-none")
    return views.topic_title_text(review.application)


FEATURE = Feature(
    routes=(
        Route("applications", show_queue, Permission.DECIDE_APPLICATIONS),
        Route(callbacks.ShowApplicationQueue, show_queue, Permission.DECIDE_APPLICATIONS),
        Route(callbacks.ReviewApplication, show_review, Permission.ADMIT_REPRESENTATIVES),
        *(
            Route(
                callback_type,
                handler,
                Permission.ADMIT_REPRESENTATIVES,
                refresh=show_review,
                edit_in_place=True,
            )
            for callback_type, handler in (
                (callbacks.AcceptApplication, accept_application),
                (callbacks.AcceptAsObserver, accept_application),
                (callbacks.AskApplicant, _make_form_opener(QUESTION_FORM)),
                (callbacks.ReturnApplication, _make_form_opener(RETURN_REASON_FORM)),
                (callbacks.RefuseApplication, _make_form_opener(REFUSAL_REASON_FORM)),
            )
        ),
        Route(
            callbacks.ShowApplicationScan,
            show_scan,
            Permission.ADMIT_REPRESENTATIVES,
            refresh=show_review,
        ),
    ),
    forms=(
        FormRoute(
            QUESTION_FORM,
            Permission.ADMIT_REPRESENTATIVES,
            submit_question,
            show_review_by_id,
            precondition=_get_decidable_review,
        ),
        FormRoute(
            RETURN_REASON_FORM,
            Permission.ADMIT_REPRESENTATIVES,
            submit_return,
            show_review_by_id,
            precondition=_get_decidable_review,
        ),
        FormRoute(
            REFUSAL_REASON_FORM,
            Permission.ADMIT_REPRESENTATIVES,
            submit_refusal,
            show_review_by_id,
            warning=refusal_warning,
            precondition=_get_decidable_review,
        ),
    ),
    menu=(
        MenuEntry(
            "menu-applications",
            callbacks.ShowApplicationQueue(0),
            Permission.DECIDE_APPLICATIONS,
            3,
        ),
    ),
    jobs={REVIEW_REMINDER: send_review_reminders},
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
        REVIEW_REMINDER: refresh_review_reminder,
    },
)
