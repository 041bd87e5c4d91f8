"""The keys that sign cookies, links and the webhook's requests.

Keys are derived from SECRET_KEY, so that a standby has the same. Without SECRET_KEY they are
generated and kept in the cluster's data folder.
"""

from __future__ import annotations

import hmac
import secrets

from pydantic import SecretStr

from bot.config.data_dir import WEB_SECRET_FILE, read_or_create_secret
from bot.config.settings import Settings


def web_signing_key(settings: Settings, last_restore: str) -> str:
    """Return the key of cookies and links. `last_restore` is a value that each restore changes."""
    return _load_key(settings, WEB_SECRET_FILE, last_restore)


def with_webhook_secret(settings: Settings) -> Settings:
    """Return the settings with a webhook secret, if they need one and have none."""
    if not settings.webhook_url or settings.webhook_secret.get_secret_value():
        return settings
    secret = SecretStr(_load_key(settings, "webhook_secret"))
    return settings.model_copy(update={"webhook_secret": secret})


def _load_key(settings: Settings, name: str, version: str = "") -> str:
    """Derive a key from SECRET_KEY or, without one, read or create it in the data folder."""
    if settings.secret_key.get_secret_value():
        return _derive_key(settings, f"{name}/{version}")
    path = settings.data_dir / name
    return read_or_create_secret(path, generate=lambda: secrets.token_urlsafe(32))


def _derive_key(settings: Settings, purpose: str) -> str:
    key = settings.secret_key.get_secret_value().encode()
    return hmac.new(key, f"{settings.secret_key_salt}/{purpose}".encode(), "sha256").hexdigest()
