"""Applications: one row per submission, decided at most once."""

from __future__ import annotations

import json
from collections.abc import Mapping
from datetime import datetime
from typing import Any

from bot.people.application_review.rules import RelatedRecords
from bot.people.applications.rules import (
    RATE_LIMIT_WINDOW,
    UNSUCCESSFUL_ANSWERS_TTL,
    Application,
    ApplicationKind,
    ApplicationStatus,
    UnansweredApplication,
)
from bot.people.organisations.rules import normalise_name
from storage.rate_limits import RateLimitRepository
from storage.sql import Repository, from_micros, from_row


class ApplicationRepository(Repository):
    def add(
        self,
        kind: ApplicationKind,
        person_id: int,
        *,
        inn: str | None,
        answers: Mapping[str, str],
        now: datetime,
        organisation_id: int | None = None,
    ) -> int | None:
        """Save an application and return its id; None if the person has a pending one."""
        return self._sql.insert(
            "insert_application",
            kind=kind,
            person_id=person_id,
            organisation_id=organisation_id,
            inn=inn,
            answers=json.dumps(dict(answers), ensure_ascii=False),
            sent_at=now,
        )

    def get(self, application_id: int) -> Application:
        return self._sql.get(
            "get_application", _application_from_row, "application-none", id=application_id
        )

    def find_latest_for_person(self, person_id: int) -> Application | None:
        return self._sql.find(
            "find_latest_application_for_person", _application_from_row, person_id=person_id
        )

    def list_for_person(self, person_id: int) -> list[Application]:
        """Return all of a person's applications, oldest first."""
        return self._sql.list_of(
            "list_applications_for_person", _application_from_row, person_id=person_id
        )

    def list_accepted(self, organisation_id: int) -> list[Application]:
        """Return an organisation's accepted membership applications, oldest first."""
        params = {"organisation_id": organisation_id}
        return self._sql.list_of("list_accepted_applications", _application_from_row, **params)

    def get_related_records(self, application: Application) -> RelatedRecords:
        """Return any earlier refusal, and up to five competing applications and duplicates each.

        A request to join gets only the refusal.
        """
        inn, answers = application.inn, application.answers
        refused = self._sql.value("was_application_refused_before", inn=inn, id=application.id)
        if application.kind is ApplicationKind.JOINING:
            return RelatedRecords(bool(refused), ())
        competing = self._sql.list_of(
            "list_competing_applications", _application_from_row, inn=inn, id=application.id
        )
        name = normalise_name(answers.get("short_name", ""))
        ogrn = answers.get("ogrn", "")
        duplicates = self._sql.all(
            "list_duplicate_organisations", inn=inn or "", ogrn=ogrn, folded_name=name
        )
        own_id = application.organisation_id
        names = tuple(row["short_name"] for row in duplicates if row["id"] != own_id)
        return RelatedRecords(bool(refused), names, tuple(competing))

    def list_pending(self) -> list[Application]:
        """Return the undecided applications, oldest first."""
        return self._sql.list_of("list_pending_applications", _application_from_row)

    def list_pending_join_requests(self, organisation_id: int) -> list[Application]:
        params = {"organisation_id": organisation_id}
        return self._sql.list_of("list_pending_join_requests", _application_from_row, **params)

    def count_recent(self, person_id: int, sender_hash: str, now: datetime) -> int:
        """Count a person's applications in the last 24 hours.

        `sender_hash` finds those that were sent from the same address before an erasure.
        """
        since = now - RATE_LIMIT_WINDOW
        values = {"since": since, "sender": sender_hash, "now": now}
        return int(self._sql.value("count_recent_applications", person_id=person_id, **values))

    def preserve_rate_limit(self, person_id: int, sender_hash: str, now: datetime) -> None:
        """Record recent applications by address hash, so that erasure cannot reset the limit."""
        since = now - RATE_LIMIT_WINDOW
        for row in self._sql.all("list_recent_application_times", person_id=person_id, since=since):
            until = from_micros(row["sent_at"]) + RATE_LIMIT_WINDOW
            RateLimitRepository(self._sql).add("application", sender_hash, until)

    def decide(
        self,
        application_id: int,
        status: ApplicationStatus,
        *,
        decided_by: int | None,
        now: datetime,
        reason: str = "",
        organisation_id: int | None = None,
    ) -> bool:
        """Set the final status and drop related proposals; False if no longer pending."""
        changed = self._sql.change(
            "decide_application",
            id=application_id,
            status=status,
            at=now,
            by=decided_by,
            reason=reason,
            organisation_id=organisation_id,
        )
        self._sql.change("drop_proposals_for_application", application_id=application_id, at=now)
        return changed > 0

    def save_question(self, application_id: int, question: str, now: datetime) -> bool:
        """Save a reviewer's question and clear any earlier reply; False if no longer pending."""
        params = {"question": question, "at": now}
        return self._sql.change("update_application_question", id=application_id, **params) > 0

    def list_unanswered(self) -> list[UnansweredApplication]:
        """Return applications that await the applicant's reply or correction, oldest first."""
        rows = self._sql.all("list_unanswered_applications")
        return [
            from_row(UnansweredApplication, row, application=_application_from_row(row))
            for row in rows
        ]

    def erase_expired_answers(self, now: datetime) -> int:
        """Erase the answers of applications returned, refused or withdrawn over 30 days ago.

        Returns the number of applications changed.
        """
        return self._sql.change(
            "erase_expired_application_answers", before=now - UNSUCCESSFUL_ANSWERS_TTL
        )

    def save_reply(
        self,
        application_id: int,
        person_id: int,
        reply: str,
        *,
        answers: Mapping[str, str] | None = None,
    ) -> bool:
        """Replace the applicant's reply; False if nothing was asked or it is decided.

        `answers`, if given, replaces the form answers, for example to add a scan.
        """
        values = {"id": application_id, "person_id": person_id, "reply": reply}
        answers_json = json.dumps(dict(answers), ensure_ascii=False) if answers else None
        return self._sql.change("update_application_reply", **values, answers=answers_json) > 0


def _application_from_row(row: Any) -> Application:  # noqa: ANN401 - untyped database row
    return from_row(Application, row, inn=row["inn"] or None, answers=json.loads(row["answers"]))
