"""Suspending, resuming, excluding and readmitting organisations, and leaving the cluster."""

from __future__ import annotations

from datetime import datetime

from bot.people import callbacks
from bot.people.directory.handlers import open_participant, show_participant
from bot.people.membership import rules, views
from bot.people.membership.forms import EXCLUSION, SUSPENSION
from bot.people.membership.services import begin_again, end_part
from bot.people.organisations.handlers import open_card
from bot.people.organisations.rules import Organisation, OrganisationStatus
from bot.people.second_approval.rules import Act
from bot.people.second_approval.services import effective_at, is_proposed, propose
from bot.people.second_approval.views import proposed
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, Route, always_send
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import PAGE_SIZE, Screen, Text


def exclude(request: Request, callback: callbacks.Exclude) -> Screen:
    """Open the form that asks for the reason and, as confirmation, the organisation's INN."""
    organisation = request.store.organisations.get(callback.organisation_id)
    rules.check_may_be_excluded(organisation)
    return open_form(request, EXCLUSION, subject=organisation.id)


def check_inn(request: Request, draft: Draft, inn: str) -> Screen | None:
    """Raise Refusal unless `inn` is that of the organisation being excluded."""
    particulars = request.store.organisations.get(draft.subject).particulars
    if particulars.inn != inn:
        raise Refusal("exclusion-other-inn", name=particulars.short_name)
    return None


def submit_exclusion(request: Request, draft: Draft) -> Screen:
    """Propose the exclusion, warn the representatives and ask other organisers to approve."""
    organisation = request.store.organisations.get(draft.subject)
    rules.check_may_be_excluded(organisation)
    reason = draft.answers["text"]
    proposal = propose(request, Act.EXCLUSION, organisation.id, reason=reason)
    about = request.audit("exclusion proposed", exclusion=proposal.id, organisation=organisation.id)
    warning = views.warning(organisation, reason)
    but = request.actor.id
    request.notify_representatives(
        organisation.id, warning, kind="exclusion", key=about, exclude_id=but
    )
    asked, about = views.asked(organisation, proposal), str(proposal.id)
    request.notify_organisers(asked, kind="exclusion proposed", key=about, exclude_id=but)
    return proposed(organisation, proposal, at=effective_at(request, proposal))


def ask_why(request: Request, callback: callbacks.Suspend) -> Screen:
    return open_form(request, SUSPENSION, subject=_to_suspend(request, callback.organisation_id).id)


def _to_suspend(request: Request, organisation_id: int) -> Organisation:
    organisation = _foreign(request, organisation_id)
    rules.check_may_be_suspended(organisation)
    return organisation


def _foreign(request: Request, organisation_id: int) -> Organisation:
    team = request.store.organisations.list_representatives(organisation_id)
    rules.check_is_not_own(team, request.actor.id)
    return request.store.organisations.get(organisation_id)


def warn_of_suspension(request: Request, draft: Draft) -> Text:
    """Return the confirmation question shown before an organisation is suspended."""
    organisation = request.store.organisations.get(draft.subject)
    return views.sure_to_suspend(organisation, draft.answers["text"])


def suspend(request: Request, draft: Draft) -> Screen:
    """Suspend an organisation without a second approval; notify its people and organisers."""
    organisation, reason = _to_suspend(request, draft.subject), draft.answers["text"]
    end_part(request, organisation, OrganisationStatus.SUSPENDED, reason)
    about = request.audit("organisation suspended", organisation=organisation.id)
    said = views.suspended(organisation, reason)
    request.notify_representatives_and_organisers(
        organisation.id, said, kind="membership", key=about
    )
    return show_participant(request, organisation.id)


def resume(request: Request, callback: callbacks.Resume) -> Screen:
    """Lift a suspension and notify the representatives and organisers."""
    organisation = _foreign(request, callback.organisation_id)
    rules.check_may_resume(organisation)
    begin_again(request, organisation)
    about = request.audit("organisation resumed", organisation=organisation.id)
    said = views.resumed(organisation)
    request.notify_representatives_and_organisers(
        organisation.id, said, kind="membership", key=about
    )
    return said


