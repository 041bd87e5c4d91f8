"""Linking Telegram groups and channels, and selecting them for announcements."""

from __future__ import annotations

from collections.abc import Sequence

from bot.address import TELEGRAM, telegram_address
from bot.announcements import callbacks
from bot.announcements.composing.views import card_button
from bot.announcements.overview.rules import Announcement
from bot.announcements.overview.services import get_unsent
from bot.announcements.sending.rules import ChatKind, ChatPost, ChatStatus, GroupChat
from bot.ui.feature import ChatMembership, Feature, Route, always_send, id_from_key
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Button, Heading, Row, Screen, Table, Text, screen

MAX_NOTIFIED_OFFERS = 5
"""Beyond this many undecided chats, new ones are listed without notifying organisers."""


def handle_chat_membership(request: Request, membership: ChatMembership) -> None:
    """React to a change of the bot's rights in a group or channel.

    A new chat is offered to the organisers for linking, but only if the person who added the bot
    may send announcements: anybody can add a bot to a group with any title. Organisers are notified
    when a linked chat is lost. Otherwise only the title of a known chat is updated.
    """
    chat = request.store.group_chats.find_by_telegram_id(membership.chat_id)
    had_access = chat is not None and chat.status is not ChatStatus.LEFT
    if membership.can_post and not had_access:
        if request.has_permission(Permission.ANNOUNCE):
            _offer_chat(request, membership, chat)
    elif chat and had_access and not membership.can_post:
        _mark_chat_left(request, chat)
    elif chat is not None:
        request.store.group_chats.rename(chat.id, membership.title)


def _offer_chat(request: Request, membership: ChatMembership, chat: GroupChat | None) -> None:
    store, actor_id, now = request.store, request.actor.id, request.now
    chat_id = chat.id if chat else _create_chat_recipient(request, membership)
    if chat_id is None:
        return
    store.group_chats.save_offered(
        chat_id, membership.title, ChatKind(membership.kind), actor_id=actor_id, now=now
    )
    store.people.mark_reachable(chat_id)
    if len(store.group_chats.list_offered()) <= MAX_NOTIFIED_OFFERS:
        card, key = chat_card(store.group_chats.get(chat_id)), f"{chat_id}:{now.isoformat()}"
        request.notify_organisers(card, kind="chat offered", key=key, mentions_id=actor_id)


def _create_chat_recipient(request: Request, membership: ChatMembership) -> int | None:
    """Add the `people` row that the outbox needs; return None if the address is taken."""
    language, ref = request.app.default_language, request.app.new_ref()
    address = telegram_address(membership.chat_id)
    recipient = request.store.people.add_with_identity(
        address, ref=ref, name=membership.title, language=language, now=request.now
    )
    return recipient.id if recipient else None


