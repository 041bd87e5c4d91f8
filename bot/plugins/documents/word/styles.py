"""Heading levels, formatting and automatic numbers, from the styles and lists of a DOCX.

Source: ECMA-376 part 1, sections 17.7 (styles) and 17.9 (numbering).
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from string import ascii_lowercase

from bot.plugins.documents import vocabulary
from bot.plugins.documents.word.package import Element, Package, W, value

_LEVELS = 9
_HEADING_STYLE = re.compile(vocabulary.HEADING_STYLE_PATTERN, re.IGNORECASE)
_CONTENTS_STYLE = re.compile(vocabulary.CONTENTS_STYLE_PATTERN, re.IGNORECASE)
_ROMAN_DIGITS = (
    (1000, "m"),
    (900, "cm"),
    (500, "d"),
    (400, "cd"),
    (100, "c"),
    (90, "xc"),
    (50, "l"),
    (40, "xl"),
    (10, "x"),
    (9, "ix"),
    (5, "v"),
    (4, "iv"),
    (1, "i"),
)
_MAX_SPELLED_NUMBER = 3999
_OFF = {"0", "false", "off"}


class Styles:
    """Resolves a paragraph's `w:pPr`, which may be None, through its chain of styles."""

    def __init__(self, package: Package) -> None:
        styles = package.items("styles", f"{W}style")
        self._styles = {style.get(f"{W}styleId"): style for style in styles}
        self._names = {key: value(style, "name") for key, style in self._styles.items()}

    def heading_level(self, properties: Element) -> int:
        """Return 1 to 9, or 0 for body text."""
        for _, name, inherited in self.chain(properties):
            if level := value(inherited, "outlineLvl"):
                index = _integer(level)  # from 0; the value 9 means body text
                return index + 1 if index < _LEVELS else 0
            if match := _HEADING_STYLE.fullmatch(name):
                return int(match[1])
        return 0

    def is_contents(self, properties: Element) -> bool:
        style_id = value(properties, "pStyle")
        return bool(_CONTENTS_STYLE.fullmatch(self._names.get(style_id, style_id)))

    def is_centred(self, properties: Element) -> bool:
        for _, _, inherited in self.chain(properties):
            if alignment := value(inherited, "jc"):
                return alignment == "center"
        return False

    def is_on(self, tag: str, run: Element, properties: Element) -> bool:
        """Return whether a run of the paragraph has a property such as "b" (bold) or "caps".

        The run's own properties come first, then its style's, then those of the paragraph's style.
        """
        run_properties = run.find(f"{W}rPr")
        sources = [run_properties]
        for style_id in (value(run_properties, "rStyle"), value(properties, "pStyle")):
            for _, _, inherited in self._inherited(style_id, "rPr"):
                sources.append(inherited)
        for source in sources:
            switch = None if source is None else source.find(W + tag)
            if switch is not None:
                return value(switch) not in _OFF
        return False

    def chain(self, properties: Element) -> Iterator[tuple[str, str, Element]]:
        """Yield (style id, style name, `w:pPr`): the paragraph's own first, then the inherited."""
        yield "", "", properties
        yield from self._inherited(value(properties, "pStyle"), "pPr")

    def _inherited(self, style_id: str, tag: str) -> Iterator[tuple[str, str, Element]]:
        """Yield (id, name, its child `tag`) for a style and for each style that it is based on."""
        seen = {""}
        while style_id not in seen:
            seen.add(style_id)
            style = self._styles.get(style_id)
            inherited = None if style is None else style.find(W + tag)
            yield style_id, self._names.get(style_id, style_id), inherited
            style_id = value(style, "basedOn")


