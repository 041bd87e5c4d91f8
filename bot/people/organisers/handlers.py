"""The organisers: who they are, and giving the role up."""

from __future__ import annotations

from bot.people.organisers import views
from bot.people.organisers.rules import check_may_leave
from bot.ui.access import Action
from bot.ui.feature import Command, Feature, MenuEntry, Route, always
from bot.ui.presses import Press
from bot.ui.request import Request
from bot.ui.screen import Screen


def list_organisers(request: Request, _trigger: Press | Command) -> Screen:
    appointed = request.store.organisers.list_appointments()
    return views.organisers(request.store.organisers.list_all(), len(appointed))


def ask_to_step_down(request: Request, _press: Press) -> Screen:
    """Ask before the role is given up; the last organiser cannot."""
    check_may_leave(request.store.organisers.list_all(), request.actor.id)
    return views.sure_to_step_down()


def step_down(request: Request, _press: views.StepDown) -> Screen:
    organisers, actor = request.store.organisers, request.actor
    check_may_leave(organisers.list_all(), actor.id)
    organisers.remove(actor.id, request.now)
    request.enter("organiser left", organiser=actor.ref)
    about = f"{actor.ref}:{request.now.isoformat()}"
    said = views.colleague_left(actor.name)
    request.tell_organisers(said, kind="organiser left", about=about, of=actor.id)
    return views.stepped_down()


FEATURE = Feature(
    routes=(
        Route("organisers", list_organisers, Action.MANAGE_ORGANISERS),
        Route(views.ListOrganisers, list_organisers, Action.MANAGE_ORGANISERS),
        Route(
            views.AskToStepDown, ask_to_step_down, Action.MANAGE_ORGANISERS, fresh=list_organisers
        ),
        Route(views.StepDown, step_down, Action.MANAGE_ORGANISERS, fresh=list_organisers),
    ),
    menu=(MenuEntry("menu-organisers", views.ListOrganisers(), Action.MANAGE_ORGANISERS, 20),),
    before_send={"organiser": always, "organiser left": always},
)
