"""The dossier's chapter on connectedness, and the annexed register."""

from __future__ import annotations

from dataclasses import replace

from bot.features.people.models import OrganisationDetails, OrganisationStatus
from bot.features.people.organisations.services import add_organisation
from bot.framework.i18n import Language
from bot.framework.request import Request
from bot.lib.reports.docx_model import Cell, GroupRow, Paragraph, Picture, RuledTable
from bot.plugins.cooperation.models import Link, LinkKind, LinkState
from bot.plugins.cooperation.repository import LinkRepository
from bot.plugins.dossier.chapters.connectedness import add_chapter
from bot.plugins.dossier.contents import Contents, load_contents
from bot.plugins.dossier.models import ClusterProfile, ClusterType
from bot.plugins.dossier.paper import Chapters
from tests.plugins.dossier.steps import download_dossier
from tests.support.steps.files import read_xlsx
from tests.support.steps.people import as_organiser, register_organisers
from tests.support.world import World


async def add_makers(world: World, *shares: str | None) -> None:
    """Add a manufacturer for each share, named "Завод 1" and so on."""

    def work(request: Request) -> None:
        for number, share in enumerate(shares, 1):
            details = OrganisationDetails(
                full_name=f"Завод {number}",
                short_name=f"Завод {number}",
                cluster_role="core_manufacturer",
                cluster_share=share,
                address=f"ул. Заводская, {number}",
                partner_contact="Иван, +7 913 000-00-00",
            )
            add_organisation(request, details, OrganisationStatus.VOTES)

    await register_organisers(world)
    await as_organiser(world, work)


async def add_link(world: World, supplier_id: int, customer_id: int, **fields: object) -> None:
    link = Link(
        supplier_id=supplier_id,
        customer_id=customer_id,
        kind=LinkKind.SUPPLY,
        subject="Детали",
        is_active=True,
        state=LinkState.CONFIRMED,
        asked_id=customer_id,
    )
    await as_organiser(
        world, lambda request: request.store.use(LinkRepository).add(replace(link, **fields))
    )


async def load(world: World, language: Language = Language.RU) -> Contents:
    return await as_organiser(world, lambda request: load_contents(request, language))


def read_chapter(contents: Contents) -> list[str]:
    """Return a line for each paragraph and row, and "picture" for the map."""
    chapters = Chapters(contents.translate)
    add_chapter(chapters, contents)
    lines = []
    for block in chapters.blocks:
        if isinstance(block, Paragraph):
            lines.append("".join(block.spans))
        elif isinstance(block, Picture):
            lines.append("picture")
        elif isinstance(block, RuledTable):
            lines.append(" | ".join(column.header for column in block.columns))
            lines += map(read_row, block.rows)
    return [line.replace("\xa0", " ") for line in lines]


def read_row(row: GroupRow | tuple[str | Cell, ...]) -> str:
    if isinstance(row, GroupRow):
        return f"{row.title} {row.detail}"
    texts = []
    for cell in row:
        texts += [*cell.lines, *cell.notes] if isinstance(cell, Cell) else [cell]
    return " | ".join(texts)


