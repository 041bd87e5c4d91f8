"""The dossier's summary. Its figures are compared with counts in plain SQL."""

from __future__ import annotations

import re
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from pathlib import Path
from typing import Any

from bot.features.assembly.counting.choices import choice_from_keys
from bot.features.assembly.models import BallotKind
from bot.features.ballots import legal_form
from bot.features.people.models import OrganisationDetails, OrganisationStatus
from bot.features.people.organisations import services as organisations
from bot.features.roadmap.models import ActionItem, Phase, State
from bot.framework.request import Request
from bot.plugins.cooperation.models import Link, LinkKind, LinkState, Project, ProjectStage
from bot.plugins.cooperation.repository import LinkRepository, ProjectRepository
from bot.plugins.dossier.models import ClusterProfile
from bot.plugins.dossier.repository import DossierRepository
from bot.plugins.figures.columns.models import Cell, CellKey, ColumnKind, Printing
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from tests.plugins.dossier.paper_clusters import fill_first_day, fill_huge, fill_tiny
from tests.plugins.dossier.steps import download_dossier
from tests.plugins.dossier.tables import read_pairs, read_tiles
from tests.plugins.figures.steps import add_column
from tests.support.demo import open_demo
from tests.support.labels import ru
from tests.support.steps import assembly
from tests.support.steps.people import as_organiser, register_organisers, submit_applications
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

SECRETARY_OF_DEMO = 1001
VOTERS = "FROM organisations o WHERE o.status = 'votes'"
INDUSTRIAL = f"{VOTERS} AND o.cluster_role IN ('core_manufacturer', 'supplier', 'engineering')"
ACTIVE_LINKS = (
    "FROM links l WHERE l.state = 'confirmed' AND l.is_active = 1 AND NOT EXISTS (SELECT 1"
    " FROM organisations s WHERE s.id IN (l.supplier_id, l.customer_id) AND s.status = 'former')"
)
MILESTONES = "FROM action_items WHERE phase IS NOT NULL AND state <> 'cancelled'"
PROJECTS = (
    "FROM projects p WHERE p.stage <> 'closed' OR EXISTS (SELECT 1 FROM project_participants m"
    " WHERE m.project_id = p.id AND m.organisation_id <> p.lead_id)"
)


def list_numbers(*texts: str) -> list[Decimal]:
    found = re.findall(r"\d+(?: \d{3}\b)*(?:,\d+)?", "; ".join(texts))
    return [Decimal(number.replace(" ", "").replace(",", ".")) for number in found]


async def count(world: World, clauses: str) -> int:
    [(number,)] = await world.rows(f"SELECT COUNT(*) {clauses}")
    return number


async def list_values(world: World, name: str, year: int) -> list[str]:
    rows = await world.rows(
        "SELECT v.value FROM register_cells v JOIN register_columns c ON c.id = v.column_id"
        " JOIN organisations o ON o.id = v.organisation_id"
        f" WHERE c.name = '{name}' AND v.year = {year} AND o.status = 'votes'"
        " AND v.value IS NOT NULL"
    )
    return [value for (value,) in rows]


async def check_tiles(world: World, file: bytes, years: dict[str, int]) -> None:
    """`years` has the year that is expected for each of the two columns, by its label."""
    expected: dict[str, list[Any]] = {}
    expected["Участники"] = [await count(world, VOTERS), await count(world, INDUSTRIAL)]
    for label, year in years.items():
        values = await list_values(world, label.partition(",")[0], year)
        expected[label] = [sum(map(Decimal, values)), year, len(values)]
    expected["Действующие связи"] = [
        await count(world, ACTIVE_LINKS),
        await count(world, f"{ACTIVE_LINKS} AND l.has_contract = 1"),
    ]
    expected["Совместные проекты"] = [await count(world, PROJECTS)]
    if closed := await count(world, f"FROM (SELECT stage {PROJECTS}) p WHERE stage = 'closed'"):
        expected["Совместные проекты"].insert(1, closed)
    expected["Дорожная карта"] = [
        await count(world, f"{MILESTONES} AND state = 'done'"),
        await count(world, MILESTONES),
    ]
    assert {label: list_numbers(*tile) for label, tile in read_tiles(file).items()} == expected


async def check_tables(world: World, file: bytes) -> None:
    facts = read_pairs(file, ru("summary-formalisation"))
    has_contract = (
        f"EXISTS (SELECT 1 {ACTIVE_LINKS} AND l.has_contract = 1"
        " AND o.id IN (l.supplier_id, l.customer_id))"
    )
    with_contract, industrial, chapter = list_numbers(facts[ru("summary-contracts")])
    assert with_contract == await count(world, f"{INDUSTRIAL} AND {has_contract}")
    assert industrial == await count(world, INDUSTRIAL)
    assert chapter > 0

    answers = await list_values(world, "Соглашение подписано", 0)
    signed = [answers.count("yes"), await count(world, VOTERS), len(answers)]
    assert list_numbers(facts["Соглашение подписано"]) == signed

    today = world.clock.now().astimezone(world.app.context.zone).date()
    coming = []
    for due, text in await world.rows(f"SELECT due, text {MILESTONES} AND state = 'open'"):
        if (day := date.fromisoformat(str(due))) >= today:
            coming.append((day, f"{day:%d.%m.%Y} — {text}"))
    assert facts[ru("summary-next")] == min(coming)[1]
    assert facts[ru("summary-final")] == max(coming)[1]

    projects = await world.rows(
        f"SELECT title, budget FROM (SELECT * {PROJECTS}) p"
        " WHERE priority IS NOT NULL AND stage <> 'closed' ORDER BY priority, id"
    )
    assert list(read_pairs(file, ru("summary-priority-projects")).items()) == projects[:3]


