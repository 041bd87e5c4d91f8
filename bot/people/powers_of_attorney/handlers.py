"""Submitting and reviewing authority claims, and listing expiring powers of attorney."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, time
from functools import partial

from bot.home.menu.views import notice_screen
from bot.home.my_tasks import with_organisation_tasks
from bot.people import callbacks
from bot.people.applications.forms import POWER_OF_ATTORNEY_QUESTIONS
from bot.people.applications.handlers import submit_joining
from bot.people.applications.rules import PENDING_STATUSES, Application, authority_from_answers
from bot.people.applications.services import build_application_screen
from bot.people.invitations.services import propose_invitee
from bot.people.organisations.handlers import show_my_organisation
from bot.people.organisations.rules import Basis, Organisation, Representative
from bot.people.policies import is_claim_reviewer
from bot.people.powers_of_attorney import rules, services, views
from bot.people.powers_of_attorney.rules import AuthorityClaim
from bot.people.second_approval.services import needs_approved_voter
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, PersonalData, Route, Task, always_send, id_from_key
from bot.ui.forms.engine import Draft, Form
from bot.ui.forms.questions import choice_question, single_question_form
from bot.ui.forms.services import open_form
from bot.ui.parsing.text import paragraph_parser
from bot.ui.permissions import Permission
from bot.ui.request import Context, JobContext, Request
from bot.ui.screen import Button, Screen, Text

AUTHORITY_CLAIM_FORM = Form(
    "power",
    (choice_question("basis", (Basis.HEAD, Basis.POWER_OF_ATTORNEY)), *POWER_OF_ATTORNEY_QUESTIONS),
)
CLAIM_REJECTION_FORM = single_question_form("power_refusal", paragraph_parser(500))


def start_claim(request: Request, callback: callbacks.StartAuthorityClaim) -> Screen:
    """Open the form in which the user states their authority to act for an organisation.

    Someone who already acts under a power of attorney is only asked for the new one.
    """
    holder = _get_own_mandate_at(request, callback.organisation_id)
    if application := _find_pending_application(request, holder):
        return build_application_screen(application)
    saved_draft = request.store.drafts.find(request.actor.id, AUTHORITY_CLAIM_FORM.name, holder.id)
    is_renewal = holder.authority.basis is Basis.POWER_OF_ATTORNEY and saved_draft is None
    answers = {"basis": str(Basis.POWER_OF_ATTORNEY)} if is_renewal else None
    return open_form(request, AUTHORITY_CLAIM_FORM, subject_id=holder.id, answers=answers)


def _get_own_mandate_at(request: Request, organisation_id: int) -> Representative:
    representatives = request.store.organisations.list_representatives(organisation_id)
    return next(person for person in representatives if person.person_id == request.actor.id)


def _find_pending_application(request: Request, holder: Representative) -> Application | None:
    applications = request.store.applications
    latest = applications.find_latest_for_person(holder.person_id) if holder.is_contact else None
    if latest is None or latest.organisation_id != holder.organisation_id:
        return None
    return latest if latest.status in PENDING_STATUSES else None


def submit_claim(request: Request, draft: Draft) -> Screen:
    """Save and journal the user's authority claim, and notify its reviewers.

    It takes effect now, after a day or only on acceptance: see `rules.unreviewed_effective_at`.
    A claim that would take a vacant vote becomes an application, which needs a second approval.

    Returns the receipt and queues a delayed copy, sent only if the reply is not delivered.
    """
    holder, store = request.store.mandates.get_holder(draft.subject), request.store
    organisation = store.organisations.get(holder.organisation_id)
    if holder.is_contact and needs_approved_voter(request, organisation):
        return _apply_for_vacant_vote(request, organisation, holder, draft)
    has_had_others = store.mandates.has_had_other_holder(holder)
    was_rejected = store.authority_claims.was_last_rejected(holder.id)
    effective_at = rules.unreviewed_effective_at(
        holder, request.now, has_had_others=has_had_others, was_rejected=was_rejected
    )
    claimed = authority_from_answers(draft.answers)
    claim = store.authority_claims.add(
        holder.id, claimed, now=request.now, effective_at=effective_at
    )
    entry_hash = request.audit("power stated", organisation=organisation.id, power=claim.id)
    if effective_at == request.now:
        services.activate_claim(request, organisation, claim, entry_hash)
    elif effective_at is not None:
        store.jobs.schedule(services.ACTIVATE_CLAIM_JOB, str(claim.id), effective_at)
    claim = store.authority_claims.get(claim.id)
    card = views.claim_review_screen(organisation, holder, claim)
    card, key = replace(card, live=card.source), str(claim.id)
    reviewers = services.list_claim_reviewers(request, holder)
    request.notify_all(reviewers, card, kind="power", key=key, mentions_id=holder.person_id)
    receipt = views.claim_receipt(organisation, claim)
    if effective_at == request.now:
        receipt = with_organisation_tasks(request, organisation.id, receipt)
    return request.queue_receipt(receipt, key=entry_hash)


def _apply_for_vacant_vote(
    request: Request, organisation: Organisation, contact: Representative, draft: Draft
) -> Screen:
    """Treat a contact as if they had stated their authority when they joined.

    Only an invitee's first attempt counts as proposed by the inviter; others await an organiser.
    """
    store, person_id = request.store, contact.person_id
    store.authority_claims.supersede(contact.id, request.now)
    fields = ("name", "position", "phone", "email")
    answers = {**{field: getattr(contact, field) or "" for field in fields}, **draft.answers}
    applied_to = {each.organisation_id for each in store.applications.list_for_person(person_id)}
    if (
        contact.named_by in store.organisers.list_ids()
        and store.invitations.has_completed_invitation(person_id, organisation.id)
        and store.mandates.find_last_holder_id(organisation.id) is None
        and not store.authority_claims.was_last_rejected(contact.id)
        and organisation.id not in applied_to
    ):
        return propose_invitee(request, organisation, answers, proposed_by=contact.named_by or 0)
    return submit_joining(request, replace(draft, subject=organisation.id, answers=answers))


def show_claim(request: Request, callback: callbacks.AuthorityClaimCallback) -> Screen:
    return show_claim_by_id(request, callback.claim_id)


def show_claim_by_id(request: Request, claim_id: int) -> Screen:
    return views.claim_review_screen(*_load_claim(request, claim_id))


def _load_claim(
    request: Request, claim_id: int
) -> tuple[Organisation, Representative, AuthorityClaim]:
    claim = request.store.authority_claims.get(claim_id)
    holder = request.store.mandates.get_holder(claim.representative_id)
    return request.store.organisations.get(holder.organisation_id), holder, claim


def download_scan(request: Request, callback: callbacks.DownloadAuthorityScan) -> Screen:
    """Send a reviewer the scanned power of attorney; refuse if the claim has none."""
    *_, claim = _load_claim(request, callback.claim_id)
    if not claim.claimed.scan:
        raise Refusal("power-of-attorney-none")
    return views.scan_screen(claim)


def accept_claim(request: Request, callback: callbacks.AcceptAuthorityClaim) -> Screen:
    """Put a claim into effect as verified by the user, and notify the claimant."""
    return _review_claim(request, callback.claim_id, is_accepted=True)


def start_claim_rejection(request: Request, callback: callbacks.StartAuthorityRejection) -> Screen:
    claim = _get_pending_claim(request, callback.claim_id)
    return open_form(request, CLAIM_REJECTION_FORM, subject_id=claim.id)


def _get_pending_claim(request: Request, claim_id: int) -> AuthorityClaim:
    *_, claim = _load_claim(request, claim_id)
    rules.check_claim_pending(claim)
    return claim


def reject_claim(request: Request, draft: Draft) -> Screen:
    """Reject a claim, restore the previous authority and send the claimant the reason."""
    return _review_claim(request, draft.subject, is_accepted=False, reason=draft.answers["text"])


def _review_claim(
    request: Request, claim_id: int, *, is_accepted: bool, reason: str = ""
) -> Screen:
    organisation, holder, claim = _load_claim(request, claim_id)
    rules.check_claim_pending(claim)
    if is_accepted and _close_if_taking_vacant_vote(request, organisation, holder, claim):
        return show_claim_by_id(request, claim.id).append(Text("power-of-attorney-again-body"))
    request.store.authority_claims.save_review(
        claim, is_accepted=is_accepted, reviewer_id=request.actor.id, now=request.now, reason=reason
    )
    request.refresh_live_cards(callbacks.ShowAuthorityClaim(claim.id))
    action = "power checked" if is_accepted else "power refused"
    key = request.audit(action, organisation=organisation.id, power=claim.id)
    services.handle_authority_change(request, organisation, claim, key)
    build_notice = views.claim_accepted_notice if is_accepted else views.claim_rejected_notice
    notice = build_notice(organisation, request.store.authority_claims.get(claim.id))
    request.notify(holder, notice, kind="power checked", key=key)
    return show_claim_by_id(request, claim.id)


def activate_unreviewed_claim(job: JobContext) -> None:
    """Put a contact's claim into effect after a day without review, and notify them.

    Does nothing if the claim is no longer pending or already applies, or the mandate has ended.
    """
    claim = job.store.authority_claims.get(int(job.key))
    holder = job.store.mandates.find_holder(claim.representative_id)
    if holder is None or claim.settled_at is not None or claim.began_at is not None:
        return
    if job.store.mandates.has_had_other_holder(holder):
        return  # a representative has joined or was restored meanwhile
    organisation = job.store.organisations.get(holder.organisation_id)
    if _close_if_taking_vacant_vote(job, organisation, holder, claim):
        return
    entry_hash = job.audit("power holds", organisation=organisation.id, power=claim.id)
    services.activate_claim(job, organisation, claim, entry_hash)
    job.notify(
        holder,
        notice_screen("power-of-attorney-holds", name=organisation.name),
        kind=services.ACTIVATE_CLAIM_JOB,
        key=entry_hash,
    )


def _close_if_taking_vacant_vote(
    context: Context, organisation: Organisation, holder: Representative, claim: AuthorityClaim
) -> bool:
    """Close a claim that now needs a second approval, and return True. Call before activating it.

    The contact is asked to state their authority anew, which makes it an application.
    """
    if not (holder.is_contact and needs_approved_voter(context, organisation)):
        return False
    context.store.authority_claims.supersede(holder.id, context.now)
    context.refresh_live_cards(callbacks.ShowAuthorityClaim(claim.id))
    button = views.claim_authority_button(organisation.id, holder.authority.basis)
    notice = notice_screen("power-of-attorney-again", button.as_primary(), name=organisation.name)
    context.notify(holder, notice, kind="power checked", key=f"again:{claim.id}")
    return True


def show_expiring(request: Request, _callback: callbacks.ShowExpiringPowersOfAttorney) -> Screen:
    """List the powers of attorney that have expired or expire within 14 days."""

    def load(representative_id: int) -> tuple[Organisation, Representative]:
        holder = request.store.mandates.get_holder(representative_id)
        return request.store.organisations.get(holder.organisation_id), holder

    return views.expiring_list_screen(_list_expiring_ids(request), load, today=request.today)


def _list_expiring_ids(request: Request) -> list[int]:
    last_day = request.today + rules.EXPIRY_WARNING_PERIOD
    return request.store.authority_claims.list_expiring_representative_ids(last_day)


def list_authority_tasks(request: Request) -> list[Task]:
    """Return tasks for the user's missing or expiring authority and for claims to review.

    Organisers also get one task that counts all expiring powers of attorney.
    """
    tasks = _list_own_authority_tasks(request)
    for claim in request.store.authority_claims.list_pending():
        if is_claim_reviewer(request, claim.id):
            holder = request.store.mandates.get_holder(claim.representative_id)
            text = Text.of("task-power-of-attorney-check", name=holder.name)
            tasks.append(Task(None, text, views.review_claim_button(claim)))
    is_organiser = request.has_permission(Permission.MANAGE)
    if is_organiser and (count := len(_list_expiring_ids(request))):
        button = Button(
            Text("task-powers-of-attorney-open"), callbacks.ShowExpiringPowersOfAttorney()
        )
        tasks.append(Task(None, Text.of("task-powers-of-attorney-end", count=count), button))
    return tasks


def _list_own_authority_tasks(request: Request) -> list[Task]:
    tasks = []
    for organisation in request.store.organisations.list_for_person(request.actor.id):
        holder = _get_own_mandate_at(request, organisation.id)
        is_waiting = holder.is_unchecked or _find_pending_application(request, holder)
        if not organisation.is_confirmed or is_waiting:
            continue
        authority, name = holder.authority, organisation.name
        button = views.claim_authority_button(organisation.id, authority.basis)
        if holder.is_contact:
            tasks.append(Task(None, Text.of("task-power-of-attorney-missing", name=name), button))
        elif authority.valid_until and rules.is_expiring(authority, request.today):
            until = datetime.combine(authority.valid_until, time(23, 59), request.app.zone)
            tasks.append(Task(until, Text.of("task-power-of-attorney-ends", name=name), button))
    return tasks


def is_claim_pending(context: Context, _person_id: int, key: str) -> bool:
    return context.store.authority_claims.get(id_from_key(key)).settled_at is None


def show_organisation_after_form(request: Request, _representative_id: int) -> Screen:
    return show_my_organisation(request, callbacks.ShowMyOrganisation())


def authority_claims_personal_data(request: Request) -> PersonalData:
    claims = request.store.authority_claims.list_by_person(request.actor.id)
    return PersonalData(
        "data-powers-of-attorney", [views.claim_personal_data_text(claim) for claim in claims]
    )


_review_route = partial(Route, permission=Permission.MANAGE_PEOPLE)


FEATURE = Feature(
    routes=(
        Route(
            callbacks.StartAuthorityClaim,
            start_claim,
            Permission.READ,
            has_side_effects=True,
        ),
        _review_route(callbacks.ShowAuthorityClaim, show_claim),
        _review_route(callbacks.DownloadAuthorityScan, download_scan),
        _review_route(
            callbacks.AcceptAuthorityClaim, accept_claim, refresh=show_claim, edit_in_place=True
        ),
        _review_route(callbacks.StartAuthorityRejection, start_claim_rejection, refresh=show_claim),
        Route(callbacks.ShowExpiringPowersOfAttorney, show_expiring, Permission.MANAGE),
    ),
    forms=(
        FormRoute(
            AUTHORITY_CLAIM_FORM,
            Permission.READ,
            submit_claim,
            show_organisation_after_form,
            subject="representative",
        ),
        FormRoute(
            CLAIM_REJECTION_FORM,
            Permission.MANAGE_PEOPLE,
            reject_claim,
            show_claim_by_id,
            subject="claim",
            precondition=_get_pending_claim,
        ),
    ),
    jobs={
        services.EXPIRY_WARNING_JOB: services.send_expiry_warning,
        services.ACTIVATE_CLAIM_JOB: activate_unreviewed_claim,
    },
    tasks=(list_authority_tasks,),
    personal_data=(authority_claims_personal_data,),
    before_send={
        "power": is_claim_pending,
        "power checked": always_send,
        services.EXPIRY_WARNING_JOB: services.is_expiry_warning_current,
        services.ACTIVATE_CLAIM_JOB: always_send,
    },
)
