"""The ballot list, and tasks for organisations that have not voted."""

from __future__ import annotations

from bot.ballots import callbacks
from bot.ballots.manual_votes.rules import silent_ids
from bot.ballots.overview import views
from bot.ballots.overview.rules import Ballot, is_open_at
from bot.people.organisations.rules import Organisation
from bot.ui.callbacks import Callback
from bot.ui.feature import Command, Feature, MenuEntry, Route, Task
from bot.ui.pagination import page_at, page_with
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Screen


def list_ballots(request: Request, trigger: Callback | Command) -> Screen:
    """Show a page of ballots, unfinished first; organisers also see unpublished ones."""
    store, order = request.store.ballots, request.store.ballots.list_order()
    if isinstance(trigger, callbacks.BackToBallots):
        page = page_with(order, trigger.ballot_id)
    else:
        page = page_at(order, trigger.page if isinstance(trigger, callbacks.OpenBallots) else 0)
    found = [store.get(id_) for id_ in page.ids]
    prepared = [] if page.number else store.list_prepared()
    may_call = request.may(Permission.CALL_BALLOTS)
    return views.ballots(found, page, prepared=prepared if may_call else None)


def list_unvoted(request: Request) -> list[Task]:
    """Return a task for each vote that the user can cast and their organisation has not."""
    store, today = request.store.ballots, request.today
    found = store.list_unvoted_of(request.actor.id, request.now, today=today)
    return [views.unvoted(ballot, name) for ballot, name in found]


def list_ahead(context: Context, organisation_id: int) -> list[Task]:
    """Return tasks for upcoming ballots and for the organisation's missing remote votes.

    A newly admitted organisation is not on the roll of ballots that had already opened.
    """
    organisation = context.store.organisations.get(organisation_id)
    name, nearest = organisation.particulars.short_name, list_nearest(context)
    soon = [views.to_open(b) for b in nearest if not b.is_opened and organisation.votes]
    return [*soon, *(views.unvoted(b, name) for b in nearest if _awaits(context, b, organisation))]


def list_nearest(context: Context) -> list[Ballot]:
    """Return the first page of published ballots: open and upcoming, then recently closed."""
    store = context.store.ballots
    return [store.get(id_) for id_ in page_at(store.list_order(), 0).ids]


def _awaits(context: Context, ballot: Ballot, organisation: Organisation) -> bool:
    store, is_remote = context.store.ballots, ballot.meeting_id is None
    may_vote = is_remote and is_open_at(ballot, context.now)
    if not may_vote or not store.is_on_roll(ballot.id, organisation.id):
        return False
    return store.find_vote(ballot.id, organisation.id) is None


def with_acts(request: Request, ballot: Ballot, shown: Screen) -> Screen:
    """Add the organiser's buttons and the contacts of unreachable non-voters to a card."""
    silent: set[int] = set()
    if not ballot.is_opened:
        silent.update(request.store.ballots.list_eligible())
    elif ballot.closed_at is None:
        silent.update(silent_ids(request.store.ballots.list_hands(ballot.id)))
    return views.for_organisers(shown, ballot, request.store.silent.list_lost(silent))


FEATURE = Feature(
    routes=(
        Route("ballots", list_ballots, Permission.SEE_BALLOTS),
        Route(callbacks.OpenBallots, list_ballots, Permission.SEE_BALLOTS),
        Route(callbacks.BackToBallots, list_ballots, Permission.SEE_BALLOTS),
    ),
    menu=(MenuEntry("menu-ballots", callbacks.OpenBallots(0), Permission.SEE_BALLOTS, 8),),
    tasks=(list_unvoted,),
    organisation_tasks=(list_ahead,),
)
