"""Finds the rows of a list that may be subheadings or a signature rather than participants."""

from __future__ import annotations

import re
from collections.abc import Sequence

from bot.features.people.spreadsheets.models import NAME_COLUMNS, Entry
from bot.lib.parsing.legal_forms import find_legal_form
from bot.lib.parsing.spreadsheet_cells import looks_like_organisation
from bot.lib.parsing.text_folding import fold_words
from bot.lib.vocabulary.organisations import KINDS
from bot.lib.vocabulary.spreadsheets import COURTESIES

_MAX_ACRONYM_CHARS = 6
_COURTESY = re.compile(rf"(?:{COURTESIES})\b", re.IGNORECASE)


def find_doubtful_names(entries: Sequence[Entry]) -> set[str]:
    """Return the names that have no legal form and nothing beside them, if that is unusual here.

    It is unusual unless such rows outnumber the others, as in a list of bare names. A row with
    people or numbers counts twice, since it shows more clearly what the list's rows look like.
    A greeting or a signature is doubtful in any list, even with a telephone.
    """
    names = set()
    detailed = set()
    for entry in entries:
        names.add(entry.values["short_name"])
        if entry.notes or entry.values.keys() - NAME_COLUMNS:
            detailed.add(entry.values["short_name"])

    courtesies = {name for name in names if _COURTESY.match(name) and not _has_legal_form(name)}
    bare = set()
    is_among_bare_names = 2 * len(detailed) < len(names)
    for name in names - detailed:
        if _has_legal_form(name) or not KINDS.isdisjoint(fold_words(name)):
            continue
        if not (is_among_bare_names and (_is_acronym(name) or "«" in name)):
            bare.add(name)
    if len(bare) > len(names - bare) + len(detailed):
        return courtesies
    return bare | courtesies


def _has_legal_form(name: str) -> bool:
    """Guillemets alone do not count, since «Секция «Наука»» has them too."""
    return bool(find_legal_form(name)) or looks_like_organisation(name.replace("«", ""))


def _is_acronym(name: str) -> bool:
    """Return whether a name is like «НГУ» or «ИЯФ СО РАН», and not a heading in capitals."""
    return name.isupper() and max(map(len, name.split())) <= _MAX_ACRONYM_CHARS
