"""Suspending, resuming, excluding and readmitting organisations, and leaving the cluster."""

from __future__ import annotations

from datetime import datetime
from functools import partial

from bot.home.menu.views import notice_screen
from bot.people import callbacks
from bot.people.directory.handlers import show_participant, show_participant_by_id
from bot.people.membership import rules, services, views
from bot.people.organisations.handlers import show_organisation
from bot.people.organisations.rules import Organisation, OrganisationStatus, is_identified_by
from bot.people.policies import is_own_organisation
from bot.people.second_approval.rules import Proposal, ProposalKind
from bot.people.second_approval.services import (
    create_proposal,
    is_proposal_open,
    notify_approvers,
    request_approval,
)
from bot.people.second_approval.views import proposal_warning_notice
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import Feature, FormRoute, Route, always_send
from bot.ui.forms.engine import Draft, Form, Widget
from bot.ui.forms.questions import single_question_form, text_question
from bot.ui.forms.services import open_form
from bot.ui.parsing.text import line_parser, paragraph_parser
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, Text

EXCLUSION_FORM = Form(
    "exclusion",
    (
        text_question("text", paragraph_parser(1000), Widget.TEXTAREA),
        text_question("inn_again", line_parser(150)),
    ),
    has_own_preview=True,
)

SUSPENSION_FORM = single_question_form("suspension", paragraph_parser(500), is_irreversible=True)


def start_exclusion(request: Request, callback: callbacks.ProposeExclusion) -> Screen:
    """Open the form that asks for the reason and, as confirmation, the INN or name."""
    _get_organisation_for(ProposalKind.EXCLUSION, request, callback.organisation_id)
    return open_form(request, EXCLUSION_FORM, subject_id=callback.organisation_id)


def check_confirmation(request: Request, draft: Draft, answer: str) -> Screen | None:
    """Raise Refusal unless the answer is the INN or name of the organisation being excluded."""
    details = request.store.organisations.get(draft.subject).details
    if not is_identified_by(details, answer):
        raise Refusal("exclusion-other-inn", name=details.short_name)
    return None


def submit_exclusion(request: Request, draft: Draft) -> Screen:
    """Propose the exclusion, warn the representatives and ask other organisers to approve."""
    proposal = _propose_with_warning(request, draft, ProposalKind.EXCLUSION)
    request.audit("exclusion proposed", exclusion=proposal.id, organisation=draft.subject)
    return notify_approvers(request, proposal)


def start_suspension(request: Request, callback: callbacks.SuspendMembership) -> Screen:
    organisation = _get_organisation_for(ProposalKind.SUSPENSION, request, callback.organisation_id)
    return open_form(request, SUSPENSION_FORM, subject_id=organisation.id)


def _get_organisation_for(
    kind: ProposalKind, request: Request, organisation_id: int
) -> Organisation:
    """Raise Refusal unless the user may propose this. Of their own, only the exclusion."""
    if kind is not ProposalKind.EXCLUSION and is_own_organisation(request, organisation_id):
        raise Refusal("proposal-concerns-you")
    organisation = request.store.organisations.get(organisation_id)
    rules.check_can_change_status(organisation, kind)
    return organisation


def suspension_warning(request: Request, draft: Draft) -> Text:
    """Return the confirmation question shown before an organisation is suspended."""
    organisation = request.store.organisations.get(draft.subject)
    return Text.of("membership-suspend-sure", name=organisation.name, reason=draft.answers["text"])


def submit_suspension(request: Request, draft: Draft) -> Screen:
    """Propose a suspension, warn the representatives and ask other organisers to approve."""
    return request_approval(request, _propose_with_warning(request, draft, ProposalKind.SUSPENSION))


def _propose_with_warning(request: Request, draft: Draft, kind: ProposalKind) -> Proposal:
    organisation = _get_organisation_for(kind, request, draft.subject)
    reason = draft.answers["text"]
    proposal = create_proposal(request, kind, organisation.id, reason=reason)
    warning = proposal_warning_notice(proposal, organisation.name)
    request.notify_representatives(
        organisation.id,
        warning,
        kind="suspension warning",
        key=str(proposal.id),
        exclude_id=request.actor.id,
    )
    return proposal


