"""Pydantic types that validate and normalise settings.

Error messages never include the value, which may be a secret.
"""

from __future__ import annotations

import re
from email.utils import formataddr, parseaddr
from ipaddress import ip_address
from pathlib import Path
from typing import Annotated, Literal
from urllib.parse import SplitResult, urlsplit
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from email_validator import EmailNotValidError, validate_email
from pydantic import AfterValidator, BeforeValidator, SecretStr
from pydantic_settings import NoDecode

from bot.address import EMAIL, TELEGRAM, Address

OUR_PATHS = frozenset({"/healthz", "/readyz", "/metrics"})
TELEGRAM_CALLS_PORTS = frozenset({None, 443, 80, 88, 8443})


def _secret_like(pattern: str, wrong: str) -> AfterValidator:
    """Accept a secret that matches the pattern or is empty."""

    def check(value: SecretStr) -> SecretStr:
        if not re.fullmatch(f"({pattern})?", value.get_secret_value()):
            raise ValueError(wrong)
        return value

    return AfterValidator(check)


def read_person(written: str) -> Address:
    """Parse a Telegram user id or an email address (lower-cased); else raise ValueError."""
    if re.fullmatch(r"[1-9][0-9]{0,15}", written):
        return Address(TELEGRAM, written)
    try:
        known = validate_email(written, check_deliverability=False)
    except EmailNotValidError:
        raise ValueError("this is neither a Telegram user id nor an e-mail address") from None
    return Address(EMAIL, known.normalized.lower())


def _people(value: str | tuple[Address, ...]) -> tuple[Address, ...]:
    """Parse a list such as `1, a@example.org`, dropping duplicates."""
    if not isinstance(value, str):
        return value
    written = [part for part in re.split(r"[,;\s]+", value) if part]
    return tuple(dict.fromkeys(map(read_person, written)))


def _time_zone(value: str | ZoneInfo) -> ZoneInfo:
    try:
        return ZoneInfo(str(value))
    except (ZoneInfoNotFoundError, ValueError, OSError):  # OSError: a directory name
        raise ValueError("there is no such time zone") from None


def _api_address(value: str) -> str:
    """Also strip the trailing slash, because `/bot<token>/…` is appended."""
    parts = _address(value)
    if parts.scheme not in {"http", "https"} or not parts.hostname or parts.query:
        raise ValueError("this is not the address of a Bot API server")
    return value.rstrip("/")


def _proxy_address(value: SecretStr) -> SecretStr:
    parts = _address(value.get_secret_value())
    known = parts.scheme in {"http", "https", "socks5", "socks5h"}
    if value.get_secret_value() and not (known and parts.hostname and parts.port):
        raise ValueError("this is not the address of a proxy")
    return value


def _database_address(value: str) -> str:
    if value.startswith(("postgresql://", "postgres://")):
        raise ValueError("PostgreSQL is not yet served by this version")
    if value and not re.fullmatch(r"sqlite:///[^:?#]*[^:?#/]", value):
        raise ValueError("this is not the address of a database file")
    return value


def _webhook_address(value: str) -> str:
    """Accept a URL that Telegram can call, or loopback HTTP for a local Bot API server."""
    if not value:
        return value
    parts = _address(value)
    public = parts.scheme == "https" and parts.port in TELEGRAM_CALLS_PORTS
    here = parts.scheme == "http" and is_loopback(parts.hostname or "")
    if not parts.hostname or not (public or here):
        raise ValueError("Telegram cannot call this address")
    if parts.path in OUR_PATHS or parts.query or parts.fragment:
        raise ValueError("its path is one of ours already, or it holds ? or #")
    return value


def _public_address(value: str) -> str:
    """Accept HTTPS or loopback HTTP, without a path."""
    if not value:
        return value
    parts = _address(value)
    is_here = parts.scheme == "http" and is_loopback(parts.hostname or "")
    if not parts.hostname or not (parts.scheme == "https" or is_here):
        raise ValueError("this is not an https address")
    if parts.path.strip("/") or parts.query or parts.fragment:
        raise ValueError("the pages stand at the root of their address")
    return value.rstrip("/")


def _mail_server(value: SecretStr) -> SecretStr:
    return _server_of_mail(value, "smtp")


def _mailbox_address(value: SecretStr) -> SecretStr:
    return _server_of_mail(value, "imap", has_user=True)


def _server_of_mail(value: SecretStr, speaks: str, *, has_user: bool = False) -> SecretStr:
    if not value.get_secret_value():
        return value
    if re.search(r"[#/?\s]", value.get_secret_value().partition("://")[2].rstrip("/")):
        raise ValueError("in a password # is written as %23, / as %2F, ? as %3F, % as %25")
    parts = _address(value.get_secret_value())
    is_whole = parts.hostname and (parts.username or not has_user)
    if parts.scheme not in {speaks, f"{speaks}s"} or not is_whole:
        raise ValueError("this is not the address of a mail server")
    return value


def _mailbox(value: str) -> str:
    name, address = parseaddr(value)
    if value and not re.fullmatch(r"[^@\s<>]+@[^@\s<>]+", address):
        raise ValueError("this is not an e-mail address")
    return formataddr((name, address)) if value else value


def is_loopback(host: str) -> bool:
    if host == "localhost":
        return True
    try:
        return ip_address(host.strip("[]")).is_loopback
    except ValueError:
        return False


def _address(value: str) -> SplitResult:
    """Split a URL, replacing urllib's error, which would include the value."""
    try:
        parts = urlsplit(value)
        parts.port  # noqa: B018 - reading the port validates it
    except ValueError:
        raise ValueError("this is not an address") from None
    return parts


Token = Annotated[
    SecretStr, _secret_like(r"[0-9]+:[A-Za-z0-9_-]+", "this does not look like a token")
]
WebhookSecret = Annotated[
    SecretStr,
    _secret_like(r"[A-Za-z0-9_-]{16,256}", "it is too short, too long or has other characters"),
]
ApiAddress = Annotated[str, AfterValidator(_api_address)]
ProxyAddress = Annotated[SecretStr, AfterValidator(_proxy_address)]
PublicAddress = Annotated[str, AfterValidator(_public_address)]
MailServer = Annotated[SecretStr, AfterValidator(_mail_server)]
Mailboxes = Annotated[SecretStr, AfterValidator(_mailbox_address)]
Mailbox = Annotated[str, AfterValidator(_mailbox)]
DatabaseAddress = Annotated[str, AfterValidator(_database_address)]
WebhookAddress = Annotated[str, AfterValidator(_webhook_address)]
Folder = Annotated[Path, AfterValidator(Path.expanduser)]
People = Annotated[tuple[Address, ...], NoDecode, BeforeValidator(_people)]
Zone = Annotated[ZoneInfo, BeforeValidator(_time_zone)]
Level = Annotated[Literal["DEBUG", "INFO", "WARNING", "ERROR"], BeforeValidator(str.upper)]
