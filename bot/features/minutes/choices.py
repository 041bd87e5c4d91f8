"""Asks whether a new edition takes what has changed on people's cards and in action items.

Only the issuer knows whether a card was corrected, or its owner was promoted. So the issue form
shows each difference from the settled minutes, and takes none unless she says so.
"""

from __future__ import annotations

from bot.features.assembly.models import Meeting
from bot.features.minutes import forms
from bot.features.minutes.content import collect_present
from bot.features.minutes.models import Content
from bot.features.minutes.phrases import Phrases
from bot.features.minutes.printed import Corrections, find_basis, keep_printed
from bot.framework.forms.draft import Answers
from bot.framework.request import Request
from bot.framework.screen import Text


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
    pairs = zip(_list_credentials(phrases, kept), _list_credentials(phrases, taken), strict=True)
    lines = []
    for (name, old), (_name, new) in pairs:
        if old != new:
            lines.append(phrases.translate("minutes-card-differs", name=name, old=old, new=new))
    return list(dict.fromkeys(lines))


def _list_credentials(phrases: Phrases, content: Content) -> list[tuple[str | None, str]]:
    """Return (name, words) for each place beside a name; the words of an empty one are a dash."""
    credentials: list[tuple[str | None, str | None]] = []
    for attendee in filter(None, (each.attendee for each in content.attendance)):
        power = phrases.describe_power(attendee.power) if attendee.power else None
        credentials += [(attendee.name, attendee.position), (attendee.name, power)]
    for person in filter(None, (content.chair, content.secretary, *content.guests)):
        credentials += [(person.name, person.position), (person.name, person.organisation)]
    return [(name, words or "—") for name, words in credentials]


def _compare_assignments(phrases: Phrases, kept: Content, taken: Content) -> list[str]:
    old = [phrases.describe_assignment(each) for each in kept.assignments]
    new = [phrases.describe_assignment(each) for each in taken.assignments]
    lines = [
        phrases.translate("minutes-action-item-was", text=text) for text in old if text not in new
    ]
    return lines + [
        phrases.translate("minutes-action-item-is", text=text) for text in new if text not in old
    ]
