"""Repositories for votes that are not linked to voters: electronic ones and paper totals."""

from __future__ import annotations

import json
import re
from collections.abc import Collection, Sequence
from datetime import datetime

from bot.ballots.quorum_and_counting.rules import PaperCount
from bot.ballots.verification.rules import digest
from storage.journal import JournalRepository
from storage.sql import Repository, from_row

_CHARS_PER_VOTE = 44
"""More than any vote needs. Otherwise the gap left by the previous version of the row would show
how long the last choice was."""


class SecretVoteRepository(Repository):
    """All votes of a ballot in one row, sorted by their random tracking codes."""

    def add(self, ballot_id: int, tracking_code: str, choice: str) -> None:
        choices = self.get_choices(ballot_id) | {tracking_code: choice}
        content = json.dumps(choices, sort_keys=True, separators=(",", ":"))
        padded = content.ljust(len(choices) * _CHARS_PER_VOTE)
        self._sql.change("upsert_secret_votes", ballot_id=ballot_id, choices=padded)

    def get_choices(self, ballot_id: int) -> dict[str, str]:
        """Return the choices by tracking code, sorted by code."""
        row = self._sql.one("find_secret_votes", ballot_id=ballot_id)
        return json.loads(row["choices"]) if row else {}

    def list_codes(self) -> set[str]:
        """Return the codes of all secret votes without dashes. A damaged row raises nothing."""
        content = "".join(str(row["choices"]) for row in self._sql.all("list_secret_votes"))
        return set(re.findall(r'"(\w{12})"\s*:', content.replace("-", "")))

    def list_unable_to_vote(
        self, organisation_ids: Collection[int], channels: Sequence[str]
    ) -> list[str]:
        """Return the names of those where nobody who votes can use the bot."""
        rows = self._sql.all("list_unable_to_vote", channels=json.dumps(channels))
        return [row["short_name"] for row in rows if row["id"] in organisation_ids]


class PaperCountRepository(Repository):
    """The teller's totals of a ballot held on paper."""

    def add(self, ballot_id: int, count: PaperCount, *, ref: str, now: datetime) -> None:
        """Save a ballot's only count and commit to it in the journal; `ref` is the teller."""
        commitment = digest([count.issued, count.invalid, dict(count.totals)])
        details: dict[str, str | int] = {"ballot": ballot_id, "paper_sha256": commitment}
        JournalRepository(self._sql).append("paper totals", actor_ref=ref, details=details, now=now)
        self._sql.change(
            "insert_paper_count",
            ballot_id=ballot_id,
            issued=count.issued,
            invalid=count.invalid,
            totals=json.dumps(count.totals, sort_keys=True),
            ref=ref,
            at=now,
        )

    def find(self, ballot_id: int) -> PaperCount | None:
        row = self._sql.one("find_paper_count", ballot_id=ballot_id)
        return from_row(PaperCount, row, totals=json.loads(row["totals"])) if row else None
