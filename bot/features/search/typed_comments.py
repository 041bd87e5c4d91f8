"""A message typed in the chat right under a ballot's discussion, which is probably a comment.

It is answered like any other message, and gets one more button. That leads to the comment's
preview, so nothing is published by accident and nothing has to be typed again.
"""

from __future__ import annotations

from bot.features.assembly.callbacks import WriteBallotComment
from bot.features.assembly.discussion import access
from bot.features.assembly.discussion.handlers import COMMENT_FORM, parse_comment
from bot.features.inbox.models import ItemState
from bot.features.search import callbacks
from bot.framework.forms.services import open_form_with_defaults
from bot.framework.forms.subjects import pack_callback
from bot.framework.policies import decode_and_authorise
from bot.framework.request import Request
from bot.framework.screen import Button, Screen, Text
from bot.lib.parsing.rich_text import html_to_text_with_urls
from bot.lib.refusal import Refusal


def find_comment_button(request: Request) -> Button | None:
    """Return the button if the chat's last screen is a discussion in which the user may write."""
    target = request.store.drafts.find_text_target(request.actor.id)
    if not target:
        return None
    try:
        callback = decode_and_authorise(request, target)
        if not isinstance(callback, WriteBallotComment):
            return None
        access.check_may_write(request, request.store.ballots.get(callback.ballot_id))
    except Refusal:
        return None
    comment = callbacks.CommentWithMessage(callback.ballot_id)
    return Button(Text("search-as-comment"), comment).as_leading()


def move_to_comment_form(request: Request, ballot_id: int) -> Screen:
    """Preview the user's unsent chat message as a comment; without one, ask for the text."""
    subject = pack_callback(WriteBallotComment(ballot_id, 0))
    held = request.store.inbox.find_latest(request.actor.id)
    if held is None or held.state is not ItemState.HELD or held.email_ids or held.files:
        return open_form_with_defaults(request, COMMENT_FORM, subject)
    text = parse_comment(html_to_text_with_urls(held.html))
    preview = open_form_with_defaults(request, COMMENT_FORM, subject, {"text": text})
    request.store.inbox.delete(held.id)  # or the user's next message would be joined to it
    return preview
