"""The buttons of the dossier."""

from __future__ import annotations

from typing import Annotated

from bot.framework.callbacks import Callback
from bot.plugins.dossier.models import GapKind


class ShowDossier(Callback, tag="dossier"):
    pass


class ShowDossierColumns(Callback, tag="doscols"):
    pass


class ShowDossierGap(Callback, tag="dosgap"):
    """List the records for which the dossier lacks something, such as an INN."""

    gap: GapKind


class DownloadDossier(Callback, tag="dosget"):
    pass


class EditClusterProfile(Callback, tag="dosprofile"):
    """Open the form of the dossier's texts."""

    question_key: Annotated[str, 30] = ""
    """The question at which a chat starts; "" for the list of all answers."""
