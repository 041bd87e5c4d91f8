"""The settings that organisers choose for their cluster."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict
from typing import Any

from bot.ballots.quorum_and_counting.majorities import ClusterRules, VotingTerms
from bot.documents.dossier.rules import ClusterProfile
from bot.home.cluster_settings import ClusterSettings
from storage.sql import Repository, from_row


class ClusterSettingsRepository(Repository):
    def get(self) -> ClusterSettings:
        return from_row(ClusterSettings, self._sql.one("get_cluster_settings"))

    def save(self, settings: ClusterSettings) -> None:
        self._sql.change("update_cluster_settings", **asdict(settings))

    def get_profile(self) -> ClusterProfile:
        return from_row(ClusterProfile, self._sql.one("get_cluster_settings"))

    def save_profile(self, profile: ClusterProfile) -> None:
        self._sql.change("update_cluster_profile", **asdict(profile))

    def get_rules(self) -> ClusterRules:
        return rules_from_row(self._sql.one("get_cluster_settings"))

    def save_rules(self, columns: Mapping[str, str | int]) -> None:
        """Replace the rules; the keys are the fields of `VotingTerms` and "notice_days"."""
        self._sql.change("update_cluster_rules", **columns)


def rules_from_row(row: Any) -> ClusterRules:  # noqa: ANN401 - untyped database row
    return ClusterRules(from_row(VotingTerms, row), row["notice_days"])
