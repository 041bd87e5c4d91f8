"""Converts HTML tags to message entities and sorts entities."""

from __future__ import annotations

import re
from dataclasses import dataclass
from itertools import pairwise

from babel import Locale

from bot.sandbox.telegram.links import normalise_link, parse_user_link
from bot.sandbox.telegram.models import BotApiError, Json, bad_request
from bot.sandbox.telegram.text import sanitise, utf16_length

_STYLE_TAGS = {
    "b": "bold",
    "strong": "bold",
    "i": "italic",
    "em": "italic",
    "u": "underline",
    "ins": "underline",
    "s": "strikethrough",
    "strike": "strikethrough",
    "del": "strikethrough",
    "tg-spoiler": "spoiler",
    "span": "spoiler",
}
_EMOJI_ID_LIMIT = 1 << 63
_UNIX_TIME_LIMIT = 1 << 31
_DATE_TIME_FORMAT = re.compile("r|w?[dD]?[tT]?")
_ORDER = (
    ("blockquote", "expandable_blockquote"),
    ("pre",),
    ("code",),
    ("text_link", "text_mention"),
    ("date_time",),
    ("url", "email", "mention", "hashtag", "bot_command"),
    ("bold",),
    ("italic",),
    ("underline",),
    ("strikethrough",),
    ("spoiler",),
    ("custom_emoji",),
)

SUPPORTED_TAGS = frozenset({*_STYLE_TAGS, "blockquote", "code", "pre", "a", "tg-emoji", "tg-time"})
_RANKS = {kind: rank for rank, kinds in enumerate(_ORDER) for kind in kinds}

SPLITTABLE = ("bold", "italic", "underline", "strikethrough", "spoiler")
_QUOTES = frozenset({"blockquote", "expandable_blockquote"})
_CODE_TYPES = frozenset({"pre", "code"})

_COUNTRIES = (str(code).lower() for code in Locale("en").territories if str(code).isalpha())
_PATH = r"[^\s<>\"«»]*[^\s<>\"«».,;:!?)'\]]"
_TOP_LEVEL_DOMAINS = "|".join(
    [*_COUNTRIES, "com", "net", "org", "info", "biz", "app", "dev", "online", "рф"]
)
_PATTERNS = {
    "url": re.compile(
        rf"\bhttps?://{_PATH}"
        rf"|(?<![\w@.:/#-])(?:[\w-]+\.)+(?:{_TOP_LEVEL_DOMAINS})(?![\w@-])(?!\.\w)(?::\d+)?(?:/{_PATH})?",
        re.IGNORECASE,
    ),
    "email": re.compile(r"\b[\w.+-]{1,64}@[\w-]+(?:\.[\w-]+)*\.[a-zA-Z]{2,}\b", re.ASCII),
    "mention": re.compile(r"(?<![\w@/])@[A-Za-z]\w{3,31}\b", re.ASCII),
    "hashtag": re.compile(r"(?<![\w#])#(?=\w*[^\W\d_])\w+"),
    "bot_command": re.compile(r"(?<![\w/<>])/\w{1,64}(?:@\w{3,32})?\b(?!/)", re.ASCII),
}
_EXCLUSIVE_TYPES = frozenset(
    {*_PATTERNS, "code", "pre", "text_link", "text_mention", "custom_emoji", "date_time"}
)


@dataclass(frozen=True)
class Tag:
    """A closed HTML tag."""

    name: str
    argument: str
    """The value of its one meaningful attribute, such as `href`; "" if there is none."""
    inner_text: str
    time_format: str = ""
    """The `format` of `tg-time`, whose argument is `unix`."""


def parse_error(reason: str) -> BotApiError:
    """Build Telegram's 400 error "can't parse entities: <reason>"."""
    return bad_request(f"Can't parse entities: {reason}")


def sort_entities(entities: list[Json]) -> list[Json]:
    """Sort by offset, then longest first, then type; drop the language of inline code."""
    ranked = sorted(entities, key=_sort_key)
    return [e if e["type"] != "code" else _without_language(e) for e in ranked]


