"""A file that lists erased people, so that they can be erased again after a restore.

Each line is a random `Person.ref`, which only an older backup can link to a person.
"""

from __future__ import annotations

import os
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

FILE = "erased"


def erased_in(folder: Path) -> frozenset[str]:
    """Return the pseudonyms in the data folder's erasure log; empty if there is no log."""
    with suppress(FileNotFoundError):
        return frozenset((folder / FILE).read_text(encoding="ascii").split())
    return frozenset()


def remember_erased(folder: Path, refs: Iterable[str]) -> bool:
    """Durably add pseudonyms to the erasure log; return False if none were new."""
    found = set(refs)
    new = sorted(found - erased_in(folder)) if found else []
    if not new:
        return False
    with (folder / FILE).open("a", encoding="ascii") as file:
        file.write("".join(f"{ref}\n" for ref in new))
        file.flush()
        os.fsync(file.fileno())
    return True
