"""Steps for checking who can tell that an action item is late."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping

from tests.support.steps.roadmap import OTHER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

LATE = re.compile(r"(?i)срок\w* (\w+ )?прош|прошёл срок|просроч|срок истёк")
WARNING_MARKUP = re.compile(r'class="(badge )?warning"')
DAY_MICROSECONDS = 24 * 60 * 60 * 10**6
_DATE_PART = re.compile(r"[\d.]+|сред[аы]|четверга?")
_OVERVIEW_PATHS = ("/", "/roadmap", "/roadmap/progress", "/action-items", "/participants/1")


async def read_screens(world: World, paths: Iterable[str]) -> dict[str, str]:
    """Return these pages, with markup, and every list of items, as OTHER sees them."""
    shown = {}
    page = await telegram_user_browser(world, OTHER)
    for path in (*_OVERVIEW_PATHS, *paths):
        await page.opens(path)
        shown[path] = re.sub(r'(value|href|action)="[^"]*"', "", page.html).replace("<", "\n<")
    for typed in ("/roadmap", "/menu", "/desk", "Каталог"):
        shown[f"chat {typed}"] = await world.says(OTHER, typed)
    return shown


def without_dates(shown: Mapping[str, str]) -> dict[str, list[str]]:
    """Return the sorted lines of each screen, without numbers, Wednesdays and Thursdays."""
    return {name: sorted(_DATE_PART.sub("", text).splitlines()) for name, text in shown.items()}
