"""Read-only diagnostics of the database, journal, Telegram and mail servers.

They are safe to run while the bot is running.
"""

from __future__ import annotations

import os
import sqlite3
import ssl
from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import TypeVar

from bot.admin.database_errors import describe_database_error
from bot.admin.engine import Engine, select_engine
from bot.ballots.verification.comparison import find_mismatches
from bot.channels.email.imap import IMAP_ERRORS, ImapClient
from bot.channels.email.mime import split_sender
from bot.channels.email.smtp import SmtpClient
from bot.channels.telegram.client import create_client
from bot.channels.telegram.sender import TelegramSender
from bot.config import data_dir
from bot.config.errors import FatalError, SettingsError
from bot.config.settings import Settings
from bot.core.delivery.channel import DeliveryError
from bot.core.file_store import open_file_contents
from storage.migrate import NewerSchemaError, OlderSchemaError, UnsupportedSchemaError
from storage.store import Store

T = TypeVar("T")

_SCHEMA_ERRORS = (NewerSchemaError, OlderSchemaError, UnsupportedSchemaError)


class NoDatabaseError(FatalError):
    """The cluster is new: nothing has created its database yet."""


def read_database(settings: Settings, query: Callable[[Store], T]) -> T:
    """Run `query` on a read-only connection and return its result.

    Raises:
        NoDatabaseError: If the cluster is new.
        FatalError: If the database is lost, unreachable, corrupt or has another schema version.
    """
    return _read(select_engine(settings), settings, query)


def _read(engine: Engine, settings: Settings, query: Callable[[Store], T]) -> T:
    if not engine.exists():
        raise NoDatabaseError(f"there is no {engine.name} yet: the first start creates it")
    try:
        return engine.read(query)
    except (*_SCHEMA_ERRORS, sqlite3.DatabaseError) as error:
        raise FatalError(describe_database_error(error, settings)) from None


@dataclass(frozen=True)
class Finding:
    """The result of one diagnostic check. Field names appear in `--json` output."""

    name: str
    words: str
    """The English message for the operator."""
    is_well: bool = True
    """False if the check failed."""


def diagnose_database(settings: Settings) -> list[Finding]:
    """Report on the file's integrity, the journal's hash chain, organisers and missing files."""
    try:
        engine = select_engine(settings)
        findings = _read(
            engine, settings, lambda store: [*_journal_findings(store), _organisers_finding(store)]
        )
        if missing := count_missing_files(engine, settings):
            findings.append(Finding("files", describe_missing_files(missing), is_well=False))
    except NoDatabaseError:
        return [Finding("database", "none yet; the first start creates it")]
    except FatalError as error:
        return [Finding("database", str(error), is_well=False)]
    state = f"connected; {engine.name}" if settings.uses_postgres else "intact"
    return [Finding("database", state), *findings]


def count_missing_files(engine: Engine, settings: Settings) -> int:
    """Return how many stored files the database refers to that are absent or corrupt."""
    needed = engine.read(lambda store: store.files.list_digests())
    contents = open_file_contents(settings)
    return sum(not contents.is_intact(digest) for digest in set(needed))


def describe_missing_files(count: int) -> str:
    return (
        f'stored files are missing or corrupt ({count}): take them from "files" in an older backup'
    )


def verify_journal(settings: Settings) -> list[Finding]:
    """Report on the journal's hash chain and each ballot that differs from it, or the error."""
    try:
        return read_database(settings, _journal_findings)
    except FatalError as error:
        return [Finding("database", str(error), is_well=False)]


def _journal_findings(store: Store) -> list[Finding]:
    findings = [_chain_finding(store)]
    for ballot_id in store.journal.list_ballot_ids():
        if mismatches := find_mismatches(store, ballot_id, check_chain=False):
            ballot = store.ballots.find(ballot_id)
            name = f"No. {ballot.number}" if ballot and ballot.number else f"with id {ballot_id}"
            message = f"{name} differs from the journal: {', '.join(mismatches)}"
            findings.append(Finding("ballot", message, is_well=False))
    return findings


def _chain_finding(store: Store) -> Finding:
    result = store.journal.verify()
    if result.first_broken is not None:
        message = f"entry {result.first_broken} was changed after the fact"
        return Finding("journal", message, is_well=False)
    return Finding(
        "journal", f"{result.valid_entries} entries verified, head {result.head_hash[:16]}"
    )


def _organisers_finding(store: Store) -> Finding:
    if count := len(store.organisers.list_all()):
        return Finding("organisers", f"{count} active")
    message = "none yet: let an appointed person sign in and consent, or use `organisers code`"
    return Finding("organisers", message, is_well=False)


async def diagnose_telegram(settings: Settings) -> list[Finding]:
    """Report whether Telegram accepts the bot token; no findings if there is no token."""
    token = settings.bot_token.get_secret_value()
    if not token:
        return []
    client = create_client(
        token, api_url=settings.telegram_api_url, proxy_url=settings.proxy_url.get_secret_value()
    )
    sender = TelegramSender(client)
    try:
        me = await sender.call_api(lambda c: c.get_me())
    except DeliveryError as error:
        message = error.failure.reason or f"does not answer: {error.failure.detail}"
        return [Finding("telegram", message, is_well=False)]
    finally:
        await sender.close()
    return [Finding("telegram", f"connected; the bot is https://t.me/{me.username}")]


