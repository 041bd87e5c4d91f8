"""The present code goes on with the data of every released version, on both engines.

If one of these tests fails, see docs/contributing/released-data.md.
"""

from __future__ import annotations

import asyncio
import json
import re
import sqlite3
from collections import Counter, defaultdict
from collections.abc import AsyncIterator
from contextlib import closing
from datetime import datetime, timedelta
from pathlib import Path

import pytest

from bot.app.admin.ballot_files import export_ballot_file, verify_ballot_file
from bot.app.admin.checks import find_damage
from bot.app.admin.restore import restore_backup
from bot.app.admin.startup import open_configured_database
from bot.config.settings import Settings
from bot.features.assembly import callbacks
from bot.features.assembly.counting.ballot_file import file_sha256, recount_ballot_file
from bot.features.assembly.models import FOR, Ballot
from bot.features.assembly.operations import integrity
from bot.features.inbox.services import is_held
from bot.features.meetings.hall.callbacks import CloseInHall
from bot.features.minutes.callbacks import SignMinutes
from bot.features.minutes.state import find_differences
from bot.features.people.callbacks import ShowListing
from bot.features.polls.callbacks import ClosePoll, ShowPollAnswers
from bot.framework.callbacks import Callback
from bot.framework.confirmation import Confirm
from bot.framework.forms.callbacks import PickOption, ResumeForm, SubmitForm
from bot.framework.i18n import Language
from bot.framework.records.callbacks import GetGeneratedFile, GetStoredFile, ShowHistory
from bot.framework.rendered import RenderedScreen
from bot.framework.request import Context, Request
from bot.runtime.workers.monitor import find_current_problems
from bot.sandbox.demo import cluster as demo
from storage.readonly import list_tables
from storage.sql import RawConnection, to_micros
from storage.store import Store
from tests.scenarios.app.test_upgrade_of_drafts import CONTROL_KEYS
from tests.support.labels import ru
from tests.support.records.clients import open_chat
from tests.support.releases.activity import (
    CHAIR,
    SECOND_SECRETARY,
    SECRETARY,
    VOTERS,
    WITHOUT_VOTES,
)
from tests.support.releases.saved import (
    cluster_settings,
    connect,
    deliver_queue,
    every_release,
    install_release,
    is_made_before_1_3,
    start_cluster,
    unpack,
)
from tests.support.steps.assembly import as_person, load_ballot
from tests.support.steps.callbacks import dispatch_callbacks, press
from tests.support.steps.files import docx_text, last_file
from tests.support.steps.minutes import answer_questions
from tests.support.web_client import WebSite, telegram_user_browser
from tests.support.world import World

pytestmark = every_release

MAX_RECORD_ID = 200
"""No type has more records in a saved cluster."""
COMING_MEETING = "Второе общее собрание"
QUEUED_TEXT = "Объявление, которое ждёт в очереди."


@pytest.fixture
async def upgraded(release: Path, tmp_path: Path) -> AsyncIterator[World]:
    settings, facts = install_release(release, tmp_path)
    async with start_cluster(settings, facts.saved_at + timedelta(minutes=1)) as world:
        yield world


def count_rows(connection: RawConnection, query: str) -> Counter[tuple]:
    """Leave out the entries that move out of answers; test_upgrade_of_drafts.py follows those."""
    rows = connection.execute(query)
    if query.endswith((" drafts", " typed_messages")):
        return Counter(tuple(map(without_control_keys, row)) for row in rows)
    return Counter(rows)


def without_control_keys(value: object) -> object:
    if not (isinstance(value, str) and value.startswith("{")):
        return value
    return tuple(entry for entry in json.loads(value).items() if entry[0] not in CONTROL_KEYS)


@pytest.mark.essential
async def test_upgrade_keeps_every_value_of_every_row(release: Path, tmp_path: Path):
    if is_made_before_1_3(release) or release.name == "1.3.0":
        pytest.skip("the migration of 1.4 deleted some drafts and columns")
    settings, _facts = install_release(release, tmp_path)
    with connect(settings) as old:
        queries = [select_present_columns(old, table) for table in list_tables(old)]
        queries = [query for query in queries if not query.endswith(" schema_version")]
        before = {query: count_rows(old, query) for query in queries}

    database = await open_configured_database(settings)
    await database.close()

    with connect(settings) as new:
        for query, rows in before.items():
            assert rows - count_rows(new, query) == Counter(), query


