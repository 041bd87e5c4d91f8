"""The plug-in goes on with what a released version stored."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.plugins.dossier.steps import download_dossier
from tests.support.releases.activity import SECRETARY
from tests.support.releases.saved import (
    RELEASE,
    cluster_settings,
    start_cluster,
    start_release,
    unpack,
)
from tests.support.world import World


@pytest.fixture
async def upgraded(tmp_path: Path) -> AsyncIterator[World]:
    async with start_release(tmp_path) as world:
        yield world


async def test_dossier_prints_the_saved_texts_and_columns(upgraded: World):
    dossier = await download_dossier(upgraded, SECRETARY)
    assert "Просим дать замечания к досье" in dossier.text
    assert "Подписантов" in dossier.text
    assert "Работники" in dossier.text
    assert "3-НИР" in dossier.text
    assert "12-КИ" not in dossier.text  # the demo had marked this contract as confidential


@pytest.mark.sqlite_only
async def test_dossier_reports_minutes_without_clauses(tmp_path: Path):
    facts = unpack(RELEASE / "upgraded.tar.xz", tmp_path)
    async with start_cluster(cluster_settings(tmp_path), facts.saved_at) as world:
        dossier = await download_dossier(world, SECRETARY)

    assert any("Протокол" in name for name in dossier.annexes)
