"""Confirming or dropping another organiser's proposal, and proposing a voting right."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from bot.home.inquiries.views import ask_organisers_button
from bot.home.menu.views import notice_screen
from bot.people import callbacks
from bot.people.directory.handlers import show_participant
from bot.people.organisations.rules import check_can_get_voting_right
from bot.people.second_approval import rules, services, views
from bot.people.second_approval.rules import Proposal, ProposalKind
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import Feature, Route, Task, always_send
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, Text


def confirm_proposal(request: Request, callback: callbacks.ConfirmProposal) -> Screen:
    """Give the second approval and apply the proposal at once.

    Raises:
        Refusal: If it is already decided or the user is not an eligible approver.
    """
    proposal = _get_proposal(request, callback)
    approver_ids = services.list_approver_ids(request, proposal)
    rules.check_can_confirm_proposal(proposal, request.actor.id, approver_ids=approver_ids)
    if services.renew_if_voter_changed(request, proposal):
        return show_voting_right_proposals(request, callback).prepend(
            Text("proposal-voter-changed")
        )
    details = services.load_proposal_details(request, [proposal])
    notice = services.apply_proposal(request, proposal)
    if proposal.act is ProposalKind.VOTE:
        _notify_proposers(request, details)
    return notice


def drop_proposal(request: Request, callback: callbacks.DropProposal) -> Screen:
    """Reject or retract a proposal; notify the organisation's people and the organisers."""
    proposal, store = _get_proposal(request, callback), request.store
    objector_ids = services.list_objector_ids(request, proposal)
    rules.check_can_drop_proposal(proposal, request.actor.id, objector_ids=objector_ids)
    store.proposals.decide(
        proposal.id, is_confirmed=False, decided_by=request.actor.id, now=request.now
    )
    request.refresh_live_cards(callbacks.ShowVotingRightProposals())
    organisation_id = proposal.organisation_id
    entry_hash = request.audit(
        f"{proposal.act} dropped", proposal=proposal.id, organisation=organisation_id
    )
    notice = views.proposal_dropped_notice(services.load_proposal_details(request, [proposal])[0])
    if proposal.act is ProposalKind.ORGANISER:
        invitee = store.people.get(proposal.person_id or 0)
        request.notify(
            invitee,
            notice_screen("invitation-you-are-declined", ask_organisers_button()),
            kind="organiser",
            key=entry_hash,
        )
    request.notify_representatives_and_organisers(
        organisation_id, notice, kind="proposal dropped", key=entry_hash
    )
    return notice


def show_proposals(request: Request, _callback: Callback) -> Screen:
    """Show members what is proposed and what has taken effect, and who decided it."""
    proposals = request.store.proposals
    items = services.load_proposal_details(
        request, proposals.list_open() + proposals.list_applied()
    )
    return views.proposals_screen(items, partial(services.load_pending_approval, request))


def _show_subject(request: Request, callback: callbacks.OrganisationCallback) -> Screen:
    show = show_participant if callback.organisation_id else show_proposals
    return show(request, callback)


def show_voting_right_proposals(request: Request, _callback: Callback) -> Screen:
    """List the voting rights that await the user's second approval."""
    pending = services.list_voting_right_proposals(request, request.actor.id)
    return views.voting_right_proposals_screen(pending)


def confirm_voting_right_proposals(
    request: Request, callback: callbacks.ConfirmVotingRightProposals
) -> Screen:
    """Apply all proposals that were listed, notify their proposers and show any that remain."""
    pending = services.list_voting_right_proposals(request, request.actor.id)
    listed = [item for item in pending if item.proposal.id <= callback.last_proposal_id]
    confirmed = []
    for item in listed:
        if not services.renew_if_voter_changed(request, item.proposal):
            services.apply_proposal(request, item.proposal)
            confirmed.append(item)
    _notify_proposers(request, confirmed)
    remaining = show_voting_right_proposals(request, callback)
    if confirmed != listed:
        remaining = remaining.prepend(Text("proposal-voter-changed"))
    if not confirmed:
        return remaining
    return remaining.prepend(views.voting_rights_granted_text(confirmed))


