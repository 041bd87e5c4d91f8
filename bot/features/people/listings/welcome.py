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
from bot.framework.forms.engine import Answers, Form
from bot.framework.forms.rehearsal import commonest_notice
from bot.framework.forms.reviews import Review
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
    by_channel,
    lines,
    screen,
)
from bot.lib.address import EMAIL
from bot.lib.parsing.text import join_filled
from bot.lib.refusal import Refusal

RECIPIENTS = "welcome_recipients"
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


def _list_recipients(context: Context) -> dict[int, str]:
    labels = {}
    for listing in _list_reachable(context):
        labels[listing.person_id] = join_filled(", ", (listing.name, listing.email))
    return labels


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
    summary = None
    if unwelcomed_ids:
        label = Text.of("welcome-everybody", count=len(unwelcomed_ids))
        buttons.append(Button(label, callbacks.WelcomeEverybody()).as_primary())
    reachable = _list_reachable(request)
    if reachable:
        summary = by_channel(elsewhere=Text("not-joined-hint"))
        buttons.append(Button(Text("welcome-ticked"), callbacks.WelcomeTicked()))

    blocks: list[Block] = [Heading(Text("not-joined"), summary=summary)]
    invite = Button(Text("invitation-file"), callbacks.InviteEverybody())
    if any(listing.name for listing in listings):
        buttons.append(invite)
    unreachable_ids = {listing.person_id for listing in listings if listing.name}
    unreachable_ids -= {listing.person_id for listing in reachable}
    if unreachable_ids:
        title = Text.of("not-joined-unreachable", count=len(unreachable_ids))
        advice = Text("not-joined-unreachable-body")
        blocks.append(Callout("warning", title, text=advice, buttons=[invite]))
    table = Table(listings, to_row, _COLUMNS, search=Text("directory-search-people"))
    all_joined = Callout("good", Text("not-joined-done"), text=Text("not-joined-done-body"))
    blocks.append(table.or_if_empty(all_joined))
    buttons.append(Button(BACK_TO_REGISTER, callbacks.ShowDirectory()).as_back())
    return screen(*blocks, buttons=buttons, source=callbacks.ShowNotJoined())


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


WELCOME_FORM = Form(
    "welcome",
    (questions.pick(RECIPIENTS, options=_list_recipients, many=True),),
    is_irreversible=True,
)


def review_welcome(request: Request, answers: Answers) -> Review:
    labels = _list_recipients(request)
    names = [labels.get(person_id) for person_id in questions.picked_ids(answers[RECIPIENTS])]
    recipients = Text.of("welcome-review-to", names=lines(*names))
    return Review(Text("welcome-review"), recipients, cards=commonest_notice)


@routes.form(
    callbacks.WelcomeTicked,
    WELCOME_FORM,
    refresh=show_not_joined,
    preview=review_welcome,
)
def submit_welcome(request: Request, answers: Answers) -> Screen:
    done = _send(request, questions.picked_ids(answers[RECIPIENTS]))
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
