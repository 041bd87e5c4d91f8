"""A pasted table of links."""

from __future__ import annotations

from bot.features.roadmap.rows import MAX_ROWS
from bot.framework.forms.callbacks import SubmitForm
from bot.plugins.cooperation.callbacks import PasteLinks
from tests.bench.features.clusters import Size
from tests.bench.features.scripts import Paste, Script
from tests.bench.features.seeded import SEED, list_companies
from tests.support.crawl.roles import Role
from tests.support.years import Texts


def _make_table(size: Size) -> str:
    """Return 5 rows at the usual size, and the most that are accepted at ten times the items."""
    texts, companies, rows = Texts(SEED), list_companies(), []
    for number in range(min(size.items // 2, MAX_ROWS)):
        supplier, customer = companies[number % 10], companies[10 + number // 10]
        rows.append(f"{supplier.name} | {customer.name} | {texts.sentence(2)}")
    return "\n".join(rows)


SCRIPTS = (Script("pasted links", Role.ORGANISER, [PasteLinks(), Paste(_make_table), SubmitForm]),)
