"""A trial needs nothing that macOS or Windows lacks. A workflow tries the real systems."""

from __future__ import annotations

import asyncio
import os
import signal
import ssl
import sys
from contextlib import closing, suppress
from datetime import UTC, datetime
from functools import partial
from unittest.mock import Mock, patch

import httpx

from bot.lib import platform_support
from bot.lib.limited_process import ChildProcess
from bot.sandbox.telegram.bot_api import create_bot_api_app
from bot.sandbox.telegram.fake import FakeTelegram
from tests.support.bot_process import free_port, wait_until
from tests.support.child_tasks import refuse_memory_limit
from tests.support.fake_telegram import TOKEN
from tests.support.http_server import serve_asgi
from tests.support.paths import ROOT
from tests.support.timeouts import HANG_TIMEOUT_SECONDS
from tests.support.without_posix import POSIX_MODULES, POSIX_NAMES

ORGANISER = 77


async def test_cluster_is_set_up_and_answers_without_posix(tmp_path):
    telegram = FakeTelegram(now=partial(datetime.now, UTC), token=TOKEN)
    telegram.add_person("Ольга", person_id=ORGANISER)
    telegram.start(ORGANISER, "")
    port = free_port()
    website = f"http://127.0.0.1:{port}"
    commands = ["init --no-input --no-check", "backup копия.zip", "run"]

    async with serve_asgi(create_bot_api_app(telegram)) as api_url:
        environment = {
            "PYTHONPATH": str(ROOT),
            "BOT_TOKEN": TOKEN,
            "TELEGRAM_API_URL": api_url,
            "ORGANISERS": str(ORGANISER),
            "HTTP_PORT": str(port),
            "PUBLIC_URL": website,
        }
        bot = await asyncio.create_subprocess_exec(
            *(sys.executable, "-m", "tests.support.without_posix", *commands),
            cwd=tmp_path,
            env=environment,
            stdout=asyncio.subprocess.PIPE,
        )
        try:
            await wait_until(lambda: bot.returncode or telegram.history(ORGANISER)[-1]["buttons"])
            async with httpx.AsyncClient(timeout=HANG_TIMEOUT_SECONDS) as browser:
                script = await browser.get(f"{website}/static/page.js")
        finally:
            with suppress(ProcessLookupError):
                bot.send_signal(signal.SIGINT)
            output, _ = await bot.communicate()

    assert bot.returncode == 0
    assert "копия.zip" in output.decode()
    assert script.headers["Content-Type"].startswith("text/javascript")


def test_only_one_module_uses_what_windows_lacks():
    phrases = ["add_signal_handler", "%-d", "sys.platform", "os.name"]
    phrases += [f"import {name}\n" for name in POSIX_MODULES]
    for module, names in POSIX_NAMES.items():
        phrases += [f"{module.__name__}.{name}" for name in names]
    users = []
    for path in (*ROOT.glob("bot/**/*.py"), *ROOT.glob("storage/**/*.py")):
        source = path.read_text(encoding="utf-8")
        if any(phrase in source for phrase in phrases):
            users.append(path.name)
    assert users == ["platform_support.py"]


def test_child_works_under_the_other_limits_if_one_is_refused():
    with closing(ChildProcess()) as child:
        child.call(refuse_memory_limit, cpu_seconds=30)
        assert int(child.call(refuse_memory_limit, cpu_seconds=1000)) >= 1000


def test_mail_servers_can_be_verified_on_a_mac_without_root_certificates(monkeypatch):
    monkeypatch.setattr(platform_support, "sys", Mock(platform="darwin"))
    monkeypatch.setattr(ssl, "get_default_verify_paths", lambda: Mock(cafile=None))
    with patch.dict(os.environ, clear=True):
        platform_support.prepare_process()
        assert ssl.create_default_context(cafile=os.environ["SSL_CERT_FILE"]).get_ca_certs()
