"""Parses and validates Russian tax and registration numbers: INN, OGRN and KPP."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Callable

from stdnum.ru import inn

from bot.lib.parsing.text import normalise_text
from bot.lib.refusal import Refusal
from bot.lib.vocabulary.alphabet import CYRILLIC_TO_KPP_LOOKALIKES, LETTERS_THAT_LOOK_LIKE_DIGITS
from bot.lib.vocabulary.organisations import INN_LABEL, KPP_LABEL, OGRN_LABEL

_ORGANISATION_INN_DIGITS = 10
_ENTREPRENEUR_INN_DIGITS = 12
INN_LENGTHS = (_ORGANISATION_INN_DIGITS, _ENTREPRENEUR_INN_DIGITS)

_ORGANISATION_OGRN_DIGITS = 13
_ENTREPRENEUR_OGRN_DIGITS = 15
_OGRN_LENGTHS = (_ORGANISATION_OGRN_DIGITS, _ENTREPRENEUR_OGRN_DIGITS)
_OGRN = re.compile("[15][0-9]{12}|3[0-9]{14}")
_OGRN_FIRST_DIGITS = {_ORGANISATION_OGRN_DIGITS: "15", _ENTREPRENEUR_OGRN_DIGITS: "3"}

_KPP_LENGTH = 9
_KPP = re.compile("[0-9]{4}[0-9A-Z]{2}[0-9]{3}")

_SPACING = re.compile("[\\s_\\-\u2010-\u2015\u2212]")
_LABEL = re.compile(f"^(?:{INN_LABEL}|{OGRN_LABEL}|{KPP_LABEL})?[:=№#.]*", re.IGNORECASE)


def _map_lookalikes_to_digits() -> dict[int, str]:
    table = {}
    for digit, letters in LETTERS_THAT_LOOK_LIKE_DIGITS.items():
        for letter in letters:
            table[ord(letter)] = digit
    return table


_LOOKALIKE_DIGITS = _map_lookalikes_to_digits()


def parse_inn(text: str) -> str:
    """Return the digits of a taxpayer number (ИНН): 10, or 12 for an entrepreneur.

    Raises:
        Refusal: If the length or checksum is wrong, or all digits are zero. If look-alike letters
            were typed for digits, it suggests the corrected number.
    """
    number = _parse_digits(text, field="inn", is_valid=is_valid_inn)
    if len(number) in _OGRN_LENGTHS:
        raise Refusal("answers-inn-is-ogrn", count=len(number))
    if len(number) not in INN_LENGTHS:
        raise Refusal("answers-inn-length", count=len(number))
    if not number.strip("0"):
        raise Refusal("answers-inn-zeros")
    if not has_inn_checksum(number):
        raise Refusal("answers-inn-checksum")
    return number


def is_valid_inn(number: str) -> bool:
    """Return whether the number has 10 or 12 digits, a valid checksum and is not all zeros."""
    return len(number) in INN_LENGTHS and has_inn_checksum(number) and bool(number.strip("0"))


def has_inn_checksum(number: str) -> bool:
    return inn.is_valid(number)


def parse_ogrn(text: str) -> str:
    """Return the digits of a state registration number (ОГРН): 13, or 15 for an entrepreneur.

    Raises:
        Refusal: If the length, the first digit (1 or 5; 3 for an entrepreneur) or the check digit
            is wrong. If look-alike letters were typed for digits, it suggests the corrected number.
    """
    number = _parse_digits(text, field="ogrn", is_valid=is_valid_ogrn)
    if len(number) in INN_LENGTHS:
        raise Refusal("answers-ogrn-is-inn", count=len(number))
    if len(number) not in _OGRN_LENGTHS:
        raise Refusal("answers-ogrn-length", count=len(number))
    if number[0] not in _OGRN_FIRST_DIGITS[len(number)]:
        raise Refusal("answers-ogrn-first-digit", count=len(number), digit=number[0])
    if not is_valid_ogrn(number):
        raise Refusal("answers-ogrn-checksum", count=len(number))
    return number


def is_valid_ogrn(number: str) -> bool:
    """Return whether an OGRN has a valid length, first digit and check digit.

    The check digit is the preceding digits modulo 11 (13 for an entrepreneur), then modulo 10.
    stdnum 2.2 is not used because it rejects every entrepreneur's number with a two-digit
    remainder.
    """
    if not _OGRN.fullmatch(number):
        return False
    modulus = 11 if len(number) == _ORGANISATION_OGRN_DIGITS else 13
    return int(number[:-1]) % modulus % 10 == int(number[-1])


def check_ogrn_matches_inn(ogrn: str, inn: str) -> None:
    """Raise Refusal if one parsed number is an entrepreneur's and the other an organisation's."""
    if len(ogrn) == _ORGANISATION_OGRN_DIGITS and len(inn) == _ENTREPRENEUR_INN_DIGITS:
        raise Refusal("answers-ogrn-needs-entrepreneur")
    if len(ogrn) == _ENTREPRENEUR_OGRN_DIGITS and len(inn) == _ORGANISATION_INN_DIGITS:
        raise Refusal("answers-ogrn-needs-organisation")


def parse_kpp(text: str) -> str:
    """Return a tax registration reason code (КПП): 9 digits; the 5th and 6th may be A to Z.

    Raises:
        Refusal: If the format is wrong or all digits are zero. If look-alike letters were typed, it
            suggests the corrected code.
    """
    compact = _strip_label_and_spacing(text)
    number = compact.upper()
    if is_valid_kpp(number):
        return number
    if not re.search("[0-9]", compact):
        raise Refusal("answers-number-absent", field="kpp")
    _refuse_if_correctable(
        [_guess_kpp(compact), *re.findall("[0-9A-Z]+", number)], is_valid=is_valid_kpp, field="kpp"
    )
    if len(compact) != _KPP_LENGTH:
        raise Refusal("answers-kpp-length", count=len(compact))
    if not number.strip("0"):
        raise Refusal("answers-kpp-zeros")
    raise Refusal("answers-kpp-shape")


def is_valid_kpp(number: str) -> bool:
    """Return whether the code has the format of a KPP and is not all zeros; it has no checksum."""
    return bool(_KPP.fullmatch(number) and number.strip("0"))


def _guess_kpp(compact: str) -> str:
    """Replace look-alike letters with digits, or with Latin letters in positions 5 and 6."""
    letters = compact[4:6].upper().translate(CYRILLIC_TO_KPP_LOOKALIKES)
    return fix_lookalike_digits(compact[:4]) + letters + fix_lookalike_digits(compact[6:])


def _parse_digits(text: str, *, field: str, is_valid: Callable[[str], bool]) -> str:
    """Return the digits; refuse other characters, suggesting a valid correction if there is one."""
    compact = _strip_label_and_spacing(text)
    if re.fullmatch("[0-9]+", compact):
        return compact
    groups = re.findall("[0-9]+", compact)
    if not groups:
        raise Refusal("answers-number-absent", field=field)
    _refuse_if_correctable([fix_lookalike_digits(compact), *groups], is_valid=is_valid, field=field)
    raise Refusal("answers-number-odd", field=field)


def _refuse_if_correctable(
    candidates: list[str], *, is_valid: Callable[[str], bool], field: str
) -> None:
    for number in candidates:
        if is_valid(number):
            raise Refusal("answers-number-fix", suggestion=number, field=field, number=number)


def _strip_label_and_spacing(text: str) -> str:
    """Turn «ИНН: 5499 000-018.» into 5499000018."""
    bare = _SPACING.sub("", to_ascii_digits(normalise_text(text)))
    return _LABEL.sub("", bare, count=1).rstrip(".,;:")


def to_ascii_digits(text: str) -> str:
    """Replace the decimal digits of any script with 0 to 9, leaving other characters unchanged."""
    return re.sub(r"[^\D0-9]", lambda digit: str(unicodedata.decimal(digit[0])), text)


def fix_lookalike_digits(text: str) -> str:
    """Replace letters that look like digits (O with 0, З with 3); drop punctuation and spaces."""
    return "".join(filter(str.isalnum, text.translate(_LOOKALIKE_DIGITS)))
