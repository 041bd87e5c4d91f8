"""Bot API calls that send, edit and delete messages and download files."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterator, Sequence
from contextlib import AbstractAsyncContextManager, contextmanager, nullcontext
from dataclasses import replace
from typing import TypeVar

import structlog
from telegram import (
    InputFile,
    LinkPreviewOptions,
    Message,
)
from telegram.constants import ChatAction

from bot.channels.telegram import attachments, failures, fallbacks
from bot.channels.telegram.attachments import Attachment
from bot.channels.telegram.chart_photos import ChartPhotos
from bot.channels.telegram.client import BotApiClient
from bot.channels.telegram.local_links import spell_out_local_links
from bot.channels.telegram.message_layout import (
    MessagePart,
    fits_in_caption,
    inline_keyboard,
    split_into_messages,
)
from bot.channels.telegram.upload_cache import UploadCache
from bot.framework.rendered import RenderedScreen
from bot.runtime.delivery.channel import PERMANENT_OUTCOMES, DeliveryError, SendFailure, SendOutcome
from bot.runtime.delivery.rate_limit import ChatRateLimit, RateLimiter
from bot.runtime.file_store import MAX_FILE_BYTES

NO_MESSAGE_ID = 0
NO_LINK_PREVIEW = LinkPreviewOptions(is_disabled=True)
DEFAULT_MESSAGES_PER_SECOND = 1.0
SLOT_LIFETIME_SECONDS = 1.0
"""How long a turn to send stays valid. Messages that waited longer for a chart queue again."""
T = TypeVar("T")

log = structlog.get_logger("veche.sender")


class TelegramSender:
    """Makes Bot API calls. Failures raise DeliveryError, which never contains the token.

    Reports successes and 429 responses to the rate limiter. It waits for the limiter before edits
    and between the messages of a screen; the caller must wait before the first message.
    """

    def __init__(self, client: BotApiClient, rate_limiter: RateLimiter | None = None) -> None:
        self._client = client
        self._rate_limiter = rate_limiter or RateLimiter(DEFAULT_MESSAGES_PER_SECOND)
        self.uploads: UploadCache | None = None
        self.charts = ChartPhotos(self._send_silent_photo, self._rate_limiter)

    async def call_api(self, call: Callable[[BotApiClient], Awaitable[T]]) -> T:
        """Return the result of `call(client)`, without retries or rate limiting.

        Raises:
            DeliveryError: On failure. The original exception is not chained because it can contain
                the token.
        """
        try:
            return await call(self._client)
        except failures.CLIENT_ERRORS as error:
            failure = failures.classify_error(error)
        raise DeliveryError(failure)

    async def download_file(self, reference: str) -> bytes:
        """Download a file from Telegram by its reference, "document:<id>" or "photo:<id>"."""
        file_id = reference.partition(":")[2]
        content = await self.call_api(lambda client: client.read_file(file_id))
        if len(content) > MAX_FILE_BYTES:
            raise DeliveryError(SendFailure(SendOutcome.REJECTED, detail="file is too big"))
        return content

    async def close(self) -> None:
        """Close the client's HTTP connections."""
        await self._client.close_connections()

    async def send(self, chat_id: int, rendered: RenderedScreen, *, preface: str = "") -> int:
        """Send a screen like `send_all`; return the id of the last message, with the buttons."""
        return (await self.send_all(chat_id, rendered, preface=preface))[-1]

    async def send_all(
        self, chat_id: int, rendered: RenderedScreen, *, preface: str = ""
    ) -> tuple[int, ...]:
        """Send a screen as new messages, below an optional HTML `preface`; return their ids.

        Long text is split, and a chart or multiple files precede it. A temporary failure after the
        first message is reported as MAYBE_SENT, because a retry would duplicate that message.
        """
        if rendered.chart:
            started_at = self._rate_limiter.clock()
            await self.charts.send(chat_id, rendered.chart)
            if self._rate_limiter.clock() - started_at > SLOT_LIFETIME_SECONDS:
                await self._rate_limiter.acquire_reply_slot(chat_id)
        parts = split_into_messages(spell_out_local_links(rendered), preface, rendered.document)
        message_ids = await self._send_parts(chat_id, parts)
        self.charts.record_message(chat_id, message_ids[-1])
        return message_ids

    async def _send_silent_photo(self, chat_id: int, photo: str | bytes) -> Message:
        source = InputFile(photo, "chart.png") if isinstance(photo, bytes) else photo
        file = Attachment("photo", source)
        part = MessagePart("", is_silent=True)
        with self._report_to(self._rate_limiter.messages, chat_id):
            return await self.call_api(lambda client: _send_file(client, chat_id, part, file))

    async def send_file(
        self, chat_id: int, rendered: RenderedScreen, *, name: str, content: bytes
    ) -> int:
        """Upload a file, captioned with the screen if it fits; return the last message's id."""
        file = InputFile(content, filename=name)
        parts = split_into_messages(spell_out_local_links(rendered), document=file)
        message_ids = await self._send_parts(chat_id, parts)
        return message_ids[-1]

    async def show_upload_status(self, chat_id: int) -> None:
        """Show the "sending a file" status in the chat for a few seconds."""
        action = ChatAction.UPLOAD_DOCUMENT
        await self.call_api(lambda client: client.send_chat_action(chat_id, action))

    async def edit_text(self, chat_id: int, message_id: int, rendered: RenderedScreen) -> None:
        """Replace a message's text and buttons, without any part that Telegram refuses."""
        rendered = spell_out_local_links(rendered)
        part = MessagePart(rendered.html, inline_keyboard(rendered))
        await self._edit_part(
            chat_id, part, lambda client, part: _edit_text(client, chat_id, message_id, part)
        )

    async def edit_text_or_caption(
        self, chat_id: int, message_id: int, rendered: RenderedScreen
    ) -> int:
        """Replace a message's text or caption, whichever it has, and return `message_id`.

        The likelier edit is tried first, because a rejected call also counts towards the rate
        limit.
        """
        rendered = spell_out_local_links(rendered)
        if fits_in_caption(rendered):
            first_choice = self._edit_caption
            fallback = self.edit_text
        else:
            first_choice = self.edit_text
            fallback = self._edit_caption
        try:
            await first_choice(chat_id, message_id, rendered)
        except DeliveryError as error:
            if not failures.is_text_caption_mismatch(error.failure):
                raise
            await fallback(chat_id, message_id, rendered)
        return message_id

    async def _edit_caption(self, chat_id: int, message_id: int, rendered: RenderedScreen) -> None:
        part = MessagePart(rendered.html, inline_keyboard(rendered))
        await self._edit_part(
            chat_id, part, lambda client, part: _edit_caption(client, chat_id, message_id, part)
        )

    async def delete_or_replace(
        self, chat_id: int, message_id: int, rendered: RenderedScreen
    ) -> int:
        """Delete a message or, if Telegram forbids that, replace its text with `rendered`.

        Returns 0 if the message is gone, otherwise `message_id`. Raises DeliveryError if it cannot
        be deleted and `rendered` has no text.
        """
        try:
            await self._edit(chat_id, lambda client: client.delete_message(chat_id, message_id))
        except DeliveryError as error:
            if failures.is_already_deleted(error.failure):
                return NO_MESSAGE_ID
            if error.failure.outcome is not SendOutcome.REJECTED or not rendered.html:
                raise
            return await self.edit_text_or_caption(chat_id, message_id, rendered)
        return NO_MESSAGE_ID

    async def remove_buttons(self, chat_id: int, message_id: int) -> None:
        await self.replace_buttons(chat_id, message_id, RenderedScreen(""))

    async def replace_buttons(
        self, chat_id: int, message_id: int, rendered: RenderedScreen
    ) -> None:
        """Give a message the inline buttons of `rendered`, leaving its text unchanged."""
        rendered = spell_out_local_links(rendered)
        await self._edit(
            chat_id,
            lambda client: client.edit_message_reply_markup(
                chat_id, message_id, reply_markup=inline_keyboard(rendered)
            ),
        )

    async def answer_callback(
        self, query_id: str, text: str = "", *, show_alert: bool = False, url: str = ""
    ) -> bool:
        """Stop a button's spinner and show `text` or open a link to the bot; False if too late."""
        return await self._call_allowing_noop(
            lambda client: client.answer_callback_query(
                query_id, text or None, show_alert=show_alert, url=url or None
            )
        )

    async def is_admin(self, chat_id: int, user_id: int) -> bool | None:
        """Return whether a user administers a group; None if Telegram does not say.

        It asks for the list, since "getChatMember" is only guaranteed to work for a bot that is an
        administrator itself. Source: Bot API, "getChatMember".
        """
        try:
            admins = await self.call_api(lambda client: client.get_chat_administrators(chat_id))
        except DeliveryError:
            return None
        return any(admin.user.id == user_id for admin in admins)

    async def _call_allowing_noop(self, call: Callable[[BotApiClient], Awaitable[object]]) -> bool:
        """Make a call; return False if the message was unchanged or the query had expired."""
        try:
            await self.call_api(call)
        except DeliveryError as error:
            if error.failure.outcome is not SendOutcome.DONE:
                raise
            return False
        return True

    async def _edit_part(
        self,
        chat_id: int,
        part: MessagePart,
        edit: Callable[[BotApiClient, MessagePart], Awaitable[object]],
    ) -> None:
        """Make an edit, and repeat it without the part that a refusal names.

        Any other refusal is raised: it is more likely about the old message than the new content.
        """
        try:
            await self._edit(chat_id, lambda client: edit(client, part))
        except DeliveryError as error:
            if error.failure.outcome is not SendOutcome.REJECTED:
                raise
            simpler = fallbacks.for_named_part(part, error.failure)
            if len(simpler) != 1:  # one message cannot be edited into two
                raise
            log.info("edit simplified", reason=error.failure.detail)
            await self._edit_part(chat_id, simpler[0], edit)

    async def _edit(self, chat_id: int, call: Callable[[BotApiClient], Awaitable[object]]) -> None:
        await self._rate_limiter.acquire_edit_slot(chat_id)
        with self._report_to(self._rate_limiter.edits, chat_id):
            await self._call_allowing_noop(call)

    async def _send_parts(self, chat_id: int, parts: Sequence[MessagePart]) -> tuple[int, ...]:
        message_ids: tuple[int, ...] = ()
        for index, part in enumerate(parts):
            if index > 0:  # the caller has waited for the first message
                await self._rate_limiter.acquire_reply_slot(chat_id)
            if len(part.album) > 1:
                self._rate_limiter.reserve(chat_id, messages=len(part.album) - 1)
            try:
                message_ids += await self._send_part(chat_id, part)
            except DeliveryError as error:
                message_ids += error.failure.sent_message_ids
                failure = replace(error.failure, sent_message_ids=message_ids)
                if message_ids and failure.outcome not in PERMANENT_OUTCOMES:
                    failure = replace(failure, outcome=SendOutcome.MAYBE_SENT)
                raise DeliveryError(failure) from None
        return message_ids

    async def _send_part(self, chat_id: int, part: MessagePart) -> tuple[int, ...]:
        """Send one part, and try another way if Telegram rejects it.

        A rejected album is sent file by file, and a file that passes in no form is left out.
        Anything else goes without the rejected part: see `fallbacks`.
        """
        try:
            return await self._send_once(chat_id, part)
        except DeliveryError as error:
            failure = error.failure
            if failure.outcome is not SendOutcome.REJECTED or fallbacks.is_hopeless(failure):
                raise
            if part.album:
                simpler = [replace(part, album=(), document=file) for file in part.album]
            elif part.document:
                simpler = fallbacks.for_named_part(part, failure)
                if not simpler and self.uploads:
                    return await self._send_without_file(chat_id, part, self.uploads)
            else:
                simpler = fallbacks.simplify(part, failure)
            if not simpler:
                raise
        log.info("message simplified", reason=failure.detail)
        return await self._send_parts(chat_id, simpler)

    async def _send_without_file(
        self, chat_id: int, part: MessagePart, uploads: UploadCache
    ) -> tuple[int, ...]:
        """Send the caption of a refused file as a text, and say that the file is missing.

        In a group, a note takes the file's place. Being a message of its own, it outlasts the edits
        of the post and is recalled with it.
        """
        reference = part.document if isinstance(part.document, str) else None
        texts = []
        if chat_id < 0 and reference:
            note = await uploads.note_for_group(reference)
            texts.append(MessagePart(note, topic_id=part.topic_id, is_silent=True))
        if part.text:
            texts.append(replace(part, document=None))
        message_ids = await self._send_parts(chat_id, texts)
        await uploads.report_not_sent(chat_id, reference)
        return message_ids

    async def _send_once(self, chat_id: int, part: MessagePart) -> tuple[int, ...]:
        with self._report_to(self._rate_limiter.messages, chat_id):
            if part.album:
                return await self._send_album(chat_id, part)
            if not part.document:
                message = await self.call_api(lambda client: _send_text(client, chat_id, part))
            elif isinstance(part.document, str):
                message = await self._send_stored_file(chat_id, part, part.document)
            else:
                kind = "photo" if part.document.mimetype == "image/png" else "document"
                message = await self._upload(chat_id, part, Attachment(kind, part.document))
            return (message.message_id,)

    async def _send_album(self, chat_id: int, part: MessagePart) -> tuple[int, ...]:
        async with self._open_files(part.album) as files:
            messages = await self.call_api(
                lambda client: attachments.send_album(client, chat_id, part, files)
            )
            for reference, file, message in zip(part.album, files, messages, strict=False):
                if self.uploads and isinstance(file.source, InputFile):
                    await self.uploads.save_file_id(reference, message)
        return tuple(message.message_id for message in messages)

    async def _send_stored_file(
        self, chat_id: int, part: MessagePart, reference: str, refused: Sequence[Attachment] = ()
    ) -> Message:
        """Send a file by its id or, if Telegram takes none that we know, upload our copy."""
        async with self._open_files([reference], refused) as [file]:
            if self.uploads and isinstance(file.source, InputFile):
                message = await self._upload(chat_id, part, file)
                await self.uploads.save_file_id(reference, message)
                return message
            try:
                return await self.call_api(lambda client: _send_file(client, chat_id, part, file))
            except DeliveryError as error:
                if not self.uploads or not fallbacks.is_about_file(part, error.failure):
                    raise
        return await self._send_stored_file(chat_id, part, reference, [*refused, file])

    async def _upload(self, chat_id: int, part: MessagePart, file: Attachment) -> Message:
        """Upload a file, as a plain document if Telegram refuses it as its own kind."""
        try:
            return await self.call_api(lambda client: _send_file(client, chat_id, part, file))
        except DeliveryError as error:
            if file.kind == "document" or not fallbacks.is_about_file(part, error.failure):
                raise
        return await self._upload(chat_id, part, replace(file, kind="document"))

    @contextmanager
    def _report_to(self, limit: ChatRateLimit, chat_id: int) -> Iterator[None]:
        """Report the block's success, or the delay that Telegram requested, to the limiter."""
        started_at = self._rate_limiter.clock()
        try:
            yield
        except DeliveryError as error:
            if error.failure.retry_after:
                limit.pause(chat_id, error.failure.retry_after)
            raise
        limit.record_success(chat_id, started_at=started_at)

    def _open_files(
        self, references: Sequence[str], refused: Sequence[Attachment] = ()
    ) -> AbstractAsyncContextManager[list[Attachment]]:
        if self.uploads is None:  # a console command, which has only Telegram's own ids
            return nullcontext([Attachment(*reference.split(":", 1)) for reference in references])
        return self.uploads.open(references, refused=refused)


