"""Writes a cell's number as its format shows it. Source: ECMA-376, part 1, section 18.8.31."""

from __future__ import annotations

import re
from decimal import ROUND_HALF_UP, Decimal, localcontext

from bot.lib.parsing.decimals import to_plain_digits
from bot.plugins.figures.columns.quantities import MAX_DIGITS

_MAX_FORMAT_CHARS = 255
"""Excel's limit."""
_LITERAL = r'"[^"]*"|[\\_*].|\[[^\[\]<>=]*\]'
_AFFIX = rf'(?>(?:{_LITERAL}|(?!General)[^"\\\[0#?;@])*)'
_FORMAT = re.compile(
    rf"(?P<prefix>{_AFFIX})"
    r"(?:General|(?P<whole>[0#?](?:[, \u00a0\\]*[0#?])*)(?:\.(?P<fraction>[0#?]*))?(?P<scale>,*))"
    rf"(?P<suffix>{_AFFIX})(?:;|$)",
    re.IGNORECASE,
)
"""The section for positive numbers, if it is one number with perhaps some text on either side."""
_MARKUP = re.compile(r'"([^"]*)"|\\(.)|[_*].|\[\$([^\[\]-]*+)[^\[\]]*\]|\[[^\[\]]*\]')
"""The groups have what is shown: a quoted text, an escaped character or a currency."""


def format_number(number: float, number_format: str) -> str:
    """Return a number with the decimals, leading zeros and unit that its format shows.

    So that it reads in only one way, it has a full stop, a minus sign and no groups of thousands:
    "-$1200.50". Under any other kind of format, such as a telephone's, all its digits are returned.
    """
    exact = Decimal(f"{number:.{MAX_DIGITS}g}")  # without the noise of 0.30000000000000004
    if abs(exact) < 1:
        exact = round(exact, MAX_DIGITS)
    parts = _FORMAT.match(number_format[:_MAX_FORMAT_CHARS])
    if parts is None:
        return to_plain_digits(exact + 0)  # adding turns -0 into 0
    if "%" in re.sub(_LITERAL, "", parts[0]):
        exact *= 100
    digits = to_plain_digits(abs(exact))
    if parts["whole"]:
        scaled = abs(exact) / 1000 ** len(parts["scale"])
        digits = _fill_digits(scaled, parts["whole"], parts["fraction"] or "")
    prefix = _MARKUP.sub(r"\1\2\3", parts["prefix"])
    suffix = _MARKUP.sub(r"\1\2\3", parts["suffix"])
    sign = "-" if exact < 0 else ""
    return sign + f"{prefix}{digits}{suffix}".strip()


def _fill_digits(number: Decimal, whole_pattern: str, fraction_pattern: str) -> str:
    """In the patterns, "0" is a digit that is always shown, and "#" one that may be left out."""
    with localcontext(rounding=ROUND_HALF_UP):
        whole, _point, fraction = f"{number:.{len(fraction_pattern)}f}".partition(".")
    whole = whole.zfill(whole_pattern.count("0"))
    fraction = fraction.rstrip("0").ljust(fraction_pattern.count("0"), "0")
    return f"{whole}.{fraction}".rstrip(".")
