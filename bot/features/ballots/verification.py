"""Reports ballots and typed decisions that differ from the journal."""

from __future__ import annotations

from bot.features.assembly.operations import integrity
from bot.framework.problems import Problem
from bot.framework.request import Context
from bot.framework.screen import Text


def find_altered_ballots(context: Context) -> list[Problem]:
    """Compare every ballot with the journal, whose hash chain is trusted here.

    Cancelling an altered ballot ends its problem.
    """
    ids = {*context.store.journal.list_ballot_ids(), *context.store.ballots.list_opened_ids()}
    problems = []
    for ballot_id in sorted(ids):
        parts = integrity.verify(context, ballot_id)
        if parts and not _was_cancelled(context, ballot_id):
            problems.append(_altered_problem(ballot_id, ", ".join(parts)))
    return problems


def find_altered_typed_decisions(context: Context) -> list[Problem]:
    try:
        altered_ids = integrity.list_altered_typed_ids(context.store)
    except (ValueError, LookupError):  # a row or an entry is damaged
        return [Problem(Text.of("problem-decisions-altered", ids="?"))]
    if not altered_ids:
        return []
    ids = ", ".join(map(str, altered_ids))
    return [Problem(Text.of("problem-decisions-altered", ids=ids))]


def list_failed_checks(context: Context) -> list[Problem]:
    """Return what earlier checks have found. The monitor asks after every commit."""
    return [_altered_problem(*altered) for altered in context.store.ballots.list_altered()]


def _altered_problem(ballot_id: int, parts: str) -> Problem:
    return Problem(Text.of("problem-ballot-altered", number=str(ballot_id), parts=parts))


def _was_cancelled(context: Context, ballot_id: int) -> bool:
    try:
        entries = context.store.journal.list_for_ballot(ballot_id)
    except ValueError:  # an entry is damaged
        return False
    return any(entry.action == "voting cancelled" for entry in entries)
