"""Finds a person's rows by the schema, and erases them."""

from __future__ import annotations

import json
from collections.abc import Callable, Collection
from datetime import datetime
from functools import cache
from typing import Any

from bot.features.people.models import KnownPerson, Person
from bot.features.people.organisations.contact_line import PersonalDetail
from storage.files import FileRepository
from storage.people.import_erasure import ImportErasure
from storage.sql import Repository, from_row
from storage.table_schemas import describe_tables

DELETE = None
_SET_ENDED_AT = "ended_at = COALESCE(ended_at, :now)"
_BLANK_MESSAGE = """body = '', finished_at = COALESCE(finished_at, :now),
    state = CASE WHEN state IN ('ready', 'sending') THEN 'cancelled' ELSE state END"""

ERASURE: dict[tuple[str, str], str | None] = {
    ("applications", "person_id"): """answers = '{}', reason = NULL,
        status = CASE status WHEN 'pending' THEN 'withdrawn' ELSE status END,
        closed_at = COALESCE(closed_at, :now)""",
    ("consents", "person_id"): "withdrawn_at = COALESCE(withdrawn_at, :now)",
    ("drafts", "person_id"): DELETE,
    ("files", "owner_id"): "owner_id = NULL, is_from_outsider = 0",
    ("files", "sender_id"): "sender_id = NULL",
    ("former_details", "person_id"): DELETE,
    ("identities", "person_id"): DELETE,
    ("import_tasks", "person_id"): DELETE,
    ("imports", "sent_by"): DELETE,
    ("inbox_items", "person_id"): DELETE,
    ("listings", "person_id"): f"""name = NULL, position = NULL, phone = NULL, power_number = NULL,
        power_date = NULL, power_until = NULL, power_scan = NULL, unconfirmed_email = NULL,
        {_SET_ENDED_AT}""",
    ("cards", "person_id"): DELETE,
    ("meeting_guests", "person_id"): DELETE,
    ("organisers", "person_id"): _SET_ENDED_AT,
    ("outbox", "mentions_id"): _BLANK_MESSAGE,
    ("outbox", "person_id"): DELETE,
    ("people", "id"): "name = NULL, full_name = NULL, erased_at = COALESCE(erased_at, :now)",
    ("text_targets", "person_id"): DELETE,
    ("typed_messages", "person_id"): DELETE,
}
"""What the erasure of a person does to the rows that name them.

A key is (table, column that names the person). Its value is DELETE, or the SQL assignments that
clear such a row. All other rows stay, and name a person who no longer has a name or an address.
"""

AUTHORED_TABLES = {"reports": "report", "review_comments": "comment"}
"""The tables of people's own words whose author only the history names, with their record types."""

_TITLE_QUERIES = {
    "organisation": "SELECT short_name FROM organisations WHERE id = t.organisation_id",
    "meeting": "SELECT title FROM meetings WHERE id = t.meeting_id",
    "ballot": "SELECT question FROM ballots WHERE id = t.ballot_id",
}


@cache
def list_references() -> dict[tuple[str, str], list[str]]:
    """Map each (table, column) that names a person to all the columns of its table.

    These are `people.id` and the foreign keys to it.
    """
    references = {("people", "id"): describe_tables()["people"].columns}
    for table, schema in describe_tables().items():
        for column in schema.list_references_to("people"):
            references[table, column] = schema.columns
    return references


def _from_where(table: str, column: str) -> str:
    """Return the SQL that selects the rows of the people in the JSON array `:ids`."""
    return f"FROM {table} t WHERE t.{column} IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))"  # noqa: S608 - from the schema


