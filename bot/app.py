"""Composition root: builds the channels and background workers and connects them."""

from __future__ import annotations

import asyncio
import time
from dataclasses import dataclass, field, replace
from functools import partial
from typing import TYPE_CHECKING

from prometheus_client import CollectorRegistry, Counter

from bot.address import EMAIL, TELEGRAM
from bot.channels.email import channel, inbound
from bot.channels.email.attachments import Enclosures
from bot.channels.email.channel import Office
from bot.channels.email.imap import Mailbox
from bot.channels.email.inbound import BY_LETTER
from bot.channels.email.poller import Correspondence
from bot.channels.email.smtp import SmtpClient
from bot.channels.telegram.channel import TelegramChannel
from bot.channels.telegram.edit_locks import Turns
from bot.channels.telegram.live_cards import LiveCardUpdater
from bot.channels.telegram.replies import Answerer
from bot.channels.telegram.sender import TelegramSender
from bot.channels.telegram.startup import Introduction
from bot.channels.telegram.updates import Intake
from bot.channels.telegram.uploads import Uploads
from bot.config import data_dir
from bot.config.errors import SettingsError
from bot.core.delivery.outbox import OutboxWorker
from bot.core.delivery.rate_limit import RateLimiter
from bot.core.delivery.retry import Outages
from bot.core.failpoints import FailPoints
from bot.core.file_store import FOLDER, Fetching, FileStore
from bot.core.inbound.dispatch import Dispatch
from bot.core.inbound.form_input import OpenForms
from bot.core.inbound.throttling import Flood
from bot.core.workers.cleanup import Housekeeping
from bot.core.workers.minutes_publisher import Printing
from bot.core.workers.scheduler import Scheduler
from bot.core.workers.spreadsheet_import import ListReader
from bot.registry import build_app_context, list_commands

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable
    from datetime import datetime

    from bot.channels.telegram.client import Client
    from bot.config.settings import Settings
    from bot.core.worker import Worker
    from bot.ui.app_context import AppContext
    from storage.database import Database


LETTERS = 5
"""Most mail servers would treat a higher rate as spam."""


@dataclass(frozen=True)
class App:
    """The long-lived components of one running bot; see `build_app`."""

    database: Database
    context: AppContext
    speaker: TelegramSender
    intake: Intake
    postman: OutboxWorker
    clockwork: Scheduler
    renewal: LiveCardUpdater
    housekeeping: Housekeeping
    lists: ListReader
    introduction: Introduction
    settings: Settings
    updates: Counter
    flood: Flood
    open_forms: OpenForms
    shelf: FileStore
    fetching: Fetching
    printing: Printing
    letters: OutboxWorker | None
    """None if email is not configured, as is `mailer`."""
    office: Office | None
    alarms: list[str] = field(default_factory=list)
    """Problems found at start-up; they make the readiness check fail."""

    def reasons(self) -> list[str]:
        """Return the problems for /readyz to report; an empty list means ready.

        Email failures count only when email is the only channel.
        """
        room = [] if data_dir.has_room(self.settings.data_dir) else ["the disk is nearly full"]
        chats = (self.intake, self.postman) if TELEGRAM in self.context.channels else ()
        letters = (self.letters,) if self.letters and not chats else ()
        parts = (self.database, *chats, *letters)
        return [*self.alarms, *(reason for part in parts for reason in part.reasons()), *room]

    async def serve(
        self, stop: asyncio.Event, *, polls: bool, beside: Iterable[Worker] = ()
    ) -> None:
        """Run all workers until `stop` is set, then let them finish their current work.

        `use_polling` is False when Telegram updates arrive by webhook or Telegram is not used.
        """
        chats = (self.postman, self.renewal) if TELEGRAM in self.context.channels else ()
        letters = (self.letters,) if self.letters else ()
        loops = (
            *chats,
            *letters,
            self.clockwork,
            self.housekeeping,
            self.lists,
            self.printing,
            self.fetching,
            *beside,
        )
        waking = asyncio.create_task(_wake_at(stop, loops))
        await asyncio.gather(
            *(loop.run(stop) for loop in loops),
            self.intake.poll(self.speaker, stop) if polls else self.intake.stand_by(stop),
        )
        await self.housekeeping.cancel_needless()
        waking.cancel()

    def wake(self) -> None:
        """Make the outbox workers check for queued messages now."""
        _wake([self.postman, self.letters] if self.letters else [self.postman])

    async def close(self) -> None:
        if isinstance(self.office, SmtpClient):
            await self.office.close()
        await self.speaker.close()
        await self.database.close()


async def _wake_at(stop: asyncio.Event, loops: Iterable[Worker]) -> None:
    await stop.wait()
    _wake(loops)


