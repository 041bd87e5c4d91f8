"""Changes made in the database are noticed, stop a result, and leave a way out."""

from __future__ import annotations

import json
import sqlite3
from collections.abc import Iterator
from contextlib import closing, suppress
from datetime import UTC, datetime
from hashlib import sha256
from pathlib import Path

import pytest

from bot.admin.ballot_files import RECOUNT_TEMPLATE, export_ballot_file, verify_ballot_file
from bot.admin.checks import find_damage, verify_journal
from bot.ballots.closing_and_run_offs.services import count_and_notify, finalise
from bot.ballots.quorum_and_counting.rules import PaperCount
from bot.ballots.verification.comparison import find_mismatches
from bot.ballots.verification.services import close_and_commit
from bot.ballots.voting.rules import UNDISCLOSED_CHOICE
from bot.config.errors import FatalError
from bot.core.inbound.events import (
    FileMessage,
    FormPost,
    InboundEvent,
    MessageEdit,
    RepliedTo,
    TextMessage,
)
from bot.core.inbound.masking import CodeMask
from bot.registry import build_app_context
from bot.ui.request import Context
from storage.database import load_queries
from storage.readonly import connect_read_only
from storage.sql import Sql
from storage.store import Store
from tests.support import engines
from tests.support.independent_recount import recount
from tests.support.problems import by_code
from tests.support.snapshots import cached_step
from tests.support.steps import meeting_ballots, meetings
from tests.support.steps.ballots import (
    ELECTION,
    MOST_MARKS,
    RANKING,
    TITLE,
    VOTER_BASE,
    add_voters,
    cast_marks,
    cast_vote,
    cast_votes,
    draft_ballot,
    open_ballot,
)
from tests.support.steps.spreadsheets import latest_document
from tests.support.users import ORGANISER, SECOND_ORGANISER, participant
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

VOTER = VOTER_BASE + 2
AFTER_DEADLINE = datetime(2026, 3, 6, 11, 1, tzinfo=UTC)
UNCHECKED = {
    "ballots": {"id", "prepared_by", "called_at", "minutes_open", "repeats", "void_reason"},
    "ballot_rolls": set(),
    "votes": {"id"},
    "decisions": {"id"},
    "ballot_files": set(),
    "staff_entries": set(),
    "result_reviews": {"reason"},
    "attendance": {
        *("id", "person_id", "registered_by", "mode", "authority", "name", "position"),
        *("proxy_number", "proxy_date", "proxy_until"),
    },
}
"""The tables behind a result, each with the columns that do not affect it."""


async def tamper(world: World, sql: str) -> None:
    engines.current.tamper(world.settings.database_path, sql)


def problems(world: World) -> str:
    return " ".join(by_code(verify_journal(world.settings)).values())


async def pass_deadline(world: World) -> None:
    world.clock.current_time = AFTER_DEADLINE
    await world.settle()


async def dump(world: World) -> str:
    tables = await world.rows("SELECT name FROM sqlite_master WHERE type = 'table'")
    return str([await world.rows(f"SELECT * FROM {name}") for (name,) in tables])


@pytest.fixture
@cached_step
async def rejecting(world: World) -> World:
    """An open ballot that stands at 0:3."""
    await add_voters(world, 2, 3, 4)
    await open_ballot(world)
    await cast_votes(world, {2: "Против", 3: "Против", 4: "Против"})
    return world


@pytest.fixture
@cached_step
async def secret(world: World) -> World:
    await add_voters(world, 2, 3, 4)
    await draft_ballot(world)
    await tamper(world, "UPDATE ballots SET procedure = 'secret', may_change = 0")
    await world.presses(ORGANISER, "Открыть сейчас")

    def vote(store: Store) -> None:
        now = world.clock.now()
        for id_, code, choice in ((1, "A1B2-C3D4-E5F6", "against"), (2, "Z9Y8-X7W6-V5T4", "for")):
            store.ballots.record_vote(1, id_, UNDISCLOSED_CHOICE, seen=None, ref="ref", now=now)
            store.secret_votes.add(1, code, choice)
            details = {"ballot": 1, "organisation": id_, "version": 1}
            store.journal.append("vote", actor_ref="ref", details=details, now=now)

    await world.app.database.transaction(vote)
    return world


