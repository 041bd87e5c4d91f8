"""The plug-in goes on with what a released version stored."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.plugins.dossier.steps import download_dossier
from tests.support.releases.activity import SECRETARY
from tests.support.releases.saved import (
    RELEASE,
    cluster_settings,
    connect,
    deliver_queue,
    every_early_release,
    install_release,
    start_cluster,
    start_release,
    unpack,
)
from tests.support.steps.files import docx_text, read_xlsx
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


@every_early_release
async def test_dossier_prints_nothing_that_was_given_in_confidence(release: Path, tmp_path: Path):
    settings, facts = install_release(release, tmp_path)
    is_all_confidential = release.name == "1.0.0"
    with connect(settings) as old:
        old.execute("UPDATE organisations SET cluster_share = '87654' WHERE id = 2")
        old.execute("UPDATE organisations SET cluster_share = '12345' WHERE id = 3")
        old.execute("UPDATE links SET contract = 'No. 77-SECRET' WHERE id = 1")
        if not is_all_confidential:
            old.execute("UPDATE organisations SET share_disclosure = 'confidential' WHERE id = 2")
            old.execute("UPDATE links SET contract_disclosure = 'confidential' WHERE id = 1")

    async with start_cluster(settings, facts.saved_at) as world:
        await deliver_queue(world)
        dossier = await download_dossier(world, SECRETARY)

    printed = dossier.text
    for name, file in dossier.annexes.items():
        if name.endswith(".xlsx"):
            printed += str(read_xlsx(file))
        elif name.endswith(".docx"):
            printed += docx_text(file)
    assert any("Протокол" in name for name in dossier.annexes)
    assert not re.search("87654|77-SECRET", printed)
    assert ("12345" not in printed) == is_all_confidential
