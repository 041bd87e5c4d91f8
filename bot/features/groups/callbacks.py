"""The buttons with which staff connect and disconnect group chats."""

from __future__ import annotations

from bot.framework.callbacks import Callback


class ShowGroupChats(Callback, tag="cs"):
    pass


class ShowGroupLink(Callback, tag="cgl"):
    body_id: int


class SetChatConnected(Callback, tag="cl"):
    group_chat_id: int
    enabled: int
