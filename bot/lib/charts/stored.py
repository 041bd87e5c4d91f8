"""Restores a translated chart from the JSON of a queued message."""

from __future__ import annotations

from typing import Any

from pydantic import TypeAdapter

from bot.lib.charts.chart import Chart
from bot.lib.charts.gantt import Gantt
from bot.plugins.cooperation.cluster_map.chart import ClusterMap

KINDS: dict[str, type[Chart[str]]] = {"cluster_map": ClusterMap[str], "gantt": Gantt[str]}
"""The class of each kind, by the default value of its field `kind`."""


def load_chart(fields: dict[str, Any]) -> Chart[str] | None:
    """Return the chart, or None for one of version 1.0, whose message then goes without it."""
    if fields.get("kind") not in KINDS:
        return None
    return TypeAdapter(KINDS[fields["kind"]]).validate_python(fields)
