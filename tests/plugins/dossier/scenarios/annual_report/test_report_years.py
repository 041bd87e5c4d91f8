"""The annual report shows its own year. The expected figures are counted by hand from the story."""

from __future__ import annotations

import re
from datetime import datetime, timedelta
from decimal import Decimal
from pathlib import Path
from zoneinfo import ZoneInfo

from bot.features.assembly.models import FOR
from bot.features.decisions.callbacks import RepealDecision
from bot.features.people.models import OrganisationDetails, OrganisationStatus
from bot.features.people.organisations import services as organisations
from bot.framework.acting import ActingFor
from bot.framework.callbacks import Callback
from bot.framework.i18n import Language
from bot.framework.records.editing import created
from bot.framework.request import Request
from bot.plugins.cooperation import services as cooperation
from bot.plugins.cooperation.handlers import LINK, PROJECT
from bot.plugins.cooperation.models import Link, LinkKind, LinkState, Project, ProjectStage
from bot.plugins.cooperation.repository import LinkRepository, ProjectRepository
from bot.plugins.dossier.annual_report import document
from bot.plugins.dossier.annual_report.report import load_report
from bot.plugins.dossier.models import ClusterProfile
from bot.plugins.dossier.repository import DossierRepository
from bot.plugins.figures.columns.models import Cell, CellKey, ColumnKind, Printing, RegisterColumn
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from tests.plugins.dossier import paper_clusters
from tests.plugins.dossier.steps import download_report
from tests.support.demo import open_demo
from tests.support.labels import ru
from tests.support.releases.activity import SECRETARY
from tests.support.releases.saved import every_release, install_release, start_cluster
from tests.support.statements import count_statements
from tests.support.steps import assembly, minutes, roadmap
from tests.support.steps.callbacks import press
from tests.support.steps.people import as_organiser, change_status
from tests.support.steps.records import edit_fields
from tests.support.steps.roadmap import MARK_DONE
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER
from tests.support.word_text import text_lines
from tests.support.world import World

VOTES, OBSERVES, FORMER = OrganisationStatus
CHAIR = VOTER_BASE + 2
"""The representative of the first organisation."""
ZONE = ZoneInfo("Asia/Novosibirsk")


def go_to(world: World, local_time: str) -> None:
    world.clock.current_time += (
        datetime.fromisoformat(local_time).replace(tzinfo=ZONE) - world.clock.now()
    )


async def admit(world: World, name: str, status: OrganisationStatus = VOTES) -> int:
    details = OrganisationDetails(full_name=name, short_name=name)
    return await as_organiser(world, lambda r: organisations.add_organisation(r, details, status))


async def merge(world: World, duplicate_id: int, survivor_id: int) -> None:
    def work(request: Request) -> None:
        get = request.store.organisations.get
        organisations.merge(request, get(duplicate_id), get(survivor_id))

    await as_organiser(world, work)


async def decide(world: World, present_ids: list[int], *questions: str, **fields: object) -> None:
    chair_id = await minutes.person_id(world, CHAIR)
    meeting = await assembly.add_meeting(
        world, chair_id=chair_id, title="О взносах и смете", **fields
    )
    await assembly.check_in(world, meeting, present_ids)
    for question in questions:
        ballot = await assembly.add_ballot(world, meeting, question)
        await assembly.enter_hands(world, ballot, dict.fromkeys(present_ids, FOR))
        await assembly.close_ballot(world, ballot)
    await minutes.issue_minutes(world, meeting)
    await minutes.sign_minutes(world, meeting, CHAIR)


async def state_link(world: World, account: int, supplier_id: int, customer_id: int) -> int:
    def work(request: Request) -> int:
        link = Link(
            supplier_id=supplier_id,
            customer_id=customer_id,
            kind=LinkKind.SUPPLY,
            subject="Корпуса",
            is_active=True,
        )
        link_id = cooperation.add_link(request, link)
        created(request, LINK, link_id)
        return link_id

    return await assembly.as_person(world, account, work)


