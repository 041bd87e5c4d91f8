"""Normalises text and entities as Telegram does: cleans, merges, splits and trims."""

from __future__ import annotations

from bot.sandbox.telegram.formatting.entities import sort_entities
from bot.sandbox.telegram.formatting.text import sanitise, utf16_length
from bot.sandbox.telegram.models import Json

SPLITTABLE = ("bold", "italic", "underline", "strikethrough", "spoiler")
_QUOTES = frozenset({"blockquote", "expandable_blockquote"})
_CODE_TYPES = frozenset({"pre", "code"})
_MAX_OFFSET = 1 << 31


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
    if _is_well_nested(entities):
        return entities
    quotes = _drop_overlapping([e for e in entities if e["type"] in _QUOTES])
    unsplittable = _drop_overlapping(
        [e for e in entities if e["type"] not in {*SPLITTABLE, *_QUOTES}]
    )
    unsplittable = [e for e in unsplittable if not any(_crosses(e, q) for q in quotes)]
    splitter = _StyleSplitter([e for e in entities if e["type"] in SPLITTABLE])
    return sort_entities(splitter.split_by(unsplittable, quotes) + unsplittable + quotes)


class _StyleSplitter:
    """Scans style entities from left to right, tracking one open range per style."""

    def __init__(self, entities: list[Json]) -> None:
        self._pending = list(entities)
        self._open: dict[str, tuple[int, int]] = {}
        self._result: list[Json] = []

    def split_by(self, unsplittable: list[Json], quotes: list[Json]) -> list[Json]:
        """Split styles at the boundaries of the given entities; drop styles inside code."""
        boundaries = {*_boundaries(unsplittable), *_boundaries(quotes)}
        code = [e for e in unsplittable if e["type"] in _CODE_TYPES]
        for boundary in sorted(boundaries):
            before = len(self._result)
            self._read_until(boundary)
            if any(e["offset"] < boundary <= e["offset"] + e["length"] for e in code):
                del self._result[before:]
        self._read_until(_MAX_OFFSET)
        return self._result

    def _read_until(self, boundary: int) -> None:
        while self._pending and self._pending[0]["offset"] < boundary:
            entity = self._pending.pop(0)
            kind, begin = entity["type"], entity["offset"]
            end = begin + entity["length"]
            if kind in self._open and begin <= self._open[kind][1]:
                self._open[kind] = (self._open[kind][0], max(end, self._open[kind][1]))
            else:
                self._flush(begin)
                self._open[kind] = (begin, end)
        self._flush(boundary)

    def _flush(self, boundary: int) -> None:
        for kind in SPLITTABLE:
            begin, end = self._open.get(kind, (_MAX_OFFSET, _MAX_OFFSET))
            if begin >= boundary:
                continue
            stop = min(end, boundary)
            self._result.append({"type": kind, "offset": begin, "length": stop - begin})
            if end <= boundary:
                del self._open[kind]
            else:
                self._open[kind] = (boundary, end)


def _is_well_nested(entities: list[Json]) -> bool:
    """Return whether Telegram would leave the entities unchanged."""
    enclosing: list[Json] = []
    ends: dict[str, int] = {}
    for entity in entities:
        end = entity["offset"] + entity["length"]
        while enclosing and entity["offset"] >= enclosing[-1]["offset"] + enclosing[-1]["length"]:
            enclosing.pop()
        if enclosing and not _can_nest(entity, end, enclosing):
            return False
        if entity["type"] in SPLITTABLE:
            if ends.get(entity["type"], -1) >= entity["offset"]:
                return False
            ends[entity["type"]] = end
        enclosing.append(entity)
    return True


def _can_nest(entity: Json, end: int, enclosing: list[Json]) -> bool:
    kind, kinds = entity["type"], {outer["type"] for outer in enclosing}
    inside = end <= enclosing[-1]["offset"] + enclosing[-1]["length"]
    if not inside or kinds & {*SPLITTABLE, *_CODE_TYPES, kind}:
        return False
    if kind in _CODE_TYPES or not kinds <= _QUOTES:
        return kind in SPLITTABLE or kinds <= _QUOTES
    return kind not in _QUOTES


def _drop_overlapping(entities: list[Json]) -> list[Json]:
    result: list[Json] = []
    for entity in entities:
        if not result or entity["offset"] >= result[-1]["offset"] + result[-1]["length"]:
            result.append(entity)
    return result


def _boundaries(entities: list[Json]) -> list[int]:
    return [offset for e in entities for offset in (e["offset"], e["offset"] + e["length"])]


def _crosses(entity: Json, quote: Json) -> bool:
    begin, end = entity["offset"], entity["offset"] + entity["length"]
    first, last = quote["offset"], quote["offset"] + quote["length"]
    overlaps = begin < last and first < end
    return overlaps and not (first <= begin and end <= last)


def _sanitise_with_entities(text: str, entities: list[Json]) -> tuple[str, list[Json]]:
    """Sanitise the text and shift the entities to match."""
    encoded = text.encode("utf-16-le")

    def new_offset(offset: int) -> int:
        return utf16_length(sanitise(encoded[: 2 * offset].decode("utf-16-le", "replace")))

    spans = [(new_offset(e["offset"]), new_offset(e["offset"] + e["length"])) for e in entities]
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