async def test_confirmed_links_of_present_participants_stand_in_three_groups(world: World) -> None:
    await add_makers(world, "0", "57", None, None, None)
    await add_link(world, 1, 2, has_contract=True, contract="№ 5")
    await add_link(world, 1, 3, has_contract=True, contract="договор от 01.02.2025, будет продлён")
    await add_link(world, 2, 1, has_contract=True)
    await add_link(world, 2, 3, contract="ещё не решили")
    await add_link(world, 3, 4, is_active=False)
    await add_link(world, 4, 1, state=LinkState.PROPOSED)
    await add_link(world, 5, 1)
    await world.execute("UPDATE organisations SET status = 'former' WHERE id = 5")

    lines = read_chapter(await load(world))

    assert lines[1] == (
        "Действующие связи с другими участниками есть у 3 из 4 организаций с правом голоса."
        " Действующих связей — 4, из них с указанным договором — 3; планируемых — 1."
        " Учтены только подтверждённые связи."
    )
    assert "picture" in lines
    assert "указан у 3 из 4 промышленных участников" in "".join(lines)
    assert [line for line in lines if line[0].isdigit() and "Детали" not in line][1:] == [
        "1 | Завод 1 | 3 | 3 | 0 | 0",
        "2 | Завод 2 | 3 | 2 | 0 | 57",
        "3 | Завод 3 | 2 | 1 | 1 | —",
        "4 | Завод 4 | 0 | 0 | 1 | —",
    ]
    assert lines[-8:] == [
        "Действуют, указан договор — 3",
        "1 | Завод 1 | Завод 2 | Детали | Договор № 5",
        "2 | Завод 1 | Завод 3 | Детали | Договор от 01.02.2025, будет продлён",
        "3 | Завод 2 | Завод 1 | Детали | договор указан",
        "Действуют, договор не указан — 1",
        "4 | Завод 2 | Завод 3 | Детали",
        "Планируются — 1",
        "5 | Завод 3 | Завод 4 | Детали",
    ]


async def test_nothing_empty_is_printed(world: World) -> None:
    await add_makers(world, None, None)
    assert read_chapter(await load(world)) == []

    await add_link(world, 1, 2)
    lines = read_chapter(await load(world))
    assert "№ | Участник | Действующих связей" in lines
    assert "№ | Поставщик | Получатель | Предмет" in lines
    assert "0" not in " ".join(lines).split()
    english = read_chapter(await load(world, Language.EN))
    assert "There is 1 active link. Only confirmed links are counted." in english[1]


async def test_decree_is_cited_only_for_an_industrial_cluster_in_russia(world: World) -> None:
    await add_makers(world, None, None)
    await add_link(world, 1, 2)
    contents = await load(world)

    for cluster_type in (*ClusterType, None):
        for country in ("RU", "KZ"):
            changed = replace(contents, country=country, profile=ClusterProfile(cluster_type))
            is_cited = "779 в досье не оценивается" in "".join(read_chapter(changed))
            assert is_cited is (cluster_type is ClusterType.INDUSTRIAL and country == "RU")


async def test_register_has_addresses_and_shares_but_no_contacts(world: World) -> None:
    await add_makers(world, "30", None)

    dossier = await download_dossier(world)

    header, first, second = read_xlsx(dossier.annexes["1. Реестр участников.xlsx"])[3:6]
    assert header == [
        "№",
        "Полное наименование",
        "Статус",
        "Роль в кластере",
        "Адрес",
        "Доля продукции в кластере, %",
    ]
    assert first[-2:] == ["ул. Заводская, 1", 30]
    assert second[-2:] == ["ул. Заводская, 2", "—"]


async def test_what_staff_entered_is_not_printed_as_the_participants_own(world: World) -> None:
    await add_makers(world, None, None, None)
    await add_link(world, 1, 2)
    assert "Ниже приведены сведения самих участников." in read_chapter(await load(world))
    await add_link(world, 1, 3, asked_id=None, is_entered=True)
    await add_link(world, 2, 1, is_entered=True)
    await add_link(world, 2, 3, is_changed=True)

    lines = read_chapter(await load(world, Language.EN))

    assert lines[1].endswith(
        "There are 4 active links. Links confirmed by the participants: 1;"
        " entered by the organisers: 2; changed after they were confirmed: 1."
    )
    assert "participants’ own" not in "".join(lines)
    assert lines[-4:] == [
        "1 | Завод 1 | Завод 2 | Детали",
        "2 | Завод 1 | Завод 3 | Детали | entered by the organisers",
        "3 | Завод 2 | Завод 1 | Детали | confirmation entered by the organisers",
        "4 | Завод 2 | Завод 3 | Детали | changed after it was confirmed",
    ]


async def test_a_share_that_staff_entered_is_named(world: World) -> None:
    await add_makers(world, "30", None)
    await add_link(world, 1, 2)
    lines = read_chapter(await load(world))
    assert "Долю внесли организаторы: Завод 1." in lines
    assert "самих участников" not in "".join(lines)
