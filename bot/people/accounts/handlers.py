"""Sign-in methods: linking and removing them, and the preferred channel."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from bot.address import EMAIL, TELEGRAM, Address, email_address
from bot.people import callbacks
from bot.people.accounts import rules, services, views
from bot.people.accounts.forms import LINK_CODE_FORM, LINK_EMAIL_FORM, PERSON_NAME_FORM
from bot.people.staff.rules import hash_link_code
from bot.people.start_and_consent.views import consent_text
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import Feature, FormRoute, MenuEntry, Route, always_send
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form, show_open_form
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Linkified, Screen, Text


def show_sign_in_methods(request: Request, _trigger: Callback | int) -> Screen:
    person_id = request.actor.id
    return views.sign_in_methods_screen(
        request.store.people.list_identities(person_id),
        linkable=_linkable_channels(request),
        removable=_removable_addresses(request),
        has_web_session=request.store.sessions.is_signed_in(person_id, request.now),
        site_url=request.app.public_url,
        name=request.actor.name,
        can_change_name=_can_change_name(request),
    )


def _linkable_channels(request: Request) -> set[str]:
    """Return where the user may add or replace a method. Telegram cannot replace itself."""
    if EMAIL not in request.app.channels:
        return set()
    own_channel = request.actor.address.channel
    channels = {EMAIL} if own_channel == TELEGRAM else set(request.app.channels)
    identities = request.store.people.list_identities(request.actor.id)
    return channels - rules.protected_channels(identities, own_channel, request.now)


def _check_can_link(request: Request, channel: str) -> None:
    if channel not in _linkable_channels(request):
        raise Refusal("button-expired")


def _removable_addresses(request: Request) -> dict[str, Address]:
    """Return, by channel, the methods that the user may remove and still be able to sign in."""
    identities = request.store.people.list_identities(request.actor.id)
    protected = rules.protected_channels(identities, request.actor.address.channel, request.now)
    usable = {identity.channel for identity in identities} & set(request.app.channels)
    return {
        identity.channel: Address(identity.channel, identity.address)
        for identity in identities
        if identity.channel not in protected and usable - {identity.channel}
    }


def expect_telegram(request: Request, _callback: callbacks.LinkTelegram) -> Screen:
    """Let a Telegram account ask for a code to the user's email address, and explain how."""
    _check_can_link(request, TELEGRAM)
    address = request.actor.address
    request.store.accounts.set_linkable_until(address, request.now + rules.LINK_CODE_TTL)
    return views.link_telegram_screen(address.value, request.app.entry_url)


def start_linking(request: Request, _callback: callbacks.LinkEmail) -> Screen:
    _check_can_link(request, EMAIL)
    return open_form(request, LINK_EMAIL_FORM)


def describe_linking(request: Request, draft: Draft) -> Text:
    """Return the warning that names both addresses, with the consent text for email."""
    return Text.of(
        "link-warning",
        requester=views.address_text(request.actor.address, request.sender.name),
        email=Linkified(draft.answers["text"]),
        consent=Text.of("consent-whole", text=consent_text(request.app, EMAIL)),
    )


def request_link_code(request: Request, draft: Draft) -> Screen:
    """Email a code to the address in the form, and ask for that code."""
    _check_can_link(request, EMAIL)
    email = email_address(draft.answers["text"])
    owner = request.store.people.find_by_address(email)
    if owner and owner.id == request.actor.id:
        raise Refusal("link-own-address")
    services.send_link_code(request, email)
    sent = Text.of("link-sent", email=Linkified(email.value))
    return open_form(request, LINK_CODE_FORM).prepend(sent)


def check_link_code(request: Request, _draft: Draft, text: str) -> Screen | None:
    """Count a wrong code and ask again. Raising Refusal would roll the count back."""
    code = request.store.accounts.find_link_code(request.actor.address, request.now)
    if code is None or code.sha256 == hash_link_code(text):
        return None
    request.store.accounts.spend_attempts(request.actor.address, 1)
    if code.attempts_left == 1:
        return None  # submitting finds no usable code and closes the form
    question = show_open_form(request, callbacks.LinkEmail())
    return question.prepend(Text.of("link-code-wrong", left=code.attempts_left - 1))


