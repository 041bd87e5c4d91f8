"""The buttons that link and unlink group chats."""

from __future__ import annotations

from bot.ui.callbacks import Callback


class ShowGroupChats(Callback, tag="cs"):
    pass


class LinkGroupChat(Callback, tag="cl"):
    group_chat_id: int
    enabled: int