async def test_every_figure_of_the_demo_agrees_with_the_database(tmp_path: Path):
    async with open_demo(tmp_path) as world:
        dossier = await download_dossier(world, SECRETARY_OF_DEMO)

        last_year = world.clock.now().year - 1
        years = {"Работники, чел.": last_year + 1, "Выручка, млн руб.": last_year}
        await check_tiles(world, dossier.summary, years)
        await check_tables(world, dossier.summary)
        facts = read_pairs(dossier.summary, ru("summary-formalisation"))

    state = facts[ru("label-specialised_organisation")]
    assert re.fullmatch(r".+ идёт до [\d.]{10}\. Регистрация по плану — [\d.]{10}", state)
    for label, chapter in (("summary-bodies", "Органы"), ("summary-contracts", "Функциональная")):
        assert f"\n{list_numbers(facts[ru(label)])[-1]}. {chapter}" in dossier.text
    assert re.fullmatch(r"Исполнитель: \w+ \w+, \S+@\S+", dossier.lines[-1])


def add_awkward_data(request: Request) -> None:
    """Add seven voters (1 to 7), an observer (8), and a former, a merged and a deleted one."""
    store = request.store
    for number in range(1, 12):
        name = f"Завод {number}"
        role = ["science", "supplier", None][number % 3]
        details = OrganisationDetails(full_name=name, short_name=name, cluster_role=role)
        status = OrganisationStatus.OBSERVES if number == 8 else OrganisationStatus.VOTES
        organisations.add_organisation(request, details, status)

    cells = []
    for number in range(1, 11):
        cells.append(Cell(CellKey(1, number, 2025), Decimal(f"{number}00.5")))
        cells.append(Cell(CellKey(1, number, 2028), Decimal(9000)))
        cells.append(Cell(CellKey(2, number), Decimal(77)))
        cells.append(Cell(CellKey(3, number, 2024), Decimal(number - 1)))
        if number > 1:
            cells.append(Cell(CellKey(4, number), number % 2 == 0))
    cells.append(Cell(CellKey(3, 1, 2025), Decimal(500)))
    store.use(RegisterColumnRepository).save_cells(cells)

    link = Link(supplier_id=1, customer_id=2, kind=LinkKind.SUPPLY, subject="", is_active=True)
    link = replace(link, state=LinkState.CONFIRMED, has_contract=True, asked_id=2)
    changes: list[dict[str, Any]] = [
        {},
        {"has_contract": None, "contract": "№ 1"},
        {"supplier_id": 4, "has_contract": False},
        {"supplier_id": 8},
    ]
    changes += [{"supplier_id": 9}, {"supplier_id": 4, "is_active": False}]
    for state in (LinkState.PROPOSED, LinkState.DISPUTED, LinkState.ENDED):
        changes.append({"supplier_id": 7, "state": state})
    for number, change in enumerate(changes):
        store.use(LinkRepository).add(replace(link, subject=f"Деталь {number}", **change))

    for budget, stage, partner_ids in (
        ("9,5", ProjectStage.IDEA, []),
        ("100", ProjectStage.PILOT, [2]),
        ("20", ProjectStage.CLOSED, [2]),
        ("7 000", ProjectStage.CLOSED, []),
    ):
        project = Project(title=f"Проект {budget}", goal="Рост", lead_id=1, stage=stage, priority=1)
        ticked = dict.fromkeys(partner_ids, "")
        store.use(ProjectRepository).add(
            replace(project, budget=f"{budget} млн руб.", ticked=ticked)
        )

    for days, state, phase in (
        (-9, State.DONE, Phase.INITIATION),
        (-1, State.OPEN, Phase.INITIATION),
        (1, State.CANCELLED, Phase.STRATEGY),
        (2, State.OPEN, None),
        (3, State.OPEN, Phase.STRATEGY),
        (4, State.OPEN, Phase.FORMALISATION),
    ):
        due = request.today + timedelta(days=days)
        item = ActionItem(text=f"Шаг {days}", due=due, phase=phase, state=state, published_on=due)
        if state is State.DONE:
            item = replace(item, done_on=due)
        store.action_items.update(replace(item, id=store.action_items.add(item)))

    organisations.set_status(request, store.organisations.get(9), OrganisationStatus.FORMER, "")
    organisations.merge(request, store.organisations.get(10), store.organisations.get(3))
    organisations.delete(request, store.organisations.get(11))


