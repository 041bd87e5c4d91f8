"""Converts HTML tags to message entities and sorts entities."""

from __future__ import annotations

import re
from dataclasses import dataclass
from itertools import pairwise
from operator import itemgetter

from babel import Locale

from bot.lib.vocabulary.alphabet import CYRILLIC_TOP_LEVEL_DOMAIN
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
_NESTING_ORDER = (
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
"""The order of entities that cover the same text, outermost first. Types in one row rank alike."""

SUPPORTED_TAGS = frozenset({*_STYLE_TAGS, "blockquote", "code", "pre", "a", "tg-emoji", "tg-time"})
_RANKS = {kind: rank for rank, kinds in enumerate(_NESTING_ORDER) for kind in kinds}

_SPLITTABLE = ("bold", "italic", "underline", "strikethrough", "spoiler")
"""The styles, which Telegram cuts into pieces where they overlap another entity."""
_QUOTES = frozenset({"blockquote", "expandable_blockquote"})
_CODE_TYPES = frozenset({"pre", "code"})

_COUNTRIES = (str(code).lower() for code in Locale("en").territories if str(code).isalpha())
_PATH = r"[^\s<>\"«»]*[^\s<>\"«».,;:!?)'\]]"
_GENERIC_DOMAINS = ("com", "net", "org", "info", "biz", "app", "dev", "online")
_TOP_LEVEL_DOMAINS = "|".join([*_COUNTRIES, *_GENERIC_DOMAINS, CYRILLIC_TOP_LEVEL_DOMAIN])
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
_TYPED_LINK = re.compile(r"\[(?P<words>[^\[\]\n]+)\]\((?P<url>https?://[^\s)]+)\)")
_EXCLUSIVE_TYPES = frozenset(
    {*_PATTERNS, "code", "pre", "text_link", "text_mention", "custom_emoji", "date_time"}
)
"""The types of entity within which Telegram detects no further links, mentions or commands."""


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
    result = []
    for entity in sorted(entities, key=_sort_key):
        if entity["type"] == "code":
            result.append(_without_language(entity))
        else:
            result.append(entity)
    return result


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
        link = _link_fields(tag.argument or tag.inner_text)
        if link is not None:
            entities.append({**link, **span})
    elif tag.name == "tg-emoji":
        entities.append({"type": "custom_emoji", **_parse_emoji_id(tag.argument), **span})
    elif tag.name == "tg-time":
        is_number = re.fullmatch("[0-9]{1,10}", tag.argument)
        unix_time = int(tag.argument) if is_number else 0
        entities.append(
            {"type": "date_time", **_date_time_fields(unix_time, tag.time_format), **span}
        )
    else:
        _append_code_entity(entities, tag, span)


def _date_time_fields(unix_time: int, time_format: str) -> Json:
    """Return the fields that only a `date_time` entity has; raises BotApiError if invalid."""
    if not 0 < unix_time < _UNIX_TIME_LIMIT:
        raise parse_error("Invalid date specified")
    if not _DATE_TIME_FORMAT.fullmatch(time_format):
        raise parse_error("Invalid date format used")
    return {"unix_time": unix_time, "date_time_format": time_format}


def _link_fields(link: str) -> Json | None:
    """Return the type and target of a link's entity, or None if Telegram would drop the link."""
    user_id = parse_user_link(link)
    if user_id is not None:
        return {"type": "text_mention", "user_id": user_id}
    url = normalise_link(link)
    if url is None:
        return None
    return {"type": "text_link", "url": url}


def _parse_emoji_id(emoji_id: str) -> Json:
    digits = emoji_id.removeprefix("-")
    is_number = digits.isascii() and digits.isdigit() and not digits.startswith("0")
    if not is_number or int(digits) >= _EMOJI_ID_LIMIT:
        raise parse_error("Invalid custom emoji identifier specified")
    return {"custom_emoji_id": str(int(emoji_id) % (1 << 64))}


def _append_code_entity(entities: list[Json], tag: Tag, span: Json) -> None:
    """Append a `pre` or `code` entity, or merge it with the other kind over the same text.

    They are merged if the `code` has a language: `<pre><code class="language-python">` gives one
    `pre` entity with that language.
    """
    inner = entities[-1] if entities else {}
    has_same_span = inner.get("offset") == span["offset"] and inner.get("length") == span["length"]
    merged_language = None
    if has_same_span and tag.name == "pre" and inner["type"] == "code":
        merged_language = inner.get("language")
    elif has_same_span and tag.name == "code" and inner["type"] == "pre":
        is_merged_already = "language" in inner
        if not is_merged_already:
            merged_language = tag.argument

    if merged_language:
        entities[-1] = {"type": "pre", "language": merged_language, **span}
    elif tag.argument:
        entities.append({"type": tag.name, "language": tag.argument, **span})
    else:
        entities.append({"type": tag.name, **span})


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
    quotes = []
    styles = []
    unsplittable = []
    for entity in sort_entities([entity for entity in entities if entity["length"] > 0]):
        if entity["type"] in _QUOTES:
            quotes.append(entity)
        elif entity["type"] in _SPLITTABLE:
            styles.append(entity)
        else:
            unsplittable.append(entity)

    quotes = _drop_overlapping(quotes)
    others = []
    for entity in _drop_overlapping(unsplittable):
        if not any(_crosses(entity, quote) for quote in quotes):
            others.append(entity)
    others += quotes
    return sort_entities(_split_styles(styles, others) + others)


def _split_styles(styles: list[Json], others: list[Json]) -> list[Json]:
    """Join touching ranges of a style, then cut them where another entity begins.

    They are also cut at the end of each of `others`, and dropped inside code.
    """
    ranges = _join_touching_styles(styles)
    cuts = {style.begin for style in ranges}
    for entity in others:
        cuts.add(entity["offset"])
        cuts.add(_end(entity))
    code_entities = [entity for entity in others if entity["type"] in _CODE_TYPES]

    pieces = []
    for style in ranges:
        starts = sorted(cut for cut in cuts if style.begin <= cut < style.end)
        for start, stop in pairwise([*starts, style.end]):
            is_in_code = any(code["offset"] <= start < _end(code) for code in code_entities)
            if not is_in_code:
                pieces.append({"type": style.kind, "offset": start, "length": stop - start})
    return pieces


@dataclass
class _StyleRange:
    kind: str
    begin: int
    end: int


def _join_touching_styles(styles: list[Json]) -> list[_StyleRange]:
    ranges: list[_StyleRange] = []
    for style in sorted(styles, key=itemgetter("type", "offset")):
        if ranges and ranges[-1].kind == style["type"] and style["offset"] <= ranges[-1].end:
            ranges[-1].end = max(ranges[-1].end, _end(style))
        else:
            ranges.append(_StyleRange(style["type"], style["offset"], _end(style)))
    return ranges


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

    shifted = []
    for entity in entities:
        begin = new_offset(entity["offset"])
        end = new_offset(_end(entity))
        shifted.append({**entity, "offset": begin, "length": end - begin})
    return sanitise(text), shifted


def _trim(text: str, entities: list[Json]) -> tuple[str, list[Json]]:
    """Strip trailing whitespace, and leading whitespace up to the first entity."""
    text = text.rstrip(" \n")
    stripped_chars = len(text) - len(text.lstrip(" \n"))
    if entities:
        stripped_chars = min(stripped_chars, entities[0]["offset"])
    text_end = utf16_length(text)
    shifted = []
    for entity in entities:
        length = min(entity["length"], text_end - entity["offset"])
        if length > 0:
            shifted.append(
                {**entity, "offset": entity["offset"] - stripped_chars, "length": length}
            )
    return text[stripped_chars:], shifted


def read_typed_text(typed: str) -> tuple[str, list[Json]]:
    """Return the text and entities of a user's message, in which "[word](URL)" is a link."""
    text = ""
    links = []
    end = 0
    for link in _TYPED_LINK.finditer(typed):
        text += typed[end : link.start()]
        place = {"offset": utf16_length(text), "length": utf16_length(link["words"])}
        links.append({"type": "text_link", "url": link["url"], **place})
        text += link["words"]
        end = link.end()
    text += typed[end:]
    return text, add_detected_entities(text, links)


def detect_entities(text: str) -> list[Json]:
    """Return entities for the URLs, emails, mentions, hashtags and commands in a text."""
    return add_detected_entities(text, [])


def add_detected_entities(text: str, entities: list[Json]) -> list[Json]:
    """Return `entities` plus those detected outside links, mentions and code, sorted."""
    result = list(entities)
    for kind, pattern in _PATTERNS.items():
        for match in pattern.finditer(text):
            offset = utf16_length(text[: match.start()])
            length = utf16_length(match.group())
            found = {"type": kind, "offset": offset, "length": length}
            exclusive = [entity for entity in result if entity["type"] in _EXCLUSIVE_TYPES]
            if not any(_overlaps(entity, found) for entity in exclusive):
                result.append(found)
    return sort_entities(result)
