"""A list is read in a process of its own: what bursts there costs nobody else anything."""

from __future__ import annotations

from io import BytesIO
from typing import Any

import pytest
from xlsxwriter import Workbook

from bot.core.workers.spreadsheet_process import parse_in_subprocess

HEAD = ("Название", "ИНН")


def book(*rows: tuple[Any, ...], far: tuple[int, int]) -> bytes:
    """A book with one more cell that nobody sees, far below or to the right."""
    drawn = BytesIO()
    with Workbook(drawn, {"in_memory": True}) as made:
        sheet = made.add_worksheet()
        for number, cells in enumerate(rows):
            sheet.write_row(number, 0, cells)
        sheet.write_string(*far, " ")
    return drawn.getvalue()


async def test_a_million_empty_rows_are_no_obstacle() -> None:
    content = book(HEAD, ("ООО «Ромашка»", 5499000018), far=(1_048_575, 3))
    listing = await parse_in_subprocess(content)
    assert [entry.inn for entry in listing.entries] == ["5499000018"]


async def test_a_table_that_takes_all_memory_is_called_too_large() -> None:
    listing = await parse_in_subprocess(book(HEAD, far=(1_048_575, 1_000)))
    assert listing.fault == "too_large"


async def test_whoever_watches_hears_how_far_it_is() -> None:
    heard: list[tuple[int, int]] = []
    rows = "".join(f"ООО «{number}»;{number}\r\n" for number in range(250))
    listing = await parse_in_subprocess(
        f"Название;ИНН\r\n{rows}".encode(), lambda done, many: heard.append((done, many))
    )
    assert heard == [(100, 250), (200, 250), (250, 250)]
    assert len({flaw.row for flaw in listing.flaws}) == 250


@pytest.mark.parametrize("secret", ["BOT_TOKEN", "WEBHOOK_SECRET"])
async def test_no_secret_goes_along(secret: str, monkeypatch: pytest.MonkeyPatch) -> None:
    given: dict[str, str] = {}

    async def start(*_: str, env: dict[str, str], **__: object) -> None:
        given.update(env)
        raise InterruptedError

    monkeypatch.setenv(secret, "hidden")
    monkeypatch.setattr("asyncio.create_subprocess_exec", start)
    with pytest.raises(InterruptedError):
        await parse_in_subprocess(b"")
    assert given
    assert secret not in given
