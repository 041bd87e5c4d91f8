"""Reads what no record type supplies: decisions, minutes and people."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from datetime import date
from typing import Any

from bot.framework.records.models import SearchEntry, Void
from bot.plugins.search.models import Contact
from storage.ballots import options_from_json
from storage.sql import Repository, from_micros


class SearchRepository(Repository):
    """Yields the entries that one user may open. Its queries repeat the policies' rules."""

    def list_decisions(self, guest_id: int) -> Iterator[SearchEntry]:
        """Yield the decisions in their stored words. Only those that are shown get worded."""
        for row in self._sql.all("list_searched_decisions", guest_id=guest_id):
            texts = [row["correction"], row["winners"], row["resolution"]]
            if row["winners"]:
                texts += _list_ready_resolutions(row)
            yield SearchEntry(
                row["id"],
                row["title"],
                texts,
                when=date.fromisoformat(row["decided_on"]),
                number=row["minutes_number"],
                void=Void.from_column(row["void"]),
            )

    def list_minutes(self, body_names: Mapping[int, str], guest_id: int) -> Iterator[SearchEntry]:
        rows = self._sql.all("list_searched_minutes", guest_id=guest_id)
        for meeting_id, at, number, body_id, cited_body, text, void in rows:
            title = cited_body or body_names[body_id]
            yield SearchEntry(
                meeting_id, title, [text], from_micros(at), number, Void.from_column(void)
            )

    def list_contacts(self) -> list[Contact]:
        """Return the details of everybody whose data is stored. Only staff may see them."""
        return self._sql.list_of("list_searched_contacts", Contact)


def _list_ready_resolutions(row: Any) -> list[str]:  # noqa: ANN401 - untyped database row
    """Return, in both languages, the resolutions that came with a ballot or its winning options."""
    texts = []
    if row["subject_resolution"]:
        texts += json.loads(row["subject_resolution"])
    winners = row["winners"].splitlines()
    for option in options_from_json(row["options"]):
        if option.resolution and option.title in winners:
            texts += [option.resolution.ru, option.resolution.en]
    return texts