async def answer_link(world: World, link_id: int, state: LinkState) -> None:
    def work(request: Request) -> None:
        link = LINK.get(request, link_id)
        acting_for = ActingFor(link.customer_id, link.customer_name, is_entered=False)
        cooperation.answer_link(request, link, acting_for, state)

    await as_organiser(world, work)


async def add_project(world: World, title: str, stage: ProjectStage, budget: str) -> Callback:
    def work(request: Request) -> Callback:
        project = Project(
            title=title, goal="Цель", lead_id=1, stage=stage, budget=budget, starts_on=request.today
        )
        project_id = request.store.use(ProjectRepository).add(project)
        created(request, PROJECT, project_id)
        return PROJECT.show(project_id)

    return await as_organiser(world, work)


async def add_milestone(world: World, text: str, due: str) -> None:
    await roadmap.add_item(world, text, roadmap.STAFF, due, ru("phase-initiation"))


async def reach(world: World, text: str) -> None:
    await roadmap.open_item(world, ORGANISER, text)
    await world.presses(ORGANISER, *MARK_DONE)


async def add_headcount(world: World, values: dict[int, dict[int, int]]) -> None:
    def work(request: Request) -> None:
        for name, printing in ("Штат", Printing.BY_ORGANISATION), ("Тайна", Printing.NOT_PRINTED):
            column = RegisterColumn(
                name=name, kind=ColumnKind.NUMBER, is_yearly=True, printing=printing
            )
            column_id = request.store.use(RegisterColumnRepository).add(column)
            for year, numbers in values.items():
                request.store.use(RegisterColumnRepository).save_cells(
                    Cell(CellKey(column_id, each_id, year), Decimal(number))
                    for each_id, number in numbers.items()
                )

    await as_organiser(world, work)


def list_chapters(report: str) -> list[str]:
    return re.findall(r"^\d\. .+", report, re.MULTILINE)


def assert_has(report: str, *parts: str) -> None:
    """Check for each part, in which " | " stands between cells or lines."""
    for part in parts:
        assert part.replace(" | ", "\n") in report