async def test_figures_leave_out_all_that_does_not_count(world: World):
    await register_organisers(world)
    named = Printing.BY_ORGANISATION
    await add_column(world, "Выручка", is_yearly=True, printing=Printing.TOTAL_ONLY)
    await add_column(world, "Взнос")
    await add_column(world, "Патенты", is_yearly=True, printing=named)
    await add_column(world, "Соглашение подписано", kind=ColumnKind.YES_NO, printing=named)
    await as_organiser(world, add_awkward_data)
    await submit_applications(world, 2)

    dossier = await download_dossier(world)

    await check_tiles(world, dossier.summary, {"Выручка": 2025, "Патенты": 2024})
    await check_tables(world, dossier.summary)
    assert read_tiles(dossier.summary)["Участники"][0] == "7"
    assert not re.search("Взнос|Завод (9|10|11)|100,5", dossier.text)


async def test_on_the_first_day_there_is_one_sentence_and_a_place_to_sign(world: World):
    await fill_first_day(world)

    dossier = await download_dossier(world)

    assert dossier.annexes == {}
    summary = dossier.lines[dossier.lines.index(ru("dossier-summary")) + 1 :]
    assert summary[0] == ru("summary-no-participants")
    assert [line.strip("_") for line in summary[1:-1]] == ["", "", "", ru("dossier-signing-date")]


async def test_three_organisations_without_links_have_no_zero_and_no_dash(world: World):
    await fill_tiny(world)

    dossier = await download_dossier(world)

    assert read_tiles(dossier.summary) == {"Участники": ("3", ru("summary-with-vote"))}
    assert re.findall(r"^\d\. (.+)", dossier.text, re.MULTILINE) == [
        "Участники",
        "Органы управления",
    ]
    assert not re.search(r"\b0\b|^—$|ИНН", dossier.text, re.MULTILINE)


async def test_a_full_page_keeps_her_texts_and_the_chapters_keep_what_it_drops(world: World):
    await fill_huge(world)

    dossier = await download_dossier(world)

    summary, _, chapters = dossier.text.partition(ru("dossier-contents"))
    [(about, proposals)] = await world.rows("SELECT about, proposals FROM cluster_settings")
    assert about in summary
    assert proposals in summary
    assert "и ещё 7 (раздел 2)" in summary
    for (name,) in await world.rows("SELECT name FROM register_columns"):
        assert name in chapters
    for (name,) in await world.rows(f"SELECT full_name {VOTERS}"):
        assert name in chapters


async def test_the_specialised_organisation_goes_from_ballot_to_registration(world: World):
    async def read_state() -> str | None:
        facts = read_pairs((await download_dossier(world)).summary, ru("summary-formalisation"))
        return facts.get(ru("label-specialised_organisation"))

    async def save(profile: ClusterProfile) -> None:
        await as_organiser(
            world, lambda request: request.store.use(DossierRepository).save_profile(profile)
        )

    await add_voters(world, 2, 3)
    meeting = await assembly.add_meeting(world)
    await assembly.check_in(world, meeting)
    options = await as_organiser(
        world, lambda request: legal_form.build_options(request, {legal_form.OFFERED: "1 2"})
    )
    ballot = await assembly.add_ballot(
        world, meeting, ru("guide-question"), kind=BallotKind.CHOICE, options=options
    )
    assert await read_state() == ru("summary-form-put-to-vote")

    choice = choice_from_keys(ballot, ["association"])
    await assembly.enter_hands(world, ballot, {1: choice, 2: choice})
    await assembly.finalise(world, await assembly.close_ballot(world, ballot))
    assert "форма выбрана: Ассоциация" in str(await read_state())

    profile = ClusterProfile(specialised_organisation="Ассоциация «Медтех»")
    await save(replace(profile, registration_number="1165499000017"))
    state = str(await read_state())
    assert state.startswith("Ассоциация «Медтех». ОГРН 1165499000017. ")
    assert "форма выбрана: Ассоциация" in state


async def test_without_a_decision_the_summary_names_the_form_that_staff_gave(world: World):
    await add_voters(world, 2)
    page = await telegram_user_browser(world, ORGANISER)
    assert ru("gap-registration") not in await page.opens("/dossier")

    profile = ClusterProfile(legal_form="фонд")
    await as_organiser(
        world, lambda request: request.store.use(DossierRepository).save_profile(profile)
    )

    assert ru("gap-registration") in await page.opens("/dossier")
    facts = read_pairs((await download_dossier(world)).summary, ru("summary-formalisation"))
    assert facts[ru("label-specialised_organisation")] == ru("summary-form-named", form="фонд")


async def test_the_website_counts_the_same_milestones(tmp_path: Path) -> None:
    """The demo also has milestones of projects, which neither counts."""
    async with open_demo(tmp_path) as world:
        dossier = await download_dossier(world, SECRETARY_OF_DEMO)
        browser = await telegram_user_browser(world, SECRETARY_OF_DEMO)
        for text in (dossier.text, await browser.opens("/"), await browser.opens("/roadmap")):
            assert re.search(r"\bиз\s15\b", text)
