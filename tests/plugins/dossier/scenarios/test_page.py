"""What the secretary is told before she downloads the dossier, and how she mends it."""

from __future__ import annotations

import re
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, replace
from datetime import timedelta
from decimal import Decimal
from hashlib import sha256

import pytest

from bot.features.assembly.models import FOR
from bot.features.home.places import option_id
from bot.features.people.organisations.rules import CLUSTER_ROLES
from bot.features.roadmap.forms import TEMPLATE_OWNERS
from bot.features.roadmap.models import ActionItem, Phase
from bot.framework.request import Request
from bot.plugins.cooperation.models import Link, LinkKind, LinkState, Project
from bot.plugins.cooperation.repository import LinkRepository, ProjectRepository
from bot.plugins.dossier.callbacks import ShowDossier, ShowDossierGap
from bot.plugins.dossier.models import ClusterProfile, ClusterType, GapKind
from bot.plugins.dossier.repository import DossierRepository
from bot.plugins.figures.columns.models import Cell, CellKey, ColumnKind, Printing, RegisterColumn
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from bot.plugins.figures.requests.callbacks import GiveFigures
from tests.plugins.documents.steps import STRATEGY_TITLE, add_document, draft_adoption, open_review
from tests.plugins.dossier import paper_clusters
from tests.plugins.dossier.steps import download_dossier, open_dossier
from tests.plugins.figures import steps as figures
from tests.support.labels import ru
from tests.support.plugins import needs_plugins
from tests.support.samples.word import word_file
from tests.support.statements import count_statements
from tests.support.steps import assembly, minutes
from tests.support.steps.callbacks import press, send_callback
from tests.support.steps.people import as_organiser, register_organisers
from tests.support.steps.records import wait
from tests.support.steps.roadmap import DONE_TODAY
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER, participant
from tests.support.web_client import WebClient, telegram_user_browser
from tests.support.world import World

NUMBERS = (2, 3, 4, 5)
FIRST = participant(2)
ROLE = CLUSTER_ROLES[0]
CHAIR = VOTER_BASE + 2
SCAN = b"%PDF-1.7 signed"
PROFILE = ClusterProfile(
    cluster_type=ClusterType.INDUSTRIAL,
    addressee="Министерство",
    about="О нас.",
    proposals="Просим.",
    signer_post="Директор",
    signer_name="А. Б. Ветров",
)
LINK = Link(supplier_id=1, customer_id=2, kind=LinkKind.SUPPLY, subject="Корпуса", is_active=True)


@pytest.fixture
async def cluster(world: World) -> World:
    """A cluster whose dossier lacks nothing."""

    def fill(request: Request) -> None:
        store = request.store
        store.use(DossierRepository).save_profile(PROFILE)
        store.use(LinkRepository).add(replace(LINK, state=LinkState.CONFIRMED, is_entered=True))
        store.use(ProjectRepository).add(
            Project(title="Протез", goal="Выпуск", lead_id=1, budget="5 млн руб.")
        )
        add_milestone(request, "Устав", days=30)

    await add_voters(world, *NUMBERS)
    await as_organiser(world, fill)
    await by_sql(f"UPDATE organisations SET cluster_role = '{ROLE}', address = 'Омск'")(world)
    return world


def add_milestone(request: Request, text: str, *, days: int) -> None:
    due = request.today + timedelta(days=days)
    item = ActionItem(text=text, due=due, phase=Phase.AGREEMENT, published_on=request.today)
    item_id = request.store.action_items.add(item)
    request.store.action_items.update(replace(item, id=item_id))


def add_column(request: Request, value_count: int, limit: Printing | None = None) -> None:
    column = RegisterColumn(name="Штат", kind=ColumnKind.NUMBER, printing=Printing.BY_ORGANISATION)
    column_id = request.store.use(RegisterColumnRepository).add(column)
    ids = range(1, value_count + 1)
    cells = [Cell(CellKey(column_id, each), Decimal(7), limit) for each in ids]
    request.store.use(RegisterColumnRepository).save_cells(cells)


Cause = Callable[[World], Awaitable[object]]
Mend = Callable[[WebClient, World], Awaitable[object]]


def by_service(work: Callable[[Request], object]) -> Cause:
    return lambda world: as_organiser(world, work)


def by_sql(*statements: str) -> Cause:
    def work(request: Request) -> None:
        for statement in statements:
            request.store.use(DossierRepository)._sql.change_unnamed(statement)

    return by_service(work)


def clearing(assignment: str) -> Cause:
    return by_sql(f"UPDATE organisations SET {assignment} WHERE id = 1")


def filling(**values: str) -> Mend:
    return lambda page, _world: page.saves(**values)


def pressing(*keys: str) -> Mend:
    return lambda page, _world: page.presses(*map(ru, keys))


