"""Validation of the `.env` file, and loading of secrets from `<NAME>_FILE` paths."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from difflib import get_close_matches
from pathlib import Path

from dotenv.parser import Binding, parse_stream

from bot.config.errors import SettingsError

READABLE_BY_OTHERS = 0o077
READABLE_BY_EVERYBODY = 0o007
"""A secret file may be group-readable: systemd and others grant access that way."""

SENTENCES = frozenset({"CLUSTER_NAME", "OPERATOR_NAME", "OPERATOR_ADDRESS"})
"""Settings in which a # may be part of the value."""


def check_env_file(path: Path, *, names: Collection[str]) -> None:
    """Validate the names, syntax and permissions of a `.env` file, if it exists.

    Raises:
        SettingsError: For an unknown name, a malformed line, free text cut off by an unquoted #, or
            a bot token in a file that other users can access.
    """
    if not path.is_file():
        return
    bindings = _parse(path)
    for binding in bindings:
        _check_name(binding, path=path, names=names)
        _check_is_whole(binding, path=path)
    holds_token = any(one.key == "BOT_TOKEN" and one.value for one in bindings)
    if holds_token and path.stat().st_mode & READABLE_BY_OTHERS:
        raise SettingsError(
            f'{path.name}: holds BOT_TOKEN and others can read it; type "chmod 600 {path.name}", '
            "or, where files have no modes, name a file with the token by BOT_TOKEN_FILE",
        )


def _parse(path: Path) -> list[Binding]:
    try:
        with path.open(encoding="utf-8-sig") as stream:
            return [one for one in parse_stream(stream) if one.key is not None or one.error]
    except (OSError, UnicodeDecodeError):
        raise SettingsError(f"{path.name}: cannot be read; allowed: text in UTF-8") from None


def _check_name(binding: Binding, *, path: Path, names: Collection[str]) -> None:
    """Quote the name only if it resembles a setting: the line might be a bare token."""
    name = binding.key or ""
    where = f"{path.name}, line {_line_of(binding)}"
    if binding.error or binding.value is None or not re.fullmatch(r"[A-Za-z_][A-Za-z0-9_]*", name):
        raise SettingsError(f"{where}: is not a setting; allowed: NAME=value, or # and a comment")
    if name in names:
        return
    close = get_close_matches(name.upper(), names, n=1)
    if close:
        raise SettingsError(f"{where}: {name} is not a setting; did you mean {close[0]}?")
    raise SettingsError(f"{where}: an unknown name; allowed: the names in .env.example")


def _check_is_whole(binding: Binding, *, path: Path) -> None:
    """Reject unquoted free text that a # would silently cut off."""
    written = binding.original.string.partition("=")[2].strip()
    if binding.key in SENTENCES and written[:1] not in {'"', "'"} and re.search(r"\S\s+#", written):
        raise SettingsError(
            f"{path.name}, line {_line_of(binding)}: {binding.key} would end before the #; "
            "allowed: quotes around the whole value, and comments on lines of their own"
        )


def _line_of(binding: Binding) -> int:
    """Return the setting's own line; the parser includes the blank lines before it."""
    text = binding.original.string
    before = text[: len(text) - len(text.lstrip())]
    return binding.original.line + before.count("\n")


def with_secret_files(
    given: Mapping[str, str | None],
    *,
    secrets: Collection[str],
) -> dict[str, str | None]:
    """Return a copy of `variables` with each secret read from its `<name>_file`, if set.

    Names are in lower case.

    Raises:
        SettingsError: If a file is unreadable, empty or world-accessible, or the secret is also set
            directly. The message omits the path, which may be the secret pasted by mistake.
    """
    values = dict(given)
    for name in secrets:
        place = given.get(f"{name}_file")
        if place:
            values[name] = _secret_in(Path(place), name=name, also=given.get(name))
    return values


def _secret_in(path: Path, *, name: str, also: str | None) -> str:
    setting = f"{name}_FILE".upper()
    if also:
        raise SettingsError(f"{setting}: {name.upper()} is set too; allowed: one of the two")
    try:
        secret = path.expanduser().read_text(encoding="utf-8-sig").strip()
        is_exposed = path.expanduser().stat().st_mode & READABLE_BY_EVERYBODY
    except (OSError, ValueError):
        raise SettingsError(
            f"{setting}: no such file, or not ours to read; allowed: a path"
        ) from None
    if is_exposed:
        raise SettingsError(f"{setting}: everybody can read the file; type chmod 600 and its path")
    if not secret:
        raise SettingsError(f"{setting}: the file is empty; allowed: a file that holds the secret")
    return secret
