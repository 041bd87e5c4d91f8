"""Errors that end the program with a message for the operator."""

from __future__ import annotations

import os
import sys


class FatalError(Exception):
    """Ends the program. The message states the problem and, if possible, the remedy."""

    exit_code = 1


class SettingsError(FatalError):
    """An invalid setting. The message says what is allowed and never includes the value."""

    exit_code = 2


def program_name() -> str:
    """Return what to type before a command. A clone that was not installed has no `veche`."""
    if sys.modules["__main__"].__package__ == "bot":
        return f"{sys.executable} -m bot"
    if os.environ.get("VECHE_START_COMMAND", "").startswith("docker compose"):
        return "docker compose run --rm veche"
    if "UV" in os.environ:  # uv sets it for the programs that it runs
        return "uv run veche"
    return "veche"
