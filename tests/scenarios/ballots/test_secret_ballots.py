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

from bot.address import telegram_address
from bot.admin.archives import write_archive
from bot.ballots.callbacks import CastVote, EnterManualVote, ShowVoteEntry
from bot.ballots.voting.rules import VoteSource
from bot.core.inbound.events import ButtonPress, IncomingUpdate
from bot.ui.request import Request, Sender
from bot.ui.screen import Screen
from storage.ballots.secret_votes import SecretVoteRepository
from storage.sqlite import SqliteDatabase
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.ballots import (
    VOTER_BASE,
    add_representative,
    add_voters,
    cast_vote,
    draft_ballot,
    open_ballot,
)
from tests.support.steps.emails import email_text, link_email, open_email_world
from tests.support.steps.meetings import message_texts
from tests.support.steps.people import list_by_email
from tests.support.steps.secret_ballots import (
    TRACKING_CODE,
    cast_secret_vote,
    open_secret_ballot,
    press,
    set_procedure,
)
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

VOTER_2, VOTER_3, VOTER_4 = VOTER_BASE + 2, VOTER_BASE + 3, VOTER_BASE + 4
COLLEAGUE = VOTER_BASE + 92
CHOICES = dict(zip(range(2, 14), ["За", "Против", "Воздержаться"] * 4, strict=True))
NAMED_CHOICE = re.compile(
    r"«(За|Против|Воздержаться)»|\bb[qv]:[\w:]*:(for|against|abstain)"
    r"""|["'](for|against|abstain)["']"""
)


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3, 4)
    await add_representative(world, 2, COLLEAGUE)
    await open_secret_ballot(world)
    return world


async def vote_in_chat_and_on_page(world: World) -> tuple[dict[str, str], list[str]]:
    """Return the stored choices by code, in the order of voting, and the addresses visited."""
    codes, urls = [], []
    for number, choice in CHOICES.items():
        if number % 2:
            receipt = await cast_secret_vote(world, VOTER_BASE + number, choice)
        else:
            page = await telegram_user_browser(world, VOTER_BASE + number)
            await page.opens("/ballots/1")
            for label in (choice, "Подтвердить голос"):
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
    await open_secret_ballot(world)
    caplog.set_level(logging.DEBUG)
    caplog.set_level(logging.WARNING, "telegram")  # as in production; the fake Telegram sees all
    caplog.set_level(logging.WARNING, "httpx")
    with capture_logs() as events:
        votes, urls = await vote_in_chat_and_on_page(world)
    assert await world.app.database.read(lambda store: store.secret_votes.get_choices(1)) == votes
    return find_links(world, folder, votes, f"{events} {caplog.text} {urls}")


@pytest.mark.sqlite_only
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
    def add_in_order(self: SecretVoteRepository, ballot_id: int, code: str, choice: str) -> None:
        content = str(self.get_choices(ballot_id) | {code: choice}).replace("'", '"')
        self._sql.change("upsert_secret_votes", ballot_id=ballot_id, choices=content)

    render = Request.render

    def queue_reply(self: Request, view: Screen, *arguments: object) -> object:
        if view.has_secret:
            people = self.store.organisers.list_all()
            self.notify(people[0], view, kind="vote", key=self.actor.ref)
        return render(self, view, *arguments)

    defects = {
        "log kept": (SqliteDatabase, "_checkpoint", lambda _: True),
        "unsorted": (SecretVoteRepository, "add", add_in_order),
        "queued": (Request, "render", queue_reply),
    }
    monkeypatch.setattr(*defects[defect])
    assert places <= await hold_and_search(world, tmp_path, caplog)


async def test_the_size_of_the_stored_votes_does_not_depend_on_the_choice(cluster: World) -> None:
    sizes = [0]
    for person, choice in {VOTER_2: "За", VOTER_3: "Против", VOTER_4: "За"}.items():
        await cast_secret_vote(cluster, person, choice)
        sizes += (await cluster.rows("SELECT length(choices) FROM secret_votes"))[0]
    assert sizes == [sizes[1] * count for count in range(4)]


@pytest.mark.sqlite_only
async def test_a_blocked_truncation_is_retried(cluster: World) -> None:
    path = cluster.settings.database_path
    wal = path.with_name(f"{path.name}-wal")
    with closing(sqlite3.connect(path)) as reader:
        reader.execute("BEGIN").execute("SELECT * FROM ballots").fetchall()
        [code] = TRACKING_CODE.findall(await cast_secret_vote(cluster, VOTER_2, "За"))
        assert code.encode() in wal.read_bytes()
    await cluster.app.cleanup._run_once()
    assert code.encode() not in wal.read_bytes()


