"""Finds the words about an organisation that no heading explains, as in "Acme — under review".

No vocabulary tells such a status from what a firm does, so staff are asked before it gets a vote.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import replace

from bot.lib.parsing import shapes
from bot.lib.parsing.legal_forms import is_abbreviation
from bot.lib.parsing.name_ends import AFTER_WHOLE_NAME, ASIDE, OUTSIDE_QUOTES
from bot.lib.parsing.organisation_lines import is_surely_person
from bot.lib.parsing.person_names import JOB_TITLE, contains_name, is_given_name, list_surnames
from bot.lib.vocabulary.alphabet import CYRILLIC_LOWER, CYRILLIC_UPPER
from bot.lib.vocabulary.organisations import (
    BRANCH,
    COMMON_FORM_ABBREVIATIONS,
    NAMED_AFTER,
    ORGANISATION_WORDS,
    STREET,
)
from bot.plugins.spreadsheet_import.cells import MAX_UNREAD_CHARS, excerpt
from bot.plugins.spreadsheet_import.models import Entry, NoteKind
from bot.plugins.spreadsheet_import.pasted import MISTYPED_CONTACT
from bot.plugins.spreadsheet_import.repairs import is_placeholder
from bot.plugins.spreadsheet_import.vocabulary import (
    ADJECTIVE_ENDING,
    OTHER_ADJECTIVE_ENDINGS,
    WORDS_BEFORE_STATE,
    YES_OR_NO,
)

_LOWER = rf"(?=[a-z{CYRILLIC_LOWER}]+\b(?!\.))"
_CAPITAL = f"[A-Z{CYRILLIC_UPPER}]"
_LAST_BRACKET = rf" \((?={_CAPITAL}[a-z{CYRILLIC_LOWER}][^()«»]*\)$)"
_STATE = rf" (?=(?:{WORDS_BEFORE_STATE}) {_LOWER})"
_BEFORE_REMARK = re.compile(
    rf"(?: [—–-] |: |{_LAST_BRACKET}|{_STATE}"
    rf"|(?: \(|{AFTER_WHOLE_NAME} |\b{_CAPITAL}\w*, ){_LOWER})"
    rf"(?!(?i:{BRANCH})|{NAMED_AFTER}){OUTSIDE_QUOTES}"
)
"""What ends the name in "Acme (Frozen)", but not in "Acme (UK)" or «Институт химии, физики»."""
_UNQUOTED_NAME = re.compile(
    rf"(\w+) (?!(?i:{ORGANISATION_WORDS}) ){_CAPITAL}[\w-]*"
    rf"(?<!{ADJECTIVE_ENDING}|{OTHER_ADJECTIVE_ENDINGS}) (?!{BRANCH}|{NAMED_AFTER}){_LOWER}(.+)"
)
"""Matches «ООО Бета ждёт решения», but not «ООО Сибирские приборы» or «ООО Центр оптики»."""
_COMMON_FORMS = "|".join(sorted(COMMON_FORM_ABBREVIATIONS)).upper()
_BEFORE_NAME = re.compile(
    rf"(?!(?i:{BRANCH}))([^«\"]{{3,100}}?)"
    rf"(?: (?=(?:{_COMMON_FORMS}) \S)|(?<=member) (?={_CAPITAL}))"
)
"""Matches the first words of «Ушедшее ООО «Лад»» and "Former member Acme Ltd"."""
_STREET = re.compile(rf"\b(?:{STREET})\b", re.IGNORECASE)
_WORD = re.compile(r"[^\W\d_]{3}")
_YES_OR_NO = re.compile(YES_OR_NO, re.IGNORECASE)


def with_remark(entry: Entry, unread_cells: Iterable[str]) -> Entry:
    """Give an entry its words that were not read, or were taken for a name or a title on trust."""
    texts = [*unread_cells, *_list_doubtful_values(entry)]
    texts += [note.values["cell"] for note in entry.notes if note.key is NoteKind.NOT_UNDERSTOOD]
    pieces = [piece for text in texts for piece in excerpt(text, MAX_UNREAD_CHARS).split(", ")]
    remark = ", ".join(dict.fromkeys(filter(_may_be_status, pieces)))
    return replace(entry, remark=excerpt(remark, MAX_UNREAD_CHARS))


def _list_doubtful_values(entry: Entry) -> list[str]:
    name = entry.values.get("full_name") or entry.values.get("short_name", "")
    texts = [text.rstrip(")") for text in _BEFORE_REMARK.split(name, maxsplit=1)[1:]]
    unquoted = _UNQUOTED_NAME.fullmatch(name)
    if not texts and unquoted and is_abbreviation(unquoted[1]):
        texts.append(unquoted[2])
    before = _BEFORE_NAME.match(name)
    if before and not shapes.looks_like_organisation(before[1]):
        texts.append(before[1])
    person = entry.values.get("name", "")
    position = entry.values.get("position", "")
    has_title = JOB_TITLE.search(position) if person else JOB_TITLE.match(position)
    if not has_title or "(" in position:
        texts.append(position)
    if not (position or _is_plainly_person(person, entry)):
        texts.append(person)
    return texts


def _is_plainly_person(name: str, entry: Entry) -> bool:
    """Return whether more than its capitals, which "Fees Overdue" has too, make this a name.

    That is initials, a patronymic, a common given name, or a word that the row's address repeats.
    """
    if "." in name or is_surely_person(name) or is_given_name(name):
        return True
    mailbox, _, _domain = entry.values.get("email", "").partition("@")
    return contains_name(mailbox, list_surnames(name))


def _may_be_status(text: str) -> bool:
    """Return False for a place, a link, and a mistyped address or number."""
    if _YES_OR_NO.fullmatch(text):
        return True
    if is_placeholder(text) or shapes.looks_like_place(text) or _STREET.search(text):
        return False
    words = ASIDE.sub("", text).split()
    return any(_WORD.search(word) and not MISTYPED_CONTACT.search(word) for word in words)
