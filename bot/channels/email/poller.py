"""Background worker that polls the mailbox for replies and bounces."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial

import structlog

from bot.channels.email.imap import IMAP_ERRORS, ImapClient, PostponedError, mailbox_problem
from bot.channels.email.inbound import EmailReceiver
from bot.channels.email.parser import Bounce, IncomingEmail
from bot.features.people.accounts.codes import is_secret_token, revoke_codes
from bot.framework.request import Context
from bot.lib.address import EMAIL, Address
from bot.lib.threads import wait_for_event
from bot.runtime.file_store import FileNotSavedError
from bot.runtime.inbound.quarantine import Quarantine
from bot.runtime.workers.base import Worker
from storage.database import Database, DatabaseUnavailableError
from storage.store import Store

POLL_INTERVAL_SECONDS = 30.0
LOGIN_INTERVAL = timedelta(hours=1)
"""How long one connection serves. Providers limit logins, and a password may have changed."""

log = structlog.get_logger("veche.mailbox")


class MailboxPoller(Worker):
    """Processes new emails in order, marking each as handled only after its commit."""

    name = "mailbox"

    def __init__(
        self,
        imap: ImapClient,
        receiver: EmailReceiver,
        database: Database,
        *,
        parse: Callable[[bytes], Awaitable[IncomingEmail | Bounce]],
        quarantine: Quarantine,
        fallback_channels: tuple[str, ...],
        now: Callable[[], datetime],
    ) -> None:
        """Create the worker. A bounced message is resent by the first of `fallback_channels`."""
        super().__init__()
        self._imap = imap
        self._receiver = receiver
        self._database = database
        self._quarantine = quarantine
        self._parse = parse
        self._fallback_channels = fallback_channels
        self._now = now
        self._logged_in_at = now()

    async def poll_once(self, *, stay_logged_in: bool = False) -> None:
        """Process one batch of new emails: dispatch replies and record bounces."""
        await self._imap.process_new(self._attempt_message, stay_logged_in=stay_logged_in)

    async def _attempt_message(self, uid: str, content: bytes) -> bool:
        self._stalls.record_progress()
        process = partial(self._process_message, uid, content)
        input_id = f"{EMAIL}-{uid}"
        return bool(await self._quarantine.attempt(input_id, process))

    async def _process_message(self, uid: str, content: bytes) -> bool:
        """Return False and tell the organisers if the email was refused or cannot be processed."""
        is_handled = True
        try:
            email = await self._parse(content)
            codes = await self._database.transaction(partial(self._revoke_codes, email))
            if isinstance(email, Bounce):
                await self._database.transaction(partial(self._handle_bounce, email))
            else:
                codes += await self._database.read(partial(self._list_attached_tokens, email))
                is_handled = await self._receiver.receive(_without_codes(email, codes))
        except FileNotSavedError as error:
            raise PostponedError from error
        except DatabaseUnavailableError:
            raise
        except Exception:
            log.exception("email processing failed; flagged in the mailbox", uid=uid)
            is_handled = False
        if not is_handled:
            await self._database.transaction(self._receiver.report_flagged)
        return is_handled

    async def _run_once(self) -> None:
        if abs(self._now() - self._logged_in_at) >= LOGIN_INTERVAL:
            await self._imap.log_out()
            self._logged_in_at = self._now()
        try:
            await self.poll_once(stay_logged_in=True)
        except IMAP_ERRORS as error:
            log.warning("the mailbox cannot be read", reason=type(error).__name__)
            self._found_problems = [mailbox_problem(error)]
        else:
            self._found_problems = []

    async def _shut_down(self) -> None:
        await self._imap.log_out()

    async def _wait_for_work(self) -> None:
        await wait_for_event(self._wakeup, POLL_INTERVAL_SECONDS)

    def _revoke_codes(self, email: IncomingEmail | Bounce, store: Store) -> list[str]:
        """Cancel the sign-in codes that came back, whoever sent them: staff can read them.

        A server that quotes our email cancels only the code of an address that did not get it.
        Otherwise somebody whose mail is copied to a closed mailbox could never sign in.
        """
        context = Context(self._now(), store, self._receiver.app)
        return revoke_codes(context, email.possible_codes, only_sent_to=email.failed_addresses)

    def _list_attached_tokens(self, email: IncomingEmail, store: Store) -> list[str]:
        """Return the tokens of our secret links that the attachments hold."""
        context = Context(self._now(), store, self._receiver.app)
        candidates = set().union(*email.attachment_codes)
        return [token for token in candidates if is_secret_token(context, token)]

    def _handle_bounce(self, bounce: Bounce, store: Store) -> None:
        """Reroute the message if possible; mark the address unreachable only if it is gone."""
        now = self._now()
        delivery = store.emails.find_by_message_id(bounce.message_id)
        if delivery is None:
            return
        failed = bounce.failed_addresses
        if failed is not None and not _has_address_of(store, delivery.person_id, failed):
            return  # only a forwarded copy has failed
        has_fallback = store.people.is_reachable(delivery.person_id, self._fallback_channels)
        fallback = self._fallback_channels[0] if has_fallback else ""
        is_gone = _has_address_of(store, delivery.person_id, bounce.gone_addresses)
        is_new = store.emails.mark_bounced(
            delivery, now, fallback_channel=fallback, is_address_gone=is_gone
        )
        if is_new and is_gone:
            store.people.mark_unreachable(delivery.person_id, now, channel=EMAIL)


def _has_address_of(store: Store, person_id: int, addresses: Sequence[str]) -> bool:
    owners = (store.people.find_by_address(Address(EMAIL, address)) for address in addresses)
    return any(owner and owner.id == person_id for owner in owners)


def _without_codes(email: IncomingEmail, codes: Sequence[str]) -> IncomingEmail:
    """Hide the codes in the text, and leave out the files that hold one."""
    attachments = []
    withheld_names = list(email.withheld_names)
    for (name, content), file_codes in zip(email.attachments, email.attachment_codes, strict=True):
        if set(codes).isdisjoint(file_codes):
            attachments.append((name, content))
        else:
            withheld_names.append(name)
    email = replace(email, attachments=attachments, withheld_names=withheld_names)
    for code in codes:
        subject = email.subject.replace(code, "…")
        text = email.text.replace(code, "…")
        email = replace(email, subject=subject, text=text)
    return email
