"""The greeting, the consent request, and invitation screens for inviters and invitees."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial

from bot.home.inquiries.views import ask_organisers_button
from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.onboarding.rules import Invitation, InvitationState
from bot.people.organisations.rules import Organisation, Representative
from bot.people.privacy.rules import CONSENT_VERSIONS
from bot.people.second_approval.views import awaiting_approval_text
from bot.reports.qr import QrCard, render_qr_png, render_qr_sheet
from bot.reports.spreadsheet_writer import Cell, Table, render_xlsx
from bot.ui.app_context import AppContext
from bot.ui.callbacks import Callback
from bot.ui.feature import Task
from bot.ui.i18n import Language
from bot.ui.pagination import Page, numbered_list, pagination_buttons
from bot.ui.parsing.contacts import phone_text
from bot.ui.screen import Button, LazyFile, Linkified, Markup, Screen, Text, screen
from bot.ui.sharing import mailto_button

INVALID_CODE = "-"
"""Replaces a malformed /start payload, so that it fits a button and is rejected as a wrong code."""

INVITATION_COLUMNS = ("organisation", "contact", "phone", "email", "link", "letter")


InvitationCodeCallback = (
    callbacks.AcceptInvitation
    | callbacks.AcceptColleagueInvitation
    | callbacks.AskToEraseContact
    | callbacks.EraseContact
)


def greeting_screen(app_context: AppContext, channel: str, language: Language, code: str) -> Screen:
    """Greet a new visitor and ask for consent; the buttons carry the /start `code`."""
    base = consent_screen(app_context, channel, language, code)
    hello = Text.of("entrance-greeting", cluster=app_context.cluster_name)
    return replace(base, paragraphs=(hello, *base.paragraphs))


def new_channel_consent_screen(
    app_context: AppContext, channel: str, language: Language, name: str
) -> Screen:
    """Ask a known person for consent on a channel that they have not used before."""
    base = consent_screen(app_context, channel, language, "")
    paragraphs = (Text.of("entrance-another", name=name), *base.paragraphs)
    not_me = Button(Text.of("entrance-not-me", name=name), callbacks.DenyIdentity(language))
    return replace(base, paragraphs=paragraphs, buttons=(*base.buttons, (not_me,)))


def consent_screen(app_context: AppContext, channel: str, language: Language, code: str) -> Screen:
    """Show the consent's summary and collapsed text, with agree, decline and language buttons."""
    agree = Button(Text("consent-agree"), callbacks.GiveConsent(language, code))
    decline = Button(Text("consent-refuse"), callbacks.DeclineConsent(language, code))
    language_buttons = tuple(
        Button(Text(f"language-{option}"), callbacks.ShowConsent(option, code))
        for option in Language
        if option is not language
    )
    full_text = Text.of("consent-whole", text=consent_text(app_context, channel))
    paragraphs = (Text("consent-summary"), full_text)
    return Screen(paragraphs, ((agree, decline), language_buttons), language=language)


def consent_required_screen(app_context: AppContext, channel: str, language: Language) -> Screen:
    """Answer a message sent before consent with the operator's address and a consent request.

    The full text is always included, because nothing records whether the sender has seen it.
    """
    base = consent_screen(app_context, channel, language, "")
    operator = {"operator": app_context.operator_name, "address": app_context.operator_address}
    has_operator = all(operator.values())
    operator_hint = [Text("entrance-write-to-operator", operator)] if has_operator else []
    paragraphs = (Text("entrance-before-writing"), *operator_hint, *base.paragraphs)
    return replace(base, paragraphs=paragraphs)


def consent_text(app_context: AppContext, channel: str) -> Text:
    """Return the full consent text for one channel. Its hash is stored with the consent."""
    return Text.of(
        "consent-text",
        operator=app_context.operator_name,
        address=app_context.operator_address,
        cluster=app_context.cluster_name,
        version=CONSENT_VERSIONS[channel],
        door=channel,
    )


