"""Builds the email of a message for its recipient, to be sent or only to be looked at."""

from __future__ import annotations

from dataclasses import dataclass, replace
from html import escape

from bot.channels.email.content import Link, with_heading
from bot.channels.email.frame import Frame
from bot.channels.email.links import LinkBuilder
from bot.channels.email.rendering import OutgoingEmail, render_email
from bot.framework.app_context import AppContext
from bot.framework.email_links import NO_SUBJECT, find_subject_page
from bot.framework.i18n import Language, escape_user_text
from bot.framework.invitation_links import has_invitation, mask_invitations
from bot.framework.records.models import Subject
from bot.framework.rendered import RenderedBlock, RenderedButton, RenderedRow, RenderedScreen
from bot.framework.screen import ButtonKind, Text
from bot.runtime.link_tokens import LinkTokens
from storage.emails import EmailRecipient
from storage.store import Store

_VOTED_TYPES = frozenset({"absentee_vote", "ballot"})


@dataclass(frozen=True)
class EmailComposer:
    """Adds to a message what depends on its recipient: greeting, links and footer."""

    app: AppContext
    accepts_replies: bool
    """Whether the footer invites the reader to reply by email."""
    link_tokens: LinkTokens
    """Signs the links."""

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
        frame = self._build_frame(store, rendered, links, language, about)
        if has_invitation(store, rendered.html):  # it was meant for a chat that cannot be reached
            rendered = _with_note(
                _without_invitations(store, rendered), frame, Text("invitation-not-emailed")
            )
        rendered = links.link_files(rendered, about, escape(frame.translate(Text("email-files"))))
        if rendered.page_count > 1:
            whole_list = RenderedButton(frame.translate(Text("page-read-more")), rendered.source)
            rendered = replace(rendered, actions=(whole_list, *rendered.actions))
        rendered = _with_vote_button(self.app, frame, rendered, about)
        rendered = _name_open_button(self.app, frame, rendered, about)
        if person_id is not None:
            rendered = _with_voting_organisations(store, frame, rendered, about, person_id)
        if self.accepts_replies and any(map(_is_answer, rendered.actions)):
            rendered = _with_note(rendered, frame, Text("email-if-links-fail"))
        if rendered.is_resent:
            rendered = _with_opening(rendered, frame, Text("email-resent"))
        return render_email(rendered, frame, to_url=links.to_url, subject_type=about.type)

    def _build_frame(
        self,
        store: Store,
        rendered: RenderedScreen,
        links: LinkBuilder,
        language: Language,
        about: Subject,
    ) -> Frame:
        frame = replace(Frame.of_cluster(self.app, language), is_signed=rendered.is_email_signed)
        footer = []
        # An organiser's reply to an inbox item goes to its sender, as that notice says.
        if self.accepts_replies and about.type != "inbox_item":
            footer.append(Text("email-footer-reply"))
        recipient = links.recipient
        if recipient:
            stop_label = Text("email-stop")
            if not recipient.has_signed_in:
                footer += _describe_listings(store, recipient)
                stop_label = Text("email-stop-not-me")
            stop = Link(frame.translate(stop_label), links.stop_url)
            reader_name = _find_reader_name(store, recipient.person_id)
            frame = replace(frame, reader_name=reader_name, stop=stop)
        is_to_oneself = recipient and recipient.person_id == rendered.sender_id
        if rendered.sender_id and not is_to_oneself:
            frame = replace(frame, sender_name=store.people.get(rendered.sender_id).name)
        return replace(frame, footer=(*map(frame.translate, footer), *frame.footer))


def _with_note(rendered: RenderedScreen, frame: Frame, text: Text) -> RenderedScreen:
    note = RenderedBlock("text", escape(frame.translate(text), quote=False), is_aside=True)
    return replace(rendered, blocks=(*rendered.blocks, note))


def _with_opening(rendered: RenderedScreen, frame: Frame, text: Text) -> RenderedScreen:
    """Put a paragraph right under the greeting."""
    opening = RenderedBlock("text", escape(frame.translate(text), quote=False))
    rendered = with_heading(rendered)
    return replace(rendered, blocks=(opening, *rendered.blocks))


