"""Requests for figures. Whom they ask is in `responses`, and the answers are in the register."""

from __future__ import annotations

import json
from collections.abc import Collection, Sequence
from datetime import datetime
from typing import Any

from bot.plugins.figures.columns.models import Printing, RegisterColumn
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from bot.plugins.figures.requests.models import FigureRequest, Turnout
from storage.sql import Repository, from_row


class FigureRequestRepository(Repository):
    def add(self, figure_request: FigureRequest) -> int:
        return int(self._sql.value("insert_figure_request", **_to_params(figure_request)))

    def update(self, figure_request: FigureRequest) -> None:
        self._sql.change("update_figure_request", **_to_params(figure_request))

    def delete(self, request_id: int) -> None:
        self._sql.change("delete_figure_request", id=request_id)

    def find(self, request_id: int) -> FigureRequest | None:
        found = self._to_requests(self._sql.all("find_figure_request", id=request_id))
        return found[0] if found else None

    def list_all(self) -> list[FigureRequest]:
        """Return all requests, the latest deadline first."""
        return self._to_requests(self._sql.all("list_figure_requests"))

    def list_running(self, now: datetime) -> list[FigureRequest]:
        """Return those that take answers and whose deadline is ahead, the most urgent first."""
        found = self._to_requests(self._sql.all("list_running_figure_requests", now=now))
        return _keep_taking_answers(found)

    def load_asked_ids(self) -> dict[tuple[int, int], set[int]]:
        """Map (column id, year) to the organisations that were asked for it, and so can see it."""
        columns = {each.id: each.asked_columns for each in self.list_all() if each.takes_answers}
        asked_ids: dict[tuple[int, int], set[int]] = {}
        for row in self._sql.all("list_organisations_asked_for_figures"):
            for asked in columns.get(row["id"], ()):
                place = (asked.column.id, asked.year)
                asked_ids.setdefault(place, set()).add(row["organisation_id"])
        return asked_ids

    def list_asked_of(self, organisation_ids: Collection[int]) -> list[FigureRequest]:
        """Return those that take an answer from any of these organisations, latest first."""
        found = self._to_requests(
            self._sql.all("list_figure_requests_asked_of", ids=json.dumps(list(organisation_ids)))
        )
        return _keep_taking_answers(found)

    def is_answered(self, request_id: int) -> bool:
        """Return whether any organisation has ever answered, even one that has left since."""
        return bool(self._sql.value("is_figure_request_answered", id=request_id))

    def count_answers(self, request_ids: Collection[int]) -> dict[int, Turnout]:
        """Return the turnout by request, for those that ask a participant."""
        rows = self._sql.all("count_figure_answers", ids=json.dumps(list(request_ids)))
        return {row["id"]: from_row(Turnout, row) for row in rows}

    def load_answerer_names(self, request_id: int) -> dict[int, str | None]:
        """Return the name of whoever gave or entered each answer, by organisation."""
        rows = self._sql.all("list_figure_answerers", id=request_id)
        return {row["organisation_id"]: row["name"] for row in rows}

    def _to_requests(self, rows: Sequence[Any]) -> list[FigureRequest]:
        if not rows:
            return []
        all_columns = RegisterColumnRepository(self._sql).list_all()
        return [_request_from_row(row, all_columns) for row in rows]


def _to_params(figure_request: FigureRequest) -> dict[str, object]:
    return {
        "id": figure_request.id,
        "column_ids": json.dumps(sorted(figure_request.column_ids)),
        "promises": json.dumps(dict(figure_request.promises)),
        "year": figure_request.year,
        "is_for_everybody": int(figure_request.is_for_everybody),
        "due_at": figure_request.due_at,
        "text": figure_request.text,
        "has_earlier_answers": int(figure_request.has_earlier_answers),
        "cancel_reason": figure_request.cancel_reason,
    }


def _request_from_row(row: Any, all_columns: Sequence[RegisterColumn]) -> FigureRequest:  # noqa: ANN401 - a database row
    column_ids = json.loads(row["column_ids"])
    columns = tuple(column for column in all_columns if column.id in column_ids)
    promises = {}
    for column_id, printing in json.loads(row["promises"]).items():
        promises[int(column_id)] = Printing(printing)
    return from_row(FigureRequest, row, columns=columns, promises=promises)


def _keep_taking_answers(found: list[FigureRequest]) -> list[FigureRequest]:
    return [figure_request for figure_request in found if figure_request.takes_answers]
