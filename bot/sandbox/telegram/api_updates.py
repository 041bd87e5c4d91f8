"""Fake Bot API methods for getUpdates and webhook settings."""

from __future__ import annotations

import re
from collections.abc import Mapping
from contextlib import suppress
from ipaddress import ip_address
from itertools import islice
from urllib.parse import urlsplit

from bot.sandbox.telegram import api_objects
from bot.sandbox.telegram.api_call import ApiCall
from bot.sandbox.telegram.models import BotApiError, Json, PendingUpdate, Webhook, bad_request

MAX_UPDATES_PER_CALL = 100
MAX_SECRET_CHARS = 256
WEBHOOK_PORTS = frozenset({None, 80, 88, 443, 8443})
LOOPBACK_HOSTS = frozenset({"127.0.0.1", "localhost", "::1"})
WEBHOOK_ACTIVE = (
    "Conflict: can't use getUpdates method while webhook is active; "
    "use deleteWebhook to delete the webhook first"
)


def get_updates(call: ApiCall) -> list[Json]:
    """Acknowledge updates before `offset` and return the next; 409 if a webhook is set."""
    if call.telegram.data.webhook.url:
        raise BotApiError(409, WEBHOOK_ACTIVE)
    _save_allowed_updates(call)
    call.telegram.drop_expired_updates()
    _acknowledge(call.telegram.data.updates, call.integer("offset"))
    limit = call.integer("limit", MAX_UPDATES_PER_CALL)
    if not 0 < limit <= MAX_UPDATES_PER_CALL:
        limit = MAX_UPDATES_PER_CALL
    oldest = islice(call.telegram.data.updates.values(), limit)
    return [api_objects.update_json(pending) for pending in oldest]


def set_webhook(call: ApiCall) -> bool:
    """Validate and store the webhook settings; an empty `url` deletes the webhook."""
    url = call.text("url")
    if not url:
        return delete_webhook(call)
    _check_webhook_url(url, call.telegram.dns_records)
    secret = call.text("secret_token")
    if len(secret) > MAX_SECRET_CHARS:
        raise bad_request("Secret token is too long")
    if not re.fullmatch(r"[A-Za-z0-9_-]*", secret):
        raise bad_request("Secret token contains unallowed characters")
    _save_allowed_updates(call)
    _drop_pending_if_requested(call)
    max_connections = call.integer("max_connections", 40)
    call.telegram.data.webhook = Webhook(url, secret, min(max(max_connections, 1), 100))
    call.telegram.wake_update_listeners()
    return True


def delete_webhook(call: ApiCall) -> bool:
    call.telegram.data.webhook = Webhook()
    _drop_pending_if_requested(call)
    call.telegram.wake_update_listeners()
    return True


def get_webhook_info(call: ApiCall) -> Json:
    call.telegram.drop_expired_updates()
    data = call.telegram.data
    webhook = data.webhook
    info: Json = {
        "url": webhook.url,
        "has_custom_certificate": False,
        "pending_update_count": len(data.updates),
    }
    if webhook.url:
        info["max_connections"] = webhook.max_connections
    if webhook.last_error_date:
        info["last_error_date"] = webhook.last_error_date
    if webhook.last_error_message:
        info["last_error_message"] = webhook.last_error_message
    if data.allowed_updates:
        info["allowed_updates"] = data.allowed_updates
    return info


def _save_allowed_updates(call: ApiCall) -> None:
    kinds = call.json_value(
        "allowed_updates", error_message="Can't parse allowed_updates JSON array"
    )
    if isinstance(kinds, list):
        call.telegram.data.allowed_updates = [str(kind) for kind in kinds]


def _acknowledge(updates: dict[int, PendingUpdate], offset: int) -> None:
    """Delete the updates before `offset`; a negative offset counts from the end."""
    if offset < 0:
        acknowledged = list(updates)[:offset]
    else:
        acknowledged = [update_id for update_id in updates if update_id < offset]
    for update_id in acknowledged:
        del updates[update_id]


def _drop_pending_if_requested(call: ApiCall) -> None:
    if call.flag("drop_pending_updates"):
        call.telegram.data.updates = {}


def _check_webhook_url(url: str, dns_records: Mapping[str, str]) -> None:
    """Require HTTPS, a port that Telegram supports and a public address.

    Plain HTTP on loopback passes, so that a bot on this computer can get updates.
    """
    parts = urlsplit(url)
    host = parts.hostname or ""
    if host in LOOPBACK_HOSTS and parts.scheme == "http":
        return
    if parts.scheme != "https":
        raise bad_request("Bad webhook: An HTTPS URL must be provided for webhook")
    if parts.port not in WEBHOOK_PORTS:
        raise bad_request("Bad webhook: Webhook can be set up only on ports 80, 88, 443 or 8443")
    address = dns_records.get(host, host)
    if not address:
        raise bad_request("Bad webhook: Failed to resolve host: Name or service not known")
    with suppress(ValueError):  # any other name has a public address
        if not ip_address(address).is_global:
            raise bad_request(f"Bad webhook: IP address {address} is reserved")
