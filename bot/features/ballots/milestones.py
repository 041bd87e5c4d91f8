"""The milestones of the road map that a ballot's form offers to complete."""

from __future__ import annotations

from bot.framework.request import Context, Request


def list_open_milestones(context: Context) -> dict[int, str]:
    """Return {id: title} of the milestones that a ballot can close.

    Only staff close milestones, so anybody else gets none.
    """
    if isinstance(context, Request) and not context.actor.is_organiser:
        return {}
    items = context.store.action_items.list_open()
    return {item.id: item.text for item in items if item.is_milestone}


def list_milestone_titles(context: Context) -> dict[int, str]:
    return {item.id: item.text for item in context.store.action_items.list_milestones()}
