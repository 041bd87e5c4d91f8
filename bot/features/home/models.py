"""The front page's figures, and the default of a new cluster's registration."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

INN_COUNTRY = "RU"
"""The only country whose new clusters require an INN."""


@dataclass(frozen=True)
class PublicFigures:
    """The counts that staff can show to visitors. They name nobody."""

    participants_by_role: Mapping[str | None, int]
    """By `Organisation.cluster_role`."""
    decisions: int
    """The decisions in force."""
    milestones: int
    reached_milestones: int
