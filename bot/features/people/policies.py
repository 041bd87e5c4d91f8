"""Who may see and change organisations and their people."""

from __future__ import annotations

from bot.features.people.listings.rules import find_listing
from bot.features.people.models import Listing, Organisation, Person
from bot.framework.permissions import Permission
from bot.framework.policies import Condition, Policy
from bot.framework.request import Context, Request
from bot.lib.refusal import Refusal, require_target


def may_manage_people(context: Context, person_id: int, organisation_id: int) -> bool:
    """Return whether a person is an organiser, or the main representative of this participant."""
    store = context.store
    if person_id in store.organisers.list_ids():
        return True
    listing = find_listing(store.listings.list_for(organisation_id), person_id)
    if listing is None or not listing.is_main:
        return False
    return store.organisations.get(organisation_id).is_participant


def _is_own_participant(request: Request, organisation: Organisation) -> bool:
    own_ids = request.store.organisations.list_ids_for_person(request.actor.id)
    return organisation.is_participant and organisation.id in own_ids


def _acts_for(request: Request, organisation: Organisation) -> bool:
    """Return whether the user represents it; raise a Refusal that explains it to a mere contact."""
    may_act = request.may_act_for(organisation.id)
    if not may_act and _is_own_participant(request, organisation):
        raise Refusal("organisation-contact-only")
    return may_act


def _may_read(request: Request, organisation: Organisation) -> bool:
    return request.actor.is_organiser or organisation.is_participant


def _may_edit(request: Request, organisation: Organisation) -> bool:
    return request.actor.is_organiser or _acts_for(request, organisation)


def _may_list_people(request: Request, organisation: Organisation) -> bool:
    return may_manage_people(request, request.actor.id, organisation.id)


ORGANISATION_POLICY = Policy(
    any_object={Permission.MANAGE},
    only_if={
        Permission.READ: Condition(_may_read, "directory-missing"),
        Permission.REPRESENT: Condition(_may_edit, "organisation-none"),
        Permission.MANAGE_PEOPLE: Condition(_may_list_people, "listing-not-yours"),
    },
)


def may_read_listing(request: Request, listing: Listing) -> bool:
    own_ids = request.list_own_ids()
    return request.actor.is_organiser or listing.organisation_id in own_ids


def _may_manage_listing(request: Request, listing: Listing) -> bool:
    return may_manage_people(request, request.actor.id, listing.organisation_id)


def _may_edit_listing(request: Request, listing: Listing) -> bool:
    return listing.person_id == request.actor.id or _may_manage_listing(request, listing)


LISTING_POLICY = Policy(
    any_object={Permission.MANAGE},
    only_if={
        Permission.READ: Condition(may_read_listing, "organisation-none"),
        Permission.REPRESENT: Condition(_may_edit_listing, "listing-not-yours"),
        Permission.MANAGE_PEOPLE: Condition(_may_manage_listing, "listing-not-yours"),
    },
)


def _load_survivor(request: Request, organisation_id: int) -> Organisation:
    return request.store.organisations.get(organisation_id)


def _load_person(request: Request, person_id: int) -> Person:
    return require_target(request.store.people.find(person_id))


POLICIES = {
    "survivor": Policy(any_object={Permission.MANAGE}, load=_load_survivor),
    "person": Policy(any_object={Permission.MANAGE}, load=_load_person),
}
