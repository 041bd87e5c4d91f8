"""Asks whether a new edition takes what has changed on people's cards and in action items.

Only the issuer knows whether a card was corrected, or its owner was promoted. So the issue form
shows each difference from the settled minutes, and takes none unless she says so.
"""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly.models import Meeting
from bot.features.minutes import forms
from bot.features.minutes.content import collect_present
from bot.features.minutes.models import Content, Participant
from bot.features.minutes.phrases import Phrases
from bot.features.minutes.printed import Corrections, find_basis, keep_printed
from bot.framework.forms.engine import Answers
from bot.framework.request import Request
from bot.framework.screen import Text
from bot.lib.parsing.text import join_filled


def read_corrections(answers: Answers) -> Corrections:
    """Return what the issuer has chosen."""
    cards = answers.get(forms.CARDS)
    return Corrections(
        takes_cards=cards == forms.TAKE if cards else None,
        takes_action_items=answers.get(forms.ACTION_ITEMS) == forms.TAKE,
    )


def list_differences(
    request: Request, meeting: Meeting, previous: Content | None
) -> dict[str, list[str]]:
    """Return a line for each difference, by the key of the question that offers to take it."""
    basis = find_basis(request, meeting.id, previous)
    if basis is None:
        return {}
    present = collect_present(request, meeting, previous)
    kept = keep_printed(request, meeting.id, present, basis, Corrections(takes_cards=False))
    everything = Corrections(takes_cards=True, takes_action_items=True)
    taken = keep_printed(request, meeting.id, present, basis, everything)
    phrases = Phrases(kept, request.language)
    return {
        forms.CARDS: _compare_people(phrases, kept, taken),
        forms.ACTION_ITEMS: _compare_assignments(phrases, kept, taken),
    }


def describe_taken(
    request: Request, meeting: Meeting, previous: Content | None, answers: Answers
) -> list[Text]:
    """Return the review's lines with the differences that the issuer has chosen to take."""
    taken_keys = [key for key in forms.CHOICE_KEYS if answers.get(key) == forms.TAKE]
    if not taken_keys:
        return []
    differences = list_differences(request, meeting, previous)
    return [Text.of("as-is", text=line) for key in taken_keys for line in differences[key]]


def _compare_people(phrases: Phrases, kept: Content, taken: Content) -> list[str]:
    """Compare two contents that have the same people in the same places."""
    lines = []
    for (name, old), (_name, new) in zip(
        _describe_people(phrases, kept), _describe_people(phrases, taken), strict=True
    ):
        if old != new:
            lines.append(phrases.translate("minutes-card-differs", name=name, old=old, new=new))
    return list(dict.fromkeys(lines))


def _describe_people(phrases: Phrases, content: Content) -> list[tuple[str | None, str]]:
    """Return each printed name with what stands beside it."""
    described = []
    for each in content.attendance:
        if each.attendee:
            described.append(_describe(phrases, replace(each.attendee, organisation=each.name)))
    for person in filter(None, (content.chair, content.secretary, *content.guests)):
        described.append(_describe(phrases, replace(person, power=None)))
    return described


def _describe(phrases: Phrases, person: Participant) -> tuple[str | None, str]:
    power = phrases.describe_power(person.power) if person.power else None
    return person.name, join_filled(", ", (person.position, person.organisation, power)) or "—"


def _compare_assignments(phrases: Phrases, kept: Content, taken: Content) -> list[str]:
    old = [phrases.describe_assignment(each) for each in kept.assignments]
    new = [phrases.describe_assignment(each) for each in taken.assignments]
    lines = [
        phrases.translate("minutes-action-item-was", text=text) for text in old if text not in new
    ]
    return lines + [
        phrases.translate("minutes-action-item-is", text=text) for text in new if text not in old
    ]
