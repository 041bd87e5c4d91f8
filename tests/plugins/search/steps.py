"""Searching in the chat."""

from __future__ import annotations

from collections.abc import Callable

from tests.support.labels import ru
from tests.support.world import World


async def search_in_chat(
    world: World, person: int, text: str, label: Callable[[str], str] = ru
) -> str:
    """Type a text, and press "Search for it" under it."""
    await world.says(person, text)
    return await world.presses(person, label("inbox-search"))
