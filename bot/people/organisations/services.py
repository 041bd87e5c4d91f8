"""Shared operations on organisations: voting rights, who holds them, and removing contacts."""

from __future__ import annotations

from bot.home.menu.tasks import with_organisation_tasks
from bot.people import callbacks
from bot.people.organisations import rules, views
from bot.people.organisations.rules import Organisation, Representative, check_can_get_voting_right
from bot.people.second_approval.rules import Proposal
from bot.refusal import Refusal
from bot.ui.request import Context, Request
from bot.ui.screen import Screen


def get_own_organisation(request: Request, organisation_id: int) -> Organisation:
    """Return the organisation; raise Refusal unless the user is its representative or contact."""
    organisations = request.store.organisations.list_for_person(request.actor.id)
    organisation = next((o for o in organisations if o.id == organisation_id), None)
    if organisation is None:
        raise Refusal("organisation-none")
    return organisation


def get_handover_target(
    request: Request, callback: callbacks.AskToHandOverVote | callbacks.HandOverVote
) -> tuple[Organisation, Representative]:
    """Return the organisation and the colleague to whom the user wants to hand its vote.

    Raises:
        Refusal: If the user does not hold the vote or the colleague cannot receive it.
    """
    organisation = get_own_organisation(request, callback.organisation_id)
    representatives = request.store.organisations.list_representatives(organisation.id)
    colleague = rules.check_can_hand_over(
        representatives,
        from_person_id=request.actor.id,
        to_representative_id=callback.representative_id,
    )
    return organisation, colleague


def grant_voting_right(context: Context, proposal: Proposal) -> Screen:
    """Apply an approved voting right; notify the representatives and return that notice."""
    organisation = context.store.organisations.get(proposal.organisation_id)
    check_can_get_voting_right(organisation)
    context.store.organisations.grant_voting_right(organisation.id)
    context.store.organisations.add_voting_right_history(
        organisation.id, actor_ref=context.actor_ref, now=context.now
    )
    entry_hash = context.audit("vote given", proposal=proposal.id, organisation=organisation.id)
    notice = with_organisation_tasks(
        context, organisation.id, views.voting_right_granted_notice(organisation)
    )
    context.notify_representatives(organisation.id, notice, kind="vote given", key=entry_hash)
    return notice


def reassign_vacant_vote(context: Context, organisation: Organisation, notice_key: str) -> None:
    """Make the longest-serving representative the voting one if nobody is; notify colleagues.

    If nobody or only contacts are left, the organisers are notified instead.
    """
    has_new_voter = context.store.organisations.reassign_vacant_vote(organisation.id)
    colleagues = context.store.organisations.list_representatives(organisation.id)
    if all(person.authority.basis is rules.Basis.CONTACT for person in colleagues):
        context.notify_organisers(
            views.no_representatives_notice(organisation), kind="nobody left", key=notice_key
        )
    if has_new_voter:
        voter = colleagues[0]
        notice = views.vote_handed_over_notice(organisation, voter)
        context.notify_all(
            colleagues, notice, kind="vote handed over", key=notice_key, mentions_id=voter.person_id
        )


def remove_contact(context: Context, contact: Representative) -> None:
    """Remove a contact from the organisation, and erase the person if they never signed in."""
    store = context.store
    store.organisations.remove_contact(contact.id, context.now)
    if not store.people.list_identities(contact.person_id):
        store.people.erase(contact.person_id, context.now)
