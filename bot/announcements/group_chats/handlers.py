"""Letting announcements go to groups and channels as well."""

from __future__ import annotations

from bot.address import TELEGRAM, telegram_account
from bot.announcements import callbacks
from bot.announcements.group_chats import rules, views
from bot.announcements.group_chats.rules import Chat, ChatStatus
from bot.announcements.overview.rules import check_is_unsent
from bot.ui.feature import Feature, Placed, Route, always, subject_of
from bot.ui.permissions import Action
from bot.ui.request import Occasion, Request
from bot.ui.screen import Screen


def placed(request: Request, said: Placed) -> None:
    """Ask the organisers about a chat that one of them brought the bot into.

    Anybody can add a bot to a group with any name: of that nobody hears, and nothing is kept. The
    organisers are told when a chat is lost.
    """
    known = request.store.chats.find(said.chat_id)
    if rules.is_news(known, can_post=said.can_post):
        if request.may(Action.ANNOUNCE):
            _offer(request, said, known)
    elif known is not None and rules.is_loss(known, can_post=said.can_post):
        _lose(request, known)
    elif known is not None:
        request.store.chats.rename(known.id, said.title)


def _offer(request: Request, said: Placed, known: Chat | None) -> None:
    store, by, now = request.store, request.actor.id, request.now
    chat_id = known.id if known else _enter(request, said)
    if chat_id is None:
        return
    store.chats.offer(chat_id, said.title, rules.ChatKind(said.kind), by=by, now=now)
    store.people.mark_reachable(chat_id)
    if len(store.chats.list_offered()) <= rules.MOST_WAITING:
        card, about = views.card(store.chats.get(chat_id)), f"{chat_id}:{now.isoformat()}"
        request.tell_organisers(card, kind="chat offered", about=about, of=by)


def _enter(request: Request, said: Placed) -> int | None:
    """Give a new chat a row as an addressee; None when there is one of another kind."""
    language, ref = request.house.default_language, request.house.new_ref()
    addressee = request.store.people.enter(
        telegram_account(said.chat_id), ref=ref, name=said.title, language=language, now=request.now
    )
    return addressee.id if addressee else None


def is_offered(occasion: Occasion, _person_id: int, about: str) -> bool:
    """Tell whether nobody has answered yet for a chat that the bot came into."""
    chat = occasion.store.chats.get(subject_of(about))
    return chat.status is ChatStatus.OFFERED


def _lose(request: Request, known: Chat) -> None:
    request.store.chats.settle(known.id, ChatStatus.LEFT, request.now)
    if known.status is ChatStatus.LINKED:
        about = request.now.isoformat()
        request.tell_organisers(views.lost(known), kind="chat lost", about=about)


def open_chat(request: Request, press: callbacks.OpenChat) -> Screen:
    return views.card(request.store.chats.get(press.chat_id))


def link(request: Request, press: callbacks.Link) -> Screen:
    """Let announcements go there."""
    return _settled(request, press.chat_id, ChatStatus.LINKED)


def decline(request: Request, press: callbacks.Decline) -> Screen:
    """Let no announcements go there, or no more of them."""
    return _settled(request, press.chat_id, ChatStatus.DECLINED)


def _settled(request: Request, chat_id: int, status: ChatStatus) -> Screen:
    store = request.store.chats
    if store.settle(store.get(chat_id).id, status, request.now):
        request.enter(f"chat {status}", chat=chat_id)
    return views.card(store.get(chat_id))


def open_chats(request: Request, _press: callbacks.OpenChats) -> Screen:
    """List the chats that take announcements, and those that wait for a decision."""
    chats = request.store.chats
    return views.chats([*chats.list_offered(), *chats.list_linked()])


def open_posts(request: Request, press: callbacks.OfAnnouncement) -> Screen:
    """Show in which chats an announcement is posted as well."""
    announcement = request.store.announcements.get(press.announcement_id)
    store = request.store.chats
    return views.posts(announcement, store.list_of(announcement.id), store.list_linked())


def choose(request: Request, press: callbacks.ChooseChats) -> Screen:
    """Post it there as well."""
    chat = request.store.chats.get(press.chat_id)
    check_is_unsent(request.store.announcements.get(press.announcement_id))
    request.store.chats.choose(press.announcement_id, chat.id)
    return open_posts(request, press)


def leave_out(request: Request, press: callbacks.LeaveOut) -> Screen:
    """Do not post it there."""
    check_is_unsent(request.store.announcements.get(press.announcement_id))
    request.store.chats.leave_out(press.announcement_id, press.chat_id)
    return open_posts(request, press)


FEATURE = Feature(
    routes=(
        Route(callbacks.OpenChat, open_chat, Action.ANNOUNCE),
        Route(callbacks.Link, link, Action.ANNOUNCE, fresh=open_chats),
        Route(callbacks.Decline, decline, Action.ANNOUNCE, fresh=open_chats),
        Route(callbacks.OpenChats, open_chats, Action.ANNOUNCE, door=TELEGRAM),
        Route(callbacks.OpenPosts, open_posts, Action.ANNOUNCE, door=TELEGRAM),
        Route(callbacks.ChooseChats, choose, Action.ANNOUNCE, fresh=open_posts),
        Route(callbacks.LeaveOut, leave_out, Action.ANNOUNCE, fresh=open_posts),
    ),
    on_chat_membership=(placed,),
    before_send={"chat offered": is_offered, "chat lost": always},
)
