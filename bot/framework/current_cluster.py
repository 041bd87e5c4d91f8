"""The copy in memory of the cluster's description, which is read without a query.

The description is the cluster's name, time zone, country, language, data operator and logo. It is
stored in the row `cluster_settings`, and `request.app` reads this copy, which changes at the
commit.
"""

from __future__ import annotations

from contextvars import ContextVar
from dataclasses import replace
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from bot.features.home.models import ClusterSettings
    from storage.store import Store

_uncommitted: ContextVar[ClusterSettings] = ContextVar("uncommitted cluster settings")
"""The description that the current transaction has saved but not yet committed.

No other transaction sees it, because `Database` runs each in a context of its own.
"""


class CurrentCluster:
    """Holds the stored description or, until that has been read, the settings' initial values."""

    def __init__(self, initial: ClusterSettings) -> None:
        self._initial = initial
        self._committed = initial

    def get(self) -> ClusterSettings:
        return _uncommitted.get(self._committed)

    def load(self, store: Store) -> None:
        """Read the stored description; the initial one serves until an organiser has signed in."""
        initial = self._initial
        stored = store.cluster_settings.get()
        if not stored.has_had_organiser:
            stored = initial
        self._committed = replace(
            stored,
            operator_name=stored.operator_name or initial.operator_name,
            operator_address=stored.operator_address or initial.operator_address,
        )

    def save(self, store: Store, settings: ClusterSettings) -> None:
        """Store a description. This transaction reads it at once, and others after the commit."""

        def publish() -> None:
            self._committed = settings

        store.cluster_settings.save(settings)
        store.on_commit(publish)
        _uncommitted.set(settings)
