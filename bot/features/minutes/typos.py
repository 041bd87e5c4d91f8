"""Finds a typo in the records that minutes print, and mends it there."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial
from typing import Any, TypeVar

from bot.features.assembly.counting.choices import winning_options
from bot.features.assembly.models import AgendaItem, Ballot, Bilingual, Meeting, Option, Seat
from bot.features.assembly.operations import absentee, ballots
from bot.features.ballots.resolutions import is_same_title
from bot.features.decisions.typed import save_item
from bot.features.minutes.content import list_minuted_ballots
from bot.features.minutes.printed import find_basis
from bot.features.roadmap import lifecycle as action_items
from bot.framework.request import Context
from bot.lib.parsing.text import join_filled

T = TypeVar("T", Meeting, AgendaItem, Seat)

_CONTEXT_CHARS = 30
"""How much of the text on each side of a typo is quoted."""


def _pattern(wrong: str) -> re.Pattern[str]:
    """Match whole words only, with any spaces between them: Word gives non-breaking ones."""
    words = r"\s+".join(map(re.escape, wrong.split()))
    return re.compile(rf"(?<!\w){words}(?!\w)")


def replace_words(wrong: str, right: str, text: str) -> str:
    return _pattern(wrong).sub(lambda _match: right, text)


def _list_fields(record: Meeting | AgendaItem | Seat) -> dict[str, str]:
    """Return the typed texts of a record that minutes print, by field name, without empty ones."""
    names: tuple[str, ...]
    if isinstance(record, Meeting):
        names = ("title", "place")
    elif isinstance(record, AgendaItem):
        names = ("title", "speaker", "heard", "spoke", "remarks", "decided")
    else:
        names = ("attendee_name", "attendee_position")
    texts = {name: getattr(record, name) for name in names}
    return {name: text for name, text in texts.items() if text}


def _mend_record(record: T, wrong: str, right: str) -> T:
    changes: dict[str, Any] = {}
    for name, text in _list_fields(record).items():
        changes[name] = replace_words(wrong, right, text)
    return replace(record, **changes)


def _list_winners(context: Context, ballot: Ballot) -> tuple[Option, ...]:
    return winning_options(ballot, ballots.count(context, ballot))


def _list_resolutions(ballot: Ballot, winners: Sequence[Option]) -> list[str]:
    """Return the stored resolution that the minutes print, in each language that it has."""
    if len(winners) == 1 and winners[0].resolution:
        words = winners[0].resolution
        return [words.ru] if words.is_typed else [words.ru, words.en]
    if winners and ballot.resolution:
        return [ballot.resolution]
    return []


def list_matches(context: Context, meeting: Meeting, wrong: str, right: str = "") -> list[str]:
    """Return each place that has `wrong`, with `right` instead and a few words around it."""
    store = context.store
    records: list[Meeting | AgendaItem | Seat] = [meeting, *store.agenda.list_for(meeting.id)]
    records += store.seats.list_for(meeting.id)
    texts: list[str] = []
    for record in records:
        texts += _list_fields(record).values()
    for ballot in list_minuted_ballots(context, meeting):
        texts.append(ballot.words_to_reuse)
        texts += ballot.option_titles
        texts += _list_resolutions(ballot, _list_winners(context, ballot))
    texts += _list_other_texts(context, meeting)

    places = []
    for text in texts:
        for match in _pattern(wrong).finditer(text):
            places.append(_quote(text[: match.start()], right, text[match.end() :]))
    return places


def _list_other_texts(context: Context, meeting: Meeting) -> list[str]:
    """Return the action items, who counted, and the names and positions in settled minutes.

    Until minutes are settled they follow people's cards, so a name is mended there.
    """
    repository = context.store.minutes
    texts: list[str | None] = [
        item.text for item in context.store.action_items.list_for_meeting(meeting.id)
    ]
    edition = repository.find_latest(meeting.id)
    previous = repository.load_content(edition) if edition else None
    if basis := find_basis(context, meeting.id, previous):
        for assignment in basis.assignments:
            texts += [assignment.text, assignment.assignee]
        for person in basis.people.values():
            texts.append(join_filled(", ", (person.name, person.position)))
    if previous:
        texts.append(previous.counters)
    return list(dict.fromkeys(filter(None, texts)))


def _quote(before: str, words: str, after: str) -> str:
    """Return the words on one line, with the nearest of the text before and after them."""
    if len(before) > _CONTEXT_CHARS:
        before = f"…{before[-_CONTEXT_CHARS:]}"
    if len(after) > _CONTEXT_CHARS:
        after = f"{after[:_CONTEXT_CHARS]}…"
    return " ".join(f"{before}{words}{after}".split())


def list_mended_ballots(context: Context, meeting: Meeting, wrong: str, right: str) -> list[Ballot]:
    """Return the counted ballots that have `wrong`, as `mend` would save them."""
    fix = partial(replace_words, wrong, right)
    mended = []
    for ballot in list_minuted_ballots(context, meeting):
        wording = ballot.words_to_reuse
        winners = _list_winners(context, ballot)
        changes = []
        for option in ballot.options:
            if fix(option.title) != option.title:
                changes.append(f"({option.title} → {fix(option.title)})")
        is_in_resolution = any(fix(text) != text for text in _list_resolutions(ballot, winners))
        if is_in_resolution:
            changes.append(f"({wrong} → {right})")
        if fix(wording) == wording and not changes:
            continue

        options = []
        for option in ballot.options:
            options.append(_mend_option(option, fix, is_printed=option in winners))
        edited = replace(ballot, question=fix(wording), options=tuple(options))
        if ballot.resolution:
            edited = replace(edited, resolution=fix(ballot.resolution))
        if ballot.correction or not ballots.may_take_wording(ballot, edited):
            correction = " ".join([fix(wording), *dict.fromkeys(changes)])
            edited = replace(ballot, correction=correction)
        mended.append(edited)
    return mended


def _mend_option(option: Option, fix: Callable[[str], str], *, is_printed: bool) -> Option:
    """Mend an option's title, and its resolution if that is printed or names the same thing.

    If the title now says something else, the words that explained the old one are dropped.
    """
    title = fix(option.title)
    resolution = option.resolution
    if resolution and (is_printed or title != option.title):
        resolution = Bilingual(ru=fix(resolution.ru), en=fix(resolution.en))
    if is_same_title(title, option.title):
        return replace(option, title=title, resolution=resolution)
    if resolution and resolution.is_typed and resolution != option.resolution:
        return Option(option.key, title, resolution=resolution)
    return Option(option.key, title)


def mend(context: Context, meeting: Meeting, wrong: str, right: str) -> Meeting:
    """Replace `wrong` in the meeting's records, and return the meeting as saved.

    What only the minutes hold is left to `Corrections.mend`.
    A ballot whose words can no longer change gets an editorial correction instead.
    """
    store = context.store
    meeting = _mend_record(meeting, wrong, right)
    store.meetings.update(meeting)
    for item in store.agenda.list_for(meeting.id):
        mended = _mend_record(item, wrong, right)
        save_item(context, mended)
    seats = [_mend_record(seat, wrong, right) for seat in store.seats.list_for(meeting.id)]
    store.seats.save(meeting.id, seats)
    for ballot in list_mended_ballots(context, meeting, wrong, right):
        ballots.save_wording(context, ballot)
    for action_item in store.action_items.list_for_meeting(meeting.id):
        text = replace_words(wrong, right, action_item.text)
        if text != action_item.text:
            action_items.save(context, replace(action_item, text=text))
    if meeting.is_remote:  # its title and agenda repeat the words that were voted on
        absentee.sync_with_ballots(context, meeting)
    context.audit("minutes typo corrected", meeting=meeting.id)
    return store.meetings.get(meeting.id)
