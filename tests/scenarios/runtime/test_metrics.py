"""What a scrape shows about a working, failing or stuck cluster."""

from __future__ import annotations

import asyncio
import math
import os
import re
import threading
import time
from dataclasses import replace
from datetime import timedelta
from functools import partial

import pytest
from prometheus_client import generate_latest

from bot.app.admin.archives import name_archive
from bot.app.composition import build_app
from bot.lib.version import VERSION
from bot.runtime.metrics import Metrics
from bot.sandbox.demo.cluster import start_and_consent
from bot.sandbox.telegram.faults import Fault
from storage.outbox import Priority
from tests.support import users
from tests.support.paths import ROOT
from tests.support.running_workers import RunningWorkers, queue_message
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

MINUTE = timedelta(minutes=1)


@pytest.fixture(autouse=True)
def metrics(monkeypatch: pytest.MonkeyPatch) -> Metrics:
    """The metrics of every World that the test opens."""
    shared = Metrics()
    monkeypatch.setattr("tests.support.world.build_app", partial(build_app, metrics=shared))
    return shared


@pytest.fixture
async def cluster(world: World) -> World:
    # No cached step: the world that records one would remove the shared gauges as it closes.
    for organiser in (users.ORGANISER, users.SECOND_ORGANISER):
        await start_and_consent(world, organiser)
    world.clock.tick(hours=3)  # their live cards expire
    return world


def value(metrics: Metrics, name: str, **labels: str) -> float | None:
    return metrics.registry.get_sample_value(name, labels)


async def test_updates_and_errors_are_counted_by_channel(cluster: World, metrics: Metrics) -> None:
    browser = await telegram_user_browser(cluster, users.ORGANISER)
    await browser.opens("/")
    await browser.posts(command="help")
    assert value(metrics, "veche_updates_total", channel="web") == 1
    assert value(metrics, "veche_update_duration_seconds_count", channel="web") == 1

    routes = cluster.app.context.routes
    routes["start"] = replace(routes["start"], handler=lambda *_: 1 / 0)
    await cluster.starts(users.STRANGER)
    assert value(metrics, "veche_update_errors_total", channel="telegram") == 1
    assert value(metrics, "veche_update_errors_total", channel="web") == 0


async def test_retried_message_is_late_but_postponed_ones_are_not(
    cluster: World, metrics: Metrics
) -> None:
    await queue_message(cluster, "held", priority=Priority.HELD)
    await queue_message(cluster, "morning", not_before=cluster.clock.now() + 10 * MINUTE)
    cluster.telegram.faults.add(Fault("429", chat_id=users.ORGANISER, retry_after=600))
    async with RunningWorkers(cluster) as workers:
        await workers.advance(9 * MINUTE)
        assert value(metrics, "veche_outbox_messages") == 0
        assert value(metrics, "veche_outbox_oldest_age_seconds") == 0

        await workers.advance(MINUTE)
        await workers.advance(2 * MINUTE)
        assert value(metrics, "veche_outbox_messages") == 1
        assert value(metrics, "veche_outbox_oldest_age_seconds") == 120
        labels = {"channel": "telegram", "outcome": "not_sent"}
        assert value(metrics, "veche_delivery_failures_total", **labels) == 1

        await workers.advance(10 * MINUTE)
        assert value(metrics, "veche_outbox_messages") == 0
        assert value(metrics, "veche_outbox_oldest_age_seconds") == 0


async def test_backlog_grows_while_the_writer_is_stuck(cluster: World, metrics: Metrics) -> None:
    database, release = cluster.app.database, threading.Event()
    due_at = cluster.clock.now() + MINUTE
    await queue_message(cluster, "soon", not_before=due_at)
    await database.transaction(lambda store: store.jobs.schedule("test", "", due_at))
    async with RunningWorkers(cluster) as workers:
        assert value(metrics, "veche_transaction_oldest_age_seconds") == 0
        assert value(metrics, "veche_job_lateness_seconds") == 0
        stuck = asyncio.create_task(database.transaction(lambda _: release.wait()))
        try:
            cluster.clock.tick(minutes=3)
            while not value(metrics, "veche_outbox_messages"):
                await asyncio.sleep(0)
            cluster.clock.tick(minutes=1)
            assert value(metrics, "veche_outbox_oldest_age_seconds") == 180
            assert value(metrics, "veche_job_lateness_seconds") == 180
            assert value(metrics, "veche_transaction_oldest_age_seconds") > 0
        finally:
            release.set()
        await stuck
        await workers.settle()
        assert value(metrics, "veche_job_lateness_seconds") == 0
        assert value(metrics, "veche_writer_wait_seconds_sum") > 0


async def test_scrape_does_not_use_the_database(cluster: World, metrics: Metrics) -> None:
    async with RunningWorkers(cluster) as workers:
        units = workers.unit_count
        generate_latest(metrics.registry)
        await workers.settle()
        assert workers.unit_count == units


async def test_backup_age_is_that_of_the_newest_archive(world: World, metrics: Metrics) -> None:
    assert value(metrics, "veche_backup_age_seconds") == math.inf
    world.settings.backups_dir.mkdir()
    for days in (5, 2, 9, -365):
        made_at = world.clock.now() - timedelta(days=days)
        path = world.settings.backups_dir / name_archive(made_at, "0a")
        path.touch()
        os.utime(path, (0, time.time() - days * 86400))
    assert value(metrics, "veche_backup_age_seconds") // 86400 == 2


async def test_gauges_are_exported_only_while_the_cluster_is_open(
    world: World, metrics: Metrics
) -> None:
    assert value(metrics, "veche_outbox_messages") == 0
    await world.app.close()
    assert value(metrics, "veche_outbox_messages") is None

    await world.restart()
    await world.app.close()  # the one that was replaced
    assert value(metrics, "veche_outbox_messages") == 0


async def test_scrape_has_the_version_and_all_that_the_alert_rules_use(
    world: World, metrics: Metrics
) -> None:
    scrape = generate_latest(metrics.registry).decode()
    assert f'veche_build_info{{version="{VERSION}"}} 1.0' in scrape
    assert "process_resident_memory_bytes" in scrape
    used = set(re.findall(r"veche_\w+", (ROOT / "deploy/alerts.yml").read_text(encoding="utf-8")))
    exported = set(re.findall(r"^veche_\w+", scrape, re.MULTILINE))
    assert used - exported == {"veche_cluster_ready", "veche_problem"}  # added by the process
