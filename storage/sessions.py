"""Who is logged in to the pages, and which links of letters were used: hashes of both."""

from __future__ import annotations

from datetime import timedelta
from hashlib import sha256
from typing import TYPE_CHECKING

from storage.sql import Repository

if TYPE_CHECKING:
    from datetime import datetime

    from bot.address import Address

LASTS = timedelta(days=30)
_NOTED = timedelta(hours=1)


class Sessions(Repository):
    """Sessions can be ended one by one or all together, by their person."""

    def open(self, address: Address, token: str, now: datetime) -> bool:
        """Log in whoever comes by an address; False when nobody does, before the consent."""
        row = {"token_sha256": _hashed(token), "now": now, "expires_at": now + LASTS}
        return self._sql.change("open_session", **row, **address._asdict()) > 0

    def is_open(self, address: Address, token: str, now: datetime) -> bool:
        asked = {"token_sha256": _hashed(token), "now": now, **address._asdict()}
        return bool(self._sql.value("has_session", **asked))

    def note(self, token: str, now: datetime) -> None:
        """Note that a session is used, at most once an hour."""
        self._sql.change("note_session", token_sha256=_hashed(token), now=now, before=now - _NOTED)

    def end(self, token: str, now: datetime) -> None:
        """Log out one browser, also one whose person has not agreed to anything yet."""
        self.spend(token, now + LASTS)
        self._sql.change("end_session", token_sha256=_hashed(token))

    def end_all(self, person_id: int) -> int:
        """Log a person out everywhere and return from how many places."""
        return self._sql.change("end_sessions_of", person_id=person_id)

    def is_anywhere(self, person_id: int, now: datetime) -> bool:
        """Tell whether a person is logged in to the pages."""
        return bool(self._sql.value("is_logged_in", person_id=person_id, now=now))

    def spend(self, link: str, until: datetime) -> bool:
        """Use a link up; False when it was used before."""
        return self._sql.change("spend_link", token_sha256=_hashed(link), expires_at=until) > 0

    def is_spent(self, token: str) -> bool:
        """Tell whether a link was used, or a browser logged out."""
        return bool(self._sql.value("is_spent", token_sha256=_hashed(token)))

    def forget_old(self, now: datetime) -> None:
        self._sql.change("forget_sessions", now=now)
        self._sql.change("forget_links", now=now)


def _hashed(token: str) -> str:
    return sha256(token.encode()).hexdigest()
