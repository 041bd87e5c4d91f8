"""The parts of an organisation's card, and its rows in lists."""

from __future__ import annotations

from collections.abc import Sequence

from bot.features.people import callbacks
from bot.features.people.labels import CLUSTER_ROLE_LABELS, STATUS_LABELS
from bot.features.people.listings.rules import find_main
from bot.features.people.models import Listing, Organisation, OrganisationStatus
from bot.features.people.organisations.rules import CLUSTER_ROLES
from bot.features.people.organisations.sameness import Match, Reason
from bot.framework.chat_layout import shorten_label
from bot.framework.phones import phone_text
from bot.framework.screen import Button, Choice, Facts, Row, Status, StatusTone, Text, Value

_TONES: dict[OrganisationStatus, StatusTone] = {
    OrganisationStatus.VOTES: "good",
    OrganisationStatus.OBSERVES: "neutral",
    OrganisationStatus.FORMER: "bad",
}


def status_badge(status: OrganisationStatus) -> Status:
    return Status(STATUS_LABELS[status], _TONES[status])


def role_text(organisation: Organisation) -> Text | None:
    role = organisation.details.cluster_role
    return CLUSTER_ROLE_LABELS[role] if role else None


def card_facts(organisation: Organisation, *, is_insider: bool) -> Facts:
    """Return a card's facts. Only insiders see the reason for the status and the output share."""
    details = organisation.details
    full_name = details.full_name if details.full_name != details.short_name else None
    status_reason = organisation.status_reason if is_insider else None
    cluster_share = details.cluster_share if is_insider else None
    return Facts(
        {
            "label-organisation_full_name": full_name,
            "label-organisation_status": status_badge(organisation.status),
            "label-organisation_reason": status_reason,
            "label-organisation_cluster_role": role_text(organisation),
            "label-organisation_specialisation": details.specialisation,
            "label-organisation_offers": details.offers,
            "label-organisation_needs": details.needs,
            "label-organisation_partner_contact": details.partner_contact,
            "label-organisation_address": details.address,
            "label-organisation_cluster_share": cluster_share,
            "label-organisation_inn": details.inn,
            "label-organisation_ogrn": details.ogrn,
            "label-organisation_kpp": details.kpp,
        }
    )


def describe(organisation: Organisation) -> Text:
    """Name an organisation with its INN, which tells it from a namesake."""
    inn = organisation.details.inn
    key = "organisation-with-inn" if inn else "organisation-without-inn"
    return Text.of(key, name=organisation.name, inn=inn)


def member_row(organisation: Organisation, people: Sequence[Listing]) -> Row:
    main = find_main(people)
    main_name = main.name if main else None
    status = None if organisation.votes else status_badge(organisation.status)
    return Row(
        organisation.name,
        [role_text(organisation), status, main_name],
        callbacks.ShowOrganisation(organisation.id),
    )


def staff_row(organisation: Organisation, people: Sequence[Listing]) -> Row:
    """Return a row in which, on the web, staff can change the role, status and main person."""
    has_joined = any(listing.has_signed_in for listing in people)
    joined_key = "directory-joined-yes" if has_joined else "directory-joined-no"
    return Row(
        organisation.name,
        [
            _role_choice(organisation),
            _status_choice(organisation),
            _main_choice(organisation, people),
            Text(joined_key),
        ],
        callbacks.ShowOrganisation(organisation.id),
    )


def _role_choice(organisation: Organisation) -> Value:
    options = [
        Button(CLUSTER_ROLE_LABELS[role], callbacks.SetClusterRole(organisation.id, role))
        for role in CLUSTER_ROLES
        if role != organisation.details.cluster_role
    ]
    return Choice(role_text(organisation), options)


def _status_choice(organisation: Organisation) -> Value:
    options = [
        Button(STATUS_LABELS[status], callbacks.SetStatus(organisation.id, status))
        for status in OrganisationStatus
        if status is not organisation.status
    ]
    return Choice(status_badge(organisation.status), options)


def _main_choice(organisation: Organisation, people: Sequence[Listing]) -> Value:
    options = []
    for listing in people:
        if listing.name and not listing.is_main:
            label = Text.of("as-is", text=shorten_label(listing.name))
            options.append(Button(label, callbacks.MakeMain(listing.id, callbacks.Place.TABLE)))
    options.append(Button(Text("listing-add"), callbacks.NewListing(organisation.id)))
    main = find_main(people)
    if main is None:
        return Choice(None, options)
    return Choice(main.name or main.email, options)


_REASON_TEXT_KEYS = {
    Reason.NAMESAKE: "likely-namesake",
    Reason.FORMER_NAME: "likely-former-name",
    Reason.SIMILAR_NAME: "likely-similar-name",
    Reason.OTHER_LEGAL_FORM: "likely-other-legal-form",
    Reason.SPELLING: "likely-spelling",
    Reason.ABBREVIATION: "likely-abbreviation",
    Reason.PART_OF_NAME: "likely-part-of-name",
    Reason.SHARED_WORD: "likely-shared-word",
    Reason.EMAIL: "likely-email",
    Reason.PHONE: "likely-phone",
    Reason.PERSON: "likely-person",
    Reason.DOMAIN: "likely-domain",
    Reason.OTHER_TOWN: "likely-other-town",
    Reason.OTHER_DOMAIN: "likely-other-domain",
}


def describe_likely_match(match: Match) -> Text:
    """Name an organisation that may be the same one, with the reasons. Only staff may see this."""
    reasons = None
    for reason, value in match.reasons.items():
        shown = phone_text(value) if reason is Reason.PHONE else value
        text = Text.of(_REASON_TEXT_KEYS[reason], value=shown)
        if reasons:
            text = Text.of("likely-reasons", first=reasons, second=text)
        reasons = text
    return Text.of("likely-match", name=match.organisation.name, reasons=reasons)
