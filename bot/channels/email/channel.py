"""The email implementation of the outbox's Channel protocol."""

from __future__ import annotations

from dataclasses import dataclass, replace
from functools import partial
from typing import Protocol

from bot.channels.email.attachments import build_calendar_files
from bot.channels.email.composer import EmailComposer
from bot.channels.email.frame import Frame
from bot.channels.email.links import message_subject
from bot.channels.email.rendering import OutgoingEmail, render_email
from bot.channels.web import urls
from bot.framework.app_context import AppContext
from bot.framework.email_links import NO_SUBJECT
from bot.framework.i18n import Language
from bot.framework.rendered import RenderedBlock, RenderedScreen
from bot.framework.screen import Heading, Linkified, Text, screen
from bot.lib.address import EMAIL, Address
from bot.runtime.delivery.channel import DeliveryError, SendFailure, SendOutcome
from bot.runtime.inbound.dispatch import Dispatcher
from bot.runtime.link_tokens import LinkTokens, remove_link_tokens
from storage.database import Database
from storage.emails import OutboxEmail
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
    delivery: OutboxEmail | None = None
    """The outbox message; None for a direct reply."""


@dataclass
class EmailChannel:
    """Delivers screens as emails whose buttons are web links. Emails cannot be edited."""

    name = EMAIL

    mailer: Mailer
    database: Database
    app: AppContext
    dispatcher: Dispatcher
    link_tokens: LinkTokens
    accepts_replies: bool
    """Whether the footer invites the reader to reply by email."""

    async def deliver(
        self, to: Address, rendered: RenderedScreen, *, repeat_mark: str = "", delivery_id: int = 0
    ) -> tuple[int, ...]:
        thread = await self.database.read(lambda store: self._load_thread(store, delivery_id))
        await self.send_in_thread(to, rendered, thread, remark=repeat_mark)
        return ()

    async def send_in_thread(
        self, to: Address, rendered: RenderedScreen, thread: ThreadContext, *, remark: str = ""
    ) -> None:
        """Send a screen as an email, with an optional HTML `remark` as its last note.

        If the server rejects the content, retries once without the calendar file. Raises
        DeliveryError on failure.
        """
        files = await build_calendar_files(self.dispatcher, self.app.renderer.codec, rendered, to)
        email = await self.database.read(partial(self._compose, to, rendered, thread, remark))
        try:
            await self.mailer.send(to, replace(email, attachments=tuple(files)))
        except DeliveryError as error:
            if not files or error.failure.outcome is not SendOutcome.REJECTED:
                raise
            await self.mailer.send(to, email)

    def plain_text(self, store: Store, to: Address, delivery: OutboxEmail) -> str:
        """Return the text of a sent email as a reply would quote it, without link tokens."""
        thread = ThreadContext(Language(delivery.language), delivery=delivery)
        email = self._compose(to, RenderedScreen.from_json(delivery.body), thread, "", store)
        return remove_link_tokens(email.text)

    def _compose(
        self,
        to: Address,
        rendered: RenderedScreen,
        thread: ThreadContext,
        remark: str,
        store: Store,
    ) -> OutgoingEmail:
        if remark:
            note = RenderedBlock("text", remark, is_aside=True)
            rendered = replace(rendered, blocks=(*rendered.blocks, note))
        person = store.people.find_by_address(to)
        person_id = person.id if person else None
        about = NO_SUBJECT
        if thread.delivery:
            about = message_subject(self.app, thread.delivery)
        composer = EmailComposer(self.app, self.accepts_replies, self.link_tokens)
        email = composer.build_email(store, rendered, person_id, thread.language, about)
        if thread.reply_subject:
            email = replace(email, subject=f"Re: {thread.reply_subject}")
        return replace(email, message_id=thread.message_id, in_reply_to=thread.in_reply_to)

    async def send_alone(self, to: Address, rendered: RenderedScreen) -> None:
        """Send a code or an account notice: outside any thread, and with plain links."""

        def to_url(data: str) -> str:
            return self.app.public_url + urls.to_path(self.app.renderer.codec, data)

        frame = Frame.of_cluster(self.app, Language(rendered.language or self.app.default_language))
        await self.mailer.send(to, render_email(rendered, frame, to_url=to_url))

    async def reply_to_unknown_sender(self, to: Address, in_reply_to: str) -> None:
        """Send a fixed reply that explains how to sign in; raises DeliveryError on failure."""
        if self.app.cluster.get().is_open:
            text = Text.of("email-from-stranger", address=Linkified(self.app.public_url))
        else:
            text = Text("start-not-open")
        language = self.app.default_language
        message = screen(Heading(Text("email-from-stranger-subject")), text)
        message = message.amend_email(subject=Text("email-from-stranger-subject"))
        rendered = self.app.renderer.render_message(message, language)
        email = render_email(rendered, Frame.of_cluster(self.app, language))
        await self.mailer.send(to, replace(email, in_reply_to=in_reply_to))

    async def edit(self, _to: Address, _message_id: int, _rendered: RenderedScreen) -> int:
        raise DeliveryError(SendFailure(SendOutcome.REJECTED, detail="emails cannot be edited"))

    withdraw = edit

    def _load_thread(self, store: Store, delivery_id: int) -> ThreadContext:
        delivery = store.emails.find(delivery_id)
        if delivery is None:
            return ThreadContext(self.app.default_language)
        parent_id, subject = store.emails.find_thread_parent(delivery)
        language = Language(delivery.language)
        return ThreadContext(language, delivery.message_id, parent_id, subject, delivery)
