"""Who may write under a ballot, and saving, deleting and removing a comment."""

from __future__ import annotations

from hashlib import sha256

from bot.features.assembly.discussion.models import BallotComment
from bot.features.assembly.models import Ballot
from bot.features.assembly.operations import votes
from bot.framework.records.models import Action, Subject
from bot.framework.request import Context, Request
from bot.lib.refusal import Refusal

MAX_COMMENT_CHARS = 1000
MAX_SAVES_PER_DAY = 20
"""How often one member may write or edit under one ballot in 24 hours."""


def is_open(context: Context, ballot: Ballot) -> bool:
    """Return whether comments can be written and changed, which is while votes can be."""
    meeting = context.store.meetings.get(ballot.meeting_id)
    return meeting.is_remote and votes.is_taking_votes(context, meeting, ballot)


def list_represented_names(request: Request, ballot: Ballot) -> list[str]:
    """Return the organisations on the list of the ballot's body for which the user acts.

    The general assembly's list includes the observers. A contact acts for nobody.
    """
    body_id = request.store.meetings.get(ballot.meeting_id).body_id
    members = request.store.bodies.list_members(body_id, request.list_acting_ids())
    return [member.name for member in members]


def has_voice(request: Request, ballot: Ballot) -> bool:
    """Return whether the user is among those who may write while the discussion is open."""
    return request.actor.is_organiser or bool(list_represented_names(request, ballot))


def check_may_write(request: Request, ballot: Ballot) -> None:
    if not is_open(request, ballot):
        raise Refusal("discussion-is-closed")
    if not has_voice(request, ballot):
        raise Refusal("discussion-is-for-members")


def may_edit(request: Request, ballot: Ballot, comment: BallotComment) -> bool:
    """Return whether the user wrote a comment, and may still edit or delete it."""
    if comment.is_removed or comment.author_id != request.actor.id:
        return False
    return is_open(request, ballot) and has_voice(request, ballot)


def get_editable(request: Request, ballot: Ballot, comment_id: int) -> BallotComment:
    """Return a comment under this ballot; raise Refusal unless the user may edit it."""
    check_may_write(request, ballot)
    comment = request.store.ballot_comments.get(comment_id)
    if comment.ballot_id != ballot.id or comment.author_id != request.actor.id:
        raise Refusal("button-expired")
    if comment.is_removed:
        raise Refusal("discussion-removed-mark")
    return comment


def owes_vote(request: Request, ballot: Ballot) -> bool:
    """Return whether an organisation for which the user acts has a vote, and has not cast it.

    The ballot's page tells them as much, even in a secret ballot.
    """
    box = votes.load_accessible_box(request, ballot)
    awaited_ids = {entry.organisation_id for entry in box.voters} - box.votes.keys()
    return not awaited_ids.isdisjoint(request.list_acting_ids())


def add(request: Request, ballot: Ballot, text: str) -> None:
    """Publish a comment, signed with every member of the body for which the user acts."""
    check_may_write(request, ballot)
    _count_against_limit(request, ballot)
    names = ", ".join(list_represented_names(request, ballot))
    comment_id = request.store.ballot_comments.add(
        ballot.id, request.actor.id, names or None, text, request.now
    )
    request.audit("ballot comment written", ballot_comment=comment_id, sha256=_hash(text))


def edit(request: Request, ballot: Ballot, comment_id: int, text: str) -> None:
    """Replace the words of the user's own comment, and keep the old ones in its history."""
    comment = get_editable(request, ballot, comment_id)
    if text == comment.text:
        return
    _count_against_limit(request, ballot)
    request.store.ballot_comments.update_text(comment.id, text, request.now)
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
    request.store.ballot_comments.delete(comment.id)
    request.store.changes.erase_values(Subject.of(comment))
    request.audit("ballot comment deleted", ballot_comment=comment.id)


def remove(request: Request, comment: BallotComment) -> None:
    """Erase a comment's words and earlier versions for staff. A mark stays in the thread."""
    subject = Subject.of(comment)
    request.store.ballot_comments.erase_text(comment.id)
    request.store.changes.erase_values(subject)
    request.store.changes.add(subject, Action.DELETED, request.actor.id, request.now)
    request.audit("ballot comment removed", ballot_comment=comment.id)


def _count_against_limit(request: Request, ballot: Ballot) -> None:
    key = f"{ballot.id} {request.actor.id}"
    request.use_daily_quota("ballot comment", key, MAX_SAVES_PER_DAY)


def _hash(text: str) -> str:
    return sha256(text.encode()).hexdigest()
