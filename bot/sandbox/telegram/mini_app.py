"""Opens pages inside the stand-in, which says who they are opened for and signs it."""

from __future__ import annotations

import hmac
import json
from datetime import datetime
from urllib.parse import quote, urlencode

from bot.sandbox.telegram.models import Person


def signed_opening(person: Person, *, token: str, now: datetime) -> str:
    """Return what Telegram gives to a page of the bot with this token."""
    user = {
        "id": person.id,
        "first_name": person.first_name,
        "last_name": person.last_name or "",
        "language_code": person.language_code or "",
    }
    said = {
        "auth_date": str(int(now.timestamp())),
        "query_id": f"AA{person.id}{now.microsecond}",
        "user": json.dumps(user, ensure_ascii=False, separators=(",", ":")),
    }
    lines = "\n".join(f"{name}={said[name]}" for name in sorted(said))
    key = hmac.digest(b"WebAppData", token.encode(), "sha256")
    return urlencode({**said, "hash": hmac.digest(key, lines.encode(), "sha256").hex()})


def opened(url: str, data: str) -> str:
    """Return the address that is loaded: the page itself reads what stands behind the #."""
    return f"{url}#tgWebAppData={quote(data)}&tgWebAppVersion=8.0&tgWebAppPlatform=web"
