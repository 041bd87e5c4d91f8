"""Screens show a stored count and the last check; when checks are made, and what they leave."""

from __future__ import annotations

import asyncio
import re
from contextlib import suppress
from datetime import timedelta
from unittest.mock import AsyncMock

import pytest

from bot.app.admin.ballot_files import export_ballot_file
from bot.app.admin.checks import check_cluster, verify_journal
from bot.app.admin.integrity import IntegrityWorker
from bot.config.errors import FatalError
from bot.features.assembly import callbacks
from bot.features.assembly.models import Ballot, Procedure
from bot.features.assembly.operations.meetings import close_meeting
from bot.features.ballots.callbacks import ShowBallotDetails, ShowBallotVotes
from bot.features.minutes.services import issue_automatically
from bot.framework.records.callbacks import GetGeneratedFile
from bot.framework.request import Request
from bot.lib.refusal import Refusal
from bot.runtime.workers.monitor import find_current_problems
from tests.support.ballot_buttons import KINDS, find_presses, rehearse
from tests.support.labels import ru
from tests.support.problems import by_code
from tests.support.running_workers import RunningWorkers
from tests.support.snapshots import cached_step
from tests.support.statements import count_rows, count_statements
from tests.support.steps import assembly
from tests.support.steps.callbacks import press
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import add_voters
from tests.support.steps.voting import open_card, open_details, open_remote_ballot
from tests.support.world import World

VOTER = 502
BALLOT = Ballot(id=1, meeting_id=1, question="")
"""Stands for the first ballot."""
WARNING = ru("ballot-altered-title")
ALTER = "UPDATE votes SET at = at + 1"
REPAIR = "UPDATE votes SET at = at - 1"
WHOLE_BOX_QUERIES = {"list_votes", "list_ballot_roll"}


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3, 4)
    return world


def close_vote(request: Request) -> None:
    issue_automatically(request, close_meeting(request, request.store.meetings.get(1)))


@pytest.fixture
async def unsigned(cluster: World) -> World:
    await assembly.enter_hands(cluster, await open_remote_ballot(cluster), {1: "for", 2: "for"})
    await as_organiser(cluster, close_vote)
    return cluster


@pytest.fixture
async def final(unsigned: World) -> World:
    await assembly.finalise(unsigned, BALLOT)
    return unsigned


async def is_distrusted(world: World) -> bool:
    """Return whether the card warns of the result. The list of problems must agree with it."""
    has_warning = WARNING in await open_card(world, VOTER, BALLOT)
    problems = by_code(await as_organiser(world, find_current_problems))
    assert ("ballot-altered" in problems) is has_warning
    return has_warning


@pytest.mark.parametrize("procedure", [Procedure.OPEN, Procedure.SECRET])
@pytest.mark.parametrize("kind", KINDS)
async def test_no_button_reads_the_whole_box(cluster: World, kind: str, procedure: Procedure):
    fields, choices = KINDS[kind]
    ballot = await open_remote_ballot(cluster, procedure=procedure, **fields)
    for account in (503, 504):
        receipt = await assembly.cast_vote(cluster, ballot, account, choices[0])

    async def press_all() -> str:
        with count_statements() as statements:
            presses = await find_presses(cluster, VOTER, ballot)
            for each in presses.values():
                await rehearse(cluster, VOTER, each)
            answer = await cluster.says(VOTER, str(receipt.vote.tracking_code))
        assert ShowBallotDetails(ballot.id) in presses
        assert not WHOLE_BOX_QUERIES & statements.keys()
        return answer

    assert ballot.question not in await press_all()
    await as_organiser(cluster, close_vote)
    assert ballot.question in await press_all()


async def test_a_long_roll_is_read_by_pages_in_the_order_of_its_numbers(world: World):
    await add_voters(world, *range(1, 13))
    await world.execute("UPDATE organisations SET short_name = 'Завод ' || (13 - id)")
    ballot = await open_remote_ballot(world)
    await assembly.enter_hands(world, ballot, dict.fromkeys(range(2, 13), "for"))
    await assembly.close_ballot(world, ballot)

    for page in (ShowBallotDetails(ballot.id), ShowBallotVotes(ballot.id)):
        with count_rows() as rows:
            text = await press(world, VOTER, page)
        assert max(rows.values()) < 12
        text += await world.presses_keys(VOTER, "page-later-arrow")
        assert list(map(int, re.findall(r"Завод (\d+)", text))) == list(range(1, 13))