async def test_drafts_open_and_one_that_was_read_from_a_message_is_sent(
    release: Path, tmp_path: Path
):
    if release.name != "1.4.0":
        pytest.skip("each release leaves its drafts at other questions")
    settings, facts = install_release(release, tmp_path)
    async with start_cluster(settings, facts.saved_at + timedelta(minutes=1)) as world:
        await deliver_queue(world)
        drafts = await world.rows(
            """SELECT i.address, d.subject, d.form FROM drafts d
            JOIN identities i ON i.person_id = d.person_id AND i.channel = 'telegram'"""
        )
        screens = {}
        for account, subject, form in drafts:
            screens[form] = await press(world, int(account), ResumeForm(subject, form))
            assert not world.alert(int(account)), form
        assert "Исправленный текст объявления." in screens["announcement_edit"]
        assert "Черновик, начатый до обновления." in screens["announcement"]

        # She had typed «Совет через две недели в 11:00 в офисе».
        await press(world, SECOND_SECRETARY, ResumeForm(0, "meeting"))
        await world.presses(SECOND_SECRETARY, "Общее собрание", "Совет", "В зале · офис")
        await world.presses(
            SECOND_SECRETARY, ru("meeting-agenda-add-later"), ru("meeting-invite", count=25)
        )
        await deliver_queue(world)

        assert "19 марта, 11:00–13:00\nофис" in world.screen(CHAIR)
        await assert_nothing_failed(world)


async def test_no_minutes_are_outdated_by_the_upgrade(upgraded: World):
    def list_differences(request: Request) -> list[tuple]:
        editions = request.store.minutes.list_latest()
        assert any(each.awaits_signature for each in editions)
        meetings = [request.store.meetings.get(each.meeting_id) for each in editions]
        return [
            (each.title, topic) for each in meetings for topic in find_differences(request, each)
        ]

    assert await as_person(upgraded, SECRETARY, list_differences) == []


async def test_address_that_was_lost_with_an_invitation_is_shown_again(
    release: Path, tmp_path: Path
):
    """Only for somebody who has no address of their own, and only as an unconfirmed one."""
    if release.name != "1.4.0":
        pytest.skip("1.5 restores these addresses, and one release shows that")
    settings, facts = install_release(release, tmp_path)
    with connect(settings) as old:
        without_address = add_taken_invitation(old, demo.CONTACT, "lost@example.org")
        with_address = add_taken_invitation(old, CHAIR, "replaced@example.org")

    async with start_cluster(settings, facts.saved_at + timedelta(minutes=1)) as world:
        await deliver_queue(world)
        card = await press(world, SECRETARY, ShowListing(without_address))
        assert ru("listing-email-unconfirmed", email="lost@example.org") in card
        assert "replaced@" not in await press(world, SECRETARY, ShowListing(with_address))
        restored = await world.rows("SELECT id FROM listings WHERE unconfirmed_email IS NOT NULL")
        assert restored == [(without_address,)]


async def test_open_work_is_finished_and_everything_verifies(upgraded: World, release: Path):
    world = upgraded
    await assert_intact(world)
    open_ballots = await list_open_ballots(world)
    waiting_jobs = await world.rows("SELECT id, due_at FROM jobs WHERE state = 'waiting'")
    assert open_ballots
    assert waiting_jobs

    await deliver_queue(world)
    assert QUEUED_TEXT in world.screen(CHAIR)
    assert_queued_email_arrived(world)

    if is_made_before_1_3(release):
        await press_send_under_old_draft(world)
    await sign_waiting_minutes(world)
    for ballot in open_ballots:
        await vote(world, ballot)
    await finish_running_meeting(world, open_ballots)
    for days in (1, 7, 30, 365):
        world.clock.tick(days=days)
        await deliver_queue(world)

    assert await list_open_ballots(world) == []
    for ballot in open_ballots:
        assert (await load_ballot(world, ballot.id)).verdict
    still_waiting = await world.rows("SELECT id, due_at FROM jobs WHERE state = 'waiting'")
    assert set(waiting_jobs).isdisjoint(still_waiting)
    assert await world.rows("SELECT id FROM outbox WHERE kind = 'weekly note' AND state = 'sent'")
    await assert_intact(world)
    await assert_nothing_failed(world)


