"""The buttons of a meeting's action items that no other subpackage shows."""

from __future__ import annotations

from bot.framework.callbacks import Callback


class ShowAllActionItems(Callback, tag="allacts"):
    pass


class NewActionItem(Callback, tag="actone"):
    agenda_item_id: int
