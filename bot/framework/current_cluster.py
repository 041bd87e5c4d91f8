"""The copy in memory of the cluster's description, which pages and workers read without a query."""

from __future__ import annotations

from contextvars import ContextVar
from dataclasses import replace
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from bot.features.home.models import ClusterSettings
    from storage.store import Store

_uncommitted: ContextVar[ClusterSettings] = ContextVar("uncommitted cluster settings")
"""Only the transaction that sets it sees it: `Database` runs each in a context of its own."""


class CurrentCluster:
    """Holds the stored description or, until that has been read, the settings' initial values."""

    def __init__(self, initial: ClusterSettings) -> None:
        self._initial = self._committed = initial

    def get(self) -> ClusterSettings:
        return _uncommitted.get(self._committed)

    def load(self, store: Store) -> None:
        """Read the stored description; the initial one serves until an organiser has signed in."""
        stored, initial = store.cluster_settings.get(), self._initial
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
