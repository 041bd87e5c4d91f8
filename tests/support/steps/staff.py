"""Changes of the organisers that bypass the screens."""

from __future__ import annotations

from bot.address import telegram_address
from storage.store import Store
from tests.support.world import World


def _person_id(store: Store, account: int) -> int:
    person = store.people.find_by_address(telegram_address(account))
    assert person, f"{account} has not started the bot"
    return person.id


async def add_organiser(world: World, account: int) -> None:
    """Make the person with this Telegram account an organiser, without telling them."""
    await world.app.database.transaction(
        lambda store: store.organisers.add(_person_id(store, account), world.clock.now())
    )


async def remove_organiser(world: World, account: int) -> None:
    """End the role of the organiser with this Telegram account, without telling them."""
    await world.app.database.transaction(
        lambda store: store.organisers.remove(_person_id(store, account), world.clock.now())
    )
