"""How a feature has its uploaded files read outside a transaction."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Generic, TypeVar

from bot.framework.request import Context

if TYPE_CHECKING:
    from storage.database import Database
    from storage.store import Store

Upload = TypeVar("Upload")
Result = TypeVar("Result")

ReadFile = Callable[[str], Awaitable[bytes]]
"""Returns the bytes for a file reference, or raises DeliveryError."""


@dataclass(frozen=True)
class UploadKind(Generic[Upload, Result]):
    """How to turn the queued uploads of one kind into results."""

    list_queued: Callable[[Store], Sequence[Upload]]
    read: Callable[[Database, ReadFile, Upload], Awaitable[Result]]
    save: Callable[[Context, Upload, Result], None]
    """Stores the result, which takes the upload off the queue."""
    lost: Result
    """The result for a file that can never be downloaded."""
    broken: Result
    """The result that is saved if saving the real one raises."""
    prepare: Callable[[Context, Upload, Result], Callable[[], object]] | None = None
    """Runs on the read connection before `save`, and returns slow work for another thread.

    That work must not use the store. It spares the writing thread what follows the saving.
    """
