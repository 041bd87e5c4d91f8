"""The words for the cluster's profile, on its page and on paper."""

from __future__ import annotations

from bot.features.dossier.models import ClusterProfile, ClusterType
from bot.framework.screen import Text, Value

CLUSTER_TYPE_LABELS = {
    ClusterType.INDUSTRIAL: Text("cluster-type-industrial"),
    ClusterType.INNOVATIVE: Text("cluster-type-innovative"),
    ClusterType.REGIONAL: Text("cluster-type-regional"),
}


def profile_facts(profile: ClusterProfile) -> dict[str, Value]:
    """Return {locale key of the label: value}, with None for what is not stated."""
    cluster_type = CLUSTER_TYPE_LABELS[profile.cluster_type] if profile.cluster_type else None
    return {
        "label-cluster_type": cluster_type,
        "label-cluster_specialisation": profile.specialisation,
        "label-specialised_organisation": profile.specialised_organisation,
        "label-registration_number": profile.registration_number,
    }
