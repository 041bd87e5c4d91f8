"""Which organisations have answered a request, for requests of every kind."""

from __future__ import annotations

import json
from collections.abc import Collection
from datetime import datetime

from bot.features.people.organisations.rules import name_sort_key
from bot.framework.records.models import Contact, Response, Subject, Turnout
from storage.sql import EPOCH, Repository, from_micros


class ResponseRepository(Repository):
    """One response, given or awaited, for each request and organisation that it asks.

    Lists leave out the organisations that no longer take part.
    """

    def add_all(
        self, subject: Subject, organisation_ids: Collection[int], due_at: datetime
    ) -> None:
        """Await these organisations' responses; those already awaited get the new deadline."""
        ids = json.dumps([*organisation_ids])
        self._sql.change("upsert_responses", **subject._asdict(), ids=ids, due_at=due_at)

    def list_deadlines(self, *, after: datetime) -> dict[Subject, datetime]:
        """Return the deadline of each request that is due later, whether or not it is answered."""
        deadlines = {}
        for row in self._sql.all("list_request_deadlines", after=after):
            deadlines[Subject(row["subject_type"], row["subject_id"])] = from_micros(row["due_at"])
        return deadlines

    def move_deadline(self, subject: Subject, due_at: datetime) -> None:
        self._sql.change("update_request_deadline", **subject._asdict(), due_at=due_at)

    def keep_only(self, subject: Subject, organisation_ids: Collection[int]) -> None:
        """Stop awaiting all other organisations. Responses that were given stay."""
        ids = json.dumps([*organisation_ids])
        self._sql.change("delete_other_missing_responses", **subject._asdict(), ids=ids)

    def clear(self, subject: Subject, organisation_ids: Collection[int]) -> None:
        """Await these organisations' responses again, whoever gave them."""
        ids = json.dumps([*organisation_ids])
        self._sql.change("clear_responses", **subject._asdict(), ids=ids)

    def delete_all(self, subject: Subject) -> None:
        self._sql.change("delete_responses", **subject._asdict())

    def list_for(self, subject: Subject) -> list[Response]:
        return self._sql.list_of("list_responses", Response, **subject._asdict())

    def find(self, subject: Subject, organisation_id: int) -> Response | None:
        return self._sql.find(
            "find_response", Response, **subject._asdict(), organisation_id=organisation_id
        )

    def list_missing(self, organisation_ids: Collection[int], since: datetime) -> list[Response]:
        """Return the responses that these organisations owe, due from `since`, earliest first."""
        ids = json.dumps([*organisation_ids])
        return self._sql.list_of("list_missing_responses", Response, ids=ids, since=since)

    def list_given(self, organisation_ids: Collection[int], since: datetime) -> list[Response]:
        """Return the responses that these organisations gave, due from `since`, earliest first."""
        ids = json.dumps([*organisation_ids])
        return self._sql.list_of("list_given_responses", Response, ids=ids, since=since)

    def list_awaited_from(self, person_id: int, since: datetime = EPOCH) -> list[Response]:
        """Return the responses that a person's organisations owe, as `list_missing` does."""
        return self._sql.list_of(
            "list_responses_awaited_from", Response, person_id=person_id, since=since
        )

    def is_entered_for(self, person_id: int, subject: Subject) -> bool:
        """Return whether staff entered the response of one of the person's organisations."""
        return bool(
            self._sql.value("is_response_entered", **subject._asdict(), person_id=person_id)
        )

    def count_overdue(self, since: datetime, now: datetime) -> dict[Subject, int]:
        """Return how many responses are missing, for each record that was due in this period."""
        rows = self._sql.all("count_overdue_responses", since=since, now=now)
        return {Subject(row["subject_type"], row["subject_id"]): row["missing"] for row in rows}

    def list_turnouts(self, now: datetime) -> list[Turnout]:
        """Count the answers to each request that awaits some and is not overdue, by deadline."""
        return self._sql.list_of("list_response_turnouts", Turnout, now=now)

    def mark_answered(
        self,
        subject: Subject,
        organisation_id: int,
        person_id: int,
        now: datetime,
        *,
        is_entered: bool,
    ) -> bool:
        """Record an organisation's response, and return whether it is a new one.

        It is new if there was none, or if the organisation's own response replaces one that staff
        entered. Repeating an own response only updates who gave it and when, and returns False.
        """
        params = {"organisation_id": organisation_id, "person_id": person_id, "now": now}
        if not is_entered:
            self._sql.change("renew_own_response", **subject._asdict(), **params)
        changed_count = self._sql.change(
            "mark_response_given", **subject._asdict(), **params, is_entered=int(is_entered)
        )
        return changed_count > 0

    def clear_entered(self, subject: Subject, organisation_id: int) -> bool:
        """Take back a response that staff entered; return False if there is no such response."""
        params = {**subject._asdict(), "organisation_id": organisation_id}
        return bool(self._sql.change("clear_entered_response", **params))

    def count_asked_and_answered(self, subject: Subject) -> tuple[int, int]:
        [row] = self._sql.all("count_responses", **subject._asdict())
        return row["asked"], row["answered"]

    def count_to_remind(self, subject: Subject, *, since: datetime) -> int:
        """Count the missing responses; 0 if staff have reminded anybody since then."""
        return int(self._sql.value("count_responses_to_remind", **subject._asdict(), since=since))

    def mark_reminded(self, subject: Subject, at: datetime) -> None:
        self._sql.change("mark_responses_reminded", **subject._asdict(), at=at)

    def list_contacts(self, organisation_ids: Collection[int]) -> list[Contact]:
        """Return whom to call at each of these organisations, by the organisation's name."""
        contacts = self._sql.list_of(
            "list_call_contacts", Contact, ids=json.dumps([*organisation_ids])
        )
        return sorted(contacts, key=lambda contact: name_sort_key(contact.organisation))
