"""Many people answer on one card in the cluster's group."""

from __future__ import annotations

import asyncio
import random
import time
from datetime import UTC, datetime, timedelta
from pathlib import Path

from bot.features.assembly.models import ASSEMBLY_ID, Meeting, Rsvp
from bot.features.groups import services as groups
from bot.features.meetings.attendance.callbacks import RecordRsvp
from bot.framework.records import responses
from bot.framework.request import Context
from tests.bench.actions import WARM_UP_PRESSES
from tests.bench.cluster import account_of, count_rows, create_cluster
from tests.bench.effort import Effort
from tests.bench.processes import run_bot
from tests.bench.results import Pair, Result, compare, p99
from tests.bench.stub_api import CHAT_ID, HttpConnection, StubApi, extract_number
from tests.support.world import Clock, World, make_settings

ORGANISATIONS = 100
PRESSERS, PRESS_SECONDS = 30, 5
CALLS_PER_MINUTE = 20


class GroupLimitedApi(StubApi):
    """Lets sends and edits in groups share 20 calls a minute, as Telegram does."""

    def __init__(self) -> None:
        super().__init__()
        self.group_calls: list[float] = []
        """`time.perf_counter` of each accepted call."""
        self.refusals = 0

    def handle_call(self, connection: HttpConnection, method: bytes, body: bytes) -> None:
        if method.startswith((b"send", b"edit")) and extract_number(CHAT_ID, body) < 0:
            now = time.perf_counter()
            if sum(now - at < 60 for at in self.group_calls) >= CALLS_PER_MINUTE:
                self.refusals += 1
                connection.send_retry_after(60)
                return
            self.group_calls.append(now)
        super().handle_call(connection, method, body)


async def measure(effort: Effort) -> list[Result]:
    latencies, refusals = zip(*await effort.repeat(_press_in_group), strict=True)
    return [
        compare("group.presses", latencies, "ms", against="a private press at rest", goal=3),
        Result("group.refused", sum(refusals), goal=0),
    ]


async def _press_in_group(folder: Path, effort: Effort) -> tuple[Pair, int]:
    """Return the p99 latencies in the group and in private, and the number of 429 responses."""
    chat, card_id, data = await _post_meeting(await create_cluster(folder, ORGANISATIONS))
    count, api = effort.scale(PRESSERS), GroupLimitedApi()
    accounts = map(account_of, range(1, ORGANISATIONS + 1))
    moments = random.Random(0)

    async def press_in_private() -> float:
        await api.wait_for_poll()
        account = next(accounts)
        return await api.time_answer(account, data, 1, account)

    async def press_on_card() -> float:
        await asyncio.sleep(moments.uniform(0, PRESS_SECONDS))
        return await api.time_answer(next(accounts), data, card_id, chat)

    async with run_bot(folder, api=api):
        for _ in range(WARM_UP_PRESSES):
            await press_in_private()
        in_private = [await press_in_private() for _ in range(count)]
        in_group = await asyncio.gather(*(press_on_card() for _ in range(count)))
        calls = len(api.group_calls)
        await api.wait_until(lambda: api.refusals or api.group_calls[calls:])
    saved = count_rows(folder, "responses WHERE answered_at IS NOT NULL")
    assert saved == WARM_UP_PRESSES + 2 * count, f"only {saved} answers were saved"
    return (p99(in_group), p99(in_private)), api.refusals


async def _post_meeting(database: Path) -> tuple[int, int, str]:
    """Connect a group and post a meeting there; return (chat id, message id, data of "Coming")."""
    now = datetime.now(UTC)
    starts_at = now + timedelta(days=30)
    meeting = Meeting(
        ref="meeting",
        title="Общее собрание",
        starts_at=starts_at,
        ends_at=starts_at + timedelta(hours=2),
        called_at=now,
    )
    world = await World.open(make_settings(database.parent, organisers=()), clock=Clock(now))
    owner = world.telegram.add_person("Анна").id
    chat = world.telegram.add_group("Чат", [owner]).id

    def connect(context: Context) -> int:
        saved = context.store.meetings.add(meeting)
        responses.ask(
            context, saved, dict.fromkeys(range(1, ORGANISATIONS + 1), starts_at), starts_at
        )
        groups.connect(context, chat, "Чат", ASSEMBLY_ID)
        return saved.id

    try:
        app = world.app.context
        meeting_id = await world.app.database.transaction(
            lambda store: connect(Context(now, store, app))
        )
        for _ in range(5):  # the group gets one message every few seconds
            await world.settle()
            world.clock.tick(seconds=10)
    finally:
        await world.close()
    [card] = [m for m in world.telegram.history(owner, chat) if meeting.title in m["text"]]
    [coming, *_others] = card["buttons"][0]
    assert world.app.context.renderer.codec.find(coming["data"]) == RecordRsvp(
        meeting_id, Rsvp.COMING
    )
    return chat, card["message_id"], coming["data"]
