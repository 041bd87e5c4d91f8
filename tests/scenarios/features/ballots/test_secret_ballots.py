"""Secret ballots: what voters see, and what the data and the logs reveal."""

from __future__ import annotations

import logging
import re
import sqlite3
from collections.abc import Mapping
from contextlib import closing
from pathlib import Path
from zipfile import ZipFile

import pytest
from structlog.testing import capture_logs

from bot.app.admin.archives import write_archive
from bot.features.assembly.callbacks import CastVote
from bot.features.assembly.models import Ballot, BallotKind, Procedure
from bot.features.ballots.callbacks import Choose, TakeBackVote
from bot.features.ballots.voting import VOTE_REPLACED
from bot.framework.request import Request, Sender
from bot.framework.screen import Screen
from bot.lib.address import telegram_address
from bot.runtime.inbound.events import ButtonPress, IncomingUpdate
from storage.ballots import VoteRepository
from storage.sqlite import SqliteDatabase
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.callbacks import press
from tests.support.steps.files import last_file
from tests.support.steps.people import download_personal_data
from tests.support.steps.voters import VOTER_BASE, add_representative, add_voters
from tests.support.steps.voting import (
    CONFIRM,
    TRACKING_CODE,
    open_card,
    open_details,
    open_remote_ballot,
    vote,
)
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

VOTER_2, VOTER_3, VOTER_4 = VOTER_BASE + 2, VOTER_BASE + 3, VOTER_BASE + 4
COLLEAGUE = VOTER_BASE + 92
CHOICES = dict(
    zip(
        range(2, 14),
        [ru("ballot-choice-for"), ru("ballot-choice-against"), ru("ballot-choice-abstain")] * 4,
        strict=True,
    )
)
NAMED_CHOICE = re.compile(
    rf"\b(За|Против|Воздержаться)\b|\b({Choose.TAG}|{CastVote.TAG}):[\w:]*:(for|against|abstain)"
    r"""|["'](for|against|abstain)["']"""
)
BALLOT = Ballot(id=1, question="")
"""Stands for the first ballot."""


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3, 4)
    await add_representative(world, 2, COLLEAGUE)
    await open_remote_ballot(world, procedure=Procedure.SECRET)
    return world


async def cast_secret_vote(world: World, account: int, choice: str) -> str:
    return await vote(world, account, BALLOT, choice)


async def vote_in_chat_and_on_page(world: World) -> tuple[dict[str, str], list[str]]:
    """Return the stored choices by code, in the order of voting, and the addresses visited."""
    codes, urls = [], []
    for number, choice in CHOICES.items():
        if number % 2:
            receipt = await cast_secret_vote(world, VOTER_BASE + number, choice)
        else:
            page = await telegram_user_browser(world, VOTER_BASE + number)
            await page.opens("/ballots/1")
            for label in (choice, CONFIRM):
                receipt = await page.presses(label)
                urls.append(page.url)
        codes += TRACKING_CODE.findall(receipt)
    return dict(zip(codes, ["for", "against", "abstain"] * 4, strict=True)), urls


def find_links(world: World, folder: Path, votes: Mapping[str, str], logs: str) -> set[str]:
    """Return the places from which a single copy tells who cast any of the votes."""
    path, links = world.settings.database_path, set()
    archive = write_archive(path, folder / "no-files", folder / "copy.zip", world.clock.now())
    with ZipFile(archive.path) as backup:
        copy = Path(backup.extract(path.name, folder / "copy"))
    wal = path.with_name(f"{path.name}-wal")
    for name, file in {"database": path, "WAL": wal, "backup": copy}.items():
        found = re.findall("|".join(votes), file.read_bytes().decode("latin-1"))
        # Two versions of the votes differ by the last ones; only sorting hides their order.
        if found and found != sorted(votes):
            links.add(name)
    with closing(sqlite3.connect(copy)) as connection:
        tables = connection.execute("SELECT name FROM sqlite_master WHERE type = 'table'")
        texts = {
            table: repr(connection.execute(f"SELECT * FROM {table}").fetchall())
            for (table,) in tables.fetchall()
            if table != "secret_votes"
        }
    for name, text in (texts | {"logs": logs}).items():
        if NAMED_CHOICE.search(text) or any(code in text for code in votes):
            links.add(name)
    return links


async def hold_and_search(world: World, folder: Path, caplog: pytest.LogCaptureFixture) -> set[str]:
    await add_voters(world, *CHOICES)
    await add_representative(world, 2, COLLEAGUE)
    ballot = await open_remote_ballot(world, procedure=Procedure.SECRET)
    caplog.set_level(logging.DEBUG)
    caplog.set_level(logging.WARNING, "telegram")  # as in production; the fake Telegram sees all
    caplog.set_level(logging.WARNING, "httpx")
    with capture_logs() as events:
        votes, urls = await vote_in_chat_and_on_page(world)
    box = await world.app.database.read(lambda store: store.votes.load_box(ballot))
    assert box.secret_choices == votes
    return find_links(world, folder, votes, f"{events} {caplog.text} {urls}")