def build(
    settings: Settings,
    client: Client,
    database: Database,
    *,
    now: Callable[[], datetime],
    pacing: RateLimiter | None = None,
    flood_clock: Callable[[], float] = time.monotonic,
    metrics: CollectorRegistry | None = None,
    office: Office | None = None,
) -> App:
    """Create and connect all components without starting them.

    `throttle_clock` returns monotonic seconds. `mailer` replaces the configured SMTP client and
    enables both channels; the sandbox and tests use it.

    Raises:
        SettingsError: If FAIL_POINT is not a known name.
    """
    built = build_app_context(settings)
    app_context = replace(built, channels=(TELEGRAM, EMAIL)) if office else built
    pace, flood = pacing or RateLimiter(settings.messages_per_second), Flood(flood_clock)
    speaker = TelegramSender(client, pace)
    file_store = FileStore(settings.data_dir / FOLDER, database, speaker.fetch, now=now)
    speaker.uploads = Uploads(file_store, database)
    failpoints, outages = _fail_points(settings.fail_point), Outages()
    updates = _counter(metrics or CollectorRegistry())
    housekeeping = Housekeeping(database, now=now)
    hire = partial(
        OutboxWorker,
        database,
        app_context=app_context,
        now=now,
        failpoints=failpoints,
        outages=outages,
    )
    postman = hire(TelegramChannel(speaker), pace, showed=flood.showed)
    office = office or _post_office(settings, now)
    bot_id, open_forms = int(client.token.partition(":")[0]), OpenForms()
    dispatch = Dispatch(database, app_context, open_forms, now=now, flood=flood, bot_id=bot_id)
    box = partial(
        letter_box, database, app_context, file_store, dispatch, is_answered=settings.has_mailbox
    )
    letters = hire(box(office), RateLimiter(LETTERS)) if office else None
    renewal = LiveCardUpdater(
        database, speaker, pace, turns=Turns(), look=dispatch.look_again, now=now
    )
    commands = partial(list_commands, app_context)
    answerer = Answerer(
        speaker,
        pace,
        flood,
        texts=app_context.renderer.texts,
        commands=commands,
        turns=renewal.turns,
        served=housekeeping.served,
        opened=renewal.opened,
    )
    wake = partial(_wake, [postman, letters] if letters else [postman])
    committed = partial(_committed, updates, wake)
    intake = Intake(dispatch, answerer, speaker, failpoints=failpoints, committed=committed)
    introduction = Introduction(speaker, intake, app_context, commands, settings)
    clockwork = Scheduler(
        database,
        app_context,
        app_context.features.jobs,
        now=now,
        failpoints=failpoints,
        committed=wake,
    )
    lists = ListReader(database, app_context, file_store.bring, now=now, committed=wake)
    parts = (speaker, intake, postman, clockwork, renewal, housekeeping, lists, introduction)
    more = (*_of_files(file_store, database, app_context, now, wake), letters, office)
    return App(database, app_context, *parts, settings, updates, flood, open_forms, *more)


def _of_files(
    file_store: FileStore,
    database: Database,
    app_context: AppContext,
    now: Callable[[], datetime],
    wake: Callable[[], None],
) -> tuple[FileStore, Fetching, Printing]:
    fetching = Fetching(
        file_store, database, now=now, has_messenger=TELEGRAM in app_context.channels
    )
    return (
        file_store,
        fetching,
        Printing(database, app_context, file_store, now=now, committed=wake),
    )


def _committed(updates: Counter, wake: Callable[[], None]) -> None:
    updates.inc()
    wake()


def _wake(loops: Iterable[Worker]) -> None:
    for loop in loops:
        loop.wake()


def _post_office(settings: Settings, now: Callable[[], datetime]) -> SmtpClient | None:
    if not settings.has_letters:
        return None
    return SmtpClient(settings.mail_url.get_secret_value(), settings.mail_from, now=now)


def _counter(metrics: CollectorRegistry) -> Counter:
    return Counter("veche_updates", "Updates that were committed", registry=metrics)


def _fail_points(name: str) -> FailPoints:
    try:
        return FailPoints(name)
    except ValueError as error:
        raise SettingsError(f"FAIL_POINT: {error}") from None


def letter_box(
    database: Database,
    app_context: AppContext,
    file_store: FileStore,
    dispatch: Dispatch,
    office: Office,
    *,
    is_answered: bool,
) -> channel.EmailChannel:
    enclosures = Enclosures(database, file_store, app_context.renderer.codec, dispatch.look)
    return channel.EmailChannel(office, database, app_context, enclosures, is_answered=is_answered)


def intake(app: App, office: Office, now: Callable[[], datetime]) -> inbound.Intake:
    """Build the handler of incoming emails, which sends its replies through `mailer`."""
    dispatch = Dispatch(
        app.database, app.context, app.open_forms, now=now, flood=app.flood, bot_id=BY_LETTER
    )
    door = letter_box(app.database, app.context, app.shelf, dispatch, office, is_answered=True)
    return inbound.Intake(
        dispatch,
        app.database,
        app.shelf,
        door,
        now=now,
        app_context=app.context,
        served=app.housekeeping.served,
    )


def correspondence(app: App, now: Callable[[], datetime]) -> Correspondence | None:
    """Build the IMAP polling worker; None unless both mailbox and mailer are configured."""
    url = app.settings.mailbox_url.get_secret_value()
    if not url or app.office is None:
        return None
    others = tuple(each for each in app.context.channels if each != EMAIL)
    taking = intake(app, app.office, now)
    return Correspondence(
        Mailbox(url), taking, app.database, others=others, now=now, committed=app.wake
    )
