"""Reads a sentence or a letter into the form that calls a meeting, or that moves one.

The list is cut off first, so that its dates cannot become the meeting's. Then the link, the dates,
the place and the title are taken, in that order: each is sought in what the others have left.
"""

from __future__ import annotations

import re
from collections import ChainMap
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import datetime
from itertools import chain, filterfalse, pairwise

from bot.features.assembly.models import MeetingFormat
from bot.features.meetings.agenda.parser import format_agenda, parse_agenda
from bot.features.meetings.agenda_question import AGENDA
from bot.features.meetings.keys import FORMAT, LINK, PLACE, START
from bot.features.meetings.reading import times
from bot.features.meetings.reading.places import is_new_place, read_place
from bot.features.meetings.reading.titles import read_title
from bot.features.meetings.rules import URL
from bot.framework.forms.question_types import ParseContext
from bot.framework.request import Request
from bot.lib.parsing.clauses import EDGES, is_filler, is_quoted, list_content_words, split_clauses
from bot.lib.parsing.day_lists import keep_first_days, repeat_months
from bot.lib.parsing.form_reading import Reading
from bot.lib.parsing.item_lists import (
    CutText,
    cut_marked_list,
    cut_plain_list,
    number_lines,
    split_lines,
)
from bot.lib.parsing.moves import split_move
from bot.lib.parsing.patterns import says, search
from bot.lib.parsing.sentences import CUT, Sentence, list_dates, split_sentences, to_sentences
from bot.lib.parsing.text import has_list_marker, join_filled, split_list, strip_list_markers
from bot.lib.parsing.unused_words import list_unused
from bot.lib.refusal import Refusal
from bot.lib.vocabulary import reading as words
from bot.lib.vocabulary.alphabet import CYRILLIC_LOWER, CYRILLIC_UPPER
from bot.lib.vocabulary.ballots import AND_PATTERN
from bot.lib.vocabulary.meetings import AGENDA as AGENDA_NOUN

_MAX_OFFERS = 2
_FIELD_LABEL = rf"^(?:{words.TITLE_LABEL}|{words.PLACE_LABEL}|{words.WHEN_LABEL}) ?:"


def read_invitation(_request: Request, text: str, context: ParseContext) -> Reading:
    """Read the title, times, place, link, agenda and reply date of a new meeting."""
    reading = Reading()
    lines = _read_agenda(reading, split_lines(_write_out_labels(text)))
    sentences = to_sentences(lines, _spell_out_days)
    _read_link(reading, sentences)
    start = times.read_times(reading, sentences, context.now)
    read_place(reading, sentences)
    read_title(reading, sentences, next(iter(start), None))
    _offer_format(reading, sentences, {})
    reading.unused = list(filterfalse(_only_says_online, list_unused(sentences)))
    has_labels = any(says(_FIELD_LABEL, sentence.text) for sentence in sentences)
    reading.is_plain = not (has_labels or any(each.has_hour for each in start))
    return reading


def _spell_out_days(text: str) -> str:
    if not says(r"\d", text):  # most sentences have no number, and the patterns are slow
        return text
    return repeat_months(keep_first_days(text), also_after_commas=False)


def _write_out_labels(text: str) -> str:
    """Give a colon to the labels of "Where? Room 5", "Where Room 5" and "📍 Room 5"."""
    labels = f"{words.WHEN_LABEL}|{words.PLACE_LABEL}"
    text = re.sub(rf"(?im)^(?=[^\w\n]*\w+\?)([^\w\n]*(?:{labels}))\? ", r"\1: ", text)
    text = re.sub(rf"(?m)^((?i:{words.SHORT_LABEL}))\s(?=[A-Z{CYRILLIC_UPPER}])", r"\1: ", text)
    return re.sub("(?m)^📍", "place: ", text)


def _only_says_online(text: str) -> bool:
    """Return True for "on Zoom": the form asks about that in any case."""
    return is_filler(re.sub(rf"(?i)(?:{words.ONLINE})\w*", "", text))