async def test_coming_meeting_is_answered_on_its_old_invitation_and_reminded_of(
    upgraded: World, release: Path
):
    world = upgraded
    invitation_id = world.find_message_with_button(CHAIR, ru("rsvp-online"))
    await deliver_queue(world)

    if is_made_before_1_3(release):  # its buttons have no stamps
        await world.presses(CHAIR, ru("rsvp-online"))
        assert world.alert(CHAIR) == ru("press-outdated")
    await world.presses(CHAIR, ru("rsvp-online"))
    [card] = [each for each in world.messages(CHAIR) if each["message_id"] == invitation_id]
    assert COMING_MEETING in card["text"]
    assert ru("rsvp-receipt-online") in card["text"]

    world.clock.tick(days=6, hours=4)  # the afternoon before
    await deliver_queue(world)
    about_it = [each["text"] for each in world.messages(CHAIR) if COMING_MEETING in each["text"]]
    [reminder] = [text for text in about_it if "Ждём вас" in text]
    assert ru("rsvp-receipt-online") in reminder
    await assert_nothing_failed(world)


async def test_every_stored_message_and_question_can_be_read(upgraded: World, release: Path):
    bodies = await upgraded.rows("SELECT DISTINCT body FROM outbox WHERE body <> ''")
    assert any(RenderedScreen.from_json(body).blocks for (body,) in bodies)
    for (body,) in bodies:
        assert RenderedScreen.from_json(body).html == json.loads(body)["html"]

    askers = await upgraded.rows("SELECT person_id FROM text_targets")

    def list_times(store: Store) -> list[datetime]:
        return [store.drafts.find_text_target_time(person_id) for (person_id,) in askers]

    times = await upgraded.app.database.read(list_times)
    assert times or release.name == "1.0.0"  # it was saved with no such question open
    assert all(time < upgraded.clock.now() for time in times)


async def test_news_that_has_not_changed_keeps_its_words_when_it_is_redrawn(upgraded: World):
    world = upgraded
    await deliver_queue(world)
    news = "SELECT message_id FROM cards WHERE subject_type = 'roadmap'"
    messages = [world.telegram.data.messages[id_] for (id_,) in await world.rows(news)]
    texts = [message.text for message in messages]
    assert texts

    await world.execute("UPDATE cards SET due_at = 0 WHERE subject_type = 'roadmap'")
    for _ in messages:
        await deliver_queue(world)

    assert await world.rows(f"{news} AND due_at IS NOT NULL") == []
    assert [message.text for message in messages] == texts


async def test_polls_keep_their_kinds(upgraded: World):
    for question, button in (("Когда%", "poll-grid"), ("Где обедать?", "poll-answers")):
        [(poll_id,)] = await upgraded.rows(f"SELECT id FROM polls WHERE question LIKE '{question}'")
        await upgraded.says(SECRETARY, "/menu")
        await upgraded.all_trigger({SECRETARY: callbacks.ShowPoll(poll_id)})
        assert ru(button) in upgraded.labels(SECRETARY)


async def test_poll_that_hid_names_goes_on_as_an_anonymous_one(upgraded: World, release: Path):
    if is_made_before_1_3(release):
        pytest.skip("no poll hid names before 1.3")
    world = upgraded
    [(poll_id,)] = await world.rows("SELECT id FROM polls WHERE question LIKE 'Где аренда%'")
    await deliver_queue(world)
    assert "Технопарк" not in await press(world, SECRETARY, ShowPollAnswers(poll_id))
    assert "Ваш ответ: Технопарк" in await press(world, CHAIR, callbacks.ShowPoll(poll_id))

    for voter in VOTERS[2:4]:
        await world.presses_under(voter, "Где аренда слишком дорога?", "Университет")
        assert world.alert(voter) == ru("poll-answer-recorded")
    await press(world, SECRETARY, ClosePoll(poll_id))
    card = await world.presses(SECRETARY, ru("poll-close"))

    assert "Технопарк — 1" in card
    assert "Университет — 2" in card
    await assert_nothing_failed(world)


