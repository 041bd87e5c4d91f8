"""Makes the codes by which voters find their votes, and recognises them in typed text."""

from __future__ import annotations

import re
from collections.abc import Callable, Container

from bot.lib.vocabulary.ballots import CYRILLIC_CODE_LOOKALIKES

_ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
"""Crockford's Base32, which has no letters that look like digits."""
_LOOKALIKES = str.maketrans("OIL–—‑", "011---") | CYRILLIC_CODE_LOOKALIKES
"""What people type by mistake for a code's digits, letters and hyphens."""
_CODE_CHARS = 12
_GROUP = f"([{_ALPHABET}]{{4}})"
_RUN_OF_CODE_CHARS = re.compile(f"[{_ALPHABET}]{{{_CODE_CHARS},}}")
_WHOLE_CODE = re.compile(_GROUP * 3)
_CODE_IN_TEXT = re.compile(rf"\b{_GROUP}-{_GROUP}-{_GROUP}\b")


def make_tracking_code(random_hex: str) -> str:
    """Turn 60 random bits into a code such as "7KQ2-M9XD-04TB"."""
    bits = int(random_hex, 16)
    code = ""
    for _ in range(_CODE_CHARS):
        bits, digit = divmod(bits, len(_ALPHABET))
        code += _ALPHABET[digit]
    return f"{code[:4]}-{code[4:8]}-{code[8:]}"


def find_tracking_code(text: str) -> str:
    """Return what could be a tracking code, in its printed form, or "".

    Case and look-alike letters are forgiven; so are dashes and spaces if the text is only a code.
    """
    text = text.upper().translate(_LOOKALIKES)
    without_separators = re.sub(r"[\W_]", "", text)
    match = _WHOLE_CODE.fullmatch(without_separators) or _CODE_IN_TEXT.search(text)
    return "-".join(match.groups()) if match else ""


def looks_like_only_a_code(text: str) -> bool:
    """Tell a mistyped or unknown code from a word, a number or a short phrase."""
    is_one_code = re.fullmatch(r"\w{4}([-\s]?)\w{4}\1\w{4}", text.strip()) is not None
    return is_one_code and any(map(str.isdigit, text)) and any(map(str.isalpha, text))


def mask_tracking_codes(text: str, load_codes: Callable[[], Container[str]]) -> str:
    """Replace each of the codes with an ellipsis, whatever its case, look-alikes and separators.

    `load_codes` returns them without dashes, and is called only if the text could hold one.
    """
    folded = text.translate({ord(char): _fold_character(char) for char in set(text)})
    runs = list(_RUN_OF_CODE_CHARS.finditer(folded))
    if not runs:
        return text
    codes = load_codes()
    starts = []
    for run in runs:
        places = range(run.start(), run.end() - _CODE_CHARS + 1)
        starts += [start for start in places if folded[start : start + _CODE_CHARS] in codes]
    if not starts:
        return text
    positions = [index for index, char in enumerate(text) if char.isalnum()]
    chars = list(text)
    for start in starts:
        first = positions[start]
        last = positions[start + _CODE_CHARS - 1]
        # Blank the characters instead of removing them, so that `positions` stay valid.
        for index in range(first, last + 1):
            chars[index] = ""
        chars[first] = "…"
    return "".join(chars)


def _fold_character(char: str) -> str:
    """Return a letter or digit as a code would have it, and "" for any other character."""
    return char.upper()[0].translate(_LOOKALIKES) if char.isalnum() else ""
