"""Scripts user actions against the bot, for seeding the demo and for tests."""

from __future__ import annotations

import asyncio
import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import chain
from textwrap import shorten

from telegram import Message, Update

from bot.app.composition import App
from bot.channels.telegram.updates import get_updates
from bot.framework.callbacks import (
    Callback,
    ShowMoreButtons,
    ShowPage,
    StartLongJob,
    is_marked_permanent,
)
from bot.framework.forms.callbacks import ShowAnswers
from bot.framework.i18n import Language, html_to_plain_text, restore_links
from bot.framework.permissions import load_actor
from bot.framework.policies import authorise_callback
from bot.framework.rendering import Viewport
from bot.framework.request import Request, Sender
from bot.framework.screen import Marker, Screen, Text
from bot.framework.stamps import encode_stamped
from bot.lib.address import telegram_address
from bot.lib.parsing.text import join_filled
from bot.lib.refusal import Refusal
from bot.runtime.delivery.outbox import MAX_DATETIME
from bot.runtime.inbound.dispatch import Dispatcher
from bot.runtime.inbound.reply import Reply
from bot.runtime.inbound.router import Router
from bot.sandbox.telegram.fake import FakeTelegram
from bot.sandbox.telegram.models import Json, Now
from bot.sandbox.telegram.text import plain_spaces
from storage.store import Store

Buttons = list[tuple[str, str]]
"""(label, callback data) pairs."""
_MARKER = re.compile(f"^(?:{'|'.join(Marker)}) ")
_NUMBERED_ITEM = re.compile(r"^(\d+)\. (.*(?:\n(?!\d+\. ).+)*)", re.MULTILINE)


class InstantClock:
    """A clock for the rate limiter on which sleeping takes no real time."""

    def __init__(self, now: Now) -> None:
        """Create a clock that also advances with `now`, but never goes back."""
        self._seconds = 0.0
        self._now = now
        self._last_timestamp = now().timestamp()

    def clock(self) -> float:
        """Return the simulated time in seconds."""
        timestamp = self._now().timestamp()
        self._seconds += max(0.0, timestamp - self._last_timestamp)
        self._last_timestamp = timestamp
        return self._seconds

    async def sleep(self, seconds: float) -> None:
        """Advance the simulated time and yield to the event loop."""
        self._seconds += seconds
        await asyncio.sleep(0)


