"""Ballots, their rolls and their votes."""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Collection, Iterable, Iterator
from dataclasses import asdict, astuple, dataclass, replace
from datetime import datetime
from functools import cached_property, partial
from operator import itemgetter
from typing import Any

from bot.features.assembly.counting.models import CountSummary, RollCounts, VoteTotals
from bot.features.assembly.models import (
    UNDISCLOSED,
    Ballot,
    BallotBox,
    Bilingual,
    Option,
    Outcome,
    PaperCount,
    RollEntry,
    Verdict,
    Vote,
    VotingTerms,
)
from bot.framework.records.models import SearchEntry, Void
from bot.lib.parsing.text_folding import pad_numbers
from bot.lib.refusal import Refusal
from storage.sql import (
    Repository,
    from_micros,
    from_optional_micros,
    from_row,
    sort_by_name,
    to_json_rows,
)

_CHARS_PER_SECRET_VOTE = 44
"""The length to which the row of a secret ballot is padded, for each vote in it.

It is more than any vote needs. Without padding, the gap that the previous version of the row leaves
in the database file would show how long the last choice was.
"""


class BallotRepository(Repository):
    def add(self, ballot: Ballot) -> Ballot:
        """Insert a prepared ballot and return it with its id."""
        ballot_id = int(self._sql.value("insert_ballot", **_columns(ballot)))
        return replace(ballot, id=ballot_id)

    def update(self, ballot: Ballot) -> None:
        """Overwrite a ballot; raise Refusal if the stored one is final."""
        if not self._sql.change("update_ballot", **_columns(ballot)):
            raise Refusal("ballot-is-final")

    def save_count(self, ballot_id: int, verdict: Verdict, tallies: dict[str, int]) -> bool:
        """Note a count for `find_earlier_count`; return whether it differs from the last."""
        summary = json.dumps([verdict, tallies])
        return self._sql.change("save_ballot_count", id=ballot_id, summary=summary) > 0

    def find_earlier_count(self, ballot_id: int) -> tuple[Verdict, dict[str, int]] | None:
        """Return the verdict and the votes by choice that the last recount has replaced."""
        summary = self._sql.value("find_earlier_ballot_count", id=ballot_id)
        if not summary:
            return None
        verdict, tallies = json.loads(summary)
        return Verdict(verdict), tallies

    def save_summary(self, ballot_id: int, summary: CountSummary) -> None:
        self._sql.change("save_ballot_summary", id=ballot_id, summary=_summary_to_json(summary))

    def find_summary(self, ballot_id: int) -> CountSummary | None:
        """Return the summary of a ballot's last count; None if there is none that can be read."""
        try:
            return _summary_from_json(self._sql.value("find_ballot_summary", id=ballot_id))
        except (ValueError, TypeError, LookupError):
            return None

    def has_other_summary(self, ballot_id: int, summary: CountSummary) -> bool:
        stored = self._sql.value("find_ballot_summary", id=ballot_id)
        return stored not in {None, _summary_to_json(summary)}

    def save_mismatches(self, ballot_id: int, parts: Iterable[str]) -> bool:
        """Set `Ballot.mismatches`, and return whether that changed it."""
        mismatches = ", ".join(parts)
        return self._sql.change("save_ballot_mismatches", id=ballot_id, mismatches=mismatches) > 0

    def is_check_outdated(self, ballot_id: int, parts: Iterable[str]) -> bool:
        """Return whether a check that found these mismatches has anything to store."""
        mismatches = ", ".join(parts)
        return bool(
            self._sql.value("is_ballot_check_outdated", id=ballot_id, mismatches=mismatches)
        )

    def list_altered(self) -> list[tuple[int, str]]:
        """Return the id and the mismatches of each uncancelled ballot that failed its check."""
        return self._sql.list_of("list_altered_ballots", itemgetter("id", "mismatches"))

    def list_ids_to_verify(self) -> list[int]:
        """Return the ballots that failed their check, await a signature, or lack a summary."""
        return self._sql.list_of("list_ballot_ids_to_verify", itemgetter("id"))

    def save_correction(self, ballot_id: int, correction: str | None) -> None:
        self._sql.change("update_ballot_correction", id=ballot_id, correction=correction)

    def is_referred_to(self, ballot_id: int) -> bool:
        """Return whether a plug-in's records refer to a ballot, which then cannot be deleted."""
        return bool(self._sql.value("is_ballot_referred_to", id=ballot_id))

    def delete(self, ballot_id: int) -> None:
        """Delete a ballot with its roll. It must have no votes, dissents or comments."""
        self._sql.change("delete_ballot_roll", ballot_id=ballot_id)
        self._sql.change("delete_ballot", id=ballot_id)

    def find(self, ballot_id: int) -> Ballot | None:
        return self._sql.find("find_ballot", ballot_from_row, id=ballot_id)

    def get(self, ballot_id: int) -> Ballot:
        return self._sql.get("find_ballot", ballot_from_row, "button-expired", id=ballot_id)

    def find_next_round(self, ballot_id: int) -> Ballot | None:
        return self._sql.find("find_next_round", ballot_from_row, id=ballot_id)

    def list_for_meeting(self, meeting_id: int) -> list[Ballot]:
        """Return a meeting's ballots by agenda item, then in the order of voting."""

        def load() -> list[Ballot]:
            return self._sql.list_of(
                "list_ballots_of_meeting", ballot_from_row, meeting_id=meeting_id
            )

        return list(self._sql.load_once(("ballots of a meeting", meeting_id), load))

    def list_for_subject(self, kind: str, subject_id: int) -> list[Ballot]:
        """Return the ballots on a subject, such as a body, oldest first; cancelled ones too."""
        return self._sql.list_of(
            "list_ballots_on_subject", ballot_from_row, kind=kind, id=subject_id
        )

    def list_unfinished(self) -> list[Ballot]:
        """Return the ballots that are open or await a signature, oldest first."""
        return self._sql.list_of("list_unfinished_ballots", ballot_from_row)

    def find_last_final_time(self) -> datetime | None:
        """Return when a result last became final, or minutes were last signed.

        A signature also makes final the resolutions that had no ballot.
        """
        return from_optional_micros(self._sql.value("find_last_final_time"))

    def list_prepared(self) -> list[Ballot]:
        """Return the ballots that are neither opened nor cancelled, oldest first."""
        return self._sql.list_of("list_prepared_ballots", ballot_from_row)

    def list_opened_ids(self) -> list[int]:
        return [row[0] for row in self._sql.all("list_opened_ballot_ids")]

    def list_search_entries(self, guest_id: int, *, is_staff: bool) -> Iterator[SearchEntry]:
        """Yield the ballots that are not decisions: of one guest's meetings or, for 0, of all."""
        rows = self._sql.all("list_searched_ballots", is_staff=int(is_staff), guest_id=guest_id)
        for ballot_id, at, question, correction, options, vote_title, void in rows:
            titles = [title for _key, title, *_others in json.loads(options)]
            lines = [correction, *titles, vote_title]
            yield SearchEntry(
                ballot_id,
                question,
                lines,
                from_micros(at),
                number=ballot_id,
                void=Void.from_column(void),
            )


