"""An organisation's own card and history, and amendments to its details."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from bot.people import callbacks
from bot.people.applications.views import another_button, my_application
from bot.people.directory.handlers import show_participant
from bot.people.directory.views import partner_buttons
from bot.people.membership.views import leave_button
from bot.people.onboarding.views import invite_button
from bot.people.organisations import rules, views
from bot.people.organisations.forms import CHOICES, FORMS, NEEDS, REFUSAL, form_for, read
from bot.people.organisations.rules import (
    NOTHING,
    OWN,
    Amendment,
    Basis,
    Field,
    Line,
    Organisation,
    Representative,
    value_of,
)
from bot.people.powers_of_attorney.views import state_button
from bot.people.second_approval.rules import Act
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import (
    Command,
    Feature,
    FormRoute,
    MenuEntry,
    PersonalData,
    Route,
    Task,
    always_send,
    id_from_key,
)
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import ask, open_form
from bot.ui.parsing.identifiers import check_ogrn_fits
from bot.ui.permissions import Permission, Role
from bot.ui.request import Context, Recipient, Request
from bot.ui.screen import Button, Screen, Text

REMEMBERED = 10

OnOne = callbacks.OpenAmendment | callbacks.AcceptAmendments | callbacks.Refuse


def open_mine(request: Request, _trigger: Callback | Command) -> Screen:
    """Show the user's organisation, a choice if they have several, or else their application.

    Raises:
        Refusal: If they have neither an organisation nor an application.
    """
    organisations = request.store.organisations.list_of(request.actor.id)
    if len(organisations) > 1:
        return views.several(organisations)
    if organisations:
        return _card(request, organisations[0])
    application = request.store.applications.find_latest_of(request.actor.id)
    if application is None:
        raise Refusal("application-none")
    return my_application(application)


def open_card(request: Request, callback: callbacks.OpenCard | callbacks.TellNeeds) -> Screen:
    """Show an organisation's card; raise Refusal unless the user belongs to it."""
    return _card(request, _mine(request, callback.organisation_id))


def open_representatives(
    request: Request,
    callback: callbacks.OpenRepresentatives | callbacks.AskToHandOver | callbacks.HandOver,
) -> Screen:
    organisation = _mine(request, callback.organisation_id)
    found = request.store.organisations.list_representatives(organisation.id)
    return views.representatives(organisation, found, today=request.today)


def open_history(request: Request, callback: callbacks.OpenHistory) -> Screen:
    """Show the status changes and activity of the user's organisation in time order."""
    organisation = _mine(request, callback.organisation_id)
    turns = rules.turns_of(
        request.store.organisations.list_changes(organisation.id), votes=organisation.votes
    )
    changes = [views.change(one, turn) for one, turn in turns]
    acts = (
        act
        for remember in request.app.features.history
        for act in remember(request, organisation.id)
    )
    return views.history(organisation, sorted([*acts, *changes], key=lambda event: event[0]))


def tell_needs(request: Request, callback: callbacks.TellNeeds) -> Screen:
    """Open the form for what the user's organisation needs from other participants."""
    organisation = _mine(request, callback.organisation_id)
    now = organisation.particulars.needs
    given = {"text": now} if now else None
    return open_form(request, NEEDS, subject=organisation.id, given=given)


def submit_needs(request: Request, draft: Draft) -> Screen:
    """Save the organisation's needs as an amendment that takes effect without review."""
    organisation, needs = _mine(request, draft.subject), draft.answers["text"]
    particulars, by = replace(organisation.particulars, needs=needs), request.actor.id
    told = request.store.amendments.propose(
        organisation.id,
        Field.NEEDS,
        was=organisation.particulars.needs,
        becomes=needs,
        by=by,
        now=request.now,
    )
    request.store.amendments.settle(told.id, is_accepted=True, by=by, now=request.now)
    request.store.organisations.correct(organisation.id, particulars)
    return _card(request, replace(organisation, particulars=particulars))