def consent_declined_screen(language: Language, code: str) -> Screen:
    """Say that nothing was stored, and offer to read the consent again."""
    again = Button(Text("consent-read-again"), callbacks.ShowConsent(language, code))
    return Screen((Text("consent-refused"),), ((again,),), language=language)


def channel_consent_declined_screen(language: Language) -> Screen:
    """Acknowledge that an existing user declined consent for an additional channel."""
    return Screen((Text("entrance-another-refused"),), language=language)


def organiser_appointed_notice() -> Screen:
    """Tell a person that they are now an organiser."""
    return Screen((Text("entrance-organiser"),))


@dataclass(frozen=True)
class InvitationDetails:
    """An invitation with its current state and the names needed to display it."""

    invitation: Invitation
    state: InvitationState
    organisation: Organisation | None
    inviter_name: str
    contact: Representative | None
    invitee_name: str
    """Empty until someone accepts."""
    web_url: str = ""
    """Alternative link for people without Telegram; only known right after creation."""

    @property
    def organisation_name(self) -> str:
        """The short name, or "" for an organiser invitation."""
        return self.organisation.details.short_name if self.organisation else ""


def invitations_button(organisation_id: int) -> Button:
    """Return the button that opens an organisation's list of invitations."""
    return Button(Text("invitation-button"), callbacks.ShowInvitations(organisation_id, 0))


def invite_unrepresented_button() -> Button:
    """Return the button that creates links for all participants without a representative."""
    return Button(Text("invitation-all"), callbacks.InviteUnrepresented())


def invitations_screen(
    organisation: Organisation,
    contacts: Sequence[Representative],
    invitations: Sequence[InvitationDetails],
    page: Page,
    *,
    back: Callback,
) -> Screen:
    """Show a page of invitations, with buttons to invite each contact or anyone else."""
    organisation_id = organisation.id
    heading = Text.of("invitation-list", name=organisation.details.short_name)
    contact_rows = [
        [
            Button(
                Text.of("invitation-contact", name=contact.name),
                callbacks.InviteRepresentative(organisation_id, contact.id),
            )
        ]
        for contact in contacts
    ]
    invite_anyone = Button(
        Text("invitation-new"), callbacks.InviteRepresentative(organisation_id, 0)
    )
    paragraphs, rows = _invitation_list(invitations, first=page.first_item_number)
    page_buttons = pagination_buttons(
        page.number,
        has_next=page.has_next,
        page_callback=partial(callbacks.ShowInvitations, organisation_id),
    )
    back_row = [Button(Text("form-back"), back)]
    return screen(
        heading,
        *paragraphs,
        buttons=[*contact_rows, [invite_anyone], *rows, page_buttons, back_row],
    )


def _invitation_list(
    invitations: Sequence[InvitationDetails], *, first: int
) -> tuple[list[Text], Sequence[Sequence[Button]]]:
    if not invitations:
        return [], []
    targets = [callbacks.ShowInvitation(details.invitation.id) for details in invitations]
    listing, rows = numbered_list([*map(invitation_line, invitations)], targets, start=first)
    return [listing], rows


def invitation_line(details: InvitationDetails) -> Text:
    """Say whom an invitation is for and what state it is in."""
    return Text.of(
        f"invitation-line-{details.state}",
        whom=_addressee_text(details),
        maker=details.inviter_name,
        taker=details.invitee_name,
        until=details.invitation.expires_at,
        at=details.invitation.taken_at or details.invitation.made_at,
    )


def _addressee_text(details: InvitationDetails) -> Text | str:
    if details.organisation is None:
        return Text("invitation-for-organiser")
    return details.contact.name if details.contact else Text("invitation-for-anybody")


