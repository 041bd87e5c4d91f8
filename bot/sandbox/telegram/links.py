"""Validates and normalises URLs as Telegram does."""

from __future__ import annotations

import re
from ipaddress import AddressValueError, IPv6Address
from urllib.parse import parse_qsl

from bot.sandbox.telegram.text import ascii_lower

MAX_PORT = 65_535
USER_ID_LIMIT = 1 << 40
_SCHEMES = frozenset({"http", "https", "tonsite"})
_APP_LINK = re.compile(r"(tg|ton):(?://)?(.*)", re.IGNORECASE | re.DOTALL)
_USER_LINK = re.compile(r"tg:(?://)?user/?\?([^#]*)", re.IGNORECASE | re.DOTALL)
_USER_ID = re.compile(r"[1-9][0-9]{0,17}")
_SCHEME = re.compile(r"([^:/?#@\[\]]*)://(.*)", re.DOTALL)
_AUTHORITY = re.compile(r"(?P<authority>[^/?#]*)(?P<rest>.*)", re.DOTALL)
_PORT = re.compile(r"(?P<before>.+):(?P<port>[^:\]@]*)", re.DOTALL)
_PART = r"(?:[\w.!$,~*'();&+={}-]|%[0-9a-fA-F]{{2}}|[^\x00-\x7f])*"
_HOST = re.compile(_PART.format(""), re.ASCII)
_USER = re.compile(_PART.format(":"), re.ASCII)
_APP_HOST = re.compile(r"[a-z0-9_-]+")
_CONTROLS = re.compile(r"[\x00-\x20]")
_START_PAYLOAD = re.compile(r"[A-Za-z0-9_-]{0,64}")


def parse_start_link(link: str, username: str) -> tuple[str, str] | None:
    """Return ("start", "startgroup" or "startchannel", the payload) of a t.me link to this bot.

    A link without parameters is ("start", ""). Returns None for any other link, and for a payload
    that Telegram does not pass on.
    """
    match = re.fullmatch(rf"(?:https?://)?t\.me/{username}/?(?:\?(.*))?", link, re.IGNORECASE)
    if match is None:
        return None
    parameters = dict(parse_qsl(match[1] or "", keep_blank_values=True))
    kind = next((name for name in ("startgroup", "startchannel") if name in parameters), "start")
    payload = parameters.get(kind, "")
    return (kind, payload) if _START_PAYLOAD.fullmatch(payload) else None


def parse_user_link(link: str) -> int | None:
    """Return the user id in a `tg://user?id=...` link, or None for any other link."""
    match = _USER_LINK.match(link)
    parts = match.group(1).split("&") if match else []
    ids = [part.partition("=")[2] for part in parts if part.partition("=")[0] == "id"]
    if not ids or not _USER_ID.fullmatch(ids[0]) or int(ids[0]) >= USER_ID_LIMIT:
        return None
    return int(ids[0])


def normalise_link(link: str) -> str | None:
    """Return the URL in Telegram's canonical form, or None if Telegram rejects it."""
    match = _APP_LINK.match(link)
    if match:
        return _normalise_app_link(match.group(1).lower(), match.group(2))
    parts = _split_url(link)
    if parts is None:
        return None
    scheme, user, host, port, rest = parts
    if "." not in host and not host.startswith("["):
        return None
    return f"{scheme}://{user}{host}{port}{rest}"


def _normalise_app_link(scheme: str, link: str) -> str | None:
    parts = _split_url(link)
    if parts is None or link.lower().startswith("http://"):
        return None
    inner_scheme, user, host, port, rest = parts
    if inner_scheme == "https" or user or port or not _APP_HOST.fullmatch(host):
        return None
    return f"{scheme}://{host}{rest[1:] if rest.startswith('/?') else rest}"


def _split_url(link: str) -> tuple[str, str, str, str, str] | None:
    """Return (scheme, "user@", host, ":port", rest), or None if the URL is invalid."""
    scheme, link = _split_scheme(link)
    match = _AUTHORITY.fullmatch(link)
    if scheme not in _SCHEMES or match is None:
        return None
    with_port = _PORT.fullmatch(match["authority"])
    port = _normalise_port(with_port["port"]) if with_port else ""
    user, at, host = (with_port["before"] if with_port else match["authority"]).rpartition("@")
    if port is None or host in {"", "."} or not _is_valid_host(host) or not _USER.fullmatch(user):
        return None
    return (
        scheme,
        user + at if user else "",
        ascii_lower(host),
        port,
        _normalise_path(match["rest"]),
    )


def _split_scheme(link: str) -> tuple[str, str]:
    match = _SCHEME.fullmatch(link)
    return (ascii_lower(match.group(1)), match.group(2)) if match else ("http", link)


def _normalise_port(digits: str) -> str | None:
    significant = digits.lstrip("0")
    if not re.fullmatch(r"[0-9]{1,5}", significant) or int(significant) > MAX_PORT:
        return None
    return f":{significant}"


def _is_valid_host(host: str) -> bool:
    if not (host.startswith("[") and host.endswith("]")):
        return _HOST.fullmatch(host) is not None
    try:
        IPv6Address(host[1:-1])
    except AddressValueError:
        return False
    return True


def _normalise_path(rest: str) -> str:
    trimmed = rest.rstrip(" \t\r\n\0\v")
    with_slash = trimmed if trimmed.startswith("/") else f"/{trimmed}"
    return _CONTROLS.sub(lambda match: f"%{ord(match.group()):02X}", with_slash)
