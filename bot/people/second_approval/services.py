"""The life cycle of a proposal: creation, approvers, announcement and automatic approval."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import datetime
from typing import Any

from bot.home.menu.views import notice_screen
from bot.home.my_tasks import with_organisation_tasks
from bot.people import callbacks
from bot.people.application_review.services import find_sign_in, replace_representatives
from bot.people.membership.rules import STATUS_CHANGES
from bot.people.membership.services import (
    apply_status_change,
)
from bot.people.organisations.rules import Organisation, check_can_get_voting_right
from bot.people.organisations.views import organisation_button
from bot.people.representatives.services import dismiss_representative
from bot.people.second_approval import rules, views
from bot.people.second_approval.rules import OBJECTION_PERIOD, Proposal, ProposalKind
from bot.people.staff.views import organiser_appointed_notice
from bot.refusal import Refusal
from bot.ui.feature import id_from_key
from bot.ui.request import Context, JobContext, Recipient, Request
from bot.ui.screen import Screen, Text, Value

PROPOSALS_JOB = "proposals"
"""Also the message kind of the announcement that the job sends."""


def grant_voting_right(context: Context, proposal: Proposal) -> Screen:
    """Apply an approved voting right; notify the representatives and return that notice."""
    organisation = context.store.organisations.get(proposal.organisation_id)
    check_can_get_voting_right(organisation)
    entry_hash = record_voting_right(context, organisation.id, proposal_id=proposal.id)
    card = organisation_button(organisation)
    notice = notice_screen("organisation-vote-given", card, name=organisation.name)
    notice = with_organisation_tasks(context, organisation.id, notice)
    context.notify_representatives(organisation.id, notice, kind="vote given", key=entry_hash)
    return notice


def record_voting_right(
    context: Context, organisation_id: int, *, proposal_id: int | None = None
) -> str:
    """Give an organisation a vote, notifying nobody, and return the journal entry's hash."""
    context.store.organisations.grant_voting_right(
        organisation_id, actor_ref=context.actor_ref, now=context.now
    )
    return context.audit("vote given", proposal=proposal_id, organisation=organisation_id)


def _appoint_organiser(context: Context, proposal: Proposal) -> Screen:
    store, person = context.store, context.store.people.get(proposal.person_id or 0)
    has_account = bool(store.people.list_identities(person.id))
    if not (has_account and store.organisers.add(person.id, context.now)):
        raise Refusal("invitation-settled")
    key = context.audit("organiser added", organiser=person.ref, by="invitation")
    notice = _notify_cluster(context, proposal)
    context.notify(person, organiser_appointed_notice(), kind="organiser", key=key)
    return notice


def _change_rules(context: Context, proposal: Proposal) -> Screen:
    context.store.cluster_settings.save_rules(proposal.terms)
    context.audit("rules changed", proposal=proposal.id, **proposal.terms)
    return _notify_cluster(context, proposal)


def _allow_ballot(context: Context, proposal: Proposal) -> Screen:
    """Tell the proposer that the ballot may open; its notice tells the voters."""
    key = context.audit("ballot terms approved", proposal=proposal.id, ballot=proposal.ballot_id)
    notice = views.applied_notice(load_proposal_details(context, [proposal])[0])
    proposer = context.store.people.get(proposal.proposed_by)
    context.notify(proposer, notice, kind="proposal applied", key=key)
    return notice


def _notify_cluster(context: Context, proposal: Proposal) -> Screen:
    notice = views.applied_notice(load_proposal_details(context, [proposal])[0])
    people = [p for p in _list_cluster(context) if p.person_id != proposal.person_id]
    context.notify_all(
        people, notice, kind="proposal applied", key=str(proposal.id), exclude_id=context.actor_id
    )
    return notice


def _list_cluster(context: Context) -> list[Recipient]:
    return [*context.store.ballots.list_result_recipients(), *context.store.organisers.list_all()]


