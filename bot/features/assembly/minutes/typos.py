"""Finds a typo in the records that minutes print, and mends it there."""

from __future__ import annotations

import re
from dataclasses import replace
from functools import partial
from typing import TypeVar

from bot.features.assembly.models import AgendaItem, Ballot, Meeting, Option, Seat
from bot.features.assembly.operations import ballots
from bot.framework.request import Context

T = TypeVar("T", Meeting, AgendaItem, Seat)

_FIELDS = {
    Meeting: ("title", "place"),
    AgendaItem: ("title", "speaker", "heard", "spoke", "decided"),
    Seat: ("attendee_name", "attendee_position"),
}
_CONTEXT_CHARS = 30


def _pattern(wrong: str) -> re.Pattern[str]:
    """Match whole words only, with any spaces between them: Word gives non-breaking ones."""
    words = r"\s+".join(map(re.escape, wrong.split()))
    return re.compile(rf"(?<!\w){words}(?!\w)")


def _replace_words(wrong: str, right: str, text: str) -> str:
    return _pattern(wrong).sub(lambda _match: right, text)


def _list_fields(record: Meeting | AgendaItem | Seat) -> dict[str, str]:
    [names] = (names for model, names in _FIELDS.items() if isinstance(record, model))
    return {name: text for name in names if (text := getattr(record, name))}


def _list_counted(context: Context, meeting: Meeting) -> list[Ballot]:
    return [each for each in context.store.ballots.list_for_meeting(meeting.id) if each.verdict]


def list_matches(context: Context, meeting: Meeting, wrong: str, right: str = "") -> list[str]:
    """Return each place that has `wrong`, with `right` instead and a few words around it."""
    store = context.store
    records: list[Meeting | AgendaItem | Seat] = [meeting, *store.agenda.list_for(meeting.id)]
    records += store.seats.list_for(meeting.id)
    texts = [text for record in records for text in _list_fields(record).values()]
    for ballot in _list_counted(context, meeting):
        texts += [ballot.correction or ballot.question, *(each.title for each in ballot.options)]
    places = []
    for text in texts:
        for match in _pattern(wrong).finditer(text):
            before, after = text[: match.start()], text[match.end() :]
            before = f"…{before[-_CONTEXT_CHARS:]}" if before[_CONTEXT_CHARS:] else before
            after = f"{after[:_CONTEXT_CHARS]}…" if after[_CONTEXT_CHARS:] else after
            places.append(" ".join(f"{before}{right}{after}".split()))
    return places


def list_mended_ballots(context: Context, meeting: Meeting, wrong: str, right: str) -> list[Ballot]:
    """Return the counted ballots that have `wrong`, as `mend` would save them."""
    fix = partial(_replace_words, wrong, right)
    mended = []
    for ballot in _list_counted(context, meeting):
        options = tuple(Option(option.key, fix(option.title)) for option in ballot.options)
        wording = ballot.correction or ballot.question
        if (fix(wording), options) == (wording, ballot.options):
            continue
        edited = replace(ballot, question=fix(wording), options=options)
        if ballot.correction or not ballots.may_take_wording(ballot, edited):
            renamed = [
                f"({old.title} → {new.title})"
                for old, new in zip(ballot.options, options, strict=True)
                if old != new
            ]
            edited = replace(ballot, correction=" ".join([fix(wording), *renamed]))
        mended.append(edited)
    return mended


def mend(context: Context, meeting: Meeting, wrong: str, right: str) -> Meeting:
    """Replace `wrong` wherever `list_matches` finds it, and return the meeting as saved.

    A ballot whose words are fixed gets an editorial correction instead.
    """
    store, fix = context.store, partial(_replace_words, wrong, right)

    def fix_record(record: T) -> T:
        return replace(record, **{key: fix(text) for key, text in _list_fields(record).items()})  # type: ignore[arg-type]

    meeting = fix_record(meeting)
    store.meetings.update(meeting)
    for item in store.agenda.list_for(meeting.id):
        store.agenda.update(fix_record(item))
    store.seats.save(meeting.id, map(fix_record, store.seats.list_for(meeting.id)))
    for ballot in list_mended_ballots(context, meeting, wrong, right):
        ballots.save_wording(context, ballot)
    context.audit("minutes typo corrected", meeting=meeting.id)
    return meeting
