"""Reading and validation of the `.env` file, and loading of secrets from `<NAME>_FILE` paths."""

from __future__ import annotations

import re
import stat
from collections.abc import Collection, Mapping
from contextlib import suppress
from difflib import get_close_matches
from pathlib import Path

from dotenv.parser import Binding, parse_stream

from bot.config.errors import SettingsError
from bot.lib.platform_support import GROUP_AND_WORLD_BITS

WORLD_BITS = GROUP_AND_WORLD_BITS & stat.S_IRWXO
"""The permission bits that a secret's own file must not have.

It may be readable by its group: systemd and others grant access that way.
"""

FREE_TEXT_SETTINGS = frozenset({"CLUSTER_NAME", "OPERATOR_NAME", "OPERATOR_ADDRESS"})
"""Settings in which any # may be part of the value."""
SUFFIXES_OF_SETTINGS_WITH_SPACES = ("_URL", "_KEY", "_DIR", "_FILE", "_FROM")
"""Passwords, paths and the sender's name. Here "a #b" may be a value, and "a # b" has a comment."""

_DOUBLE_QUOTED = re.compile(r'"((?:\\.|[^"\\])*)"', re.DOTALL)


def read_env_file(path: Path) -> dict[str, str]:
    r"""Return the values of a `.env` file by lower-case name; {} if there is no such file.

    Values are literal: `$NAME`, `${NAME}` and `\n` stay as they are written. Inside quotes, a
    backslash escapes only that quote and another backslash.

    Raises:
        SettingsError: If the file cannot be read. For other mistakes, see `check_env_file`.
    """
    if not path.is_file():
        return {}
    values = {}
    for binding in _parse(path):
        if binding.key is None or binding.value is None:
            continue
        value = binding.value
        if quoted := _DOUBLE_QUOTED.match(_raw_value(binding)):  # the parser has made \t a tab
            value = re.sub(r'\\(["\\])', r"\1", quoted[1])
        values[binding.key.lower()] = value.strip()
    return values


def read_filled_values(path: Path) -> dict[str, str]:
    """Return what `read_env_file` does, without the empty values."""
    return {name: value for name, value in read_env_file(path).items() if value}


def _raw_value(binding: Binding) -> str:
    """Return what stands after the equals sign, with its quotes and its comment."""
    return binding.original.string.partition("=")[2].strip()


def check_env_file(path: Path, *, allowed_names: Collection[str], secrets: Collection[str]) -> None:
    """Validate the names and syntax of a `.env` file, if it exists.

    If it holds one of `secrets` (lower-case names), it is made private where that is possible.

    Raises:
        SettingsError: For an unknown name, a malformed line or a value cut off by an unquoted #.
    """
    if not path.is_file():
        return
    bindings = _parse(path)
    for binding in bindings:
        _check_name(binding, path=path, allowed_names=allowed_names)
        _check_not_truncated(binding, path=path)
        _check_data_dir_is_written_out(binding, path=path)
    if exposes_secrets(path, secrets):
        with suppress(OSError):  # another owner or a read-only mount: `run` and `check` warn
            path.chmod(path.stat().st_mode & stat.S_IRWXU)


def exposes_secrets(path: Path, secrets: Collection[str]) -> bool:
    """Return whether a `.env` file holds one of `secrets` and other users can access it."""
    if read_filled_values(path).keys().isdisjoint(secrets):
        return False
    return bool(path.stat().st_mode & GROUP_AND_WORLD_BITS)


def _parse(path: Path) -> list[Binding]:
    try:
        with path.open(encoding="utf-8-sig") as stream:
            return [entry for entry in parse_stream(stream) if entry.key is not None or entry.error]
    except OSError as error:
        raise SettingsError(
            f"{path.name}: cannot be read ({error.strerror}); make the bot's user its owner"
        ) from None
    except UnicodeDecodeError:
        raise SettingsError(f"{path.name}: cannot be read; allowed: text in UTF-8") from None


