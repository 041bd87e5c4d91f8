"""The scenario harness: the whole application, a fake Telegram and a manual clock."""

from __future__ import annotations

import pickle
from collections.abc import Callable, Collection
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from enum import StrEnum
from pathlib import Path
from random import Random
from typing import Self

from pydantic import SecretStr

from bot.app.admin.startup import ensure_organisers
from bot.app.composition import build_app
from bot.channels.email.channel import Mailer
from bot.channels.telegram.client import create_client
from bot.config.settings import SANDBOX_MAIL_PACE, Settings
from bot.framework.callbacks import Callback, ShowMoreButtons
from bot.framework.forms.callbacks import ShowAnswers
from bot.framework.i18n import restore_links
from bot.framework.request import Context
from bot.lib.address import telegram_address
from bot.lib.plugins import list_installed
from bot.runtime.delivery.rate_limit import RateLimiter
from bot.runtime.file_store import FILES_FOLDER
from bot.sandbox.demo.driver import (
    ChatDriver,
    InstantClock,
    _match_button,
    button_label,
    name_buttons,
)
from bot.sandbox.telegram.in_process import InProcessRequest
from bot.sandbox.telegram.models import Json
from bot.sandbox.telegram.text import plain_spaces
from storage.database import Database
from storage.store import Store
from tests.support import engines, strictness
from tests.support.extended_telegram import ExtendedTelegram
from tests.support.labels import SAVE_KEYS, en, has_text, ru

TOKEN = "4200000000:AAtest-token-of-the-stand-in-opens-nothing"
TELEGRAM_STATE_ATTRIBUTES = ("data", "log", "accepted_messages", "faults", "rate_limits")
START_TIME = datetime(2026, 3, 2, 3, 0, tzinfo=UTC)  # a Monday, 10:00 in Novosibirsk


class Opener(StrEnum):
    """A button that reveals others, given to `presses` in place of a label.

    An essential test presses it, and fails if it is not there. The other tests skip it, since their
    driver looks under it anyway. So one step serves both kinds, whatever screen they come to.
    """

    MORE = "more-button"
    EDIT = "form-correct"
    """The "Edit" or "Edit the rest" of a form's review, not the "Edit" of a record's card."""


MORE = Opener.MORE
EDIT = Opener.EDIT
_OPENER_CALLBACKS = {MORE: ShowMoreButtons, EDIT: ShowAnswers}


class Clock:
    """A clock that moves only when a test calls `tick` or sets `current_time`."""

    def __init__(self, current_time: datetime = START_TIME) -> None:
        self.current_time = current_time

    def now(self) -> datetime:
        return self.current_time

    def timestamp(self) -> float:
        return self.current_time.timestamp()

    def tick(self, **delta: float) -> None:
        """Advance by `timedelta(**delta)`. Due jobs run at the next `World.settle`."""
        self.current_time += timedelta(**delta)


@dataclass(frozen=True)
class Snapshot:
    """The persistent state of an idle world."""

    database: bytes
    """The dumped database."""
    telegram: bytes
    """The pickled state of the fake Telegram."""
    current_time: datetime
    files: dict[Path, bytes]
    """The file store, by path relative to the data folder."""

    def fingerprint(self) -> tuple[int, int, datetime]:
        """Return a compact cache key for the database, the fake Telegram and the time."""
        return hash(self.database), hash(self.telegram), self.current_time