async def open_at_meeting(world: World, procedure: str = "open") -> None:
    await meetings.set_up_members(world)
    await meetings.schedule_meeting(world)
    await meeting_ballots.draft_motion(world)
    may_change = int(procedure == "open")
    await tamper(world, f"UPDATE ballots SET procedure = '{procedure}', may_change = {may_change}")
    await meeting_ballots.open_check_in(world, *meeting_ballots.VOTERS)
    await meeting_ballots.put_to_vote(world)


async def test_reversed_votes_stop_the_result_until_it_is_voided(rejecting: World) -> None:
    world = rejecting
    assert problems(world) == ""
    await tamper(world, "UPDATE votes SET choice = 'for'")
    assert "No. 1 differs from the journal: votes." in problems(world)
    damage = find_damage(world.settings, world.app.context, world.app.now())
    assert by_code(damage).keys() == {"ballot-altered"}

    await pass_deadline(world)
    assert await world.rows("SELECT verdict FROM ballots") == [("",)]
    assert await world.rows("SELECT id FROM decisions") == []
    for organiser in (ORGANISER, SECOND_ORGANISER):
        assert "расходятся с журналом" in world.screen(organiser)
    assert "остановлено" in await world.says(SECOND_ORGANISER, "/desk")
    await world.says(VOTER, "/ballots")
    assert "Организаторы предупреждены" in await world.presses(VOTER, TITLE)
    assert "Аннулировать голосование" not in world.labels(VOTER)

    assert "аннулировано" in await world.presses(ORGANISER, "Аннулировать голосование")
    assert "аннулировано" in world.screen(VOTER)
    assert "остановлено" not in await world.says(SECOND_ORGANISER, "/desk")
    await world.presses(ORGANISER, "Провести голосование снова", "Открыть сейчас")
    assert "повторное" in world.screen(VOTER)
    assert problems(world) == ""


@pytest.mark.parametrize(
    "sql",
    [
        "UPDATE votes SET choice = 'nonsense'",
        pytest.param("UPDATE votes SET at = 'noon'", marks=pytest.mark.sqlite_only),
        "UPDATE ballots SET options = '{'",
        pytest.param(
            "UPDATE ballots SET quorum = 'any', closes_at = 'never'", marks=pytest.mark.sqlite_only
        ),
        "UPDATE ballots SET closes_at = NULL",
        "UPDATE ballots SET procedure = 'poll', number = NULL",
        "UPDATE ballots SET closed_at = closes_at, final_at = closes_at, verdict = 'adopted'",
        "INSERT INTO secret_votes VALUES (1, '[')",
        "INSERT INTO paper_counts VALUES (1, 3, 0, '{\"for\": 3}', '', 0)",
        "INSERT INTO decisions VALUES (1, 2026, 1, 1, '2026-03-06', 'A', 'B', '', '', '')",
        """UPDATE ballots SET took_part = 2;
        DELETE FROM votes WHERE id = 1;
        DELETE FROM journal WHERE id = (SELECT MIN(id) FROM journal WHERE entry LIKE '%"vote"%')""",
        "UPDATE journal SET entry = '{' WHERE ballot_id = 1",
    ],
)
async def test_garbage_and_forgeries_stop_the_count(rejecting: World, sql: str) -> None:
    await tamper(rejecting, sql)
    await pass_deadline(rejecting)
    await rejecting.presses(ORGANISER, "Аннулировать голосование")
    assert await rejecting.rows("SELECT verdict FROM ballots") == [("void",)]
    assert await rejecting.rows("SELECT id FROM decisions") == []
    assert "аннулировано" in await rejecting.says(VOTER, "/ballots")


