"""Asks in the issue form for the full names of those who sign the minutes, and remembers them.

Somebody may be known only as «Оля», or by a Telegram nickname. The issuer types the full name once.
It is stored beside the person's own name, which stays as it is, and only minutes, their screens and
the invitation in Word use it. A name that is not given is printed as a blank.
"""

from __future__ import annotations

from dataclasses import replace

from bot.features.minutes import forms
from bot.features.minutes.content import name_person
from bot.features.minutes.models import Content, Participant
from bot.framework.forms.draft import Answers
from bot.framework.request import Request
from bot.lib.parsing.person_names import is_full_name


def _list_unnamed(request: Request, content: Content, answers: Answers) -> dict[str, Participant]:
    """Return the officers without a full name, by the key of the question that asks for it.

    Somebody with two offices is asked about once.
    """
    officers = {forms.SECRETARY_NAME: content.secretary}
    if forms.CHAIR in answers:
        officers[forms.CHAIR_NAME] = content.chair
    if signer_id := forms.read_person_id(answers, forms.SIGNER):
        officers[forms.SIGNER_NAME] = name_person(request, signer_id)

    unnamed = {}
    seen_ids: set[int | None] = {None}
    for key, officer in officers.items():
        if officer and officer.person_id not in seen_ids:
            seen_ids.add(officer.person_id)
            if not is_full_name(officer.name):
                unnamed[key] = officer
    return unnamed


def ask_for_names(request: Request, content: Content, answers: Answers) -> dict[str, str | None]:
    """Return the changes to the answers that ask for each missing name.

    A typed name stays with its person, whatever office they now have.
    """
    typed_names = forms.list_typed_names(answers)
    updates: dict[str, str | None] = {}
    for key in forms.NAME_KEYS:
        updates |= dict.fromkeys([key, forms.named_person_key(key), forms.known_name_key(key)])
    for key, officer in _list_unnamed(request, content, answers).items():
        person = str(officer.person_id)
        updates[key] = typed_names.get(person)
        updates[forms.named_person_key(key)] = person
        updates[forms.known_name_key(key)] = officer.name
    return updates


def with_typed_name(officer: Participant | None, answers: Answers) -> Participant | None:
    """Return an officer under the full name that the draft has for them, if it has one."""
    if officer is None:
        return None
    typed_name = forms.list_typed_names(answers).get(str(officer.person_id))
    return replace(officer, name=typed_name or officer.name)


def save_names(request: Request, content: Content, answers: Answers) -> dict[int, str]:
    """Remember the full names that the issuer has typed, and return them by person id."""
    names = {}
    for key, officer in _list_unnamed(request, content, answers).items():
        if officer.person_id and answers.get(key):
            request.store.people.set_full_name(officer.person_id, answers[key])
            request.audit("full name saved", person=request.store.people.get(officer.person_id).ref)
            names[officer.person_id] = answers[key]
    return names