async def hold_meeting(world: World) -> None:
    meeting = await assembly.add_meeting(world, chair_id=await minutes.person_id(world, CHAIR))
    await assembly.check_in(world, meeting)
    ballot = await assembly.add_ballot(world, meeting, "Утвердить смету")
    await assembly.enter_hands(world, ballot, dict.fromkeys(range(1, 5), FOR))
    await assembly.close_ballot(world, ballot)
    await minutes.issue_minutes(world, meeting)


async def upload_scan(page: WebClient, world: World) -> None:
    await page.presses(ru("minutes-add-scan"))
    await page.attaches("scan.pdf", content=SCAN)
    if "/forms/" in page.url:
        await page.presses(ru("form-send-minutes_scan"))
    await world.settle()


async def lose_scan(world: World) -> None:
    await hold_meeting(world)
    await world.presses(ORGANISER, ru("minutes-add-scan"))
    await world.sends_file(ORGANISER, "scan.pdf", SCAN, mime="application/pdf")
    await world.presses(ORGANISER, ru("form-send-minutes_scan"))
    await world.app.file_fetcher.download_pending()
    contents = world.app.file_store.contents
    digest = sha256(SCAN).hexdigest()
    await world.app.database.transaction(lambda store: contents.delete(store, digest))


async def restore_scan(_page: WebClient, world: World) -> None:
    world.app.file_store.contents.write(sha256(SCAN).hexdigest(), SCAN)


async def send_strategy_round(world: World) -> None:
    await add_document(world, word_file("Цели"))
    await open_review(world)


async def adopt_strategy(page: WebClient, world: World) -> None:
    assert page.button(ru("version-to-ballot"))
    await draft_adoption(world)
    await world.presses(ORGANISER, ru("form-send-absentee_vote"))
    for number in NUMBERS:
        await world.presses(VOTER_BASE + number, ru("ballot-choice-for"))
    await wait(world, days=10)


async def forget_operator(world: World) -> None:
    def work(request: Request) -> None:
        cluster = request.app.cluster
        cluster.save(request.store, replace(cluster.get(), operator_address=""))

    await as_organiser(world, work)


async def apply_template(page: WebClient, _world: World) -> None:
    owners = dict.fromkeys(TEMPLATE_OWNERS.values(), "1")
    await page.fills(template_date="01.10.2026", **owners)
    await page.presses(ru("form-send-roadmap_template"))


async def add_link(page: WebClient, _world: World) -> None:
    await page.fills(link_supplier="1", link_customer="3", link_subject="Винты", link_kind="supply")
    await page.presses(ru("form-send-link"))


async def enter_confirmation(page: WebClient, _world: World) -> None:
    await page.presses(ru("link-confirm"), participant(3).short_name)


def asking_and_getting_answers(*numbers: int) -> Mend:
    """Send the request with its defaults, which have the column ticked; these members answer."""

    async def mend(page: WebClient, world: World) -> None:
        await page.presses(ru("form-send-figure_request"))
        for number in numbers:
            await press(world, VOTER_BASE + number, GiveFigures(1, 0))
            assert "Штат: 9" in await world.says(VOTER_BASE + number, "9")
            await world.presses(VOTER_BASE + number, ru("form-send-figure_answer"))

    return mend


@dataclass(frozen=True)
class Case:
    cause: Cause
    button_key: str
    mend: Mend
    """Starts on the page to which the button has led."""
    name: str = ""
    """What the gap must name."""


