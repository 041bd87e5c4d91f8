"""Editing representatives' details, ending and restoring mandates, and vote handovers."""

from __future__ import annotations

from dataclasses import replace

from bot.people import callbacks
from bot.people.organisations.handlers import colleague_of, open_mine, open_representatives
from bot.people.organisations.rules import (
    Detail,
    Line,
    Organisation,
    Representative,
    check_may_hand_over,
)
from bot.people.organisations.services import pass_vote_on
from bot.people.organisations.views import heading, sure_to_hand_over, vote_handed_over
from bot.people.powers_of_attorney.views import state_button
from bot.people.representatives import rules, views
from bot.people.representatives.forms import DETAIL, REASON, read
from bot.people.representatives.rules import EndedMandate, Handover, may_change
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, PersonalData, Route, Task, always_send, id_from_key
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.permissions import Permission, Role
from bot.ui.request import Context, Recipient, Request
from bot.ui.screen import Button, Screen, Text

OnOffer = callbacks.OpenOffer | callbacks.TakeVote | callbacks.DeclineVote | callbacks.TakeOfferBack


def correct_details(request: Request, callback: callbacks.CorrectDetails) -> Screen:
    """Ask which of a representative's details to edit, among those the user may edit."""
    return views.details_of(*_to_correct(request, callback.representative_id))


def correct_detail(request: Request, callback: callbacks.CorrectDetail) -> Screen:
    """Open the form for one of a representative's details, showing its current value."""
    holder = _to_say(request, callback.representative_id, callback.detail)
    written = views.written(callback.detail, holder)
    now = request.app.renderer.texts.plain(written, request.language)
    given = {"text": now} if now else None
    asked = open_form(request, DETAIL, subject=Line(holder.id, callback.detail).number, given=given)
    return replace(asked, paragraphs=(heading(callback.detail), *asked.paragraphs))


def check_detail(_request: Request, draft: Draft, text: str) -> None:
    """Raise Refusal if the text is not valid for the detail that the draft edits."""
    read(Detail(Line.of_number(draft.subject).of), text)


def submit_detail(request: Request, draft: Draft) -> Screen:
    """Save a representative's name, position, phone or email, without any approval.

    An edit by someone else is journalled, and the representative is notified.
    """
    line = Line.of_number(draft.subject)
    detail = Detail(line.of)
    holder, value = _to_say(request, line.id, detail), read(detail, draft.answers["text"])
    if detail is Detail.NAME:
        request.store.people.rename(holder.person_id, value)
    else:
        request.store.amendments.correct_details(holder, {str(detail): value})
    is_own = holder.person_id == request.actor.id
    if not is_own:
        _tell(request, holder, detail, value)
    shown = show_mandate(request, holder.id)
    return replace(shown, paragraphs=(views.done(is_own=is_own), *shown.paragraphs))


def _tell(request: Request, holder: Representative, detail: Detail, value: str) -> None:
    """Journal an organiser's edit and notify the person, if they have an account."""
    where = holder.organisation_id
    link = request.audit("details corrected", organisation=where, person=holder.ref)
    if request.store.people.list_identities(holder.person_id):
        said = views.corrected_by_organiser(holder, detail, value)
        request.notify(holder, said, kind="details corrected", key=link)


def show_person(request: Request, number: int) -> Screen:
    """Show the representative whose id is packed in the detail form's `draft_subject`."""
    return show_mandate(request, Line.of_number(number).id)


def _allows(request: Request, number: int) -> None:
    line = Line.of_number(number)
    _to_say(request, line.id, Detail(line.of))


def _to_say(request: Request, representative_id: int, detail: Detail) -> Representative:
    holder, details = _to_correct(request, representative_id)
    rules.check_may_say(detail, details)
    return holder


def _to_correct(
    request: Request, representative_id: int
) -> tuple[Representative, tuple[Detail, ...]]:
    holder = request.store.mandates.get_holder(representative_id)
    team = request.store.organisations.list_representatives(holder.organisation_id)
    is_organiser = Role.ORGANISER in request.actor.roles
    return holder, rules.details_for(team, holder, request.actor.id, is_organiser=is_organiser)


def open_mandate(
    request: Request, callback: callbacks.OpenMandate | callbacks.EndMandate
) -> Screen:
    return show_mandate(request, callback.representative_id)


def show_mandate(request: Request, representative_id: int) -> Screen:
    """Show a representative's card with the actions available to the user.

    Raises:
        Refusal: If the mandate has ended, or the user is neither an organiser nor of the same
            organisation.
    """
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
    return [
        [views.details_button(own.id)],
        [state_button(own.organisation_id, own.authority.basis)],
    ]


def _acts(
    request: Request,
    organisation: Organisation,
    holder: Representative,
    own: Representative | None,
) -> list[list[Button]]:
    may_change = _may_change(request, holder)
    power = request.store.powers.find_open(holder.id) if may_change else None
    check = [Button(Text("desk-power-open"), callbacks.OpenPower(power.id))] if power else []
    has_vote = organisation.votes and own is not None and own.is_voting
    hand_over = [views.hand_over_button(holder)] if has_vote else []
    correct = [views.their_details_button(holder.id)] if own is None else []
    return [check, hand_over, correct, [views.end_button(holder)] if may_change else []]


