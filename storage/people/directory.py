"""The directory's search index, saved searches and contact requests."""

from __future__ import annotations

import json
from datetime import timedelta
from functools import partial
from typing import TYPE_CHECKING

from bot.people.directory.rules import (
    Acquaintance,
    Match,
    Matches,
    Part,
    Search,
    slips,
    stems,
    stems_of,
    telling,
)
from storage.people.organisations import organisation
from storage.sql import EPOCH, Repository, dated, record

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence
    from datetime import datetime

    from bot.people.organisations.rules import Organisation

_AT_ONCE = 100
_BEYOND = "\U0010ffff"
"""Sorts after every character, so `stem <= x < stem + _MAX_CHAR` is a prefix match."""

_KEPT = timedelta(days=30)
_search = partial(record, Search)


_EVERYBODY = Search(0, "", "", Part.ANY, 0, EPOCH)


class Directory(Repository):
    """A search index of the word stems on organisations' cards.

    The database records every change to a card; a search reindexes changed cards first.
    """

    def search(self, search: Search) -> Matches:
        """Find confirmed organisations by word prefix, best match first.

        Tries all the words, then all the words with one typo allowed in each, then any of them
        (`is_partial`). A partner search matches any word, without typos. Updates the index first.
        """
        self.read_changes()
        typed = [[stem] for stem in (telling if search.part else stems)(search.words)]
        if not typed or search.part:
            return Matches(self._list_with(typed, 1, search))
        if found := self._list_with(typed, len(typed), search):
            return Matches(found)
        meant = [self._list_meant(stem) for [stem] in typed]
        if found := self._list_with(meant, len(meant), search):
            return Matches(found)
        return Matches(self._list_with(meant, 1, search), is_near=True)

    def read_changes(self, *, many: int = _AT_ONCE) -> int:
        """Reindex up to `limit` changed cards and return how many were reindexed.

        The limit keeps the transaction short when all cards need it, as after an upgrade.
        """
        changed = self._sql.list_of("list_changed_cards", organisation, many=many)
        for card in changed:
            self._sql.change("forget_slips_of_card", organisation_id=card.id)
            self._sql.change("forget_card", organisation_id=card.id)
            self._read(card)
            self._sql.change("note_card_as_read", organisation_id=card.id)
        return len(changed)

    def _read(self, card: Organisation) -> None:
        words = stems_of(card.particulars)
        for part, found in words.items():
            self._sql.change(
                "keep_card_words", organisation_id=card.id, part=part, stems=json.dumps(found)
            )
        every = json.dumps(sorted({stem for found in words.values() for stem in found}))
        for row in self._sql.all("list_new_stems", stems=every):
            stem = row["stem"]
            self._sql.change("keep_slips", stem=stem, slips=json.dumps(sorted(slips(stem))))

    def _list_meant(self, stem: str) -> list[str]:
        """Return the stem and, if no card has it, the indexed stems one typo away."""
        if self._count_cards_with([stem]):
            return [stem]
        rows = self._sql.all("list_meant", slips=json.dumps(sorted(slips(stem))))
        return [stem, *(row["stem"] for row in rows if row["stem"] != stem)]

    def _list_with(self, words: Sequence[list[str]], least: int, search: Search) -> list[Match]:
        """Return cards that match at least `min_terms` terms, each a list of spellings.

        Candidates are the cards with the rarest term, or with any term if one is enough.
        """
        among = [stem for word in words for stem in word]
        if least > 1:
            among = min(words, key=self._count_cards_with)
        return self._sql.list_of(
            "list_cards_with",
            partial(record, Match),
            among=json.dumps(among),
            words=json.dumps({stem: place for place, word in enumerate(words) for stem in word}),
            least=least,
            part=search.part,
            cluster_role=search.cluster_role,
            beyond=_BEYOND,
        )

    def _count_cards_with(self, word: list[str]) -> int:
        return int(self._sql.value("count_cards_with", stems=json.dumps(word), beyond=_BEYOND))


