"""Calls by which the bot takes its updates: polling and the webhook's settings."""

from __future__ import annotations

import re
from itertools import islice
from urllib.parse import urlsplit

from bot.sandbox.telegram import api_objects
from bot.sandbox.telegram.calls.call import Call
from bot.sandbox.telegram.models import Json, Queued, RefusedError, Webhook, bad_request

MOST_AT_ONCE = 100
LONGEST_SECRET = 256
WEBHOOK_PORTS = frozenset({None, 80, 88, 443, 8443})
LOOPBACK = frozenset({"127.0.0.1", "localhost", "::1"})
CONFLICT = (
    "Conflict: can't use getUpdates method while webhook is active; "
    "use deleteWebhook to delete the webhook first"
)


def get_updates(call: Call) -> list[Json]:
    """Confirm what is before the offset and return what comes next, again until it is confirmed."""
    if call.telegram.world.webhook.url:
        raise RefusedError(409, CONFLICT)
    _ask_for(call)
    call.telegram.drop_expired()
    _confirm(call.telegram.world.updates, call.integer("offset"))
    limit = call.integer("limit", MOST_AT_ONCE)
    many = limit if 0 < limit <= MOST_AT_ONCE else MOST_AT_ONCE
    return [
        api_objects.update(queued) for queued in islice(call.telegram.world.updates.values(), many)
    ]


def set_webhook(call: Call) -> bool:
    url = call.text("url")
    if not url:
        return delete_webhook(call)
    _check_address(url)
    secret = call.text("secret_token")
    if len(secret) > LONGEST_SECRET:
        raise bad_request("Secret token is too long")
    if not re.fullmatch(r"[A-Za-z0-9_-]*", secret):
        raise bad_request("Secret token contains unallowed characters")
    _ask_for(call)
    _drop_if_asked(call)
    most = call.integer("max_connections", 40)
    call.telegram.world.webhook = Webhook(url, secret, min(max(most, 1), 100))
    call.telegram.announce_arrival()
    return True


def delete_webhook(call: Call) -> bool:
    call.telegram.world.webhook = Webhook()
    _drop_if_asked(call)
    call.telegram.announce_arrival()
    return True


def get_webhook_info(call: Call) -> Json:
    call.telegram.drop_expired()
    world = call.telegram.world
    webhook = world.webhook
    optional = {
        "max_connections": webhook.url and webhook.max_connections,
        "last_error_date": webhook.last_error_date,
        "last_error_message": webhook.last_error_message,
        "allowed_updates": world.allowed_updates,
    }
    return {
        "url": webhook.url,
        "has_custom_certificate": False,
        "pending_update_count": len(world.updates),
        **{name: value for name, value in optional.items() if value},
    }


def _ask_for(call: Call) -> None:
    """Remember which kinds of updates are wanted until another call names others."""
    wanted = call.decoded("allowed_updates", refusal="Can't parse allowed_updates JSON array")
    if isinstance(wanted, list):
        call.telegram.world.allowed_updates = [str(kind) for kind in wanted]


def _confirm(updates: dict[int, Queued], offset: int) -> None:
    """Forget what is before the offset; a negative one counts from the end."""
    confirmed = [number for number in updates if number < offset]
    if offset < 0:
        confirmed = list(updates)[:offset]
    for number in confirmed:
        del updates[number]


def _drop_if_asked(call: Call) -> None:
    if call.flag("drop_pending_updates"):
        call.telegram.world.updates = {}


def _check_address(url: str) -> None:
    """Require https and Telegram's ports; a program on this machine may use plain http."""
    parts = urlsplit(url)
    if parts.hostname in LOOPBACK and parts.scheme in {"http", "https"}:
        return
    if parts.scheme != "https":
        raise bad_request("Bad webhook: An HTTPS URL must be provided for webhook")
    if parts.port not in WEBHOOK_PORTS:
        raise bad_request("Bad webhook: Webhook can be set up only on ports 80, 88, 443 or 8443")
