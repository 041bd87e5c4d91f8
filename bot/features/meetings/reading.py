"""Reads a sentence or a letter into the form that calls a meeting, or that moves one.

The list is cut off first, so that its dates cannot become the meeting's. Then the link, the dates,
the place and the title are taken, in that order: each is sought in what the others have left.
"""

from __future__ import annotations

import re
from collections import ChainMap
from collections.abc import Mapping, Sequence
from contextlib import suppress
from datetime import datetime
from itertools import chain, filterfalse, pairwise, takewhile

from bot.features.assembly.models import MeetingFormat
from bot.features.meetings.agenda.parser import format_agenda, parse_agenda
from bot.features.meetings.agenda_question import AGENDA
from bot.features.meetings.keys import END, FORMAT, LINK, PLACE, REPLY_BY, START, TITLE
from bot.features.meetings.rules import URL
from bot.framework.forms.engine import ParseContext
from bot.framework.request import Request
from bot.lib.parsing import spoken_dates
from bot.lib.parsing.sentences import (
    CUT,
    EDGES,
    CutText,
    DateWords,
    Reading,
    Sentence,
    capitalise,
    cut_marked_list,
    cut_plain_list,
    is_filler,
    list_dates,
    list_unused,
    number_lines,
    repeat_months,
    says,
    search,
    split_lines,
    split_sentences,
    to_sentences,
)
from bot.lib.parsing.text import has_list_marker, join_filled, split_list, strip_list_markers
from bot.lib.refusal import Refusal
from bot.lib.vocabulary import reading as words
from bot.lib.vocabulary.alphabet import CYRILLIC_UPPER
from bot.lib.vocabulary.ballots import AND_PATTERN
from bot.lib.vocabulary.meetings import AGENDA as AGENDA_NOUN
from bot.lib.vocabulary.meetings import SAME_TIME

_MAX_OFFERS = 2
_MAX_TITLES = 3
_MAX_TITLE_CHARS = 120
_FIELD_LABEL = rf"^(?:{words.TITLE_LABEL}|{words.PLACE_LABEL}|{words.WHEN_LABEL}) ?:"
_ROOM = rf"\b(?:{words.ROOM})\b"
_EVENT = rf"(?<![\w-])(?:{words.EVENT})(?![\w-])"
_REQUEST = rf"(?<![\w-])(?:{words.REQUEST_WORDS})(?![\w-])"
_LENGTH = rf"(?:\d+ )?(?:{words.HOURS_OR_MINUTES})"
_NAME = rf"(?-i:[«\"A-Z{CYRILLIC_UPPER}])"
_AFTER_OR = f"^(?:{words.OR}|/)$"
_DESCRIBING_WORDS = rf"(?:(?!{_EVENT}|{_REQUEST}|(?:{words.SMALL_WORDS})\b)[\w'’.-]+ ){{0,3}}"
_NAMED_ROOM = rf"(?:{_DESCRIBING_WORDS}|(?-i:[A-Z]\w+ )){_ROOM}"
"""Matches "small hall" and "Conference Room"."""
_PLACE_START = (
    # "in the small hall", "at 12 Mill Lane"
    rf"\b(?:{words.AT_PLACE}):? (?:the |our )?(?:{_NAMED_ROOM}|(?:\d+ )?{_NAME})"
    rf"|\b{words.AT_ADDRESS}:? \w"
    # A clause that begins with a room, also after a name in quotes: «, «Гармония», зал 2».
    rf"|(?:^|(?<=[,(—])) ?(?:the )?(?:{_NAMED_ROOM}|«[^»]*», ?{_NAMED_ROOM})"
    # A name right after the date: "at 10, Riverside"
    rf"|^, {_NAME}"
)
_WORDS_AFTER_DATE = rf"^, (?!.*{_REQUEST})[^\W\d]{{4}}[^,]{{,30}}$"
"""Matches the few words with which a sentence ends, as in "5 July at 10, upstairs"."""
_PLACE_END = rf"(?i){_REQUEST}| (?:{words.OR}|to|for)\b| [—–|-] |[;!?]"
_MAY_BE_TITLE = rf"^{CUT}, (?-i:[^\W\dA-Z{CYRILLIC_UPPER}])[^,]*$"
"""Matches a sentence that has only a date and then one clause in lower case."""
_PHRASE = (
    rf"^(?!{words.GREETING}|(?:{words.PLACE_LABEL}|{words.WHEN_LABEL})$)"
    rf"(?=.*[^\W\d]{{3}})[^@]{{,{_MAX_TITLE_CHARS}}}$"
)
"""Matches what may be a title: it has a word, and is no greeting, label or address."""
_OUTSIDE_QUOTES = r"(?![^«“]{0,100}[»”])"


