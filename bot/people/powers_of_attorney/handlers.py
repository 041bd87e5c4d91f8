"""Submitting and reviewing authority claims, and listing expiring powers of attorney."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, time

from bot.home.menu.services import with_organisation_tasks
from bot.people import callbacks
from bot.people.applications.rules import authority_from_answers
from bot.people.organisations.handlers import show_my_organisation
from bot.people.organisations.rules import Basis, Organisation, Representative
from bot.people.powers_of_attorney import rules, views
from bot.people.powers_of_attorney.forms import AUTHORITY_CLAIM_FORM, CLAIM_REJECTION_FORM
from bot.people.powers_of_attorney.rules import AuthorityClaim
from bot.people.powers_of_attorney.services import (
    ACTIVATE_CLAIM_JOB,
    EXPIRY_WARNING_JOB,
    activate_claim,
    activate_unreviewed_claim,
    handle_authority_change,
    is_expiry_warning_current,
    send_expiry_warning,
)
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, PersonalData, Route, Task, always_send, id_from_key
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.permissions import Permission, Role
from bot.ui.request import Context, Recipient, Request
from bot.ui.screen import Screen

AuthorityClaimCallback = (
    callbacks.ShowAuthorityClaim
    | callbacks.AcceptAuthorityClaim
    | callbacks.StartAuthorityRejection
)


def start_authority_claim(request: Request, callback: callbacks.StartAuthorityClaim) -> Screen:
    """Open the form in which the user states their authority to act for an organisation.

    Someone who already acts under a power of attorney is only asked for the new one.
    """
    own_mandate = _get_own_mandate_at(request, callback.organisation_id)
    saved_draft = request.store.drafts.find(
        request.actor.id, AUTHORITY_CLAIM_FORM.name, own_mandate.id
    )
    is_renewal = own_mandate.authority.basis is Basis.PROXY and saved_draft is None
    answers = {"basis": str(Basis.PROXY)} if is_renewal else None
    return open_form(request, AUTHORITY_CLAIM_FORM, subject_id=own_mandate.id, answers=answers)


def _get_own_mandate_at(request: Request, organisation_id: int) -> Representative:
    representatives = request.store.organisations.list_representatives(organisation_id)
    own_mandate = next(
        (
            representative
            for representative in representatives
            if representative.person_id == request.actor.id
        ),
        None,
    )
    if own_mandate is None:
        raise Refusal("organisation-none")
    return own_mandate


def _get_own_mandate(request: Request, representative_id: int) -> Representative:
    holder = request.store.mandates.get_holder(representative_id)
    if holder.person_id != request.actor.id:
        raise Refusal("organisation-none")
    return holder


def submit_authority_claim(request: Request, draft: Draft) -> Screen:
    """Save and journal the user's authority claim, and notify its reviewers.

    It takes effect now, after a day or only on acceptance: see `rules.unreviewed_effective_at`.
    """
    own_mandate, store = _get_own_mandate(request, draft.subject), request.store
    organisation = store.organisations.get(own_mandate.organisation_id)
    representatives = store.organisations.list_representatives(organisation.id)
    effective_at = rules.unreviewed_effective_at(own_mandate, representatives, request.now)
    claimed = authority_from_answers(draft.answers)
    claim = store.authority_claims.add(
        own_mandate.id, claimed, now=request.now, effective_at=effective_at
    )
    entry_hash = request.audit("power stated", organisation=organisation.id, power=claim.id)
    if effective_at == request.now:
        activate_claim(request, organisation, claim, entry_hash)
    elif effective_at is not None:
        store.jobs.schedule(ACTIVATE_CLAIM_JOB, str(claim.id), effective_at)
    _notify_reviewers(request, organisation, own_mandate, claim)
    receipt = views.claim_receipt(organisation, store.authority_claims.get(claim.id))
    if effective_at == request.now:
        receipt = with_organisation_tasks(request, organisation.id, receipt)
    return request.queue_receipt(receipt, key=entry_hash)


def _notify_reviewers(
    request: Request, organisation: Organisation, holder: Representative, claim: AuthorityClaim
) -> None:
    representatives = request.store.organisations.list_representatives(organisation.id)
    organiser_ids = {person.person_id for person in request.store.organisers.list_all()}
    people: list[Recipient] = [*request.store.organisers.list_all(), *representatives]
    reviewers = {
        person.person_id: person
        for person in people
        if rules.can_review_claim(
            representatives,
            holder.person_id,
            person.person_id,
            is_organiser=person.person_id in organiser_ids,
        )
    }
    card = views.claim_review_screen(
        organisation, holder, request.store.authority_claims.get(claim.id)
    )
    notice = replace(card, live=callbacks.ShowAuthorityClaim(claim.id))
    key = str(claim.id)
    request.notify_all(
        reviewers.values(), notice, kind="power", key=key, mentions_id=holder.person_id
    )


def show_authority_claim(request: Request, callback: AuthorityClaimCallback) -> Screen:
    return show_authority_claim_by_id(request, callback.claim_id)


def show_authority_claim_by_id(request: Request, claim_id: int) -> Screen:
    claim, holder = _get_reviewable_claim(request, claim_id)
    return views.claim_review_screen(
        request.store.organisations.get(holder.organisation_id), holder, claim
    )


def download_scan(request: Request, callback: callbacks.DownloadAuthorityScan) -> Screen:
    """Send a reviewer the scanned power of attorney; refuse if the claim has none."""
    claim, _ = _get_reviewable_claim(request, callback.claim_id)
    if not claim.claimed.scan:
        raise Refusal("power-none")
    return views.scan_screen(claim)


def _get_reviewable_claim(request: Request, claim_id: int) -> tuple[AuthorityClaim, Representative]:
    claim = request.store.authority_claims.get(claim_id)
    holder = request.store.mandates.get_holder(claim.representative_id)
    representatives = request.store.organisations.list_representatives(holder.organisation_id)
    is_organiser = Role.ORGANISER in request.actor.roles
    if not rules.can_review_claim(
        representatives, holder.person_id, request.actor.id, is_organiser=is_organiser
    ):
        raise Refusal("power-not-yours")
    return claim, holder


def accept_authority_claim(request: Request, callback: callbacks.AcceptAuthorityClaim) -> Screen:
    """Put a claim into effect as verified by the user, and notify the claimant."""
    claim, holder = _get_reviewable_claim(request, callback.claim_id)
    organisation = request.store.organisations.get(holder.organisation_id)
    entry_hash = _record_review(request, claim, organisation, is_accepted=True)
    handle_authority_change(request, organisation, claim, entry_hash)
    request.notify(
        holder,
        views.claim_accepted_notice(organisation, claim),
        kind="power checked",
        key=entry_hash,
    )
    return show_authority_claim_by_id(request, claim.id)


def _record_review(
    request: Request,
    claim: AuthorityClaim,
    organisation: Organisation,
    *,
    is_accepted: bool,
    reason: str = "",
) -> str:
    """Save and journal the decision, and return the hash of the journal entry."""
    rules.check_claim_pending(claim)
    actor_id, save_review = request.actor.id, request.store.authority_claims.save_review
    save_review(
        claim, is_accepted=is_accepted, reviewer_id=actor_id, now=request.now, reason=reason
    )
    request.refresh_live_cards(callbacks.ShowAuthorityClaim(claim.id))
    action = "power checked" if is_accepted else "power refused"
    return request.audit(action, organisation=organisation.id, power=claim.id)


def start_claim_rejection(request: Request, callback: callbacks.StartAuthorityRejection) -> Screen:
    return open_form(
        request, CLAIM_REJECTION_FORM, subject_id=_get_pending_claim(request, callback.claim_id).id
    )


def _get_pending_claim(request: Request, claim_id: int) -> AuthorityClaim:
    claim, _ = _get_reviewable_claim(request, claim_id)
    rules.check_claim_pending(claim)
    return claim


def reject_authority_claim(request: Request, draft: Draft) -> Screen:
    """Reject a claim, restore the previous authority and send the claimant the reason."""
    claim, holder = _get_reviewable_claim(request, draft.subject)
    organisation = request.store.organisations.get(holder.organisation_id)
    entry_hash = _record_review(
        request, claim, organisation, is_accepted=False, reason=draft.answers["text"]
    )
    handle_authority_change(request, organisation, claim, entry_hash)
    notice = views.claim_rejected_notice(organisation, request.store.authority_claims.get(claim.id))
    request.notify(holder, notice, kind="power checked", key=entry_hash)
    return show_authority_claim_by_id(request, claim.id)


def show_expiring_powers_of_attorney(
    request: Request, _callback: callbacks.ShowExpiringPowersOfAttorney
) -> Screen:
    """List up to 24 powers of attorney that have expired or expire within 14 days."""
    get_organisation, get_holder = (
        request.store.organisations.get,
        request.store.mandates.get_holder,
    )
    ids = request.store.authority_claims.list_expiring_representative_ids(
        request.today + rules.EXPIRY_WARNING_PERIOD
    )
    expiring = [
        (get_organisation(representative.organisation_id), representative)
        for representative in map(get_holder, ids[:_MAX_EXPIRING_ROWS])
    ]
    return views.expiring_list_screen(expiring, today=request.today)


_MAX_EXPIRING_ROWS = 24


def list_authority_tasks(request: Request) -> list[Task]:
    """Return tasks for the user's missing or expiring authority and for claims to review.

    Organisers also get one task that counts all expiring powers of attorney.
    """
    return [
        *_list_own_authority_tasks(request),
        *_list_review_tasks(request),
        *_list_expiry_summary_tasks(request),
    ]


def _list_own_authority_tasks(request: Request) -> list[Task]:
    tasks = []
    for organisation in request.store.organisations.list_for_person(request.actor.id):
        own_mandate = _get_own_mandate_at(request, organisation.id)
        if not organisation.is_confirmed or own_mandate.is_unchecked:
            continue
        if own_mandate.authority.basis is Basis.CONTACT:
            tasks.append(views.claim_authority_task(organisation))
        elif (
            rules.is_expiring(own_mandate.authority, request.today)
            and own_mandate.authority.valid_until
        ):
            zone = request.app.zone
            expires_at = datetime.combine(
                own_mandate.authority.valid_until, time(23, 59), tzinfo=zone
            )
            tasks.append(views.renew_authority_task(organisation, expires_at))
    return tasks


def _list_review_tasks(request: Request) -> list[Task]:
    tasks = []
    for claim in request.store.authority_claims.list_pending():
        holder = request.store.mandates.get_holder(claim.representative_id)
        representatives = request.store.organisations.list_representatives(holder.organisation_id)
        is_organiser = Role.ORGANISER in request.actor.roles
        if rules.can_review_claim(
            representatives, holder.person_id, request.actor.id, is_organiser=is_organiser
        ):
            tasks.append(views.review_claim_task(holder, claim))
    return tasks


def _list_expiry_summary_tasks(request: Request) -> list[Task]:
    if not request.has_permission(Permission.EXCLUDE):
        return []
    count = len(
        request.store.authority_claims.list_expiring_representative_ids(
            request.today + rules.EXPIRY_WARNING_PERIOD
        )
    )
    return [views.expiry_summary_task(count)] if count else []


def is_claim_pending(context: Context, _person_id: int, key: str) -> bool:
    return context.store.authority_claims.get(id_from_key(key)).settled_at is None


def show_organisation_after_form(request: Request, _representative_id: int) -> Screen:
    return show_my_organisation(request, callbacks.ShowMyOrganisation())


def authority_claims_personal_data(request: Request) -> PersonalData:
    claims = request.store.authority_claims.list_by_person(request.actor.id)
    return PersonalData("kept-powers", [views.claim_personal_data_text(claim) for claim in claims])


FEATURE = Feature(
    routes=(
        Route(
            callbacks.StartAuthorityClaim,
            start_authority_claim,
            Permission.SEE_OWN_ORGANISATION,
            has_side_effects=True,
        ),
        Route(callbacks.ShowAuthorityClaim, show_authority_claim, Permission.ADMIT_REPRESENTATIVES),
        Route(callbacks.DownloadAuthorityScan, download_scan, Permission.ADMIT_REPRESENTATIVES),
        Route(
            callbacks.AcceptAuthorityClaim,
            accept_authority_claim,
            Permission.ADMIT_REPRESENTATIVES,
            refresh=show_authority_claim,
            edit_in_place=True,
        ),
        Route(
            callbacks.StartAuthorityRejection,
            start_claim_rejection,
            Permission.ADMIT_REPRESENTATIVES,
            refresh=show_authority_claim,
        ),
        Route(
            callbacks.ShowExpiringPowersOfAttorney,
            show_expiring_powers_of_attorney,
            Permission.EXCLUDE,
        ),
    ),
    forms=(
        FormRoute(
            AUTHORITY_CLAIM_FORM,
            Permission.SEE_OWN_ORGANISATION,
            submit_authority_claim,
            show_organisation_after_form,
            precondition=_get_own_mandate,
        ),
        FormRoute(
            CLAIM_REJECTION_FORM,
            Permission.ADMIT_REPRESENTATIVES,
            reject_authority_claim,
            show_authority_claim_by_id,
            precondition=_get_pending_claim,
        ),
    ),
    jobs={EXPIRY_WARNING_JOB: send_expiry_warning, ACTIVATE_CLAIM_JOB: activate_unreviewed_claim},
    tasks=(list_authority_tasks,),
    personal_data=(authority_claims_personal_data,),
    before_send={
        "power": is_claim_pending,
        "power checked": always_send,
        EXPIRY_WARNING_JOB: is_expiry_warning_current,
        ACTIVATE_CLAIM_JOB: always_send,
    },
)
