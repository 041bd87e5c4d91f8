"""The parts of an organisation's card, and its rows in lists."""

from __future__ import annotations

from collections.abc import Sequence

from bot.features.people import callbacks
from bot.features.people.listings.rules import find_main
from bot.features.people.models import Listing, Organisation, OrganisationStatus
from bot.features.people.organisations.rules import CLUSTER_ROLES
from bot.framework.chat_layout import shorten_label
from bot.framework.screen import Button, Choice, Facts, Row, Status, StatusTone, Text, Value

_TONES: dict[OrganisationStatus, StatusTone] = {
    OrganisationStatus.VOTES: "good",
    OrganisationStatus.OBSERVES: "neutral",
    OrganisationStatus.FORMER: "bad",
}


def status_badge(status: OrganisationStatus) -> Status:
    return Status(Text(f"organisation-status-{status}"), _TONES[status])


def role_text(organisation: Organisation) -> Text | None:
    role = organisation.details.cluster_role
    return Text(f"cluster-role-{role}") if role else None


def card_facts(organisation: Organisation, *, is_insider: bool) -> Facts:
    """Only staff and its own people see the reason for its status and its share of output."""
    details = organisation.details
    has_full_name = details.full_name != details.short_name
    return Facts(
        {
            "label-organisation_full_name": details.full_name if has_full_name else None,
            "label-organisation_status": status_badge(organisation.status),
            "label-organisation_reason": organisation.status_reason if is_insider else None,
            "label-organisation_cluster_role": role_text(organisation),
            "label-organisation_specialisation": details.specialisation,
            "label-organisation_offers": details.offers,
            "label-organisation_needs": details.needs,
            "label-organisation_partner_contact": details.partner_contact,
            "label-organisation_address": details.address,
            "label-organisation_cluster_share": details.cluster_share if is_insider else None,
            "label-organisation_inn": details.inn,
            "label-organisation_ogrn": details.ogrn,
            "label-organisation_kpp": details.kpp,
        }
    )


def describe(organisation: Organisation) -> Text:
    """Tell it from a namesake."""
    inn = organisation.details.inn
    return Text.of(
        "organisation-with-inn" if inn else "organisation-without-inn",
        name=organisation.name,
        inn=inn,
    )


def member_row(organisation: Organisation, people: Sequence[Listing]) -> Row:
    main = find_main(people)
    status = None if organisation.votes else status_badge(organisation.status)
    return Row(
        organisation.name,
        [role_text(organisation), status, main.name if main else None],
        callbacks.ShowOrganisation(organisation.id),
    )


def staff_row(organisation: Organisation, people: Sequence[Listing]) -> Row:
    """On the web, the role, the status and the main representative can be changed in the row."""
    has_joined = any(each.has_signed_in for each in people)
    return Row(
        organisation.name,
        [
            _role_choice(organisation),
            _status_choice(organisation),
            _main_choice(organisation, people),
            Text("directory-joined-yes" if has_joined else "directory-joined-no"),
        ],
        callbacks.ShowOrganisation(organisation.id),
    )


def _role_choice(organisation: Organisation) -> Value:
    options = [
        Button(Text(f"cluster-role-{role}"), callbacks.SetClusterRole(organisation.id, role))
        for role in CLUSTER_ROLES
        if role != organisation.details.cluster_role
    ]
    return Choice(role_text(organisation), options)


def _status_choice(organisation: Organisation) -> Value:
    options = [
        Button(Text(f"organisation-status-{status}"), callbacks.SetStatus(organisation.id, status))
        for status in OrganisationStatus
        if status is not organisation.status
    ]
    return Choice(status_badge(organisation.status), options)


def _main_choice(organisation: Organisation, people: Sequence[Listing]) -> Value:
    options = [
        Button(
            Text.of("as-is", text=shorten_label(each.name)),
            callbacks.MakeMain(each.id, callbacks.Place.TABLE),
        )
        for each in people
        if each.name and not each.is_main
    ]
    main = find_main(people)
    add = Button(Text("listing-add"), callbacks.NewListing(organisation.id))
    return Choice(main.name or main.email if main else None, [*options, add])
