"""Ending somebody's mandate, with a reason that everybody concerned reads, and giving it back."""

from __future__ import annotations

from dataclasses import replace

from bot.people.details.views import details_button, their_details_button
from bot.people.mandates import views
from bot.people.mandates.forms import REASON
from bot.people.mandates.rules import EndedMandate, may_change
from bot.people.organisations.due_work import pass_vote_on
from bot.people.organisations.rules import Organisation, Representative
from bot.people.organisations.views import OpenMandate
from bot.people.powers.views import OpenPower, state_button
from bot.refusal import Refusal
from bot.ui.access import Action, Role
from bot.ui.feature import Feature, FormRoute, Kept, Route, always
from bot.ui.forms.engine import Draft
from bot.ui.forms.filling import open_form
from bot.ui.request import Addressee, Request
from bot.ui.screen import Button, Screen, Text


def open_mandate(request: Request, press: OpenMandate | views.EndMandate) -> Screen:
    return show_mandate(request, press.representative_id)


def show_mandate(request: Request, representative_id: int) -> Screen:
    """Show a representative to organisers and colleagues, with what they may do."""
    organisations = request.store.organisations
    holder = request.store.mandates.get_holder(representative_id)
    organisation = organisations.get(holder.organisation_id)
    own = next((r for r in _team(request, holder) if r.person_id == request.actor.id), None)
    if own is None and not _is_organiser(request):
        raise Refusal("mandate-not-yours")
    return views.mandate(
        organisation,
        holder,
        [o for o in organisations.list_of(holder.person_id) if o != organisation],
        today=request.today,
        is_colleague=own is not None,
        verifier=request.store.powers.find_verifier(holder.id),
        acts=_own_acts(holder) if own == holder else _acts(request, organisation, holder, own),
    )


def _own_acts(own: Representative) -> list[list[Button]]:
    """Return what people may correct about themselves."""
    return [[details_button(own.id)], [state_button(own.organisation_id, own.authority.basis)]]


def _acts(
    request: Request,
    organisation: Organisation,
    holder: Representative,
    own: Representative | None,
) -> list[list[Button]]:
    """Return what this reader may do about somebody else's mandate."""
    may_change = _may_change(request, holder)
    power = request.store.powers.find_open(holder.id) if may_change else None
    check = [Button(Text("desk-power-open"), OpenPower(power.id))] if power else []
    has_vote = organisation.votes and own is not None and own.is_voting
    hand_over = [views.hand_over_button(holder)] if has_vote else []
    correct = [their_details_button(holder.id)] if own is None else []
    return [check, hand_over, correct, [views.end_button(holder)] if may_change else []]


def ask_why(request: Request, press: views.EndMandate) -> Screen:
    holder = _to_end(request, press.representative_id)
    organisation = request.store.organisations.get(holder.organisation_id)
    asked = open_form(request, REASON, subject=holder.id)
    return replace(asked, paragraphs=(views.whose(organisation, holder), *asked.paragraphs))


def warn_of_end(request: Request, draft: Draft) -> Text:
    holder = request.store.mandates.get_holder(draft.subject)
    organisation = request.store.organisations.get(holder.organisation_id)
    left = [one for one in _team(request, holder) if one != holder]
    return views.sure_to_end(organisation, holder, left, reason=draft.answers["text"])


def end_mandate(request: Request, draft: Draft) -> Screen:
    """End a mandate at once: its holder, the colleagues and all organisers are told why."""
    mandates, reason = request.store.mandates, draft.answers["text"]
    holder = _to_end(request, draft.subject)
    number = mandates.end(holder, by=request.actor.id, reason=reason, now=request.now)
    link = request.enter("mandate ended", organisation=holder.organisation_id, person=holder.ref)
    organisation = request.store.organisations.get(holder.organisation_id)
    pass_vote_on(request, organisation, link)
    _tell_of_end(request, organisation, mandates.get(number), link)
    return views.ended(organisation, mandates.get(number), may_give_back=True)