@pytest.mark.sqlite_only
async def test_closed_poll_counts_those_who_were_members_at_its_close(
    release: Path, tmp_path: Path
):
    """Of two that did not answer the demo's poll, one left before its close and one after."""
    if "1.3.0" not in release.name:
        pytest.skip("later versions store whom a poll asked at its close")
    settings, facts = install_release(release, tmp_path)
    closed_at = to_micros(facts.saved_at)
    with closing(sqlite3.connect(settings.database_path)) as old, old:
        old.execute("UPDATE polls SET closes_at = ? WHERE id = 1", [closed_at])
        rows = old.execute("SELECT organisation_id, marks FROM poll_answers WHERE poll_id = 1")
        marks_by_id = dict(rows)
        silent_ids = [id_ for id_, marks in marks_by_id.items() if not marks]
        for id_, left_at in zip(silent_ids[-2:], (closed_at - 1, closed_at + 1), strict=True):
            old.execute("UPDATE organisations SET status = 'former' WHERE id = ?", [id_])
            old.execute(
                "INSERT INTO activity (at, act, is_by_organiser, organisation_id, value)"
                " VALUES (?, 'status_changed', 1, ?, 'former')",
                [left_at, id_],
            )

    async with start_cluster(settings, facts.saved_at + timedelta(minutes=1)) as world:
        card = await press(world, SECRETARY, callbacks.ShowPoll(1))

    answered_count = len(marks_by_id) - len(silent_ids)
    assert ru("poll-turnout", count=answered_count, total=len(marks_by_id) - 1) in card


@pytest.mark.sqlite_only
async def test_closed_anonymous_poll_keeps_its_totals_whoever_answered(
    release: Path, tmp_path: Path
):
    if "1.4.0" not in release.name:
        pytest.skip("the rule of three answers came with 1.4")
    settings, facts = install_release(release, tmp_path)
    with closing(sqlite3.connect(settings.database_path)) as old, old:
        [(poll_id,)] = old.execute("SELECT id FROM polls WHERE question LIKE 'Где аренда%'")
        old.execute(
            "UPDATE polls SET closes_at = ? WHERE id = ?", [to_micros(facts.saved_at), poll_id]
        )
        old.execute("UPDATE poll_answers SET marks = '1' WHERE poll_id = ?", [poll_id])
        old.execute("DELETE FROM jobs WHERE kind = 'close poll' AND key = ?", [str(poll_id)])

    async with start_cluster(settings, facts.saved_at + timedelta(minutes=1)) as world:
        assert "Технопарк — " in await press(world, SECRETARY, callbacks.ShowPoll(poll_id))


async def test_every_record_opens_with_its_history_and_files(upgraded: World):
    world = upgraded
    await deliver_queue(world)
    cards, stored_files, generated_files = await as_person(world, SECRETARY, list_buttons)
    codec = world.app.context.renderer.codec
    replies = await dispatch_callbacks(world, SECRETARY, [codec.encode(each) for each in cards])
    for card, (alert, html) in zip(cards, replies, strict=True):
        assert html, card
        assert not alert, card

    assert stored_files
    for button in stored_files:
        assert await download(world, button), button
    # Each takes a subprocess, so one of a kind must do. Not every record has one.
    for buttons in generated_files:
        assert await download(world, buttons[0]) or await download(world, buttons[-1]), buttons[0]
    await assert_nothing_failed(world)


@pytest.mark.essential
async def test_signed_and_unsigned_minutes_print_what_was_issued(upgraded: World, release: Path):
    world = upgraded
    await deliver_queue(world)
    editions = await world.rows(
        """SELECT meeting_id, edition FROM minutes WHERE meeting_id IN
        (SELECT meeting_id FROM agenda_items WHERE decided LIKE 'собираться%')"""
    )
    resolutions = []
    for meeting_id, edition in editions:
        button = callbacks.GetMinutesFile(meeting_id, edition, Language.RU)
        text = docx_text(await download(world, button))
        assert "Ставка аренды завышена" in text
        resolutions.append(re.findall(r"(?i)собираться по (\w+)", text))
    # A signed resolution keeps its words, and the correction stands beside them.
    corrected = ["четвергам", "пятницам"]
    if release.name == "1.0.0":  # its second edition has only the new words
        corrected = ["пятницам"]
    assert resolutions == [["четвергам"], corrected, ["четвергам"]]