async def test_the_report_on_a_year_stays_the_same_in_later_years(world: World):  # noqa: PLR0915 - one story
    await add_voters(world, 2, 3)
    leaver = await admit(world, "Уход")
    watcher = await admit(world, "Зоркий", OBSERVES)
    absorbed = await admit(world, "Слияние")
    await merge(world, await admit(world, "Дубль"), leaver)
    await decide(world, [1, 2, leaver], "Утвердить взнос", "Утвердить смету")
    await state_link(world, ORGANISER, 1, leaver)
    disputed_later = await state_link(world, ORGANISER, 2, 1)
    confirmed_later = await state_link(world, CHAIR, 1, 2)
    implant = await add_project(world, "Имплант", ProjectStage.PILOT, "10 млн руб.")
    idea = await add_project(world, "Замысел", ProjectStage.IDEA, "7 млн руб.")
    for text in ("Устав", "Реестр", "Стратегия", "Выставка"):
        await add_milestone(world, text, "01.12.2026")
    await reach(world, "Устав")
    await add_headcount(
        world,
        {
            2025: {1: 10, 2: 20, leaver: 70},
            2026: {1: 15, 2: 25, leaver: 85, watcher: 50, absorbed: 1000},
            2027: {1: 10, 2: 20, leaver: 500, watcher: 51},
        },
    )
    go_to(world, "2026-12-31 23:59")
    await admit(world, "Канун")
    go_to(world, "2027-01-01 00:00")  # it is still December in UTC
    first = await download_report(world, 2026)

    await admit(world, "Полночь")
    mistake = await admit(world, "Ошибка")
    await as_organiser(world, lambda r: organisations.delete(r, r.store.organisations.get(mistake)))
    go_to(world, "2027-02-10 10:00")
    await change_status(world, "Уход", FORMER)
    await change_status(world, "Зоркий", VOTES)
    await merge(world, absorbed, 2)
    await answer_link(world, disputed_later, LinkState.DISPUTED)
    await answer_link(world, confirmed_later, LinkState.CONFIRMED)
    await press(world, ORGANISER, implant)
    await edit_fields(world, ORGANISER, {ru("label-project_budget"): "99 млн руб."})
    await press(world, ORGANISER, idea)
    await edit_fields(world, ORGANISER, {ru("label-project_stage"): ProjectStage.DEVELOPMENT})
    await reach(world, "Реестр")
    await roadmap.open_item(world, ORGANISER, "Стратегия")
    await edit_fields(world, ORGANISER, {ru("label-action_due"): "01.06.2028"})
    await decide(world, [1, 2, watcher], "Отменить взнос")
    await press(world, ORGANISER, RepealDecision(1))
    await world.presses(ORGANISER, "10.02.2027: Отменить взнос.")
    council_id = await assembly.add_body(world, "Совет", [1, 2])
    go_to(world, "2027-03-10 10:00")
    await decide(world, [1, 2], "Созвать собрание", body_id=council_id)
    go_to(world, "2028-01-20 10:00")
    await world.execute("UPDATE bodies SET name = 'Иное', cancel_reason = 'Распущен' WHERE id > 1")
    await change_status(world, "Канун", FORMER)

    assert await download_report(world, 2026) == first
    assert_has(
        first,
        "На 31 декабря 2026 г. в кластере 5 участников и 1 наблюдатель. "
        "Подтверждённых связей, включая планируемые, — 2.",
        "Участники | 5 | выбывших нет",
        "Принятые решения | 2 | протоколов — 1",
        "Начатые проекты | 1",
        "План года | 1 из 4",
        "Изменение | Штат | по 3 участникам из 5 | 100 | 125 | +25 % | В суммах",
        "Общее собрание | 1 | 2 | 75 %",
        "Декабрь | В реестр внесён участник: Канун.",
        "Общее собрание, 02.03.2026: «О взносах и смете».",
        "Инициирование | Реестр | не назначен",
        "Устав | 01.12.2026 | 02.03.2026 | Реестр | 01.12.2026 | не завершено",
    )
    assert not re.search("Полночь|Дубль|Замысел|Совет|Тайна|(?i:отмен)", first)

    second = await download_report(world, 2027)
    assert_has(
        second,
        "Новые участники | 2 | выбывших — 1",
        "Принятые решения | 2 | протоколов — 2",
        "Начатые проекты | 1",
        "Участники на конец года | 5 | 5 | 0 | Наблюдатели на конец года | 1 | 0 | −1",
        "Подтверждённые связи на конец года | 2 | 1 | −1",
        "Штат | по 3 участникам из 5 | 90 | 81 | −10 %",
        "Общее собрание | 1 | 1 | 60 % | Совет | 1 | 1 | 100 %",
        "Январь | Принят участник: Полночь. | Февраль",
        "Выбыл участник: Уход.",
        "Принят участник: Зоркий.",
        "объединён с другим участник: Слияние.",
        "Начат проект: Замысел.",
        "Реестр | 01.12.2026 | 10.02.2027",
        "Задачи на 2028 год",
        "Инициирование | Стратегия | 01.06.2028",
    )
    assert not re.search("Ошибка|Канун|смету|План года", second)

    third = await download_report(world, 2028)
    assert_has(
        third,
        "по состоянию на 20 января 2028 г.",
        "Участники | 4 | выбывших — 1",
        "Участники | 5 | 4 | −1",
        "Стратегия | 01.06.2028 | срок не истёк",
    )
    assert list_chapters(third) == [
        "1. Год в цифрах",
        "2. Хроника года",
        "3. План и его выполнение",
        "4. Задачи на 2029 год",
    ]
    assert "Приложение" not in third


async def test_a_total_that_would_give_a_value_away_is_explained_not_reduced(world: World):
    await add_voters(world, 2)
    ids = [await admit(world, f"Завод {number}") for number in range(7)]
    await add_headcount(world, {2025: dict.fromkeys(ids[1:], 10), 2026: dict.fromkeys(ids, 20)})
    await world.execute("UPDATE register_columns SET printing = 'total_only' WHERE name = 'Штат'")

    assert "Штат" not in await download_report(world, 2026)
    assert world.find_messages(ORGANISER, "annual-not-compared", names="Штат")


