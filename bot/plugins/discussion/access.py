"""Who may write under a ballot, and who may change a comment."""

from __future__ import annotations

from bot.features.assembly.models import Ballot
from bot.features.assembly.operations import votes
from bot.framework.request import Context, Request
from bot.lib.refusal import Refusal
from bot.plugins.discussion.models import BallotComment
from bot.plugins.discussion.repository import BallotCommentRepository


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
    comment = request.store.use(BallotCommentRepository).get(comment_id)
    if comment.ballot_id != ballot.id or comment.author_id != request.actor.id:
        raise Refusal("button-expired")
    if comment.is_removed:
        raise Refusal("discussion-removed-mark")
    return comment
