"""The cluster of 2016 from August to December: links, projects, documents and the council."""

from __future__ import annotations

from bot.plugins.cooperation.demo import seed_links, seed_projects
from tests.plugins.cooperation.steps import show_connectedness, start_link_survey, state_link
from tests.plugins.documents import steps as documents
from tests.plugins.dossier.steps import Archive, download_dossier, open_dossier
from tests.support.labels import ru
from tests.support.samples.assembly_of_2016 import members, novosibirsk_time
from tests.support.samples.word import (
    Heading,
    pdf_file,
    strategy_file,
    word_file,
)
from tests.support.steps.absentee import latest_vote, reach_deadline
from tests.support.steps.bodies import create_body
from tests.support.steps.replay_of_2016 import (
    check_september_roadmap,
    download_minutes,
    play_until_august,
)
from tests.support.steps.roadmap import HEAD, OFFICIAL, complete_milestone, open_milestone
from tests.support.steps.voting import CONFIRM
from tests.support.users import ORGANISER
from tests.support.word_text import text_lines
from tests.support.world import World

COUNCIL = ("АО «Обской медтехнопарк»", "ООО «Обь-Имплант»", "ООО «СтериУпак»")
ASSOCIATION = "Ассоциация «Медико-технологический кластер»"


async def play_2016(cluster: World) -> Archive:
    """Play the year and return the dossier."""
    minutes = await play_until_august(cluster)
    await collect_links_and_projects(cluster)
    await check_september_roadmap(cluster)
    await review_and_adopt_strategy(cluster)
    await adopt_founding_documents(cluster)
    await elect_council_and_fill_in_profile(cluster)
    assert text_lines(await download_minutes(cluster)) == minutes
    cluster.clock.current_time = novosibirsk_time("2016-12-20 11:00")
    return await download_dossier(cluster)


def _voters() -> list[int]:
    return [member.person for member in members() if member.voting]


async def _move_to(world: World, time: str) -> None:
    world.clock.current_time = novosibirsk_time(time)
    await world.settle()


async def _open_and_vote(world: World, *labels: str) -> None:
    """Open the previewed ballot, have everybody press the labels, and pass its deadline."""
    await world.presses(ORGANISER, ru("form-send-absentee_vote"))
    for label in labels:
        await world.all_press(dict.fromkeys(_voters(), label))
    await reach_deadline(world, await latest_vote(world))


async def collect_links_and_projects(world: World) -> None:
    await _move_to(world, "2016-08-01 10:00")
    await start_link_survey(world, "19.08.2016")
    accounts = {member.id: (member.person, member.short_name) for member in members()}
    await seed_links(world, accounts)
    figures = await show_connectedness(world)
    for expected in ("связей: 24 · Действуют 22", "пар: 21", "19 из 20", "11,1 %"):
        assert expected in figures
    (supplier_id, supplier), (customer_id, customer) = accounts["org-06"], accounts["org-17"]
    await state_link(world, supplier_id, supplier, customer, "Рентген-аппараты")
    await world.presses(customer_id, ru("link-dispute"))

    await _move_to(world, "2016-08-15 11:00")
    await seed_projects(world, ORGANISER, accounts, year=2016)


async def review_and_adopt_strategy(world: World) -> None:
    await _move_to(world, "2016-09-12 11:00")
    first, second, third, *_ = _voters()
    draft = strategy_file(fee=100)
    await documents.add_document(world, draft)
    await documents.open_review(world, "30.09.2016")
    await documents.return_file(world, first, strategy_file(fee=50))
    await documents.write_comment(world, second, "Добавить раздел о кадрах")
    await world.presses(third, ru("review-no-comments"))

    await _move_to(world, "2016-10-03 11:00")
    await documents.answer_comments(
        world,
        ru("comment-conclusion-accepted"),
        (ru("comment-conclusion-rejected"), "Войдёт в программу"),
    )
    await documents.add_version(world, strategy_file(fee=50))
    await world.app.file_fetcher.download_pending()
    await _adopt(world, documents.STRATEGY_TITLE, "Проект программы")
    assert "протокол № 4 от 10.10.2016, п. 1.1" in await open_milestone(world, HEAD, 8)


async def _adopt(world: World, title: str, milestone: str) -> None:
    await documents.draft_adoption(world, title)
    await world.presses(ORGANISER, ru("label-ballot_milestone"), milestone)
    await _open_and_vote(world, ru("ballot-choice-for"))


async def adopt_founding_documents(world: World) -> None:
    charter = word_file(Heading("1. Общие положения"), f"{ASSOCIATION} объединяет участников.")
    for title, extension, content, milestone in (
        ("Устав ассоциации", ".docx", charter, "Устав и пакет"),
        (ru("phase-agreement"), ".pdf", pdf_file(), ru("template-agreement")),
    ):
        await documents.add_document(world, content, name=title + extension)
        await world.app.file_fetcher.download_pending()
        await _adopt(world, title, milestone)
    await complete_milestone(world, HEAD, 11)


async def elect_council_and_fill_in_profile(world: World) -> None:
    await _move_to(world, "2016-12-01 11:00")
    await complete_milestone(world, HEAD, 12)
    await create_body(world, "Совет кластера")
    await world.presses(ORGANISER, ru("body-elect"))
    await world.says(ORGANISER, "3", "\n".join((*COUNCIL, "ООО «НейроШаг»")))
    await world.presses(
        ORGANISER,
        ru("form-complete"),
        ru("ballot-procedure-open"),
        ru("label-ballot_procedure"),
        ru("ballot-procedure-secret"),
    )
    await _open_and_vote(world, *COUNCIL, CONFIRM)
    await complete_milestone(world, OFFICIAL, 13)

    await open_dossier(world)
    await world.presses_keys(
        ORGANISER, "dossier-edit-profile", "label-cluster_type", "cluster-type-industrial"
    )
    for label, answer in (
        ("label-dossier_about", "Медицинские изделия и технологии"),
        ("dossier-texts-organisation", ASSOCIATION),
        ("label-registration_number", "1165499000017"),
    ):
        await world.presses_keys(ORGANISER, label)
        await world.says(ORGANISER, answer)
    assert ru("record-saved") in await world.presses(ORGANISER, ru("form-send-cluster_profile"))
