"""A mail server full of trouble beside the stand-in; it writes its letters into the same log."""

from __future__ import annotations

import asyncio
import json
import time
from email import message_from_bytes, policy
from pathlib import Path
from random import Random
from typing import Any

from aiosmtpd.controller import Controller

from bot.address import EMAIL, Address
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

HOST = "letters.example.org"
SHARE = 0.15
"""How many people get letters and have no Telegram."""

TROUBLE = (
    ("451 4.3.0 try later", 0.05),
    ("", 0.05),  # hangs up before it takes the letter
    ("+", 0.05),  # takes it, and nobody hears of that
)
LONGEST_WAY = 0.1


def address_of(account: int) -> Address:
    return Address(EMAIL, f"{account}@{HOST}")


class Letters:
    """Takes letters after a while, refuses some, hangs up on others, knows nobody who is gone."""

    def __init__(self, seed: int, gone: set[int], log: Path) -> None:
        self._random = Random(seed)
        self._gone = gone
        self._lines = log.open("a", encoding="utf-8", buffering=1)
        self._taken = 0

    async def handle_DATA(self, server: Any, _session, envelope) -> str:  # noqa: N802
        account = int(envelope.rcpt_tos[0].partition("@")[0])
        said = "550 5.1.1 no such user" if account in self._gone else self._said()
        self._taken += said[:1] in {"2", "+"}
        self._write_down(account, envelope.content, said)
        await asyncio.sleep(self._random.random() * LONGEST_WAY)
        if said in {"", "+"}:
            server.transport.abort()
        return said or "421 gone"

    def _said(self) -> str:
        chance = self._random.random()
        for said, share in TROUBLE:
            chance -= share
            if chance < 0:
                return said
        return "250 2.0.0 taken"

    def _write_down(self, account: int, content: bytes, said: str) -> None:
        letter = message_from_bytes(content, policy=policy.default)
        line = {
            "time": time.monotonic(),
            "door": EMAIL,
            "chat": account,
            "text": letter.get_body(("plain",)).get_content(),
            "trouble": said,
            "status": int(said[:3]) if said[:1].isdecimal() else 0,
            "pause": 0.0,
            "message_id": self._taken if said[:1] in {"2", "+"} else None,
        }
        self._lines.write(json.dumps(line, ensure_ascii=False) + "\n")


def open_mail(seed: int, gone: set[int], log: Path, port: int) -> None:
    """Take letters on a thread of its own, as long as the process lives."""
    Controller(
        Letters(seed, gone, log),
        hostname="127.0.0.1",
        port=port,
        ready_timeout=HANG_TIMEOUT_SECONDS,
    ).start()
