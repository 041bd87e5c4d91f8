"""Refuses what is left of a process that served several named clusters, as 1.2 could.

Ignoring it would start an empty cluster, or serve one with the wrong keys.
"""

from __future__ import annotations

import os
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path

from bot.config.errors import SettingsError

MOVE_ADVICE = (
    'a process now serves one cluster; follow "Move a named cluster" in docs/scaling.en.md'
)
REMOVED_SETTINGS = {
    "CLUSTERS_DIR": MOVE_ADVICE,
    "WORKER_URL": (
        "a second process no longer forwards requests; delete the setting, and set up the proxy "
        'as in "A standby process" in docs/scaling.en.md'
    ),
}
"""The advice for each. An empty one is accepted, since old copies of `.env.example` have both."""

_FOLDER = "clusters"


def refuse_removed_settings(values: Mapping[str, str]) -> None:
    """Raise SettingsError if a removed setting has a value. Names may be in either case."""
    for name, value in values.items():
        advice = REMOVED_SETTINGS.get(name.upper())
        if advice and value.strip():
            raise SettingsError(f"{name.upper()}: this setting was removed: {advice}")


def refuse_named_folder(setting: str, folder: Path) -> None:
    """Raise SettingsError about `setting` if its folder is or holds `clusters/<name>`."""
    for path in (folder.absolute(), Path(os.path.realpath(folder))):
        if _FOLDER in {path.name, path.parent.name}:
            raise SettingsError(
                f"{setting}: {path} is where named clusters were kept: {MOVE_ADVICE}. "
                f'For any other cluster, use a folder outside "{_FOLDER}"'
            )
    with suppress(OSError):  # there is no such folder, or other checks report it
        names = sorted(path.name for path in (folder / _FOLDER).iterdir() if path.is_dir())
        if names:
            raise SettingsError(
                f"{setting}: {folder / _FOLDER} holds named clusters ({', '.join(names)}): "
                f"{MOVE_ADVICE}"
            )
