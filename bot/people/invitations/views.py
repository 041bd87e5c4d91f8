"""Invitation screens for inviters and invitees."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial
from zlib import crc32

from bot.home.inquiries.views import ask_organisers_button
from bot.home.menu.views import menu_button, notice_screen
from bot.people import callbacks
from bot.people.invitations.rules import (
    EmailContact,
    EmailStatus,
    Invitation,
    InvitationState,
    JoiningProgress,
)
from bot.people.organisations.rules import Organisation, Representative
from bot.people.organisations.views import person_title, source_text
from bot.people.second_approval.views import awaiting_approval_line
from bot.reports.qr import QrCard, render_qr_png, render_qr_sheet
from bot.reports.spreadsheet_writer import Cell, render_xlsx
from bot.reports.spreadsheet_writer import Table as Sheet
from bot.ui.app_context import AppContext
from bot.ui.callbacks import Callback
from bot.ui.feature import Task
from bot.ui.i18n import Language
from bot.ui.mailto import mailto_button
from bot.ui.parsing.phone_and_email import phone_text
from bot.ui.screen import (
    Button,
    Facts,
    Heading,
    LazyFile,
    Linkified,
    Markup,
    Row,
    Screen,
    Table,
    Text,
    Value,
    screen,
)

INVITATION_COLUMNS = ("organisation", "contact", "phone", "email", "link", "email-text")


@dataclass(frozen=True)
class InvitationDetails:
    """An invitation with its current state and the names needed to display it."""

    invitation: Invitation
    state: InvitationState
    organisation: Organisation | None
    inviter_name: str | None
    contact: Representative | None
    invitee_name: str | None = None
    """None until someone accepts."""
    url: str = ""
    """The link; only known right after creation."""
    web_url: str = ""
    """Alternative link for people without Telegram; only known right after creation."""

    @property
    def organisation_name(self) -> str:
        """The short name, or "" for an organiser invitation."""
        return self.organisation.name if self.organisation else ""


def invitations_button(organisation_id: int) -> Button:
    """Return the button that opens an organisation's list of invitations."""
    return Button(Text("invitation-button"), callbacks.ShowInvitations(organisation_id))


def invite_unrepresented_button() -> Button:
    return Button(Text("invitation-everyone"), callbacks.ShowUnrepresented())


@dataclass(frozen=True)
class Unrepresented:
    """The participants that have no representative, by the way to invite them."""

    contacts: Sequence[EmailContact]
    without_email: Sequence[Organisation]
    """Those that no email reaches."""

    @property
    def recipients(self) -> list[EmailContact]:
        """Those who have no working link and whose address has not failed."""
        tried = {EmailStatus.SENT, EmailStatus.FAILED}
        return [contact for contact in self.contacts if contact.status not in tried]

    @property
    def fingerprint(self) -> int:
        return crc32(repr([(contact.id, contact.email) for contact in self.recipients]).encode())


def unrepresented_screen(unrepresented: Unrepresented, progress: JoiningProgress) -> Screen:
    """Show who would get an invitation by email, who has one, and who needs a link."""
    recipients, without_email = unrepresented.recipients, unrepresented.without_email
    emailed = [contact for contact in unrepresented.contacts if contact not in recipients]
    emailed.sort(key=lambda contact: contact.status is not EmailStatus.FAILED)
    columns = ("invitation-column-organisation", "invitation-column-email", "application-state")
    label = Text.of("invitation-email-all", count=len(recipients))
    send = Button(label, callbacks.EmailInvitations(unrepresented.fingerprint)).as_primary()
    download = Button(Text("invitation-all"), callbacks.InviteUnrepresented())
    download = download if recipients else download.as_primary()
    return screen(
        Heading(Text("invitation-all-title")),
        Text.of("invitation-joined", joined=progress.joined, total=progress.total),
        Table(recipients, _email_contact_row, columns, caption=Text("invitation-recipients")),
        Table(without_email, _needs_link_row, caption=Text("invitation-needs-link")),
        Table(emailed, _email_contact_row, columns, caption=Text("invitation-emailed")),
        buttons=[send if recipients else None, download if without_email else None, menu_button()],
        source=callbacks.ShowUnrepresented(),
    )


