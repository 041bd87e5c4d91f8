"""/mydata and /forget: exporting and erasing the user's personal data."""

from __future__ import annotations

from collections.abc import Sequence

from bot.people import callbacks
from bot.people.privacy import views
from bot.people.privacy.rules import Consent
from bot.people.privacy.services import erase
from bot.people.staff.rules import check_may_leave
from bot.reports.html_page import Chapter, page
from bot.ui.callbacks import Callback
from bot.ui.feature import Command, Feature, PersonalData, Route, always_send
from bot.ui.permissions import Permission, Role
from bot.ui.request import Request
from bot.ui.screen import Markup, Screen, Text, TextFile


def show_what_is_kept(request: Request, _trigger: Callback | Command) -> Screen:
    """Show the user's consents and attach an HTML file with all data stored about them."""
    consents = request.store.people.list_consents(request.actor.id)
    return views.what_is_kept(consents, TextFile("my-data.html", _everything(request, consents)))


def ask_to_forget(_request: Request, _trigger: Callback | Command) -> Screen:
    return views.sure_to_forget()


def forget(request: Request, _callback: callbacks.Forget) -> Screen:
    """Withdraw the user's consent and erase their personal data.

    Recent applications and inquiries still count against the daily limits, by address hash.

    Raises:
        Refusal: If the user is the only organiser.
    """
    store, actor = request.store, request.actor
    if Role.ORGANISER in actor.roles:
        check_may_leave(store.organisers.list_all(), actor.id)
    for application in store.applications.list_of(actor.id):
        request.refresh_live_cards(
            callbacks.Open(application.id)
        )  # removes the name from the organisers' cards
    sender = request.app.hash_address(actor.address.value)
    store.applications.keep_count(actor.id, sender, request.now)
    store.questions.keep_count(actor.id, sender, request.now)
    erase(request, actor.id, actor.ref)
    request.receipts.clear()
    return views.forgotten(request.language)


def _everything(request: Request, consents: Sequence[Consent]) -> str:
    person = request.store.people.get(request.actor.id)
    identities = request.store.people.list_identities(person.id)
    sent = request.store.deliveries.list_texts_to(person.id)
    kept = [
        views.person(person, identities, request.actor.roles, consents),
        *(keeps(request) for keeps in request.app.features.personal_data),
        PersonalData(
            "kept-messages", [Text.of("kept-message", at=at, text=Markup(t)) for at, t in sent]
        ),
        views.to_check(consents),
    ]
    texts, language = request.app.renderer.texts, request.language
    chapters = [
        Chapter(
            texts.plain(Text(each.key), language),
            tuple(texts.say(paragraph, language) for paragraph in each.paragraphs),
        )
        for each in kept
    ]
    return page(texts.plain(Text("kept"), language), chapters, language=language)


FEATURE = Feature(
    routes=(
        Route("mydata", show_what_is_kept, Permission.USE_OWN_DATA),
        Route("forget", ask_to_forget, Permission.USE_OWN_DATA),
        Route(callbacks.AskToForget, ask_to_forget, Permission.USE_OWN_DATA),
        Route(callbacks.Forget, forget, Permission.USE_OWN_DATA, refresh=ask_to_forget),
    ),
    before_send={"nobody left": always_send},
)
