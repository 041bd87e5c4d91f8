"""The cluster's rules, and what voters are told about weaker terms and changes of the roll."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from bot.ballots.cluster_rules.rules import RollChange
from bot.ballots.overview.rules import Ballot, Procedure
from bot.ballots.voting.views import join_texts
from bot.ui.screen import Row, Table, Text


def weaker_terms_lines(ballot: Ballot) -> list[Text]:
    terms = Text("rules-terms", {name: str(value) for name, value in vars(ballot.terms).items()})
    return [Text.of("ballot-weaker", terms=terms)] if ballot.has_weaker_terms else []


def details_label(ballot: Ballot) -> Text:
    """Label the button that leads to a ballot's rules and the changes of its roll."""
    return Text("ballot-more-secret" if ballot.procedure is Procedure.SECRET else "ballot-more")


def roll_change_lines(ballot: Ballot, changes: Sequence[RollChange]) -> list[Text]:
    """Count the changes in one line; [] if there are none."""
    counts = Counter(change.kind for change in changes)
    parts = [Text.of(f"roll-count-{kind}", count=count) for kind, count in counts.items()]
    if not parts:
        return []
    return [Text.of("roll-changed", changes=join_texts(parts), button=details_label(ballot))]


def roll_changes_table(changes: Sequence[RollChange]) -> Table[RollChange]:
    def to_row(change: RollChange) -> Row:
        key = f"roll-change-{change.kind}"
        return Row(Text.of(key, organisation=change.organisation, name=change.person))

    return Table(changes, to_row, caption=Text("roll-changes"))