def read_move(_request: Request, text: str, context: ParseContext) -> Reading:
    """Read the new time, place and link of a meeting. A new day keeps the hour and the length."""
    reading = Reading()
    old = datetime.fromisoformat(context.answers[START]).astimezone(context.now.tzinfo)
    sentences = split_move(_write_out_labels(text), old)
    _read_link(reading, sentences)
    _read_new_place(reading, sentences, context.answers.get(PLACE, ""))
    names_time = any(sentence.dates for sentence in sentences)
    times.read_new_reply_date(reading, sentences, context.now)
    move = times.read_new_times(reading, sentences, context.now, old)
    has_new_time = bool(move.readings or move.doubt)
    if reading.list_keys() and not has_new_time:
        # "In room 5" keeps the time. If she has repeated the old date, that is only offered.
        move = replace(move, readings=[f"{old:%d.%m.%Y %H:%M}"], is_sure=not names_time)
    move.add_to(reading, START)
    if START not in reading.values:
        reading.asked = [START]
    lacking_keys = {MeetingFormat.HALL: {LINK}, MeetingFormat.ONLINE: {PLACE}}
    if reading.list_keys() & lacking_keys.get(MeetingFormat(context.answers[FORMAT]), set()):
        _offer_format(reading, sentences, reading.values)
    elif context.answers[FORMAT] != MeetingFormat.ONLINE and LINK not in reading.list_keys():
        _ask_if_online(reading, sentences)
    reading.unused = list_unused(sentences)
    if LINK in reading.list_keys():
        reading.unused = list(filterfalse(_only_says_online, reading.unused))
    reading.is_plain = not (has_new_time and {*reading.list_keys(), *reading.doubts} - {START})
    return reading


def _ask_if_online(reading: Reading, sentences: Sequence[Sentence]) -> None:
    """Ask "hall or online" about "to Monday, by video", which comes without a link."""
    for sentence in sentences:
        if says(words.JOIN, sentence.rest) and not is_quoted(sentence.text):
            reading.doubts[FORMAT] = sentence.typed
            for clause in split_clauses(sentence.rest):
                if says(words.JOIN, clause) and len(list_content_words(clause)) == 1:
                    sentence.take(clause)


def _read_new_place(reading: Reading, sentences: Sequence[Sentence], old_place: str) -> None:
    """Read where to. For "in room 5", first offer the old address with that room for its own."""
    is_at_old_address = False
    for sentence in sentences:
        if same_place := search(rf"\b(?:{words.SAME_PLACE})\b", sentence.rest):
            sentence.take(same_place[0])
            is_at_old_address = True
    read_place(reading, sentences, is_new_place)
    room = next((offer[PLACE] for offer in reading.offers if PLACE in offer), "")
    if says(
        rf"^(?:\w+ ){{,2}}(?:{words.INNER_ROOM})\S*(?: (?-i:[^a-z{CYRILLIC_LOWER}])\S*)*$", room
    ):
        address = re.sub(rf"(?i)(?:^|,)(?=[^,]*$).*\b(?:{words.INNER_ROOM}).*", "", old_place)
        if is_at_old_address:
            reading.offers.remove({PLACE: room})
        reading.offers.insert(0, {PLACE: join_filled(", ", [address, room])})


# The agenda


def _read_agenda(reading: Reading, lines: list[str]) -> list[str]:
    """Read the list, and return the other lines. One without a heading is only offered."""
    lines = list(map(_unmark_field, lines))
    headings = [index for index, line in enumerate(lines) if _is_heading(line)]
    start = max(headings, default=0)
    is_sure = bool(headings)
    marked = cut_marked_list(lines[start:])
    # Bullets may also mark the day, the hour and the place.
    if marked and (headings or not _holds_start(marked)):
        first = start + len(marked.before)
        cut = CutText(lines[:first], [*marked.items, *marked.after], [])
    elif headings:
        cut, is_sure = _cut_after_heading(lines, start)
    else:
        return lines
    with suppress(Refusal):
        agenda = parse_agenda("\n".join(cut.items))
        items = number_lines(format_agenda(agenda.items).splitlines())
        reading.add(AGENDA, ["\n".join(items)], is_sure=is_sure)
        before = chain.from_iterable(map(split_sentences, cut.before))
        kept = [each for each in before if not _is_heading(each) or says(r"\d", each)]
        return [*kept, *agenda.left_out, *cut.after]
    return lines


