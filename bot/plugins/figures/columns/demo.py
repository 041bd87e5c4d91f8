"""Seeds the register's own columns and their values from columns.json."""

from __future__ import annotations

from pathlib import Path

from pydantic import BaseModel, TypeAdapter

from bot.framework.i18n import Language
from bot.plugins.figures.columns import rules, services
from bot.plugins.figures.columns.models import (
    NO_YEAR,
    CellKey,
    ColumnKind,
    Printing,
    RegisterColumn,
)
from bot.sandbox.demo.scene import Scene
from storage.store import Store


class DemoColumn(BaseModel):
    """An entry of columns.json. Organisations are ids from participants.json."""

    name: dict[Language, str]
    kind: ColumnKind
    unit: dict[Language, str] = {}
    printing: Printing = Printing.NOT_PRINTED
    values: dict[str, str] = {}
    """Numbers, "yes" or "no", by organisation."""
    values_by_years_ago: dict[int, dict[str, str]] = {}
    """The same for a column by year. Those that the demo asks for lack last year."""
    texts: dict[str, dict[Language, str]] = {}
    """The values of a text column, by organisation."""

    def to_column(self, language: Language) -> RegisterColumn:
        return RegisterColumn(
            name=self.name[language],
            kind=self.kind,
            unit=self.unit.get(language),
            is_yearly=bool(self.values_by_years_ago),
            printing=self.printing,
        )

    def values_by_year(self, language: Language, this_year: int) -> dict[int, dict[str, str]]:
        by_year = {NO_YEAR: dict(self.values)}
        for participant_id, text in self.texts.items():
            by_year[NO_YEAR][participant_id] = text[language]
        for years_ago, values in self.values_by_years_ago.items():
            by_year[this_year - years_ago] = values
        return by_year


def load_columns() -> dict[str, DemoColumn]:
    """Return the demo's columns by their keys, such as "revenue"."""
    content = Path(__file__).with_name("columns.json").read_bytes()
    return TypeAdapter(dict[str, DemoColumn]).validate_json(content)


async def seed_columns(scene: Scene) -> None:
    """Have the organiser add the columns and fill them in."""
    driver = scene.driver
    organiser_id = scene.organisers[0]
    short_names = scene.short_names
    year = scene.dates.preparation.year

    def seed(store: Store) -> None:
        request = driver.request_of(store, organiser_id)
        ids_by_name = {each.name: each.id for each in store.organisations.list_all()}
        cells = {}
        for demo in load_columns().values():
            column_id = services.add_column(request, demo.to_column(driver.language))
            for cell_year, values in demo.values_by_year(driver.language, year).items():
                for participant_id, stored in values.items():
                    key = CellKey(column_id, ids_by_name[short_names[participant_id]], cell_year)
                    cells[key] = rules.from_stored(stored, demo.kind)
        services.set_values(request, cells)

    await driver.app.database.transaction(seed)
