"""The list of those who have not joined, their welcome email and their file of invitations."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from urllib.parse import urlencode

from bot.features.home.my_tasks import tasks_notice
from bot.features.people import callbacks
from bot.features.people.listings import views
from bot.features.people.listings.handlers import show_listing
from bot.features.people.listings.invitations import make_invitations
from bot.features.people.listings.services import call_listing_hooks
from bot.features.people.models import Listing
from bot.framework.feature import Task
from bot.framework.forms import questions
from bot.framework.forms.engine import Answers, Form
from bot.framework.messages import MessageKind
from bot.framework.permissions import Permission
from bot.framework.phones import phone_text
from bot.framework.records.models import Subject
from bot.framework.records.responses import list_organisation_tasks
from bot.framework.request import Context, Notification, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Button,
    Heading,
    Row,
    Screen,
    ShortTime,
    Table,
    Text,
    TextFile,
    Value,
    screen,
)
from bot.lib.address import EMAIL
from bot.lib.refusal import Refusal

RECIPIENTS = "welcome_recipients"
WELCOME = MessageKind(
    "welcome",
    before_send=lambda context, person_id, _: not context.store.people.get(person_id).has_signed_in,
    is_bulk=True,
)

routes = Routes(Permission.MANAGE)


def list_not_joined(context: Context) -> list[Listing]:
    """Return the participants' people who have never signed in, by the organisation's name."""
    people = context.store.listings.list_by_organisation()
    return [
        listing
        for organisation_id in questions.list_participants(context)
        for listing in people.get(organisation_id, ())
        if not listing.has_signed_in
    ]


def _list_reachable(context: Context) -> list[Listing]:
    if EMAIL not in context.app.channels:
        return []
    return [listing for listing in list_not_joined(context) if listing.channel == EMAIL]


def list_unwelcomed_ids(context: Context) -> set[int]:
    """Return the people to whom "Welcome everybody" would write."""
    welcomed = context.store.listings.list_welcomed()
    return {listing.person_id for listing in _list_reachable(context)} - welcomed.keys()


def _list_recipients(context: Context) -> dict[int, str]:
    return {
        listing.person_id: ", ".join(filter(None, (listing.name, listing.email)))
        for listing in _list_reachable(context)
    }


@routes.page(callbacks.ShowNotJoined, path="/not-joined")
def show_not_joined(request: Request) -> Screen:
    listings, names = list_not_joined(request), questions.list_participants(request)
    welcomed, unwelcomed_ids = request.store.listings.list_welcomed(), list_unwelcomed_ids(request)

    def to_row(listing: Listing) -> Row:
        sent_at = welcomed.get(listing.person_id)
        sent = Text.of("welcome-sent-at", at=ShortTime(sent_at, request.now)) if sent_at else None
        is_reachable = listing.channel in request.app.channels
        details: list[Value] = [
            names[listing.organisation_id],
            (sent or Text("welcome-not-sent")) if is_reachable else Text("welcome-impossible"),
            listing.email,
            phone_text(listing.phone) if listing.phone else None,
        ]
        return Row(views.title(listing), details, callbacks.ShowListing(listing.id))

    hint_key = "not-joined-hint" if EMAIL in request.app.channels else "not-joined-hint-no-mail"
    columns = ("label-listing_name", "directory-organisation", "welcome-column")
    everybody = Button(
        Text.of("welcome-everybody", count=len(unwelcomed_ids)), callbacks.WelcomeEverybody()
    )
    ticked = Button(Text("welcome-ticked"), callbacks.WelcomeTicked())
    return screen(
        Heading(Text("not-joined")),
        Text(hint_key if listings else "not-joined-nobody"),
        Table(listings, to_row, (*columns, "label-listing_email", "label-listing_phone")),
        buttons=[
            everybody.as_primary() if unwelcomed_ids else None,
            ticked if _list_reachable(request) else None,
            Button(Text("invitation-file"), callbacks.InviteEverybody()) if listings else None,
            Button(Text("menu-participants"), callbacks.ShowDirectory()).as_back(),
        ],
        source=callbacks.ShowNotJoined(),
    )


@routes.button(callbacks.WelcomeEverybody, refresh=show_not_joined)
def welcome_everybody(request: Request) -> Screen:
    done = _send(request, list_unwelcomed_ids(request))
    return show_not_joined(request).prepend(done)


@routes.form(
    callbacks.WelcomeTicked,
    Form("welcome", (questions.pick(RECIPIENTS, options=_list_recipients, many=True),)),
    refresh=show_not_joined,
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
    names, key = questions.list_participants(request), request.app.new_ref()
    tasks = list_organisation_tasks(request, names.keys())
    request.notify_each(
        Notification(
            listings[0],
            _welcome_screen(request, listings, names, tasks),
            WELCOME,
            key,
            about=Subject("person", person_id),
        )
        for person_id, listings in by_person.items()
    )
    request.store.listings.mark_welcomed(by_person, request.now)
    call_listing_hooks(request)
    request.audit("welcome sent", count=len(by_person))
    return Text.of("welcome-sent", count=len(by_person))


def _welcome_screen(
    context: Context,
    listings: Sequence[Listing],
    names: dict[int, str],
    tasks: Mapping[int, list[Task]],
) -> Screen:
    """Lead to the emailed code, and to what their organisations have already been asked."""
    app = context.app
    places = tuple(
        Text.of("welcome-place", organisation=names[each.organisation_id], role=str(each.role))
        for each in listings
    )
    login_url = f"{app.public_url}/login?{urlencode({'email': listings[0].email})}"
    in_telegram = Button(Text("welcome-in-telegram"), url=app.start_link("email"))
    by_button = {t.button.callback: t for each in listings for t in tasks[each.organisation_id]}
    open_tasks = [*by_button.values()]
    is_mailbox = (
        not listings[0].name and context.store.people.get(listings[0].person_id).is_shared_mailbox
    )
    sign_in = [
        Button(Text("welcome-on-website"), url=login_url).as_primary(),
        in_telegram if app.identity.link else None,
    ]
    return screen(
        Heading(Text.of("welcome-title", cluster=app.cluster_name)),
        Text.of("lines", lines=places),
        Text("welcome-body-shared" if is_mailbox else "welcome-body"),
        *(
            tasks_notice(Text("task-heading"), open_tasks, now=context.now).blocks
            if open_tasks
            else ()
        ),
        buttons=[] if is_mailbox else sign_in,
    )


@routes.button(callbacks.InviteEverybody, refresh=show_not_joined)
def invite_everybody(request: Request) -> Screen:
    """Leave out nameless listings: a shared mailbox has nobody to pass an invitation to."""
    listings = [listing for listing in list_not_joined(request) if listing.name]
    if not listings:
        raise Refusal("not-joined-nobody")
    texts = map(request.app.in_default_language, make_invitations(request, listings))
    return screen(
        Text.of("invitation-file-made", count=len(listings)),
        TextFile("invitations.txt", "\n\n\n".join(texts) + "\n"),
    )


FEATURE = routes.feature()