PROPOSED_LINK = replace(LINK, subject="Винты", asked_id=2)
CASES = {
    GapKind.PARTICIPANTS: Case(
        by_sql("UPDATE organisations SET status = 'former'"),
        "organisation-new",
        filling(
            organisation_short_name="Технопарк",
            organisation_vote="votes",
            organisation_inn=participant(9).inn,
            organisation_cluster_role=ROLE,
            organisation_address="Томск",
        ),
    ),
    GapKind.MINUTES: Case(hold_meeting, "gap-minutes-mend", upload_scan),
    GapKind.FILES: Case(lose_scan, "record-open", restore_scan),
    GapKind.DOCUMENTS: Case(send_strategy_round, "record-open", adopt_strategy, STRATEGY_TITLE),
    GapKind.LETTERHEAD: Case(
        forget_operator,
        "gap-letterhead-mend",
        filling(cluster_address="Томск", cluster_zone=str(option_id("Asia/Novosibirsk"))),
    ),
    GapKind.TEXTS: Case(
        by_sql("UPDATE cluster_settings SET proposals = NULL"),
        "gap-texts-mend",
        filling(dossier_proposals="Просим помочь."),
        ru("label-dossier_proposals"),
    ),
    GapKind.SIGNER: Case(
        by_sql("UPDATE cluster_settings SET signer_name = NULL"),
        "gap-signer-mend",
        filling(dossier_signer_name="В. Г. Дымов"),
    ),
    GapKind.REGISTRATION: Case(
        by_sql("UPDATE cluster_settings SET legal_form = 'фонд', registration_number = NULL"),
        "gap-registration-mend",
        filling(specialised_organisation="Фонд «Медтех»", registration_number="1165499000017"),
        ru("label-registration_number"),
    ),
    GapKind.INN: Case(
        clearing("inn = NULL"),
        "gap-inn-mend",
        filling(organisation_inn=FIRST.inn),
        FIRST.short_name,
    ),
    GapKind.ROLE: Case(
        clearing("cluster_role = NULL"),
        "gap-role-mend",
        filling(organisation_cluster_role=ROLE),
        FIRST.short_name,
    ),
    GapKind.FULL_NAME: Case(
        clearing("full_name = short_name"),
        "gap-full-name-mend",
        filling(organisation_full_name=FIRST.full_name),
        FIRST.short_name,
    ),
    GapKind.ROAD_MAP: Case(
        by_sql("UPDATE action_items SET state = 'cancelled'"), "gap-road-map-mend", apply_template
    ),
    GapKind.LATE_MILESTONES: Case(
        by_service(lambda request: add_milestone(request, "Опрос", days=-3)),
        "gap-late-mend",
        lambda page, _world: page.presses(ru("action-done"), ru("page-next"), DONE_TODAY),
        "Опрос",
    ),
    GapKind.LINKS: Case(
        by_sql("UPDATE links SET state = 'ended'"),
        "gap-links-mend",
        add_link,
    ),
    GapKind.UNCONFIRMED_LINKS: Case(
        by_service(lambda request: request.store.use(LinkRepository).add(PROPOSED_LINK)),
        "gap-unconfirmed-mend",
        enter_confirmation,
        "Винты",
    ),
    GapKind.TOTALS: Case(
        by_service(lambda request: add_column(request, 2)),
        "figures-ask",
        asking_and_getting_answers(4, 5),
        "Штат",
    ),
    GapKind.VALUES: Case(
        by_service(lambda request: add_column(request, 3)),
        "figures-ask",
        asking_and_getting_answers(5),
        "Штат — нет у 1 из 4",
    ),
    GapKind.CONTRACTS: Case(
        by_sql("UPDATE links SET contract = '№ 5'"),
        "gap-contracts-mend",
        filling(link_has_contract="yes"),
        FIRST.short_name,
    ),
    GapKind.ADDRESS: Case(
        clearing("address = NULL"),
        "gap-address-mend",
        filling(organisation_address="Томск"),
        FIRST.short_name,
    ),
}


@pytest.mark.parametrize("kind", GapKind)
async def test_every_gap_is_told_and_its_button_leads_to_where_it_is_mended(
    cluster: World, kind: GapKind
):
    case = CASES[kind]
    page = await telegram_user_browser(cluster, ORGANISER)
    assert ru("dossier-complete") in await page.opens("/dossier")

    await case.cause(cluster)
    shown = await page.opens("/dossier")
    assert ru(f"gap-{kind}", count=1) in shown
    assert case.name in shown
    assert page.button(ru("dossier-download"))

    await page.presses(ru(case.button_key))
    await case.mend(page, cluster)
    assert ru("dossier-complete") in await page.opens("/dossier")


async def test_several_records_are_listed_each_with_its_own_button(cluster: World):
    await by_sql("UPDATE organisations SET inn = NULL WHERE id <= 2")(cluster)
    await open_dossier(cluster)

    listed = await cluster.presses(ORGANISER, ru("gap-inn", count=2))
    names = [participant(number).short_name for number in NUMBERS]
    assert [name in listed for name in names] == [True, True, False, False]

    await cluster.presses(ORGANISER, names[0])
    assert ru("question-organisation_inn") in cluster.screen(ORGANISER)


async def test_the_site_returns_to_the_list_after_each_record_is_mended(cluster: World):
    await by_sql("UPDATE organisations SET address = NULL WHERE id <= 2")(cluster)
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/dossier")
    mend = ru("gap-address-mend")

    assert ru("gap-address", count=2) in await page.presses(mend, mend, ru("form-cancel"))

    await page.presses(mend)
    assert re.findall(r'name="(\w+)"[^>]* autofocus', page.html) == ["organisation_address"]
    shown = await page.saves(organisation_address="Томск")
    assert ru("record-saved") in shown
    assert ru("gap-address", count=1) in shown
    assert ru("record-edit") not in shown

    await page.presses(mend)
    assert ru("gap-mended") in await page.saves(organisation_address="Омск")


