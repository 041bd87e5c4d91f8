"""Updates pushed to the webhook: one at a time for each person, repeated until it answers 2xx."""

from __future__ import annotations

import asyncio
import json

from aiohttp import ClientConnectorError, ClientError, ClientResponse, ClientSession, ClientTimeout

from bot.sandbox.telegram import api_objects
from bot.sandbox.telegram.fake import Telegram
from bot.sandbox.telegram.models import Queued, Webhook

SECONDS_FOR_AN_ANSWER = 60
LONGEST_PAUSE = 60
LONGEST_ASKED_PAUSE = 3600


class Pusher:
    """Sends what is in the queue to the webhook; updates of different people go in parallel."""

    def __init__(self, telegram: Telegram) -> None:
        self._telegram = telegram
        self._wake = asyncio.Event()
        self._busy: set[int] = set()

    async def run(self) -> None:
        self._telegram.arrivals.append(self._wake.set)
        patience = ClientTimeout(total=SECONDS_FOR_AN_ANSWER)
        try:
            async with ClientSession(timeout=patience) as client, asyncio.TaskGroup() as lanes:
                while True:
                    self._start_lanes(lanes, client)
                    await self._wake.wait()
                    self._wake.clear()
        finally:
            self._telegram.arrivals.remove(self._wake.set)

    def _start_lanes(self, lanes: asyncio.TaskGroup, client: ClientSession) -> None:
        webhook = self._telegram.world.webhook
        if not webhook.url:
            return
        self._telegram.drop_expired()
        for queued in self._telegram.world.updates.values():
            if queued.lane not in self._busy and len(self._busy) < webhook.max_connections:
                self._busy.add(queued.lane)
                lanes.create_task(self._push(client, webhook, queued))

    async def _push(self, client: ClientSession, webhook: Webhook, queued: Queued) -> None:
        """Push one update until it is taken, it is too old, or the webhook has changed."""
        pause = 0.0
        while self._is_wanted(webhook, queued):
            asked = await self._post(client, webhook, queued)
            if asked is None:
                self._telegram.world.updates.pop(queued.update_id, None)
                break
            await asyncio.sleep(min(asked, LONGEST_ASKED_PAUSE) or pause)
            pause = min(max(2 * pause, 1.0), LONGEST_PAUSE)
            self._telegram.drop_expired()
        self._busy.discard(queued.lane)
        self._wake.set()

    def _is_wanted(self, webhook: Webhook, queued: Queued) -> bool:
        world = self._telegram.world
        return queued.update_id in world.updates and webhook is world.webhook

    async def _post(self, client: ClientSession, webhook: Webhook, queued: Queued) -> float | None:
        """Return None when the update is taken, else the pause that the webhook asks for."""
        secret = {"X-Telegram-Bot-Api-Secret-Token": webhook.secret} if webhook.secret else {}
        update = api_objects.update(queued)
        try:
            async with client.post(webhook.url, json=update, headers=secret) as answer:
                if answer.ok:
                    await self._do_what_it_says(answer)
                    return None
        except TimeoutError:
            self._note(webhook, "Read timeout expired")
            return 0.0
        except ClientError as error:
            is_refused = isinstance(error, ClientConnectorError)
            self._note(webhook, "Connection refused" if is_refused else "Connection failed")
            return 0.0
        self._note(webhook, f"Wrong response from the webhook: {answer.status} {answer.reason}")
        asked = answer.headers.get("Retry-After", "")
        return float(asked) if asked.isdigit() else 0.0

    def _note(self, webhook: Webhook, words: str) -> None:
        webhook.last_error_date = self._telegram.moment()
        webhook.last_error_message = words

    async def _do_what_it_says(self, answer: ClientResponse) -> None:
        """Make the call that the webhook may have put into its answer."""
        try:
            said = json.loads(await answer.read())
        except ValueError:
            return
        if isinstance(said, dict) and isinstance(said.get("method"), str):
            self._telegram.call(said.pop("method"), said)
