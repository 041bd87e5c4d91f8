"""The account page, adding an email address by its code, and the chat's link to the website."""

from __future__ import annotations

import re
from dataclasses import replace

from bot.features.home.views import menu_button
from bot.features.people import activity, callbacks
from bot.features.people.accounts import codes, rules, services, start, views
from bot.features.people.accounts.forms import OWN_EMAIL_FORM, OWN_NAME_FORM, UNCONFIRMED
from bot.features.people.listings import other_copies
from bot.features.people.models import Act
from bot.features.people.own_records import load_own_listings
from bot.framework.callbacks import StartLongJob
from bot.framework.confirmation import Confirmation
from bot.framework.feature import Feature, FreeMessage, Task, merge_features
from bot.framework.forms.draft import Answers, Draft
from bot.framework.forms.reviews import Review
from bot.framework.forms.services import open_form_with_defaults
from bot.framework.i18n import refusal_text
from bot.framework.permissions import Permission, Role
from bot.framework.policies import decode_and_authorise
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Button, Heading, Icon, Linkified, Screen, Text, screen
from bot.lib.address import EMAIL, TELEGRAM
from bot.lib.mailboxes import is_same_mailbox
from bot.lib.parsing.phone_and_email import parse_email
from bot.lib.parsing.rich_text import strip_html
from bot.lib.refusal import Refusal

EMAIL_START_CODE = "email"
"""The /start code of the link that leads straight to the question about the email address."""
MAX_DAILY_NAME_CHANGES = 5
"""Each is a line in the activity log, which all members read."""
_ADDRESS = re.compile(r"[\w.+-]{1,64}@[\w.-]+")

routes = Routes(Permission.USE_OWN_DATA, section=callbacks.ShowAccount)


@routes.page(callbacks.ShowAccount, path="/account", setting=("menu-account", 89))
def show_account(request: Request) -> Screen:
    app = request.app
    store = request.store
    person_id = request.actor.id
    bot_url = app.start_link(EMAIL_START_CODE) if app.identity.link else ""
    return views.account_screen(
        store.people.get(person_id).name,
        store.people.list_identities(person_id),
        unconfirmed_email=services.find_unconfirmed_email(request, person_id),
        channels=app.channels,
        removable=_list_removable(request),
        has_sessions=store.sessions.is_signed_in(person_id, request.now),
        bot_url=bot_url,
    )


def _warn_of_own_name(request: Request, answers: Answers) -> list[Text]:
    """Quote the other places that have the user's present name."""
    if answers["text"] == request.actor.name:
        return []
    warnings = other_copies.quote_full_name(request, request.actor.id)
    for listing in load_own_listings(request):
        warnings += other_copies.quote_contact_line_if_named(request, listing)
        if listing.name not in {request.actor.name, answers["text"]}:
            organisation = request.store.organisations.get(listing.organisation_id)
            warnings.append(
                Text.of(
                    "account-card-keeps-name", organisation=organisation.name, name=listing.name
                )
            )
    return warnings


def _has_other_copies(request: Request, draft: Draft) -> bool:
    return bool(_warn_of_own_name(request, draft.answers))


def review_own_name(request: Request, answers: Answers) -> Review:
    question = Text.of("account-rename-sure", name=answers["text"])
    return Review(question, warnings=_warn_of_own_name(request, answers))


@routes.form(
    callbacks.EditOwnName,
    replace(OWN_NAME_FORM, is_reviewed_if=_has_other_copies, submit_label=Text("record-save")),
    refresh=show_account,
    preview=review_own_name,
    is_reviewed_on_page=False,
)
def save_own_name(request: Request, answers: Answers) -> Screen:
    if answers["text"] == request.actor.name:
        return show_account(request).prepend(Text("account-name-saved"))
    request.use_daily_quota("own name", str(request.actor.id), MAX_DAILY_NAME_CHANGES)
    request.store.people.rename(request.actor.id, answers["text"])
    request.audit("own name changed", person=request.actor.ref)
    for listing in load_own_listings(request):
        activity.record(request, Act.PERSON_RENAMED, listing=listing)
    return show_account(request).prepend(Text("account-name-saved"))


def list_name_task(request: Request) -> list[Task]:
    """Ask for a name once others can see the person: signing in by email gives none."""
    if request.actor.name or not request.has_permission(Permission.READ):
        return []
    button = Button(Text("account-give-name"), callbacks.EditOwnName())
    detail = Text("task-own-name-why")
    text = Text("task-own-name")
    return [Task(None, text, button, detail=detail, icon=Icon.PERSON, is_optional=True)]


def _require_email(request: Request) -> None:
    if EMAIL not in request.app.channels:
        raise Refusal("account-no-email")


