"""Importing a list of participants from a file or a text, and exporting it."""

from __future__ import annotations

from collections.abc import AsyncIterator
from io import BytesIO
from pathlib import Path

import pytest
from xlsxwriter import Workbook

from bot.features.people.listings.services import end_listing
from bot.features.people.models import OrganisationStatus
from bot.features.people.organisations.services import merge
from bot.sandbox.demo.cluster import start_and_consent
from tests.plugins.spreadsheet_import.steps import (
    HEADER_ROW,
    import_list,
    make_xlsx,
    participants_xlsx,
    paste_list,
    send_spreadsheet,
    upload_spreadsheet,
)
from tests.support import users
from tests.support.labels import has_text, ru
from tests.support.steps.emails import EmailWorld, open_email_world
from tests.support.steps.files import last_file, read_xlsx
from tests.support.steps.people import (
    admit_organisation,
    as_organiser,
    change_status,
    register_organisers,
)
from tests.support.users import ORGANISER, SECOND_ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

INN = "5499000018"
LIST = "1. ООО «Лад» — Орлова Анна, anna@lad.ru, +7 913 000-00-01\n2. АО «Луч», info@luch.ru"
SHARED = "Лад — Орлова Анна, office@lad.ru\nЛуч — Ким Олег, office@lad.ru"
PEOPLE = """SELECT o.short_name, r.name, r.email, r.role FROM current_listings r
    JOIN organisations o ON o.id = r.organisation_id ORDER BY o.id, r.role = 'contact', r.id"""
NOTHING_NEW = "Загружать нечего"


@pytest.fixture
async def cluster(world: World) -> World:
    await register_organisers(world)
    return world


@pytest.fixture
async def mailing(tmp_path: Path) -> AsyncIterator[EmailWorld]:
    async with open_email_world(tmp_path) as world:
        await register_organisers(world)
        yield world


async def count_emails(world: World) -> int:
    return len(await world.rows("SELECT id FROM outbox WHERE kind = 'welcome' AND state = 'sent'"))


@pytest.mark.parametrize("is_file", [False, True])
@pytest.mark.essential
async def test_list_is_imported_and_welcomed_in_the_chat(mailing: World, is_file: bool) -> None:
    """Four actions from the list of participants."""
    await mailing.says(ORGANISER, "/participants")
    await mailing.presses(ORGANISER, ru("directory-import"), ru("long-job-continue"))
    if is_file:
        preview = await send_spreadsheet(mailing, participants_xlsx(2, 3))
    else:
        preview = await mailing.says(ORGANISER, LIST)
    assert "Новых организаций: 2 · Все с правом голоса\nНовых людей: 2" in preview
    assert await mailing.rows("SELECT id FROM organisations") == []
    queued = await mailing.rows("SELECT id FROM outbox")
    assert "Список загружен" in await mailing.presses(ORGANISER, ru("import-confirm"))
    assert await mailing.rows("SELECT id FROM outbox") == queued
    await mailing.presses(ORGANISER, ru("welcome-everybody", count=2))
    assert await count_emails(mailing) == 2
    assert await mailing.rows("SELECT status FROM organisations") == [("votes",)] * 2
    assert await mailing.rows("SELECT id FROM imports UNION ALL SELECT id FROM files") == []


@pytest.mark.parametrize("is_file", [False, True])
async def test_list_is_imported_and_welcomed_on_the_page(mailing: World, is_file: bool) -> None:
    """Five actions, and for a file one more if the user does not wait for the page to refresh."""
    browser = await telegram_user_browser(mailing, ORGANISER)
    await browser.opens("/participants")
    await browser.presses(ru("directory-import"))
    if is_file:
        await browser.attaches("list.xlsx", content=participants_xlsx(2, 3))
        await mailing.settle()
        await browser.reloads()
    else:
        await browser.fills(import_source=LIST)
    await browser.presses(ru("import-confirm"), ru("welcome-everybody", count=2))
    await mailing.settle()
    assert await count_emails(mailing) == 2


