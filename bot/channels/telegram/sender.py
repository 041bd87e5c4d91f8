"""Bot API calls that send, edit and delete messages and download files."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from typing import TYPE_CHECKING, TypeVar

from telegram import InlineKeyboardMarkup, InputFile, InputMediaDocument, InputMediaPhoto, Message
from telegram.constants import ChatAction

from bot.channels.telegram.client import Client
from bot.channels.telegram.failures import (
    TROUBLES,
    is_unreadable,
    outcome_of,
    stands_elsewhere,
    was_deleted_before,
)
from bot.channels.telegram.message_layout import Part, inline, is_caption, parts_of
from bot.core.delivery.channel import NotDelivered, Outcome
from bot.core.delivery.rate_limit import RateLimiter

if TYPE_CHECKING:
    from bot.channels.telegram.uploads import Uploads
    from bot.core.delivery.rate_limit import ChatRateLimit
    from bot.ui.rendering import Rendered

GONE = 0
FILE_SECONDS = 60
NO_HURRY = 1.0
T = TypeVar("T")

_FINAL = (Outcome.RECIPIENT_GONE, Outcome.PAYLOAD_BAD)


class TelegramSender:
    """Makes Bot API calls. Failures raise DeliveryError, which never contains the token.

    Reports successes and 429 responses to the rate limiter. It waits for the limiter before edits
    and between the messages of a screen; the caller must wait before the first message.
    """

    def __init__(self, client: Client, pacing: RateLimiter | None = None) -> None:
        self._client = client
        self._pacing = pacing or RateLimiter(NO_HURRY)
        self.uploads: Uploads | None = None

    async def ask(self, call: Callable[[Client], Awaitable[T]]) -> T:
        """Return the result of `call(client)`, without retries or rate limiting.

        Raises:
            DeliveryError: On failure. The original exception is not chained because it can contain
                the token.
        """
        try:
            return await call(self._client)
        except TROUBLES as error:
            failure = outcome_of(error)
        raise NotDelivered(failure)

    async def fetch(self, reference: str) -> bytes:
        """Download a file from Telegram by its reference, "document:<id>" or "photo:<id>"."""
        file = await self.ask(lambda client: client.get_file(reference.partition(":")[2]))
        return bytes(
            await self.ask(lambda _: file.download_as_bytearray(read_timeout=FILE_SECONDS))
        )

    async def close(self) -> None:
        """Close the client's HTTP connections."""
        await self._client.close_connections()

    async def send(self, chat_id: int, rendered: Rendered, *, repeat_mark: str = "") -> int:
        """Send a screen like `send_all`; return the id of the last message, with the buttons."""
        return (await self.send_all(chat_id, rendered, repeat_mark=repeat_mark))[-1]

    async def send_all(
        self, chat_id: int, rendered: Rendered, *, repeat_mark: str = ""
    ) -> tuple[int, ...]:
        """Send a screen as new messages, below an optional HTML `preface`; return their ids.

        Long text is split, and multiple files precede it. A temporary failure after the first
        message is reported as MAYBE_SENT, because a retry would duplicate that message.
        """
        return await self._send(chat_id, parts_of(rendered, repeat_mark, rendered.document))

    async def send_paper(
        self, chat_id: int, rendered: Rendered, *, name: str, content: bytes
    ) -> int:
        """Upload a file, captioned with the screen if it fits; return the last message's id."""
        file = InputFile(content, filename=name)
        return (await self._send(chat_id, parts_of(rendered, "", file)))[-1]

    async def show_that_a_file_comes(self, chat_id: int) -> None:
        """Show the "sending a file" status in the chat for a few seconds."""
        act = ChatAction.UPLOAD_DOCUMENT
        await self.ask(lambda client: client.send_chat_action(chat_id, act))

    async def edit(self, chat_id: int, message_id: int, rendered: Rendered) -> None:
        """Replace a message's text and buttons, using plain text if the HTML is rejected."""
        part = Part(rendered.html, inline(rendered))
        try:
            await self._edit(chat_id, message_id, part)
        except NotDelivered as refused:
            if not is_unreadable(refused.failure):
                raise
            await self._edit(chat_id, message_id, part.plain())

    async def replace(self, chat_id: int, message_id: int, rendered: Rendered) -> int:
        """Replace a message's text or caption, whichever it has, and return `message_id`.

        The likelier edit is tried first, because a rejected call also counts towards the rate
        limit.
        """
        likely, other = self.edit, self._edit_caption
        if is_caption(rendered):
            likely, other = other, likely
        try:
            await likely(chat_id, message_id, rendered)
        except NotDelivered as refused:
            if not stands_elsewhere(refused.failure):
                raise
            await other(chat_id, message_id, rendered)
        return message_id

    async def _edit_caption(self, chat_id: int, message_id: int, rendered: Rendered) -> None:
        await self._change(
            chat_id,
            lambda client: client.edit_message_caption(
                chat_id, message_id, caption=rendered.html, reply_markup=inline(rendered)
            ),
        )

    async def take_back(self, chat_id: int, message_id: int, rendered: Rendered) -> int:
        """Delete a message or, if Telegram forbids that, replace its text with `rendered`.

        Returns 0 if the message is gone, otherwise `message_id`. Raises DeliveryError if it cannot
        be deleted and `rendered` has no text.
        """
        try:
            await self._change(chat_id, lambda client: client.delete_message(chat_id, message_id))
        except NotDelivered as refused:
            if was_deleted_before(refused.failure):
                return GONE
            if refused.failure.outcome is not Outcome.PAYLOAD_BAD or not rendered.html:
                raise
            return await self.replace(chat_id, message_id, rendered)
        return GONE

    async def strip(self, chat_id: int, message_id: int) -> None:
        await self._change(
            chat_id,
            lambda client: client.edit_message_reply_markup(chat_id=chat_id, message_id=message_id),
        )

    async def relabel(self, chat_id: int, message_id: int, rendered: Rendered) -> None:
        """Give a message the inline buttons of `rendered`, leaving its text unchanged."""
        await self._change(
            chat_id,
            lambda client: client.edit_message_reply_markup(
                chat_id=chat_id, message_id=message_id, reply_markup=inline(rendered)
            ),
        )

    async def answer(self, query_id: str, text: str = "", *, alert: bool = False) -> bool:
        """Stop a button's spinner and show `text` as a toast or alert; False if too late."""
        return await self._settle(
            lambda client: client.answer_callback_query(query_id, text or None, show_alert=alert)
        )

    async def _settle(self, call: Callable[[Client], Awaitable[object]]) -> bool:
        """Make a call; return False if the message was unchanged or the query had expired."""
        try:
            await self.ask(call)
        except NotDelivered as refused:
            if refused.failure.outcome is not Outcome.DONE:
                raise
            return False
        return True

    async def _edit(self, chat_id: int, message_id: int, part: Part) -> None:
        markup = part.markup if isinstance(part.markup, InlineKeyboardMarkup) else None
        await self._change(
            chat_id,
            lambda client: client.edit_message_text(
                part.text, chat_id, message_id, parse_mode=part.parse_mode, reply_markup=markup
            ),
        )

    async def _change(self, chat_id: int, call: Callable[[Client], Awaitable[object]]) -> None:
        await self._pacing.turn_to_edit(chat_id)
        with _noted(self._pacing.edits, chat_id, began=self._pacing.clock()):
            await self._settle(call)

    async def _send(self, chat_id: int, parts: Sequence[Part]) -> tuple[int, ...]:
        sent: tuple[int, ...] = ()
        for number, part in enumerate(parts):
            if number:
                await self._pacing.turn(chat_id)
            if len(part.album) > 1:
                self._pacing.spoke(chat_id, messages=len(part.album) - 1)
            try:
                sent += await self._send_part(chat_id, part)
            except NotDelivered as refused:
                failure = replace(refused.failure, arrived=sent)
                if sent and failure.outcome not in _FINAL:
                    failure = replace(failure, outcome=Outcome.MAYBE_SENT)
                raise NotDelivered(failure) from None
        return sent

    async def _send_part(self, chat_id: int, part: Part) -> tuple[int, ...]:
        """If rejected, retry as plain text; unless the HTML was the cause, drop the file."""
        try:
            return await self._send_once(chat_id, part)
        except NotDelivered as refused:
            if refused.failure.outcome is not Outcome.PAYLOAD_BAD or not part.text:
                raise
            plain = part.plain()
            if not is_unreadable(refused.failure):
                plain = replace(plain, document=None)
        return await self._send_once(chat_id, plain)

    async def _send_once(self, chat_id: int, part: Part) -> tuple[int, ...]:
        with _noted(self._pacing.messages, chat_id, began=self._pacing.clock()):
            if part.album:
                held = [await self._held(file) for file in part.album]
                album = await self.ask(lambda client: _album(client, chat_id, part.album, held))
                for file, message in zip(part.album, album, strict=True):
                    await self._learn(file, message)
                return tuple(message.message_id for message in album)
            given = part.document
            shown = await self._held(given) if isinstance(given, str) else given
            message = await self.ask(lambda client: _message(client, chat_id, part, shown))
            if isinstance(given, str):
                await self._learn(given, message)
            return (message.message_id,)

    async def _held(self, reference: str) -> str | InputFile:
        if self.uploads is None:
            return reference.partition(":")[2]
        return await self.uploads.held(reference)

    async def _learn(self, reference: str, message: Message) -> None:
        if self.uploads is not None:
            await self.uploads.learn(reference, message)


