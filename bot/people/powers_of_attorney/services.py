"""Putting authority claims into effect, and warning that powers of attorney expire."""

from __future__ import annotations

from bot.people.organisations.rules import Organisation, Representative
from bot.people.powers_of_attorney import rules, views
from bot.people.powers_of_attorney.rules import AuthorityClaim
from bot.people.representatives.services import reassign_vacant_vote, revoke_unaccepted_access
from bot.ui.feature import id_from_key
from bot.ui.request import Context, JobContext, Recipient

EXPIRY_WARNING_JOB = "power ends"
"""Stored kind of both the job and its message."""
ACTIVATE_CLAIM_JOB = "power holds"
"""Stored kind of both the job and its message."""


def schedule_expiry_warning(context: Context, holder: Representative) -> None:
    """Schedule the next warning about the holder's power of attorney, if one is left."""
    valid_until = holder.authority.valid_until
    if valid_until is None:
        return
    if due_at := rules.next_expiry_warning_at(valid_until, context.now, context.app.calendar):
        context.store.jobs.schedule(EXPIRY_WARNING_JOB, str(holder.id), due_at)


def list_claim_reviewers(context: Context, holder: Representative) -> list[Recipient]:
    """Return who may review the holder's claim, by `rules.can_review_claim`.

    While nobody has the vote, whoever ended the last mandate reviews only if nobody else can.
    """
    representatives = context.store.organisations.list_representatives(holder.organisation_id)
    organisers = context.store.organisers.list_all()
    organiser_ids = {person.person_id for person in organisers}
    people: list[Recipient] = [*organisers, *representatives]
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
    is_vacant = not any(person.is_voting for person in representatives)
    ended_by = context.store.mandates.find_last_ended_by(holder.organisation_id)
    if is_vacant and ended_by and len(reviewers) > 1:
        reviewers.pop(ended_by, None)
    return list(reviewers.values())


def activate_claim(
    context: Context, organisation: Organisation, claim: AuthorityClaim, entry_hash: str
) -> None:
    """Give the claimant the claimed authority, then run `handle_authority_change`."""
    context.store.authority_claims.activate(claim, context.now)
    handle_authority_change(context, organisation, claim, entry_hash)


def handle_authority_change(
    context: Context, organisation: Organisation, claim: AuthorityClaim, entry_hash: str
) -> None:
    """Schedule the claimant's expiry warning and assign the vote if nobody has it.

    `entry_hash`, the journal entry of the change, is the key of any notices sent.
    """
    holder = context.store.mandates.get_holder(claim.representative_id)
    schedule_expiry_warning(context, holder)
    representatives = context.store.organisations.list_representatives(organisation.id)
    acting = [person for person in representatives if not person.is_contact]
    if acting and not any(person.is_voting for person in acting):
        reassign_vacant_vote(context, organisation, entry_hash)
        revoke_unaccepted_access(context, organisation, holder.id)


def send_expiry_warning(job: JobContext) -> None:
    """Warn that a power of attorney is about to expire, and schedule the next warning.

    The holder (`job.key` is their representative id), the head and the voting representative are
    notified. In quiet hours the job is postponed.
    """
    holder = job.store.mandates.find_holder(int(job.key))
    valid_until = holder.authority.valid_until if holder else None
    if holder is None or valid_until is None or valid_until < job.today:
        return
    if job.app.calendar.is_quiet(job.now):
        due_at = job.app.calendar.next_working_day_at(rules.EXPIRY_WARNING_TIME, after=job.now)
        job.store.jobs.schedule(EXPIRY_WARNING_JOB, job.key, due_at)
        return
    organisation = job.store.organisations.get(holder.organisation_id)
    if organisation.is_confirmed and rules.is_expiring(holder.authority, job.today):
        _notify_of_expiry(job, organisation, holder)
    schedule_expiry_warning(job, holder)


def _notify_of_expiry(job: JobContext, organisation: Organisation, holder: Representative) -> None:
    valid_until = holder.authority.valid_until or job.today
    stage = "last" if rules.is_last_warning(valid_until, job.today, job.app.calendar) else "first"
    key = f"{holder.id}:{valid_until}:{stage}"
    job.notify(holder, views.expiry_notice(organisation, holder), kind=EXPIRY_WARNING_JOB, key=key)
    representatives = job.store.organisations.list_representatives(organisation.id)
    signatories = [
        person
        for person in representatives
        if person.id != holder.id and (person.is_voting or person.authority.is_head)
    ]
    notice = views.colleague_expiry_notice(organisation, holder)
    job.notify_all(
        signatories, notice, kind=EXPIRY_WARNING_JOB, key=key, mentions_id=holder.person_id
    )


def is_expiry_warning_current(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the mandate is current and still has the expiry date warned about.

    `key` is `<representative id>:<date>:<first or last>`.
    """
    holder = context.store.mandates.find_holder(id_from_key(key))
    return holder is not None and str(holder.authority.valid_until) == key.split(":")[1]
