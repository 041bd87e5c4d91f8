"""Replacing an organisation's representatives once the proposal to do so takes effect."""

from __future__ import annotations

from bot.people.application_review.services import enter_and_welcome, seat, settle
from bot.people.applications import rules
from bot.people.applications.rules import Application, ApplicationStatus, Kind
from bot.people.organisations.rules import Organisation, OrganisationStatus
from bot.people.representatives import views
from bot.people.second_approval.rules import Proposal
from bot.ui.request import Context, Recipient
from bot.ui.screen import Screen


def entrust(context: Context, proposal: Proposal) -> Screen:
    """Accept the proposal's applicant as the sole representative of a known organisation.

    Ends all current mandates, makes the organisation a participant again if necessary, and welcomes
    the applicant. Returns the notice sent to the former representatives and the organisers.
    """
    store, by = context.store, context.actor_id or proposal.proposed_by
    application = store.applications.get(proposal.application_id or 0)
    where = proposal.organisation_id
    settle(context, application, ApplicationStatus.ACCEPTED, by=by, organisation_id=where)
    before = store.organisations.list_representatives(where)
    for representative in before:
        store.mandates.end(representative, by=by, reason="", now=context.now)
    organisation = _taken_back(context, application, where)
    seat(context, application, organisation)
    welcome = views.welcome(organisation)
    about = enter_and_welcome(context, "organisation entrusted", application, where, welcome)
    said = views.entrusted(organisation, application)
    everybody: list[Recipient] = [*before, *store.organisers.list_all()]
    context.notify_all(
        everybody,
        said,
        kind="organisation entrusted",
        key=about,
        mentions_id=application.person_id,
        exclude_id=context.actor_id,
    )
    return said


def _taken_back(context: Context, application: Application, where: int) -> Organisation:
    """Apply any organisation details in the application and confirm its participation."""
    organisations = context.store.organisations
    if application.kind is Kind.ORGANISATION:
        organisations.correct(where, rules.particulars_of(application.answers))
    if not organisations.get(where).is_confirmed:
        organisations.record_change(
            where, OrganisationStatus.CONFIRMED, by_ref=context.actor_ref, now=context.now
        )
    return organisations.get(where)