def _email_contact_row(contact: EmailContact) -> Row:
    status = Text(f"invitation-status-{contact.status}")
    return Row(contact.organisation_name, [contact.email, status])


def _needs_link_row(organisation: Organisation) -> Row:
    return Row(organisation.name, link=callbacks.ShowInvitations(organisation.id))


def invitation_email(contact: EmailContact, inviter_name: str | None, cluster_name: str) -> Screen:
    return screen(
        Heading(Text.of("invitation-of", name=cluster_name)),
        Text.of("invitation-text", inviter=inviter_name, name=contact.organisation_name),
    )


def contact_email(message: Screen, contact: EmailContact, code: str, app: AppContext) -> Screen:
    """Add ways to join and to opt out to a message."""
    name, source = contact.organisation_name, source_text(contact.source)
    telegram = Button(Text("invitation-join-telegram"), url=app.start_link(code))
    return screen(
        *message.blocks,
        Text.of("invitation-email-why", cluster=app.cluster_name, name=name, source=source),
        buttons=[
            *message.buttons,
            Button(Text("invitation-join"), url=app.web_start_link(code)).as_primary(),
            telegram if app.identity.link else None,
            erase_contact_button(code),
        ],
    )


def invitations_screen(
    organisation: Organisation,
    contacts: Sequence[Representative],
    invitations: Sequence[InvitationDetails],
    *,
    back: Callback,
) -> Screen:
    """List the invitations, with buttons to invite each contact or anyone else."""
    invite = partial(callbacks.InviteRepresentative, organisation.id)
    return screen(
        Heading(Text.of("invitation-list", name=organisation.name)),
        Text("invitation-list-details"),
        Table(invitations, _invitation_row, is_numbered=True),
        buttons=[
            *(
                Button(Text.of("invitation-contact", name=person_title(c)), invite(c.id))
                for c in contacts
            ),
            Button(Text("invitation-new"), invite(0)).as_primary(),
            Button(Text("form-back"), back).as_back(),
        ],
        source=callbacks.ShowInvitations(organisation.id),
    )


def _invitation_row(details: InvitationDetails) -> Row:
    return Row(invitation_line(details), link=callbacks.ShowInvitation(details.invitation.id))


def invitation_line(details: InvitationDetails) -> Text:
    """Say whom an invitation is for and what state it is in."""
    return Text.of(
        f"invitation-line-{details.state}",
        addressee=_addressee_text(details),
        inviter=details.inviter_name,
        invitee=details.invitee_name,
        until=details.invitation.expires_at,
        at=details.invitation.taken_at or details.invitation.made_at,
    )


def _addressee_text(details: InvitationDetails) -> Value:
    if details.organisation is None:
        return Text("invitation-for-organiser")
    return person_title(details.contact) if details.contact else Text("invitation-for-anybody")


def invitation_screen(details: InvitationDetails) -> Screen:
    """Show an invitation's state, with a revoke button while it is open or in progress."""
    revoke = Button(Text("invitation-revoke"), callbacks.RevokeInvitation(details.invitation.id))
    can_revoke = details.state in {InvitationState.OPEN, InvitationState.TAKEN}
    back = menu_button()
    if details.organisation:
        back = Button(Text("form-back"), callbacks.ShowInvitations(details.organisation.id))
    return screen(
        Heading(
            Text.of("invitation-of", name=details.organisation_name or _addressee_text(details))
        ),
        invitation_line(details),
        buttons=[revoke.as_destructive() if can_revoke else None, back.as_back()],
        source=callbacks.ShowInvitation(details.invitation.id),
    )


def telegram_share_screen(details: InvitationDetails, *, cluster_name: str) -> Screen:
    """Build the invitation message, with link and QR code, for the inviter to forward."""
    key = "invitation-text" if details.organisation else "invitation-text-organiser"
    name = details.organisation_name
    until = details.invitation.expires_at
    intro = Text.of(key, name=name, inviter=details.inviter_name)
    link_text = Text.of("invitation-link", link=Linkified(details.url), until=until)
    paragraphs = (intro, link_text, *_web_link_paragraphs(details))
    qr_file = LazyFile("invitation.png", partial(render_qr_png, details.url))
    return Screen((Heading(cluster_name), *paragraphs, qr_file), alert=Text("invitation-forward"))