class Numbering:
    """The counters of a document's lists. Give it every paragraph, in order."""

    def __init__(self, package: Package, styles: Styles) -> None:
        self._styles = styles
        self._counters: dict[Element, dict[int, int]] = {}
        self._definitions: dict[str, Element] = {}
        self._levels: dict[str, dict[int, Element]] = {}
        self._restarts: dict[tuple[str, int], int] = {}
        for part in package.parts("numbering"):
            self._load(part)

    def _load(self, part: Element) -> None:
        by_id = {item.get(f"{W}abstractNumId"): item for item in part.iterfind(f"{W}abstractNum")}
        by_style = {}
        for abstract_list in by_id.values():
            if style_name := value(abstract_list, "styleLink"):
                by_style[style_name] = abstract_list
        for item in part.iterfind(f"{W}num"):
            list_id = item.get(f"{W}numId")
            definition = by_id.get(value(item, "abstractNumId"))
            if definition is None:
                continue
            definition = by_style.get(value(definition, "numStyleLink"), definition)
            self._definitions[list_id] = definition
            levels = (*definition.iter(f"{W}lvl"), *item.iter(f"{W}lvl"))
            self._levels[list_id] = {_integer(level.get(f"{W}ilvl")): level for level in levels}
            for override in item.iterfind(f"{W}lvlOverride"):
                if start := value(override, "startOverride"):
                    self._restarts[list_id, _integer(override.get(f"{W}ilvl"))] = _integer(start)

    def next_number(self, properties: Element) -> str:
        """Count a paragraph and return its number, such as "2.1."; "" if it has none."""
        list_id, index = self._position(properties)
        levels = self._levels.get(list_id, {})
        if index not in levels or index >= _LEVELS:
            return ""
        counters = self._advance_counters(list_id, index)
        if value(levels[index], "numFmt") == "bullet":
            return ""
        legal = levels[index].find(f"{W}isLgl")  # "legal" numbering has Arabic digits at all levels
        is_legal = legal is not None and value(legal) not in _OFF

        def spell(placeholder: re.Match[str]) -> str:
            level = int(placeholder[1]) - 1
            kind = "decimal" if is_legal else value(levels.get(level), "numFmt")
            return _format_number(counters.get(level, 1), kind)

        template = value(levels[index], "lvlText")  # such as "%1.%2."
        return re.sub(r"%([1-9])", spell, template)

    def _advance_counters(self, list_id: str, index: int) -> dict[int, int]:
        """Count a paragraph at the level `index`, and return its list's counters by level."""
        levels = self._levels[list_id]
        counters = self._counters.setdefault(self._definitions[list_id], {})
        for upper in range(index):  # a skipped level counts as used
            counters.setdefault(upper, _integer(value(levels.get(upper), "start")))

        if (list_id, index) in self._restarts:
            counters[index] = self._restarts.pop((list_id, index))
        elif index in counters:
            counters[index] += 1
        else:
            counters[index] = _integer(value(levels[index], "start"))

        lower_levels = [level for level in counters if level > index]
        for lower in lower_levels:
            restart_level = value(levels.get(lower), "lvlRestart") or str(lower)
            if index < _integer(restart_level):
                del counters[lower]
        return counters

    def _position(self, properties: Element) -> tuple[str, int]:
        """Return (list id, level). A level that names the paragraph's style belongs to it."""
        chain = list(self._styles.chain(properties))
        list_id = ""
        for _, _, inherited in chain:
            list_id = value(inherited, "numPr", "numId")
            if list_id:
                break
        for style_id, _, inherited in chain:
            if index := value(inherited, "numPr", "ilvl"):
                return list_id, _integer(index)
            for linked_index, level in self._levels.get(list_id, {}).items():
                if style_id and value(level, "pStyle") == style_id:
                    return list_id, linked_index
        return list_id, 0


def _integer(text: str | None) -> int:
    """Return the number in an attribute, or 0 if it is missing or malformed."""
    if text and re.fullmatch(r"[0-9]{1,9}", text):
        return int(text)
    return 0


def _format_number(number: int, kind: str) -> str:
    """Write a number in a `w:numFmt`, such as "decimal", "upperRoman" or "russianLower"."""
    if kind in {"none", "bullet"}:
        return ""
    if kind == "decimalZero":
        return f"{number:02}"
    if not 0 < number <= _MAX_SPELLED_NUMBER:
        return str(number)
    if kind.endswith("Roman"):
        text = _to_roman(number)
    elif kind.startswith("russian"):
        text = _to_letters(number, vocabulary.RUSSIAN_LIST_LETTERS)
    elif kind.endswith("Letter"):
        text = _to_letters(number, ascii_lowercase)
    else:
        text = str(number)
    return text.upper() if "upper" in kind.lower() else text


def _to_roman(number: int) -> str:
    text = ""
    for worth, digits in _ROMAN_DIGITS:
        count, number = divmod(number, worth)
        text += digits * count
    return text


def _to_letters(number: int, alphabet: str) -> str:
    """Count as Word does: a, b, … z, aa, bb, and so on."""
    repeats, index = divmod(number - 1, len(alphabet))
    return alphabet[index] * (repeats + 1)
