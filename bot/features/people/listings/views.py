"""How a listed person is shown: in the organisation's table and on their own card."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from bot.features.people import callbacks
from bot.features.people.models import Listing, PowerOfAttorney
from bot.framework.phones import phone_text
from bot.framework.screen import Facts, Row, Status, Table, Text, Value


def title(listing: Listing) -> str | Text:
    return listing.name or listing.email or Text("person-nameless")


def describe_power(power: PowerOfAttorney, today: date) -> Value:
    parts = {"number": power.number, "issued": power.issued, "until": power.valid_until}
    texts = {
        name: Text.of(f"power-{name}", value=value) if value else ""
        for name, value in parts.items()
    }
    text = Text("power-of-attorney", texts)
    return Status(Text.of("power-expired", power=text), "bad") if power.is_expired(today) else text


def describe_state(listing: Listing) -> Status:
    """Say whether the person has joined, and where their messages go. For staff only."""
    if listing.channel == "none":
        has_address = listing.has_signed_in or listing.email
        return Status(Text("listing-unreachable" if has_address else "listing-no-address"), "bad")
    if listing.has_signed_in:
        return Status(Text(f"listing-joined-{listing.channel}"), "good")
    return Status(Text("listing-not-joined"), "warning")


def people_table(people: Sequence[Listing], today: date, *, is_staff: bool) -> Table[Listing]:
    def to_row(listing: Listing) -> Row:
        summary = Text.of(
            "listing-summary",
            role=Text(f"listing-role-{listing.role}"),
            position=listing.position,
            phone=phone_text(listing.phone) if listing.phone else None,
            email=listing.email if listing.name else None,
        )
        power = listing.power
        details = [
            summary,
            describe_power(power, today) if power and power.is_expired(today) else None,
            describe_state(listing) if is_staff else None,
        ]
        return Row(title(listing), details, callbacks.ShowListing(listing.id))

    return Table(people, to_row, caption=Text("organisation-people"))


def card_facts(listing: Listing, organisation_name: str, today: date, *, is_staff: bool) -> Facts:
    return Facts(
        {
            "directory-organisation": organisation_name,
            "label-listing_role": Text(f"listing-role-{listing.role}"),
            "label-listing_position": listing.position,
            "label-listing_email": listing.email,
            "label-listing_phone": phone_text(listing.phone) if listing.phone else None,
            "label-listing_power": describe_power(listing.power, today) if listing.power else None,
            "listing-messages": describe_state(listing) if is_staff else None,
        }
    )