@pytest.mark.parametrize(("later_ballots", "number"), [(0, 1), (1, 2)])
async def test_a_ballot_turned_into_a_poll_is_reported_and_formal_again(
    rejecting: World, later_ballots: int, number: int
) -> None:
    with pytest.raises(engines.INTEGRITY_ERRORS):
        await tamper(rejecting, "UPDATE ballots SET procedure = 'poll'")
    await tamper(rejecting, "UPDATE ballots SET procedure = 'poll', number = NULL")
    assert "definition" in problems(rejecting)
    for _ in range(later_ballots):
        await open_ballot(rejecting, closes="20 марта 18:00")
    await pass_deadline(rejecting)
    assert f"№ {number} «{TITLE}» остановлено" in rejecting.screen(ORGANISER).replace("\xa0", " ")


async def test_a_final_result_is_reported_but_cannot_be_voided(rejecting: World) -> None:
    await pass_deadline(rejecting)
    await tamper(rejecting, "UPDATE votes SET choice = 'for'")
    checked = await rejecting.presses(VOTER, "Файл голосования", "Проверить голосование")
    assert "в обход бота" in checked
    assert await rejecting.rows("SELECT verdict, stopped_at FROM ballots") == [
        ("not_adopted", None)
    ]


def list_changes(connection: sqlite3.Connection, *, is_counted: bool) -> Iterator[str]:
    """Yield statements that delete each row or change one field of it."""
    for table, unchecked in UNCHECKED.items():
        for row in connection.execute(f"SELECT rowid AS row, * FROM {table}").fetchall():
            where = f"WHERE rowid = {row['row']}"
            yield f"DELETE FROM {table} {where}"
            for column in set(row.keys()) - unchecked - {"row"}:
                value, changed = row[column], [f"{column} || 'x'"]
                if value is None:
                    changed = ["1"]
                elif column == "superseded_at":
                    changed = ["NULL"]
                elif isinstance(value, int):
                    changed = [f"{column} + 1" if value != 1 else "0"]
                if (table, column) == ("attendance", "at"):
                    changed = ["253402000000000000"]
                if is_counted or (table, column) != ("ballot_rolls", "name"):
                    yield from (f"UPDATE {table} SET {column} = {new} {where}" for new in changed)
    yield """INSERT INTO votes (ballot_id, organisation_id, version, choice, ref, at)
        SELECT 1, MAX(organisation_id), 9, 'for', 'x', 1 FROM ballot_rolls"""
    yield """INSERT INTO staff_entries
        (organisation_id, kind, meeting_id, author_id, at, was_notified)
        VALUES (1, 'removal', 1, 1, 1, 1)"""


def list_unnoticed_changes(world: World, *, is_counted: bool) -> list[str]:
    with closing(sqlite3.connect(":memory:", isolation_level=None)) as copy:
        with connect_read_only(world.settings.database_path) as source:
            source.backup(copy)
        copy.row_factory = sqlite3.Row
        copy.executescript("PRAGMA ignore_check_constraints = ON; DROP INDEX votes_one_current")
        store, unnoticed, tried = Store(Sql(copy, load_queries())), [], 0
        assert find_mismatches(store, 1) == []
        for change in list(list_changes(copy, is_counted=is_counted)):
            copy.execute("BEGIN")
            with suppress(sqlite3.IntegrityError):  # a duplicate key
                copy.execute(change)
                tried += 1
                unnoticed += [] if find_mismatches(store, 1) else [change]
            copy.execute("ROLLBACK")
        assert tried > 60
        return unnoticed


@pytest.mark.sqlite_only
async def test_every_field_behind_an_open_result_is_verified(world: World) -> None:
    await open_at_meeting(world)
    first, second = meeting_ballots.VOTERS
    await cast_vote(world, first, "Против")
    await world.presses(first, "Изменить голос")
    await cast_vote(world, first, "За")
    await cast_vote(world, second, "За")
    assert list_unnoticed_changes(world, is_counted=False) == []
    await meeting_ballots.close_voting(world)
    assert await world.rows("SELECT ballot_id FROM decisions") == [(1,)]
    assert list_unnoticed_changes(world, is_counted=True) == []


