"""What this plug-in stores, which a later version must be able to take over."""

from __future__ import annotations

from bot.plugins.cooperation.cluster_map.chart import ClusterMap

STORED_CLASSES = {
    "outbox.cluster_map": ClusterMap,
}
