"""The buttons of search."""

from __future__ import annotations

from bot.framework.callbacks import Callback


class ShowSearch(Callback, tag="search"):
    """The website's page of results, for `Request.query`."""


class SearchForItem(Callback, tag="found"):
    """Search for a typed text, which is too long for a button."""

    inbox_item_id: int
