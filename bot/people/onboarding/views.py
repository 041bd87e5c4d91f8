"""The greeting, the consent request, and invitation screens for inviters and invitees."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial

from bot.home.inquiries.views import ask_button
from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.onboarding.rules import Invitation, State
from bot.people.organisations.rules import Organisation, Representative
from bot.people.privacy.rules import CONSENT_VERSIONS
from bot.people.second_approval.views import waits
from bot.reports.qr import Ticket, picture, sheet
from bot.reports.spreadsheet_writer import Cell, Table, workbook
from bot.ui.app_context import AppContext
from bot.ui.callbacks import Callback
from bot.ui.feature import Task
from bot.ui.i18n import Language
from bot.ui.pagination import Page, numbered
from bot.ui.parsing.contacts import shown_phone
from bot.ui.screen import Button, LazyFile, Markup, Screen, Tappable, Text, pages, screen
from bot.ui.sharing import letter_button

NO_CODE = "-"
"""Replaces a malformed /start payload, so that it fits a button and is rejected as a wrong code."""

COLUMNS = ("organisation", "contact", "phone", "email", "link", "letter")


OfLink = callbacks.Accept | callbacks.AcceptAsAnother | callbacks.AskToErase | callbacks.Erase


def greeting(app_context: AppContext, door: str, language: Language, code: str) -> Screen:
    """Greet a new visitor and ask for consent; the buttons carry the /start `code`."""
    shown = consent(app_context, door, language, code)
    hello = Text.of("entrance-greeting", cluster=app_context.cluster_name)
    return replace(shown, paragraphs=(hello, *shown.paragraphs))


def another_door(app_context: AppContext, door: str, language: Language, name: str) -> Screen:
    """Ask a known person for consent on a channel that they have not used before."""
    shown = consent(app_context, door, language, "")
    paragraphs = (Text.of("entrance-another", name=name), *shown.paragraphs)
    other = Button(Text.of("entrance-not-me", name=name), callbacks.NotMe(language))
    return replace(shown, paragraphs=paragraphs, buttons=(*shown.buttons, (other,)))


def consent(app_context: AppContext, door: str, language: Language, code: str) -> Screen:
    """Show the consent's summary and collapsed text, with agree, decline and language buttons."""
    agree = Button(Text("consent-agree"), callbacks.Agree(language, code))
    decline = Button(Text("consent-refuse"), callbacks.Decline(language, code))
    others = tuple(
        Button(Text(f"language-{each}"), callbacks.ChooseLanguage(each, code))
        for each in Language
        if each is not language
    )
    whole = Text.of("consent-whole", text=consent_text(app_context, door))
    said = (Text("consent-summary"), whole)
    return Screen(said, ((agree, decline), others), language=language)


def before_writing(app_context: AppContext, door: str, language: Language) -> Screen:
    """Answer a message sent before consent with the operator's address and a consent request.

    The full text is always included, because nothing records whether the sender has seen it.
    """
    shown = consent(app_context, door, language, "")
    operator = {"operator": app_context.operator_name, "address": app_context.operator_address}
    is_known = all(operator.values())
    otherwise = [Text("entrance-write-to-operator", operator)] if is_known else []
    said = (Text("entrance-before-writing"), *otherwise, *shown.paragraphs)
    return replace(shown, paragraphs=said)


def consent_text(app_context: AppContext, door: str) -> Text:
    """Return the full consent text for one channel. Its hash is stored with the consent."""
    return Text.of(
        "consent-text",
        operator=app_context.operator_name,
        address=app_context.operator_address,
        cluster=app_context.cluster_name,
        version=CONSENT_VERSIONS[door],
        door=door,
    )


def declined(language: Language, code: str) -> Screen:
    """Say that nothing was stored, and offer to read the consent again."""
    again = Button(Text("consent-read-again"), callbacks.ChooseLanguage(language, code))
    return Screen((Text("consent-refused"),), ((again,),), language=language)


def door_declined(language: Language) -> Screen:
    """Acknowledge that an existing user declined consent for an additional channel."""
    return Screen((Text("entrance-another-refused"),), language=language)


def appointed() -> Screen:
    """Tell a person that they are now an organiser."""
    return Screen((Text("entrance-organiser"),))


