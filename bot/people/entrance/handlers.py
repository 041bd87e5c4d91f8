"""Coming in: start, language, consent, and the code of the first organiser."""

from __future__ import annotations

from dataclasses import replace

from bot.people.arrivals.handlers import greet, open_link
from bot.people.doors import rules
from bot.people.doors.forms import PERSON_NAME
from bot.people.doors.handlers import finish_linking, person_of, recognised, unlink_old_telegram
from bot.people.entrance import views
from bot.people.organisers.rules import looks_like_code
from bot.people.privacy.rules import CONSENT_VERSIONS, Consent, Person, fingerprint
from bot.refusal import Refusal
from bot.ui.access import Action, Actor, Role, actor_of
from bot.ui.feature import Command, Feature, Route
from bot.ui.forms.filling import open_form
from bot.ui.request import Request
from bot.ui.screen import Screen, Text
from bot.ui.texts import Language


def start(request: Request, command: Command) -> Screen:
    """Greet a stranger, or show the menu; a code that came along is used."""
    if request.actor.person_id is None:
        request.store.people.count_stranger()
        return come_in(request, command)
    if not command.payload:
        return request.house.home(request, None)
    person = request.store.people.get(request.actor.id)
    return _with_code(request, person, _code(command))


def come_in(request: Request, command: Command) -> Screen:
    """Show what /start shows, without its effects."""
    if request.actor.person_id is None:
        code = _code(command)
        return recognised(request) or greet(request, greeted(request, request.language, code), code)
    return request.house.home(request, None)


def greeted(request: Request, language: Language, code: str) -> Screen:
    """Greet a stranger; whoever is known by another door is only asked about this one."""
    house, address = request.house, request.actor.address
    known = request.store.people.find_by_address(address)
    if known is not None:
        return views.another_door(house, address.channel, language, known.name)
    return views.greeting(house, address.channel, language, code)


def _code(command: Command) -> str:
    """Return the code that came along, or one that is refused like any wrong code."""
    code = command.payload
    return code if not code or looks_like_code(code) else views.NO_CODE


def choose_language(request: Request, press: views.ChooseLanguage) -> Screen:
    """Say the same in the other language, or show the menu to people who have agreed."""
    if request.actor.person_id is not None:
        return request.house.home(request, None)
    return greet(request, greeted(request, press.language, press.code), press.code)


def agree(request: Request, press: views.Agree) -> Screen:
    if not (request.house.operator_name and request.house.operator_address):
        raise Refusal("consent-operator-missing")
    if request.actor.person_id is not None:
        return request.house.home(request, None)
    people, address = request.store.people, request.actor.address
    opener = request.store.doors.find_by_code(press.code, request.now) if press.code else None
    known = people.find_by_address(address) or _known_elsewhere(request, opener)
    person = known or people.enter(
        address,
        ref=request.house.new_ref(),
        name=request.sender.name,
        language=press.language,
        now=request.now,
    )
    if person is None:
        return request.house.home(request, None)
    people.record_consent(person.id, _consent(request, press.language))
    return _with_code(request, person, "" if opener else press.code, has_read=True)


def _known_elsewhere(request: Request, opener: Person | None) -> Person | None:
    """Return who opens a new door for themselves: by a code of theirs, or as a contact."""
    store, address = request.store, request.actor.address
    person = opener or person_of(request)
    replaced = opener is not None and unlink_old_telegram(request, opener)
    if person is None or not store.people.link(person.id, address, request.now):
        return None
    if opener:
        finish_linking(request, person, replaced=replaced)
    request.enter("door opened", person=person.ref, door=address.channel)
    return person


def decline(request: Request, press: views.Decline) -> Screen:
    """Keep nothing; whoever takes part by another door goes on there, and this one is closed."""
    address = request.actor.address
    known = request.store.people.find_by_address(address) if not request.actor.person_id else None
    if known is None:
        return views.declined(press.language, press.code)
    if request.store.doors.close(known.id, address.channel, request.now):
        request.enter("door closed", person=known.ref, door=address.channel)
    return views.door_declined(press.language)


def say_not_me(request: Request, press: views.NotMe) -> Screen:
    """Let go of an address that somebody else has put on their card, and greet its owner."""
    address = request.actor.address
    known = request.store.people.find_by_address(address) if not request.actor.person_id else None
    if known is not None and request.store.doors.close(known.id, address.channel, request.now):
        request.enter("door closed", person=known.ref, door=address.channel)
    return choose_language(request, views.ChooseLanguage(press.language, ""))


def _consent(request: Request, language: Language) -> Consent:
    door = request.actor.address.channel
    text = request.house.voice.texts.plain(views.consent_text(request.house, door), language)
    return Consent(CONSENT_VERSIONS[door], language, fingerprint(text), request.now, door)


def _with_code(request: Request, person: Person, code: str, *, has_read: bool = False) -> Screen:
    """Show the menu, or what a link invites to.

    People who are appointed or bring a good code of the console become organisers.
    """
    organisers = request.store.organisers
    by_settings = organisers.withdraw_appointment(request.actor.address)
    by_code = bool(code) and organisers.use_code(code, request.now)
    is_new = (by_settings or by_code) and organisers.add(person.id, request.now)
    known = replace(request, actor=_actor(request), language=Language(person.language))
    led = None if is_new else _followed(known, code) or open_link(known, code, has_read=has_read)
    if led is not None:
        return replace(led, language=person.language)
    home = request.house.home(known, None)
    if is_new:
        origin = "settings" if by_settings else "code"
        known.enter("organiser added", organiser=person.ref, by=origin)
        is_nameless = rules.is_nameless(known.actor.name, known.actor.address)
        home = open_form(known, PERSON_NAME) if is_nameless else home
        home = replace(home, paragraphs=(*views.appointed().paragraphs, *home.paragraphs))
    elif code and not by_code and Role.ORGANISER not in known.actor.roles:
        home = replace(home, paragraphs=(Text("entrance-code-refused"), *home.paragraphs))
    return replace(home, language=person.language)


def _actor(request: Request) -> Actor:
    """Return who somebody is now, with all that they take part in by another door."""
    standing = request.store.people.find_standing(request.actor.address)
    return actor_of(request.store, request.actor.address, standing) if standing else request.actor


def _followed(request: Request, code: str) -> Screen | None:
    """Return what a link leads to that some feature has made."""
    followed = (follow(request, code) for follow in request.house.features.deep_links)
    return next((shown for shown in followed if shown), None) if code else None


FEATURE = Feature(
    routes=(
        Route("start", start, Action.ENTER, fresh=come_in),
        Route(views.ChooseLanguage, choose_language, Action.ENTER),
        Route(views.Agree, agree, Action.ENTER, fresh=choose_language),
        Route(views.NotMe, say_not_me, Action.ENTER, fresh=choose_language),
        Route(views.Decline, decline, Action.ENTER, fresh=choose_language),
    ),
)
