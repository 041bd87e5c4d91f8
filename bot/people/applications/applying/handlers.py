"""Applying: for a new organisation, or to act for a known one."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.people.applications import rules
from bot.people.applications.applying import views
from bot.people.applications.applying.due_work import (
    DRAFT_WAITS,
    draft_waits_still,
    recall_draft,
    recall_next_working_day,
)
from bot.people.applications.applying.forms import APPLICATION, JOINING
from bot.people.applications.deciding.due_work import (
    look_into,
    recall_on_promised_day,
    tell_deciders,
)
from bot.people.applications.deciding.views import Open, application_card
from bot.people.applications.rules import Application, ApplicationStatus, Kind
from bot.people.applications.waiting.views import my_application, sent
from bot.people.organisations.handlers import open_card, open_mine
from bot.people.organisations.rules import Organisation
from bot.people.organisations.views import OpenCard
from bot.refusal import Refusal
from bot.ui.access import MEMBERS, Action, Role
from bot.ui.feature import Feature, FormRoute, MenuEntry, Route, Unasked
from bot.ui.forms.engine import Draft, Form
from bot.ui.forms.filling import open_form, show_open_form, take_answer
from bot.ui.request import Request
from bot.ui.screen import Screen
from bot.ui.typed import requisites
from bot.ui.typed.written import words


def apply(request: Request, press: views.Apply) -> Screen:
    """Open the form, or show the application that waits, or the participant one acts for."""
    latest = request.store.applications.find_latest_of(request.actor.id)
    if latest is not None and latest.status in rules.WAITING:
        return my_application(latest)
    drafts = request.store.drafts
    begun = drafts.find_open(request.actor.id)
    is_under_way = begun is not None and begun.form == APPLICATION.name
    mine = request.store.organisations.list_of(request.actor.id)
    if any(each.is_confirmed for each in mine) and not is_under_way:
        return views.acts_already(open_mine(request, press))
    is_withdrawn = latest is not None and latest.status is ApplicationStatus.WITHDRAWN
    if latest and is_withdrawn and latest.answers and not drafts.list_of(request.actor.id):
        return my_application(latest)
    return _begin(request, APPLICATION)


def _begin(
    request: Request, form: Form, *, subject: int = 0, answers: Mapping[str, str] | None = None
) -> Screen:
    """Open a form, and see to it that people are reminded of it once if they leave it."""
    recall_next_working_day(request, form.name, subject)
    return open_form(request, form, subject=subject, answers=answers)


def take_loose_requisites(request: Request, said: Unasked) -> Screen | None:
    """Begin an application where a newcomer sends an ИНН or requisites without being asked.

    A draft of the same organisation goes on with them; one of another is offered as it was.
    """
    is_new = request.actor.roles <= {Role.PERSON} and not said.is_edited
    text = words(said.written.html)
    inns = requisites.read(text).inns
    if not is_new or said.written.file or not inns:
        return None
    opened = _begin(request, APPLICATION)
    draft = request.store.drafts.find(request.actor.id, APPLICATION.name, 0)
    if draft is None or draft.answers.get("inn", inns[0]) not in inns:
        return opened
    first = APPLICATION.questions[0].key
    noted = replace(draft, step=first, messages={**draft.messages, str(said.message_id): first})
    return take_answer(request, noted, text)


def apply_for_another(request: Request, _press: views.ApplyForAnother) -> Screen:
    return _begin(request, APPLICATION)


def check_inn(request: Request, draft: Draft, inn: str) -> Screen | None:
    """Offer to join a participant that is known, or to claim it; its own people see its card.

    `subject` is the participant that is claimed. An excluded organisation applies like a new one.
    """
    known = request.store.organisations.find_by_inn(inn) if inn else None
    if known is None or not known.is_confirmed or known.id == draft.subject:
        return None
    if known in request.store.organisations.list_of(request.actor.id):
        return views.acts_already(open_card(request, OpenCard(known.id)))
    return views.already_known(known)


def ask_to_join(request: Request, press: views.AskToJoin) -> Screen:
    """Open the short form of a representative."""
    organisation = _foreign(request, press.organisation_id)
    begun = request.store.drafts.find(request.actor.id, APPLICATION.name, 0)
    if begun is not None and not begun.answers:
        request.store.drafts.drop(request.actor.id, begun)
    return _begin(request, JOINING, subject=organisation.id)


def claim(request: Request, press: views.Claim) -> Screen:
    """Go on with the whole form, for an organisation that somebody else represents."""
    organisation = _foreign(request, press.organisation_id)
    begun = request.store.drafts.find(request.actor.id, APPLICATION.name, 0)
    if begun is not None:
        request.store.drafts.drop(request.actor.id, begun)
    answers = {**(begun.answers if begun else {}), "inn": organisation.particulars.inn}
    return _begin(request, APPLICATION, subject=organisation.id, answers=answers)


def _foreign(request: Request, organisation_id: int) -> Organisation:
    """Return a participant for which the person does not act."""
    organisation = rules.check_may_join(request.store.organisations.find(organisation_id))
    if organisation in request.store.organisations.list_of(request.actor.id):
        raise Refusal("application-already-acts")
    return organisation


def submit_application(request: Request, draft: Draft) -> Screen:
    """Send the application of an organisation, new or claimed, to the organisers."""
    answers = rules.completed(draft.answers)
    known = request.store.organisations.find_by_inn(answers["inn"])
    known_id = known.id if known else None
    return _send(request, Kind.ORGANISATION, answers["inn"], answers, organisation_id=known_id)


def submit_joining(request: Request, draft: Draft) -> Screen:
    """Send a representative's application to the main representative and the organisers."""
    organisation = rules.check_may_join(request.store.organisations.find(draft.subject))
    p = organisation.particulars
    answers = {**draft.answers, "short_name": p.short_name}
    return _send(request, Kind.JOINING, p.inn, answers, organisation_id=organisation.id)


