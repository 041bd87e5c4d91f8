"""/start: the greeting, consent, and redeeming the code of a start link."""

from __future__ import annotations

from dataclasses import replace

from bot.people import callbacks
from bot.people.accounts import views
from bot.people.accounts.consent import CONSENT_VERSIONS, Consent, hash_consent_text
from bot.people.accounts.rules import looks_like_link_code
from bot.people.models import Person
from bot.refusal import Refusal
from bot.ui.feature import Command, Feature, Route
from bot.ui.i18n import Language
from bot.ui.permissions import Actor, Permission, Role, load_actor
from bot.ui.request import Context, Request
from bot.ui.screen import Screen, Text


def handle_start(request: Request, command: Command) -> Screen:
    """Handle /start: ask a new visitor for consent, or show a known user the menu.

    A known user's payload is redeemed as an organiser code, a deep link or an invitation.
    """
    if request.actor.person_id is None or not command.payload:
        return show_start(request, command)
    person = request.store.people.get(request.actor.id)
    return _redeem_start_code(request, person, _parse_start_code(command))


def show_start(request: Request, command: Command) -> Screen:
    """Show the consent request or the menu, without redeeming the /start payload."""
    if request.actor.person_id is None:
        return _request_consent(request, request.language, _parse_start_code(command))
    return request.app.show_home(request, None)


def _request_consent(request: Request, language: Language, code: str) -> Screen:
    """Ask for consent, below the invitation that `code` stands for or the reason it is invalid."""
    return views.greeting_screen(request.app, request.actor.address.channel, language, code)


def _parse_start_code(command: Command) -> str:
    code = command.payload
    return code if not code or looks_like_link_code(code) else views.INVALID_CODE


def show_consent(request: Request, callback: callbacks.ShowConsent) -> Screen:
    """Show the consent request in the chosen language, or the menu if consent was given."""
    if request.actor.person_id is not None:
        return request.app.show_home(request, None)
    return _request_consent(request, callback.language, callback.code)


def give_consent(request: Request, callback: callbacks.GiveConsent) -> Screen:
    """Record consent, then redeem the /start code or show the menu.

    The account is always a new one, whatever the code and whoever lists the address.

    Raises:
        Refusal: If the data operator's name or address is not configured.
    """
    if not (request.app.operator_name and request.app.operator_address):
        raise Refusal("consent-operator-missing")
    if request.actor.person_id is not None:
        return request.app.show_home(request, None)
    people, address = request.store.people, request.actor.address
    person = people.find_by_address(address) or people.add_with_identity(
        address,
        ref=request.app.new_ref(),
        name=request.sender.name or None,
        language=callback.language,
        now=request.now,
    )
    if person is None:
        return request.app.show_home(request, None)
    if person.name is None:  # may have been the temporary recipient of a code or notice
        people.rename(person.id, request.sender.name or None)
        people.set_language(person.id, callback.language)
        person = people.get(person.id)
    people.record_consent(person.id, build_consent(request, address.channel, callback.language))
    return _redeem_start_code(request, person, callback.code)


def build_consent(context: Context, channel: str, language: Language) -> Consent:
    """Return a consent, given now, to the channel's current text."""
    text = views.consent_text(context.app, channel)
    sha256 = hash_consent_text(context.app.renderer.translator.to_plain_text(text, language))
    return Consent(CONSENT_VERSIONS[channel], language, sha256, context.now, channel)


def decline_consent(_request: Request, callback: callbacks.DeclineConsent) -> Screen:
    return views.consent_declined_screen(callback.language, callback.code)


def _redeem_start_code(request: Request, person: Person, code: str) -> Screen:
    """Show the target of a link, or else the menu.

    A person who is appointed in the settings or has a valid console code becomes an organiser.
    """
    organisers = request.store.organisers
    by_settings = organisers.delete_appointment(request.actor.address)
    by_code = bool(code) and organisers.redeem_setup_code(code, request.now)
    is_new_organiser = (by_settings or by_code) and organisers.add(person.id, request.now)
    signed_in = replace(request, actor=_reload_actor(request), language=Language(person.language))
    if not is_new_organiser:
        target = _follow_deep_link(signed_in, code)
        if target is not None:
            return replace(target, language=person.language)
    home = request.app.show_home(signed_in, None)
    if is_new_organiser:
        origin = "settings" if by_settings else "code"
        signed_in.audit("organiser added", organiser=person.ref, by=origin)
    elif code and not by_code and Role.ORGANISER not in signed_in.actor.roles:
        home = home.prepend(Text("start-code-refused"))
    return replace(home, language=person.language)


def _reload_actor(request: Request) -> Actor:
    facts = request.store.people.find_role_facts(request.actor.address)
    return load_actor(request.store, request.actor.address, facts) if facts else request.actor


def _follow_deep_link(request: Request, code: str) -> Screen | None:
    results = (handler(request, code) for handler in request.app.features.deep_links)
    return next((result for result in results if result), None) if code else None


FEATURE = Feature(
    routes=(
        Route("start", handle_start, Permission.PUBLIC, refresh=show_start),
        Route(callbacks.ShowConsent, show_consent, Permission.PUBLIC),
        Route(callbacks.GiveConsent, give_consent, Permission.PUBLIC, refresh=show_consent),
        Route(callbacks.DeclineConsent, decline_consent, Permission.PUBLIC, refresh=show_consent),
    )
)