async def test_old_buttons_and_emailed_links_never_fail(release: Path, tmp_path: Path):
    settings, facts = install_release(release, tmp_path)
    async with start_cluster(settings, facts.saved_at + timedelta(minutes=1)) as world:
        for account in (CHAIR, SECOND_SECRETARY, SECRETARY):
            await dispatch_callbacks(world, account, list_old_buttons(world, account))
        browser = WebSite(world).new_client()
        one_of_each_kind = {
            re.sub(r"^/e/[^/]+|\d+", "", path): path for path in facts.emailed_links
        }
        assert one_of_each_kind
        for path in one_of_each_kind.values():
            response = await browser.client.get(path)
            assert not response.is_server_error, path
        await assert_nothing_failed(world)


async def test_backup_is_restored_and_its_open_ballots_are_cancelled(release: Path, tmp_path: Path):
    facts = unpack(release / "sqlite.tar.xz", tmp_path / "lost")
    folder = tmp_path / "restored"
    folder.mkdir()
    (tmp_path / "lost" / "telegram.db").rename(folder / "telegram.db")
    now = facts.saved_at + timedelta(hours=1)
    clock_file = tmp_path / "clock.txt"
    clock_file.write_text(now.isoformat())
    settings = cluster_settings(folder, test_clock_file=clock_file)

    # With --postgres, the database under test already has the tables of another, empty cluster.
    result = await asyncio.to_thread(restore_backup, settings, release / "backup.zip", force=True)

    assert result.missing_files == 0
    assert result.cancelled_ballots > 0
    async with start_cluster(settings, now) as world:
        assert await list_open_ballots(world) == []
        await assert_intact(world)
        await deliver_queue(world)
        await sign_waiting_minutes(world)
        await assert_nothing_failed(world)


@pytest.mark.sqlite_only
async def test_later_format_commits_to_more_and_leaves_old_commitments_valid(
    upgraded: World, monkeypatch: pytest.MonkeyPatch
):
    world = upgraded
    latest = integrity.FORMATS[max(integrity.FORMATS)]
    new_field = ["its value"]
    later = integrity.CommitmentFormat(
        describe_definition=lambda *args: [latest.describe_definition(*args), new_field],
        describe_vote=lambda vote: [latest.describe_vote(vote), new_field],
    )
    monkeypatch.setitem(integrity.FORMATS, max(integrity.FORMATS) + 1, later)
    ballot = next(each for each in await list_open_ballots(world) if each.is_for_or_against)

    await vote(world, ballot)
    await assert_intact(world)

    new_field[0] = "tampered with"
    mismatches = await world.app.database.read(lambda s: integrity.find_mismatches(s, ballot.id))
    assert mismatches == ["votes"]


@pytest.mark.essential
async def test_demo_is_served_and_verifies_on_either_engine(release: Path, tmp_path: Path):
    facts = unpack(release / "demo.tar.xz", tmp_path)
    settings = cluster_settings(tmp_path / "sandbox")
    if settings.uses_postgres:
        await asyncio.to_thread(restore_backup, settings, settings.database_path, force=True)

    async with start_cluster(settings, facts.saved_at) as world:
        await assert_intact(world)
        browser = await telegram_user_browser(world, SECRETARY)
        assert "Обь-Имплант" in await browser.opens("/participants")


# The data before the upgrade


def select_present_columns(connection: RawConnection, table: str) -> str:
    """Return a query for a table's rows that leaves out any column that is added later.

    It also leaves out the keys of the road map's news, which an upgrade converts.
    """
    columns = connection.execute(f"SELECT name FROM pragma_table_info('{table}')").fetchall()
    names = ", ".join(f'"{name}"' for (name,) in columns)
    if table == "outbox":
        news = "'roadmap news', 'milestones soon', 'staff roadmap news'"
        names = names.replace('"key"', f'CASE WHEN kind NOT IN ({news}) THEN "key" END')
    return f"SELECT {names} FROM {table}"