def _is_answer(action: RenderedButton) -> bool:
    return bool(action.data) and action.kind in {ButtonKind.OPTION, ButtonKind.PRIMARY}


def _with_vote_button(
    app: AppContext, frame: Frame, rendered: RenderedScreen, about: Subject
) -> RenderedScreen:
    """Make the way to a ballot or poll the main button, since none of its options may be."""
    has_options = any(action.is_ballot_option for action in rendered.actions)
    has_primary = any(action.kind == ButtonKind.PRIMARY for action in rendered.actions)
    if has_primary or not has_options:
        return rendered
    page = find_subject_page(app, about)
    if page is None:
        return rendered
    label = frame.translate(Text.of("email-vote-button", type=about.type))
    button = RenderedButton(label, app.renderer.codec.encode(page), kind=ButtonKind.PRIMARY)
    rendered = replace(rendered, actions=(button, *rendered.without_actions([button.data]).actions))
    if about.type in _VOTED_TYPES:
        return _without_option_links(_with_abstention_as_note(rendered, frame))
    return rendered


def _with_abstention_as_note(rendered: RenderedScreen, frame: Frame) -> RenderedScreen:
    """Move "Abstain" and "Against all" from a list of options to a note. A motion keeps its own."""
    labels = [action.label for action in rendered.actions if action.is_ballot_option]
    abstain = frame.translate(Text("ballot-choice-abstain"))
    against_all = frame.translate(Text("ballot-choice-against_all"))
    if frame.translate(Text("ballot-choice-for")) in labels or abstain not in labels:
        return rendered
    note = Text("email-may-abstain")
    if against_all in labels:
        note = Text("email-may-reject-all")
    actions = [action for action in rendered.actions if action.label not in {abstain, against_all}]
    return _with_note(replace(rendered, actions=tuple(actions)), frame, note)


def _without_option_links(rendered: RenderedScreen) -> RenderedScreen:
    """Leave a ballot's options only to be read: a link would look like a vote, and casts none."""
    actions = []
    for action in rendered.actions:
        if action.is_ballot_option:
            actions.append(action._replace(data=""))
        else:
            actions.append(action)
    blocks = tuple(block for block in rendered.blocks if block.kind != "options")
    return replace(rendered, blocks=blocks, actions=tuple(actions))


def _name_open_button(
    app: AppContext, frame: Frame, rendered: RenderedScreen, about: Subject
) -> RenderedScreen:
    """Make the chat's bare "Open" say what it opens, or leave it out where it adds nothing."""
    bare_label = frame.translate(Text("record-open"))
    label = frame.translate(Text.of("email-open", type=about.type))
    record_type = app.features.record_types.get(about.type)
    is_stated_in_full = record_type is not None and record_type.messages.is_stated_in_full
    is_needless = is_stated_in_full and any(map(_is_answer, rendered.actions))
    actions = []
    for action in rendered.actions:
        if action.label != bare_label:
            actions.append(action)
        elif not is_needless:
            actions.append(action._replace(label=label))
    return replace(rendered, actions=tuple(actions))


def _with_voting_organisations(
    store: Store, frame: Frame, rendered: RenderedScreen, about: Subject, person_id: int
) -> RenderedScreen:
    """Add to the facts of an email that asks for an absentee vote on whose behalf it is cast."""
    heading = rendered.heading
    if about.type != "absentee_vote" or not heading or not any(map(_is_answer, rendered.actions)):
        return rendered
    acting_ids = store.organisations.list_acting_ids(person_id)
    on_roll = store.absentee_votes.filter_on_roll(about.id, acting_ids)
    ids = [each for each in acting_ids if each in on_roll]
    if not ids:
        return rendered
    names = "\n".join(each.name for each in store.organisations.get_many(ids).values())
    label = frame.translate(Text("email-on-behalf-of"))
    fact = RenderedRow((escape_user_text(names), label, frame.translate(Text("email-one-vote"))))
    blocks = list(rendered.blocks)
    blocks[len(rendered.status)] = replace(heading, rows=(*heading.rows, fact))
    return replace(rendered, blocks=tuple(blocks))


def _find_reader_name(store: Store, person_id: int) -> str | None:
    """Return the name to greet by; None for the address of a whole office."""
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
