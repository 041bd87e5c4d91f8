"""The email implementation of the outbox's Channel protocol."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Protocol

from bot.address import EMAIL, Address
from bot.ballots.callbacks import AskToCastVote, ShowBallot
from bot.channels.email.attachments import AttachmentCollector
from bot.channels.email.rendering import OutgoingEmail, render_email
from bot.channels.web import urls
from bot.core.delivery.channel import DeliveryError, SendFailure, SendOutcome
from bot.ui.app_context import AppContext
from bot.ui.i18n import Language
from bot.ui.records.files import with_file_links
from bot.ui.records.models import Subject
from bot.ui.rendered import RenderedButton, RenderedScreen
from bot.ui.screen import ButtonKind, Text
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


@dataclass
class EmailChannel:
    """Delivers screens as emails whose buttons are web links. Emails cannot be edited."""

    name = EMAIL

    mailer: Mailer
    database: Database
    app: AppContext
    attachments: AttachmentCollector
    accepts_replies: bool
    """Selects the footer that invites the reader to reply by email."""

    async def deliver(
        self, to: Address, rendered: RenderedScreen, *, repeat_mark: str = "", delivery_id: int = 0
    ) -> tuple[int, ...]:
        thread = await self.database.read(lambda store: self._load_thread(store, delivery_id))
        rendered = await self.database.read(partial(self._link_files, rendered, delivery_id))
        await self.send_in_thread(to, rendered, thread, preface=repeat_mark)
        return ()

    def _link_files(
        self, rendered: RenderedScreen, delivery_id: int, store: Store
    ) -> RenderedScreen:
        delivery = store.emails.find(delivery_id) if rendered.files else None
        if not (delivery and delivery.subject_type and delivery.subject_id):
            return rendered
        subject = Subject(delivery.subject_type, delivery.subject_id)
        files = store.files.list_by_reference(rendered.files)
        return with_file_links(rendered, subject, files, self.app.renderer.codec)

    async def send_in_thread(
        self, to: Address, rendered: RenderedScreen, thread: ThreadContext, *, preface: str = ""
    ) -> None:
        """Send a screen as an email with attachments, below an optional HTML `preface`.

        If the server rejects the content, retries once without attachments. Raises DeliveryError on
        failure.
        """
        files, omitted = await self.attachments.collect(
            rendered, to, is_first_in_thread=not thread.in_reply_to
        )
        compose = partial(self._compose, rendered, thread, preface)
        try:
            await self.mailer.send(to, replace(compose(omitted), attachments=tuple(files)))
        except DeliveryError as error:
            if not files or error.failure.outcome is not SendOutcome.PAYLOAD_BAD:
                raise
            await self.mailer.send(to, compose([*omitted, *(file.name for file in files)]))

    def plain_text(self, rendered: RenderedScreen, language: Language) -> str:
        """Return the text of the email that carries a screen, as a reply would quote it."""
        return self._compose(rendered, ThreadContext(language), "", ()).text

    def _compose(
        self, rendered: RenderedScreen, thread: ThreadContext, preface: str, omitted: Sequence[str]
    ) -> OutgoingEmail:
        url = self.app.public_url
        translate = partial(self.app.renderer.translator.to_plain_text, language=thread.language)
        footer = translate(Text("email-footer-reply" if self.accepts_replies else "email-footer"))
        lines = [
            translate(Text.of("email-file-omitted", name=name, address=url)) for name in omitted
        ]
        rendered = self._without_selection(rendered, translate(Text("ballot-go-vote")))
        if rendered.page_count > 1:
            whole_list = RenderedButton(translate(Text("page-read-more")), rendered.source)
            rendered = replace(rendered, actions=(whole_list, *rendered.actions))
        email = render_email(
            rendered, to_url=self._to_url, footer=footer, preface=preface, omitted_file_lines=lines
        )
        return replace(
            email,
            subject=f"Re: {thread.reply_subject}" if thread.reply_subject else email.subject,
            message_id=thread.message_id,
            in_reply_to=thread.in_reply_to,
        )

    def _without_selection(self, rendered: RenderedScreen, label: str) -> RenderedScreen:
        """Replace the options of an election or a ranking with one button to the ballot.

        Each link would carry a selection of one option, so the second would undo the first.
        """
        codec = self.app.renderer.codec
        votes = {
            button: callback
            for button in rendered.actions
            if isinstance(callback := codec.find(button.data), AskToCastVote)
        }
        mark = next((vote for vote in votes.values() if vote.choice.isupper()), None)
        if mark is None:
            return rendered
        data = codec.encode(ShowBallot(mark.ballot_id))
        others = (each for each in rendered.actions if each not in votes and each.data != data)
        to_ballot = RenderedButton(label, data, kind=ButtonKind.PRIMARY)
        return replace(rendered, actions=(to_ballot, *others))

    def _to_url(self, callback_data: str) -> str:
        return self.app.public_url + urls.to_path(self.app.renderer.codec, callback_data)

    async def send_alone(self, to: Address, rendered: RenderedScreen) -> None:
        """Send a code or an account notice: outside any thread, and with plain links."""
        app = self.app
        email = render_email(
            rendered,
            to_url=lambda data: app.public_url + urls.to_path(app.renderer.codec, data),
            footer="",
        )
        await self.mailer.send(to, email)

    async def reply_to_unknown_sender(self, to: Address, in_reply_to: str) -> None:
        """Send a fixed reply that explains how to sign in; raises DeliveryError on failure."""
        body = self.app.in_default_language(
            Text.of("email-from-stranger", address=self.app.public_url)
        )
        subject = self.app.in_default_language(Text("email-from-stranger-subject"))
        await self.mailer.send(to, OutgoingEmail(subject, body, in_reply_to=in_reply_to))

    async def edit(self, _to: Address, _message_id: int, _rendered: RenderedScreen) -> int:
        raise DeliveryError(SendFailure(SendOutcome.PAYLOAD_BAD, detail="emails cannot be edited"))

    withdraw = edit

    def _load_thread(self, store: Store, delivery_id: int) -> ThreadContext:
        delivery = store.emails.find(delivery_id)
        if delivery is None:
            return ThreadContext(self.app.default_language)
        parent_id, subject = store.emails.find_thread_parent(delivery)
        return ThreadContext(Language(delivery.language), delivery.message_id, parent_id, subject)
