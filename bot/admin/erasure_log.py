"""A file that lists erased people, so that they can be erased again after a restore.

Each line is a random `Person.ref`, which only an older backup can link to a person.
"""

from __future__ import annotations

import os
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

LOG_NAME = "erased"


def read_erased_refs(folder: Path) -> frozenset[str]:
    """Return the pseudonyms in the data folder's erasure log; empty if there is no log."""
    with suppress(FileNotFoundError):
        return frozenset((folder / LOG_NAME).read_text(encoding="ascii").split())
    return frozenset()


def append_erased_refs(folder: Path, refs: Iterable[str]) -> bool:
    """Durably add pseudonyms to the erasure log; return False if none were new."""
    unique_refs = set(refs)
    new_refs = sorted(unique_refs - read_erased_refs(folder)) if unique_refs else []
    if not new_refs:
        return False
    with (folder / LOG_NAME).open("a", encoding="ascii") as file:
        file.write("".join(f"{ref}\n" for ref in new_refs))
        file.flush()
        os.fsync(file.fileno())
    return True
