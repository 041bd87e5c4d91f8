"""Who may write under a ballot, and who may change a comment."""

from __future__ import annotations

from bot.features.assembly.models import Ballot, Meeting
from bot.features.assembly.operations import votes
from bot.framework.request import Request
from bot.lib.refusal import Refusal
from bot.plugins.discussion.models import BallotComment
from bot.plugins.discussion.repository import BallotCommentRepository


def list_represented_names(request: Request, meeting: Meeting) -> list[str]:
    """Return the organisations on the list of the meeting's body for which the user acts.

    The general assembly's list includes the observers. A contact acts for nobody.
    """
    members = request.store.bodies.list_members(meeting.body_id, request.list_acting_ids())
    return [member.name for member in members]


def find_obstacle(request: Request, ballot: Ballot) -> Refusal | None:
    """Return why the user cannot write or change comments, which is possible while votes are."""
    meeting = request.store.meetings.get(ballot.meeting_id)
    if not (meeting.is_remote and votes.is_taking_votes(request, meeting, ballot)):
        return Refusal("discussion-is-closed")
    if request.actor.is_organiser or list_represented_names(request, meeting):
        return None
    return Refusal("discussion-is-for-members")


def check_may_write(request: Request, ballot: Ballot) -> None:
    if obstacle := find_obstacle(request, ballot):
        raise obstacle


def may_edit(request: Request, ballot: Ballot, comment: BallotComment) -> bool:
    """Return whether the user wrote a comment, and may still edit or delete it."""
    if comment.is_removed or comment.author_id != request.actor.id:
        return False
    return find_obstacle(request, ballot) is None


def get_editable(request: Request, ballot: Ballot, comment_id: int) -> BallotComment:
    """Return a comment under this ballot; raise Refusal unless the user may edit it."""
    check_may_write(request, ballot)
    comment = request.store.use(BallotCommentRepository).get(comment_id)
    if comment.ballot_id != ballot.id or comment.author_id != request.actor.id:
        raise Refusal("button-expired")
    if comment.is_removed:
        raise Refusal("discussion-removed-mark")
    return comment
