"""Asks what a start without a plug-in would say."""

from __future__ import annotations

from bot.app.admin.data_check import RefusedDataError
from bot.app.admin.engine import select_engine
from tests.support.world import World


def can_switch_off(world: World, plugin: str) -> bool:
    others = tuple(name for name in world.settings.plugins if name != plugin)
    settings = world.settings.model_copy(update={"plugins": others})
    try:
        select_engine(settings).check_data(settings)
    except RefusedDataError:
        return False
    return True