def add_taken_invitation(old: RawConnection, account: int, email: str) -> int:
    """Store what 1.4.0 left when an account took over an entry with an address that staff typed.

    Returns the id of the account's listing.
    """
    [(listing_id, organisation_id)] = old.execute(
        f"""SELECT l.id, l.organisation_id FROM listings l
        JOIN identities i ON i.person_id = l.person_id WHERE i.address = '{account}'"""
    )
    [(person_id,)] = old.execute(
        f"""INSERT INTO people (ref, name, language, created_at)
        VALUES ('{email}', 'Entered by staff', 'ru', 1) RETURNING id"""
    )
    old.execute(
        f"""INSERT INTO identities (person_id, channel, address)
        VALUES ({person_id}, 'email', '{email}')"""
    )
    [(former_id,)] = old.execute(
        f"""INSERT INTO listings (organisation_id, person_id, role, listed_at, ended_at)
        VALUES ({organisation_id}, {person_id}, 'contact', 1, 2) RETURNING id"""
    )
    old.execute(
        f"""INSERT INTO invitations
        (listing_id, former_listing_id, sha256, made_by, expires_at, taken_at, taker_name)
        VALUES ({listing_id}, {former_id}, '{email}', 1, 3, 2, 'Taker')"""
    )
    return listing_id


# Checks


async def assert_intact(world: World) -> None:
    """Verify the journal, the stored files, every ballot, and the file of every counted one."""
    settings = world.settings
    assert (
        await asyncio.to_thread(find_damage, settings, world.app.context, world.clock.now()) == []
    )

    def verify_ballots(store: Store) -> Ballot:
        for ballot_id in store.ballots.list_opened_ids():
            assert integrity.find_mismatches(store, ballot_id) == [], ballot_id
            ballot = store.ballots.get(ballot_id)
            if ballot.verdict:
                content = integrity.ballot_file(store, ballot)
                assert recount_ballot_file(content.encode())["result"]["verdict"] == ballot.verdict
                assert ballot.file_sha256 in {None, file_sha256(content)}
        return store.ballots.get(1)

    first_ballot = await world.app.database.read(verify_ballots)
    await asyncio.to_thread(assert_exported_file_verifies, settings, first_ballot)


def assert_exported_file_verifies(settings: Settings, ballot: Ballot) -> None:
    file = settings.data_dir / "ballot.json"
    export_ballot_file(settings, ballot.id, file)
    assert verify_ballot_file(file)["sha256"] == ballot.file_sha256
    file.unlink()


def assert_queued_email_arrived(world: World) -> None:
    [member] = [each for each in demo.load_participants() if each.id == demo.EMAIL_ONLY_PARTICIPANT]
    assert any(QUEUED_TEXT in email.text for email in world.app.mailer.emails[member.email])


async def assert_nothing_failed(world: World) -> None:
    assert await world.rows("SELECT update_id FROM handled_updates WHERE error_code <> ''") == []
    assert await world.rows("SELECT kind, key FROM jobs WHERE failed_attempts > 0") == []
    assert await world.rows("SELECT kind, reason FROM outbox WHERE failed_attempts > 0") == []
    problems = await world.app.database.read(
        lambda store: find_current_problems(Context(world.clock.now(), store, world.app.context))
    )
    # The tests run without an operator's contact.
    assert [each.code for each in problems if each.code != "operator-missing"] == []


async def list_open_ballots(world: World) -> list[Ballot]:
    unfinished = await world.app.database.read(lambda store: store.ballots.list_unfinished())
    return [ballot for ballot in unfinished if ballot.is_open]


def list_buttons(request: Request) -> tuple[list[Callback], list[Callback], list[list[Callback]]]:
    """Return the buttons of all cards and histories, stored files, and generated files by kind."""
    cards = []
    stored_files = []
    generated_files = defaultdict(list)
    for name, record_type in request.app.features.record_types.items():
        for record_id in range(1, MAX_RECORD_ID):
            record = record_type.load(request, record_id)
            if record is None or is_held(record):  # an unsent message is only its writer's
                continue
            cards += [record_type.show(record_id), ShowHistory.of(record)]
            for file in request.store.files.list_by_reference(record_type.files(record)):
                stored_files.append(GetStoredFile(record_id, file.id, name))
            for key in record_type.downloads:
                generated_files[name, key].append(GetGeneratedFile.of(record, key))
    cards += [
        callbacks.ShowMinutes(each.meeting_id) for each in request.store.minutes.list_latest()
    ]
    return cards, stored_files, list(generated_files.values())


