"""The one step that follows any change of who belongs to the cluster or to one of its bodies."""

from __future__ import annotations

from bot.framework.request import Context


def members_have_changed(context: Context) -> None:
    """Bring coming meetings, open polls and running absentee votes up to date with the members.

    Call it when an organisation is added, deleted or merged or gets another status, when a body's
    list changes, and when a person is listed, welcomed, first signs in or stops being listed. The
    hooks only schedule jobs that run at once, so a whole import is followed up in one go.
    Ballots that have opened keep their rolls.
    """
    if context.defers_member_hooks:
        return
    for hook in context.app.features.on_members_changed:
        hook(context)
