"""Screens for exporting and erasing personal data."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.privacy.rules import Consent, Identity, Person
from bot.ui.feature import PersonalData
from bot.ui.permissions import Role
from bot.ui.screen import Button, Screen, Text, TextFile, screen


def what_is_kept(consents: Sequence[Consent], paper: TextFile) -> Screen:
    text = Text.of("mydata", consents=tuple(map(_agreed, consents)))
    erase = Button(Text("mydata-forget"), callbacks.AskToForget())
    return Screen((text,), ((erase,), (menu_button(),)), file=paper)


def person(
    known: Person,
    identities: Sequence[Identity],
    roles: Collection[Role],
    consents: Sequence[Consent],
) -> PersonalData:
    """Build the /mydata section with name, addresses, language, roles and consents."""
    acting = sorted(set(roles) - {Role.PERSON, Role.APPLICANT})
    held = tuple(Text.of("kept-role", role=Text(f"role-{role}")) for role in acting)
    lines = (
        Text.of("kept-name", name=known.name),
        *(Text.of(f"kept-{each.channel}", address=each.address) for each in identities),
        Text.of("kept-language", language=Text(f"language-{known.language}")),
        *held,
    )
    return PersonalData("kept-person", [Text.of("lines", lines=lines), *map(_agreed, consents)])


def _agreed(consent: Consent) -> Text:
    by = Text(f"kept-by-{consent.channel}")
    return Text.of("kept-consent", version=consent.version, at=consent.agreed_at, by=by)


def to_check(consents: Sequence[Consent]) -> PersonalData:
    """Build the /mydata section with the SHA-256 of each accepted consent text."""
    return PersonalData(
        "kept-check", [Text.of("kept-checksum", sha256=one.sha256) for one in consents]
    )


def sure_to_forget() -> Screen:
    return screen(
        Text("forget-sure"),
        buttons=[[Button(Text("forget-yes"), callbacks.Forget())], [menu_button()]],
    )


def forgotten(language: str) -> Screen:
    return Screen((Text("forget-done"),), language=language)
