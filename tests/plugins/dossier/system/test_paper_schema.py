"""The dossier and the Word files of the plug-ins under it are valid for Word."""

from __future__ import annotations

from pathlib import Path

from bot.sandbox.demo.cluster import ORGANISERS
from tests.support.demo import open_demo
from tests.support.web_client import telegram_user_browser
from tests.support.word_downloads import download_one_of_each_kind
from tests.support.word_schema import find_schema_errors

SECTIONS = ("/documents", "/reviews", "/projects", "/dossier")
EXPECTED_NAMES = ("Досье", "Сводка замечаний", "Паспорт")


async def test_the_word_files_of_the_demo_are_valid(tmp_path: Path):
    async with open_demo(tmp_path) as world:
        browser = await telegram_user_browser(world, ORGANISERS[0])
        files = await download_one_of_each_kind(browser, SECTIONS)
    for expected in EXPECTED_NAMES:
        assert expected in " ".join(files)
    for name, content in files.items():
        assert find_schema_errors(content) == [], name