def _sort_key(entity: Json) -> tuple[int, int, int, bool]:
    plain = "language" not in entity
    return entity["offset"], -entity["length"], _RANKS[entity["type"]], plain


def append_tag_entity(entities: list[Json], tag: Tag, span: Json) -> None:
    """Append a closed tag's entity, if any. `span` holds its `offset` and `length`."""
    if tag.name in _STYLE_TAGS:
        entities.append({"type": _STYLE_TAGS[tag.name], **span})
    elif tag.name == "blockquote":
        kind = "expandable_blockquote" if tag.argument else "blockquote"
        entities.append({"type": kind, **span})
    elif tag.name == "a":
        entities.extend({**link, **span} for link in _link_entities(tag.argument or tag.inner_text))
    elif tag.name == "tg-emoji":
        entities.append({"type": "custom_emoji", **_parse_emoji_id(tag.argument), **span})
    elif tag.name == "tg-time":
        unix_time = int(tag.argument) if re.fullmatch("[0-9]{1,10}", tag.argument) else 0
        entities.append(
            {"type": "date_time", **date_time_fields(unix_time, tag.time_format), **span}
        )
    else:
        _append_code_entity(entities, tag, span)


def date_time_fields(unix_time: int, time_format: str) -> Json:
    """Return the own fields of a `date_time` entity; raises BotApiError if one is invalid."""
    if not 0 < unix_time < _UNIX_TIME_LIMIT:
        raise parse_error("Invalid date specified")
    if not _DATE_TIME_FORMAT.fullmatch(time_format):
        raise parse_error("Invalid date format used")
    return {"unix_time": unix_time, "date_time_format": time_format}


def _link_entities(link: str) -> list[Json]:
    """Return one entity, or none for a link that Telegram would drop."""
    user_id = parse_user_link(link)
    if user_id is not None:
        return [{"type": "text_mention", "user_id": user_id}]
    url = normalise_link(link)
    return [] if url is None else [{"type": "text_link", "url": url}]


def _parse_emoji_id(emoji_id: str) -> Json:
    digits = emoji_id.removeprefix("-")
    is_number = digits.isascii() and digits.isdigit() and not digits.startswith("0")
    if not is_number or int(digits) >= _EMOJI_ID_LIMIT:
        raise parse_error("Invalid custom emoji identifier specified")
    return {"custom_emoji_id": str(int(emoji_id) % (1 << 64))}


def _append_code_entity(entities: list[Json], tag: Tag, span: Json) -> None:
    """Merge `pre` and `code` over the same text when one of them has a language."""
    other = {"code": "pre", "pre": "code"}[tag.name]
    last = entities[-1] if entities else {}
    same = all(last.get(name) == value for name, value in {**span, "type": other}.items())
    language = last.get("language") if other == "code" else tag.argument
    merged_already = other == "pre" and "language" in last
    if same and language and not merged_already:
        entities[-1] = {"type": "pre", "language": language, **span}
        return
    with_language = {"language": tag.argument} if tag.argument else {}
    entities.append({"type": tag.name, **with_language, **span})


def _without_language(code: Json) -> Json:
    """Drop the language of inline code; it is only needed for merging with `pre`."""
    return {name: value for name, value in code.items() if name != "language"}


def normalise_formatted_text(text: str, entities: list[Json]) -> tuple[str, list[Json]]:
    """Return the text and entities as Telegram stores them: cleaned, merged and trimmed."""
    return _trim(*clean_and_merge(text, entities))


def clean_and_merge(text: str, entities: list[Json]) -> tuple[str, list[Json]]:
    """Sanitise the text, realign its entities and merge them; whitespace is not trimmed."""
    text, entities = _sanitise_with_entities(text, merge_entities(entities))
    return text, merge_entities(entities)


