"""If the demo cannot be filled, its user reads why, and what to do instead."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import replace
from datetime import timedelta
from functools import partial
from pathlib import Path

import pytest

from bot.config.errors import FatalError
from bot.config.settings import sandbox_settings
from bot.lib.refusal import Refusal
from bot.sandbox import run
from bot.sandbox.clock import SandboxClock
from bot.sandbox.demo import assembly, cluster
from bot.sandbox.demo.dates import DemoDates, plan_dates
from tests.support.bot_process import free_port
from tests.support.labels import ru
from tests.support.world import START_TIME, make_settings

pytestmark = pytest.mark.sqlite_only


@pytest.fixture
def start(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[[], Awaitable[str]]:
    """Starts the sandbox, which must fail, and returns what it tells the user."""
    monkeypatch.setattr(run, "SandboxClock", partial(SandboxClock, real=lambda: START_TIME))
    settings = sandbox_settings(make_settings(tmp_path, organisers=()), port=free_port())
    settings.data_dir.mkdir(mode=0o700)

    async def start() -> str:
        with pytest.raises(FatalError, match="sandbox --empty") as failure:
            await run.Sandbox(settings, is_empty=False).serve()
        [line] = str(failure.value).splitlines()
        return line

    return start


@pytest.mark.nightly
async def test_script_stops_at_a_deadline_that_has_passed(start, monkeypatch):
    def plan_past_deadline(*arguments: object) -> DemoDates:
        dates = plan_dates(*arguments)
        return replace(dates, ballot_end=dates.first_assembly)

    monkeypatch.setattr(cluster, "plan_dates", plan_past_deadline)
    sentence = await start()
    assert ':00" with "' in sentence, "it quotes the typed deadline"
    assert "уже прош" in sentence


async def test_next_start_tries_again(start, monkeypatch):
    def refuse(*_arguments: object) -> None:
        raise Refusal("button-expired")

    with monkeypatch.context() as first_start:
        first_start.setattr(cluster, "add_organisation", refuse)
        assert ru("button-expired") in await start()

    monkeypatch.setattr(assembly, "SMALL_BODY_NOTICE", timedelta(days=999))
    assert 'the bot answered "999"' in await start()
