"""The figures, columns and rows of the register."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from bot.features.people import callbacks
from bot.features.people.labels import CLUSTER_ROLE_LABELS, STATUS_LABELS
from bot.features.people.listings.rules import find_main, has_anybody_joined
from bot.features.people.listings.views import describe_phone
from bot.features.people.models import Listing, Organisation, OrganisationStatus
from bot.features.people.organisations import views
from bot.features.people.organisations.rules import CLUSTER_ROLES
from bot.framework.screen import (
    Button,
    Choice,
    Column,
    Figure,
    Heading,
    Row,
    Status,
    Text,
    Value,
    by_channel,
    joined,
    lines,
)

NAME_COLUMN = Column(Text("directory-organisation"))
MAIN_PERSON_COLUMN = Column(Text("listing-role-main"), is_main=False)
MEMBER_COLUMNS = (
    NAME_COLUMN,
    Column(Text("directory-specialisation"), is_main=False),
    Column(Text("listing-role-representative"), is_main=False),
)
STAFF_COLUMNS = (
    NAME_COLUMN,
    MAIN_PERSON_COLUMN,
    Column(Text("label-organisation_cluster_role")),
    Column(Text("label-organisation_status")),
    Column(Text("directory-joined"), is_main=False),
)


def heading(participants: Sequence[Organisation], chosen_filter: Text | None) -> Heading:
    """Return the title. A chat has no figures, so there it gives the size of the register."""
    title = Text("menu-participants")
    if not participants:
        return Heading(title)
    total = len(participants)
    votes = views.describe_votes(sum(organisation.votes for organisation in participants), total)
    return Heading(
        by_channel(chat=Text.of("directory-title", count=total), elsewhere=title),
        summary=by_channel(chat=chosen_filter or votes),
    )


def name_row(organisation: Organisation) -> Row:
    status = None if organisation.is_participant else STATUS_LABELS[organisation.status]
    link = callbacks.ShowOrganisation(organisation.id)
    return Row(organisation.name, link=link, lead=views.avatar(organisation), status=status)


def size_figure(participants: Sequence[Organisation]) -> Figure:
    total = len(participants)
    voting_count = sum(organisation.votes for organisation in participants)
    unit = Text.of("directory-organisations", count=total)
    return Figure(Text("directory-size"), total, unit, views.describe_votes(voting_count, total))


def joined_figure(
    participants: Sequence[Organisation], people: Mapping[int, Sequence[Listing]]
) -> Figure:
    """Count the participants of which somebody has signed in."""
    total = len(participants)
    count = sum(has_anybody_joined(people.get(each.id, ())) for each in participants)
    of_total = Text.of("of-total", total=total)
    return Figure(Text("directory-joined"), count, of_total, done=count, total=total)


def member_row(organisation: Organisation, people: Sequence[Listing]) -> Row:
    """Return a row with only what the organisation's card shows to other participants."""
    observer = None
    if not organisation.votes:
        observer = STATUS_LABELS[organisation.status]
    note = joined(views.role_text(organisation), observer, views.inn_text(organisation))
    representative = None
    main = find_main(people)
    if main and main.name:
        representative = lines(main.name, main.position)
    return Row(
        lines(organisation.name, note),
        [organisation.details.specialisation, representative],
        callbacks.ShowOrganisation(organisation.id),
        lead=views.avatar(organisation),
    )


def staff_row(organisation: Organisation, people: Sequence[Listing]) -> Row:
    """Return a row in which, on the web, staff can change the main person, role and status."""
    return Row(
        lines(organisation.name, views.inn_text(organisation)),
        [
            main_choice(organisation, people),
            role_choice(organisation),
            status_choice(organisation),
            _describe_joining(organisation, people),
        ],
        callbacks.ShowOrganisation(organisation.id),
        lead=views.avatar(organisation),
    )


def _describe_joining(organisation: Organisation, people: Sequence[Listing]) -> Value:
    if not organisation.is_participant:
        return None
    if has_anybody_joined(people):
        return Text("directory-joined-yes")
    return Status(Text("directory-joined-no"), "warning")


def role_choice(organisation: Organisation) -> Choice:
    options = []
    for role in CLUSTER_ROLES:
        if role != organisation.details.cluster_role:
            callback = callbacks.SetClusterRole(organisation.id, role)
            options.append(Button(CLUSTER_ROLE_LABELS[role], callback))
    label = views.role_text(organisation) or Text("directory-no-role")
    return Choice(label, options, anchor=f"role{organisation.id}")


def status_choice(organisation: Organisation) -> Choice:
    """Give a badge only to the few without a vote, so that they stand out."""
    options = []
    for status in OrganisationStatus:
        if status is not organisation.status:
            callback = callbacks.SetStatus(organisation.id, status)
            options.append(Button(STATUS_LABELS[status], callback))
    label: Value = STATUS_LABELS[organisation.status]
    if not organisation.votes:
        label = Status(label)
    return Choice(label, options, anchor=f"status{organisation.id}")


def main_choice(organisation: Organisation, people: Sequence[Listing]) -> Choice:
    """Name the main representative, and below them the colleagues, whom the search then finds."""
    options = []
    colleague_names = []
    for listing in people:
        if listing.name and not listing.is_main:
            colleague_names.append(listing.name)
            label = Text.of("as-is", text=listing.name)
            options.append(Button(label, callbacks.MakeMain(listing.id, callbacks.Place.TABLE)))
    options.append(Button(Text("listing-add"), callbacks.NewListing(organisation.id)))

    colleagues = None
    if colleague_names:
        colleagues = Text.of("directory-colleagues", names=", ".join(colleague_names))
    main = find_main(people)
    if main is None:
        return Choice(lines(Text("directory-no-main"), colleagues), options)
    return Choice(lines(main.name_or_email, joined(describe_phone(main), colleagues)), options)