class World(ChatDriver):
    """A running application that tests drive as Telegram users.

    The base class provides the user actions. This class adds restarts, snapshots and database
    access.

    In an essential test, `presses` sees only the buttons that the newest message shows. The test
    names the way to any other: `MORE`, `EDIT`, `turns_to` or `presses_under`. Nor may it send the
    callback of any other, unless that only shows something; see `button_data`.
    """

    clock: Clock
    settings: Settings
    _restarted: World | None = None

    @classmethod
    async def open(
        cls,
        settings: Settings,
        *,
        clock: Clock | None = None,
        telegram: ExtendedTelegram | None = None,
        flood_clock: Callable[[], float] | None = None,
        rate_limiter: RateLimiter | None = None,
        mail: Mailer | None = None,
        is_first_start: bool = False,
        database: Database | None = None,
    ) -> Self:
        """Start the application, creating its database if there is none.

        The caller must close `world.app`.

        Args:
            settings: Usually the result of `make_settings`.
            clock: Defaults to a new clock at `START_TIME`.
            telegram: An existing fake Telegram, to keep its users and chats.
            flood_clock: Seconds for inbound throttling; defaults to `clock`.
            rate_limiter: The outbound limiter; the default one never really waits.
            mail: The email sender, or None to run without email.
            is_first_start: Keep the cluster closed until an organiser signs in, as a real one is.
                Nor has its assembly chosen the force of its decisions.
            database: An open database to use instead of the one that the engine under test has.
        """
        clock = clock or Clock()
        telegram = telegram or ExtendedTelegram(now=clock.now, token=TOKEN)
        client = create_client(
            TOKEN, api_url="http://fake-telegram", request=InProcessRequest(telegram)
        )
        if database is None:
            database = await engines.current.open(settings.database_path)
        await database.disable_fsync()
        limiter_clock = InstantClock(clock.now)
        app = build_app(
            settings,
            client,
            database,
            now=clock.now,
            rate_limiter=rate_limiter
            or RateLimiter(1000, clock=limiter_clock.clock, sleep=limiter_clock.sleep),
            throttle_clock=flood_clock or clock.timestamp,
            press_clock=lambda: clock.now().timestamp() + telegram.seconds_looked,
            mailer=mail,
        )
        world = cls(app, telegram)
        world.clock, world.settings = clock, settings
        # With random refs no two new worlds would be equal, and `cached_step` would never hit.
        refs = Random(str(await world.rows("SELECT count(*) FROM journal")))
        context = replace(app.context, new_ref=lambda: refs.randbytes(8).hex())
        await database.transaction(
            lambda store: ensure_organisers(
                Context(clock.now(), store, context), settings.organisers
            )
        )
        if not is_first_start:
            opened = replace(app.context.cluster.get(), has_had_organiser=True)
            await database.transaction(lambda store: app.context.cluster.save(store, opened))
            await world.choose_force()
        await app.telegram_startup.run_once()
        return world

    async def choose_force(self) -> None:
        """Let every body keep the force of its decisions, so that no form asks about it."""
        await self.execute("UPDATE bodies SET has_chosen_force = 1 WHERE has_chosen_force = 0")

    async def restart(self) -> World:
        """Close the application and return a new world on the same data, clock and chats."""
        await self.app.close()
        self._restarted = await World.open(
            self.settings, clock=self.clock, telegram=self.telegram, mail=self.app.mailer
        )
        return self._restarted

    async def close(self) -> None:
        """Close the application and those started by `restart`; their threads would block exit."""
        await self.app.close()
        if self._restarted:
            await self._restarted.close()

    async def take_snapshot(self) -> Snapshot:
        telegram_state = {name: getattr(self.telegram, name) for name in TELEGRAM_STATE_ATTRIBUTES}
        database = await engines.current.dump(self.app.database, self.settings.database_path)
        files = _read_stored_files(self.settings.data_dir)
        return Snapshot(database, pickle.dumps(telegram_state), self.clock.current_time, files)

    async def restore_snapshot(self, snapshot: Snapshot) -> None:
        """Load the database, chats, time and files of a snapshot without restarting."""
        path = self.settings.database_path
        await engines.current.load(self.app.database, path, snapshot.database)
        await self.app.database.read(self.app.context.cluster.load)
        vars(self.telegram).update(pickle.loads(snapshot.telegram))
        self.clock.current_time = snapshot.current_time
        _write_stored_files(self.settings.data_dir, snapshot.files)

    async def presses(self, user_id: int, *labels: str) -> str:
        if not strictness.is_strict:
            buttons = [label for label in labels if not isinstance(label, Opener)]
            return await super().presses(user_id, *buttons)
        for label in labels:
            await self._press(user_id, *await self._find_button(user_id, label))
        return self.screen(user_id)

    async def presses_under(self, user_id: int, text: str, label: str) -> str:
        """Press a button that an earlier message shows: the newest with this text and button."""
        for message in self._newest_first(user_id):
            data = self._find_shown(message, label)
            if text in message["text"] and data is not None:
                await self._press(user_id, message["message_id"], data)
                return self.screen(user_id)
        raise LookupError(f"{user_id} has no message with {text!r} and the button {label!r}")

    async def turns_to(self, user_id: int, label: str) -> None:
        """Press "→" until a list shows this row. Like an `Opener`, only in an essential test."""
        if strictness.is_strict:
            while self._find_shown(next(self._newest_first(user_id)), label) is None:
                await self.presses_keys(user_id, "page-later-arrow")

    async def button_data(
        self, user_id: int, callback: Callback, shown: Collection[Callback | None] | None = None
    ) -> str:
        """Return the data to send for a callback. Every step that sends one asks here.

        Args:
            user_id: Who presses.
            callback: What the button carries.
            shown: The callbacks on the user's screen, if that is not the newest message.

        Raises:
            LookupError: In an essential test, if it acts or opens a form and is not on the screen.
        """
        if strictness.is_strict and not self.app.context.routes[type(callback)].is_read_only:
            if shown is None:
                buttons = self._buttons(next(self._newest_first(user_id))["message_id"])
                shown = [self.app.context.renderer.codec.find(data) for _label, data in buttons]
            if callback not in shown:
                raise LookupError(
                    f"{user_id} sees no button that sends {callback}. Open its card and press it "
                    f"there, or forge it on purpose with `press_forged`.\nThe screen has {shown}"
                )
        return await super().button_data(user_id, callback)

    async def all_press_keys(self, user_ids: Collection[int], *keys: str) -> None:
        """Have all the users press the button with each of these locale keys in turn."""
        for key in keys:
            await self.all_press(dict.fromkeys(user_ids, button_label(self, key)))

    async def shares_contact(self, user_id: int, phone: str, *, of: int | None = None) -> str:
        """Share the user's own contact, or that of user `of`; return the bot's newest text."""
        self.telegram.share_contact(user_id, phone, of=of)
        return await self._settle_and_read(user_id)

    def keyboard(self, user_id: int) -> list[list[str]]:
        """Return the rows of the newest message's buttons, with numbers as numbers."""
        rows = next(self._newest_first(user_id))["buttons"]
        return [[button["text"] for button in row] for row in rows]

    def unfolded(self, user_id: int, position: int = -1) -> str:
        """Return one of `messages` without its fold: what the user was certainly shown."""
        message = self.telegram.data.messages[self.messages(user_id)[position]["message_id"]]
        units = message.text.encode("utf-16-le")
        for entity in reversed(message.entities):
            if entity["type"] == "expandable_blockquote":
                end = entity["offset"] + entity["length"]
                units = units[: 2 * entity["offset"]] + units[2 * end :]
        return plain_spaces(restore_links(units.decode("utf-16-le")))

    async def all_labels(self, user_id: int) -> list[str]:
        """Return `labels` and those under "More" and on the other pages."""
        hidden = await self._hidden_parts(user_id, next(self._newest_first(user_id))["message_id"])
        labels = [label for part in hidden for label, _data in name_buttons(*part)]
        return list(dict.fromkeys([*self.labels(user_id), *labels]))

    async def rows(self, sql: str) -> list[tuple[object, ...]]:
        """Run a read-only SQL query and return all rows.

        Without ORDER BY they are sorted by their values, NULL first: on PostgreSQL their order
        would depend on the statistics that earlier tests have left behind.
        """

        def work(store: Store) -> list[tuple[object, ...]]:
            cursor = store.journal._sql._connection.execute(sql)
            return [tuple(row) for row in cursor.fetchall()]

        rows = await self.app.database.read(work)
        if "ORDER BY" not in sql:
            rows.sort(key=lambda row: [(value is not None, value) for value in row])
        return rows

    async def execute(self, sql: str, **params: object) -> None:
        """Change the database with raw SQL, bypassing the product."""
        await self.app.database.transaction(
            lambda store: store.sql._connection.execute(sql, params)
        )

    def api_calls(self) -> list[str]:
        """Return the lower-case Bot API methods called so far, except `getupdates`."""
        return [call.method for call in self.telegram.log if call.method != "getupdates"]

    def find_messages(self, user_id: int, key: str, /, **values: object) -> list[Json]:
        """Return those of `messages` with this text in the world's language; see `has_text`."""
        messages = self.messages(user_id)
        return [each for each in messages if has_text(each["text"], key, self.language, **values)]

    async def _find_button(self, user_id: int, label: str) -> tuple[int, str]:
        """Let "Save" stand for the button of an edit's review that tells as few as it allows.

        Unless the test is essential, it stands for no press if the edit was saved without a review.
        """
        for translate in (ru, en):
            if label == translate("record-save"):
                receipts = map(translate, ("record-saved", "record-replaced-listing"))
                is_saved = any(receipt in self.screen(user_id) for receipt in receipts)
                if is_saved and not strictness.is_strict:
                    return 0, ""
                offered = set(self.labels(user_id))
                label = next((each for each in map(translate, SAVE_KEYS) if each in offered), label)
        if not strictness.is_strict:
            return await super()._find_button(user_id, label)
        newest = next(self._newest_first(user_id))
        data = self._find_shown(newest, label)
        if data is None:
            place = await self._describe_hiding_place(user_id, label)
            raise LookupError(
                f"{user_id} sees no button '{label}'. {place}\n"
                f"The screen has {self.labels(user_id)} under:\n{newest['text']}"
            )
        return newest["message_id"], data

    def _find_shown(self, message: Json, label: str) -> str | None:
        """Return the data of the button with this label among those that a message shows."""
        buttons = self._buttons(message["message_id"])
        if not isinstance(label, Opener):
            return _match_button(plain_spaces(label), [(message["text"], buttons)])
        for _label, data in buttons:
            if isinstance(self.app.context.renderer.codec.find(data), _OPENER_CALLBACKS[label]):
                return data
        return None

    async def _describe_hiding_place(self, user_id: int, label: str) -> str:
        newest, *earlier = self._newest_first(user_id)
        for text, buttons in await self._hidden_parts(user_id, newest["message_id"]):
            if _match_button(plain_spaces(label), [(text, buttons)]) is None:
                continue
            if not text:  # "More" changes only the buttons
                return 'It is under "More": press `MORE` first.'
            if self._find_shown(newest, EDIT):
                return 'It is under "Edit": press `EDIT` first.'
            return "It is on another page, or back from this one: see `turns_to`."
        for message in earlier:
            if self._find_shown(message, label) is not None:
                return f"It is under the earlier {message['text'][:60]!r}: see `presses_under`."
        return "Nor is it hidden there."

    async def _press(self, user_id: int, message_id: int, data: str) -> None:
        if data:  # a link has none
            self.telegram.press(user_id, message_id, data)
        await self.settle()

    def find_message_with_button(self, user_id: int, label: str) -> int:
        """Return the id of the newest message that shows a button containing `label`."""
        ids = (int(message["message_id"]) for message in self._newest_first(user_id))
        return next(id_ for id_ in ids if any(label in text for text, _ in self._buttons(id_)))


def _read_stored_files(data_dir: Path) -> dict[Path, bytes]:
    paths = (data_dir / FILES_FOLDER).rglob("*")
    return {path.relative_to(data_dir): path.read_bytes() for path in paths if path.is_file()}


def _write_stored_files(data_dir: Path, files: dict[Path, bytes]) -> None:
    for name, content in files.items():
        path = data_dir / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content)


def make_settings(folder: Path, **overrides: object) -> Settings:
    """Return unvalidated test settings with `folder` as the data folder."""
    test_values = {
        "data_dir": folder,
        "plugins": list_installed(),
        "database_url": SecretStr(engines.current.url(folder / "veche.db")),
        "cluster_name": "Медико-технологический кластер",
        "operator_name": "АО «Обской медтехнопарк»",
        "operator_address": "630000, г. Новосибирск, ул. Примерная, д. 1",
        "mail_pace": SANDBOX_MAIL_PACE,  # the clock stands still, so a real pace would never go on
        "organisers": (telegram_address(101), telegram_address(102)),
    }
    given = {**test_values, **overrides}
    return Settings.model_construct(set(given), **{**_default_settings(), **given})


def _default_settings() -> dict[str, object]:
    return {name: field.default for name, field in Settings.model_fields.items()}
