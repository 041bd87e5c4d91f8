"""Remembers which page of a list each chat user is on."""

from __future__ import annotations

from threading import Lock

from cachetools import FIFOCache

from bot.framework.callbacks import Callback, ShowMoreButtons, ShowPage
from bot.framework.feature import Command
from bot.framework.rendering import Viewport
from bot.framework.request import Request
from bot.framework.screen import Screen
from bot.lib.address import Address
from bot.runtime.inbound.events import ButtonPress, InboundEvent


class ViewportTracker:
    """Returns a user to the same page after they open or change one of its items.

    A command, the menu or a restart resets the list to its first page.
    """

    def __init__(self) -> None:
        self._lock = Lock()
        self._pages: FIFOCache[Address, tuple[Callback | None, int, int]] = FIFOCache(maxsize=1_000)

    def follow(self, request: Request, event: InboundEvent | None, response: Screen) -> Viewport:
        """Record a turned page, and return the part of `response` to show after `event`."""
        address = request.sender.address
        callback = None
        is_notice = False
        if isinstance(event, ButtonPress):
            callback = request.app.renderer.codec.find(event.data)
            is_notice = event.is_on_permanent and response.kind.redraws
        with self._lock:  # pages are also drawn on the threads that only read
            if isinstance(callback, ShowPage):
                self._pages[address] = (response.source, response.version, callback.first_item)
            elif isinstance(event, Command) or callback == request.app.menu:
                self._pages.pop(address, None)
            source, version, start = self._pages.get(address, (None, 0, 0))

        if source != response.source or version != response.version:
            start = 0
        if isinstance(callback, ShowMoreButtons):
            return Viewport(start=start, more_count=callback.count)
        return Viewport(start=start, is_notice=is_notice)
