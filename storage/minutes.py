"""The editions of minutes, and the people whom they name."""

from __future__ import annotations

import json
from collections.abc import Collection
from dataclasses import asdict
from functools import cache, lru_cache, partial
from typing import Any

from pydantic import TypeAdapter

from bot.features.assembly.models import Meeting
from bot.features.minutes.models import AwaitedScan, Content, Edition, Participant, ReplacedScan
from bot.features.people.models import ListingRole
from bot.lib.parsing.person_names import is_full_name, matches_name
from bot.lib.refusal import require_target
from storage.meetings import meeting_from_row
from storage.people.listings import power_from_row
from storage.sql import Repository, from_row


class MinutesRepository(Repository):
    def add(self, edition: Edition, content: Content) -> str:
        """Insert an unsigned edition and return its content as stored."""
        stored = _content_adapter().dump_json(content).decode()
        params = asdict(edition) | {
            "content": stored,
            "plain_text": content.plain_text,
            "signer_ids": json.dumps(edition.signer_ids),
            "needs_signature": int(edition.needs_signature),
        }
        self._sql.change("insert_minutes", **params)
        return stored

    def save_signature(self, edition: Edition) -> None:
        """Save an edition's signature and the scan of its signed paper."""
        self._sql.change("update_minutes_signature", **asdict(edition))

    def save_awaited_scan(self, edition: Edition, scan: AwaitedScan | None) -> None:
        """Remember the scan for whose files an edition waits; None forgets it."""
        params = asdict(scan) if scan else dict.fromkeys(("references", "sender_id", "reason"))
        self._sql.change(
            "update_awaited_scan", meeting_id=edition.meeting_id, edition=edition.edition, **params
        )

    def find_awaited_scan(self, edition: Edition) -> AwaitedScan | None:
        return self._sql.find(
            "find_awaited_scan",
            lambda row: AwaitedScan(
                row["awaited_scan"], row["awaited_scan_by"], row["awaited_scan_reason"]
            ),
            meeting_id=edition.meeting_id,
            edition=edition.edition,
        )

    def add_replaced_scan(self, replaced: ReplacedScan) -> None:
        params = asdict(replaced) | {"is_withdrawn": int(replaced.is_withdrawn)}
        self._sql.change("insert_replaced_scan", **params)

    def list_replaced_scans(self, meeting_id: int) -> list[ReplacedScan]:
        """Return the replaced and withdrawn scans of all editions. A new one joins at the end."""
        return self._sql.list_of("list_replaced_scans", ReplacedScan, meeting_id=meeting_id)

    def list_replaced_scans_with_file(self, reference: str) -> list[ReplacedScan]:
        """Return those that have this file; none if it is also part of a scan in force."""
        word = f" {reference} "
        return self._sql.list_of("list_replaced_scans_with_file", ReplacedScan, word=word)

    def has_unsorted_notes(self, agenda_item_id: int) -> bool:
        """Return whether what the minutes print as an item's speeches was never said to be so."""
        return bool(self._sql.value("has_unsorted_notes", id=agenda_item_id))

    def find_next_number(self, body_id: int, year: int) -> int:
        return int(self._sql.value("find_next_minutes_number", body_id=body_id, year=year))

    def find_latest(self, meeting_id: int) -> Edition | None:
        def load() -> Edition | None:
            return self._sql.find("find_latest_minutes", _edition_from_row, meeting_id=meeting_id)

        return self._sql.load_once(("latest minutes", meeting_id), load)

    def get_latest(self, meeting_id: int) -> Edition:
        """Return the latest edition; raise Refusal before the issue."""
        return require_target(self.find_latest(meeting_id))

    def list_meetings_to_watch(
        self,
        *,
        officer_id: int,
        reaches_all: bool,
        meeting_id: int,
        agenda_item_id: int,
        ballot_id: int,
    ) -> list[Meeting]:
        """Return the meetings with issued minutes that a person's action could outdate.

        Unless it `reaches_all`, those are only the meetings whose officer the person is.
        The last three ids are what the action names, or 0.
        """
        return self._sql.list_of(
            "list_meetings_with_minutes_to_watch",
            meeting_from_row,
            officer_id=officer_id,
            reaches_all=int(reaches_all),
            meeting_id=meeting_id,
            agenda_item_id=agenda_item_id,
            ballot_id=ballot_id,
        )

    def list_joined_ids(self) -> dict[int | None, int]:
        """Return {former id: present id} of the people whose two accounts have been joined."""
        return {row["id"]: row["merged_into_id"] for row in self._sql.all("list_absorbed_people")}

    def load_content(self, edition: Edition) -> Content:
        stored = self._sql.value(
            "find_minutes_content", meeting_id=edition.meeting_id, edition=edition.edition
        )
        return _parse_content(stored)

    def find_last_signed(self, meeting_id: int) -> Edition | None:
        for edition in self.list_editions(meeting_id):
            if edition.is_signed:
                return edition
        return None

    def find_last_settled(self, meeting_id: int) -> Edition | None:
        """Return the last edition that was signed or needed no signature."""
        for edition in self.list_editions(meeting_id):
            if not edition.awaits_signature:
                return edition
        return None

    def list_editions(self, meeting_id: int) -> list[Edition]:
        """Return the editions of a meeting's minutes, the latest first."""
        return self._sql.list_of("list_minutes_editions", _edition_from_row, meeting_id=meeting_id)

    def list_latest(self) -> list[Edition]:
        """Return the latest edition of all minutes, the most recent meeting first."""
        return self._sql.list_of("list_latest_minutes", _edition_from_row)

    def list_unsigned(self) -> list[Edition]:
        return self._sql.list_of("list_unsigned_minutes", _edition_from_row)

    def list_valid(self) -> list[tuple[Edition, Content]]:
        """Return each meeting's latest edition that awaits no signature, the earliest first."""
        editions = []
        for row in self._sql.all("list_valid_minutes"):
            edition = _edition_from_row(row)
            content = _content_adapter().validate_json(row["content"])
            editions.append((edition, content))
        return editions

    def list_without_files(self, language_count: int) -> list[Edition]:
        """Return the editions whose Word file is not yet stored in every language."""
        return self._sql.list_of(
            "list_minutes_without_files", _edition_from_row, languages=language_count
        )

    def find_file_digest(self, edition: Edition, language: str) -> str | None:
        """Return the SHA-256 of an edition's Word file; None until it has been stored."""
        digest: str | None = self._sql.value(
            "find_minutes_file_digest",
            meeting_id=edition.meeting_id,
            edition=edition.edition,
            language=language,
        )
        return digest

    def list_file_digests(self, language: str) -> dict[tuple[int, int], str]:
        """Return the SHA-256 of each stored Word file in a language, by (meeting id, edition)."""
        rows = self._sql.all("list_minutes_file_digests", language=language)
        return {(row["meeting_id"], row["edition"]): row["sha256"] for row in rows}

    def add_file(self, edition: Edition, language: str, reference: str) -> None:
        self._sql.change(
            "insert_minutes_file",
            meeting_id=edition.meeting_id,
            edition=edition.edition,
            language=language,
            file=reference,
        )

    def list_unfinished_meetings(self) -> list[Meeting]:
        """Return the closed meetings whose minutes are still to be issued, reissued or signed."""
        return self._sql.list_of("list_meetings_with_unfinished_minutes", meeting_from_row)

    def list_represented_ids(self, person_id: int | None) -> set[int]:
        """Return the organisations for which a person now acts, and those merged into them."""
        rows = self._sql.all("list_represented_organisation_ids", person_id=person_id)
        return {row["id"] for row in rows}

    def list_readers(
        self, content: Content, person_id: int = 0
    ) -> dict[int, dict[int, ListingRole]]:
        """Return {person id: {organisation id: their role}} for all who were invited or could vote.

        A merged organisation appears under its old id, with the people of its successor.

        Args:
            person_id: The only person to return; 0 for all.
        """
        rows = self._sql.all(
            "list_minutes_readers",
            ids=json.dumps([attendance.organisation_id for attendance in content.attendance]),
            ballot_ids=json.dumps([result.ballot.id for result in content.results]),
            person_id=person_id,
        )
        readers: dict[int, dict[int, ListingRole]] = {}
        for row in rows:
            readers.setdefault(row["person_id"], {})[row["id"]] = ListingRole(row["role"])
        return readers

    def list_participants(
        self, person_ids: Collection[int]
    ) -> dict[int, dict[int | None, Participant]]:
        """Return {person id: {organisation id: the person as listed there}}.

        Present listings come first; ended ones are included for the sake of past meetings. Under
        the key None, each person also appears with only a name.
        """
        key = ("minutes participants", frozenset(person_ids))
        return self._sql.load_once(key, partial(self._read_participants, person_ids))

    def _read_participants(
        self, person_ids: Collection[int]
    ) -> dict[int, dict[int | None, Participant]]:
        people: dict[int, dict[int | None, Participant]] = {}
        for row in self._sql.all("list_minutes_participants", ids=json.dumps(list(person_ids))):
            listed = from_row(
                Participant, row, name=_choose_name(row), power=power_from_row(row, scan=None)
            )
            by_organisation = people.setdefault(row["person_id"], {})
            by_organisation.setdefault(row["organisation_id"], listed)
            by_organisation.setdefault(None, Participant(listed.person_id, listed.name))
        return people


@lru_cache(maxsize=4)
def _parse_content(stored: str) -> Content:
    """Parse an edition once for all who open its result. The text is the key, so none is stale."""
    return _content_adapter().validate_json(stored)


@cache
def _content_adapter() -> TypeAdapter[Content]:
    return TypeAdapter(Content)


def _choose_name(row: Any) -> str | None:  # noqa: ANN401 - untyped database row
    """Return the first full name among the listed, the person's own and the one for minutes.

    The person's own may only spell out the listed one: a card that was renamed to «Петрова» is
    never printed as «Ольга Иванова».
    """
    names = [row["name"], row["full_name"]]
    if row["own_name"] not in {None, "", row["name"]} and matches_name(
        row["name"], row["own_name"]
    ):
        names.insert(1, row["own_name"])
    for name in names:
        if is_full_name(name):
            return str(name)
    return row["name"] or None


def _edition_from_row(row: Any) -> Edition:  # noqa: ANN401 - untyped database row
    return from_row(Edition, row, signer_ids=tuple(json.loads(row["signer_ids"])))
