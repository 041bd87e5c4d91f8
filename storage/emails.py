"""Outbox messages as emails: their Message-IDs, threading and bounces."""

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
    """An outbox message with the details of its recipient that an email needs."""

    id: int
    person_id: int
    kind: str
    about: str
    """The deduplication key of the message."""
    body: str
    """The rendered screen as JSON."""
    ref: str
    """The recipient's random pseudonymous ref."""
    language: str

    @property
    def name(self) -> str:
        """The local part of the Message-ID: the same for every attempt, and unguessable."""
        secret = sha256(f"{self.ref}:{self.id}".encode()).hexdigest()
        return f"{self.id}.{secret[:20]}"


_posted = partial(record, Posted)


class Letters(Repository):
    """Email-specific operations on the outbox."""

    def find(self, notice: int) -> Posted | None:
        """Return an outbox message, whatever its state or channel, or None if it is unknown."""
        return self._sql.find("get_posted", _posted, id=notice)

    def find_by_name(self, name: str) -> Posted | None:
        """Return our email with this Message-ID local part; None if unknown or forged."""
        looks = _NAME.fullmatch(name)
        known = self.find(int(looks[1])) if looks else None
        return known if known and known.name == name else None

    def find_before(self, posted: Posted) -> tuple[str, str]:
        """Return (message id, subject) of the email that this one replies to, or ("", "").

        An answer to an emailed inquiry replies to that inquiry. Any other email replies to our
        first one to the same person about the same meeting, ballot or the like, with "" as the
        subject.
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
        """Route a queued message by email if possible, whatever the recipient's preference."""
        self._sql.change("send_by_letter", person_id=person_id, kind=kind, about=about)

    def take_back(self, posted: Posted, now: datetime, *, other: str, is_gone: bool) -> bool:
        """Requeue a bounced email for `fallback_channel`, or fail it if that is "".

        `is_address_gone` selects the stored reason. Returns False if the message is not recorded as
        sent by email, as after an earlier bounce.
        """
        state = State.READY if other else State.FAILED
        why = "unreachable" if is_gone else "came back"
        known = {"id": posted.id, "state": state, "why": why, "door": other, "now": now}
        return self._sql.change("take_letter_back", **known) > 0
