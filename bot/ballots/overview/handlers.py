"""The ballot list, and the open ballots on the dashboard."""

from __future__ import annotations

from bot.ballots import callbacks
from bot.ballots.overview import views
from bot.ballots.overview.services import list_open_ballots
from bot.refusal import Refusal
from bot.ui.feature import DashboardSection, Feature, MenuEntry, Route
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen


def show_ballots(request: Request, _trigger: object) -> Screen:
    """List the ballots, unfinished first; organisers also see unpublished ones."""
    ballots = request.store.ballots
    may_create = request.has_permission(Permission.MANAGE)
    draft_ids = [ballot.id for ballot in ballots.list_unpublished()] if may_create else []
    ids = draft_ids + ballots.list_published_ids(with_polls=True)
    may_poll = request.has_permission(Permission.MANAGE)
    return views.ballot_list_screen(
        ids, ballots.get, request.now, may_create=may_create, may_poll=may_poll
    )


def show_open_ballots(request: Request, _trigger: object) -> Screen:
    """List the ballots that accept votes now; refuse if there are none."""
    ballots = list_open_ballots(request, with_polls=True)
    if not ballots:
        raise Refusal("ballots-none-open")
    return views.open_ballots_screen(ballots, request.now)


FEATURE = Feature(
    routes=(
        Route("ballots", show_ballots, Permission.READ),
        Route(callbacks.ShowBallots, show_ballots, Permission.READ),
        Route(callbacks.ShowOpenBallots, show_open_ballots, Permission.READ),
    ),
    dashboard=(DashboardSection("ballots-open", callbacks.ShowOpenBallots(), 30),),
    menu=(MenuEntry("menu-ballots", callbacks.ShowBallots(), Permission.READ, 3),),
)