def _tell_of_end(
    request: Request, organisation: Organisation, ended: EndedMandate, link: str
) -> None:
    """Tell everybody concerned; organisers and the main representative can undo it."""
    team, person = _team(request, ended), ended.person_id
    undoers: list[Addressee] = [
        *(r for r in team if r.is_voting),
        *request.store.organisers.list_all(),
    ]
    for people, may_give_back in ((undoers, True), (team, False)):
        request.tell_all(
            [one for one in people if one.person_id != person],
            views.ended(organisation, ended, may_give_back=may_give_back),
            kind="mandate ended",
            about=link,
            of=person,
            but=request.actor.id,
        )
    said = views.your_mandate_ended(organisation, ended)
    request.tell(ended, said, kind="mandate ended", about=link)


def open_ended(request: Request, press: views.GiveBack) -> Screen:
    """Show what has become of a mandate that was ended, to organisers and colleagues only."""
    ended = request.store.mandates.get(press.ended_id)
    is_colleague = any(r.person_id == request.actor.id for r in _team(request, ended))
    if not is_colleague and not _is_organiser(request):
        raise Refusal("mandate-not-yours")
    organisation = request.store.organisations.get(ended.organisation_id)
    if ended.given_back_at is not None:
        return views.given_back(organisation, ended)
    return views.ended(organisation, ended, may_give_back=_may_change(request, ended))


def give_back(request: Request, press: views.GiveBack) -> Screen:
    """Let an ended mandate hold again, with its vote."""
    ended = request.store.mandates.get(press.ended_id)
    _check_may_change(request, ended)
    if not request.store.mandates.give_back(ended, by=request.actor.id, now=request.now):
        raise Refusal("mandate-not-ended")
    organisation = request.store.organisations.get(ended.organisation_id)
    link = request.enter("mandate given back", organisation=organisation.id, mandate=ended.id)
    said, person = views.given_back(organisation, ended), ended.person_id
    request.tell_concerned(organisation.id, said, kind="mandate back", about=link, of=person)
    return said


def _to_end(request: Request, representative_id: int) -> Representative:
    holder = request.store.mandates.get_holder(representative_id)
    _check_may_change(request, holder)
    return holder


def _check_may_change(request: Request, mandate: Representative | EndedMandate) -> None:
    if not _may_change(request, mandate):
        raise Refusal("mandate-not-yours")


def _may_change(request: Request, mandate: Representative | EndedMandate) -> bool:
    team, actor = _team(request, mandate), request.actor.id
    return may_change(team, mandate.person_id, actor, is_organiser=_is_organiser(request))


def _team(request: Request, mandate: Representative | EndedMandate) -> list[Representative]:
    return request.store.organisations.list_representatives(mandate.organisation_id)


def _is_organiser(request: Request) -> bool:
    return Role.ORGANISER in request.actor.roles


def list_own(request: Request) -> Kept:
    """Return which mandates of the person were ended, and why."""
    ended = request.store.mandates.list_ended_of(request.actor.id)
    return Kept("kept-mandates", [Text("kept-mandate", each) for each in ended])


FEATURE = Feature(
    routes=(
        Route(OpenMandate, open_mandate, Action.ADMIT_REPRESENTATIVES),
        Route(views.EndMandate, ask_why, Action.ADMIT_REPRESENTATIVES, fresh=open_mandate),
        Route(views.GiveBack, give_back, Action.ADMIT_REPRESENTATIVES, fresh=open_ended),
    ),
    forms=(
        FormRoute(
            REASON,
            Action.ADMIT_REPRESENTATIVES,
            end_mandate,
            show_mandate,
            warns=warn_of_end,
            allows=_to_end,
        ),
    ),
    before_send={"mandate ended": always, "mandate back": always, "organisation entrusted": always},
    personal_data=(list_own,),
)
