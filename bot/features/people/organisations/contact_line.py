"""Finds a person in an organisation's contact for partners, which is a line of free text."""

from __future__ import annotations

import re
from dataclasses import dataclass

from bot.lib.mailboxes import is_same_mailbox
from bot.lib.parsing.person_names import contains_name, list_surnames

_EMAIL = re.compile(r"(?<![\w.+-])[\w.+-]+@[\w-]+(?:\.[\w-]+)+")
_NUMBER = re.compile(r"\d(?:[\s().\u2010-\u2015-]{0,3}\d){5,}")
"""Six or more digits, however they are grouped. A local number has no fewer."""
_LOCAL_DIGITS = 7
"""The end of a telephone. What stands before it may be a room, as in "room 312 200-11-22"."""


@dataclass(frozen=True)
class PersonalDetail:
    """Something by which a line can name a person."""

    kind: str
    """"name", "email" or "phone"."""
    value: str


def is_in_line(detail: PersonalDetail, line: str) -> bool:
    """Return whether a line has this email, this telephone or the surname of this name.

    «Приёмная Орловой, 8 (383) 000-00-01» has both «Анна Орлова» and +73830000001.
    """
    if detail.kind == "email":
        return any(is_same_mailbox(email, detail.value) for email in _EMAIL.findall(line))
    if detail.kind == "phone":
        return _has_phone(line, detail.value)
    return contains_name(line, list_surnames(detail.value))


def _has_phone(line: str, phone: str) -> bool:
    without_extension = phone.partition(";")[0]
    for number in _NUMBER.findall(line):
        digits = re.sub(r"\D", "", number)
        if without_extension.endswith(digits) or without_extension[-_LOCAL_DIGITS:] in digits:
            return True
    return False
