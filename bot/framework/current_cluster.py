"""The copy in memory of the cluster's description, which is read without a query.

The description is the cluster's name, time zone, country, language, data operator and logo. It is
stored in the row `cluster_settings`, and `request.app` reads this copy, which changes at the
commit.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from contextvars import ContextVar
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.framework.cluster_settings import ClusterSettings
from bot.lib.zone_history import build_zone

if TYPE_CHECKING:
    from storage.store import Store

_commit_callbacks: ContextVar[Sequence[Callable[[], None]]] = ContextVar("commit callbacks")
"""What the current transaction will do at its commit, once it has saved a description.

A savepoint that is rolled back takes its callbacks out of that list, and so its description too.
No other transaction sees it, because `Database` runs each in a context of its own.
"""


@dataclass(frozen=True)
class _Publication:
    """The callback that makes a saved description everybody's."""

    cluster: CurrentCluster
    settings: ClusterSettings
    zone: ZoneInfo

    def __call__(self) -> None:
        self.cluster.committed = self


class CurrentCluster:
    """Holds the stored description or, until that has been read, the settings' initial values."""

    def __init__(self, initial: ClusterSettings, given_settings: Collection[str]) -> None:
        """`given_settings` are the names of those `Settings` that the operator has set."""
        self.given_settings = given_settings
        self._initial = initial
        self.committed = _Publication(self, initial, ZoneInfo(initial.time_zone))

    def get(self) -> ClusterSettings:
        return self._get_publication().settings

    def get_zone(self) -> ZoneInfo:
        """Return the time zone. It reads a past moment in the zone that the cluster had then."""
        return self._get_publication().zone

    def _get_publication(self) -> _Publication:
        for callback in reversed(_commit_callbacks.get(())):
            if isinstance(callback, _Publication):
                return callback
        return self.committed

    def load(self, store: Store) -> None:
        """Read the stored description; the initial one serves until an organiser has signed in."""
        initial = self._initial
        stored = store.cluster_settings.get()
        if not stored.has_had_organiser:
            stored = initial
        settings = replace(
            stored,
            operator_name=stored.operator_name or initial.operator_name,
            operator_address=stored.operator_address or initial.operator_address,
        )
        self.committed = self._build_publication(store, settings)

    def save(self, store: Store, settings: ClusterSettings) -> None:
        """Store a description. This transaction reads it at once, and others after the commit."""
        store.cluster_settings.save(settings)
        store.on_commit(self._build_publication(store, settings))
        _commit_callbacks.set(store.sql.commit_callbacks)

    def _build_publication(self, store: Store, settings: ClusterSettings) -> _Publication:
        zone = build_zone(settings.time_zone, store.cluster_settings.list_earlier_zones())
        return _Publication(self, settings, zone)
