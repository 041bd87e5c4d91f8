"""What the dossier says when data is missing or late."""

from __future__ import annotations

import re
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from typing import Any

from bot.features.people.models import OrganisationDetails, OrganisationStatus
from bot.features.people.organisations.services import add_organisation
from bot.features.roadmap.models import ActionItem, Phase
from bot.features.roadmap.rules import REGISTRATION_CODE
from bot.framework.i18n import Language
from bot.framework.request import Request
from bot.plugins.cooperation.models import Project, ProjectStage
from bot.plugins.cooperation.repository import ProjectRepository
from bot.plugins.dossier.archive import pack
from bot.plugins.dossier.contents import load_contents
from tests.plugins.dossier.paper_clusters import fill_first_day, fill_tiny
from tests.plugins.dossier.steps import Archive, download_dossier
from tests.plugins.dossier.tables import read_tiles
from tests.support.demo import open_demo
from tests.support.labels import ru
from tests.support.steps.assembly import as_person
from tests.support.steps.people import as_organiser
from tests.support.word_text import text_lines
from tests.support.world import World

SECRETARY_OF_DEMO = 1001


async def add_milestone(world: World, days_ahead: int, **fields: Any) -> None:
    def work(request: Request) -> None:
        due = request.today + timedelta(days=days_ahead)
        item = ActionItem(text="Шаг", due=due, phase=Phase.INITIATION, published_on=due, **fields)
        item_id = request.store.action_items.add(item)
        request.store.action_items.update(replace(item, id=item_id))

    await as_organiser(world, work)


async def test_observers_alone_are_counted_and_make_no_assembly(world: World):
    await fill_first_day(world)
    details = OrganisationDetails(full_name="Министерство", short_name="Министерство")
    await as_organiser(world, lambda r: add_organisation(r, details, OrganisationStatus.OBSERVES))

    dossier = await download_dossier(world)

    assert read_tiles(dossier.summary) == {"Наблюдатели": ("1", "без права голоса")}
    assert "Участников с правом голоса пока нет. Наблюдателей — 1." in dossier.lines
    assert ru("bodies-chapter") not in dossier.text


async def test_a_day_that_has_passed_is_not_presented_as_a_plan(world: World):
    await fill_tiny(world)
    await add_milestone(world, -1, code=REGISTRATION_CODE)

    assert "Регистрация планировалась на 01.03.2026" in (await download_dossier(world)).lines


async def test_the_dossier_says_how_many_projects_are_only_ideas(world: World):
    def add_projects(request: Request) -> None:
        for stage in (ProjectStage.IDEA, ProjectStage.PILOT):
            project = Project(
                title="Протез",
                goal="Рост",
                lead_id=1,
                ticked={2: "", 3: ""},
                stage=stage,
                starts_on=request.today,
            )
            request.store.use(ProjectRepository).add(project)

    await fill_tiny(world)
    await as_organiser(world, add_projects)

    lead = "Совместных проектов — 2. На стадии идеи — 1. В проектной работе заняты все участники"
    assert lead in (await download_dossier(world)).text


async def test_the_english_dossier_and_its_annexes_have_no_russian_dates(tmp_path: Path):
    async with open_demo(tmp_path, Language.EN) as world:
        contents = await as_person(
            world, SECRETARY_OF_DEMO, lambda request: load_contents(request, Language.EN)
        )
        archive = Archive(pack(contents).content)

    for name, file in archive.files.items():
        if name.endswith(".docx"):
            text = "\n".join(text_lines(file))
            assert re.findall(r"\d\d\.\d\d\.\d{4}|[«»а-яё]", text, re.IGNORECASE) == [], name
