"""Finds a cluster's problems without changing anything; safe while the bot is running.

`check_cluster` is what the `check` command lists. For the running bot, see `bot.app.server.health`.
"""

from __future__ import annotations

import asyncio
import os
import sqlite3
from collections.abc import Callable
from contextlib import suppress
from datetime import UTC, datetime, time, timedelta
from pathlib import Path
from typing import TypeVar

from bot.app.admin.archives import list_backups
from bot.app.admin.database_errors import describe_database_error
from bot.app.admin.engine import Engine, select_engine, select_unchecked_engine
from bot.app.admin.erasure_log import LOST_LOG_MARKER
from bot.app.admin.retired_texts import describe_retired_texts
from bot.app.registry import build_app_context
from bot.app.verification import request_verification
from bot.channels.email.imap import IMAP_ERRORS, ImapClient, mailbox_problem
from bot.channels.email.smtp import SmtpClient
from bot.channels.telegram.client import create_configured_client
from bot.channels.telegram.local_links import is_local_url
from bot.channels.telegram.sender import TelegramSender
from bot.channels.telegram.startup import NO_WEBHOOK_FAULT, find_webhook_fault
from bot.config import data_dir
from bot.config.cluster_marker import is_marker_kept
from bot.config.draft import ENV_FILE
from bot.config.env_file import exposes_secrets
from bot.config.errors import FatalError, SettingsError
from bot.config.settings import Settings, secret_field_names
from bot.framework.app_context import AppContext, BotIdentity
from bot.framework.problems import Problem, without_repeats
from bot.framework.request import Context
from bot.framework.screen import Text
from bot.lib.platform_support import GROUP_AND_WORLD_BITS
from bot.runtime.clock import make_clock
from bot.runtime.delivery.channel import DeliveryError
from bot.runtime.file_store import open_file_contents
from bot.runtime.workers.monitor import find_current_problems
from storage.migrate import SchemaError
from storage.store import Store

T = TypeVar("T")

BACKUP_OVERDUE_AT = time(2)
"""UTC time by which a day's backup should exist: the bot starts it within an hour of midnight."""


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
    except (SchemaError, sqlite3.DatabaseError) as error:
        raise FatalError(describe_database_error(error, settings)) from None


def load_app_context(settings: Settings) -> AppContext:
    """Return the context of a console command: with the stored description, if that is readable."""
    app = build_app_context(settings)
    with suppress(FatalError, OSError):
        _read(select_unchecked_engine(settings), settings, app.cluster.load)
    return app


def check_cluster(settings: Settings) -> list[Problem]:
    """Return every problem that can be found from outside the bot's process.

    Blocks while it reads all the data and signs in to Telegram and the mail servers.
    """
    app = load_app_context(settings)
    now = make_clock(settings.test_clock_file)()
    problems = []
    try:
        settings.check_secret_key()
    except SettingsError as error:
        problems.append(settings_problem(str(error)))
    if settings.data_dir.exists():  # otherwise the first start creates it
        problems += find_folder_problems(settings)
    problems += asyncio.run(probe_telegram(settings, app.identity))
    problems += asyncio.run(probe_email(settings))
    try:
        problems += find_damage(settings, app, now)
        _pass_on_findings(settings, app)
        problems += select_unchecked_engine(settings).read(
            lambda store: find_current_problems(Context(now, store, app))
        )
    except NoDatabaseError:  # the first start also sets the webhook
        return [problem for problem in problems if problem != _telegram_problem(NO_WEBHOOK_FAULT)]
    except FatalError as error:
        return [*problems, database_problem(str(error))]
    if settings.has_channel:  # otherwise the bot cannot run to make any
        problems += find_backup_problems(settings, now)
    return without_repeats(problems)


def find_folder_problems(settings: Settings) -> list[Problem]:
    """Check the data folder's permissions, file system and free space."""
    folder = settings.data_dir
    if not os.access(folder, os.R_OK | os.W_OK | os.X_OK):
        return [Problem(Text.of("problem-folder-unwritable", folder=folder), stops_service=True)]
    problems = []
    if folder.stat().st_mode & GROUP_AND_WORLD_BITS:
        problems.append(Problem(Text.of("problem-folder-public", folder=folder)))
    filesystem = data_dir.filesystem_type(folder)
    if filesystem in data_dir.NETWORK_FILESYSTEMS and not settings.uses_postgres:
        problems.append(Problem(Text.of("problem-network-disk", filesystem=filesystem)))
    if not data_dir.has_free_space(folder):
        megabytes = data_dir.MIN_FREE_BYTES // 2**20
        problems.append(Problem(Text.of("problem-disk-full", megabytes=megabytes)))
    return problems


def find_backup_problems(settings: Settings, now: datetime) -> list[Problem]:
    """Check that there is a recent archive, and that no restore went without the erasure log."""
    problems = []
    marker = settings.data_dir / LOST_LOG_MARKER
    if os.path.exists(marker):  # noqa: PTH110 - never raises
        problems.append(lost_log_problem(marker))
    today = now.astimezone(UTC).date()
    days = [day for day in list_backups(settings).values() if day <= today]
    if not days:
        return [*problems, Problem(Text("problem-backup-missing"))]
    last_day = max(days)
    due_at = datetime.combine(last_day + timedelta(days=1), BACKUP_OVERDUE_AT, UTC)
    if now >= due_at:
        problems.append(Problem(Text.of("problem-backup-overdue", day=last_day), since=due_at))
    return problems


