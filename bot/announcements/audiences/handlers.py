"""Choosing whom an announcement is for: everybody, one cluster role, some organisations.

Organisations are ticked one at a time, or together: by what they can do, or by what they missed.
"""

from __future__ import annotations

from bot.announcements.audiences import views
from bot.announcements.audiences.forms import COMPETENCE
from bot.announcements.audiences.rules import MOST_ORGANISATIONS, Scope
from bot.announcements.card.handlers import get_composed, open_card
from bot.announcements.writing.views import GoOn, OfAnnouncement
from bot.people.organisations.rules import CLUSTER_ROLES, OrganisationStatus, is_able
from bot.refusal import Refusal
from bot.ui.access import Action
from bot.ui.feature import Audience, Feature, FormRoute, Route
from bot.ui.forms.engine import Draft
from bot.ui.forms.filling import open_form
from bot.ui.request import Request
from bot.ui.screen import Screen


def ask_audience(request: Request, press: OfAnnouncement) -> Screen:
    announcement = get_composed(request, press.announcement_id)
    keys = [audience.key for audience in request.house.features.audiences]
    return views.question(announcement, keys)


def show_question(request: Request, announcement_id: int) -> Screen:
    return ask_audience(request, views.AskAudience(announcement_id))


def narrow(request: Request, press: views.Narrow) -> Screen:
    """Let it go to main representatives alone, or to all who act for an organisation."""
    announcement = get_composed(request, press.announcement_id)
    wanted = press.wanted is views.Wanted.IN
    request.store.announcements.narrow(announcement.id, voting_only=wanted)
    return ask_audience(request, press)


def take_everybody(request: Request, press: views.TakeEverybody) -> Screen:
    """Address all participants."""
    return _address(request, press, Scope.EVERYBODY)


def ask_role(request: Request, press: views.AskRole) -> Screen:
    return views.roles(get_composed(request, press.announcement_id))


def take_role(request: Request, press: views.TakeRole) -> Screen:
    """Address the participants of one cluster role."""
    if press.role not in CLUSTER_ROLES:
        raise Refusal("press-out-of-date")
    return _address(request, press, Scope.ROLE, cluster_role=press.role)


def take_chosen(request: Request, press: views.TakeChosen) -> Screen:
    if not request.store.announcements.list_chosen(press.announcement_id):
        raise Refusal("audiences-nothing-chosen")
    return _address(request, press, Scope.CHOSEN)


def _address(
    request: Request, press: OfAnnouncement, audience: Scope, *, cluster_role: str = ""
) -> Screen:
    announcement = get_composed(request, press.announcement_id)
    request.store.announcements.address(announcement.id, audience, cluster_role=cluster_role)
    return open_card(request, press)


def list_choice(request: Request, press: OfAnnouncement) -> Screen:
    """List the organisations to tick."""
    announcement = get_composed(request, press.announcement_id)
    page = press.page if isinstance(press, views.OpenChoice | views.Choose) else 0
    many, skipped = views.PAGE + 1, page * views.PAGE
    found = request.store.organisations.list_confirmed(many=many, skipped=skipped)
    chosen = request.store.announcements.list_chosen(announcement.id)
    return views.choice(announcement, found, chosen, page=page)


def choose(request: Request, press: views.Choose) -> Screen:
    """Tick an organisation, or take the tick away."""
    announcement = get_composed(request, press.announcement_id)
    store = request.store.announcements
    if press.wanted is views.Wanted.OUT:
        has_changed = store.leave_out(announcement.id, press.organisation_id)
    else:
        _check_takes_part(request, press.organisation_id)
        has_changed = store.choose(announcement.id, press.organisation_id)
    if has_changed and announcement.audience is Scope.CHOSEN:
        store.address(announcement.id, Scope.CHOSEN)
    return list_choice(request, press)


def _check_takes_part(request: Request, organisation_id: int) -> None:
    if request.store.organisations.get(organisation_id).status is not OrganisationStatus.CONFIRMED:
        raise Refusal("participants-none-such")


def ask_competence(request: Request, press: views.AskCompetence) -> Screen:
    announcement = get_composed(request, press.announcement_id)
    return open_form(request, COMPETENCE, subject=announcement.id)


def submit_competence(request: Request, draft: Draft) -> Screen:
    """Tick those that mention it in what they are and what they offer."""
    word = draft.answers["text"]
    everybody = request.store.organisations.list_confirmed(many=MOST_ORGANISATIONS)
    able = [o.id for o in everybody if is_able(o.particulars, word)]
    return _tick(request, draft.subject, able)


def ask_option(request: Request, press: views.AskOption) -> Screen:
    """Ask which announcement or meeting is meant."""
    announcement = get_composed(request, press.announcement_id)
    found = _audience(request, press.key).options(request)
    return views.options(announcement, press.key, found)


def take_option(request: Request, press: views.TakeOption) -> Screen:
    """Tick the organisations that a feature names."""
    audience = _audience(request, press.key)
    if press.option not in {option for option, _ in audience.options(request)}:
        raise Refusal("press-out-of-date")
    named = audience.organisations(request, press.option)
    return _tick(request, press.announcement_id, named, source=f"{press.key}:{press.option}")


def _audience(request: Request, key: str) -> Audience:
    for audience in request.house.features.audiences:
        if audience.key == key:
            return audience
    raise Refusal("press-out-of-date")


def _tick(
    request: Request, announcement_id: int, organisations: list[int], *, source: str = ""
) -> Screen:
    """Tick these and no others, and show the list for a last look."""
    announcement = get_composed(request, announcement_id)
    if not organisations:
        raise Refusal("audiences-nobody-found")
    request.store.announcements.choose_all(announcement.id, organisations, source=source)
    if announcement.audience is Scope.CHOSEN:
        request.store.announcements.address(announcement.id, Scope.CHOSEN)
    return list_choice(request, views.OpenChoice(announcement.id, 0))


FEATURE = Feature(
    routes=(
        Route(GoOn, ask_audience, Action.ANNOUNCE, moves_on=True),
        Route(views.AskAudience, ask_audience, Action.ANNOUNCE, fresh=open_card),
        Route(views.AskRole, ask_role, Action.ANNOUNCE, fresh=open_card),
        Route(views.OpenChoice, list_choice, Action.ANNOUNCE, fresh=open_card),
        Route(views.Choose, choose, Action.ANNOUNCE, fresh=list_choice),
        Route(views.TakeEverybody, take_everybody, Action.ANNOUNCE, fresh=open_card),
        Route(views.Narrow, narrow, Action.ANNOUNCE, fresh=open_card),
        Route(views.AskCompetence, ask_competence, Action.ANNOUNCE, fresh=open_card),
        Route(views.AskOption, ask_option, Action.ANNOUNCE, fresh=open_card),
        Route(views.TakeOption, take_option, Action.ANNOUNCE, fresh=open_card),
        Route(views.TakeRole, take_role, Action.ANNOUNCE, fresh=open_card),
        Route(views.TakeChosen, take_chosen, Action.ANNOUNCE, fresh=list_choice),
    ),
    forms=(FormRoute(COMPETENCE, Action.ANNOUNCE, submit_competence, show_question),),
)
