"""The settings that organisers choose for their cluster."""

from __future__ import annotations

from dataclasses import asdict

from bot.features.home.models import ClusterSettings, PublicFigures
from storage.sql import Repository, from_row


class ClusterSettingsRepository(Repository):
    def get(self) -> ClusterSettings:
        return from_row(ClusterSettings, self._sql.one("get_cluster_settings"))

    def save(self, settings: ClusterSettings) -> None:
        self._sql.change("update_cluster_settings", **asdict(settings))

    def count_public_figures(self) -> PublicFigures:
        by_role = {}
        for row in self._sql.all("count_participants_by_role"):
            by_role[row["cluster_role"]] = row["participants"]
        totals = self._sql.one("count_public_figures")
        return from_row(PublicFigures, totals, participants_by_role=by_role)
