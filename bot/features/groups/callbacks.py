"""The buttons with which staff connect and disconnect group chats."""

from __future__ import annotations

from bot.framework.callbacks import Callback


class ShowGroupChats(Callback, tag="cs"):
    """Show the list of the chats that have ever been connected."""


class ShowGroupLink(Callback, tag="cgl"):
    """Show the link and the command that connect a chat to this body."""

    body_id: int


class SetChatConnected(Callback, tag="cl"):
    group_chat_id: int
    enabled: int
    """1 to connect the chat again, 0 to disconnect it."""
