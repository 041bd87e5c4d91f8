"""The question of a form that asks who gets a role at a meeting."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace

from bot.meetings.scheduling_and_roles import rules
from bot.meetings.scheduling_and_roles.rules import MeetingRole, RoleCandidate
from bot.people.listings.services import find_or_add_person, find_other_holder
from bot.refusal import Refusal
from bot.ui.forms.callbacks import ChooseAnswer
from bot.ui.forms.engine import Draft, Form
from bot.ui.forms.services import open_form, show_step
from bot.ui.parsing.phone_and_email import parse_email
from bot.ui.request import Request
from bot.ui.screen import Button, Row, Screen, Table, Text

DRAFT_ROLE_KEY = "role"
"""The key under which the draft stores the role being assigned."""

MAX_PICKER_CANDIDATES = 8
PERSON_ID_PREFIX = "#"
PICKED_PERSON_PATTERN = re.compile(rf"{PERSON_ID_PREFIX}\d+")
"""The answer sent by a candidate's button: `#<person id>`."""


def start_person_picker(request: Request, form: Form, role: str, *, subject_id: int = 0) -> Screen:
    """Open a form that asks who gets `role`, listing everybody if they fit on one page."""
    question = open_form(request, form, subject_id=subject_id, initial={DRAFT_ROLE_KEY: role})
    people = request.store.meeting_roles.list_candidates()
    if len(people) <= MAX_PICKER_CANDIDATES:
        question = _show_candidates(request, people)
    return _with_guest_hint(question, role)


def _with_guest_hint(view: Screen, role: str) -> Screen:
    return view.append(Text("guest-how-to-add")) if role == MeetingRole.INVITED else view


def search_person_picker(request: Request, draft: Draft, answer: str) -> Screen | None:
    """Check a person picker's answer: show the people matching a typed name.

    The question then stays open. Returns None, accepting the answer, once a person is picked or
    a guest's name and email are typed.
    """
    if PICKED_PERSON_PATTERN.fullmatch(answer):
        return None
    role, people = (
        draft.initial_answers[DRAFT_ROLE_KEY],
        request.store.meeting_roles.list_candidates(),
    )
    if role == MeetingRole.INVITED and (guest := _split_name_and_email(answer)):
        holder = find_other_holder(request, *guest)
        if holder is None:
            return None
        view = _show_candidates(
            request, [rules.get_candidate(people, holder.id)], role_to_confirm=role
        )
        return view.prepend(Text("guest-address-known"))
    candidates = rules.search_candidates(people, answer, actor_id=request.actor.id)
    if len(candidates) == 1:
        return _show_candidates(request, candidates, role_to_confirm=role)
    return _with_guest_hint(_show_candidates(request, candidates), role)


def _show_candidates(
    request: Request, candidates: Sequence[RoleCandidate], *, role_to_confirm: str = ""
) -> Screen:
    draft = request.store.drafts.find_open(request.actor.id)
    if draft is None:
        raise Refusal("form-out-of-date")
    question = show_step(request, draft)
    if role_to_confirm:
        return confirm_candidate_screen(draft, candidates[0], role_to_confirm, question)
    return person_picker_screen(draft, candidates, question)


def get_picked_person(request: Request, draft: Draft) -> RoleCandidate:
    """Return the person chosen in a submitted picker, adding a new guest; refuse if erased."""
    answer = draft.answers["text"]
    if guest := _split_name_and_email(answer):
        person_id = find_or_add_person(request, *guest).id
    else:
        person_id = int(answer.removeprefix(PERSON_ID_PREFIX))
    return rules.get_candidate(request.store.meeting_roles.list_candidates(), person_id)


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


def _split_name_and_email(text: str) -> tuple[str, str] | None:
    """Split a line such as «Анна Орлова <a@example.org>»; None if it has no "@".

    Raises:
        Refusal: If the address is not valid, or there is no name.
    """
    words = re.split(r"[\s,;<>()]+", text)
    addresses = [word for word in words if "@" in word]
    if not addresses:
        return None
    email = parse_email(" ".join(addresses))
    name = " ".join(word for word in words if "@" not in word).strip(" -–—:")
    if not name:
        raise Refusal("guest-needs-name", email=email)
    return name, email
