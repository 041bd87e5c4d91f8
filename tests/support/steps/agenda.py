"""Steps on the screens of an agenda item and of a ballot in the hall."""

from __future__ import annotations

from bot.features.assembly import callbacks
from bot.features.assembly.models import AgendaItem, Ballot, Meeting
from tests.support.steps.callbacks import press
from tests.support.users import ORGANISER
from tests.support.world import World


async def list_items(world: World, meeting: Meeting) -> list[AgendaItem]:
    return await world.app.database.read(lambda store: store.agenda.list_for(meeting.id))


async def open_item(
    world: World, meeting: Meeting, number: int = 1, *, account: int = ORGANISER
) -> str:
    item = (await list_items(world, meeting))[number - 1]
    return await press(world, account, callbacks.ShowAgendaItem(item.id))


async def open_hands(world: World, ballot: Ballot, *, account: int = ORGANISER) -> str:
    return await press(world, account, callbacks.ShowHands(ballot.id))


async def move(world: World, text: str, *, account: int = ORGANISER) -> str:
    """Type a motion under the item that is shown. It is then prepared."""
    await world.presses_keys(account, "item-add-vote", "ballot-kind-motion")
    return await world.says(account, text)


async def adopt_unanimously(world: World, text: str, *, account: int = ORGANISER) -> str:
    await move(world, text, account=account)
    return await world.presses_keys(account, "hall-unanimously")
