"""Items for a `Table` that is too long to load for the sake of one page."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from typing import TypeVar, overload

T = TypeVar("T")

_BATCH_SIZE = 50
"""The longest page."""


class LazyList(Sequence[T]):
    """Loads a page of items when one is needed, and all at once when iterated, as in a search."""

    def __init__(self, length: int, load: Callable[[int, int], Sequence[T]]) -> None:
        """`load(offset, limit)` returns part of the list. It is called within the transaction."""
        self._length, self._load = length, load
        self._loaded: dict[int, T] = {}

    def __len__(self) -> int:
        return self._length

    def __iter__(self) -> Iterator[T]:
        return iter(self._load(0, self._length))

    @overload
    def __getitem__(self, index: int) -> T: ...

    @overload
    def __getitem__(self, index: slice) -> list[T]: ...

    def __getitem__(self, index: int | slice) -> T | list[T]:
        if isinstance(index, slice):
            return [self[position] for position in range(self._length)[index]]
        position = range(self._length)[index]
        if position not in self._loaded:
            self._loaded.update(enumerate(self._load(position, _BATCH_SIZE), start=position))
        return self._loaded[position]
