"""The demo's links, shares and joint projects."""

from __future__ import annotations

from pathlib import Path

from tests.support.demo import open_demo


async def test_demo_matches_its_data(tmp_path: Path):
    async with open_demo(tmp_path) as world:
        confirmed = "SELECT COUNT(*), SUM(is_active) FROM links WHERE state = 'confirmed'"
        assert await world.rows(confirmed) == [(24, 22)]
        assert await world.rows("SELECT COUNT(cluster_share) FROM organisations") == [(12,)]
        assert await world.rows("SELECT COUNT(*) FROM project_participants") == [(30,)]
        assert await world.rows("SELECT COUNT(budget) FROM projects") == [(8,)]
