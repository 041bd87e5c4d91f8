"""The results of the smoke test's steps."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass

HIDDEN = "<hidden>"
_IDENTIFIER = re.compile(
    r"""
    \w{1,64}://[^\s,;)]+                                # a link
    | [\w.+-]{0,255}+@[\w.-]+                           # an email address or a username
    | (?:[\w-]{1,255}+\.){1,99}(?!txt\b)[^\W\d][\w-]+   # a host, but not the test's file
    | \d+(?:\.\d+){3}                                   # an IPv4 address
    | (?:[0-9a-f]{0,4}:){2,8}[0-9a-f]{1,4}              # an IPv6 address
    | [\w-]{40,}                                        # the id of a file
    | -?\d{5,}                                          # the id of a user, a chat or the bot
    """,
    re.VERBOSE,
)


class StepFailedError(Exception):
    """A step of the test has failed. The message states the problem and its remedy."""


@dataclass(frozen=True)
class Finding:
    """The result of one step of the test. Field names appear in `--json` output."""

    name: str
    words: str
    """The English message for the operator."""
    is_well: bool = True
    """False if the step failed."""


def anonymise(text: str, names: Iterable[str | None]) -> str:
    """Hide these names, and whatever looks like an id or an address: an error may quote any."""
    text = _IDENTIFIER.sub(HIDDEN, text)
    for name in sorted(filter(None, names), key=len, reverse=True):
        remainder = _IDENTIFIER.sub(HIDDEN, name)  # a part of the name may be hidden already
        text = re.sub(rf"(?<!\w){re.escape(remainder)}(?!\w)", HIDDEN, text, flags=re.IGNORECASE)
    return text
