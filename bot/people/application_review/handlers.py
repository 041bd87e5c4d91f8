"""Reviewing applications: accept, ask, return or refuse. The first decision wins."""

from __future__ import annotations

from collections.abc import Callable

from bot.people import callbacks
from bot.people.application_review import views
from bot.people.application_review.forms import QUESTION, REFUSAL_REASON, RETURN_REASON
from bot.people.application_review.services import (
    KIND,
    admit_colleague,
    admit_organisation,
    enter_and_tell,
    enter_and_welcome,
    look_into,
    recall_promises,
    recall_still,
    settle,
)
from bot.people.applications.rules import (
    WAITING,
    Application,
    ApplicationStatus,
    Case,
    is_contact,
    promised_by,
)
from bot.people.applications.views import decided, subject
from bot.people.organisations.rules import Organisation, votes_by_default
from bot.people.representatives.views import replacement_proposed, welcome
from bot.people.second_approval.rules import Act, check_may_confirm
from bot.people.second_approval.services import (
    carry_out,
    effective_at,
    is_proposed,
    propose,
    propose_vote,
    seconds_for,
)
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import (
    Command,
    Feature,
    FormRoute,
    Handler,
    MenuEntry,
    Route,
    Subject,
    Task,
    always_send,
    id_from_key,
)
from bot.ui.forms.engine import Draft, Form
from bot.ui.forms.services import open_form
from bot.ui.permissions import Permission, Role
from bot.ui.request import Context, Request
from bot.ui.screen import PAGE_SIZE, Screen, Text
from bot.working_days import working_days_after

OnOne = (
    callbacks.Open
    | callbacks.AcceptDeciding
    | callbacks.AcceptObserving
    | callbacks.Ask
    | callbacks.Return
    | callbacks.RefuseDeciding
    | callbacks.OpenScan
)


def open_queue(request: Request, trigger: Callback | Command) -> Screen:
    """Show a page of the applications that await a decision, oldest first."""
    page = trigger.page if isinstance(trigger, callbacks.OpenQueue) else 0
    store = request.store.applications
    waiting = store.list_waiting(many=PAGE_SIZE, skipped=page * PAGE_SIZE)
    silent = len(store.list_awaiting())
    return views.queue(waiting, total=store.count_waiting(), silent=silent, page=page)


def open_one(request: Request, callback: OnOne) -> Screen:
    return show_card(request, callback.application_id)


def show_card(request: Request, application_id: int) -> Screen:
    """Show the review card of an application; raise Refusal if the user may not see it."""
    case, is_organiser = _case(request, application_id), _is_organiser(request)
    if not case.is_shown_to(request.actor.id, is_organiser=is_organiser):
        raise Refusal("application-none")
    may_decide = case.may_be_decided_by(request.actor.id, is_organiser=is_organiser)
    at = effective_at(request, case.proposal) if case.proposal else None
    return views.application_card(case, may_decide=may_decide, waits_until=at)


def open_scan(request: Request, callback: callbacks.OpenScan) -> Screen:
    """Send the power of attorney scan that is attached to an application."""
    case = _case(request, callback.application_id)
    may_look = case.is_shown_to(request.actor.id, is_organiser=_is_organiser(request))
    if not may_look or not case.application.answers.get("scan"):
        raise Refusal("application-none")
    return views.scan(case.application)


def accept(
    request: Request, callback: callbacks.AcceptDeciding | callbacks.AcceptObserving
) -> Screen:
    """Accept an application and show its updated review card.

    A new organisation is admitted at once; its voting right, if any, needs a second approval. A
    contact, or a colleague accepted by the voting representative, is also admitted at once. Anyone
    else who applies for a registered organisation needs a second approval: the first organiser's
    acceptance proposes it and the second one's confirms it.
    """
    case = _to_decide(request, callback.application_id)
    application, organisation = case.application, case.organisation
    if organisation is None:
        observes = isinstance(callback, callbacks.AcceptObserving)
        _accept_organisation(request, application, observes=observes)
    elif case.decider is not None or is_contact(application.answers):
        admit_colleague(request, application, organisation, by=request.actor.id)
    else:
        _accept_together(request, case, organisation)
    now = request.store.applications.get(application.id)
    return decided(now, show_card(request, now.id))


