"""Applying changes to an organisation's membership status."""

from __future__ import annotations

from bot.home.menu.views import notice_screen
from bot.people.membership.rules import (
    FORMER_MEMBER_STATUSES,
    STATUS_CHANGES,
    check_can_change_status,
)
from bot.people.organisations.rules import (
    ORGANISATION_DEACTIVATED_JOB,
    Organisation,
    OrganisationStatus,
)
from bot.people.second_approval.rules import Proposal, ProposalKind
from bot.people.second_approval.views import names_text
from bot.ui.request import Context
from bot.ui.screen import Screen

_ACTION_AND_MESSAGE = {
    ProposalKind.EXCLUSION: ("organisation excluded", "exclusion-done"),
    ProposalKind.SUSPENSION: ("organisation suspended", "membership-suspended"),
    ProposalKind.RESUMPTION: ("organisation resumed", "membership-resumed"),
    ProposalKind.READMISSION: ("organisation readmitted", "membership-returned"),
}
"""The journal entry and the locale key of the notice, by the kind of proposal."""


def apply_status_change(context: Context, proposal: Proposal) -> Screen:
    """Apply one of `STATUS_CHANGES`; notify its people and organisers and return that notice."""
    organisation = context.store.organisations.get(proposal.organisation_id)
    check_can_change_status(organisation, proposal.act)
    set_status(context, organisation, STATUS_CHANGES[proposal.act][1], proposal.reason)
    action, message = _ACTION_AND_MESSAGE[proposal.act]
    details = {"exclusion": proposal.id} if proposal.act is ProposalKind.EXCLUSION else {}
    key = context.audit(action, **details, organisation=organisation.id)
    notice = notice_screen(message, name=organisation.name, reason=proposal.reason)
    notice = notice.append(names_text(proposal))
    context.notify_representatives_and_organisers(
        organisation.id, notice, kind="membership", key=key
    )
    return notice


def set_status(
    context: Context, organisation: Organisation, status: OrganisationStatus, reason: str = ""
) -> None:
    """Change the membership status, leaving the voting right as it was.

    An inactive organisation has no vote and gets no invitations or announcements. A job asks the
    organisers to reassign its milestones. Open proposals about it are dropped if it is out.
    """
    store, organisation_id = context.store, organisation.id
    store.organisations.update_status(
        organisation_id, status, actor_ref=context.actor_ref, now=context.now, reason=reason
    )
    if status in FORMER_MEMBER_STATUSES:
        store.proposals.drop_for_organisation(organisation_id, context.now)
    if status is not OrganisationStatus.CONFIRMED:
        store.jobs.schedule(ORGANISATION_DEACTIVATED_JOB, str(organisation_id), context.now)
