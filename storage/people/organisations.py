"""Storage of organisations."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterable
from datetime import datetime
from typing import Any

from bot.features.people.models import (
    Organisation,
    OrganisationDetails,
    OrganisationStatus,
    Participation,
)
from bot.features.people.organisations.rules import name_sort_key, normalise_name
from storage.sql import Repository, from_row

_MERGE_QUERIES = (
    "move_reports_on_open_action_items",
    "move_open_action_items",
    "move_announcement_recipients",
    "close_links_between_merged",
    "delete_responses_to_ended_links",
    "move_links",
    "move_projects",
    "move_project_participants",
    "move_documents",
    "move_open_review_comments",
    "delete_responses_answered_by_duplicate",
    "move_responses",
    "fill_upcoming_rsvps",
    "move_upcoming_rsvps",
    "copy_body_memberships",
    "delete_merged_body_memberships",
    "copy_open_poll_answers",
    "delete_merged_poll_answers",
    "move_import_tasks",
    "mark_organisation_merged",
)
"""The queries that merge one organisation into another, in the order in which they must run.

They do not move listings, and they leave closed records as they are.
"""


class OrganisationRepository(Repository):
    def add(self, details: OrganisationDetails, status: OrganisationStatus) -> int:
        """Insert an organisation and return its id. The caller checks that its INN is free."""
        return int(self._sql.value("insert_organisation", **_columns(details), status=status))

    def update_details(self, organisation_id: int, details: OrganisationDetails) -> None:
        """Overwrite all details. The caller must check that no other organisation has the INN."""
        self._sql.change("update_organisation_details", id=organisation_id, **_columns(details))

    def update_status(
        self, organisation_id: int, status: OrganisationStatus, reason: str | None = None
    ) -> None:
        params = {"id": organisation_id, "status": status, "reason": reason}
        self._sql.change("update_organisation_status", **params)

    def delete(self, organisation_id: int, now: datetime) -> None:
        """Mark an organisation as deleted and clear its details.

        The id and the names stay, because the activity log shows them.
        """
        self._sql.change("delete_organisation", id=organisation_id, at=now)

    def erase_values(self, organisation_id: int) -> None:
        """Delete its values in the columns that staff added, and erase them from the history."""
        self._sql.change("delete_cells_of_organisation", id=organisation_id)
        self._sql.change("erase_cell_changes", pattern=f"cell:{organisation_id}:%")

    def merge(self, duplicate_id: int, survivor_id: int, now: datetime) -> None:
        """Move bodies, links, projects and open tasks. The duplicate stays in closed records."""
        for query in _MERGE_QUERIES:
            self._sql.change(query, duplicate_id=duplicate_id, survivor_id=survivor_id, now=now)

    def list_answered_by_both(
        self, duplicate_id: int, survivor_id: int, now: datetime
    ) -> list[str]:
        """Return the titles of the polls and meetings in which a merge would drop an answer."""
        ids = {"duplicate_id": duplicate_id, "survivor_id": survivor_id}
        return [row[0] for row in self._sql.all("list_answered_by_both", **ids, now=now)]

    def is_relied_on(self, organisation_id: int) -> bool:
        """Return whether it has been on a roll, has answered anything, or is in charge of work."""
        return bool(self._sql.value("is_organisation_relied_on", id=organisation_id))

    def find_running_title(self, organisation_id: int, now: datetime) -> str | None:
        """Return the title of an open ballot or a running meeting that has it on its roll."""
        title: str | None = self._sql.value("find_running_title", id=organisation_id, now=now)
        return title

    def count_participation(self, organisation_id: int, *, since: datetime) -> Participation:
        rows = self._sql.list_of(
            "count_participation", Participation, id=organisation_id, since=since
        )
        return rows[0]

    def find(self, organisation_id: int) -> Organisation | None:
        """Return an organisation, even a merged or deleted one, as `get` and `get_many` do."""
        return self._sql.find("get_organisation", organisation_from_row, id=organisation_id)

    def find_by_inn(self, inn: str) -> Organisation | None:
        """Return the present or former participant that has this INN."""
        return self._sql.find("find_organisation_by_inn", organisation_from_row, inn=inn)

    def get(self, organisation_id: int) -> Organisation:
        return self._sql.get(
            "get_organisation", organisation_from_row, "directory-missing", id=organisation_id
        )

    def get_many(self, organisation_ids: Iterable[int]) -> dict[int, Organisation]:
        """Map those of the ids that exist to their organisations, with one statement."""
        ids = json.dumps(list(organisation_ids))
        found = self._sql.list_of("list_organisations_by_ids", organisation_from_row, ids=ids)
        return {organisation.id: organisation for organisation in found}

    def list_all(self) -> list[Organisation]:
        """Return present and former participants by name, without merged and deleted ones."""
        organisations = self._sql.load_once(
            "organisations", lambda: self._sql.list_of("list_organisations", organisation_from_row)
        )
        return sorted(organisations, key=lambda organisation: name_sort_key(organisation.name))

    def list_participants(self) -> list[Organisation]:
        """Return the present participants by name."""
        return [organisation for organisation in self.list_all() if organisation.is_participant]

    def list_voter_ids(self) -> list[int]:
        """Return the participants that have a vote, by name."""
        return [organisation.id for organisation in self.list_all() if organisation.votes]

    def list_merged(self) -> list[Organisation]:
        """Return the organisations that were merged into others."""
        return self._sql.list_of("list_merged_organisations", organisation_from_row)

    def list_names(self) -> dict[int, str]:
        """Return {id: name} of `list_all`, which is much quicker than loading the records."""
        rows = self._sql.all("list_organisation_names")
        by_name = sorted(rows, key=lambda row: name_sort_key(row["short_name"]))
        return {row["id"]: row["short_name"] for row in by_name}

    def list_former_names(self) -> dict[int, list[str]]:
        """Map ids to earlier short and full names, and those of organisations merged into them."""
        names: dict[int, list[str]] = {}
        for row in self._sql.all("list_former_names"):
            names.setdefault(row["id"], []).append(row["name"])
        return names

    def list_unreachable(self, channels: Iterable[str]) -> dict[int, str]:
        """Return {id: name} of the participants where nobody gets messages, ordered by name."""
        rows = self._sql.all("list_unreachable_organisations", channels=json.dumps([*channels]))
        rows.sort(key=lambda row: name_sort_key(row["name"]))
        return {row["id"]: row["name"] for row in rows}

    def list_for_person(self, person_id: int) -> list[Organisation]:
        """Return a person's organisations, even former participants, oldest listing first."""
        return self._sql.list_of(
            "list_organisations_for_person", organisation_from_row, person_id=person_id
        )

    def list_participants_for_person(self, person_id: int) -> list[Organisation]:
        """Return `list_for_person` without the former participants."""
        organisations = self.list_for_person(person_id)
        return [organisation for organisation in organisations if organisation.is_participant]

    def list_ids_for_person(self, person_id: int) -> list[int]:
        return [organisation.id for organisation in self.list_for_person(person_id)]

    def list_acting_ids(self, person_id: int) -> list[int]:
        """Return the participants for which a person is listed, other than as a contact."""
        return self.list_acting_ids_by_person([person_id])[person_id]

    def list_acting_ids_by_person(self, person_ids: Iterable[int]) -> dict[int, list[int]]:
        """Map each of these people to their `list_acting_ids`, with one statement."""
        acting_ids: dict[int, list[int]] = {person_id: [] for person_id in person_ids}
        people = json.dumps(list(acting_ids))
        for row in self._sql.all("list_acting_organisation_ids", person_ids=people):
            acting_ids[row["person_id"]].append(row["id"])
        return acting_ids

    def filter_answering(self, ids: Iterable[int], channels: Collection[str]) -> set[int]:
        """Return the participants with a representative who is reachable on these channels."""
        params = {"ids": json.dumps(list(ids)), "channels": json.dumps(list(channels))}
        return {row["id"] for row in self._sql.all("filter_answering_organisations", **params)}


def _columns(details: OrganisationDetails) -> dict[str, object]:
    return vars(details) | {"folded_name": normalise_name(details.short_name)}


def organisation_from_row(row: Any) -> Organisation:  # noqa: ANN401 - untyped database row
    return from_row(Organisation, row, details=from_row(OrganisationDetails, row))