def find_damage(settings: Settings, app: AppContext, now: datetime) -> list[Problem]:
    """Verify the database file, the journal, `Feature.integrity_checks` and the stored files.

    Blocks while it reads all the data. Raises the errors of `read_database` and `check_data`.
    """
    engine = select_engine(settings)
    if engine.exists():
        engine.check_data(settings)
    problems = _read(engine, settings, lambda store: verify_records(Context(now, store, app)))
    if count := count_missing_files(engine, settings):
        problems.append(lost_files_problem(count))
    return problems


def verify_records(context: Context) -> list[Problem]:
    """Verify the journal's hash chain and run `Feature.integrity_checks`."""
    problems = []
    broken_entry = context.store.journal.verify().first_broken
    if broken_entry is not None:
        problems.append(Problem(Text.of("problem-journal-broken", entry=str(broken_entry))))
    for check in context.app.features.integrity_checks:
        problems += check(context)
    return problems


def verify_journal(settings: Settings) -> list[Problem]:
    """Run `verify_records` on the cluster's database; raise the errors of `read_database`."""
    app = load_app_context(settings)
    now = make_clock(settings.test_clock_file)()
    problems = read_database(settings, lambda store: verify_records(Context(now, store, app)))
    _pass_on_findings(settings, app)
    return problems


def _pass_on_findings(settings: Settings, app: AppContext) -> None:
    if app.unsaved_ballot_checks:
        request_verification(settings.data_dir)


def count_missing_files(engine: Engine, settings: Settings) -> int:
    """Return how many stored files the database refers to that are absent or corrupt."""
    needed_digests = set(engine.read(lambda store: store.files.list_digests()))
    contents = open_file_contents(settings)
    missing_digests = [digest for digest in needed_digests if not contents.is_intact(digest)]
    return len(missing_digests)


def settings_problem(detail: str) -> Problem:
    return Problem(Text.of("problem-settings-invalid", detail=detail), stops_service=True)


def database_problem(detail: str) -> Problem:
    return Problem(Text.of("problem-database-unusable", detail=detail), stops_service=True)


def lost_log_problem(marker: Path) -> Problem:
    return Problem(Text.of("problem-erasures-unknown", marker=marker))


def lost_files_problem(count: int) -> Problem:
    return Problem(Text.of("problem-files-lost", count=count))


async def probe_telegram(settings: Settings, identity: BotIdentity) -> list[Problem]:
    """Ask Telegram about the bot token and the webhook, if there are any; set `identity.link`."""
    if not settings.has_bot_token:
        return []
    sender = TelegramSender(create_configured_client(settings))
    fault = ""
    try:
        me = await sender.call_api(lambda client: client.get_me())
        identity.link = f"https://t.me/{me.username}"
        if settings.webhook_url:
            webhook = await sender.call_api(lambda client: client.get_webhook_info())
            fault = find_webhook_fault(webhook, settings.webhook_url)
    except DeliveryError as error:
        fault = _describe_failure(error)
    finally:
        await sender.close()
    if not fault:
        return []
    return [_telegram_problem(fault)]


def _telegram_problem(detail: str) -> Problem:
    return Problem(Text.of("problem-telegram-down", detail=detail))


async def probe_email(settings: Settings) -> list[Problem]:
    """Sign in to the SMTP and IMAP servers that are configured, without sending anything."""
    problems = []
    if settings.has_email:
        smtp = SmtpClient.from_settings(settings, make_clock(settings.test_clock_file))
        with suppress(DeliveryError):
            await smtp.check_login()
        if outage := smtp.find_outage():
            problems.append(outage.problem)
    if settings.has_mailbox:
        try:
            await ImapClient(settings.mailbox_url.get_secret_value()).count_unread()
        except IMAP_ERRORS as error:
            problems.append(mailbox_problem(error))
    return problems


def _describe_failure(error: DeliveryError) -> str:
    return error.failure.reason or f"no answer: {error.failure.detail}"


def list_missing_safeguards(settings: Settings) -> list[str]:
    """Return English notes on the safeguards that only the operator can set up."""
    notes = []
    if exposes_secrets(ENV_FILE, secret_field_names()):
        notes.append(
            "other users can access the secrets in .env, and the bot cannot change that: "
            'give the file to the bot\'s user and type "chmod 600 .env"'
        )
    if settings.has_channel and not is_marker_kept():
        day = settings.cluster_created or make_clock(settings.test_clock_file)().date()
        notes.append(
            "lost data could be replaced with an empty cluster: after the first start, put "
            f"CLUSTER_CREATED={day} beside BOT_TOKEN or MAIL_URL, in .env or the host's variables"
        )
    can_reach_operator = any(to.channel in settings.channels for to in settings.operator_contact)
    if settings.has_channel and not can_reach_operator:
        notes.append(
            "no operator is told of problems: OPERATOR_CONTACT has no address that can be "
            'reached; put yours there, as the operator\'s guide says under "Monitor"'
        )
    return notes


def list_advice(settings: Settings) -> list[str]:
    """Return English notes on a set-up that works but could be safer."""
    notes = list_missing_safeguards(settings) + describe_retired_texts(settings)
    if is_local_url(settings.public_url):
        notes.append(
            f"PUBLIC_URL is {settings.public_url}, which opens only on this computer or network. "
            "Telegram takes no such address on a button, so the chat gives it as text to copy: "
            "use a full domain name, such as https://cluster.example.org"
        )
    if settings.has_mailbox and not settings.mailbox_authserv_id:
        notes.append("set MAILBOX_AUTHSERV_ID to verify the senders of replies")
    return notes
