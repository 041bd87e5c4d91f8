"""Signing in to the website: by an emailed code, or by the chat's single-use link."""

from __future__ import annotations

import secrets
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from typing import TypeVar

import structlog
from cachetools import FIFOCache
from starlette.background import BackgroundTask
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

from bot.channels.email.channel import Mailer
from bot.channels.email.frame import Frame
from bot.channels.email.rendering import render_email
from bot.channels.web import urls
from bot.channels.web.actions import WebActions
from bot.channels.web.double_clicks import DoubleClickGuard, new_form_nonce
from bot.channels.web.security_headers import redirect
from bot.channels.web.sessions import (
    CodeRequest,
    Visitor,
    is_same_origin,
    read_form_field,
    read_next_path,
)
from bot.features.home.front_page import APPLY_PATH
from bot.features.people.accounts import codes, rules, services, views
from bot.features.people.models import Person
from bot.framework import email_pace
from bot.framework.i18n import Language, refusal_text
from bot.framework.rendered import RenderedScreen
from bot.framework.request import Context
from bot.framework.screen import Text
from bot.lib.address import EMAIL, email_address
from bot.lib.mailboxes import is_same_mailbox, mailbox_key, rate_limit_key
from bot.lib.parsing.phone_and_email import parse_email
from bot.lib.rate_limit import RateLimit
from bot.lib.refusal import Refusal
from bot.runtime.delivery.channel import PERMANENT_OUTCOMES, DeliveryError, SendOutcome
from bot.runtime.http_server import client_network
from storage.database import DatabaseUnavailableError
from storage.store import Store

EMAILS_PER_ADDRESS = 12
"""How many codes one email address may get in a burst, whoever asks."""
EMAILS_PER_ADDRESS_AND_NETWORK = 3
"""How many of those may be asked for from one IP network."""
EMAILS_PER_MAILBOX = 3
"""The burst for all spellings of a mailbox that the cluster does not know."""
EMAILS_PER_NETWORK = 25
"""How many codes for unknown mailboxes one IP network may ask for in a burst.

One more is allowed each hour, so one network cannot use up the daily limit of unlisted addresses.
A code that is entered does not count, so a hall is not held up.
"""
EXTRA_EMAILS_PER_LISTED_ADDRESS = 2
"""How many codes one network may get beyond those limits for an address that the cluster knows,
and then one a day. Without it, whoever knows the members' addresses could use up the mailbox.
A code that is entered does not count."""
CODE_PATH = "/login/code"
OLD_LINK_PARAMETER = "expired"
"""Makes /login explain that the visitor came by an emailed link that no longer works."""
_MAX_ENTERED_CHARS = 1000
_MAX_REFILLED_CHARS = 100
_NOTE_TEXT_KEYS = {
    "wait": "page-email-wait",
    "many": "code-only-if-known",
    "queued": "page-email-queued",
}
"""What the parameter `note` of the code page may say."""

T = TypeVar("T")

log = structlog.get_logger("veche.login")


