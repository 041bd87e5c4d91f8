"""Repositories for announcements, their source messages and their broadcasts."""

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
    """Announcements, their audiences and their delivery counts."""

    def compose(self, html: str, *, file: str, by: int, now: datetime) -> int:
        """Insert a draft announcement and return its id."""
        values = {"html": html, "file": file, "written_by": by, "written_at": now}
        return int(self._sql.value("compose_announcement", **values))

    def find(self, announcement_id: int) -> Announcement | None:
        """Return the announcement, even a discarded one, or None."""
        return self._sql.find("get_announcement", _announcement, id=announcement_id)

    def get(self, announcement_id: int) -> Announcement:
        """Return the announcement; raise Refusal if it is missing or discarded."""
        found = self.find(announcement_id)
        if found is None or found.state is State.DROPPED:
            raise Refusal("announcements-dropped")
        return found

    def list_all(self, *, many: int, skipped: int = 0) -> list[Announcement]:
        """Return a page of announcements, newest first, without discarded ones."""
        return self._sql.list_of("list_announcements", _announcement, many=many, skipped=skipped)

    def list_unsent(self, person_id: int) -> list[Announcement]:
        """Return up to 20 of the author's unscheduled, unsent announcements, oldest first."""
        return self._sql.list_of("list_unsent_announcements", _announcement, written_by=person_id)

    def rewrite(self, announcement_id: int, html: str, *, file: str) -> bool:
        """Replace the text and files; return False unless it is a draft or scheduled."""
        values = {"id": announcement_id, "html": html, "file": file}
        return self._sql.change("rewrite_announcement", **values) > 0

    def address(self, announcement_id: int, audience: Scope, *, cluster_role: str = "") -> bool:
        """Set the audience and increment the version; return False unless it is a draft."""
        values = {"id": announcement_id, "audience": audience, "cluster_role": cluster_role}
        return self._sql.change("address_announcement", **values) > 0

    def list_chosen(self, announcement_id: int) -> set[int]:
        rows = self._sql.all("list_chosen_organisations", announcement_id=announcement_id)
        return {row["organisation_id"] for row in rows}

    def choose(self, announcement_id: int, organisation_id: int) -> bool:
        """Add an organisation to the selected recipients; return False if already selected."""
        values = {"announcement_id": announcement_id, "organisation_id": organisation_id}
        return self._sql.change("choose_organisation", **values) > 0

    def leave_out(self, announcement_id: int, organisation_id: int) -> bool:
        """Remove an organisation from the selected recipients; return False if not selected."""
        values = {"announcement_id": announcement_id, "organisation_id": organisation_id}
        return self._sql.change("leave_organisation_out", **values) > 0

    def choose_all(
        self, announcement_id: int, organisation_ids: list[int], *, source: str = ""
    ) -> None:
        """Select exactly these organisations as recipients, skipping unconfirmed ones.

        `source` is "<audience key>:<option>" if an `Audience` produced the list.
        """
        values = {"announcement_id": announcement_id, "ids": json.dumps(organisation_ids)}
        values["source"] = source
        self._sql.change("leave_all_out", announcement_id=announcement_id)
        self._sql.change("choose_organisations", **values)

    def list_sources(self, announcement_id: int) -> list[str]:
        """Return each "<audience key>:<option>" through which recipients were selected."""
        rows = self._sql.all("list_sources", announcement_id=announcement_id)
        return [row["source"] for row in rows]

    def leave_out_others(self, announcement_id: int, source: str, named: list[int]) -> None:
        """Deselect the organisations selected through `source` that are not in `matching_ids`."""
        values = {"announcement_id": announcement_id, "source": source, "ids": json.dumps(named)}
        self._sql.change("leave_others_out", **values)

    def narrow(self, announcement_id: int, *, voting_only: bool) -> bool:
        """Set whether only voting representatives get it; False if unchanged or not a draft."""
        values = {"id": announcement_id, "voting_only": voting_only}
        return self._sql.change("narrow_announcement", **values) > 0

    def drop(self, announcement_id: int) -> bool:
        """Mark a draft as discarded and erase its content; return False if it is not a draft."""
        if not self._sql.change("drop_announcement", id=announcement_id):
            return False
        self._sql.change("forget_announcement_messages", announcement_id=announcement_id)
        return True

    def plan(self, announcement_id: int, due_at: datetime, *, by: int) -> bool:
        """Set the send time and sender; return False if it was sent or has no audience."""
        values = {"id": announcement_id, "due_at": due_at, "by": by}
        return self._sql.change("plan_announcement", **values) > 0

    def unplan(self, announcement_id: int) -> bool:
        """Turn a scheduled announcement into a draft; return False if it was not scheduled."""
        return self._sql.change("unplan_announcement", id=announcement_id) > 0

    def reach(self, announcement_id: int) -> Reach:
        """Count who would receive it now. A person in two organisations counts once."""
        return record(Reach, self._sql.one("count_reach", id=announcement_id))

    def rank(self, announcement_id: int, importance: Importance) -> bool:
        """Set the importance; return False if it is unchanged or this is not a draft."""
        values = {"id": announcement_id, "importance": importance}
        return self._sql.change("rank_announcement", **values) > 0

    def file_under(self, announcement_id: int, topic: Topic) -> bool:
        """Set the topic; return False if it is unchanged or this is not a draft."""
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
        """Mark it as sent, queueing nothing; return False if it was sent or changed meanwhile.

        Args:
            opens_at: The end of quiet hours, if delivery is held until then.
            meant_for: The originally scheduled time, if it is sent late.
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
        """Queue a message for each recipient who has not muted the topic; return how many.

        `russian` and `english` are rendered outbox bodies. People who observe quiet hours get
        theirs at `opens_at`, if given.
        """
        values = {"id": announcement_id, "about": str(announcement_id), "now": now}
        values["opens_at"] = opens_at or now
        return self._sql.change("plan_campaign", **values, russian=russian, english=english)

    def withdraw(self, announcement_id: int, now: datetime) -> bool:
        """Mark it as withdrawn and cancel its queued copies and corrections.

        Returns False if it is unsent or already withdrawn.
        """
        values = {"id": announcement_id, "at": now}
        if not self._sql.change("withdraw_announcement", **values):
            return False
        self._sql.change("cancel_campaign", id=announcement_id, now=now)
        reminders = {"first": f"{announcement_id}:", "last": f"{announcement_id};"}
        self._sql.change("cancel_shown", **reminders, now=now)
        self._sql.change("cancel_corrections", id=announcement_id, now=now)
        return True

    def outlook(self, announcement: Announcement, now: datetime) -> Reach | Progress:
        """Return the expected reach before sending, and the delivery counts afterwards."""
        if announcement.sent_at is None:
            return self.reach(announcement.id)
        return self.progress(announcement.id, now)

    def progress(self, announcement_id: int, now: datetime) -> Progress:
        """Count the announcement's deliveries, acknowledgements, corrections and removals."""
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
        """Return a page of delivery counts, ordered by organisation name.

        A person who represented two organisations counts for both.
        """
        page = {"id": announcement_id, "many": many, "skipped": skipped}
        return self._sql.list_of("list_progress", _line, **page)