async def decide_by_staff_entries(world: World) -> None:
    """Close a ballot on entries of which one is confirmed, one disputed and the rest unanswered."""
    numbers = (2, 3, 4, 5, 6)
    await add_voters(world, *numbers)
    await meetings.schedule_meeting(world)
    await meeting_ballots.draft_motion(world)
    await meeting_ballots.open_check_in(world)
    await meetings.open_meeting_controls(world)
    await world.presses(
        ORGANISER, "Регистрация", *(participant(n).short_name[:12] for n in numbers)
    )
    await meeting_ballots.put_to_vote(world)
    await world.presses(ORGANISER, "Голоса из зала", "Остальные (5): «За»", "Да, внести голоса")
    await world.presses(VOTER, "Всё верно")
    await world.presses(VOTER + 1, "Оспорить")
    await meeting_ballots.close_voting(world)


@pytest.mark.sqlite_only
async def test_every_field_behind_a_provisional_result_is_verified(world: World) -> None:
    await decide_by_staff_entries(world)
    assert await world.rows("SELECT state FROM result_reviews") == [("waiting",)]
    assert list_unnoticed_changes(world, is_counted=True) == []
    await meeting_ballots.wait_a_working_day(world)
    assert await world.rows("SELECT state FROM result_reviews") == [("alone",)]
    assert list_unnoticed_changes(world, is_counted=True) == []


@pytest.mark.parametrize(
    "sql",
    [
        "UPDATE staff_entries SET state = 'confirmed', answered_by = author_id",
        "UPDATE result_reviews SET due_at = 1",
        "DELETE FROM result_reviews",
    ],
)
async def test_forged_confirmations_stop_a_provisional_result(world: World, sql: str) -> None:
    await decide_by_staff_entries(world)
    await tamper(world, sql)
    await meeting_ballots.wait_a_working_day(world)
    assert await world.rows("SELECT id FROM decisions") == []
    assert "аннулировано" in await world.presses(ORGANISER, "Аннулировать голосование")


async def test_the_file_says_who_recorded_a_result_alone(world: World, tmp_path: Path) -> None:
    await decide_by_staff_entries(world)
    await meeting_ballots.wait_a_working_day(world)
    export_ballot_file(world.settings, 1, file := tmp_path / "ballot.json")
    [(author,)] = await world.rows(
        "SELECT DISTINCT p.name FROM staff_entries e JOIN people p ON p.id = e.author_id"
    )
    assert json.loads(file.read_bytes())["review"] == {
        "state": "alone",
        "entered_by": [author],
        "reviewer": None,
        "not_notified": [],
        "disputed_by": [2],
    }
    assert f"confirmation, by {author}" in RECOUNT_TEMPLATE.format(**verify_ballot_file(file))
    assert "записано единолично" in await world.says(VOTER, "/ballots")
    file.write_text(file.read_text().replace('"alone"', '"waiting"'))
    with pytest.raises(FatalError, match="review"):
        verify_ballot_file(file)


async def test_the_journal_follows_a_rewording(world: World) -> None:
    await add_voters(world, 2)
    await open_ballot(world)
    await cast_vote(world, VOTER, "За")
    await pass_deadline(world)
    await world.says(ORGANISER, "/ballots")
    await world.presses(ORGANISER, TITLE, "Уточнить формулировку")
    await world.says(ORGANISER, "Согласовать проект")
    await world.presses(ORGANISER, world.labels(ORGANISER)[0])
    assert "Согласовать проект" in world.screen(VOTER)
    assert await world.rows("SELECT id FROM journal WHERE entry LIKE '%decision worded%'")
    assert problems(world) == ""
    await tamper(world, "UPDATE decisions SET resolution = '', text = 'Другое'")
    assert "journal: decision, wording." in problems(world)