@contextmanager
def _noted(allowance: ChatRateLimit, chat_id: int, *, began: float) -> Iterator[None]:
    """Report the block's success, or the delay that Telegram requested, to the limiter."""
    try:
        yield
    except NotDelivered as refused:
        if refused.failure.retry_after:
            allowance.refuse(chat_id, refused.failure.retry_after)
        raise
    allowance.arrived(chat_id, began=began)


async def _message(
    client: Client, chat_id: int, part: Part, file: str | InputFile | None
) -> Message:
    if file:
        message = await _file(client, chat_id, part, file)
    else:
        message = await client.send_message(
            chat_id, part.text, reply_markup=part.markup, parse_mode=part.parse_mode
        )
    if not isinstance(message, Message):
        raise TypeError("the answer is not a message")
    return message


async def _album(
    client: Client, chat_id: int, files: Sequence[str], held: Sequence[str | InputFile]
) -> tuple[Message, ...]:
    kind = files[0].partition(":")[0]
    item = InputMediaPhoto if kind == "photo" else InputMediaDocument
    return await client.send_media_group(chat_id, [item(_attached(file)) for file in held])


def _attached(file: str | InputFile) -> str | InputFile:
    """Give a new upload the attach:// name that sendMediaGroup requires."""
    if isinstance(file, str):
        return file
    return InputFile(file.input_file_content, file.filename, attach=True)


async def _file(client: Client, chat_id: int, part: Part, file: str | InputFile) -> Message:
    is_drawn = isinstance(part.document, InputFile) and part.document.mimetype == "image/png"
    is_held = isinstance(part.document, str) and part.document.startswith("photo:")
    send = client.send_photo if is_drawn or is_held else client.send_document
    return await send(
        chat_id,
        file,
        caption=part.text or None,
        reply_markup=part.markup,
        parse_mode=part.parse_mode,
    )