def propose_email(request: Request) -> Answers:
    """Offer the address that the user has yet to confirm, so that they need not type it."""
    _require_email(request)
    email = services.find_unconfirmed_email(request, request.actor.id)
    if email is None:
        return {}
    if request.is_in_chat:  # which offers it on a button; a page has it in the field
        return {UNCONFIRMED: email}
    return {"text": email}


@routes.form(callbacks.AddEmail, OWN_EMAIL_FORM, refresh=show_account, initial=propose_email)
def submit_email(request: Request, answers: Answers) -> Screen:
    _require_email(request)
    return _send_code(request, answers["text"].lower())


def _send_code(request: Request, email: str) -> Screen:
    own_email = services.list_addresses(request, request.actor.id).get(EMAIL)
    if own_email and is_same_mailbox(own_email.value, email):
        home = request.app.show_home(request, None)
        return home.prepend(Text.of("account-email-already", email=Linkified(email)))
    is_within_limits = services.send_code(request, email)
    question = show_code_question(request)
    if is_within_limits:
        return question
    return question.prepend(Text("code-only-if-known"))


def open_email_question(request: Request, code: str) -> Screen | None:
    """Follow the link in the welcome email."""
    if code != EMAIL_START_CODE:
        return None
    has_email = EMAIL in services.list_addresses(request, request.actor.id)
    if has_email and request.has_permission(Permission.READ):
        return request.app.show_home(request, None)
    return open_form_with_defaults(request, OWN_EMAIL_FORM, 0)


@routes.page(callbacks.EnterCode, path="/account/code")
def show_code_question(request: Request) -> Screen:
    pending = request.store.accounts.list_codes(services.requester_of(request), request.now)
    if not pending:
        return _answer_repeated_code(request) or screen(
            Heading(Text("code-title"), summary=Text("code-none")),
            Text("code-other-way"),
            buttons=[views.new_code_button().as_primary(), menu_button()],
            source=callbacks.EnterCode(),
        )
    return views.code_screen(pending[-1].email, is_on_web=bool(request.sender.session))


def _answer_repeated_code(request: Request) -> Screen | None:
    """Confirm the address again if its code was sent twice, or a slower email's code follows."""
    if not codes.has_just_entered_code(request, services.requester_of(request)):
        return None
    own_email = services.list_addresses(request, request.actor.id).get(EMAIL)
    if own_email is None:
        return None
    return _confirmed_screen(request, own_email.value)


def take_code(request: Request, message: FreeMessage) -> Screen | None:
    """Check a message that may hold the awaited code, before a form or the inbox could store it.

    A wrong number always costs an attempt, or sentences would be a way to guess. But it may be an
    amount or a date, so the message goes its usual way unless it was plainly meant as the code.
    """
    requester = services.requester_of(request)
    if message.forwarded_from or not request.store.accounts.list_codes(requester, request.now):
        return None
    text = _ADDRESS.sub("", strip_html(message.content.html))  # an address may have eight digits
    if not rules.find_code(text):
        return None
    answers_question = _is_at_code_question(request) and _is_short_number(text)
    if rules.is_bare_code(text) or message.is_from_field or answers_question:
        return _enter_code(request, text)
    email = codes.redeem_code(request, requester, text)
    if isinstance(email, Refusal):
        return None
    return _sign_in(request, email)


def _is_at_code_question(request: Request) -> bool:
    target = request.store.drafts.find_text_target(request.actor.id)
    return target == request.app.renderer.codec.encode(callbacks.EnterCode())


def _is_short_number(text: str) -> bool:
    return any(map(str.isdecimal, text)) and len(text.split()) <= rules.CODE_DIGITS


def explain_stray_code(request: Request, message: FreeMessage) -> Screen | None:
    """Keep out of the inbox a code that has expired or was asked for somewhere else."""
    text = strip_html(message.content.html)
    if EMAIL not in request.app.channels or not rules.is_bare_code(text):
        return None
    if confirmation := _answer_repeated_code(request):
        return confirmation
    blocks = (Text("code-not-asked-here"), Text("code-other-way"))
    return Screen(blocks, (views.new_code_button(),), is_refusal=True)


def take_other_text(
    request: Request, _callback: callbacks.EnterCode, message: FreeMessage
) -> Screen | None:
    """Take a corrected address, or a number that is not a valid code, at the code question."""
    if message.forwarded_from:
        return None
    text = strip_html(message.content.html)
    if "@" in text:
        return _send_code(request, parse_email(text).lower())
    if _is_short_number(text) or message.is_from_field:
        return _enter_code(request, text)
    return None


def _enter_code(request: Request, text: str) -> Screen:
    email = codes.redeem_code(request, services.requester_of(request), text)
    if isinstance(email, Refusal):
        if request.store.accounts.list_codes(services.requester_of(request), request.now):
            return Screen((refusal_text(email),), is_refusal=True)
        blocks = (refusal_text(email), Text("code-other-way"))
        return Screen(blocks, (views.new_code_button(),), is_refusal=True)
    return _sign_in(request, email)


