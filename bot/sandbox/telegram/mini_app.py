"""Signed launch data for Mini Apps opened in the fake Telegram."""

from __future__ import annotations

import hmac
import json
from datetime import datetime
from urllib.parse import quote, urlencode

from bot.sandbox.telegram.models import Person


def sign_init_data(person: Person, *, token: str, now: datetime) -> str:
    """Return the Mini App `initData` query string, signed with the bot token."""
    user = {
        "id": person.id,
        "first_name": person.first_name,
        "last_name": person.last_name or "",
        "language_code": person.language_code or "",
    }
    fields = {
        "auth_date": str(int(now.timestamp())),
        "query_id": f"AA{person.id}{now.microsecond}",
        "user": json.dumps(user, ensure_ascii=False, separators=(",", ":")),
    }
    check_string = "\n".join(f"{name}={fields[name]}" for name in sorted(fields))
    key = hmac.digest(b"WebAppData", token.encode(), "sha256")
    return urlencode({**fields, "hash": hmac.digest(key, check_string.encode(), "sha256").hex()})


def launch_url(url: str, init_data: str) -> str:
    """Return the Mini App URL with `init_data` in the fragment, as Telegram opens it."""
    return f"{url}#tgWebAppData={quote(init_data)}&tgWebAppVersion=8.0&tgWebAppPlatform=web"
