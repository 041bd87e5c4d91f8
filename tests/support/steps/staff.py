"""Changes of the organisers that bypass the screens."""

from __future__ import annotations

from bot.features.people.listings.services import find_or_add_person
from bot.framework.request import Context
from bot.lib.address import telegram_address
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


async def appoint_by_email(world: World, email: str, name: str | None = None) -> None:
    """Make the holder of an address an organiser before they sign in, without telling them."""

    def appoint(store: Store) -> None:
        context = Context(world.clock.now(), store, world.app.context)
        store.organisers.add(find_or_add_person(context, name, email).id, context.now)

    await world.app.database.transaction(appoint)


async def remove_organiser(world: World, account: int) -> None:
    """End the role of the organiser with this Telegram account, without telling them."""
    await world.app.database.transaction(
        lambda store: store.organisers.remove(_person_id(store, account), world.clock.now())
    )