def _accept_organisation(request: Request, application: Application, *, observes: bool) -> None:
    organisation = admit_organisation(request, application, by=request.actor.id)
    may_vote = votes_by_default(organisation.particulars.cluster_role) and not observes
    at = effective_at(request, propose_vote(request, organisation)) if may_vote else None
    welcome_ = welcome(organisation, votes_from=at)
    enter_and_welcome(request, "application accepted", application, organisation.id, welcome_)


def _accept_together(request: Request, case: Case, organisation: Organisation) -> None:
    if case.proposal is None:
        _propose_mandate(request, case.application, organisation)
        return
    seconds = seconds_for(request, case.proposal)
    check_may_confirm(case.proposal, request.actor.id, seconds=seconds)
    carry_out(request, case.proposal)


def _propose_mandate(
    request: Request, application: Application, organisation: Organisation
) -> None:
    proposal = propose(request, Act.MANDATE, organisation.id, application_id=application.id)
    request.refresh_live_cards(callbacks.Open(application.id))
    request.audit("mandate proposed", application=application.id, organisation=organisation.id)
    seconds = seconds_for(request, proposal)
    at, case = effective_at(request, proposal), look_into(request, application)
    request.notify_all(
        [o for o in request.store.organisers.list_all() if o.person_id in seconds],
        views.application_card(case, waits_until=at),
        kind="mandate proposed",
        key=str(proposal.id),
        mentions_id=application.person_id,
    )
    request.notify_all(
        case.team,
        replacement_proposed(organisation, application, at),
        kind="mandate proposed",
        key=str(proposal.id),
        mentions_id=application.person_id,
    )


def asks_first(form: Form) -> Handler:

    def ask(request: Request, callback: OnOne) -> Screen:
        application = _to_decide(request, callback.application_id).application
        return open_form(request, form, subject=application.id)

    return ask


def submit_question(request: Request, draft: Draft) -> Screen:
    """Save the reviewer's question and send it to the applicant."""
    application = _to_decide(request, draft.subject).application
    request.store.applications.ask(application.id, draft.answers["text"], request.now)
    request.refresh_live_cards(callbacks.Open(application.id))
    return _tell_of_decision(request, application.id, "applicant asked", views.asked)


def submit_return(request: Request, draft: Draft) -> Screen:
    """Return the application for correction and send the reason to the applicant."""
    return _turn_down(request, draft, ApplicationStatus.RETURNED, views.returned)


def warn_of_refusal(request: Request, draft: Draft) -> Text:
    """Return the confirmation question shown before an application is refused."""
    application = request.store.applications.get(draft.subject)
    named = {"number": application.id, "name": subject(application)}
    return Text.of("admission-refuse-sure", **named, reason=draft.answers["text"])


def submit_refusal(request: Request, draft: Draft) -> Screen:
    """Refuse the application and send the reason to the applicant."""
    return _turn_down(request, draft, ApplicationStatus.REFUSED, views.refused)


def _turn_down(
    request: Request,
    draft: Draft,
    status: ApplicationStatus,
    told: Callable[[Application], Screen],
) -> Screen:
    application = _to_decide(request, draft.subject).application
    settle(request, application, status, by=request.actor.id, reason=draft.answers["text"])
    return _tell_of_decision(request, application.id, f"application {status}", told)


def _tell_of_decision(
    request: Request, application_id: int, act: str, told: Callable[[Application], Screen]
) -> Screen:
    application = request.store.applications.get(application_id)
    enter_and_tell(request, act, application, told(application))
    return decided(application, show_card(request, application_id))


