"""The one step that follows any change of who belongs to the cluster or to one of its bodies."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace

from bot.framework.request import Context, Request


def members_have_changed(context: Context) -> None:
    """Bring coming meetings, open polls and running absentee votes up to date with the members.

    Call it when an organisation is added, deleted or merged or gets another status, when a body's
    list changes, and when a person is listed, welcomed, first signs in or stops being listed. The
    hooks only schedule jobs that run at once, so a whole import is followed up in one go.
    Ballots that have opened keep their rolls.
    """
    if context.member_changes is not None:
        return
    for hook in context.app.features.on_members_changed:
        hook(context)


def rights_have_changed(
    context: Context, person_id: int | None, organisation_id: int | None
) -> None:
    """Have the cards redrawn whose buttons rest on this person's or organisation's rights."""
    if context.member_changes is None:
        context.store.cards.mark_stale_for_rights(person_id, organisation_id, context.now)
    else:
        context.member_changes.append((person_id, organisation_id))


@contextmanager
def changing_many_members(request: Request) -> Iterator[Request]:
    """Yield a request whose changes have cards redrawn once, at the end of the block.

    It runs no hooks: call `members_have_changed` afterwards.
    """
    changes: list[tuple[int | None, int | None]] = []
    yield replace(request, member_changes=changes)
    if changes:
        request.store.cards.mark_stale_for_many_rights(changes, request.now)