@dataclass(frozen=True)
class Told:
    """An invitation with its current state and the names needed to display it."""

    invitation: Invitation
    state: State
    organisation: Organisation | None
    maker: str
    contact: Representative | None
    taker: str
    """Empty until someone accepts."""
    page: str = ""
    """Alternative link for people without Telegram; only known right after creation."""

    @property
    def name(self) -> str:
        """The short name, or "" for an organiser invitation."""
        return self.organisation.particulars.short_name if self.organisation else ""


def invite_button(organisation_id: int) -> Button:
    """Return the button that opens an organisation's list of invitations."""
    return Button(Text("invitation-button"), callbacks.OpenInvitations(organisation_id, 0))


def invite_all_button() -> Button:
    """Return the button that creates links for all participants without a representative."""
    return Button(Text("invitation-all"), callbacks.InviteAll())


def invitations(
    organisation: Organisation,
    contacts: Sequence[Representative],
    shown: Sequence[Told],
    page: Page,
    *,
    back: Callback,
) -> Screen:
    """Show a page of invitations, with buttons to invite each contact or anyone else."""
    where = organisation.id
    head = Text.of("invitation-list", name=organisation.particulars.short_name)
    known = [
        [Button(Text.of("invitation-contact", name=one.name), callbacks.Invite(where, one.id))]
        for one in contacts
    ]
    new = Button(Text("invitation-new"), callbacks.Invite(where, 0))
    said, rows = _numbered(shown, first=page.first)
    turn = pages(page.number, is_more=page.is_more, to=partial(callbacks.OpenInvitations, where))
    below = [Button(Text("form-back"), back)]
    return screen(head, *said, buttons=[*known, [new], *rows, turn, below])


def _numbered(
    shown: Sequence[Told], *, first: int
) -> tuple[list[Text], Sequence[Sequence[Button]]]:
    if not shown:
        return [], []
    callbacks_ = [callbacks.OpenInvitation(one.invitation.id) for one in shown]
    said, rows = numbered([*map(line, shown)], callbacks_, first=first)
    return [said], rows


def line(told: Told) -> Text:
    """Say whom an invitation is for and what state it is in."""
    return Text.of(
        f"invitation-line-{told.state}",
        whom=_whom(told),
        maker=told.maker,
        taker=told.taker,
        until=told.invitation.expires_at,
        at=told.invitation.taken_at or told.invitation.made_at,
    )


def _whom(told: Told) -> Text | str:
    if told.organisation is None:
        return Text("invitation-for-organiser")
    return told.contact.name if told.contact else Text("invitation-for-anybody")


def invitation(told: Told) -> Screen:
    """Show an invitation's state, with a revoke button while it is open or in progress."""
    where = told.organisation
    revoke = [Button(Text("invitation-revoke"), callbacks.Revoke(told.invitation.id))]
    may_end = told.state in {State.OPEN, State.TAKEN}
    about = [Text.of("invitation-of", name=told.name)] if where else []
    back = (
        Button(Text("form-back"), callbacks.OpenInvitations(where.id, 0))
        if where
        else menu_button()
    )
    return screen(*about, line(told), buttons=[revoke if may_end else [], [back]])


def link(told: Told, address: str, *, cluster: str) -> Screen:
    """Build the invitation message, with link and QR code, for the inviter to forward."""
    values = {"maker": told.maker, "cluster": cluster, "until": told.invitation.expires_at}
    key = "invitation-words" if told.organisation else "invitation-words-organiser"
    invited = Text(key, {**values, "name": told.name} if told.organisation else values)
    way = Text("invitation-link", {"link": Tappable(address), "until": values["until"]})
    code = LazyFile("invitation.png", partial(picture, address))
    return Screen((invited, way, *_other_way(told)), file=code, alert=Text("invitation-forward"))


def link_by_page(
    told: Told, address: str, *, app_context: AppContext, language: Language
) -> Screen:
    """Show an invitation's web link and QR code, with a button that composes an email."""
    page, say = told.page or address, partial(app_context.renderer.texts.plain, language=language)
    shown = link(replace(told, page=""), page, cluster=app_context.cluster_name)
    to = told.contact.email if told.contact else ""
    body = "\n\n".join(map(say, shown.paragraphs))
    letter = letter_button(
        Text("invitation-by-letter"), subject=app_context.cluster_name, body=body, to=to
    )
    return replace(shown, alert=Text("invitation-send"), buttons=((letter,), (menu_button(),)))