def _check_name(binding: Binding, *, path: Path, allowed_names: Collection[str]) -> None:
    """Raise SettingsError unless a line sets one of the allowed names.

    The message quotes the name only if it resembles a setting, since the line may be a bare token.
    """
    name = binding.key or ""
    location = f"{path.name}, line {_line_number(binding)}"
    if binding.error and _raw_value(binding).startswith(('"', "'")):
        raise SettingsError(
            f"{location}: the quotes do not enclose the whole value; allowed: single quotes around "
            "it, with \\' for a single quote and \\\\ for a backslash inside"
        )
    if binding.error or binding.value is None or not re.fullmatch(r"[A-Za-z_][A-Za-z0-9_]*", name):
        raise SettingsError(
            f"{location}: is not a setting; allowed: NAME=value, or # and a comment"
        )
    if name in allowed_names:
        return
    suggestions = get_close_matches(name.upper(), allowed_names, n=1)
    problem = "an unknown name; allowed: the names in .env.example."
    if suggestions:
        problem = f"{name} is not a setting; did you mean {suggestions[0]}?"
    raise SettingsError(
        f"{location}: {problem} After an upgrade, CHANGELOG.md says which lines to delete."
    )


def _check_not_truncated(binding: Binding, *, path: Path) -> None:
    """Reject an unquoted value that a # would silently cut off."""
    name = binding.key or ""
    raw_value = _raw_value(binding)
    if raw_value.startswith(('"', "'")):
        return
    is_cut = False
    if name in FREE_TEXT_SETTINGS:
        is_cut = bool(re.search(r"\S\s+#", raw_value))
    elif name.endswith(SUFFIXES_OF_SETTINGS_WITH_SPACES) and binding.value:
        is_cut = bool(re.match(r"\s+#\S", raw_value.removeprefix(binding.value)))
    if is_cut:
        raise SettingsError(
            f"{path.name}, line {_line_number(binding)}: {binding.key} would end before the #; "
            "allowed: quotes around the whole value, and comments on lines of their own"
        )


def _check_data_dir_is_written_out(binding: Binding, *, path: Path) -> None:
    """Reject `DATA_DIR=${HOME}/veche`, which is not expanded and would name an empty folder."""
    if binding.key == "DATA_DIR" and "${" in (binding.value or ""):
        raise SettingsError(
            f"{path.name}, line {_line_number(binding)}: variables are not expanded in DATA_DIR; "
            "allowed: the path written out, with ~ for the home folder"
        )


def _line_number(binding: Binding) -> int:
    """Return the setting's own line; the parser includes the blank lines before it."""
    text = binding.original.string
    leading_space = text[: len(text) - len(text.lstrip())]
    return binding.original.line + leading_space.count("\n")


def resolve_secret_files(
    variables: Mapping[str, str | None], *, secrets: Collection[str]
) -> dict[str, str | None]:
    """Return a copy of `variables` with each secret read from its `<name>_file`, if set.

    Names are in lower case.

    Raises:
        SettingsError: If a file is unreadable, empty or world-accessible, or the secret is also set
            directly. The message omits the path, which may be the secret pasted by mistake.
    """
    values = dict(variables)
    for name in secrets:
        path = variables.get(f"{name}_file")
        if path:
            values[name] = _read_secret_file(Path(path), name, variables.get(name))
    return values


def _read_secret_file(path: Path, name: str, direct_value: str | None) -> str:
    setting = f"{name}_FILE".upper()
    if direct_value:
        raise SettingsError(f"{setting}: {name.upper()} is set too; allowed: one of the two")
    try:
        mode = path.expanduser().stat().st_mode
        if not stat.S_ISREG(mode):  # reading a pipe or a device may never end
            raise SettingsError(f"{setting}: cannot read the file; allowed: a regular file")
        secret = path.expanduser().read_text(encoding="utf-8-sig").strip()
    except (OSError, ValueError, RuntimeError):  # RuntimeError: an unknown ~user
        raise SettingsError(f"{setting}: cannot read the file; allowed: a path") from None
    if mode & WORLD_BITS:
        raise SettingsError(f"{setting}: everybody can read the file; type chmod 600 and its path")
    if not secret:
        raise SettingsError(f"{setting}: the file is empty; allowed: a file that holds the secret")
    return secret
