"""Keeps an absentee vote's title, agenda and list of awaited answers in step with its ballots."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace

from bot.features.assembly.models import Ballot, Meeting, filter_standing
from bot.framework.records import copies, responses
from bot.framework.records.models import Subject
from bot.framework.request import Context
from bot.framework.screen import Text
from bot.lib.parsing.text import shorten_line

MAX_TITLE_CHARS = 80
MAX_ITEM_TITLE_CHARS = 300


def shorten(question: str, limit: int = MAX_TITLE_CHARS) -> str:
    """Return a question on one line, cut between words if it is longer than `limit`."""
    return shorten_line(question, limit)


def make_title(context: Context, ballots: Sequence[Ballot]) -> str:
    """Name an absentee vote after its first question, in the cluster's language."""
    first, *others = filter_standing(ballots) or ballots
    title = shorten(first.question)
    if not others:
        return title
    translated = context.app.in_default_language(Text.of("absentee-and-more", count=len(others)))
    return f"{title} {translated}"


def sync_with_ballots(context: Context, vote: Meeting) -> None:
    """Update a vote's title, agenda and awaited answers from its ballots.

    Call it after a question was added, reworded, cancelled or deleted.
    """
    store = context.store
    vote = store.meetings.get(vote.id)
    ballots = store.ballots.list_for_meeting(vote.id)
    store.meetings.update(replace(vote, title=make_title(context, ballots)))
    for number, ballot in enumerate(ballots, 1):
        title = shorten(ballot.question, MAX_ITEM_TITLE_CHARS)
        if ballot.is_on_legal_form:
            title = context.app.in_default_language(Text("guide-agenda-item"))
        item = store.agenda.get(ballot.agenda_item_id)
        store.agenda.update(replace(item, number=number, title=title))
        context.redraw_cards(ballot, keeps_marks=True)
    if vote.called_at and not vote.closed_at:
        voter_ids = list_voter_ids(context, vote)
        responses.ask(context, vote, voter_ids, vote.ends_at)
        update_responses(context, vote, voter_ids)


def list_voter_ids(context: Context, vote: Meeting) -> list[int]:
    """Return the organisations that have a vote on at least one question that stands."""
    roll = context.store.absentee_votes.list_roll(vote.id)
    return [organisation_id for organisation_id, has_vote in roll.items() if has_vote]


def update_responses(context: Context, vote: Meeting, organisation_ids: Collection[int]) -> None:
    """Count these organisations as having answered if they have voted on every question."""
    context.store.responses.clear(Subject.of(vote), organisation_ids)
    context.store.absentee_votes.mark_responses(Subject.of(vote), organisation_ids)
    copies.schedule_posts(context, vote)