def read_invitation(_request: Request, text: str, context: ParseContext) -> Reading:
    """Read the title, times, place, link, agenda and reply date of a new meeting."""
    reading = Reading()
    lines = _read_agenda(reading, split_lines(text))
    sentences = to_sentences(repeat_months(line, also_after_commas=False) for line in lines)
    _read_link(reading, sentences)
    has_hour = _read_times(reading, sentences, context.now)
    _read_place(reading, sentences)
    _read_title(reading, sentences)
    _offer_format(reading, sentences, {})
    reading.unused = list(filterfalse(_only_says_online, list_unused(sentences)))
    has_labels = any(says(_FIELD_LABEL, sentence.text) for sentence in sentences)
    reading.is_plain = not (has_hour or has_labels)
    return reading


def _only_says_online(text: str) -> bool:
    """Return True for "on Zoom": the form asks about that in any case."""
    return is_filler(re.sub(rf"(?i)(?:{words.ONLINE})\w*", "", text))


def read_move(_request: Request, text: str, context: ParseContext) -> Reading:
    """Read the new time, place and link of a meeting. A new day keeps the hour and the length."""
    reading = Reading()
    old = datetime.fromisoformat(context.answers[START]).astimezone(context.now.tzinfo)
    sentences = to_sentences(split_lines(re.sub(f"(?i){SAME_TIME}", "", text)))
    _read_link(reading, sentences)
    names_time = bool(list_dates(sentences))
    for sentence in sentences:  # a month's last day suits a deadline, but not a meeting
        sentence.dates = [each for each in sentence.dates if "period" not in each.tokens]
    starts, is_sure = spoken_dates.read_move(sentences, context.now, old)
    if not any(each.has_hour for each in list_dates(sentences)):  # as one in an unknown zone
        starts = [start if " " in start else f"{start} {old:%H:%M}" for start in starts]
    reading.add(START, starts, is_sure=is_sure)
    _read_place(reading, sentences)
    _offer_room_at_old_address(reading, context.answers.get(PLACE, ""))
    lacking_keys = {MeetingFormat.HALL: {LINK}, MeetingFormat.ONLINE: {PLACE}}
    if reading.list_keys() & lacking_keys.get(MeetingFormat(context.answers[FORMAT]), set()):
        _offer_format(reading, sentences, reading.values)
    reading.unused = list_unused(sentences)
    if reading.list_keys() and not (starts or list_dates(sentences)):
        # "In room 5" keeps the time. If she has repeated the old date, that is only offered.
        reading.add(START, [f"{old:%d.%m.%Y %H:%M}"], is_sure=not names_time)
    if names_time or START not in reading.values:
        reading.asked = [START]
    reading.is_plain = not (starts and reading.list_keys() - {START})
    return reading


def _offer_room_at_old_address(reading: Reading, old_place: str) -> None:
    """For "but in room 5", first offer the old address with that room in place of its own."""
    room = ChainMap(*reading.offers).get(PLACE, "")
    if says(rf"^(?:\w+ ){{,2}}(?:{words.INNER_ROOM})[^,]*$", room):
        address = re.sub(rf"(?i),? ?[^,]*\b(?:{words.INNER_ROOM})[^,]*$", "", old_place)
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
        cut = CutText(lines[:first], lines[first:], [])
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
    return says(f"{with_colon}|{short}", line) and not has_list_marker(line)


