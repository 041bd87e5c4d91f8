"""Finds and presses the buttons of a ballot's card in a chat, leaving the data as it was."""

from __future__ import annotations

from itertools import chain, count
from typing import Any

from bot.features.assembly.callbacks import GetMinutesFile, ShowBallot
from bot.features.assembly.models import (
    Ballot,
    BallotKind,
    Threshold,
    VotingTerms,
)
from bot.features.ballots.callbacks import Choose, ShowBallotDetails, ShowBallotVotes
from bot.framework.callbacks import Callback, ShowMoreButtons, ShowPage
from bot.framework.records.callbacks import GetGeneratedFile
from bot.framework.request import Sender
from bot.lib.address import telegram_address
from bot.runtime.inbound.events import ButtonPress, InboundEvent, IncomingUpdate
from bot.runtime.inbound.reply import Reply
from storage.store import Store
from tests.support.steps.assembly import options
from tests.support.world import World

_CHOICE = {
    "kind": BallotKind.CHOICE,
    "options": options("Анна", "Борис", "Вера"),
    "terms": VotingTerms(threshold=Threshold.PLURALITY),
}
KINDS: dict[str, tuple[dict[str, Any], list[str]]] = {
    "motion": ({}, ["for", "for", "against"]),
    "choice": (_CHOICE, ["A", "A", "B", "C"]),
    "election": (_CHOICE | {"elects_people": True, "seats": 2, "max_marks": 2}, ["AB", "AB", "AC"]),
    "ranking": (_CHOICE | {"kind": BallotKind.RANKING, "max_marks": 3}, ["ABC", "AC", "BA"]),
}
"""The fields of each kind of ballot, and choices that decide it."""
_OWN_SCREENS = (ShowBallot, Choose, ShowBallotDetails, ShowBallotVotes, ShowMoreButtons, ShowPage)
_DOWNLOADS = (GetGeneratedFile, GetMinutesFile)
_DEPTH = 2
"""Enough to mark an option and confirm it, or to turn a page of the details."""

_update_ids = count(10**6)


async def rehearse(world: World, account: int, event: InboundEvent) -> Reply:
    """Take an event from the dispatcher to the rendered reply, and undo what it has changed."""
    sender = Sender(telegram_address(account), "Анна Демидова", "ru")
    update = IncomingUpdate(next(_update_ids), account, sender, event)

    def unit(store: Store) -> Reply | None:
        store.sql.change_unnamed("SAVEPOINT rehearsal")
        reply = world.app.update_receiver._dispatcher._process(store, update)
        store.sql.change_unnamed("ROLLBACK TO rehearsal")
        return reply

    reply = await world.app.database.transaction(unit)
    world.app.throttle.forgive(sender.address)
    assert reply, event
    return reply


async def find_presses(world: World, account: int, ballot: Ballot) -> dict[Callback, ButtonPress]:
    """Return the buttons of the card and of the ballot's screens behind it, except downloads."""
    codec = world.app.context.renderer.codec
    card = ShowBallot(ballot.id)
    presses: dict[Callback, ButtonPress] = {card: ButtonPress(codec.encode(card), "")}
    for _ in range(_DEPTH):
        for press in [presses[each] for each in presses if isinstance(each, _OWN_SCREENS)]:
            reply = await rehearse(world, account, press)
            for button in chain.from_iterable(reply.rendered.buttons):
                callback = codec.find(button.data)
                if callback and not isinstance(callback, _DOWNLOADS):
                    presses[callback] = ButtonPress(button.data, "")
    return presses
