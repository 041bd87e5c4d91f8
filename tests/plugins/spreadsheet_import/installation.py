"""What the tests of a whole installation check of the import."""

from __future__ import annotations

import asyncio
import os
import signal

from tests.deploy.installations import Installation
from tests.deploy.machine import find_bot, list_children
from tests.deploy.people import Person
from tests.plugins.spreadsheet_import.steps import XLSX_MIME, participants_xlsx
from tests.support.bot_process import wait_until
from tests.support.labels import ru


async def import_during_restart(organiser: Person, installation: Installation) -> None:
    """Check that a good file is imported, although the bot is restarted while a child reads it."""
    await organiser.says("/participants")
    await organiser.presses("directory-import")
    bot = find_bot()
    other_children = list_children(bot)
    sending = asyncio.create_task(
        organiser.sends_file("Список.xlsx", participants_xlsx(3, 4, 5), XLSX_MIME)
    )
    await wait_until(lambda: list_children(bot) - other_children)
    [reader] = list_children(bot) - other_children
    os.kill(reader, signal.SIGSTOP)  # or it could finish before the restart begins

    await installation.restart()

    await sending
    await organiser.gets(ru("import-preview"), ru("import-unreadable-broken"))
    assert ru("import-unreadable-broken") not in organiser.read_chat()
    await organiser.presses("import-confirm")
    await organiser.gets(ru("import-done"))