@pytest.mark.parametrize("is_page", [False, True])
async def test_long_paste_loses_no_rows(mailing: World, is_page: bool) -> None:
    text = "\n".join(f"ООО «Завод {n}» — Орлова Анна, a{n}@lad.ru" for n in range(250))
    if is_page:
        browser = await telegram_user_browser(mailing, ORGANISER)
        await browser.opens("/participants")
        await browser.presses(ru("directory-import"))
        await browser.fills(import_source=text)
        await mailing.settle()
        await browser.reloads()
        await browser.presses(ru("import-confirm"))
    else:
        await import_list(mailing, text)
    expected = [(f"ООО «Завод {n}»", "Орлова Анна", f"a{n}@lad.ru", "main") for n in range(250)]
    assert await mailing.rows(PEOPLE) == expected


async def test_statuses_roles_and_bad_rows(cluster: World) -> None:
    workbook = make_xlsx(
        ("Название", "ИНН", "Участие", "ФИО", "Телефон", "Роль представителя"),
        ("Лад", INN, "", "Ким Ян", "12", "контактное лицо"),
        ("Лад", "", "", "Ли Ян"),
        ("Лад", "", "", "Цой Ян"),
        ("Обь", INN, "", "Пак Ян"),
        ("Министерство науки", "5499000019"),
        ("Луч", "", "наблюдатель"),
        ("", "5499000025"),
    )
    preview = await upload_spreadsheet(cluster, workbook)
    for finding in (
        "Строка 2: Телефон «12» не загрузится: нужен номер с кодом города",
        "Строка 5: Обь — тот же ИНН или ОГРН, что у другой организации (Лад)",
        "Строка 6: ИНН «5499000019» не загрузится: опечатка",
        "Строка 8: 5499000025 — нет названия организации",
    ):
        assert finding in preview
    make_voters = ru("import-make-voters")  # the blank status, and then the ministry
    await cluster.presses(ORGANISER, f"1. {make_voters}", f"2. {make_voters}", ru("import-confirm"))
    assert cluster.labels(ORGANISER)[0] == ru("not-joined")
    statuses = await cluster.rows("SELECT status FROM organisations ORDER BY id")
    assert statuses == [("votes",), ("votes",), ("observes",)]
    assert [(name, role) for _, name, _, role in await cluster.rows(PEOPLE)] == [
        ("Ли Ян", "main"),
        ("Цой Ян", "representative"),
        ("Ким Ян", "contact"),
    ]


async def test_second_list_only_completes(cluster: World) -> None:
    await import_list(
        cluster, "ООО «Обь-Имплант» — Орлова Анна, anna@ob.ru\nЛад, a@lad.ru\nЛуч — Ли Ян"
    )
    assert NOTHING_NEW in await paste_list(cluster, "Обь-Имплант, anna@ob.ru")
    assert ru("import-confirm") not in cluster.labels(ORGANISER)
    assert NOTHING_NEW in await paste_list(cluster, "Обь-Имплант — Петрова Анна, anna@ob.ru")
    preview = await paste_list(
        cluster,
        f"Обь-Имплант, ИНН {INN}, Анна Орлова, new@ob.ru, 8 913 000-00-01\n"
        "Лад — Ким Ян, a@lad.ru\nЛуч — Ли Ян, li@luch.ru",
    )
    assert "Почта: остаётся «anna@ob.ru», а не «new@ob.ru»" in preview
    assert "Список загружен\nДополнено карточек: 3" in await cluster.presses(
        ORGANISER, ru("import-confirm")
    )
    assert await cluster.rows(PEOPLE) == [
        ("ООО «Обь-Имплант»", "Орлова Анна", "anna@ob.ru", "main"),
        ("Лад", "Ким Ян", "a@lad.ru", "main"),
        ("Луч", "Ли Ян", "li@luch.ru", "main"),
    ]
    filled = "SELECT inn, phone FROM organisations o JOIN listings r ON r.organisation_id = o.id"
    assert (INN, "+79130000001") in await cluster.rows(filled)