class EmailLimits:
    """How often codes may be emailed.

    A code works only in the browser that asked for it, so a limit that others can use up would
    lock the owner of an address out. The strict limits therefore count per network, or leave
    each network a few extra codes for an address that the cluster knows.
    """

    def __init__(self, clock: Callable[[], float]) -> None:
        """Create the limits. `clock` returns monotonic seconds."""
        limit = partial(RateLimit, clock)
        self._repeats = limit(burst=1, interval_seconds=60)
        self._addresses_by_network = limit(
            burst=EMAILS_PER_ADDRESS_AND_NETWORK, interval_seconds=600
        )
        self._addresses = limit(burst=EMAILS_PER_ADDRESS, interval_seconds=180)
        self._mailboxes = limit(burst=EMAILS_PER_MAILBOX, interval_seconds=600)
        self._networks = limit(burst=EMAILS_PER_NETWORK, interval_seconds=3600)
        self._listed = limit(burst=EXTRA_EMAILS_PER_LISTED_ADDRESS, interval_seconds=24 * 3600)
        self._refundable: FIFOCache[tuple[str, str], bool] = FIFOCache(maxsize=1_000)
        """The emails that counted against their network. Signing in earns no others."""

    def charge_for_any_email(self, email: str, network: str) -> bool:
        """Count a request, unless it is over a limit that holds for every address."""
        return _charge_all(self._limits_of_address(email, network))

    def charge_for_unknown_email(self, email: str, network: str) -> bool:
        """Count an email, unless it is over a limit that holds only for unknown addresses."""
        if not _charge_all([(self._mailboxes, rate_limit_key(email)), (self._networks, network)]):
            return False
        self._refundable[network, mailbox_key(email)] = True
        return True

    def charge_for_listed_email(self, email: str, network: str) -> bool:
        """Count an email to a listed address that the limits for unknown ones have stopped."""
        return _charge_all([(self._listed, f"{network} {mailbox_key(email)}")])

    def refund(self, email: str, network: str) -> None:
        """Stop counting an email that was not sent, or whose code its recipient has entered."""
        for limit, key in self._limits_of_address(email, network):
            limit.charge(key, -1)
        self._mailboxes.charge(rate_limit_key(email), -1)
        self._listed.charge(f"{network} {mailbox_key(email)}", -1)
        if self._refundable.pop((network, mailbox_key(email)), False):
            self._networks.charge(network, -1)

    def _limits_of_address(self, email: str, network: str) -> list[tuple[RateLimit, str]]:
        key = mailbox_key(email)
        pair = f"{network} {key}"
        return [(self._repeats, pair), (self._addresses_by_network, pair), (self._addresses, key)]


def _subscriber_network(request: Request) -> str:
    """Return all that one subscriber may control: in IPv6, up to a /48 (RFC 6177, section 2)."""
    return client_network(request.client, ipv6_prefix_bits=48)


def _charge_all(limits: list[tuple[RateLimit, str]]) -> bool:
    """Count an event against every limit, or against none if one of them does not allow it."""
    if not all(limit.allows(key) for limit, key in limits):
        return False
    for limit, key in limits:
        limit.charge(key)
    return True


