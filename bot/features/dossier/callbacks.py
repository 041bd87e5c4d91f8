"""The buttons of the dossier."""

from __future__ import annotations

from bot.framework.callbacks import Callback


class ShowDossier(Callback, tag="dossier"):
    pass


class DownloadDossier(Callback, tag="dosget"):
    pass


class NewAnnualReport(Callback, tag="dosreport"):
    pass


class EditClusterProfile(Callback, tag="dosprofile"):
    pass
