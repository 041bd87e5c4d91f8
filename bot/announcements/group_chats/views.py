"""Screens for managing group chats, and the announcement as posted in one."""

from __future__ import annotations

from collections.abc import Sequence

from bot.announcements import callbacks
from bot.announcements.composing.views import card_button, wording
from bot.announcements.group_chats.rules import Chat, ChatStatus, Post
from bot.announcements.overview.rules import Announcement, State
from bot.home.menu.views import menu_button
from bot.ui.screen import Button, Screen, Text, screen


def posts_button(announcement: Announcement) -> Button:
    """Return the button that shows in which group chats the announcement is posted."""
    return Button(Text("chats-button"), callbacks.OpenPosts(announcement.id))


def post(announcement: Announcement, *, username: str) -> Screen:
    """Return the announcement for a group or channel, with a link to the bot as its button."""
    bot = Button(Text("chats-open-bot"), url=f"https://t.me/{username}")
    return Screen((wording(announcement),), ((bot,),), document=announcement.file)


def card(chat: Chat) -> Screen:
    """Return the chat's status with the buttons to link, decline or unlink it."""
    link = Button(Text("chats-link"), callbacks.Link(chat.id))
    key = "chats-decline" if chat.status is ChatStatus.OFFERED else "chats-unlink"
    decline = Button(Text(key), callbacks.Decline(chat.id))
    act = {"offered": [link, decline], "linked": [decline], "declined": [link]}
    text = Text.of(f"chats-{chat.status}", title=chat.title, kind=Text(f"chat-{chat.kind}"))
    by = chat.brought_by_name
    who = [Text.of("chats-brought-by", name=by)] if by else []
    more = [Button(Text("chats-all"), callbacks.OpenChats())]
    return screen(text, *who, buttons=[act.get(chat.status, []), more, [menu_button()]])


def lost(chat: Chat) -> Screen:
    """Tell organisers that the bot can no longer post in a linked chat."""
    return screen(Text.of("chats-lost", title=chat.title, kind=Text(f"chat-{chat.kind}")))


def chats(found: Sequence[Chat]) -> Screen:
    """Return a button for each chat, marking those that await a decision."""
    rows = [[_chat_button(chat)] for chat in found]
    text = Text("chats-list" if found else "chats-none")
    back = [Button(Text("menu-announcements"), callbacks.OpenList(0))]
    return screen(text, Text("chats-how"), buttons=[*rows, back, [menu_button()]])


def _chat_button(chat: Chat) -> Button:
    key = "chats-row-offered" if chat.status is ChatStatus.OFFERED else "chats-row"
    return Button(Text.of(key, title=chat.title), callbacks.OpenChat(chat.id))


def posts(announcement: Announcement, chosen: Sequence[Post], linked: Sequence[Chat]) -> Screen:
    """Return checkboxes for the linked chats or, after sending, the status of each post."""
    back = [card_button(announcement), Button(Text("chats-all"), callbacks.OpenChats())]
    if announcement.state not in {State.COMPOSED, State.PLANNED}:
        lines = [_line(each) for each in chosen] or [Text("chats-posted-nowhere")]
        heading = Text.of("chats-posted", number=announcement.number)
        return screen(heading, Text.of("lines", lines=tuple(lines)), buttons=[back])
    if not linked:
        return screen(Text("chats-none"), Text("chats-how"), buttons=[back])
    ids = {each.chat.id for each in chosen}
    rows = [[_toggle(announcement, chat, is_chosen=chat.id in ids)] for chat in linked]
    return screen(Text.of("chats-choose", number=announcement.number), buttons=[*rows, back])


def _toggle(announcement: Announcement, chat: Chat, *, is_chosen: bool) -> Button:
    callback = callbacks.LeaveOut if is_chosen else callbacks.ChooseChats
    key = "chats-row-chosen" if is_chosen else "chats-row"
    return Button(Text.of(key, title=chat.title), callback(announcement.id, chat.id))


def _line(each: Post) -> Text:
    known = {"sent", "ready", "sending", "cancelled"}
    state = each.state if each.state in known else "failed"
    return Text.of("chats-line", title=each.chat.title, state=Text(f"chats-state-{state}"))
