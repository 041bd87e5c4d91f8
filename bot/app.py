"""The composition root: everything that runs, put together."""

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
from bot.channels.email.smtp import PostOffice
from bot.channels.telegram.channel import Door
from bot.channels.telegram.edit_locks import Turns
from bot.channels.telegram.live_cards import Renewal
from bot.channels.telegram.replies import Answerer
from bot.channels.telegram.sender import Speaker
from bot.channels.telegram.startup import Introduction
from bot.channels.telegram.updates import Intake
from bot.channels.telegram.uploads import Uploads
from bot.config import data_dir
from bot.config.errors import SettingsError
from bot.core.delivery.outbox import Postman
from bot.core.delivery.rate_limit import Pacing
from bot.core.delivery.retry import Outages
from bot.core.failpoints import FailPoints
from bot.core.file_store import FOLDER, Fetching, Shelf
from bot.core.inbound.dispatch import Dispatch
from bot.core.inbound.form_input import OpenForms
from bot.core.inbound.throttling import Flood
from bot.core.workers.cleanup import Housekeeping
from bot.core.workers.minutes_publisher import Printing
from bot.core.workers.scheduler import Clockwork
from bot.core.workers.spreadsheet_import import ListReader
from bot.registry import build_house, list_commands

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable
    from datetime import datetime

    from bot.channels.telegram.client import Client
    from bot.config.settings import Settings
    from bot.core.worker import Loop
    from bot.ui.app_context import House
    from storage.database import Database


LETTERS = 5
"""Letters a second: more would look like spam to most servers."""


@dataclass(frozen=True)
class App:
    """Everything that runs, put together."""

    database: Database
    house: House
    speaker: Speaker
    intake: Intake
    postman: Postman
    clockwork: Clockwork
    renewal: Renewal
    housekeeping: Housekeeping
    lists: ListReader
    introduction: Introduction
    settings: Settings
    updates: Counter
    flood: Flood
    open_forms: OpenForms
    shelf: Shelf
    fetching: Fetching
    printing: Printing
    letters: Postman | None
    office: Office | None
    alarms: list[str] = field(default_factory=list)

    def reasons(self) -> list[str]:
        """Return why the bot cannot serve now, for the readiness check.

        Letters that do not go out are one when there is no other door.
        """
        room = [] if data_dir.has_room(self.settings.data_dir) else ["the disk is nearly full"]
        chats = (self.intake, self.postman) if TELEGRAM in self.house.doors else ()
        letters = (self.letters,) if self.letters and not chats else ()
        parts = (self.database, *chats, *letters)
        return [*self.alarms, *(reason for part in parts for reason in part.reasons()), *room]

    async def serve(self, stop: asyncio.Event, *, polls: bool, beside: Iterable[Loop] = ()) -> None:
        """Run until `stop`, then finish what is under way; `beside` are more loops to run."""
        chats = (self.postman, self.renewal) if TELEGRAM in self.house.doors else ()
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
        """Let every door look for new messages."""
        _wake([self.postman, self.letters] if self.letters else [self.postman])

    async def close(self) -> None:
        if isinstance(self.office, PostOffice):
            await self.office.close()
        await self.speaker.close()
        await self.database.close()


async def _wake_at(stop: asyncio.Event, loops: Iterable[Loop]) -> None:
    await stop.wait()
    _wake(loops)