@dataclass
class EmailLogin:
    """The routes that email a code and take it. No response tells whether an address is known."""

    actions: WebActions
    mailer: Mailer
    limits: EmailLimits

    def __post_init__(self) -> None:
        self._double_clicks = DoubleClickGuard(self.actions.sessions)

    @property
    def routes(self) -> list[Route]:
        return [
            Route("/login", self._show_email_form),
            Route("/login", self._submit_email, methods=["POST"]),
            Route(CODE_PATH, self._show_code_form),
            Route(CODE_PATH, self._submit_code, methods=["POST"]),
        ]

    async def _show_email_form(self, request: Request) -> Response:
        """Show the form, filled in from the parameter `email`; skip it if that user is here."""
        email = request.query_params.get("email", "")[:_MAX_REFILLED_CHARS]
        next_path = await read_next_path(request)
        if await self._is_signed_in_as(request, email):
            return redirect(next_path)
        return self._email_page(request, email, next_path)

    async def _is_signed_in_as(self, request: Request, email: str) -> bool:
        visitor = await self.actions.sessions.find_visitor(request)
        return visitor is not None and is_same_mailbox(visitor.address.value, email)

    async def _submit_email(self, request: Request) -> Response:
        entered = (await read_form_field(request, "email"))[:_MAX_ENTERED_CHARS]
        refilled = entered[:_MAX_REFILLED_CHARS]
        next_path = await read_next_path(request)
        if not is_same_origin(request):
            return self._email_page(request, refilled, next_path, Text("page-send-again"))
        try:
            email = parse_email(entered).lower()
        except Refusal as refusal:
            refilled = refusal.suggestion or refilled
            return self._email_page(request, refilled, next_path, refusal_text(refusal))
        earlier = self.actions.sessions.auth.read_code_request(request)
        if (
            earlier
            and is_same_mailbox(earlier.email, email)
            and await read_form_field(request, "again")
        ):
            return await self.ask_for_code(
                request, email, next_path=earlier.next_path, pending_data=earlier.pending_data
            )
        return await self.ask_for_code(request, email, next_path=next_path)

    async def ask_for_code(
        self, request: Request, email: str, *, next_path: str, pending_data: str = ""
    ) -> Response:
        """Email a code for this browser, within the limits, and lead to the field for it.

        Args:
            request: A POST whose origin the caller has checked.
            email: A valid address in lower case.
            next_path: The local page to open after the code, and after consent if it is needed.
            pending_data: An encoded callback to press at that point, or "".
        """
        if await self._is_signed_in_as(request, email):  # in another tab, or before going back
            return redirect(next_path)
        send = partial(self._send_code, request, email, next_path, pending_data)
        return await self._double_clicks.respond_once(request, send)

    async def _send_code(
        self, request: Request, email: str, next_path: str, pending_data: str
    ) -> Response:
        network = _subscriber_network(request)
        earlier = self.actions.sessions.auth.read_code_request(request)
        browser_key = earlier.browser_key if earlier else secrets.token_urlsafe()
        code_request = CodeRequest(browser_key, email, next_path, pending_data)
        failure_page = partial(self._email_page, request, email, next_path)
        if not self.limits.charge_for_any_email(email, network):
            if not (earlier and is_same_mailbox(earlier.email, email)):
                return failure_page(Text("page-email-later"))
            return self._to_code_page(code_request, "?note=wait")
        try:
            return await self._issue_and_send(request, code_request, network)
        except DatabaseUnavailableError:
            self.limits.refund(email, network)
            return failure_page(Text("page-busy"))

    async def _issue_and_send(
        self, request: Request, code_request: CodeRequest, network: str
    ) -> Response:
        email = code_request.email
        code = await _transact(
            self.actions, lambda context: codes.issue_code(context, code_request.requester, email)
        )
        message = self._code_message(request, code)
        if not self.limits.charge_for_unknown_email(email, network):
            send = BackgroundTask(self._send_if_known, email, network, message)
            return self._send_after_response(code_request, send)
        if not await _transact(self.actions, email_pace.has_room_for_unlisted):
            send = BackgroundTask(self._send_or_queue, email, message)
            return self._send_after_response(code_request, send)

        outcome = await self._send_or_queue(email, message)
        if outcome is SendOutcome.DONE:
            return self._to_code_page(code_request)
        if outcome not in PERMANENT_OUTCOMES:
            return self._to_code_page(code_request, "?note=queued")
        self.limits.refund(email, network)
        await _transact(self.actions, lambda context: codes.revoke_codes(context, [code]))
        error = Text("page-email-down")
        if outcome is SendOutcome.RECIPIENT_GONE:
            error = Text.of("page-email-failed", address=email)
        return self._email_page(request, email, code_request.next_path, error)

    def _send_after_response(self, code_request: CodeRequest, send: BackgroundTask) -> Response:
        """Say that only a listed address is sure of its code. Not even the timing tells which."""
        response = self._to_code_page(code_request, "?note=many")
        response.background = send
        return response

    def _to_code_page(self, code_request: CodeRequest, query: str = "") -> Response:
        response = redirect(CODE_PATH + query)
        self.actions.sessions.auth.set_code_request(response, code_request)
        return response

    def _code_message(self, request: Request, code: str) -> RenderedScreen:
        app = self.actions.pages.app_context
        message = views.code_email(app.cluster_name, code, Text("code-email-to-sign-in"))
        return app.renderer.render_message(message, self.actions.pages.browser_language(request))

    async def _send_if_known(self, email: str, network: str, message: RenderedScreen) -> None:
        address = email_address(email)
        person = await self.actions.database.read(
            lambda store: store.people.find_by_address(address)
        )
        if person and self.limits.charge_for_listed_email(email, network):
            await self._send_or_queue(email, message)

    async def _send_or_queue(self, email: str, message: RenderedScreen) -> SendOutcome:
        """Write to the spelling on the card, if any. If that may work later, queue the message."""
        address = email_address(email)
        on_card = await self.actions.database.read(lambda store: store.people.as_stored(address))
        frame = Frame.of_cluster(self.actions.pages.app_context, Language(message.language))

        def queue(outcome: SendOutcome, context: Context) -> None:
            context.store.account_messages.add(
                on_card,
                message.to_json(),
                now=context.now,
                expires_at=context.now + rules.CODE_TTL,
                may_have_arrived=outcome is SendOutcome.MAYBE_SENT,
            )

        try:
            await self.mailer.send(on_card, render_email(message, frame))
        except DeliveryError as error:
            log.warning("sign-in email failed", reason=error.failure.detail)
            if error.failure.outcome not in PERMANENT_OUTCOMES:
                await _transact(self.actions, partial(queue, error.failure.outcome))
            return error.failure.outcome
        return SendOutcome.DONE

    async def _show_code_form(self, request: Request) -> Response:
        code_request = self.actions.sessions.auth.read_code_request(request)
        if code_request is None:
            if await self.actions.sessions.find_visitor(request):
                return redirect("/")
            return redirect("/login")
        note_key = _NOTE_TEXT_KEYS.get(request.query_params.get("note", ""))
        note = Text(note_key) if note_key else None
        return self._code_page(request, code_request, note=note)

    async def _submit_code(self, request: Request) -> Response:
        code_request = self.actions.sessions.auth.read_code_request(request)
        if code_request is None or not is_same_origin(request):
            next_path = await read_next_path(request)
            if await self.actions.sessions.find_visitor(request):  # the form was sent again
                return redirect(next_path)
            return self._email_page(request, "", next_path, Text("code-expired"))
        check = partial(self._check_code, request, code_request)
        return await self._double_clicks.respond_once(request, check)

    async def _check_code(self, request: Request, code_request: CodeRequest) -> Response:
        text = (await read_form_field(request, "code"))[:_MAX_ENTERED_CHARS]
        current = await self.actions.sessions.find_visitor(request)
        sign_in = partial(self._sign_in, code_request, text, current)
        try:
            result = await _transact(self.actions, sign_in)
        except DatabaseUnavailableError:
            return self._code_page(request, code_request, error=Text("page-busy"))
        if isinstance(result, Refusal):
            if result.key.startswith("account-"):  # no other code would help
                return self._email_page(request, "", code_request.next_path, refusal_text(result))
            return self._code_page(request, code_request, error=refusal_text(result))
        self.limits.refund(result.address.value, _subscriber_network(request))
        response = await self.actions.continue_after_sign_in(request, result)
        self.actions.sessions.auth.clear_code_request(response)
        return response

    def _sign_in(
        self, code_request: CodeRequest, text: str, current: Visitor | None, context: Context
    ) -> Visitor | Refusal:
        """Open a session if the text has the code.

        A refusal is returned, so that the attempt is committed: a wrong code counts, and a right
        one resumes the mail even of a shared mailbox, which gets no session. Nor does somebody
        who is signed in as `current`, and proves the address of their predecessor.
        """
        email = codes.redeem_code(context, code_request.requester, text)
        if isinstance(email, Refusal):
            return email
        address = context.store.people.as_stored(email_address(email))
        user = current and context.store.people.find_by_address(current.address)
        if user and (claim_refusal := services.claim_if_of_another(context, user.id, email)):
            return claim_refusal
        try:
            services.check_not_shared(context, address)
        except Refusal as refusal:
            return refusal
        pending_data = ""
        if is_same_mailbox(email, code_request.email):
            pending_data = code_request.pending_data
        visitor = Visitor.new(address, code_request.next_path, pending_data)
        services.open_session(context, visitor.session, address)
        return visitor

    def _email_page(
        self, request: Request, email: str, next_path: str, error: Text | None = None
    ) -> Response:
        pages = self.actions.pages
        return pages.render_template(
            "login.html",
            pages.browser_language(request),
            error=error,
            bot_url=pages.app_context.identity.link,
            nonce=new_form_nonce(),
            email=email,
            next=next_path,
            next_data=urls.to_callback_data(pages.app_context.renderer.codec, next_path),
            is_applying=next_path == APPLY_PATH,
            is_signed_out="left" in request.query_params,
            has_session_ended="ended" in request.query_params,
            is_after_old_link=OLD_LINK_PARAMETER in request.query_params,
        )

    def _code_page(
        self,
        request: Request,
        code_request: CodeRequest,
        *,
        note: Text | None = None,
        error: Text | None = None,
    ) -> Response:
        pages = self.actions.pages
        if note is None:
            note = Text.of("code-sent", email=code_request.email, minutes=rules.CODE_MINUTES)
        return pages.render_template(
            "login_code.html",
            pages.browser_language(request),
            error=error,
            email=code_request.email,
            next=code_request.next_path,
            pending_data=code_request.pending_data,
            note=note,
            bot_url=pages.app_context.identity.link,
            nonce=new_form_nonce(),
        )


