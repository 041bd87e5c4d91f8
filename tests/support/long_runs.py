"""Texts of long runs of characters, and a count of the steps that reading them takes."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from random import Random
from types import FrameType

import pytest

from bot.runtime.inbound.router import Router
from tests.support.world import World

SEED = 20270109
PIECES = ("(", ")", "«", "»", '"', "1", "12.03.2027", "5 мая", ",", " ", "\n", "ООО Лад")
RUNS = [
    ("(", ")"),
    ("«", "»"),
    ('"', '" '),
    ("1", "1 "),
    ("5 мая, ", "12.03.2027 "),
    (",", "а, "),
    (" ", "\n"),
    ("а\n", "до 5 мая\n"),
]
"""What the first half of a text repeats, and what the second does."""
GROWTH = 8
MAX_STEP_GROWTH = 3 * GROWTH
"""A quadratic parser takes 64 times the steps. A linear one may take a longer way with a text that
is too long for an answer."""
STEPS_PER_CHAR = 5
"""With fewer, the many calls of a parser would hide that each of them rereads a short text."""


@dataclass
class StepCounter:
    steps: int = 0

    @contextmanager
    def counting(self) -> Iterator[None]:
        """Add the steps that this thread takes within the block."""
        earlier = sys.getprofile()
        sys.setprofile(self._count)
        try:
            yield
        finally:
            sys.setprofile(earlier)

    def _count(self, frame: FrameType, event: str, _argument: object) -> None:
        if event == "c_call":
            self.steps += 1
        elif event == "call":
            text = frame.f_locals.get("text")
            self.steps += 1 + (STEPS_PER_CHAR * len(text) if isinstance(text, str) else 0)


def list_texts(length: int) -> list[str]:
    """Return the runs and two mixtures of PIECES, each between two letters that stop trimming."""
    random = Random(SEED)
    mixtures = ["".join(random.choices(PIECES, k=6)) for _ in range(2)]
    texts = []
    for run in [*RUNS, *zip(mixtures, mixtures, strict=True)]:
        halves = [piece * (length // 2 // len(piece)) for piece in run]
        texts.append(f"а{''.join(halves)}я")
    return texts


async def check_messages_are_linear(world: World, person: int, *labels: str) -> None:
    """Send each text as a free message, press the buttons, and compare the steps of both."""
    counter = StepCounter()

    async def send(text: str) -> int:
        world.clock.tick(minutes=1)
        counter.steps = 0
        await world.says(person, text)
        await world.presses(person, *labels)
        return counter.steps

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Router, "route", counter.counting()(Router.route))
        for short, long in zip(list_texts(250), list_texts(GROWTH * 250), strict=True):
            few = await send(short)
            assert 0 < await send(long) <= MAX_STEP_GROWTH * few, short[:20]
