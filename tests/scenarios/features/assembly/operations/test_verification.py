"""Changes made in the database are noticed and stop a result; tracking codes find votes."""

from __future__ import annotations

import json
import sqlite3
from collections.abc import Iterator
from contextlib import closing, suppress
from hashlib import sha256
from pathlib import Path

import pytest

from bot.app.admin.ballot_files import RECOUNT_TEMPLATE, export_ballot_file, verify_ballot_file
from bot.app.admin.checks import find_damage, verify_journal
from bot.config.errors import FatalError
from bot.features.assembly.models import Ballot, BallotKind, Procedure, Threshold, VotingTerms
from bot.features.assembly.operations import ballots
from bot.features.assembly.operations.integrity import find_mismatches
from bot.framework.records.callbacks import GetGeneratedFile
from bot.framework.request import Context
from bot.lib.refusal import Refusal
from bot.runtime.inbound.events import FileMessage, FormPost, InboundEvent, RepliedTo, TextMessage
from bot.runtime.inbound.masking import CodeMask
from bot.runtime.workers.monitor import find_current_problems
from storage.database import load_queries
from storage.readonly import connect_read_only
from storage.sql import Sql
from storage.store import Store
from tests.support import engines
from tests.support.labels import ru
from tests.support.problems import by_code
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.callbacks import press
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import add_voters
from tests.support.steps.voting import open_card, open_details, open_remote_ballot
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

VOTERS = (502, 503, 504)
VOTER = VOTERS[0]
BALLOT = Ballot(id=1, question="")
"""Stands for the first ballot."""
ONLY_OF_TYPED_DECISIONS = {"agenda_item_id", "text"}
UNCHECKED = {
    "ballots": {
        "id",
        "agenda_item_id",
        "correction",
        "cancel_reason",
        "elects_people",  # it only chooses the heading
        "decided_line_count",  # it only orders the minutes
        "typed_moment",  # it only chooses the roll at the opening
        "last_count",  # these two only word a card's "It was"
        "earlier_count",
        "mismatches",  # every check writes it anew
        "is_pressed",
        "left_out_ids",
        "milestone_id",
    },
    "ballot_rolls": {"place"},  # it only orders the pages
    "votes": set(),
    "decisions": {
        "id",
        "repealed_by_id",
        "correction",
        "clause",
        "minutes_day",
        *ONLY_OF_TYPED_DECISIONS,
    },
}
"""The tables behind a result, each with the columns that do not affect it."""
UNCHECKED_UNTIL_COUNTED = {"name", "is_present", "summary"}


def tamper(world: World, sql: str) -> None:
    engines.current.tamper(world.settings.database_path, sql)


def problems(world: World) -> str:
    return " ".join(by_code(verify_journal(world.settings)).values())


async def dump(world: World) -> str:
    tables = await world.rows("SELECT name FROM sqlite_master WHERE type = 'table'")
    return str([await world.rows(f"SELECT * FROM {name}") for (name,) in tables])


async def open_and_vote(world: World, *choices: str, **fields: object) -> None:
    await add_voters(world, 2, 3, 4)
    ballot = await open_remote_ballot(world, **fields)
    for account, choice in zip(VOTERS, choices, strict=False):
        await assembly.cast_vote(world, ballot, account, choice)


@pytest.fixture
@cached_step
async def rejecting(world: World) -> World:
    """An open ballot that stands at 0:3."""
    await open_and_vote(world, "against", "against", "against")
    return world


@pytest.fixture
@cached_step
async def secret(world: World) -> World:
    await open_and_vote(world, "against", "for", procedure=Procedure.SECRET)
    choices = json.dumps({"A1B2-C3D4-E5F6": "against", "Z9Y8-X7W6-V5T4": "for"})
    await world.execute("UPDATE secret_votes SET choices = :choices", choices=choices)
    return world


async def test_reversed_votes_are_a_problem_and_stop_the_result_until_it_is_cancelled(rejecting):
    world = rejecting
    assert problems(world) == ""
    tamper(world, "UPDATE votes SET choice = 'for'")
    assert "No. 1 differs from the journal: votes." in problems(world)
    damage = find_damage(world.settings, world.app.context, world.app.now())
    assert by_code(damage).keys() == {"ballot-altered"}

    ballot = await assembly.close_ballot(world, BALLOT)
    assert "ballot-altered" in by_code(await as_organiser(world, find_current_problems))
    with pytest.raises(Refusal):
        await assembly.finalise(world, ballot)
    assert await world.rows("SELECT id FROM decisions") == []
    for show in (open_card, open_details):
        assert "изменены в обход бота" in await show(world, VOTER, ballot)
        assert "Рекомендация принята" not in world.screen(VOTER)

    await as_organiser(world, lambda request: ballots.cancel_ballot(request, ballot, "Подмена"))
    assert problems(world) == ""
    assert "Рекомендация принята" not in await open_card(world, VOTER, ballot)


