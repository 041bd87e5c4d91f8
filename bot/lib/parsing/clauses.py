"""Cuts a sentence into clauses, and tells those that are only filler, courtesy or a reason."""

from __future__ import annotations

import re
from itertools import filterfalse

from bot.lib.parsing.patterns import Regex, says
from bot.lib.vocabulary import reading as words
from bot.lib.vocabulary.alphabet import CYRILLIC_LOWER

EDGES = " ,;:.!|—–-"
"""The punctuation that is trimmed from a piece."""
ENDING = f"{words.FINISHING}|{words.CLOSING}"
_FULL_STOP = rf"(?<!\b(?-i:[{CYRILLIC_LOWER}]))\. |\.$"
"""Matches a full stop, but not that of «г. Томск»."""
_CLAUSE_BREAK = re.compile(
    rf"(?i),(?!\d)|[;?!()|]|{_FULL_STOP}|:(?: |$)|(?:^| )[—–-](?: |$)| (?:{words.THEREFORE}) "
    rf"|(?:^| )(?=(?:{words.BECAUSE}|{words.BECAUSE_OF})(?: |$))"
)
FILLER = rf"(?:{words.SMALL_WORDS}|{words.REQUEST_WORDS}|{words.FIELD_WORDS})\b"
_FILLER_WORD = re.compile(FILLER, re.IGNORECASE)
_WORD = re.compile(r"\w[\w'’]*")
_REASON = rf"^\W*(?:{words.BECAUSE}|{words.BECAUSE_OF})\b"


def capitalise(text: str) -> str:
    return text[:1].upper() + text[1:]


def list_content_words(text: str) -> list[str]:
    """Return the words without such as "please invite everyone to the"."""
    return list(filterfalse(_FILLER_WORD.match, _WORD.findall(text)))


def is_filler(text: str) -> bool:
    return all(map(_FILLER_WORD.match, _WORD.findall(text)))


def is_quoted(line: str) -> bool:
    return line.startswith(">")


def is_courtesy(line: str) -> bool:
    """Return True for "Dear all," and "Kind regards"."""
    return says(f"^(?:{words.GREETING}|{words.SIGN_OFF})", line)


def is_reason(clause: str) -> bool:
    return says(_REASON, clause)


def split_clauses(text: str) -> list[str]:
    """Cut at punctuation, at "so" and before "because". Empty clauses are kept."""
    return [clause.strip() for clause in _CLAUSE_BREAK.split(text)]


def trim(text: str) -> str:
    """Strip the punctuation around a piece, but not the full stop of «10 000 руб.»."""
    trimmed = text.strip(EDGES)
    is_abbreviated = says(r"\d (?:\w+\.? )?[^\W\da-z]{1,3}$", trimmed)
    return f"{trimmed}." if is_abbreviated and f"{trimmed}." in text else trimmed


def is_only_about_answers(clause: str, answering: Regex = words.ANSWERING) -> bool:
    """Return True for "please vote" and "the poll closes", but not for "vote for the lease"."""
    about_answers = f"{answering}|{words.REPLY}"
    named = [word for word in re.findall(r"\w+", clause) if says(about_answers, word)]
    is_option = any(says(words.AS_OPTION, word) for word in named)
    return bool(named) and not is_option and is_only_about_end(clause, about_answers)


def is_only_about_end(clause: str, allowed: Regex = "^$") -> bool:
    """Return whether a clause has no other words than "by", "deadline", "closes" and `allowed`."""
    about_end = rf"{ENDING}|^(?:{words.LIMIT}|{words.DUE_LABEL}|{words.STAYS_OPEN})$"
    content = list_content_words(re.sub(rf"(?i)\b(?:{words.LIMIT})$", "", clause))
    return all(says(f"{about_end}|{allowed}", word) for word in content)


def only_words(text: str) -> str:
    """Return a text without case, punctuation and emoji, to compare it with another."""
    return " ".join(re.findall(r"\w+", text.casefold()))