class ChatDriver:
    """Acts as Telegram users and reads their chats.

    Each action calls `settle` and returns the text of the bot's newest message to that user. The
    driver runs the workers itself, so nothing else may be serving the app. Texts and labels are
    read and compared with ordinary spaces in place of no-break ones, and a text without its
    marker. A green button is read with "✓" before its label.
    """

    def __init__(self, app: App, telegram: FakeTelegram, language: Language = Language.RU) -> None:
        self.language = language
        self.app = app
        self.telegram = telegram
        self._offset: int | None = None

    async def starts(self, user_id: int, payload: str = "") -> str:
        """Send /start with an optional deep-link payload; return the bot's newest text."""
        self.telegram.start(user_id, payload)
        return await self._settle_and_read(user_id)

    async def says(self, user_id: int, *texts: str) -> str:
        """Send each text in turn as the user; return the bot's newest text."""
        for text in texts:
            self.telegram.say(user_id, text)
            await self.settle()
        return self.screen(user_id)

    async def presses(self, user_id: int, *labels: str) -> str:
        """Press each button in turn; return the bot's newest text.

        A label is matched as a substring, on the newest message that has such a button. It may be
        the text of a list item, and may be under "More" or a review's "Edit", or on another page.

        Raises:
            LookupError: If no message has the button.
        """
        for label in labels:
            message_id, data = await self._find_button(user_id, label)
            if data:
                self.telegram.press(user_id, message_id, data)
            await self.settle()
            callback = self.app.context.renderer.codec.find(data)
            if isinstance(callback, StartLongJob) and self.app.context.public_url:
                action = self.app.context.renderer.codec.decode(callback.action)
                await self.all_trigger({user_id: action})  # "Continue here"
        return self.screen(user_id)

    async def presses_keys(self, user_id: int, *keys: str) -> str:
        """Like `presses`, given the locale keys of the labels."""
        return await self.presses(user_id, *(button_label(self, key) for key in keys))

    async def all_press(self, labels: Mapping[int, str]) -> None:
        """Press a button for each user id at once, which is faster than taking turns."""
        for user_id, label in labels.items():
            self.telegram.press(user_id, *await self._find_button(user_id, label))
        await self.settle()

    async def all_trigger(self, callbacks: Mapping[int, Callback]) -> None:
        """Send a callback for each user id at once, as if from a button on the newest message."""
        for user_id, callback in callbacks.items():
            data = await self.button_data(user_id, callback)
            message_id = next(self._newest_first(user_id))["message_id"]
            self.app.throttle.grant_free_press(user_id, message_id)
            self.telegram.press(user_id, message_id, data)
        await self.settle()

    async def button_data(self, user_id: int, callback: Callback) -> str:
        """Return the data of the callback's button, as if it had just been shown to the user."""
        sender = Sender(telegram_address(user_id), "")
        return await self._reader().read_as(sender, lambda request: encode_press(request, callback))

    async def all_say(self, texts: Mapping[int, str]) -> None:
        """Send a text for each user id at once."""
        for user_id, text in texts.items():
            self.telegram.say(user_id, text)
        await self.settle()

    async def sends_file(
        self, user_id: int, name: str, content: bytes, *, mime: str, as_photo: bool = False
    ) -> str:
        """Send a document or photo as the user; return the bot's newest text."""
        self.telegram.send_file(user_id, name, content, mime=mime, as_photo=as_photo)
        return await self._settle_and_read(user_id)

    def screen(self, user_id: int) -> str:
        """Return the text of the bot's newest message to the user, or ""."""
        return next((m["text"] for m in self._newest_first(user_id)), "")

    def messages(self, user_id: int) -> list[Json]:
        """Return the bot's undeleted messages to the user as last edited, oldest first."""
        return list(self._newest_first(user_id))[::-1]

    def labels(self, user_id: int) -> list[str]:
        """Return what the newest message's buttons offer; see `name_buttons`."""
        newest = next(self._newest_first(user_id))
        buttons = name_buttons(newest["text"], self._buttons(newest["message_id"]))
        return [label for label, _data in buttons]

    def alert(self, user_id: int) -> str:
        """Return the text of the last callback alert or toast that the user saw, or ""."""
        alerts = self.telegram.alerts(user_id)
        return plain_spaces(alerts[-1]["text"]) if alerts else ""

    def request_of(self, store: Store, user_id: int) -> Request:
        """Return a request for calling services as a user; LookupError if they never consented."""
        address = telegram_address(user_id)
        facts = store.people.find_role_facts(address)
        if facts is None:
            raise LookupError(address)
        now, actor = self.telegram.now(), load_actor(address, facts)
        return Request(now, store, self.app.context, actor, self.language, Sender(address, ""))

    async def settle(self) -> None:
        """Process all pending updates, then run the jobs and deliveries that are due."""
        is_idle = False
        while batch := await self.fetch_updates():
            replies = await asyncio.gather(*map(self.app.update_receiver.accept, batch))
            is_idle = not await self._run_workers()
            self._offset = batch[-1].update_id + 1
            self._check_replies(batch, replies)
        if not is_idle:
            await self._run_workers()

    def _check_replies(self, updates: Sequence[Update], replies: Sequence[Reply | None]) -> None:
        """Accept any reply: a test reads a refusal in the chat, as a user would."""

    async def fetch_updates(self) -> Sequence[Update]:
        """Acknowledge the handled updates and return the new ones."""
        return await get_updates(self.app.telegram_sender, self._offset, 0)

    async def _run_workers(self) -> bool:
        """Run each background worker once; return whether a job or a message was due."""
        await self.app.update_receiver.drain()
        await self.app.cleanup.record_sent_replies()
        await self.app.file_fetcher.download_pending()
        await self.app.upload_reader.read_pending()
        await self.app.minutes_writer.store_pending()
        await self.app.verifier.save_findings()
        is_due = await self.app.database.read(self._is_anything_due)
        if is_due:
            await self.app.scheduler.run_due_jobs()
            await self.app.telegram_outbox.deliver_due()
            if self.app.email_outbox:
                await self.app.email_outbox.deliver_due()
        for messenger in self.app.account_messengers:
            await messenger.deliver_due()
        await self.app.live_card_updater.refresh_due_cards()
        return is_due

    def _is_anything_due(self, store: Store) -> bool:
        """Return whether the scheduler or the outbox has work; most actions leave none."""
        now = self.telegram.now()
        return bool(
            store.jobs.list_due(now, limit=1)
            or store.outbox.is_any_due(now)
            or store.outbox_attempts.list_interrupted(MAX_DATETIME)
        )

    async def _settle_and_read(self, user_id: int) -> str:
        await self.settle()
        return self.screen(user_id)

    def _newest_first(self, user_id: int) -> Iterator[Json]:
        """Iterate over the bot's messages, as a person reads them."""
        messages = self.telegram.newest_first(user_id)
        bot_messages = (m for m in messages if m["from"]["is_bot"] and not m["deleted"])
        return map(as_read, bot_messages)

    async def _find_button(self, user_id: int, label: str) -> tuple[int, str]:
        """Return (message id, callback data); the data of a link button is ""."""
        label = plain_spaces(label)
        for message in self._newest_first(user_id):
            message_id = message["message_id"]
            parts = [(message["text"], self._buttons(message_id))]
            if label not in dict(self._buttons(message_id)):
                parts += await self._hidden_parts(user_id, message_id)
            if (data := _match_button(label, parts)) is not None:
                return message_id, data
        recent_labels = [
            [b["text"] for row in m["buttons"] for b in row] for m in self.messages(user_id)[-3:]
        ]
        error = f"{user_id} sees no button {label!r}; the last three screens have {recent_labels}"
        raise LookupError(error)

    def _buttons(self, message_id: int) -> Buttons:
        rows = self.telegram.data.messages[message_id].inline_keyboard or []
        return [
            (_read_button(button), button.get("callback_data", ""))
            for row in rows
            for button in row
        ]

    async def _hidden_parts(self, user_id: int, message_id: int) -> list[tuple[str, Buttons]]:
        """Return the texts and buttons of "More", "Edit" and all pages, without pressing."""
        tags = tuple(f"{each.TAG}:" for each in (ShowPage, ShowMoreButtons, ShowAnswers))
        links = [data for _, data in self._buttons(message_id) if data.lstrip("=").startswith(tags)]
        if not links:
            return []

        def render(request: Request) -> Iterator[tuple[str, Buttons]]:
            screen = Router(request.app).refresh_screen(request, links[0]) or Screen(())
            viewports = [Viewport()]
            for viewport in viewports:  # it grows: "More" can lead to another, a page to the next
                part = request.render(screen, request.language, viewport)
                part = part.as_permanent() if is_marked_permanent(links[0]) else part
                buttons = []
                for button in chain(*part.buttons):
                    label = _read_label(button.label, is_green=button.is_chosen)
                    buttons.append((label, button.data))
                    callback = request.app.renderer.codec.find(button.data)
                    if isinstance(callback, ShowMoreButtons) and viewport.start == 0:
                        viewports.append(Viewport(more_count=callback.count))
                    elif isinstance(callback, ShowPage) and callback.first_item > viewport.start:
                        viewports.append(Viewport(start=callback.first_item))
                yield plain_spaces(html_to_plain_text(part.html)), buttons

        sender = Sender(telegram_address(user_id), "")
        return await self._reader().read_as(sender, lambda request: list(render(request)))

    def _reader(self) -> Dispatcher:
        return self.app.create_dispatcher(
            now=self.telegram.now, bot_id=0, metrics=self.app.metrics.for_updates("web")
        )