def ask_to_leave(request: Request, callback: callbacks.AskToLeave) -> Screen:
    return views.sure_to_leave(_to_leave(request, callback.organisation_id))


def leave(request: Request, callback: callbacks.LeaveCluster) -> Screen:
    """Withdraw the user's organisation from the cluster; notify its people and organisers."""
    organisation = _to_leave(request, callback.organisation_id)
    end_part(request, organisation, OrganisationStatus.WITHDRAWN)
    about = request.audit("organisation left", organisation=organisation.id)
    said = views.left(organisation, request.actor.name)
    request.notify_representatives_and_organisers(
        organisation.id, said, kind="membership", key=about
    )
    return request.give_receipt(said, key=about)


def _to_leave(request: Request, organisation_id: int) -> Organisation:
    organisation = request.store.organisations.get(organisation_id)
    team = request.store.organisations.list_representatives(organisation_id)
    rules.check_may_leave(organisation, team, request.actor.id, request.today)
    return organisation


def propose_return(request: Request, callback: callbacks.ProposeReturn) -> Screen:
    """Ask the other organisers to approve readmitting an excluded or withdrawn organisation."""
    organisation = _foreign(request, callback.organisation_id)
    rules.check_may_return(organisation)
    proposal = propose(request, Act.READMISSION, organisation.id)
    request.audit("return proposed", proposal=proposal.id, organisation=organisation.id)
    asked, about = views.asked_to_return(organisation, proposal), str(proposal.id)
    request.notify_organisers(asked, kind="return proposed", key=about, exclude_id=request.actor.id)
    return proposed(organisation, proposal, at=effective_at(request, proposal))


def open_absent(request: Request, callback: callbacks.OpenAbsent) -> Screen:
    """Show a page of the suspended, excluded and withdrawn organisations."""
    skipped = callback.page * PAGE_SIZE
    found = request.store.organisations.list_absent(many=PAGE_SIZE + 1, skipped=skipped)
    return views.absent(found, callback.page)


def remember_application(request: Request, organisation_id: int) -> list[tuple[datetime, Text]]:
    """Return (submission time, history line) for each accepted membership application."""
    sent = request.store.applications.list_accepted(organisation_id)
    return [views.applied(application.sent_at) for application in sent]


def show_own(request: Request, callback: callbacks.AskToLeave | callbacks.LeaveCluster) -> Screen:
    return open_card(request, callbacks.OpenCard(callback.organisation_id))


def show_one(
    request: Request, callback: callbacks.Suspend | callbacks.Resume | callbacks.ProposeReturn
) -> Screen:
    return show_participant(request, callback.organisation_id)


FEATURE = Feature(
    routes=(
        Route(callbacks.Exclude, exclude, Permission.EXCLUDE, refresh=open_participant),
        Route(callbacks.Suspend, ask_why, Permission.EXCLUDE, refresh=show_one),
        Route(callbacks.Resume, resume, Permission.EXCLUDE, refresh=show_one),
        Route(callbacks.AskToLeave, ask_to_leave, Permission.HAND_OVER, refresh=show_own),
        Route(callbacks.LeaveCluster, leave, Permission.HAND_OVER, refresh=show_own),
        Route(callbacks.ProposeReturn, propose_return, Permission.EXCLUDE, refresh=show_one),
        Route(callbacks.OpenAbsent, open_absent, Permission.EXCLUDE),
    ),
    forms=(
        FormRoute(
            EXCLUSION,
            Permission.EXCLUDE,
            submit_exclusion,
            show_participant,
            checks={"inn_again": check_inn},
        ),
        FormRoute(
            SUSPENSION,
            Permission.EXCLUDE,
            suspend,
            show_participant,
            warning=warn_of_suspension,
            precondition=_to_suspend,
        ),
    ),
    before_send={
        "exclusion": always_send,
        "exclusion proposed": is_proposed,
        "membership": always_send,
        "return proposed": is_proposed,
    },
    history=(remember_application,),
)
