"""Lets days pass, and collects the messages that come unasked."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date, datetime, time, timedelta

from tests.support.labels import ru
from tests.support.steps.records import wait
from tests.support.world import World


class Chat:
    """Tells the messages that answer a person's own actions from those that come unasked."""

    def __init__(self, world: World, account: int) -> None:
        self._world, self._account = world, account
        self._seen = {message["message_id"] for message in world.messages(account)}
        self._unasked: list[str] = []
        self.note_count = 0
        """How many weekly notes came. They are not among the texts of `take_unasked`."""

    def _take_new(self) -> list[str]:
        new = [m for m in self._world.messages(self._account) if m["message_id"] not in self._seen]
        self._seen.update(message["message_id"] for message in new)
        texts = [message["text"] for message in new if ru("note-why") not in message["text"]]
        self.note_count += len(new) - len(texts)
        return texts

    @contextmanager
    def acting(self) -> Iterator[None]:
        self._unasked += self._take_new()
        yield
        self._take_new()

    def take_unasked(self) -> list[str]:
        """Return the texts that came unasked since the last call."""
        unasked, self._unasked = self._unasked + self._take_new(), []
        return unasked


async def live_until(world: World, day: date, hour: int = 16) -> None:
    """Let the bot do its work on every afternoon, up to that hour of a day."""
    zone = world.app.context.zone
    target = datetime.combine(day, time(hour), zone)
    while world.clock.now() < target:
        tomorrow = world.clock.now().astimezone(zone).date() + timedelta(days=1)
        world.clock.current_time = min(target, datetime.combine(tomorrow, time(16), zone))
        await wait(world)