APPLY_BY_KIND: Mapping[ProposalKind, Callable[[Context, Proposal], Screen]] = {
    ProposalKind.VOTE: grant_voting_right,
    **dict.fromkeys(STATUS_CHANGES, apply_status_change),
    ProposalKind.MANDATE: replace_representatives,
    ProposalKind.DISMISSAL: dismiss_representative,
    ProposalKind.ORGANISER: _appoint_organiser,
    ProposalKind.RULES: _change_rules,
    ProposalKind.BALLOT: _allow_ballot,
}
"""The function that applies each kind of proposal and returns the screen for the approver."""


def create_proposal(
    context: Context,
    kind: ProposalKind,
    organisation_id: int = 0,
    *,
    proposed_by: int = 0,
    **details: Any,  # noqa: ANN401 - passed on
) -> Proposal:
    """Save a proposal and schedule its announcement. The caller notifies the approvers.

    A `proposed_by` of 0 means the current user. `details` are further fields of `Proposal`.

    Raises:
        Refusal: If an equivalent proposal is already open.
    """
    if kind is ProposalKind.VOTE:
        details["terms"] = {"voter_id": _find_voter_id(context, organisation_id)}
    proposal_id = context.store.proposals.add(
        kind,
        organisation_id,
        proposed_by=proposed_by or context.actor_id,
        now=context.now,
        **details,
    )
    if proposal_id is None:
        raise Refusal("proposal-already-made")
    proposal = context.store.proposals.get(proposal_id)
    _schedule_processing(context, _get_announcement_time(context, proposal))
    return proposal


def _find_voter_id(context: Context, organisation_id: int) -> int:
    people = context.store.organisations.list_representatives(organisation_id)
    return next((person.person_id for person in people if person.is_voting), 0)


def renew_if_voter_changed(context: Context, proposal: Proposal) -> bool:
    """Propose a voting right anew, and return True, if someone it does not name would now vote.

    The new proposal has another id, so the buttons of earlier messages cannot approve it.
    """
    if proposal.act is not ProposalKind.VOTE:
        return False
    if _find_voter_id(context, proposal.organisation_id) in {0, proposal.voter_id}:
        return False
    context.store.proposals.decide(
        proposal.id, is_confirmed=False, decided_by=None, now=context.now
    )
    create_proposal(
        context, proposal.act, proposal.organisation_id, proposed_by=proposal.proposed_by
    )
    context.refresh_live_cards(callbacks.ShowVotingRightProposals())
    return True


def is_founding(context: Context) -> bool:
    """Return whether voting rights, first representatives and rules still need no approval."""
    return not context.store.ballots.has_any_opened()


def needs_approved_voter(context: Context, organisation: Organisation) -> bool:
    """Return whether nobody may take the organisation's vacant vote without a second approval.

    That holds after the founding, from the moment that its voting right is proposed.
    """
    if is_founding(context) or _find_voter_id(context, organisation.id):
        return False
    return organisation.votes or context.store.proposals.find_open_vote(organisation.id) is not None


def request_approval(request: Request, proposal: Proposal) -> Screen:
    """Journal a new proposal, send it to the other organisers and return the receipt."""
    request.audit(f"{proposal.act} proposed", proposal=proposal.id)
    return notify_approvers(request, proposal)


def notify_approvers(request: Request, proposal: Proposal) -> Screen:
    """Send a proposal to the organisers who may confirm or drop it, and return the receipt."""
    [details] = load_proposal_details(request, [proposal])
    approver_ids = list_approver_ids(request, proposal)
    for person in map(request.store.people.get, list_objector_ids(request, proposal)):
        notice = views.approval_request_notice(details, can_confirm=person.id in approver_ids)
        request.notify(person, notice, kind="approval requested", key=str(proposal.id))
    return build_proposal_receipt(request, proposal)


def build_proposal_receipt(context: Context, proposal: Proposal) -> Screen:
    """Build the screen that tells the proposer what happens next, and when."""
    [details] = load_proposal_details(context, [proposal])
    effective_at = get_auto_approval_time(context, proposal)
    return views.proposal_created_screen(details, effective_at=effective_at)


