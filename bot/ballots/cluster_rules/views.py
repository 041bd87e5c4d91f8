"""The cluster's rules, and what voters are told about weaker terms and changes of the roll."""

from __future__ import annotations

from itertools import groupby

from bot.ballots.overview.rules import Ballot
from bot.ui.screen import Text


def weaker_terms_lines(ballot: Ballot) -> list[Text]:
    terms = Text("rules-terms", {name: str(value) for name, value in vars(ballot.terms).items()})
    return [Text.of("ballot-weaker", terms=terms)] if ballot.has_weaker_terms else []


def result_notes(ballot: Ballot) -> list[Text]:
    """Say if the terms were weaker, and name the suspended, excluded and new voters."""
    changes = [
        Text.of(f"result-roll-{change}", names=", ".join(name for _, name in group))
        for change, group in groupby(ballot.roll_changes, key=lambda pair: pair[0])
    ]
    return [*weaker_terms_lines(ballot), *changes]
