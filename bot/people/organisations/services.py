"""Shared operations on organisations: voting rights, who holds them, and removing contacts."""

from __future__ import annotations

from bot.home.menu.services import with_what_awaits
from bot.people.organisations import views
from bot.people.organisations.rules import Organisation, Representative, check_may_get_vote
from bot.people.second_approval.rules import Proposal
from bot.ui.request import Context
from bot.ui.screen import Screen


def give_vote(context: Context, proposal: Proposal) -> Screen:
    """Apply an approved voting right; notify the representatives and return that notice."""
    organisation = context.store.organisations.get(proposal.organisation_id)
    check_may_get_vote(organisation)
    context.store.organisations.give_vote(organisation.id)
    context.store.organisations.note_vote(
        organisation.id, by_ref=context.actor_ref, now=context.now
    )
    about = context.audit("vote given", proposal=proposal.id, organisation=organisation.id)
    said = with_what_awaits(context, organisation.id, views.vote_given(organisation))
    context.notify_representatives(organisation.id, said, kind="vote given", key=about)
    return said


def pass_vote_on(context: Context, organisation: Organisation, link: str) -> None:
    """Make the longest-serving representative the voting one if nobody is; notify colleagues.

    If the organisation has no people left, the organisers are notified instead.
    """
    has_new_voter = context.store.organisations.pass_vote_on(organisation.id)
    colleagues = context.store.organisations.list_representatives(organisation.id)
    if not colleagues:
        context.notify_organisers(views.nobody_left(organisation), kind="nobody left", key=link)
    if has_new_voter:
        voter = colleagues[0]
        said = views.vote_handed_over(organisation, voter)
        context.notify_all(
            colleagues, said, kind="vote handed over", key=link, mentions_id=voter.person_id
        )


def forget_contact(context: Context, contact: Representative) -> None:
    """Remove a contact from the organisation, and erase the person if they never signed in."""
    store = context.store
    store.organisations.end_contact(contact.id, context.now)
    if not store.people.list_identities(contact.person_id):
        store.people.erase(contact.person_id, context.now)
