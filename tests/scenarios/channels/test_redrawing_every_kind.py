"""A message of any kind that is redrawn while nothing has changed loses no word."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.demo import open_demo
from tests.support.email_samples import NEVER_EMAILED, PRODUCT_KINDS
from tests.support.redrawing import redraw_fresh_messages

EXCUSED = {
    **dict.fromkeys(NEVER_EMAILED, "It goes to a group, or only changes another message."),
    "welcome": "It goes by email, to those who have not opened the chat.",
}
"""The kinds that never stand in a private chat, with the reason."""


@pytest.mark.sqlite_only
async def test_no_kind_of_message_loses_a_word_when_it_is_redrawn(tmp_path: Path) -> None:
    async with open_demo(tmp_path) as world:
        redrawings = await redraw_fresh_messages(world)

    losses = {}
    for each in redrawings:
        if lost := each.list_lost_words():
            losses[each.kind, each.about] = f"{lost}\n{each.sent}\n-- became --\n{each.drawn}"
    assert not losses, "\n\n".join(f"{key} lost {loss}" for key, loss in losses.items())
    untried = PRODUCT_KINDS - set(EXCUSED) - {each.kind for each in redrawings}
    assert not untried, "Add a step that sends these to tests/support/email_samples.py."
