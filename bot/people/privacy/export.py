"""/mydata: the export of a user's data. Features add sections by `Feature.personal_data`."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.accounts.rules import Identity, Person
from bot.people.start_and_consent.rules import Consent
from bot.reports.html_page import PageSection, render_html_page
from bot.ui.callbacks import Callback
from bot.ui.feature import Command, Feature, PersonalData, Route
from bot.ui.parsing.phone_and_email import spell_out_extension
from bot.ui.permissions import Permission, Role
from bot.ui.request import Request
from bot.ui.screen import (
    Button,
    Heading,
    Markup,
    Screen,
    Text,
    TextFile,
    screen,
)


def export_my_data(request: Request, _trigger: Callback | Command) -> Screen:
    """Show the user's consents and attach an HTML file with all data stored about them."""
    consents = request.store.people.list_consents(request.actor.id)
    export_file = TextFile("my-data.html", _render_personal_data_html(request, consents))
    text = Text.of("mydata-note", consents=tuple(map(_consent_line, consents)))
    erase = Button(Text("mydata-erase"), callbacks.AskToEraseMyData()).as_destructive()
    return screen(Heading(Text("mydata")), text, export_file, buttons=[erase, menu_button()])


def _render_personal_data_html(request: Request, consents: Sequence[Consent]) -> str:
    person = request.store.people.get(request.actor.id)
    identities = request.store.people.list_identities(person.id)
    sent = request.store.outbox.list_sent_texts(person.id)
    messages = [Text.of("data-message", at=at, text=Markup(body)) for at, body in sent]
    former = request.store.privacy.list_former_details(person.id)
    sections = [
        profile_personal_data(person, identities, request.actor.roles, consents),
        PersonalData("data-former", [spell_out_extension(detail) for detail in former]),
        *(provider(request) for provider in request.app.features.personal_data),
        PersonalData("data-messages", messages),
        PersonalData("data-check", [Text.of("data-checksum", sha256=c.sha256) for c in consents]),
    ]
    texts, language = request.app.renderer.translator, request.language
    chapters = [
        PageSection(
            texts.to_plain_text(Text(section.heading_key), language),
            tuple(request.render(Screen((block,)), language).html for block in section.blocks),
        )
        for section in sections
    ]
    return render_html_page(
        texts.to_plain_text(Text("data-title"), language), chapters, language=language
    )


def profile_personal_data(
    person: Person,
    identities: Sequence[Identity],
    roles: Collection[Role],
    consents: Sequence[Consent],
) -> PersonalData:
    """Build the /mydata section with name, addresses, language, roles and consents."""
    cluster_roles = sorted(set(roles) - {Role.PERSON, Role.APPLICANT})
    role_lines = tuple(Text.of("data-role", role=Text(f"role-{role}")) for role in cluster_roles)
    lines = (
        Text.of("data-name", name=person.name),
        *(Text.of(f"data-{identity.channel}", address=identity.address) for identity in identities),
        Text.of("data-language", language=Text(f"language-{person.language}")),
        *role_lines,
    )
    paragraphs = [Text.of("lines", lines=lines), *map(_consent_line, consents)]
    return PersonalData("data-person", paragraphs)


def _consent_line(consent: Consent) -> Text:
    channel = Text(f"data-by-{consent.channel}")
    return Text.of("data-consent", version=consent.version, at=consent.agreed_at, by=channel)


FEATURE = Feature(routes=(Route("mydata", export_my_data, Permission.USE_OWN_DATA),))
