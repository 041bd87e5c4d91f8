"""Finds the resolutions in what was typed under "Decided", and follows them through edits."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import chain, repeat
from typing import TypeVar
from zlib import crc32

from bot.features.assembly.models import AgendaItem, Decision, Moment, Timing
from bot.features.assembly.operations.cards import redraw_business
from bot.features.assembly.operations.halls import find_quorate_moment
from bot.features.assembly.operations.roll import fix_moment, load_turnout, release_newcomers
from bot.features.decisions.wording import capitalise, starts_with_verb
from bot.framework.request import Context
from bot.lib.parsing.edited_lines import match_lines
from bot.lib.parsing.text import filled_lines
from bot.lib.refusal import Refusal
from bot.lib.vocabulary import ballots as ballot_words
from bot.lib.vocabulary import meetings as vocabulary

Key = TypeVar("Key")

_BULLET = r"[-–—•*]\s+"
_LIST_MARK = re.compile(rf"{_BULLET}|\w{{1,2}}[.)]\s+")
"""A dash, a bullet, or a number or letter with a full stop or a bracket."""
_DETAIL = re.compile(rf"(?:{vocabulary.RESOLUTION_DETAIL})(?: ?[:–—]| - )", re.IGNORECASE)
"""The start of a line such as "Deadline: 1 March", which is no resolution of its own."""
_DECIDED_WORD = re.compile(rf"\b(?:{vocabulary.DECIDED})\b", re.IGNORECASE)

_CHOICE = (
    rf"[«\"“]?(?:{ballot_words.TOTAL_FOR_PATTERN}|{ballot_words.TOTAL_AGAINST_PATTERN}"
    rf"|{ballot_words.TOTAL_ABSTAIN_PATTERN})[»\"”]?"
)
_NUMBER = "(?:" + "|".join(["[0-9]{1,3}", *ballot_words.TOTAL_NUMBER_WORDS]) + ")"
_GAP = r"[ :–—-]{1,3}"
_WHO = r"(?: \([^()\n]{1,200}\))?"
_TOTAL = rf"(?:{_CHOICE}{_GAP}{_NUMBER}|{_NUMBER}{_GAP}{_CHOICE}){_WHO}"
"""Such as "for 12" or "2 against (Kim, Lee)"."""
_VOTE_REMARK = re.compile(
    rf"^(?P<opening>{vocabulary.UNANIMOUSLY})[ ,:]+(?=\w)"
    rf"|(?:[,;.] ?|\n| [–—-] | ?(?P<bracket>\())\n?"
    rf"(?P<ending>(?:(?:{vocabulary.VOTE_LABEL}){_GAP})?"
    rf"(?:{vocabulary.VOTE_MANNER}|{_TOTAL}(?:[,;]? {_TOTAL})+))"
    r"(?(bracket)\))(?=[.!]?(?:\n|$)|\. )",
    re.IGNORECASE,
)
"""Words on how the vote went, which begin a resolution or are set off at a sentence's end."""


def has_stray_resolution(item: AgendaItem) -> bool:
    """Return whether an item's other notes say that something was decided."""
    return bool(_DECIDED_WORD.search(f"{item.heard}\n{item.spoke}\n{item.remarks}"))


def split_resolutions(item: AgendaItem) -> list[str]:
    """Return the resolutions that were typed under an item: as a rule, one for each line.

    The lines of a list stay with the line that introduces it with a colon, and so does a line
    that only says who is responsible or by when. The secretary's own numbers and bullets are
    dropped from the others, because the minutes number them.
    """
    own_mark = re.compile(rf"^(?:{_BULLET}|[0-9]{{1,2}}[.)]\s+|{item.number}\.[0-9]{{1,2}}\.\s+)")
    return [capitalise(own_mark.sub("", "\n".join(lines))) for lines in _group_lines(item)]


def _group_lines(item: AgendaItem) -> list[list[str]]:
    """Return the lines of each resolution, as they were typed."""
    resolutions: list[list[str]] = []
    for line in filled_lines(item.decided):
        if resolutions and _continues(resolutions[-1], line):
            resolutions[-1].append(line)
        else:
            resolutions.append([line])
    return resolutions


def resolution_digest(text: str, earlier: Sequence[str] = ()) -> int:
    """Return the number by which a button names a resolution.

    Args:
        earlier: The item's resolutions above it, which may have the very same words.
    """
    return crc32(text.encode(), earlier.count(text))


