"""A fake Telegram server that fails at random and logs each sendMessage as a JSON line."""

from __future__ import annotations

import json
import time
from collections.abc import Mapping
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from random import Random

import uvicorn

from bot.lib.address import TELEGRAM
from bot.sandbox.telegram.bot_api import create_bot_api_app
from bot.sandbox.telegram.fake import FakeTelegram
from bot.sandbox.telegram.faults import Fault, FaultKind
from bot.sandbox.telegram.models import ApiResponse, Upload
from tests.support.chaos.smtp_server import start_smtp_server
from tests.support.world import TOKEN

FIRST_ACCOUNT = 5000
FAILURE_RATES: tuple[tuple[FaultKind, float], ...] = (
    ("429", 0.03),
    ("500", 0.03),
    ("lost", 0.02),
    ("drop", 0.02),
)
BLOCKED_SHARE = 0.03
POISON = "яд"
"""A message with this word gets no response, and the runner kills its sender."""

MAX_DELAY_SECONDS = 0.05
RETRY_AFTER_VALUES: tuple[object, ...] = (1, 2, "1", "2", 0, -5, "soon", None)
"""Values for 429 responses. The bot must treat invalid ones as one second."""


class FlakyTelegram(FakeTelegram):
    """Adds random failures and delays to sendMessage."""

    def __init__(self, random: Random, log: Path) -> None:
        super().__init__(now=lambda: datetime.now(UTC), token=TOKEN)
        self._random = random
        self._log_file = log.open("a", encoding="utf-8", buffering=1)

    def call(
        self,
        method: str,
        params: Mapping[str, object],
        files: Mapping[str, Upload] | None = None,
    ) -> ApiResponse:
        if method.lower() != "sendmessage":
            return super().call(method, params, files)
        kind = self._pick_failure(str(params["text"]))
        if kind:
            self.faults.add(Fault(kind, retry_after=1))
        accepted_before = len(self.accepted_messages)
        response = super().call(method, params, files)
        response, pause = self._vary_error(response)
        self._log_send(
            params, kind, response, pause=pause, message_id=self._new_message_id(accepted_before)
        )
        is_poison = POISON in str(params["text"])
        return replace(response, delay=60.0 if is_poison else self._pick_delay(response))

    def _pick_failure(self, text: str) -> FaultKind | None:
        if POISON in text:
            return "drop"
        chance = self._random.random()
        for kind, probability in FAILURE_RATES:
            chance -= probability
            if chance < 0:
                return kind
        return None

    def _vary_error(self, response: ApiResponse) -> tuple[ApiResponse, float]:
        """Turn 500 into 502 and vary `retry_after`; return (response, pause in seconds)."""
        if response.status == 429:
            retry_after = self._random.choice(RETRY_AFTER_VALUES)
            parameters = {} if retry_after is None else {"retry_after": retry_after}
            body = response.body | {"parameters": parameters}
            return replace(response, body=body), 2.0 if str(retry_after) == "2" else 1.0
        return (replace(response, status=502), 0.0) if response.status == 500 else (response, 0.0)

    def _pick_delay(self, response: ApiResponse) -> float:
        """Return seconds of latency; none for a 429, so its pause starts at the logged time."""
        return 0.0 if response.status == 429 else self._random.random() * MAX_DELAY_SECONDS

    def _new_message_id(self, accepted_before: int) -> int | None:
        return (
            self.accepted_messages[-1].message_id
            if len(self.accepted_messages) > accepted_before
            else None
        )

    def _log_send(
        self,
        params: Mapping[str, object],
        kind: FaultKind | None,
        response: ApiResponse,
        *,
        pause: float,
        message_id: int | None,
    ) -> None:
        record = {
            "time": time.monotonic(),
            "channel": TELEGRAM,
            "chat": int(str(params["chat_id"])),
            "text": params["text"],
            "failure": kind,
            "status": response.status,
            "pause": pause,
            "message_id": message_id,
        }
        self._log_file.write(json.dumps(record, ensure_ascii=False) + "\n")


def blocked_accounts(seed: int, recipient_count: int) -> list[int]:
    """Return the accounts that have blocked the bot; the same ones for the same seed."""
    accounts = range(FIRST_ACCOUNT, FIRST_ACCOUNT + recipient_count)
    return Random(seed).sample(accounts, max(1, round(recipient_count * BLOCKED_SHARE)))


def serve(seed: int, recipient_count: int, log: Path, port: int, mail_port: int) -> None:
    """Run the Telegram and SMTP servers until the process is killed."""
    telegram = FlakyTelegram(Random(seed), log)
    for account in range(FIRST_ACCOUNT, FIRST_ACCOUNT + recipient_count):
        telegram.add_person(f"P{account}", person_id=account)
        telegram.start(account)
    for account in blocked_accounts(seed, recipient_count):
        telegram.block(account)
    while updates := telegram.call("getUpdates", {"limit": 100}).body["result"]:
        telegram.call("getUpdates", {"offset": updates[-1]["update_id"] + 1, "limit": 1})
    start_smtp_server(seed, {*blocked_accounts(seed, recipient_count)}, log, mail_port)
    uvicorn.run(
        create_bot_api_app(telegram), host="127.0.0.1", port=port, log_config=None, ws="none"
    )
