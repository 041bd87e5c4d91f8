"""Connects chats, posts what they lack, and tells staff when that fails."""

from __future__ import annotations

import hmac
from dataclasses import replace
from datetime import datetime, timedelta

from bot.features.assembly.models import ASSEMBLY_ID
from bot.features.assembly.views import body_name
from bot.features.groups import callbacks, posts
from bot.features.groups.labels import PROBLEM_LABELS
from bot.features.groups.models import ChatProblem, GroupChat
from bot.features.roadmap.notices import News
from bot.features.roadmap.rules import Event
from bot.framework.messages import MessageKind
from bot.framework.permissions import Permission
from bot.framework.records import copies
from bot.framework.records.declaration import type_of
from bot.framework.records.models import Addressee, Record, Subject
from bot.framework.request import Context, JobContext, Request
from bot.framework.screen import Button, Heading, Text, screen
from bot.lib.address import telegram_address
from bot.lib.refusal import Refusal

CODE_TTL = timedelta(days=7)
"""How long a code that connects a chat is valid."""
_USED_CODE = "group code"
"""The rate limit that counts how often a code has connected a chat."""
_SHOWN_CODE = "group code shown"
"""The rate limit that counts how often a code was posted: in all, and in each chat."""
_SIGNATURE_CHARS = 24
CONNECTED = MessageKind("chat connected", permission=Permission.MANAGE)
FAILED = MessageKind("chat failed", permission=Permission.MANAGE)


# Connecting


def _sign(context: Context, fields: str) -> str:
    signature = context.app.hash_address(f"group {fields}")[:_SIGNATURE_CHARS]
    return f"{fields}-{signature}"


def make_code(request: Request, body_id: int) -> str:
    """Return a code that connects one chat to a body. It is signed, and so is not stored."""
    expires_at = int((request.now + CODE_TTL).timestamp())
    return _sign(request, f"{body_id}-{request.actor.id}-{expires_at}")


def claim_code(context: Context, code: str, telegram_id: int) -> int:
    """Tie a code to the chat in which it was posted, and return the id of its body.

    Everybody in this chat has now seen the code, so no other chat can use it.

    Raises:
        Refusal: If it is forged, used, expired or another chat's, or its maker or body is gone.
    """
    store = context.store
    fields, _, _signature = code.rpartition("-")
    if not hmac.compare_digest(code.encode(), _sign(context, fields).encode()):
        raise Refusal("group-code-refused")

    body_id, maker_id, expires_at = map(int, fields.split("-"))
    body = store.bodies.find(body_id)
    code_in_this_chat = f"{code} {telegram_id}"
    times_shown = store.rate_limits.count(_SHOWN_CODE, code, context.now)
    times_shown_here = store.rate_limits.count(_SHOWN_CODE, code_in_this_chat, context.now)
    if (
        expires_at <= context.now.timestamp()
        or store.rate_limits.count(_USED_CODE, code, context.now)
        or times_shown > times_shown_here
        or maker_id not in store.organisers.list_ids()
        or body is None
        or body.cancel_reason
    ):
        raise Refusal("group-code-refused")

    store.rate_limits.add(_SHOWN_CODE, code, context.now + CODE_TTL)
    store.rate_limits.add(_SHOWN_CODE, code_in_this_chat, context.now + CODE_TTL)
    return body_id


def use_code(context: Context, code: str) -> None:
    """Mark a code as used, so that `claim_code` refuses it from now on."""
    context.store.rate_limits.add(_USED_CODE, code, context.now + CODE_TTL)


def connect(
    context: Context, telegram_id: int, title: str, body_id: int, topic_id: int | None = None
) -> GroupChat:
    """Give a chat to a body, post its current events there, and tell staff."""
    store = context.store
    known = store.group_chats.find_by_telegram_id(telegram_id)
    recipient = known or store.people.add_with_identity(
        telegram_address(telegram_id),
        ref=context.app.new_ref(),
        name=title,
        language=context.app.default_language,
        now=context.now,
    )
    if recipient is None:  # the address is somebody else's
        raise Refusal("group-code-refused")
    chat = GroupChat(id=recipient.id, title=title, body_id=body_id, topic_id=topic_id)
    if known and known.topic_id != topic_id:
        _recall_current(context, chat.id)
    set_connected(context, chat, is_connected=True)
    heading = Text.of("group-chat-connected-notice", title=title)
    _tell_staff(context, chat, CONNECTED, heading, describe_purpose(context, chat))
    return chat


def describe_purpose(context: Context, chat: GroupChat) -> Text:
    return Text.of("group-purpose", body=body_name(context.store.bodies.get(chat.body_id)))


def set_connected(context: Context, chat: GroupChat, *, is_connected: bool) -> None:
    """Connect a chat and post the current events there, or disconnect it and recall them.

    They are recalled because staff may have connected the wrong chat.
    """
    context.store.group_chats.save(replace(chat, is_connected=is_connected, problem=None))
    action = "chat connected" if is_connected else "chat disconnected"
    context.audit(action, chat=chat.id, body=chat.body_id)
    if is_connected:
        context.store.people.mark_reachable(chat.id)
        context.store.group_chats.retry_edits(chat.id, context.now)
        catch_up(context, chat.id)
    else:
        _recall_current(context, chat.id)


