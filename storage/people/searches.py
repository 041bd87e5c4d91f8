"""What people look for, so that the buttons under a list find their way back to it."""

from __future__ import annotations

from datetime import timedelta
from functools import partial
from typing import TYPE_CHECKING

from bot.people.directory.rules import Part, Search
from storage.sql import EPOCH, Records, dated, record

if TYPE_CHECKING:
    from datetime import datetime

_KEPT = timedelta(days=30)
_search = partial(record, Search)


_EVERYBODY = Search(0, "", "", Part.ANY, 0, EPOCH)


class Searches(Records):
    """The searches of the last weeks, each once for its person.

    Whoever only looks, as on a page, leaves no trace: the list of everybody has the id 0 then.
    """

    def begin(
        self,
        person_id: int,
        words: str,
        now: datetime,
        *,
        cluster_role: str = "",
        part: Part = Part.ANY,
    ) -> Search:
        """Begin at the first page; the same search is known by the same id as before."""
        if self._sql.only_reads and not words and not cluster_role:
            return _EVERYBODY
        known = {"words": words, "cluster_role": cluster_role, "part": part}
        return _search(self._sql.one("begin_search", person_id=person_id, looked_at=now, **known))

    def get(self, search_id: int, person_id: int) -> Search:
        if not search_id:
            return _EVERYBODY
        return self._sql.get(
            "get_search", _search, "participants-search-gone", id=search_id, person_id=person_id
        )

    def find_latest(self, person_id: int) -> Search | None:
        return self._sql.find("find_latest_search", _search, person_id=person_id)

    def look(self, search: Search, page: int, now: datetime) -> None:
        """Note that somebody sees a page of a search, or a card that they opened from there."""
        if not self._sql.only_reads:
            self._sql.change("look_at_search", id=search.id, page=page, looked_at=now)

    def list_of(self, person_id: int) -> list[dict[str, object]]:
        """Return what a person looked for in words, and when."""
        return self._sql.list_of("list_searches_of", dated, person_id=person_id)

    def forget_old(self, now: datetime) -> None:
        self._sql.change("forget_old_searches", before=now - _KEPT)