def merge_entities(entities: list[Json]) -> list[Json]:
    """Return properly nested entities: join equal styles, split or drop overlaps."""
    entities = sort_entities([e for e in entities if e["length"] > 0])
    quotes = _drop_overlapping([e for e in entities if e["type"] in _QUOTES])
    unsplittable = _drop_overlapping(
        [e for e in entities if e["type"] not in {*SPLITTABLE, *_QUOTES}]
    )
    unsplittable = [e for e in unsplittable if not any(_crosses(e, q) for q in quotes)]
    others = unsplittable + quotes
    styles = [e for e in entities if e["type"] in SPLITTABLE]
    return sort_entities(_split_styles(styles, others) + others)


def _split_styles(styles: list[Json], others: list[Json]) -> list[Json]:
    """Join touching ranges of a style, then cut them where another entity begins.

    They are also cut at the end of each of `others`, and dropped inside code.
    """
    ranges: list[tuple[str, int, int]] = []
    for entity in sorted(styles, key=lambda style: (style["type"], style["offset"])):
        kind, begin, end = entity["type"], entity["offset"], _end(entity)
        if ranges and ranges[-1][0] == kind and begin <= ranges[-1][2]:
            _, begin, previous_end = ranges.pop()
            end = max(end, previous_end)
        ranges.append((kind, begin, end))
    cuts = {begin for _, begin, _ in ranges} | {*(e["offset"] for e in others), *map(_end, others)}
    code = [e for e in others if e["type"] in _CODE_TYPES]
    return [
        {"type": kind, "offset": start, "length": stop - start}
        for kind, begin, end in ranges
        for start, stop in pairwise([*sorted(cut for cut in cuts if begin <= cut < end), end])
        if not any(e["offset"] <= start < _end(e) for e in code)
    ]


def _drop_overlapping(entities: list[Json]) -> list[Json]:
    result: list[Json] = []
    for entity in entities:
        if not result or entity["offset"] >= _end(result[-1]):
            result.append(entity)
    return result


def _end(entity: Json) -> int:
    return int(entity["offset"] + entity["length"])


def _crosses(entity: Json, quote: Json) -> bool:
    is_inside = quote["offset"] <= entity["offset"] and _end(entity) <= _end(quote)
    return _overlaps(entity, quote) and not is_inside


def _overlaps(first: Json, second: Json) -> bool:
    return bool(first["offset"] < _end(second) and second["offset"] < _end(first))


def _sanitise_with_entities(text: str, entities: list[Json]) -> tuple[str, list[Json]]:
    """Sanitise the text and shift the entities to match."""
    encoded = text.encode("utf-16-le")

    def new_offset(offset: int) -> int:
        return utf16_length(sanitise(encoded[: 2 * offset].decode("utf-16-le", "replace")))

    spans = [(new_offset(e["offset"]), new_offset(_end(e))) for e in entities]
    shifted = [
        {**e, "offset": begin, "length": end - begin}
        for e, (begin, end) in zip(entities, spans, strict=True)
    ]
    return sanitise(text), shifted


def _trim(text: str, entities: list[Json]) -> tuple[str, list[Json]]:
    """Strip trailing whitespace, and leading whitespace up to the first entity."""
    text = text.rstrip(" \n")
    first = entities[0]["offset"] if entities else len(text)
    cut = min(len(text) - len(text.lstrip(" \n")), first)
    end = utf16_length(text)
    clipped = [{**e, "length": min(e["length"], end - e["offset"])} for e in entities]
    shifted = [{**e, "offset": e["offset"] - cut} for e in clipped if e["length"] > 0]
    return text[cut:], shifted


def detect_entities(text: str) -> list[Json]:
    """Return entities for the URLs, emails, mentions, hashtags and commands in a text."""
    return add_detected_entities(text, [])


def add_detected_entities(text: str, entities: list[Json]) -> list[Json]:
    """Return `entities` plus those detected outside links, mentions and code, sorted."""
    result = list(entities)
    for kind, pattern in _PATTERNS.items():
        for match in pattern.finditer(text):
            offset, length = utf16_length(text[: match.start()]), utf16_length(match.group())
            found = {"type": kind, "offset": offset, "length": length}
            if not any(e["type"] in _EXCLUSIVE_TYPES and _overlaps(e, found) for e in result):
                result.append(found)
    return sort_entities(result)