def build(
    settings: Settings,
    client: Client,
    database: Database,
    *,
    now: Callable[[], datetime],
    pacing: Pacing | None = None,
    flood_clock: Callable[[], float] = time.monotonic,
    metrics: CollectorRegistry | None = None,
    office: Office | None = None,
) -> App:
    """Put the parts together, running nothing; `flood_clock` counts seconds and never goes back.

    `office` takes letters in the place of the mail server of the settings.
    """
    built = build_house(settings)
    house = replace(built, doors=(TELEGRAM, EMAIL)) if office else built
    pace, flood = pacing or Pacing(settings.messages_per_second), Flood(flood_clock)
    speaker = Speaker(client, pace)
    shelf = Shelf(settings.data_dir / FOLDER, database, speaker.fetch, now=now)
    speaker.uploads = Uploads(shelf, database)
    failpoints, outages = _fail_points(settings.fail_point), Outages()
    updates = _counter(metrics or CollectorRegistry())
    housekeeping = Housekeeping(database, now=now)
    hire = partial(Postman, database, house=house, now=now, failpoints=failpoints, outages=outages)
    postman = hire(Door(speaker), pace, showed=flood.showed)
    office = office or _post_office(settings, now)
    bot_id, open_forms = int(client.token.partition(":")[0]), OpenForms()
    dispatch = Dispatch(database, house, open_forms, now=now, flood=flood, bot_id=bot_id)
    box = partial(letter_box, database, house, shelf, dispatch, is_answered=settings.has_mailbox)
    letters = hire(box(office), Pacing(LETTERS)) if office else None
    renewal = Renewal(database, speaker, pace, turns=Turns(), look=dispatch.look_again, now=now)
    commands = partial(list_commands, house)
    answerer = Answerer(
        speaker,
        pace,
        flood,
        texts=house.voice.texts,
        commands=commands,
        turns=renewal.turns,
        served=housekeeping.served,
        opened=renewal.opened,
    )
    wake = partial(_wake, [postman, letters] if letters else [postman])
    committed = partial(_committed, updates, wake)
    intake = Intake(dispatch, answerer, speaker, failpoints=failpoints, committed=committed)
    introduction = Introduction(speaker, intake, house, commands, settings)
    clockwork = Clockwork(
        database, house, house.features.jobs, now=now, failpoints=failpoints, committed=wake
    )
    lists = ListReader(database, house, shelf.bring, now=now, committed=wake)
    parts = (speaker, intake, postman, clockwork, renewal, housekeeping, lists, introduction)
    more = (*_of_files(shelf, database, house, now, wake), letters, office)
    return App(database, house, *parts, settings, updates, flood, open_forms, *more)


def _of_files(
    shelf: Shelf,
    database: Database,
    house: House,
    now: Callable[[], datetime],
    wake: Callable[[], None],
) -> tuple[Shelf, Fetching, Printing]:
    """Return the shelf, with what brings files to it from outside and from our own records."""
    fetching = Fetching(shelf, database, now=now, has_messenger=TELEGRAM in house.doors)
    return shelf, fetching, Printing(database, house, shelf, now=now, committed=wake)


def _committed(updates: Counter, wake: Callable[[], None]) -> None:
    updates.inc()
    wake()


def _wake(loops: Iterable[Loop]) -> None:
    for loop in loops:
        loop.wake()


def _post_office(settings: Settings, now: Callable[[], datetime]) -> PostOffice | None:
    if not settings.has_letters:
        return None
    return PostOffice(settings.mail_url.get_secret_value(), settings.mail_from, now=now)


def _counter(metrics: CollectorRegistry) -> Counter:
    return Counter("veche_updates", "Updates that were committed", registry=metrics)


def _fail_points(name: str) -> FailPoints:
    """Return the fail points with one armed; raises SettingsError for an unknown name."""
    try:
        return FailPoints(name)
    except ValueError as error:
        raise SettingsError(f"FAIL_POINT: {error}") from None


def letter_box(
    database: Database,
    house: House,
    shelf: Shelf,
    dispatch: Dispatch,
    office: Office,
    *,
    is_answered: bool,
) -> channel.Door:
    """Return the door by which letters go out; `is_answered` where a mailbox is read."""
    enclosures = Enclosures(database, shelf, house.voice.codec, dispatch.look)
    return channel.Door(office, database, house, enclosures, is_answered=is_answered)


def intake(app: App, office: Office, now: Callable[[], datetime]) -> inbound.Intake:
    """Return what takes in the letters that people write."""
    dispatch = Dispatch(
        app.database, app.house, app.open_forms, now=now, flood=app.flood, bot_id=BY_LETTER
    )
    door = letter_box(app.database, app.house, app.shelf, dispatch, office, is_answered=True)
    return inbound.Intake(
        dispatch,
        app.database,
        app.shelf,
        door,
        now=now,
        house=app.house,
        served=app.housekeeping.served,
    )


def correspondence(app: App, now: Callable[[], datetime]) -> Correspondence | None:
    """Return what reads the mailbox of the settings, if there is one."""
    url = app.settings.mailbox_url.get_secret_value()
    if not url or app.office is None:
        return None
    others = tuple(each for each in app.house.doors if each != EMAIL)
    taking = intake(app, app.office, now)
    return Correspondence(
        Mailbox(url), taking, app.database, others=others, now=now, committed=app.wake
    )
