"""A request loads a record once, and still sees every change that it makes or undoes."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from bot.features.announcements.handlers import ANNOUNCEMENT
from bot.framework.request import Request
from bot.lib.refusal import Refusal
from tests.support.steps.announcements import send_announcement
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import add_voters
from tests.support.world import World


async def test_request_sees_its_own_change_and_its_rollback(world: World) -> None:
    await add_voters(world, 1)
    await send_announcement(world, "As sent")

    def edit_and_undo(request: Request) -> list[str]:
        [headline] = request.store.announcements.list_all()
        announcement = ANNOUNCEMENT.get(request, headline.id)
        texts = [announcement.html]
        with suppress(Refusal), request.store.savepoint():
            request.store.announcements.update(replace(announcement, html="Edited"))
            texts.append(ANNOUNCEMENT.get(request, headline.id).html)
            raise Refusal("button-expired")
        texts.append(ANNOUNCEMENT.get(request, headline.id).html)
        return texts

    assert await as_organiser(world, edit_and_undo) == ["As sent", "Edited", "As sent"]
