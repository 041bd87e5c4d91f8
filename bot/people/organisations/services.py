"""The vote of an organisation: it begins, and it passes on when its holder leaves."""

from __future__ import annotations

from bot.home.menu.services import with_what_awaits
from bot.people.organisations import views
from bot.people.organisations.rules import Organisation, Representative, check_may_get_vote
from bot.people.second_approval.rules import Proposal
from bot.ui.request import Occasion
from bot.ui.screen import Screen


def give_vote(occasion: Occasion, proposal: Proposal) -> Screen:
    organisation = occasion.store.organisations.get(proposal.organisation_id)
    check_may_get_vote(organisation)
    occasion.store.organisations.give_vote(organisation.id)
    occasion.store.organisations.note_vote(organisation.id, by_ref=occasion.by, now=occasion.now)
    about = occasion.enter("vote given", proposal=proposal.id, organisation=organisation.id)
    said = with_what_awaits(occasion, organisation.id, views.vote_given(organisation))
    occasion.tell_representatives(organisation.id, said, kind="vote given", about=about)
    return said


def pass_vote_on(occasion: Occasion, organisation: Organisation, link: str) -> None:
    """Pass the vote of somebody who has left to the longest-serving colleague.

    Where no colleague is left, the organisers are told.
    """
    has_new_voter = occasion.store.organisations.pass_vote_on(organisation.id)
    colleagues = occasion.store.organisations.list_representatives(organisation.id)
    if not colleagues:
        occasion.tell_organisers(views.nobody_left(organisation), kind="nobody left", about=link)
    if has_new_voter:
        voter = colleagues[0]
        said = views.vote_handed_over(organisation, voter)
        occasion.tell_all(colleagues, said, kind="vote handed over", about=link, of=voter.person_id)


def forget_contact(occasion: Occasion, contact: Representative) -> None:
    """Take a contact off the card; somebody who has never come is erased."""
    store = occasion.store
    store.organisations.end_contact(contact.id, occasion.now)
    if not store.people.list_identities(contact.person_id):
        store.people.erase(contact.person_id, occasion.now)
