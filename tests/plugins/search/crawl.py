"""What the route crawl needs to know about search."""

from __future__ import annotations

from bot.plugins.search.callbacks import SearchForItem

SEARCH_BUTTONS = [SearchForItem]