async def test_list_brings_back_nobody_who_was_removed(cluster: World) -> None:
    text = f"{LIST}\n3. Завод Лад"
    await import_list(cluster, text)
    await change_status(cluster, "Луч", OrganisationStatus.FORMER)
    await as_organiser(cluster, lambda r: end_listing(r, r.store.listings.list_for(1)[0]))
    await as_organiser(cluster, lambda r: merge(r, *map(r.store.organisations.get, (3, 1))))
    preview = await paste_list(cluster, text)
    while "→" in cluster.labels(ORGANISER):
        preview += await cluster.presses(ORGANISER, "→")
    for finding in ("АО «Луч» — бывший участник", "Орлова Анна не добавится", NOTHING_NEW):
        assert finding in preview


@pytest.mark.parametrize("lists", [[SHARED], SHARED.splitlines()])
async def test_two_names_at_one_address_are_a_shared_mailbox(
    cluster: World, lists: list[str]
) -> None:
    for text in lists:
        preview = await paste_list(cluster, text)
        await cluster.presses(ORGANISER, ru("import-confirm"))
    assert "office@lad.ru: Орлова Анна; Ким Олег" in preview
    assert await cluster.rows(PEOPLE) == [
        ("Лад", "Орлова Анна", None, "main"),
        ("Лад", None, "office@lad.ru", "contact"),
        ("Луч", "Ким Олег", None, "main"),
        ("Луч", None, "office@lad.ru", "contact"),
    ]
    assert NOTHING_NEW in await paste_list(cluster, SHARED)


@pytest.mark.parametrize("name", ["Ким Олег", "Орлова А.П."])
async def test_one_person_by_answer_or_by_initials(cluster: World, name: str) -> None:
    await paste_list(cluster, SHARED.replace("Ким Олег", name))
    if name == "Ким Олег":
        await cluster.presses(ORGANISER, ru("import-make-one-person"))
    await cluster.presses(ORGANISER, ru("import-confirm"))
    expected = [(firm, "Орлова Анна", "office@lad.ru", "main") for firm in ("Лад", "Луч")]
    assert await cluster.rows(PEOPLE) == expected


@pytest.mark.parametrize("firm", ["Лад", "Луч"])
async def test_a_known_address_passes_to_a_successor(cluster: World, firm: str) -> None:
    header = "Название;ФИО;Почта"
    await import_list(cluster, f"{header}\nЛад;Орлова Анна;office@lad.ru")
    await paste_list(cluster, f"{header}\n{firm};Ким Олег;office@lad.ru")
    preview = await cluster.presses(ORGANISER, ru("listing-holder-passed"))
    assert has_text(preview, "address-cuts-off", name="Орлова Анна", organisations="Лад")
    await cluster.presses(ORGANISER, ru("import-confirm"))
    people = {(name, email) for _firm, name, email, _role in await cluster.rows(PEOPLE)}
    assert people == {("Орлова Анна", None), ("Ким Олег", "office@lad.ru")}


async def test_export_round_trips_without_changes(cluster: World) -> None:
    formula = "=cmd|' /C calc'!A0"
    await admit_organisation(cluster, users.participant(2))
    await import_list(cluster, f"{SHARED}\nМинистерство науки, a@example.org, голосует")
    await import_list(cluster, make_xlsx(("Название",), (formula,)))
    await change_status(cluster, "Министерство", OrganisationStatus.OBSERVES)
    await cluster.says(ORGANISER, "/participants")
    await cluster.presses(ORGANISER, ru("directory-export"), ru("table-participants"))
    exported = last_file(cluster, ORGANISER)
    names = [row[0] for row in read_xlsx(exported)[1:]]
    assert (len(names), names[0]) == (7, formula)
    preview = await upload_spreadsheet(cluster, exported)
    assert "Без изменений: 5" in preview
    assert ru("import-count-skipped") not in preview
    assert NOTHING_NEW in preview
    assert "Строка" not in preview


