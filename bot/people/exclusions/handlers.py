"""An organiser proposes to exclude a participant; another one confirms or drops it."""

from __future__ import annotations

from bot.people.exclusions import rules, views
from bot.people.exclusions.forms import EXCLUSION
from bot.people.participants.handlers import open_participant, show_participant
from bot.people.proposals.due_work import effective_at, is_proposed, propose
from bot.people.proposals.rules import Act
from bot.people.proposals.views import proposed
from bot.refusal import Refusal
from bot.ui.access import Action
from bot.ui.feature import Feature, FormRoute, Route, always
from bot.ui.forms.engine import Draft
from bot.ui.forms.filling import open_form
from bot.ui.request import Request
from bot.ui.screen import Screen


def exclude(request: Request, press: views.Exclude) -> Screen:
    """Ask for the reason and the typed confirmation."""
    organisation = request.store.organisations.get(press.organisation_id)
    rules.check_may_be_excluded(organisation)
    return open_form(request, EXCLUSION, subject=organisation.id)


def check_inn(request: Request, draft: Draft, inn: str) -> Screen | None:
    """Refuse a typed confirmation that names another organisation."""
    particulars = request.store.organisations.get(draft.subject).particulars
    if particulars.inn != inn:
        raise Refusal("exclusion-other-inn", name=particulars.short_name)
    return None


def submit_exclusion(request: Request, draft: Draft) -> Screen:
    """Propose: the other organisers are asked, the representatives are told."""
    organisation = request.store.organisations.get(draft.subject)
    rules.check_may_be_excluded(organisation)
    reason = draft.answers["text"]
    proposal = propose(request, Act.EXCLUSION, organisation.id, reason=reason)
    about = request.enter("exclusion proposed", exclusion=proposal.id, organisation=organisation.id)
    warning = views.warning(organisation, reason)
    but = request.actor.id
    request.tell_representatives(organisation.id, warning, kind="exclusion", about=about, but=but)
    asked, about = views.asked(organisation, proposal), str(proposal.id)
    request.tell_organisers(asked, kind="exclusion proposed", about=about, but=but)
    return proposed(organisation, proposal, at=effective_at(request, proposal))


FEATURE = Feature(
    routes=(Route(views.Exclude, exclude, Action.EXCLUDE, fresh=open_participant),),
    forms=(
        FormRoute(
            EXCLUSION,
            Action.EXCLUDE,
            submit_exclusion,
            show_participant,
            checks={"inn_again": check_inn},
        ),
    ),
    before_send={"exclusion": always, "exclusion proposed": is_proposed},
)
