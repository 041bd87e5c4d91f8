"""Reads and compares untrusted Word files in a child process with memory and time limits.

A bad file, a crash or an exceeded limit is reported in the result and never raises.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TypeVar

import structlog
from pydantic import TypeAdapter

from bot.lib.limited_process import LimitExceededError, ProcessFailedError, run_limited
from bot.plugins.documents.word.comparison import compare_word
from bot.plugins.documents.word.reader import read_returned, read_word
from bot.plugins.documents.word.rules import Comparison, Readability, ReturnedFile, WordContent

R = TypeVar("R", WordContent, ReturnedFile)

log = structlog.get_logger("veche.documents")


async def read_word_file(content: bytes, name: str) -> WordContent:
    """Return the text of a file of any format."""
    return await _read(WordContent, read_word, content, name)


async def read_returned_file(content: bytes, name: str, sent: bytes) -> ReturnedFile:
    """Return the comments and changes in a file of any format, given the version sent out."""
    return await _read(ReturnedFile, read_returned, content, name, sent)


async def compare_word_files(old: bytes, new: bytes) -> Comparison | None:
    """Return what changed; None if either file is not a readable DOCX or a limit is exceeded."""
    try:
        output = await run_limited(compare_word, old, new)
    except ProcessFailedError as error:
        log.warning("word comparison failed", reason=str(error))
        return None
    if not output:
        return None
    return TypeAdapter(Comparison).validate_python(output)


async def _read(result_type: type[R], function: Callable[..., R], *arguments: bytes | str) -> R:
    try:
        output = await run_limited(function, *arguments)
    except LimitExceededError:
        return result_type(Readability.TOO_LARGE)
    except ProcessFailedError as error:
        log.warning("word reader failed", reason=str(error))
        return result_type(Readability.DAMAGED)
    return TypeAdapter(result_type).validate_python(output)
