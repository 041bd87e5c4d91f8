"""The comments under the demo's ballot on the legal form."""

from __future__ import annotations

import json
from datetime import timedelta
from pathlib import Path

from bot.framework.i18n import Language
from bot.plugins.discussion.callbacks import WriteBallotComment
from bot.sandbox.demo.scene import Moment, Scene

COMMENTERS = ("org-07", "org-23", "org-19")
"""The second one is an observer."""


def load_comments(language: Language) -> list[str]:
    path = Path(__file__).with_name(f"demo_{language}.json")
    return list(json.loads(path.read_bytes()))


async def _discuss_legal_form(scene: Scene) -> None:
    driver = scene.driver
    [vote] = await driver.app.database.read(lambda store: store.absentee_votes.list_running())
    [ballot] = await driver.app.database.read(lambda store: store.ballots.list_for_meeting(vote.id))
    write = WriteBallotComment(ballot.id, own_comment=0)
    comments = load_comments(driver.language)
    for participant_id, text in zip(COMMENTERS, comments, strict=True):
        user_id, _name = scene.members[participant_id]
        scene.clock.advance(timedelta(minutes=37))
        await driver.all_trigger({user_id: write})
        await driver.says(user_id, text)
        await driver.presses_keys(user_id, "form-send-ballot_comment")


STEPS = {Moment.BALLOT_OPENED: _discuss_legal_form}