async def _send_text(client: BotApiClient, chat_id: int, part: MessagePart) -> Message:
    message = await client.send_message(
        chat_id,
        part.text,
        parse_mode=part.parse_mode,
        reply_markup=part.markup,
        link_preview_options=NO_LINK_PREVIEW,
        message_thread_id=part.topic_id,
        disable_notification=part.is_silent,
    )
    return _require_message(message)


async def _edit_text(
    client: BotApiClient, chat_id: int, message_id: int, part: MessagePart
) -> object:
    return await client.edit_message_text(
        part.text,
        chat_id,
        message_id,
        parse_mode=part.parse_mode,
        reply_markup=part.markup,
        link_preview_options=NO_LINK_PREVIEW,
    )


async def _edit_caption(
    client: BotApiClient, chat_id: int, message_id: int, part: MessagePart
) -> object:
    return await client.edit_message_caption(
        chat_id, message_id, caption=part.text, parse_mode=part.parse_mode, reply_markup=part.markup
    )


async def _send_file(
    client: BotApiClient, chat_id: int, part: MessagePart, file: Attachment
) -> Message:
    return _require_message(await attachments.send_file(client, chat_id, part, file))


def _require_message(result: object) -> Message:
    """Raise TypeError unless a call has returned a message.

    The library passes on a result of `true` as it is, whichever method was called.
    """
    if not isinstance(result, Message):
        raise TypeError("the response is not a message")
    return result
