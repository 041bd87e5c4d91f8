"""/start: the greeting, consent, and then the code of the link that the person came by."""

from __future__ import annotations

import re
from contextlib import suppress
from dataclasses import replace

from bot.features.home.cluster_settings import receive_first_organiser
from bot.features.people import callbacks
from bot.features.people.accounts import rules, services, views
from bot.features.people.listings.invitations import open_invitation
from bot.features.people.members import members_have_changed
from bot.features.people.staff import links
from bot.framework.feature import CommandPlace
from bot.framework.forms.draft import Draft
from bot.framework.i18n import Language, refusal_text
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Screen, Text
from bot.lib.address import EMAIL
from bot.lib.refusal import Refusal

_START_CODE = re.compile(f"[A-Za-z0-9_-]{{0,{callbacks.MAX_CODE_CHARS}}}")
"""What Telegram allows in a link, as far as it fits a consent button."""
_MALFORMED_CODE = "-"
_POSTPONED_LINK = "postponed_link"
"""The name of a closed draft without a form, which the clean-up deletes like any unchanged one."""

routes = Routes(Permission.PUBLIC)


def show_start(request: Request, payload: str = "") -> Screen:
    """Show the consent request or the menu, without using the /start code."""
    return show_consent(request, request.language, _start_code(payload))


@routes.command("start", place=CommandPlace(roles=()), refresh=show_start)
def handle_start(request: Request, payload: str) -> Screen:
    """Ask a newcomer for consent; take anybody else where their link leads."""
    if request.actor.person_id is None:
        return show_start(request, payload)
    return _follow_start_code(request, _start_code(payload))


def _start_code(payload: str) -> str:
    return payload if _START_CODE.fullmatch(payload) else _MALFORMED_CODE


@routes.page(callbacks.ShowConsent)
def show_consent(request: Request, language: Language, code: callbacks.Code) -> Screen:
    if request.actor.person_id is not None:  # as after a double click on the website
        return open_invitation(request, code) or request.app.show_home(request, None)
    if not _may_sign_in(request, code):
        return views.not_open_screen()
    return views.consent_screen(request.app, language, code)


def answer_before_consent(request: Request) -> Screen:
    """Answer a message from somebody who has not signed in."""
    if _may_sign_in(request, ""):
        return views.consent_required_screen(request.app)
    return views.not_open_screen()


def _may_sign_in(request: Request, code: str) -> bool:
    if request.app.cluster.get().is_open or links.is_valid(request, code):
        return True
    person = request.store.people.find_by_address(request.actor.address)
    return person is not None and person.id in request.store.organisers.list_ids()


@routes.button(callbacks.DeclineConsent, refresh=show_consent)
def decline_consent(request: Request, language: Language, code: callbacks.Code) -> Screen:
    if request.actor.person_id is not None:
        return request.app.show_home(request, None)
    return views.consent_declined_screen(language, code)


@routes.button(callbacks.GiveConsent, refresh=show_consent)
def give_consent(request: Request, language: Language, code: callbacks.Code) -> Screen:
    """Sign the user in for the first time, as the listed owner of their address if there is one."""
    if request.actor.person_id is not None:  # a second press must not hide where the first led
        return open_link_again(request, code)
    app = request.app
    store = request.store
    address = store.people.as_stored(request.actor.address)
    if not _may_sign_in(request, code):
        return views.not_open_screen()
    if address.channel == EMAIL and not request.sender.session:  # only a code proves a mailbox
        raise Refusal("button-expired")
    services.check_not_shared(request, address)

    person = store.people.find_by_address(address)
    if person is None:
        name = request.sender.name or None
        person = store.people.add(ref=app.new_ref(), name=name, language=language, now=request.now)
    if person.name is None and request.sender.name:  # named in ORGANISERS by account alone
        store.people.rename(person.id, request.sender.name)
    store.people.set_language(person.id, language)
    code_hash = rules.hash_text(code)
    invitation = store.invitations.find(code_hash)
    store.accounts.verify_address(person.id, address, request.now)
    if invitation and not store.invitations.find(code_hash):
        code = ""  # it was their own invitation, which ended as they joined

    text = app.renderer.translator.to_plain_text(views.consent_text(app), language)
    consent = rules.Consent(rules.CONSENT_VERSION, language, rules.hash_text(text), request.now)
    store.people.record_consent(person.id, consent)
    members_have_changed(request)
    store.sessions.attach(request.sender.session, address, request.now + rules.SESSION_TTL)
    return _follow_start_code(services.as_current_actor(request, address), code)


def postpone_link(request: Request, code: str) -> None:
    """Keep a /start code, which must be no secret, until the user has entered an emailed code."""
    answers = {"code": code}
    draft = Draft(_POSTPONED_LINK, answers=answers, initial_answers=answers)
    request.store.drafts.save(request.actor.id, draft, request.now, is_open=False)


def pop_postponed_link(request: Request) -> str:
    """Return and forget the code that `postpone_link` kept; "" if there is none."""
    draft = request.store.drafts.find(request.actor.id, _POSTPONED_LINK, 0)
    if draft is None:
        return ""
    request.store.drafts.delete(request.actor.id, draft)
    return draft.answers["code"]


def open_link_again(request: Request, code: str) -> Screen:
    """Show where a link leads, or the menu without a complaint if it no longer works."""
    target = None
    with suppress(Refusal), request.savepoint():
        target = _open_deep_link(request, code)
    return target or request.app.show_home(request, None)


def _follow_start_code(request: Request, code: str) -> Screen:
    """Show where a link leads, or else the menu. A refused link does not undo the consent."""
    target = None
    problem = Text("start-code-refused")
    try:
        with request.savepoint():
            target = _open_deep_link(request, code)
    except Refusal as refusal:
        problem = refusal_text(refusal)
    if not request.app.cluster.get().is_open:
        request = services.as_current_actor(request)
        if request.actor.is_organiser:
            target = receive_first_organiser(request) or target
    if target is None:
        target = request.app.show_home(request, None)
        if code:
            target = target.prepend(problem)
    return replace(target, language=request.language)


def _open_deep_link(request: Request, code: str) -> Screen | None:
    """Return the screen of the first feature that recognises the code."""
    if not code:
        return None
    for open_link in request.app.features.deep_links:
        if target := open_link(request, code):
            return target
    return None


FEATURE = routes.feature()
