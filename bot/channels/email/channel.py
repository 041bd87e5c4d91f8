"""The email implementation of the outbox's Channel protocol."""

from __future__ import annotations

from dataclasses import dataclass, replace
from functools import partial
from typing import Protocol

from bot.channels.email.attachments import build_calendar_files
from bot.channels.email.links import LinkBuilder
from bot.channels.email.rendering import OutgoingEmail, render_email
from bot.channels.web import urls
from bot.framework.app_context import AppContext
from bot.framework.i18n import Language
from bot.framework.invitation_links import has_invitation, mask_invitations
from bot.framework.rendered import RenderedButton, RenderedScreen
from bot.framework.screen import Text
from bot.lib.address import EMAIL, Address
from bot.runtime.delivery.channel import DeliveryError, SendFailure, SendOutcome
from bot.runtime.inbound.dispatch import Dispatcher
from bot.runtime.link_tokens import LinkTokens, remove_link_tokens
from storage.database import Database
from storage.emails import EmailRecipient, OutboxEmail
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
        await self.send_in_thread(to, rendered, thread, preface=repeat_mark)
        return ()

    async def send_in_thread(
        self, to: Address, rendered: RenderedScreen, thread: ThreadContext, *, preface: str = ""
    ) -> None:
        """Send a screen as an email, below an optional HTML `preface`.

        If the server rejects the content, retries once without the calendar file. Raises
        DeliveryError on failure.
        """
        files = await build_calendar_files(self.dispatcher, self.app.renderer.codec, rendered, to)
        email = await self.database.read(partial(self._compose, to, rendered, thread, preface))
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
        preface: str,
        store: Store,
    ) -> OutgoingEmail:
        translate = partial(self.app.renderer.translator.to_plain_text, language=thread.language)
        person = store.people.find_by_address(to)
        recipient = store.emails.find_recipient(person.id) if person else None
        links = LinkBuilder(self.app, self.link_tokens, store, recipient)
        rendered = links.link_files(rendered, thread.delivery)
        if rendered.page_count > 1:
            whole_list = RenderedButton(translate(Text("page-read-more")), rendered.source)
            rendered = replace(rendered, actions=(whole_list, *rendered.actions))
        footer = []
        if has_invitation(store, rendered.html):  # it was meant for a chat that cannot be reached
            rendered = _without_invitations(store, rendered)
            footer.append(Text("invitation-not-emailed"))
        if self.accepts_replies:
            footer.append(Text("email-footer-reply"))
        stop_button = None
        if recipient:
            if recipient.has_signed_in:
                stop_label = Text("email-stop")
            else:
                footer += _describe_listings(store, recipient)
                stop_label = Text("email-stop-not-me")
            stop_button = RenderedButton(translate(stop_label), "", links.stop_url)
        email = render_email(
            rendered,
            to_url=links.to_url,
            footer=" ".join(map(translate, footer)),
            preface=preface,
            stop=stop_button,
        )
        if thread.reply_subject:
            email = replace(email, subject=f"Re: {thread.reply_subject}")
        return replace(email, message_id=thread.message_id, in_reply_to=thread.in_reply_to)

    async def send_alone(self, to: Address, rendered: RenderedScreen) -> None:
        """Send a code or an account notice: outside any thread, and with plain links."""

        def to_url(data: str) -> str:
            return self.app.public_url + urls.to_path(self.app.renderer.codec, data)

        email = render_email(rendered, to_url=to_url, footer="")
        await self.mailer.send(to, email)

    async def reply_to_unknown_sender(self, to: Address, in_reply_to: str) -> None:
        """Send a fixed reply that explains how to sign in; raises DeliveryError on failure."""
        if self.app.cluster.get().is_open:
            text = Text.of("email-from-stranger", address=self.app.public_url)
        else:
            text = Text("start-not-open")
        body = self.app.in_default_language(text)
        subject = self.app.in_default_language(Text("email-from-stranger-subject"))
        await self.mailer.send(to, OutgoingEmail(subject, body, in_reply_to=in_reply_to))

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


def _without_invitations(store: Store, rendered: RenderedScreen) -> RenderedScreen:
    def mask(html: str) -> str:
        return mask_invitations(store, html)

    blocks = []
    for block in rendered.blocks:
        rows = tuple(replace(row, cells=tuple(map(mask, row.cells))) for row in block.rows)
        masked = replace(block, html=mask(block.html), rows=rows)
        blocks.append(replace(masked, text=mask(block.text), quote=mask(block.quote)))
    return replace(rendered, html=mask(rendered.html), blocks=tuple(blocks))


def _describe_listings(store: Store, recipient: EmailRecipient) -> list[Text]:
    """Say who listed the address, and for which organisations."""
    texts = []
    for listing in store.listings.list_for_person(recipient.person_id):
        organisation = store.organisations.get(listing.organisation_id).name
        name = store.people.get(listing.listed_by).name if listing.listed_by else None
        if name:
            texts.append(Text.of("email-listed-by", name=name, organisation=organisation))
        else:
            texts.append(Text.of("email-listed", organisation=organisation))
    return texts
