"""Errors that end the program with a message for the operator."""

from __future__ import annotations


class FatalError(Exception):
    """Ends the program. The message states the problem and, if possible, the remedy."""

    exit_code = 1


class SettingsError(FatalError):
    """An invalid setting. The message says what is allowed and never includes the value."""

    exit_code = 2