def show_card(request: Request, organisation_id: int) -> Screen:
    """Show an organisation's card; raise Refusal unless the user belongs to it."""
    return _card(request, _mine(request, organisation_id))


def _card(request: Request, organisation: Organisation) -> Screen:
    found = request.store.organisations.list_representatives(organisation.id)
    proposals = request.store.proposals.list_about(organisation.id)
    awaits_vote = any(proposal.act is Act.VOTE for proposal in proposals)
    waiting = views.waiting(request.store.amendments.list_of(organisation.id))
    return views.card(
        organisation,
        len(found),
        awaits_vote=awaits_vote,
        waiting=waiting,
        acts=_acts(request, organisation, found),
    )


def _acts(
    request: Request, organisation: Organisation, team: list[Representative]
) -> list[list[Button]]:
    own = next(one for one in team if one.person_id == request.actor.id)
    if own.authority.basis is Basis.CONTACT:
        return [[state_button(organisation.id, Basis.CONTACT)]]
    takes_part = organisation.is_confirmed
    invite = [invite_button(organisation.id)] if own.is_voting and takes_part else []
    correct = [views.correct_button(organisation.id)] if takes_part else []
    leave = leave_button(organisation) if own.is_voting else []
    return [invite, *partner_buttons(organisation), correct, [another_button()], leave]


def _mine(request: Request, organisation_id: int) -> Organisation:
    """Return the organisation; raise Refusal unless the user is its representative or contact."""
    mine = request.store.organisations.list_of(request.actor.id)
    organisation = next((o for o in mine if o.id == organisation_id), None)
    if organisation is None:
        raise Refusal("organisation-none")
    return organisation


def colleague_of(
    request: Request, callback: callbacks.AskToHandOver | callbacks.HandOver
) -> tuple[Organisation, Representative]:
    """Return the organisation and the colleague to whom the user wants to hand its vote.

    Raises:
        Refusal: If the user does not hold the vote or the colleague cannot receive it.
    """
    organisation = _mine(request, callback.organisation_id)
    found = request.store.organisations.list_representatives(organisation.id)
    colleague = rules.check_may_hand_over(
        found, from_person=request.actor.id, to=callback.representative_id
    )
    return organisation, colleague


def list_own(request: Request) -> PersonalData:
    """Return the /mydata section with the user's details at each of their organisations."""
    store = request.store.organisations
    acts = [
        views.own(organisation, representative, today=request.today)
        for organisation in store.list_of(request.actor.id)
        for representative in store.list_representatives(organisation.id)
        if representative.person_id == request.actor.id
    ]
    return PersonalData("kept-organisations", acts)


def correct_card(request: Request, callback: callbacks.CorrectCard) -> Screen:
    """Ask which field of an organisation's card to edit."""
    is_over = _is_over(request, callback.organisation_id)
    organisation = request.store.organisations.get(callback.organisation_id)
    return views.lines_of(organisation, is_over=is_over)


def correct_line(request: Request, callback: callbacks.CorrectLine) -> Screen:
    """Show a field's current value and ask for a new one, with buttons or a form."""
    _is_over(request, callback.organisation_id)
    organisation, field = request.store.organisations.get(callback.organisation_id), callback.field
    if field in CHOICES:
        return views.choices_of(organisation, field, CHOICES[field])
    now = value_of(organisation.particulars, field)
    form, subject = form_for(field, now), Line(organisation.id, field).number
    asked = open_form(request, form, subject=subject, given={"text": now} if now else None)
    return _above(views.heading(field), asked)


def show_card_amendments(request: Request, organisation_id: int) -> Screen:
    if _is_over(request, organisation_id):
        return show_participant(request, organisation_id)
    return open_card(request, callbacks.OpenCard(organisation_id))


def show_line(request: Request, number: int) -> Screen:
    return show_card_amendments(request, Line.of_number(number).id)


