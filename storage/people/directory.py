"""Participants by the words on their cards: any of them, in any case, with a typing error."""

from __future__ import annotations

import json
from functools import partial
from typing import TYPE_CHECKING

from bot.people.directory.rules import Match, Matches, slips, stems, stems_of, telling
from storage.people.organisations import organisation
from storage.sql import Records, record

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.people.directory.rules import Search
    from bot.people.organisations.rules import Organisation

_AT_ONCE = 100
_BEYOND = "\U0010ffff"
"""Sorts behind every letter: what begins with a stem lies before the stem with this behind it."""


class Directory(Records):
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
