"""Bodies and their members."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterable, Mapping
from dataclasses import asdict
from itertools import groupby
from typing import Any

from bot.features.assembly.models import Body, Member, VotingTerms
from bot.lib.refusal import require_target
from storage.sql import Repository, from_row


class BodyRepository(Repository):
    def add(self, name: str) -> int:
        """Insert a body with the default rules and return its id."""
        return int(self._sql.value("insert_body", name=name))

    def update(self, body: Body) -> None:
        """Store a body's name and rules; `replace_members` stores its members."""
        params = asdict(body)
        del params["member_ids"]
        del params["election_ids"]
        terms = params.pop("terms")
        self._sql.change("update_body", **terms, **params)

    def delete(self, body_id: int) -> None:
        self._sql.change("delete_body_members", body_id=body_id)
        self._sql.change("delete_body", id=body_id)

    def find(self, body_id: int) -> Body | None:
        bodies = _bodies_from_rows(self._sql.all("find_body", id=body_id))
        return bodies[0] if bodies else None

    def get(self, body_id: int) -> Body:
        return require_target(self.find(body_id))

    def list_all(self) -> list[Body]:
        """Return the general assembly and then the others, dissolved ones too."""
        return _bodies_from_rows(self._sql.all("list_bodies"))

    def load_by_id(self) -> dict[int, Body]:
        """Return all bodies by id, in the order of `list_all`."""
        return {body.id: body for body in self.list_all()}

    def is_relied_on(self, body_id: int) -> bool:
        """Return whether a meeting, a poll, an election or an announcement refers to it."""
        return bool(self._sql.value("is_body_relied_on", id=body_id))

    def list_members(self, body_id: int, only_ids: Collection[int] | None = None) -> list[Member]:
        """Return its present members by name; for the general assembly, every participant."""
        if only_ids is None:
            return self._sql.list_by_name("list_body_members", Member, body_id=body_id)
        ids = json.dumps(list(only_ids))
        return self._sql.list_by_name("list_body_members_among", Member, body_id=body_id, ids=ids)

    def count_members(self, body_id: int, *, only_voters: bool) -> int:
        count = self._sql.value("count_body_members", body_id=body_id, only_voters=int(only_voters))
        return int(count)

    def list_member_ids(self, body_id: int) -> list[int]:
        return [member.organisation_id for member in self.list_members(body_id)]

    def list_voter_ids(self, body_id: int) -> list[int]:
        return [member.organisation_id for member in self.list_members(body_id) if member.votes]

    def replace_members(
        self,
        body_id: int,
        organisation_ids: Collection[int],
        election_ids: Mapping[int, int] = {},
    ) -> None:
        """Store a body's list. `election_ids` has the ballot of each member that was elected."""
        rows = []
        for organisation_id in sorted(set(organisation_ids)):
            election_id = election_ids.get(organisation_id)
            rows.append({"organisation_id": organisation_id, "election_id": election_id})
        self._sql.change("delete_body_members", body_id=body_id)
        self._sql.change("insert_body_members", body_id=body_id, rows=json.dumps(rows))


def _bodies_from_rows(rows: Iterable[Any]) -> list[Body]:
    """Build bodies from rows: one row for each member, or a single row if a body has none."""
    bodies = []
    for _id, group in groupby(rows, key=lambda row: row["id"]):
        body_rows = list(group)
        member_ids = tuple(row["member_id"] for row in body_rows if row["member_id"])
        terms = from_row(VotingTerms, body_rows[0])
        election_ids = {}
        for row in body_rows:
            if row["member_id"] and row["election_id"]:
                election_ids[row["member_id"]] = row["election_id"]
        body = from_row(
            Body, body_rows[0], terms=terms, member_ids=member_ids, election_ids=election_ids
        )
        bodies.append(body)
    return bodies
