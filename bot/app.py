"""Composition root: builds the channels and background workers and connects them."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import partial

from prometheus_client import CollectorRegistry, Counter

from bot.address import EMAIL, TELEGRAM
from bot.channels.email import channel, inbound
from bot.channels.email.attachments import AttachmentCollector
from bot.channels.email.channel import Mailer
from bot.channels.email.imap import ImapClient
from bot.channels.email.inbound import EMAIL_BOT_ID
from bot.channels.email.poller import MailboxPoller
from bot.channels.email.smtp import SmtpClient
from bot.channels.telegram.channel import TelegramChannel
from bot.channels.telegram.client import BotApiClient
from bot.channels.telegram.edit_locks import EditLocks
from bot.channels.telegram.live_cards import LiveCardUpdater
from bot.channels.telegram.replies import ReplySender
from bot.channels.telegram.sender import TelegramSender
from bot.channels.telegram.startup import TelegramStartup
from bot.channels.telegram.updates import UpdateReceiver
from bot.channels.telegram.uploads import UploadCache
from bot.config import data_dir
from bot.config.errors import SettingsError
from bot.config.settings import Settings
from bot.core.delivery.outbox import OutboxWorker
from bot.core.delivery.rate_limit import RateLimiter
from bot.core.delivery.retry import OutageTracker
from bot.core.failpoints import FailPoints
from bot.core.file_store import FILES_FOLDER, FileDownloadWorker, FileStore
from bot.core.inbound.dispatch import Dispatcher
from bot.core.inbound.form_input import OpenFormTracker
from bot.core.inbound.throttling import Throttle
from bot.core.worker import Worker
from bot.core.workers.cleanup import CleanupWorker
from bot.core.workers.minutes_publisher import MinutesPublisher
from bot.core.workers.scheduler import Scheduler
from bot.core.workers.spreadsheet_import import SpreadsheetImportWorker
from bot.registry import build_app_context, list_commands
from bot.ui.app_context import AppContext
from storage.database import Database

EMAILS_PER_SECOND = 5
"""Most mail servers would treat a higher rate as spam."""


@dataclass(frozen=True)
class App:
    """The long-lived components of one running bot; see `build_app`."""

    database: Database
    context: AppContext
    telegram_sender: TelegramSender
    update_receiver: UpdateReceiver
    telegram_outbox: OutboxWorker
    scheduler: Scheduler
    live_card_updater: LiveCardUpdater
    cleanup: CleanupWorker
    spreadsheet_importer: SpreadsheetImportWorker
    telegram_startup: TelegramStartup
    settings: Settings
    update_counter: Counter
    throttle: Throttle
    open_forms: OpenFormTracker
    file_store: FileStore
    file_fetcher: FileDownloadWorker
    minutes_publisher: MinutesPublisher
    email_outbox: OutboxWorker | None
    """None if email is not configured, as is `mailer`."""
    mailer: Mailer | None
    alarms: list[str] = field(default_factory=list)
    """Problems found at start-up; they make the readiness check fail."""

    def readiness_problems(self) -> list[str]:
        """Return the problems for /readyz to report; an empty list means ready.

        Email failures count only when email is the only channel.
        """
        disk_problems = (
            [] if data_dir.has_free_space(self.settings.data_dir) else ["the disk is nearly full"]
        )
        telegram_parts = (
            (self.update_receiver, self.telegram_outbox)
            if TELEGRAM in self.context.channels
            else ()
        )
        email_parts = (self.email_outbox,) if self.email_outbox and not telegram_parts else ()
        parts = (self.database, *telegram_parts, *email_parts)
        return [
            *self.alarms,
            *(problem for part in parts for problem in part.readiness_problems()),
            *disk_problems,
        ]

    async def serve(
        self, stop: asyncio.Event, *, use_polling: bool, extra_workers: Iterable[Worker] = ()
    ) -> None:
        """Run all workers until `stop` is set, then let them finish their current work.

        `use_polling` is False when Telegram updates arrive by webhook or Telegram is not used.
        """
        telegram_workers = (
            (self.telegram_outbox, self.live_card_updater)
            if TELEGRAM in self.context.channels
            else ()
        )
        email_workers = (self.email_outbox,) if self.email_outbox else ()
        workers = (
            *telegram_workers,
            *email_workers,
            self.scheduler,
            self.cleanup,
            self.spreadsheet_importer,
            self.minutes_publisher,
            self.file_fetcher,
            *extra_workers,
        )
        wake_task = asyncio.create_task(_wake_on_stop(stop, workers))
        await asyncio.gather(
            *(worker.run(stop) for worker in workers),
            self.update_receiver.poll(self.telegram_sender, stop)
            if use_polling
            else self.update_receiver.wait_for_stop(stop),
        )
        await self.cleanup.cancel_redundant_receipts()
        wake_task.cancel()

    def wake_outboxes(self) -> None:
        """Make the outbox workers check for queued messages now."""
        _wake_all(
            [self.telegram_outbox, self.email_outbox]
            if self.email_outbox
            else [self.telegram_outbox]
        )

    async def close(self) -> None:
        if isinstance(self.mailer, SmtpClient):
            await self.mailer.close()
        await self.telegram_sender.close()
        await self.database.close()


async def _wake_on_stop(stop: asyncio.Event, workers: Iterable[Worker]) -> None:
    await stop.wait()
    _wake_all(workers)


def build_app(
    settings: Settings,
    client: BotApiClient,
    database: Database,
    *,
    now: Callable[[], datetime],
    rate_limiter: RateLimiter | None = None,
    throttle_clock: Callable[[], float] = time.monotonic,
    metrics: CollectorRegistry | None = None,
    mailer: Mailer | None = None,
) -> App:
    """Create and connect all components without starting them.

    `throttle_clock` returns monotonic seconds. `mailer` replaces the configured SMTP client and
    enables both channels; the sandbox and tests use it.

    Raises:
        SettingsError: If FAIL_POINT is not a known name.
    """
    base_context = build_app_context(settings)
    app_context = replace(base_context, channels=(TELEGRAM, EMAIL)) if mailer else base_context
    limiter, throttle = (
        rate_limiter or RateLimiter(settings.messages_per_second),
        Throttle(throttle_clock),
    )
    sender = TelegramSender(client, limiter)
    file_store = FileStore(
        settings.data_dir / FILES_FOLDER, database, sender.download_file, now=now
    )
    sender.uploads = UploadCache(file_store, database)
    failpoints, outages = _build_fail_points(settings.fail_point), OutageTracker()
    update_counter = _build_update_counter(metrics or CollectorRegistry())
    cleanup = CleanupWorker(database, now=now)
    make_outbox = partial(
        OutboxWorker,
        database,
        app_context=app_context,
        now=now,
        failpoints=failpoints,
        outages=outages,
    )
    telegram_outbox = make_outbox(
        TelegramChannel(sender), limiter, on_sent=throttle.grant_free_press
    )
    mailer = mailer or _build_smtp_client(settings, now)
    bot_id, open_forms = int(client.token.partition(":")[0]), OpenFormTracker()
    dispatcher = Dispatcher(
        database, app_context, open_forms, now=now, throttle=throttle, bot_id=bot_id
    )
    make_email_channel = partial(
        _build_email_channel,
        database,
        app_context,
        file_store,
        dispatcher,
        accepts_replies=settings.has_mailbox,
    )
    email_outbox = (
        make_outbox(make_email_channel(mailer), RateLimiter(EMAILS_PER_SECOND)) if mailer else None
    )
    live_card_updater = LiveCardUpdater(
        database,
        sender,
        limiter,
        edit_locks=EditLocks(),
        render_card=dispatcher.render_live_card,
        now=now,
    )
    commands = partial(list_commands, app_context)
    reply_sender = ReplySender(
        sender,
        limiter,
        throttle,
        texts=app_context.renderer.translator,
        list_commands=commands,
        edit_locks=live_card_updater.edit_locks,
        cancel_receipts=cleanup.mark_receipts_redundant,
        register_live_card=live_card_updater.register_card,
    )
    wake = partial(
        _wake_all, [telegram_outbox, email_outbox] if email_outbox else [telegram_outbox]
    )
    on_commit = partial(_on_update_committed, update_counter, wake)
    update_receiver = UpdateReceiver(
        dispatcher, reply_sender, sender, failpoints=failpoints, on_commit=on_commit
    )
    startup = TelegramStartup(sender, update_receiver, app_context, commands, settings)
    scheduler = Scheduler(
        database,
        app_context,
        app_context.features.jobs,
        now=now,
        failpoints=failpoints,
        on_commit=wake,
    )
    spreadsheet_importer = SpreadsheetImportWorker(
        database, app_context, file_store.read_or_download, now=now, on_commit=wake
    )
    parts = (
        sender,
        update_receiver,
        telegram_outbox,
        scheduler,
        live_card_updater,
        cleanup,
        spreadsheet_importer,
        startup,
    )
    other_parts = (
        *_build_file_workers(file_store, database, app_context, now, wake),
        email_outbox,
        mailer,
    )
    return App(
        database, app_context, *parts, settings, update_counter, throttle, open_forms, *other_parts
    )


def _build_file_workers(
    file_store: FileStore,
    database: Database,
    app_context: AppContext,
    now: Callable[[], datetime],
    wake: Callable[[], None],
) -> tuple[FileStore, FileDownloadWorker, MinutesPublisher]:
    file_fetcher = FileDownloadWorker(
        file_store, database, now=now, has_telegram=TELEGRAM in app_context.channels
    )
    return (
        file_store,
        file_fetcher,
        MinutesPublisher(database, app_context, file_store, now=now, on_commit=wake),
    )


def _on_update_committed(update_counter: Counter, wake: Callable[[], None]) -> None:
    update_counter.inc()
    wake()


def _wake_all(workers: Iterable[Worker]) -> None:
    for worker in workers:
        worker.wake()


def _build_smtp_client(settings: Settings, now: Callable[[], datetime]) -> SmtpClient | None:
    if not settings.has_email:
        return None
    return SmtpClient(settings.mail_url.get_secret_value(), settings.mail_from, now=now)


def _build_update_counter(metrics: CollectorRegistry) -> Counter:
    return Counter("veche_updates", "Updates that were committed", registry=metrics)


def _build_fail_points(name: str) -> FailPoints:
    try:
        return FailPoints(name)
    except ValueError as error:
        raise SettingsError(f"FAIL_POINT: {error}") from None


def _build_email_channel(
    database: Database,
    app_context: AppContext,
    file_store: FileStore,
    dispatcher: Dispatcher,
    mailer: Mailer,
    *,
    accepts_replies: bool,
) -> channel.EmailChannel:
    collector = AttachmentCollector(
        database, file_store, app_context.renderer.codec, dispatcher.handle_read_only
    )
    return channel.EmailChannel(
        mailer, database, app_context, collector, accepts_replies=accepts_replies
    )


def build_email_receiver(
    app: App, mailer: Mailer, now: Callable[[], datetime]
) -> inbound.EmailReceiver:
    """Build the handler of incoming emails, which sends its replies through `mailer`."""
    dispatcher = Dispatcher(
        app.database,
        app.context,
        app.open_forms,
        now=now,
        throttle=app.throttle,
        bot_id=EMAIL_BOT_ID,
    )
    email_channel = _build_email_channel(
        app.database, app.context, app.file_store, dispatcher, mailer, accepts_replies=True
    )
    return inbound.EmailReceiver(
        dispatcher,
        app.database,
        app.file_store,
        email_channel,
        now=now,
        app_context=app.context,
        cancel_receipts=app.cleanup.mark_receipts_redundant,
    )


def build_mailbox_poller(app: App, now: Callable[[], datetime]) -> MailboxPoller | None:
    """Build the IMAP polling worker; None unless both mailbox and mailer are configured."""
    url = app.settings.mailbox_url.get_secret_value()
    if not url or app.mailer is None:
        return None
    fallback_channels = tuple(name for name in app.context.channels if name != EMAIL)
    receiver = build_email_receiver(app, app.mailer, now)
    return MailboxPoller(
        ImapClient(url),
        receiver,
        app.database,
        fallback_channels=fallback_channels,
        now=now,
        on_commit=app.wake_outboxes,
    )