async def test_a_year_before_the_register_has_the_roll_of_its_minutes(world: World):
    await add_voters(world, 2, 3)
    await decide(world, [1, 2], "Создать кластер", starts_at=datetime(2025, 12, 1, 10, tzinfo=ZONE))
    world.clock.tick(days=2)
    await admit(world, "Новичок")

    report = await download_report(world)

    assert "По протоколу общего собрания от 1 декабря 2025 г. в кластере 2 участника." in report
    assert "Создать кластер." in report
    assert "Сравнение" not in await download_report(world, 2026)


async def test_on_the_first_day_the_report_has_no_figures(world: World):
    await paper_clusters.fill_first_day(world)

    report = await download_report(world)

    assert ru("annual-empty") in report
    assert list_chapters(report) == []


async def test_three_organisations_are_named_and_the_signer_is_the_dossiers(world: World):
    await paper_clusters.fill_tiny(world)
    profile = ClusterProfile(signer_post="Председатель совета", signer_name="Б. Н. Заречный")
    await as_organiser(
        world, lambda request: request.store.use(DossierRepository).save_profile(profile)
    )

    report = await download_report(world)

    assert list_chapters(report) == ["1. Год в цифрах", "2. Хроника года"]
    assert "В реестр внесены участники: ООО «Альфа»; ООО «Бета»; АО «Гамма»." in report
    assert re.search(r"Председатель совета[\s_]+Б. Н. Заречный\nИсполнитель: ", report)
    assert not re.search(r"связ|Таблица|\b0\b", report)


async def test_300_organisations_take_two_lines_and_no_more_statements(world: World):
    async def count() -> int:
        with count_statements() as counts:
            await as_organiser(world, lambda request: load_report(request, 2026))
        return counts.total()

    await paper_clusters.fill_huge(world)
    report = await download_report(world)
    before = await count()
    await admit(world, "Новичок")
    await state_link(world, ORGANISER, 1, 2)
    await add_project(world, "Имплант", ProjectStage.PILOT, "10 млн руб.")

    assert "внесены участники: всего 290.\nВ реестр внесены наблюдатели: всего 10." in report
    assert paper_clusters.LONG_NAME not in report
    assert "от 12.01.2026" not in report, "a contract"
    assert await count() == before

    for number in range(3):
        await add_project(world, f"Проект {number}", ProjectStage.PILOT, "")
    assert "Начаты проекты: всего 9." in await download_report(world)


async def read_report(world: World, account: int) -> str:
    report = await assembly.as_person(world, account, lambda r: load_report(r, r.today.year))
    return "\n".join(text_lines(document.render(report)))


async def count_rows(world: World, rows: str) -> object:
    [(count,)] = await world.rows(f"SELECT COUNT(*) FROM {rows}")
    return count


@every_release
async def test_the_data_of_a_released_version_gives_a_report(release: Path, tmp_path: Path):
    settings, facts = install_release(release, tmp_path)
    async with start_cluster(settings, facts.saved_at + timedelta(minutes=1)) as world:
        report = await read_report(world, SECRETARY)

        year = facts.saved_at.year
        voters = await count_rows(world, "organisations WHERE status = 'votes'")
        decisions = await count_rows(world, f"decisions WHERE year = {year}")
        links = await world.app.database.read(
            lambda store: store.use(LinkRepository).list_current()
        )
        assert_has(
            report,
            f"в кластере {voters} участник",
            f"Принятые решения | {decisions} | ",
            f"включая планируемые, — {sum(link.is_confirmed for link in links)}.",
        )


async def test_the_english_demo_has_every_chapter_and_no_russian(tmp_path: Path):
    async with open_demo(tmp_path, Language.EN) as world:
        report = await read_report(world, 1001)

    assert len(list_chapters(report)) >= 4
    assert "Comparison with the previous year" in report
    assert not re.search("[а-яё]", report, re.IGNORECASE)
