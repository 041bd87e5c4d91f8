"""The real application, as the simulation's users reach it: through the dispatcher.

Jobs run in the real scheduler and messages leave through the real outbox. Only the Bot API is left
out, because encoding its calls would take most of a step's time.
"""

from __future__ import annotations

import asyncio
import sqlite3
from collections.abc import Callable, Iterable, Mapping
from contextlib import ExitStack
from dataclasses import replace
from datetime import datetime, timedelta
from itertools import count
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from typing import Any, TypeVar

from structlog.testing import capture_logs

from bot.features.assembly.counting.rules import count_box
from bot.features.minutes.models import Topic
from bot.features.minutes.state import load_state
from bot.framework.callbacks import Callback, ShowPage
from bot.framework.confirmation import Confirm
from bot.framework.forms.callbacks import (
    EditAnswer,
    LeaveForm,
    PickOption,
    ResumeForm,
    StepCallback,
    SubmitForm,
)
from bot.framework.rendered import RenderedScreen
from bot.framework.request import Context, Request, Sender
from bot.lib.address import TELEGRAM, Address, telegram_address
from bot.runtime.delivery.channel import DeliveryError, SendFailure, SendOutcome
from bot.runtime.inbound.events import (
    ButtonPress,
    FileMessage,
    FormPost,
    InboundEvent,
    IncomingUpdate,
    TextMessage,
)
from bot.runtime.inbound.reply import Reply
from bot.sandbox.demo.driver import encode_press
from storage.store import Store
from tests.support.labels import has_text
from tests.support.true_buttons import ButtonJudge, HeldButton
from tests.support.world import Clock, World, make_settings

C = TypeVar("C", bound=Callback)
T = TypeVar("T")
Row = dict[str, Any]

_update_ids = count(1)
_IS_ANYTHING_DUE = """
SELECT EXISTS (SELECT 1 FROM jobs WHERE state = 'waiting' AND not_before <= :now) AS has_jobs,
    EXISTS (SELECT 1 FROM outbox WHERE state = 'ready' AND not_before <= :now) AS has_messages
"""


class Chats:
    """A channel that keeps what it is given."""

    name = TELEGRAM

    def __init__(self) -> None:
        self.shown: list[tuple[int, RenderedScreen]] = []
        """(account, screen) of every reply, message and edit since this was last cleared."""
        self.contents: dict[tuple[int, int], RenderedScreen] = {}
        """What each message shows now, by account and message id."""
        self.failed_edits: set[tuple[int, int]] = set()
        """Those of `contents` whose last redrawing failed."""
        self._random = Random(0)

    async def deliver(self, to: Address, rendered: RenderedScreen, **_options: object):
        return (await self.edit(to, next(_update_ids), rendered),)

    async def edit(self, to: Address, message_id: int, rendered: RenderedScreen) -> int:
        self.shown.append((int(to.value), rendered))
        self.contents[int(to.value), message_id] = rendered
        return message_id

    async def edit_text_or_caption(self, chat_id: int, message_id: int, rendered: RenderedScreen):
        """Redraw a card or, one time in ten, fail."""
        if self._random.randrange(10) == 0:
            self.failed_edits.add((chat_id, message_id))
            raise DeliveryError(SendFailure(SendOutcome.NOT_SENT))
        self.failed_edits.discard((chat_id, message_id))
        self.contents[chat_id, message_id] = rendered

    async def withdraw(self, to: Address, message_id: int, rendered: RenderedScreen) -> int:
        self.contents.pop((int(to.value), message_id), None)
        return 0


async def _download(_reference: str) -> bytes:
    return b"%PDF-1.7"


