"""Erasure leaves a person's data only in formal records and backups, and harms nobody else."""

from __future__ import annotations

import asyncio
import json
import re
from collections.abc import AsyncIterator
from dataclasses import replace
from io import BytesIO
from itertools import count
from pathlib import Path
from unittest.mock import patch
from zipfile import ZipFile, is_zipfile

import pytest
from click.testing import CliRunner, Result
from structlog.testing import capture_logs

from bot import cli
from bot.admin.backups import BackupWorker, create_backup
from bot.admin.command_runner import serve_console_commands
from bot.admin.erasure_log import read_erased_refs
from bot.admin.restore import restore_backup
from bot.app import build_email_receiver
from bot.channels.email.parser import parse_email
from bot.sandbox.demo.cluster import DemoParticipant, start_and_consent
from tests.scenarios.people.test_staff_roles import assign_meeting_role
from tests.support import engines, users
from tests.support.steps import ballots, meeting_ballots, meetings
from tests.support.steps.accounts import request_code
from tests.support.steps.callbacks import dispatch_callbacks
from tests.support.steps.emails import make_email
from tests.support.steps.invitations import create_invitation
from tests.support.steps.people import (
    admit_organisation,
    apply_as_representative,
    submit_application,
)
from tests.support.steps.spreadsheets import make_xlsx, upload_spreadsheet
from tests.support.users import APPLICANT, ORGANISER, SECOND_ORGANISER, STRANGER
from tests.support.web_client import PUBLIC_URL, FakeMailer, WebSite
from tests.support.world import World, make_settings

ACCOUNT = 7_654_321_987
FIRST_NAME, NAME = "Зюзякина Ефросинья Ксаверьевна", "Щупальцева Ефросинья Ксаверьевна"
EMAIL = "zyuzya@example.org"
EMPLOYER = replace(users.participant(4), phone="+7 913 765-43-21", email="zyuzya.work@example.org")
IMPORTED = users.participant(7)
PLANTED = ("зюзякин", "щупальцев", "ефросин", "ксаверьев", "zyuzya", "фросенька", str(ACCOUNT))
PLANTED += (
    r"913\W{0,2}765\W?43\W?2\d",
    "обер-квартирмейстер",
    "77/щщ",
    "planted-scan",
    "хризантем",
)