def _summary_to_json(summary: CountSummary) -> str:
    outcome = vars(summary.outcome) | {"pairwise": list(summary.outcome.pairwise.items())}
    return json.dumps(vars(summary) | {"outcome": outcome})


def _summary_from_json(stored: str) -> CountSummary:
    summary = json.loads(stored)
    outcome = summary["outcome"]
    outcome |= {
        "verdict": Verdict(outcome["verdict"]),
        "winners": tuple(outcome["winners"]),
        "leaders": tuple(outcome["leaders"]),
        "tied": tuple(outcome["tied"]),
        "order": tuple(map(tuple, outcome["order"])),
        "pairwise": {tuple(pair): votes for pair, votes in outcome["pairwise"]},
    }
    return CountSummary(**summary | {"outcome": Outcome(**outcome)})


def _columns(ballot: Ballot) -> dict[str, object]:
    params = asdict(ballot)
    terms = params.pop("terms")
    if ballot.paper_count is not None:
        params["paper_count"] = json.dumps(params["paper_count"], sort_keys=True)
    if ballot.subject_resolution is not None:
        words = astuple(ballot.subject_resolution)
        params["subject_resolution"] = json.dumps(words, ensure_ascii=False)
    options = [astuple(option) for option in ballot.options]
    return {
        **params,
        **terms,
        "options": json.dumps(options, ensure_ascii=False),
        "left_out_ids": json.dumps(ballot.left_out_ids),
    }


