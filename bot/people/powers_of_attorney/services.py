"""Putting authority claims into effect, and warning that powers of attorney expire."""

from __future__ import annotations

from bot.people.organisations.rules import Basis, Organisation, Representative
from bot.people.organisations.services import pass_vote_on
from bot.people.powers_of_attorney import rules, views
from bot.people.powers_of_attorney.rules import Power
from bot.quiet_hours import is_open, next_at
from bot.ui.feature import id_from_key
from bot.ui.request import Context, JobContext

ENDS = "power ends"
"""Stored kind of both the job and its message."""
HOLDS = "power holds"
"""Stored kind of both the job and its message."""


def watch(context: Context, holder: Representative) -> None:
    """Schedule the next warning about the holder's power of attorney, if one is left."""
    until = holder.authority.valid_until
    at = rules.next_warning(until, context.now, context.app.zone) if until else None
    if at is not None:
        context.store.jobs.schedule(ENDS, str(holder.id), at)


def begin(context: Context, organisation: Organisation, power: Power, link: str) -> None:
    """Give the claimant the claimed authority, then run `handle_authority_change`."""
    context.store.powers.begin(power, context.now)
    follow(context, organisation, power, link)


def follow(context: Context, organisation: Organisation, power: Power, link: str) -> None:
    """Schedule the claimant's expiry warning and assign the vote if nobody has it.

    `entry_hash`, the journal entry of the change, is the key of any notices sent.
    """
    holder = context.store.mandates.get_holder(power.representative_id)
    watch(context, holder)
    team = context.store.organisations.list_representatives(organisation.id)
    acting = [one for one in team if one.authority.basis is not Basis.CONTACT]
    if acting and not any(one.is_voting for one in acting):
        pass_vote_on(context, organisation, link)


def let_hold(job: JobContext) -> None:
    """Put a contact's claim into effect after a day without review, and notify them.

    Does nothing if the claim is no longer pending or already applies, or the mandate has ended.
    """
    power = job.store.powers.get(int(job.key))
    holder = job.store.mandates.find_holder(power.representative_id)
    if holder is None or power.settled_at is not None or power.began_at is not None:
        return
    organisation = job.store.organisations.get(holder.organisation_id)
    link = job.audit("power holds", organisation=organisation.id, power=power.id)
    begin(job, organisation, power, link)
    job.notify(holder, views.holds_now(organisation), kind=HOLDS, key=link)


def warn_of_end(job: JobContext) -> None:
    """Warn that a power of attorney is about to expire, and schedule the next warning.

    The holder (`job.key` is their representative id), the head and the voting representative are
    notified. In quiet hours the job is postponed.
    """
    holder = job.store.mandates.find_holder(int(job.key))
    until = holder.authority.valid_until if holder else None
    if holder is None or until is None or until < job.today:
        return
    if not is_open(job.now, job.app.zone):
        at = next_at(rules.WARNED_AT, job.now, job.app.zone)
        job.store.jobs.schedule(ENDS, job.key, at)
        return
    organisation = job.store.organisations.get(holder.organisation_id)
    if organisation.is_confirmed and rules.is_ending(holder.authority, job.today):
        _warn(job, organisation, holder)
    watch(job, holder)


def _warn(job: JobContext, organisation: Organisation, holder: Representative) -> None:
    until = holder.authority.valid_until or job.today
    which = "last" if rules.is_last_warning(until, job.today) else "first"
    about = f"{holder.id}:{until}:{which}"
    job.notify(holder, views.ends(organisation, holder), kind=ENDS, key=about)
    team = job.store.organisations.list_representatives(organisation.id)
    signs = [one for one in team if one.is_voting or one.authority.is_head]
    said = views.colleague_ends(organisation, holder)
    job.notify_all(
        signs, said, kind=ENDS, key=about, mentions_id=holder.person_id, exclude_id=holder.person_id
    )


def ends_still(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the mandate is current and still has the expiry date warned about.

    `key` is `<representative id>:<date>:<first or last>`.
    """
    holder = context.store.mandates.find_holder(id_from_key(key))
    return holder is not None and str(holder.authority.valid_until) == key.split(":")[1]
