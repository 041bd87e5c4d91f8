"""The directory's search index and saved searches."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from datetime import datetime

from bot.people.directory.rules import (
    SAVED_SEARCH_TTL,
    Search,
    SearchField,
    SearchMatch,
    SearchResults,
    extract_distinctive_stems,
    extract_stems,
    name_stems_by_field,
    stems_by_field,
    typo_variants,
)
from bot.people.organisations.rules import Organisation
from bot.text_folding import fold_case
from storage.people.organisations import OrganisationRepository, organisation_from_row
from storage.sql import Repository, row_to_dict

_REINDEX_BATCH_SIZE = 100
_MAX_CHAR = "\U0010ffff"
"""Sorts after every character, so `stem <= x < stem + _MAX_CHAR` is a prefix match."""


class DirectoryRepository(Repository):
    """A search index of the word stems on organisations' cards.

    The database records every change to a card; a search reindexes changed cards first.
    """

    def search(self, search: Search, *, all_people: bool = False) -> SearchResults:
        """Find confirmed organisations by word prefix, best match first.

        Tries all the words, then all the words with one typo allowed in each, then any of them
        (`is_partial`). A partner search matches any word, without typos. Updates the index first,
        if it can write. `all_people` also searches the names that public cards do not show.
        """
        if not self._sql.read_only:
            self.reindex_changed()
        min_part = SearchField.OTHER_PEOPLE if all_people else SearchField.NEEDS
        terms = [
            [stem]
            for stem in (extract_distinctive_stems if search.part else extract_stems)(search.words)
        ]
        if not terms or search.part:
            return SearchResults(self._list_matches(terms, 1, search, min_part))
        if matches := self._list_matches(terms, len(terms), search, min_part):
            return SearchResults(matches)
        corrected_terms = [self._list_spellings(stem, min_part) for [stem] in terms]
        if matches := self._list_matches(corrected_terms, len(corrected_terms), search, min_part):
            return SearchResults(matches)
        return SearchResults(
            self._list_matches(corrected_terms, 1, search, min_part), is_partial=True
        )

    def list_ids(self, cluster_role: str = "") -> list[int]:
        """Return the ids of active organisations by name; an empty `cluster_role` means all."""
        return [row["id"] for row in self._sql.all("list_directory_ids", cluster_role=cluster_role)]

    def filter_ids(
        self, query: str, role_names: Mapping[str, str], *, with_contacts: bool
    ) -> list[int]:
        """Return those of `list_ids` whose profile, role or first person has all the word stems.

        Does not use the index, which a read-only page cannot bring up to date.
        """
        stems, ids = extract_stems(query), []
        for row in self._sql.all("list_directory_texts", with_contacts=with_contacts):
            organisation_id, role, *texts = dict(row).values()
            text = fold_case(" ".join(filter(None, (role_names.get(role), *texts))))
            if all(stem in text for stem in stems):
                ids.append(organisation_id)
        return ids

    def reindex_changed(self, *, limit: int = _REINDEX_BATCH_SIZE) -> int:
        """Reindex up to `limit` changed cards and return how many were reindexed.

        The limit keeps the transaction short when all cards need it, as after an import.
        """
        changed = self._sql.list_of("list_changed_cards", organisation_from_row, limit=limit)
        for card in changed:
            self._sql.change("delete_card_typo_variants", organisation_id=card.id)
            self._sql.change("delete_card_stems", organisation_id=card.id)
            self._index_card(card)
            self._sql.change("mark_card_indexed", organisation_id=card.id)
        return len(changed)

    def _index_card(self, card: Organisation) -> None:
        field_stems = stems_by_field(card.details)
        people = OrganisationRepository(self._sql).list_representatives(card.id)
        for field, stems in (field_stems | name_stems_by_field(people)).items():
            self._sql.change(
                "insert_card_stems", organisation_id=card.id, part=field, stems=json.dumps(stems)
            )
        # Names get no typo variants, which would outlive their erasure.
        all_stems = json.dumps(sorted({stem for stems in field_stems.values() for stem in stems}))
        for row in self._sql.all("list_stems_without_typo_variants", stems=all_stems):
            stem = row["stem"]
            self._sql.change(
                "insert_typo_variants", stem=stem, variants=json.dumps(sorted(typo_variants(stem)))
            )

    def _list_spellings(self, stem: str, min_part: int) -> list[str]:
        """Return the stem and, if no card has it, the indexed stems one typo away."""
        if self._count_occurrences([stem], min_part):
            return [stem]
        rows = self._sql.all("list_similar_stems", variants=json.dumps(sorted(typo_variants(stem))))
        return [stem, *(row["stem"] for row in rows if row["stem"] != stem)]

    def _list_matches(
        self, terms: Sequence[list[str]], min_terms: int, search: Search, min_part: int
    ) -> list[SearchMatch]:
        """Return cards that match at least `min_terms` terms, each a list of spellings.

        Candidates are the cards with the rarest term, or with any term if one is enough.
        """
        candidate_stems = [stem for spellings in terms for stem in spellings]
        if min_terms > 1:
            candidate_stems = min(terms, key=lambda term: self._count_occurrences(term, min_part))
        seeks_suppliers = search.part is SearchField.OFFERS
        return self._sql.list_of(
            "search_cards",
            SearchMatch,
            candidate_stems=json.dumps(candidate_stems),
            words=json.dumps(
                {stem: index for index, spellings in enumerate(terms) for stem in spellings}
            ),
            min_terms=min_terms,
            min_part=min_part,
            part=search.part,
            second_part=SearchField.SPECIALISATION if seeks_suppliers else search.part,
            max_char=_MAX_CHAR,
        )

    def _count_occurrences(self, spellings: list[str], min_part: int) -> int:
        return int(
            self._sql.value(
                "count_stem_occurrences",
                stems=json.dumps(spellings),
                min_part=min_part,
                max_char=_MAX_CHAR,
            )
        )


class SearchRepository(Repository):
    """Each person's directory searches of the last 30 days, so that results can be paged."""

    def save(
        self, person_id: int, query: str, now: datetime, field: SearchField = SearchField.ANY
    ) -> int:
        """Save a search and return its id. Repeating a search reuses the id."""
        params = {"words": query, "part": field, "looked_at": now}
        return int(self._sql.value("upsert_search", person_id=person_id, **params))

    def find_owner_id(self, search_id: int) -> int | None:
        owner_id: int | None = self._sql.value("find_search_owner", id=search_id)
        return owner_id

    def get(self, search_id: int) -> Search:
        return self._sql.get("get_search", Search, "directory-search-gone", id=search_id)

    def list_personal_data(self, person_id: int) -> list[dict[str, object]]:
        """Return a person's text searches as `{words, looked_at}`, oldest first."""
        return self._sql.list_of("list_searches_by_person", row_to_dict, person_id=person_id)

    def delete_expired(self, now: datetime) -> None:
        self._sql.change("delete_expired_searches", before=now - SAVED_SEARCH_TTL)
