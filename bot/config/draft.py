"""Settings that are being edited: they may be incomplete or wrong, and are saved to `.env`."""

from __future__ import annotations

import os
from collections.abc import Collection, Mapping
from contextlib import suppress
from pathlib import Path

from dotenv import set_key

from bot.config.env_file import (
    check_env_file,
    read_filled_values,
    resolve_secret_files,
)
from bot.config.errors import FatalError
from bot.config.settings import (
    Settings,
    allowed_env_names,
    secret_field_names,
)
from bot.lib.platform_support import restore_owner

ENV_FILE = Path(".env")
UNSAVED_VARIABLES = frozenset({"HTTP_HOST"})
"""The environment variables that are not saved to `.env`.

A container sets them for itself. In a copy of `.env` they would open the port on another computer.
"""


class SettingsDraft:
    """A cluster's settings as text, by lower-case name. Nothing is written before `save`."""

    def __init__(self, overrides: Mapping[str, str]) -> None:
        """Read `.env`, then the environment, then `overrides`, whose names are in upper case.

        Raises:
            SettingsError: If the file has a line that is not a setting.
        """
        self._values = _read(ENV_FILE)
        self._changed: set[str] = set()
        names = [name for name in allowed_env_names() if name not in UNSAVED_VARIABLES]
        environment = {name.lower(): os.environ[name] for name in names if os.environ.get(name)}
        from_arguments = {name.lower(): value for name, value in overrides.items()}
        for name, value in (environment | from_arguments).items():
            self._replace(name, value)

    def __getitem__(self, name: str) -> str:
        return self._resolve().get(name) or ""

    def __setitem__(self, name: str, value: str) -> None:
        if value != self[name]:
            self._replace(name, value)

    def validate(self, *, without: Collection[str] = ()) -> Settings:
        """Return the settings, with defaults for the names `without`; or raise SettingsError."""
        values = {name: value for name, value in self._resolve().items() if name not in without}
        return Settings.from_values(values)

    def save(self) -> None:
        """Write what has changed, keeping all other lines; raise FatalError if that fails."""
        for name in sorted(self._changed):
            try:
                _write(ENV_FILE, name.upper(), self._values[name])
            except OSError as error:
                raise FatalError(
                    f"{ENV_FILE.absolute()} cannot be written ({error.strerror}): "
                    "run this as the bot's user, in a folder of theirs"
                ) from None
        self._changed.clear()

    def _replace(self, name: str, value: str) -> None:
        """Set a value and note that it must be saved.

        The other form of a secret is cleared, since NAME and NAME_FILE exclude each other.
        """
        other = name.removesuffix("_file") if name.endswith("_file") else f"{name}_file"
        for key, text in ((other, ""), (name, value)):
            if self._values.get(key, "") != text:
                self._values[key] = text
                self._changed.add(key)

    def _resolve(self) -> dict[str, str | None]:
        return resolve_secret_files(self._values, secrets=secret_field_names())


def _read(path: Path) -> dict[str, str]:
    """Return the values that are not empty. Makes the file private, if it exists."""
    with suppress(OSError):  # `check_env_file` says what to do
        path.chmod(0o600)
    check_env_file(path, allowed_names=allowed_env_names(), secrets=secret_field_names())
    return read_filled_values(path)


def _write(path: Path, name: str, value: str) -> None:
    path.touch(mode=0o600)
    before = path.stat()
    set_key(path.resolve(), name, value)
    restore_owner(
        path, before
    )  # `set_key` replaces the file, and the bot's user must still read it
