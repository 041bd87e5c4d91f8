"""What the route crawl needs to know about the dossier."""

from __future__ import annotations

from bot.plugins.dossier.callbacks import EditClusterProfile, ShowDossier
from tests.support.crawl.steps import State

QUESTION_STATES = (
    # Only a cluster that gave its specialisation in an earlier release is asked for it.
    State(
        [EditClusterProfile()],
        [ShowDossier()],
        initial_sql="UPDATE cluster_settings SET specialisation = 'Приборостроение'",
    ),
)
