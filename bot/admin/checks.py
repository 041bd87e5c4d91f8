"""Read-only diagnostics of the database, journal, Telegram and mail servers.

They are safe to run while the bot is running.
"""

from __future__ import annotations

import sqlite3
import ssl
from collections.abc import Callable, Sequence
from datetime import UTC, datetime
from typing import TypeVar

from bot.address import EMAIL, TELEGRAM
from bot.admin.errors import check_is_whole, in_words
from bot.channels.email.imap import FAILURES, Mailbox
from bot.channels.email.smtp import SmtpClient
from bot.channels.telegram.client import connect
from bot.channels.telegram.sender import TelegramSender
from bot.config.doctor import Finding
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.core.delivery.channel import NotDelivered
from bot.people.privacy.rules import Identity
from storage.migrations.migrate import NewerSchema, OlderSchema, UnsupportedSchemaError
from storage.readonly import look
from storage.store import Store

T = TypeVar("T")


def looked(settings: Settings, unit: Callable[[Store], T]) -> T:
    """Run `query` on a read-only connection and return its result.

    Raises:
        FatalError: If the database is missing, corrupt or has another schema version.
    """
    if not settings.database_path.exists():
        raise FatalError(f"there is no {settings.database_path} yet: the first start makes it")
    check_is_whole(settings)
    try:
        return look(settings.database_path, unit)
    except (NewerSchema, OlderSchema, UnsupportedSchemaError, sqlite3.DatabaseError) as error:
        raise FatalError(in_words(error, settings)) from None


def examine_database(settings: Settings) -> list[Finding]:
    """Report on the file's integrity, the journal's hash chain and whether organisers exist."""
    if not settings.database_path.exists():
        return [Finding("database", "none yet; the first start makes it")]
    try:
        found = looked(settings, lambda store: [_journal(store), _seats(store)])
    except FatalError as halt:
        return [Finding("database", str(halt), is_well=False)]
    return [Finding("database", "whole"), *found]


def verify_journal(settings: Settings) -> list[Finding]:
    """Return one finding: whether the journal's hash chain is intact, or the database error."""
    try:
        return [looked(settings, _journal)]
    except FatalError as halt:
        return [Finding("database", str(halt), is_well=False)]


def list_organisers(settings: Settings) -> list[dict[str, object]]:
    """Return the organisers, then those appointed who have not signed in yet.

    Each row has the keys who (their addresses), telegram_id, email, name and since.
    """
    return looked(settings, _organisers)


def _organisers(store: Store) -> list[dict[str, object]]:
    rows = [
        _row(store.people.list_identities(o.person_id), o.name, o.since.date().isoformat())
        for o in store.organisers.list_all()
    ]
    waiting = [
        _row([Identity(*address, None, None)], "(has not logged in yet)", "-")
        for address in store.organisers.list_appointments()
    ]
    return [*rows, *waiting]


def _row(identities: Sequence[Identity], name: str, since: str) -> dict[str, object]:
    """Return one row; `who` holds the addresses that `organisers remove` accepts."""
    known = {each.channel: each.address for each in identities}
    account = int(known[TELEGRAM]) if TELEGRAM in known else None
    who = ", ".join(known.values())
    return {
        "who": who,
        "telegram_id": account,
        "email": known.get(EMAIL),
        "name": name,
        "since": since,
    }


def _journal(store: Store) -> Finding:
    verdict = store.journal.verify()
    if verdict.broken is not None:
        words = f"entry {verdict.broken} was changed after the fact"
        return Finding("journal", words, is_well=False)
    return Finding("journal", f"{verdict.entries} entries hold, head {verdict.head[:16]}")


def _seats(store: Store) -> Finding:
    if seated := len(store.organisers.list_all()):
        return Finding("organisers", f"{seated} at work")
    words = "none yet: let somebody from ORGANISERS log in, or use `organisers code`"
    return Finding("organisers", words, is_well=False)


async def ask_telegram(settings: Settings) -> list[Finding]:
    """Report whether Telegram accepts the bot token; no findings if there is no token."""
    token = settings.bot_token.get_secret_value()
    if not token:
        return []
    client = connect(
        token, api_url=settings.telegram_api_url, proxy_url=settings.proxy_url.get_secret_value()
    )
    speaker = TelegramSender(client)
    try:
        me = await speaker.ask(lambda c: c.get_me())
    except NotDelivered as trouble:
        words = trouble.failure.why or f"does not answer: {trouble.failure.detail}"
        return [Finding("telegram", words, is_well=False)]
    finally:
        await speaker.close()
    return [Finding("telegram", f"answers; the bot is https://t.me/{me.username}")]


async def try_mail(settings: Settings) -> list[Finding]:
    """Try to sign in to the SMTP and IMAP servers; return a finding for each configured one."""
    found = [await _server(settings)] if settings.has_letters else []
    return [*found, await _mailbox(settings)] if settings.has_mailbox else found


async def _server(settings: Settings) -> Finding:
    url = settings.mail_url.get_secret_value()
    try:
        await SmtpClient(url, settings.mail_from, now=lambda: datetime.now(UTC)).try_out()
    except NotDelivered as trouble:
        why = trouble.failure.why or f"does not answer: {trouble.failure.detail}"
        return Finding("mail", f"MAIL_URL: {why}", is_well=False)
    return Finding("mail", f"the server takes e-mail from {settings.mail_from}")


async def _mailbox(settings: Settings) -> Finding:
    try:
        unread = await Mailbox(settings.mailbox_url.get_secret_value()).try_out()
    except ssl.SSLCertVerificationError as error:
        words = f"MAILBOX_URL: the certificate is not trusted ({error.verify_message})"
        return Finding("mailbox", words, is_well=False)
    except FAILURES as trouble:
        words = f"MAILBOX_URL: no way in ({type(trouble).__name__}): check host, name and password"
        return Finding("mailbox", words, is_well=False)
    return Finding("mailbox", f"opens; {unread} unread")
