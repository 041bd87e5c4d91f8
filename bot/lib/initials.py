"""Takes the one or two letters for an avatar from a name."""

from __future__ import annotations

import re

_INNERMOST_QUOTATION = re.compile(r"""[«„“"]([^«»„“”"]+)[»“”"]""")
_WORD = re.compile(r"[^\W_]+")


def person_initials(name: str) -> str:
    """Return the first letters of the first two words: "OS" for "Olga Smith"; "" for no name."""
    first_letters = [word[0] for word in name.split() if word[0].isalnum()]
    return "".join(first_letters[:2]).upper()


def organisation_initials(name: str) -> str:
    """Return the first two capitals of the proper name: "BS" for «LLC "BioSensor-Ob"».

    The proper name is the last quotation. Without one it is what follows a leading abbreviation,
    which is most often the legal form. A single capital is followed by the next word's first
    letter, and a name without capitals gives its first letter.
    """
    quotations = _INNERMOST_QUOTATION.findall(name)
    if quotations:
        words = _WORD.findall(quotations[-1])
    else:
        words = _WORD.findall(name)
        if len(words) > 1 and words[0].isupper() and not words[1].isupper():
            words = words[1:]
    letters = "".join(words)
    capitals = [letter for letter in letters if letter.isupper()]
    if len(capitals) == 1 and len(words) > 1:
        return person_initials(" ".join(words))
    return "".join(capitals[:2]) or letters[:1].upper()
