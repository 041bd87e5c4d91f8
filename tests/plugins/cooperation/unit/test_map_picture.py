"""The cluster map as a picture, and in a queued message."""

from __future__ import annotations

import json
from dataclasses import asdict

from bot.lib.charts import stored
from bot.lib.reports import render_process
from bot.plugins.cooperation.cluster_map.chart import ClusterMap
from bot.plugins.cooperation.cluster_map.models import (
    ChainStage,
    Member,
    Role,
    Strength,
    Supply,
    Wording,
)
from bot.sandbox.telegram.api_objects import image_size

AWKWARD_NAME = "От $5 \\frac{ до $7 🚀\x07\n汉 " + "очень длинное название " * 10
CHART = ClusterMap(
    "Карта",
    (ChainStage("", (Role("Поставщики", (Member(1, AWKWARD_NAME), Member(2, "Луч"))),)),),
    (Supply(1, 2, Strength.PLANNED),),
    Wording(*["планируется"] * 8),
)


def test_map_is_drawn_in_the_child_process():
    assert image_size(render_process.render(CHART)) == CHART.size()


def test_queued_map_is_restored_unless_its_plugin_is_deleted(monkeypatch):
    fields = json.loads(json.dumps(asdict(CHART)))
    assert stored.load_chart(fields) == CHART
    monkeypatch.setattr(stored, "list_installed", tuple)
    assert stored.load_chart(fields) is None
