"""People acting on the stand-in one after another, each answered before the next.

For the demo and for tests.
"""

from __future__ import annotations

import asyncio
import re
from collections.abc import Iterator

from telegram import Update

from bot.app import App
from bot.core.delivery.outbox import MAX_DATETIME
from bot.sandbox.telegram.fake import Telegram
from bot.sandbox.telegram.models import Json, Message
from bot.ui.i18n import restore_links
from storage.store import Store


class QuickTime:
    """A clock for pacing on which waiting takes no time."""

    def __init__(self) -> None:
        """Begin at nought."""
        self._seconds = 0.0

    def clock(self) -> float:
        """Return the seconds passed."""
        return self._seconds

    async def sleep(self, seconds: float) -> None:
        """Let the seconds pass at once."""
        self._seconds += seconds
        await asyncio.sleep(0)


class Stage:
    """What people do and see; after each act everything that follows from it has happened."""

    def __init__(self, app: App, telegram: Telegram) -> None:
        """Play with an app that nobody else serves."""
        self.app = app
        self.telegram = telegram
        self._offset: int | None = None

    async def starts(self, person: int, payload: str = "") -> str:
        """Press Start and return what is answered."""
        return await self._after(person, self.telegram.start(person, payload))

    async def says(self, person: int, *texts: str) -> str:
        """Write texts one after another and return the last answer."""
        for text in texts:
            await self._after(person, self.telegram.say(person, text))
        return self.screen(person)

    async def presses(self, person: int, *labels: str) -> str:
        """Press buttons by what they say, on the newest message that has one.

        In a list whose buttons are numbers, that is what stands behind the number. Return the last
        answer.
        """
        for label in labels:
            message = self._with_button(person, label)
            said = _button_of(label, self.telegram.world.messages[message])
            await self._after(person, self.telegram.press_label(person, message, said))
        return self.screen(person)

    async def shares_contact(self, person: int, phone: str, *, of: int | None = None) -> str:
        """Share one's own contact, or somebody else's."""
        return await self._after(person, self.telegram.share_contact(person, phone, of=of))

    async def sends_file(
        self, person: int, name: str, content: bytes, *, mime: str, as_photo: bool = False
    ) -> str:
        """Send a document or a photo."""
        sent = self.telegram.send_file(person, name, content, mime=mime, as_photo=as_photo)
        return await self._after(person, sent)

    def screen(self, person: int) -> str:
        """Return the newest message of the bot to a person, as text."""
        return next((m["text"] for m in self._newest_first(person)), "")

    def messages(self, person: int) -> list[Json]:
        """Return what the bot wrote to a person, oldest first, as it reads now."""
        return list(self._newest_first(person))[::-1]

    def labels(self, person: int) -> list[str]:
        """Return what the buttons under the newest message say."""
        newest = next(self._newest_first(person))
        return [button["text"] for row in newest["buttons"] for button in row]

    def alert(self, person: int) -> str:
        """Return the last alert that a person saw."""
        alerts = self.telegram.alerts(person)
        return str(alerts[-1]["text"]) if alerts else ""

    async def settle(self) -> None:
        """Serve until nothing waits: no update, no answer under way, nothing due in the outbox."""
        is_idle = False
        while batch := await self._fetch_updates():
            await asyncio.gather(*map(self.app.update_receiver.accept, batch))
            is_idle = not await self._run_workers()
            self._offset = batch[-1].update_id + 1
        if not is_idle:
            await self._run_workers()

    async def _fetch_updates(self) -> tuple[Update, ...]:
        """Acknowledge the handled updates and return the new ones."""
        return await self.app.telegram_sender.call_api(
            lambda client: client.get_updates(offset=self._offset, timeout=0)
        )

    async def _run_workers(self) -> bool:
        """Run each background worker once; return whether a job or a message was due."""
        await self.app.update_receiver.drain()
        await self.app.cleanup.cancel_redundant_receipts()
        await self.app.spreadsheet_importer.parse_pending()
        await self.app.minutes_publisher.publish_pending()
        is_due = await self.app.database.read(self._is_anything_due)
        if is_due:
            await self.app.scheduler.run_due_jobs()
            await self.app.telegram_outbox.deliver_due()
            if self.app.email_outbox:
                await self.app.email_outbox.deliver_due()
        await self.app.live_card_updater.refresh_due_cards()
        return is_due

    def _is_anything_due(self, store: Store) -> bool:
        """Tell whether there is work for the clockwork or the postman: most acts leave none."""
        now = self.telegram.now()
        return bool(
            store.jobs.list_due(now, limit=1)
            or store.deliveries.is_any_due(now)
            or store.attempts.list_interrupted(MAX_DATETIME)
        )

    async def _after(self, person: int, _act: Message | str | None) -> str:
        await self.settle()
        return self.screen(person)

    def _newest_first(self, person: int) -> Iterator[Json]:
        """Return messages with their texts as people read them: without signs that nobody sees."""
        shown = self.telegram.newest_first(person)
        ours = (m for m in shown if m["from"]["is_bot"] and not m["deleted"])
        return (m | {"text": restore_links(m["text"])} for m in ours)

    def _with_button(self, person: int, label: str) -> int:
        for shown in self._newest_first(person):
            if _button_of(label, self.telegram.world.messages[shown["message_id"]]):
                return int(shown["message_id"])
        seen = [
            [b["text"] for row in m["buttons"] for b in row] for m in self.messages(person)[-3:]
        ]
        missing = f"{person} sees no button {label!r}; the last three screens have {seen}"
        raise LookupError(missing)


def _button_of(words: str, message: Message) -> str:
    """Return what to press: the words of a button, or the number before them in a list."""
    labels = [button["text"] for row in message.inline_keyboard or [] for button in row]
    items = re.split(r"^(\d+)\. ", message.text, flags=re.MULTILINE)
    numbers = (n for n, item in zip(items[1::2], items[2::2], strict=True) if words in item)
    known = [words, *(number for number in numbers if number in labels)]
    return next((each for each in known if any(each in label for label in labels)), "")
