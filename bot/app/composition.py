"""Composition root: builds the channels and background workers and connects them."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Awaitable, Callable, Iterable, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import partial

from starlette.middleware import Middleware
from starlette.routing import BaseRoute, Mount, Route

from bot.app.registry import build_app_context, list_commands
from bot.app.verification import VerificationWorker
from bot.channels.email.channel import EmailChannel, Mailer
from bot.channels.email.imap import ImapClient
from bot.channels.email.inbound import EMAIL_BOT_ID, EmailReceiver
from bot.channels.email.mime import split_sender
from bot.channels.email.paced_mailer import PacedMailer
from bot.channels.email.parser import parse_in_subprocess
from bot.channels.email.poller import MailboxPoller
from bot.channels.email.smtp import SmtpClient
from bot.channels.telegram.channel import TelegramChannel
from bot.channels.telegram.client import BotApiClient
from bot.channels.telegram.command_menus import CommandMenus
from bot.channels.telegram.live_cards import LiveCardUpdater
from bot.channels.telegram.replies import ReplySender
from bot.channels.telegram.sender import TelegramSender
from bot.channels.telegram.startup import TelegramStartup
from bot.channels.telegram.updates import UpdateReceiver
from bot.channels.telegram.upload_cache import UploadCache
from bot.channels.web.actions import WebActions
from bot.channels.web.email_links import EmailLinkPages
from bot.channels.web.limits import RequestLimits
from bot.channels.web.login import EmailLimits, EmailLogin, LinkLogin
from bot.channels.web.projector import ProjectorPage
from bot.channels.web.rendering import PageRenderer
from bot.channels.web.routes import WebRoutes, show_login_by_chat
from bot.channels.web.sessions import Authenticator, SessionGuard
from bot.config.errors import SettingsError
from bot.config.keys import web_signing_key
from bot.config.settings import Settings
from bot.features.people.accounts.codes import is_secret_token
from bot.framework.app_context import AppContext
from bot.framework.request import Context
from bot.framework.screen import Text
from bot.lib.address import EMAIL, TELEGRAM
from bot.lib.mailboxes import list_usual_spellings
from bot.lib.threads import wait_for_first
from bot.runtime.delivery.outbox import OutboxWorker
from bot.runtime.delivery.rate_limit import EMAILS_PER_SECOND, RateLimiter
from bot.runtime.delivery.retry import OutageTracker
from bot.runtime.failpoints import FailPoints
from bot.runtime.file_store import FileStore, open_file_contents
from bot.runtime.inbound.dispatch import Dispatcher
from bot.runtime.inbound.quarantine import ATTEMPTS_FOLDER, Quarantine
from bot.runtime.inbound.quick_presses import QuickPressGuard
from bot.runtime.inbound.throttling import Throttle
from bot.runtime.link_tokens import LinkTokens
from bot.runtime.metrics import ClusterMetrics, Metrics
from bot.runtime.workers.account_messages import AccountMessageWorker, SendToAddress
from bot.runtime.workers.base import Worker, wake_workers_when_due
from bot.runtime.workers.cleanup import CleanupWorker
from bot.runtime.workers.file_download import FileDownloadWorker
from bot.runtime.workers.minutes_files import MinutesFileWorker
from bot.runtime.workers.monitor import Monitor
from bot.runtime.workers.scheduler import Scheduler
from bot.runtime.workers.upload_reading import UploadReadingWorker
from storage.database import Database
from storage.store import Store

WEB_BOT_ID = 0
"""Pseudo bot id under which web requests are recorded for deduplication."""


@dataclass(frozen=True)
class App:
    """The long-lived components of one running bot; see `build_app`."""

    database: Database
    context: AppContext
    telegram_sender: TelegramSender
    update_receiver: UpdateReceiver
    telegram_outbox: OutboxWorker
    account_messengers: Sequence[AccountMessageWorker]
    """The senders of codes and account notices, one for each configured channel."""
    scheduler: Scheduler
    live_card_updater: LiveCardUpdater
    cleanup: CleanupWorker
    upload_reader: UploadReadingWorker
    minutes_writer: MinutesFileWorker
    verifier: VerificationWorker
    telegram_startup: TelegramStartup
    settings: Settings
    now: Callable[[], datetime]
    metrics: ClusterMetrics
    throttle: Throttle
    quarantine: Quarantine
    alert_organisers: Callable[[Text, str], Awaitable[None]]
    create_dispatcher: partial[Dispatcher]
    """A factory of dispatchers that share one throttle. It takes `now`, `bot_id` and `metrics`."""
    file_store: FileStore
    file_fetcher: FileDownloadWorker
    link_tokens: LinkTokens
    email_outbox: OutboxWorker | None
    """None if email is not configured, as is `mailer`."""
    mailer: Mailer | None
    smtp_client: SmtpClient | None
    """The same object as `mailer`, unless that is a fake."""
    workers: list[Worker] = field(default_factory=list)
    """The workers that `serve` has started."""

    async def serve(
        self,
        stop: asyncio.Event,
        *,
        use_polling: bool,
        connected: asyncio.Event | None = None,
        extra_workers: Iterable[Worker] = (),
    ) -> None:
        """Run all workers until `stop` is set, then let them finish their current work.

        `use_polling` is False when Telegram updates arrive by webhook or Telegram is not used.
        Polling waits for `connected`, if given: Telegram refuses it until an old webhook is gone.
        """
        workers: list[Worker] = []
        if TELEGRAM in self.context.channels:
            await self.update_receiver.resume_owed_replies()
            workers += [self.telegram_outbox, self.live_card_updater]
        if self.email_outbox:
            workers.append(self.email_outbox)
        workers += [*self.account_messengers, self.scheduler, self.cleanup, self.upload_reader]
        workers.append(Monitor(self.database, self.context, self.metrics, now=self.now))
        workers += [self.file_fetcher, self.minutes_writer, self.verifier, *extra_workers]
        self.workers[:] = workers
        if use_polling:
            receiving = self._poll(stop, connected)
        else:
            receiving = self.update_receiver.wait_for_stop(stop)
        runs = [worker.run(stop, give_way=self.update_receiver.give_way) for worker in workers]
        await asyncio.gather(self._wake_workers(stop), *runs, receiving)
        await self.cleanup.record_sent_replies()

    async def _poll(self, stop: asyncio.Event, connected: asyncio.Event | None) -> None:
        if connected:
            await wait_for_first(connected.wait(), stop.wait())
        await self.update_receiver.poll(self.telegram_sender, stop)

    async def _wake_workers(self, stop: asyncio.Event) -> None:
        """Wake each worker when it is due, and all of them when `stop` is set."""
        waking = asyncio.create_task(wake_workers_when_due(self.workers, self.database, self.now))
        try:
            await stop.wait()
        finally:
            waking.cancel()
        for worker in self.workers:
            worker.wake()

    async def close(self) -> None:
        self.metrics.close()
        if self.smtp_client:
            await self.smtp_client.close()
        await self.telegram_sender.close()
        await self.database.close()


def build_app(  # noqa: PLR0913, PLR0915 - named options, and one step for each component
    settings: Settings,
    client: BotApiClient,
    database: Database,
    *,
    now: Callable[[], datetime],
    rate_limiter: RateLimiter | None = None,
    throttle_clock: Callable[[], float] = time.monotonic,
    press_clock: Callable[[], float] = time.monotonic,
    metrics: Metrics | None = None,
    mailer: Mailer | None = None,
) -> App:
    """Create and connect all components without starting them.

    `throttle_clock` and `press_clock` return monotonic seconds, for the flood limit and for telling
    a double tap from two presses. `mailer` replaces the configured SMTP client and enables both
    channels; the sandbox and tests use it. The cluster is registered in `metrics` until
    `App.close`.

    Raises:
        SettingsError: If FAIL_POINT is not a known name.
    """
    try:
        failpoints = FailPoints(settings.fail_point)
    except ValueError as error:
        raise SettingsError(f"FAIL_POINT: {error}") from None
    context = build_app_context(settings)
    if mailer:
        context = replace(context, channels=(TELEGRAM, EMAIL))
    elif settings.has_email:
        mailer = SmtpClient.from_settings(settings, now)
    smtp_client = mailer if isinstance(mailer, SmtpClient) else None
    cluster_metrics = ClusterMetrics(
        metrics or Metrics(),
        database,
        backups_dir=settings.backups_dir,
        now=now,
    )
    limiter = rate_limiter or RateLimiter(settings.messages_per_second)
    throttle = Throttle(throttle_clock)
    sender = TelegramSender(client, limiter)
    files = FileStore(
        open_file_contents(settings),
        database,
        sender.download_file,
        now=now,
        is_secret_token=lambda store, token: is_secret_token(Context(now(), store, context), token),
    )
    sender.uploads = UploadCache(files, database, context, now=now)
    create_dispatcher = partial(
        Dispatcher,
        database,
        context,
        throttle=throttle,
        quick_presses=QuickPressGuard(context, press_clock),
    )
    bot_id = int(client.token.partition(":")[0])
    dispatcher = create_dispatcher(
        now=now,
        bot_id=bot_id,
        metrics=cluster_metrics.for_updates(TELEGRAM),
    )

    outages = OutageTracker({EMAIL: smtp_client.find_outage} if smtp_client else {})
    create_outbox = partial(
        OutboxWorker,
        database,
        app_context=context,
        now=now,
        failpoints=failpoints,
        metrics=cluster_metrics,
        outages=outages,
    )
    outbox = create_outbox(
        TelegramChannel(sender),
        limiter,
        on_sent=throttle.grant_free_press,
        uploading_files=sender.uploads.uploading,
    )

    link_tokens = LinkTokens(partial(_read_link_signing_key, settings), now)
    email_outbox = None
    direct_senders: dict[str, SendToAddress] = {TELEGRAM: TelegramChannel(sender).deliver}
    if mailer:
        channel = EmailChannel(
            mailer, database, context, dispatcher, link_tokens, settings.has_mailbox
        )
        per_second = max(EMAILS_PER_SECOND, settings.mail_pace.per_second)
        email_outbox = create_outbox(
            channel, RateLimiter(per_second, clock=limiter.clock, sleep=limiter.sleep)
        )
        paced_mailer = PacedMailer(mailer, database, context, now)
        direct_senders[EMAIL] = replace(channel, mailer=paced_mailer).send_alone
    account_messengers = []
    for name, send in direct_senders.items():
        if name in context.channels:
            account_messengers.append(
                AccountMessageWorker(
                    database, name, send, app_context=context, now=now, outages=outages
                )
            )

    def wake_outboxes() -> None:
        outbox.wake()
        if email_outbox:
            email_outbox.wake()

    database.on_change = wake_outboxes
    cleanup = CleanupWorker(database, now=now)
    live_cards = LiveCardUpdater(database, sender, limiter, dispatcher, now=now)
    commands = partial(list_commands, context)
    replies = ReplySender(
        sender,
        limiter,
        throttle,
        live_cards,
        translator=context.renderer.translator,
        command_menus=CommandMenus(
            sender, database, bot_id, commands, cleanup.mark_command_menu_set
        ),
        cancel_receipts=cleanup.mark_receipts_redundant,
        new_ref=context.new_ref,
    )
    quarantine = Quarantine(
        settings.data_dir / ATTEMPTS_FOLDER, database, dispatcher.alert_organisers
    )
    updates = UpdateReceiver(
        dispatcher,
        replies,
        quarantine=quarantine,
        failpoints=failpoints,
        on_answered=cleanup.mark_answered,
    )
    has_telegram = TELEGRAM in context.channels

    def is_telegram_down() -> bool:
        return has_telegram and (updates.is_failing or bool(outbox.readiness_problems()))

    context.availability.up_since = now()
    context.availability.has_operator_contact = bool(settings.operator_contact)
    context.availability.is_telegram_down = is_telegram_down
    return App(
        database=database,
        context=context,
        telegram_sender=sender,
        update_receiver=updates,
        telegram_outbox=outbox,
        account_messengers=account_messengers,
        scheduler=Scheduler(
            database,
            context,
            context.features.jobs,
            now=now,
            quarantine=quarantine,
            failpoints=failpoints,
        ),
        live_card_updater=live_cards,
        cleanup=cleanup,
        upload_reader=UploadReadingWorker(database, context, files.read_fetched, now=now),
        minutes_writer=MinutesFileWorker(database, context, files, now=now),
        verifier=VerificationWorker(database, context, settings.data_dir, now=now),
        telegram_startup=TelegramStartup(sender, updates, context, commands, settings),
        settings=settings,
        now=now,
        metrics=cluster_metrics,
        throttle=throttle,
        alert_organisers=dispatcher.alert_organisers,
        quarantine=quarantine,
        create_dispatcher=create_dispatcher,
        file_store=files,
        file_fetcher=FileDownloadWorker(
            files, database, context, now=now, has_telegram=has_telegram
        ),
        link_tokens=link_tokens,
        email_outbox=email_outbox,
        mailer=mailer,
        smtp_client=smtp_client,
    )


def _read_link_signing_key(settings: Settings, store: Store) -> str:
    """Return the key of emailed links, which changes with each restore."""
    return web_signing_key(settings, store.journal.find_last_restore_hash() or "")


def build_email_receiver(app: App, mailer: Mailer, now: Callable[[], datetime]) -> EmailReceiver:
    """Build the handler of incoming emails, which sends its replies through `mailer`."""
    dispatcher = app.create_dispatcher(
        now=now, bot_id=EMAIL_BOT_ID, metrics=app.metrics.for_updates(EMAIL)
    )
    paced_mailer = PacedMailer(mailer, app.database, app.context, now)
    channel = EmailChannel(
        paced_mailer, app.database, app.context, dispatcher, app.link_tokens, accepts_replies=True
    )
    name, address = split_sender(app.settings.mail_from)
    names = (name, *list_usual_spellings(address))  # a mail program shows Punycode as Unicode
    return EmailReceiver(dispatcher, app.database, app.context, app.file_store, channel, now, names)


def build_mailbox_poller(app: App, now: Callable[[], datetime]) -> MailboxPoller | None:
    """Build the IMAP polling worker; None unless both mailbox and mailer are configured."""
    url = app.settings.mailbox_url.get_secret_value()
    if not url or app.mailer is None:
        return None
    return MailboxPoller(
        ImapClient(url, app.settings.data_dir),
        build_email_receiver(app, app.mailer, now),
        app.database,
        parse=partial(parse_in_subprocess, authserv_id=app.settings.mailbox_authserv_id.lower()),
        quarantine=app.quarantine,
        fallback_channels=tuple(name for name in app.context.channels if name != EMAIL),
        now=now,
    )


def build_web_routes(
    app: App,
    *,
    secret: str,
    public_url: str,
    mailer: Mailer | None,
    now: Callable[[], datetime],
    clock: Callable[[], float] = time.monotonic,
    request_clock: Callable[[], float] = time.monotonic,
) -> Sequence[BaseRoute]:
    """Return the Starlette routes of the web interface.

    `secret` signs cookies and links. Sign-in by email is disabled if `mailer` is None.
    `clock` times the limits on sign-in emails and `request_clock` those on requests, in monotonic
    seconds.
    """
    is_secure = public_url.startswith("https:")
    dispatcher = app.create_dispatcher(
        now=now, bot_id=WEB_BOT_ID, metrics=app.metrics.for_updates("web")
    )
    auth = Authenticator(secret, is_secure=is_secure)
    pages = PageRenderer(dispatcher, app.context, auth, app.throttle)
    sessions = SessionGuard(app.database, auth, now)
    actions = WebActions(dispatcher, app.database, pages, sessions, app.file_store)
    site = WebRoutes(actions)
    login_routes = LinkLogin(actions).routes
    if mailer is None:
        login_routes.append(Route("/login", partial(show_login_by_chat, pages)))
    else:
        paced_mailer = PacedMailer(mailer, app.database, app.context, now)
        login = EmailLogin(actions, paced_mailer, EmailLimits(clock))
        login_routes += login.routes
        login_routes += EmailLinkPages(actions, app.link_tokens, login).routes
    limits = Middleware(RequestLimits, pages, request_clock)
    projector = ProjectorPage(pages, app.database, now).route
    return [Mount("", routes=[*login_routes, projector, *site.routes], middleware=[limits])]
