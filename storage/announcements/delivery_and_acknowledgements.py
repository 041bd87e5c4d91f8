"""Repositories for the delivery reports and acknowledgements of announcements."""

from __future__ import annotations

import sys
from datetime import datetime
from typing import Any

from bot.announcements.delivery_and_acknowledgements.rules import (
    DeliveryStatus,
    PendingOrganisation,
    RecipientStatus,
    StaleCopy,
    classify_delivery,
)
from bot.announcements.overview.rules import Announcement
from storage.announcements.announcements import AudienceQueries
from storage.people.people import MessageRecipient, recipient_from_row
from storage.sql import Repository, from_optional_micros, from_row


class DeliveryReportRepository(AudienceQueries):
    """Who received an announcement, and who was notified outside the bot."""

    def list_recipient_statuses(self, announcement: Announcement) -> list[RecipientStatus]:
        """Return each recipient's status, ordered by organisation name.

        An addressed organisation without any recipient gets one NO_RECIPIENT entry.
        """
        entries = [
            (row["folded_name"], row["organisation_id"], _recipient_status_from_row(row))
            for row in self._sql.all("list_announcement_recipients", id=announcement.id)
        ]
        nobody = {"person": "", "status": DeliveryStatus.NO_RECIPIENT}
        entries += [
            (row["folded_name"], row["id"], from_row(RecipientStatus, row, **nobody))
            for row in self._list_unreached_rows(announcement)
            if not row["was_written_to"]
        ]
        return [status for *_, status in sorted(entries, key=lambda entry: entry[:2])]

    def list_unreached(self, announcement: Announcement) -> list[PendingOrganisation]:
        """Return the addressed organisations with no delivered or queued copy, by name."""
        rows = self._list_unreached_rows(announcement)
        return [
            PendingOrganisation(row["id"], row["short_name"], row["source"] or "") for row in rows
        ]

    def list_stale_copies(self, announcement_id: int) -> list[StaleCopy]:
        """Return the recipients whose copy could not be corrected or withdrawn."""
        return self._sql.list_of("list_stale_announcement_copies", StaleCopy, id=announcement_id)

    def _list_unreached_rows(self, announcement: Announcement) -> list[Any]:
        if announcement.sent_at is None:
            return []
        params = self._audience_params(announcement.id) | {"sent_at": announcement.sent_at}
        return self._sql.all("list_announcement_unreached_organisations", **params)

    def add_manual_notification(
        self,
        announcement_id: int,
        organisation_id: int,
        source: str,
        *,
        actor_id: int,
        now: datetime,
    ) -> bool:
        """Record how an organisation was notified outside the bot; False if already recorded."""
        params = {"announcement_id": announcement_id, "organisation_id": organisation_id}
        changed = self._sql.change(
            "insert_manual_notification", **params, source=source, at=now, by_person_id=actor_id
        )
        return changed > 0


def _recipient_status_from_row(row: Any) -> RecipientStatus:  # noqa: ANN401 - database rows are untyped
    return from_row(
        RecipientStatus,
        row,
        person=row["name"],
        status=classify_delivery(
            row["state"], row["reason"], uncertain_attempts=row["uncertain_attempts"]
        ),
    )


class AcknowledgementRepository(Repository):
    """Read confirmations, at most one per person and announcement."""

    def is_recipient(self, announcement_id: int, person_id: int) -> bool:
        """Return whether a copy was queued for the person and not cancelled before sending."""
        params = {"key": str(announcement_id), "person_id": person_id}
        return self._sql.value("is_announcement_recipient", **params) is not None

    def add(self, announcement_id: int, person_id: int, now: datetime) -> bool:
        """Record that the person has read the announcement; return False if already recorded.

        A delivery with an unknown outcome is marked as sent, so that it is not repeated.
        """
        params = {"announcement_id": announcement_id, "person_id": person_id}
        if not self._sql.change("insert_acknowledgement", **params, at=now):
            return False
        self._sql.change("mark_acknowledged_delivery_sent", **params, now=now)
        return True

    def find_time(self, announcement_id: int, person_id: int) -> datetime | None:
        """Return when the person acknowledged the announcement, or None."""
        params = {"announcement_id": announcement_id, "person_id": person_id}
        return from_optional_micros(self._sql.value("find_acknowledgement_time", **params))

    def list_unacknowledged_organisations(self, announcement_id: int) -> list[PendingOrganisation]:
        """Return the recipient organisations in which nobody has acknowledged, by name."""
        rows = self._sql.all("list_unacknowledged_organisations", id=announcement_id)
        return [PendingOrganisation(row["id"], row["short_name"], row["source"]) for row in rows]

    def list_people_to_remind(
        self, announcement_id: int, *, person_id: int = 0
    ) -> list[MessageRecipient]:
        """Return reachable recipients whose organisation has yet to acknowledge.

        Organisations notified outside the bot are skipped. A non-zero `person_id` limits the result
        to that person.
        """
        params = {"id": announcement_id, "first_id": person_id, "last_id": person_id or sys.maxsize}
        return self._sql.list_of(
            "list_acknowledgement_reminder_recipients", recipient_from_row, **params
        )

    def list_pending_announcement_ids(self, person_id: int) -> list[int]:
        """Return announcements that the person got and their organisation must acknowledge."""
        rows = self._sql.all("list_unacknowledged_announcements", person_id=person_id)
        return [
            row["id"] for row in rows if self.list_people_to_remind(row["id"], person_id=person_id)
        ]
