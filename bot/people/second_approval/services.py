"""The life cycle of a proposal: creation, approvers, announcement and automatic approval."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from bot.people import callbacks
from bot.people.membership.services import exclude, readmit
from bot.people.organisations.rules import Organisation
from bot.people.organisations.services import give_vote
from bot.people.representatives.services import entrust
from bot.people.second_approval import rules, views
from bot.people.second_approval.rules import OBJECTIONS, Act, Proposal
from bot.quiet_hours import is_open, next_at
from bot.refusal import Refusal
from bot.ui.feature import id_from_key
from bot.ui.request import Context, JobContext, Recipient, Request
from bot.ui.screen import Screen

KIND = "proposals"
"""Also the message kind of the announcement that the job sends."""

ACTS: Mapping[Act, Callable[[Context, Proposal], Screen]] = {
    Act.VOTE: give_vote,
    Act.EXCLUSION: exclude,
    Act.MANDATE: entrust,
    Act.READMISSION: readmit,
}
"""The function that applies each kind of proposal and returns the screen for the approver."""


def propose(
    request: Request,
    act: Act,
    organisation_id: int,
    *,
    reason: str = "",
    application_id: int | None = None,
    by: int = 0,
) -> Proposal:
    """Save a proposal and schedule its announcement. The caller notifies the approvers.

    A `proposed_by` of 0 means the current user.

    Raises:
        Refusal: If an equivalent proposal is already open.
    """
    number = request.store.proposals.propose(
        act,
        organisation_id,
        by=by or request.actor.id,
        now=request.now,
        reason=reason,
        application_id=application_id,
    )
    if number is None:
        raise Refusal("proposal-already-made")
    proposal = request.store.proposals.get(number)
    _schedule(request, _notice_at(request, proposal))
    return proposal


def propose_vote(request: Request, organisation: Organisation) -> Proposal:
    """Propose a voting right for an organisation and ask the other organisers to approve."""
    proposal = propose(request, Act.VOTE, organisation.id)
    ask_seconds(request)
    return proposal


def ask_seconds(request: Request) -> None:
    """Send each organiser the list of voting right proposals that they may confirm.

    While the oldest entry stays the same, the existing message is updated and no new one is sent.
    """
    request.refresh_live_cards(callbacks.OpenVotes())
    for organiser in request.store.organisers.list_all():
        found = list_votes_for(request, organiser.person_id)
        if found:
            asked = replace(views.votes_to_confirm(found), live=callbacks.OpenVotes())
            about = str(found[0].proposal.id)
            request.notify(organiser, asked, kind="votes proposed", key=about)


def seconds_for(context: Context, proposal: Proposal) -> list[int]:
    """Return the person ids of the organisers who may confirm a proposal.

    Excludes the proposer, the applicant, the organisation's own people and, except for voting
    rights, organisers whom the proposer invited recently.
    """
    store = context.store
    team = store.organisations.list_representatives(proposal.organisation_id)
    number = proposal.application_id
    applicant = [store.applications.get(number).person_id] if number else []
    links = store.invitations.list_for_organisers(many=100)
    by_proposer = [link for link in links if link.made_by == proposal.proposed_by]
    invited = [
        (link.taken_by, link.taken_at) for link in by_proposer if link.taken_by and link.taken_at
    ]
    return rules.list_seconds(
        proposal,
        [organiser.person_id for organiser in store.organisers.list_all()],
        concerned=[
            *applicant,
            *(representative.person_id for representative in team),
            *rules.list_protected(proposal, invited),
        ],
    )


def list_prospects(request: Request, organisation_id: int) -> list[views.Prospect]:
    """Return an organisation's open proposals, each with what the user may do about it."""
    return [_prospect(request, p) for p in request.store.proposals.list_about(organisation_id)]


def _prospect(request: Request, proposal: Proposal) -> views.Prospect:
    seconds, actor = seconds_for(request, proposal), request.actor.id
    return views.Prospect(
        proposal,
        [request.store.people.get(one).name for one in seconds],
        effective_at(request, proposal),
        may_confirm=actor in seconds,
        may_drop=actor in {*seconds, proposal.proposed_by},
    )


