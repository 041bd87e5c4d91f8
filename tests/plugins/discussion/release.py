"""What this plug-in stores, which a later version must be able to take over."""

from __future__ import annotations

from bot.framework.confirmation import Confirm
from bot.framework.forms.callbacks import SubmitForm
from bot.plugins.discussion.callbacks import RemoveBallotComment, WriteBallotComment
from tests.support.releases.activity import (
    CHAIR,
    DISSENTER,
    SECRETARY,
    WITHOUT_VOTES,
    Activity,
)


async def add_records(activity: Activity) -> None:
    """Leave an open ballot with an edited comment, and with one that staff have removed."""
    [(ballot_id,)] = await activity.world.rows(
        f"SELECT id FROM ballots WHERE question = '{WITHOUT_VOTES}'"
    )
    await _write_comment(activity, CHAIR, ballot_id, "Предлагаю апрель.")
    own_comment = await activity.find_latest_id("ballot_comments")
    await _write_comment(activity, CHAIR, ballot_id, "Предлагаю май.", own_comment=own_comment)
    await _write_comment(activity, DISSENTER, ballot_id, "Продаём станки.")
    comment_id = await activity.find_latest_id("ballot_comments")
    secretary = await activity.open_chat(SECRETARY)
    await secretary.send(RemoveBallotComment(comment_id))
    await secretary.press(Confirm)


async def _write_comment(
    activity: Activity, account: int, ballot_id: int, text: str, *, own_comment: int = 0
) -> None:
    author = await activity.open_chat(account)
    await author.send(WriteBallotComment(ballot_id, own_comment))
    await activity.world.says(account, text)
    await author._read_chat()
    await author.press(SubmitForm)
