"""Seeds a request for last year's figures, which two thirds of the participants have answered."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from decimal import Decimal
from pathlib import Path

from pydantic import TypeAdapter

from bot.framework.acting import ActingFor
from bot.framework.forms.questions import END_OF_WORKING_DAY, to_picked
from bot.framework.i18n import Language
from bot.framework.records.editing import created
from bot.framework.request import Request
from bot.plugins.figures.columns.demo import load_columns
from bot.plugins.figures.columns.models import CellKey, CellValue
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from bot.plugins.figures.requests import forms, services
from bot.plugins.figures.requests.handlers import FIGURE_REQUEST
from bot.plugins.figures.requests.models import FigureRequest
from bot.sandbox.demo.scene import Scene
from storage.store import Store

ASKED_COLUMNS = ("employees", "revenue")
ANSWERING = (
    *("org-01", "org-02", "org-03", "org-04", "org-05", "org-06", "org-07"),
    *("org-08", "org-09", "org-10", "org-13", "org-14", "org-17"),
)
PHONED = "org-19"
"""The participant whose answer the secretary has entered."""


def _load_covering_texts() -> dict[Language, str]:
    path = Path(__file__).with_name("covering_text.json")
    return TypeAdapter(dict[Language, str]).validate_json(path.read_bytes())


async def seed_figure_request(scene: Scene) -> None:
    """Send the request and answer it."""
    driver = scene.driver
    organiser_id = scene.organisers[0]
    members = scene.members
    due = scene.dates.second_assembly
    texts = _load_covering_texts()

    def send(store: Store) -> int:
        request = driver.request_of(store, organiser_id)
        names = [load_columns()[key].name[driver.language] for key in ASKED_COLUMNS]
        columns = [
            column
            for column in store.use(RegisterColumnRepository).list_all()
            if column.name in names
        ]
        answers = {
            forms.COLUMNS: to_picked(column.id for column in columns),
            forms.AUDIENCE: forms.EVERYBODY,
            forms.DEADLINE: datetime.combine(due, END_OF_WORKING_DAY, request.app.zone).isoformat(),
            forms.TEXT: texts[driver.language],
        }
        figure_request = forms.from_answers(request, answers)
        request_id = services.add(request, figure_request, store.organisations.list_voter_ids())
        created(request, FIGURE_REQUEST, request_id)
        return request_id

    def answer(store: Store) -> None:
        staff = driver.request_of(store, organiser_id)
        figure_request = FIGURE_REQUEST.get(staff, request_id)
        ids_by_name = {each.name: each.id for each in store.organisations.list_all()}
        for participant_id in (*ANSWERING, PHONED):
            user_id, name = members[participant_id]
            acting_for = ActingFor(ids_by_name[name], name, is_entered=participant_id == PHONED)
            request = staff if acting_for.is_entered else driver.request_of(store, user_id)
            values = _invent_values(request, figure_request, acting_for.organisation_id)
            services.answer(request, figure_request, acting_for, values)

    request_id = await driver.app.database.transaction(send)
    await driver.settle()
    await driver.app.database.transaction(answer)
    await driver.settle()


def _invent_values(
    request: Request, figure_request: FigureRequest, organisation_id: int
) -> dict[CellKey, CellValue | None]:
    """Return the year before's numbers, grown by a few per cent. An unknown one stays unknown."""
    repository = request.store.use(RegisterColumnRepository)
    known = repository.load_values_of_organisations([organisation_id])
    growth = 1 + Decimal(organisation_id % 7 + 2) / 100
    values: dict[CellKey, CellValue | None] = {}
    for asked in figure_request.asked_columns:
        year_before = replace(asked, year=asked.year - 1)
        earlier = known.get(year_before.cell_of(organisation_id))
        if isinstance(earlier, Decimal):
            values[asked.cell_of(organisation_id)] = (earlier * growth).quantize(earlier)
    return values
