"""Projects for the tests of what a search finds, and for whom."""

from __future__ import annotations

from bot.framework.records.models import Void
from bot.framework.request import Request
from bot.plugins.cooperation.models import Project, ProjectStage
from bot.plugins.cooperation.repository import ProjectRepository
from tests.plugins.cooperation.steps import create_project
from tests.support.searched_cluster import KEYWORD, LEFT, OWN, Records
from tests.support.steps.people import as_organiser
from tests.support.world import World


def _add_projects(request: Request, records: Records) -> None:
    def add(name: str, lead_id: int = OWN, stage: ProjectStage = ProjectStage.IDEA) -> int:
        project = Project(title=KEYWORD, goal="Grow", lead_id=lead_id, stage=stage)
        project_id = request.store.use(ProjectRepository).add(project)
        records["project", project_id] = name
        return project_id

    add("open")
    add("closed", stage=ProjectStage.CLOSED)
    add("of a former participant", lead_id=LEFT)
    request.store.use(ProjectRepository).delete(add("deleted"))


async def add_records(world: World, records: Records) -> None:
    await as_organiser(world, lambda request: _add_projects(request, records))


VOID_RECORDS = {("project", "closed"): Void.CLOSED}


async def mention_exhibition(world: World, member: int) -> dict[str, str]:
    """Return the passage that a search for the word should quote, by the caption of its group."""
    await create_project(world, member, "Общий стенд на выставке")
    return {"Проекты (1)": "Общий стенд на выставке"}
