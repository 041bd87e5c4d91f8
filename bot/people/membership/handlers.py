"""The part of an organisation rests, ends at its own wish, and begins again."""

from __future__ import annotations

from datetime import datetime

from bot.people.membership import rules, views
from bot.people.membership.due_work import begin_again, end_part
from bot.people.membership.forms import SUSPENSION
from bot.people.organisations.handlers import open_card
from bot.people.organisations.rules import Organisation, OrganisationStatus
from bot.people.organisations.views import OpenCard
from bot.people.participants.handlers import show_participant
from bot.people.proposals.due_work import effective_at, is_proposed, propose
from bot.people.proposals.rules import Act
from bot.people.proposals.views import proposed
from bot.ui.access import Action
from bot.ui.feature import Feature, FormRoute, Route, always
from bot.ui.forms.engine import Draft
from bot.ui.forms.filling import open_form
from bot.ui.request import Request
from bot.ui.screen import PAGE, Screen, Text


def ask_why(request: Request, press: views.Suspend) -> Screen:
    return open_form(request, SUSPENSION, subject=_to_suspend(request, press.organisation_id).id)


def _to_suspend(request: Request, organisation_id: int) -> Organisation:
    organisation = _foreign(request, organisation_id)
    rules.check_may_be_suspended(organisation)
    return organisation


def _foreign(request: Request, organisation_id: int) -> Organisation:
    """Return an organisation about which this organiser may decide: not an own one."""
    team = request.store.organisations.list_representatives(organisation_id)
    rules.check_is_not_own(team, request.actor.id)
    return request.store.organisations.get(organisation_id)


def warn_of_suspension(request: Request, draft: Draft) -> Text:
    organisation = request.store.organisations.get(draft.subject)
    return views.sure_to_suspend(organisation, draft.answers["text"])


def suspend(request: Request, draft: Draft) -> Screen:
    """Let the part of an organisation rest at once; any organiser can end that."""
    organisation, reason = _to_suspend(request, draft.subject), draft.answers["text"]
    end_part(request, organisation, OrganisationStatus.SUSPENDED, reason)
    about = request.enter("organisation suspended", organisation=organisation.id)
    said = views.suspended(organisation, reason)
    request.tell_concerned(organisation.id, said, kind="membership", about=about)
    return show_participant(request, organisation.id)


def resume(request: Request, press: views.Resume) -> Screen:
    """Let an organisation take part again."""
    organisation = _foreign(request, press.organisation_id)
    rules.check_may_resume(organisation)
    begin_again(request, organisation)
    about = request.enter("organisation resumed", organisation=organisation.id)
    said = views.resumed(organisation)
    request.tell_concerned(organisation.id, said, kind="membership", about=about)
    return said


def ask_to_leave(request: Request, press: views.AskToLeave) -> Screen:
    return views.sure_to_leave(_to_leave(request, press.organisation_id))


def leave(request: Request, press: views.LeaveCluster) -> Screen:
    """End the part of one's own organisation; its people and the organisers are told."""
    organisation = _to_leave(request, press.organisation_id)
    end_part(request, organisation, OrganisationStatus.WITHDRAWN)
    about = request.enter("organisation left", organisation=organisation.id)
    said = views.left(organisation, request.actor.name)
    request.tell_concerned(organisation.id, said, kind="membership", about=about)
    return request.give_receipt(said, about=about)


def _to_leave(request: Request, organisation_id: int) -> Organisation:
    organisation = request.store.organisations.get(organisation_id)
    team = request.store.organisations.list_representatives(organisation_id)
    rules.check_may_leave(organisation, team, request.actor.id, request.today)
    return organisation


def propose_return(request: Request, press: views.ProposeReturn) -> Screen:
    """Propose to take an organisation back that is out."""
    organisation = _foreign(request, press.organisation_id)
    rules.check_may_return(organisation)
    proposal = propose(request, Act.READMISSION, organisation.id)
    request.enter("return proposed", proposal=proposal.id, organisation=organisation.id)
    asked, about = views.asked_to_return(organisation, proposal), str(proposal.id)
    request.tell_organisers(asked, kind="return proposed", about=about, but=request.actor.id)
    return proposed(organisation, proposal, at=effective_at(request, proposal))


def open_absent(request: Request, press: views.OpenAbsent) -> Screen:
    """List the organisations that do not take part now."""
    skipped = press.page * PAGE
    found = request.store.organisations.list_absent(many=PAGE + 1, skipped=skipped)
    return views.absent(found, press.page)


def remember_application(request: Request, organisation_id: int) -> list[tuple[datetime, Text]]:
    """Return when an organisation applied, each time that it was accepted."""
    sent = request.store.applications.list_accepted(organisation_id)
    return [views.applied(application.sent_at) for application in sent]


def show_own(request: Request, press: views.AskToLeave | views.LeaveCluster) -> Screen:
    return open_card(request, OpenCard(press.organisation_id))


def show_one(request: Request, press: views.Suspend | views.Resume | views.ProposeReturn) -> Screen:
    return show_participant(request, press.organisation_id)


FEATURE = Feature(
    routes=(
        Route(views.Suspend, ask_why, Action.EXCLUDE, fresh=show_one),
        Route(views.Resume, resume, Action.EXCLUDE, fresh=show_one),
        Route(views.AskToLeave, ask_to_leave, Action.HAND_OVER, fresh=show_own),
        Route(views.LeaveCluster, leave, Action.HAND_OVER, fresh=show_own),
        Route(views.ProposeReturn, propose_return, Action.EXCLUDE, fresh=show_one),
        Route(views.OpenAbsent, open_absent, Action.EXCLUDE),
    ),
    forms=(
        FormRoute(
            SUSPENSION,
            Action.EXCLUDE,
            suspend,
            show_participant,
            warns=warn_of_suspension,
            allows=_to_suspend,
        ),
    ),
    history=(remember_application,),
    before_send={"membership": always, "return proposed": is_proposed},
)