def propose_voting_right(request: Request, organisation: Organisation) -> Proposal:
    """Propose a voting right for an organisation and ask the other organisers to approve."""
    proposal = create_proposal(request, ProposalKind.VOTE, organisation.id)
    request_voting_right_approvals(request)
    return proposal


def request_voting_right_approvals(request: Request) -> None:
    """Send each organiser the list of voting right proposals that they may confirm.

    While the oldest entry stays the same, the existing message is updated and no new one is sent.
    """
    request.refresh_live_cards(callbacks.ShowVotingRightProposals())
    for organiser in request.store.organisers.list_all():
        pending = list_voting_right_proposals(request, organiser.person_id)
        if pending:
            notice = views.voting_right_proposals_screen(pending)
            notice = replace(notice, live=callbacks.ShowVotingRightProposals())
            key = str(pending[0].proposal.id)
            request.notify(organiser, notice, kind="votes proposed", key=key)


def filter_independent(context: Context, person_ids: Iterable[int], *, of: int) -> list[int]:
    """Return those people who may check the work of the person `of`; see `are_independent`.

    People of that person's own organisations may not, whoever appointed them.
    """
    since = context.now - rules.INDEPENDENCE_PERIOD
    appointments = context.store.proposals.list_staff_appointments(since)
    colleague_ids = context.store.organisations.list_colleague_ids(of, since)
    others = (id_ for id_ in person_ids if id_ not in colleague_ids)
    return [id_ for id_ in others if rules.are_independent(id_, of, appointments)]


def list_objector_ids(context: Context, proposal: Proposal) -> list[int]:
    """Return the person ids of the organisers, other than its proposer, who may drop a proposal.

    Excludes the applicant and the organisation's own people.
    """
    return _list_objectors(context, [proposal])[0]


def _list_objectors(context: Context, proposals: Sequence[Proposal]) -> list[list[int]]:
    conflicted = context.store.proposals.list_conflicted_ids([each.id for each in proposals])
    organiser_ids = context.store.organisers.list_ids()
    return [
        rules.eligible_approver_ids(each, organiser_ids, conflicted_ids=conflicted[each.id])
        for each in proposals
    ]


def list_approver_ids(context: Context, proposal: Proposal) -> list[int]:
    """Return those who may object and are independent of the proposer and of a new organiser."""
    return _list_approvers(context, [proposal])[0]


def filter_approvable(
    context: Context, proposals: Sequence[Proposal], person_id: int
) -> list[Proposal]:
    """Return the proposals for which `list_approver_ids` includes the person."""
    pairs = zip(proposals, _list_approvers(context, proposals), strict=True)
    return [proposal for proposal, approver_ids in pairs if person_id in approver_ids]


def _list_approvers(context: Context, proposals: Sequence[Proposal]) -> list[list[int]]:
    since = context.now - rules.INDEPENDENCE_PERIOD
    appointments = context.store.proposals.list_staff_appointments(since)

    def may_approve(person_id: int, proposal: Proposal) -> bool:
        checked_ids = [proposal.proposed_by]
        if proposal.act is ProposalKind.ORGANISER:
            checked_ids.append(proposal.person_id or 0)
        return all(rules.are_independent(person_id, id_, appointments) for id_ in checked_ids)

    return [
        [person_id for person_id in objector_ids if may_approve(person_id, proposal)]
        for proposal, objector_ids in zip(
            proposals, _list_objectors(context, proposals), strict=True
        )
    ]


def load_pending_approval(request: Request, proposal: Proposal) -> views.PendingApproval:
    approver_ids, actor_id = list_approver_ids(request, proposal), request.actor.id
    return views.PendingApproval(
        proposal,
        [request.store.people.get(person_id).name for person_id in approver_ids],
        get_auto_approval_time(request, proposal),
        can_confirm=actor_id in approver_ids,
        can_drop=actor_id in {*list_objector_ids(request, proposal), proposal.proposed_by},
        voter_name=request.store.proposals.list_voter_names([proposal]).get(proposal.voter_id),
    )


