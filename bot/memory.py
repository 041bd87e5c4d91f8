"""Keeps a long-running process small. Together these functions save about 8 MB."""

from __future__ import annotations

import ctypes
import platform

from babel import localedata

_M_ARENA_MAX = -8
"""A parameter of mallopt(3)."""

_USED_LOCALE_TABLES = (
    "plural_form",
    "decimal_formats",
    "number_symbols",
    "months",
    "days",
    "territories",
)
"""Babel raises KeyError for any other table, in the tests too: add it here."""

_glibc = ctypes.CDLL(None) if platform.libc_ver()[0] == "glibc" else None


def share_heap_between_threads() -> None:
    """Stop glibc from giving each thread a heap whose free memory the others cannot use.

    Call it before any thread starts. Does nothing with another C library.
    """
    if _glibc:
        _glibc.mallopt(_M_ARENA_MAX, 1)


def release_free_memory() -> None:
    """Return the heap's free pages to the system. Does nothing without glibc."""
    if _glibc:
        _glibc.malloc_trim(0)


def preload_locale_data() -> None:
    """Fill Babel's cache with the part of each language's data that the product uses.

    Left to itself, Babel would load all of it, and 2 MB of data on other languages only to learn
    that these inherit from "root". `load` returns the cached dictionary, which is edited in place.
    """
    for language in ("ru", "en"):
        cached = localedata.load(language, merge_inherited=False)
        merged = dict(localedata.load("root"))
        localedata.merge(merged, cached)
        cached.clear()
        cached.update({table: merged[table] for table in _USED_LOCALE_TABLES})
