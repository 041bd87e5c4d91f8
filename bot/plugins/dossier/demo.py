"""The secretary's texts for the demo's dossier."""

from __future__ import annotations

from pathlib import Path

from pydantic import TypeAdapter

from bot.plugins.dossier.models import ClusterProfile
from bot.plugins.dossier.repository import DossierRepository
from bot.sandbox.demo.scene import Moment, Scene
from storage.store import Store


async def _write_texts(scene: Scene) -> None:
    path = Path(__file__).with_name(f"demo.{scene.driver.language}.json")
    profile = TypeAdapter(ClusterProfile).validate_json(path.read_bytes())

    def write(store: Store) -> None:
        store.use(DossierRepository).save_profile(profile)

    await scene.driver.app.database.transaction(write)


STEPS = {Moment.TODAY: _write_texts}
