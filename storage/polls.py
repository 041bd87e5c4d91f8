"""Polls, with the organisations that were asked and their answers."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator
from dataclasses import asdict, astuple
from datetime import datetime
from typing import Any

from bot.features.people.organisations.rules import name_sort_key
from bot.features.polls.models import DroppedAnswer, LaterMeeting, Poll, PollAnswer, PollOption
from bot.framework.records.models import SearchEntry, Void
from storage.sql import Repository, from_micros, from_row


class PollRepository(Repository):
    def add(self, poll: Poll) -> int:
        return int(self._sql.value("insert_poll", **_columns(poll)))

    def update(self, poll: Poll) -> None:
        self._sql.change("update_poll", **_columns(poll))

    def settle_totals(self, poll_id: int, *, has_totals: bool) -> None:
        """Set `Poll.has_totals`, if the poll is anonymous and it has not been set before."""
        self._sql.change("settle_poll_totals", id=poll_id, has_totals=has_totals)

    def save_meeting(self, poll_id: int, meeting_id: int) -> None:
        """Note that this meeting was called from the poll."""
        self._sql.change("save_poll_meeting", id=poll_id, meeting_id=meeting_id)

    def list_later_meetings(self, poll_id: int) -> list[LaterMeeting]:
        """Return the meeting that was called from it first, and none that is cancelled."""
        return self._sql.list_of("list_meetings_after_poll", LaterMeeting, id=poll_id)

    def count_respondents(self, poll: Poll) -> int:
        """Count the people who gave its answers and were not organisers while it was open."""
        return int(self._sql.value("count_poll_respondents", id=poll.id, closes_at=poll.closes_at))

    def delete(self, poll_id: int) -> None:
        self._sql.change("delete_poll_answers", poll_id=poll_id)
        self._sql.change("delete_poll", id=poll_id)

    def find(self, poll_id: int) -> Poll | None:
        return self._sql.find("find_poll", _poll_from_row, id=poll_id)

    def list_all(self) -> list[Poll]:
        """Return all polls, the latest deadline first, so that the open ones lead."""
        return self._sql.list_of("list_polls", _poll_from_row)

    def list_open(self, now: datetime) -> list[Poll]:
        return self._sql.list_of("list_open_polls", _poll_from_row, now=now)

    def list_open_ids(self, now: datetime) -> list[int]:
        return [row["id"] for row in self._sql.all("list_open_poll_ids", now=now)]

    def list_answers(self, poll_id: int) -> list[PollAnswer]:
        """Return a `PollAnswer`, empty or not, for each organisation that is asked, by name."""
        answers = self._sql.list_of("list_poll_answers", _answer_from_row, poll_id=poll_id)
        return sorted(answers, key=lambda answer: name_sort_key(answer.name))

    def load_answers_by_id(self, poll_id: int) -> dict[int, PollAnswer]:
        """Return them by organisation id, in the order of `list_answers`."""
        return {answer.organisation_id: answer for answer in self.list_answers(poll_id)}

    def list_asked_ids(self, poll_id: int) -> list[int]:
        return list(self.load_answers_by_id(poll_id))

    def replace_answers(self, poll_id: int, answers: Iterable[PollAnswer]) -> None:
        """Replace a poll's answers, and with them the list of the organisations that are asked."""
        self._sql.change("delete_poll_answers", poll_id=poll_id)
        rows = []
        for answer in answers:
            dropped = None
            if answer.dropped is not None:
                dropped = json.dumps(asdict(answer.dropped), default=str)
            rows.append(
                {
                    "id": answer.organisation_id,
                    "marks": _to_marks(answer.keys),
                    "dropped": dropped,
                    "has_vote": int(answer.has_vote),
                }
            )
        self._sql.change("insert_poll_answers", poll_id=poll_id, rows=json.dumps(rows))

    def save_marks(self, poll_id: int, organisation_id: int, keys: frozenset[int]) -> None:
        """Store the new answer of one who is asked, and forget one that an edit had dropped."""
        params = {"poll_id": poll_id, "organisation_id": organisation_id}
        self._sql.change("update_poll_marks", **params, marks=_to_marks(keys))

    def list_search_entries(self) -> Iterator[SearchEntry]:
        for poll_id, at, question, options, void in self._sql.all("list_searched_polls"):
            titles = [title for _key, title, *_others in json.loads(options)]
            yield SearchEntry(
                poll_id, question, titles, from_micros(at), void=Void.from_column(void)
            )


def _to_marks(keys: frozenset[int]) -> str:
    return " ".join(map(str, sorted(keys)))


def _columns(poll: Poll) -> dict[str, object]:
    options = json.dumps([astuple(option) for option in poll.options], ensure_ascii=False)
    return asdict(poll) | {"options": options}


def _poll_from_row(row: Any) -> Poll:  # noqa: ANN401 - untyped database row
    options = tuple(PollOption(*option) for option in json.loads(row["options"]))
    return from_row(Poll, row, options=options)


def _answer_from_row(row: Any) -> PollAnswer:  # noqa: ANN401 - untyped database row
    keys = frozenset(int(mark) for mark in row["marks"].split())
    dropped = None
    if row["dropped"]:
        fields = json.loads(row["dropped"])
        fields["answered_at"] = datetime.fromisoformat(fields["answered_at"])
        dropped = DroppedAnswer(**fields)
    return from_row(PollAnswer, row, keys=keys, dropped=dropped, withheld=None)