def _cut_after_heading(lines: list[str], index: int) -> tuple[CutText, bool]:
    """Return the unmarked list after a heading, and whether it is certain. Commas are not."""
    match = search(rf"\w*(?:{words.AGENDA_HEADING})[^.:]{{0,40}}: ?(.+)", lines[index])
    if match is None:
        cut = cut_plain_list(lines, index + 1)
        return cut, lines[index].endswith(":")
    sentence, *others = split_sentences(match[1])
    items = strip_list_markers(sentence.split("; "))
    is_sure = len(items) > 1 or not says(f", |^(?:{words.WILL_DISCUSS}):", match[0])
    if not is_sure:
        items = split_list(sentence, conjunction=AND_PATTERN)
    before = [*lines[:index], lines[index][: match.start()]]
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
            if says(words.MATERIALS, clause):
                continue
            (joining if says(words.JOIN, f"{clause} {match[0]}") else others).append(match[0])
    urls = (joining or others)[:_MAX_OFFERS]
    codes = []
    for sentence in sentences if urls else ():
        sentence.take(urls[0])
        for clause in re.split(rf"[,;()]|{CUT}", sentence.rest):
            if says(words.ACCESS, clause):
                codes.append(clause.strip(EDGES))
                sentence.take(clause)
    reading.add(LINK, ["\n".join([url, *codes]) for url in urls], is_sure=bool(joining))


# The times


def _read_times(reading: Reading, sentences: Sequence[Sentence], now: datetime) -> bool:
    """Read the start, the end and the reply date. Return whether an hour is given."""
    limits = []
    ends = []
    starts = []
    asides = []
    for each in spoken_dates.list_coming(sentences, now):
        if each.is_limit and each.has_day:
            limits.append(each)
        elif says(words.SIDE_EVENT, each.clause):
            asides.append(each)
        elif each.is_limit or says(words.ENDING, each.clause):
            ends.append(each)
        else:
            starts.append(each)
    readings, is_sure = spoken_dates.take_moment(
        _choose_start(starts) or _choose_start(starts + asides), now
    )
    reading.add(START, readings, is_sure=is_sure)
    if re.fullmatch(r"\S+ \d\d:\d\d", reading.values.get(START, "")):
        _read_end(reading, sentences, ends)
    replies = [each for each in limits if says(words.REPLY, each.sentence.text)]
    for last in (replies or limits)[-1:]:
        spoken_dates.read_deadline(reading, REPLY_BY, last, now, is_sure=bool(replies))
    return " " in "".join(readings)


def _read_end(reading: Reading, sentences: Sequence[Sentence], ends: Sequence[DateWords]) -> None:
    """Read "it should finish by noon", or else a length that follows the start."""
    if len(ends) == 1:
        reading.values[END] = ends[0].text
        ends[0].sentence.take(f"{ends[0].clause} {ends[0].text}".strip())
        return
    for sentence in sentences:
        match = search(rf"(?:{words.LASTING}) ({_LENGTH})\W*(?:$|,)", sentence.rest)
        if match and not says(words.SIDE_EVENT, sentence.rest):
            reading.values[START] += f" for {match[1]}"
            sentence.take(match[0])
            return


def _choose_start(dates: Sequence[DateWords]) -> list[DateWords]:
    """Return the words for the day and the hour. An hour alone is not taken for today's."""
    days = _choose_days(dates)
    if not days or _is_changed_by_period(days[0]):
        return []
    if days[-1].has_hour:
        return days
    hours = [each for each in dates if each.has_hour and not each.has_day]
    hours_beside = [each for each in hours if each.sentence is days[0].sentence]
    return days + (hours_beside or hours)


def _choose_days(dates: Sequence[DateWords]) -> list[DateWords]:
    """Prefer days after "Date:", then those with their own hour, then those beside an hour."""
    days = [each for each in dates if each.has_day]
    labelled = [each for each in days if each.sentence.find_labelled(words.WHEN_LABEL)]
    whole = [each for each in days if each.has_hour and not says(_AFTER_OR, each.before)]
    sentences_with_hours = [each.sentence for each in dates if each.has_hour]
    beside_hour = [each for each in days if each.sentence in sentences_with_hours]
    return labelled or whole or beside_hour or days


def _is_changed_by_period(day: DateWords) -> bool:
    """Return whether a month or a week makes a weekday another one: «в первый вторник марта»."""
    periods = [each for each in day.sentence.dates if each.tokens.keys() & {"period", "week"}]
    return not (day.tokens.keys() & {"day", "first"} or all(each.has_day for each in periods))


# The place