async def test_layout_is_corrected_without_resending_the_file(cluster: World) -> None:
    rows = [("Название", "Где"), ("Вузы",), ("АО «Обь»", "Омск")]
    await upload_spreadsheet(cluster, make_xlsx(("Название",), ("Лад",), Archive=rows))
    change, read = ru("import-change-layout"), ru("form-send-import_layout")
    assert "АО «Обь»" in await cluster.presses(
        ORGANISER, change, ru("label-import_sheet"), "Archive", read
    )
    cluster = await cluster.restart()
    await cluster.presses(ORGANISER, change, ru("label-import_column"), "2. Где")
    await cluster.says(ORGANISER, ru("sheet-heading-address"))
    await cluster.presses(ORGANISER, ru("label-import_excluded"))
    await cluster.says(ORGANISER, "2")
    assert ru("import-note-excluded", cell="Строка 2: Вузы") in await cluster.presses(
        ORGANISER, read
    )
    await cluster.presses(ORGANISER, ru("import-confirm"))
    stored = await cluster.rows("SELECT short_name, address FROM organisations")
    assert stored == [("АО «Обь»", "Омск")]


async def test_concurrent_imports_create_no_duplicates(cluster: World) -> None:
    for person in (ORGANISER, SECOND_ORGANISER):
        await upload_spreadsheet(cluster, participants_xlsx(2, 3), person=person)
    await cluster.presses(ORGANISER, ru("import-confirm"))
    assert "Без изменений: 2" in await cluster.presses(SECOND_ORGANISER, ru("import-confirm"))
    assert await cluster.rows("SELECT COUNT(*) FROM organisations") == [(2,)]


async def test_members_and_strangers_cannot_import_or_export(cluster: World) -> None:
    await admit_organisation(cluster, users.participant(2))
    await start_and_consent(cluster, users.COLLEAGUE)
    await upload_spreadsheet(cluster, participants_xlsx(3))
    for person in (users.APPLICANT, users.COLLEAGUE, users.STRANGER):
        await send_spreadsheet(cluster, participants_xlsx(4), person=person)
        assert ru("organisation-add-typed") not in await cluster.all_labels(person)
        message_id = cluster.messages(person)[-1]["message_id"]
        for data in ("import", "imp:1", "impno:1", "export", "table:participants"):
            cluster.telegram.press(person, message_id, data)
        await cluster.settle()
        assert users.participant(3).short_name not in str(cluster.messages(person))
        assert not any(message.get("document") for message in cluster.messages(person))
    assert await cluster.rows("SELECT id FROM imports") == [(1,)]


@pytest.mark.parametrize("has_expired", [False, True])
async def test_undecided_list_leaves_nothing_behind(cluster: World, has_expired: bool) -> None:
    await cluster.says(ORGANISER, "/participants")
    await cluster.presses(ORGANISER, ru("directory-import"))
    await send_spreadsheet(cluster, participants_xlsx(2))
    if has_expired:
        cluster.clock.tick(days=8)
        await cluster.app.cleanup.purge_expired()
    else:
        await cluster.presses(ORGANISER, ru("import-discard"))
    assert await cluster.rows("SELECT id FROM imports UNION ALL SELECT id FROM files") == []
    assert "Иванова" not in str(await cluster.rows("SELECT body FROM outbox"))


@pytest.mark.parametrize(
    ("content", "error"),
    [
        (b"PK\x03\x04" + bytes(100), "Файл не читается"),
        (b"\xd0\xcf\x11\xe0" + "EncryptedPackage".encode("utf-16-le"), "Файл защищён паролем"),
    ],
)
async def test_unreadable_file_is_explained(cluster: World, content: bytes, error: str) -> None:
    assert error in await upload_spreadsheet(cluster, content)


async def test_thousand_rows_are_imported(cluster: World) -> None:
    rows = [(f"ООО «Завод {n}»", "Ким Ян", f"a{n}@example.org") for n in range(1000)]
    result = await import_list(cluster, make_xlsx(("Название", "ФИО", "Почта"), *rows))
    assert "Новых организаций: 1000 · Все с правом голоса\nНовых людей: 1000" in result