@dataclass
class LinkLogin:
    """The routes of the link that "Open the website" gives in the chat."""

    actions: WebActions

    def __post_init__(self) -> None:
        self._double_clicks = DoubleClickGuard(self.actions.sessions)

    @property
    def routes(self) -> list[Route]:
        path = rules.WEBSITE_LINK_PATH + "{token:path}"
        return [Route(path, self._ask), Route(path, self._submit, methods=["POST"])]

    async def _ask(self, request: Request) -> Response:
        """Say whose link it is, and wait for a press before signing in.

        The request may come from a link preview, or the link may be a stranger's.
        """
        link = rules.hash_text(request.path_params["token"])
        sessions = self.actions.sessions
        pages = self.actions.pages
        visitor = await sessions.find_visitor(request)

        def find_people(store: Store) -> tuple[Person | None, Person | None]:
            address = store.sessions.find_link(link, sessions.now())
            owner = store.people.find_by_address(address) if address else None
            current = store.people.find_by_address(visitor.address) if visitor else None
            return owner, current

        owner, current = await self.actions.database.read(find_people)
        if current and (owner is None or (owner.id == current.id and not _read_action(request))):
            return redirect("/")
        return pages.render_template(
            "login_link.html",
            pages.browser_language(request),
            owner=owner,
            path=request.url.path,
            is_signed_in=visitor is not None,
            has_email=EMAIL in pages.app_context.channels,
            bot_url=pages.app_context.identity.link,
            nonce=new_form_nonce(),
        )

    async def _submit(self, request: Request) -> Response:
        if not is_same_origin(request):
            return await self._ask(request)
        return await self._double_clicks.respond_once(request, partial(self._sign_in, request))

    async def _sign_in(self, request: Request) -> Response:
        link = rules.hash_text(request.path_params["token"])

        def use_link(context: Context) -> Visitor | None:
            address = context.store.sessions.find_link(link, context.now)
            if address is None:
                return None
            context.store.sessions.end(link)
            visitor = Visitor.new(address, pending_data=_read_action(request))
            services.open_session(context, visitor.session, address)
            return visitor

        visitor = None
        with suppress(DatabaseUnavailableError):
            visitor = await _transact(self.actions, use_link)
        if visitor is None:
            return await self._ask(request)
        return await self.actions.continue_after_sign_in(request, visitor)


def _read_action(request: Request) -> str:
    """Return the encoded callback with which a sign-in link ends, or ""."""
    return str(request.path_params["token"]).partition("/")[2]


async def _transact(actions: WebActions, unit: Callable[[Context], T]) -> T:
    app = actions.pages.app_context
    now = actions.sessions.now
    return await actions.database.transaction(lambda store: unit(Context(now(), store, app)))
