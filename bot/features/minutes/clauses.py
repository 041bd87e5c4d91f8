"""Numbers the resolutions of minutes, so that a clause keeps its number in later editions."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from bot.features.assembly.models import Moment
from bot.features.decisions.typed import list_typed, match_resolutions
from bot.features.minutes.models import Content, MinutedItem, Resolution
from bot.features.minutes.wording import is_resolution


def add_resolutions(
    content: Content, previous: Content | None, final_texts: Mapping[str, str]
) -> Content:
    """Return the content with the numbered resolutions of each section.

    What was typed under "Decided" gives resolutions only if its own moment had a quorum.

    Args:
        previous: The last edition.
        final_texts: The signed words of the typed resolutions that are final, by clause.
    """
    last_edition = content
    earlier_sections = {}
    if previous and previous.has_clauses:
        last_edition = previous
        earlier_sections = {section.item.id: section for section in previous.sections}

    sections = []
    for section in content.sections:
        earlier = earlier_sections.get(section.item.id, MinutedItem(section.item))
        lines = list_typed(section.item)
        clauses = match_resolutions(
            earlier.typed_texts, _filter_printed(lines, last_edition, earlier)
        )
        away = [content.list_away_ids(moment) for _text, moment in lines]
        typed = _list_typed(content.filter_quorate(lines), clauses, away, earlier, final_texts)
        resolutions = _add_voted(content, section, earlier, typed)
        sections.append(_number_new(section, resolutions, earlier))
    return replace(content, sections=tuple(sections))


def _filter_printed(
    lines: Sequence[tuple[str, Moment]], last_edition: Content, earlier: MinutedItem
) -> dict[int, str]:
    """Return, by their places, the lines that may be clauses of the last edition.

    A line that has gained its quorum since then is a new resolution, not a rewording of another.
    One with a clause's very words is that clause, even if its hall has been corrected.
    """
    quorate = last_edition.filter_quorate(lines)
    unmatched = set(earlier.typed_texts.values()) - set(quorate.values())
    return {
        place: text
        for place, (text, _moment) in enumerate(lines)
        if place in quorate or text in unmatched
    }


def get_inquorate_notes(
    content: Content, section: MinutedItem, *, without: Collection[int] = ()
) -> str:
    """Return the lines under an item's "Decided" that are no decisions, for lack of a quorum.

    Args:
        without: The places of the resolutions to leave out.
    """
    if not (section.typed_texts or without):
        return section.item.decided.strip()
    notes = []
    for place, (text, moment) in enumerate(list_typed(section.item)):
        if place not in without and not content.has_quorum_at(moment):
            notes.append(text)
    return "\n".join(notes)


def list_resolutions(content: Content) -> list[tuple[MinutedItem, Resolution]]:
    """Return all that an edition resolves.

    An edition in format 1 has no clauses, so its resolutions get the numbers of their items.
    """
    pairs = []
    for section in content.sections:
        resolutions = list(section.resolutions)
        if not content.has_clauses:
            resolutions = _list_unnumbered(section)
        pairs += [(section, resolution) for resolution in resolutions]
    return pairs


def _list_unnumbered(section: MinutedItem) -> list[Resolution]:
    number = str(section.item.number)
    resolutions = []
    for result in section.results:
        if is_resolution(result):
            resolutions.append(Resolution(number, result.ballot.id))
    if section.item.decided:
        resolutions.append(Resolution(number, text=section.item.decided))
    return resolutions


def _add_voted(
    content: Content, section: MinutedItem, earlier: MinutedItem, typed: list[Resolution]
) -> list[Resolution]:
    """Put what each ballot adopted after what was typed before it. A new one has no number yet."""
    clauses = {resolution.ballot_id: resolution.clause for resolution in earlier.resolutions}
    lines = section.item.decided.splitlines()
    resolutions = []
    placed_count = 0
    for result in section.results:
        ballot = result.ballot
        at_opening = replace(section.item, decided="\n".join(lines[: ballot.decided_line_count]))
        typed_count = len(content.filter_quorate(list_typed(at_opening)))
        for resolution in typed[placed_count:typed_count]:
            resolutions.append(replace(resolution, next_ballot_id=ballot.id))
            placed_count += 1
        if is_resolution(result):
            resolutions.append(Resolution(clauses.get(ballot.id, ""), ballot.id))
    return resolutions + typed[placed_count:]


def _list_typed(
    texts: Mapping[int, str],
    clauses: Mapping[int, str],
    away: Sequence[tuple[int, ...]],
    earlier: MinutedItem,
    final_texts: Mapping[str, str],
) -> list[Resolution]:
    """Return the typed resolutions. One that is new has no number yet.

    Args:
        texts: Their words, by their place in the notes.
        clauses: The numbers that the earlier edition gave them, by the same places.
        away: Who missed each, by the same places.
    """
    unplaced_finals = dict(final_texts)
    resolutions = []
    for place, text in texts.items():
        clause = clauses.get(place, "")
        signed_text = unplaced_finals.pop(clause, text)
        resolution = Resolution(clause, text=signed_text, away_ids=away[place])
        if text != signed_text:
            resolution = replace(resolution, correction=text)
        resolutions.append(resolution)

    # No edit of the notes or of the attendance can take a final resolution out of the minutes.
    for resolution in earlier.resolutions:
        if resolution.clause in unplaced_finals:
            resolutions.append(replace(resolution, next_ballot_id=None))
    return resolutions


def _number_new(
    section: MinutedItem, resolutions: Sequence[Resolution], earlier: MinutedItem
) -> MinutedItem:
    """Return the section with these resolutions, giving the new ones the next unused numbers.

    The item keeps its number too, although an absentee vote may have lost a question before it.
    """
    item = replace(section.item, number=earlier.item.number)
    last_clause = earlier.last_clause
    numbered = []
    for resolution in resolutions:
        if resolution.clause:
            numbered.append(resolution)
        else:
            last_clause += 1
            numbered.append(replace(resolution, clause=f"{item.number}.{last_clause}"))
    return replace(section, item=item, resolutions=tuple(numbered), last_clause=last_clause)