def _read_place(reading: Reading, sentences: Sequence[Sentence]) -> None:
    """Fill in a place that has a label. Any other is offered, the most exact one first."""
    labelled: list[str] = []
    found = []
    for sentence in sentences:
        place = Sentence(sentence.rest.partition(CUT)[0]).find_labelled(words.PLACE_LABEL)
        if place:
            labelled.append(re.sub(rf"(?i)\W*\b(?:\w+ )?(?:{words.ONLINE}).*", "", place))
            sentence.take(labelled[-1] or CUT)
        found += [(sentence, each) for each in _find_places(sentence.prose)]
    if labelled:
        reading.add(PLACE, [join_filled(", ", labelled)])
        return
    found.sort(key=lambda pair: (not says(_ROOM, pair[1]), not pair[0].dates))
    places = [_reword(place, words.PLACE_TO_NOMINATIVE) for _sentence, place in found]
    reading.add(PLACE, places[:_MAX_OFFERS], is_sure=False)
    for sentence, place in found[:1]:
        if not says(_MAY_BE_TITLE, sentence.prose):
            sentence.take(place)


def _find_places(prose: str) -> list[str]:
    """Return each run of clauses that begins like a place, and goes on like an address."""
    places = []
    for part in prose.split(CUT):
        match = search(_PLACE_START, part) or search(_WORDS_AFTER_DATE, part)
        if match:
            whole = match[0].lstrip(",") + re.split(_PLACE_END, part[match.end() :])[0]
            first, *clauses = whole.split(",")
            place = ",".join([first, *takewhile(_is_part_of_address, clauses)]).strip(EDGES)
            is_event = says(_EVENT, first) and not says(_ROOM, match[0])
            if not (is_event or is_filler(first) or says(words.ONLINE, first)):
                places.append(re.sub(r"^([^(]*)\).*", r"\1", place))
    return places


def _is_part_of_address(clause: str) -> bool:
    is_short_name = says(rf"^ ?(?:\d|{_NAME})\S*(?: \S+){{0,2}}$|^ ?\w\. ", clause)
    is_other = says(f"{_EVENT}(?! {_ROOM})|{words.REPLY}|{words.ONLINE}", clause)
    return (is_short_name or says(_ROOM, clause)) and not is_other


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


# The title


def _read_title(reading: Reading, sentences: Sequence[Sentence]) -> None:
    """Fill in a title that has a label. Otherwise offer a phrase that names a kind of meeting.

    The phrase beside the date and the opening one come next.
    """
    found = []
    for sentence in sentences:
        title = Sentence(sentence.prose).find_labelled(words.TITLE_LABEL)
        if title and CUT not in title:
            reading.add(TITLE, [capitalise(title)])
            sentence.take_all()
            return
        found += [(sentence, phrase) for phrase in _list_phrases(sentence.prose)]
    found.sort(key=lambda pair: is_filler(pair[1]))  # "meeting" alone says least
    events = [pair for pair in found if says(_EVENT, pair[1])]
    dated = [pair for pair in found if CUT in pair[0].rest and says(r"\d", pair[0].text)]
    best = sorted(events[:2] + dated[:1] + found[:1], key=lambda pair: is_filler(pair[1]))
    for sentence, phrase in best[:1]:
        sentence.take(phrase)
    titles = dict.fromkeys(_to_title(phrase) for _sentence, phrase in best)
    reading.add(TITLE, list(titles)[:_MAX_TITLES], is_sure=False)


def _list_phrases(prose: str) -> list[str]:
    """Cut at punctuation and at such words as "we invite you", and trim the small words."""
    separator = rf"(?i)(?:[,;:!?()|]| @ |{CUT}| [—–-] |{_REQUEST}|https?\S+){_OUTSIDE_QUOTES}"
    leading = rf"(?i)^(?:(?:{words.SMALL_WORDS}|{words.BEFORE_TITLE})(?: |$))+"
    trailing = rf"(?i)(?: (?:{words.SMALL_WORDS}|{words.ONLINE}))+$"
    phrases = []
    for piece in re.split(separator, prose):
        phrase = re.sub(trailing, "", re.sub(leading, "", piece.strip(EDGES)))
        if says(_PHRASE, phrase):
            phrases.append(phrase)
    return phrases


def _to_title(phrase: str) -> str:
    if phrase.isupper() and " " in phrase:
        phrase = phrase.lower()
    return capitalise(_reword(phrase, words.TO_NOMINATIVE))


def _reword(text: str, replacements: Sequence[tuple[str, str]]) -> str:
    for pattern, replacement in replacements:
        text = re.sub(pattern, replacement, text, flags=re.IGNORECASE)
    return text
