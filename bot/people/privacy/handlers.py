"""/mydata and /forget: exporting and erasing the user's personal data."""

from __future__ import annotations

from collections.abc import Sequence

from bot.people import callbacks
from bot.people.privacy import views
from bot.people.privacy.rules import Consent
from bot.people.privacy.services import erase_person
from bot.people.staff.rules import check_not_last_organiser
from bot.reports.html_page import PageSection, render_html_page
from bot.ui.callbacks import Callback
from bot.ui.feature import Command, Feature, PersonalData, Route
from bot.ui.permissions import Permission, Role
from bot.ui.request import Request
from bot.ui.screen import Markup, Screen, Text, TextFile


def export_my_data(request: Request, _trigger: Callback | Command) -> Screen:
    """Show the user's consents and attach an HTML file with all data stored about them."""
    consents = request.store.people.list_consents(request.actor.id)
    export_file = TextFile("my-data.html", _render_personal_data_html(request, consents))
    return views.data_export_screen(consents, export_file)


def ask_to_erase_my_data(_request: Request, _trigger: Callback | Command) -> Screen:
    return views.confirm_erasure_screen()


def erase_my_data(request: Request, _callback: callbacks.EraseMyData) -> Screen:
    """Withdraw the user's consent and erase their personal data.

    Recent applications and inquiries still count against the daily limits, by address hash.

    Raises:
        Refusal: If the user is the only organiser.
    """
    store, actor = request.store, request.actor
    if Role.ORGANISER in actor.roles:
        check_not_last_organiser(store.organisers.list_all(), actor.id)
    for application in store.applications.list_for_person(actor.id):
        # Removes the name from the organisers' cards.
        request.refresh_live_cards(callbacks.ReviewApplication(application.id))
    sender_hash = request.app.hash_address(actor.address.value)
    store.applications.preserve_rate_limit(actor.id, sender_hash, request.now)
    store.inquiries.save_erased_counts(actor.id, sender_hash, request.now)
    erase_person(request, actor.id, actor.ref)
    request.receipt_ids.clear()
    return views.data_erased_screen(request.language)


def _render_personal_data_html(request: Request, consents: Sequence[Consent]) -> str:
    person = request.store.people.get(request.actor.id)
    identities = request.store.people.list_identities(person.id)
    sent = request.store.deliveries.list_sent_texts(person.id)
    messages = [Text.of("data-message", at=at, text=Markup(body)) for at, body in sent]
    sections = [
        views.profile_personal_data(person, identities, request.actor.roles, consents),
        *(provider(request) for provider in request.app.features.personal_data),
        PersonalData("data-messages", messages),
        views.consent_hashes_personal_data(consents),
    ]
    texts, language = request.app.renderer.translator, request.language
    chapters = [
        PageSection(
            texts.to_plain_text(Text(section.heading_key), language),
            tuple(texts.to_html(paragraph, language) for paragraph in section.paragraphs),
        )
        for section in sections
    ]
    return render_html_page(
        texts.to_plain_text(Text("data-title"), language), chapters, language=language
    )


FEATURE = Feature(
    routes=(
        Route("mydata", export_my_data, Permission.USE_OWN_DATA),
        Route("forget", ask_to_erase_my_data, Permission.USE_OWN_DATA),
        Route(callbacks.AskToEraseMyData, ask_to_erase_my_data, Permission.USE_OWN_DATA),
        Route(
            callbacks.EraseMyData,
            erase_my_data,
            Permission.USE_OWN_DATA,
            refresh=ask_to_erase_my_data,
        ),
    )
)