def submit_link_code(request: Request, _draft: Draft) -> Screen:
    """Link the address whose code has passed `check_link_code`."""
    code = request.store.accounts.find_link_code(request.actor.address, request.now)
    if code is None:
        raise Refusal("link-code-expired")
    return services.link(request, email_address(code.email))


def ask_to_unlink(request: Request, callback: callbacks.AskToUnlink) -> Screen:
    return views.confirm_unlink_screen(_get_removable_address(request, callback.channel))


def unlink(request: Request, callback: callbacks.Unlink) -> Screen:
    """Remove one of the user's sign-in methods, and notify it and the remaining one."""
    notice = views.unlinked_notice(_get_removable_address(request, callback.channel))
    person = request.store.people.get(request.actor.id)
    services.unlink(request, person, callback.channel)
    services.notify_other_addresses(request, person, notice)
    return notice


def _get_removable_address(request: Request, channel: str) -> Address:
    address = _removable_addresses(request).get(channel)
    if address is None:
        raise Refusal("unlink-refused")
    return address


def set_preferred_channel(request: Request, callback: callbacks.SetPreferredChannel) -> Screen:
    """Choose which of the user's channels receives notifications."""
    identities = request.store.people.list_identities(request.actor.id)
    if all(identity.channel != callback.channel for identity in identities):
        raise Refusal("button-expired")
    request.store.people.set_preferred_channel(request.actor.id, callback.channel)
    return show_sign_in_methods(request, callback)


def start_name_change(request: Request, _callback: callbacks.ChangeOwnName) -> Screen:
    _check_can_change_name(request)
    return open_form(request, PERSON_NAME_FORM)


def submit_name_change(request: Request, draft: Draft) -> Screen:
    _check_can_change_name(request)
    name = draft.answers["text"]
    request.store.people.rename(request.actor.id, name)
    return request.app.show_home(replace(request, actor=replace(request.actor, name=name)), None)


def _can_change_name(request: Request) -> bool:
    """Admission fixes a name, except for staff who never had a mandate: nobody else can edit it."""
    people, actor = request.store.people, request.actor
    if actor.is_organiser and not people.has_had_mandate(actor.id):
        return True
    return not people.find_fixed_name(actor.id)


def _check_can_change_name(request: Request, _subject: int = 0) -> None:
    if not _can_change_name(request):
        raise Refusal("login-name-fixed")


def sign_out_everywhere(request: Request, callback: callbacks.SignOutEverywhere) -> Screen:
    """End all of the user's web sessions."""
    request.store.sessions.end_all(request.actor.id)
    return show_sign_in_methods(request, callback).prepend(Text("login-logged-out"))


_account_route = partial(Route, permission=Permission.USE_OWN_DATA, refresh=show_sign_in_methods)

FEATURE = Feature(
    routes=(
        Route(callbacks.ShowSignInMethods, show_sign_in_methods, Permission.USE_OWN_DATA),
        _account_route(callbacks.ChangeOwnName, start_name_change),
        _account_route(callbacks.SetPreferredChannel, set_preferred_channel),
        _account_route(callbacks.LinkEmail, start_linking),
        _account_route(callbacks.LinkTelegram, expect_telegram),
        _account_route(callbacks.AskToUnlink, ask_to_unlink),
        _account_route(callbacks.Unlink, unlink),
        _account_route(callbacks.SignOutEverywhere, sign_out_everywhere),
    ),
    forms=(
        FormRoute(
            LINK_EMAIL_FORM,
            Permission.USE_OWN_DATA,
            request_link_code,
            show_sign_in_methods,
            warning=describe_linking,
        ),
        FormRoute(
            LINK_CODE_FORM,
            Permission.USE_OWN_DATA,
            submit_link_code,
            show_sign_in_methods,
            checks={"text": check_link_code},
        ),
        FormRoute(
            PERSON_NAME_FORM,
            Permission.USE_OWN_DATA,
            submit_name_change,
            lambda request, _subject: request.app.show_home(request, None),
            precondition=_check_can_change_name,
        ),
    ),
    menu=(
        MenuEntry(
            "menu-account",
            callbacks.ShowSignInMethods(),
            Permission.USE_OWN_DATA,
            89,
            is_setting=True,
            required_channel=EMAIL,
        ),
    ),
    jobs={
        services.ERASE_RECIPIENT_JOB: services.erase_temporary_recipient,
    },
    before_send={
        services.SIGN_IN_NOTICE: always_send,
    },
)
