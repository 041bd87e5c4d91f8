"""Finds telephones and email addresses in free text, however they are written.

A contact is compared by its *keys*: the mailbox of an address, and the digits of a telephone in
each way of dialling it. So a caller can recognise a contact of which it has only the keys' hashes.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence

import phonenumbers

from bot.lib.mailboxes import mailbox_key
from bot.lib.parsing.text_folding import fold_words
from bot.lib.vocabulary.people import AT_SIGN_NAMES, EXTENSION_LABEL

GAP = "[…]"
"""Stands where a contact was removed from a text."""

_AT_SIGN = rf" ?(?:@|[(\[](?:{AT_SIGN_NAMES})[)\]]) ?"
_EMAIL = rf"(?<!\w)\w[\w.+'-]{{0,63}}{_AT_SIGN}[\w-]+(?:\.[\w-]+)+"
_GROUP = r"(?:\(\+?(?=\d+\))|\+ ?)?\d+"
_SEPARATORS = r"(?:[^\S\n]|[()./\u2010-\u2015\u2212-]){1,3}"
_EXTENSION = (
    rf"[ ,;]{{0,2}}(?:\((?:{EXTENSION_LABEL})[ .]*\d+\)"
    rf"|(?:{EXTENSION_LABEL})[ .:=]*\d+(?!\d|{_SEPARATORS}\d))"
)
_WORD = re.compile(r"[^\W\d_]+")
_SIGN_OF_CONTACT = re.compile(r"[\d@(\[]")
_FRAGMENT = re.compile(
    rf"(?P<email>{_EMAIL})"
    rf"|(?P<number>{_GROUP}(?:{_SEPARATORS}\d+)*)(?P<extension>{_EXTENSION})?"
    rf"|{_WORD.pattern}",
    re.IGNORECASE,
)
"""An address, a run of digits that may hold several telephones, or a word."""
_AMOUNT = re.compile(r"\d+(?:\D+\d{3})*(?:\.\d+)?")
"""A plain number, or one that is grouped by thousands."""
_DATE = re.compile(r"\b\d\d?[./]\d\d?[./]\d{4}|\b\d{4}-\d\d-\d\d\b|^\d\d\.\d\d?\.\d\d?$")
_TENS_OF_BILLIONS = re.compile(r"\d\d(?:\s\d{3}){3}")
"""An amount such as "82 500 000 000", which has the digits of a Russian telephone."""
_WITH_RUSSIAN_PREFIX = re.compile(r"[78]\d{10}")
_PREFIXES = ("", "00", "011", "810")
"""What is dialled before the code of a country."""
_MIN_LOCAL_DIGITS = 5
_MIN_FULL_DIGITS = 10
_MAX_GROUPS = 15
_MAX_ROOM_DIGITS = 2
"""More digits before a local number are its area code, as in "495 200-11-22"."""
_MIN_PHONE_GROUPS = 3


def list_keys(contact: str) -> set[str]:
    """Return the keys of a stored address or telephone. An extension makes no difference."""
    if "@" in contact:
        return {mailbox_key(contact)}
    try:
        number = phonenumbers.parse(contact)
    except phonenumbers.NumberParseException:  # such as a GAP in the history of a card
        return set()
    national = phonenumbers.national_significant_number(number)
    keys = {f"{prefix}{number.country_code}{national}" for prefix in _PREFIXES}
    keys |= {f"8{national}", f"0{national}", f"{number.country_code}0{national}"}
    keys |= {national[-length:] for length in range(_MIN_LOCAL_DIGITS, len(national) + 1)}
    return keys


def name_key(name: str) -> str:
    """Return a text that is equal for names with the same words, in any case and order."""
    return " ".join(sorted(fold_words(name)))


def list_fragments(text: str) -> list[str]:
    """Split a text into addresses, runs of digits and words."""
    fragments = []
    for line in text.split("\n"):
        if _SIGN_OF_CONTACT.search(line):
            fragments += [match[0] for match in _FRAGMENT.finditer(line)]
        else:  # as most lines are, and an erasure reads them all
            fragments += _WORD.findall(line)
    return fragments


def has_contact(text: str) -> bool:
    """Return whether a text has what looks like an address or a telephone, whoever's it is.

    Amounts, dates, ranges and tax numbers do not.
    """
    return any(map(_is_contact, _FRAGMENT.finditer(text)))


def remove_all_contacts(text: str) -> str:
    """Return a text with GAP in place of everything that `has_contact` would find."""
    return _FRAGMENT.sub(lambda match: GAP if _is_contact(match) else match[0], text)


def _is_contact(fragment: re.Match[str]) -> bool:
    return bool(fragment["email"]) or _looks_like_phone(fragment["number"] or "")


def _looks_like_phone(number: str) -> bool:
    if _TENS_OF_BILLIONS.fullmatch(number):
        return False
    digits = _digits(number)
    if _WITH_RUSSIAN_PREFIX.fullmatch(digits) or number.startswith(("+", "(")):
        return len(digits) >= _MIN_FULL_DIGITS
    if _AMOUNT.fullmatch(number) or _DATE.search(number):
        return False
    is_grouped = len(re.findall(r"\d+", number)) >= _MIN_PHONE_GROUPS
    return is_grouped and len(digits) >= _MIN_LOCAL_DIGITS


def remove_contacts(text: str, is_wanted: Callable[[str], bool]) -> str:
    """Return a text with GAP in place of each contact that has a key which `is_wanted`."""

    def replace(match: re.Match[str]) -> str:
        if match["email"]:
            address = re.sub(_AT_SIGN, "@", match["email"], flags=re.IGNORECASE)
            return GAP if is_wanted(mailbox_key(address)) else match[0]
        if not match["number"] or re.fullmatch(r"\d+\.\d+", match["number"]):
            return match[0]
        rest = _remove_phones(match["number"], is_wanted)
        if rest.endswith(GAP):
            return rest
        return rest + (match["extension"] or "")

    return _FRAGMENT.sub(replace, text)


def is_only_gaps(text: str) -> bool:
    """Return whether `remove_contacts` has left nothing of a text that is worth keeping."""
    return GAP in text and not re.search(r"\w", text)


def _remove_phones(run: str, is_wanted: Callable[[str], bool]) -> str:
    """Remove telephones from a run of digits such as "12 200-11-22 (9-18"."""
    groups = list(re.finditer(_GROUP, run))
    rest = ""
    position = 0
    digits_before = 0
    for index, group in enumerate(groups):
        may_be_local = digits_before <= _MAX_ROOM_DIGITS
        digits_before += len(_digits(group[0]))
        if group.start() < position:
            continue
        following = groups[index : index + _MAX_GROUPS]
        if end := _find_end(run, following, is_wanted, may_be_local=may_be_local):
            rest += run[position : group.start()] + GAP
            position = end
    return rest + run[position:]


def _find_end(
    run: str,
    groups: Sequence[re.Match[str]],
    is_wanted: Callable[[str], bool],
    *,
    may_be_local: bool,
) -> int | None:
    """Return where a wanted telephone ends that begins with the first of these groups."""
    for last in reversed(groups):
        written = run[groups[0].start() : last.end()]
        digits = _digits(written)
        is_local = may_be_local and not _AMOUNT.fullmatch(written)
        if (is_local or len(digits) >= _MIN_FULL_DIGITS) and is_wanted(digits):
            return last.end()
    return None


def _digits(text: str) -> str:
    return re.sub(r"\D", "", text)
