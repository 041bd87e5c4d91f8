"""Errors that end the program with a message for the operator."""

from __future__ import annotations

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
    return "veche"
