"""Applications to join the cluster. A person has at most one that is pending."""

from __future__ import annotations

import json
from collections.abc import Mapping
from datetime import datetime
from typing import Any

from bot.features.people.applications.models import ANSWERS_TTL, Application, ApplicationStatus
from storage.sql import Repository, from_row


class ApplicationRepository(Repository):
    def add(self, person_id: int, answers: Mapping[str, str], now: datetime) -> int:
        params = {"person_id": person_id, "answers": _to_json(answers), "now": now}
        return int(self._sql.value("insert_application", **params))

    def correct(self, application_id: int, answers: Mapping[str, str]) -> None:
        """Replace the answers, which makes a new version."""
        self._sql.change("correct_application", id=application_id, answers=_to_json(answers))

    def close(
        self,
        application_id: int,
        status: ApplicationStatus,
        now: datetime,
        *,
        reason: str | None = None,
        organisation_id: int | None = None,
    ) -> None:
        params = {"status": status, "reason": reason, "organisation_id": organisation_id}
        self._sql.change("close_application", id=application_id, now=now, **params)

    def get(self, application_id: int) -> Application:
        return self._sql.get("get_application", _from_row, "application-none", id=application_id)

    def find_latest(self, person_id: int) -> Application | None:
        return self._sql.find("find_latest_application", _from_row, person_id=person_id)

    def list_pending(self) -> list[Application]:
        """Return the undecided applications, oldest first."""
        return self._sql.list_of("list_pending_applications", _from_row)

    def erase_expired_answers(self, now: datetime) -> None:
        self._sql.change("erase_expired_application_answers", before=now - ANSWERS_TTL)


def _to_json(answers: Mapping[str, str]) -> str:
    return json.dumps(dict(answers), ensure_ascii=False)


def _from_row(row: Any) -> Application:  # noqa: ANN401 - untyped database row
    return from_row(Application, row, answers=json.loads(row["answers"]))
