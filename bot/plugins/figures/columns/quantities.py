"""Reads a typed figure, such as "1 250,5" or "12 million", exactly.

Nothing is guessed. A figure that can be read in two ways, or that comes in another unit than the
one that is wanted, is refused with a message that says how to write it.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from decimal import Decimal
from functools import lru_cache

from bot.lib.parsing.decimals import AMBIGUOUS_NUMBER, to_typed
from bot.lib.parsing.text import normalise_text
from bot.lib.parsing.text_folding import fold_case
from bot.lib.refusal import Refusal
from bot.plugins.figures.vocabulary.quantities import MULTIPLIER_PATTERNS, UNIT_PATTERNS

MAX_DIGITS = 15
"""As many as a spreadsheet keeps, so that an exported figure comes back unchanged."""

_FIGURE = re.compile(
    r"(?P<minus>[-−–])? ?(?P<prefix>[$€£₽]|(?:rub|usd|eur|gbp) ?)? ?\+?"
    r"(?P<digits>[0-9](?:[0-9 .,'’]*[0-9])?)(?P<suffix>.*)"
)
_SPELLINGS = (
    re.compile(r"(?P<whole>\d+)(?:[.,](?P<fraction>\d+))?"),  # 1250,5
    re.compile(r"(?P<whole>[1-9]\d{0,2}(?:[ '’]\d{3})+)(?:[.,](?P<fraction>\d+))?"),  # 1 250,5
    re.compile(r"(?P<whole>[1-9]\d{0,2}(?:,\d{3})+)(?:\.(?P<fraction>\d+))?"),  # 1,250.5
    re.compile(r"(?P<whole>[1-9]\d{0,2}(?:\.\d{3})+)(?:,(?P<fraction>\d+))?"),  # 1.250,5
)
_LOSS = re.compile(r"^\( ?([$€£₽]? ?[0-9][^()]*)\)(\D*)$")
_UNIT_WORD = re.compile(r"[$€£₽%]|[^\s.$€£₽%]+")


@dataclass(frozen=True)
class _Unit:
    """A unit, freed from its spelling: "thousand roubles" and "k RUB" are equal."""

    multiplier: int
    words: tuple[str, ...]
    """The words that are not multipliers; empty if the unit does not say what it counts."""


def parse_quantity(text: str, unit: str | None) -> Decimal:
    """Return the number in a figure, which may repeat `unit` after it.

    Raises:
        Refusal: If the text is not one number, is ambiguous, has more than MAX_DIGITS digits, or
            names another unit. If only the multiplier differs, or no unit is wanted, its
            `suggestion` is the number as it should probably be typed.
    """
    figure = _FIGURE.fullmatch(fold_case(brackets_to_minus(normalise_text(text))))
    if figure is None:
        raise Refusal("quantity-invalid")
    sign = "-" if figure["minus"] else ""
    wanted = _parse_unit(unit or "")
    typed_words = f"{figure['prefix'] or ''} {figure['suffix']}"
    typed = _parse_unit(typed_words)
    if typed.words != wanted.words and not re.fullmatch(r"[^\d,;=+(-]*", typed_words):
        raise Refusal("quantity-invalid")  # a range, a sum or a remark

    number = _parse_digits(sign, figure["digits"])
    if typed_words.strip(" ."):
        _check_unit(number, typed, wanted, unit)
    return number


def brackets_to_minus(text: str) -> str:
    """Return "-1 250" for "(1 250)", which is how accounts write a loss."""
    return _LOSS.sub(r"-\1\2", text)


def _parse_digits(sign: str, digits: str) -> Decimal:
    if ambiguous := AMBIGUOUS_NUMBER.fullmatch(digits):
        raise Refusal(
            "quantity-ambiguous",
            whole=sign + digits.replace(ambiguous["mark"], ""),
            fraction=to_typed(Decimal(sign + digits.replace(",", ".")), ambiguous["mark"]),
        )
    for spelling in _SPELLINGS:
        if match := spelling.fullmatch(digits):
            whole = re.sub(r"\D", "", match["whole"]).lstrip("0")
            fraction = (match["fraction"] or "").rstrip("0")
            if len(whole) + len(fraction) > MAX_DIGITS:
                raise Refusal("quantity-too-long", limit=MAX_DIGITS)
            return Decimal(f"{sign}0{whole}.{fraction}") + 0  # adding turns -0 into 0
    raise Refusal("quantity-invalid")


def _check_unit(number: Decimal, typed: _Unit, wanted: _Unit, unit: str | None) -> None:
    """Raise Refusal unless the typed unit is the wanted one, or just its multiplier."""
    counts_the_same = not typed.words or typed.words == wanted.words
    if counts_the_same and typed.multiplier == wanted.multiplier:
        return
    converted = number * typed.multiplier / wanted.multiplier
    suggestion = to_typed(converted, ",")
    if unit is None:
        raise Refusal("quantity-without-unit", suggestion=suggestion, number=converted)
    if counts_the_same:
        raise Refusal("quantity-other-scale", suggestion=suggestion, number=converted, unit=unit)
    raise Refusal("quantity-other-unit", unit=unit)


@lru_cache(maxsize=256)  # an import reads thousands of cells in a few units
def _parse_unit(text: str) -> _Unit:
    multiplier = 1
    words = []
    for word in _UNIT_WORD.findall(fold_case(text)):
        if factor := _find_multiplier(word):
            multiplier *= factor
        else:
            words.append(_usual_spelling(word))
    return _Unit(multiplier, tuple(words))


def _find_multiplier(word: str) -> int | None:
    for factor, pattern in MULTIPLIER_PATTERNS.items():
        if re.fullmatch(pattern, word):
            return factor
    return None


def _usual_spelling(word: str) -> str:
    for name, pattern in UNIT_PATTERNS.items():
        if re.fullmatch(pattern, word):
            return name
    return word


def is_same_unit(first: str | None, second: str | None) -> bool:
    """Return whether two units differ only in their spelling."""
    return _parse_unit(first or "") == _parse_unit(second or "")


def find_conversion_factor(source: str | None, target: str | None) -> Decimal | None:
    """Return 0.001 from thousand roubles to million roubles; None if they count other things."""
    if not (source and target):
        return None
    source_unit = _parse_unit(source)
    target_unit = _parse_unit(target)
    if source_unit.words and source_unit.words != target_unit.words:
        return None
    return Decimal(source_unit.multiplier) / target_unit.multiplier


def changes_meaning(old_unit: str | None, new_unit: str | None) -> bool:
    """Return whether a number would mean something else in the new unit.

    It would with another multiplier, or with another of the common units. Any other difference is
    taken for a corrected typo.
    """
    old = _parse_unit(old_unit or "")
    new = _parse_unit(new_unit or "")
    if old.multiplier != new.multiplier:
        return True
    old_common = UNIT_PATTERNS.keys() & old.words
    new_common = UNIT_PATTERNS.keys() & new.words
    return bool(old_common and new_common) and old_common != new_common