def encode_press(request: Request, callback: Callback) -> str:
    """Return a button's data with its stamp; without one if the user may not press it anyway."""
    try:
        authorise_callback(request, callback)
    except Refusal:
        return request.app.renderer.codec.encode(callback)
    return encode_stamped(request, callback)


class StepRefusedError(Exception):
    """The bot refused a scripted step. The message names the step and quotes the bot."""


class StrictDriver(ChatDriver):
    """A driver for scripts that must succeed: an action that is refused raises StepRefusedError."""

    def _check_replies(self, updates: Sequence[Update], replies: Sequence[Reply | None]) -> None:
        for update, reply in zip(updates, replies, strict=True):
            if reply and reply.refused:
                first_paragraph = html_to_plain_text(reply.rendered.html).partition("\n\n")[0]
                reason = restore_links(reply.rendered.alert or first_paragraph)
                raise StepRefusedError(f'the bot answered {_describe(update)} with "{reason}"')


def _describe(update: Update) -> str:
    if query := update.callback_query:
        keyboard = query.message.reply_markup if isinstance(query.message, Message) else None
        rows = keyboard.inline_keyboard if keyboard else ()
        labels = {button.callback_data: button.text for button in chain(*rows)}
        return f'the button "{labels.get(query.data, query.data)}"'
    if update.message and update.message.text:
        return f'"{shorten(update.message.text, width=60)}"'
    return "a file"