async def test_a_void_ballot_lets_the_meeting_close(world: World) -> None:
    await open_at_meeting(world)
    await cast_vote(world, meeting_ballots.VOTERS[0], "За")
    await tamper(world, "DELETE FROM attendance WHERE id = 2")
    assert "остановлено" in await meeting_ballots.close_voting(world)
    await world.presses(ORGANISER, "Аннулировать голосование")
    await meetings.close_meeting(world)
    assert "Голосование аннулировано" in meetings.docx_text(latest_document(world))
    await meetings.approve_minutes(world)
    assert "Голосование аннулировано" in await meetings.open_minutes(world)


async def test_the_hash_is_in_the_result_the_minutes_and_the_export(
    world: World, tmp_path: Path
) -> None:
    voter, file = meeting_ballots.VOTERS[0], tmp_path / "ballot.json"
    await meeting_ballots.adopt_motion_at_meeting(world, *meeting_ballots.VOTERS)
    result = world.screen(voter)
    await world.presses(voter, "Файл голосования")
    data = latest_document(world, voter)
    file_hash = sha256(data).hexdigest()
    assert file_hash in result
    assert recount(data) == json.loads(data)["result"]
    assert export_ballot_file(world.settings, 1, file) == file_hash
    assert verify_ballot_file(file)["verdict"] == "adopted"
    for (name,) in await world.rows("SELECT name FROM people WHERE name <> ''"):
        assert str(name) not in data.decode()
    await meetings.close_meeting(world)
    assert file_hash in meetings.docx_text(latest_document(world))
    assert file_hash in await meetings.open_minutes(world)

    await tamper(world, "UPDATE ballot_files SET content = content || ' '")
    with pytest.raises(FatalError, match="differs from the journal"):
        export_ballot_file(world.settings, 1, file)


async def test_secret_choices_are_counted_before_closing_and_fixed_after(secret: World) -> None:
    [(choices,)] = await secret.rows("SELECT choices FROM secret_votes")
    restore = f"UPDATE secret_votes SET choices = '{choices}'"
    extra_vote = json.dumps(json.loads(str(choices)) | {"X": "for"})
    await tamper(secret, f"UPDATE secret_votes SET choices = '{extra_vote}'")
    assert "journal: votes." in problems(secret)
    await tamper(secret, restore)
    await pass_deadline(secret)
    assert problems(secret) == ""
    swapped = dict(zip(old := json.loads(str(choices)), reversed(old.values()), strict=True))
    await tamper(secret, f"UPDATE secret_votes SET choices = '{json.dumps(swapped)}'")
    assert "journal: choices." in problems(secret)


async def test_a_typed_code_is_answered_when_final_and_never_stored(secret: World) -> None:
    [(choices,)] = await secret.rows("SELECT choices FROM secret_votes")
    code = next(code for code, choice in json.loads(str(choices)).items() if choice == "against")
    typed = code.lower().replace("-", "")
    await secret.says(ORGANISER, "/announce")  # a form that would take any text
    for person, text in ((VOTER, typed), (ORGANISER, typed), (VOTER, "7kq2-m9xd-01tb")):
        assert "такого кода нет" in await secret.says(person, text)
    await pass_deadline(secret)
    assert (await secret.says(VOTER, f"мой код {code.lower()}")).endswith("Против")
    stored = await dump(secret)
    assert [text for text in (typed, code.lower(), "7kq2") if text in stored] == []
    assert stored.count(code) == 2  # the ballot box and the published file


@pytest.mark.parametrize("code", ["A1B2 C3D4 E5F6", "а1в2с3d4е5f6", "A1B2 -\nC3D4 - E5F6"])
async def test_a_secret_code_in_a_sentence_is_masked(secret: World, code: str) -> None:
    await secret.says(VOTER, f"Мой код {code} не находится")
    await secret.says(ORGANISER, "/announce", f"Код {code} и номер 7KQ2 M9XD 01TB")
    stored = await dump(secret)
    assert "Мой код … не находится" in stored
    assert "Код … и номер 7KQ2 M9XD 01TB" in stored
    assert code not in stored


