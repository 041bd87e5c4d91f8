"""The register's own columns in the benchmark of every feature."""

from __future__ import annotations

from random import Random

from bot.features.people.callbacks import Selection
from bot.framework.request import Request
from bot.plugins.figures.columns.callbacks import WriteToFiltered
from tests.bench.features.scripts import Script
from tests.bench.features.seeded import SEED
from tests.support.crawl.roles import Role
from tests.support.years import insert, list_member_ids

COLUMNS = ("Выручка за год", "Число работников", "Экспорт", "Расходы на разработки")
SCRIPTS = [Script("WriteToFiltered", Role.ORGANISER, [WriteToFiltered(Selection.ALL)])]


def grow(request: Request) -> None:
    random = Random(SEED)
    for name in COLUMNS:
        kind = {"kind": "number", "is_yearly": 1, "printing": "by_organisation"}
        column_id = insert(request, "register_columns", name=name, **kind)
        for organisation_id in list_member_ids(request):
            request.store.sql._connection.execute(
                "INSERT INTO register_cells (column_id, organisation_id, year, value)"
                " VALUES (?, ?, ?, ?)",
                (column_id, organisation_id, request.today.year - 1, str(random.randrange(10**5))),
            )
