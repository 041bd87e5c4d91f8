"""Log output and the redaction of secrets."""

from __future__ import annotations

import asyncio
import gc
import io
import json
import logging
import re
import sys
import threading

import pytest
import structlog

from bot.config.logs import configure_logging, log_uncaught
from bot.config.settings import Settings

TOKEN = "1234567890:AAExampleExampleExampleExampleExamp"
SHORT_TOKEN = "42:fake-token"
SECRET = "webhook-secret-of-ours"
VERBOSE_LOGGERS = [
    "telegram.ext.Updater",
    "aiohttp.client",
    "httpx",
    "httpcore.http11",
    "uvicorn.error",
]


@pytest.fixture(params=["console", "json"])
def read_log(request, monkeypatch):
    """A function that returns the log so far; tests run once per log format."""
    monkeypatch.setattr(logging.root, "handlers", list(logging.root.handlers))
    monkeypatch.setattr(logging.root, "level", logging.root.level)
    for module, name in [(sys, "excepthook"), (sys, "unraisablehook"), (threading, "excepthook")]:
        monkeypatch.setattr(module, name, getattr(module, name))
    settings = Settings(
        bot_token=SHORT_TOKEN,
        webhook_secret=SECRET,
        proxy_url="http://us:proxypassword@proxy:3128",
        mail_url="smtps://us:mail%2Bpassword@smtp.example.org",
        mail_from="cluster@example.org",
        public_url="https://cluster.example.org",
        mailbox_url="imaps://us:mailboxpassword@imap.example.org",
        log_level="DEBUG",
        log_format=request.param,
    )
    stream = io.StringIO()
    configure_logging(settings, stream=stream).add_secret("made later")
    yield stream.getvalue
    logging.captureWarnings(capture=False)
    structlog.reset_defaults()


def test_line_has_the_time_event_logger_level_and_fields(read_log):
    structlog.get_logger("veche.outbox").warning("письмо не ушло", person=7)
    line = read_log()
    assert "письмо не ушло" in line
    assert re.search(r"\d{4}-\d\d-\d\dT[\d:.]+Z", line)
    assert "veche.outbox" in line
    assert "warning" in line
    assert '"person": 7' in line or "person=7" in line


@pytest.mark.parametrize(
    "secret",
    [
        TOKEN,
        TOKEN.replace(":", "%3A"),
        TOKEN.replace(":", "%3a"),
        SHORT_TOKEN,
        SHORT_TOKEN.replace(":", "%3A"),
        SECRET,
        "proxypassword",
        "mail+password",
        "mail%2Bpassword",
        "mailboxpassword",
        "made later",
    ],
)
def test_secret_is_redacted_everywhere(read_log, secret):
    log = structlog.get_logger("veche")
    log.info("https://api.telegram.org/bot" + secret + "/getMe")  # noqa: G003 - as libraries do
    log.info("called", address=f"/bot{secret}/getMe", args=[{"deep": secret}])
    logging.getLogger("anybody").error("%s and %r", secret, {"a": secret})
    try:
        raise ValueError(secret)  # noqa: TRY301 - the test needs a real traceback
    except ValueError:
        log.exception("failed")
        logging.getLogger("anybody").exception("failed")
    assert read_log().count("[hidden]") >= 7
    assert secret not in read_log()


def test_uncaught_exception_is_logged_and_redacted(read_log):
    log_uncaught(RuntimeError, RuntimeError(TOKEN), None)
    thread = threading.Thread(target=lambda: int(TOKEN))
    thread.start()
    thread.join()
    assert "RuntimeError" in read_log()
    assert "ValueError" in read_log()
    assert TOKEN not in read_log()


async def test_unretrieved_task_exception_is_logged_and_redacted(read_log):
    async def fail() -> None:
        raise RuntimeError(TOKEN)

    task = asyncio.ensure_future(fail())
    await asyncio.wait([task])
    del task
    gc.collect()
    assert "never retrieved" in read_log()
    assert TOKEN not in read_log()


@pytest.mark.parametrize("name", VERBOSE_LOGGERS)
def test_verbose_libraries_log_only_warnings_at_debug_level(read_log, name):
    logging.getLogger(name).setLevel(logging.NOTSET)  # an earlier test may have set it
    logging.getLogger(name).debug("request to %s", "somewhere")
    logging.getLogger(name).info("request to %s", "somewhere")
    assert read_log() == ""
    logging.getLogger(name).warning("out of order")
    assert "out of order" in read_log()


@pytest.mark.parametrize("read_log", ["json"], indirect=True)
def test_json_format_writes_one_object_per_line(read_log):
    structlog.get_logger("veche").info("one\nline", odd={1, 2})
    logging.getLogger("anybody").info("another")
    lines = [json.loads(line) for line in read_log().splitlines()]
    assert [line["event"] for line in lines] == ["one\nline", "another"]


@pytest.mark.parametrize(
    ("text", "secret"),
    [
        ("button url 'http://localhost:8080/login/link/{}' is invalid", "q1w2e3-r4t5_y6u7i8o9p0"),
        ("GET /login?next=%2Flogin%2Flink%2F{}", "q1w2e3r4t5y6u7i8o9p0"),
        ("GET /e/7.meeting.3.739000.key{}/meetings/3", "0123456789abcdef" * 2),
        ("GET /projector/{}", "3-0123456789abcdef0123"),
        ("https://t.me/our_bot?start={}", "abcdefghijklmnopqrstuv"),
        ("https://t.me/our_bot?startgroup={}", "1-2-1772420400-0123456789abcdef01234567"),
        ("/start@our_bot {}", "abcdefghijklmnopqrstuv"),
        ("no such code: 1-2-1772420400-{}", "0123456789abcdef01234567"),
        ("KeyError('{}')", "Zk3_vQx9TbLm0-aWcRe7Yg"),
        ("KeyError('{}')", "Zk3_vqx9tblm0_awcre7yg"),
        ("session\n{}", "Zk3_vQx9TbLm0-aWcRe7YgZk3_vQx9TbLm0-aWcRe7Y"),
        ("550 rejected: One-time code: {}", "48151623"),
        ("cannot use '{}'.", "04815162"),
    ],
)
def test_tokens_and_codes_are_hidden_wherever_they_are_logged(read_log, text, secret):
    line = text.format(secret)
    structlog.get_logger("veche").warning("failed", reason=line)
    logging.getLogger("uvicorn.error").error("request %s", line, exc_info=ValueError(line))
    log_uncaught(ValueError, ValueError(line), None)
    assert secret not in read_log()
    assert read_log().count("[hidden]") >= 4


@pytest.mark.parametrize(
    "text",
    [
        "TranslationFailedError",
        "_show_or_apologise_now",
        "veche-20260302-0300.zip",
        "3a9f01",
        "editMessageReplyMarkup",
        "User_banned_in_channel",
        "Flood_premium_wait_120",
        "Business_connection_not_possible",
    ],
)
def test_names_and_ids_are_not_taken_for_tokens(read_log, text):
    structlog.get_logger("veche").warning(text, update_id=12345678)
    assert text in read_log()
    assert "12345678" in read_log()
