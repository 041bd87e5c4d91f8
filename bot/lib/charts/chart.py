"""What all kinds of chart have in common."""

from __future__ import annotations

import hashlib
from abc import ABC, abstractmethod
from collections.abc import Callable
from dataclasses import dataclass
from functools import lru_cache
from typing import Generic, TypeVar

from bot.lib.charts.drawing import Drawing

Words = TypeVar("Words")
"""The type of a chart's labels: whatever can be translated at first, and `str` after that."""

_CACHED_SIZES = 64


@dataclass(frozen=True)
class Chart(ABC, Generic[Words]):
    """A chart as plain data. Each kind is a frozen dataclass that `stored.list_kinds` finds.

    A queued message stores its chart as JSON. So a kind has a field `kind` with its name as the
    default, and holds only strings, numbers, tuples and frozen dataclasses: no dates or sets.

    A chart that cannot be drawn is left out, so its screen must give the same facts as text.
    """

    alt_text: Words
    """What the chart shows, for those who do not see it."""

    @abstractmethod
    def translate(self, to_text: Callable[[Words], str]) -> Chart[str]:
        """Return the chart with each label turned into a string."""

    @abstractmethod
    def lay_out(self: Chart[str]) -> Drawing:
        """Return the shapes of the translated chart."""

    def size(self: Chart[str]) -> tuple[int, int]:
        """Return the width and height of the picture in pixels."""
        return _measure(self)

    def content_hash(self) -> str:
        """Return the key under which the running bot caches the picture."""
        return hashlib.sha256(repr(self).encode()).hexdigest()


@lru_cache(_CACHED_SIZES)
def _measure(chart: Chart[str]) -> tuple[int, int]:
    """Every view of a page asks for the size, in the event loop, and a layout takes up to 30 ms."""
    return chart.lay_out().size_in_pixels
