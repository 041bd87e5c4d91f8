"""The settings that organisers choose for their cluster."""

from __future__ import annotations

import json
from dataclasses import asdict
from datetime import datetime
from zoneinfo import ZoneInfo

from bot.features.home.models import PublicFigures
from bot.framework.cluster_settings import ClusterSettings
from bot.lib.zone_history import EarlierZone
from storage.sql import Repository, from_micros, from_optional_micros, from_row


class ClusterSettingsRepository(Repository):
    def get(self) -> ClusterSettings:
        return from_row(ClusterSettings, self._sql.one("get_cluster_settings"))

    def save(self, settings: ClusterSettings) -> None:
        self._sql.change("update_cluster_settings", **asdict(settings))

    def list_earlier_zones(self) -> tuple[EarlierZone, ...]:
        """Return the time zones that the cluster has had, oldest first. The journal has them."""
        zones = []
        for row in self._sql.all("list_zone_changes"):
            entry = json.loads(row["entry"])
            details = entry["details"]
            first_meeting_at = datetime.fromisoformat(details.get("first_meeting_at", entry["at"]))
            since = min(from_micros(row["founded_at"]), first_meeting_at)
            until = datetime.fromisoformat(entry["at"])
            zones.append(EarlierZone(ZoneInfo(details["old"]), since, until))
        return tuple(zones)

    def find_first_meeting_time(self) -> datetime | None:
        return from_optional_micros(self._sql.value("find_first_meeting_time"))

    def spread_language(self) -> None:
        """Give the cluster's language to those who have not signed in, and so never chose one."""
        self._sql.change("spread_cluster_language")

    def count_public_figures(self) -> PublicFigures:
        by_role = {}
        for row in self._sql.all("count_participants_by_role"):
            by_role[row["cluster_role"]] = row["participants"]
        totals = self._sql.one("count_public_figures")
        return from_row(PublicFigures, totals, participants_by_role=by_role)
