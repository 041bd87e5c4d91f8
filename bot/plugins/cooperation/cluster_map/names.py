"""Fits the names of organisations into boxes, so that different names still look different."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection, Mapping
from os.path import commonprefix

from bot.lib.charts.text import ELLIPSIS, REGULAR, keep_drawable

_QUOTED = re.compile(r'^[^«"“]*[«"“](.{7,})[»"”]')
"""The part in quotation marks, if it is long enough to be recognised without the legal form."""
_MAX_SHARED_CHARS = 6
"""How much of what similar names share may stand right before their difference."""
_START_SHARE = 0.4
"""How much of its only line the start of a name keeps when its middle is left out."""
_MAX_ROUNDS = 3


def fit_names(names: Collection[str], width: float, max_lines: int) -> dict[str, list[str]]:
    """Return the lines of each name.

    A name loses its legal form and then its end. Names that would look alike lose their middle.
    """
    texts = _drop_legal_forms(names)
    lines = {name: REGULAR.wrap(text, width, max_lines) for name, text in texts.items()}
    for _ in range(_MAX_ROUNDS):  # names that differ from the others may still be alike
        for alike in _find_alike(lines):
            shared = commonprefix([texts[name] for name in alike])  # noqa: RUF071 - not paths
            for name in alike:
                lines[name] = _leave_out_middle(texts[name], len(shared), width, max_lines)
    return lines


def _drop_legal_forms(names: Collection[str]) -> dict[str, str]:
    """Return each name's part in quotation marks, unless another name has the same."""
    names_by_part: defaultdict[str, set[str]] = defaultdict(set)
    for name in names:
        part = name
        if quoted := _QUOTED.search(name):
            part = _close_quotes(quoted[1])
        names_by_part[keep_drawable(part)].add(name)

    texts = {}
    for part, owners in names_by_part.items():
        for name in owners:
            if part and len(owners) == 1:
                texts[name] = part
            else:
                texts[name] = keep_drawable(name) or ELLIPSIS
    return texts


def _close_quotes(part: str) -> str:
    """Restore the mark that closed both an inner and the outer quotation."""
    if part.count("«") > part.count("»"):
        return f"{part}»"
    if part.count('"') % 2:
        return f'{part}"'
    return part


def _find_alike(lines: Mapping[str, list[str]]) -> list[list[str]]:
    names_by_look = defaultdict(list)
    for name, name_lines in lines.items():
        names_by_look[tuple(name_lines)].append(name)
    return [names for names in names_by_look.values() if len(names) > 1]


def _leave_out_middle(text: str, shared_length: int, width: float, max_lines: int) -> list[str]:
    """Return the start of a name, and then the place where it differs from similar ones."""
    if shared_length <= _MAX_SHARED_CHARS:
        return REGULAR.wrap(text, width, max_lines)
    earliest = shared_length - _MAX_SHARED_CHARS
    resume_at = max(text.find(" ", earliest, shared_length) + 1, earliest)
    start = text[:resume_at].rstrip() + ELLIPSIS
    end = text[resume_at:]
    if max_lines == 1:
        start = REGULAR.shorten(start, width * _START_SHARE)
        return [REGULAR.shorten(start + end, width)]
    return [*REGULAR.wrap(start, width, max_lines - 1), REGULAR.shorten(end, width)]