def _is_over(request: Request, organisation_id: int) -> bool:
    """Refuse users who may not edit the card; return True for an outside organiser."""
    team = request.store.organisations.list_representatives(organisation_id)
    is_organiser = Role.ORGANISER in request.actor.roles
    return rules.check_may_correct(team, request.actor.id, is_organiser=is_organiser)


def _allows(request: Request, number: int) -> None:
    _is_over(request, Line.of_number(number).id)


def check_value(request: Request, draft: Draft, text: str) -> Screen | None:
    """Validate a field's new value; return None if it can be saved.

    If someone else changed the field meanwhile, returns the question again with a warning.

    Raises:
        Refusal: If the value is invalid.
    """
    line = Line.of_number(draft.subject)
    value = _read(request, line.id, Field(line.of), text)
    if overtaken := _overtaken(request, line, value, since=draft.changed_at):
        again = replace(draft, answers={}, step="text")
        return ask(request, again, refusal=overtaken)
    return None


def _read(request: Request, organisation_id: int, field: Field, text: str) -> str:
    """Parse a value; the INN must match the OGRN and belong to no other organisation."""
    value = read(field, text)
    organisation = request.store.organisations.get(organisation_id)
    after = rules.corrected(organisation.particulars, field, value)
    if field in {Field.INN, Field.OGRN}:
        check_ogrn_fits(after.ogrn, after.inn)
        _check_inn_is_free(request, organisation_id, after.inn)
    return value


def _check_inn_is_free(request: Request, organisation_id: int, inn: str) -> None:
    known = request.store.organisations.find_by_inn(inn)
    if known is not None and known.id != organisation_id:
        raise Refusal("amendment-inn-taken", name=known.particulars.short_name)


def _overtaken(
    request: Request, line: Line, value: str, *, since: datetime | None
) -> Refusal | None:
    for each in request.store.amendments.list_of(line.id):
        is_foreign = each.proposed_by != request.actor.id and each.field == line.of
        is_later = since is not None and each.settled_at is not None and each.settled_at > since
        if is_foreign and is_later and each.is_accepted and each.becomes != value:
            return Refusal("amendment-changed-meanwhile", name=each.author, value=each.becomes)
    return None


def submit_correction(request: Request, draft: Draft) -> Screen:
    """Apply a typed field value, or send it to the organisers if it needs review."""
    line = Line.of_number(draft.subject)
    return _correct(request, line.id, Field(line.of), draft.answers["text"])


def set_line(request: Request, callback: callbacks.SetLine) -> Screen:
    """Apply a field value chosen by button, or send it to the organisers if it needs review."""
    if callback.field not in CHOICES:
        raise Refusal("form-choose-button")
    return _correct(request, callback.organisation_id, callback.field, callback.value)


def _correct(request: Request, organisation_id: int, field: Field, text: str) -> Screen:
    """Create an amendment, and apply it unless it needs review and a reviewer exists."""
    is_over = _is_over(request, organisation_id)
    becomes = _read(request, organisation_id, field, text)
    organisation = request.store.organisations.get(organisation_id)
    was = value_of(organisation.particulars, field)
    if was == becomes:
        return _above(Text("amendment-same"), show_card_amendments(request, organisation.id))
    amendment = request.store.amendments.propose(
        organisation.id, field, was=was, becomes=becomes, by=request.actor.id, now=request.now
    )
    if field not in OWN and not is_over and (deciders := _deciders(request, organisation.id)):
        return _ask(request, organisation, amendment, deciders)
    return _count_at_once(request, organisation, amendment, is_over=is_over)


def _deciders(request: Request, organisation_id: int) -> list[Recipient]:
    team = request.store.organisations.list_representatives(organisation_id)
    own = {one.person_id for one in team}
    return [each for each in request.store.organisers.list_all() if each.person_id not in own]


def _ask(
    request: Request,
    organisation: Organisation,
    amendment: Amendment,
    deciders: list[Recipient],
) -> Screen:
    asked = views.card_amendments(organisation, amendment)
    shown = replace(asked, live=callbacks.OpenAmendment(amendment.id))
    about = str(amendment.id)
    request.notify_all(deciders, shown, kind="amendment", key=about, mentions_id=request.actor.id)
    link = request.audit("correction asked", organisation=organisation.id, amendment=amendment.id)
    return request.give_receipt(views.sent(organisation, amendment), key=link)