def ask_why(request: Request, callback: callbacks.EndMandate) -> Screen:
    """Open the form that asks for the reason for ending a mandate."""
    holder = _to_end(request, callback.representative_id)
    organisation = request.store.organisations.get(holder.organisation_id)
    asked = open_form(request, REASON, subject=holder.id)
    return replace(asked, paragraphs=(views.whose(organisation, holder), *asked.paragraphs))


def warn_of_end(request: Request, draft: Draft) -> Text:
    """Return the form's warning: whose mandate ends, why, and who acts or votes after."""
    holder = request.store.mandates.get_holder(draft.subject)
    organisation = request.store.organisations.get(holder.organisation_id)
    left = [one for one in _team(request, holder) if one != holder]
    return views.sure_to_end(organisation, holder, left, reason=draft.answers["text"])


def end_mandate(request: Request, draft: Draft) -> Screen:
    """End a mandate immediately, passing its vote to a colleague, and journal it.

    The holder, their colleagues and the organisers are notified of the reason.
    """
    mandates, reason = request.store.mandates, draft.answers["text"]
    holder = _to_end(request, draft.subject)
    number = mandates.end(holder, by=request.actor.id, reason=reason, now=request.now)
    link = request.audit("mandate ended", organisation=holder.organisation_id, person=holder.ref)
    organisation = request.store.organisations.get(holder.organisation_id)
    pass_vote_on(request, organisation, link)
    _tell_of_end(request, organisation, mandates.get(number), link)
    return views.ended(organisation, mandates.get(number), may_give_back=True)


def _tell_of_end(
    request: Request, organisation: Organisation, ended: EndedMandate, link: str
) -> None:
    """Notify all concerned. Organisers and the voting representative get an undo button."""
    team, person = _team(request, ended), ended.person_id
    undoers: list[Recipient] = [
        *(r for r in team if r.is_voting),
        *request.store.organisers.list_all(),
    ]
    for people, may_give_back in ((undoers, True), (team, False)):
        request.notify_all(
            [one for one in people if one.person_id != person],
            views.ended(organisation, ended, may_give_back=may_give_back),
            kind="mandate ended",
            key=link,
            mentions_id=person,
            exclude_id=request.actor.id,
        )
    said = views.your_mandate_ended(organisation, ended)
    request.notify(ended, said, kind="mandate ended", key=link)


def open_ended(request: Request, callback: callbacks.GiveBack) -> Screen:
    """Show why a mandate ended, or that it was restored, to organisers and colleagues."""
    ended = request.store.mandates.get(callback.ended_id)
    is_colleague = any(r.person_id == request.actor.id for r in _team(request, ended))
    if not is_colleague and not _is_organiser(request):
        raise Refusal("mandate-not-yours")
    organisation = request.store.organisations.get(ended.organisation_id)
    if ended.given_back_at is not None:
        return views.given_back(organisation, ended)
    return views.ended(organisation, ended, may_give_back=_may_change(request, ended))


def give_back(request: Request, callback: callbacks.GiveBack) -> Screen:
    """Restore an ended mandate and any vote it had; notify colleagues and organisers."""
    ended = request.store.mandates.get(callback.ended_id)
    _check_may_change(request, ended)
    if not request.store.mandates.give_back(ended, by=request.actor.id, now=request.now):
        raise Refusal("mandate-not-ended")
    organisation = request.store.organisations.get(ended.organisation_id)
    link = request.audit("mandate given back", organisation=organisation.id, mandate=ended.id)
    said, person = views.given_back(organisation, ended), ended.person_id
    request.notify_representatives_and_organisers(
        organisation.id, said, kind="mandate back", key=link, mentions_id=person
    )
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


def list_own(request: Request) -> PersonalData:
    ended = request.store.mandates.list_ended_of(request.actor.id)
    return PersonalData("kept-mandates", [Text("kept-mandate", each) for each in ended])


def ask_to_hand_over(request: Request, callback: callbacks.AskToHandOver) -> Screen:
    """Ask to confirm offering the vote to a colleague, or show the pending offer if any."""
    organisation, colleague = colleague_of(request, callback)
    if handover := request.store.handovers.find_open(organisation.id):
        return views.offered(organisation, handover)
    return sure_to_hand_over(organisation, colleague)


def offer(request: Request, callback: callbacks.HandOver) -> Screen:
    """Offer the organisation's vote to a colleague and notify them.

    The vote does not move until they accept.

    Raises:
        Refusal: If another offer is pending.
    """
    organisation, colleague = colleague_of(request, callback)
    number = request.store.handovers.offer(organisation.id, colleague.id, request.now)
    if number is None:
        raise Refusal("handover-one-waits")
    handover = request.store.handovers.get(number)
    request.audit("vote offered", organisation=organisation.id, to=colleague.ref)
    asked, about = views.asks(organisation, handover), str(number)
    request.notify(colleague, asked, kind="vote offered", key=about, mentions_id=request.actor.id)
    return request.give_receipt(views.offered(organisation, handover), key=f"handover:{number}")


