"""Messages of the outbox as letters: by what name each is known, and which it follows."""

from __future__ import annotations

import re
from dataclasses import dataclass
from functools import partial
from hashlib import sha256
from typing import TYPE_CHECKING

from storage.outbox import State
from storage.sql import Repository, record

if TYPE_CHECKING:
    from datetime import datetime

_NAME = re.compile(r"(\d{1,15})\.[0-9a-f]{20}", re.ASCII)
_SUBJECT = re.compile(r"(\d{1,15})(:.*)?", re.ASCII)


@dataclass(frozen=True)
class Posted:
    """A message as a letter; `ref` is the random name of its reader."""

    id: int
    person_id: int
    kind: str
    about: str
    body: str
    ref: str
    language: str

    @property
    def name(self) -> str:
        """What the letter is called, always the same; only its reader can know it."""
        secret = sha256(f"{self.ref}:{self.id}".encode()).hexdigest()
        return f"{self.id}.{secret[:20]}"


_posted = partial(record, Posted)


class Letters(Repository):
    """What of the outbox went out by letter."""

    def find(self, notice: int) -> Posted | None:
        return self._sql.find("get_posted", _posted, id=notice)

    def find_by_name(self, name: str) -> Posted | None:
        """Return the letter of ours that is called so; None for a forged name."""
        looks = _NAME.fullmatch(name)
        known = self.find(int(looks[1])) if looks else None
        return known if known and known.name == name else None

    def find_before(self, posted: Posted) -> tuple[str, str]:
        """Return what a letter follows, and the subject that it answers.

        That is the first letter about the same thing, or the one by which somebody asked.
        """
        subject = _SUBJECT.fullmatch(posted.about)
        if subject is None:
            return "", ""
        whose = {"person_id": posted.person_id}
        matter = posted.kind.partition(" ")[0]
        if matter == "inquiry" and (
            asked := self._sql.one("find_letter_asked", **whose, id=int(subject[1]))
        ):
            return asked["letter"], asked["letter_subject"]
        about = {"matter": matter, "subject": subject[1], "id": posted.id}
        first = self._sql.find("find_first_letter", _posted, **whose, **about)
        return (first.name if first else ""), ""

    def prefer(self, person_id: int, kind: str, about: str) -> None:
        """Let a message go by letter first, whatever its reader prefers."""
        self._sql.change("send_by_letter", person_id=person_id, kind=kind, about=about)

    def take_back(self, posted: Posted, now: datetime, *, other: str, is_gone: bool) -> bool:
        """Note that a letter came back, to go by the `other` door; False when that was known."""
        state = State.READY if other else State.FAILED
        why = "unreachable" if is_gone else "came back"
        known = {"id": posted.id, "state": state, "why": why, "door": other, "now": now}
        return self._sql.change("take_letter_back", **known) > 0
