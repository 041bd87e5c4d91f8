"""Validates and normalises URLs as Telegram does."""

from __future__ import annotations

import re
from ipaddress import AddressValueError, IPv6Address
from typing import NamedTuple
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


class _UrlParts(NamedTuple):
    """A valid URL in canonical form."""

    scheme: str
    user: str
    """The user name with its "@", or ""."""
    host: str
    port: str
    """The port with its ":", or ""."""
    rest: str
    """The path, query and fragment, beginning with "/"."""


def parse_start_link(link: str, username: str) -> tuple[str, str] | None:
    """Return ("start", "startgroup" or "startchannel", the payload) of a t.me link to this bot.

    A link without parameters is ("start", ""). Returns None for any other link, and for a payload
    that Telegram does not pass on.
    """
    match = re.fullmatch(rf"(?:https?://)?t\.me/{username}/?(?:\?(.*))?", link, re.IGNORECASE)
    if match is None:
        return None
    parameters = dict(parse_qsl(match[1] or "", keep_blank_values=True))
    if "startgroup" in parameters:
        kind = "startgroup"
    elif "startchannel" in parameters:
        kind = "startchannel"
    else:
        kind = "start"
    payload = parameters.get(kind, "")
    if not _START_PAYLOAD.fullmatch(payload):
        return None
    return kind, payload


def parse_user_link(link: str) -> int | None:
    """Return the user id in a `tg://user?id=...` link, or None for any other link."""
    match = _USER_LINK.match(link)
    if match is None:
        return None
    for parameter in match.group(1).split("&"):
        name, _equals, value = parameter.partition("=")
        if name == "id":
            is_valid = _USER_ID.fullmatch(value) and int(value) < USER_ID_LIMIT
            return int(value) if is_valid else None
    return None


def normalise_link(link: str) -> str | None:
    """Return the URL in Telegram's canonical form, or None if Telegram rejects it."""
    match = _APP_LINK.match(link)
    if match:
        return _normalise_app_link(match.group(1).lower(), match.group(2))
    url = _split_url(link)
    if url is None:
        return None
    is_ipv6 = url.host.startswith("[")
    if "." not in url.host and not is_ipv6:
        return None
    return f"{url.scheme}://{url.user}{url.host}{url.port}{url.rest}"


def _normalise_app_link(scheme: str, link: str) -> str | None:
    """Normalise a `tg:` or `ton:` link, given its scheme and what follows it."""
    url = _split_url(link)
    if url is None or link.lower().startswith("http://"):
        return None
    if url.scheme == "https" or url.user or url.port or not _APP_HOST.fullmatch(url.host):
        return None
    rest = url.rest
    if rest.startswith("/?"):
        rest = rest.removeprefix("/")
    return f"{scheme}://{url.host}{rest}"


def _split_url(link: str) -> _UrlParts | None:
    """Return the parts of a URL, or None if it is invalid."""
    scheme, link = _split_scheme(link)
    match = _AUTHORITY.fullmatch(link)
    if scheme not in _SCHEMES or match is None:
        return None
    with_port = _PORT.fullmatch(match["authority"])
    if with_port:
        user_and_host = with_port["before"]
        port = _normalise_port(with_port["port"])
    else:
        user_and_host = match["authority"]
        port = ""
    user, _at, host = user_and_host.rpartition("@")
    if port is None or host in {"", "."} or not _is_valid_host(host) or not _USER.fullmatch(user):
        return None
    if user:
        user += "@"
    return _UrlParts(scheme, user, ascii_lower(host), port, _normalise_path(match["rest"]))


def _split_scheme(link: str) -> tuple[str, str]:
    match = _SCHEME.fullmatch(link)
    if match is None:
        return "http", link
    return ascii_lower(match.group(1)), match.group(2)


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
    path = rest.rstrip(" \t\r\n\0\v")
    if not path.startswith("/"):
        path = f"/{path}"
    return _CONTROLS.sub(_percent_encode, path)


def _percent_encode(character: re.Match[str]) -> str:
    return f"%{ord(character.group()):02X}"