async def test_a_correction_does_not_cover_up_an_altered_count(world: World) -> None:
    await open_and_vote(world, "against")
    await assembly.close_ballot(world, BALLOT)
    tamper(world, "UPDATE ballot_rolls SET is_present = 1")

    with pytest.raises(Refusal, match="ballot-differs-from-journal"):
        await assembly.enter_hands(world, BALLOT, {2: "for"})
    assert "differs from the journal" in problems(world)


@pytest.mark.parametrize(
    "sql",
    [
        "UPDATE votes SET choice = 'nonsense'",
        pytest.param("UPDATE votes SET at = 'noon'", marks=pytest.mark.sqlite_only),
        "UPDATE ballots SET options = '{'",
        "UPDATE ballots SET quorum = 'any'",
        "UPDATE ballots SET opened_at = NULL",
        "UPDATE ballots SET closed_at = 1, final_at = 1, verdict = 'adopted', file_sha256 = 'a'",
        """UPDATE ballots SET paper_count = '{"issued": 3, "invalid": 0, "totals": {"for": 3}}'""",
        """INSERT INTO decisions (year, number, ballot_id, decided_on, winners)
        VALUES (2026, 1, 1, '2026-03-06', '')""",
        """DELETE FROM votes WHERE organisation_id = 1;
        DELETE FROM journal WHERE id = (SELECT MIN(id) FROM journal WHERE entry LIKE '%saved%')""",
        "UPDATE journal SET entry = '{' WHERE ballot_id = 1",
    ],
)
async def test_garbage_and_forgeries_are_reported(rejecting: World, sql: str) -> None:
    tamper(rejecting, sql)
    assert "journal" in problems(rejecting)


async def test_an_altered_final_result_is_reported_and_has_no_file(rejecting, tmp_path):
    ballot = await assembly.close_ballot(rejecting, BALLOT)
    tamper(rejecting, "UPDATE votes SET choice = 'for'")
    assert "result, votes" in problems(rejecting)
    await press(rejecting, VOTER, GetGeneratedFile.of(ballot, "file"))
    assert "в обход бота" in rejecting.alert(VOTER)
    with pytest.raises(FatalError, match="differs from the journal"):
        export_ballot_file(rejecting.settings, 1, tmp_path / "ballot.json")


def list_changes(connection: sqlite3.Connection, *, is_counted: bool) -> Iterator[str]:
    """Yield statements that delete each row or change one field of it."""
    for table, unchecked in UNCHECKED.items():
        skipped = {"row", *unchecked, *(() if is_counted else UNCHECKED_UNTIL_COUNTED)}
        for row in connection.execute(f"SELECT rowid AS row, * FROM {table}").fetchall():
            where = f"WHERE rowid = {row['row']}"
            yield f"DELETE FROM {table} {where}"
            for column in sorted(set(row.keys()) - skipped):
                value, changed = row[column], f"{column} || 'x'"
                if value is None:
                    changed = "1"
                elif isinstance(value, int):
                    changed = f"{column} + 1" if value != 1 else "0"
                yield f"UPDATE {table} SET {column} = {changed} {where}"


def list_unnoticed_changes(world: World, *, is_counted: bool) -> list[str]:
    with closing(sqlite3.connect(":memory:", isolation_level=None)) as copy:
        with connect_read_only(world.settings.database_path) as source:
            source.backup(copy)
        copy.row_factory = sqlite3.Row
        copy.executescript("PRAGMA ignore_check_constraints = ON")
        store, unnoticed, tried = Store(Sql(copy, load_queries())), [], 0
        assert find_mismatches(store, 1) == []
        for change in list(list_changes(copy, is_counted=is_counted)):
            copy.execute("BEGIN")
            with suppress(sqlite3.IntegrityError):  # a duplicate key
                copy.execute(change)
                tried += 1
                unnoticed += [] if find_mismatches(store, 1) else [change]
            copy.execute("ROLLBACK")
        assert tried > 50
        return unnoticed


