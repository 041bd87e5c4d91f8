"""What a user's chat message gave, so that an edit of that message can replace it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from hashlib import sha256

from bot.framework.forms.draft import NO_CONTROL, Control, FormState, merge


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
    given_control: Control = NO_CONTROL
    """What it set in the draft's control, such as a day without its hour."""
    earlier_control: Control = NO_CONTROL
    """The same parts of the control before it came, and those that it cleared."""

    def is_in_force(self, state: FormState) -> bool:
        """Return whether a draft still has all that the message gave."""
        has_answers = all(state.get(key) == value for key, value in self.given.items())
        return has_answers and self.given_control.to_dict().items() <= vars(state.control).items()

    def take_back(self, state: FormState) -> FormState:
        """Return a draft's state without what the message gave, and with what it cleared."""
        others = {key: value for key, value in state.items() if key not in self.given}
        unset = {name: getattr(NO_CONTROL, name) for name in self.given_control.to_dict()}
        control = self.earlier_control.overlaid(replace(state.control, **unset))
        return FormState(merge({}, {**self.earlier, **others}), control)

    @property
    def destination(self) -> tuple[object, ...]:
        """What it went into. Messages with the same destination are parts of one text."""
        return (self.form, self.subject, self.record_type, self.record_id, self.step)


def fingerprint(html: str) -> str:
    """Return the length and a hash of a text."""
    return f"{len(html)}:{sha256(html.encode()).hexdigest()[:16]}"
