"""Asking another organisation to get in touch, as both sides see it."""

from __future__ import annotations

from bot.home.menu.views import menu_button
from bot.home.questions.views import ask_button
from bot.people.acquaintances.rules import Acquaintance
from bot.people.organisations.rules import Organisation, Representative
from bot.people.organisations.views import business_of
from bot.ui.feature import DeskRow
from bot.ui.presses import Press
from bot.ui.screen import Button, Screen, Tappable, Text, screen
from bot.ui.typed.contacts import shown_phone


class AskForContact(Press, tag="ya"):
    """Ask the people of a participant to get in touch."""

    organisation_id: int


class OpenRequest(Press, tag="yr"):
    """A request to one's own organisation, as it stands."""

    acquaintance_id: int


class GiveContact(Press, tag="yg"):
    """Let whoever asked have one's own name, telephone and e-mail address."""

    acquaintance_id: int


class NotNow(Press, tag="yn"):
    acquaintance_id: int


def ask_for_contact(organisation_id: int) -> Button:
    return Button(Text("acquaintance-ask"), AskForContact(organisation_id))


def out_of_reach() -> tuple[Text, Button]:
    """Say that the bot can write to nobody there, and who can help."""
    return Text("acquaintance-out-of-reach"), ask_button()


def standing(latest: Acquaintance, giver: Representative | None) -> Text:
    """Say on a participant's card what became of one's own request.

    `giver` is whoever gave their contact and still acts for the participant.
    """
    if giver:
        return Text.of("acquaintance-contact", at=latest.answered_at, **_contact(giver))
    if latest.is_made:
        key = "acquaintance-contact-gone"
    else:
        key = "acquaintance-not-now-since" if latest.answered_at else "acquaintance-asked-since"
    return Text.of(key, at=latest.asked_at)


def sent(acquaintance: Acquaintance) -> Screen:
    """Confirm a request to whoever made it."""
    text = Text.of("acquaintance-sent", organisation=acquaintance.asked)
    return screen(text, *_words(acquaintance), buttons=[[menu_button()]])


def request(acquaintance: Acquaintance, asking: Organisation, own: Representative) -> Screen:
    """Bring a request to one person, with what would go out by their press."""
    if not acquaintance.waits:
        return settled(acquaintance)
    head = Text.of(
        "acquaintance-request",
        organisation=acquaintance.asking,
        name=acquaintance.name,
        position=acquaintance.position,
    )
    goes = Text.of("acquaintance-what-goes", name=acquaintance.name, **_contact(own))
    return screen(
        head,
        *_words(acquaintance),
        *business_of(asking),
        goes,
        buttons=[[_give(acquaintance)], [_not_now(acquaintance)]],
    )


def settled(acquaintance: Acquaintance) -> Screen:
    """Show the people of a participant what became of a request to it."""
    if acquaintance.is_made:
        key, buttons = "acquaintance-given", [[menu_button()]]
    elif not acquaintance.holds:
        key, buttons = "acquaintance-over", [[menu_button()]]
    else:
        key, buttons = "acquaintance-declined", [[_give(acquaintance)], [menu_button()]]
    text = Text.of(key, organisation=acquaintance.asking, name=acquaintance.name)
    return screen(text, buttons=buttons)


def contact(acquaintance: Acquaintance, giver: Representative) -> Screen:
    """Bring the contact to whoever asked for it."""
    text = Text.of("acquaintance-got", organisation=acquaintance.asked, **_contact(giver))
    return screen(text, buttons=[[menu_button()]])


def not_now(acquaintance: Acquaintance) -> Screen:
    """Tell whoever asked that it is not the time."""
    text = Text.of("acquaintance-not-now-told", organisation=acquaintance.asked)
    return screen(text, buttons=[[ask_button()], [menu_button()]])


def not_heard(acquaintance: Acquaintance) -> Screen:
    """Tell whoever asked that the bot could not write to anybody there."""
    text = Text.of("acquaintance-not-heard", organisation=acquaintance.asked)
    return screen(text, buttons=[[ask_button()], [menu_button()]])


def waiting(acquaintance: Acquaintance) -> DeskRow:
    text = Text.of("acquaintance-waits", organisation=acquaintance.asking)
    return DeskRow(None, text, Button(Text("acquaintance-open"), OpenRequest(acquaintance.id)))


def own(acquaintance: Acquaintance, person_id: int) -> Text:
    """Say what a person asked or answered, for the file of what is kept about them."""
    key = "kept-contact-asked" if acquaintance.asker_id == person_id else "kept-contact-answered"
    return Text.of(
        key,
        asking=acquaintance.asking,
        asked=acquaintance.asked,
        asked_at=acquaintance.asked_at,
        words=acquaintance.words or Text("kept-no-words"),
    )


def _words(acquaintance: Acquaintance) -> list[Text]:
    words = acquaintance.words
    return [Text.of("acquaintance-words", words=words)] if words else []


def _contact(giver: Representative) -> dict[str, object]:
    return {
        "person": giver.name,
        "position": giver.position,
        "phone": shown_phone(giver.phone),
        "email": Tappable(giver.email),
    }


def _give(acquaintance: Acquaintance) -> Button:
    return Button(Text("acquaintance-give"), GiveContact(acquaintance.id))


def _not_now(acquaintance: Acquaintance) -> Button:
    return Button(Text("acquaintance-not-now"), NotNow(acquaintance.id))