def invitation_screen(details: InvitationDetails) -> Screen:
    """Show an invitation's state, with a revoke button while it is open or in progress."""
    organisation = details.organisation
    revoke = [Button(Text("invitation-revoke"), callbacks.RevokeInvitation(details.invitation.id))]
    can_revoke = details.state in {InvitationState.OPEN, InvitationState.TAKEN}
    heading = [Text.of("invitation-of", name=details.organisation_name)] if organisation else []
    back = (
        Button(Text("form-back"), callbacks.ShowInvitations(organisation.id, 0))
        if organisation
        else menu_button()
    )
    return screen(
        *heading, invitation_line(details), buttons=[revoke if can_revoke else [], [back]]
    )


def telegram_share_screen(details: InvitationDetails, url: str, *, cluster_name: str) -> Screen:
    """Build the invitation message, with link and QR code, for the inviter to forward."""
    values = {
        "maker": details.inviter_name,
        "cluster": cluster_name,
        "until": details.invitation.expires_at,
    }
    key = "invitation-words" if details.organisation else "invitation-words-organiser"
    intro = Text(
        key, {**values, "name": details.organisation_name} if details.organisation else values
    )
    link_text = Text("invitation-link", {"link": Linkified(url), "until": values["until"]})
    qr_file = LazyFile("invitation.png", partial(render_qr_png, url))
    return Screen(
        (intro, link_text, *_web_link_paragraphs(details)),
        file=qr_file,
        alert=Text("invitation-forward"),
    )


def email_share_screen(
    details: InvitationDetails, url: str, *, app_context: AppContext, language: Language
) -> Screen:
    """Show an invitation's web link and QR code, with a button that composes an email."""
    web_url, translate = (
        details.web_url or url,
        partial(app_context.renderer.translator.to_plain_text, language=language),
    )
    base = telegram_share_screen(
        replace(details, web_url=""), web_url, cluster_name=app_context.cluster_name
    )
    to = details.contact.email if details.contact else ""
    body = "\n\n".join(map(translate, base.paragraphs))
    compose_button = mailto_button(
        Text("invitation-by-letter"), subject=app_context.cluster_name, body=body, to=to
    )
    return replace(
        base, alert=Text("invitation-send"), buttons=((compose_button,), (menu_button(),))
    )


def _web_link_paragraphs(details: InvitationDetails) -> list[Text]:
    return (
        [Text.of("invitation-other-way", page=Linkified(details.web_url))]
        if details.web_url
        else []
    )


def bulk_invitations_screen(
    links: Sequence[tuple[InvitationDetails, str]],
    *,
    app_context: AppContext,
    language: Language,
    now: datetime,
) -> Screen:
    """Attach (details, URL) pairs as a spreadsheet with email texts and as printable QR codes.

    `links` must not be empty.
    """
    translate, cluster = (
        partial(app_context.renderer.translator.to_plain_text, language=language),
        app_context.cluster_name,
    )
    common_params = {
        "cluster": cluster,
        "bot": app_context.identity.username and f"@{app_context.identity.username}",
    }
    title, expires_at = translate(Text("invitation-all-title")), links[0][0].invitation.expires_at
    headings = tuple(translate(Text(f"invitation-column-{name}")) for name in INVITATION_COLUMNS)
    rows = tuple(
        _spreadsheet_row(details, url, common_params, translate=translate) for details, url in links
    )
    table = LazyFile("invitations.xlsx", partial(render_xlsx, Table(title, headings, rows, now)))
    tickets = [
        QrCard(url, details.organisation_name, details.contact.name if details.contact else "")
        for details, url in links
    ]
    render_qr_sheets = partial(render_qr_sheet, f"{cluster}: {title}", tickets, language=language)
    text = Text.of("invitation-all-made", count=len(links), until=expires_at)
    return Screen(
        (text,),
        ((menu_button(),),),
        file=LazyFile("invitations.html", render_qr_sheets, preceded_by=table),
    )


