"""The buttons of search."""

from __future__ import annotations

from bot.framework.callbacks import Callback


class ShowSearch(Callback, tag="search"):
    """The website's page of results, for `Request.query`."""


class SearchForItem(Callback, tag="found"):
    """Search for a typed text, which is too long for a button."""

    inbox_item_id: int
    index: int
    """Where the text starts in the item's HTML. Version 1.1.0 held several texts in one item."""
    count: int
    """The length of the text in that HTML."""
