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

_ALL_MEETINGS = 0
"""The value of the queries' `:guest_id` for a user who is not limited to a guest's meetings."""


class SearchRepository(Repository):
    """Yields the entries that one user may open. Its queries repeat the policies' rules."""

    def list_of_meetings(
        self, zone: ZoneInfo, body_names: Mapping[int, str], guest_id: int | None, *, is_staff: bool
    ) -> Iterator[Entry]:
        """Yield meetings, minutes and ballots: all, or those of one guest's meetings."""
        if guest_id is None:
            guest_id = _ALL_MEETINGS
        yield from self._list_meetings(zone, guest_id)
        yield from self._list_minutes(zone, body_names, guest_id)
        yield from self._list_ballots(zone, guest_id, is_staff=is_staff)

    def _list_meetings(self, zone: ZoneInfo, guest_id: int) -> Iterator[Entry]:
        rows = self._sql.all("list_searched_meetings", guest_id=guest_id)
        meetings = groupby(rows, itemgetter("id", "at", "title", "place"))
        for (meeting_id, at, title, place), agenda_rows in meetings:
            agenda = []
            for row in agenda_rows:
                agenda += [row["item"], row["speaker"]]
            yield Entry(Kind.MEETING, meeting_id, title, _join(*agenda, place), _to_day(at, zone))

    def _list_minutes(
        self, zone: ZoneInfo, body_names: Mapping[int, str], guest_id: int
    ) -> Iterator[Entry]:
        rows = self._sql.all("list_searched_minutes", guest_id=guest_id)
        for meeting_id, at, number, body_id, text in rows:
            day = _to_day(at, zone)
            yield Entry(Kind.MINUTES, meeting_id, body_names[body_id], text, day, number)

    def _list_ballots(self, zone: ZoneInfo, guest_id: int, *, is_staff: bool) -> Iterator[Entry]:
        rows = self._sql.all("list_searched_ballots", is_staff=int(is_staff), guest_id=guest_id)
        for ballot_id, at, question, correction, options, title in rows:
            text = _join(correction, *_list_titles(options), title)
            yield Entry(Kind.BALLOT, ballot_id, question, text, _to_day(at, zone), number=ballot_id)

    def list_shared(self, zone: ZoneInfo) -> Iterator[Entry]:
        """Yield what every member reads: polls, projects, milestones and action items."""
        for poll_id, at, question, options in self._sql.all("list_searched_polls"):
            text = _join(*_list_titles(options))
            yield Entry(Kind.POLL, poll_id, question, text, _to_day(at, zone))
        for project_id, title, *texts in self._sql.all("list_searched_projects"):
            yield Entry(Kind.PROJECT, project_id, title, _join(*texts))
        for item_id, due, title, result, owner in self._sql.all("list_searched_action_items"):
            yield Entry(Kind.ACTION_ITEM, item_id, title, _join(result, owner), due)

    def list_announcements(
        self, zone: ZoneInfo, own_ids: Collection[int], *, is_staff: bool
    ) -> Iterator[Entry]:
        """Yield the announcements, which have no titles. `own_ids` are the user's organisations."""
        rows = self._sql.all(
            "list_searched_announcements", ids=json.dumps(list(own_ids)), is_staff=int(is_staff)
        )
        for announcement_id, at, html in rows:
            text = strip_html(html)
            day = _to_day(at, zone)
            yield Entry(Kind.ANNOUNCEMENT, announcement_id, "", text, day, number=announcement_id)

    def list_documents(self, acting_ids: Collection[int], *, is_staff: bool) -> Iterator[Entry]:
        """Yield each document with the texts of its latest version and of the one in force.

        `acting_ids` are the organisations whose drafts the user may read.
        """
        rows = self._sql.all(
            "list_searched_documents", ids=json.dumps(list(acting_ids)), is_staff=int(is_staff)
        )
        for (document_id, title), version_rows in groupby(rows, itemgetter("id", "title")):
            texts = []
            for row in version_rows:
                texts += [row["note"], row["text"]]
            yield Entry(Kind.DOCUMENT, document_id, title, _join(*texts))


def _join(*lines: str | None) -> str:
    return "\n".join(line for line in lines if line)


def _list_titles(options: str) -> list[str]:
    """Return the titles in a stored list of options, which is JSON: [[key, title, ...], ...]."""
    return [title for _key, title, *_others in json.loads(options)]


def _to_day(microseconds: int, zone: ZoneInfo) -> str:
    return datetime.fromtimestamp(microseconds // 1_000_000, zone).date().isoformat()
