"""Splits pasted organisation details at Russian and English labels such as «ИНН» or "Address"."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise

from bot.lib.vocabulary.alphabet import CYRILLIC_UPPER
from bot.lib.vocabulary.organisations import AMBIGUOUS_LABELS, BANK, UNAMBIGUOUS_LABELS, Label


@dataclass(frozen=True)
class LabelledText:
    """A label and the text up to the next one."""

    label: Label
    label_text: str
    """The label as it is written in the input."""
    text: str
    is_bank_detail: bool
    """True for bank details, and for an INN, KPP or address after them that may be the bank's."""


def _named_alternation(labels: tuple[tuple[Label, str], ...], group_prefix: str) -> str:
    """Join the patterns, each in a group named `<group_prefix>_<its index>`."""
    groups = []
    for index, (_label, pattern) in enumerate(labels):
        groups.append(f"(?P<{group_prefix}_{index}>{pattern})")
    return "|".join(groups)


_LABEL_PATTERN = (
    r"(?<![\w@.-])(?=\(?[^\W\d])"
    rf"(?:{_named_alternation(UNAMBIGUOUS_LABELS, 'unambiguous')}"
    rf"|{_named_alternation(AMBIGUOUS_LABELS, 'ambiguous')})"
    r"(?:(?!\w)|(?=[0-9]{9,15}(?![\w@])))"
)
"""Any label as a whole word, or with a long number stuck to it: "INN5499000018"."""
_BEFORE_LABEL = re.compile(
    r"(?:^|[\t|;,.»\"”)])\s*(?:[-•–—*]\s*)?(?:[0-9]{1,2}(?:\.[0-9]+)*[.)]?\s*)?"
)
"""The start of a line or cell, perhaps with a bullet or an item's number."""
_AFTER_LABEL = re.compile(rf"\s*(?:[:\t\n|=№_–—-]|$)|\s+[A-Z{CYRILLIC_UPPER}0-9«\"“„+(]")
"""A separator, or what a value begins with."""
_BANK = re.compile(BANK, re.IGNORECASE)
_MAX_LABEL_PREFIX_CHARS = 30
_SEPARATORS = " \t\n:;=|№,–—-"
_TRAILING_LIST_NUMBER = re.compile(r"\n[ \t]*[0-9]{1,2}(?:\.[0-9]+)*[.)]\s*$")
"""The item number of the next label in a numbered list."""

_VALUE_CHARACTER = re.compile(r"[0-9«\"“„@]")
_LABEL_NUMBER = re.compile(r"^\s*[0-9]{1,2}[.)]\s+")
_STARTS_LIKE_INN = re.compile(r"\s*[0-9]{10}(?:[0-9]{2})?(?![0-9])")
_MIN_COLUMN_LABELS = 3
"""How many labels in a row make a column. Two may be a heading and a label: "Bank", "BIC"."""

_TAX_NUMBER_LABELS = frozenset({Label.INN, Label.KPP, Label.INN_KPP})


def split_into_sections(text: str) -> list[LabelledText]:
    """Split organisation details at their labels; the first section is the text before any."""
    text = _pair_column_with_values(_pair_header_with_values(text))
    labels = list(_find_labels(text))
    boundaries = [(0, 0, Label.NONE), *labels, (len(text), len(text), Label.NONE)]
    sections: list[LabelledText] = []
    for (start, end, label), (next_start, _, _) in pairwise(boundaries):
        after_bank = bool(sections) and _may_belong_to_bank(label, sections[-1])
        value = _TRAILING_LIST_NUMBER.sub("", text[end:next_start])
        value = value.lstrip(_SEPARATORS + ".").rstrip(_SEPARATORS)
        sections.append(
            LabelledText(label, text[start:end], value, label is Label.BANK or after_bank)
        )
    return sections


def _pair_header_with_values(text: str) -> str:
    """Turn a row of labels above a row of values, as a spreadsheet gives, into labelled lines."""
    lines = text.splitlines()
    for index, (upper_line, lower_line) in enumerate(pairwise(lines)):
        header = upper_line.split("\t")
        values = lower_line.split("\t")
        if 1 < len(values) <= len(header) and _is_header(header) and not _as_bare_label(values[0]):
            return "\n".join([*lines[:index], *_label_values(header, values), *lines[index + 2 :]])
    return text


