"""Asks in the issue form for the full names of those who sign the minutes, and remembers them.

Somebody may be known only as «Оля», or by a Telegram nickname. The issuer types the full name once.
It is stored beside the person's own name, which stays as it is, and only minutes, their screens and
the invitation in Word use it. A name that is not given is printed as a blank.
"""

from __future__ import annotations

from bot.features.minutes import forms
from bot.features.minutes.content import name_person
from bot.features.minutes.models import Content, Participant
from bot.framework.forms.engine import Answers, QuestionNeededError
from bot.framework.request import Request
from bot.lib.parsing.person_names import is_full_name
from bot.lib.refusal import Refusal


def list_unnamed(
    request: Request, content: Content, signer_id: int | None
) -> dict[str, Participant]:
    """Return the officers without a full name, by the key of the question that asks for it.

    Somebody with two offices is asked about once.
    """
    officers = {
        forms.SECRETARY_NAME: content.secretary or name_person(request, request.actor.id),
        forms.CHAIR_NAME: content.chair,
    }
    if signer_id:
        officers[forms.SIGNER_NAME] = name_person(request, signer_id)

    unnamed = {}
    seen_ids: set[int | None] = {None}
    for key, officer in officers.items():
        if officer and officer.person_id not in seen_ids:
            seen_ids.add(officer.person_id)
            if not is_full_name(officer.name):
                unnamed[key] = officer
    return unnamed


def describe_unnamed(unnamed: dict[str, Participant]) -> dict[str, str]:
    """Return the entries of the form's answers that say whose names are asked."""
    entries = {}
    for key, officer in unnamed.items():
        entries[forms.known_name_key(key)] = officer.name or ""
    if chair := unnamed.get(forms.CHAIR_NAME):
        entries[forms.NAMED_CHAIR] = str(chair.person_id)
    if signer := unnamed.get(forms.SIGNER_NAME):
        entries[forms.NAMED_SIGNER] = str(signer.person_id)
    return entries


def save_names(request: Request, content: Content, signer_id: int | None, answers: Answers) -> None:
    """Remember the full names that the issuer has typed.

    Raises:
        QuestionNeededError: If she chose another chair or signer, whose full name is not known.
    """
    unnamed = list_unnamed(request, content, signer_id)
    typed_names = {}  # by person id; "" if the question was skipped
    if forms.SIGNER_NAME in answers:  # the signer may have become the chair since
        typed_names[signer_id] = answers[forms.SIGNER_NAME]
    for key, officer in unnamed.items():
        if key in answers:
            typed_names[officer.person_id] = answers[key]

    not_asked = {}
    for key in (forms.CHAIR_NAME, forms.SIGNER_NAME):
        if key in unnamed and unnamed[key].person_id not in typed_names:
            not_asked[key] = unnamed[key]
    if not_asked:
        updates = {**describe_unnamed(not_asked), **dict.fromkeys(not_asked)}
        raise QuestionNeededError(Refusal("minutes-signer-needs-name"), updates)

    for officer in unnamed.values():
        name = typed_names.get(officer.person_id)
        if officer.person_id and name:
            request.store.people.set_full_name(officer.person_id, name)
            request.audit("full name saved", person=request.store.people.get(officer.person_id).ref)