def _find_predecessor_id(context: Context, proposal: Proposal) -> int | None:
    """Return the person id of the present or last representative whom a proposal replaces."""
    if proposal.act is not ProposalKind.MANDATE:
        return None
    return context.store.mandates.find_last_holder_id(proposal.organisation_id)


def get_auto_approval_time(context: Context, proposal: Proposal) -> datetime | None:
    """Return when a proposal takes effect if nobody confirms or drops it.

    None if it never does: a representative is replaced automatically only if nobody could approve.
    """
    has_approver = bool(list_approver_ids(context, proposal))
    if has_approver and _find_predecessor_id(context, proposal):
        return None
    return rules.auto_approval_time(
        proposal, has_approver=has_approver, calendar=context.app.calendar
    )


def is_proposal_open(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the proposal whose id starts `key` is still undecided."""
    return context.store.proposals.get(id_from_key(key)).settled_at is None


def has_voting_rights_to_approve(context: Context, person_id: int, _key: str) -> bool:
    return bool(list_voting_right_proposals(context, person_id))


def list_voting_right_proposals(context: Context, person_id: int) -> list[views.ProposalDetails]:
    """Return the open proposals that an organiser may confirm in bulk, oldest first.

    These are organisations' voting rights and the mandates of their first, invited representatives.
    """
    proposals = [p for p in context.store.proposals.list_open() if _is_bulk_approvable(context, p)]
    return load_proposal_details(context, filter_approvable(context, proposals, person_id))


def _is_bulk_approvable(context: Context, proposal: Proposal) -> bool:
    if proposal.act is not ProposalKind.MANDATE or _find_predecessor_id(context, proposal):
        return proposal.act is ProposalKind.VOTE
    applicant_id = context.store.applications.get(proposal.application_id or 0).person_id
    return context.store.invitations.has_completed_invitation(
        applicant_id, proposal.organisation_id
    )


def load_proposal_details(
    context: Context, proposals: Sequence[Proposal]
) -> list[views.ProposalDetails]:
    """Load each proposal's subject, answers and listed addresses."""
    store = context.store
    organisations = store.organisations.get_many(each.organisation_id for each in proposals)
    voter_names = store.proposals.list_voter_names(proposals)
    emails = defaultdict(list)
    for contact in store.invitations.list_email_contacts(context.now) if proposals else []:
        emails[contact.organisation_id].append(contact.email)

    def load(proposal: Proposal) -> views.ProposalDetails:
        id_ = proposal.application_id
        application = store.applications.get(id_) if id_ else None
        person_id = application.person_id if application else proposal.voter_id
        return views.ProposalDetails(
            proposal,
            *_load_subject(context, proposal, organisations),
            application.answers if application else {},
            emails[proposal.organisation_id],
            voter_names.get(proposal.voter_id),
            find_sign_in(context, person_id) if person_id else None,
        )

    return [load(proposal) for proposal in proposals]


def _load_subject(
    context: Context, proposal: Proposal, organisations: Mapping[int, Organisation]
) -> tuple[Value, str | None]:
    """Return the name of what a proposal is about and, for an organisation, its INN."""
    if proposal.act in {ProposalKind.RULES, ProposalKind.BALLOT}:
        return views.terms_text(proposal), None
    person = context.store.people.get(proposal.person_id).name if proposal.person_id else None
    if not proposal.organisation_id:
        return person, None
    details = organisations[proposal.organisation_id].details
    if proposal.person_id:
        return Text.of("roles-person", name=person, organisation=details.short_name), None
    return details.short_name, details.inn


def apply_proposal(context: Context, proposal: Proposal) -> Screen:
    """Mark a proposal as confirmed, carry it out and return the screen for the approver.

    The caller checks who may confirm it.

    Raises:
        Refusal: If it is already decided or can no longer be carried out.
    """
    is_first = context.store.proposals.decide(
        proposal.id, is_confirmed=True, decided_by=context.actor_id or None, now=context.now
    )
    if not is_first:
        raise Refusal("proposal-settled")
    context.refresh_live_cards(callbacks.ShowVotingRightProposals())
    return APPLY_BY_KIND[proposal.act](context, context.store.proposals.get(proposal.id))


def process_due_proposals(job: JobContext) -> None:
    """Apply proposals whose objection period has ended, and announce those that are due.

    Announcements go to all representatives and organisers, outside quiet hours. The job reschedules
    itself for the remaining proposals.
    """
    next_run = job.app.calendar.next_working_day_at(rules.ANNOUNCEMENT_TIME, after=job.now)
    for proposal in job.store.proposals.list_open():
        if get_auto_approval_time(job, proposal) is None:
            _schedule_processing(job, next_run)  # its last approver may leave
        elif proposal.takes_effect_at is not None and proposal.takes_effect_at <= job.now:
            _apply_or_drop(job, proposal)
    automatic = [p for p in job.store.proposals.list_open() if get_auto_approval_time(job, p)]
    unannounced = [p for p in automatic if p.takes_effect_at is None]
    due = [p for p in unannounced if _get_announcement_time(job, p) <= job.now]
    if due and not job.app.calendar.is_quiet(job.now):
        for start in range(0, len(due), views.MAX_LISTED_PROPOSALS):
            _announce(job, due[start : start + views.MAX_LISTED_PROPOSALS])
    elif due:
        _schedule_processing(job, next_run)
    for proposal in unannounced:
        if proposal not in due:
            _schedule_processing(job, _get_announcement_time(job, proposal))


def _apply_or_drop(job: JobContext, proposal: Proposal) -> None:
    """Apply a proposal; drop it if that is refused or is a former organiser's appointment."""
    if renew_if_voter_changed(job, proposal):
        return
    organiser_ids = job.store.organisers.list_ids()
    is_appointment = proposal.act in {ProposalKind.MANDATE, ProposalKind.ORGANISER}
    if not is_appointment or proposal.proposed_by in organiser_ids:
        with suppress(Refusal), job.store.savepoint():
            apply_proposal(job, proposal)
            return
    job.store.proposals.decide(proposal.id, is_confirmed=False, decided_by=None, now=job.now)


def _announce(job: JobContext, proposals: Sequence[Proposal]) -> None:
    effective_at = job.now + OBJECTION_PERIOD
    for proposal in proposals:
        job.store.proposals.mark_announced(proposal, effective_at)
        if predecessor_id := _find_predecessor_id(job, proposal):
            _warn(job, [job.store.people.get(predecessor_id)], [proposal], effective_at)
    _warn(job, _list_cluster(job), proposals, effective_at)
    _schedule_processing(job, effective_at)


def _warn(
    job: JobContext,
    recipients: list[Recipient],
    proposals: Sequence[Proposal],
    effective_at: datetime,
) -> None:
    notice = views.auto_approval_notice(load_proposal_details(job, proposals), effective_at)
    key = ":".join(str(proposal.id) for proposal in proposals)
    job.notify_all(recipients, notice, kind=PROPOSALS_JOB, key=key, expires_at=effective_at)


def refresh_auto_approval_notice(context: Context, _person_id: int, key: str) -> Screen | bool:
    """Remove decided proposals from a queued announcement; False if none is left.

    `key` holds the ids of the announced proposals, separated by colons.
    """
    proposals = [context.store.proposals.get(int(part)) for part in key.split(":")]
    undecided = [proposal for proposal in proposals if proposal.settled_at is None]
    effective_at = undecided[0].takes_effect_at if undecided else None
    if effective_at is None:
        return False
    if undecided == proposals:
        return True
    return views.auto_approval_notice(load_proposal_details(context, undecided), effective_at)


def _get_announcement_time(context: Context, proposal: Proposal) -> datetime:
    has_approver = bool(list_approver_ids(context, proposal))
    return rules.announcement_time(
        proposal, has_approver=has_approver, calendar=context.app.calendar
    )


def _schedule_processing(context: Context, at: datetime) -> None:
    context.store.jobs.schedule(PROPOSALS_JOB, at.isoformat(), at)
