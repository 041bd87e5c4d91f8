"""How a listed person is shown: in the organisation's table and on their own card."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from bot.features.people import callbacks
from bot.features.people.labels import LISTING_ROLE_LABELS
from bot.features.people.models import Listing, PowerOfAttorney
from bot.framework.phones import phone_text
from bot.framework.screen import Facts, Row, Status, Table, Text, Value
from bot.lib.address import EMAIL, TELEGRAM

_JOINED_LABELS = {
    TELEGRAM: Text("listing-joined-telegram"),
    EMAIL: Text("listing-joined-email"),
}


def title(listing: Listing) -> str | Text:
    return listing.name or listing.email or Text("person-nameless")


def describe_power(power: PowerOfAttorney, today: date) -> Value:
    parts: dict[str, Text | str] = {"number": "", "issued": "", "until": ""}
    if power.number:
        parts["number"] = Text.of("power-number", value=power.number)
    if power.issued:
        parts["issued"] = Text.of("power-issued", value=power.issued)
    if power.valid_until:
        parts["until"] = Text.of("power-until", value=power.valid_until)
    text = Text("power-of-attorney", parts)
    if power.is_expired(today):
        return Status(Text.of("power-expired", power=text), "bad")
    return text


def describe_state(listing: Listing) -> Status:
    """Say whether the person has joined, and where their messages go. For staff only."""
    if listing.channel == "none":
        if listing.has_signed_in or listing.email:
            return Status(Text("listing-unreachable"), "bad")
        return Status(Text("listing-no-address"), "bad")
    if listing.has_signed_in:
        return Status(_JOINED_LABELS[listing.channel], "good")
    return Status(Text("listing-not-joined"), "warning")


def describe_phone(listing: Listing) -> Text | None:
    return phone_text(listing.phone) if listing.phone else None


def people_table(people: Sequence[Listing], today: date, *, is_staff: bool) -> Table[Listing]:
    def to_row(listing: Listing) -> Row:
        email = listing.email if listing.name else None  # otherwise it is the title
        summary = Text.of(
            "listing-summary",
            role=LISTING_ROLE_LABELS[listing.role],
            position=listing.position,
            phone=describe_phone(listing),
            email=email,
        )
        expired_power = None
        if listing.power and listing.power.is_expired(today):
            expired_power = describe_power(listing.power, today)
        state = describe_state(listing) if is_staff else None
        return Row(
            title(listing), [summary, expired_power, state], callbacks.ShowListing(listing.id)
        )

    return Table(people, to_row, caption=Text("organisation-people"))


def card_facts(listing: Listing, organisation_name: str, today: date, *, is_staff: bool) -> Facts:
    facts: dict[str, Value] = {
        "directory-organisation": organisation_name,
        "label-listing_role": LISTING_ROLE_LABELS[listing.role],
        "label-listing_position": listing.position,
        "label-listing_email": listing.email,
        "label-listing_phone": describe_phone(listing),
    }
    if listing.power:
        facts["label-listing_power"] = describe_power(listing.power, today)
    if is_staff:
        facts["listing-messages"] = describe_state(listing)
    return Facts(facts)
