"""Repositories for announcements and their source messages."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import asdict, replace
from datetime import datetime
from itertools import islice
from typing import Any, TypeVar

from bot.announcements.composing.rules import AudienceScope, Reach
from bot.announcements.corrections.rules import CorrectionProgress, WithdrawalProgress
from bot.announcements.delivery_and_acknowledgements.rules import OrganisationProgress
from bot.announcements.overview.rules import Announcement, AnnouncementState
from bot.announcements.sending.rules import RATE_WINDOW, DeliveryProgress, Rejections
from bot.refusal import Refusal
from storage.sql import Repository, from_row

T = TypeVar("T")


class AudienceQueries(Repository):
    """Base of the repositories whose queries take an `audience_ids` parameter."""

    def _audience_params(self, announcement_id: int) -> dict[str, object]:
        rows = self._sql.all("list_announcement_audience", id=announcement_id)
        return {"id": announcement_id, "audience_ids": json.dumps([row["id"] for row in rows])}


class AnnouncementRepository(AudienceQueries):
    """Announcements, their audiences and their delivery counts."""

    def add(self, html: str, *, file: str, actor_id: int, now: datetime) -> int:
        """Insert a draft announcement and return its id."""
        params = {"html": html, "file": file, "written_by": actor_id, "written_at": now}
        return int(self._sql.value("insert_announcement", **params))

    def find(self, announcement_id: int) -> Announcement | None:
        """Return the announcement, even a discarded one, or None."""
        return self._sql.find("get_announcement", _announcement_from_row, id=announcement_id)

    def get(self, announcement_id: int) -> Announcement:
        """Return the announcement; raise Refusal if it is missing or discarded."""
        announcement = self.find(announcement_id)
        if announcement is None or announcement.state is AnnouncementState.DISCARDED:
            raise Refusal("announcements-dropped")
        return announcement

    def list_sent(self, *, limit: int) -> list[Announcement]:
        """Return the latest of those that were sent, even if withdrawn since, newest first."""
        announcements = map(self.get, self.list_ids())
        return list(islice((each for each in announcements if each.sent_at), limit))

    def list_ids(self) -> list[int]:
        """Return the ids of all but discarded announcements, newest first."""
        return [row["id"] for row in self._sql.all("list_announcement_ids")]

    def list_sent_ids(self) -> list[int]:
        """Return the ids of those sent and not withdrawn, most recently sent first."""
        return [row["id"] for row in self._sql.all("list_sent_announcement_ids")]

    def list_drafts(self, author_id: int) -> list[Announcement]:
        """Return up to 20 of the author's unscheduled, unsent announcements, oldest first."""
        return self._sql.list_of(
            "list_draft_announcements", _announcement_from_row, written_by=author_id
        )

    def update_content(self, announcement_id: int, html: str, *, file: str) -> bool:
        """Replace the text and files; return False unless it is a draft or scheduled."""
        params = {"id": announcement_id, "html": html, "file": file}
        return self._sql.change("update_announcement_content", **params) > 0

    def set_audience(
        self, announcement_id: int, audience: AudienceScope, *, cluster_role: str = ""
    ) -> bool:
        """Set the audience and increment the version; return False unless it is a draft."""
        params = {"id": announcement_id, "audience": audience, "cluster_role": cluster_role}
        return self._sql.change("update_announcement_audience", **params) > 0

    def list_selected_organisation_ids(self, announcement_id: int) -> set[int]:
        rows = self._sql.all("list_announcement_organisations", announcement_id=announcement_id)
        return {row["organisation_id"] for row in rows}

    def select_organisation(self, announcement_id: int, organisation_id: int) -> bool:
        """Add an organisation to the selected recipients; return False if already selected."""
        params = {"announcement_id": announcement_id, "organisation_id": organisation_id}
        return self._sql.change("insert_announcement_organisation", **params) > 0

    def deselect_organisation(self, announcement_id: int, organisation_id: int) -> bool:
        """Remove an organisation from the selected recipients; return False if not selected."""
        params = {"announcement_id": announcement_id, "organisation_id": organisation_id}
        return self._sql.change("delete_announcement_organisation", **params) > 0

    def replace_selection(
        self, announcement_id: int, organisation_ids: list[int], *, source: str = ""
    ) -> None:
        """Select exactly these organisations as recipients, skipping unconfirmed ones.

        `source` is "<audience key>:<option>" if an `Audience` produced the list.
        """
        params = {"announcement_id": announcement_id, "ids": json.dumps(organisation_ids)}
        params["source"] = source
        self._sql.change("delete_announcement_organisations", announcement_id=announcement_id)
        self._sql.change("insert_announcement_organisations", **params)

    def list_selection_sources(self, announcement_id: int) -> list[str]:
        """Return each "<audience key>:<option>" through which recipients were selected."""
        rows = self._sql.all("list_announcement_selection_sources", announcement_id=announcement_id)
        return [row["source"] for row in rows]

    def prune_selection(self, announcement_id: int, source: str, matching_ids: list[int]) -> None:
        """Deselect the organisations selected through `source` that are not in `matching_ids`."""
        ids = json.dumps(matching_ids)
        params = {"announcement_id": announcement_id, "source": source, "ids": ids}
        self._sql.change("prune_announcement_organisations", **params)

    def discard(self, announcement_id: int) -> bool:
        """Mark a draft as discarded and erase its content; return False if it is not a draft."""
        if not self._sql.change("discard_announcement", id=announcement_id):
            return False
        self._sql.change("delete_announcement_messages", announcement_id=announcement_id)
        return True

    def mark_scheduled(self, announcement_id: int, due_at: datetime, *, actor_id: int) -> bool:
        """Set the send time and sender; return False if it was sent or has no audience."""
        params = {"id": announcement_id, "due_at": due_at, "actor_id": actor_id}
        return self._sql.change("schedule_announcement", **params) > 0

    def unschedule(self, announcement_id: int) -> bool:
        """Turn a scheduled announcement into a draft; return False if it was not scheduled."""
        return self._sql.change("unschedule_announcement", id=announcement_id) > 0

    def count_reach(self, announcement_id: int, channels: Sequence[str]) -> Reach:
        """Count who would receive it now. A person in two organisations counts once."""
        params = self._audience_params(announcement_id) | {"channels": json.dumps(channels)}
        counts = self._sql.one("count_announcement_reach", **params)
        rows = self._sql.all("list_unreachable_audience", **params)
        return from_row(Reach, counts, unreachable_names=tuple(row["short_name"] for row in rows))

    def set_options(self, announcement_id: int, **changes: Any) -> bool:  # noqa: ANN401 - each field has its type
        """Change `importance`, `topic`, `voting_only` or `asks_acknowledgement`.

        Increments the version. Returns False if nothing changes or this is not a draft.
        """
        old = self.get(announcement_id)
        new = replace(old, **changes)
        return new != old and self._sql.change("update_announcement_options", **asdict(new)) > 0

    def mark_sent(
        self,
        announcement: Announcement,
        *,
        actor_id: int,
        now: datetime,
        opens_at: datetime | None = None,
        meant_for: datetime | None = None,
    ) -> bool:
        """Mark it as sent, queueing nothing; return False if it was sent or changed meanwhile.

        Args:
            opens_at: The end of quiet hours, if delivery is held until then.
            meant_for: The originally scheduled time, if it is sent late.
        """
        params = {"id": announcement.id, "version": announcement.version, "at": now}
        times = {"opens_at": opens_at, "meant_for": meant_for}
        return self._sql.change("mark_announcement_sent", **params, **times, actor_id=actor_id) > 0

    def enqueue_messages(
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
        params = self._audience_params(announcement_id)
        params |= {"key": str(announcement_id), "now": now, "opens_at": opens_at or now}
        return self._sql.change(
            "enqueue_announcement_deliveries", **params, russian=russian, english=english
        )

    def withdraw(self, announcement_id: int, now: datetime) -> bool:
        """Mark it as withdrawn and cancel its queued copies and corrections.

        Returns False if it is unsent or already withdrawn.
        """
        params = {"id": announcement_id, "at": now}
        if not self._sql.change("withdraw_announcement", **params):
            return False
        self._sql.change("cancel_announcement_deliveries", id=announcement_id, now=now)
        key_range = {"first": f"{announcement_id}:", "last": f"{announcement_id};"}
        self._sql.change("cancel_resent_announcement_copies", **key_range, now=now)
        self._sql.change("cancel_correction_deliveries", id=announcement_id, now=now)
        return True

    def stop(self, announcement_id: int, now: datetime) -> bool:
        """Mark it as stopped and cancel queued messages; False if already stopped or finished."""
        if not self._sql.change("mark_announcement_stopped", id=announcement_id, at=now):
            return False
        self._sql.change("cancel_announcement_deliveries", id=announcement_id, now=now)
        return True

    def get_rejections(self, announcement_id: int) -> Rejections:
        """Return how many messages were rejected for their content, and the latest reason."""
        row = self._sql.one("count_announcement_rejections", id=announcement_id)
        return Rejections(row["times"], row["reason"] or "")

    def get_progress(self, announcement_id: int, now: datetime) -> DeliveryProgress:
        """Count the announcement's deliveries, acknowledgements, corrections and removals."""
        delivery_counts = self._sql.one(
            "count_announcement_deliveries", id=announcement_id, recent_since=now - RATE_WINDOW
        )
        organisation_counts = self._sql.one("count_informed_organisations", id=announcement_id)
        withdrawal_counts = self._sql.one("count_withdrawal_outcomes", id=announcement_id)
        correction_counts = self._sql.one("count_correction_outcomes", id=announcement_id)
        return replace(
            _counts_from_row(DeliveryProgress, delivery_counts),
            **{name: organisation_counts[name] for name in ("informed", "organisations", "noted")},
            withdrawal=_counts_from_row(WithdrawalProgress, withdrawal_counts),
            correction=_counts_from_row(CorrectionProgress, correction_counts),
        )

    def list_progress_by_organisation(self, announcement_id: int) -> list[OrganisationProgress]:
        """Return the delivery counts, ordered by organisation name.

        A person who represented two organisations counts for both.
        """
        rows = self._sql.all("count_announcement_deliveries_by_organisation", id=announcement_id)
        return [_organisation_progress_from_row(row) for row in rows]


def _counts_from_row(counts_class: type[T], row: Any) -> T:  # noqa: ANN401 - database rows are untyped
    """Build a dataclass of counts, reading NULL (the sum of no rows) as 0."""
    names = counts_class.__annotations__.keys() & row.keys()
    return counts_class(**{name: row[name] or 0 for name in names})


def _organisation_progress_from_row(row: Any) -> OrganisationProgress:  # noqa: ANN401 - database rows are untyped
    return OrganisationProgress(
        row["short_name"], _counts_from_row(DeliveryProgress, row), row["notified_via"] or ""
    )


def _announcement_from_row(row: Any) -> Announcement:  # noqa: ANN401 - database rows are untyped
    audience = AudienceScope(row["audience"]) if row["audience"] else None
    sender_id = row["sent_by"] or row["written_by"]
    return from_row(Announcement, row, audience=audience, sender_id=sender_id)


class SourceMessageRepository(Repository):
    """The chat messages from which authors composed their announcements."""

    def replace_all(
        self, announcement_id: int, messages: Mapping[str, str], *, actor_id: int, now: datetime
    ) -> None:
        """Replace the announcement's source messages (message id to `RichText` JSON)."""
        self._sql.change("delete_announcement_messages", announcement_id=announcement_id)
        common_params = {"announcement_id": announcement_id, "person_id": actor_id, "at": now}
        for message_id, content in messages.items():
            params = {"message_id": int(message_id), "written": content}
            self._sql.change("upsert_announcement_message", **common_params, **params)

    def get_all(self, announcement_id: int) -> dict[str, str]:
        """Return message id to `RichText` JSON; empty if no source messages are stored."""
        rows = self._sql.all("list_announcement_messages", announcement_id=announcement_id)
        return {str(row["message_id"]): row["written"] for row in rows}

    def find_announcement_id(self, person_id: int, message_id: int) -> int | None:
        """Return the id of the announcement composed from this chat message, or None."""
        params = {"person_id": person_id, "message_id": message_id}
        announcement_id: int | None = self._sql.value("find_announcement_by_message", **params)
        return announcement_id

    def find_recent_draft_id(self, person_id: int, since: datetime) -> int | None:
        """Return the id of the latest draft that the person wrote since `since`, or None."""
        params = {"person_id": person_id, "since": since}
        announcement_id: int | None = self._sql.value("find_recent_draft_announcement", **params)
        return announcement_id
