"""The comments under the demo's ballot on the legal form."""

from __future__ import annotations

from datetime import timedelta

from bot.plugins.discussion.callbacks import WriteBallotComment
from bot.sandbox.demo.content import load_content
from bot.sandbox.demo.scene import Moment, Scene

COMMENTERS = ("org-07", "org-23", "org-19")
"""The second one is an observer."""


async def _discuss_legal_form(scene: Scene) -> None:
    driver = scene.driver
    [vote] = await driver.app.database.read(lambda store: store.absentee_votes.list_running())
    [ballot] = await driver.app.database.read(lambda store: store.ballots.list_for_meeting(vote.id))
    write = WriteBallotComment(ballot.id, own_comment=0)
    comments = load_content(driver.language).legal_form_comments
    for participant_id, text in zip(COMMENTERS, comments, strict=True):
        user_id, _name = scene.members[participant_id]
        scene.clock.advance(timedelta(minutes=37))
        await driver.all_trigger({user_id: write})
        await driver.says(user_id, text)
        await driver.presses_keys(user_id, "form-send-ballot_comment")


STEPS = {Moment.BALLOT_OPENED: _discuss_legal_form}
