"""What a user's chat message gave, so that an edit of that message can replace it."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from hashlib import sha256


@dataclass(frozen=True)
class TypedMessage:
    """A message that answered a draft, or is now part of a record. The fields match columns."""

    message_id: int
    form: str | None = None
    """The form of the draft that it answered; None once it is saved."""
    subject: int | None = None
    """That draft's subject."""
    step: str = ""
    """The key of the question that it answered, or REVIEW_STEP."""
    given: Mapping[str, str | None] = field(default_factory=dict)
    """The answers that it set, as it left them. None stands for no answer."""
    earlier: Mapping[str, str | None] = field(default_factory=dict)
    """The same answers before it came, and those that it cleared."""
    fingerprints: str = ""
    """For a part of a formatted text, the `fingerprint` of each of its versions, newest first.

    They are separated by spaces. The words themselves are kept only in the draft or the record.
    """
    record_type: str = ""
    """With `record_id`, the record that has it; "" if it was saved as something else."""
    record_id: int = 0


def fingerprint(html: str) -> str:
    """Return the length and a hash of a text, by which `replace_part` finds it in a longer one."""
    return f"{len(html)}:{sha256(html.encode()).hexdigest()[:16]}"


def replace_part(html: str, fingerprints: str, new_part: str) -> str | None:
    """Replace the lines that one message gave; return None if the text no longer has them."""
    for wanted in fingerprints.split():
        length = int(wanted.partition(":")[0])
        for line in re.finditer("^", html, re.MULTILINE):
            start = line.start()
            rest = html[start + length :]
            if rest[:1] in {"", "\n"} and fingerprint(html[start : start + length]) == wanted:
                return html[:start] + new_part + rest
    return None
