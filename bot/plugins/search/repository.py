"""Reads the texts that a search looks through. There is no index to keep current."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterator, Mapping
from datetime import datetime
from itertools import groupby
from operator import itemgetter
from typing import Any
from zoneinfo import ZoneInfo

from bot.features.announcements.rules import find_subject
from bot.lib.parsing.rich_text import strip_html
from bot.plugins.search.models import Contact, Entry, Kind, Void
from storage.assembly.ballots import options_from_json
from storage.sql import Repository

_ALL_MEETINGS = 0
"""The value of the queries' `:guest_id` for a user who is not limited to a guest's meetings."""


class SearchRepository(Repository):
    """Yields the entries that one user may open. Its queries repeat the policies' rules."""

    def list_of_meetings(
        self, zone: ZoneInfo, body_names: Mapping[int, str], guest_id: int | None, *, is_staff: bool
    ) -> Iterator[Entry]:
        """Yield meetings with their decisions, minutes and ballots: all, or one guest's."""
        if guest_id is None:
            guest_id = _ALL_MEETINGS
        yield from self._list_decisions(guest_id)
        yield from self._list_meetings(zone, guest_id)
        yield from self._list_minutes(zone, body_names, guest_id)
        yield from self._list_ballots(zone, guest_id, is_staff=is_staff)

    def _list_decisions(self, guest_id: int) -> Iterator[Entry]:
        """Yield the decisions in their stored words. Only those that are shown get worded."""
        for row in self._sql.all("list_searched_decisions", guest_id=guest_id):
            texts = [row["correction"], row["winners"], row["resolution"]]
            if row["winners"]:
                texts += _list_ready_resolutions(row)
            yield Entry(
                Kind.DECISION,
                row["id"],
                row["title"],
                _join(*texts),
                day=row["decided_on"],
                number=row["minutes_number"],
                void=_to_void(row["void"]),
            )

    def _list_meetings(self, zone: ZoneInfo, guest_id: int) -> Iterator[Entry]:
        rows = self._sql.all("list_searched_meetings", guest_id=guest_id)
        meetings = groupby(rows, itemgetter("id", "at", "title", "place", "void"))
        for (meeting_id, at, title, place, void), agenda_rows in meetings:
            agenda = []
            for row in agenda_rows:
                agenda += [row["item"], row["speaker"]]
            text = _join(*agenda, place)
            day = _to_day(at, zone)
            yield Entry(Kind.MEETING, meeting_id, title, text, day, void=_to_void(void))

    def _list_minutes(
        self, zone: ZoneInfo, body_names: Mapping[int, str], guest_id: int
    ) -> Iterator[Entry]:
        rows = self._sql.all("list_searched_minutes", guest_id=guest_id)
        for meeting_id, at, number, body_id, text, void in rows:
            day = _to_day(at, zone)
            title = body_names[body_id]
            yield Entry(Kind.MINUTES, meeting_id, title, text, day, number, _to_void(void))

    def _list_ballots(self, zone: ZoneInfo, guest_id: int, *, is_staff: bool) -> Iterator[Entry]:
        rows = self._sql.all("list_searched_ballots", is_staff=int(is_staff), guest_id=guest_id)
        for ballot_id, at, question, correction, options, title, void in rows:
            text = _join(correction, *_list_titles(options), title)
            day = _to_day(at, zone)
            yield Entry(Kind.BALLOT, ballot_id, question, text, day, ballot_id, _to_void(void))

    def list_shared(self, zone: ZoneInfo) -> Iterator[Entry]:
        """Yield what every member reads: polls, projects, milestones and action items."""
        for poll_id, at, question, options, void in self._sql.all("list_searched_polls"):
            text = _join(*_list_titles(options))
            yield Entry(Kind.POLL, poll_id, question, text, _to_day(at, zone), void=_to_void(void))
        for project_id, title, *texts, void in self._sql.all("list_searched_projects"):
            text = _join(*texts)
            yield Entry(Kind.PROJECT, project_id, title, text, void=_to_void(void), names=title)
        for item_id, due, title, result, owner, void in self._sql.all("list_searched_action_items"):
            text = _join(result, owner)
            yield Entry(Kind.ACTION_ITEM, item_id, title, text, due, void=_to_void(void))

    def list_announcements(
        self, zone: ZoneInfo, own_ids: Collection[int], *, is_staff: bool
    ) -> Iterator[Entry]:
        """Yield the announcements. `own_ids` are the user's organisations."""
        rows = self._sql.all(
            "list_searched_announcements", ids=json.dumps(list(own_ids)), is_staff=int(is_staff)
        )
        for announcement_id, at, typed_subject, html, void in rows:
            subject = find_subject(typed_subject, html).subject
            text = strip_html(html)
            day = _to_day(at, zone)
            number = announcement_id
            yield Entry(
                Kind.ANNOUNCEMENT, announcement_id, subject, text, day, number, _to_void(void)
            )

    def list_documents(self, acting_ids: Collection[int], *, is_staff: bool) -> Iterator[Entry]:
        """Yield each document with the texts of its latest version and of the one in force.

        `acting_ids` are the organisations whose drafts the user may read.
        """
        rows = self._sql.all(
            "list_searched_documents", ids=json.dumps(list(acting_ids)), is_staff=int(is_staff)
        )
        documents = groupby(rows, itemgetter("id", "title", "void"))
        for (document_id, title, void), version_rows in documents:
            texts = []
            for row in version_rows:
                texts += [row["note"], row["text"]]
            text = _join(*texts)
            yield Entry(Kind.DOCUMENT, document_id, title, text, void=_to_void(void), names=title)

    def list_contacts(self) -> list[Contact]:
        """Return the details of everybody whose data is stored. Only staff may see them."""
        return self._sql.list_of("list_searched_contacts", Contact)


def _to_void(value: str | None) -> Void | None:
    return Void(value) if value else None


def _join(*lines: str | None) -> str:
    return "\n".join(line for line in lines if line)


def _list_titles(options: str) -> list[str]:
    """Return the titles in a stored list of options, which is JSON: [[key, title, ...], ...]."""
    return [title for _key, title, *_others in json.loads(options)]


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


def _to_day(microseconds: int, zone: ZoneInfo) -> str:
    return datetime.fromtimestamp(microseconds // 1_000_000, zone).date().isoformat()
