"""The roles that an organisation can have in the cluster, labelled by `cluster-role-<role>`."""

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
