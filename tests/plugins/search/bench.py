"""The searches of the benchmark of every feature."""

from __future__ import annotations

from urllib.parse import quote

from bot.plugins.search.callbacks import ShowSearch
from tests.bench.features.scripts import CHAT, WEBSITE, Page, Script
from tests.bench.features.texts import MESSAGE_CHARS, list_long_texts
from tests.bench.years import SEARCHES
from tests.support.crawl.roles import Role

QUERIES = (*SEARCHES, *(each.text for each in list_long_texts(MESSAGE_CHARS)))
SCRIPTS = []
for role in (Role.ORGANISER, Role.MAIN):
    typed = [step for query in QUERIES for step in (ShowSearch(), query)]
    pages = [Page(f"/search?q={quote(query)}") for query in QUERIES]
    SCRIPTS += [
        Script("search", role, typed, interfaces=[CHAT], may_be_refused=True),
        Script("search", role, pages, interfaces=[WEBSITE], is_read_only=True),
    ]
