"""Writes decimal numbers so that they are read back unchanged."""

from __future__ import annotations

import re
from decimal import Decimal

AMBIGUOUS_NUMBER = re.compile(r"-?[1-9]\d{0,2}(?P<mark>[.,])\d{3}")
"""Such as "1,250", where the mark may stand after the thousands or before a fraction."""


def to_plain_digits(number: Decimal) -> str:
    """Return a number without an exponent or needless zeros: "1250.5", "100"."""
    digits = f"{number:f}"
    if "." in digits:
        return digits.rstrip("0").rstrip(".")
    return digits


def to_typed(number: Decimal, decimal_mark: str) -> str:
    """Return a number that can be read in only one way, as for a field that is filled in.

    1.125 would be ambiguous, and so becomes "1,1250".
    """
    digits = to_plain_digits(number).replace(".", decimal_mark)
    if AMBIGUOUS_NUMBER.fullmatch(digits):
        return f"{digits}0"
    return digits
