"""Loads the records of a long list a batch at a time, when one of them is first needed."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import cache
from typing import TypeVar

T = TypeVar("T")

BATCH_SIZE = 50
"""As many as a web page has rows, so that a page of a list needs one batch or two."""


def load_in_batches(
    ids: Sequence[int], load: Callable[[Sequence[int]], Mapping[int, T]]
) -> Callable[[int], T]:
    """Return a function that gets a record by its id, and loads its neighbours in `ids` with it.

    Args:
        ids: In the order in which they are shown.
        load: Returns the records with the given ids, by id.
    """
    positions = {record_id: position for position, record_id in enumerate(ids)}

    @cache
    def load_batch(number: int) -> Mapping[int, T]:
        start = number * BATCH_SIZE
        return load(ids[start : start + BATCH_SIZE])

    def get(record_id: int) -> T:
        return load_batch(positions[record_id] // BATCH_SIZE)[record_id]

    return get


def load_by_position(load: Callable[[int, int], Sequence[T]], size: int) -> Callable[[int], T]:
    """Return a function that gets a list's item by its position, and loads `size` items at once.

    Args:
        load: Takes the position of the first item and the number of items.
    """
    load_batch = cache(load)

    def get(position: int) -> T:
        offset = position % size
        return load_batch(position - offset, size)[offset]

    return get