def list_old_buttons(world: World, account: int) -> list[str]:
    """Return the data of the newest button of each kind in a chat."""
    by_tag = {}
    for message in world.messages(account):
        for _label, data in world._buttons(message["message_id"]):
            if data:
                by_tag[data.partition(":")[0]] = data
    return list(by_tag.values())


# What people do after the upgrade


async def download(world: World, button: Callback) -> bytes | None:
    """Press a button as the secretary, and return the file that arrives, if any."""
    documents_before = count_documents(world)
    await world.all_trigger({SECRETARY: button})
    await deliver_queue(world)
    if count_documents(world) == documents_before:
        return None
    return last_file(world, SECRETARY)


def count_documents(world: World) -> int:
    return sum(bool(message.get("document")) for message in world.messages(SECRETARY))


async def press_send_under_old_draft(world: World) -> None:
    """The migration of 1.3 deleted the drafts, so their buttons send nothing."""
    codec = world.app.context.renderer.codec
    old_buttons = map(codec.find, list_old_buttons(world, SECOND_SECRETARY))
    [submit] = [button for button in old_buttons if isinstance(button, SubmitForm)]
    await world.all_trigger({SECOND_SECRETARY: submit})
    await deliver_queue(world)
    assert world.alert(SECOND_SECRETARY) == ru("form-out-of-date")
    assert not any("начатый до обновления" in each["text"] for each in world.messages(CHAIR))


async def sign_waiting_minutes(world: World) -> None:
    """Sign as the commission's chair, which makes the results in those minutes final."""
    editions = await world.app.database.read(lambda store: store.minutes.list_latest())
    [meeting_id] = [each.meeting_id for each in editions if each.awaits_signature]
    chair = await open_chat(world, CHAIR)
    await chair.send(callbacks.ShowMinutes(meeting_id))
    await chair.press(SignMinutes)
    ballots = await world.app.database.read(lambda s: s.ballots.list_for_meeting(meeting_id))
    assert all(ballot.final_at for ballot in ballots if ballot.opened_at), chair.text


async def vote(world: World, ballot: Ballot) -> None:
    """Cast the votes of the members who had not voted when the data were saved."""
    if ballot.is_on_paper:
        return
    choice = FOR if ballot.is_for_or_against else "AB"[: ballot.max_marks]
    press = callbacks.CastVote(ballot.id, 0, ballot.wording_version, choice)
    await world.all_trigger(dict.fromkeys(VOTERS[2:], press))
    box = await world.app.database.read(lambda store: store.votes.load_box(ballot))
    if ballot.question == WITHOUT_VOTES:
        assert len(box.votes) == len(VOTERS[2:]), world.screen(VOTERS[2])
    else:
        assert len(box.votes) > len(VOTERS[2:]), world.screen(VOTERS[2])


async def finish_running_meeting(world: World, open_ballots: list[Ballot]) -> None:
    """Count the ballots in the hall, and issue and sign the minutes."""
    [(meeting_id,)] = await world.rows("SELECT id FROM meetings WHERE title = 'Идущее заседание'")
    secretary = await open_chat(world, SECRETARY)
    for ballot in open_ballots:
        if ballot.is_on_paper:
            await secretary.send(callbacks.EnterPaperCount(ballot.id))
            await world.says(SECRETARY, "6", "0", "5 1 0")
            await secretary._read_chat()
            await secretary.press(SubmitForm)
        elif ballot.meeting_id == meeting_id:
            await secretary.send(CloseInHall(ballot.id))
            if secretary.find(Confirm):
                await secretary.press(Confirm)
    await secretary.send(callbacks.IssueMinutes(meeting_id))
    await secretary.press(PickOption)  # the chair
    await answer_questions(world, SECRETARY)
    await secretary._read_chat()
    await secretary.press(SubmitForm)
    await sign_waiting_minutes(world)