def _tell_staff(
    context: Context, chat: GroupChat, kind: MessageKind, heading: Text, text: Text
) -> None:
    buttons = []
    opening = Text("email-group-connected")
    if kind is FAILED:
        opening = Text("email-group-failed")
        reconnect = callbacks.SetChatConnected(chat.id, enabled=1)
        buttons.append(Button(Text("group-chat-again"), reconnect))
    buttons.append(Button(Text("group-chats"), callbacks.ShowGroupChats()))
    notice = screen(Heading(heading), text, buttons=buttons)
    context.notify_all(
        context.store.organisers.list_all(),
        notice.introduced_for_email(opening),
        kind=kind,
        key=context.app.new_ref(),
        about=chat,
        exclude_id=context.actor_id,
    )


def set_problem(context: Context, chat_id: int, problem: ChatProblem | None) -> None:
    """Note why a connected chat cannot be posted in, or that it can. Staff are told once."""
    chat = context.store.group_chats.find(chat_id)
    if chat is None or not chat.is_connected or problem is chat.problem:
        return
    is_connected = problem is not ChatProblem.REMOVED
    context.store.group_chats.save(replace(chat, problem=problem, is_connected=is_connected))
    if problem:
        heading = Text.of("group-chat-failed", title=chat.title)
        _tell_staff(context, chat, FAILED, heading, PROBLEM_LABELS[problem])


# Posting


def _list_current(context: Context) -> list[Record]:
    """Return the meetings that are not closed, the running votes and the open polls."""
    return [
        *context.store.meetings.list_unclosed(),
        *context.store.absentee_votes.list_running(),
        *reversed(context.store.polls.list_open(context.now)),
    ]


def _recall_current(context: Context, chat_id: int) -> None:
    for record in _list_current(context):
        copies.recall_posts(context, record, chat_id)


def catch_up(context: Context, chat_id: int) -> None:
    """Post the current events that a chat lacks, and repeat its recent posts that failed.

    It also lacks those from before an upgrade to a supergroup, which can no longer be edited.
    """
    store = context.store
    current = [Subject.of(record) for record in _list_current(context)]
    failed = store.group_chats.list_failed_subjects(chat_id, context.now - posts.NEWS_TTL)
    for subject in dict.fromkeys([*current, *failed]):
        record = type_of(context, subject).load(context, subject.id)
        lost_ids = []
        for copy in copies.list_posts(context, subject):
            if copy.person_id == chat_id and copy.is_lost_post:
                lost_ids.append(copy.id)
        store.copies.mark_recalled(lost_ids, context.now)
        if record:
            _post_missing(context, record)
            copies.schedule_posts(context, record)


def update_posts(job: JobContext) -> None:
    """Edit, recall and add the posts about the record of the job's key."""
    subject = Subject.from_key(job.key)
    record_type = type_of(job, subject)
    record = record_type.load(job, subject.id)
    if record is None:
        return
    declaration = posts.POSTS[subject.type]
    changes_at = declaration.changes_at(record)
    if changes_at and changes_at > job.now:
        job.store.jobs.schedule(copies.UPDATE_POSTS_JOB, job.key, changes_at, is_automatic=True)
    copies.update_posts(job, record)
    _post_missing(job, record)


def post_new_date(context: Context, record: Record, changed_at: datetime) -> None:
    """Post a new date, in place of any earlier such post, where the card had the old one."""
    declaration = posts.POSTS[Subject.of(record).type]
    if not declaration.is_news(context, record):
        return
    outdated_chat_ids = set()
    for copy in copies.list_posts(context, record):
        if copy.kind == posts.CARD.name and copy.may_have_arrived and copy.due_at < changed_at:
            outdated_chat_ids.add(copy.person_id)
    for chat in context.store.group_chats.list_connected():
        if chat.id not in outdated_chat_ids:
            continue
        copies.recall_posts(context, record, chat.id, posts.NEW_DATE)
        if post := posts.build(context, record, chat.id, posts.NEW_DATE.name):
            recipient = Addressee(chat.id, context.app.default_language)
            key = context.app.new_ref()
            context.notify(recipient, post, kind=posts.NEW_DATE, key=key, about=record)


def post_milestone_news(context: Context, news: News) -> None:
    """Make one post of what everybody has just been told, in the assembly's chats.

    The post of a single reached milestone is its card, which is recalled if it is reopened. Any
    other stays as it is, since a group must not learn of a new date from an edit.
    """
    kind = copies.NEWS_POST
    if all(event is Event.SOON for event, _item in news):
        kind = copies.SILENT_NEWS_POST
    about = None
    if len(news) == 1:
        event, about = news[0]
        if event is Event.DONE:
            kind = posts.CARD
    post = posts.milestone_news(context, news)
    key = context.app.new_ref()
    for chat in context.store.group_chats.list_connected():
        if chat.body_id == ASSEMBLY_ID:
            recipient = Addressee(chat.id, context.app.default_language)
            context.notify(recipient, post, kind=kind, key=key, about=about)


def _post_missing(context: Context, record: Record) -> None:
    """Queue each connected chat's next post about a record: the card, and later the result."""
    subject = Subject.of(record)
    declaration = posts.POSTS[subject.type]
    existing = {(copy.person_id, copy.kind) for copy in copies.list_posts(context, subject)}
    for chat in context.store.group_chats.list_connected():
        has_card = (chat.id, posts.CARD.name) in existing
        kind = posts.RESULT if has_card else posts.CARD
        if (chat.id, kind.name) in existing:
            continue
        if not has_card and not declaration.is_news(context, record):
            continue
        post = posts.build(context, record, chat.id, kind.name)
        if post:
            recipient = Addressee(chat.id, context.app.default_language)
            key = context.app.new_ref()
            expires_at = declaration.useful_until(record, context.local_now)
            context.notify(recipient, post, kind=kind, key=key, about=record, expires_at=expires_at)
