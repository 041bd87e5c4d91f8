"""Finds the rows of a list that may be subheadings or a signature rather than participants.

The preview asks about each of them. Leaving out a real participant is worse than asking, so any
sign of an organisation is enough, unless the words are plainly those of a subheading.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import filterfalse

from bot.lib.parsing.legal_forms import find_legal_form
from bot.lib.parsing.shapes import looks_like_organisation
from bot.lib.vocabulary.alphabet import CYRILLIC_LOWER
from bot.lib.vocabulary.organisations import ORGANISATION_WORDS
from bot.lib.vocabulary.people import COURTESIES
from bot.plugins.spreadsheet_import.models import NAME_COLUMNS, Entry, ParsedList
from bot.plugins.spreadsheet_import.vocabulary import SUBHEADINGS

WHOLE_LIST = 0
"""Stands for the digest of the question whether a list has participants at all."""

_PROVING_COLUMNS = frozenset({"inn", "ogrn", "email", "phone"})
_MIN_ACRONYM_CAPITALS = 3
_MAX_ACRONYM_CHARS = 6
_COURTESY = re.compile(rf"(?:{COURTESIES})\b", re.IGNORECASE)
_SUBHEADING = re.compile(rf"(?:[IVX\d.]+[.) ] ?)?(?:{SUBHEADINGS})\b", re.IGNORECASE)
_ORGANISATION_WORD = re.compile(rf"\b(?:{ORGANISATION_WORDS})\b", re.IGNORECASE)
_PHRASE = re.compile(rf"[^\W\d_]{{2}} [a-z{CYRILLIC_LOWER}]{{3}}")
"""A word in lower case after another, as in "Register the trade mark"."""
_QUOTE = re.compile('[«"“„]')


def find_doubtful_names(entries: Sequence[Entry]) -> set[str]:
    """Return the names of greetings, signatures and subheadings, and bare names among fuller rows.

    A bare name has no list number, nothing beside it and no sign of an organisation. Such names
    are not doubtful if they outnumber the others. A row with people or numbers counts twice, since
    it shows more clearly what the list's rows look like. A cell in another column, such as a fee,
    speaks for its own row and against no other. A bare name below the totals is always doubtful.
    """
    names = set()
    detailed = set()
    numbered = set()
    with_other_cells = set()
    for entry in entries:
        name = entry.values["short_name"]
        names.add(name)
        if entry.notes or entry.values.keys() - NAME_COLUMNS:
            detailed.add(name)
        if entry.is_numbered:
            numbered.add(name)
        if entry.other_cells:
            with_other_cells.add(name)

    doubtful = set()
    bare = set()
    for name in names:
        if _has_legal_form(name):
            continue
        is_alone = name not in detailed
        # A signature may have a telephone beside it, and a subheading has nothing.
        if _COURTESY.match(name) or (is_alone and _SUBHEADING.match(name)):
            doubtful.add(name)
        elif is_alone and name not in numbered and not _has_sign_of_organisation(name):
            bare.add(name)
    doubtful |= bare & {entry.values["short_name"] for entry in entries if entry.is_below_total}
    if len(bare) > len(names - bare - doubtful) + len(detailed):
        return doubtful
    return doubtful | (bare - with_other_cells)


def may_be_status(subheading: str) -> bool:
    """Return True for "Lapsed", but not for a branch such as "Universities" or a greeting."""
    return not (_SUBHEADING.match(subheading) or _COURTESY.match(subheading))


def may_list_other_things(parsed: ParsedList, names: Sequence[str]) -> bool:
    """Return whether a whole list may be something else, such as a road map.

    It may if it has no numbers or contact details, and has phrases: either in place of half the
    new `names`, or in another column, as when the names are those of the milestones' owners.
    """
    keys = {column.key for column in parsed.columns}
    if keys & _PROVING_COLUMNS:
        return False
    other_values = [column.first_values for column in parsed.columns if not column.key]
    unlike = filterfalse(_has_sign_of_organisation, filterfalse(_has_legal_form, names))
    phrases = list(filter(_PHRASE.search, unlike))
    return any(map(_PHRASE.search, other_values)) or 2 * len(phrases) >= len(names)


def _has_legal_form(name: str) -> bool:
    """Guillemets alone do not count, since «Секция «Наука»» has them too."""
    return bool(find_legal_form(name)) or looks_like_organisation(name.replace("«", ""))


def _has_sign_of_organisation(name: str) -> bool:
    return bool(_QUOTE.search(name) or _ORGANISATION_WORD.search(name)) or _has_acronym(name)


def _has_acronym(name: str) -> bool:
    """Return whether a name is like «НГУ» or «СибГУТИ», and not a heading in capitals."""
    words = re.findall(r"\w+", name)
    if name.isupper():
        return all(len(word) <= _MAX_ACRONYM_CHARS for word in words)
    return any(sum(map(str.isupper, word)) >= _MIN_ACRONYM_CAPITALS for word in words)
