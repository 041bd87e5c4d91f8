"""The cluster's rules, and what voters are told about weaker terms."""

from __future__ import annotations

from bot.ballots.overview.rules import Ballot
from bot.ui.screen import Text


def weaker_terms_lines(ballot: Ballot) -> list[Text]:
    terms = Text("rules-terms", {name: str(value) for name, value in vars(ballot.terms).items()})
    return [Text.of("ballot-weaker", terms=terms)] if ballot.has_weaker_terms else []
