"""The buttons of search."""

from __future__ import annotations

from bot.framework.callbacks import Callback


class ShowSearch(Callback, tag="search"):
    """The website's page of results, for `Request.query`."""


class ShowResults(Callback, tag="found"):
    """The chat's results. The text is too long for a button, so it is read from the inbox."""

    inbox_item_id: int
    index: int
    """Where the text starts in the item's HTML, which may hold several messages."""
    count: int
    """The length of the text in that HTML."""


class CommentWithMessage(Callback, tag="talkheld"):
    """Open the form of a comment with the unsent message that the user has just typed."""

    ballot_id: int
