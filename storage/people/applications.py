"""Applications: one row per submission, decided at most once."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

from bot.people.applications.rules import (
    LIMIT_COUNTS,
    TURNED_DOWN_KEPT,
    Application,
    ApplicationStatus,
    Background,
    Kind,
    Unanswered,
)
from bot.people.organisations.rules import folded
from storage.sql import Repository, instant, record

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime


class Applications(Repository):
    def send(
        self,
        kind: Kind,
        person_id: int,
        *,
        inn: str,
        answers: Mapping[str, str],
        now: datetime,
        organisation_id: int | None = None,
    ) -> int | None:
        """Save an application and return its id; None if the person has a pending one."""
        return self._sql.insert(
            "send_application",
            kind=kind,
            person_id=person_id,
            organisation_id=organisation_id,
            inn=inn,
            answers=json.dumps(dict(answers), ensure_ascii=False),
            sent_at=now,
        )

    def get(self, application_id: int) -> Application:
        return self._sql.get("get_application", _application, "application-none", id=application_id)

    def find_latest_of(self, person_id: int) -> Application | None:
        return self._sql.find("find_latest_application_of", _application, person_id=person_id)

    def list_of(self, person_id: int) -> list[Application]:
        """Return all of a person's applications, oldest first."""
        return self._sql.list_of("list_applications_of", _application, person_id=person_id)

    def list_accepted(self, organisation_id: int) -> list[Application]:
        """Return an organisation's accepted membership applications, oldest first."""
        which = {"organisation_id": organisation_id}
        return self._sql.list_of("list_accepted_of", _application, **which)

    def get_background(self, application: Application) -> Background:
        """Return earlier and competing applications and possible duplicates, five of each.

        A request to join gets only the earlier applications.
        """
        inn, answers = application.inn, application.answers
        earlier = self._sql.list_of("list_earlier", _application, inn=inn, id=application.id)
        if application.kind is Kind.JOINING:
            return Background(tuple(earlier), ())
        rivals = self._sql.list_of("list_rivals", _application, inn=inn, id=application.id)
        name = folded(answers.get("short_name", ""))
        ogrn = answers.get("ogrn", "")
        doubles = self._sql.all("list_doubles", inn=inn, ogrn=ogrn, folded_name=name)
        names = tuple(row["short_name"] for row in doubles)
        return Background(tuple(earlier), names, tuple(rivals))

    def list_waiting(self, *, many: int, skipped: int = 0) -> list[Application]:
        """Return a page of undecided applications, oldest first."""
        return self._sql.list_of("list_waiting", _application, many=many, skipped=skipped)

    def count_waiting(self) -> int:
        return int(self._sql.value("count_waiting"))

    def list_joining(self, organisation_id: int) -> list[Application]:
        which = {"organisation_id": organisation_id}
        return self._sql.list_of("list_joining_waiting", _application, **which)

    def count_of_day(self, person_id: int, sender: str, now: datetime) -> int:
        """Count a person's applications in the last 24 hours.

        `sender_hash` finds those that were sent from the same address before an erasure.
        """
        since = now - LIMIT_COUNTS
        values = {"since": since, "sender": sender, "now": now}
        return int(self._sql.value("count_sent_since", person_id=person_id, **values))

    def keep_count(self, person_id: int, sender: str, now: datetime) -> None:
        """Record recent applications by address hash, so that erasure cannot reset the limit."""
        since = now - LIMIT_COUNTS
        for row in self._sql.all("list_sent_since", person_id=person_id, since=since):
            until = instant(row["sent_at"]) + LIMIT_COUNTS
            self._sql.change("keep_forgotten", sender=sender, counts_until=until)

    def decide(
        self,
        application_id: int,
        status: ApplicationStatus,
        *,
        by: int | None,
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
            by=by,
            reason=reason,
            organisation_id=organisation_id,
        )
        self._sql.change("drop_proposals_of", application_id=application_id, at=now)
        return changed > 0

    def ask(self, application_id: int, question: str, now: datetime) -> bool:
        """Save a reviewer's question and clear any earlier reply; False if no longer pending."""
        asked = {"question": question, "at": now}
        return self._sql.change("ask_applicant", id=application_id, **asked) > 0

    def list_awaiting(self) -> list[Unanswered]:
        """Return applications that await the applicant's reply or correction, oldest first."""
        rows = self._sql.all("list_awaiting_applicant")
        return [record(Unanswered, row, application=_application(row)) for row in rows]

    def forget_turned_down(self, now: datetime) -> int:
        """Erase the answers of applications returned, refused or withdrawn over 30 days ago.

        Also deletes expired rate limit records. Returns the number of applications changed.
        """
        self._sql.change("forget_senders", now=now)
        return self._sql.change("forget_turned_down", before=now - TURNED_DOWN_KEPT)

    def reply(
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
        kept = json.dumps(dict(answers), ensure_ascii=False) if answers else None
        return self._sql.change("reply_to_question", **values, answers=kept) > 0


def _application(row: Any) -> Application:  # noqa: ANN401 - untyped database row
    return record(Application, row, answers=json.loads(row["answers"]))
