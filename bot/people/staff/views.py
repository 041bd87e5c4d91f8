"""Screens for organisers, secretaries and guests, and the person picker."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace

from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.staff.rules import Organiser, RoleCandidate, RoleHolder
from bot.ui.forms.callbacks import ChooseAnswer
from bot.ui.forms.engine import Draft
from bot.ui.screen import (
    Button,
    Facts,
    Heading,
    Row,
    Screen,
    Table,
    Text,
    screen,
)

MAX_PICKER_CANDIDATES = 8
PERSON_ID_PREFIX = "#"
PICKED_PERSON_PATTERN = re.compile(rf"{PERSON_ID_PREFIX}\d+")
"""The answer sent by a person picker's button: `#<person id>`."""


def organisers_screen(organisers: Sequence[Organiser], pending_count: int) -> Screen:
    """List the organisers; `pending_count` more are appointed but have not signed in."""
    invite = Button(Text("organisers-invite"), callbacks.InviteOrganiser())
    step_down = Button(Text("organisers-step-down"), callbacks.AskToStepDown())
    return screen(
        Heading(Text("menu-organisers")),
        Table(
            organisers,
            lambda person: Row(
                Text.of("organisers-line", name=person.name, since=person.since.date())
            ),
        ),
        Text.of("organisers-appointed", count=pending_count) if pending_count else None,
        buttons=[
            invite.as_primary(),
            role_holders_button().as_section(),
            step_down.as_destructive() if len(organisers) > 1 else None,
            menu_button(),
        ],
        source=callbacks.ShowOrganisers(),
    )


def confirm_step_down_screen() -> Screen:
    yes = Button(Text("organisers-step-down-yes"), callbacks.StepDown())
    heading = Heading(Text("organisers-step-down-sure"))
    text = Text("organisers-step-down-sure-note")
    return screen(heading, text, buttons=[yes.as_destructive(), menu_button()])


def stepped_down_receipt() -> Screen:
    return screen(Text("organisers-stepped-down"), buttons=[menu_button()])


def role_holders_button() -> Button:
    return Button(Text("roles-button"), callbacks.ShowRoleHolders())


def role_holders_screen(holders: Sequence[RoleHolder]) -> Screen:
    """Describe the secretary and guest roles, list their holders and offer to grant them."""
    grant = [
        Button(Text(f"roles-give-{role}"), callbacks.StartGrantingRole(role))
        for role in callbacks.GrantableRole
    ]
    return screen(
        Heading(Text("roles-button")),
        *(Text(f"roles-about-{role}") for role in callbacks.GrantableRole),
        Table(holders, _role_holder_row) if holders else Text("roles-none"),
        buttons=[*grant, Button(Text("form-back"), callbacks.ShowOrganisers()).as_back()],
        source=callbacks.ShowRoleHolders(),
    )


def _role_holder_row(holder: RoleHolder) -> Row:
    role = callbacks.GrantableRole(holder.role)
    line = Text.of(
        "roles-line", name=holder.name, role=Text(f"role-{role}"), since=holder.since.date()
    )
    revoke = Button(Text("roles-take"), callbacks.RevokeRole(holder.person_id, role))
    return Row(line, buttons=[revoke.as_destructive()])


def candidate_label(person: RoleCandidate) -> Text:
    """Return a person's name, with their organisation if they have one."""
    if not person.organisation:
        return Text.of("as-is", text=person.name)
    return Text.of("roles-person", name=person.name, organisation=person.organisation)


def person_picker_screen(
    draft: Draft, candidates: Sequence[RoleCandidate], question: Screen
) -> Screen:
    """Add the first few candidates to a form's question."""
    if not candidates:
        return question.prepend(Text("roles-nobody-found"))
    table = Table(
        candidates[:MAX_PICKER_CANDIDATES],
        lambda person: Row(candidate_label(person), link=_pick_callback(draft, person)),
    )
    picker = question.append(table)
    if len(candidates) > MAX_PICKER_CANDIDATES:
        return picker.prepend(Text.of("roles-choose-among", count=len(candidates)))
    return picker


def confirm_candidate_screen(
    draft: Draft, person: RoleCandidate, role: str, question: Screen
) -> Screen:
    """Replace a form's question with one that confirms giving `role` to the only match."""
    text = Text.of("roles-sure", name=candidate_label(person), role=Text(f"role-{role}"))
    yes = Button(Text("roles-yes"), _pick_callback(draft, person)).as_primary()
    return replace(question, blocks=(text,), buttons=(yes, *question.buttons))


def _pick_callback(draft: Draft, person: RoleCandidate) -> ChooseAnswer:
    return ChooseAnswer(draft.version, f"{PERSON_ID_PREFIX}{person.person_id}")


def role_granted_notice(role: callbacks.GrantableRole) -> Screen:
    """Return the notice that tells a person their new role and what it allows."""
    heading = Heading(Text.of("roles-given", role=Text(f"role-{role}")))
    return screen(heading, Text(f"roles-about-{role}"), buttons=[menu_button()])


def role_change_notice(change: Text, organiser_name: str | None) -> Screen:
    """Tell the other organisers who granted or revoked a role."""
    author = Facts({"roles-changed-by": organiser_name})
    return screen(Heading(change), author, buttons=[role_holders_button()])


def organiser_appointed_notice() -> Screen:
    """Tell a person that they are now an organiser."""
    return Screen((Text("start-organiser"),))
