"""What an exclusion does, once two organisers agree or its time has come."""

from __future__ import annotations

from bot.people.membership import views
from bot.people.membership.rules import OUT, check_may_be_excluded, check_may_return
from bot.people.organisations.rules import ORGANISATION_IS_OUT, Organisation, OrganisationStatus
from bot.people.second_approval.rules import Proposal
from bot.ui.request import Occasion
from bot.ui.screen import Screen


def exclude(occasion: Occasion, proposal: Proposal) -> Screen:
    """End the part of an organisation in the cluster; whoever heard of the proposal is told."""
    organisation = occasion.store.organisations.get(proposal.organisation_id)
    check_may_be_excluded(organisation)
    end_part(occasion, organisation, OrganisationStatus.EXCLUDED, proposal.reason)
    about = occasion.enter(
        "organisation excluded", exclusion=proposal.id, organisation=organisation.id
    )
    said = views.excluded(organisation, proposal.reason)
    occasion.tell_concerned(organisation.id, said, kind="exclusion", about=about)
    return said


def end_part(
    occasion: Occasion, organisation: Organisation, status: OrganisationStatus, reason: str = ""
) -> None:
    """Let an organisation take part no more.

    By its status it neither votes nor is invited, and gets no announcements; what waits for it is
    given up, and the organisers are asked who answers for its milestones.
    """
    store, where = occasion.store, organisation.id
    store.organisations.record_change(
        where, status, by_ref=occasion.by, now=occasion.now, reason=reason
    )
    if status in OUT:
        store.proposals.drop_about(where, occasion.now)
    store.deliveries.give_up_for_excluded(where, occasion.now)
    store.due_work.schedule(ORGANISATION_IS_OUT, str(where), occasion.now)


def begin_again(occasion: Occasion, organisation: Organisation) -> None:
    """Let an organisation take part as it did before, with the vote that it had."""
    occasion.store.organisations.record_change(
        organisation.id, OrganisationStatus.CONFIRMED, by_ref=occasion.by, now=occasion.now
    )


def readmit(occasion: Occasion, proposal: Proposal) -> Screen:
    """Take an organisation back, once two organisers agree or its time has come."""
    organisation = occasion.store.organisations.get(proposal.organisation_id)
    check_may_return(organisation)
    begin_again(occasion, organisation)
    about = occasion.enter("organisation readmitted", organisation=organisation.id)
    said = views.returned(organisation)
    occasion.tell_concerned(organisation.id, said, kind="membership", about=about)
    return said
