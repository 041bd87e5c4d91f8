"""What an exclusion does, once two organisers agree or its time has come."""

from __future__ import annotations

from bot.people.membership import views
from bot.people.membership.rules import OUT, check_may_be_excluded, check_may_return
from bot.people.organisations.rules import ORGANISATION_IS_OUT, Organisation, OrganisationStatus
from bot.people.second_approval.rules import Proposal
from bot.ui.request import Context
from bot.ui.screen import Screen


def exclude(context: Context, proposal: Proposal) -> Screen:
    """End the part of an organisation in the cluster; whoever heard of the proposal is told."""
    organisation = context.store.organisations.get(proposal.organisation_id)
    check_may_be_excluded(organisation)
    end_part(context, organisation, OrganisationStatus.EXCLUDED, proposal.reason)
    about = context.audit(
        "organisation excluded", exclusion=proposal.id, organisation=organisation.id
    )
    said = views.excluded(organisation, proposal.reason)
    context.notify_representatives_and_organisers(
        organisation.id, said, kind="exclusion", key=about
    )
    return said


def end_part(
    context: Context, organisation: Organisation, status: OrganisationStatus, reason: str = ""
) -> None:
    """Let an organisation take part no more.

    By its status it neither votes nor is invited, and gets no announcements; what waits for it is
    given up, and the organisers are asked who answers for its milestones.
    """
    store, where = context.store, organisation.id
    store.organisations.record_change(
        where, status, by_ref=context.actor_ref, now=context.now, reason=reason
    )
    if status in OUT:
        store.proposals.drop_about(where, context.now)
    store.deliveries.give_up_for_excluded(where, context.now)
    store.jobs.schedule(ORGANISATION_IS_OUT, str(where), context.now)


def begin_again(context: Context, organisation: Organisation) -> None:
    """Let an organisation take part as it did before, with the vote that it had."""
    context.store.organisations.record_change(
        organisation.id, OrganisationStatus.CONFIRMED, by_ref=context.actor_ref, now=context.now
    )


def readmit(context: Context, proposal: Proposal) -> Screen:
    """Take an organisation back, once two organisers agree or its time has come."""
    organisation = context.store.organisations.get(proposal.organisation_id)
    check_may_return(organisation)
    begin_again(context, organisation)
    about = context.audit("organisation readmitted", organisation=organisation.id)
    said = views.returned(organisation)
    context.notify_representatives_and_organisers(
        organisation.id, said, kind="membership", key=about
    )
    return said