def _other_way(told: Told) -> list[Text]:
    return [Text.of("invitation-other-way", page=Tappable(told.page))] if told.page else []


def all_links(
    made: Sequence[tuple[Told, str]], *, app_context: AppContext, language: Language, now: datetime
) -> Screen:
    """Attach (details, URL) pairs as a spreadsheet with email texts and as printable QR codes.

    `links` must not be empty.
    """
    say, cluster = (
        partial(app_context.renderer.texts.plain, language=language),
        app_context.cluster_name,
    )
    words = {
        "cluster": cluster,
        "bot": app_context.identity.username and f"@{app_context.identity.username}",
    }
    title, until = say(Text("invitation-all-title")), made[0][0].invitation.expires_at
    head = tuple(say(Text(f"invitation-column-{name}")) for name in COLUMNS)
    rows = tuple(_row(told, address, words, say=say) for told, address in made)
    table = LazyFile("invitations.xlsx", partial(workbook, Table(title, head, rows, now)))
    tickets = [Ticket(a, told.name, told.contact.name if told.contact else "") for told, a in made]
    codes = partial(sheet, f"{cluster}: {title}", tickets, language=language)
    text = Text.of("invitation-all-made", count=len(made), until=until)
    return Screen(
        (text,), ((menu_button(),),), file=LazyFile("invitations.html", codes, first=table)
    )


def _row(
    told: Told, address: str, words: Mapping[str, str], *, say: Callable[[Text], str]
) -> tuple[Cell, ...]:
    contact, until = told.contact, told.invitation.expires_at
    about = {"name": told.name, "maker": told.maker, "link": Tappable(address), "until": until}
    key = "invitation-letter" if words["bot"] else "invitation-letter-page"
    letter = " ".join(map(say, (Text(key, {**words, **about}), *_other_way(told))))
    if contact is None:
        return (told.name, "", "", "", address, letter)
    source = say(Text.of("invitation-letter-source", source=source_of(contact)))
    phone = say(shown_phone(contact.phone)) if contact.phone else ""
    return (told.name, contact.name, phone, contact.email, address, f"{letter} {source}")


def source_of(contact: Representative) -> Text | str:
    """Say where a contact's personal data came from; by default, from an organiser."""
    return contact.source or Text("invitation-source-organiser")


def came(told: Told, account: Markup) -> Screen:
    """Ask whether the account that accepted an organiser invitation is the intended person."""
    text = Text.of("invitation-organiser-came", name=told.taker, account=account)
    number = told.invitation.id
    yes = Button(Text("invitation-organiser-confirm"), callbacks.ConfirmOrganiser(number))
    no = Button(Text("invitation-organiser-decline"), callbacks.DeclineOrganiser(number))
    return screen(text, buttons=[[yes], [no]])


def confirmed(told: Told) -> Screen:
    """Tell the organisers who has joined them and who invited that person."""
    text = Text.of("invitation-organiser-confirmed", name=told.taker, maker=told.maker)
    return screen(text, buttons=[[menu_button()]])


def declined_invitations(told: Told) -> Screen:
    """Confirm to the deciding organiser that the invitee was declined."""
    text = Text.of("invitation-organiser-declined", name=told.taker)
    return screen(text, buttons=[[menu_button()]])


def you_are_declined() -> Screen:
    """Tell an invitee that they were not confirmed as an organiser."""
    return screen(Text("invitation-you-are-declined"), buttons=[[ask_button()], [menu_button()]])


def own(told: Told) -> Text:
    return Text.of("kept-invitation", name=told.name or told.maker, what=line(told))


def desk_row(told: Told) -> Task:
    """Return the task to confirm or decline the person who accepted an organiser invitation."""
    text = Text.of("desk-organiser-came", name=told.taker)
    callback = callbacks.OpenInvitation(told.invitation.id)
    return Task(None, text, Button(Text("desk-open-organiser"), callback))