def _spreadsheet_row(
    details: InvitationDetails,
    url: str,
    common_params: Mapping[str, str],
    *,
    translate: Callable[[Text], str],
) -> tuple[Cell, ...]:
    contact, expires_at = details.contact, details.invitation.expires_at
    params = {
        "name": details.organisation_name,
        "maker": details.inviter_name,
        "link": Linkified(url),
        "until": expires_at,
    }
    key = "invitation-letter" if common_params["bot"] else "invitation-letter-page"
    email_body = " ".join(
        map(translate, (Text(key, {**common_params, **params}), *_web_link_paragraphs(details)))
    )
    if contact is None:
        return (details.organisation_name, "", "", "", url, email_body)
    source = translate(Text.of("invitation-letter-source", source=contact_source_text(contact)))
    phone = translate(phone_text(contact.phone)) if contact.phone else ""
    return (
        details.organisation_name,
        contact.name,
        phone,
        contact.email,
        url,
        f"{email_body} {source}",
    )


def contact_source_text(contact: Representative) -> Text | str:
    """Say where a contact's personal data came from; by default, from an organiser."""
    return contact.source or Text("invitation-source-organiser")


def confirm_organiser_screen(details: InvitationDetails, account: Markup) -> Screen:
    """Ask whether the account that accepted an organiser invitation is the intended person."""
    text = Text.of("invitation-organiser-came", name=details.invitee_name, account=account)
    invitation_id = details.invitation.id
    yes = Button(Text("invitation-organiser-confirm"), callbacks.ConfirmOrganiser(invitation_id))
    no = Button(Text("invitation-organiser-decline"), callbacks.DeclineOrganiser(invitation_id))
    return screen(text, buttons=[[yes], [no]])


def organiser_confirmed_notice(details: InvitationDetails) -> Screen:
    """Tell the organisers who has joined them and who invited that person."""
    text = Text.of(
        "invitation-organiser-confirmed", name=details.invitee_name, maker=details.inviter_name
    )
    return screen(text, buttons=[[menu_button()]])


def organiser_declined_screen(details: InvitationDetails) -> Screen:
    """Confirm to the deciding organiser that the invitee was declined."""
    text = Text.of("invitation-organiser-declined", name=details.invitee_name)
    return screen(text, buttons=[[menu_button()]])


def invitee_declined_notice() -> Screen:
    """Tell an invitee that they were not confirmed as an organiser."""
    return screen(
        Text("invitation-you-are-declined"), buttons=[[ask_organisers_button()], [menu_button()]]
    )


def invitation_personal_data_text(details: InvitationDetails) -> Text:
    return Text.of(
        "kept-invitation",
        name=details.organisation_name or details.inviter_name,
        what=invitation_line(details),
    )


def organiser_confirmation_task(details: InvitationDetails) -> Task:
    """Return the task to confirm or decline the person who accepted an organiser invitation."""
    text = Text.of("desk-organiser-came", name=details.invitee_name)
    callback = callbacks.ShowInvitation(details.invitation.id)
    return Task(None, text, Button(Text("desk-open-organiser"), callback))


def with_invitation_intro(details: InvitationDetails, greeting: Screen, code: str) -> Screen:
    """Prepend who is inviting the visitor, and to what.

    A named contact also sees the source of their data and a button to erase it.
    """
    erase = (_erase_contact_button(code),) if details.contact else ()
    rows = (*greeting.buttons, erase) if erase else greeting.buttons
    paragraphs = (
        *_intro_paragraphs(details),
        *_data_source_paragraphs(details.contact),
        *greeting.paragraphs,
    )
    return replace(greeting, paragraphs=paragraphs, buttons=rows)


def _intro_paragraphs(details: InvitationDetails) -> list[Text]:
    if details.organisation is None:
        return [Text.of("arrival-invited-organiser", maker=details.inviter_name)]
    return [Text.of("arrival-invited", maker=details.inviter_name, name=details.organisation_name)]


def _data_source_paragraphs(contact: Representative | None) -> list[Text]:
    """Disclose the source of data not obtained from the person themselves (152-FZ, art. 18)."""
    if contact is None:
        return []
    return [Text.of("arrival-source", name=contact.name, source=contact_source_text(contact))]


