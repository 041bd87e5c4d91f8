"""Single-use links that make whoever opens them an organiser.

A link's code is signed and not stored, so the console can make one without writing to the database.
It is stored only once it is taken. A restore changes the key, which ends all links.
"""

from __future__ import annotations

import hmac
import secrets
from base64 import urlsafe_b64decode, urlsafe_b64encode
from datetime import UTC, datetime, timedelta

from bot.features.people.models import Organiser
from bot.framework.app_context import AppContext
from bot.framework.request import Context
from bot.lib.address import EMAIL

LIFETIME = timedelta(days=3)

CONSOLE = "console"
FIRST_START = "first start"
"""The maker of a link that is valid only while there is no organiser, since logs keep it."""

_EXPIRY_BYTES = 4
_NONCE_BYTES = 3
_SIGNATURE_BYTES = 9
_CODE_CHARS = 22


def maker_of(organiser: Organiser) -> str:
    """Name the term, not the person, so that old links stay void if they are appointed again."""
    return f"term {organiser.id}"


def make_code(context: Context, maker: str) -> str:
    """Return 22 URL-safe characters that are valid for LIFETIME. Writes nothing.

    Args:
        maker: CONSOLE, FIRST_START or the result of `maker_of`.
    """
    expiry = int((context.now + LIFETIME).timestamp()).to_bytes(_EXPIRY_BYTES)
    return _sign(_find_key(context), maker, expiry + secrets.token_bytes(_NONCE_BYTES))


def is_valid(context: Context, code: str) -> bool:
    """Return whether a code is genuine, unexpired and unused, and its maker may still appoint."""
    if len(code) != _CODE_CHARS:
        return False
    try:
        payload = urlsafe_b64decode(f"{code}==")[: _EXPIRY_BYTES + _NONCE_BYTES]
    except ValueError:
        return False
    store = context.store  # a long message may have a thousand words of a code's shape
    key = store.load_once("key of organisers' links", lambda: _find_key(context))
    makers = store.load_once("makers of organisers' links", lambda: _list_makers(context))
    if not any(hmac.compare_digest(_sign(key, maker, payload), code) for maker in makers):
        return False
    expires_at = datetime.fromtimestamp(int.from_bytes(payload[:_EXPIRY_BYTES]), UTC)
    return context.now < expires_at and not store.organisers.is_code_used(code)


def _list_makers(context: Context) -> list[str]:
    terms = [maker_of(organiser) for organiser in context.store.organisers.list_all()]
    return [*(terms or [FIRST_START]), CONSOLE]


def list_urls(app: AppContext, code: str) -> list[str]:
    """Return the link to the bot, once its name is known, and to the site, if one can sign in."""
    urls = []
    if app.identity.link:
        urls.append(app.start_link(code))
    if app.public_url and EMAIL in app.channels:
        urls.append(app.web_start_link(code))
    return urls


def _find_key(context: Context) -> str:
    return context.app.signing_key(context.store.journal.find_last_restore_hash() or "")


def _sign(key: str, maker: str, payload: bytes) -> str:
    signature = hmac.digest(key.encode(), f"organiser link/{maker}/".encode() + payload, "sha256")
    return urlsafe_b64encode(payload + signature[:_SIGNATURE_BYTES]).decode().rstrip("=")