def _is_header(cells: Sequence[str]) -> bool:
    labels = [cell for cell in cells if _as_bare_label(cell)]
    return len(labels) > 1 and not any(map(_VALUE_CHARACTER.search, cells))


def _pair_column_with_values(text: str) -> str:
    """Turn a column of labels followed by a column of values, as a PDF gives, into labelled lines.

    If the columns differ in length, as when a value is wrapped, only the values are kept.
    """
    lines = [line for line in text.splitlines() if line.strip()]
    labels = [_as_bare_label(line) for line in lines]
    start, end = _find_label_column(lines, labels)
    column = labels[start:end]
    values = lines[end:]

    has_inn = any(map(_STARTS_LIKE_INN.match, values))
    is_inn_apart = has_inn and bool({Label.INN, Label.INN_KPP} & {*column[:-1]})
    is_solid = any(
        all(column[index : index + _MIN_COLUMN_LABELS])
        for index in range(len(column) - _MIN_COLUMN_LABELS + 1)
    )
    has_more_labels = labels[end + 1 : end + 2] != [None] and len(values) > 1
    if not (is_inn_apart or is_solid) or has_more_labels:
        return text
    if len(values) == len(column):
        values = _label_values(lines[start:end], values)
    return "\n".join([*lines[:start], *values])


def _find_label_column(lines: Sequence[str], labels: Sequence[Label | None]) -> tuple[int, int]:
    """Return the slice of lines from the first label to the last one before any value."""
    start = 0
    while start < len(lines) and labels[start] is None:
        start += 1
    end = start
    for index in range(start, len(lines)):
        if labels[index]:
            end = index + 1
        elif _VALUE_CHARACTER.search(lines[index]):
            break
    return start, end


def _label_values(labels: Sequence[str], values: Sequence[str]) -> list[str]:
    """Return "label: value" lines, without the values whose label is unknown."""
    lines = []
    for label, value in zip(labels, values, strict=False):
        if _as_bare_label(label):
            lines.append(f"{label.strip(_SEPARATORS)}: {value}")
    return lines


def _as_bare_label(cell: str) -> Label | None:
    """Return the kind of label that a line or cell consists of; None if it has anything else."""
    text = _LABEL_NUMBER.sub("", cell).strip(_SEPARATORS + ".")
    match = re.match(_LABEL_PATTERN, text, re.IGNORECASE)
    if match is None or match[0] != text:
        return None
    label = _read_label(match)
    return None if label is Label.NONE else label


def _may_belong_to_bank(label: Label, previous: LabelledText) -> bool:
    if label is Label.ADDRESS:
        return bool(_BANK.search(previous.label_text))
    return previous.is_bank_detail and label in _TAX_NUMBER_LABELS


def _find_labels(text: str) -> Iterator[tuple[int, int, Label]]:
    """Yield the start, the end and the kind of each label in the text."""
    for match in re.finditer(_LABEL_PATTERN, text, re.IGNORECASE):
        label = _read_label(match)
        if label is not None:
            yield match.start(), match.end(), label


def _read_label(match: re.Match[str]) -> Label | None:
    """Return the kind of a label; None for a word such as "bank" where it is no label."""
    table, _, index = str(match.lastgroup).partition("_")
    if table == "unambiguous":
        label, _pattern = UNAMBIGUOUS_LABELS[int(index)]
    elif _is_used_as_label(match.string, match):
        label, _pattern = AMBIGUOUS_LABELS[int(index)]
    else:
        return None
    return label


def _is_used_as_label(text: str, match: re.Match[str]) -> bool:
    """Return whether the word starts a line or cell and precedes a value, or precedes a colon."""
    if not _AFTER_LABEL.match(text, match.end()):
        return False
    if text[match.end() :].lstrip(" ").startswith(":"):
        return True
    line_start = text.rfind("\n", 0, match.start()) + 1
    before = text[line_start : match.start()].rstrip(" ")[-_MAX_LABEL_PREFIX_CHARS:]
    if not before.strip():
        return True
    return any(prefix.end() == len(before) for prefix in _BEFORE_LABEL.finditer(before))
