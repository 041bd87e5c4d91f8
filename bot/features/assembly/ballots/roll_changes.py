"""How a ballot's roll, and the representatives whom staff listed, differ from the one before."""

from __future__ import annotations

from collections import Counter

from bot.features.assembly.models import Ballot, RollChange, RollChangeKind
from bot.framework.request import Context
from bot.framework.screen import Row, Table, Text

_COUNT_TEXT_KEYS = {
    RollChangeKind.ADDED: "roll-count-added",
    RollChangeKind.REMOVED: "roll-count-removed",
    RollChangeKind.LISTED: "roll-count-listed",
}
_CHANGE_TEXT_KEYS = {
    RollChangeKind.ADDED: "roll-change-added",
    RollChangeKind.REMOVED: "roll-change-removed",
    RollChangeKind.LISTED: "roll-change-listed",
}


def roll_change_line(context: Context, ballot: Ballot) -> Text | None:
    """Count the differences from the body's previous ballot; None if there are none."""
    changes = context.store.absentee_votes.list_roll_changes(ballot.id)
    counts = Counter(change.kind for change in changes)
    parts = [Text.of(_COUNT_TEXT_KEYS[kind], count=count) for kind, count in counts.items()]
    if not parts:
        return None
    joined = parts[0]
    for part in parts[1:]:
        joined = Text.of("roll-counts", first=joined, second=part)
    return Text.of("roll-changed", changes=joined)


def roll_changes_table(context: Context, ballot: Ballot) -> Table[RollChange]:
    def to_row(change: RollChange) -> Row:
        key = _CHANGE_TEXT_KEYS[change.kind]
        return Row(Text.of(key, organisation=change.organisation, name=change.person))

    changes = context.store.absentee_votes.list_roll_changes(ballot.id)
    return Table(changes, to_row, caption=Text("roll-changes"))