def greeting_arrivals(told: Told, shown: Screen, code: str) -> Screen:
    """Prepend who is inviting the visitor, and to what.

    A named contact also sees the source of their data and a button to erase it.
    """
    erase = (_erase(code),) if told.contact else ()
    rows = (*shown.buttons, erase) if erase else shown.buttons
    said = (*_invited(told), *_source(told.contact), *shown.paragraphs)
    return replace(shown, paragraphs=said, buttons=rows)


def _invited(told: Told) -> list[Text]:
    if told.organisation is None:
        return [Text.of("arrival-invited-organiser", maker=told.maker)]
    return [Text.of("arrival-invited", maker=told.maker, name=told.name)]


def _source(contact: Representative | None) -> list[Text]:
    """Disclose the source of data not obtained from the person themselves (152-FZ, art. 18)."""
    if contact is None:
        return []
    return [Text.of("arrival-source", name=contact.name, source=source_of(contact))]


def invitation_arrivals(told: Told, code: str) -> Screen:
    """Offer to accept an invitation; if it names a contact, ask whether that is the user."""
    if told.contact:
        return _is_it_you(told, told.contact, code)
    key = "arrival-accept" if told.organisation else "arrival-accept-organiser"
    accept = Button(Text(key), callbacks.Accept(code))
    return screen(*_invited(told), buttons=[[accept], [menu_button()]])


def _is_it_you(told: Told, contact: Representative, code: str) -> Screen:
    who = ", ".join(filter(None, (contact.name, contact.position)))
    phone = [_line("phone", shown_phone(contact.phone))] if contact.phone else []
    email = [_line("email", contact.email)] if contact.email else []
    source = Text.of("organisation-contact-source", source=source_of(contact))
    return screen(
        *_invited(told),
        Text.of("arrival-is-it-you", who=who),
        Text.of("lines", lines=(*phone, *email, source)),
        buttons=[
            [Button(Text("arrival-it-is-me"), callbacks.Accept(code))],
            [Button(Text("arrival-another"), callbacks.AcceptAsAnother(code))],
            [_erase(code)],
        ],
    )


def _line(label: str, value: object) -> Text:
    return Text.of("form-line", label=Text(f"label-{label}"), value=value)


def _erase(code: str) -> Button:
    return Button(Text("arrival-erase"), callbacks.AskToErase(code))


def sure_to_erase(contact: Representative, code: str) -> Screen:
    yes = Button(Text("arrival-erase-yes"), callbacks.Erase(code))
    return screen(Text.of("arrival-erase-sure", name=contact.name), buttons=[[yes]])


def erased() -> Screen:
    return screen(Text("arrival-erased"))


def contact_erased(name: str) -> Screen:
    """Tell the inviter that the organisation's contact has erased their data."""
    return screen(Text.of("arrival-contact-erased", name=name), buttons=[[menu_button()]])


def welcome(organisation: Organisation, *, votes_from: datetime | None) -> Screen:
    """Welcome an organisation's first representative.

    `votes_from` is when its proposed voting right starts automatically; None for an observer.
    """
    said = Text.of("arrival-welcome", name=organisation.particulars.short_name)
    waits = Text.of("admission-welcome-vote-waits", at=votes_from) if votes_from else None
    card = Button(Text("menu-organisation"), callbacks.OpenCard(organisation.id))
    return screen(
        said,
        waits or Text("admission-welcome-observes"),
        buttons=[[card, menu_button()], [ask_button()]],
    )


def vote_waits(organisation: Organisation, *, at: datetime) -> Screen:
    """Tell an invitee that a second organiser must approve them as the voting representative."""
    said = Text.of("arrival-vote-waits", name=organisation.particulars.short_name)
    return screen(said, waits(at), buttons=[[ask_button()], [menu_button()]])


def came_arrivals(organisation: Organisation, answers: dict[str, str]) -> Screen:
    """Tell the inviter who has joined the organisation."""
    text = Text.of(
        "arrival-came",
        basis=answers["basis"],
        name=answers["name"],
        position=answers["position"],
        organisation=organisation.particulars.short_name,
        phone=shown_phone(answers["phone"]),
    )
    return screen(text, buttons=[[menu_button()]])


def organiser_waits(told: Told) -> Screen:
    """Tell an invited organiser that the inviter has yet to confirm them."""
    text = Text.of("arrival-organiser-waits", maker=told.maker)
    return screen(text, buttons=[[menu_button()]])
