"""Names the sections that pages and emails show in place of chat commands such as "/roadmap"."""

from __future__ import annotations

import re
from collections.abc import Callable

from bot.channels.web.autolinks import LINKABLE
from bot.framework.i18n import MissingTextError

SECTION_TEXT_KEYS = {
    "/announce": "announcement-new",
    "/applications": "menu-applications",
    "/ballot": "absentee-new",
    "/ballots": "menu-ballots",
    "/cancel": "page-home",
    "/desk": "menu-tasks",
    "/forget": "mydata-erase",
    "/help": "menu-help",
    "/language": "menu-language",
    "/meetings": "menu-meetings",
    "/menu": "page-home",
    "/mydata": "page-my-data",
    "/organisation": "menu-organisation",
    "/organisers": "menu-organisers",
    "/participants": "menu-participants",
    "/poll": "absentee-new",
    "/roadmap": "menu-roadmap",
    "/settings": "cluster-settings",
    "/start": "page-home",
}
"""The core's chat commands, with the locale key of the name that a page shows in their place."""


def name_command(command: str, translate: Callable[[str], str]) -> str | None:
    """Return what pages and emails show in place of "/name"; None if it is no known command.

    A plug-in names its command in the message `command-page-<name>`.
    """
    key = SECTION_TEXT_KEYS.get(command, f"command-page-{command.removeprefix('/')}")
    try:
        return translate(key)
    except MissingTextError:
        return None


def name_sections(text: str, *, translate: Callable[[str], str]) -> str:
    """Replace the commands of sections with their names in sanitised HTML or plain text."""

    def section_name(match: re.Match[str]) -> str:
        if match.lastgroup != "command":
            return match[0]
        return name_command(match[0], translate) or match[0]

    return LINKABLE.sub(section_name, text)
