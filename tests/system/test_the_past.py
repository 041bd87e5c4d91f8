"""The past stays as it was (product rule 3).

The demo is taken to the close of its date poll, so that its meetings, ballots and polls are over.
Everything that shows a closed record is drawn. Then one thing is changed, and it is drawn again.

A plug-in's `tests/plugins/NAME/past.py` may have:

* `CLOSED`, which it must have for each of its record types: see `drawing.CLOSED`.
* `prepare(world)`, a step after which the passing of that time leaves it closed records.
* `CHANGES`: see `changes.CHANGES`.
* `OF_THE_PRESENT`: see `drawing.OF_THE_PRESENT`.
* `draw_papers(request)`, for papers that no record offers as a download.
"""

from __future__ import annotations

from collections.abc import AsyncIterator, Callable, Sequence
from datetime import timedelta
from functools import partial
from pathlib import Path
from typing import TypeVar
from zoneinfo import ZoneInfo

import pytest

from bot.features.minutes import content as minutes_content
from bot.features.polls import tally
from bot.features.roadmap import lifecycle
from bot.features.roadmap.callbacks import ShowActionItem
from bot.framework import current_cluster
from bot.framework.records.models import Subject
from bot.framework.request import Request
from bot.lib.reports import render_process
from bot.sandbox.demo.cluster import ORGANISERS, REPRESENTATIVE_ID_BASE
from storage.store import Store
from tests.support.demo import open_demo
from tests.support.past.changes import CHANGES
from tests.support.past.comparison import compare_changes, compare_later_days
from tests.support.past.drawing import CLOSED, Reader, list_closed
from tests.support.plugins import ALL_FEATURES, collect, collect_entries, needs_plugins
from tests.support.steps.roadmap import send_report
from tests.support.world import World

T = TypeVar("T")

MEMBER = REPRESENTATIVE_ID_BASE + 1
USUAL_READERS = (
    Reader("an organiser on the website", ORGANISERS[0], is_in_chat=False),
    Reader("a member in the chat", MEMBER, is_in_chat=True),
)
OTHER_READERS = (
    Reader("an organiser in the chat", ORGANISERS[1], is_in_chat=True),
    Reader("a member on the website", MEMBER, is_in_chat=False),
)
ALL_CHANGES = {**CHANGES, **collect_entries("past", "CHANGES")}


pytestmark = pytest.mark.sqlite_only


@pytest.fixture(autouse=True)
def _render_each_paper_once(monkeypatch: pytest.MonkeyPatch) -> None:
    """Write a Word file again only if its content differs. Most never do."""
    render = render_process.render
    files: dict[str, bytes] = {}

    def render_once(content: object) -> bytes:
        key = repr(content)
        if key not in files:
            files[key] = render(content)
        return files[key]

    monkeypatch.setattr(render_process, "render", render_once)


@pytest.fixture
async def past(tmp_path: Path) -> AsyncIterator[World]:
    async with open_demo(tmp_path) as world:
        await _report_on_action_item(world)
        for prepare in collect("past", "prepare"):
            await prepare(world)
        polls = await world.app.database.read(lambda store: store.polls.list_all())
        world.app.context.availability.up_since = world.clock.now()
        world.clock.current_time = polls[0].closes_at + timedelta(minutes=1)
        await world.settle()
        await world.app.database.transaction(partial(_close_action_items, world))
        await world.settle()
        world.clock.tick(minutes=1)
        yield world


async def _report_on_action_item(world: World) -> None:
    *_, (item_id, organisation_id) = await world.rows(
        "SELECT id, organisation_id FROM action_items "
        "WHERE agenda_item_id IS NOT NULL AND organisation_id IS NOT NULL ORDER BY id"
    )
    [(account,), *_] = await world.rows(
        "SELECT address FROM identities JOIN current_listings USING (person_id) "
        f"WHERE identities.channel = 'telegram' AND organisation_id = {organisation_id}"
    )
    await world.all_trigger({int(account): ShowActionItem(item_id)})
    await send_report(world, int(account))


def _close_action_items(world: World, store: Store) -> None:
    """An open task follows its owner and the clock, also on the page of a held meeting."""
    request = world.request_of(store, ORGANISERS[0])
    for meeting in store.meetings.list_all(is_remote=False):
        for item in store.action_items.list_for_meeting(meeting.id):
            lifecycle.close(request, item)


def test_every_record_type_says_when_it_is_closed() -> None:
    assert CLOSED.keys() == ALL_FEATURES.record_types.keys()


async def as_staff(world: World, work: Callable[[Request], T]) -> T:
    return await world.app.database.transaction(
        lambda store: work(world.request_of(store, ORGANISERS[0]))
    )


@pytest.mark.parametrize(
    "readers",
    [
        pytest.param(USUAL_READERS, id="usual readers"),
        pytest.param(OTHER_READERS, id="other readers", marks=pytest.mark.nightly),
    ],
)
async def test_only_what_the_rule_allows_follows_the_present(
    past: World, readers: Sequence[Reader]
) -> None:
    drawn_types = {Subject.of(record).type for record in await as_staff(past, list_closed)}
    assert drawn_types == {name for name, is_closed in CLOSED.items() if is_closed}

    differences = await as_staff(past, lambda staff: compare_changes(staff, readers, ALL_CHANGES))
    differences += await as_staff(past, lambda staff: compare_later_days(staff, readers))

    assert not differences, "\n\n".join(differences)


# The comparison finds these faults, each of which the product once had.


async def find_after(world: World, change: str) -> str:
    changes = {change: ALL_CHANGES[change]}
    found = await as_staff(world, lambda staff: compare_changes(staff, USUAL_READERS, changes))
    return "\n".join(found)


@pytest.mark.nightly
async def test_it_finds_an_edition_that_follows_the_cards(past: World, monkeypatch) -> None:
    monkeypatch.setattr(minutes_content, "find_basis", lambda *_arguments: None)
    assert ": next edition" in await find_after(past, "positions and powers of attorney")


@pytest.mark.nightly
async def test_it_finds_a_best_date_that_follows_the_clock(past: World, monkeypatch) -> None:
    monkeypatch.setattr(tally, "min", lambda now, _close: now, raising=False)
    found = await as_staff(past, lambda staff: compare_later_days(staff, USUAL_READERS))
    assert ": ShowPoll," in "\n".join(found)
    assert ": message poll closed," in "\n".join(found)


@pytest.mark.nightly
async def test_it_finds_hours_that_follow_the_zone(past: World, monkeypatch) -> None:
    monkeypatch.setattr(current_cluster, "build_zone", lambda key, _earlier: ZoneInfo(key))
    found = await find_after(past, "a zone to the west")
    assert ": ShowPastMeetings," in found
    assert ": ShowAllMinutes," in found


@pytest.mark.nightly
async def test_it_finds_citations_that_follow_a_bodys_name(past: World) -> None:
    await past.execute("UPDATE meetings SET minutes_body = NULL")
    assert ": citation," in await find_after(past, "names of bodies")


@pytest.mark.nightly
@needs_plugins("documents", "dossier")
async def test_it_finds_an_annex_that_follows_its_documents_title(past: World) -> None:
    await past.execute("UPDATE document_versions SET voted_title = NULL")
    assert ": dossier, annexes" in await find_after(past, "titles of documents")