def _counted(kind: type[T], row: Any) -> T:  # noqa: ANN401 - database rows are untyped
    """Build a dataclass of counts, reading NULL (the sum of no rows) as 0."""
    return kind(**{name: row[name] or 0 for name in row.keys() if name in kind.__annotations__})  # noqa: SIM118 - iterating a row yields values, not keys


def _line(row: Any) -> Line:  # noqa: ANN401 - database rows are untyped
    return Line(row["short_name"], _counted(Progress, row), row["told"] or "")


def _announcement(row: Any) -> Announcement:  # noqa: ANN401 - database rows are untyped
    return record(
        Announcement,
        row,
        audience=Scope(row["audience"]) if row["audience"] else None,
        by=row["sent_by"] or row["written_by"],
    )


class Manuscripts(Repository):
    """The chat messages from which authors composed their announcements."""

    def keep(
        self, announcement_id: int, messages: Mapping[str, str], *, by: int, now: datetime
    ) -> None:
        """Replace the announcement's source messages (message id to `RichText` JSON)."""
        self._sql.change("forget_announcement_messages", announcement_id=announcement_id)
        about = {"announcement_id": announcement_id, "person_id": by, "at": now}
        for number, written in messages.items():
            values = {"message_id": int(number), "written": written}
            self._sql.change("keep_announcement_message", **about, **values)

    def get(self, announcement_id: int) -> dict[str, str]:
        """Return message id to `RichText` JSON; empty if no source messages are stored."""
        rows = self._sql.all("list_announcement_messages", announcement_id=announcement_id)
        return {str(row["message_id"]): row["written"] for row in rows}

    def find(self, person_id: int, message_id: int) -> int | None:
        """Return the id of the announcement composed from this chat message, or None."""
        values = {"person_id": person_id, "message_id": message_id}
        found: int | None = self._sql.value("find_announcement_of_message", **values)
        return found

    def find_fresh(self, person_id: int, since: datetime) -> int | None:
        """Return the id of the latest draft that the person wrote since `since`, or None."""
        values = {"person_id": person_id, "since": since}
        found: int | None = self._sql.value("find_fresh_announcement", **values)
        return found


class Pauses(Repository):
    """Stops broadcasts and counts their rejected messages."""

    def stop(self, announcement_id: int, now: datetime) -> bool:
        """Mark it as stopped and cancel queued messages; False if already stopped or finished."""
        if not self._sql.change("stop_campaign", id=announcement_id, at=now):
            return False
        self._sql.change("cancel_campaign", id=announcement_id, now=now)
        return True

    def get_refused(self, announcement_id: int) -> Refused:
        """Return how many messages were rejected for their content, and the latest reason."""
        row = self._sql.one("find_refused", id=announcement_id)
        return Refused(row["times"], row["reason"] or "")
