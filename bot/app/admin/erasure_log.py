"""A file beside the archives that lists what people withdrew, so that a restore can repeat it.

A line is one of these, none of which holds a name or an address:

* the random `Person.ref` of an erased person, which only an older backup can link to them;
* a stop of mail, as `EmailStopRepository.list_log_entries` writes it;
* a `cluster_entry`, by which a restore knows that it has the log of the archive's cluster.
"""

from __future__ import annotations

import os
from collections.abc import Iterable
from pathlib import Path

from bot.config.errors import FatalError

LOG_NAME = "erased"
LOST_LOG_MARKER = "erasures-unknown"
"""A file in the data folder that stays after a restore without the log, until that is mended."""


def cluster_entry(cluster_uid: str) -> str:
    """Return the entry that marks a log as the complete log of this cluster."""
    return f"cluster:{cluster_uid}"


def read_log(folder: Path) -> frozenset[str]:
    """Return the entries of the log in a folder of archives; empty if there is no log."""
    path = folder / LOG_NAME
    try:
        return frozenset(path.read_text(encoding="ascii", errors="ignore").split())
    except FileNotFoundError:
        return frozenset()
    except OSError as error:
        raise FatalError(f"the erasure log {path} cannot be read ({error.strerror})") from None


def append_to_log(folder: Path, entries: Iterable[str]) -> bool:
    """Durably add entries to the log; return False if none were new.

    Raises:
        FatalError: If the log cannot be read or written.
    """
    new_entries = sorted(set(entries) - read_log(folder))
    if not new_entries:
        return False
    path = folder / LOG_NAME
    try:
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        with path.open("a", encoding="ascii") as file:
            # The line break comes first, because a full disk may have cut the last entry short.
            file.write("".join(f"\n{entry}" for entry in new_entries) + "\n")
            file.flush()
            os.fsync(file.fileno())
    except OSError as error:
        raise FatalError(f"the erasure log {path} cannot be written ({error})") from None
    return True
