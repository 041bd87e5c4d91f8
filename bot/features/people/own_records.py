"""Loads the user's own listings and organisations, once for each request."""

from __future__ import annotations

from functools import partial

from bot.features.people.models import Listing, Organisation
from bot.framework.request import OWN_ORGANISATIONS_KEY, Request


def load_own_listings(request: Request) -> list[Listing]:
    """Return the user's present listings (places at an organisation), oldest first."""
    load = partial(request.store.listings.list_for_person, request.actor.id)
    return list(request.load_once("own listings", load))


def load_own_organisations(request: Request) -> list[Organisation]:
    """Return the whole records of `Request.list_own_organisations`."""
    load = partial(request.store.organisations.list_participants_for_person, request.actor.id)
    return list(request.load_once(OWN_ORGANISATIONS_KEY, load))
