"""The groups of roles and the grants in which the expectations are written."""

from __future__ import annotations

from dataclasses import dataclass

from tests.support.crawl.roles import Role

EVERYBODY = set(Role)
STAFF = {Role.ORGANISER, Role.SECOND_ORGANISER}
COLLEAGUES = {Role.MAIN, Role.DEPUTY}
OWN_PEOPLE = COLLEAGUES | {Role.CONTACT}
THIRD_PEOPLE = {Role.THIRD_MEMBER, Role.SECRETARY}
VOTERS = COLLEAGUES | THIRD_PEOPLE | {Role.EMAIL_MEMBER}
MEMBERS = VOTERS | {Role.OBSERVER}
"""Those who act for a participant. A contact is only informed, and may answer."""
MAIN_REPRESENTATIVES = MEMBERS - {Role.DEPUTY, Role.SECRETARY}
INFORMED = MEMBERS | {Role.CONTACT}
INSIDERS = STAFF | INFORMED
OFFICERS = {Role.CHAIR, Role.SECRETARY}
GUESTS = {Role.CHAIR, Role.GUEST}

MY_ORGANISATION = "SELECT organisation_id FROM listings WHERE person_id = :me AND ended_at IS NULL"


@dataclass(frozen=True)
class Grant:
    """The right to change rows of a table."""

    roles: set[Role]
    own: str = ""
    """A key of `OWNED`: only rows about the person's own object of this type. "" is any row."""
    column: str = ""
    """The column that names the object, if it is not `<own>_id`."""


BY_STAFF = Grant(STAFF)
BY_SELF = Grant(EVERYBODY, "person")
BY_MEMBERS = Grant(MEMBERS, "organisation")
BY_MAIN = Grant(MAIN_REPRESENTATIVES, "organisation")
BY_OFFICERS = Grant(OFFICERS, "meeting")
BY_TELLERS = Grant(OFFICERS, "ballot")
BY_ITEM_OFFICERS = Grant(OFFICERS, "agenda_item")
BY_VOTERS = Grant(VOTERS, "organisation")
BY_INFORMED = Grant(INFORMED, "organisation")
BY_INVITEE = Grant(EVERYBODY, "inviter", "organisation_id")
