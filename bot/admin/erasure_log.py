"""Who was erased, kept beside the database: a copy that is brought back does not know it.

The file has one random name a line, which nothing but older copies can tell whose it was.
"""

from __future__ import annotations

import os
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

FILE = "erased"


def erased_in(folder: Path) -> frozenset[str]:
    """Return the random names of everybody who was erased."""
    with suppress(FileNotFoundError):
        return frozenset((folder / FILE).read_text(encoding="ascii").split())
    return frozenset()


def remember_erased(folder: Path, refs: Iterable[str]) -> bool:
    """Add those that are not there yet; False when there were none."""
    found = set(refs)
    new = sorted(found - erased_in(folder)) if found else []
    if not new:
        return False
    with (folder / FILE).open("a", encoding="ascii") as file:
        file.write("".join(f"{ref}\n" for ref in new))
        file.flush()
        os.fsync(file.fileno())
    return True
