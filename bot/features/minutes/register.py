"""Keeps the register of decisions in step with the editions of minutes."""

from __future__ import annotations

from bot.features.assembly.operations import integrity
from bot.features.minutes.clauses import list_resolutions
from bot.features.minutes.models import Content
from bot.framework.request import Context


def register_typed(context: Context, meeting_id: int, content: Content) -> None:
    """Enter the typed resolutions of an edition that has just been signed.

    One that an earlier edition made final keeps its words, and only takes the correction. An
    edition in format 1 has no numbered resolutions, so it adds nothing.
    """
    repository = context.store.decisions
    registered = {decision.clause: decision for decision in repository.list_typed(meeting_id)}
    for section in content.sections:
        for resolution in section.typed_resolutions:
            if resolution.clause in registered:
                repository.save_correction(registered[resolution.clause].id, resolution.correction)
                continue
            decision_id = repository.add_typed(
                section.item.id, content.day, clause=resolution.clause, text=resolution.text
            )
            integrity.commit_typed_decision(context, repository.get(decision_id))


def register_corrections(context: Context, content: Content) -> None:
    """Let the voted decisions take the editorial corrections of an edition that has been signed.

    Until then the register marks a correction as not signed.
    """
    for result in content.results:
        decision = context.store.decisions.find_for_ballot(result.ballot.id)
        if decision and decision.correction != result.ballot.correction:
            context.store.decisions.save_correction(decision.id, result.ballot.correction)


def cite_decisions(context: Context, meeting_id: int, content: Content) -> None:
    """Let a meeting's decisions be cited by the date, clauses and body's name of this edition."""
    repository = context.store.decisions
    repository.save_cited_body(meeting_id, content.body)
    for decision in repository.list_typed(meeting_id):
        repository.save_citation(decision.id, content.day, str(decision.clause))
    for _section, resolution in list_resolutions(content):
        if resolution.ballot_id is None:
            continue
        voted = repository.find_for_ballot(resolution.ballot_id)
        if voted:
            repository.save_citation(voted.id, content.day, resolution.clause)
