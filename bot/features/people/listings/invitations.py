"""Invitations: single-use links that staff pass on, each of which moves one listing."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta

from bot.features.home.views import menu_button
from bot.features.people import activity, callbacks
from bot.features.people.accounts.rules import generate_link_code, hash_text
from bot.features.people.labels import LISTING_ROLE_LABELS
from bot.features.people.listings import losses, services, views
from bot.features.people.listings.handlers import show_listing
from bot.features.people.models import Act, Invitation, Listing
from bot.features.people.policies import may_manage_people
from bot.framework.feature import Feature
from bot.framework.i18n import refusal_text
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Block,
    Button,
    ChatOnly,
    Heading,
    Linkified,
    Marker,
    ReplyKind,
    Screen,
    Text,
    by_channel,
    joined,
    screen,
)
from bot.lib.address import EMAIL
from bot.lib.refusal import Refusal

LIFETIME = timedelta(days=30)

routes = Routes(Permission.MANAGE_PEOPLE, marker=Marker.ORGANISATION)


def make_invitations(request: Request, listings: Sequence[Listing]) -> list[Text]:
    """Make an invitation for each listing, and return the texts to pass on, in the same order."""
    app = request.app
    codes = {listing.id: generate_link_code() for listing in listings}
    hashes = {listing_id: hash_text(code) for listing_id, code in codes.items()}
    request.store.invitations.add_all(hashes, request.actor.id, request.now + LIFETIME)
    request.audit("invitations made", count=len(codes))
    organisations = request.store.organisations.get_many(
        listing.organisation_id for listing in listings
    )

    texts = []
    for listing in listings:
        code = codes[listing.id]
        links = [app.start_link(code)]
        if app.public_url and EMAIL in app.channels and app.web_start_link(code) not in links:
            links.append(app.web_start_link(code))
        text = Text.of(
            "invitation-text",
            name=views.title(listing),
            organisation=organisations[listing.organisation_id].name,
            cluster=app.cluster_name,
            links=Linkified("\n".join(links)),
            day=request.today + LIFETIME,
        )
        texts.append(text)
    return texts


@routes.button(callbacks.Invite, refresh=show_listing)
def invite(request: Request, listing: Listing) -> Screen:
    """Make an invitation. Its text has no buttons, so that it can be forwarded as it is."""
    [text] = make_invitations(request, [listing])
    return screen(Heading(Text("invitation-title")), text).shown_as(ReplyKind.HANDOUT)


def _load(request: Request, code: str) -> tuple[Invitation, Listing]:
    """Return an invitation that the user can take, with its listing, or raise Refusal."""
    store = request.store
    invitation = store.invitations.find(hash_text(code))
    if invitation is None:
        raise Refusal("invitation-is-over")
    listing = store.listings.find(invitation.listing_id)
    if listing is None:
        raise Refusal("invitation-is-over")
    if listing.person_id == request.actor.id:
        raise Refusal("invitation-is-yours")
    if invitation.taken_at or request.now >= invitation.expires_at:
        raise Refusal("invitation-is-over")
    if not may_manage_people(request, invitation.made_by, listing.organisation_id):
        raise Refusal("invitation-is-over")
    return invitation, listing


def open_invitation(request: Request, code: str) -> Screen | None:
    """Ask whether to take an invitation; return None for any other code.

    Opening the link does not take it, because whoever passes one on often tries it first.
    """
    if request.store.invitations.find(hash_text(code)) is None:
        return None
    try:
        return show_invitation(request, code)
    except Refusal as refusal:
        return request.app.show_home(request, None).prepend(refusal_text(refusal))


def show_invitation(request: Request, code: callbacks.Code) -> Screen:
    _invitation, listing = _load(request, code)
    organisation = request.store.organisations.get(listing.organisation_id)
    place = joined(LISTING_ROLE_LABELS[listing.role], organisation.name)
    take = Button(Text("invitation-take"), callbacks.TakeInvitation(code))
    return screen(
        Heading(
            views.title(listing),
            eyebrow=Text("invitation-title"),
            summary=by_channel(elsewhere=place),
            lead=views.avatar(listing),
        ),
        ChatOnly(place),
        Text("invitation-question"),
        buttons=[take.as_primary(), menu_button()],
    ).marked(Marker.ORGANISATION)


@routes.button(
    callbacks.TakeInvitation, permission=Permission.USE_OWN_DATA, refresh=show_invitation
)
def take_invitation(request: Request, code: callbacks.Code) -> Screen:
    """Move the listing to the user. The addresses of both people stay where they are."""
    store = request.store
    taker_id = request.actor.id
    invitation, listing = _load(request, code)
    was_contacted = listing.person_id in store.listings.list_contacted_ids(
        [listing.organisation_id]
    )
    listing_id = services.hand_over(request, listing, taker_id)
    store.listings.set_listed_by(listing_id, invitation.made_by)
    successor = store.people.get(taker_id).name
    if was_contacted:  # otherwise this is how the holder first hears of the cluster
        losses.tell_of_end(request, listing, successor=successor, by_id=invitation.made_by)
    account = request.sender.name or request.actor.name or request.actor.address.value
    store.invitations.mark_taken(invitation.id, listing_id, account, request.now)
    taken = store.listings.get(listing_id)
    activity.record(request, Act.INVITATION_TAKEN, listing=taken)

    organisation = store.organisations.get(listing.organisation_id)
    blocks: list[Block] = [Heading(Text.of("invitation-taken", organisation=organisation.name))]
    buttons = []
    if taken.email is None and EMAIL in request.app.channels:
        advice = Text("invitation-add-email")
        label = Text("listing-add-email")
        if taken.unconfirmed_email:
            advice = Text.of("invitation-confirm-email", email=Linkified(taken.unconfirmed_email))
            label = Text("account-confirm-email")
        blocks.append(advice)
        buttons.append(Button(label, callbacks.AddEmail()).as_primary())
    return screen(*blocks, buttons=[*buttons, menu_button()])


FEATURE = routes.feature(hooks=Feature(deep_links=(open_invitation,)))
