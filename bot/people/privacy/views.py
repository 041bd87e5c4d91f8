"""Screens for exporting and erasing personal data."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.accounts.rules import Identity, Person
from bot.people.privacy.rules import Consent
from bot.ui.feature import PersonalData
from bot.ui.permissions import Role
from bot.ui.screen import Button, Screen, Text, TextFile, screen


def data_export_screen(consents: Sequence[Consent], export_file: TextFile) -> Screen:
    text = Text.of("mydata", consents=tuple(map(_consent_line, consents)))
    erase = Button(Text("mydata-erase"), callbacks.AskToEraseMyData())
    return Screen((text,), ((erase,), (menu_button(),)), file=export_file)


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


def consent_hashes_personal_data(consents: Sequence[Consent]) -> PersonalData:
    """Build the /mydata section with the SHA-256 of each accepted consent text."""
    paragraphs = [Text.of("data-checksum", sha256=consent.sha256) for consent in consents]
    return PersonalData("data-check", paragraphs)


def confirm_erasure_screen() -> Screen:
    buttons = [[Button(Text("erase-yes"), callbacks.EraseMyData())], [menu_button()]]
    return screen(Text("erase-sure"), buttons=buttons)


def data_erased_screen(language: str) -> Screen:
    return Screen((Text("erase-done"),), language=language)