def accept_invitation_screen(details: InvitationDetails, code: str) -> Screen:
    """Offer to accept an invitation; if it names a contact, ask whether that is the user."""
    if details.contact:
        return _confirm_contact_screen(details, details.contact, code)
    key = "arrival-accept" if details.organisation else "arrival-accept-organiser"
    accept = Button(Text(key), callbacks.AcceptInvitation(code))
    return screen(*_intro_paragraphs(details), buttons=[[accept], [menu_button()]])


def _confirm_contact_screen(
    details: InvitationDetails, contact: Representative, code: str
) -> Screen:
    name_and_position = ", ".join(filter(None, (contact.name, contact.position)))
    phone = [_labelled_line("phone", phone_text(contact.phone))] if contact.phone else []
    email = [_labelled_line("email", contact.email)] if contact.email else []
    source = Text.of("organisation-contact-source", source=contact_source_text(contact))
    return screen(
        *_intro_paragraphs(details),
        Text.of("arrival-is-it-you", who=name_and_position),
        Text.of("lines", lines=(*phone, *email, source)),
        buttons=[
            [Button(Text("arrival-it-is-me"), callbacks.AcceptInvitation(code))],
            [Button(Text("arrival-another"), callbacks.AcceptColleagueInvitation(code))],
            [_erase_contact_button(code)],
        ],
    )


def _labelled_line(label: str, value: object) -> Text:
    return Text.of("form-line", label=Text(f"label-{label}"), value=value)


def _erase_contact_button(code: str) -> Button:
    return Button(Text("arrival-erase"), callbacks.AskToEraseContact(code))


def confirm_contact_erasure_screen(contact: Representative, code: str) -> Screen:
    yes = Button(Text("arrival-erase-yes"), callbacks.EraseContact(code))
    return screen(Text.of("arrival-erase-sure", name=contact.name), buttons=[[yes]])


def contact_erased_screen() -> Screen:
    return screen(Text("arrival-erased"))


def contact_erased_notice(organisation_name: str) -> Screen:
    """Tell the inviter that the organisation's contact has erased their data."""
    return screen(
        Text.of("arrival-contact-erased", name=organisation_name), buttons=[[menu_button()]]
    )


def invitee_welcome_screen(organisation: Organisation, *, votes_from: datetime | None) -> Screen:
    """Welcome an organisation's first representative.

    `votes_from` is when its proposed voting right starts automatically; None for an observer.
    """
    greeting = Text.of("arrival-welcome", name=organisation.details.short_name)
    pending_vote = Text.of("admission-welcome-vote-waits", at=votes_from) if votes_from else None
    card = Button(Text("menu-organisation"), callbacks.ShowOrganisation(organisation.id))
    return screen(
        greeting,
        pending_vote or Text("admission-welcome-observes"),
        buttons=[[card, menu_button()], [ask_organisers_button()]],
    )


def mandate_pending_receipt(organisation: Organisation, *, effective_at: datetime) -> Screen:
    """Tell an invitee that a second organiser must approve them as the voting representative."""
    text = Text.of("arrival-vote-waits", name=organisation.details.short_name)
    return screen(
        text,
        awaiting_approval_text(effective_at),
        buttons=[[ask_organisers_button()], [menu_button()]],
    )


def invitation_accepted_notice(organisation: Organisation, answers: dict[str, str]) -> Screen:
    """Tell the inviter who has joined the organisation."""
    text = Text.of(
        "arrival-came",
        basis=answers["basis"],
        name=answers["name"],
        position=answers["position"],
        organisation=organisation.details.short_name,
        phone=phone_text(answers["phone"]),
    )
    return screen(text, buttons=[[menu_button()]])


def awaiting_confirmation_screen(details: InvitationDetails) -> Screen:
    """Tell an invited organiser that the inviter has yet to confirm them."""
    text = Text.of("arrival-organiser-waits", maker=details.inviter_name)
    return screen(text, buttons=[[menu_button()]])