def ballot_from_row(row: Any) -> Ballot:  # noqa: ANN401 - untyped database row
    paper_count = None
    if row["paper_count"]:
        paper_count = PaperCount(**json.loads(row["paper_count"]))
    subject_resolution = None
    if row["subject_resolution"]:
        subject_resolution = Bilingual(*json.loads(row["subject_resolution"]))
    return from_row(
        Ballot,
        row,
        terms=from_row(VotingTerms, row),
        options=options_from_json(row["options"]),
        left_out_ids=tuple(json.loads(row["left_out_ids"])),
        paper_count=paper_count,
        subject_resolution=subject_resolution,
    )


def options_from_json(stored: str) -> tuple[Option, ...]:
    return tuple(_to_option(fields) for fields in json.loads(stored))


def _to_option(stored: list[Any]) -> Option:
    """Return an option from its fields in order. All but the first two may be absent."""
    values = list(stored)
    for index, value in enumerate(stored):
        if isinstance(value, list):  # a hint or a resolution
            values[index] = Bilingual(*value)
    return Option(*values)


def _to_roll_entry(row: Any) -> RollEntry:  # noqa: ANN401 - untyped database row
    ids = tuple(json.loads(row["representative_ids"]))
    return from_row(RollEntry, row, representative_ids=ids)


@dataclass(frozen=True)
class StoredBox:
    """A ballot's rows. Comparing two of these is much quicker than building their boxes."""

    roll_rows: list[Any]
    vote_rows: list[Any]
    secret_choices: dict[str, str]

    @cached_property
    def box(self) -> BallotBox:
        roll = tuple(map(_to_roll_entry, sort_by_name(self.roll_rows)))
        votes = [from_row(Vote, row) for row in self.vote_rows]
        return BallotBox(roll, {vote.organisation_id: vote for vote in votes}, self.secret_choices)