@pytest.mark.sqlite_only
@pytest.mark.essential
async def test_no_copy_of_the_data_links_a_voter_to_a_vote(
    world: World, tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    assert await hold_and_search(world, tmp_path, caplog) == set()


@pytest.mark.parametrize(
    ("defect", "places"),
    [("log kept", {"WAL"}), ("unsorted", {"database", "backup"}), ("queued", {"outbox"})],
)
@pytest.mark.sqlite_only
async def test_the_search_finds_planted_leaks(
    world: World,
    tmp_path: Path,
    caplog: pytest.LogCaptureFixture,
    monkeypatch: pytest.MonkeyPatch,
    *,
    defect: str,
    places: set[str],
) -> None:
    def add_in_order(self: VoteRepository, ballot_id: int, code: str, choice: str) -> None:
        content = str(self._load_secret_choices(ballot_id) | {code: choice}).replace("'", '"')
        self._sql.change("upsert_secret_votes", ballot_id=ballot_id, choices=content)

    render = Request.render

    def queue_reply(self: Request, view: Screen, *arguments: object) -> object:
        if view.has_secret:
            people = self.store.organisers.list_all()
            self.notify(people[0], view, kind=VOTE_REPLACED, key=self.actor.ref, about=BALLOT)
        return render(self, view, *arguments)

    defects = {
        "log kept": (SqliteDatabase, "_checkpoint", lambda _: True),
        "unsorted": (VoteRepository, "add_secret_choice", add_in_order),
        "queued": (Request, "render", queue_reply),
    }
    monkeypatch.setattr(*defects[defect])
    assert places <= await hold_and_search(world, tmp_path, caplog)


async def test_the_size_of_the_stored_votes_does_not_depend_on_the_choice(cluster: World) -> None:
    sizes = [0]
    for person, choice in {
        VOTER_2: ru("ballot-choice-for"),
        VOTER_3: ru("ballot-choice-against"),
        VOTER_4: ru("ballot-choice-for"),
    }.items():
        await cast_secret_vote(cluster, person, choice)
        sizes += (await cluster.rows("SELECT length(choices) FROM secret_votes"))[0]
    assert sizes == [sizes[1] * count for count in range(4)]


@pytest.mark.sqlite_only
async def test_a_blocked_truncation_is_retried(cluster: World) -> None:
    path = cluster.settings.database_path
    wal = path.with_name(f"{path.name}-wal")
    with closing(sqlite3.connect(path)) as reader:
        reader.execute("BEGIN").execute("SELECT * FROM ballots").fetchall()
        [code] = TRACKING_CODE.findall(
            await cast_secret_vote(cluster, VOTER_2, ru("ballot-choice-for"))
        )
        assert code.encode() in wal.read_bytes()
    await cluster.app.cleanup._run_once()
    assert code.encode() not in wal.read_bytes()


async def test_an_error_is_logged_without_the_choice(
    cluster: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(VoteRepository, "add_secret_choice", lambda *arguments: {}[arguments[-1]])
    with capture_logs() as events:
        await cast_secret_vote(cluster, VOTER_2, ru("ballot-choice-against"))
    assert "KeyError" in str(events)
    assert "against" not in str(events)


async def test_the_limits_of_secrecy_are_one_press_from_the_card(cluster: World) -> None:
    assert "видно только, кто участвовал" in await open_card(cluster, VOTER_2, BALLOT)
    limits = await cluster.presses(VOTER_2, ru("ballot-details"))
    for limit in ("Telegram", "резервных копий", "доказать", "единогласный", "подмену"):
        assert limit in limits


async def test_a_secret_vote_asks_once_is_final_and_is_shown_to_nobody(cluster: World) -> None:
    await open_card(cluster, VOTER_2, BALLOT)
    assert "изменить его нельзя" in await cluster.presses(VOTER_2, ru("ballot-choice-against"))
    assert await cluster.rows("SELECT 1 FROM votes") == []
    receipt = await cluster.presses(VOTER_2, CONFIRM)
    assert TRACKING_CODE.search(receipt)
    assert not TRACKING_CODE.search(str(receipt.splitlines()[:2]))
    assert not cluster.messages(VOTER_2)[-1]["buttons"]

    for account in (VOTER_2, COLLEAGUE):
        for choice in ("against", "for"):
            await press(cluster, account, CastVote(1, 1, 0, choice))
            assert "уже подан" in cluster.alert(account)
        await open_card(cluster, account, BALLOT)
        assert ru("ballot-choice-against") not in await cluster.all_labels(account)
    texts = str(cluster.messages(VOTER_2) + cluster.messages(COLLEAGUE))
    texts += await download_personal_data(cluster, VOTER_2)
    assert ru("ballot-choice-against") not in texts
    assert len(set(TRACKING_CODE.findall(texts))) == 1


async def test_a_lost_reply_and_a_redelivered_update_say_that_the_vote_counted(
    cluster: World,
) -> None:
    data = await cluster.button_data(VOTER_2, CastVote(1, 1, 0, "against"))
    sender = Sender(telegram_address(VOTER_2), "")
    update = IncomingUpdate(10**9, VOTER_2, sender, ButtonPress(data, "", 1))
    await cluster.app.update_receiver._dispatcher.handle(update)
    repeated = await cluster.app.update_receiver._dispatcher.handle(update)
    cluster.clock.tick(minutes=1)
    await cluster.settle()
    assert "✓ Принят голос" in repeated.rendered.html
    assert repeated.secret_receipt is None
    assert ru("ballot-secret-counted") in cluster.screen(VOTER_2)
    for text in (repeated.rendered.html, cluster.screen(VOTER_2)):
        assert not TRACKING_CODE.search(text)


async def test_the_page_shows_the_code_once_and_forgets_the_choice(cluster: World) -> None:
    page = await telegram_user_browser(cluster, VOTER_2)
    await page.opens("/ballots/1")
    await page.presses(ru("ballot-choice-against"))
    confirmation = page.url
    assert TRACKING_CODE.search(await page.presses(CONFIRM))
    assert not TRACKING_CODE.search(await page.reloads())
    assert "Против" not in await page.opens(confirmation)
    assert not TRACKING_CODE.search(await page.opens("/ballots/1"))


@pytest.mark.parametrize("text", ["мы против", "Борис", "Голосую за Анну"])
async def test_a_typed_choice_is_an_ordinary_message(cluster: World, text: str) -> None:
    options = assembly.options("Анна", "Борис")
    fields = {"kind": BallotKind.CHOICE, "options": options, "procedure": Procedure.SECRET}
    ballot = await open_remote_ballot(cluster, **fields)
    await open_card(cluster, VOTER_2, ballot)
    cluster.telegram.say(VOTER_2, text, reply_to=cluster.messages(VOTER_2)[-1]["message_id"])
    await cluster.settle()
    assert ru("inbox-not-a-vote") in cluster.screen(VOTER_2)
    await vote(cluster, VOTER_2, ballot, "Анна")
    assert ru("inbox-offer") in await cluster.says(VOTER_2, text)
    assert await cluster.rows("SELECT state FROM inbox_items ORDER BY id") == [("open",), ("held",)]


async def test_staff_cannot_enter_or_remove_a_secret_vote(cluster: World) -> None:
    await cast_secret_vote(cluster, VOTER_3, ru("ballot-choice-for"))
    await open_card(cluster, ORGANISER, BALLOT)
    assert ru("ballot-enter-vote") not in await cluster.all_labels(ORGANISER)
    for callback in (Choose(1, 1, ""), CastVote(1, 1, 0, "for"), TakeBackVote(1, 2)):
        await press(cluster, ORGANISER, callback)
        assert "Тайный голос нельзя внести" in cluster.alert(ORGANISER)
    assert await cluster.rows("SELECT organisation_id FROM votes") == [(2,)]


async def test_the_result_names_the_voters_but_not_their_choices(cluster: World) -> None:
    await cast_secret_vote(cluster, VOTER_2, ru("ballot-choice-for"))
    await cast_secret_vote(cluster, VOTER_3, ru("ballot-choice-against"))
    await assembly.close_ballot(cluster, BALLOT)
    details = await open_details(cluster, VOTER_4, BALLOT)
    assert details.count("голос подан") == 2
    assert not NAMED_CHOICE.search(details)


@pytest.mark.parametrize("is_remote", [True, False])
async def test_too_few_secret_votes_are_published_nowhere(world: World, is_remote: bool) -> None:
    """In the hall there is a quorum, but most of those present do not vote."""
    await add_voters(world, 2, 3, 4, 5, 6)
    meeting = await assembly.add_meeting(world, is_remote=is_remote)
    if not is_remote:
        await assembly.check_in(world, meeting)
    ballot = await assembly.add_ballot(world, meeting, procedure=Procedure.SECRET)
    [code] = TRACKING_CODE.findall(
        await cast_secret_vote(world, VOTER_2, ru("ballot-choice-against"))
    )
    await cast_secret_vote(world, VOTER_3, ru("ballot-choice-against"))
    await assembly.close_ballot(world, ballot)

    shown = [await open_card(world, ORGANISER, ballot), await world.says(ORGANISER, code)]
    assert all("голоса не публикуются" in text for text in shown)
    assert "Проголосовали 2 из 5" in shown[0]
    shown.append(await open_details(world, ORGANISER, ballot))
    await world.presses(ORGANISER, ru("ballot-file"))
    shown.append(last_file(world, ORGANISER).decode())
    assert not NAMED_CHOICE.search(" ".join(shown))
