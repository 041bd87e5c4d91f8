"""My desk: everything that waits for a person, as each feature reports it."""

from __future__ import annotations

from bot.home.desk import views
from bot.home.desk.due_work import begin_week, say_week
from bot.home.desk.rules import WEEK
from bot.home.desk.views import in_order
from bot.ui.access import Action
from bot.ui.feature import Command, DeskRow, Feature, Kept, MenuEntry, Route
from bot.ui.forms.filling import list_begun
from bot.ui.presses import Press
from bot.ui.request import Occasion, Request
from bot.ui.screen import Screen


def show_desk(request: Request, _trigger: Press | Command) -> Screen:
    """Show everything that waits for the person, the nearest deadline first."""
    rows = [row for source in request.house.features.tasks for row in source(request)]
    return views.desk(in_order(rows), now=request.now)


def with_what_awaits(occasion: Occasion, organisation_id: int, shown: Screen) -> Screen:
    """End the welcome of an organisation with what was called before it came."""
    rows = [
        row
        for source in occasion.house.features.organisation_tasks
        for row in source(occasion, organisation_id)
    ]
    return views.with_rows(shown, in_order(rows), now=occasion.now) if rows else shown


def list_unfinished(request: Request) -> list[DeskRow]:
    """Return the forms in which something was answered and that were not sent."""
    forms = request.house.forms
    begun = [draft for draft in list_begun(request) if draft.is_begun]
    return [views.unfinished(forms[draft.form].form, draft) for draft in begun]


def list_drafts(request: Request) -> Kept:
    """Return what was answered in forms that were not sent."""
    drafts = request.store.drafts.list_of(request.actor.id)
    forms = request.house.forms
    known = [views.draft(forms[draft.form].form, draft) for draft in drafts if draft.form in forms]
    return Kept("kept-drafts", known)


FEATURE = Feature(
    routes=(
        Route("desk", show_desk, Action.SEE_DESK),
        Route(views.OpenDesk, show_desk, Action.SEE_DESK),
    ),
    menu=(MenuEntry("menu-desk", views.OpenDesk(), Action.SEE_DESK, 1),),
    tasks=(list_unfinished,),
    jobs={WEEK: begin_week},
    before_send={WEEK: say_week},
    personal_data=(list_drafts,),
)