def _sign_in(request: Request, email: str) -> Screen:
    if refusal := services.claim_if_of_another(request, request.actor.id, email):
        return screen(refusal_text(refusal), buttons=[menu_button()])
    start_code = start.pop_postponed_link(request)  # first, as the user's record may be merged away
    return _confirmed_screen(services.add_proven_email(request, email), email, start_code)


def _confirmed_screen(request: Request, email: str, start_code: str = "") -> Screen:
    target = start.open_link_again(request, start_code)
    if request.has_permission(Permission.READ) or Role.APPLICANT in request.actor.roles:
        return target.prepend(Text.of("account-email-added", email=Linkified(email)))
    return target.prepend(Text.of("account-not-listed", email=Linkified(email)))


def _list_removable(request: Request) -> list[str]:
    """Return the channels of the addresses without which the user can still sign in."""
    channels = services.list_addresses(request, request.actor.id).keys()
    usable = channels & set(request.app.channels)
    return [channel for channel in channels if usable - {channel}]


def _confirm_removal(request: Request, channel: callbacks.Channel) -> Confirmation:
    if channel not in _list_removable(request):
        raise Refusal("account-last-address")
    address = views.address_text(services.list_addresses(request, request.actor.id)[channel])
    question = Heading(Text.of("account-remove-sure", address=address))
    return Confirmation([question, Text("account-remove-effect")], Text("account-remove-yes"))


@routes.button(callbacks.RemoveAddress, refresh=show_account, confirm=_confirm_removal)
def remove_address(request: Request, channel: callbacks.Channel) -> Screen:
    """Remove an address. A browser that does so stays signed in, under the other one."""
    addresses = services.list_addresses(request, request.actor.id)
    removed = addresses.pop(channel)
    [remaining] = addresses.values()
    if removed == request.actor.address:
        session_end = request.now + rules.SESSION_TTL
        request.store.sessions.attach(request.sender.session, remaining, session_end)
    services.remove_address(request, request.store.people.get(request.actor.id), channel)
    if removed == request.actor.address and not request.sender.session:
        return views.address_removed_notice(removed)
    receipt = Text.of("account-removed", address=views.address_text(removed))
    return show_account(request).prepend(receipt)


@routes.button(callbacks.SignOutEverywhere, refresh=show_account)
def sign_out_everywhere(request: Request) -> Screen:
    request.store.sessions.end_all(request.actor.id)
    return show_account(request).prepend(Text("account-signed-out"))


def _can_open_website(request: Request) -> bool:
    is_in_chat = request.actor.address.channel == TELEGRAM and not request.sender.session
    return is_in_chat and bool(request.app.public_url)


@routes.button(callbacks.OpenWebsite, only_opens=True, refresh=show_account)
def open_website(request: Request) -> Screen:
    """Give a sign-in link. A browser gets none, or a stolen session could renew itself for ever."""
    if not _can_open_website(request):
        raise Refusal("button-expired")
    return views.website_link_screen(services.create_website_link(request))


def show_job_origin(request: Request, callback: StartLongJob) -> Screen:
    action = decode_and_authorise(request, callback.action)
    return request.app.routes[type(action)].read_only_handler(request, action)


@routes.button(StartLongJob, only_opens=True, refresh=show_job_origin)
def start_long_job(request: Request, callback: StartLongJob) -> Screen:
    """Offer an organiser the website, if there is one; otherwise begin in the chat."""
    action = decode_and_authorise(request, callback.action)
    route = request.app.routes[type(action)]
    if not (request.actor.is_organiser and _can_open_website(request)):
        return route.handler(request, action)
    url = services.create_website_link(request, callback.action)
    origin = route.read_only_handler(request, action)
    form_name = route.opens_form.name if route.opens_form else ""
    return views.long_job_screen(callback.job, form_name, url, action, origin).marked(route.marker)


def _may_be_listed(request: Request) -> bool:
    if request.has_permission(Permission.READ) or EMAIL not in request.app.channels:
        return False
    return EMAIL not in services.list_addresses(request, request.actor.id)


routes.menu_entry(
    callbacks.AddEmail(),
    "menu-on-the-list",
    -1,
    is_hidden=lambda request: not _may_be_listed(request),
)
routes.menu_entry(
    callbacks.OpenWebsite(),
    "menu-website",
    84,
    is_hidden=lambda request: not _can_open_website(request),
    is_pinned=True,
)
_HOOKS = Feature(
    tasks=(list_name_task,),
    deep_links=(open_email_question,),
    confidential_message_handlers=(take_code,),
    text_handlers={callbacks.EnterCode: take_other_text},
    message_handlers=(explain_stray_code,),
)
FEATURE = merge_features([start.FEATURE, routes.feature(hooks=_HOOKS)])