async def diagnose_email(settings: Settings) -> list[Finding]:
    """Try to sign in to the SMTP and IMAP servers; return a finding for each configured one."""
    findings = [await _smtp_finding(settings)] if settings.has_email else []
    return [*findings, await _imap_finding(settings)] if settings.has_mailbox else findings


async def _smtp_finding(settings: Settings) -> Finding:
    url = settings.mail_url.get_secret_value()
    try:
        await SmtpClient(url, settings.mail_from, now=lambda: datetime.now(UTC)).check_login()
    except DeliveryError as error:
        reason = error.failure.reason or f"does not answer: {error.failure.detail}"
        remedy = "check host, port, user, password and MAIL_FROM"
        return Finding("mail", f"MAIL_URL: {reason}; {remedy}", is_well=False)
    _, address = split_sender(settings.mail_from)
    return Finding("mail", f"the server accepts email from {address}")


async def _imap_finding(settings: Settings) -> Finding:
    try:
        unread = await ImapClient(settings.mailbox_url.get_secret_value()).count_unread()
    except ssl.SSLCertVerificationError as error:
        message = f"MAILBOX_URL: the certificate is not trusted ({error.verify_message})"
        return Finding("mailbox", message, is_well=False)
    except IMAP_ERRORS as failure:
        message = (
            f"MAILBOX_URL: login failed ({type(failure).__name__}): check host, user and password"
        )
        return Finding("mailbox", message, is_well=False)
    hint = "" if settings.mailbox_authserv_id else "; set MAILBOX_AUTHSERV_ID to verify senders"
    return Finding("mailbox", f"connected; {unread} unread{hint}")


def diagnose_environment(settings: Settings) -> list[Finding]:
    """Check the settings, SQLite version, data folder and disk, without changing anything."""
    findings = [
        _settings_finding(settings),
        *([] if settings.uses_postgres else [_sqlite_finding()]),
        _folder_finding(settings),
    ]
    if settings.data_dir.exists():
        findings += [_filesystem_finding(settings), _free_space_finding(settings)]
    if settings.has_bot_token or settings.has_email:
        findings.append(_operator_finding(settings))
    return findings


def _settings_finding(settings: Settings) -> Finding:
    try:
        settings.check_secret_key()
    except SettingsError as error:
        return Finding("settings", str(error), is_well=False)
    if not settings.has_bot_token:
        return Finding("settings", "valid; no BOT_TOKEN")
    mode = "webhook" if settings.webhook_url else "long polling"
    return Finding("settings", f"valid; Telegram by {mode}")


def _sqlite_finding() -> Finding:
    if has_wal_reset_fix(sqlite3.sqlite_version_info[:3]):
        return Finding("sqlite", sqlite3.sqlite_version)
    return Finding(
        "sqlite",
        f"{sqlite3.sqlite_version} can damage a database to which two programs write at once "
        "(fixed in 3.51.3, 3.50.7 and 3.44.6): only the bot and its commands may write to it",
    )


def has_wal_reset_fix(version: tuple[int, int, int]) -> bool:
    """Return whether this SQLite version fixes the corruption by concurrent WAL writers."""
    fixed_patch = {(3, 44): 6, (3, 50): 7}.get((version[0], version[1]))
    return version >= (3, 51, 3) or (fixed_patch is not None and version[2] >= fixed_patch)


def _folder_finding(settings: Settings) -> Finding:
    folder = settings.data_dir
    if not folder.exists():
        return Finding("folder", f"{folder} will be created at the first start")
    if not os.access(folder, os.R_OK | os.W_OK | os.X_OK):
        message = f"{folder} is not writable: {data_dir.FOLDER_HINT}"
        return Finding("folder", message, is_well=False)
    if folder.stat().st_mode & 0o077:
        return Finding(
            "folder", f'other users can access {folder}: type "chmod 700 {folder}"', is_well=False
        )
    return Finding("folder", f"{folder} is private")


def _filesystem_finding(settings: Settings) -> Finding:
    filesystem = data_dir.filesystem_type(settings.data_dir) or "unknown"
    if filesystem in data_dir.NETWORK_FILESYSTEMS and not settings.uses_postgres:
        message = f"{filesystem} is a network disk, which cannot hold the database"
        return Finding("disk", message, is_well=False)
    return Finding("disk", filesystem)


def _free_space_finding(settings: Settings) -> Finding:
    has_enough = data_dir.has_free_space(settings.data_dir)
    message = f"{'more' if has_enough else 'less'} than 200 MB are free"
    return Finding("room", message, is_well=has_enough)


def _operator_finding(settings: Settings) -> Finding:
    if settings.operator_name and settings.operator_address:
        return Finding("operator", "the operator of personal data is named")
    message = "nobody can register: set OPERATOR_NAME and OPERATOR_ADDRESS"
    return Finding("operator", message, is_well=False)
