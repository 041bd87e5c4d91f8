"""A person's copy of their own data, its erasure, and erasure by staff."""

from __future__ import annotations

from bot.features.home.views import menu_button
from bot.features.people import callbacks
from bot.features.people.listings import views as listing_views
from bot.features.people.models import KnownPerson, Person
from bot.features.people.privacy.export import build_export
from bot.features.people.privacy.findings import check_button
from bot.features.people.privacy.services import erase_person, list_naming_organisations
from bot.framework.confirmation import Confirmation
from bot.framework.feature import CommandPlace
from bot.framework.permissions import Permission
from bot.framework.phones import contact_text
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Avatar,
    Block,
    Button,
    Callout,
    ChatOnly,
    Closing,
    Folded,
    Heading,
    Row,
    Screen,
    Table,
    Text,
    screen,
)
from bot.lib.refusal import Refusal

routes = Routes(Permission.USE_OWN_DATA, section=callbacks.ShowEverybody)


def _is_last_organiser(request: Request) -> bool:
    return request.store.organisers.list_ids() == [request.actor.id]


@routes.page(
    callbacks.ShowMyData,
    path="/my-data",
    command="mydata",
    command_place=CommandPlace(94),
    is_download=True,
)
def export_my_data(request: Request) -> Screen:
    buttons = []
    if not _is_last_organiser(request):
        buttons.append(Button(Text("mydata-erase"), callbacks.AskToEraseMyData()).as_destructive())
    buttons.append(menu_button())
    heading = Heading(Text("mydata"), summary=Text("mydata-body"))
    return screen(heading, build_export(request), buttons=buttons)


def _warn_of_contact_lines(request: Request, person: Person) -> list[Text]:
    """Say which contacts for partners an erasure clears. Only participants may read them."""
    warnings = []
    for organisation in list_naming_organisations(request, person):
        warning = Text.of("erase-contact-goes", organisation=organisation.name)
        if request.has_permission(Permission.READ):
            line = contact_text(organisation.details.partner_contact)
            warning = Text.of("erase-contact-quoted", organisation=organisation.name, line=line)
        warnings.append(warning)
    return warnings


@routes.page(callbacks.AskToEraseMyData, command="forget", command_place=CommandPlace(95))
def ask_to_erase_my_data(request: Request) -> Screen:
    if _is_last_organiser(request):
        return screen(Text("erase-last-organiser"), buttons=[menu_button()])
    return screen(
        Heading(Text("erase-sure"), summary=Text("erase-is-final")),
        Text("erase-what-goes"),
        *_warn_of_contact_lines(request, request.store.people.get(request.actor.id)),
        Folded(Text("data-what-remains")),
        buttons=[
            Button(Text("erase-yes"), callbacks.EraseMyData()).as_confirmation(),
            menu_button(),
        ],
    )


@routes.button(callbacks.EraseMyData, refresh=ask_to_erase_my_data)
def erase_my_data(request: Request) -> Screen:
    if _is_last_organiser(request):
        raise Refusal("erase-last-organiser")
    notes = erase_person(request, request.store.people.get(request.actor.id))
    return screen(Heading(Text("erase-done")), *notes, Text("erase-done-note"))


def _list_others(request: Request) -> list[KnownPerson]:
    """List everybody but the user, so that the last organiser cannot erase themselves here."""
    known = request.store.privacy.list_known()
    return [person for person in known if person.id != request.actor.id]


def _describe(person: KnownPerson) -> Text:
    if person.organisation is None:
        return Text.of("erase-person-unlisted", at=person.created_at, email=person.email)
    key = "erase-person-listed" if person.is_listed else "erase-person-former"
    return Text.of(key, organisation=person.organisation, email=person.email)


@routes.page(
    callbacks.ShowEverybody,
    permission=Permission.MANAGE,
    path="/personal-data",
    setting=("erase-everybody", 95),
)
def show_everybody(request: Request) -> Screen:
    """List all whose data is stored, also those who have no card, such as applicants."""

    def to_row(person: KnownPerson) -> Row:
        erase = Button(Text("erase-button"), callbacks.ErasePerson(person.id)).as_destructive()
        avatar = Avatar(person.name)
        return Row(
            listing_views.title(person),
            [_describe(person)],
            buttons=[erase],
            lead=avatar,
            chat_link=erase.callback,
        )

    people = _list_others(request)
    blocks: list[Block] = [Heading(Text("erase-everybody"), summary=Text("erase-everybody-note"))]
    if check := check_button(request):
        blocks.append(Callout("warning", Text("erase-check-task"), buttons=[check]))
    if people:
        blocks.append(Table(people, to_row, search=Text("directory-search-people")))
        blocks.append(ChatOnly(Closing(Text("erase-whose"))))
    else:
        blocks.append(Callout("neutral", Text("erase-everybody-none")))
    return screen(*blocks, buttons=[menu_button()], source=callbacks.ShowEverybody())


def warn_of_erasure(request: Request, person: Person) -> Confirmation:
    others = {other.id: other for other in _list_others(request)}
    known = others.get(person.id)
    if known is None:
        raise Refusal("erase-nothing-left")
    question = Heading(
        Text.of("erase-person-sure", name=listing_views.title(known)),
        summary=Text("erase-is-final"),
    )
    return Confirmation(
        [
            question,
            _describe(known),
            Text("erase-what-goes"),
            *_warn_of_contact_lines(request, person),
            Folded(Text("data-what-remains")),
        ],
        Text("erase-yes"),
    )


@routes.button(
    callbacks.ErasePerson,
    permission=Permission.MANAGE,
    refresh=show_everybody,
    confirm=warn_of_erasure,
)
def erase_other_person(request: Request, person: Person) -> Screen:
    notes = erase_person(request, person)
    return show_everybody(request).prepend(*notes).prepend(Text("erase-person-done"))


FEATURE = routes.feature()
