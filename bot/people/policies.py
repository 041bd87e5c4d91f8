"""Who may see and change organisations, mandates, applications, invitations and uploads."""

from __future__ import annotations

from bot.people.application_review.services import load_review
from bot.people.organisations.rules import Representative
from bot.people.powers_of_attorney.services import list_claim_reviewers
from bot.people.representatives.rules import (
    EndedMandate,
    can_change_mandate,
    find_representative,
)
from bot.refusal import Refusal
from bot.ui.permissions import Permission
from bot.ui.policies import Condition, Policy, has_permission
from bot.ui.request import Request


def _find_own_mandate(request: Request, organisation_id: int) -> Representative | None:
    if not _is_participant(request, organisation_id):
        return None
    representatives = request.store.organisations.list_representatives(organisation_id)
    return find_representative(representatives, request.actor.id)


def is_own_organisation(request: Request, organisation_id: int) -> bool:
    return organisation_id in request.store.organisations.list_ids_for_person(request.actor.id)


def _is_participant(request: Request, organisation_id: int) -> bool:
    return request.store.organisations.get(organisation_id).is_confirmed


def _is_own_participant(request: Request, organisation_id: int) -> bool:
    return _find_own_mandate(request, organisation_id) is not None


def _can_act_for(request: Request, organisation_id: int) -> bool:
    may_act = request.may_act_for(organisation_id)
    if not may_act and _is_own_participant(request, organisation_id):
        raise Refusal("organisation-contact-only")
    return may_act


def _can_see_card(request: Request, organisation_id: int) -> bool:
    return request.actor.is_organiser or _is_participant(request, organisation_id)


def _can_edit_card(request: Request, organisation_id: int) -> bool:
    mandate = _find_own_mandate(request, organisation_id)
    if mandate and mandate.is_contact:
        raise Refusal("organisation-contact-only")
    return mandate is not None or request.actor.is_organiser


def _can_see_people(request: Request, organisation_id: int) -> bool:
    return request.actor.is_organiser or _is_own_participant(request, organisation_id)


def _can_manage_people(request: Request, organisation_id: int) -> bool:
    mandate = _find_own_mandate(request, organisation_id)
    return request.actor.is_organiser or (mandate is not None and mandate.is_voting)


def _can_speak_for(request: Request, organisation_id: int) -> bool:
    is_staff = request.has_permission(Permission.MANAGE)
    return is_staff or _is_own_participant(request, organisation_id)


def _can_undo_amendment(request: Request, amendment_id: int) -> bool:
    return _can_edit_card(request, request.store.amendments.get(amendment_id).organisation_id)


def _is_own_mandate(request: Request, representative_id: int) -> bool:
    return request.store.mandates.get_holder(representative_id).person_id == request.actor.id


def _can_see_mandate(request: Request, representative_id: int) -> bool:
    holder = request.store.mandates.get_holder(representative_id)
    return _can_see_people(request, holder.organisation_id)


def _can_edit_details(request: Request, representative_id: int) -> bool:
    holder = request.store.mandates.get_holder(representative_id)
    is_outside_organiser = request.actor.is_organiser and not is_own_organisation(
        request, holder.organisation_id
    )
    return holder.person_id == request.actor.id or is_outside_organiser


def can_end_or_restore(request: Request, mandate: Representative | EndedMandate) -> bool:
    """Return whether the user may end a mandate, or restore an ended one."""
    colleagues = request.store.organisations.list_representatives(mandate.organisation_id)
    return _can_see_people(request, mandate.organisation_id) and can_change_mandate(
        colleagues, mandate.person_id, request.actor.id, is_organiser=request.actor.is_organiser
    )


def _can_end_mandate(request: Request, representative_id: int) -> bool:
    return can_end_or_restore(request, request.store.mandates.get_holder(representative_id))


def _can_restore_mandate(request: Request, ended_mandate_id: int) -> bool:
    return can_end_or_restore(request, request.store.mandates.get_ended(ended_mandate_id))


def is_claim_reviewer(request: Request, claim_id: int) -> bool:
    """Return whether the user may review a representative's authority claim."""
    store = request.store
    holder = store.mandates.get_holder(store.authority_claims.get(claim_id).representative_id)
    return _can_see_people(request, holder.organisation_id) and any(
        person.person_id == request.actor.id for person in list_claim_reviewers(request, holder)
    )


def _is_handover_party(request: Request, handover_id: int) -> bool:
    handover = request.store.handovers.get(handover_id)
    is_named = request.actor.id in {handover.from_person_id, handover.to_person_id}
    return is_named and _is_own_participant(request, handover.organisation_id)


def _is_applicant(request: Request, application_id: int) -> bool:
    return request.store.applications.get(application_id).person_id == request.actor.id