def open_offer(request: Request, callback: OnOffer) -> Screen:
    """Show a pending handover to either party; otherwise show the user's organisation."""
    handover = request.store.handovers.get(callback.handover_id)
    organisation = request.store.organisations.get(handover.organisation_id)
    if handover.settled_at is None and handover.from_person == request.actor.id:
        return views.offered(organisation, handover)
    if handover.settled_at is None and handover.to_person == request.actor.id:
        return views.asks(organisation, handover)
    return open_mine(request, callbacks.OpenMine())


def take(request: Request, callback: callbacks.TakeVote) -> Screen:
    """Make the user the voting representative, journal it and notify their colleagues."""
    handover, organisations = (
        request.store.handovers.get(callback.handover_id),
        request.store.organisations,
    )
    rules.check_may_take(handover, request.actor.id)
    where, giver = handover.organisation_id, handover.from_person
    team = organisations.list_representatives(where)
    taker = check_may_hand_over(team, from_person=giver, to=handover.to_id)
    request.store.handovers.settle(handover.id, is_accepted=True, now=request.now)
    organisations.hand_over_vote(where, from_person=giver, to=taker.id)
    moved = {"from": request.store.people.get(giver).ref, "to": request.actor.ref}
    link = request.audit("vote handed over", organisation=where, **moved)
    said = vote_handed_over(organisations.get(where), taker)
    but = request.actor.id
    request.notify_all(
        team, said, kind="vote handed over", key=link, mentions_id=but, exclude_id=but
    )
    return request.give_receipt(said, key=link)


def decline(request: Request, callback: callbacks.DeclineVote) -> Screen:
    handover = request.store.handovers.get(callback.handover_id)
    rules.check_may_take(handover, request.actor.id)
    return _end(request, handover)


def take_back(request: Request, callback: callbacks.TakeOfferBack) -> Screen:
    handover = request.store.handovers.get(callback.handover_id)
    rules.check_may_take_back(handover, request.actor.id)
    return _end(request, handover)


def _end(request: Request, handover: Handover) -> Screen:
    """Close the offer without moving the vote, and notify the other party."""
    request.store.handovers.settle(handover.id, is_accepted=False, now=request.now)
    organisation = request.store.organisations.get(handover.organisation_id)
    is_giver = handover.from_person == request.actor.id
    said = (views.taken_back if is_giver else views.declined)(organisation, handover)
    other = request.store.people.get(handover.to_person if is_giver else handover.from_person)
    request.notify(
        other, said, kind="vote stays", key=str(handover.id), mentions_id=request.actor.id
    )
    return said


def list_offered(request: Request) -> list[Task]:
    """Return a task for each pending offer of an organisation's vote to the user."""
    mine = request.store.organisations.list_of(request.actor.id)
    found = [(each, request.store.handovers.find_open(each.id)) for each in mine]
    return [views.waits(o, h) for o, h in found if h and h.to_person == request.actor.id]


def is_offered(context: Context, _person_id: int, key: str) -> bool:
    handover = context.store.handovers.get(id_from_key(key))
    return context.store.handovers.find_open(handover.organisation_id) == handover


FEATURE = Feature(
    routes=(
        Route(callbacks.CorrectDetails, correct_details, Permission.CORRECT_CARDS),
        Route(
            callbacks.CorrectDetail,
            correct_detail,
            Permission.CORRECT_CARDS,
            refresh=correct_details,
        ),
        Route(callbacks.OpenMandate, open_mandate, Permission.ADMIT_REPRESENTATIVES),
        Route(
            callbacks.EndMandate, ask_why, Permission.ADMIT_REPRESENTATIVES, refresh=open_mandate
        ),
        Route(callbacks.GiveBack, give_back, Permission.ADMIT_REPRESENTATIVES, refresh=open_ended),
        Route(
            callbacks.AskToHandOver,
            ask_to_hand_over,
            Permission.HAND_OVER,
            refresh=open_representatives,
        ),
        Route(callbacks.HandOver, offer, Permission.HAND_OVER, refresh=open_representatives),
        Route(callbacks.OpenOffer, open_offer, Permission.HAND_OVER),
        Route(callbacks.TakeVote, take, Permission.HAND_OVER, refresh=open_offer),
        Route(callbacks.DeclineVote, decline, Permission.HAND_OVER, refresh=open_offer),
        Route(callbacks.TakeOfferBack, take_back, Permission.HAND_OVER, refresh=open_offer),
    ),
    forms=(
        FormRoute(
            DETAIL,
            Permission.CORRECT_CARDS,
            submit_detail,
            show_person,
            checks={"text": check_detail},
            precondition=_allows,
        ),
        FormRoute(
            REASON,
            Permission.ADMIT_REPRESENTATIVES,
            end_mandate,
            show_mandate,
            warning=warn_of_end,
            precondition=_to_end,
        ),
    ),
    before_send={
        "details corrected": always_send,
        "mandate ended": always_send,
        "mandate back": always_send,
        "organisation entrusted": always_send,
        "vote offered": is_offered,
        "vote stays": always_send,
    },
    personal_data=(list_own,),
    tasks=(list_offered,),
)
