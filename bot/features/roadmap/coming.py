"""The next milestones among the start page's coming events."""

from __future__ import annotations

from bot.features.roadmap import callbacks
from bot.framework.feature import NEAR_FUTURE, Overview
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.screen import Row, Text

MAX_MILESTONES = 2
"""Staff get more, if more are near."""


def build_overview(request: Request) -> Overview:
    """List the nearest milestones. One whose date has passed is not shown as late to everybody."""
    if not request.has_permission(Permission.READ):
        return Overview()
    coming = []
    for item in request.store.action_items.list_open():
        if item.is_milestone and item.due >= request.today:
            link = callbacks.ShowActionItem(item.id)
            coming.append((item.due, Row(item.text, [Text("home-milestone")], link=link)))
    count = MAX_MILESTONES
    if request.actor.is_organiser:
        near_count = sum(day <= request.today + NEAR_FUTURE for day, _row in coming)
        count = max(count, near_count)
    return Overview(coming=coming[:count])