def email_share_screen(
    details: InvitationDetails, app_context: AppContext, language: Language
) -> Screen:
    """Show an invitation's web link and QR code, with a button that composes an email."""
    web_only = replace(details, url=details.web_url or details.url, web_url="")
    translate = partial(app_context.renderer.translator.to_plain_text, language=language)
    cluster = app_context.cluster_name
    base = telegram_share_screen(web_only, cluster_name=cluster)
    to = details.contact.email if details.contact else None
    body = "\n\n".join(translate(block) for block in base.blocks if isinstance(block, Text))
    compose = mailto_button(Text("invitation-by-email"), subject=cluster, body=body, to=to or "")
    return replace(base, alert=Text("invitation-send")).append_buttons(
        compose.as_primary(), menu_button()
    )


def _web_link_paragraphs(details: InvitationDetails) -> list[Text]:
    if details.web_url:
        return [Text.of("invitation-other-way", page=Linkified(details.web_url))]
    return []


def bulk_invitations_screen(
    links: Sequence[InvitationDetails], app_context: AppContext, language: Language, now: datetime
) -> Screen:
    """Attach new invitations as a spreadsheet with email texts and as printable QR codes.

    `links` must not be empty.
    """
    translate = partial(app_context.renderer.translator.to_plain_text, language=language)
    cluster = app_context.cluster_name
    title, expires_at = translate(Text("invitation-all-title")), links[0].invitation.expires_at
    headings = tuple(translate(Text(f"invitation-column-{name}")) for name in INVITATION_COLUMNS)
    rows = tuple(_spreadsheet_row(details, app_context, translate) for details in links)
    table = LazyFile("invitations.xlsx", partial(render_xlsx, Sheet(title, headings, rows, now)))
    qr_cards = [
        QrCard(
            details.url,
            details.organisation_name,
            details.contact.name if details.contact else None,
        )
        for details in links
    ]
    render_qr_sheets = partial(render_qr_sheet, f"{cluster}: {title}", qr_cards, language=language)
    text = Text.of("invitation-all-made", count=len(links), until=expires_at)
    files = LazyFile("invitations.html", render_qr_sheets, preceded_by=table)
    return Screen((text, files), (menu_button(),))


def _spreadsheet_row(
    details: InvitationDetails, app_context: AppContext, translate: Callable[[Text], str]
) -> tuple[Cell, ...]:
    contact = details.contact
    username = app_context.identity.username
    text = Text.of(
        "invitation-email" if username else "invitation-email-page",
        cluster=app_context.cluster_name,
        bot=f"@{username}",
        name=details.organisation_name,
        inviter=details.inviter_name,
        link=Linkified(details.url),
        until=details.invitation.expires_at,
    )
    body = " ".join(map(translate, (text, *_web_link_paragraphs(details))))
    if contact is None:
        return (details.organisation_name, None, None, None, details.url, body)
    source = translate(Text.of("invitation-email-source", source=source_text(contact.source)))
    phone = translate(phone_text(contact.phone)) if contact.phone else None
    person = contact.name, phone, contact.email
    return (details.organisation_name, *person, details.url, f"{body} {source}")


def confirm_organiser_screen(details: InvitationDetails, account: Markup) -> Screen:
    """Ask whether the account that accepted an organiser invitation is the intended person."""
    heading = Heading(Text.of("invitation-organiser-came", name=details.invitee_name))
    text = Text.of("invitation-organiser-came-details", account=account)
    invitation_id = details.invitation.id
    yes = Button(Text("invitation-organiser-confirm"), callbacks.ConfirmOrganiser(invitation_id))
    no = Button(Text("invitation-organiser-decline"), callbacks.DeclineOrganiser(invitation_id))
    return screen(heading, text, buttons=[yes.as_primary(), no.as_destructive()])


def invitation_personal_data_text(details: InvitationDetails) -> Text:
    name = details.organisation_name or details.inviter_name
    return Text.of("data-invitation", name=name, summary=invitation_line(details))


def organiser_confirmation_task(details: InvitationDetails) -> Task:
    """Return the task to confirm or decline the person who accepted an organiser invitation."""
    text = Text.of("task-organiser-came", name=details.invitee_name)
    callback = callbacks.ShowInvitation(details.invitation.id)
    return Task(None, text, Button(Text("task-open-organiser"), callback))


