"""What a user's chat message gave, so that an edit of that message can replace it."""

from __future__ import annotations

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
    """For a part of a formatted text, its `fingerprint`.

    After a space comes that of an edit which was offered for a saved record, and may have been
    accepted. The words themselves are kept only in the draft or the record.
    """
    record_type: str = ""
    """With `record_id`, the record that has it; "" if it was saved as something else."""
    record_id: int = 0

    @property
    def destination(self) -> tuple[object, ...]:
        """What it went into. Messages with the same destination are parts of one text."""
        return (self.form, self.subject, self.record_type, self.record_id, self.step)


def fingerprint(html: str) -> str:
    """Return the length and a hash of a text."""
    return f"{len(html)}:{sha256(html.encode()).hexdigest()[:16]}"