@pytest.mark.sqlite_only
async def test_every_field_behind_a_result_is_verified(world: World) -> None:
    await open_and_vote(world, "for", "for", "against")
    assert list_unnoticed_changes(world, is_counted=False) == []
    await assembly.close_ballot(world, BALLOT)
    assert await world.rows("SELECT ballot_id FROM decisions") == [(1,)]
    assert list_unnoticed_changes(world, is_counted=True) == []


async def test_secret_choices_are_counted_before_the_close_and_fixed_after(secret: World) -> None:
    [(stored,)] = await secret.rows("SELECT choices FROM secret_votes")
    choices = json.loads(str(stored))
    tamper(secret, f"UPDATE secret_votes SET choices = '{json.dumps(choices | {'X': 'for'})}'")
    assert "journal: votes." in problems(secret)
    tamper(secret, f"UPDATE secret_votes SET choices = '{stored}'")
    await assembly.close_ballot(secret, BALLOT)
    assert problems(secret) == ""
    swapped = dict(zip(choices, reversed(choices.values()), strict=True))
    tamper(secret, f"UPDATE secret_votes SET choices = '{json.dumps(swapped)}'")
    assert "journal: result." in problems(secret)


@pytest.mark.essential
async def test_a_typed_code_is_answered_after_the_count_and_never_stored(secret: World) -> None:
    code, typed = "a1b2-c3d4-e5f6", "a1b2c3d4e5f6"
    await secret.says(ORGANISER, "/announce")  # a form that would take any text
    for person, text in ((VOTER, typed), (ORGANISER, typed), (VOTER, "7kq2-m9xd-01tb")):
        assert "нет такого кода" in await secret.says(person, text)
    await assembly.close_ballot(secret, BALLOT)
    assert (await secret.says(VOTER, f"мой код {code}")).endswith(ru("ballot-choice-against"))
    stored = await dump(secret)
    assert [text for text in (typed, code, "7kq2") if text in stored] == []
    assert stored.count(code.upper()) == 1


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
        FileMessage("photo:1", "", 1, caption=text, replied_to=RepliedTo(1, text)),
        FormPost("inbox_item", 0, 0, {"text": text}, {}, (), saves_only=False),
    ]

    def mask(store: Store) -> list[InboundEvent]:
        context = Context(secret.clock.now(), store, secret.app.context)
        return [CodeMask(context).event(event) for event in events]

    masked = await secret.app.database.read(mask)
    assert "C3D4" not in repr(masked)
    assert repr(masked).count("код …") == 5


async def test_a_code_can_be_looked_up_on_the_page(rejecting: World) -> None:
    await assembly.close_ballot(rejecting, BALLOT)
    [(code,)] = await rejecting.rows("SELECT tracking_code FROM votes WHERE organisation_id = 1")
    browser = await telegram_user_browser(rejecting, VOTER)
    await browser.opens("/ballots/1/details")
    find = next(
        form
        for form in browser.forms
        if form.label == ru("search-submit") and "typed" in form.fields
    )
    assert "Голос под этим кодом" in await browser.submits(find, typed=str(code))
    assert str(code) not in str(browser.url)


@pytest.mark.parametrize(
    ("kind", "found", "expected"),
    [
        (
            BallotKind.RANKING,
            "1. Вера",
            "Winners: Вера\nTied: none\nOrder:\n  1. Вера\n  2. Анна = ",
        ),
        (BallotKind.CHOICE, "Вера", "Winners: Вера\nTied: none\nTotals:\n  Вера: 2\n  Анна: 0\n"),
    ],
)
async def test_an_exported_file_is_recounted(world, tmp_path: Path, kind, found, expected):
    options, terms = (
        assembly.options("Анна", "Борис", "Вера"),
        VotingTerms(threshold=Threshold.PLURALITY),
    )
    await open_and_vote(world, "C", "C", kind=kind, options=options, terms=terms, max_marks=2)
    file = tmp_path / "ballot.json"
    with pytest.raises(FatalError, match="not been counted"):
        export_ballot_file(world.settings, 1, file)
    ballot = await assembly.close_ballot(world, BALLOT)
    [(code,), _] = await world.rows("SELECT tracking_code FROM votes")
    assert (await world.says(VOTER, str(code))).endswith(f"\n{found}")

    assert export_ballot_file(world.settings, 1, file) == ballot.file_sha256
    assert sha256(file.read_bytes()).hexdigest() == ballot.file_sha256
    file.write_bytes(file.read_bytes().replace("Вера".encode(), "Ве\\u001b\\nра".encode()))
    assert expected in RECOUNT_TEMPLATE.format_map(verify_ballot_file(file))
