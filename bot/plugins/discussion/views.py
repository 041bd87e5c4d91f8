"""The thread under a ballot, one comment, and what a ballot's page and reminder say of them."""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import show_wording
from bot.features.assembly.models import Ballot, Meeting
from bot.features.assembly.operations.absentee import shorten
from bot.framework.i18n import refusal_text
from bot.framework.records.models import Action, Change, Subject
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Avatar,
    Block,
    Button,
    ChatOnly,
    Heading,
    Look,
    Row,
    Screen,
    Section,
    ShortTime,
    Table,
    Text,
    TextInput,
    Value,
    joined,
    screen,
)
from bot.plugins.discussion import access
from bot.plugins.discussion.callbacks import (
    RemoveBallotComment,
    ShowBallotComment,
    ShowDiscussion,
    WriteBallotComment,
)
from bot.plugins.discussion.models import BallotComment
from bot.plugins.discussion.repository import BallotCommentRepository


def ballot_page_part(request: Request, page: callbacks.ShowBallot) -> Screen:
    """Return the end of a ballot's page, unless there is nothing to read and no way to write.

    A vote redraws that page, so the ballot is loaded only if the summary does not settle it.
    """
    thread = request.store.use(BallotCommentRepository).summarise(page.ballot_id)
    if not thread.is_remote:
        return screen()
    show = ShowDiscussion(page.ballot_id)
    if thread.entry_count:
        return screen(Section(Text.of("discussion-button", count=thread.comment_count), show))
    if access.find_obstacle(request, request.store.ballots.get(page.ballot_id)):
        return screen()
    return screen(Section(Text("discussion-start"), show))


def ballot_notice_part(_context: Context, ballot: Ballot) -> Screen:
    return screen(buttons=[Button(Text("discussion-start"), ShowDiscussion(ballot.id))])


def reminder_part(context: Context, vote: Meeting) -> Screen:
    """Say how many comments an absentee vote has; lead to them if they are in one thread."""
    counts = context.store.use(BallotCommentRepository).count_by_ballot(vote.id)
    discussed_ids = []
    for ballot in context.store.ballots.list_for_meeting(vote.id):
        if counts.get(ballot.id) and not ballot.cancel_reason:
            discussed_ids.append(ballot.id)
    if not discussed_ids:
        return screen()
    count = sum(counts[ballot_id] for ballot_id in discussed_ids)
    part = screen(Text.of("discussion-count", count=count))
    if len(discussed_ids) > 1:
        return part
    read = Button(Text("discussion-read"), ShowDiscussion(discussed_ids[0]))
    return part.append_buttons(read.not_in_chat())


def discussion_screen(request: Request, ballot: Ballot) -> Screen:
    comments = request.store.use(BallotCommentRepository).list_for(ballot.id)
    obstacle = access.find_obstacle(request, ballot)
    may_write = obstacle is None
    has_session = request.actor.link_subject is None

    def to_row(comment: BallotComment) -> Row:
        row = _comment_row(request, comment)
        if request.actor.is_organiser:
            row = replace(row, link=ShowBallotComment(comment.id))
        is_own = has_session and comment.author_id == request.actor.id
        if is_own and may_write and not comment.is_removed:
            row = replace(row, buttons=_list_author_buttons(comment))
        return row

    blocks: list[Block] = [
        Heading(Text("discussion"), summary=_question(ballot)),
        Table(comments, to_row, look=Look.THREAD),
    ]
    if obstacle:
        blocks.append(refusal_text(obstacle))
    elif not comments:
        blocks.append(ChatOnly(Text("discussion-is-empty")))

    buttons: list[Button | None] = []
    field = None
    if may_write:
        write = WriteBallotComment(ballot.id, 0)
        buttons.append(Button(Text("discussion-write"), write).as_primary())
        if has_session:
            field = TextInput(write, Text("discussion-field"), Text("discussion-send"))
    buttons.append(_previous_round_button(request, ballot))
    buttons.append(Button(Text("form-back"), callbacks.ShowBallot(ballot.id)).as_back())
    source = ShowDiscussion(ballot.id)
    return screen(*blocks, buttons=buttons, source=source, text_input=field)


def _question(ballot: Ballot) -> Value:
    return show_wording(ballot, shorten)


def _previous_round_button(request: Request, ballot: Ballot) -> Button | None:
    if ballot.previous_id is None:
        return None
    previous = request.store.use(BallotCommentRepository).summarise(ballot.previous_id)
    if not previous.comment_count:
        return None
    return Button(Text("discussion-of-previous-round"), ShowDiscussion(ballot.previous_id))


def _comment_row(request: Request, comment: BallotComment) -> Row:
    """Return a comment under its signature.

    An emailed link may have been forwarded, so it shows organisations without their people.
    """
    signature: Value = comment.organisation_names or Text("discussion-by-staff")
    time = ShortTime(comment.written_at, request.now)
    words: Value = comment.text
    edit_mark = None
    if comment.is_removed:
        words = Text.of("discussion-note", text=Text("discussion-removed-mark"))
    elif comment.edited_at:
        edit_mark = Text("discussion-edited-mark")

    if comment.author_name and request.actor.link_subject is None:
        details = [joined(signature, time, edit_mark), words]
        return Row(comment.author_name, details, lead=Avatar(comment.author_name))
    avatar = Avatar(comment.organisation_names or "", is_organisation=True)
    return Row(signature, [joined(time, edit_mark), words], lead=avatar)


def _edit_button(comment: BallotComment) -> Button:
    return Button(Text("record-edit"), WriteBallotComment(comment.ballot_id, comment.id))


def _delete_button(comment: BallotComment) -> Button:
    return Button(Text("record-delete"), RemoveBallotComment(comment.id))


def _list_author_buttons(comment: BallotComment) -> list[Button]:
    buttons = [_edit_button(comment), _delete_button(comment)]
    if comment.edited_at:
        buttons.append(Button(Text("record-history"), ShowBallotComment(comment.id)))
    return buttons


def comment_screen(request: Request, ballot: Ballot, comment: BallotComment) -> Screen:
    """Show one comment with what the user can do to it.

    Its history is for staff, and for its author while they may edit it.
    """
    is_editable = access.may_edit(request, ballot, comment)
    is_staff = request.actor.is_organiser
    row = _comment_row(request, comment)
    signature, words = row.details
    blocks: list[Block] = [
        Heading(row.title, eyebrow=Text("discussion-comment"), summary=signature, lead=row.lead),
        Text.of("as-is", text=words),
    ]
    if is_editable or is_staff:
        blocks += _history_blocks(request, comment)

    buttons = []
    if is_editable:
        buttons.append(_edit_button(comment).as_primary())
    if is_editable or (is_staff and not comment.is_removed):
        buttons.append(_delete_button(comment))
    buttons.append(Button(Text("form-back"), ShowDiscussion(ballot.id)).as_back())
    return screen(*blocks, buttons=buttons, source=ShowBallotComment(comment.id))


def _history_blocks(request: Request, comment: BallotComment) -> list[Block]:
    """Return who removed a comment or else its earlier versions, oldest first."""
    changes = request.store.changes.list_for(Subject.of(comment))
    if not changes:
        return []
    latest = changes[0]
    if latest.action is Action.DELETED:
        return [Text.of("discussion-removed-by", name=latest.author_name, at=latest.at)]

    def to_row(change: Change) -> Row:
        title = Text.of("discussion-until-edit", at=ShortTime(change.at, request.now))
        return Row(title, [change.old_value])

    caption = Text("discussion-earlier-versions")
    return [Table(changes[::-1], to_row, caption=caption, look=Look.THREAD)]
