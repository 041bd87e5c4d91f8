"""Steps that vote on a ballot's own screens."""

from __future__ import annotations

import re
from typing import Any

from bot.features.assembly.callbacks import ShowBallot
from bot.features.assembly.models import Ballot
from bot.features.ballots.callbacks import ShowBallotDetails
from tests.support import strictness
from tests.support.labels import ru
from tests.support.steps import assembly
from tests.support.steps.callbacks import press
from tests.support.users import ORGANISER
from tests.support.world import World

TRACKING_CODE = re.compile(r"(?<![0-9A-Z])[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{4}\b")
"""It also finds a code after an escaped line break, as in the `repr` of a stored message."""
CONFIRM = ru("ballot-confirm")


async def open_remote_ballot(
    world: World, question: str = "Утвердить план", **fields: Any
) -> Ballot:
    """Open the only question of a week's absentee vote. Nothing is sent."""
    meeting = await assembly.add_meeting(world, is_remote=True)
    return await assembly.add_ballot(world, meeting, question, **fields)


async def open_card(world: World, account: int, ballot: Ballot) -> str:
    return await press(world, account, ShowBallot(ballot.id))


async def open_details(world: World, account: int, ballot: Ballot) -> str:
    """Return the text of all pages of the details."""
    pages = [await press(world, account, ShowBallotDetails(ballot.id))]
    while ru("page-later-arrow") in world.labels(account):
        pages.append(await world.presses_keys(account, "page-later-arrow"))
    return "\n".join(pages)


async def vote(world: World, account: int, ballot: Ballot, *labels: str) -> str:
    """Press these choices on the card, confirm if that is asked, and return the receipt."""
    await open_card(world, account, ballot)
    shown = world.labels(account)
    if ru("ballot-go-vote") in shown and labels[0] not in shown and not strictness.is_strict:
        await world.presses_keys(account, "ballot-go-vote")  # staff's card has no choices
    await world.presses(account, *labels)
    if CONFIRM in world.labels(account):
        await world.presses(account, CONFIRM)
    if ru("ballot-keep-code") in world.screen(account):
        return "\n".join(message["text"] for message in world.messages(account)[-2:])
    return world.screen(account)


async def enter_vote(world: World, ballot: Ballot, organisation: str, *labels: str) -> str:
    """Enter a phoned vote as the organiser, for the organisation with this in its name."""
    return await vote(world, ORGANISER, ballot, ru("ballot-enter-vote"), organisation, *labels)