def as_read(message: Json) -> Json:
    """Return a message of the fake Telegram as `ChatDriver` reads it."""
    rows = []
    for row in message["buttons"]:
        rows.append([button | {"text": _read_button(button)} for button in row])
    text = _MARKER.sub("", plain_spaces(restore_links(message["text"])))
    return message | {"text": text, "buttons": rows}


def _read_button(button: Json) -> str:
    return _read_label(button["text"], is_green=button.get("style") == "success")


def _read_label(label: str, *, is_green: bool) -> str:
    return plain_spaces(f"✓ {label}" if is_green else label)


def name_buttons(text: str, buttons: Buttons, *, has_details: bool = False) -> Buttons:
    """Put the list items of `text` in place of the numbers on buttons.

    Under the line "2. Anna", the button "2" becomes "Anna", and "2. Remove" "Remove: Anna".
    """
    items = dict(reversed(_NUMBERED_ITEM.findall(text)))
    named = []
    for label, data in buttons:
        match = re.fullmatch(r"(✓ |)(\d+)(?:\. (.+))?", label)
        if match is None or match[2] not in items:
            named.append((label, data))
            continue
        item = _MARKER.sub("", items[match[2]]).removeprefix("✓ ")
        if not has_details:
            item = item.partition("\n")[0]
        named.append((match[1] + join_filled(": ", [match[3], item]), data))
    return named


def _match_button(wanted: str, parts: list[tuple[str, Buttons]]) -> str | None:
    """Return the data of the button with this label, part of a label, or part of a list item."""
    buttons: Buttons = []
    items: Buttons = []
    for text, part_buttons in parts:
        buttons += [*name_buttons(text, part_buttons), *part_buttons]
        items += name_buttons(text, part_buttons, has_details=True)
    matches = [data for label, data in buttons if label.removeprefix("✓ ") == wanted]
    for label, data in buttons:  # a form lists its answers as "Label: value"
        if label.removeprefix("✓ ").startswith(f"{wanted}: "):
            matches.append(data)
    matches += [data for label, data in buttons + items if wanted in label]
    return next(iter(matches), None)


def button_label(driver: ChatDriver, key: str, language: Language | None = None) -> str:
    """Return the plain text of the locale message `key`, by default in the driver's language."""
    translator = driver.app.context.renderer.translator
    return plain_spaces(translator.to_plain_text(Text(key), language or driver.language))