def _count_at_once(
    request: Request, organisation: Organisation, amendment: Amendment, *, is_over: bool
) -> Screen:
    link = _write(request, organisation, amendment)
    if is_over:
        told = views.done_by_organiser(organisation, amendment)
        request.notify_representatives(organisation.id, told, kind="card corrected", key=link)
    said = views.done(request.store.organisations.get(organisation.id), amendment)
    return views.with_way_back(
        _above(said, show_card_amendments(request, organisation.id)), amendment
    )


def put_back(request: Request, callback: callbacks.PutBack) -> Screen:
    """Restore a field's previous value through a new amendment, which may need review.

    Raises:
        Refusal: If the field has changed again since.
    """
    amendment = request.store.amendments.get(callback.amendment_id)
    organisation = request.store.organisations.get(amendment.organisation_id)
    _is_over(request, organisation.id)
    if value_of(organisation.particulars, amendment.field) != amendment.becomes:
        raise Refusal("amendment-not-last")
    return _correct(request, organisation.id, amendment.field, amendment.was or min(NOTHING))


def _write(request: Request, organisation: Organisation, amendment: Amendment) -> str:
    """Accept an amendment, update its field and return the journal entry's hash."""
    after = rules.corrected(organisation.particulars, amendment.field, amendment.becomes)
    settled = request.store.amendments.settle(
        amendment.id, is_accepted=True, by=request.actor.id, now=request.now
    )
    if not settled:
        rules.check_is_open(request.store.amendments.get(amendment.id))
    request.store.organisations.correct(organisation.id, after)
    return request.audit("card corrected", organisation=organisation.id, amendment=amendment.id)


def _above(said: Text, shown: Screen) -> Screen:
    return replace(shown, paragraphs=(said, *shown.paragraphs))


def open_amendment(request: Request, callback: OnOne) -> Screen:
    return show_amendment(request, callback.amendment_id)


def show_amendment(request: Request, amendment_id: int) -> Screen:
    amendment = request.store.amendments.get(amendment_id)
    return views.card_amendments(
        request.store.organisations.get(amendment.organisation_id), amendment
    )


def accept(request: Request, callback: callbacks.AcceptAmendments) -> Screen:
    """Apply a pending amendment and notify the organisation's representatives.

    Raises:
        Refusal: If it is decided or outdated, its INN is taken, or the reviewer belongs to the
            organisation.
    """
    amendment = _to_settle(request, callback.amendment_id)
    organisation = request.store.organisations.get(amendment.organisation_id)
    rules.check_still_fits(amendment, organisation.particulars)
    if amendment.field is Field.INN:
        _check_inn_is_free(request, organisation.id, amendment.becomes)
    link = _write(request, organisation, amendment)
    request.refresh_live_cards(callbacks.OpenAmendment(amendment.id))
    told = views.accepted(request.store.organisations.get(organisation.id), amendment)
    request.notify_representatives(organisation.id, told, kind="amendment settled", key=link)
    return show_amendment(request, amendment.id)


def ask_why(request: Request, callback: callbacks.Refuse) -> Screen:
    return open_form(request, REFUSAL, subject=_to_settle(request, callback.amendment_id).id)


def refuse(request: Request, draft: Draft) -> Screen:
    """Refuse an amendment and send the reason to its author."""
    amendment, store = _to_settle(request, draft.subject), request.store
    reason, by = draft.answers["text"], request.actor.id
    store.amendments.settle(amendment.id, is_accepted=False, by=by, now=request.now, reason=reason)
    settled = store.amendments.get(amendment.id)
    where = settled.organisation_id
    request.refresh_live_cards(callbacks.OpenAmendment(amendment.id))
    link = request.audit("correction refused", organisation=where, amendment=amendment.id)
    told = views.refused(store.organisations.get(where), settled)
    author = store.people.get(settled.proposed_by)
    request.notify(author, told, kind="amendment settled", key=link)
    return show_amendment(request, amendment.id)