@pytest.fixture
async def cluster(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[World]:
    """Three members, with email, without throttling, and with the console on the same data."""
    settings = make_settings(tmp_path, public_url=PUBLIC_URL)
    monkeypatch.setattr(cli, "read_settings", lambda: settings)
    world = await World.open(settings, mail=FakeMailer(), flood_clock=count(0, 60).__next__)
    for account, (first_name, last_name, _) in users.NAMES.items():
        world.telegram.add_person(first_name, last_name=last_name, person_id=account)
    await meetings.set_up_members(world)
    yield world
    await world.close()


def read_columns(world: World) -> dict[str, list[object]]:
    """Return "table.column" -> values for the whole schema."""
    query = """SELECT t.name, c.name FROM sqlite_master t, pragma_table_info(t.name) c
        WHERE t.type = 'table' AND t.name <> 'file_contents'"""
    with engines.current.connect(world.settings.database_path) as database:
        return {
            f"{table}.{column}": [v for (v,) in database.execute(f'SELECT "{column}" FROM {table}')]
            for table, column in database.execute(query).fetchall()
        }


def unpack(content: bytes) -> str:
    if not is_zipfile(BytesIO(content)):
        return content.decode(errors="ignore")
    with ZipFile(BytesIO(content)) as archive:
        return " ".join(unpack(archive.read(name)) for name in archive.namelist())


def search(world: World, *patterns: str, log: object = "") -> dict[str, set[str]]:
    """Return column, file name or "log" -> the patterns found there, also as escaped JSON."""
    places = {name: str(values) for name, values in read_columns(world).items()} | {"log": str(log)}
    for path in filter(Path.is_file, world.settings.data_dir.rglob("*")):
        places[path.name] = unpack(path.read_bytes())
    contents = world.app.file_store.contents
    places |= {digest: unpack(contents.read(digest)) for digest in contents.list_digests()}
    found = {}
    for place, text in places.items():
        plain = re.sub(r"\\+u(04\w\w)", lambda code: chr(int(code[1], 16)), text).casefold()
        if matches := {pattern for pattern in patterns if re.search(pattern, plain)}:
            found[place] = matches
    return found


async def erase_on_console(*arguments: str, answer: str = "") -> Result:
    return await asyncio.to_thread(CliRunner().invoke, cli.veche, ["erase", *arguments], answer)


async def open_own_mandate(world: World, name: str, *buttons: str) -> None:
    await world.says(ACCOUNT, "/organisation")
    await world.presses(ACCOUNT, "Представители: ", name[:8], *buttons)


def contact_sheet(phone: str, employer: DemoParticipant = IMPORTED, name: str = NAME) -> bytes:
    header = ("Название", "ИНН", "Контакт", "Телефон", "E-mail", "Должность")
    return make_xlsx(header, (employer.short_name, employer.inn, name, phone, EMAIL, "Директор"))


async def plant_membership(world: World) -> None:
    world.telegram.add_person("Фросенька", person_id=ACCOUNT)
    await admit_organisation(world, replace(EMPLOYER, name=FIRST_NAME), person=ACCOUNT)
    await open_own_mandate(world, FIRST_NAME, "Исправить мои данные", "Должность")
    await world.says(ACCOUNT, "Обер-квартирмейстер")
    await world.says(ACCOUNT, await request_code(world, ACCOUNT, EMAIL))
    browser = await WebSite(world).new_client().logs_in(EMAIL)
    await browser.opens("/c/mydata")
    await open_own_mandate(world, FIRST_NAME, "Указать полномочия", "доверенност")
    await world.says(ACCOUNT, "№ 77/ЩЩ от 02.03.2026 до 31.12.2026")
    await world.sends_file(ACCOUNT, "Зюзякина.pdf", b"%PDF planted-scan", mime="application/pdf")
    await world.presses(ACCOUNT, "Отправить")
    await world.presses(ORGANISER, "Проверено")
    await apply_as_representative(world, EMPLOYER)
    await world.presses(ACCOUNT, "Принять")
    await open_own_mandate(world, "Игорь", "Передать роль", "Да, предложить роль")
    await world.presses(users.COLLEAGUE, "Отказаться")
    await open_own_mandate(world, FIRST_NAME, "Исправить мои данные", "Телефон")
    await world.says(ACCOUNT, "8 913 765 43 22")


async def plant_correspondence(world: World) -> None:
    await world.says(ACCOUNT, "/menu", "Мои хризантемы завяли, что делать?")
    await world.presses(ACCOUNT, "Передать организаторам")
    await world.presses(ORGANISER, "Ответить")
    await world.says(ORGANISER, "Ефросинья, полейте хризантемы")
    email = make_email(f"Снова хризантемы.\n{NAME}", subject="Хризантемы", sender=EMAIL)
    email.add_attachment(b"%PDF planted-scan 2", "application", "pdf", filename="Щупальцева.pdf")
    assert world.app.mailer
    receiver = build_email_receiver(world.app, world.app.mailer, world.clock.now)
    await receiver.receive(parse_email(bytes(email)))
    for asker, asked, text in (
        (ACCOUNT, users.participant(2), "Нужны хризантемы"),
        (2003, EMPLOYER, "Ищу Ефросинью Щупальцеву"),
    ):
        await world.says(asker, f"/participants {asked.inn}")
        await world.presses(asker, "Попросить связаться")
        await world.says(asker, text)
    await world.presses(ACCOUNT, "Дать мой контакт")
    await world.says(APPLICANT, f"/participants {NAME}")


async def plant_meeting(world: World) -> None:
    await meetings.schedule_meeting(world)
    await meeting_ballots.draft_motion(world)
    for _ in range(12):  # reminders and lists of those who have not replied
        world.clock.tick(days=1)
        await world.settle()
    await meeting_ballots.open_check_in(world, ACCOUNT, *meeting_ballots.VOTERS)
    await meeting_ballots.put_to_vote(world)
    await meeting_ballots.vote_on_motion(world, ACCOUNT, "За")
    await meeting_ballots.close_voting(world)
    await world.presses(ORGANISER, "Регистрация", "Записать гостя")
    await world.says(ORGANISER, "Ефросинья Зюзякина")
    await meetings.close_meeting(world)
    await world.presses(ORGANISER, "Исправить по пунктам", "Разное", "Дать поручение")
    await world.says(ORGANISER, "биокерамика — звонить Е.К. Щупальцевой 8(913)7654321 — 27 марта")
    await meetings.open_minutes(world)
    await world.presses(ORGANISER, "Исправить по пунктам", "Разное", "Слушали")
    await world.says(ORGANISER, f"Щупальцеву Ефросинью Ксаверьевну ({EMAIL.upper()})")
    await meetings.open_minutes(world)
    await world.presses(ORGANISER, "Утвердить протокол")
    await world.says(ORGANISER, "Щупальцева Е. К.\nСекретарёва О. И.")


async def plant_import_and_role(world: World) -> None:
    """Accepting the invitation makes the contact's details, including NAME, the person's."""
    await world.says(ORGANISER, "/menu")
    await upload_spreadsheet(world, contact_sheet("89137654323"))
    await world.presses(ORGANISER, "Загрузить")
    await upload_spreadsheet(world, contact_sheet("89137654324"))
    await world.presses(ORGANISER, "бновить")
    code = await create_invitation(world, "Пригласить: Щуп", organisation=IMPORTED.short_name)
    await world.starts(ACCOUNT, code)
    await world.presses(ACCOUNT, "Да, это я")
    await upload_spreadsheet(world, contact_sheet("89137654326", users.participant(8), FIRST_NAME))
    await world.presses(ORGANISER, "Загрузить новые")
    await world.says(ORGANISER, "/organisers")
    await world.presses(ORGANISER, "Секретари и эксперты", "Назначить секретаря", "Зюзякина")
    await world.says(SECOND_ORGANISER, await request_code(world, SECOND_ORGANISER, "p@example.org"))
    browser = await WebSite(world).new_client().logs_in("p@example.org", "/c/participants")
    await browser.presses("Загрузить из Excel")
    await browser.attaches("Список.xlsx", content=contact_sheet("89137654325"))
    await world.says(ORGANISER, "/ballots")
    await world.presses(ORGANISER, "Новое голосование")
    await world.says(ORGANISER, "Предложение", f"Премия: {NAME}")


@pytest.mark.parametrize(
    "is_approved",
    [False, pytest.param(True, marks=pytest.mark.sqlite_only)],
    ids=["forget, draft", "console, approved"],
)
async def test_planted_data_remains_only_in_approved_minutes(cluster: World, is_approved: bool):
    app, now = cluster.app, cluster.clock.now
    with capture_logs() as log:
        await plant_membership(cluster)
        await plant_correspondence(cluster)
        await plant_meeting(cluster)
        if is_approved:
            await cluster.presses(ORGANISER, "Да, утвердить")
        await plant_import_and_role(cluster)
        await app.file_fetcher.download_pending()
        before = search(cluster, *PLANTED)
        assert set().union(*before.values()) == set(PLANTED)
        assert {"outbox.body", "drafts.answers", "uploads.content", "minutes.chair"} < {*before}
        assert sum(digest in before for digest in app.file_store.contents.list_digests()) >= 3

        if is_approved:
            async with serve_console_commands(app, now):
                assert (
                    "approved minutes" in (await erase_on_console(str(ACCOUNT), answer="y")).stderr
                )
        else:
            assert "в утверждённых протоколах" in await cluster.says(ACCOUNT, "/forget")
            await cluster.presses(ACCOUNT, "Да, стереть")
        await cluster.settle()
        await app.cleanup.record_sent_replies()
        await BackupWorker(app.settings, app.database, app.file_store, now=now).finish_erasures()

    documents = await cluster.rows("SELECT sha256 FROM files JOIN minutes_files USING (reference)")
    minutes = {"minutes_snapshots.report", *(name for (name,) in documents)}
    minutes |= {"minutes.chair", "minutes_texts.text", "action_items.text"}
    found = search(cluster, *PLANTED, log=log)
    assert ("minutes_texts.text" in found) == is_approved
    if not app.settings.uses_postgres:
        assert found.pop("veche.db", None) == found.get("minutes_snapshots.report"), found
    assert found.keys() <= minutes, found
    assert bool(found) == is_approved
    assert ("Щупальцев" in await meetings.open_minutes(cluster)) == is_approved


@pytest.mark.parametrize(
    ("name", "is_member"),
    [
        *((name, True) for name in ("Собрание", "a", "html", "Вера Полевая", "Полевая Вера")),
        (meetings.TITLE, True),
        ("ООО «Обь-Имплант»", True),
        *((name, True) for name in ("ballotя Ⓐ Ⓐ Ⓐ", "Марта")),
        *((name, False) for name in ("Белова Нина", "мартый")),
    ],
)
async def test_a_borrowed_name_erases_nothing_of_others(cluster: World, name: str, is_member: bool):
    await start_and_consent(cluster, STRANGER)
    if is_member:
        await cluster.run_admin_command("organisers add", STRANGER)
    await meetings.schedule_meeting(cluster)
    await meeting_ballots.open_check_in(cluster)
    await cluster.presses(ORGANISER, "Записать гостя")
    await cluster.says(ORGANISER, "Белова Нина")
    await cluster.execute(
        "UPDATE people SET name = :name WHERE name = 'Степан Прохожий'", name=name
    )
    await cluster.says(STRANGER, "/forget")
    assert "данные стёрты" in await cluster.presses(STRANGER, "Да, стереть")

    assert await cluster.rows("SELECT kind FROM outbox WHERE body = ''") == []
    assert "[…]" not in str(read_columns(cluster))
    assert await cluster.rows("SELECT name FROM attendance") == [("Белова Нина",)]


async def test_console_erases_people_without_accounts_even_after_a_restore(cluster: World):
    await upload_spreadsheet(cluster, contact_sheet("89137654323"))
    await cluster.presses(ORGANISER, "Загрузить")
    await meetings.schedule_meeting(cluster)
    await meeting_ballots.open_check_in(cluster)
    await cluster.presses(ORGANISER, "Записать гостя")
    await cluster.says(ORGANISER, "Щупальцева Нина, журналист")
    await cluster.app.close()
    backup = create_backup(cluster.settings, None).path

    assert "nobody matches" in str((await erase_on_console("Неизвестный")).exception)
    assert "nothing was erased" in str((await erase_on_console("Нина")).exception)
    _, guest, contact = str((await erase_on_console("щупальцева", "--yes")).exception).splitlines()
    assert NAME in contact
    assert "Erased: Щупальцева Нина" in (await erase_on_console(guest.split()[0], "--yes")).stdout
    result = await erase_on_console("8 (913) 765-43-23", "--yes", "--json")
    assert json.loads(result.stdout)[0]["ref"] == contact.split()[0]
    assert (await erase_on_console(str(ORGANISER), "--yes")).exit_code == 0
    assert "organiser" in str((await erase_on_console(str(SECOND_ORGANISER), "--yes")).exception)
    assert search(cluster, *PLANTED, "журналист").keys() == {backup.name}

    cluster.settings.database_path.unlink(missing_ok=True)
    await asyncio.to_thread(restore_backup, cluster.settings, backup)
    assert search(cluster, *PLANTED, "журналист").keys() == {backup.name}


async def forget(world: World, account: int) -> None:
    await world.says(account, "/forget")
    assert "данные стёрты" in await world.presses(account, "Да, стереть")
    app = world.app
    await app.cleanup.record_sent_replies()
    await BackupWorker(
        app.settings, app.database, app.file_store, now=world.clock.now
    ).finish_erasures()


async def import_contact(world: World, name: str = NAME) -> None:
    await upload_spreadsheet(world, contact_sheet("83830000077", name=name))
    await world.presses(ORGANISER, "Загрузить")


@pytest.mark.parametrize("route", ["new organisation", "colleague", "first representative"])
async def test_an_applicant_is_erased_without_a_search(cluster: World, route: str):
    cluster.telegram.add_person("Фросенька", person_id=ACCOUNT)
    await start_and_consent(cluster, ACCOUNT)
    await cluster.says(ACCOUNT, "Мои хризантемы завяли, что делать?")
    await cluster.presses(ACCOUNT, "Передать организаторам")
    await cluster.presses(ORGANISER, "Ответить")
    await cluster.says(ORGANISER, "Ефросинья, полейте хризантемы")
    await cluster.says(ACCOUNT, "/menu")
    if route == "new organisation":
        await submit_application(cluster, replace(EMPLOYER, name=FIRST_NAME), person=ACCOUNT)
    elif route == "colleague":
        await cluster.presses(ACCOUNT, "Подать заявку")
        await apply_to_join(cluster, ACCOUNT, users.participant(2))
    else:
        sheet = make_xlsx(("Название", "ИНН"), (IMPORTED.short_name, IMPORTED.inn))
        await upload_spreadsheet(cluster, sheet)
        await cluster.presses(ORGANISER, "Загрузить", "голос")
        await ballots.open_ballot(cluster)  # from now on a first representative needs approval
        await cluster.starts(
            ACCOUNT,
            await create_invitation(cluster, "Новая ссылка", organisation=IMPORTED.short_name),
        )
        await cluster.presses(ACCOUNT, cluster.labels(ACCOUNT)[0])
        await cluster.says(ACCOUNT, f"{NAME}, директор", EMPLOYER.phone, EMAIL)
        await cluster.presses(ACCOUNT, "Отправить")
        assert NAME in cluster.screen(SECOND_ORGANISER)
    await cluster.says(ACCOUNT, await request_code(cluster, ACCOUNT, EMAIL))
    # Wait for reminders and the digest, but not until a proposal is approved automatically.
    for _ in range(2 if route == "first representative" else 8):
        cluster.clock.tick(days=1)
        await cluster.settle()
    assert "ксаверьев" in search(cluster, *PLANTED)["outbox.body"]

    assert "оператора данных" in await cluster.says(ACCOUNT, "/forget")
    with patch("bot.people.privacy.redaction.Redactor", side_effect=AssertionError):
        await forget(cluster, ACCOUNT)
    assert search(cluster, *PLANTED) == {}


async def apply_to_join(world: World, account: int, employer: DemoParticipant) -> None:
    await world.says(account, employer.inn)
    await world.presses(account, "Стать представителем")
    await world.says(account, f"{NAME}, директор", EMPLOYER.phone, EMAIL)
    await world.presses(account, "Отправить")


async def test_a_member_cannot_choose_another_name_to_erase(cluster: World):
    text = f"Банк Левобережный, {NAME}, {users.participant(2).phone}?"
    await cluster.says(APPLICANT, "/menu", text)
    await cluster.presses(APPLICANT, "Передать организаторам")
    cluster.telegram.add_person("Банк Левобережный", person_id=ACCOUNT)
    await admit_organisation(cluster, EMPLOYER, person=ACCOUNT)
    await open_own_mandate(cluster, EMPLOYER.name, "Исправить мои данные", "Телефон")
    await cluster.says(ACCOUNT, users.participant(2).phone)
    await cluster.says(ACCOUNT, "/organisation")
    await cluster.presses(ACCOUNT, "Добавить организацию")
    await apply_to_join(cluster, ACCOUNT, users.participant(2))
    assert not search(cluster, "щупальцев").keys() & {"people.name", "applications.answers"}

    await forget(cluster, ACCOUNT)
    assert await cluster.rows("SELECT text FROM inquiries") == [(text,)]


async def test_a_contact_who_applied_by_inn_is_erased_with_their_account(cluster: World):
    await import_contact(cluster, "Игорь Напарник")
    await apply_as_representative(cluster, IMPORTED)
    await cluster.presses(ORGANISER, "Принять")
    await cluster.presses(SECOND_ORGANISER, "Принять")
    await forget(cluster, users.COLLEAGUE)
    assert search(cluster, "напарник", "3830000077", EMAIL) == {}


async def test_a_replaced_contact_enters_the_erasure_log_only_with_their_account(cluster: World):
    await import_contact(cluster)
    code = await create_invitation(cluster, "Пригласить: Щуп", organisation=IMPORTED.short_name)
    await start_and_consent(cluster, STRANGER)
    await cluster.starts(STRANGER, code)
    await cluster.presses(STRANGER, "Да, это я")
    assert await cluster.rows("SELECT id FROM people WHERE erased_at IS NOT NULL") == []
    await forget(cluster, STRANGER)
    assert len(read_erased_refs(cluster.settings.data_dir)) == 2
    assert search(cluster, *PLANTED) == {}


async def test_a_former_organiser_cannot_change_their_name(cluster: World):
    await cluster.run_admin_command("organisers remove", SECOND_ORGANISER)
    replies = await dispatch_callbacks(cluster, SECOND_ORGANISER, ["wds"])
    assert "приняли под этим именем" in str(replies)


async def test_an_organiser_with_a_mandate_cannot_change_their_name(cluster: World):
    await cluster.run_admin_command("organisers add", APPLICANT)
    assert "приняли под этим именем" in str(await dispatch_callbacks(cluster, APPLICANT, ["wds"]))


@pytest.mark.parametrize("role", ["organiser", "secretary"])
async def test_staff_cannot_erase_a_phrase_by_taking_it_as_a_name(cluster: World, role: str):
    await start_and_consent(cluster, STRANGER)
    await cluster.run_admin_command("organisers add", STRANGER)
    if role == "secretary":
        await cluster.says(ORGANISER, "/organisers")
        await cluster.presses(ORGANISER, "Секретари и эксперты", "Назначить секретаря", "Степан")
        await cluster.run_admin_command("organisers remove", STRANGER)
    await cluster.says(APPLICANT, "/menu", "Степан Прохожий или Взносы в Банк, не голосуйте?")
    await cluster.presses(APPLICANT, "Передать организаторам")

    for name in ("Степан Прохожий", "Не Голосуйте", "Взносы в Банк"):
        await dispatch_callbacks(cluster, STRANGER, ["wds"])
        await cluster.says(STRANGER, name)
    assert ("Взносы в Банк",) in await cluster.rows("SELECT name FROM people")

    await forget(cluster, STRANGER)
    assert await cluster.rows("SELECT text FROM inquiries") == [
        ("[…] или Взносы в Банк, не голосуйте?",)
    ]


async def plant_person(world: World, kind: str) -> str:
    """Add someone called NAME and return the details that the bot knows, as others type them."""
    world.telegram.add_person("Фросенька", person_id=ACCOUNT)
    if kind == "head":
        await admit_organisation(world, replace(EMPLOYER, name=NAME, email=EMAIL), person=ACCOUNT)
        await open_own_mandate(world, NAME, "Исправить мои данные", "Телефон")
        await world.says(ACCOUNT, "89137654322")
        return f"{NAME}, {EMPLOYER.phone}, 8 913 765-43-22, {EMAIL}"
    if kind == "staff":
        await start_and_consent(world, ACCOUNT)
        await world.run_admin_command("organisers add", ACCOUNT)
        await dispatch_callbacks(world, ACCOUNT, ["wds"])
        await world.says(ACCOUNT, NAME)
        return NAME
    if kind == "contact":
        await upload_spreadsheet(world, contact_sheet(EMPLOYER.phone))
        await world.presses(ORGANISER, "Загрузить")
    else:
        await start_and_consent(world, ACCOUNT)
        await world.presses(ACCOUNT, "Подать заявку")
        await apply_to_join(world, ACCOUNT, users.participant(3))
    if kind == "deputy":
        await world.presses(2003, "Принять")
    return f"{NAME}, {EMPLOYER.phone}, {EMAIL}"


@pytest.mark.parametrize("kind", ["head", "deputy", "staff", "contact", "applicant"])
async def test_every_kind_of_person_is_erased_from_text_of_others(cluster: World, kind: str):
    details = await plant_person(cluster, kind)
    await cluster.says(APPLICANT, "/menu", f"Где {details}?")
    await cluster.presses(APPLICANT, "Передать организаторам")
    await meetings.schedule_meeting(cluster)
    await meeting_ballots.open_check_in(cluster)
    await cluster.presses(ORGANISER, "Записать гостя")
    await cluster.says(ORGANISER, NAME, "/menu")
    sheet = make_xlsx(("Название", "ИНН", "Контакт"), ("ООО «Юг»", users.participant(8).inn, NAME))
    await upload_spreadsheet(cluster, sheet)
    assert {"inquiries.text", "attendance.name", "uploads.content"} < {*search(cluster, *PLANTED)}
    backup = (await asyncio.to_thread(create_backup, cluster.settings, None)).path

    if kind in {"contact", "applicant"}:
        await cluster.app.close()
        await erase_on_console(EMAIL, "--yes")
    else:
        await forget(cluster, ACCOUNT)
        await cluster.app.close()
    assert search(cluster, *PLANTED).keys() == {backup.name}
    await asyncio.to_thread(restore_backup, cluster.settings, backup)
    assert search(cluster, *PLANTED).keys() == {backup.name}
    assert "Где […]" in str(read_columns(cluster)["inquiries.text"])


async def test_a_guest_with_a_similar_name_stays(cluster: World):
    await plant_person(cluster, "deputy")
    await meetings.schedule_meeting(cluster)
    await meeting_ballots.open_check_in(cluster)
    await cluster.presses(ORGANISER, "Записать гостя")
    await cluster.says(ORGANISER, "Щупальцев Е. К.")
    await forget(cluster, ACCOUNT)
    assert await cluster.rows("SELECT name FROM attendance") == [("Щупальцев Е. К.",)]


async def test_a_deputy_is_erased_from_generated_text(cluster: World):
    await plant_person(cluster, "deputy")
    await cluster.says(2003, "/organisation")
    await cluster.presses(2003, "Представители: ", NAME[:8], "Передать роль", "Да, предложить роль")
    await cluster.presses(ACCOUNT, cluster.labels(ACCOUNT)[0])
    await meetings.schedule_meeting(cluster)
    await assign_meeting_role(cluster, "Назвать председателя", NAME[:8])
    for _ in range(12):
        cluster.clock.tick(days=1)
        await cluster.settle()
    await meeting_ballots.open_check_in(cluster, ACCOUNT)
    await meetings.close_meeting(cluster)
    kinds = await cluster.rows("SELECT kind FROM outbox WHERE body LIKE '%Щупальцева%'")
    assert ("vote handed over",) in kinds
    assert "minutes.chair" in search(cluster, *PLANTED)

    await forget(cluster, ACCOUNT)
    assert search(cluster, *PLANTED) == {}