async def test_the_list_of_problems_reads_no_votes(unsigned: World):
    with count_statements() as statements:
        await as_organiser(unsigned, find_current_problems)
    assert not WHOLE_BOX_QUERIES & statements.keys()


@pytest.mark.parametrize(("stage", "hours"), [("unsigned", 1), ("final", 24)])
async def test_a_change_is_found_in_time_and_a_repair_within_the_hour(unsigned, stage, hours):
    world = unsigned
    if stage == "final":
        await assembly.finalise(world, BALLOT)
    async with RunningWorkers(world, IntegrityWorker(world.app)) as workers:
        await world.execute(ALTER)
        await workers.advance(timedelta(hours=hours))
        assert await is_distrusted(world)

        await world.execute(REPAIR)
        await workers.advance(timedelta(hours=1))
        assert not await is_distrusted(world)


async def test_a_refused_signature_leaves_a_warning_until_a_check_passes(unsigned: World):
    await unsigned.execute(ALTER)
    with pytest.raises(Refusal, match="ballot-differs-from-journal"):
        await assembly.finalise(unsigned, BALLOT)
    await unsigned.settle()

    world = await unsigned.restart()
    await world.execute(REPAIR)
    assert await is_distrusted(world)
    await assembly.finalise(world, BALLOT)
    await world.settle()
    assert not await is_distrusted(world)


async def test_a_refused_download_warns_on_every_view(final: World):
    await open_card(final, 503, BALLOT)
    await final.execute(ALTER)
    await press(final, VOTER, GetGeneratedFile.of(BALLOT, "file"))

    assert WARNING in final.screen(503)
    for page in (
        callbacks.ShowAbsenteeVote(1),
        callbacks.ShowDecision(1),
        callbacks.ShowDecisions(),
        callbacks.ShowMinutes(1),
        ShowBallotDetails(1),
    ):
        assert WARNING in await press(final, VOTER, page), page
    [(code,), _] = await final.rows("SELECT tracking_code FROM votes")
    assert ru("ballot-altered") in await final.says(VOTER, str(code))
    await press(final, 504, ShowBallotVotes(1))
    assert final.alert(504) == ru("ballot-altered")


def export_file(settings) -> None:
    with suppress(FatalError):
        export_ballot_file(settings, 1, settings.data_dir / "ballot.json")


@pytest.mark.parametrize("command", [check_cluster, verify_journal, export_file])
async def test_what_the_console_finds_reaches_the_card(final: World, command, monkeypatch):
    monkeypatch.setattr("bot.app.admin.checks.probe_telegram", AsyncMock(return_value=[]))
    async with RunningWorkers(final) as workers:
        await final.execute(ALTER)
        await asyncio.to_thread(command, final.settings)
        await workers.settle()
    assert await is_distrusted(final)


@pytest.mark.parametrize("forged", ["""replace(summary, '"for": 2', '"for": 3')""", "'{'"])
async def test_forged_stored_numbers_fail_the_check(unsigned: World, forged: str):
    await unsigned.execute(f"UPDATE ballots SET summary = {forged}")
    with pytest.raises(Refusal, match="ballot-differs-from-journal"):
        await assembly.finalise(unsigned, BALLOT)
    await unsigned.settle()
    assert await is_distrusted(unsigned)


async def test_an_unreadable_result_is_a_problem(unsigned: World):
    await unsigned.execute("UPDATE ballots SET options = '{'")
    await unsigned.app.verifier._run_once()
    assert "ballot-altered" in by_code(await as_organiser(unsigned, find_current_problems))


async def test_a_result_without_a_stored_count_reads_the_same_and_gets_one(final: World):
    details = await open_details(final, VOTER, BALLOT)
    await final.execute("UPDATE ballots SET summary = NULL")
    assert await open_details(final, 503, BALLOT) == details

    await final.app.verifier._run_once()
    with count_statements() as statements:
        assert await open_details(final, 504, BALLOT) == details
    assert not WHOLE_BOX_QUERIES & statements.keys()