async def test_a_secret_code_is_masked_in_every_kind_of_input(secret: World) -> None:
    text = "код A1B2-C3D4-E5F6"
    events: list[InboundEvent] = [
        TextMessage(text, html="<b>A1B2</b>-C3D4-E5F6", replied_to=RepliedTo(1, text)),
        MessageEdit(FileMessage("photo:1", "", 1, caption=text)),
        FormPost("inquiry", 0, 0, {"text": text}, {}, (), saves_only=False, message_id=1),
    ]
    masked = await secret.app.database.read(lambda store: [*map(CodeMask(store).event, events)])
    assert "C3D4" not in repr(masked)
    assert repr(masked).count("код …") == 4


async def test_a_code_can_be_looked_up_on_the_page(rejecting: World) -> None:
    await pass_deadline(rejecting)
    [(code,)] = await rejecting.rows("SELECT tracking_code FROM votes WHERE id = 1")
    browser = await telegram_user_browser(rejecting, VOTER)
    await browser.opens("/ballots/1")
    search = next(form for form in browser.forms if form.action.endswith("/say"))
    assert "Голос под этим кодом" in await browser.submits(search, text=str(code))
    assert str(code) not in str(browser.url)


async def test_a_ranking_is_looked_up_with_its_ranks(world: World) -> None:
    await add_voters(world, 2)
    await open_ballot(world, *RANKING, rule="")
    await cast_marks(world, VOTER, "Вера", "Анна")
    await pass_deadline(world)
    assert "Код голоса можно проверить" in world.screen(VOTER)
    checked = await world.presses(VOTER, "Файл голосования", "Проверить голосование")
    assert "после закрытия" not in checked
    [(code,)] = await world.rows("SELECT tracking_code FROM votes")
    assert (await world.says(VOTER, str(code))).endswith("1. Вера; 2. Анна")


@pytest.mark.parametrize(
    ("answers", "rule", "expected"),
    [
        (RANKING, "", "Winners: Вера\nTied: none\nOrder:\n  1. Вера\n  2. Анна = Борис = Глеб\n"),
        (ELECTION, MOST_MARKS, "Winners: Вера\nTied: none\nTotals:\n  Вера: 1\n  Анна: 0\n"),
    ],
)
async def test_a_recount_names_the_options(
    world: World, tmp_path: Path, answers: tuple[str, ...], rule: str, expected: str
) -> None:
    await add_voters(world, 2)
    await open_ballot(world, *answers, rule=rule)
    await cast_marks(world, VOTER, "Вера")
    await pass_deadline(world)
    export_ballot_file(world.settings, 1, file := tmp_path / "ballot.json")
    file.write_bytes(file.read_bytes().replace("Вера".encode(), "Ве\\u001b\\nра".encode()))
    assert expected in RECOUNT_TEMPLATE.format_map(verify_ballot_file(file))


async def test_paper_totals_are_verified_and_published(world: World) -> None:
    await open_at_meeting(world, "paper")
    teller, other = (str(ref) for (ref,) in await world.rows("SELECT ref FROM people LIMIT 2"))

    def count(store: Store) -> None:
        context = Context(world.clock.now(), store, build_app_context(world.settings))
        store.paper_counts.add(1, PaperCount(2, 0, {"for": 2}), ref=teller, now=context.now)
        close_and_commit(context, 1, at=context.now)
        count_and_notify(context, store.ballots.get(1))
        finalise(context, 1)

    await world.app.database.transaction(count)
    [(content,)] = await world.rows("SELECT content FROM ballot_files")
    assert recount(str(content))["verdict"] == "adopted"
    assert problems(world) == ""
    await tamper(world, "UPDATE paper_counts SET invalid = 1")
    assert "journal: paper." in problems(world)
    for ref in (other, "nobody"):
        await tamper(world, f"UPDATE paper_counts SET invalid = 0, ref = '{ref}'")
        assert "journal: teller." in problems(world)