class PrivacyRepository(Repository):
    def list_known(self) -> list[KnownPerson]:
        """Return everybody whose data can be erased, by name."""
        return self._sql.list_of("list_known_people", KnownPerson)

    def list_accounts(self, person_id: int) -> list[Person]:
        """Return a person and all the records that an emailed code proved to be theirs."""
        return self._sql.list_of("list_joined_people", Person, id=person_id)

    def list_details(self, ids: Collection[int]) -> list[PersonalDetail]:
        """Return these people's names, emails and telephones, with those in their history."""
        return self._sql.list_of("list_personal_details", PersonalDetail, ids=json.dumps([*ids]))

    def list_organisation_ids(self, ids: Collection[int]) -> list[int]:
        """Return the organisations that have ever listed these people, with their duplicates."""
        rows = self._sql.all("list_organisations_that_listed", ids=json.dumps([*ids]))
        return [row["id"] for row in rows]

    def list_details_of_others(self, ids: Collection[int]) -> list[tuple[int, PersonalDetail]]:
        """Return (organisation id, detail) for all other listed people; the id is 0 for staff."""
        rows = self._sql.all("list_details_of_others", ids=json.dumps([*ids]))
        return [(row["organisation_id"], from_row(PersonalDetail, row)) for row in rows]

    def list_unused_records(self, organisation_ids: Collection[int]) -> list[Person]:
        """Return these organisations' former people who never signed in and have no role now."""
        return self._sql.list_of("list_unused_records", Person, ids=json.dumps([*organisation_ids]))

    def list_organisation_ids_with_erasure(self) -> set[int]:
        """Return the organisations for which an erased person was listed."""
        return {row["id"] for row in self._sql.all("list_organisations_with_erasure")}

    def rewrite_import_quotes(self, rewrite: Callable[[str], str]) -> None:
        """Pass what the tasks of imports quote through a function, which must leave JSON valid."""
        for row in self._sql.all("list_import_task_notes"):
            note = rewrite(row["note"])
            if note != row["note"]:
                self._sql.change("update_import_task_note", id=row["id"], note=note)

    def erase_change(self, change_id: int) -> None:
        self._sql.change("erase_one_change", id=change_id)

    def list_rows(self, table: str, column: str, ids: Collection[int]) -> list[dict[str, Any]]:
        """Return the whole rows in which a column of `list_references` names one of these people.

        For `organisation_id`, `meeting_id` and `ballot_id`, a row also has `organisation`,
        `meeting` and `ballot` with the title.
        """
        columns = list_references()[table, column]
        selected = []
        for name, title_query in _TITLE_QUERIES.items():
            if f"{name}_id" in columns:
                selected.append(f"({title_query}) AS {name}")
        selected.append("t.*")
        order = f"t.{columns[0]}, t.{columns[1]}"
        select = f"SELECT {', '.join(selected)} {_from_where(table, column)} ORDER BY {order}"
        rows = self._sql.all_unnamed(select, ids=json.dumps(list(ids)))
        return [dict(row) for row in rows]

    def list_authored(self, table: str, ids: Collection[int]) -> list[dict[str, Any]]:
        """Return what these people wrote themselves in one of AUTHORED_TABLES, and when."""
        select = f"""
            SELECT ({_TITLE_QUERIES["organisation"]}) AS organisation, c.at, t.html
            FROM {table} t JOIN changes c ON c.subject_id = t.id
            WHERE c.subject_type = :type AND c.action = 'created' AND t.is_entered = 0
                AND c.author_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
            ORDER BY t.id
        """  # noqa: S608 - constants
        rows = self._sql.all_unnamed(select, type=AUTHORED_TABLES[table], ids=json.dumps([*ids]))
        return [dict(row) for row in rows]

    def count_rows(self, table: str, column: str, ids: Collection[int]) -> int:
        """Return how many rows `list_rows` would give."""
        select = f"SELECT COUNT(*) {_from_where(table, column)}"
        row = self._sql.all_unnamed(select, ids=json.dumps(list(ids)))[0]
        return int(row[0])

    def count_journal_entries(self, ref: str) -> int:
        return int(self._sql.value("count_journal_entries_with_ref", pattern=f'%"{ref}"%'))

    def erase(self, person_id: int, now: datetime, *, scans: Collection[str] = ()) -> None:
        """Erase a person's data: apply ERASURE, and clear the history and messages about them.

        Repeating it changes nothing.

        The files that the person sent, and `scans`, are deleted unless another record has them.

        Source: 152-FZ, art. 21.
        """
        references = [row["reference"] for row in self.list_rows("files", "owner_id", [person_id])]
        for row in self._sql.all("list_inbox_files_of_person", id=person_id):
            references += row["files"].split()
        self._sql.change("keep_outsider_file_sizes_for_person", person_id=person_id)
        ImportErasure(self._sql).delete_of_person(person_id)
        self._sql.change("erase_history_of_inbox_items", id=person_id)
        self._sql.change("erase_history_of_person", id=person_id)
        self._sql.change("erase_unconfirmed_copies_of_email", id=person_id)
        self._sql.change("erase_history_of_unconfirmed_copies", id=person_id)
        self._sql.change("erase_invitation_takers", id=person_id)
        self._sql.change("detach_cards_that_mention_person", id=person_id)
        self._sql.change("delete_messages_about_person", id=person_id)
        for (table, column), assignments in ERASURE.items():
            if assignments is DELETE:
                action = f"DELETE FROM {table}"  # noqa: S608 - constants
            else:
                action = f"UPDATE {table} SET {assignments}"  # noqa: S608 - constants
            self._sql.change_unnamed(f"{action} WHERE {column} = :id", id=person_id, now=now)
        FileRepository(self._sql).delete_unused([*references, *scans])