def _notify_proposers(request: Request, confirmed: Sequence[views.ProposalDetails]) -> None:
    for person_id in {item.proposal.proposed_by for item in confirmed}:
        by_proposer = [item for item in confirmed if item.proposal.proposed_by == person_id]
        proposer, key = request.store.people.get(person_id), str(by_proposer[-1].proposal.id)
        notice = views.voting_rights_confirmed_notice(by_proposer)
        request.notify(proposer, notice, kind="votes confirmed", key=key)


def propose_observer_voting_right(
    request: Request, callback: callbacks.ProposeVotingRight
) -> Screen:
    """Propose a voting right for an observer organisation, or grant it during the founding."""
    organisation = request.store.organisations.get(callback.organisation_id)
    check_can_get_voting_right(organisation)
    if services.is_founding(request):
        proposal = services.create_proposal(request, ProposalKind.VOTE, organisation.id)
        return services.apply_proposal(request, proposal)
    proposal = services.propose_voting_right(request, organisation)
    return services.build_proposal_receipt(request, proposal)


def _get_proposal(
    request: Request, callback: callbacks.ConfirmProposal | callbacks.DropProposal
) -> Proposal:
    proposal = request.store.proposals.get(callback.proposal_id)
    if proposal.organisation_id != callback.organisation_id:
        raise Refusal("proposal-settled")
    return proposal


def list_voting_right_tasks(request: Request) -> list[Task]:
    """Return one task covering all voting rights that await the user's approval, or []."""
    if not request.has_permission(Permission.MANAGE):
        return []
    pending = services.list_voting_right_proposals(request, request.actor.id)
    if not pending:
        return []
    deadline = services.get_auto_approval_time(request, pending[0].proposal) or request.now
    return [views.voting_rights_task(pending, deadline)]


def list_approval_tasks(request: Request) -> list[Task]:
    """Return one task for the other proposals that the user may confirm here, or []."""
    if not request.has_permission(Permission.MANAGE):
        return []
    others = [
        proposal
        for proposal in request.store.proposals.list_open()
        if proposal.act not in {ProposalKind.VOTE, ProposalKind.MANDATE}
    ]
    pending = services.filter_approvable(request, others, request.actor.id)
    if not pending:
        return []
    deadline = services.get_auto_approval_time(request, pending[0])
    return [Task(deadline, Text.of("task-proposals", count=len(pending)), views.proposals_button())]


_organiser_route = partial(Route, permission=Permission.MANAGE)


FEATURE = Feature(
    routes=(
        _organiser_route(callbacks.ConfirmProposal, confirm_proposal, refresh=_show_subject),
        _organiser_route(callbacks.DropProposal, drop_proposal, refresh=_show_subject),
        Route(callbacks.ShowProposals, show_proposals, Permission.READ),
        _organiser_route(callbacks.ShowVotingRightProposals, show_voting_right_proposals),
        _organiser_route(
            callbacks.ConfirmVotingRightProposals,
            confirm_voting_right_proposals,
            refresh=show_voting_right_proposals,
        ),
        _organiser_route(
            callbacks.ProposeVotingRight, propose_observer_voting_right, refresh=show_participant
        ),
    ),
    jobs={services.PROPOSALS_JOB: services.process_due_proposals},
    tasks=(list_voting_right_tasks, list_approval_tasks),
    before_send={
        "votes proposed": services.has_voting_rights_to_approve,
        "votes confirmed": always_send,
        services.PROPOSALS_JOB: services.refresh_auto_approval_notice,
        "approval requested": services.is_proposal_open,
        "proposal applied": always_send,
        "proposal dropped": always_send,
        "vote given": always_send,
    },
)
