"""The kinds of chart that a queued message may hold; see `bot.lib.charts.stored`."""

from __future__ import annotations

from bot.plugins.cooperation.cluster_map.chart import ClusterMap

KINDS = {"cluster_map": ClusterMap[str]}