def _send(
    request: Request,
    kind: Kind,
    inn: str,
    answers: dict[str, str],
    organisation_id: int | None = None,
) -> Screen:
    application = record(request, kind, inn, answers, organisation_id)
    case = look_into(request, application)
    live = Open(application.id) if case.decider is None else None
    card, about = replace(application_card(case), live=live), str(application.id)
    is_heard = tell_deciders(request, application, card, kind="application", about=about)
    said = sent(application, is_heard=is_heard)
    return request.give_receipt(said, about=f"application:{about}")


def count_of_day(request: Request) -> int:
    """Return how many applications the person has sent in 24 hours."""
    sender = request.house.disguise(request.actor.address.value)
    return request.store.applications.count_of_day(request.actor.id, sender, request.now)


def record(
    request: Request, kind: Kind, inn: str, answers: dict[str, str], organisation_id: int | None
) -> Application:
    """Keep an application; whoever decides it is told by the caller."""
    applications, actor = request.store.applications, request.actor
    rules.check_may_send(count_of_day(request))
    number = applications.send(
        kind, actor.id, inn=inn, answers=answers, now=request.now, organisation_id=organisation_id
    )
    if number is None:
        raise Refusal("application-already-waits")
    request.store.people.rename(actor.id, answers["name"])
    request.enter("application sent", application=number, kind=kind, inn=inn)
    application = applications.get(number)
    recall_on_promised_day(request, application)
    return application


def _show_latest(request: Request, _subject: int) -> Screen:
    latest = request.store.applications.find_latest_of(request.actor.id)
    return my_application(latest) if latest else request.house.home(request, None)


FEATURE = Feature(
    routes=(
        Route(views.Apply, apply, Action.APPLY, fresh=show_open_form),
        Route(views.ApplyForAnother, apply_for_another, Action.APPLY, fresh=show_open_form),
        Route(views.Claim, claim, Action.APPLY, fresh=show_open_form),
        Route(views.AskToJoin, ask_to_join, Action.APPLY, fresh=show_open_form),
    ),
    forms=(
        FormRoute(
            APPLICATION, Action.APPLY, submit_application, _show_latest, checks={"inn": check_inn}
        ),
        FormRoute(JOINING, Action.APPLY, submit_joining, _show_latest),
    ),
    jobs={DRAFT_WAITS: recall_draft},
    before_send={DRAFT_WAITS: draft_waits_still},
    message_handlers=(take_loose_requisites,),
    menu=(MenuEntry("menu-apply", views.Apply(), Action.APPLY, 10, needless_for=MEMBERS),),
)
