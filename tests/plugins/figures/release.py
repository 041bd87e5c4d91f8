"""What this plug-in stores, which a later version must be able to take over."""

from __future__ import annotations

from bot.framework.forms.questions import NO
from bot.plugins.figures.columns.callbacks import NewColumn
from bot.plugins.figures.requests.callbacks import GiveFigures
from bot.sandbox.demo import cluster as demo
from tests.support.releases.activity import (
    Activity,
)

ANSWERING_MEMBER = demo.REPRESENTATIVE_ID_BASE + 16
"""Has typed the first of the two figures that the demo's request asks for."""


async def add_records(activity: Activity) -> None:
    answers = {"column_name": "Год основания", "column_content": "number", "column_summed": NO}
    await activity.submit(NewColumn(), answers)


async def leave_drafts(activity: Activity) -> None:
    request_id = await activity.find_latest_id("figure_requests")
    await activity.press(GiveFigures(request_id, 0), ANSWERING_MEMBER)
    await activity.world.says(ANSWERING_MEMBER, "777")