class Searches(Repository):
    """Each person's directory searches of the last 30 days.

    Browsing on a read-only connection saves nothing; the unfiltered search then has id 0.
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
        """Save a search at its first page. Repeating a search reuses its id."""
        if self._sql.only_reads and not words and not cluster_role:
            return _EVERYBODY
        known = {"words": words, "cluster_role": cluster_role, "part": part}
        return _search(self._sql.one("begin_search", person_id=person_id, looked_at=now, **known))

    def get(self, search_id: int, person_id: int) -> Search:
        """Return a person's search (id 0: all participants); raise Refusal if it is gone."""
        if not search_id:
            return _EVERYBODY
        return self._sql.get(
            "get_search", _search, "participants-search-gone", id=search_id, person_id=person_id
        )

    def find_latest(self, person_id: int) -> Search | None:
        return self._sql.find("find_latest_search", _search, person_id=person_id)

    def look(self, search: Search, page: int, now: datetime) -> None:
        """Save the page and time of the last view, unless the connection is read-only."""
        if not self._sql.only_reads:
            self._sql.change("look_at_search", id=search.id, page=page, looked_at=now)

    def list_of(self, person_id: int) -> list[dict[str, object]]:
        """Return a person's text searches as `{words, looked_at}`, oldest first."""
        return self._sql.list_of("list_searches_of", dated, person_id=person_id)

    def forget_old(self, now: datetime) -> None:
        self._sql.change("forget_old_searches", before=now - _KEPT)


class Acquaintances(Repository):
    """Contact requests and their outcomes. The shared details are not copied here."""

    def ask(self, asker_id: int, words: str, now: datetime, *, of: int, to: int) -> Acquaintance:
        """Save a person's request from organisation `from_id` to organisation `to_id`."""
        pair = {"from_organisation_id": of, "organisation_id": to}
        return self.get(
            self._sql.value("ask_for_contact", asker_id=asker_id, words=words, asked_at=now, **pair)
        )

    def get(self, acquaintance_id: int) -> Acquaintance:
        acquaintance = partial(record, Acquaintance)
        return self._sql.get(
            "get_acquaintance", acquaintance, "acquaintance-none", id=acquaintance_id
        )

    def find_latest(self, *, of: int, to: int) -> Acquaintance | None:
        """Return the latest request from organisation `from_id` to organisation `to_id`."""
        pair = {"from_organisation_id": of, "organisation_id": to}
        return next(iter(self._each(self._sql.all("find_latest_acquaintance", **pair))), None)

    def list_waiting_for(self, person_id: int) -> list[Acquaintance]:
        """Return pending requests to the organisations a person represents, oldest first."""
        found = self._each(self._sql.all("list_contacts_asked_of", person_id=person_id))
        return [each for each in found if each.waits]

    def list_of(self, person_id: int) -> list[Acquaintance]:
        """Return the requests that a person sent or answered, oldest first."""
        return self._each(self._sql.all("list_acquaintances_of", person_id=person_id))

    def answer(self, acquaintance_id: int, *, by: int, is_made: bool, now: datetime) -> bool:
        """Record a person's response; return False if the request was already accepted."""
        given = {"by": by, "at": now, "is_made": is_made}
        return self._sql.change("answer_acquaintance", id=acquaintance_id, **given) > 0

    def count(self) -> int:
        """Count pairs of organisations with an accepted request in either direction."""
        return int(self._sql.value("count_acquaintances"))

    def is_within_reach(self, organisation_id: int) -> bool:
        """Return whether the bot can message any representative of an organisation."""
        return bool(self._sql.value("count_within_reach", organisation_id=organisation_id))

    def _each(self, rows: Iterable[dict[str, int]]) -> list[Acquaintance]:
        return [self.get(row["id"]) for row in rows]
