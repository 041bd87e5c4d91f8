"""Pydantic types that validate and normalise settings.

Error messages never include the value, which may be a secret.
"""

from __future__ import annotations

import re
from contextlib import suppress
from email.utils import formataddr, parseaddr
from ipaddress import ip_address
from pathlib import Path
from typing import Annotated, Literal
from urllib.parse import SplitResult, urlsplit
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from email_validator import EmailNotValidError, validate_email
from holidays import country_holidays
from pydantic import AfterValidator, BeforeValidator, SecretStr
from pydantic_settings import NoDecode

from bot.lib import plugins
from bot.lib.address import EMAIL, TELEGRAM, Address
from bot.lib.mailboxes import with_ascii_domain
from bot.lib.pace import Pace, parse_pace

RESERVED_PATHS = frozenset({"/healthz", "/readyz", "/metrics"})
POSTGRES_SCHEMES = ("postgresql://", "postgres://")
WEBHOOK_PORTS = frozenset({None, 443, 80, 88, 8443})


def _secret_validator(pattern: str, error_message: str) -> AfterValidator:
    """Accept a secret that matches the pattern or is empty."""

    def check(value: SecretStr) -> SecretStr:
        if not re.fullmatch(f"({pattern})?", value.get_secret_value()):
            raise ValueError(error_message)
        return value

    return AfterValidator(check)


def parse_person_address(text: str) -> Address:
    """Parse a Telegram user id or an email address (lower-cased); else raise ValueError."""
    if re.fullmatch(r"[1-9][0-9]{0,15}", text):
        return Address(TELEGRAM, text)
    try:
        email = validate_email(text, check_deliverability=False)
    except EmailNotValidError:
        raise ValueError("this is neither a Telegram user id nor an email address") from None
    return Address(EMAIL, email.normalized.lower())


def _parse_plugin_list(value: str | tuple[str, ...]) -> tuple[str, ...]:
    """Return the chosen plug-ins in the order of loading. Raise ValueError if one is missing."""
    installed = plugins.list_installed()
    if isinstance(value, str):
        value = tuple(value.lower().replace(",", " ").split())
    if value == ("all",):
        value = installed
    if value == ("none",):
        return ()
    for name in value:
        if name not in installed:
            raise ValueError(f"there is no plug-in {name} (installed: {', '.join(installed)})")
        missing = [needed for needed in plugins.list_needs(name) if needed not in value]
        if missing:
            raise ValueError(f"the plug-in {name} also needs {', '.join(missing)}")
    return tuple(sorted(set(value)))


def _parse_address_list(value: str | tuple[Address, ...]) -> tuple[Address, ...]:
    """Parse a list such as `1, a@example.org`, dropping duplicates."""
    if not isinstance(value, str):
        return value
    parts = re.findall(r"[^,;\s]+", value)
    return tuple(dict.fromkeys(map(parse_person_address, parts)))


def _parse_time_zone(value: str | ZoneInfo) -> ZoneInfo:
    try:
        return ZoneInfo(str(value))
    except (ZoneInfoNotFoundError, ValueError, OSError):  # OSError: a directory name
        raise ValueError("there is no such time zone") from None


def _validate_country(value: str) -> str:
    code = value.upper()
    if re.fullmatch("[A-Z]{2}", code):  # longer codes include those of stock exchanges
        with suppress(NotImplementedError):
            country_holidays(code)
            return code
    raise ValueError("no calendar is known for this country")


def _validate_api_url(value: str) -> str:
    """Accept an HTTP or HTTPS address. Strip its last slash, as `/bot<token>/…` is appended."""
    parts = _split_url(value)
    if parts.scheme not in {"http", "https"} or not parts.hostname or parts.query:
        raise ValueError("this is not the address of a Bot API server")
    return value.rstrip("/")


def _validate_proxy_url(value: SecretStr) -> SecretStr:
    parts = _split_url(value.get_secret_value())
    is_supported = parts.scheme in {"http", "https", "socks5", "socks5h"}
    if value.get_secret_value() and not (is_supported and parts.hostname and parts.port):
        raise ValueError("this is not the address of a proxy")
    return value


def _validate_heartbeat_url(value: SecretStr) -> SecretStr:
    url = value.get_secret_value()
    if not url:
        return value
    if " " in url or not url.isprintable():
        raise ValueError("give only the address, without spaces or a command such as curl")
    parts = _split_url(url)
    if parts.scheme not in {"http", "https"} or not parts.hostname:
        raise ValueError("this is not a web address such as https://monitor.example/ping/KEY")
    return value


def _validate_database_url(value: SecretStr) -> SecretStr:
    url = value.get_secret_value()
    if url.startswith(POSTGRES_SCHEMES):
        # The driver would take a part of such a password for the host, and quote it in errors.
        credentials = url.partition("://")[2].rpartition("@")[0]
        if re.search(r"[#/?@\s]", credentials):
            raise ValueError("in a password @ is written as %40, / as %2F, ? as %3F, # as %23")
    elif url and not re.fullmatch(r"sqlite:///[^:?#\0]*[^:?#/\0]", url):
        raise ValueError("this is not the address of a database")
    return value


