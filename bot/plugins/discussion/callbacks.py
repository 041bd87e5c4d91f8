"""The buttons of a ballot's discussion."""

from __future__ import annotations

from bot.framework.callbacks import Callback


class ShowDiscussion(Callback, tag="talk"):
    ballot_id: int


class WriteBallotComment(Callback, tag="talkwrite"):
    ballot_id: int
    own_comment: int
    """The id of the user's comment to edit; 0 for a new one."""

    FIELDS_WITHOUT_POLICY = ("own_comment",)
    """Looked up only among the user's comments under this ballot."""


class ShowBallotComment(Callback, tag="talkone"):
    ballot_comment_id: int


class RemoveBallotComment(Callback, tag="talkdel"):
    """Delete one's own comment or, as staff, replace another's with a mark."""

    ballot_comment_id: int