async def test_erasure_of_the_sender_deletes_a_waiting_list(cluster: World) -> None:
    await cluster.says(ORGANISER, "/participants")
    await cluster.presses(ORGANISER, ru("directory-import"))
    await send_spreadsheet(cluster, participants_xlsx(2, 3))
    waiting = "SELECT id FROM imports UNION ALL SELECT id FROM files"
    assert await cluster.rows(waiting)
    await cluster.says(ORGANISER, "/forget")
    await cluster.presses(ORGANISER, ru("erase-yes"))
    assert await cluster.rows(waiting) == []


@pytest.mark.parametrize(
    ("heading", "voter", "observer"),
    [("Статус", "участник", "наблюдатель"), ("Status", "Member", "Observer")],
)
async def test_the_status_column_decides_who_votes(
    mailing: World, heading: str, voter: str, observer: str
) -> None:
    browser = await telegram_user_browser(mailing, ORGANISER)
    await browser.opens("/participants")
    await browser.presses(ru("directory-import"))
    await browser.fills(
        import_source=f"Организация\t{heading}\nООО «Лад»\t{observer}\n"
        f"Департамент здравоохранения\t{voter}\nЛуч\t{voter}"
    )
    await browser.presses(ru("import-confirm"))

    stored = await mailing.rows("SELECT status, cluster_role FROM organisations ORDER BY id")
    assert stored == [("observes", None), ("votes", None), ("votes", None)]
    assert await mailing.rows("SELECT id FROM register_columns") == []


async def test_the_preview_opens_with_the_columns_and_explains_the_rest(cluster: World) -> None:
    buffer = BytesIO()
    with Workbook(buffer, {"in_memory": True}) as book:
        sheet = book.add_worksheet()
        sheet.write_column("A1", ["Организация", "Министерство науки", "АО «Луч»"])
        sheet.set_row(2, options={"hidden": True})
        sheet.write("A4", "АО «Обь»", book.add_format({"font_strikeout": True}))

    preview = await upload_spreadsheet(cluster, buffer.getvalue())

    assert preview.index("Организация →") < preview.index(ru("import-count-new"))
    assert ru("legal-form-authority") in preview
    for name in ("АО «Луч»", "АО «Обь»"):
        assert ru("import-note-hidden", cell=name) in preview


async def test_the_reading_of_every_column_is_in_view(cluster: World) -> None:
    await upload_spreadsheet(cluster, participants_xlsx(*range(2, 10)))
    assert cluster.unfolded(ORGANISER).count(" → ") == len(HEADER_ROW)


async def test_import_loses_no_name_given_with_another_spelling(mailing: EmailWorld) -> None:
    name = "Орлова Вера Павловна"
    rows = f"Организация;ФИО;Почта\nООО «Лад»;{name};lad@ya.ru\nАО «Луч»;Ким Олег;lad@yandex.ru"
    await import_list(mailing, rows)
    names = await mailing.rows(
        "SELECT p.name FROM listings l JOIN people p ON p.id = l.person_id WHERE l.ended_at IS NULL"
    )
    assert {(name,), ("Ким Олег",)} <= set(names)
    emails = "SELECT address, is_stopped FROM identities WHERE channel = 'email'"
    assert await mailing.rows(emails) == [("lad@ya.ru", 0)]


@pytest.mark.parametrize("path", ["/", "/participants", "/spreadsheets"])
async def test_an_empty_cluster_is_offered_the_import(cluster: World, path: str) -> None:
    browser = await telegram_user_browser(cluster, ORGANISER)
    await browser.opens(path)
    await browser.presses(ru("directory-import"))
    assert browser.url.startswith("/forms/import")


async def test_the_import_leads_the_register_only_while_it_is_empty(cluster: World) -> None:
    await cluster.says(ORGANISER, "/participants")
    assert cluster.labels(ORGANISER)[0] == ru("directory-import")
    assert ru("organisation-new") in cluster.labels(ORGANISER)

    await import_list(cluster, LIST)
    await cluster.says(ORGANISER, "/participants")
    labels = cluster.labels(ORGANISER)
    assert labels.index(ru("directory-import")) > labels.index(ru("organisation-new"))
