"""Screens for organisers, secretaries and guests, and the person picker."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace

from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.staff.rules import GIVEN, Organiser, RoleHolder, Somebody
from bot.ui.forms.engine import Draft
from bot.ui.forms.views import Answer
from bot.ui.pagination import numbered
from bot.ui.screen import PAGE_SIZE, Button, Screen, Text, screen

MARK = "#"


def organisers(found: Sequence[Organiser], appointed: int) -> Screen:
    """List the organisers; `pending_count` more are appointed but have not signed in."""
    lines = tuple(Text.of("organisers-line", name=o.name, since=o.since.date()) for o in found)
    waiting = [Text.of("organisers-appointed", count=appointed)] if appointed else []
    invite = Button(Text("organisers-invite"), callbacks.InviteOrganiser())
    down = Button(Text("organisers-step-down"), callbacks.AskToStepDown())
    return screen(
        Text.of("organisers-list", lines=lines),
        *waiting,
        Text("organisers-how"),
        buttons=[[invite], [roles_button()], [down], [menu_button()]],
    )


def sure_to_step_down() -> Screen:
    yes = Button(Text("organisers-step-down-yes"), callbacks.StepDown())
    return screen(Text("organisers-step-down-sure"), buttons=[[yes], [menu_button()]])


def stepped_down() -> Screen:
    return screen(Text("organisers-stepped-down"), buttons=[[menu_button()]])


def colleague_left(name: str) -> Screen:
    return screen(Text.of("organisers-colleague-left", name=name))


PICKED = re.compile(rf"{MARK}\d+")
"""The answer sent by a person picker's button: `#<person id>`."""


def roles_button() -> Button:
    return Button(Text("roles-button"), callbacks.ListRoles())


def roles(holders: Sequence[RoleHolder]) -> Screen:
    """Describe the secretary and guest roles, list their holders and offer to grant them."""
    about = tuple(Text(f"roles-about-{role}") for role in GIVEN)
    callbacks_ = [
        callbacks.OpenHolder(each.person_id, callbacks.Given(each.role)) for each in holders
    ]
    said, rows = numbered([_holder(each) for each in holders], callbacks_, first=1)
    give = [
        [Button(Text(f"roles-give-{role}"), callbacks.GiveRole(role))] for role in callbacks.Given
    ]
    return screen(
        Text.of("roles-list", lines=about),
        said if holders else Text("roles-none"),
        buttons=[*rows, *give, [menu_button()]],
    )


def _holder(one: RoleHolder) -> Text:
    day = one.since.date()
    return Text.of("roles-line", name=one.name, role=Text(f"role-{one.role}"), since=day)


def holder(person: Somebody, role: callbacks.Given) -> Screen:
    take = Button(Text("roles-take"), callbacks.TakeRole(person.person_id, role))
    said = Text.of("roles-holder", name=named(person), role=Text(f"role-{role}"))
    return screen(said, buttons=[[take], [Button(Text("form-back"), callbacks.ListRoles())]])


def named(person: Somebody) -> Text:
    """Return a person's name, with their organisation if they have one."""
    if not person.organisation:
        return Text.of("as-is", text=person.name)
    return Text.of("roles-person", name=person.name, organisation=person.organisation)


def choose(draft: Draft, found: Sequence[Somebody], asked: Screen) -> Screen:
    """Put the first PAGE_SIZE candidates, with numbered buttons, above a form's question."""
    callbacks = [_pick(draft, person) for person in found[:PAGE_SIZE]]
    lines, rows = numbered([named(person) for person in found[:PAGE_SIZE]], callbacks, first=1)
    many = [Text.of("roles-choose-among", count=len(found))] if len(found) > PAGE_SIZE else []
    said = (*many, lines) if found else (Text("roles-nobody-found"),)
    return replace(
        asked,
        paragraphs=(*said, *asked.paragraphs),
        buttons=(*map(tuple, rows), *asked.buttons),
    )


def sure(draft: Draft, person: Somebody, role: str, asked: Screen) -> Screen:
    """Replace a form's question with one that confirms giving `role` to the only match."""
    said = Text.of("roles-sure", name=named(person), role=Text(f"role-{role}"))
    yes = Button(Text("roles-yes"), _pick(draft, person))
    return replace(asked, paragraphs=(said,), buttons=((yes,), *asked.buttons))


def _pick(draft: Draft, person: Somebody) -> Answer:
    return Answer(draft.version, f"{MARK}{person.person_id}")


def given(role: callbacks.Given) -> Screen:
    """Return the notice that tells a person their new role and what it allows."""
    said = Text.of("roles-given", role=Text(f"role-{role}"), about=Text(f"roles-about-{role}"))
    return screen(said, buttons=[[menu_button()]])


def taken(role: callbacks.Given) -> Screen:
    return screen(Text.of("roles-taken", role=Text(f"role-{role}")), buttons=[[menu_button()]])


def colleague(key: str, name: str, role: callbacks.Given, *, by: str) -> Screen:
    """Return the notice to other organisers that `name` was granted a role or lost it."""
    said = Text.of(key, name=name, role=Text(f"role-{role}"), by=by)
    return screen(said, buttons=[[roles_button()]])
