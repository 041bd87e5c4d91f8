"""The free texts of all records, in which an erasure looks for a person.

Erasure reaches every table, also a plug-in's. A text column that is added to one of `SOURCES` is
searched without being named here.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from bot.features.people.privacy.models import Finding, StoredText, TextPlace
from bot.framework.records.models import Subject
from storage.sql import Repository
from storage.table_schemas import describe_tables


@dataclass(frozen=True)
class Source:
    """How the rows of a table are shown. The fields are SQL about its row `t`."""

    subject_type: str
    """The type of the record on whose card the texts are."""
    subject_id: str = "t.id"
    condition: str = "1 = 1"
    """Which rows are searched."""
    owner_id: str = "NULL"
    """The organisation, if the texts are on its card, in its cells or in their history."""
    is_withdrawn: str = "0"
    """See `StoredText.is_withdrawn`."""


_IS_REMOTE_ITEM = "t.meeting_id IN (SELECT id FROM meetings WHERE is_remote = 1)"

SOURCES = {
    "organisations": Source("'organisation'", owner_id="t.id"),
    "register_cells": Source("'organisation'", "t.organisation_id", owner_id="t.organisation_id"),
    "changes": Source(
        "t.subject_type",
        "t.subject_id",
        condition="COALESCE(t.old_value, t.new_value) IS NOT NULL",
        owner_id="""CASE t.subject_type
            WHEN 'organisation' THEN t.subject_id
            WHEN 'listing' THEN (SELECT r.organisation_id FROM listings r WHERE r.id = t.subject_id)
        END""",
    ),
    "people": Source("'person'", condition="t.merged_into_id IS NULL"),
    "identities": Source("'person'", "t.person_id", "t.channel = 'email'"),
    "listings": Source("'listing'", condition="t.ended_at IS NULL"),
    "cluster_settings": Source("'cluster_profile'"),
    "bodies": Source("'body'"),
    "meetings": Source("CASE t.is_remote WHEN 1 THEN 'absentee_vote' ELSE 'meeting' END"),
    "agenda_items": Source(
        f"CASE WHEN {_IS_REMOTE_ITEM} THEN 'absentee_vote' ELSE 'agenda_item' END",
        f"CASE WHEN {_IS_REMOTE_ITEM} THEN t.meeting_id ELSE t.id END",
        condition="t.meeting_id NOT IN (SELECT meeting_id FROM minutes)",
    ),
    "ballots": Source("'ballot'", condition="t.opened_at IS NULL"),
    "polls": Source("'poll'"),
    "action_items": Source("'action_item'"),
    "reports": Source("'report'"),
    "announcements": Source(
        "'announcement'", is_withdrawn="CAST(t.cancel_reason IS NOT NULL AS INTEGER)"
    ),
    "inbox_items": Source("'inbox_item'", condition="t.state <> 'held'"),
    "inbox_answers": Source("'inbox_answer'"),
    "links": Source("'link'"),
    "projects": Source("'project'"),
    "ballot_comments": Source("'ballot'", "t.ballot_id"),
    "documents": Source("'document'"),
    "document_versions": Source("'document_version'"),
    "document_reviews": Source("'review'"),
    "review_comments": Source("'comment'"),
    "register_columns": Source("'register_column'"),
    "figure_requests": Source("'figure_request'"),
}
"""The tables that are searched. Opened ballots, decisions and issued minutes never change."""

_CODE_COLUMNS = {
    *("ref", "inn", "ogrn", "kpp", "folded_name"),
    *("file", "files", "email_ids", "field", "printing_limit"),
}
_SETTINGS_COLUMNS = {"name", "operator_name", "operator_address", "front_text"}
"""Those of `cluster_settings` that are edited under "Settings". The others are for papers."""
_CELL_FIELD = re.compile(r"cell:(?P<organisation_id>\d+):")
"""How the history of a column names a cell."""
_STORED_CHOICE = re.compile(r"[a-z_]*")
"""The value of an enum, such as "hall", which is nobody's surname."""


class TextRepository(Repository):
    def list_all(self) -> list[StoredText]:
        """Return every text that is not empty, with one query for each table."""
        texts: list[StoredText] = []
        own_columns = {row["id"]: row for row in self._sql.all("list_own_columns")}
        for table, source in SOURCES.items():
            select = f"""
                SELECT t.*, {source.subject_type} AS shown_type, {source.subject_id} AS shown_id,
                    {source.owner_id} AS card_owner_id, {source.is_withdrawn} AS is_withdrawn
                FROM {table} t WHERE {source.condition} ORDER BY shown_id
            """  # noqa: S608 - constants
            for row in self._sql.all_unnamed(select):
                texts += _read_texts(table, row, own_columns)
        return texts

    def replace(self, place: TextPlace, text: str | None) -> None:
        """Overwrite a text. This writes no history."""
        condition = " AND ".join(f"{column} = :{column}" for column in place.row_key)
        update = f"UPDATE {place.table} SET {place.column} = :text WHERE {condition}"  # noqa: S608 - from the schema
        self._sql.change_unnamed(update, text=text, **place.row_key)

    def add_findings(self, findings: Iterable[Finding]) -> None:
        rows = [{**each.subject._asdict(), "fingerprint": each.fingerprint} for each in findings]
        self._sql.change("insert_erasure_findings", rows=json.dumps(rows))

    def list_findings(self) -> set[Finding]:
        rows = self._sql.all("list_erasure_findings")
        return {
            Finding(Subject(row["subject_type"], row["subject_id"]), row["fingerprint"])
            for row in rows
        }

    def find_last_finding_id(self) -> int | None:
        """Return None if staff have nothing to judge."""
        last_id: int | None = self._sql.value("find_last_erasure_finding")
        return last_id

    def delete_findings(self, last_id: int) -> bool:
        """Delete the findings up to this one, and return whether there were any."""
        return self._sql.change("delete_erasure_findings", last_id=last_id) > 0


def _read_texts(table: str, row: Any, own_columns: Mapping[int, Any]) -> Iterator[StoredText]:  # noqa: ANN401 - a database row
    schema = describe_tables()[table]
    subject = Subject(row["shown_type"], row["shown_id"])
    owner_id = row["card_owner_id"]
    history_of = None
    label = None
    is_imported = False
    if table == "register_cells":
        label = own_columns[row["column_id"]]["name"]
        is_imported = bool(own_columns[row["column_id"]]["is_imported_text"])
    if table == "changes":
        history_of = subject
        if cell := _CELL_FIELD.match(row["field"] or ""):
            owner_id = int(cell["organisation_id"])
            subject = Subject("organisation", owner_id)
    party_ids = {row[column] for column in schema.list_references_to("organisations")}
    if subject.type == "organisation":
        party_ids.add(subject.id)
    row_key = {column: row[column] for column in schema.key_columns}
    for column in schema.text_columns:
        text = row[column] or ""
        is_choice = _STORED_CHOICE.fullmatch(text) and not is_imported
        if not text or is_choice or column in _CODE_COLUMNS:
            continue
        is_setting = table == "cluster_settings" and column in _SETTINGS_COLUMNS
        yield StoredText(
            text=text,
            place=TextPlace(table, column, row_key),
            subject=Subject("cluster", subject.id) if is_setting else subject,
            history_of=history_of,
            label=label,
            owner_id=owner_id,
            party_ids=party_ids,
            is_imported=is_imported,
            is_withdrawn=bool(row["is_withdrawn"]),
        )
