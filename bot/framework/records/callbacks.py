"""The buttons that all record types share."""

from __future__ import annotations

from typing import Annotated, Self

from bot.framework.callbacks import Callback
from bot.framework.records.models import Record, Subject

TypeName = Annotated[str, 20]


class RecordCallback(Callback):
    """A button for a record of any declared type, whose policy applies."""

    record_id: int
    record_type: TypeName

    @classmethod
    def of(cls, record: Record) -> Self:
        subject = Subject.of(record)
        return cls(subject.id, subject.type)

    @property
    def subject(self) -> Subject:
        return Subject(self.record_type, self.record_id)


class EditRecord(RecordCallback, tag="edit"):
    """Open the form that edits the record."""

    record_type: Annotated[str, 40]
    """The type's name, and after a dot the key of the question to start at, if any."""

    @classmethod
    def at(cls, record: Record, question_key: str) -> Self:
        subject = Subject.of(record)
        return cls(subject.id, f"{subject.type}.{question_key}")

    @property
    def subject(self) -> Subject:
        return Subject(self.record_type.partition(".")[0], self.record_id)

    @property
    def question_key(self) -> str:
        return self.record_type.partition(".")[2]


class RemoveRecord(RecordCallback, tag="del"):
    """Delete the record or, if somebody has relied on it, ask why it is cancelled."""


class CancelRecord(RecordCallback, tag="cancel"):
    """Ask why a record is cancelled, although it could still be deleted."""


class ShowHistory(RecordCallback, tag="hist"):
    """Show who changed what in the record."""


class EraseOldValues(RecordCallback, tag="wipe"):
    """Erase the values in the record's history, keeping who changed which field."""


class ShowCallList(RecordCallback, tag="call"):
    """List the organisations that the record has not reached, or that have not answered."""


class RemindByHand(RecordCallback, tag="nudge"):
    """Remind the organisations that have not answered."""


class CopyAsText(RecordCallback, tag="text"):
    """Show the record's notice as plain text, for those whom the bot cannot reach."""


class GetStoredFile(Callback, tag="file"):
    """Get an uploaded file of a record."""

    record_id: int
    file_id: int
    record_type: TypeName

    @property
    def subject(self) -> Subject:
        return Subject(self.record_type, self.record_id)


class GetGeneratedFile(Callback, tag="gen"):
    """Get a file that is built from a record, such as a meeting's calendar file."""

    record_id: int
    builder: Annotated[str, 40]
    """The type's name and a key of its `downloads`, as in "meeting.calendar"."""

    @classmethod
    def of(cls, record: Record, name: str) -> Self:
        subject = Subject.of(record)
        return cls(subject.id, f"{subject.type}.{name}")

    @property
    def subject(self) -> Subject:
        return Subject(self.builder.partition(".")[0], self.record_id)

    @property
    def name(self) -> str:
        return self.builder.partition(".")[2]
