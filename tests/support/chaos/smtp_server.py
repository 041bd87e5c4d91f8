"""An SMTP server that fails at random and appends to the chaos run's call log."""

from __future__ import annotations

import asyncio
import json
import time
from email import message_from_bytes, policy
from pathlib import Path
from random import Random
from typing import Any

from aiosmtpd.controller import Controller

from bot.lib.address import EMAIL, Address
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

EMAIL_DOMAIN = "mail.example.org"
EMAIL_ONLY_SHARE = 0.15
"""The fraction of recipients who have an email address instead of Telegram."""

FAILURE_RATES = (
    ("451 4.3.0 try later", 0.05),
    ("", 0.05),  # disconnect without accepting the email
    ("+", 0.05),  # accept the email, then disconnect without confirming
)
MAX_DELAY_SECONDS = 0.1


def email_address(account: int) -> Address:
    return Address(EMAIL, f"{account}@{EMAIL_DOMAIN}")


class FlakySmtpHandler:
    """Delays, defers or drops emails at random, and always rejects `unknown_accounts`."""

    def __init__(self, seed: int, unknown_accounts: set[int], log: Path) -> None:
        self._random = Random(seed)
        self._unknown_accounts = unknown_accounts
        self._log_file = log.open("a", encoding="utf-8", buffering=1)
        self._accepted_count = 0

    async def handle_DATA(self, server: Any, _session, envelope) -> str:  # noqa: N802
        account = int(envelope.rcpt_tos[0].partition("@")[0])
        response = (
            "550 5.1.1 no such user" if account in self._unknown_accounts else self._pick_response()
        )
        self._accepted_count += response[:1] in {"2", "+"}
        self._log_email(account, envelope.content, response)
        await asyncio.sleep(self._random.random() * MAX_DELAY_SECONDS)
        if response in {"", "+"}:
            server.transport.abort()
        return response or "421 gone"

    def _pick_response(self) -> str:
        chance = self._random.random()
        for response, probability in FAILURE_RATES:
            chance -= probability
            if chance < 0:
                return response
        return "250 2.0.0 taken"

    def _log_email(self, account: int, content: bytes, response: str) -> None:
        message = message_from_bytes(content, policy=policy.default)
        record = {
            "time": time.monotonic(),
            "channel": EMAIL,
            "chat": account,
            "text": message.get_body(("plain",)).get_content(),
            "failure": response,
            "status": int(response[:3]) if response[:1].isdecimal() else 0,
            "pause": 0.0,
            "message_id": self._accepted_count if response[:1] in {"2", "+"} else None,
        }
        self._log_file.write(json.dumps(record, ensure_ascii=False) + "\n")


def start_smtp_server(seed: int, unknown_accounts: set[int], log: Path, port: int) -> None:
    """Start the server in a thread that runs until the process exits."""
    Controller(
        FlakySmtpHandler(seed, unknown_accounts, log),
        hostname="127.0.0.1",
        port=port,
        ready_timeout=HANG_TIMEOUT_SECONDS,
    ).start()
