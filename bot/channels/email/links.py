"""Turns the buttons and files of an outgoing email into links that work without a session."""

from __future__ import annotations

import html
from dataclasses import dataclass, replace

from bot.channels.web import urls
from bot.framework.app_context import AppContext
from bot.framework.email_links import NO_SUBJECT, find_subject_page, subject_of
from bot.framework.records.files import with_file_links
from bot.framework.records.models import Subject
from bot.framework.rendered import RenderedBlock, RenderedScreen
from bot.runtime.link_tokens import LINK_PATH, STOP_PATH, LinkTokens
from storage.emails import EmailRecipient, OutboxEmail
from storage.store import Store


@dataclass(frozen=True)
class LinkBuilder:
    """Builds the links of one email."""

    app: AppContext
    tokens: LinkTokens
    store: Store
    recipient: EmailRecipient | None
    """None if the address is nobody's; the links are then ordinary ones."""

    @property
    def stop_url(self) -> str:
        """The page that stops the mail to the recipient, who must be known."""
        return self._url(NO_SUBJECT, STOP_PATH)

    def to_url(self, callback_data: str) -> str:
        """Return the link of a button, which is signed for that button's subject only."""
        codec = self.app.renderer.codec
        callback = codec.find(callback_data)
        subject = subject_of(callback) if callback else NO_SUBJECT
        return self._url(subject, urls.to_path(codec, callback_data))

    def link_files(
        self, rendered: RenderedScreen, subject: Subject, caption: str
    ) -> RenderedScreen:
        """Replace a message's files with links, or with their names if it is about nothing.

        `caption` is the HTML above them.
        """
        files = self.store.files.list_by_reference(rendered.files)
        if not files:
            return rendered
        rendered = replace(rendered, blocks=(*rendered.blocks, RenderedBlock("table", caption)))
        if subject.type in self.app.features.record_types:
            return with_file_links(rendered, subject, files, self.app.renderer.codec)
        block = RenderedBlock("text", "\n".join(html.escape(file.name) for file in files))
        return replace(rendered, document="", blocks=(*rendered.blocks, block))

    def _url(self, subject: Subject, path: str) -> str:
        if self.recipient is None:
            return self.app.public_url + path
        token = self.tokens.create(self.store, self.recipient, subject)
        return f"{self.app.public_url}{LINK_PATH}{token}{path}"


def message_subject(app: AppContext, delivery: OutboxEmail) -> Subject:
    """Return what a message is about; without `about`, the subject of its first button with one."""
    if delivery.subject_type and delivery.subject_id:
        return Subject(delivery.subject_type, delivery.subject_id)
    if not delivery.body:
        return NO_SUBJECT
    for button in RenderedScreen.from_json(delivery.body).all_buttons:
        callback = app.renderer.codec.find(button.data)
        if callback is None:
            continue
        subject = subject_of(callback)
        if find_subject_page(app, subject):
            return subject
    return NO_SUBJECT
