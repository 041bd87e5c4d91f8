"""A note from before 1.5 is called a speech only in minutes that had been issued by then."""

from __future__ import annotations

import sqlite3
from contextlib import closing
from datetime import timedelta
from pathlib import Path

import pytest

from bot.features.assembly.callbacks import ShowAgendaItem
from bot.features.assembly.models import Meeting
from bot.features.minutes.content import collect
from bot.features.minutes.document import MinutesDocument
from bot.framework.i18n import Language
from bot.framework.request import Request
from tests.support.labels import ru
from tests.support.releases.activity import SECRETARY
from tests.support.releases.saved import RELEASE, install_release, start_cluster
from tests.support.steps.assembly import as_person
from tests.support.steps.callbacks import press
from tests.support.word_text import text_lines
from tests.support.world import World

pytestmark = pytest.mark.sqlite_only

NOTE = "Обсудили сроки поставки."
RUNNING_ITEM = """SELECT min(i.id) FROM agenda_items i JOIN meetings m ON m.id = i.meeting_id
    WHERE m.title = 'Идущее заседание'"""


async def print_next_edition(world: World, item_id: int) -> str:
    """Return the text of the minutes with this item, if they were issued now."""

    def build(request: Request) -> MinutesDocument:
        store = request.store
        meeting: Meeting = store.meetings.get(store.agenda.get(item_id).meeting_id)
        edition = store.minutes.find_latest(meeting.id)
        content = collect(request, meeting, edition and store.minutes.load_content(edition))
        return MinutesDocument(content, None, Language.RU)

    document = await as_person(world, SECRETARY, build)
    return "\n".join(text_lines(document.render_minutes()))


@pytest.mark.parametrize(
    ("version", "began_at", "section"),
    [("1.4.0", "began_at", "remarks"), ("1.5.0", "1", "remarks"), ("1.5.0", "began_at", "spoke")],
    ids=["typed in 1.4", "typed before an upgrade to 1.5", "called a speech in 1.5"],
)
async def test_notes_of_a_meeting_without_minutes(tmp_path, version, began_at, section):
    settings, facts = install_release(RELEASE.with_name(version), tmp_path)
    with closing(sqlite3.connect(settings.database_path)) as old, old:
        [(item_id,)] = old.execute(RUNNING_ITEM)
        [(meeting_id,)] = old.execute(
            "UPDATE agenda_items SET spoke = ? WHERE id = ? RETURNING meeting_id", [NOTE, item_id]
        )
        old.execute(f"UPDATE meetings SET began_at = {began_at} WHERE id = {meeting_id}")
        old.execute(
            f"""UPDATE changes SET at = (SELECT began_at FROM meetings WHERE id = {meeting_id})
            WHERE subject_type = 'meeting' AND subject_id = {meeting_id}"""
        )
        if version == "1.5.0":
            old.execute("UPDATE agenda_items SET remarks = '' WHERE meeting_id = ?", [meeting_id])

    async with start_cluster(settings, facts.saved_at + timedelta(minutes=1)) as world:
        paper = await print_next_edition(world, item_id)
        card = await press(world, SECRETARY, ShowAgendaItem(item_id))

    assert f"{ru(f'minutes-doc-{section}')} {NOTE}" in paper
    assert (ru("minutes-doc-spoke") in paper) == (section == "spoke")
    assert (ru("label-item_spoke") in card) == (section == "spoke")
    assert NOTE in card


async def test_later_editions_go_on_calling_it_a_speech_and_its_card_does_not(tmp_path: Path):
    settings, facts = install_release(RELEASE.with_name("1.4.0"), tmp_path)

    async with start_cluster(settings, facts.saved_at + timedelta(minutes=1)) as world:
        paper = await print_next_edition(world, 1)
        card = await press(world, SECRETARY, ShowAgendaItem(1))

    assert "Эдуард Степной сообщил" in paper.partition(ru("minutes-doc-spoke"))[2][:100]
    assert "Эдуард Степной сообщил" in card.partition(ru("label-item_remarks"))[2]
    assert ru("label-item_spoke") not in card