async def test_an_error_is_logged_without_the_choice(
    cluster: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(SecretVoteRepository, "add", lambda *arguments: {}[arguments[-1]])
    with capture_logs() as events:
        await cast_secret_vote(cluster, VOTER_2, "Против")
    assert "KeyError" in str(events)
    assert "against" not in str(events)


async def test_voters_are_told_whether_votes_are_published_by_name(cluster: World) -> None:
    for promise in ("видно, кто голосовал, но не как", "опубликуют поимённо"):
        assert promise in cluster.screen(VOTER_2)
        page = await telegram_user_browser(cluster, VOTER_2)
        assert promise in await page.opens(
            f"/ballots/{len(await cluster.rows('SELECT 1 FROM ballots'))}"
        )
        assert promise in await page.presses("Против")
        await open_ballot(cluster)


async def test_the_limits_are_one_press_from_the_notice(cluster: World) -> None:
    limits = await cluster.presses(VOTER_2, "пределы тайны")
    for limit in ("Telegram", "резервных копий", "доказать", "единогласный", "подмену"):
        assert limit in limits


async def test_an_open_vote_shows_its_code_on_the_receipt_and_the_card(world: World) -> None:
    await add_voters(world, 2)
    await open_ballot(world)
    receipt = await cast_vote(world, VOTER_2, "За")
    [(code,)] = await world.rows("SELECT tracking_code FROM votes")
    assert code in receipt
    assert code in await world.presses(VOTER_2, "Изменить голос")


async def test_a_secret_vote_is_final_and_shown_to_nobody(cluster: World) -> None:
    receipt = await cast_secret_vote(cluster, VOTER_2, "Против")
    assert TRACKING_CODE.search(receipt)
    assert len(receipt.split()) <= 25
    assert "Изменить голос" not in cluster.labels(VOTER_2)
    assert "тайное" in cluster.screen(COLLEAGUE)
    alerts = {
        await press(cluster, person, CastVote(1, 1, seen, choice))
        for person in (VOTER_2, COLLEAGUE)
        for seen, choice in ((0, "against"), (1, "for"))
    }
    assert len(alerts) == 1
    assert "голос уже подан" in alerts.pop()
    assert "Против" not in await cluster.all_labels(COLLEAGUE)
    await cluster.says(VOTER_2, "/mydata")
    texts = " ".join(message_texts(cluster, VOTER_2) + message_texts(cluster, COLLEAGUE))
    assert "Против" not in texts
    assert len(TRACKING_CODE.findall(texts)) == 1


async def test_a_lost_reply_and_a_redelivered_update_say_that_the_vote_counted(
    cluster: World,
) -> None:
    data = cluster.app.context.renderer.codec.encode(CastVote(1, 1, 0, "against"))
    sender = Sender(telegram_address(VOTER_2), "")
    update = IncomingUpdate(10**9, VOTER_2, sender, ButtonPress(data, "", 1))
    await cluster.app.update_receiver._dispatcher.handle(update)
    repeated = await cluster.app.update_receiver._dispatcher.handle(update)
    cluster.clock.tick(minutes=1)
    await cluster.settle()
    assert repeated.send_as_new
    for text in (repeated.rendered.html, cluster.screen(VOTER_2)):
        assert "голос учтён, но код проверки повторно показать нельзя" in text
        assert not TRACKING_CODE.search(text)


async def test_the_page_shows_the_code_once_and_forgets_the_choice(cluster: World) -> None:
    page = await telegram_user_browser(cluster, VOTER_2)
    await page.opens("/ballots/1")
    await page.presses("Против")
    confirmation = page.url
    assert TRACKING_CODE.search(await page.presses("Подтвердить голос"))
    assert not TRACKING_CODE.search(await page.reloads())
    assert "Против" not in await page.opens(confirmation)
    assert not TRACKING_CODE.search(await page.opens("/ballots/1"))


async def test_an_email_links_only_to_the_ballot(tmp_path: Path) -> None:
    async with open_email_world(tmp_path) as world:
        await add_voters(world, 2)
        await link_email(world, VOTER_2)
        await open_secret_ballot(world)
        text = email_text(world.mail.received[-1][1])
        assert "/ballots/1" in text
        assert "against" not in text


async def test_a_typed_choice_is_not_stored(cluster: World) -> None:
    notice = cluster.messages(VOTER_2)[-1]["message_id"]
    cluster.telegram.say(VOTER_2, "против", reply_to=notice)
    await cluster.settle()
    assert "не сохранено" in cluster.screen(VOTER_2)
    await cast_secret_vote(cluster, VOTER_2, "Против")
    assert "не сохранено" in await cluster.says(VOTER_2, "мы против")
    assert await cluster.rows("SELECT 1 FROM inquiries UNION SELECT 1 FROM unaddressed") == []


async def test_staff_cannot_enter_a_secret_vote(cluster: World) -> None:
    await cluster.presses(users.ORGANISER, "Карточка голосования")
    assert "Внести голос" not in await cluster.all_labels(users.ORGANISER)
    for callback in (ShowVoteEntry(1), EnterManualVote(1, 1, VoteSource.PHONE, "for")):
        assert "тайное" in await press(cluster, users.ORGANISER, callback)
    assert await cluster.rows("SELECT 1 FROM votes") == []


async def test_the_result_names_voters_and_any_of_them_may_dissent(cluster: World) -> None:
    await cast_secret_vote(cluster, VOTER_2, "За")
    await cast_secret_vote(cluster, VOTER_3, "За")
    cluster.clock.tick(days=5)
    await cluster.settle()
    assert "Голосование тайное" in cluster.screen(VOTER_2)
    voters = await cluster.presses(VOTER_2, "Кто голосовал")
    assert voters.count("голос подан тайно") == 2
    await cluster.presses(VOTER_2, "Итог")
    assert "с названием организации" in await cluster.presses(VOTER_2, "Особое мнение")
    assert "записано" in await cluster.says(VOTER_2, "Срок слишком короткий")
    await cluster.presses(VOTER_4, "Кто голосовал", "Итог")
    assert "Особое мнение" not in await cluster.all_labels(VOTER_4)


async def test_the_preview_names_who_would_be_unable_to_vote(world: World) -> None:
    await add_voters(world, 2)
    await list_by_email(world, "Ким Олег", None, organisation=users.participant(3).short_name)
    await draft_ballot(world)
    await set_procedure(world, "secret")
    page = await telegram_user_browser(world, users.ORGANISER)
    unable = (await page.opens("/p/kp:1")).partition("Не смогут проголосовать")[2]
    assert users.participant(3).short_name in unable
    assert users.participant(2).short_name not in unable
