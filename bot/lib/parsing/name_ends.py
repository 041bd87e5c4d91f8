"""Finds where an organisation's name ends and a link, "and others" or a remark begins."""

from __future__ import annotations

import re

from bot.lib.vocabulary.alphabet import CYRILLIC_LOWER, CYRILLIC_UPPER
from bot.lib.vocabulary.organisations import AND_OTHERS, COMMON_FORM_ABBREVIATIONS
from bot.lib.vocabulary.people import PRONOUNS

OUTSIDE_QUOTES = r'(?![^«»]{0,100}»|[^"“]{0,100}\w["”](?!\w))'
AFTER_WHOLE_NAME = '(?:(?<=[»"”])|(?<=Ltd|LLC|Inc|LLP|PLC))'
_AFTER_NO_LEGAL_FORM = "".join(
    rf"(?<!\b(?i:{form}) )" for form in sorted(COMMON_FORM_ABBREVIATIONS)
)
_DOMAIN = r"(?:[a-z\d-]{1,63}\.){1,4}[a-z]{2,10}(?![\w@.-]*[\w@])(?:/[^\s,;()]*)?"

LINK = rf"\b(?:https?://|www\.)[^\s,;()]+|(?<=[ (]){_AFTER_NO_LEGAL_FORM}{_DOMAIN}"
"""A pattern for a web address. "Booking.com" and «ООО hh.ru» are names."""
ASIDE = re.compile(rf"\(?({LINK}|(?<![^ ])(?:{AND_OTHERS})(?= ?(?:$|[,;(—–])))\)?{OUTSIDE_QUOTES}")
"""A link or "and others", with any brackets around it. The group is without them."""

_TWO_WORDS_OF_PROSE = rf"[A-Z{CYRILLIC_UPPER}]\w* [a-z{CYRILLIC_LOWER}]"
_NEXT_SENTENCE = rf"(?:(?<=\w{{5}})\.|(?<=»)\.|[!?]) (?={_TWO_WORDS_OF_PROSE})"
"""Not the dot of "St. Mary's school", nor the mark of "Yahoo! Japan"."""
_NEXT_CLAUSE = rf"(?:[.,;:!]| [—–-]|{AFTER_WHOLE_NAME}) (?=(?i:{PRONOUNS}) )"
REMARK_START = re.compile(rf"(?:{_NEXT_SENTENCE}|{_NEXT_CLAUSE}){OUTSIDE_QUOTES}")
"""What stands between a name and further words about it."""


def cut_at_aside(text: str) -> str:
    """Return «ООО «Лад» и др.» or "Acme (https://acme.example)" up to the end of the name."""
    aside = ASIDE.search(text)
    if aside is None:
        return text
    return text[: aside.start()].rstrip(" \n,;:—–-")


def trim_name(text: str) -> str:
    """Return a name without an aside, and without a remark as in "Acme. They are observers"."""
    return REMARK_START.split(cut_at_aside(text))[0]
