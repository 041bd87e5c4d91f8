"""The secretary's texts for the demo's dossier and annual report."""

from __future__ import annotations

from pathlib import Path

from pydantic import BaseModel

from bot.plugins.dossier.annual_report.forms import list_years
from bot.plugins.dossier.annual_report.models import YearTexts
from bot.plugins.dossier.annual_report.repository import AnnualReportRepository
from bot.plugins.dossier.models import ClusterProfile
from bot.plugins.dossier.repository import DossierRepository
from bot.sandbox.demo.scene import Moment, Scene
from storage.store import Store


class _DemoTexts(BaseModel):
    profile: ClusterProfile
    year_results: str
    """The text with which the annual report opens."""
    year_plans: str


async def _write_texts(scene: Scene) -> None:
    """Write them for each year: a demo that is opened in January has two."""
    path = Path(__file__).with_name(f"demo.{scene.driver.language}.json")
    content = _DemoTexts.model_validate_json(path.read_bytes())

    def write(store: Store) -> None:
        store.use(DossierRepository).save_profile(content.profile)
        for year in list_years(scene.driver.request_of(store, scene.organisers[0])):
            texts = YearTexts(year, content.year_results, content.year_plans)
            store.use(AnnualReportRepository).save_texts(texts)

    await scene.driver.app.database.transaction(write)


STEPS = {Moment.TODAY: _write_texts}
