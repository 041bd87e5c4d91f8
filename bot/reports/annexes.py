"""Annexes of the minutes: action items, the attendance sheet and roll-call votes."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence

from bot.reports.docx_model import Column, Paragraph, Part, Strong, Style, Table, paragraph, table
from bot.reports.layout import assignments, file, held, present_row, signature
from bot.reports.models import Annex, Item, Minutes, NamedVote, Present, Resolution, Say


def annexes(told: Minutes, say: Say) -> Iterator[Part]:
    """Yield the heading and content of each annex, each starting on a new page."""
    whose = say("paper-annex-of", number=told.number or 0, day=told.held_on)
    for number, annex in enumerate(told.annexes, 1):
        yield paragraph(f"{say('paper-annex', number=number)}\n{whose}", style=Style.ANNEX)
        yield paragraph(say(f"minutes-annex-{annex}"), style=Style.TITLE)
        yield from _WRITTEN[annex](told, say)


def attendance_sheet(told: Minutes, say: Say) -> bytes:
    """Return a DOCX file listing the attendees, with a column for their signatures."""
    return file(told, say("paper-attendance"), (_when(told, say), *_attendance(told, say)), say)


def votes_by_name(told: Minutes, say: Say) -> bytes:
    """Return a DOCX file showing how each organisation voted in every non-secret ballot."""
    return file(told, say("paper-by-name"), (_when(told, say), *_votes(told, say)), say)


def _when(told: Minutes, say: Say) -> Paragraph:
    return paragraph("\n".join(filter(None, (held(told, say), told.place))), style=Style.SUBTITLE)


def _duties(told: Minutes, say: Say) -> Iterator[Part]:
    yield assignments(told.assignments, say)


def _attendance(told: Minutes, say: Say) -> Iterator[Part]:
    yield from _signing(say("paper-voting"), [one for one in told.present if one.votes], say)
    yield from _signing(say("paper-invited"), [one for one in told.present if not one.votes], say)
    yield signature(say("paper-secretary"), told.secretary)


def _votes(told: Minutes, say: Say) -> Iterator[Part]:
    for item in told.items:
        yield from _voted(item, say)
    for person in told.counting:
        yield signature(say("paper-counts"), person)
    if not told.counting:
        yield signature(say("paper-secretary"), told.secretary)


_WRITTEN: dict[Annex, Callable[[Minutes, Say], Iterator[Part]]] = {
    Annex.DUTIES: _duties,
    Annex.ATTENDANCE: _attendance,
    Annex.VOTES: _votes,
}


def _signing(title: str, found: Sequence[Present], say: Say) -> Iterator[Part]:
    if not found:
        return
    columns = (
        Column(say("paper-column-number"), 6),
        Column(say("paper-column-organisation"), 27),
        Column(say("paper-column-person"), 26, is_filled_by_hand=True),
        Column(say("paper-column-authority"), 23, is_filled_by_hand=True),
        Column(say("paper-column-signature"), 18, is_filled_by_hand=True),
    )
    yield paragraph(title, style=Style.PART)
    yield table(columns, [(*present_row(at, one, say), "") for at, one in enumerate(found, 1)])


def _voted(item: Item, say: Say) -> Iterator[Part]:
    told = [one for one in item.resolved if one.by_name]
    if told:
        yield paragraph(f"{item.number}. {item.title}", style=Style.PART)
    for one in told:
        yield paragraph(Strong(one.text), f" {one.outcome}", is_bound=True)
        yield _choices(one, say)


def _choices(one: Resolution, say: Say) -> Table:
    columns = (
        Column(say("paper-column-choice"), 24),
        Column(say("paper-column-count"), 10),
        Column(say("paper-column-organisations"), 66),
    )
    choices = dict.fromkeys(
        [*(choice for choice, _ in one.tallies), *(v.choice for v in one.by_name)]
    )
    found = {choice: [v for v in one.by_name if v.choice == choice] for choice in choices}
    silent = found.pop("", [])
    rows = [(choice, str(len(votes)), _names(votes)) for choice, votes in found.items()]
    for key, was_there in (("paper-not-voted", True), ("paper-absent", False)):
        if those := [v for v in silent if v.was_there is was_there]:
            rows.append((say(key), str(len(those)), _names(those)))
    return table(columns, rows)


def _names(votes: Sequence[NamedVote]) -> str:
    return "; ".join(
        f"{v.organisation} ({v.ground})" if v.ground else v.organisation for v in votes
    )
