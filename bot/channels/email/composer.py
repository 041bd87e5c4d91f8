"""Builds the email of a message for its recipient, to be sent or only to be looked at."""

from __future__ import annotations

from dataclasses import dataclass, replace

from bot.channels.email.content import Link
from bot.channels.email.frame import Frame
from bot.channels.email.links import LinkBuilder
from bot.channels.email.rendering import OutgoingEmail, render_email
from bot.framework.app_context import AppContext
from bot.framework.email_links import NO_SUBJECT
from bot.framework.i18n import Language
from bot.framework.invitation_links import has_invitation, mask_invitations
from bot.framework.records.models import Subject
from bot.framework.rendered import RenderedButton, RenderedScreen
from bot.framework.screen import Text
from bot.runtime.link_tokens import LinkTokens
from storage.emails import EmailRecipient
from storage.store import Store


@dataclass(frozen=True)
class EmailComposer:
    """Adds to a message what depends on its recipient: greeting, links and footer."""

    app: AppContext
    accepts_replies: bool
    """Whether the footer invites the reader to reply by email."""
    link_tokens: LinkTokens | None = None
    """Signs the links. Without it, as for a preview, they all lead to the website's front page."""

    def build_email(
        self,
        store: Store,
        rendered: RenderedScreen,
        person_id: int | None,
        language: Language,
        about: Subject = NO_SUBJECT,
    ) -> OutgoingEmail:
        """Return the subject, text and HTML that a person gets. Nothing is sent or written.

        Args:
            store: Is only read.
            rendered: The body of a queued message, or the result of `Renderer.render_message`.
            person_id: The recipient; None if the address is nobody's.
            language: That of `rendered`.
            about: The record that the message is about, through which its files are linked.
        """
        recipient = None
        if person_id is not None:
            recipient = store.emails.find_recipient(person_id)
        links = LinkBuilder(self.app, self.link_tokens, store, recipient)
        frame = Frame.of_cluster(self.app, language)
        rendered = links.link_files(rendered, about)
        if rendered.page_count > 1:
            whole_list = RenderedButton(frame.translate(Text("page-read-more")), rendered.source)
            rendered = replace(rendered, actions=(whole_list, *rendered.actions))

        footer = []
        if has_invitation(store, rendered.html):  # it was meant for a chat that cannot be reached
            rendered = _without_invitations(store, rendered)
            footer.append(Text("invitation-not-emailed"))
        if self.accepts_replies:
            footer.append(Text("email-footer-reply"))
        if recipient:
            stop_label = Text("email-stop")
            if not recipient.has_signed_in:
                footer += _describe_listings(store, recipient)
                stop_label = Text("email-stop-not-me")
            frame = replace(frame, reader_name=_find_reader_name(store, recipient.person_id))
            if links.stop_url:
                frame = replace(frame, stop=Link(frame.translate(stop_label), links.stop_url))
        if rendered.sender_id and rendered.sender_id != person_id:
            frame = replace(frame, sender_name=store.people.get(rendered.sender_id).name)
        frame = replace(frame, footer=(*map(frame.translate, footer), *frame.footer))
        return render_email(rendered, frame, to_url=links.to_url)


def _find_reader_name(store: Store, person_id: int) -> str | None:
    """Return the name to greet by. A guest's address may be that of a whole office."""
    is_guest = store.meetings.list_ids_of_guest(person_id)
    if is_guest and not store.listings.list_for_person(person_id):
        return None
    person = store.people.get(person_id)
    if person.is_shared_mailbox:
        return None
    return person.name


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