class Cluster:
    """A running application with synchronous methods, as Hypothesis needs. Close it after use."""

    def __init__(
        self,
        now: datetime,
        database: bytes | None = None,
        *,
        chats: Chats | None = None,
        follows_cards: bool = False,
    ) -> None:
        """Start on the contents of a `database` file, or on an empty one.

        If it `follows_cards`, replies stay in the chats too, and all are redrawn and checked.
        """
        self.follows_cards = follows_cards
        self.agreed_to: list[str] = []
        """The warnings that were answered with yes."""
        self._judge = ButtonJudge()
        self._judged_at = now
        self._reply_ids: dict[tuple[int, str], int] = {}
        self.clock = Clock(now)
        self.chats = chats or Chats()
        self._resources = ExitStack()
        self.log = self._resources.enter_context(capture_logs())
        self._run = self._resources.enter_context(asyncio.Runner()).get_loop().run_until_complete
        self._settings = make_settings(Path(self._resources.enter_context(TemporaryDirectory())))
        if database:
            self._settings.database_path.write_bytes(database)
        self._start()

    def _start(self) -> None:
        flood_clock = count(step=60).__next__  # no user is ever throttled
        world = self._run(World.open(self._settings, clock=self.clock, flood_clock=flood_clock))
        self._app = world.app
        self._app.telegram_outbox._channel = self.chats
        self._app.live_card_updater._sender = self.chats
        self._app.file_fetcher._file_store._download = _download
        self.context = self._app.context
        self.codec = self.context.renderer.codec
        self._reader = sqlite3.connect(self._settings.database_path, isolation_level=None)

    def _stop(self) -> None:
        self._reader.close()
        self._run(self._app.close())

    def restart(self, at: datetime) -> None:
        self._stop()
        self.clock.current_time = at
        self._start()

    def close(self) -> None:
        with self._resources:
            self._stop()

    def dump(self) -> bytes:
        return self._reader.serialize()

    def rows(self, sql: str, *params: object) -> list[Row]:
        cursor = self._reader.execute(sql, params)
        names = [column[0] for column in cursor.description]
        return [dict(zip(names, row, strict=True)) for row in cursor]

    def value(self, sql: str, *params: object) -> Any:
        return self._reader.execute(sql, params).fetchone()[0]

    def count_winners(self, ballot_id: int) -> int:
        def read(store: Store) -> int:
            ballot = store.ballots.get(ballot_id)
            return len(count_box(ballot, store.votes.load_box(ballot)).winners)

        return self._run(self._app.database.read(read))

    def has_other_credentials(self, meeting_id: int) -> bool:
        """Return whether unsigned minutes print something else beside a name than a card has."""

        def read(store: Store) -> bool:
            context = Context(self.clock.now(), store, self._app.context)
            state = load_state(context, store.meetings.get(meeting_id))
            return Topic.CREDENTIALS in state.differences

        return self._run(self._app.database.read(read))

    def write(self, work: Callable[[Context], T]) -> T:
        """Do what a channel that the simulation lacks would do."""

        def unit(store: Store) -> T:
            return work(Context(self.clock.now(), store, self._app.context))

        return self._run(self._app.database.transaction(unit))

    def last_id(self, table: str) -> int:
        return self.value(f"SELECT coalesce(max(id), 0) FROM {table}")

    def read_tables(self) -> set[tuple[object, ...]]:
        """Return (table, *values) for every row of the database."""
        tables = self._reader.execute("SELECT name FROM sqlite_master WHERE type = 'table'")
        return {
            (table, *row)
            for (table,) in tables.fetchall()
            for row in self._reader.execute(f"SELECT * FROM {table}")
        }

    def run_workers(self) -> None:
        """Run the jobs and send the messages that are due."""
        now = {"now": int(self.clock.timestamp()) * 1_000_000}
        has_jobs, has_messages = self._reader.execute(_IS_ANYTHING_DUE, now).fetchone()
        if has_jobs:
            self._run(self._app.scheduler.run_due_jobs())
        if has_jobs or has_messages:
            self._run(self._app.telegram_outbox.deliver_due())
        self._raise_logged_error()

    def redraw_cards(self) -> None:
        self._run(self._app.live_card_updater.refresh_due_cards())
        self._raise_logged_error()

    def find_untrue(self, buttons: Iterable[HeldButton]) -> dict[HeldButton, str]:
        """See `ButtonJudge`. A new one takes over whenever the clock has jumped."""
        now = self.clock.now()
        if now - self._judged_at > timedelta(minutes=1):
            self._judge = ButtonJudge()
        self._judged_at = now

        def unit(store: Store) -> dict[HeldButton, str]:
            def request_of(user: int) -> Request:
                sender = Sender(telegram_address(user), name="")
                return self._app.update_receiver._dispatcher._build_request(store, sender, now)

            return self._judge.find_untrue(store, request_of, buttons)

        return self._run(self._app.database.transaction(unit, is_quiet=True))

    def _raise_logged_error(self) -> None:
        for entry in self.log:
            if entry["log_level"] in {"error", "exception"}:
                raise AssertionError(f"the product logged {entry}") from entry.get("exc_info")

    # What users do

    def send(self, user: int, event: InboundEvent) -> Reply:
        sender = Sender(telegram_address(user), f"Человек {user}", "ru")
        is_from_web = isinstance(event, FormPost)
        update = IncomingUpdate(next(_update_ids), user, sender, event, is_from_web)
        reply = self._run(self._app.update_receiver._dispatcher.handle(update))
        if isinstance(event, FileMessage):  # a file arrives before its sender presses anything
            self._run(self._app.file_fetcher.download_pending())
        self._raise_logged_error()
        assert reply, f"{user} got no reply to {event}"
        self.chats.shown.append((user, reply.rendered))
        if self.follows_cards and not is_from_web:
            self._leave_in_chat(user, reply)
        return reply

    def _leave_in_chat(self, user: int, reply: Reply) -> None:
        """Keep a person's last copy of each page. None is watched, as two hours later."""
        if reply.refused and not reply.card:
            return  # like a confirmation, it shows no record, and is checked when it is answered
        message_id = next(_update_ids)
        if reply.card:
            message_id = self._reply_ids.setdefault((user, reply.card.page), message_id)
            card = replace(reply.card, message_id=message_id, is_watched=False)
            now = self.clock.now()
            self._run(self._app.database.transaction(lambda store: store.cards.save(card, now)))
        self.chats.contents[user, message_id] = reply.rendered

    def say(self, user: int, text: str) -> Reply:
        return self.send(user, TextMessage(text, self.clock.now(), text))

    def press(self, user: int, callback: Callback) -> Reply:
        """Press a button, whether or not the user was shown it, and agree if that is asked."""
        sender = Sender(telegram_address(user), name="")
        dispatcher = self._app.update_receiver._dispatcher
        data = self._run(
            dispatcher.read_as(sender, lambda request: encode_press(request, callback))
        )
        reply = self.send(user, ButtonPress(data, query_id=""))
        confirm = None if reply.refused else self.find_button(reply, Confirm)
        if confirm is None:
            return reply
        self.agreed_to.append(reply.rendered.html)
        return self.press(user, confirm)

    def press_under(self, user: int, reply: Reply, callback: Callback) -> Reply:
        """Press a button of a reply, whose message the answer then replaces."""
        contents = self.chats.contents
        for key in [key for key, rendered in contents.items() if rendered is reply.rendered]:
            del contents[key]
        return self.press(user, callback)

    def read_pages(self, user: int, callback: Callback) -> list[RenderedScreen]:
        """Open a screen, and turn its pages to the last."""
        pages = [self.press(user, callback).rendered]
        while pages[-1].page + 1 < pages[-1].page_count:
            keys = [self.codec.find(button.data) for row in pages[-1].buttons for button in row]
            *_, forward = (key for key in keys if isinstance(key, ShowPage))
            pages.append(self.press(user, forward).rendered)
        return pages

    def list_buttons(self, reply: Reply) -> list[Callback]:
        """Return those of a screen and of its rows, with those under "More"."""
        links = [row.link for block in reply.rendered.blocks for row in block.rows]
        data = [*(button.data for button in reply.rendered.all_buttons), *links]
        return [self.codec.decode(each) for each in data if each]

    def find_button(self, reply: Reply, kind: type[C]) -> C | None:
        return next((each for each in self.list_buttons(reply) if isinstance(each, kind)), None)

    def fill_in(
        self, user: int, start: Callback, answers: Mapping[str, str] | InboundEvent | str
    ) -> Reply:
        """Open a form, answer it and submit it; return the last reply.

        A refused draft is deleted. If the button opens no form, its reply is returned.

        Args:
            answers: The fields of its web page, or one message in the chat.
        """
        reply = self.press(user, start)
        form = self._find_form(reply)
        if form is None:
            return reply
        if isinstance(answers, Mapping) and answers:
            version = self.find_button(reply, StepCallback).version
            post = FormPost(form.form_name, form.form_subject, version, answers, {}, (), False)
            reply = self._answer_further_questions(user, post, self.send(user, post))
        elif answers:
            reply = (self.say if isinstance(answers, str) else self.send)(user, answers)
        is_unchanged = self.find_button(reply, EditAnswer) and not self.find_button(
            reply, SubmitForm
        )
        if not _ends_form(reply) and self._find_form(reply) and not is_unchanged:
            submit = self.find_button(reply, SubmitForm)
            assert submit, f"{form.form_name} asks for more: {reply.rendered.html}"
            reply = self.press(user, submit)
        if not self._find_form(reply) and (agree := self.find_button(reply, SubmitForm)):
            self.agreed_to.append(reply.rendered.html)
            reply = self.press(user, agree)
        if self._find_form(reply) or self.find_button(reply, LeaveForm):
            self.press(user, LeaveForm(self.find_button(reply, StepCallback).version))
        return reply

    def _answer_further_questions(self, user: int, post: FormPost, reply: Reply) -> Reply:
        """Answer what the posted answers have brought up: a picker by its first option."""
        for _question in post.texts:
            is_asking = self._find_form(reply) and not self.find_button(reply, SubmitForm)
            if _ends_form(reply) or not is_asking:
                break
            if option := self.find_button(reply, PickOption):
                reply = self.press(user, option)
            else:
                version = self.find_button(reply, StepCallback).version
                reply = self.send(user, replace(post, version=version))
        return reply

    def _find_form(self, reply: Reply) -> ResumeForm | None:
        source = self.codec.find(reply.rendered.source)
        return source if isinstance(source, ResumeForm) else None


def _ends_form(reply: Reply) -> bool:
    """Return whether the answers were refused, or are those that the edited record already has."""
    if reply.field_errors.keys() == {"minutes_signer"}:  # asked once the chair turns out unable
        return False
    is_unchanged = has_text(reply.rendered.html, "form-unchanged")
    return bool(reply.refused or reply.field_errors) or is_unchanged
