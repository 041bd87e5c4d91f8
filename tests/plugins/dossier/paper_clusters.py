"""Clusters that are hard on a paper: an empty one, a tiny one and a huge one with long names."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from decimal import Decimal

from bot.features.people.labels import CLUSTER_ROLE_LABELS
from bot.features.people.models import OrganisationDetails, OrganisationStatus
from bot.features.people.organisations.services import add_organisation
from bot.features.roadmap.models import ActionItem, Phase, State
from bot.framework.request import Request
from bot.plugins.cooperation.models import Link, LinkKind, LinkState, Project, ProjectStage
from bot.plugins.cooperation.repository import LinkRepository, ProjectRepository
from bot.plugins.dossier.models import ClusterProfile, ClusterType
from bot.plugins.dossier.repository import DossierRepository
from bot.plugins.figures.columns.models import (
    Cell,
    CellKey,
    CellValue,
    ColumnKind,
    Printing,
    RegisterColumn,
)
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from tests.support.steps.assembly import add_body
from tests.support.steps.people import as_organiser, register_organisers
from tests.support.world import World

HUGE_VOTER_COUNT = 290
HUGE_OBSERVER_COUNT = 10
LONG_NAME = "Научно-производственное объединение высокоточного медицинского приборостроения"
LONG_TITLE = (
    "Разработка, испытания и постановка на серийное производство широкой линейки "
    "импортозамещающих изделий для травматологии и ортопедии"
)
_SENTENCE = "Кластер объединяет разработчиков и производителей медицинских изделий области. "


async def fill_first_day(world: World) -> None:
    """Add nothing but the organisers."""
    await register_organisers(world)


async def fill_tiny(world: World) -> None:
    """Add three organisations that have only a name, and no links."""

    def work(request: Request) -> None:
        for name in ("ООО «Альфа»", "ООО «Бета»", "АО «Гамма»"):
            details = OrganisationDetails(full_name=name, short_name=name)
            add_organisation(request, details, OrganisationStatus.VOTES)

    await register_organisers(world)
    await as_organiser(world, work)


async def fill_huge(world: World) -> None:
    """Add 300 organisations, many of everything else, and 1,000 characters of the staff's texts."""

    def work(request: Request) -> list[int]:
        ids = _add_organisations(request)
        _add_columns(request, ids)
        _add_cooperation(request, ids)
        _add_milestones(request, ids)
        profile = ClusterProfile(
            cluster_type=ClusterType.INDUSTRIAL,
            specialisation=LONG_TITLE,
            specialised_organisation=f"Ассоциация «{LONG_NAME}»",
            addressee="Министерство промышленности, торговли и развития предпринимательства",
            about=(_SENTENCE * 8)[:600],
            proposals="\n".join([(_SENTENCE * 2)[:99]] * 4),
            signer_post="Председатель совета кластера, генеральный директор технопарка",
            signer_name="К. К. Константинопольский-Преображенский",
        )
        request.store.use(DossierRepository).save_profile(profile)
        return ids

    await register_organisers(world)
    voter_ids = await as_organiser(world, work)
    for number in range(1, 9):
        name = f"Рабочая группа № {number} по импортозамещению и выходу на внешние рынки"
        await add_body(world, name, voter_ids[number::40])


def _add_organisations(request: Request) -> list[int]:
    """Return the ids of those that vote. Every twelfth has no role."""
    roles = [*CLUSTER_ROLE_LABELS, None]
    ids = []
    for number in range(1, HUGE_VOTER_COUNT + HUGE_OBSERVER_COUNT + 1):
        details = OrganisationDetails(
            inn=f"54{number:08}",
            ogrn=f"11654{number:08}",
            full_name=f"Общество с ограниченной ответственностью «{LONG_NAME} № {number}»",
            short_name=f"ООО «{LONG_NAME} № {number}»",
            cluster_role=roles[number % len(roles)],
            specialisation=LONG_TITLE,
        )
        status = OrganisationStatus.VOTES
        if number > HUGE_VOTER_COUNT:
            status = OrganisationStatus.OBSERVES
        ids.append(add_organisation(request, details, status))
    return ids[:HUGE_VOTER_COUNT]


def _add_columns(request: Request, ids: list[int]) -> None:
    def add(column: RegisterColumn, value: CellValue, step: int) -> None:
        column_id = request.store.use(RegisterColumnRepository).add(column)
        years = [0]
        if column.is_yearly:
            years = [request.today.year - 2, request.today.year - 1]
        for year in years:
            cells = [Cell(CellKey(column_id, each, year), value) for each in ids[::step]]
            request.store.use(RegisterColumnRepository).save_cells(cells)

    named = RegisterColumn(name="", kind=ColumnKind.NUMBER, printing=Printing.BY_ORGANISATION)
    yearly = replace(named, is_yearly=True, unit="тыс. руб.")
    add(replace(yearly, name="Среднесписочная численность работников", unit="чел."), Decimal(48), 1)
    for subject in ("отгруженной продукции", "экспорта", "инвестиций в основной капитал"):
        name = f"Объём {subject} собственного производства"
        add(replace(yearly, name=name, printing=Printing.TOTAL_ONLY), Decimal("12345678.9"), 2)
    add(replace(yearly, name="Затраты на исследования"), Decimal("1250.5"), 20)
    for number in range(1, 7):
        name = f"Подписано дополнительное соглашение № {number} об участии в кластере"
        add(replace(named, name=name, kind=ColumnKind.YES_NO), number != 2, 30)
    add(replace(named, name="Основная продукция", kind=ColumnKind.TEXT), LONG_TITLE, 50)


def _add_cooperation(request: Request, ids: list[int]) -> None:
    for number in range(120):
        link = Link(
            supplier_id=ids[number],
            customer_id=ids[number * 7 % 150 + 130],
            kind=LinkKind.SUPPLY,
            subject=f"Комплектующие и расходные материалы, партия {number}",
            is_active=number % 10 > 0,
            has_contract=bool(number % 2),
            contract=[None, f"№ {number} от 12.01.2026"][number % 2],
            state=LinkState.CONFIRMED,
            is_entered=True,
        )
        request.store.use(LinkRepository).add(link)
    for number in range(1, 6):
        project = Project(
            title=f"{LONG_TITLE}, очередь {number}",
            goal=LONG_TITLE,
            lead_id=ids[number],
            ticked=dict.fromkeys(ids[number * 10 : number * 10 + 21], ""),
            stage=ProjectStage.DEVELOPMENT,
            budget=f"{number} 250,5 млн руб.",
            starts_on=request.today,
            result=LONG_TITLE,
            needs="Соинвестор\nПлощадка для испытаний",
        )
        request.store.use(ProjectRepository).add(project)


def _add_milestones(request: Request, ids: list[int]) -> None:
    phases = list(Phase)
    for number in range(28):
        item = ActionItem(
            text=f"{LONG_TITLE}, этап {number + 1}",
            due=request.today + timedelta(days=20 * (number - 5)),
            organisation_id=ids[number],
            phase=phases[number // 4],
            published_on=request.today,
        )
        if number < 4:
            item = replace(item, state=State.DONE, done_on=item.due)
        item_id = request.store.action_items.add(item)
        request.store.action_items.update(replace(item, id=item_id))