async def test_the_chat_reaches_every_gap_of_a_new_cluster_within_six_rows(world: World):
    await paper_clusters.fill_tiny(world)
    pages = [await open_dossier(world)]
    while True:
        assert len(world.messages(ORGANISER)[-1]["buttons"]) <= 6
        labels = world.labels(ORGANISER)
        for key in ("dossier-download", "dossier-edit-profile"):
            assert ru(key) in labels
        if "→" not in labels:
            break
        pages.append(await world.presses(ORGANISER, "→"))

    for kind in ("texts", "signer", "inn", "role", "full-name", "road-map", "links", "address"):
        assert ru(f"gap-{kind}", count=3) in "".join(pages)


async def test_a_gap_that_was_mended_meanwhile_says_so(cluster: World):
    assert ru("gap-mended") in await press(cluster, ORGANISER, ShowDossierGap(GapKind.INN))


async def test_a_column_is_printed_as_she_chooses_but_a_promise_is_kept(cluster: World):
    await as_organiser(cluster, lambda request: add_column(request, 4, Printing.TOTAL_ONLY))
    promise = ru("dossier-page-promised", count=4)
    page = await telegram_user_browser(cluster, ORGANISER)
    assert promise in await page.opens("/dossier")
    assert promise in await open_dossier(cluster)

    await cluster.presses(
        ORGANISER,
        ru("dossier-columns-button"),
        "Штат",
        ru("column-printing-total_only"),
        ru("record-save"),
    )
    assert promise not in await page.opens("/dossier")
    assert "Штат" in (await download_dossier(cluster)).text

    await page.presses(ru("record-edit"))
    assert "Штат Не печатается" in await page.saves(column_printing="not_printed")
    assert "Штат" not in (await download_dossier(cluster)).text


async def test_the_download_explains_the_question_that_word_will_ask(world: World):
    await register_organisers(world)
    await download_dossier(world)
    assert ru("dossier-archive") in str(world.messages(ORGANISER)[-2:])


async def test_statements_do_not_grow_with_the_register(cluster: World):
    async def count() -> int:
        await cluster.says(ORGANISER, "/menu")
        with count_statements() as counts:
            await send_callback(cluster, ORGANISER, ShowDossier())
        return counts.total()

    await by_sql("UPDATE organisations SET inn = NULL, address = NULL, cluster_role = NULL")(
        cluster
    )
    await as_organiser(cluster, lambda request: add_column(request, 2))
    before = await count()
    await paper_clusters.fill_huge(cluster)
    assert await count() == before


@pytest.mark.parametrize("allows_total", [True, False])
async def test_a_total_that_was_asked_for_but_is_not_printed_is_a_gap(
    world: World, allows_total: bool
):
    await figures.set_up_figures(world)
    await figures.ask_for_figures(world, allows_total=allows_total)

    await press(world, ORGANISER, ShowDossierGap(GapKind.TOTALS))

    assert (ru("gap-totals-not-printed") in world.screen(ORGANISER)) is allows_total


@pytest.mark.parametrize(("year", "is_offered"), [(2025, True), (2026, False)])
async def test_a_gap_leads_only_to_a_request_for_its_year(
    world: World, year: int, is_offered: bool
):
    await figures.set_up_figures(world)
    await by_sql("UPDATE register_columns SET printing = 'by_organisation'")(world)
    await figures.ask_for_figures(world)
    cells = [Cell(CellKey(column_id, 1, year), Decimal(7), None) for column_id in (1, 2)]
    await as_organiser(
        world, lambda request: request.store.use(RegisterColumnRepository).save_cells(cells)
    )

    await press(world, ORGANISER, ShowDossierGap(GapKind.TOTALS))
    await world.presses(ORGANISER, figures.EMPLOYEES)

    expected = "Кто не ответил · 3" if is_offered else ru("form-send-figure_request")
    assert expected in world.labels(ORGANISER)


@needs_plugins("spreadsheet_import")
async def test_an_empty_register_can_be_imported_from_the_page(world: World):
    await paper_clusters.fill_first_day(world)
    browser = await telegram_user_browser(world, ORGANISER)

    assert "Загрузить список" in await browser.opens("/dossier")


async def test_the_working_tables_point_to_the_annexes(world: World):
    await paper_clusters.fill_first_day(world)
    browser = await telegram_user_browser(world, ORGANISER)

    assert ru("dossier-instead-of-tables") in await browser.opens("/spreadsheets")


async def test_warning_above_the_spreadsheets_leads_to_the_dossier(world: World) -> None:
    await add_voters(world, 2)
    await world.says(ORGANISER, "/participants")
    assert ru("dossier-instead-of-tables") in await world.presses(ORGANISER, ru("directory-export"))
    await world.presses(ORGANISER, ru("dossier-title"))
    assert ru("dossier-download") in world.labels(ORGANISER)