def find_place(item: AgendaItem, digest: int) -> int:
    """Return the index of the resolution that has this digest.

    Raises:
        Refusal: If it has been reworded or removed.
    """
    texts = split_resolutions(item)
    for index, text in enumerate(texts):
        if resolution_digest(text, texts[:index]) == digest:
            return index
    raise Refusal("typed-has-changed")


def split_off_vote(text: str) -> tuple[str, list[str]]:
    """Return a resolution without its remarks on how the vote went, and those remarks.

    "Found a union, unanimously" has one. "Admit members unanimously" has none, since nothing sets
    the word off, and it may be a part of what was resolved.
    """
    remarks = [match["opening"] or match["ending"] for match in _VOTE_REMARK.finditer(text)]
    return capitalise(_VOTE_REMARK.sub("", text).strip() or text), remarks


def _continues(lines: Sequence[str], line: str) -> bool:
    """Return whether a line belongs to the resolution that has these lines so far."""
    if lines[-1].endswith((":", ",")) or _DETAIL.match(line):
        return True
    is_list = len(lines) > 1 and lines[0].endswith(":")
    if not is_list:
        return False
    if _LIST_MARK.match(lines[1]):
        return _describe_mark(line) == _describe_mark(lines[1])
    begins_anew = lines[-1].endswith(".") or _LIST_MARK.match(line) or starts_with_verb(line)
    return lines[-1].endswith(";") or not begins_anew


def _describe_mark(line: str) -> str | None:
    """Return the style of a line's list mark, such as "0)" for "12)"; None if it has none."""
    mark = _LIST_MARK.match(line)
    if mark is None:
        return None
    without_numbers = re.sub(r"[0-9]+", "0", mark[0].strip())
    return re.sub(r"[^\W0-9]+", "a", without_numbers)


def match_resolutions(earlier: Mapping[Key, str], texts: Mapping[int, str]) -> dict[int, Key]:
    """Find which of the present texts are earlier resolutions, unchanged or rewritten in place.

    Args:
        earlier: The earlier words, by the number of their clause or by their place in the notes.
        texts: The present words, by their place in the notes.

    Returns:
        {place: key in `earlier`}. A text that is missing from it is a new resolution.
    """
    keys = list(earlier)
    places = list(texts)
    matches = match_lines(list(earlier.values()), list(texts.values()))
    return {places[index]: keys[old_index] for index, old_index in matches.items()}


def list_typed(item: AgendaItem) -> list[tuple[str, Moment]]:
    """Return an item's typed resolutions, each with the moment on which it rests."""
    moments = chain(item.moments, repeat(Moment()))
    return list(zip(split_resolutions(item), moments, strict=False))


def save_item(context: Context, item: AgendaItem) -> None:
    """Save an item whose notes may have changed.

    A new resolution rests on the meeting's roll and marks as they are now. One that is reworded
    or moved keeps the moment at which it was first typed.

    Raises:
        Refusal: If a typed resolution that is final would be gone.
    """
    _save_with_moments(context, item, list_typed(context.store.agenda.get(item.id)))


def take_out_resolution(context: Context, item: AgendaItem, place: int) -> None:
    """Save an item without one resolution. Another with the same words keeps its own moment."""
    groups = _group_lines(item)
    kept = list_typed(item)
    del groups[place], kept[place]
    _save_with_moments(context, replace(item, decided="\n".join(chain.from_iterable(groups))), kept)


def _save_with_moments(
    context: Context, item: AgendaItem, before: Sequence[tuple[str, Moment]]
) -> None:
    texts = split_resolutions(item)
    old_places = match_lines([text for text, _moment in before], texts)
    moments = []
    for index in range(len(texts)):
        if index in old_places:
            moments.append(before[old_places[index]][1])
        else:
            moments.append(fix_moment(context, item.meeting_id))
    undone_moments = set(context.store.agenda.get(item.id).moments) - set(moments)
    item = item.with_moments(moments)
    _check_keeps_final(context, item)
    context.store.agenda.update(item)
    if undone_moments:
        release_newcomers(context, item.meeting_id)


