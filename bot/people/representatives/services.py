"""Replacing an organisation's representatives once the proposal to do so takes effect."""

from __future__ import annotations

from bot.people.application_review import views as application_review_views
from bot.people.application_review.services import (
    add_applicant_as_representative,
    audit_and_welcome_applicant,
    record_decision,
)
from bot.people.applications import rules
from bot.people.applications.rules import Application, ApplicationKind, ApplicationStatus
from bot.people.organisations.rules import Organisation, OrganisationStatus
from bot.people.representatives import views
from bot.people.second_approval.rules import Proposal
from bot.ui.request import Context, Recipient
from bot.ui.screen import Screen


def replace_representatives(context: Context, proposal: Proposal) -> Screen:
    """Accept the proposal's applicant as the sole representative of a known organisation.

    Ends all current mandates, makes the organisation a participant again if necessary, and welcomes
    the applicant. Returns the notice sent to the former representatives and the organisers.
    """
    store, decided_by = context.store, context.actor_id or proposal.proposed_by
    application = store.applications.get(proposal.application_id or 0)
    organisation_id = proposal.organisation_id
    record_decision(
        context,
        application,
        ApplicationStatus.ACCEPTED,
        decided_by=decided_by,
        organisation_id=organisation_id,
    )
    former = store.organisations.list_representatives(organisation_id)
    for representative in former:
        store.mandates.end(representative, ended_by=decided_by, reason="", now=context.now)
    organisation = _reinstate_organisation(context, application, organisation_id)
    add_applicant_as_representative(context, application, organisation)
    welcome = application_review_views.organisation_welcome_notice(organisation)
    key = audit_and_welcome_applicant(
        context, "organisation entrusted", application, organisation_id, welcome
    )
    notice = views.representatives_replaced_notice(organisation, application)
    recipients: list[Recipient] = [*former, *store.organisers.list_all()]
    context.notify_all(
        recipients,
        notice,
        kind="organisation entrusted",
        key=key,
        mentions_id=application.person_id,
        exclude_id=context.actor_id,
    )
    return notice


def _reinstate_organisation(
    context: Context, application: Application, organisation_id: int
) -> Organisation:
    """Apply any organisation details in the application and confirm its participation."""
    organisations = context.store.organisations
    if application.kind is ApplicationKind.ORGANISATION:
        organisations.update_details(
            organisation_id, rules.details_from_answers(application.answers)
        )
    if not organisations.get(organisation_id).is_confirmed:
        organisations.update_status(
            organisation_id,
            OrganisationStatus.CONFIRMED,
            actor_ref=context.actor_ref,
            now=context.now,
        )
    return organisations.get(organisation_id)
