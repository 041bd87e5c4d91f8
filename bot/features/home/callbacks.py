"""The buttons of the menu, the settings, and the messages held after a restore."""

from __future__ import annotations

from bot.framework.callbacks import Callback
from bot.framework.i18n import Language


class ShowMenu(Callback, tag="mm"):
    """Show the main menu."""


class ShowDashboard(Callback, tag="home"):
    """Show the start page."""


class ShowSettingsMenu(Callback, tag="prefs"):
    """List the menu entries that are settings."""


class ShowHelp(Callback, tag="mh"):
    """Show the help and the user's commands."""


class ShowLanguages(Callback, tag="ml"):
    """Show the choice of interface language."""


class SwitchLanguage(Callback, tag="ms"):
    language: Language


class ShowTasks(Callback, tag="dd"):
    """Show "My tasks"."""


class ShowStatus(Callback, tag="health"):
    """Show the cluster's current problems."""


class RunJobAgain(Callback, tag="rerun"):
    """Give a scheduled job that was given up one more attempt."""

    job: int
    """The job's id; 0 stands for all such jobs."""


class ShowHeldMessages(Callback, tag="yo"):
    """Show the outgoing messages held since a backup was restored."""


class SendHeldMessages(Callback, tag="ys"):
    restore_timestamp: int
    """Unix time of the restore, so that an old button cannot act on a later one."""


class DiscardHeldMessages(Callback, tag="yd"):
    restore_timestamp: int


class ShowClusterSettings(Callback, tag="cfg"):
    """Show the settings that organisers choose for the cluster."""


class EditClusterSettings(Callback, tag="cfe"):
    """Open the form that describes the cluster."""


class ChangeTimeZone(Callback, tag="cfz"):
    option: int
    """The zone's id in the picker."""


class ShowChecklist(Callback, tag="setup"):
    """Show the steps from an empty cluster to its first meeting."""
