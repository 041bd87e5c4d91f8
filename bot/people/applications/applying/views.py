"""The way in: register an organisation, or join one that is known."""

from __future__ import annotations

from dataclasses import replace

from bot.home.menu.views import menu_button
from bot.people.organisations.rules import Organisation
from bot.ui.forms.engine import Draft
from bot.ui.forms.views import delete_button, resume_button
from bot.ui.presses import Press
from bot.ui.screen import Button, Screen, Text, screen


class Apply(Press, tag="aa"):
    """Register an organisation; where that form is open already, it goes on."""


class ApplyForAnother(Press, tag="an"):
    """Register one more organisation, by somebody who acts for one already."""


class AskToJoin(Press, tag="aj"):
    organisation_id: int


class Claim(Press, tag="ax"):
    """Apply for an organisation that somebody else represents: organisers decide whose it is."""

    organisation_id: int


def already_known(organisation: Organisation) -> Screen:
    """Say that the ИНН is in the register, and offer to join that organisation or to claim it."""
    join = Button(Text("application-join"), AskToJoin(organisation.id))
    claim = Button(Text("application-claim"), Claim(organisation.id))
    other = Button(Text("application-other-inn"), Apply())
    text = Text.of("application-known", inn=organisation.particulars.inn)
    return screen(text, buttons=[[join], [claim], [other], [menu_button()]])


def acts_already(card: Screen) -> Screen:
    """Show the card of whoever acts for an organisation: it leads to another one."""
    return replace(card, paragraphs=(Text("application-you-act"), *card.paragraphs))


def another_button() -> Button:
    return Button(Text("application-another"), ApplyForAnother())


def draft_waits(draft: Draft) -> Screen:
    """Remind somebody of what they began and did not send."""
    text = Text.of("application-draft-waits", form=Text(f"form-name-{draft.form}"))
    return screen(text, buttons=[[resume_button(draft), delete_button(draft)]])