def effective_at(context: Context, proposal: Proposal) -> datetime:
    """Return when a proposal takes effect if nobody confirms or drops it."""
    has_second = bool(seconds_for(context, proposal))
    return rules.effective_at(proposal, has_second=has_second, zone=context.app.zone)


def is_proposed(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the proposal whose id starts `key` is still undecided."""
    return context.store.proposals.get(id_from_key(key)).settled_at is None


def is_vote_awaited(context: Context, person_id: int, _key: str) -> bool:
    return bool(list_votes_for(context, person_id))


def list_votes_for(context: Context, person_id: int) -> list[views.Subject]:
    """Return the open proposals that an organiser may confirm in bulk, oldest first.

    These are organisations' voting rights and the mandates of invited representatives.
    """
    votes = [p for p in context.store.proposals.list_open() if _is_listed(context, p)]
    return subjects(context, [p for p in votes if person_id in seconds_for(context, p)])


def _is_listed(context: Context, proposal: Proposal) -> bool:
    if proposal.act is not Act.MANDATE:
        return proposal.act is Act.VOTE
    guest = context.store.applications.get(proposal.application_id or 0).person_id
    return context.store.invitations.has_brought(guest, proposal.organisation_id)


def subjects(context: Context, proposals: Sequence[Proposal]) -> list[views.Subject]:
    """Load each proposal's organisation, proposer name and application answers."""
    store = context.store
    return [
        views.Subject(
            p,
            store.organisations.get(p.organisation_id),
            store.people.get(p.proposed_by).name,
            store.applications.get(p.application_id).answers if p.application_id else {},
        )
        for p in proposals
    ]


def carry_out(context: Context, proposal: Proposal) -> Screen:
    """Mark a proposal as confirmed, carry it out and return the screen for the approver.

    The caller checks who may confirm it.

    Raises:
        Refusal: If it is already decided or can no longer be carried out.
    """
    is_first = context.store.proposals.settle(
        proposal.id, is_confirmed=True, by=context.actor_id or None, now=context.now
    )
    if not is_first:
        raise Refusal("proposal-settled")
    context.refresh_live_cards(callbacks.OpenVotes())
    return ACTS[proposal.act](context, proposal)


def look_at_proposals(job: JobContext) -> None:
    """Apply proposals whose objection period has ended, and announce those that are due.

    Announcements go to all representatives and organisers, outside quiet hours. The job reschedules
    itself for the remaining proposals.
    """
    for proposal in job.store.proposals.list_open():
        if proposal.takes_effect_at is not None and proposal.takes_effect_at <= job.now:
            _take_effect(job, proposal)
    waiting = [p for p in job.store.proposals.list_open() if p.takes_effect_at is None]
    ripe = [p for p in waiting if _notice_at(job, p) <= job.now]
    if ripe and is_open(job.now, job.app.zone):
        _tell_everybody(job, ripe)
    elif ripe:
        _schedule(job, next_at(rules.NOTICES_GO, job.now, job.app.zone))
    for proposal in waiting:
        if proposal not in ripe:
            _schedule(job, _notice_at(job, proposal))


def _take_effect(job: JobContext, proposal: Proposal) -> None:
    try:
        with job.store.undoable():
            carry_out(job, proposal)
    except Refusal:
        job.store.proposals.settle(proposal.id, is_confirmed=False, by=None, now=job.now)


def _tell_everybody(job: JobContext, proposals: Sequence[Proposal]) -> None:
    at = job.now + OBJECTIONS
    for proposal in proposals:
        job.store.proposals.announce(proposal, at)
    _schedule(job, at)
    said = views.notice(subjects(job, proposals), at)
    everybody: list[Recipient] = [
        *job.store.ballots.list_members(),
        *job.store.organisers.list_all(),
    ]
    job.notify_all(everybody, said, kind="proposals", key=str(proposals[0].id), expires_at=at)


def _notice_at(context: Context, proposal: Proposal) -> datetime:
    has_second = bool(seconds_for(context, proposal))
    return rules.notice_at(proposal, has_second=has_second, zone=context.app.zone)


def _schedule(context: Context, at: datetime) -> None:
    context.store.jobs.schedule(KIND, at.isoformat(), at)
