"""A gap of the dossier, and the records that it is about."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from bot.framework.screen import Button, Value
from bot.plugins.dossier.models import GapKind


@dataclass(frozen=True)
class GapItem:
    """One thing to mend, such as an organisation without an INN."""

    name: Value
    """None if the gap's title says it all."""
    buttons: Sequence[Button]
    """They lead straight to where it is mended, the likeliest way first."""
    note: Value = None
    """What is wrong with this one, if the items differ in that."""


@dataclass(frozen=True)
class Gap:
    kind: GapKind
    items: Sequence[GapItem]
    """Never empty."""