def _to_decide(request: Request, application_id: int) -> Case:
    case = _case(request, application_id)
    case.check_may_be_decided_by(request.actor.id, is_organiser=_is_organiser(request))
    return case


def _case(request: Request, application_id: int) -> Case:
    return look_into(request, request.store.applications.get(application_id))


def _is_organiser(request: Request) -> bool:
    return Role.ORGANISER in request.actor.roles


def is_waiting(context: Context, _person_id: int, key: str) -> bool:
    application = context.store.applications.get(id_from_key(key))
    return application.status in WAITING


def list_to_decide(request: Request) -> list[Task]:
    """Return a task for each pending application that the user may decide.

    Voting representatives get their colleagues' requests to join; organisers get the first page of
    the queue.
    """
    store, is_organiser = request.store, _is_organiser(request)
    led = store.organisations.list_led_by(request.actor.id)
    joining = [each for id_ in led for each in store.applications.list_joining(id_)]
    others = store.applications.list_waiting(many=PAGE_SIZE) if is_organiser else []
    cases = [look_into(request, each) for each in {a.id: a for a in (*joining, *others)}.values()]
    return [
        views.to_decide(
            case.application, promised_by(case.application, request.app.zone, working_days_after)
        )
        for case in cases
        if case.may_be_decided_by(request.actor.id, is_organiser=is_organiser)
    ]


def name_subject(request: Request, application_id: int) -> Text:
    """Return an application's title for an inquiry; refuse users who may not see it."""
    case = _case(request, application_id)
    is_own = case.application.person_id == request.actor.id
    if not (is_own or case.is_shown_to(request.actor.id, is_organiser=_is_organiser(request))):
        raise Refusal("application-none")
    return views.matter(case.application)


FEATURE = Feature(
    routes=(
        Route("applications", open_queue, Permission.DECIDE_APPLICATIONS),
        Route(callbacks.OpenQueue, open_queue, Permission.DECIDE_APPLICATIONS),
        Route(callbacks.Open, open_one, Permission.ADMIT_REPRESENTATIVES),
        *(
            Route(
                button,
                answer,
                Permission.ADMIT_REPRESENTATIVES,
                refresh=open_one,
                edit_in_place=True,
            )
            for button, answer in (
                (callbacks.AcceptDeciding, accept),
                (callbacks.AcceptObserving, accept),
                (callbacks.Ask, asks_first(QUESTION)),
                (callbacks.Return, asks_first(RETURN_REASON)),
                (callbacks.RefuseDeciding, asks_first(REFUSAL_REASON)),
            )
        ),
        Route(callbacks.OpenScan, open_scan, Permission.ADMIT_REPRESENTATIVES, refresh=open_one),
    ),
    forms=(
        FormRoute(
            QUESTION,
            Permission.ADMIT_REPRESENTATIVES,
            submit_question,
            show_card,
            precondition=_to_decide,
        ),
        FormRoute(
            RETURN_REASON,
            Permission.ADMIT_REPRESENTATIVES,
            submit_return,
            show_card,
            precondition=_to_decide,
        ),
        FormRoute(
            REFUSAL_REASON,
            Permission.ADMIT_REPRESENTATIVES,
            submit_refusal,
            show_card,
            warning=warn_of_refusal,
            precondition=_to_decide,
        ),
    ),
    menu=(
        MenuEntry("menu-applications", callbacks.OpenQueue(0), Permission.DECIDE_APPLICATIONS, 3),
    ),
    jobs={KIND: recall_promises},
    tasks=(list_to_decide,),
    inquiry_topics={"application": Subject(name_subject, callbacks.Open)},
    before_send={
        "application": is_waiting,
        "application replied": is_waiting,
        "applicant asked": always_send,
        "application returned": always_send,
        "application refused": always_send,
        "application accepted": always_send,
        "representative admitted": always_send,
        "colleague joined": always_send,
        "acts for several": always_send,
        "mandate proposed": is_proposed,
        KIND: recall_still,
    },
)
