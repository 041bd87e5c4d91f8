"""What this plug-in stores, which a later version must be able to take over."""

from __future__ import annotations

from bot.plugins.spreadsheet_import.callbacks import ConfirmImport, ImportList
from tests.support.releases.activity import (
    SECRETARY,
    Activity,
)


async def add_records(activity: Activity) -> None:
    """Import one list, and leave another unconfirmed."""
    await _import_with_task(activity)
    await activity.press(ImportList())
    await activity.world.says(SECRETARY, "ООО «Новая оптика», optics@example.org\nАО «Протез»")


async def _import_with_task(activity: Activity) -> None:
    """Confirm a list whose last row may be a subheading, which leaves a task for staff."""
    secretary = await activity.open_chat(SECRETARY)
    await secretary.send(ImportList())
    await activity.world.says(
        SECRETARY, "АО «Луч» — Орлова Анна, anna@luch.example.org\nТехнополис"
    )
    await secretary._read_chat()
    await secretary.press(ConfirmImport)
    assert await activity.find_latest_id("import_tasks"), secretary.text
