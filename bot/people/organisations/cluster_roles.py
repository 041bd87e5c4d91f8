"""Organisations and those who act for them: one organisation is one participant with one vote."""

from __future__ import annotations

CLUSTER_ROLES = (
    "core_manufacturer",
    "supplier",
    "science",
    "education",
    "medical",
    "infrastructure",
    "engineering",
    "distribution",
    "finance",
    "authority",
    "association",
)
