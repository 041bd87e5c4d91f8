"""Restores a translated chart from the JSON of a queued message."""

from __future__ import annotations

from typing import Any

from pydantic import TypeAdapter

from bot.lib.charts.chart import Chart
from bot.lib.charts.gantt import Gantt
from bot.lib.plugins import import_from_each, list_installed


def list_kinds() -> dict[str, type[Chart[str]]]:
    """Return the class of each kind, by the default value of its field `kind`."""
    kinds: dict[str, type[Chart[str]]] = {"gantt": Gantt[str]}
    for charts in import_from_each(list_installed(), "charts"):
        kinds.update(charts.KINDS)
    return kinds


def load_chart(fields: dict[str, Any]) -> Chart[str] | None:
    """Return the chart, or None if its kind is unknown, as that of a deleted plug-in is.

    Its message then goes without it.
    """
    kinds = list_kinds()
    if fields.get("kind") not in kinds:
        return None
    return TypeAdapter(kinds[fields["kind"]]).validate_python(fields)
