"""Benchmark: the connectedness screen and its XLSX matrix in a large and a small cluster."""

from __future__ import annotations

import asyncio
import tempfile
import time
from pathlib import Path
from random import Random

from bot.address import telegram_address
from bot.cooperation.callbacks import ShowConnectedness
from bot.cooperation.connectedness.handlers import show_connectedness
from bot.cooperation.connectedness.services import matrix_table
from bot.cooperation.links.rules import Link, LinkKind, LinkState
from bot.registry import build_app_context
from bot.reports.spreadsheet_writer import render_xlsx
from bot.ui.i18n import Language
from bot.ui.permissions import Actor
from bot.ui.request import Request, Sender
from storage.sqlite import open_database
from storage.store import Store
from tests.bench.cluster import OPENS_AT, account_of, create_cluster
from tests.support.world import make_settings

LINKS_PER_ORGANISATION = 3
REPEATS = 5


def measure_connectedness(small_size: int = 100, large_size: int = 3000) -> tuple[float, float]:
    """Return processor milliseconds per link: (large cluster, small cluster)."""
    return _measure(large_size), _measure(small_size)


def _measure(size: int) -> float:
    with tempfile.TemporaryDirectory() as folder:
        seconds = asyncio.run(_time_screen_and_matrix(Path(folder), size))
    return seconds * 1000 / (size * LINKS_PER_ORGANISATION)


def _add_links(store: Store, size: int) -> None:
    random = Random(size)
    for _ in range(size * LINKS_PER_ORGANISATION):
        supplier_id, customer_id = random.sample(range(1, size + 1), 2)
        link = Link(
            supplier_id=supplier_id,
            customer_id=customer_id,
            kind=random.choice(list(LinkKind)),
            subject="Стерильная упаковка",
            is_active=random.random() < 0.9,
            state=LinkState.CONFIRMED,
            stated_by=supplier_id,
            stated_at=OPENS_AT,
        )
        store.links.add(link)


async def _time_screen_and_matrix(folder: Path, size: int) -> float:
    await create_cluster(folder / "veche.db", organisations=size, ballots=0)
    app, address = build_app_context(make_settings(folder)), telegram_address(account_of(1))

    def show(store: Store) -> float:
        request = Request(OPENS_AT, store, app, Actor(address, 1), Language.RU, Sender(address, ""))
        started_at = time.process_time()
        request.render(show_connectedness(request, ShowConnectedness()), Language.RU)
        render_xlsx(matrix_table(request, Language.RU))
        return time.process_time() - started_at

    database = await open_database(folder / "veche.db")
    try:
        await database.transaction(lambda store: _add_links(store, size))
        return min([await database.read(show) for _ in range(REPEATS)])
    finally:
        await database.close()
