"""Web views of the exportable tables, with sorting, filtering and XLSX download."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import TYPE_CHECKING
from urllib.parse import urlencode

from bot.announcements.callbacks import OpenReport
from bot.ballots.callbacks import OpenRegister, OpenVotes
from bot.channels.web.files import handed
from bot.meetings.callbacks import Manage, OpenReplies
from bot.people.callbacks import OpenList, OpenTables
from bot.reports.spreadsheet_writer import workbook
from bot.roadmap.callbacks import OpenRoadmap
from bot.threads import run_in_thread
from bot.ui.callbacks import Callback
from bot.ui.permissions import Permission
from bot.ui.request import Sender

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from starlette.requests import Request as Asked
    from starlette.responses import Response

    from bot.channels.web.auth import Visitor
    from bot.channels.web.rendering import Pages
    from bot.core.inbound.dispatch import Dispatch
    from bot.reports.spreadsheet_writer import Cell, Table
    from bot.ui.request import Request

LONGEST_CELL = 90
ROWS = 100


@dataclass(frozen=True)
class View:
    """The filter, sort order and page requested for a table."""

    words: str = ""
    """Words that must all occur in a row, ignoring case."""
    of: str = ""
    """Callback data; if not empty, only rows that link to it match."""
    column: int | None = None
    is_down: bool = False
    page: int = 0
    """Counted from 0."""

    @classmethod
    def asked_by(cls, query: Mapping[str, str]) -> View:
        """Parse the URL parameters q, of, by, down and page, ignoring invalid numbers."""
        column, page = query.get("by", ""), query.get("page", "")
        return cls(
            query.get("q", "").strip(),
            query.get("of", ""),
            int(column) if column.isdecimal() else None,
            query.get("down") == "1",
            int(page[:4]) if page.isdecimal() else 0,
        )

    def query(self, **changed: object) -> str:
        """Encode the filter and order, but not the page; `overrides` are URL parameters."""
        asked = {"q": self.words, "of": self.of, "by": self.column, "down": int(self.is_down)}
        return urlencode({k: v for k, v in {**asked, **changed}.items() if v not in {None, "", 0}})

    def of_table(self, table: Table, cards: Sequence[str]) -> list[tuple[tuple[Cell, ...], str]]:
        """Return (row, link) for all matching rows, with empty cells sorted last.

        `links` holds each row's callback data, or "" if it has none.
        """
        found = [
            (row, card)
            for row, card in zip(table.rows, cards, strict=True)
            if self._has(row) and self.of in {"", card}
        ]
        if self.column is not None and self.column < len(table.head):
            column = self.column
            found.sort(key=lambda one: _order(one[0][column]), reverse=self.is_down)
            found.sort(key=lambda one: not one[0][column])
        return found

    def _has(self, row: Sequence[Cell]) -> bool:
        said = " ".join(map(shown, row)).casefold().replace("ё", "е")
        return all(word in said for word in self.words.casefold().replace("ё", "е").split())


def _order(cell: Cell) -> tuple[int, str]:
    """Order dates chronologically, numbers numerically and text alphabetically."""
    said = cell.isoformat() if isinstance(cell, date) else (cell or "").casefold()
    return len(said) if said.isdecimal() else 0, said.replace("ё", "е").lstrip('«„“"')


def shown(cell: Cell) -> str:
    """Format dates as DD.MM.YYYY [HH:MM] and None as ""; cut text at MAX_CELL_CHARS."""
    if isinstance(cell, datetime):
        return f"{cell:%d.%m.%Y %H:%M}"
    if isinstance(cell, date):
        return f"{cell:%d.%m.%Y}"
    said = cell or ""
    return said if len(said) <= LONGEST_CELL else f"{said[:LONGEST_CELL].rstrip()}…"


def table_of(request: Request, callback: Callback | None) -> str:
    """Return the URL path of a screen's table view; "" if it has none or access is denied."""
    if callback is None or not request.may(Permission.KEEP_REGISTER):
        return ""
    write = request.app.renderer.codec.encode
    match callback:
        case OpenReplies(meeting_id=id_) | Manage(meeting_id=id_):
            return f"/table/replies?of={write(OpenReplies(id_))}"
        case OpenVotes(ballot_id=id_):
            return f"/table/votes?of={write(OpenVotes(id_, 0))}"
        case OpenReport(announcement_id=id_):
            return f"/table/deliveries?of={write(OpenReport(id_, 0))}"
    alone = {OpenList: "participants", OpenRegister: "decisions", OpenRoadmap: "roadmap"}
    name = alone.get(type(callback))
    return f"/table/{name}" if name else ""


class Tables:
    def __init__(self, dispatch: Dispatch, pages: Pages) -> None:
        self._dispatch = dispatch
        self._pages = pages
        self._house = pages.house

    async def show(self, asked: Asked, visitor: Visitor) -> Response:
        """Render a page of the table named in the URL; redirect if unknown or not permitted."""
        table, view = await self._made(asked, visitor), View.asked_by(asked.query_params)
        if table is None:
            return self._pages.place.lead("/now")
        at = self._house.renderer.codec.encode(OpenTables())
        member, cards = await self._pages.surrounded(visitor, asked, at), self._cards(table)
        found = view.of_table(table, cards)
        subjects = {card: row[0] for row, card in zip(table.rows, cards, strict=True) if card}
        about = {card for _, card in found}
        first, is_one = view.page * ROWS, len(about) == 1 < len(found) and about != {""}
        given = {
            "title": f"{table.title}: {found[0][0][0]}" if is_one else table.title,
            "is_one": is_one,
            "card": found[0][1] if is_one else view.of,
            "is_alone": True,
            "table": table,
            "view": view,
            "count": len(found),
            "rows": [([*map(shown, row)], card) for row, card in found[first : first + ROWS]],
            "is_more": len(found) > first + ROWS,
            "subjects": subjects if len(subjects) < len(table.rows) else {},
            "name": asked.path_params["name"],
            "names": [*self._house.features.exports],
        }
        return self._pages.around(visitor, member, "table.html", **given)

    async def give(self, asked: Asked, visitor: Visitor) -> Response:
        """Return all rows that match the URL's filter as XLSX; redirect if not permitted."""
        table = await self._made(asked, visitor)
        if table is None:
            return self._pages.place.lead("/now")
        found = View.asked_by(asked.query_params).of_table(table, self._cards(table))
        chosen = replace(table, rows=tuple(row for row, _ in found), opens=())
        content = await run_in_thread(workbook, chosen)
        name = f"{table.title} {table.made_at:%d.%m.%Y}.xlsx"
        return handed([(name, content)], self._pages.place.headers)

    def _cards(self, table: Table) -> list[str]:
        write = self._house.renderer.codec.encode
        opens = table.opens or [None] * len(table.rows)
        return [write(each) if isinstance(each, Callback) else "" for each in opens]

    async def _made(self, asked: Asked, visitor: Visitor) -> Table | None:
        """Return None if the table is unknown or the user may not see it."""
        make = self._house.features.exports.get(asked.path_params["name"])

        def unit(request: Request) -> Table | None:
            is_theirs = make is not None and request.may(Permission.KEEP_REGISTER)
            return make(request, request.language) if make and is_theirs else None

        return await self._dispatch.look_into(Sender(visitor.address, ""), unit)
