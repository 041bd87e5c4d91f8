"""Logging set-up, with secrets redacted from every line."""

from __future__ import annotations

import logging
import re
import sys
import threading
from collections.abc import Iterable
from types import TracebackType
from typing import TextIO
from urllib.parse import quote, unquote

import structlog
from structlog.typing import Processor

from bot.config.settings import Settings
from bot.lib.platform_support import HAS_TERMINAL_COLOURS
from bot.lib.redaction import REDACTED, redact_tokens

_PASSWORD = re.compile(r"\w+://[^:@]*:(.*)@")  # urlsplit rejects some URLs that libpq accepts
MIN_SECRET_CHARS = 6  # shorter secrets would match ordinary words
NOISY_LOGGERS = frozenset(
    {
        "aiohttp",
        "aiosqlite",
        "asyncio",
        "httpcore",
        "httpx",
        "python_multipart",
        "telegram",
        "uvicorn",
    }
)
MUTED_LOGGER = "telegram.request"
"""A logger that would print the body of every unexpected response. The bot logs a summary."""


class Redactor:
    """Replaces known secrets, and anything that looks like a token or a code, in a text."""

    def __init__(self, secrets: Iterable[str] = ()) -> None:
        self._secrets: list[str] = []
        for secret in secrets:
            self.add_secret(secret)

    def add_secret(self, secret: str) -> None:
        """Redact this secret and its URL-encoded form from now on, unless it is very short."""
        if len(secret) >= MIN_SECRET_CHARS and secret not in self._secrets:
            self._secrets.append(secret)
            encoded = quote(secret, safe="")
            if encoded != secret:
                self._secrets.append(encoded)

    def __call__(self, text: str) -> str:
        for secret in self._secrets:
            text = text.replace(secret, REDACTED)
        return redact_tokens(text)


class LibraryLogFilter(logging.Filter):
    """Drops records below WARNING from libraries that log URLs, which may contain tokens."""

    def filter(self, record: logging.LogRecord) -> bool:
        if record.name.startswith(MUTED_LOGGER):
            return False
        return record.levelno >= logging.WARNING or record.name.split(".")[0] not in NOISY_LOGGERS


class RedactingFormatter(structlog.stdlib.ProcessorFormatter):
    """Redacts secrets from the fully formatted line."""

    def __init__(self, redactor: Redactor, processors: list[Processor]) -> None:
        super().__init__(processors=processors, foreign_pre_chain=_shared_processors())
        self._redactor = redactor

    def format(self, record: logging.LogRecord) -> str:
        return self._redactor(super().format(record))


def configure_logging(settings: Settings, *, stream: TextIO = sys.stderr) -> Redactor:
    """Send logs, warnings and uncaught exceptions to `stream`, with secrets redacted.

    Returns the redactor, to which secrets generated later can be added.
    """
    redactor = Redactor(list_secret_values(settings))
    handler = logging.StreamHandler(stream)
    handler.addFilter(LibraryLogFilter())
    colours = HAS_TERMINAL_COLOURS and stream.isatty()
    handler.setFormatter(
        RedactingFormatter(redactor, _output_processors(settings, colours=colours))
    )
    logging.root.handlers = [handler]
    logging.root.setLevel(settings.log_level)
    logging.captureWarnings(capture=True)
    structlog.configure(
        processors=[
            structlog.stdlib.filter_by_level,
            *_shared_processors(),
            structlog.stdlib.ProcessorFormatter.wrap_for_formatter,
        ],
        logger_factory=structlog.stdlib.LoggerFactory(),
        wrapper_class=structlog.stdlib.BoundLogger,
    )
    sys.excepthook = log_uncaught
    sys.unraisablehook = _log_background_error
    threading.excepthook = _log_background_error
    return redactor


def list_secret_values(settings: Settings) -> list[str]:
    """Return the token, keys, HEARTBEAT_URL and URL passwords (raw and decoded); "" if unset."""
    passwords = []
    for url in (settings.proxy_url, settings.mail_url, settings.mailbox_url, settings.database_url):
        match = _PASSWORD.match(url.get_secret_value())
        if match:
            passwords.append(match[1])
    return [
        settings.bot_token.get_secret_value(),
        settings.webhook_secret.get_secret_value(),
        settings.secret_key.get_secret_value(),
        settings.heartbeat_url.get_secret_value(),
        *passwords,
        *map(unquote, passwords),
    ]


def log_uncaught(
    error_type: type[BaseException], error: BaseException, traceback: TracebackType | None
) -> None:
    """Log an uncaught exception, except Ctrl-C. The default hook would not redact secrets."""
    if issubclass(error_type, KeyboardInterrupt):
        return
    logging.getLogger("veche").critical(
        "uncaught exception", exc_info=(error_type, error, traceback)
    )


def _log_background_error(args: sys.UnraisableHookArgs | threading.ExceptHookArgs) -> None:
    error = args.exc_value or args.exc_type()
    log_uncaught(args.exc_type, error, args.exc_traceback)


def _shared_processors() -> list[Processor]:
    return [
        structlog.contextvars.merge_contextvars,
        structlog.stdlib.add_logger_name,
        structlog.stdlib.add_log_level,
        structlog.stdlib.PositionalArgumentsFormatter(),
        structlog.processors.TimeStamper(fmt="iso", utc=True),
        structlog.processors.StackInfoRenderer(),
    ]


def _output_processors(settings: Settings, *, colours: bool) -> list[Processor]:
    """Return the processors that format a line as JSON or for the console.

    Tracebacks are plain, because rich ones print locals and may wrap a secret across lines.
    """
    remove_meta = structlog.stdlib.ProcessorFormatter.remove_processors_meta
    if settings.log_format == "json":
        renderer = structlog.processors.JSONRenderer(ensure_ascii=False, default=str)
        return [remove_meta, structlog.processors.format_exc_info, renderer]
    plain = structlog.dev.plain_traceback
    return [remove_meta, structlog.dev.ConsoleRenderer(colors=colours, exception_formatter=plain)]
