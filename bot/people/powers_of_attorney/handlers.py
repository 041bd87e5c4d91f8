"""Submitting and reviewing authority claims, and listing expiring powers of attorney."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, time

from bot.home.menu.services import with_what_awaits
from bot.people import callbacks
from bot.people.applications.rules import authority_of
from bot.people.organisations.handlers import open_mine
from bot.people.organisations.rules import Basis, Organisation, Representative
from bot.people.powers_of_attorney import rules, views
from bot.people.powers_of_attorney.forms import POWER, REFUSAL
from bot.people.powers_of_attorney.rules import Power
from bot.people.powers_of_attorney.services import (
    ENDS,
    HOLDS,
    begin,
    ends_still,
    follow,
    let_hold,
    warn_of_end,
)
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, PersonalData, Route, Task, always_send, id_from_key
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.permissions import Permission, Role
from bot.ui.request import Context, Recipient, Request
from bot.ui.screen import Screen

OnPower = callbacks.OpenPower | callbacks.AcceptPower | callbacks.RefusePower


def state(request: Request, callback: callbacks.StatePower) -> Screen:
    """Open the form in which the user states their authority to act for an organisation.

    Someone who already acts under a power of attorney is only asked for the new one.
    """
    own = _own_at(request, callback.organisation_id)
    begun = request.store.drafts.find(request.actor.id, POWER.name, own.id)
    is_deputy = own.authority.basis is Basis.PROXY and begun is None
    answers = {"basis": str(Basis.PROXY)} if is_deputy else None
    return open_form(request, POWER, subject=own.id, answers=answers)


def _own_at(request: Request, organisation_id: int) -> Representative:
    team = request.store.organisations.list_representatives(organisation_id)
    own = next((one for one in team if one.person_id == request.actor.id), None)
    if own is None:
        raise Refusal("organisation-none")
    return own


def _own(request: Request, representative_id: int) -> Representative:
    holder = request.store.mandates.get_holder(representative_id)
    if holder.person_id != request.actor.id:
        raise Refusal("organisation-none")
    return holder


def submit(request: Request, draft: Draft) -> Screen:
    """Save and journal the user's authority claim, and notify its reviewers.

    It takes effect now, after a day or only on acceptance: see `rules.unreviewed_effective_at`.
    """
    own, store = _own(request, draft.subject), request.store
    organisation = store.organisations.get(own.organisation_id)
    team = store.organisations.list_representatives(organisation.id)
    from_ = rules.holds_from(own, team, request.now)
    stated = authority_of(draft.answers)
    power = store.powers.state(own.id, stated, now=request.now, holds_from=from_)
    link = request.audit("power stated", organisation=organisation.id, power=power.id)
    if from_ == request.now:
        begin(request, organisation, power, link)
    elif from_ is not None:
        store.jobs.schedule(HOLDS, str(power.id), from_)
    _ask_to_check(request, organisation, own, power)
    said = views.sent(organisation, store.powers.get(power.id))
    if from_ == request.now:
        said = with_what_awaits(request, organisation.id, said)
    return request.give_receipt(said, key=link)


def _ask_to_check(
    request: Request, organisation: Organisation, own: Representative, power: Power
) -> None:
    team = request.store.organisations.list_representatives(organisation.id)
    organisers = {each.person_id for each in request.store.organisers.list_all()}
    people: list[Recipient] = [*request.store.organisers.list_all(), *team]
    checkers = {
        each.person_id: each
        for each in people
        if rules.may_check(
            team, own.person_id, each.person_id, is_organiser=each.person_id in organisers
        )
    }
    shown = views.card(organisation, own, request.store.powers.get(power.id))
    asked = replace(shown, live=callbacks.OpenPower(power.id))
    about = str(power.id)
    request.notify_all(checkers.values(), asked, kind="power", key=about, mentions_id=own.person_id)


def open_power(request: Request, callback: OnPower) -> Screen:
    return show_power(request, callback.power_id)


def show_power(request: Request, power_id: int) -> Screen:
    power, holder = _to_see(request, power_id)
    return views.card(request.store.organisations.get(holder.organisation_id), holder, power)


def open_scan(request: Request, callback: callbacks.OpenPowerScan) -> Screen:
    """Send a reviewer the scanned power of attorney; refuse if the claim has none."""
    power, _ = _to_see(request, callback.power_id)
    if not power.stated.scan:
        raise Refusal("power-none")
    return views.scan(power)


def _to_see(request: Request, power_id: int) -> tuple[Power, Representative]:
    power = request.store.powers.get(power_id)
    holder = request.store.mandates.get_holder(power.representative_id)
    team = request.store.organisations.list_representatives(holder.organisation_id)
    is_organiser = Role.ORGANISER in request.actor.roles
    if not rules.may_check(team, holder.person_id, request.actor.id, is_organiser=is_organiser):
        raise Refusal("power-not-yours")
    return power, holder


def accept(request: Request, callback: callbacks.AcceptPower) -> Screen:
    """Put a claim into effect as verified by the user, and notify the claimant."""
    power, holder = _to_see(request, callback.power_id)
    organisation = request.store.organisations.get(holder.organisation_id)
    link = _settle(request, power, organisation, is_accepted=True)
    follow(request, organisation, power, link)
    request.notify(holder, views.accepted(organisation, power), kind="power checked", key=link)
    return show_power(request, power.id)


def _settle(
    request: Request,
    power: Power,
    organisation: Organisation,
    *,
    is_accepted: bool,
    reason: str = "",
) -> str:
    """Save and journal the decision, and return the hash of the journal entry."""
    rules.check_is_open(power)
    by, settle = request.actor.id, request.store.powers.settle
    settle(power, is_accepted=is_accepted, by=by, now=request.now, reason=reason)
    request.refresh_live_cards(callbacks.OpenPower(power.id))
    act = "power checked" if is_accepted else "power refused"
    return request.audit(act, organisation=organisation.id, power=power.id)


def ask_why(request: Request, callback: callbacks.RefusePower) -> Screen:
    return open_form(request, REFUSAL, subject=_open(request, callback.power_id).id)


def _open(request: Request, power_id: int) -> Power:
    power, _ = _to_see(request, power_id)
    rules.check_is_open(power)
    return power


def refuse(request: Request, draft: Draft) -> Screen:
    """Reject a claim, restore the previous authority and send the claimant the reason."""
    power, holder = _to_see(request, draft.subject)
    organisation = request.store.organisations.get(holder.organisation_id)
    link = _settle(request, power, organisation, is_accepted=False, reason=draft.answers["text"])
    follow(request, organisation, power, link)
    told = views.refused(organisation, request.store.powers.get(power.id))
    request.notify(holder, told, kind="power checked", key=link)
    return show_power(request, power.id)


def open_ending(request: Request, _callback: callbacks.OpenEnding) -> Screen:
    """List up to 24 powers of attorney that have expired or expire within 14 days."""
    get, holder = request.store.organisations.get, request.store.mandates.get_holder
    ids = request.store.powers.list_ending(request.today + rules.WARNED_BEFORE)
    found = [(get(one.organisation_id), one) for one in map(holder, ids[:_MOST])]
    return views.ending(found, today=request.today)


_MOST = 24


def list_waiting(request: Request) -> list[Task]:
    """Return tasks for the user's missing or expiring authority and for claims to review.

    Organisers also get one task that counts all expiring powers of attorney.
    """
    return [*_own_rows(request), *_rows_to_check(request), *_rows_of_organisers(request)]


def _own_rows(request: Request) -> list[Task]:
    rows = []
    for organisation in request.store.organisations.list_of(request.actor.id):
        own = _own_at(request, organisation.id)
        if not organisation.is_confirmed or own.is_unchecked:
            continue
        if own.authority.basis is Basis.CONTACT:
            rows.append(views.own_missing(organisation))
        elif rules.is_ending(own.authority, request.today) and own.authority.valid_until:
            zone = request.app.zone
            until = datetime.combine(own.authority.valid_until, time(23, 59), tzinfo=zone)
            rows.append(views.own_ending(organisation, until))
    return rows


def _rows_to_check(request: Request) -> list[Task]:
    rows = []
    for power in request.store.powers.list_open():
        holder = request.store.mandates.get_holder(power.representative_id)
        team = request.store.organisations.list_representatives(holder.organisation_id)
        is_organiser = Role.ORGANISER in request.actor.roles
        if rules.may_check(team, holder.person_id, request.actor.id, is_organiser=is_organiser):
            rows.append(views.to_check(holder, power))
    return rows


def _rows_of_organisers(request: Request) -> list[Task]:
    if not request.may(Permission.EXCLUDE):
        return []
    many = len(request.store.powers.list_ending(request.today + rules.WARNED_BEFORE))
    return [views.some_end(many)] if many else []


def is_unchecked(context: Context, _person_id: int, key: str) -> bool:
    return context.store.powers.get(id_from_key(key)).settled_at is None


def show_mine(request: Request, _representative_id: int) -> Screen:
    return open_mine(request, callbacks.OpenMine())


def list_own(request: Request) -> PersonalData:
    found = request.store.powers.list_of(request.actor.id)
    return PersonalData("kept-powers", [views.own(each) for each in found])


FEATURE = Feature(
    routes=(
        Route(callbacks.StatePower, state, Permission.SEE_OWN_ORGANISATION, has_side_effects=True),
        Route(callbacks.OpenPower, open_power, Permission.ADMIT_REPRESENTATIVES),
        Route(callbacks.OpenPowerScan, open_scan, Permission.ADMIT_REPRESENTATIVES),
        Route(
            callbacks.AcceptPower,
            accept,
            Permission.ADMIT_REPRESENTATIVES,
            refresh=open_power,
            edit_in_place=True,
        ),
        Route(callbacks.RefusePower, ask_why, Permission.ADMIT_REPRESENTATIVES, refresh=open_power),
        Route(callbacks.OpenEnding, open_ending, Permission.EXCLUDE),
    ),
    forms=(
        FormRoute(POWER, Permission.SEE_OWN_ORGANISATION, submit, show_mine, precondition=_own),
        FormRoute(
            REFUSAL, Permission.ADMIT_REPRESENTATIVES, refuse, show_power, precondition=_open
        ),
    ),
    jobs={ENDS: warn_of_end, HOLDS: let_hold},
    tasks=(list_waiting,),
    personal_data=(list_own,),
    before_send={
        "power": is_unchecked,
        "power checked": always_send,
        ENDS: ends_still,
        HOLDS: always_send,
    },
)
