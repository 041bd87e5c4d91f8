"""Finds personal details and rewrites the stored text that repeats them."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Callable, Collection

from storage.sql import Repository

PROSE_COLUMNS = {
    "acquaintances": ("words",),
    "agenda_changes": ("agenda",),
    "agenda_items": ("title", "speaker", "reason"),
    "amendments": ("was", "becomes", "reason"),
    "announcements": ("html", "cancel_reason"),
    "applications": ("reason", "question", "reply"),
    "action_items": ("text",),
    "outbox_attempts": ("detail",),
    "outbox": ("body",),
    "changes": ("old_value", "new_value"),
    "document_uploads": ("note", "content"),
    "drafts": ("answers", "messages", "initial_answers"),
    "ended_mandates": ("reason",),
    "files": ("name",),
    "inquiries": ("text", "quoted", "letter_subject"),
    "inquiry_answers": ("text",),
    "links": ("subject", "contract_number"),
    "material_editions": ("name", "note"),
    "meeting_replies": ("source",),
    "meetings": ("reason",),
    "milestone_reports": ("note", "answer", "source"),
    "milestones": ("title", "yields"),
    "minutes": ("chair", "secretary", "counted"),
    "minutes_texts": ("text",),
    "organisation_history": ("reason",),
    "organisations": ("specialisation", "offers", "needs"),
    "powers": ("reason",),
    "project_roles": ("description",),
    "projects": ("title", "goal", "budget", "result", "needs"),
    "proposals": ("reason",),
    "representatives": ("source",),
    "result_reviews": ("reason",),
    "review_comments": ("quotation", "text", "explanation"),
    "review_responses": ("source",),
    "unaddressed": ("text", "messages", "speakers"),
}
"""Table -> the columns of free text, in which one person can mention another."""

_QUOTING_KINDS = frozenset(
    {
        *("comment answered", "document read"),
        *("inquiry", "inquiry answer", "inquiry answered"),
        *("application", "application replied", "amendment", "contact asked", "milestone report"),
        *("meeting", "meeting agenda", "decision worded", "dissent", "assignment", "assignments"),
    }
)
"""The kinds of message that pass on what somebody wrote."""

_MINUTES_TABLES = frozenset({"action_items", "agenda_items", "minutes", "minutes_texts"})
_NOT_APPROVED = (
    "COALESCE(meeting_id, 0) NOT IN (SELECT meeting_id FROM minutes WHERE approved_at IS NOT NULL)"
)


class PrivacyRepository(Repository):
    def list_details(self) -> defaultdict[int, list[str]]:
        """Return person id -> current and former names, telephone numbers and addresses."""
        details: defaultdict[int, list[str]] = defaultdict(list)
        for row in self._sql.all("list_personal_details"):
            details[row["person_id"]].append(row["value"])
        return details

    def list_current_details(self) -> list[str]:
        return [row["value"] for row in self._sql.all("list_current_details")]

    def is_known_to_cluster(self, person_id: int) -> bool:
        """Return whether the person ever had a mandate or role, or staff entered their details."""
        return bool(self._sql.value("is_known_to_cluster", person_id=person_id))

    def list_former_details(self, person_id: int) -> list[str]:
        return [row["value"] for row in self._sql.all("list_former_details", person_id=person_id)]

    def add_detail(self, person_id: int, value: str) -> None:
        """Remember another detail to search for when the person is erased."""
        self._sql.change("insert_former_detail", person_id=person_id, value=value)

    def set_successor(self, contact_id: int, successor_id: int) -> None:
        """Keep a blanked contact out of the erasure log until their successor is erased."""
        self._sql.change("set_contact_successor", id=contact_id, successor_id=successor_id)

    def list_duplicate_refs(self, person_id: int) -> list[str]:
        """Return the contacts without an account that are other records of this person."""
        return [row["ref"] for row in self._sql.all("list_duplicate_contacts", person_id=person_id)]

    def list_official_names(self) -> list[str]:
        """Return the names, titles and addresses of organisations, meetings and ballots."""
        return [row["value"] for row in self._sql.all("list_official_names") if row["value"]]

    def list_typed_attendees(self) -> dict[str, str]:
        """Return pseudonym -> name for the names that staff typed at check-in."""
        return dict(self._sql.all("list_typed_attendees"))

    def erase_typed_attendee(self, name: str) -> None:
        self._sql.change("erase_typed_attendee", name=name)

    def redact_copies(
        self,
        person_id: int,
        redact: Callable[[str], str],
        redact_distinctive: Callable[[str], str],
        staff_ids: Collection[int],
    ) -> None:
        """Rewrite generated notices and signatories, and discard affected pending spreadsheets.

        Other people's words are subject only to `redact_distinctive`. A sent receipt or notice to
        `staff_ids` that it would change is erased whole: it may quote more about the person.
        """
        if self._sql.value("has_had_meeting_role", person_id=person_id):
            for column in PROSE_COLUMNS["minutes"]:
                self._sql.rewrite_column("minutes", column, _NOT_APPROVED, redact)
        for row in self._sql.all("list_notices_to_redact", person_id=person_id):
            is_receipt = row["kind"] == "receipt"
            is_quoting = row["kind"] in _QUOTING_KINDS or (is_receipt and row["mentions_id"])
            body = redact_distinctive(row["body"]) if is_quoting else redact(row["body"])
            if body != row["body"]:
                is_detailed = row["finished_at"] and (is_receipt or row["person_id"] in staff_ids)
                is_erased = is_detailed and redact_distinctive(row["body"]) != row["body"]
                self._sql.change(
                    "update_delivery_body", id=row["id"], body="" if is_erased else body
                )
        for row in self._sql.all("list_parsed_uploads"):
            text = f" {json.loads(row['content'])}"  # as plain text, to find bare numbers too
            if redact(text) != text:
                self._sql.change("finish_upload", id=row["id"], state="dropped", organisations="[]")

    def redact_prose(self, redact: Callable[[str], str]) -> None:
        """Rewrite PROSE_COLUMNS, except in approved minutes, and delete affected searches."""
        for table, columns in PROSE_COLUMNS.items():
            where = _NOT_APPROVED if table in _MINUTES_TABLES else "TRUE"
            for column in columns:
                self._sql.rewrite_column(table, column, where, redact)
        for row in self._sql.all("list_all_searches"):
            if redact(row["words"].title()) != row["words"].title():
                self._sql.change("delete_search", id=row["id"])
