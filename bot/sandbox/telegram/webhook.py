"""Delivery of updates from the fake Telegram to the bot's webhook."""

from __future__ import annotations

import asyncio

import aiohttp

from bot.lib.http_client import is_success, send_request
from bot.sandbox.telegram import api_objects
from bot.sandbox.telegram.fake import FakeTelegram
from bot.sandbox.telegram.models import PendingUpdate, Webhook

RESPONSE_TIMEOUT_SECONDS = 60
MAX_BACKOFF_SECONDS = 60
MAX_RETRY_AFTER_SECONDS = 3600


class WebhookSender:
    """Posts pending updates with retries: in order per user, in parallel across users."""

    def __init__(self, telegram: FakeTelegram) -> None:
        self._telegram = telegram
        self._wake = asyncio.Event()
        self._busy_senders: set[int] = set()

    async def run(self) -> None:
        """Deliver updates whenever a webhook is set, until cancelled."""
        self._telegram.update_listeners.append(self._wake.set)
        try:
            async with asyncio.TaskGroup() as tasks:
                while True:
                    self._start_deliveries(tasks)
                    await self._wake.wait()
                    self._wake.clear()
        finally:
            self._telegram.update_listeners.remove(self._wake.set)

    def _start_deliveries(self, tasks: asyncio.TaskGroup) -> None:
        webhook = self._telegram.data.webhook
        if not webhook.url:
            return
        self._telegram.drop_expired_updates()
        for pending in self._telegram.data.updates.values():
            has_room = len(self._busy_senders) < webhook.max_connections
            if has_room and pending.sender_id not in self._busy_senders:
                self._busy_senders.add(pending.sender_id)
                tasks.create_task(self._deliver(webhook, pending))

    async def _deliver(self, webhook: Webhook, pending: PendingUpdate) -> None:
        """Retry one update until it is accepted, it expires or the webhook changes."""
        backoff_seconds = 0.0
        while self._should_deliver(webhook, pending):
            retry_after = await self._post(webhook, pending)
            if retry_after is None:
                self._telegram.data.updates.pop(pending.update_id, None)
                break
            await asyncio.sleep(min(retry_after, MAX_RETRY_AFTER_SECONDS) or backoff_seconds)
            backoff_seconds = min(max(2 * backoff_seconds, 1.0), MAX_BACKOFF_SECONDS)
            self._telegram.drop_expired_updates()
        self._busy_senders.discard(pending.sender_id)
        self._wake.set()

    def _should_deliver(self, webhook: Webhook, pending: PendingUpdate) -> bool:
        data = self._telegram.data
        return pending.update_id in data.updates and webhook is data.webhook

    async def _post(self, webhook: Webhook, pending: PendingUpdate) -> float | None:
        """Post an update once; return None on success, else the Retry-After seconds or 0."""
        headers = {}
        if webhook.secret:
            headers["X-Telegram-Bot-Api-Secret-Token"] = webhook.secret
        update = api_objects.update_json(pending)
        try:
            response = await send_request(
                "POST", webhook.url, RESPONSE_TIMEOUT_SECONDS, json=update, headers=headers
            )
        except TimeoutError:
            self._record_error(webhook, "Read timeout expired")
            return 0.0
        except aiohttp.ClientConnectorError:
            self._record_error(webhook, "Connection refused")
            return 0.0
        except aiohttp.ClientError:
            self._record_error(webhook, "Connection failed")
            return 0.0
        if is_success(response):
            return None
        status = f"{response.status} {response.reason}"
        self._record_error(webhook, f"Wrong response from the webhook: {status}")
        retry_after = response.headers.get("Retry-After", "")
        return float(retry_after) if retry_after.isdigit() else 0.0

    def _record_error(self, webhook: Webhook, message: str) -> None:
        webhook.last_error_date = self._telegram.timestamp()
        webhook.last_error_message = message