def with_invitation_intro(details: InvitationDetails, greeting: Screen, code: str) -> Screen:
    """Prepend who is inviting the visitor, and to what.

    A named contact also sees the source of their data and a button to erase it.
    """
    if contact := details.contact:
        # Data not obtained from the person must have its source disclosed (152-FZ, art. 18).
        source = Text.of(
            "invitee-source", name=person_title(contact), source=source_text(contact.source)
        )
        greeting = greeting.prepend(source).append_buttons(erase_contact_button(code))
    return greeting.prepend(_intro_text(details))


def _intro_text(details: InvitationDetails) -> Text:
    if details.organisation is None:
        return Text.of("invitee-invited-organiser", inviter=details.inviter_name)
    return Text.of("invitee-invited", inviter=details.inviter_name, name=details.organisation_name)


def accept_invitation_screen(details: InvitationDetails, code: str) -> Screen:
    """Offer to accept an invitation; if it names a contact, ask whether that is the user."""
    if details.contact:
        return _confirm_contact_screen(details, details.contact, code)
    key = "invitee-accept" if details.organisation else "invitee-accept-organiser"
    accept = Button(Text(key), callbacks.AcceptInvitation(code))
    return screen(_intro_text(details), buttons=[accept.as_primary(), menu_button()])


def _confirm_contact_screen(
    details: InvitationDetails, contact: Representative, code: str
) -> Screen:
    name_and_position = ", ".join(filter(None, (contact.name, contact.position)))
    phone = contact.phone and phone_text(contact.phone)
    question = Text.of("invitee-is-it-you", contact=name_and_position)
    return screen(
        Heading(question if contact.name else Text("invitee-are-details-yours")),
        _intro_text(details),
        Facts({"label-phone": phone, "label-email": contact.email}),
        Text.of("organisation-contact-source", source=source_text(contact.source)),
        buttons=[
            Button(Text("invitee-it-is-me"), callbacks.AcceptInvitation(code)).as_primary(),
            Button(Text("invitee-another"), callbacks.AcceptColleagueInvitation(code)),
            erase_contact_button(code),
        ],
    )


def erase_contact_button(code: str) -> Button:
    return Button(Text("invitee-erase"), callbacks.AskToEraseContact(code)).as_destructive()


def confirm_contact_erasure_screen(contact: Representative, code: str) -> Screen:
    yes = Button(Text("invitee-erase-yes"), callbacks.EraseContact(code))
    return screen(
        Text.of("invitee-erase-sure", name=person_title(contact)),
        Text("erase-remains"),
        buttons=[yes.as_destructive()],
    )


def invitee_welcome_screen(organisation: Organisation, *, votes_from: datetime | None) -> Screen:
    """Welcome an organisation's first representative.

    `votes_from` is when its proposed voting right starts automatically, if one is proposed.
    """
    greeting = Text.of("invitee-welcome", name=organisation.name)
    pending_vote = Text.of("review-welcome-vote-pending", at=votes_from) if votes_from else None
    card = Button(Text("menu-organisation"), callbacks.ShowOrganisation(organisation.id))
    buttons = [card, menu_button(), ask_organisers_button()]
    vote = Text("review-welcome-votes" if organisation.votes else "review-welcome-observes")
    return screen(Heading(greeting), pending_vote or vote, buttons=buttons)


def mandate_pending_receipt(organisation: Organisation, *, effective_at: datetime | None) -> Screen:
    """Tell an invitee that a second organiser must approve them as the voting representative."""
    text = Text.of("invitee-vote-pending", name=organisation.name)
    buttons = [ask_organisers_button(), menu_button()]
    return screen(text, awaiting_approval_line(effective_at), buttons=buttons)


def invitation_accepted_notice(organisation: Organisation, answers: dict[str, str]) -> Screen:
    """Tell the inviter who has joined the organisation."""
    phone = phone_text(answers["phone"]) if answers.get("phone") else None
    person = {"name": answers["name"], "position": answers.get("position") or None, "phone": phone}
    return notice_screen(
        "invitee-came", basis=answers["basis"], organisation=organisation.name, **person
    )