def _is_reviewer(request: Request, application_id: int) -> bool:
    review = load_review(request, request.store.applications.get(application_id))
    return request.actor.is_organiser or review.can_be_decided_by(
        request.actor.id, is_organiser=False
    )


def _can_see_application(request: Request, application_id: int) -> bool:
    return _is_applicant(request, application_id) or _is_reviewer(request, application_id)


def _can_manage_invitation(request: Request, invitation_id: int) -> bool:
    organisation_id = request.store.invitations.get(invitation_id).organisation_id
    if organisation_id is None:
        return request.actor.is_organiser
    return _can_manage_people(request, organisation_id)


def _is_invitee(request: Request, invitation_id: int) -> bool:
    return request.store.invitations.get(invitation_id).taken_by == request.actor.id


def _is_own_search(request: Request, search_id: int) -> bool:
    return request.store.searches.find_owner_id(search_id) == request.actor.id


def _is_own_upload(request: Request, upload_id: int) -> bool:
    """An upload from the console has no sender and belongs to every organiser."""
    return request.store.uploads.get(upload_id).sent_by in {None, request.actor.id}


_OWN_ORGANISATION = Condition(is_own_organisation, "organisation-none")
_OWN_PARTICIPANT = Condition(_is_own_participant, "organisation-none")
_CLAIM_REVIEWER = Condition(is_claim_reviewer, "power-of-attorney-not-yours")
_PARTICIPANT = Condition(_is_participant, "directory-missing")
_ACTS_FOR = Condition(_can_act_for, "organisation-none")


POLICIES = {
    "organisation": Policy(
        any_object={
            Permission.USE_OWN_DATA,  # only as a form's subject, chosen by typing the INN
            Permission.MANAGE,
            Permission.RECORD_MANUAL_VOTES,
            Permission.RUN_MEETINGS,
        },
        only_if={
            Permission.READ: Condition(_can_see_card, "directory-missing"),
            Permission.REPRESENT: Condition(_can_edit_card, "organisation-none"),
            Permission.ACT_AS_MEMBER: _ACTS_FOR,
            Permission.MANAGE_PEOPLE: Condition(_can_manage_people, "mandate-not-yours"),
            Permission.REQUEST_CONTACTS: _PARTICIPANT,
            Permission.EDIT_PROJECTS: _PARTICIPANT,
            Permission.ASK_ORGANISERS: _OWN_ORGANISATION,
            Permission.RSVP: Condition(_is_own_participant, "meeting-not-yours"),
            Permission.VOTE: Condition(is_own_organisation, "ballot-for-participants"),
        },
    ),
    "amendment": Policy(
        any_object={Permission.MANAGE},
        only_if={Permission.REPRESENT: Condition(_can_undo_amendment, "organisation-none")},
    ),
    "representative": Policy(
        only_if={
            Permission.REPRESENT: Condition(_can_see_mandate, "mandate-not-yours"),
            Permission.REPRESENT: Condition(_can_see_mandate, "organisation-no-such-colleague"),
            Permission.READ: Condition(_is_own_mandate, "organisation-none"),
            Permission.REPRESENT: Condition(_can_edit_details, "amendment-not-you"),
            Permission.MANAGE_PEOPLE: Condition(_can_end_mandate, "mandate-not-yours"),
        }
    ),
    "ended_mandate": Policy(
        only_if={Permission.MANAGE_PEOPLE: Condition(_can_restore_mandate, "mandate-not-yours")}
    ),
    "claim": Policy(only_if={Permission.MANAGE_PEOPLE: _CLAIM_REVIEWER}),
    "handover": Policy(
        only_if={Permission.REPRESENT: Condition(_is_handover_party, "handover-not-yours")}
    ),
    "application": Policy(
        only_if={
            Permission.USE_OWN_DATA: Condition(_is_applicant, "application-none"),
            Permission.MANAGE_PEOPLE: Condition(_is_reviewer, "application-none"),
            Permission.ASK_ORGANISERS: Condition(_can_see_application, "application-none"),
            Permission.SEE_NON_RESPONDERS: has_permission(Permission.MANAGE),
            Permission.MANAGE: has_permission(Permission.MANAGE),
        }
    ),
    "invitation": Policy(
        any_object={Permission.MANAGE},
        only_if={
            Permission.MANAGE_PEOPLE: Condition(_can_manage_invitation, "invitation-not-yours"),
            Permission.USE_OWN_DATA: Condition(_is_invitee, "invitation-none"),
        },
    ),
    "search": Policy(only_if={Permission.READ: Condition(_is_own_search, "directory-search-gone")}),
    "upload": Policy(only_if={Permission.MANAGE: Condition(_is_own_upload, "sheet-missing")}),
    "person": Policy(any_object={Permission.MANAGE, Permission.RUN_MEETINGS, Permission.MANAGE}),
}
