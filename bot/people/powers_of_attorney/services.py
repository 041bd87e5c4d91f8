"""A power of attorney ends, and people hear of it in time; a contact's word begins to count."""

from __future__ import annotations

from bot.people.organisations.rules import Basis, Organisation, Representative
from bot.people.organisations.services import pass_vote_on
from bot.people.powers_of_attorney import rules, views
from bot.people.powers_of_attorney.rules import Power
from bot.quiet_hours import is_open, next_at
from bot.ui.feature import subject_of
from bot.ui.request import Due, Occasion

ENDS = "power ends"
HOLDS = "power holds"


def watch(occasion: Occasion, holder: Representative) -> None:
    """Let people hear in time that a power of attorney ends."""
    until = holder.authority.valid_until
    at = rules.next_warning(until, occasion.now, occasion.house.zone) if until else None
    if at is not None:
        occasion.store.due_work.schedule(ENDS, str(holder.id), at)


def begin(occasion: Occasion, organisation: Organisation, power: Power, link: str) -> None:
    """Let somebody act by what they stated; where nobody votes for the organisation, they do."""
    occasion.store.powers.begin(power, occasion.now)
    follow(occasion, organisation, power, link)


def follow(occasion: Occasion, organisation: Organisation, power: Power, link: str) -> None:
    """Put in order what depends on by whom an organisation is represented now."""
    holder = occasion.store.mandates.get_holder(power.representative_id)
    watch(occasion, holder)
    team = occasion.store.organisations.list_representatives(organisation.id)
    acting = [one for one in team if one.authority.basis is not Basis.CONTACT]
    if acting and not any(one.is_voting for one in acting):
        pass_vote_on(occasion, organisation, link)


def let_hold(due: Due) -> None:
    """Let the word of a contact count that nobody has checked in a day."""
    power = due.store.powers.get(int(due.about))
    holder = due.store.mandates.find_holder(power.representative_id)
    if holder is None or power.settled_at is not None or power.began_at is not None:
        return
    organisation = due.store.organisations.get(holder.organisation_id)
    link = due.enter("power holds", organisation=organisation.id, power=power.id)
    begin(due, organisation, power, link)
    due.tell(holder, views.holds_now(organisation), kind=HOLDS, about=link)


def warn_of_end(due: Due) -> None:
    """Tell a representative, and whoever can sign another one, that a power of attorney ends."""
    holder = due.store.mandates.find_holder(int(due.about))
    until = holder.authority.valid_until if holder else None
    if holder is None or until is None or until < due.today:
        return
    if not is_open(due.now, due.house.zone):
        at = next_at(rules.WARNED_AT, due.now, due.house.zone)
        due.store.due_work.schedule(ENDS, due.about, at)
        return
    organisation = due.store.organisations.get(holder.organisation_id)
    if organisation.is_confirmed and rules.is_ending(holder.authority, due.today):
        _warn(due, organisation, holder)
    watch(due, holder)


def _warn(due: Due, organisation: Organisation, holder: Representative) -> None:
    until = holder.authority.valid_until or due.today
    which = "last" if rules.is_last_warning(until, due.today) else "first"
    about = f"{holder.id}:{until}:{which}"
    due.tell(holder, views.ends(organisation, holder), kind=ENDS, about=about)
    team = due.store.organisations.list_representatives(organisation.id)
    signs = [one for one in team if one.is_voting or one.authority.is_head]
    said = views.colleague_ends(organisation, holder)
    due.tell_all(signs, said, kind=ENDS, about=about, of=holder.person_id, but=holder.person_id)


def ends_still(occasion: Occasion, _person_id: int, about: str) -> bool:
    """Tell whether no other power of attorney has come meanwhile."""
    holder = occasion.store.mandates.find_holder(subject_of(about))
    return holder is not None and str(holder.authority.valid_until) == about.split(":")[1]
