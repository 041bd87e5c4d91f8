"""The routes of a ballot's discussion.

A page publishes what is sent from its field. In a chat, writing starts with a press and ends with
another, so that a message which was meant for the organisers is never published.
"""

from __future__ import annotations

from bot.features.assembly import callbacks
from bot.features.assembly.models import AbsenteeVote, Ballot
from bot.features.assembly.policies import may_see
from bot.framework.confirmation import Confirmation
from bot.framework.feature import Feature, FreeMessage, NoticePart, PagePart
from bot.framework.forms.draft import Answers
from bot.framework.forms.questions import single_question_form
from bot.framework.i18n import refusal_text
from bot.framework.permissions import Permission
from bot.framework.policies import Condition, Policy
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Button, Heading, Marker, Screen, Text
from bot.lib.parsing.rich_text import html_to_text_with_urls
from bot.lib.parsing.text import paragraph_parser
from bot.lib.refusal import Refusal
from bot.plugins.discussion import access, services, views
from bot.plugins.discussion.callbacks import (
    RemoveBallotComment,
    ShowBallotComment,
    ShowDiscussion,
    WriteBallotComment,
)
from bot.plugins.discussion.models import BallotComment
from bot.plugins.discussion.repository import BallotCommentRepository

parse_comment = paragraph_parser(services.MAX_COMMENT_CHARS)
COMMENT_FORM = single_question_form("ballot_comment", parse_comment, is_irreversible=True)

routes = Routes(Permission.READ, section=callbacks.ShowBallots, marker=Marker.BALLOT)


def _load_comment(request: Request, comment_id: int) -> BallotComment:
    return request.store.use(BallotCommentRepository).get(comment_id)


def _is_visible(request: Request, comment: BallotComment) -> bool:
    ballot = request.store.ballots.get(comment.ballot_id)
    return may_see(request, request.store.meetings.get(ballot.meeting_id))


_POLICY = Policy(only_if={Permission.READ: Condition(_is_visible)}, load=_load_comment)


@routes.page(ShowDiscussion, path="/ballots/{}/discussion", allows_email_link=True)
def show_discussion(request: Request, ballot: Ballot) -> Screen:
    if not request.store.meetings.get(ballot.meeting_id).is_remote or not ballot.opened_at:
        raise Refusal("discussion-is-only-remote")
    return views.discussion_screen(request, ballot)


@routes.page(ShowBallotComment, path="/ballot-comments/{}")
def show_comment(request: Request, ballot_comment: BallotComment) -> Screen:
    ballot = request.store.ballots.get(ballot_comment.ballot_id)
    return views.comment_screen(request, ballot, ballot_comment)


# Writing


def prefill_comment(request: Request, ballot: Ballot, own_comment: int) -> Answers:
    if not own_comment:
        access.check_may_write(request, ballot)
        return {}
    return {"text": str(access.get_editable(request, ballot, own_comment).text)}


def describe_publishing(_request: Request, answers: Answers) -> Text:
    return Text.of("discussion-preview", text=answers["text"])


@routes.form(
    WriteBallotComment,
    COMMENT_FORM,
    refresh=show_discussion,
    initial=prefill_comment,
    preview=describe_publishing,
)
def submit_comment(request: Request, ballot: Ballot, own_comment: int, answers: Answers) -> Screen:
    if not own_comment:
        return _publish(request, ballot, answers["text"])
    services.edit(request, ballot, own_comment, answers["text"])
    return show_discussion(request, ballot).prepend(Text("discussion-edited"))


def take_field(
    request: Request, callback: WriteBallotComment, message: FreeMessage
) -> Screen | None:
    """Publish the text of a page's field. A chat message is left to the other handlers."""
    if not message.is_from_field:
        return None
    ballot = request.store.ballots.get(callback.ballot_id)
    text = html_to_text_with_urls(message.content.html)
    try:
        access.check_may_write(request, ballot)
    except Refusal as refusal:  # the page no longer has a field to put the text back into
        raise Refusal("discussion-not-published", reason=refusal_text(refusal), text=text) from None
    return _publish(request, ballot, parse_comment(text))


def _publish(request: Request, ballot: Ballot, text: str) -> Screen:
    services.add(request, ballot, text)
    thread = show_discussion(request, ballot)
    if not services.owes_vote(request, ballot):
        return thread.prepend(Text("discussion-published"))
    vote = Button(Text("discussion-go-vote"), callbacks.ShowBallot(ballot.id)).as_primary()
    return thread.prepend(Text("discussion-published-is-no-vote")).prepend_buttons(vote)


# Deleting and removing


def warn_of_removal(request: Request, ballot_comment: BallotComment) -> Confirmation:
    """Say what will be left of a comment; raise Refusal if the user may not take it away."""
    ballot = request.store.ballots.get(ballot_comment.ballot_id)
    if ballot_comment.is_removed:
        raise Refusal("discussion-removed-mark")
    if access.may_edit(request, ballot, ballot_comment):
        effect = Text("record-cannot-be-undone")
    elif request.actor.is_organiser:
        effect = Text("discussion-remove-effect")
    else:
        access.check_may_write(request, ballot)
        raise Refusal("button-expired")
    quote = Text.of("as-is", text=ballot_comment.text)
    heading = Heading(Text("discussion-delete-sure"))
    return Confirmation([heading, quote, effect], Text("record-delete-yes"))


@routes.button(RemoveBallotComment, refresh=show_comment, confirm=warn_of_removal)
def remove_comment(request: Request, ballot_comment: BallotComment) -> Screen:
    """Delete the user's own comment, or remove another as staff. `warn_of_removal` has checked."""
    ballot = request.store.ballots.get(ballot_comment.ballot_id)
    if access.may_edit(request, ballot, ballot_comment):
        services.delete(request, ballot_comment)
    else:
        services.remove(request, ballot_comment)
    return show_discussion(request, ballot).prepend(Text("discussion-deleted"))


_HOOKS = Feature(
    policies={"ballot_comment": _POLICY},
    text_handlers={WriteBallotComment: take_field},
    page_parts=(PagePart(callbacks.ShowBallot, views.ballot_page_part),),
    notice_parts=(
        NoticePart(Ballot, views.ballot_notice_part),
        NoticePart(AbsenteeVote, views.reminder_part),
    ),
)

FEATURE = routes.feature(hooks=_HOOKS)
