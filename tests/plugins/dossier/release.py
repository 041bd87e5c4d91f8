"""What this plug-in stores, which a later version must be able to take over."""

from __future__ import annotations

from bot.plugins.dossier.callbacks import EditClusterProfile
from tests.support.releases.activity import (
    Activity,
)


async def add_records(activity: Activity) -> None:
    await activity.submit(EditClusterProfile(), {"dossier_signer_name": "И. И. Подписантов"})
