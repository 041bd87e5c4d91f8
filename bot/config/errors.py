"""The errors that end the program with a sentence for the person at the console."""

from __future__ import annotations


class FatalError(Exception):
    """What stops us, in one sentence, with the next command to type where there is one."""

    exit_code = 1


class SettingsError(FatalError):
    """A setting is wrong: its name, what is wrong, what is allowed; never the value."""

    exit_code = 2
