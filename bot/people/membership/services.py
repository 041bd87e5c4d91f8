"""Applying changes to an organisation's membership status."""

from __future__ import annotations

from bot.people.membership import views
from bot.people.membership.rules import OUT, check_may_be_excluded, check_may_return
from bot.people.organisations.rules import ORGANISATION_IS_OUT, Organisation, OrganisationStatus
from bot.people.second_approval.rules import Proposal
from bot.ui.request import Context
from bot.ui.screen import Screen


def exclude(context: Context, proposal: Proposal) -> Screen:
    """Apply an approved exclusion; notify its people and organisers and return that notice."""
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
    """Mark an organisation as suspended, excluded or withdrawn, and cancel queued messages.

    It then has no vote and gets no invitations or announcements. A job asks the organisers to
    reassign its milestones. Open proposals about it are dropped unless it is only suspended.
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
    """Set the status back to confirmed, leaving the voting right as it was."""
    context.store.organisations.record_change(
        organisation.id, OrganisationStatus.CONFIRMED, by_ref=context.actor_ref, now=context.now
    )


def readmit(context: Context, proposal: Proposal) -> Screen:
    """Apply an approved readmission; notify its people and organisers and return that notice."""
    organisation = context.store.organisations.get(proposal.organisation_id)
    check_may_return(organisation)
    begin_again(context, organisation)
    about = context.audit("organisation readmitted", organisation=organisation.id)
    said = views.returned(organisation)
    context.notify_representatives_and_organisers(
        organisation.id, said, kind="membership", key=about
    )
    return said
