"""The ballot list, and tasks for organisations that have not voted."""

from __future__ import annotations

from bot.ballots import callbacks
from bot.ballots.overview import views
from bot.ballots.overview.rules import Ballot, is_open_at
from bot.ballots.overview.services import list_current_ballots
from bot.people.organisations.rules import Organisation
from bot.ui.callbacks import Callback
from bot.ui.feature import Command, Feature, MenuEntry, Route, Task
from bot.ui.pagination import get_page, page_containing
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Screen


def show_ballots(request: Request, trigger: Callback | Command) -> Screen:
    """Show a page of ballots, unfinished first; organisers also see unpublished ones."""
    repository, ordered_ids = request.store.ballots, request.store.ballots.list_published_ids()
    if isinstance(trigger, callbacks.BackToBallots):
        page = page_containing(ordered_ids, trigger.ballot_id)
    else:
        number = trigger.page if isinstance(trigger, callbacks.ShowBallots) else 0
        page = get_page(ordered_ids, number)
    ballots = [repository.get(ballot_id) for ballot_id in page.ids]
    unpublished = [] if page.number else repository.list_unpublished()
    may_publish = request.has_permission(Permission.MANAGE_BALLOTS)
    return views.ballot_list_screen(ballots, page, unpublished=unpublished if may_publish else None)


def list_voting_tasks(request: Request) -> list[Task]:
    """Return a task for each vote that the user can cast and their organisation has not."""
    repository, today = request.store.ballots, request.today
    pending = repository.list_pending_votes(request.actor.id, request.now, today=today)
    return [views.voting_task(ballot, name) for ballot, name in pending]


def list_organisation_ballot_tasks(context: Context, organisation_id: int) -> list[Task]:
    """Return tasks for upcoming ballots and for the organisation's missing remote votes.

    A newly admitted organisation is not on the roll of ballots that had already opened.
    """
    organisation = context.store.organisations.get(organisation_id)
    upcoming = []
    pending = []
    for ballot in list_current_ballots(context):
        if not ballot.has_opened and organisation.votes:
            upcoming.append(views.upcoming_ballot_task(ballot))
        elif _is_remote_vote_pending(context, ballot, organisation):
            pending.append(views.voting_task(ballot, organisation.details.short_name))
    return upcoming + pending


def _is_remote_vote_pending(context: Context, ballot: Ballot, organisation: Organisation) -> bool:
    repository, is_remote = context.store.ballots, ballot.meeting_id is None
    may_vote = is_remote and is_open_at(ballot, context.now)
    if not may_vote or not repository.is_on_roll(ballot.id, organisation.id):
        return False
    return repository.find_vote(ballot.id, organisation.id) is None


FEATURE = Feature(
    routes=(
        Route("ballots", show_ballots, Permission.SEE_BALLOTS),
        Route(callbacks.ShowBallots, show_ballots, Permission.SEE_BALLOTS),
        Route(callbacks.BackToBallots, show_ballots, Permission.SEE_BALLOTS),
    ),
    menu=(MenuEntry("menu-ballots", callbacks.ShowBallots(0), Permission.SEE_BALLOTS, 8),),
    tasks=(list_voting_tasks,),
    organisation_tasks=(list_organisation_ballot_tasks,),
)