def _to_settle(request: Request, amendment_id: int) -> Amendment:
    amendment = request.store.amendments.get(amendment_id)
    rules.check_is_open(amendment)
    if not _is_over(request, amendment.organisation_id):
        raise Refusal("proposal-concerns-you")
    return amendment


def is_open(context: Context, _person_id: int, key: str) -> bool:
    return context.store.amendments.get(id_from_key(key)).settled_at is None


def list_to_check(request: Request) -> list[Task]:
    """Return an organiser's tasks to review amendments, except for their own organisations."""
    if not request.may(Permission.EXCLUDE):
        return []
    get, mine = request.store.organisations.get, request.store.organisations.list_of
    own = {organisation.id for organisation in mine(request.actor.id)}
    found = request.store.amendments.list_open()
    return [
        views.to_check(get(a.organisation_id), a) for a in found if a.organisation_id not in own
    ]


def remember(request: Request, organisation_id: int) -> list[tuple[datetime, Text]]:
    """Return (time, history line) for an organisation's latest accepted amendments."""
    found = [each for each in request.store.amendments.list_of(organisation_id) if each.is_accepted]
    return [views.remembered(each) for each in found[-REMEMBERED:]]


def list_own_amendments(request: Request) -> PersonalData:
    found = request.store.amendments.list_by(request.actor.id)
    return PersonalData("kept-amendments", [views.own_amendments(each) for each in found])


_MAY, _CHECKS = Permission.CORRECT_CARDS, {"text": check_value}


FEATURE = Feature(
    routes=(
        Route("organisation", open_mine, Permission.SEE_OWN_ORGANISATION),
        Route(callbacks.OpenMine, open_mine, Permission.SEE_OWN_ORGANISATION),
        Route(callbacks.OpenCard, open_card, Permission.SEE_OWN_ORGANISATION, refresh=open_mine),
        Route(
            callbacks.OpenRepresentatives,
            open_representatives,
            Permission.SEE_OWN_ORGANISATION,
            refresh=open_mine,
        ),
        Route(
            callbacks.OpenHistory, open_history, Permission.SEE_OWN_ORGANISATION, refresh=open_mine
        ),
        Route(callbacks.TellNeeds, tell_needs, Permission.SEE_OWN_ORGANISATION, refresh=open_card),
        Route(callbacks.CorrectCard, correct_card, _MAY),
        Route(callbacks.CorrectLine, correct_line, _MAY, refresh=correct_card),
        Route(callbacks.SetLine, set_line, _MAY, refresh=correct_card),
        Route(callbacks.PutBack, put_back, _MAY, has_side_effects=True),
        Route(callbacks.OpenAmendment, open_amendment, Permission.EXCLUDE),
        Route(
            callbacks.AcceptAmendments,
            accept,
            Permission.EXCLUDE,
            refresh=open_amendment,
            edit_in_place=True,
        ),
        Route(callbacks.Refuse, ask_why, Permission.EXCLUDE, refresh=open_amendment),
    ),
    forms=(
        FormRoute(NEEDS, Permission.SEE_OWN_ORGANISATION, submit_needs, show_card),
        *(
            FormRoute(form, _MAY, submit_correction, show_line, _CHECKS, precondition=_allows)
            for form in FORMS
        ),
        FormRoute(REFUSAL, Permission.EXCLUDE, refuse, show_amendment, precondition=_to_settle),
    ),
    menu=(
        MenuEntry("menu-organisation", callbacks.OpenMine(), Permission.SEE_OWN_ORGANISATION, 5),
    ),
    before_send={
        "vote handed over": always_send,
        "amendment": is_open,
        "amendment settled": always_send,
        "card corrected": always_send,
    },
    personal_data=(list_own, list_own_amendments),
    tasks=(list_to_check,),
    history=(remember,),
)
