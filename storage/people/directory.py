"""Participants by the words on their cards: any of them, in any case, with a typing error."""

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
"""Sorts behind every letter: what begins with a stem lies before the stem with this behind it."""

_KEPT = timedelta(days=30)
_search = partial(record, Search)


_EVERYBODY = Search(0, "", "", Part.ANY, 0, EPOCH)


class Directory(Repository):
    """The words of all cards.

    The database notes which cards have changed, whoever changed them; a search reads those first.
    """

    def search(self, search: Search) -> Matches:
        """Return who is found: by every word, with a typing error in each, or else by any of them.

        Whoever looks for partners gives many words, and is served by any.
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
        """Take down the words of cards that have changed since this was done; return how many.

        After an update every card is new: so many are read at a time that nobody waits long.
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
        """Return a stem that stands on some card, or else those of which it is a misspelling."""
        if self._count_cards_with([stem]):
            return [stem]
        rows = self._sql.all("list_meant", slips=json.dumps(sorted(slips(stem))))
        return [stem, *(row["stem"] for row in rows if row["stem"] != stem)]

    def _list_with(self, words: Sequence[list[str]], least: int, search: Search) -> list[Match]:
        """Return the cards on which at least so many of the words stand, each in any spelling.

        They are looked for among those with the rarest word, or with any where one is enough.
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


class Acquaintances(Repository):
    """Who asked whom, and whether a contact was given; the contact itself stays with its owner."""

    def ask(self, asker_id: int, words: str, now: datetime, *, of: int, to: int) -> Acquaintance:
        """Keep that somebody asks for the organisation `of` to hear from the organisation `to`."""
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
        """Return the last request of one organisation to another."""
        pair = {"from_organisation_id": of, "organisation_id": to}
        return next(iter(self._each(self._sql.all("find_latest_acquaintance", **pair))), None)

    def list_waiting_for(self, person_id: int) -> list[Acquaintance]:
        """Return the requests that a person may answer and nobody has."""
        found = self._each(self._sql.all("list_contacts_asked_of", person_id=person_id))
        return [each for each in found if each.waits]

    def list_of(self, person_id: int) -> list[Acquaintance]:
        """Return what a person asked and answered."""
        return self._each(self._sql.all("list_acquaintances_of", person_id=person_id))

    def answer(self, acquaintance_id: int, *, by: int, is_made: bool, now: datetime) -> bool:
        """Keep an answer; False when a contact has been given meanwhile."""
        given = {"by": by, "at": now, "is_made": is_made}
        return self._sql.change("answer_acquaintance", id=acquaintance_id, **given) > 0

    def count(self) -> int:
        """Return how many pairs of organisations have got in touch."""
        return int(self._sql.value("count_acquaintances"))

    def is_within_reach(self, organisation_id: int) -> bool:
        """Tell whether the bot can write to anybody of an organisation."""
        return bool(self._sql.value("count_within_reach", organisation_id=organisation_id))

    def _each(self, rows: Iterable[dict[str, int]]) -> list[Acquaintance]:
        return [self.get(row["id"]) for row in rows]
