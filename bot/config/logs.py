"""Logging set-up, with secrets redacted from every line."""

from __future__ import annotations

import logging
import re
import sys
import threading
from collections.abc import Iterable
from types import TracebackType
from typing import TextIO
from urllib.parse import quote, unquote, urlsplit

import structlog
from structlog.typing import Processor

from bot.config.settings import Settings

HIDDEN = "«hidden»"
TOKEN_SHAPED = re.compile(r"(?<!\d)\d{6,}(?::|%3[Aa])[A-Za-z0-9_-]{30,}")
SHORTEST_SECRET = 6  # shorter secrets would match ordinary words
TALKATIVE = frozenset(
    {"aiohttp", "aiosqlite", "httpcore", "httpx", "python_multipart", "telegram", "uvicorn"},
)
SILENT = "telegram.request"
"""It logs the body of every unexpected response; the bot logs a summary instead."""


class Redaction:
    """Replaces known secrets, and anything that looks like a bot token, in a text."""

    def __init__(self, secrets: Iterable[str] = ()) -> None:
        self._secrets: list[str] = []
        for secret in secrets:
            self.hide(secret)

    def hide(self, secret: str) -> None:
        """Redact this secret and its URL-encoded form from now on, unless it is very short."""
        if len(secret) >= SHORTEST_SECRET:
            self._secrets += dict.fromkeys([secret, quote(secret, safe="")])

    def __call__(self, text: str) -> str:
        for secret in self._secrets:
            text = text.replace(secret, HIDDEN)
        return TOKEN_SHAPED.sub(HIDDEN, text)


class Quiet(logging.Filter):
    """Drops records below WARNING from libraries that log URLs, which may contain tokens."""

    def filter(self, record: logging.LogRecord) -> bool:
        if record.name.startswith(SILENT):
            return False
        return record.levelno >= logging.WARNING or record.name.split(".")[0] not in TALKATIVE


class Redacting(structlog.stdlib.ProcessorFormatter):
    """Redacts secrets from the fully formatted line."""

    def __init__(self, redaction: Redaction, processors: list[Processor]) -> None:
        super().__init__(processors=processors, foreign_pre_chain=_facts())
        self._redaction = redaction

    def format(self, record: logging.LogRecord) -> str:
        return self._redaction(super().format(record))


def open_log(settings: Settings, *, stream: TextIO = sys.stderr) -> Redaction:
    """Send logs, warnings and uncaught exceptions to `stream`, with secrets redacted.

    Returns the redactor, to which secrets generated later can be added.
    """
    redaction = Redaction(secrets_of(settings))
    writer = logging.StreamHandler(stream)
    writer.addFilter(Quiet())
    writer.setFormatter(Redacting(redaction, _form(settings, colours=stream.isatty())))
    logging.root.handlers = [writer]
    logging.root.setLevel(settings.log_level)
    logging.captureWarnings(capture=True)
    structlog.configure(
        processors=[
            structlog.stdlib.filter_by_level,
            *_facts(),
            structlog.stdlib.ProcessorFormatter.wrap_for_formatter,
        ],
        logger_factory=structlog.stdlib.LoggerFactory(),
        wrapper_class=structlog.stdlib.BoundLogger,
    )
    sys.excepthook = log_uncaught
    sys.unraisablehook = _log_unraisable
    threading.excepthook = _log_thread
    return redaction


def secrets_of(settings: Settings) -> list[str]:
    """Return the token, webhook secret and URL passwords (raw and decoded); "" where unset."""
    urls = (settings.proxy_url, settings.mail_url, settings.mailbox_url)
    written = [urlsplit(url.get_secret_value()).password or "" for url in urls]
    token = settings.bot_token.get_secret_value()
    secret = settings.webhook_secret.get_secret_value()
    return [token, secret, *written, *map(unquote, written)]


def log_uncaught(
    kind: type[BaseException],
    error: BaseException,
    trace: TracebackType | None,
) -> None:
    """Log an uncaught exception, except Ctrl-C. The default hook would not redact secrets."""
    if issubclass(kind, KeyboardInterrupt):
        return
    logging.getLogger("veche").critical("ended by an error", exc_info=(kind, error, trace))


def _log_unraisable(lost: sys.UnraisableHookArgs) -> None:
    error = lost.exc_value or lost.exc_type()
    log_uncaught(lost.exc_type, error, lost.exc_traceback)


def _log_thread(lost: threading.ExceptHookArgs) -> None:
    error = lost.exc_value or lost.exc_type()
    log_uncaught(lost.exc_type, error, lost.exc_traceback)


def _facts() -> list[Processor]:
    return [
        structlog.contextvars.merge_contextvars,
        structlog.stdlib.add_logger_name,
        structlog.stdlib.add_log_level,
        structlog.stdlib.PositionalArgumentsFormatter(),
        structlog.processors.TimeStamper(fmt="iso", utc=True),
        structlog.processors.StackInfoRenderer(),
    ]


def _form(settings: Settings, *, colours: bool) -> list[Processor]:
    """Use plain tracebacks: rich ones print locals and may wrap a secret across lines."""
    first = structlog.stdlib.ProcessorFormatter.remove_processors_meta
    if settings.log_format == "json":
        last = structlog.processors.JSONRenderer(ensure_ascii=False, default=str)
        return [first, structlog.processors.format_exc_info, last]
    plain = structlog.dev.plain_traceback
    return [first, structlog.dev.ConsoleRenderer(colors=colours, exception_formatter=plain)]
