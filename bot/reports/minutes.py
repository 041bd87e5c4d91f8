"""Layout of the DOCX minutes of a meeting, and of an extract for one agenda item."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import chain

from bot.reports.annexes import annexes
from bot.reports.docx_model import Column, Paragraph, Part, Strong, Style, paragraph, table
from bot.reports.layout import assignments, file, held, present_row, signature
from bot.reports.models import Annex, Item, Minutes, Person, Present, Quorum, Resolution, Say

LONGEST_LIST = 15
"""By custom, a longer list appears only in the attendance annex."""


def minutes(told: Minutes, say: Say) -> bytes:
    """Return the minutes and their annexes as a DOCX file to sign. A draft looks the same."""
    parts = chain(
        _facts(told, say),
        _attendance(told, say),
        _agenda(told.items, say),
        *(_item(item, place, say) for place, item in enumerate(told.items, 1)),
        _assignments(told, say),
        _remarks(told.remarks),
        _annexes(told.annexes, say),
        _signatures(told, say),
        annexes(told, say),
    )
    title = say("paper-minutes", number=told.number or 0, day=told.held_on)
    return file(told, title, parts, say)


def extract(told: Minutes, number: int, say: Say) -> bytes:
    """Return a DOCX extract with one agenda item, for the secretary to certify."""
    key = "paper-extract-draft" if told.is_draft else "paper-extract"
    title = say(key, number=told.number or 0, day=told.held_on)
    parts = chain(
        _facts(told, say),
        _presence(told, say),
        *(_item(item, 0, say) for item in told.items if item.number == number),
        [paragraph(say("paper-extract-true"))],
        [signature(say("paper-secretary"), told.secretary)],
    )
    return file(told, title, parts, say)


def _facts(told: Minutes, say: Say) -> Iterator[Part]:
    facts = {
        "paper-when": held(told, say),
        "paper-where": told.place,
        "paper-form": told.form,
        "paper-chair": _named(told.chair),
        "paper-secretary": _named(told.secretary),
        "paper-counting": "\n".join(map(_named, told.counting)),
    }
    for key, fact in facts.items():
        if fact:
            yield paragraph(Strong(say(key)), f"\t{fact}", style=Style.FACT)


def _named(person: Person | None) -> str:
    return ", ".join(filter(None, (person.name, person.position))) if person else ""


def _attendance(told: Minutes, say: Say) -> Iterator[Part]:
    voting = [one for one in told.present if one.votes]
    others = [one for one in told.present if not one.votes]
    yield from _presence(told, say)
    if voting:
        yield _present(voting, told, say)
    if others:
        yield paragraph(say("paper-invited"), style=Style.PART)
        yield _present(others, told, say)
    if told.apologies:
        yield paragraph(told.apologies)


def _presence(told: Minutes, say: Say) -> Iterator[Part]:
    if told.quorum or any(one.votes for one in told.present):
        yield paragraph(say("paper-present"), style=Style.PART)
    if told.quorum:
        yield paragraph(_quorum(told.quorum, told.present, say))


def _quorum(quorum: Quorum, present: Sequence[Present], say: Say) -> str:
    online = sum(one.is_online and one.votes for one in present)
    return say(
        "paper-quorum" if quorum.is_there else "paper-no-quorum",
        registered=quorum.registered,
        eligible=quorum.eligible,
        percent=100 * quorum.registered // (quorum.eligible or 1),
        in_person=quorum.registered - online,
        online=online,
    )


def _present(found: Sequence[Present], told: Minutes, say: Say) -> Part:
    if len(found) > LONGEST_LIST and Annex.ATTENDANCE in told.annexes:
        number = told.annexes.index(Annex.ATTENDANCE) + 1
        return paragraph(say("paper-present-in-annex", count=len(found), number=number))
    columns = (
        Column(say("paper-column-number"), 7),
        Column(say("paper-column-organisation"), 38),
        Column(say("paper-column-person"), 30),
        Column(say("paper-column-authority"), 25),
    )
    return table(columns, [present_row(place, one, say) for place, one in enumerate(found, 1)])


def _agenda(items: Sequence[Item], say: Say) -> Iterator[Part]:
    if items:
        yield paragraph(say("paper-agenda"), style=Style.PART)
    for place, item in enumerate(items, 1):
        speaker = f" — {item.speaker}" if item.speaker else ""
        late = say("paper-reworded", was=item.noticed) if item.noticed else say("paper-added")
        added = f" ({late})" if item.is_added or item.added else ""
        yield _counted(item, place, f"{item.title}{speaker}{added}", Style.LIST)


def _counted(item: Item, place: int, text: str, style: Style) -> Paragraph:
    """Use automatic numbering, unless the item's number differs from its position."""
    if item.number == place:
        return paragraph(text, style=style)
    return paragraph(f"{item.number}. {text}", style=style, is_numbered=False)


def _item(item: Item, place: int, say: Say) -> Iterator[Part]:
    yield _counted(item, place, say("paper-heard", title=item.title), Style.ITEM)
    if item.speaker:
        is_bound = bool(item.heard or item.spoke or item.resolved or item.undecided)
        yield paragraph(say("paper-speaker", name=item.speaker), is_bound=is_bound)
    if item.added:
        key = "paper-reworded-for" if item.noticed else "paper-added-for"
        yield paragraph(say(key, reason=item.added))
    if item.heard:
        yield paragraph(item.heard)
    if item.spoke:
        yield paragraph(Strong(say("paper-spoke")), is_bound=True)
        yield from map(paragraph, item.spoke)
    for resolution in item.resolved:
        yield from _resolved(resolution, say)
    if item.undecided:
        yield paragraph(item.undecided)
    for opinion in item.opinions:
        yield paragraph(Strong(say("paper-opinion", whose=opinion.whose)), f" {opinion.text}")


def _resolved(one: Resolution, say: Say) -> Iterator[Part]:
    begins = say("paper-resolved" if one.is_adopted else "paper-proposed")
    yield paragraph(Strong(begins), f" {one.text}")
    votes = ", ".join(f"«{choice}» — {count}" for choice, count in one.tallies)
    voted = say("paper-votes", votes=votes) if votes else ""
    if voted or one.outcome:
        yield paragraph(" ".join(filter(None, (voted, one.outcome))))
    if one.against:
        yield paragraph(say("paper-against", names="; ".join(one.against)))
    if one.entered:
        yield paragraph(say("paper-entered", votes=one.entered))


def _assignments(told: Minutes, say: Say) -> Iterator[Part]:
    if told.assignments and Annex.DUTIES not in told.annexes:
        yield paragraph(say("paper-assignments"), style=Style.PART)
        yield assignments(told.assignments, say)


def _remarks(found: Sequence[str]) -> Iterator[Part]:
    if found:
        yield paragraph(style=Style.GAP)  # separates the remarks from the last agenda item
    yield from (paragraph(remark, is_bound=True) for remark in found)


def _annexes(found: Sequence[Annex], say: Say) -> Iterator[Part]:
    if found:
        yield paragraph(say("paper-annexes"), style=Style.PART)
    for annex in found:
        yield paragraph(say(f"minutes-annex-{annex}"), style=Style.ANNEXES, is_bound=True)


def _signatures(told: Minutes, say: Say) -> Iterator[Part]:
    yield signature(say("paper-chair"), told.chair)
    yield signature(say("paper-secretary"), told.secretary)
    yield from (signature(say("paper-counts"), person) for person in told.counting)
