"""The words for the cluster's profile, on its page and on paper."""

from __future__ import annotations

from bot.framework.screen import Text
from bot.plugins.dossier.models import ClusterType

CLUSTER_TYPE_LABELS = {
    ClusterType.INDUSTRIAL: Text("cluster-type-industrial"),
    ClusterType.INNOVATIVE: Text("cluster-type-innovative"),
    ClusterType.REGIONAL: Text("cluster-type-regional"),
}
