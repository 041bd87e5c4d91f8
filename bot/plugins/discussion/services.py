"""Saving, deleting and removing a comment."""

from __future__ import annotations

from hashlib import sha256

from bot.features.assembly.models import Ballot
from bot.features.assembly.operations import votes
from bot.framework.records import authorship
from bot.framework.records.models import Action, Audience, Subject
from bot.framework.request import Request
from bot.framework.screen import Text
from bot.plugins.discussion import access
from bot.plugins.discussion.models import BallotComment
from bot.plugins.discussion.repository import BallotCommentRepository

MAX_COMMENT_CHARS = 1000
MAX_SAVES_PER_DAY = 20
"""How often one member may write or edit under one ballot in 24 hours."""


def owes_vote(request: Request, ballot: Ballot) -> bool:
    """Return whether an organisation for which the user acts has a vote, and has not cast it.

    The ballot's page tells them as much, even in a secret ballot.
    """
    box = votes.load_own_box(request, ballot)
    awaited_ids = box.voter_ids - box.votes.keys()
    return not awaited_ids.isdisjoint(request.list_acting_ids())


def add(request: Request, ballot: Ballot, text: str) -> None:
    """Publish a comment, signed with every member of the body for which the user acts."""
    access.check_may_write(request, ballot)
    _count_against_limit(request, ballot)
    meeting = request.store.meetings.get(ballot.meeting_id)
    names = ", ".join(access.list_represented_names(request, meeting))
    comment_id = request.store.use(BallotCommentRepository).add(
        ballot.id, request.actor.id, names or None, text, request.now
    )
    request.audit("ballot comment written", ballot_comment=comment_id, sha256=_hash(text))


def edit(request: Request, ballot: Ballot, comment_id: int, text: str) -> None:
    """Replace the words of the user's own comment, and keep the old ones in its history."""
    comment = access.get_editable(request, ballot, comment_id)
    if text == comment.text:
        return
    _count_against_limit(request, ballot)
    request.store.use(BallotCommentRepository).update_text(comment.id, text, request.now)
    request.store.changes.add(
        Subject.of(comment),
        Action.EDITED,
        request.actor.id,
        request.now,
        field="text",
        old_value=comment.text,
        new_value=text,
    )
    request.audit("ballot comment edited", ballot_comment=comment.id, sha256=_hash(text))


def delete(request: Request, comment: BallotComment) -> None:
    """Delete a comment for its author. Nothing is left in the thread."""
    request.store.use(BallotCommentRepository).delete(comment.id)
    request.store.changes.erase_values(Subject.of(comment))
    request.audit("ballot comment deleted", ballot_comment=comment.id)
    _redraw(request, comment)


def remove(request: Request, comment: BallotComment) -> None:
    """Erase a comment's words and earlier versions for staff, and tell its author.

    A mark stays in the thread.
    """
    subject = Subject.of(comment)
    request.store.use(BallotCommentRepository).erase_text(comment.id)
    request.store.changes.erase_values(subject)
    request.store.changes.add(subject, Action.DELETED, request.actor.id, request.now)
    request.audit("ballot comment removed", ballot_comment=comment.id)
    ballot = request.store.ballots.get(comment.ballot_id)
    author = Audience(person_ids=[comment.author_id])
    authorship.tell_author(request, author, Text("discussion-was-removed"), ballot)
    _redraw(request, comment)


def _redraw(request: Request, comment: BallotComment) -> None:
    request.redraw_cards(comment)
    request.redraw_cards(Subject("ballot", comment.ballot_id), only_pages=True, keeps_marks=True)


def _count_against_limit(request: Request, ballot: Ballot) -> None:
    key = f"{ballot.id} {request.actor.id}"
    request.use_daily_quota("ballot comment", key, MAX_SAVES_PER_DAY)


def _hash(text: str) -> str:
    return sha256(text.encode()).hexdigest()
