"""The cluster's profile, and what only the dossier reads."""

from __future__ import annotations

from dataclasses import asdict

from bot.plugins.dossier.models import ClusterProfile, MinutesScan
from storage.sql import Repository, from_row


class DossierRepository(Repository):
    def get_profile(self) -> ClusterProfile:
        return from_row(ClusterProfile, self._sql.one("get_cluster_settings"))

    def list_entered_share_ids(self) -> set[int]:
        """Return the organisations whose share of output none of their own people last gave."""
        return {row[0] for row in self._sql.all("list_entered_shares")}

    def save_profile(self, profile: ClusterProfile) -> None:
        self._sql.change("update_cluster_profile", **asdict(profile))

    def list_scans(self) -> list[MinutesScan]:
        """Return the scans of the latest editions of minutes."""
        return self._sql.list_of("list_scans_of_latest_minutes", MinutesScan)