def take_up_drafts(context: Context, item: AgendaItem) -> AgendaItem:
    """Save an item, and give the present moment to resolutions typed before the meeting."""
    moments = item.moments
    for place, moment in enumerate(item.moments):
        if moment.timing is Timing.DRAFT:
            moments[place] = fix_moment(context, item.meeting_id)
    item = item.with_moments(moments)
    context.store.agenda.update(item)
    return item


def list_in_doubt(context: Context, item: AgendaItem) -> dict[int, Moment]:
    """Return the resolutions whose quorum hangs on a latecomer, a leaver or a later mark.

    She may have marked somebody late, or have been typing up something earlier. So may a newcomer
    to the roll have taken the quorum away.

    Returns:
        {place: the nearest moment at which it would have had a quorum}.
    """
    if not item.roll_versions:
        return {}
    turnout = load_turnout(context, context.store.meetings.get(item.meeting_id))
    found = {}
    for place, (_text, moment) in enumerate(list_typed(item)):
        if nearest := find_quorate_moment(turnout, moment):
            found[place] = nearest
    return found


def lacks_quorum(context: Context, item: AgendaItem) -> bool:
    """Return whether one of an item's resolutions was typed with too few marked as in the hall.

    One that was typed before anybody was marked does not count: it waits for the marks.
    """
    moments = [moment for moment in item.moments if moment.hall_ids is not None]
    if not moments:
        return False
    turnout = load_turnout(context, context.store.meetings.get(item.meeting_id))
    return not all(turnout.has_quorum(moment) for moment in moments)


def find_final(context: Context, item: AgendaItem) -> dict[int, Decision]:
    """Return an item's typed resolutions that are final, by their place in the notes.

    The notes have the words as last corrected, and the decision has those that were signed.
    """
    if not item.decided:
        return {}
    store = context.store
    decisions = {each.clause: each for each in store.decisions.list_typed(item.meeting_id)}
    if not decisions:
        return {}
    content = store.minutes.load_content(store.minutes.get_latest(item.meeting_id))
    found = {}
    for section in content.sections:
        if section.item.id == item.id:
            quorate = content.filter_quorate(list_typed(item))
            for place, clause in match_resolutions(section.typed_texts, quorate).items():
                if clause in decisions:
                    found[place] = decisions[clause]
    return found


def list_correctable(context: Context, item: AgendaItem) -> dict[int, str]:
    """Return {digest: words} of an item's typed resolutions that are not final."""
    texts = split_resolutions(item)
    final_places = find_final(context, item)
    return {
        resolution_digest(text, texts[:place]): text
        for place, text in enumerate(texts)
        if place not in final_places
    }


def save_moment(context: Context, item: AgendaItem, place: int, moment: Moment) -> AgendaItem:
    """Save the secretary's word on who counts for one resolution, and return the item."""
    moments = [each for _text, each in list_typed(item)]
    moments[place] = replace(moment, timing=Timing.ANSWERED)
    saved = item.with_moments(moments)
    if saved != item:
        context.store.agenda.update(saved)
        context.audit("resolution hall corrected", meeting=item.meeting_id, item=item.id)
    release_newcomers(context, item.meeting_id)
    context.redraw_cards(saved)
    redraw_business(context, item.meeting_id)
    return saved


def _check_keeps_final(context: Context, item: AgendaItem) -> None:
    """Raise Refusal if an edited item's notes have lost a typed resolution that is final.

    Its words may be mended, and the next edition then prints the correction beside them.
    """
    store = context.store
    edition = store.minutes.find_latest(item.meeting_id)
    if edition is None:
        return
    issued: dict[str, str] = {}
    content = store.minutes.load_content(edition)
    for section in content.sections:
        if section.item.id == item.id:
            issued = section.typed_texts
    final_clauses = {decision.clause for decision in store.decisions.list_typed(item.meeting_id)}

    before = content.filter_quorate(list_typed(store.agenda.get(item.id)))
    after = content.filter_quorate(list_typed(item))
    new_places = {old: new for new, old in match_resolutions(before, after).items()}
    clause_places = {clause: index for index, clause in match_resolutions(issued, after).items()}
    for index, clause in match_resolutions(issued, before).items():
        # The next edition must find the clause on the very line that has had it so far.
        is_followed = index in new_places and new_places[index] == clause_places.get(clause)
        if clause in final_clauses and not is_followed and issued[clause] not in after.values():
            raise Refusal("decision-typed-is-final", clause=clause, text=issued[clause])