def resume_membership(request: Request, callback: callbacks.ResumeMembership) -> Screen:
    """Ask the other organisers to approve lifting a suspension."""
    organisation = _get_organisation_for(ProposalKind.RESUMPTION, request, callback.organisation_id)
    proposal = create_proposal(request, ProposalKind.RESUMPTION, organisation.id)
    return request_approval(request, proposal)


def ask_to_leave_cluster(request: Request, callback: callbacks.AskToLeaveCluster) -> Screen:
    organisation = _get_withdrawable_organisation(request, callback.organisation_id)
    return views.confirm_leave_cluster_screen(organisation)


def leave_cluster(request: Request, callback: callbacks.LeaveCluster) -> Screen:
    """Withdraw the user's organisation from the cluster; notify its people and organisers.

    Returns the receipt and queues a delayed copy, sent only if the reply is not delivered.
    """
    organisation = _get_withdrawable_organisation(request, callback.organisation_id)
    services.set_status(request, organisation, OrganisationStatus.WITHDRAWN)
    notice = notice_screen("membership-left", name=organisation.name, by=request.actor.name)
    entry_hash = request.audit("organisation left", organisation=organisation.id)
    request.notify_representatives_and_organisers(
        organisation.id, notice, kind="membership", key=entry_hash
    )
    return request.queue_receipt(notice, key=entry_hash)


def _get_withdrawable_organisation(request: Request, organisation_id: int) -> Organisation:
    organisation = request.store.organisations.get(organisation_id)
    representatives = request.store.organisations.list_representatives(organisation_id)
    rules.check_can_leave_cluster(organisation, representatives, request.actor.id, request.today)
    return organisation


def propose_readmission(request: Request, callback: callbacks.ProposeReadmission) -> Screen:
    """Ask the other organisers to approve readmitting an excluded or withdrawn organisation."""
    organisation = _get_organisation_for(
        ProposalKind.READMISSION, request, callback.organisation_id
    )
    proposal = create_proposal(request, ProposalKind.READMISSION, organisation.id)
    request.audit("return proposed", proposal=proposal.id, organisation=organisation.id)
    return notify_approvers(request, proposal)


def show_inactive_organisations(request: Request, _callback: Callback) -> Screen:
    """List the suspended, excluded and withdrawn organisations."""
    return views.inactive_organisations_screen(request.store.organisations.list_inactive())


def applications_history(request: Request, organisation_id: int) -> list[tuple[datetime, Text]]:
    """Return (submission time, history line) for each accepted membership application."""
    accepted = request.store.applications.list_accepted(organisation_id)
    event = partial(Text.of, "history", what=Text("history-applied"), by="", why="")
    return [(application.sent_at, event(at=application.sent_at)) for application in accepted]


_organiser_route = partial(Route, permission=Permission.MANAGE, refresh=show_participant)
_member_route = partial(Route, permission=Permission.REPRESENT, refresh=show_organisation)

FEATURE = Feature(
    routes=(
        _organiser_route(callbacks.ProposeExclusion, start_exclusion),
        _organiser_route(callbacks.SuspendMembership, start_suspension),
        _organiser_route(callbacks.ResumeMembership, resume_membership),
        _member_route(callbacks.AskToLeaveCluster, ask_to_leave_cluster),
        _member_route(callbacks.LeaveCluster, leave_cluster),
        _organiser_route(callbacks.ProposeReadmission, propose_readmission),
        Route(
            callbacks.ShowInactiveOrganisations,
            show_inactive_organisations,
            Permission.MANAGE,
        ),
    ),
    forms=(
        FormRoute(
            EXCLUSION_FORM,
            Permission.MANAGE,
            submit_exclusion,
            show_participant_by_id,
            subject="organisation",
            checks={"inn_again": check_confirmation},
        ),
        FormRoute(
            SUSPENSION_FORM,
            Permission.MANAGE,
            submit_suspension,
            show_participant_by_id,
            subject="organisation",
            warning=suspension_warning,
            precondition=partial(_get_organisation_for, ProposalKind.SUSPENSION),
        ),
    ),
    before_send={
        "membership": always_send,
        "suspension warning": is_proposal_open,  # also warns of an exclusion
    },
    history=(applications_history,),
)
