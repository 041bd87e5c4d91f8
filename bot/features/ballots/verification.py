"""Reports ballots and typed decisions that differ from the journal."""

from __future__ import annotations

from collections.abc import Iterable

from bot.features.assembly.operations import integrity
from bot.framework.problems import Problem
from bot.framework.request import Context
from bot.framework.screen import Text


def find_altered_ballots(context: Context) -> list[Problem]:
    """Compare every ballot with the journal, whose hash chain is trusted here."""
    ids = {*context.store.journal.list_ballot_ids(), *context.store.ballots.list_opened_ids()}
    return _find_problems(context, sorted(ids))


def find_altered_typed_decisions(context: Context) -> list[Problem]:
    try:
        altered_ids = integrity.list_altered_typed_ids(context.store)
    except (ValueError, LookupError):  # a row or an entry is damaged
        return [Problem(Text.of("problem-decisions-altered", ids="?"))]
    if not altered_ids:
        return []
    ids = ", ".join(map(str, altered_ids))
    return [Problem(Text.of("problem-decisions-altered", ids=ids))]


def find_altered_results(context: Context) -> list[Problem]:
    """Compare only the results that await a signature, which a mismatch keeps from being final."""
    unfinished = context.store.ballots.list_unfinished()
    return _find_problems(context, (ballot.id for ballot in unfinished if ballot.verdict))


def _find_problems(context: Context, ballot_ids: Iterable[int]) -> list[Problem]:
    """Return a problem for each altered ballot. Cancelling such a ballot ends its problem."""
    problems = []
    for ballot_id in ballot_ids:
        parts = integrity.find_mismatches(context.store, ballot_id)
        if parts and not _was_cancelled(context, ballot_id):
            text = Text.of("problem-ballot-altered", number=str(ballot_id), parts=", ".join(parts))
            problems.append(Problem(text))
    return problems


def _was_cancelled(context: Context, ballot_id: int) -> bool:
    try:
        entries = context.store.journal.list_for_ballot(ballot_id)
    except ValueError:  # an entry is damaged
        return False
    return any(entry.action == "voting cancelled" for entry in entries)
