"""The list of those who have not joined, their welcome email and their file of invitations."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from urllib.parse import urlencode

from bot.features.people import callbacks
from bot.features.people.labels import BACK_TO_REGISTER
from bot.features.people.listings import views
from bot.features.people.listings.handlers import show_listing
from bot.features.people.listings.invitations import make_invitations
from bot.features.people.members import members_have_changed
from bot.features.people.models import Listing
from bot.framework.forms import questions
from bot.framework.messages import MessageKind
from bot.framework.permissions import Permission
from bot.framework.phones import contact_text
from bot.framework.records.models import Subject
from bot.framework.request import Context, Notification, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Block,
    Button,
    Callout,
    Column,
    Heading,
    Marker,
    Row,
    Screen,
    ShortTime,
    Status,
    Table,
    Text,
    TextFile,
    Value,
    lines,
    screen,
)
from bot.lib.address import EMAIL
from bot.lib.refusal import Refusal

_COLUMNS = (
    Column(Text("label-listing_name")),
    Column(Text("listing-contacts"), is_main=False),
    Column(Text("welcome-column")),
)


def _has_not_joined(context: Context, person_id: int, _subject: Subject) -> bool:
    return not context.store.people.get(person_id).has_signed_in


WELCOME = MessageKind("welcome", before_send=_has_not_joined, is_bulk=True)

routes = Routes(Permission.MANAGE, section=callbacks.ShowDirectory, marker=Marker.ORGANISATION)


def list_not_joined(context: Context) -> list[Listing]:
    """Return the participants' people who have never signed in, by the organisation's name."""
    people = context.store.listings.list_by_organisation()
    not_joined = []
    for organisation_id in questions.list_participants(context):
        for listing in people.get(organisation_id, ()):
            if not listing.has_signed_in:
                not_joined.append(listing)
    return not_joined


def _list_reachable(context: Context) -> list[Listing]:
    if EMAIL not in context.app.channels:
        return []
    return [listing for listing in list_not_joined(context) if listing.channel == EMAIL]


def list_unwelcomed_ids(context: Context) -> set[int]:
    """Return the people to whom "Welcome everybody" would write."""
    welcomed = context.store.listings.list_welcomed()
    return {listing.person_id for listing in _list_reachable(context)} - welcomed.keys()


@routes.page(callbacks.ShowNotJoined, path="/not-joined")
def show_not_joined(request: Request) -> Screen:
    listings = list_not_joined(request)
    names = questions.list_participants(request)
    welcomed = request.store.listings.list_welcomed()
    unwelcomed_ids = list_unwelcomed_ids(request)

    def to_row(listing: Listing) -> Row:
        sent_at = welcomed.get(listing.person_id)
        state: Value = Status(Text("welcome-not-sent"))
        if listing.channel not in request.app.channels:
            state = Status(Text("welcome-impossible"), "warning")
        elif sent_at:
            state = Text.of("welcome-sent-at", at=ShortTime(sent_at, request.now))
        return Row(
            lines(views.title(listing), names[listing.organisation_id]),
            [lines(contact_text(listing.email), views.describe_phone(listing)), state],
            callbacks.ShowListing(listing.id),
            lead=views.avatar(listing),
        )

    buttons = []
    if unwelcomed_ids:
        label = Text.of("welcome-everybody", count=len(unwelcomed_ids))
        buttons.append(Button(label, callbacks.WelcomeEverybody()).as_primary())
    if any(listing.name for listing in listings):
        buttons.append(Button(Text("invitation-file"), callbacks.InviteEverybody()))
    table = Table(listings, to_row, _COLUMNS, search=Text("directory-search-people"))
    buttons.append(Button(BACK_TO_REGISTER, callbacks.ShowDirectory()).as_back())
    return screen(
        Heading(Text("not-joined")),
        table.or_if_empty(Callout("good", Text("not-joined-done"))),
        buttons=buttons,
        source=callbacks.ShowNotJoined(),
    )


def _list_welcomed_next(request: Request) -> list[int]:
    return sorted(list_unwelcomed_ids(request))


@routes.button(
    callbacks.WelcomeEverybody,
    refresh=show_not_joined,
    rests_on=_list_welcomed_next,
)
def welcome_everybody(request: Request) -> Screen:
    done = _send(request, list_unwelcomed_ids(request))
    return show_not_joined(request).prepend(done)


@routes.button(callbacks.Welcome, refresh=show_listing)
def welcome_one(request: Request, listing: Listing) -> Screen:
    done = _send(request, [listing.person_id])
    return show_listing(request, listing).prepend(done)


def _send(request: Request, person_ids: Collection[int]) -> Text:
    """Queue one welcome for each person, however many organisations they are listed for."""
    by_person: dict[int, list[Listing]] = {}
    for listing in _list_reachable(request):
        if listing.person_id in person_ids:
            by_person.setdefault(listing.person_id, []).append(listing)
    if not by_person:
        raise Refusal("welcome-nobody")
    names = questions.list_participants(request)
    key = request.app.new_ref()
    request.notify_each(
        Notification(
            listings[0],
            _welcome_screen(request, listings, names),
            WELCOME,
            key,
            about=Subject("person", person_id),
        )
        for person_id, listings in by_person.items()
    )
    request.store.listings.mark_welcomed(by_person, request.now)
    members_have_changed(request)
    request.audit("welcome sent", count=len(by_person))
    return Text.of("welcome-sent", count=len(by_person))


def _welcome_screen(context: Context, listings: Sequence[Listing], names: dict[int, str]) -> Screen:
    """Say for whom they are listed, and lead to the emailed code."""
    app = context.app
    places = []
    for listing in listings:
        name = names[listing.organisation_id]
        places.append(Text.of("welcome-place", organisation=name, role=str(listing.role)))
    blocks: list[Block] = [
        Heading(Text.of("welcome-title", cluster=app.cluster_name)),
        Text("email-welcome-opening"),
        Callout("neutral", None, text=Text.of("lines", lines=tuple(places))),
    ]

    first = listings[0]
    buttons = []
    if not first.name and context.store.people.get(first.person_id).is_shared_mailbox:
        blocks.append(Text("welcome-body-shared"))
    else:
        blocks.append(Text("welcome-body"))
        login_url = f"{app.public_url}/login?{urlencode({'email': first.email})}"
        buttons.append(Button(Text("welcome-on-website"), url=login_url).as_primary())
        if app.identity.link:
            buttons.append(Button(Text("welcome-in-telegram"), url=app.start_link("email")))
    return screen(*blocks, buttons=buttons)


@routes.button(callbacks.InviteEverybody, refresh=show_not_joined)
def invite_everybody(request: Request) -> Screen:
    """Make a file of invitations. A nameless listing gets none: there is nobody to give it to."""
    listings = [listing for listing in list_not_joined(request) if listing.name]
    if not listings:
        raise Refusal("not-joined-nobody")
    texts = map(request.app.in_default_language, make_invitations(request, listings))
    return screen(
        Text.of("invitation-file-made", count=len(listings)),
        TextFile("invitations.txt", "\n\n\n".join(texts) + "\n"),
    )


FEATURE = routes.feature()
