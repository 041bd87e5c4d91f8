"""The email implementation of the outbox's Channel protocol."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Protocol

from bot.address import EMAIL, Address
from bot.announcements.callbacks import ShowPreferences
from bot.channels.email.attachments import AttachmentCollector
from bot.channels.email.rendering import OutgoingEmail, render_email
from bot.core.delivery.channel import DeliveryError, SendFailure, SendOutcome
from bot.ui.app_context import AppContext
from bot.ui.i18n import Language
from bot.ui.rendering import RenderedScreen
from bot.ui.screen import Text
from storage.database import Database
from storage.store import Store


class Mailer(Protocol):
    """An SMTP client or a fake of one."""

    async def send(self, to: Address, email: OutgoingEmail) -> None:
        """Send one email; raises DeliveryError on failure."""


@dataclass(frozen=True)
class ThreadContext:
    """The language and threading headers of an outgoing email."""

    language: Language
    message_id: str = ""
    """Local part of the Message-ID; "" to generate one."""
    in_reply_to: str = ""
    """Id of the email being continued; "" starts a thread."""
    reply_subject: str = ""
    """If not empty, the subject is this text prefixed with "Re: "."""


class EmailChannel:
    """Delivers screens as emails whose buttons are web links. Emails cannot be edited."""

    name = EMAIL

    def __init__(
        self,
        mailer: Mailer,
        database: Database,
        app_context: AppContext,
        attachments: AttachmentCollector,
        *,
        accepts_replies: bool,
    ) -> None:
        """`accepts_replies` selects the footer that invites the reader to reply by email."""
        self._mailer = mailer
        self._database = database
        self._app_context = app_context
        self._attachments = attachments
        self._accepts_replies = accepts_replies

    async def deliver(
        self, to: Address, rendered: RenderedScreen, *, repeat_mark: str = "", delivery_id: int = 0
    ) -> tuple[int, ...]:
        thread = await self._database.read(
            lambda store: self._load_thread_context(store, delivery_id)
        )
        await self.send_in_thread(to, rendered, thread, preface=repeat_mark)
        return ()

    async def send_in_thread(
        self, to: Address, rendered: RenderedScreen, thread: ThreadContext, *, preface: str = ""
    ) -> None:
        """Send a screen as an email with attachments, below an optional HTML `preface`.

        If the server rejects the content, retries once without attachments. Raises DeliveryError on
        failure.
        """
        files, omitted_names = await self._attachments.collect(
            rendered, to, is_first_in_thread=not thread.in_reply_to
        )
        compose = partial(self._compose, rendered, thread, preface)
        try:
            await self._mailer.send(to, replace(compose(omitted_names), attachments=tuple(files)))
        except DeliveryError as error:
            if not files or error.failure.outcome is not SendOutcome.PAYLOAD_BAD:
                raise
            await self._mailer.send(to, compose([*omitted_names, *(file.name for file in files)]))

    def _compose(
        self,
        rendered: RenderedScreen,
        thread: ThreadContext,
        preface: str,
        omitted_names: Sequence[str],
    ) -> OutgoingEmail:
        email = render_email(
            rendered,
            public_url=self._app_context.public_url,
            footer=self._footer(thread.language),
            preface=preface,
            omitted_file_lines=[
                self._omitted_file_line(name, thread.language) for name in omitted_names
            ],
        )
        return replace(
            email,
            subject=f"Re: {thread.reply_subject}" if thread.reply_subject else email.subject,
            message_id=thread.message_id,
            in_reply_to=thread.in_reply_to,
            unsubscribe_url=f"{self._app_context.public_url}/p/{self._app_context.renderer.codec.encode(ShowPreferences())}",
        )

    async def reply_to_unknown_sender(self, to: Address, in_reply_to: str) -> None:
        """Send a fixed reply that explains how to sign in; raises DeliveryError on failure."""
        body = self._app_context.in_default_language(
            Text.of("letter-from-stranger", address=self._app_context.public_url)
        )
        subject = self._app_context.in_default_language(Text("letter-from-stranger-subject"))
        await self._mailer.send(to, OutgoingEmail(subject, body, in_reply_to=in_reply_to))

    async def edit(self, _to: Address, _message_id: int, _rendered: RenderedScreen) -> int:
        raise DeliveryError(
            SendFailure(SendOutcome.PAYLOAD_BAD, detail="an email cannot be edited")
        )

    withdraw = edit

    def _load_thread_context(self, store: Store, delivery_id: int) -> ThreadContext:
        delivery = store.emails.find(delivery_id)
        if delivery is None:
            return ThreadContext(self._app_context.default_language)
        return ThreadContext(
            Language(delivery.language),
            delivery.message_id,
            *store.emails.find_thread_parent(delivery),
        )

    def _footer(self, language: Language) -> str:
        key = "letter-ending-reply" if self._accepts_replies else "letter-ending"
        return self._app_context.renderer.translator.to_plain_text(Text(key), language)

    def _omitted_file_line(self, name: str, language: Language) -> str:
        text = Text.of("letter-file-left", name=name, address=self._app_context.public_url)
        return self._app_context.renderer.translator.to_plain_text(text, language)
