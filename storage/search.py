"""Reads the texts that a search looks through. There is no index to keep current."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterator, Mapping
from datetime import datetime
from itertools import groupby
from operator import itemgetter
from zoneinfo import ZoneInfo

from bot.features.search.models import Entry, Kind
from bot.lib.parsing.rich_text import strip_html
from storage.sql import Repository


class SearchRepository(Repository):
    def list_of_meetings(
        self, zone: ZoneInfo, body_names: Mapping[int, str], guest_id: int | None, *, is_staff: bool
    ) -> Iterator[Entry]:
        """Yield decisions, meetings, minutes and ballots: all, or those of one guest's meetings."""
        params = {"guest_id": guest_id or 0}
        for id_, day, number, question, *rest in self._sql.all("list_searched_decisions", **params):
            yield Entry(Kind.DECISION, id_, question, _join(*rest), day, number)
        meetings = groupby(
            self._sql.all("list_searched_meetings", **params), itemgetter(0, 1, 2, 3)
        )
        for (id_, at, title, place), rows in meetings:
            agenda = (text for row in rows for text in (row["item"], row["speaker"]))
            yield Entry(Kind.MEETING, id_, title, _join(*agenda, place), _to_day(at, zone))
        for id_, at, number, body_id, text in self._sql.all("list_searched_minutes", **params):
            yield Entry(Kind.MINUTES, id_, body_names[body_id], text, _to_day(at, zone), number)
        ballots = self._sql.all("list_searched_ballots", is_staff=int(is_staff), **params)
        for id_, at, question, correction, options, title in ballots:
            text = _join(correction, *_list_titles(options), title)
            yield Entry(Kind.BALLOT, id_, question, text, _to_day(at, zone), id_)

    def list_shared(self, zone: ZoneInfo) -> Iterator[Entry]:
        """Yield what every member reads: polls, projects, milestones and action items."""
        for id_, at, question, options in self._sql.all("list_searched_polls"):
            yield Entry(Kind.POLL, id_, question, _join(*_list_titles(options)), _to_day(at, zone))
        for id_, title, *texts in self._sql.all("list_searched_projects"):
            yield Entry(Kind.PROJECT, id_, title, _join(*texts))
        for id_, due, text, *rest in self._sql.all("list_searched_action_items"):
            yield Entry(Kind.ACTION_ITEM, id_, text, _join(*rest), due)

    def list_announcements(
        self, zone: ZoneInfo, own_ids: Collection[int], *, is_staff: bool
    ) -> Iterator[Entry]:
        """Yield entries without a title. `own_ids` are the user's organisations."""
        params = {"ids": json.dumps([*own_ids]), "is_staff": int(is_staff)}
        for id_, at, html in self._sql.all("list_searched_announcements", **params):
            yield Entry(Kind.ANNOUNCEMENT, id_, "", strip_html(html), _to_day(at, zone), id_)

    def list_documents(self, acting_ids: Collection[int], *, is_staff: bool) -> Iterator[Entry]:
        """Yield each with the texts of its latest version and of the one in force.

        `acting_ids` are the organisations whose drafts the user may read.
        """
        params = {"ids": json.dumps([*acting_ids]), "is_staff": int(is_staff)}
        documents = groupby(self._sql.all("list_searched_documents", **params), itemgetter(0, 1))
        for (id_, title), rows in documents:
            texts = (text for row in rows for text in (row["note"], row["text"]))
            yield Entry(Kind.DOCUMENT, id_, title, _join(*texts))


def _join(*lines: str | None) -> str:
    return "\n".join(filter(None, lines))


def _list_titles(options: str) -> list[str]:
    return [title for _key, title in json.loads(options)]


def _to_day(microseconds: int, zone: ZoneInfo) -> str:
    return datetime.fromtimestamp(microseconds // 1_000_000, zone).date().isoformat()
