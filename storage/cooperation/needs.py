"""Reads needs from cards and projects, and records who was told of them."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from datetime import date
from typing import Any

from bot.cooperation.needs.rules import Need
from bot.people.organisations.rules import split_needs
from storage.sql import Repository, from_row


class NeedRepository(Repository):
    """Open needs: those of active organisations and of the unclosed projects that they lead."""

    def list_all(self) -> list[Need]:
        """Return all open needs by the name of their owner."""
        return _needs_from_rows(self._sql.all("list_need_texts"))

    def list_for_owners(self, ids: Iterable[int]) -> list[Need]:
        return _needs_from_rows(self._sql.all("list_need_texts_of_owners", ids=json.dumps([*ids])))

    def find(self, owner_id: int, fingerprint: int) -> Need | None:
        needs = self.list_for_owners([owner_id])
        return next((need for need in needs if need.fingerprint == fingerprint), None)

    def list_announced_fingerprints(self) -> set[int]:
        return {row["fingerprint"] for row in self._sql.all("list_announced_fingerprints")}

    def add_announcement(self, need: Need, partner_id: int, day: date) -> None:
        params = {"fingerprint": need.fingerprint, "owner_id": need.owner_id}
        self._sql.change("insert_announced_need", **params, partner_id=partner_id, day=day)

    def delete_announcements(self, fingerprint: int) -> None:
        self._sql.change("delete_announced_need", fingerprint=fingerprint)

    def list_announced_to(self, partner_ids: Iterable[int], day: date) -> dict[int, list[Need]]:
        """Map each of these partners to the needs in its digest of that day that are still open."""
        by_partner: dict[int, list[Need]] = {partner_id: [] for partner_id in partner_ids}
        rows = self._sql.all("list_needs_announced_to", ids=json.dumps([*by_partner]), day=day)
        needs = self.list_for_owners({row["owner_id"] for row in rows})
        by_key = {(need.owner_id, need.fingerprint): need for need in needs}
        for row in rows:
            if need := by_key.get((row["owner_id"], row["fingerprint"])):
                by_partner[row["partner_id"]].append(need)
        return by_partner


def _needs_from_rows(rows: Iterable[Mapping[str, Any]]) -> list[Need]:
    return [from_row(Need, row, text=text) for row in rows for text in split_needs(row["needs"])]
