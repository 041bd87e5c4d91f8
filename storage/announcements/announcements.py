"""Announcements, their audience, and the messages that carry them."""

from __future__ import annotations

import json
from dataclasses import replace
from typing import TYPE_CHECKING, Any, TypeVar

from bot.announcements.composing.rules import Importance, Reach, Scope, Topic
from bot.announcements.corrections.rules import Corrected, TakenBack
from bot.announcements.delivery_status.rules import Line
from bot.announcements.overview.rules import Announcement, State
from bot.announcements.sending.rules import LATELY, Progress, Refused
from bot.refusal import Refusal
from storage.sql import Repository, record

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime

T = TypeVar("T")


class Announcements(Repository):
    """Announcements of the cluster; a method that changes one tells whether it did."""

    def compose(self, html: str, *, file: str, by: int, now: datetime) -> int:
        """Keep a new text and return its id, which is its number."""
        values = {"html": html, "file": file, "written_by": by, "written_at": now}
        return int(self._sql.value("compose_announcement", **values))

    def find(self, announcement_id: int) -> Announcement | None:
        """Return an announcement, even one that was thrown away."""
        return self._sql.find("get_announcement", _announcement, id=announcement_id)

    def get(self, announcement_id: int) -> Announcement:
        """Return an announcement; refuse one that was thrown away."""
        found = self.find(announcement_id)
        if found is None or found.state is State.DROPPED:
            raise Refusal("announcements-dropped")
        return found

    def list_all(self, *, many: int, skipped: int = 0) -> list[Announcement]:
        """Return a page of the announcements that were not thrown away, the newest first."""
        return self._sql.list_of("list_announcements", _announcement, many=many, skipped=skipped)

    def list_unsent(self, person_id: int) -> list[Announcement]:
        """Return what a person has written and not yet sent or planned, the oldest first."""
        return self._sql.list_of("list_unsent_announcements", _announcement, written_by=person_id)

    def rewrite(self, announcement_id: int, html: str, *, file: str) -> bool:
        """Replace the text, also of a planned one; False once it is sent."""
        values = {"id": announcement_id, "html": html, "file": file}
        return self._sql.change("rewrite_announcement", **values) > 0

    def address(self, announcement_id: int, audience: Scope, *, cluster_role: str = "") -> bool:
        """Replace the audience; False once it is planned or sent."""
        values = {"id": announcement_id, "audience": audience, "cluster_role": cluster_role}
        return self._sql.change("address_announcement", **values) > 0

    def list_chosen(self, announcement_id: int) -> set[int]:
        """Return the ids of the chosen organisations."""
        rows = self._sql.all("list_chosen_organisations", announcement_id=announcement_id)
        return {row["organisation_id"] for row in rows}

    def choose(self, announcement_id: int, organisation_id: int) -> bool:
        """Add an organisation to those chosen; False when it is there."""
        values = {"announcement_id": announcement_id, "organisation_id": organisation_id}
        return self._sql.change("choose_organisation", **values) > 0

    def leave_out(self, announcement_id: int, organisation_id: int) -> bool:
        """Take an organisation off those chosen; False when it is not there."""
        values = {"announcement_id": announcement_id, "organisation_id": organisation_id}
        return self._sql.change("leave_organisation_out", **values) > 0

    def choose_all(
        self, announcement_id: int, organisation_ids: list[int], *, source: str = ""
    ) -> None:
        """Choose these organisations and no others; `source` is the audience that named them."""
        values = {"announcement_id": announcement_id, "ids": json.dumps(organisation_ids)}
        values["source"] = source
        self._sql.change("leave_all_out", announcement_id=announcement_id)
        self._sql.change("choose_organisations", **values)

    def list_sources(self, announcement_id: int) -> list[str]:
        """Return the audiences that named chosen organisations."""
        rows = self._sql.all("list_sources", announcement_id=announcement_id)
        return [row["source"] for row in rows]

    def leave_out_others(self, announcement_id: int, source: str, named: list[int]) -> None:
        """Leave out what an audience named earlier and does not name now."""
        values = {"announcement_id": announcement_id, "source": source, "ids": json.dumps(named)}
        self._sql.change("leave_others_out", **values)

    def narrow(self, announcement_id: int, *, voting_only: bool) -> bool:
        """Send it to voting representatives alone, or to all; False when nothing changes."""
        values = {"id": announcement_id, "voting_only": voting_only}
        return self._sql.change("narrow_announcement", **values) > 0

    def drop(self, announcement_id: int) -> bool:
        """Throw an unsent text away; False once it is planned or sent."""
        if not self._sql.change("drop_announcement", id=announcement_id):
            return False
        self._sql.change("forget_announcement_messages", announcement_id=announcement_id)
        return True

    def plan(self, announcement_id: int, due_at: datetime, *, by: int) -> bool:
        """Plan when it is sent; False when it was sent before or has no audience."""
        values = {"id": announcement_id, "due_at": due_at, "by": by}
        return self._sql.change("plan_announcement", **values) > 0

    def unplan(self, announcement_id: int) -> bool:
        """Take the plan back: it is a draft again. False when it was not planned."""
        return self._sql.change("unplan_announcement", id=announcement_id) > 0

    def reach(self, announcement_id: int) -> Reach:
        """Count the people it would reach now; a person of two organisations is counted once."""
        return record(Reach, self._sql.one("count_reach", id=announcement_id))

    def rank(self, announcement_id: int, importance: Importance) -> bool:
        """Make it urgent or normal; False when nothing changes, or it is planned or sent."""
        values = {"id": announcement_id, "importance": importance}
        return self._sql.change("rank_announcement", **values) > 0

    def file_under(self, announcement_id: int, topic: Topic) -> bool:
        """Choose its topic; False when nothing changes, or it is planned or sent."""
        values = {"id": announcement_id, "topic": topic}
        return self._sql.change("file_announcement_under", **values) > 0

    def start(
        self,
        announcement: Announcement,
        *,
        by: int,
        now: datetime,
        opens_at: datetime | None = None,
        meant_for: datetime | None = None,
    ) -> bool:
        """Mark it as sent; False when somebody got there first or has changed it.

        `opens_at` is the end of the quiet hours, where it has to wait for that.
        """
        values = {"id": announcement.id, "version": announcement.version, "at": now}
        times = {"opens_at": opens_at, "meant_for": meant_for}
        return self._sql.change("start_campaign", **values, **times, by=by) > 0

    def plan_messages(
        self,
        announcement_id: int,
        *,
        russian: str,
        english: str,
        now: datetime,
        opens_at: datetime | None = None,
    ) -> int:
        """Put one message for each person of the audience into the outbox; return how many.

        People who keep quiet hours get it at `opens_at`, where that is given.
        """
        values = {"id": announcement_id, "about": str(announcement_id), "now": now}
        values["opens_at"] = opens_at or now
        return self._sql.change("plan_campaign", **values, russian=russian, english=english)

    def withdraw(self, announcement_id: int, now: datetime) -> bool:
        """Mark it as withdrawn and cancel its waiting messages; False when it was not sent."""
        values = {"id": announcement_id, "at": now}
        if not self._sql.change("withdraw_announcement", **values):
            return False
        self._sql.change("cancel_campaign", id=announcement_id, now=now)
        reminders = {"first": f"{announcement_id}:", "last": f"{announcement_id};"}
        self._sql.change("cancel_shown", **reminders, now=now)
        self._sql.change("cancel_corrections", id=announcement_id, now=now)
        return True

    def outlook(self, announcement: Announcement, now: datetime) -> Reach | Progress:
        """Return whom it would reach, or what became of it once it was sent."""
        if announcement.sent_at is None:
            return self.reach(announcement.id)
        return self.progress(announcement.id, now)

    def progress(self, announcement_id: int, now: datetime) -> Progress:
        """Count what became of its messages and copies, and how many were settled lately."""
        sent = self._sql.one("count_progress", id=announcement_id, lately=now - LATELY)
        whole = self._sql.one("count_informed", id=announcement_id)
        return replace(
            _counted(Progress, sent),
            informed=whole["informed"],
            organisations=whole["organisations"],
            noted=whole["noted"],
            taken=_counted(TakenBack, self._sql.one("count_taken_back", id=announcement_id)),
            corrected=_counted(Corrected, self._sql.one("count_corrected", id=announcement_id)),
        )

    def list_progress(self, announcement_id: int, *, many: int, skipped: int = 0) -> list[Line]:
        """Return a page of the report by organisation, in the order of their names.

        A person who acted for two organisations is counted with both.
        """
        page = {"id": announcement_id, "many": many, "skipped": skipped}
        return self._sql.list_of("list_progress", _line, **page)


