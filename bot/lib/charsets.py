"""Decodes text whose charset is not declared, or is declared wrongly."""

from __future__ import annotations

import re
from collections.abc import Sequence

from charset_normalizer import from_bytes

from bot.lib.vocabulary.alphabet import CYRILLIC_LOWER, CYRILLIC_UPPER, SOUTH_SLAVIC_LETTERS

_ASCII = bytes(range(128))
_SAMPLE_BYTES = 200_000
"""How much of a text, after its ASCII beginning, decides its charset."""
_MISREAD = re.compile(
    f"[{SOUTH_SLAVIC_LETTERS}]|[À-ÿ]{{4}}"
    rf"|^[\0-\x7f]*\b[{CYRILLIC_LOWER}à-ÿ][{CYRILLIC_UPPER}À-Þ]+\b"
)
"""Marks of misread Russian: «Ќазвание», «Ðîìàøêà», or «оЕФ» for «Нет» as the first word.

The library takes any language for possible, and often ranks such a reading first.
"""


def decode_text(content: bytes, charsets: Sequence[str]) -> str:
    """Return the content as UTF-8, or else in the likeliest of `charsets`.

    UTF-8 may be slightly damaged, as when a mail server breaks a long line inside a letter.
    Bytes that cannot be read become U+FFFD.
    """
    utf8 = content.decode("utf-8-sig", "replace")
    non_ascii_count = len(utf8) - len(utf8.encode("ascii", "ignore"))
    if utf8.count("\ufffd") * 4 <= non_ascii_count:
        return utf8
    del utf8  # up to 40 MB
    ascii_length = len(content) - len(content.lstrip(_ASCII))
    sample = content[: ascii_length // 2 * 2 + _SAMPLE_BYTES]  # UTF-16 needs an even length
    # By default the library gives up on a text as short as «Yes».
    matches = from_bytes(sample, cp_isolation=list(charsets), threshold=1.0)
    best = min(matches, key=lambda match: bool(_MISREAD.search(str(match))), default=None)
    if best is None:
        return content.decode("utf-8-sig", "replace")
    return content.decode(best.encoding, "replace")
