"""The founding half year, from an empty cluster to its dossier, pressing only what is in view."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest
from lxml import html

from tests.plugins.dossier.steps import Archive
from tests.plugins.dossier.tables import find_tables, read_pairs, read_tiles
from tests.support import users
from tests.support.labels import ru
from tests.support.plugins import needs_plugins
from tests.support.samples.assembly_of_2016 import novosibirsk_time
from tests.support.samples.word import DOCX_MIME, word_file
from tests.support.steps.files import last_file
from tests.support.steps.invitations import extract_invitation_code
from tests.support.steps.records import wait
from tests.support.users import ORGANISER
from tests.support.web_client import WebClient, telegram_user_browser
from tests.support.word_text import text_lines
from tests.support.world import MORE, World, make_settings

pytestmark = [pytest.mark.essential, needs_plugins("spreadsheet_import")]

LAD, VEGA, OPORA = "ООО «Лад»", "АО «Вега»", "ООО «Опора»"
CHAIR, DIRECTOR, DISSENTER = 501, 502, 503
PEOPLE = {
    CHAIR: (LAD, "Орлова Анна Ивановна"),
    DIRECTOR: (VEGA, "Ким Олег Петрович"),
    DISSENTER: (OPORA, "Седых Вера Ильинична"),
}
MEETING, PLACE = "Первое общее собрание", "Технопарк, конференц-зал"
AGENDA = ("О целях кластера", "Об инициативной группе", "О стратегии", "Разное")
NOTES = (
    "Слушали: доклад о целях кластера",
    "Решили: создать инициативную группу (2 за, 1 воздержался)",
    "Решили: подготовить стратегию к лету",
    "Выступили: Ким, о взносах",
)
ACTION = "Собрать предложения"
TOTALS = "«за» — 2, «против» — 0, «воздержались» — 1"
PRINTED_ITEMS = (
    "1.\tО целях кластера",
    "СЛУШАЛИ: доклад о целях кластера.",
    f"ПОРУЧИЛИ: {ACTION}. Ответственный — {VEGA}, срок — 20 апреля 2026 г.",
    "2.\tОб инициативной группе",
    f"ГОЛОСОВАЛИ открыто, поднятием рук: {TOTALS}. Решение принято.",
    "РЕШИЛИ:",
    "2.1.\tСоздать инициативную группу.",
    "3.\tО стратегии",
    "РЕШИЛИ (без голосования):",
    "3.1.\tПодготовить стратегию к лету.",
    "4.\tРазное",
    "ВЫСТУПИЛИ: Ким, о взносах.",
)
LINKS = ((LAD, VEGA, "Стерильная упаковка"), (VEGA, OPORA, "Керамические головки"))
PROJECT, GOAL = "Испытательный центр", "Испытывать изделия в области"
STRATEGY, COMMENT = "Стратегия кластера", "Добавить раздел о кадрах"
GROUP_MILESTONE, FORM_MILESTONE = ru("template-initiative_group"), ru("template-legal_form")
ASSOCIATION = "Создать специализированную организацию кластера в форме ассоциации (союза)."


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[World]:
    world = await World.open(make_settings(tmp_path), is_first_start=True)
    users.add_accounts(world.telegram)
    yield world
    await world.close()


async def test_from_an_empty_cluster_to_its_dossier(cluster: World) -> None:
    await paste_the_participants(cluster)
    await invite_the_directors(cluster)
    await start_the_road_map(cluster)
    await call_the_meeting(cluster)

    await _skip_to(cluster, "2026-03-24 10:05")
    await check_in(cluster)
    await _skip_to(cluster, "2026-03-24 13:00")
    page = await telegram_user_browser(cluster, ORGANISER)
    await type_up_the_minutes(page)
    await issue_the_minutes(page)
    await sign_the_minutes(cluster)
    minutes = await download_the_minutes(cluster)
    check_the_minutes(minutes)
    await mark_a_milestone_from_its_decision(cluster)

    await _skip_to(cluster, "2026-04-20 10:00")
    await paste_the_links(cluster)
    await add_a_project(cluster)
    await _skip_to(cluster, "2026-06-01 10:00")
    await send_the_strategy_round(cluster)
    await _skip_to(cluster, "2026-08-17 10:00")
    await vote_on_the_legal_form(cluster)
    await _skip_to(cluster, "2026-09-01 10:00")

    dossier = await download_the_dossier(await telegram_user_browser(cluster, ORGANISER))
    check_the_summary(dossier)
    check_the_decisions(dossier)
    check_the_cooperation(dossier)
    check_the_road_map(dossier)
    check_the_annexes(dossier, minutes)


async def _skip_to(world: World, time: str) -> None:
    world.clock.current_time = novosibirsk_time(time)
    await wait(world)


async def _open_section(world: World, *keys: str) -> str:
    await world.says(ORGANISER, "/menu")
    return await world.presses_keys(ORGANISER, *keys)


def _find_radio(page: WebClient, label: str) -> str:
    """Return the value of the first radio button with this label."""
    values = html.fromstring(page.html).xpath(
        "//label[contains(., $label)]//input[@type='radio']/@value", label=label
    )
    return str(values[0])


async def paste_the_participants(world: World) -> None:
    await world.starts(ORGANISER)
    await world.presses_keys(ORGANISER, "consent-agree")
    await _open_section(world, "menu-participants", "organisation-new")
    await world.says(ORGANISER, "\n".join(", ".join(row) for row in PEOPLE.values()))
    await world.presses(ORGANISER, "Загрузить")


async def invite_the_directors(world: World) -> None:
    for account, (organisation, name) in PEOPLE.items():
        await _open_section(world, "menu-participants")
        await world.presses(ORGANISER, organisation, ru("organisation-people-button"), name)
        invitation = await world.presses_keys(ORGANISER, "invitation-button")
        world.telegram.add_person(name, person_id=account)
        await world.starts(account, extract_invitation_code(invitation))
        await world.presses_keys(account, "consent-agree", "invitation-take")


async def start_the_road_map(world: World) -> None:
    await _open_section(world, "menu-roadmap", "roadmap-template")
    await world.says(ORGANISER, "24.03.2026")
    await world.presses_keys(ORGANISER, *["pick-none"] * 3, "form-send-roadmap_template")


async def call_the_meeting(world: World) -> None:
    await _open_section(world, "menu-meetings", "meeting-new")
    await world.says(ORGANISER, MEETING, "24.03.2026 10:00")
    await world.presses_keys(ORGANISER, "meeting-mode-hall")
    await world.says(ORGANISER, PLACE, "\n".join(AGENDA))
    await world.presses_keys(ORGANISER, "body-legal-force-founding_preparatory")
    await world.presses(ORGANISER, ru("meeting-invite", count=len(PEOPLE)))
    await wait(world)
    for account in PEOPLE:
        await world.presses_under(account, MEETING, ru("rsvp-coming"))


async def check_in(world: World) -> None:
    for account in PEOPLE:
        await world.says(account, "/menu")
        await world.presses_keys(account, "attendance-here-in_person")


async def type_up_the_minutes(page: WebClient) -> None:
    await page.opens("/")
    await page.presses(ru("menu-meetings"), MEETING, ru("minutes-issue"))
    fields = [name for form in page.forms for name in form.inputs if "typed:" in name]
    await page.submits(page.button(ru("item-note-save")), **dict(zip(fields, NOTES, strict=True)))
    await page.presses(ru("typed-record-vote"), ru("form-send-paper_count"))
    await page.presses(ru("item-actions-add"))
    await page.fills(action_lines=f"{VEGA} — {ACTION} — 20.04.2026")
    draft = await page.presses(ru("form-send-action_items"))
    assert ACTION in draft
    assert "отсутствовали" not in draft


async def issue_the_minutes(page: WebClient) -> None:
    await page.presses(ru("minutes-issue"))
    await page.fills(minutes_chair=_find_radio(page, PEOPLE[CHAIR][1]))
    await page.presses(ru("form-send-minutes_issue"))


async def sign_the_minutes(world: World) -> None:
    await wait(world)
    await world.presses_keys(CHAIR, "minutes-sign")
    await wait(world, minutes=10)


async def download_the_minutes(world: World) -> list[str]:
    await world.presses_under(DIRECTOR, MEETING, ru("minutes-download"))
    return text_lines(last_file(world, DIRECTOR))


async def mark_a_milestone_from_its_decision(world: World) -> None:
    await world.presses_under(ORGANISER, MEETING, ru("decision-mark-milestone"))
    await world.presses(ORGANISER, "Создать инициативную группу", GROUP_MILESTONE)
    await world.presses_keys(ORGANISER, "form-send-milestone_result")


async def paste_the_links(world: World) -> None:
    await _open_section(world, "menu-participants", "menu-cooperation", "links-paste")
    await world.says(ORGANISER, "\n".join(" — ".join(row) for row in LINKS))
    await world.presses_keys(ORGANISER, "form-send-link_table")


async def add_a_project(world: World) -> None:
    await _open_section(world, "menu-participants", "menu-cooperation", "projects", "project-new")
    await world.says(ORGANISER, PROJECT, GOAL)
    await world.presses(ORGANISER, LAD, ru("pick-none"), ru("form-send-project"))


async def send_the_strategy_round(world: World) -> None:
    await world.says(ORGANISER, "/menu")
    await world.sends_file(ORGANISER, f"{STRATEGY}.docx", word_file(STRATEGY), mime=DOCX_MIME)
    await world.presses(ORGANISER, ru("review-new"), STRATEGY, ru("form-send-document_review"))
    await wait(world, minutes=1)
    await world.presses_under(DIRECTOR, STRATEGY, ru("comment-new"))
    await world.says(DIRECTOR, COMMENT)
    await world.presses_keys(DIRECTOR, "form-send-comment")

    await world.says(ORGANISER, "/menu")
    await world.presses(ORGANISER, MORE, ru("menu-documents"), STRATEGY, ru("review-show"))
    assert COMMENT in await world.presses_keys(ORGANISER, "review-all-comments")


async def vote_on_the_legal_form(world: World) -> None:
    """The review names the milestone that the decision will complete, so nobody has to mark it."""
    await _open_section(world, "menu-ballots", "absentee-new", "ballot-kind-legal_form")
    await world.presses_keys(ORGANISER, "guide-option-association", "guide-option-ano")
    review = await world.presses_keys(ORGANISER, "form-complete")
    assert FORM_MILESTONE in review
    await world.presses_keys(ORGANISER, "absentee-start-choice")
    await wait(world)
    for account, form in ((CHAIR, "association"), (DIRECTOR, "association"), (DISSENTER, "ano")):
        await world.presses_under(account, ru("guide-question"), ru(f"guide-option-{form}"))


async def download_the_dossier(page: WebClient) -> Archive:
    await page.opens("/")
    await page.presses(ru("menu-documents"), ru("dossier"))
    waiting_page = await page.client.get(page.button(ru("dossier-download")).action)
    download = await page.client.get(waiting_page.headers["refresh"].removeprefix("0; url="))
    return Archive(download.content)


def check_the_minutes(minutes: list[str]) -> None:
    text = "\n".join(minutes)
    for expected in (MEETING, "24 марта 2026 г.\t№ 1", PLACE, "представители 3 из 3 организаций"):
        assert expected in text
    assert "\n".join(PRINTED_ITEMS) in text
    assert ru("minutes-doc-force-founding_preparatory") in text
    assert "рекоменд" not in text.lower()
    assert f"Подписано в системе Veche\n{PEOPLE[CHAIR][1]}, {LAD}" in text
    for organisation, name in PEOPLE.values():
        assert f"{organisation}\n{name}" in text


def check_the_summary(dossier: Archive) -> None:
    figures = {label: number for label, (number, _note) in read_tiles(dossier.summary).items()}
    assert figures == {
        "Участники": "3",
        "Действующие связи": "2",
        "Совместные проекты": "1",
        "Дорожная карта": "3 из 13",
    }
    facts = read_pairs(dossier.summary, ru("summary-formalisation"))
    chosen_form = "форма выбрана: Ассоциация (протокол № 2 от 24.08.2026, п. 1.1)"
    assert chosen_form in facts[ru("label-specialised_organisation")]
    [participants] = find_tables(dossier.summary, "Участники кластера")
    assert [name for _number, name in participants[1:]] == [VEGA, LAD, OPORA]


def check_the_decisions(dossier: Archive) -> None:
    for expected in (
        "Проведено заседаний — 1, заочных голосований — 1. Принято решений — 3.",
        "2.1\nСоздать инициативную группу.\n2 / 0 / 1",
        "3.1\nПодготовить стратегию к лету.\nВопрос: О стратегии.\nбез голосования",
        f"1.1\n{ASSOCIATION}\nвыбор варианта\nза 2 из 3",
    ):
        assert expected in dossier.text
    assert "рекоменд" not in dossier.text.lower()


def check_the_cooperation(dossier: Archive) -> None:
    for link in LINKS:
        assert "\n".join(link) in dossier.text
    assert f"{PROJECT}\nВедущая организация: {LAD}\nЦель: {GOAL}" in dossier.text


def check_the_road_map(dossier: Archive) -> None:
    [rows] = find_tables(dossier.summary, "Мероприятия дорожной карты")
    assert [row[1] for row in rows if "выполнено" in row[-1]] == [
        f"{GROUP_MILESTONE}\nПринято решение (протокол № 1 от 24.03.2026, п. 2.1)",
        ru("template-assembly"),
        f"{FORM_MILESTONE}\nПринято решение (протокол № 2 от 24.08.2026, п. 1.1)",
    ]


def check_the_annexes(dossier: Archive, minutes: list[str]) -> None:
    """The strategy is not among them, since nobody has adopted it."""
    first_minutes, second_minutes, _register, _matrix, passport = dossier.annexes.values()
    assert text_lines(first_minutes) == minutes
    assert ASSOCIATION in "\n".join(text_lines(second_minutes))
    assert GOAL in "\n".join(text_lines(passport))