def _counted(kind: type[T], row: Any) -> T:  # noqa: ANN401 - a row of the driver
    """Read counts; the sum of no rows at all is NULL."""
    return kind(**{name: row[name] or 0 for name in row.keys() if name in kind.__annotations__})  # noqa: SIM118 - a row yields its values


def _line(row: Any) -> Line:  # noqa: ANN401 - a row of the driver
    return Line(row["short_name"], _counted(Progress, row), row["told"] or "")


def _announcement(row: Any) -> Announcement:  # noqa: ANN401 - a row of the driver
    return record(
        Announcement,
        row,
        audience=Scope(row["audience"]) if row["audience"] else None,
        by=row["sent_by"] or row["written_by"],
    )


class Manuscripts(Repository):
    """Messages by their ids, each as the answer of a form keeps it."""

    def keep(
        self, announcement_id: int, messages: Mapping[str, str], *, by: int, now: datetime
    ) -> None:
        """Keep of which messages an announcement is made now, and forget the earlier ones."""
        self._sql.change("forget_announcement_messages", announcement_id=announcement_id)
        about = {"announcement_id": announcement_id, "person_id": by, "at": now}
        for number, written in messages.items():
            values = {"message_id": int(number), "written": written}
            self._sql.change("keep_announcement_message", **about, **values)

    def get(self, announcement_id: int) -> dict[str, str]:
        """Return the messages of an announcement; none for one that is older than this record."""
        rows = self._sql.all("list_announcement_messages", announcement_id=announcement_id)
        return {str(row["message_id"]): row["written"] for row in rows}

    def find(self, person_id: int, message_id: int) -> int | None:
        """Return the announcement of which a message is a part."""
        values = {"person_id": person_id, "message_id": message_id}
        found: int | None = self._sql.value("find_announcement_of_message", **values)
        return found

    def find_fresh(self, person_id: int, since: datetime) -> int | None:
        """Return the announcement that a person wrote last, if nobody has got it yet."""
        values = {"person_id": person_id, "since": since}
        found: int | None = self._sql.value("find_fresh_announcement", **values)
        return found


class Pauses(Repository):
    """Stops announcements and counts their rejected messages."""

    def stop(self, announcement_id: int, now: datetime) -> bool:
        """Cancel the messages that wait; False when there are none."""
        if not self._sql.change("stop_campaign", id=announcement_id, at=now):
            return False
        self._sql.change("cancel_campaign", id=announcement_id, now=now)
        return True

    def get_refused(self, announcement_id: int) -> Refused:
        """Return how often the messenger refused its text, and why."""
        row = self._sql.one("find_refused", id=announcement_id)
        return Refused(row["times"], row["reason"] or "")
