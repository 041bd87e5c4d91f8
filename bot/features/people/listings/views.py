"""How a listed person is shown: on the organisation's card and on their own card."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from bot.features.home.views import person_name
from bot.features.people import callbacks
from bot.features.people.labels import LISTING_ROLE_LABELS
from bot.features.people.listings.rules import find_main
from bot.features.people.models import KnownPerson, Listing, Organiser, PowerOfAttorney
from bot.framework.phones import contact_text, phone_text
from bot.framework.screen import (
    Avatar,
    Block,
    Button,
    Callout,
    Capitalised,
    Facts,
    Heading,
    Icon,
    Meta,
    NotInChat,
    Row,
    Status,
    Table,
    Text,
    Value,
    by_channel,
    joined,
    lines,
)
from bot.lib.address import EMAIL, TELEGRAM
from bot.lib.parsing.text import join_filled

_JOINED_LABELS = {
    TELEGRAM: Text("listing-joined-telegram"),
    EMAIL: Text("listing-joined-email"),
}


def title(person: Listing | Organiser | KnownPerson) -> str | Text:
    return person_name(person.name or person.email)


def email_beside_title(person: Listing | Organiser) -> str | None:
    """Return the address, unless `title` already shows it for want of a name."""
    return person.email if person.name else None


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
        return Status(Text.of("power-expired", power=text), "warning")
    return text


def describe_state(listing: Listing) -> Status:
    """Say whether the person has joined, and where their messages go. For staff only."""
    if listing.channel == "none":
        if listing.has_signed_in or listing.email:
            return Status(Text("listing-unreachable"), "warning")
        return Status(Text("listing-no-address"), "warning")
    if listing.has_signed_in:
        return Status(_JOINED_LABELS[listing.channel], "good")
    return Status(Text("listing-not-joined"), "warning")


def describe_phone(listing: Listing) -> Text | None:
    return phone_text(listing.phone) if listing.phone else None


def describe_unconfirmed(email: str | None) -> Text | None:
    return Text.of("listing-email-unconfirmed", email=contact_text(email)) if email else None


def describe_email(listing: Listing) -> Value:
    return describe_unconfirmed(listing.unconfirmed_email) or contact_text(listing.email)


def avatar(listing: Listing) -> Avatar:
    return Avatar(listing.name)


def people_blocks(
    people: Sequence[Listing], today: date, add: Button | None, *, is_staff: bool
) -> list[Block]:
    """List an organisation's people for its insiders. `add` is for those who may list more."""
    if not people:
        buttons = [add.as_primary()] if add else []
        return [Callout("warning", Text("organisation-has-nobody"), buttons=buttons)]

    def to_row(listing: Listing) -> Row:
        email = contact_text(email_beside_title(listing))
        unconfirmed_email = describe_unconfirmed(listing.unconfirmed_email)
        contacts = joined(describe_phone(listing), email, unconfirmed_email)
        warning = None
        if is_staff:
            state = describe_state(listing)
            if state.tone == "good":
                contacts = joined(contacts, state.text)
            else:
                warning = state
        role = LISTING_ROLE_LABELS[listing.role]
        details: list[Value] = [
            by_channel(chat=role, elsewhere=joined(role, listing.position)),
            by_channel(elsewhere=contacts),
        ]
        if listing.power and listing.power.is_expired(today):
            details.append(describe_power(listing.power, today))
        details.append(warning)
        return Row(title(listing), details, callbacks.ShowListing(listing.id), lead=avatar(listing))

    return [Heading(Text("organisation-people"), link=add), Table(people, to_row)]


def describe_people(people: Sequence[Listing], today: date, *, is_insider: bool) -> list[Value]:
    """Return a line for each person whom the reader may see; with contacts only for insiders."""
    described: list[Value] = []
    for listing in people:
        name = join_filled(", ", [listing.name, listing.position])
        if is_insider:
            power = describe_power(listing.power, today) if listing.power else None
            described.append(joined(name, describe_phone(listing), describe_email(listing), power))
        elif listing.is_main and listing.name:
            described.append(name)
    return described


def main_representative_blocks(people: Sequence[Listing]) -> list[Block]:
    """Return all that other participants see of its people: one name and position."""
    main = find_main(people)
    if main is None or not main.name:
        return []
    position = Capitalised(main.position) if main.position else None
    row = Row(main.name, [position], lead=avatar(main))
    return [Heading(Text("listing-role-representative")), Table([row], lambda row: row)]


def card_heading(listing: Listing, organisation_name: str, *, is_staff: bool) -> Heading:
    position = Capitalised(listing.position) if listing.position else None
    place = joined(position, organisation_name)
    return Heading(
        title(listing),
        eyebrow=LISTING_ROLE_LABELS[listing.role],
        summary=by_channel(elsewhere=place),
        meta=[Meta(Icon.PERSON, by_channel(chat=lines(place, LISTING_ROLE_LABELS[listing.role])))],
        status=describe_state(listing) if is_staff else None,
        lead=avatar(listing),
    )


def contact_blocks(listing: Listing, link: Button | None) -> list[Block]:
    facts = {
        "label-listing_email": describe_email(listing),
        "label-listing_phone": describe_phone(listing),
    }
    return [NotInChat(Heading(Text("listing-contacts"), link=link)), Facts(facts)]
