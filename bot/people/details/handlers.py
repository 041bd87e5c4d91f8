"""What a card says of a person is corrected: by themselves, or by an organiser, who tells them."""

from __future__ import annotations

from dataclasses import replace

from bot.people.amendments.rules import Detail, Line
from bot.people.amendments.views import heading
from bot.people.details import rules, views
from bot.people.details.forms import DETAIL, read
from bot.people.mandates.handlers import show_mandate
from bot.people.organisations.rules import Representative
from bot.ui.access import Action, Role
from bot.ui.feature import Feature, FormRoute, Route, always
from bot.ui.forms.engine import Draft
from bot.ui.forms.filling import open_form
from bot.ui.request import Request
from bot.ui.screen import Screen


def correct_details(request: Request, press: views.CorrectDetails) -> Screen:
    return views.details_of(*_to_correct(request, press.representative_id))


def correct_detail(request: Request, press: views.CorrectDetail) -> Screen:
    """Ask for one detail below what it says now."""
    holder = _to_say(request, press.representative_id, press.detail)
    written = views.written(press.detail, holder)
    now = request.house.voice.texts.plain(written, request.language)
    given = {"text": now} if now else None
    asked = open_form(request, DETAIL, subject=Line(holder.id, press.detail).number, given=given)
    return replace(asked, paragraphs=(heading(press.detail), *asked.paragraphs))


def check_detail(_request: Request, draft: Draft, text: str) -> None:
    read(Detail(Line.of_number(draft.subject).of), text)


def submit_detail(request: Request, draft: Draft) -> Screen:
    """Keep what is said of somebody; nobody has to check it, and they learn who else said it."""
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
    """Tell a person what an organiser has corrected; a contact who never came has no address."""
    where = holder.organisation_id
    link = request.enter("details corrected", organisation=where, person=holder.ref)
    if request.store.people.list_identities(holder.person_id):
        said = views.corrected_by_organiser(holder, detail, value)
        request.tell(holder, said, kind="details corrected", about=link)


def show_person(request: Request, number: int) -> Screen:
    return show_mandate(request, Line.of_number(number).id)


def _allows(request: Request, number: int) -> None:
    line = Line.of_number(number)
    _to_say(request, line.id, Detail(line.of))


def _to_say(request: Request, representative_id: int, detail: Detail) -> Representative:
    """Return somebody of whom the person may say this."""
    holder, details = _to_correct(request, representative_id)
    rules.check_may_say(detail, details)
    return holder


def _to_correct(
    request: Request, representative_id: int
) -> tuple[Representative, tuple[Detail, ...]]:
    """Return somebody with what the person may correct about them."""
    holder = request.store.mandates.get_holder(representative_id)
    team = request.store.organisations.list_representatives(holder.organisation_id)
    is_organiser = Role.ORGANISER in request.actor.roles
    return holder, rules.details_for(team, holder, request.actor.id, is_organiser=is_organiser)


FEATURE = Feature(
    routes=(
        Route(views.CorrectDetails, correct_details, Action.CORRECT_CARDS),
        Route(views.CorrectDetail, correct_detail, Action.CORRECT_CARDS, fresh=correct_details),
    ),
    forms=(
        FormRoute(
            DETAIL,
            Action.CORRECT_CARDS,
            submit_detail,
            show_person,
            checks={"text": check_detail},
            allows=_allows,
        ),
    ),
    before_send={"details corrected": always},
)