def _holds_start(marked: CutText) -> bool:
    """Return whether only the list can say when the meeting is."""
    return _names_start(marked.items) and not _names_start(marked.before + marked.after)


def _names_start(lines: Sequence[str]) -> bool:
    return not all(each.is_limit for each in list_dates(to_sentences(lines)))


def _unmark_field(line: str) -> str:
    """Keep "1. Date: 5 July" and "• Place: …" from being taken for agenda items."""
    line = re.sub(rf"(?i)\b({words.WILL_DISCUSS}) (?=[^:]+$)", r"\1: ", line)
    bare = "".join(strip_list_markers([line]))
    return bare if says(rf"{_FIELD_LABEL}|^(?:{AGENDA_NOUN}).*:$", bare) else line


def _is_heading(line: str) -> bool:
    """Return whether a line introduces the agenda: with a colon, or in a few words."""
    with_colon = rf"(?:{words.AGENDA_HEADING})[^.:]{{0,40}}:(?! ?https?:)"
    short = rf"^(?:\w+ )?(?:{words.AGENDA_HEADING})\w*(?: \w+)?$(?<!{words.PROGRAMME})"
    return says(f"{with_colon}|{short}", line) and not (has_list_marker(line) or is_quoted(line))


def _cut_after_heading(lines: list[str], index: int) -> tuple[CutText, bool]:
    """Return the unmarked list after a heading, and whether it is certain. Commas are not."""
    match = search(rf"(?<!\w)\w*(?:{words.AGENDA_HEADING})[^.:]{{0,40}}: ?(.+)", lines[index])
    if match is None:
        cut = cut_plain_list(lines, index + 1)
        return cut, lines[index].endswith(":")
    sentence, *others = split_sentences(match[1])
    items = strip_list_markers(sentence.split("; "))
    is_sure = len(items) > 1 or not says(f", |^(?:{words.WILL_DISCUSS}):", match[0])
    if not is_sure:
        items = split_list(sentence, conjunction=AND_PATTERN)
    before = [*lines[:index], lines[index][: match.start()].strip()]
    return CutText(before, items, [*others, *lines[index + 1 :]]), is_sure


# The link


def _read_link(reading: Reading, sentences: Sequence[Sentence]) -> None:
    """Read the link for joining, with its passcode. One to papers or a map is left out."""
    joining: list[str] = []
    others: list[str] = []
    for previous, sentence in pairwise([Sentence(""), *sentences]):
        for match in URL.finditer(sentence.text):
            lead = sentence.text[: match.start()] or previous.text
            clause = re.split(r"://|[,;] (?=.{15})", lead)[-1]
            if says(words.MATERIALS, clause) or clause.endswith("?"):
                continue
            has_own_label = says(r"\w: $", clause) and not is_filler(clause)
            is_for_joining = says(words.JOIN, match[0])
            if says(words.JOIN, clause) or (is_for_joining and not has_own_label):
                joining.append(match[0])
            elif is_for_joining or not has_own_label:
                others.append(match[0])
    urls = (joining or others)[:_MAX_OFFERS]
    codes = []
    for sentence in sentences if urls else ():
        sentence.take(urls[0])
        for clause in re.split(rf"[,;()]|{CUT}", sentence.rest):
            if says(words.ACCESS, clause):
                codes.append(clause.strip(EDGES))
                sentence.take(clause)
    reading.add(LINK, ["\n".join([url, *codes]) for url in urls], is_sure=bool(joining))


# Hall or online


def _offer_format(
    reading: Reading, sentences: Sequence[Sentence], filled: Mapping[str, str]
) -> None:
    """Let one press answer "hall or online" together with a place or link.

    Args:
        filled: The values to join to those that are offered.
    """
    known = ChainMap(*reading.offers, dict(filled))
    where = {key: known[key] for key in (PLACE, LINK) if key in known}
    keys = reading.list_keys()
    meeting_format = MeetingFormat.HALL
    if LINK in keys or any(says(words.ONLINE, each.rest) for each in sentences):
        meeting_format = MeetingFormat.BOTH if PLACE in keys else MeetingFormat.ONLINE
    if where:
        reading.offers.append({FORMAT: str(meeting_format), **where})