def _is_local_http(parts: SplitResult) -> bool:
    return parts.scheme == "http" and is_loopback(parts.hostname or "")


def _validate_webhook_url(value: str) -> str:
    """Accept a URL that Telegram can call, or loopback HTTP for a local Bot API server."""
    if not value:
        return value
    parts = _split_url(value)
    is_public = parts.scheme == "https" and parts.port in WEBHOOK_PORTS
    is_local = _is_local_http(parts)
    if not parts.hostname or not (is_public or is_local):
        raise ValueError("Telegram cannot call this address")
    if parts.path in RESERVED_PATHS or parts.query or parts.fragment:
        raise ValueError("the path is reserved, or contains ? or #")
    return value


def _validate_public_url(value: str) -> str:
    """Accept HTTPS or loopback HTTP, without a path."""
    if not value:
        return value
    parts = _split_url(value)
    is_local = _is_local_http(parts)
    if not host_name(value) or not (parts.scheme == "https" or is_local):
        raise ValueError("this is not an https address")
    if parts.path.strip("/") or parts.query or parts.fragment:
        raise ValueError("the address must not have a path")
    return value.rstrip("/")


def _validate_smtp_url(value: SecretStr) -> SecretStr:
    return _validate_mail_url(value, "smtp")


def _validate_imap_url(value: SecretStr) -> SecretStr:
    return _validate_mail_url(value, "imap", requires_user=True)


def _validate_mail_url(value: SecretStr, scheme: str, *, requires_user: bool = False) -> SecretStr:
    if not value.get_secret_value():
        return value
    if re.search(r"[#/?\s]", value.get_secret_value().partition("://")[2].rstrip("/")):
        raise ValueError("in a password # is written as %23, / as %2F, ? as %3F, % as %25")
    parts = _split_url(value.get_secret_value())
    is_complete = parts.hostname and (parts.username or not requires_user)
    if parts.scheme not in {scheme, f"{scheme}s"} or not is_complete:
        raise ValueError("this is not the address of a mail server")
    return value


def _validate_from_address(value: str) -> str:
    """Return the sender in ASCII, as mail servers take it: a domain such as .рф in Punycode."""
    if not value:
        return value
    name, address = parseaddr(value)
    if not re.fullmatch(r"[^@\s<>]+@[^@\s<>]+", address):
        raise ValueError("this is not an email address")
    try:
        return formataddr((name, with_ascii_domain(address)))
    except UnicodeError:
        raise ValueError(
            "the name before @ must be in Latin letters, and a valid domain must follow it"
        ) from None


def host_name(url: str) -> str:
    """Return the URL's host in lower-case ASCII and without the port; "" if it has none."""
    try:
        return (urlsplit(url).hostname or "").rstrip(".").encode("idna").decode()
    except ValueError:
        return ""


def is_loopback(host: str) -> bool:
    if host == "localhost":
        return True
    try:
        return ip_address(host.strip("[]")).is_loopback
    except ValueError:
        return False


def _split_url(value: str) -> SplitResult:
    """Split a URL, replacing urllib's error, which would include the value."""
    try:
        parts = urlsplit(value)
        parts.port  # noqa: B018 - reading the port validates it
    except ValueError:
        raise ValueError("this is not an address") from None
    return parts


BotToken = Annotated[
    SecretStr, _secret_validator(r"[0-9]+:[A-Za-z0-9_-]+", "this does not look like a token")
]
WebhookSecret = Annotated[
    SecretStr, _secret_validator(r"[A-Za-z0-9_-]{16,256}", "wrong length or characters")
]
SecretKey = Annotated[SecretStr, _secret_validator(r".{32,}", "the key is too short")]
ApiUrl = Annotated[str, AfterValidator(_validate_api_url)]
ProxyUrl = Annotated[SecretStr, AfterValidator(_validate_proxy_url)]
HeartbeatUrl = Annotated[SecretStr, AfterValidator(_validate_heartbeat_url)]
PublicUrl = Annotated[str, AfterValidator(_validate_public_url)]
SmtpUrl = Annotated[SecretStr, AfterValidator(_validate_smtp_url)]
ImapUrl = Annotated[SecretStr, AfterValidator(_validate_imap_url)]
FromAddress = Annotated[str, AfterValidator(_validate_from_address)]
DatabaseUrl = Annotated[SecretStr, AfterValidator(_validate_database_url)]
WebhookUrl = Annotated[str, AfterValidator(_validate_webhook_url)]
Folder = Annotated[Path, AfterValidator(Path.expanduser)]
AddressList = Annotated[tuple[Address, ...], NoDecode, BeforeValidator(_parse_address_list)]
PluginList = Annotated[tuple[str, ...], NoDecode, BeforeValidator(_parse_plugin_list)]
MailPace = Annotated[Pace, NoDecode, BeforeValidator(lambda value: parse_pace(str(value)))]
Country = Annotated[str, AfterValidator(_validate_country)]
TimeZone = Annotated[ZoneInfo, BeforeValidator(_parse_time_zone)]
LogLevel = Annotated[Literal["DEBUG", "INFO", "WARNING", "ERROR"], BeforeValidator(str.upper)]