def is_chat_offer_pending(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the chat whose id starts the message key still awaits a decision."""
    chat = context.store.group_chats.find(id_from_key(key))
    return chat is not None and chat.status is ChatStatus.OFFERED


def _mark_chat_left(request: Request, chat: GroupChat) -> None:
    request.store.group_chats.set_status(chat.id, ChatStatus.LEFT, request.now)
    if chat.status is ChatStatus.LINKED:
        key = f"{chat.id}:{request.now.isoformat()}"
        request.notify_organisers(screen(*_status_blocks(chat, "lost")), kind="chat lost", key=key)


def show_chat(request: Request, callback: callbacks.ShowChat) -> Screen:
    return chat_card(request.store.group_chats.get(callback.chat_id))


def decide_on_chat(
    request: Request, callback: callbacks.LinkChat | callbacks.DeclineChat
) -> Screen:
    """Allow or disallow announcements in the chat, record it in the journal and show its card."""
    chats, chat_id = request.store.group_chats, callback.chat_id
    status = ChatStatus.LINKED if isinstance(callback, callbacks.LinkChat) else ChatStatus.DECLINED
    if chats.set_status(chats.get(chat_id).id, status, request.now):
        request.audit(f"chat {status}", chat=chat_id)
    return chat_card(chats.get(chat_id))


def show_chats(request: Request, _callback: callbacks.ShowChats) -> Screen:
    """List the chats awaiting a decision, then the linked ones."""
    chats = [*request.store.group_chats.list_offered(), *request.store.group_chats.list_linked()]
    return screen(
        Heading(Text("chats-list")),
        Table(chats, _chat_row) if chats else Text("chats-none"),
        Text("chats-how"),
        buttons=[Button(Text("menu-announcements"), callbacks.ShowAnnouncements()).as_back()],
        source=callbacks.ShowChats(),
    )


def show_chat_posts(request: Request, callback: callbacks.AnnouncementCallback) -> Screen:
    """Show the chat picker of an unsent announcement, or a sent one's status in each chat."""
    announcement = request.store.announcements.get(callback.announcement_id)
    posts = request.store.group_chats.list_posts(announcement.id)
    return chat_posts_screen(announcement, posts, request.store.group_chats.list_linked())


def toggle_chat(
    request: Request, callback: callbacks.SelectChat | callbacks.DeselectChat
) -> Screen:
    """Add a linked chat to those in which an unsent announcement will be posted, or remove it."""
    chats, announcement = request.store.group_chats, get_unsent(request, callback.announcement_id)
    if isinstance(callback, callbacks.SelectChat):
        chats.select(announcement.id, chats.get(callback.chat_id).id)
    else:
        chats.deselect(announcement.id, callback.chat_id)
    return show_chat_posts(request, callback)


def chat_card(chat: GroupChat) -> Screen:
    """Return the chat's status with the buttons to link, decline or unlink it."""
    link = Button(Text("chats-link"), callbacks.LinkChat(chat.id)).as_primary()
    key = "chats-decline" if chat.status is ChatStatus.OFFERED else "chats-unlink"
    decline = Button(Text(key), callbacks.DeclineChat(chat.id))
    actions_by_status = {"offered": [link, decline], "linked": [decline], "declined": [link]}
    back = Button(Text("chats-all"), callbacks.ShowChats()).as_back()
    return screen(
        *_status_blocks(chat, chat.status),
        Text.of("chats-brought-by", name=chat.added_by_name) if chat.added_by_name else None,
        buttons=[*actions_by_status.get(chat.status, []), back],
        source=callbacks.ShowChat(chat.id),
    )


def _status_blocks(chat: GroupChat, status: str) -> tuple[Heading, Text]:
    heading = Text.of(f"chats-{status}-title", title=chat.title, kind=Text(f"chat-{chat.kind}"))
    return Heading(heading), Text(f"chats-{status}")


def _chat_row(chat: GroupChat) -> Row:
    key = "chats-row-offered" if chat.status is ChatStatus.OFFERED else "chats-row"
    return Row(Text.of(key, title=chat.title), link=callbacks.ShowChat(chat.id))


def chat_posts_screen(
    announcement: Announcement, posts: Sequence[ChatPost], linked_chats: Sequence[GroupChat]
) -> Screen:
    """Return checkboxes for the linked chats or, after sending, the status of each post."""

    def checkbox(chat: GroupChat) -> Row:
        is_selected = any(post.chat.id == chat.id for post in posts)
        toggle = callbacks.DeselectChat if is_selected else callbacks.SelectChat
        key = "chats-row-chosen" if is_selected else "chats-row"
        return Row(Text.of(key, title=chat.title), link=toggle(announcement.id, chat.id))

    key = "chats-posted" if announcement.sent_at else "chats-choose"
    chats = Button(Text("chats-all"), callbacks.ShowChats())
    view = screen(
        Heading(Text.of(key, number=announcement.number)),
        buttons=[chats, card_button(announcement).as_back()],
        source=callbacks.ShowChatPosts(announcement.id),
    )
    if announcement.sent_at:
        return view.append(Table(posts, _post_row) if posts else Text("chats-posted-nowhere"))
    if not linked_chats:
        return view.append(Text("chats-none"), Text("chats-how"))
    return view.append(Text("chats-choose-body"), Table(linked_chats, checkbox))


def _post_row(post: ChatPost) -> Row:
    state = post.state if post.state in {"sent", "ready", "sending", "cancelled"} else "failed"
    return Row(post.chat.title, (Text(f"chats-state-{state}"),))


FEATURE = Feature(
    routes=(
        Route(callbacks.ShowChat, show_chat, Permission.ANNOUNCE),
        Route(callbacks.LinkChat, decide_on_chat, Permission.ANNOUNCE, refresh=show_chats),
        Route(callbacks.DeclineChat, decide_on_chat, Permission.ANNOUNCE, refresh=show_chats),
        Route(callbacks.ShowChats, show_chats, Permission.ANNOUNCE, required_channel=TELEGRAM),
        Route(
            callbacks.ShowChatPosts, show_chat_posts, Permission.ANNOUNCE, required_channel=TELEGRAM
        ),
        Route(callbacks.SelectChat, toggle_chat, Permission.ANNOUNCE, refresh=show_chat_posts),
        Route(callbacks.DeselectChat, toggle_chat, Permission.ANNOUNCE, refresh=show_chat_posts),
    ),
    on_chat_membership=(handle_chat_membership,),
    before_send={"chat offered": is_chat_offer_pending, "chat lost": always_send},
)