class VoteRepository(Repository):
    """Rolls and votes.

    Only `bot.features.assembly.operations` writes them, together with the journal.
    """

    def load_box(self, ballot: Ballot) -> BallotBox:
        """Return a ballot's whole roll, its votes and, if it is secret, the anonymous choices."""
        return self.load_stored_box(ballot).box

    def load_stored_box(self, ballot: Ballot) -> StoredBox:
        key = ("ballot box", ballot.id, ballot.is_secret)
        return self._sql.load_once(key, partial(self._read_box, ballot))

    def _read_box(self, ballot: Ballot) -> StoredBox:
        vote_rows = self._sql.all("list_votes", ballot_id=ballot.id)
        roll_rows = self._sql.all("list_ballot_roll", ballot_id=ballot.id)
        secret_choices = self._load_secret_choices(ballot.id) if ballot.is_secret else {}
        return StoredBox(roll_rows, vote_rows, secret_choices)

    def load_part(self, ballot_id: int, ids: Collection[int], *person_ids: int) -> BallotBox:
        """Return a box with only these organisations, and the other votes that these people cast.

        That is enough to check a new vote. Never count such a box: most votes are missing from it.
        """
        arguments = (ballot_id, json.dumps(list(ids)), json.dumps(person_ids))
        load = partial(self._load_part, *arguments)
        return self._sql.load_once(("part of a box", *arguments), load)

    def _load_part(self, ballot_id: int, encoded_ids: str, person_ids: str) -> BallotBox:
        params = {"ballot_id": ballot_id, "ids": encoded_ids}
        roll = self._sql.list_by_name("list_part_of_ballot_roll", _to_roll_entry, **params)
        votes = self._sql.list_of("list_part_of_votes", Vote, person_ids=person_ids, **params)
        return BallotBox(tuple(roll), {vote.organisation_id: vote for vote in votes})

    def load_totals(self, ballot_ids: Collection[int]) -> dict[int, VoteTotals]:
        """Return the sums of these opened ballots by id, without loading their votes one by one."""
        ids = json.dumps(list(ballot_ids))
        choices: dict[int, Counter[str]] = {ballot_id: Counter() for ballot_id in ballot_ids}
        for ballot_id, choice, total in self._sql.all("list_vote_totals", ids=ids):
            if choice != UNDISCLOSED:
                choices[ballot_id][choice] = total
        for ballot_id, content in self._sql.all("list_secret_votes_among", ids=ids):
            choices[ballot_id] = Counter(json.loads(content).values())
        totals = dict.fromkeys(ballot_ids, VoteTotals({}, eligible=0, took_part=0))
        for ballot_id, eligible, took_part in self._sql.all("list_turnouts", ids=ids):
            totals[ballot_id] = VoteTotals(choices[ballot_id], eligible, took_part)
        return totals

    def count_turnout(self, ballot_id: int) -> tuple[int, int]:
        """Return how many organisations have voted, and how many have a vote."""
        row = self._sql.load_once(
            ("turnout", ballot_id), lambda: self._sql.one("count_turnout", ballot_id=ballot_id)
        )
        return row["voted"], row["eligible"]

    def count_entries(self, ballot_id: int) -> int:
        """Return the length of `list_roll`."""
        return int(self._sql.value("count_roll_entries", ballot_id=ballot_id))

    def count_roll(self, ballot_id: int) -> RollCounts:
        """Return more than `count_turnout` does, at the price of a join."""
        return from_row(RollCounts, self._sql.one("count_roll", ballot_id=ballot_id))

    def list_roll(self, ballot_id: int) -> list[RollEntry]:
        """Return a ballot's roll by name, with those who were left out; [] before the opening."""
        return self._sql.list_by_name("list_ballot_roll", _to_roll_entry, ballot_id=ballot_id)

    def load_page(self, ballot_id: int, start: int, count: int) -> BallotBox:
        """Return a box with only `count` voters, in the order of names. Never count such a box."""
        params = {"ballot_id": ballot_id, "start": start, "count": count}
        ids = self._sql.list_of("list_page_of_voter_ids", itemgetter(0), **params)
        return self.load_part(ballot_id, ids)

    def list_roll_names(self, ballot_id: int, ids: Iterable[int]) -> dict[int, str]:
        """Return the names that these organisations have on a ballot's roll, by id."""
        params = {"ballot_id": ballot_id, "ids": json.dumps(list(ids))}
        to_pair = itemgetter("organisation_id", "name")
        return dict(self._sql.list_of("list_part_of_ballot_roll", to_pair, **params))

    def list_absent_ids(self, meeting_id: int, ids: Collection[int]) -> dict[int, set[int]]:
        """Return those of these voters that were not in the hall, by the id of each such ballot."""
        params = {"meeting_id": meeting_id, "ids": json.dumps(list(ids))}
        absent_ids: dict[int, set[int]] = {}
        for ballot_id, organisation_id in self._sql.all("list_absent_voters", **params):
            absent_ids.setdefault(ballot_id, set()).add(organisation_id)
        return absent_ids

    def list_left_out_names(self, ballot_id: int) -> list[str]:
        return self._sql.list_by_name(
            "list_left_out_of_ballot", itemgetter("name"), ballot_id=ballot_id
        )

    def list_roll_difference(self, ballot_id: int, other_id: int) -> list[RollEntry]:
        """Return the entries that the other ballot lacks, or has with other representatives."""
        params = {"ballot_id": ballot_id, "other_id": other_id}
        return self._sql.list_by_name("list_roll_difference", _to_roll_entry, **params)

    def list_roll_with_organisers(self, ballot_id: int) -> list[RollEntry]:
        """Return the entries for which a present or former organiser was ever listed."""
        return self._sql.list_by_name(
            "list_roll_with_organisers", _to_roll_entry, ballot_id=ballot_id
        )

    def add_roll(self, ballot_id: int, roll: Iterable[RollEntry]) -> None:
        rows = []
        for place, entry in enumerate(sorted(roll, key=lambda entry: pad_numbers(entry.name))):
            row = asdict(entry)
            row["place"] = place
            row["representative_ids"] = json.dumps(entry.representative_ids)
            rows.append(row)
        self._sql.change("insert_ballot_roll", ballot_id=ballot_id, rows=to_json_rows(rows))

    def set_presence(self, ballot_id: int, ids: Collection[int], *, is_present: bool) -> None:
        params = {"ids": json.dumps(list(ids)), "is_present": int(is_present)}
        self._sql.change("update_roll_presence", ballot_id=ballot_id, **params)

    def save(self, ballot_id: int, votes: Iterable[Vote]) -> None:
        """Add these votes, each in place of its organisation's earlier one."""
        self._sql.change("upsert_votes", ballot_id=ballot_id, rows=to_json_rows(map(vars, votes)))

    def is_referred_to(self, ballot_id: int) -> bool:
        """Return whether a plug-in's records refer to a ballot, which then cannot be deleted."""
        return bool(self._sql.value("is_ballot_referred_to", id=ballot_id))

    def delete(self, ballot_id: int, organisation_ids: Collection[int]) -> None:
        ids = json.dumps(list(organisation_ids))
        self._sql.change("delete_votes", ballot_id=ballot_id, ids=ids)

    def add_secret_choice(self, ballot_id: int, tracking_code: str, choice: str) -> None:
        """Add a choice to the single row that holds all choices of a secret ballot.

        The row is sorted by the random tracking codes, so it does not show the order of voting.
        """
        choices = self._load_secret_choices(ballot_id) | {tracking_code: choice}
        content = json.dumps(choices, sort_keys=True, separators=(",", ":"))
        padded = content.ljust(len(choices) * _CHARS_PER_SECRET_VOTE)
        self._sql.change("upsert_secret_votes", ballot_id=ballot_id, choices=padded)

    def _load_secret_choices(self, ballot_id: int) -> dict[str, str]:
        content = self._sql.value("find_secret_votes", ballot_id=ballot_id)
        return json.loads(content) if content else {}

    def list_secret_codes(self) -> set[str]:
        """Return the tracking codes of all secret votes, without their dashes.

        The rows are searched as text instead of being parsed, so that a damaged one raises nothing.
        """
        content = "".join(str(row["choices"]) for row in self._sql.all("list_secret_votes"))
        return set(re.findall(r'"(\w{12})"\s*:', content.replace("-", "")))

    def find_ballot_id_by_code(self, tracking_code: str) -> int | None:
        """Return the ballot in which a vote with this code is in force."""
        for row in self._sql.all("list_secret_votes"):
            if f'"{tracking_code}"' in str(row["choices"]):
                return int(row["ballot_id"])
        ballot_id: int | None = self._sql.value("find_ballot_id_by_code", code=tracking_code)
        return ballot_id

    def get_choice_by_code(self, ballot: Ballot, tracking_code: str) -> str:
        """Return the choice of a vote that `find_ballot_id_by_code` has found in this ballot."""
        if ballot.is_secret:
            return self._load_secret_choices(ballot.id)[tracking_code]
        return str(self._sql.value("find_choice_by_code", code=tracking_code))

    def list_awaited_ballot_ids(self, meeting_id: int, organisation_id: int) -> set[int]:
        """Return a meeting's ballots in which an organisation has a vote and has not cast it."""
        params = {"meeting_id": meeting_id, "organisation_id": organisation_id}
        return {row[0] for row in self._sql.all("list_awaited_ballot_ids", **params)}

    def list_voter_names(self, ballot_id: int, ids: Iterable[int]) -> dict[int, str | None]:
        """Return who pressed or entered each vote, by organisation id. A name may be missing."""
        rows = self._sql.all("list_voter_names", ballot_id=ballot_id, ids=json.dumps(list(ids)))
        return {row["organisation_id"]: row["name"] for row in rows}

    def list_restricted_listings(self, ballot_ids: Iterable[int]) -> dict[int, list[int]]:
        """Return the ids of the listings of staff and of late representatives, by ballot id."""
        by_ballot: dict[int, list[int]] = {}
        for row in self._sql.all("list_restricted_listings", ids=json.dumps(list(ballot_ids))):
            by_ballot.setdefault(row["ballot_id"], []).append(row["listing_id"])
        return by_ballot

    def has_been_organiser(self, person_id: int, *, since: datetime) -> bool:
        rows = self._sql.load_once(
            ("organisers since", since), lambda: self._sql.all("list_organisers_since", at=since)
        )
        return any(person_id in (row["id"], row["merged_into_id"]) for row in rows)
