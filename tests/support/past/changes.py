"""What can change after a record has closed, and which differences product rule 3 then allows."""

from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import dataclass, replace
from datetime import date
from functools import partial
from zoneinfo import ZoneInfo

from bot.features.bodies import forms as body_forms
from bot.features.home import time_zone
from bot.features.people.listings.services import end_listing, list_person
from bot.features.people.models import (
    ListingDetails,
    ListingRole,
    Organisation,
    OrganisationDetails,
    OrganisationStatus,
)
from bot.features.people.organisations import services as organisations
from bot.framework.forms.questions import to_picked
from bot.framework.records.editing import edit_record
from bot.framework.request import Request
from tests.support.past.places import Kind

MARK = "ъь"
"""What every new name or title has, and nothing else. It keeps the order of names."""

BUT_MINUTES = (Kind.SCREEN, Kind.CITATION, Kind.PAPER)
"""Where the same person or organisation may appear under a new name."""


@dataclass(frozen=True)
class Change:
    make: Callable[[Request], None]
    """Makes the change as an organiser."""
    marks: Collection[Kind] = ()
    """Where a name with the `MARK` may appear."""
    changes_present: bool = True
    """Whether a paper about today's cluster has reason to differ."""


def _execute(request: Request, statement: str) -> None:
    request.store.sql._connection.execute(statement)


def _change_zone(request: Request, key: str) -> None:
    time_zone.change(request, ZoneInfo(key))


def _change_zone_twice(request: Request) -> None:
    _change_zone(request, "America/New_York")
    _change_zone(request, "Asia/Kamchatka")


def _rename_organisations(request: Request) -> None:
    for organisation in request.store.organisations.list_participants():
        details = organisation.details
        renamed = replace(
            details, short_name=details.short_name + MARK, full_name=details.full_name + MARK
        )
        organisations.update_details(request, organisation, renamed)


def _rename_people(request: Request) -> None:
    """Mark each name near its end. The last letters stay, since they tell a surname."""
    for table, column in (("people", "name"), ("people", "full_name"), ("listings", "name")):
        cut = f"length({column}) - 4"
        marked = f"substr({column}, 1, {cut}) || '{MARK}' || substr({column}, {cut} + 1)"
        _execute(request, f"UPDATE {table} SET {column} = {marked}")


def _change_positions(request: Request) -> None:
    _execute(
        request,
        "UPDATE listings SET position = 'Советник', power_number = '77', "
        f"power_date = '{date(2020, 1, 1)}', power_until = '{date(2021, 1, 1)}'",
    )


def _rename_bodies(request: Request) -> None:
    for body in request.store.bodies.list_all():
        if body.name:
            edit_record(request, body, {body_forms.NAME: body.name + MARK})


def _change_rules(request: Request) -> None:
    rules = {
        body_forms.QUORUM: "two_thirds",
        body_forms.THRESHOLD: "unanimous",
        body_forms.BASE: "eligible",
        body_forms.LEGAL_FORCE: "statutory",
        body_forms.NOTICE_DAYS: "60",
        body_forms.BALLOT_DAYS: "20",
    }
    for body in request.store.bodies.list_all():
        edit_record(request, body, rules)


def _change_country(request: Request) -> None:
    request.app.cluster.save(request.store, replace(request.app.cluster.get(), country="DE"))


def _rename_cluster(request: Request) -> None:
    settings = request.app.cluster.get()
    request.app.cluster.save(request.store, replace(settings, name=settings.name + MARK))


def _list_others(request: Request) -> list[Organisation]:
    """Return the voters but the first two, for one of which the reading member acts."""
    voter_ids = sorted(request.store.organisations.list_voter_ids())[2:]
    return list(request.store.organisations.get_many(voter_ids).values())


def _set_status(request: Request, status: OrganisationStatus) -> None:
    for organisation in _list_others(request):
        organisations.set_status(request, organisation, status, "По заявлению")


def _admit(request: Request) -> None:
    details = OrganisationDetails(full_name="ООО «Новичок»", short_name="ООО «Новичок»")
    organisations.add_organisation(request, details, OrganisationStatus.VOTES)


def _merge(request: Request) -> None:
    first, second, *_, last_but_one, last = _list_others(request)
    organisations.merge(request, first, last)
    organisations.merge(request, last_but_one, second)


def _replace_representatives(request: Request) -> None:
    for organisation in _list_others(request):
        for listing in request.store.listings.list_for(organisation.id):
            end_listing(request, listing)
        details = ListingDetails(name=f"Преемников {organisation.id}")
        list_person(request, organisation.id, ListingRole.MAIN, details)


def _change_members(request: Request) -> None:
    members = to_picked([organisation.id for organisation in _list_others(request)[-2:]])
    for body in request.store.bodies.list_all():
        if body.name:
            edit_record(request, body, {body_forms.MEMBERS: members})


CHANGES = {
    "a zone to the west": Change(
        partial(_change_zone, key="Pacific/Honolulu"), changes_present=False
    ),
    "two changes of the zone": Change(_change_zone_twice),
    "the name of the cluster": Change(_rename_cluster, [Kind.PAPER]),
    "the country": Change(_change_country),
    "names of organisations": Change(_rename_organisations, BUT_MINUTES),
    "names of people": Change(_rename_people, BUT_MINUTES),
    "positions and powers of attorney": Change(_change_positions),
    "names of bodies": Change(_rename_bodies),
    "rules of bodies": Change(_change_rules),
    "members of bodies": Change(_change_members),
    "a newcomer": Change(_admit),
    "voters become observers": Change(partial(_set_status, status=OrganisationStatus.OBSERVES)),
    "voters leave": Change(partial(_set_status, status=OrganisationStatus.FORMER)),
    "a merge": Change(_merge),
    "new representatives": Change(_replace_representatives),
}
