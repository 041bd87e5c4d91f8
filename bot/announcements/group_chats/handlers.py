"""Handlers that link Telegram groups and channels, and select them for announcements."""

from __future__ import annotations

from bot.address import TELEGRAM, telegram_account
from bot.announcements import callbacks
from bot.announcements.group_chats import rules, views
from bot.announcements.group_chats.rules import Chat, ChatStatus
from bot.announcements.overview.rules import check_is_unsent
from bot.ui.feature import ChatMembership, Feature, Route, always_send, id_from_key
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Screen


def placed(request: Request, said: ChatMembership) -> None:
    """React to a change of the bot's rights in a group or channel.

    A new chat is offered to the organisers for linking, but only if the person who added the bot
    may send announcements: anybody can add a bot to a group with any title. Organisers are notified
    when a linked chat is lost. Otherwise only the title of a known chat is updated.
    """
    known = request.store.chats.find(said.chat_id)
    if rules.is_news(known, can_post=said.can_post):
        if request.may(Permission.ANNOUNCE):
            _offer(request, said, known)
    elif known is not None and rules.is_loss(known, can_post=said.can_post):
        _lose(request, known)
    elif known is not None:
        request.store.chats.rename(known.id, said.title)


def _offer(request: Request, said: ChatMembership, known: Chat | None) -> None:
    store, by, now = request.store, request.actor.id, request.now
    chat_id = known.id if known else _enter(request, said)
    if chat_id is None:
        return
    store.chats.offer(chat_id, said.title, rules.ChatKind(said.kind), by=by, now=now)
    store.people.mark_reachable(chat_id)
    if len(store.chats.list_offered()) <= rules.MOST_WAITING:
        card, about = views.card(store.chats.get(chat_id)), f"{chat_id}:{now.isoformat()}"
        request.notify_organisers(card, kind="chat offered", key=about, mentions_id=by)


def _enter(request: Request, said: ChatMembership) -> int | None:
    """Add the `people` row that the outbox needs; return None if the address is taken."""
    language, ref = request.app.default_language, request.app.new_ref()
    addressee = request.store.people.enter(
        telegram_account(said.chat_id), ref=ref, name=said.title, language=language, now=request.now
    )
    return addressee.id if addressee else None


def is_offered(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the chat whose id starts the message key still awaits a decision."""
    chat = context.store.chats.get(id_from_key(key))
    return chat.status is ChatStatus.OFFERED


def _lose(request: Request, known: Chat) -> None:
    request.store.chats.settle(known.id, ChatStatus.LEFT, request.now)
    if known.status is ChatStatus.LINKED:
        about = request.now.isoformat()
        request.notify_organisers(views.lost(known), kind="chat lost", key=about)


def open_chat(request: Request, callback: callbacks.OpenChat) -> Screen:
    return views.card(request.store.chats.get(callback.chat_id))


def link(request: Request, callback: callbacks.Link) -> Screen:
    """Allow announcements in the chat, record it in the journal and show the chat's card."""
    return _settled(request, callback.chat_id, ChatStatus.LINKED)


def decline(request: Request, callback: callbacks.Decline) -> Screen:
    """Reject or unlink the chat, record it in the journal and show the chat's card."""
    return _settled(request, callback.chat_id, ChatStatus.DECLINED)


def _settled(request: Request, chat_id: int, status: ChatStatus) -> Screen:
    store = request.store.chats
    if store.settle(store.get(chat_id).id, status, request.now):
        request.audit(f"chat {status}", chat=chat_id)
    return views.card(store.get(chat_id))


def open_chats(request: Request, _callback: callbacks.OpenChats) -> Screen:
    """List the chats awaiting a decision, then the linked ones."""
    chats = request.store.chats
    return views.chats([*chats.list_offered(), *chats.list_linked()])


def open_posts(request: Request, callback: callbacks.OfAnnouncement) -> Screen:
    """Show the chat picker of an unsent announcement, or a sent one's status in each chat."""
    announcement = request.store.announcements.get(callback.announcement_id)
    store = request.store.chats
    return views.posts(announcement, store.list_of(announcement.id), store.list_linked())


def choose(request: Request, callback: callbacks.ChooseChats) -> Screen:
    """Add a linked chat to those in which an unsent announcement will be posted."""
    chat = request.store.chats.get(callback.chat_id)
    check_is_unsent(request.store.announcements.get(callback.announcement_id))
    request.store.chats.choose(callback.announcement_id, chat.id)
    return open_posts(request, callback)


def leave_out(request: Request, callback: callbacks.LeaveOut) -> Screen:
    """Remove a chat from those in which an unsent announcement will be posted."""
    check_is_unsent(request.store.announcements.get(callback.announcement_id))
    request.store.chats.leave_out(callback.announcement_id, callback.chat_id)
    return open_posts(request, callback)


FEATURE = Feature(
    routes=(
        Route(callbacks.OpenChat, open_chat, Permission.ANNOUNCE),
        Route(callbacks.Link, link, Permission.ANNOUNCE, refresh=open_chats),
        Route(callbacks.Decline, decline, Permission.ANNOUNCE, refresh=open_chats),
        Route(callbacks.OpenChats, open_chats, Permission.ANNOUNCE, door=TELEGRAM),
        Route(callbacks.OpenPosts, open_posts, Permission.ANNOUNCE, door=TELEGRAM),
        Route(callbacks.ChooseChats, choose, Permission.ANNOUNCE, refresh=open_posts),
        Route(callbacks.LeaveOut, leave_out, Permission.ANNOUNCE, refresh=open_posts),
    ),
    on_chat_membership=(placed,),
    before_send={"chat offered": is_offered, "chat lost": always_send},
)
