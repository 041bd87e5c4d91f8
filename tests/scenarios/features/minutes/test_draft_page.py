"""On the website a secretary types a meeting up on the page of its draft minutes."""

from __future__ import annotations

from urllib.parse import urlsplit

import pytest

from bot.features.assembly.models import Meeting
from tests.support.labels import has_text, ru
from tests.support.samples.minutes import CHAIR, NAMES, add_members, hold_meeting, name_of
from tests.support.snapshots import cached_step
from tests.support.steps.agenda import open_item
from tests.support.steps.minutes import read_minutes
from tests.support.users import ORGANISER
from tests.support.web_client import WebClient, telegram_user_browser
from tests.support.world import World

MAX_ACTIONS = 12
NOTES = (
    "Слушали: доклад о работе за год",
    "Решили: утвердить план (6 за, 1 воздержался)",
    "Решили: провести выставку в мае",
    "Выступили: Ким, о взносах",
)


class Secretary:
    """Counts her actions: each press, and each field that she fills."""

    def __init__(self, page: WebClient) -> None:
        self.page = page
        self.action_count = 0

    async def presses(self, key: str, **fields: str) -> str:
        self.action_count += 1 + len(fields)
        return await self.page.submits(self.page.button(ru(key)), **fields)

    async def notes(self, *texts: str, then: str = "item-note-save") -> str:
        """Type a text under each of the first items, and press one button."""
        names = [name for form in self.page.forms for name in form.inputs if "typed:" in name]
        return await self.presses(then, **dict(zip(names, texts, strict=False)))

    async def fills(self, **fields: str) -> str:
        self.action_count += 1 + len(fields)
        return await self.page.fills(**fields)

    @property
    def is_on_draft(self) -> bool:
        return urlsplit(self.page.url).path == "/minutes/1"


@pytest.fixture
@cached_step
async def meeting(world: World) -> Meeting:
    """Yesterday's meeting, of which only the attendance is entered."""
    await add_members(world)
    held = await hold_meeting(world, "Об отчёте", "О плане", "О выставке", "Разное")
    world.clock.tick(days=1)
    await world.settle()
    return held


@pytest.fixture
async def secretary(world: World, meeting: Meeting) -> Secretary:
    """She has pressed "Issue the minutes" on the meeting's page."""
    secretary = Secretary(await telegram_user_browser(world, ORGANISER))
    await secretary.page.opens(f"/meetings/{meeting.id}")
    await secretary.presses("minutes-issue")
    assert secretary.is_on_draft
    return secretary


async def test_four_items_with_a_vote_and_an_action_item_take_twelve_actions_at_most(
    world: World, meeting: Meeting, secretary: Secretary
):
    await secretary.notes(*NOTES)
    await secretary.presses("typed-record-vote")
    assert await world.rows("SELECT verdict FROM ballots") == [(None,)]
    await secretary.presses("form-send-paper_count")
    assert secretary.is_on_draft
    await secretary.presses("item-actions-add")
    await secretary.fills(action_lines=f"{name_of(1)} — разослать отчёт — 20.12.2026")
    shown = await secretary.presses("form-send-action_items")

    assert secretary.is_on_draft
    assert secretary.action_count <= MAX_ACTIONS
    paper = await read_minutes(world, meeting)
    first = next(index for index, line in enumerate(paper) if line.startswith("СЛУШАЛИ"))
    last = next(index for index, line in enumerate(paper) if line.startswith("ВЫСТУПИЛИ"))
    items = " ".join(" ".join(paper[first : last + 1]).split())
    for words in ("«за» — 6", "Утвердить план.", "Провести выставку в мае.", "азослать отчёт"):
        assert words in items
    for line in paper[first : last + 1]:
        assert " ".join(line.split()) in " ".join(shown.split())


async def test_corrections_return_to_the_draft(secretary: Secretary):
    await secretary.notes(*NOTES)
    await secretary.presses("typed-record-vote")
    await secretary.presses("form-send-paper_count")

    await secretary.presses("ballot-correct-count")
    await secretary.fills(paper_totals="5 1 1")
    assert "«за» — 5" in await secretary.presses("form-send-paper_count")
    assert secretary.is_on_draft

    await secretary.presses("record-edit")
    assert "доклад о планах" in await secretary.page.saves(item_heard="доклад о планах")
    assert secretary.is_on_draft

    await secretary.presses("item-actions-add")
    await secretary.fills(action_lines=f"{name_of(1)} — Разослать отчёт — 20.12.2026")
    await secretary.presses("form-send-action_items")
    await secretary.page.presses(ru("item-draft-edit-action", words="Разослать отчёт"))
    text_field = next(iter(secretary.page.input_form.inputs))
    assert "азослать план" in await secretary.page.saves(**{text_field: "Разослать план"})
    assert secretary.is_on_draft


async def test_vote_without_numbers_is_asked_for_on_the_draft(secretary: Secretary):
    await secretary.notes("Решили: утвердить отчёт")
    await secretary.presses("typed-record-vote")
    assert secretary.is_on_draft

    assert "«за» — 7" in await secretary.presses("hall-unanimously")
    assert secretary.is_on_draft


async def test_votes_in_the_words_of_resolutions_are_pointed_out(
    world: World, meeting: Meeting, secretary: Secretary
):
    notes = (
        "Решили: создать кластер. Голосовали единогласно.",
        "Решили: утвердить план. За — 6, воздержался — 1.",
        "Решили: провести выставку",
    )
    shown = await secretary.notes(*notes)
    assert shown.count(ru("item-draft-not-voted")) == 2
    assert has_text(shown, "item-draft-typed-vote", words="За — 6, воздержался — 1")

    await secretary.page.opens(f"/p/typedlist:{meeting.id}")  # from the review of the issue
    await secretary.presses("typed-record-vote")
    assert secretary.is_on_draft
    await secretary.presses("hall-unanimously")
    await secretary.presses("typed-record-vote")
    assert ru("item-draft-not-voted") not in await secretary.presses("form-send-paper_count")
    paper = " ".join(await read_minutes(world, meeting))
    assert "«за» — 7" in paper
    assert "«за» — 6" in paper


async def test_more_votes_than_voters_are_not_offered(secretary: Secretary):
    await secretary.notes("Решили: утвердить отчёт (8 за, 1 воздержался)")

    assert "только 7" in await secretary.presses("typed-record-vote")
    assert secretary.is_on_draft
    assert secretary.page.button(ru("hall-mark-hands"))


async def test_title_block_reads_as_the_word_file(
    world: World, meeting: Meeting, secretary: Secretary
):
    await secretary.presses("minutes-draft-edit")
    shown = " ".join((await secretary.page.saves(meeting_place="Технопарк, зал 2")).split())

    assert secretary.is_on_draft
    paper = await read_minutes(world, meeting)
    opening = paper[: paper.index(ru("minutes-doc-agenda"))]
    assert "Место\tТехнопарк, зал 2" in opening
    for line in opening:
        assert " ".join(line.split()).replace(" (приложение)", "") in shown
    assert f"{name_of(7)} {NAMES[6]}" in shown
    assert NAMES[7] not in shown
    assert f"{ru('minutes-doc-when')} {ru('minutes-draft-asked-at-issue')}" in shown


async def test_item_is_added_on_the_draft(secretary: Secretary):
    await secretary.presses("item-new")
    await secretary.presses("form-cancel")
    assert secretary.is_on_draft

    await secretary.presses("item-new")
    assert "5. О взносах" in await secretary.fills(item_title="О взносах")
    assert secretary.is_on_draft


async def test_attendance_returns_to_the_draft(secretary: Secretary):
    await secretary.presses("item-check-in")
    await secretary.page.fills()

    assert secretary.is_on_draft


async def test_hands_marked_one_by_one_return_to_the_draft(secretary: Secretary):
    await secretary.notes("Решили: утвердить отчёт")
    await secretary.presses("typed-record-vote")
    await secretary.presses("hall-mark-hands")
    await secretary.presses("hall-segment-against")
    assert not secretary.is_on_draft

    assert "«за» — 6" in await secretary.page.presses(ru("hall-others-for", count=6))
    assert secretary.is_on_draft

    await secretary.presses("ballot-correct-count")
    await secretary.presses("hall-segment-abstain")
    assert "«воздержались» — 1" in await secretary.presses("hall-to-draft")
    assert secretary.is_on_draft


@pytest.mark.parametrize("button", ["minutes-issue", "item-check-in"])
async def test_leaving_the_draft_saves_what_was_typed(secretary: Secretary, button: str):
    await secretary.notes(*NOTES, then=button)

    assert not secretary.is_on_draft
    assert "Ким, о взносах" in await secretary.page.opens("/minutes/1")


async def test_refused_note_keeps_the_later_ones_in_their_fields(secretary: Secretary):
    shown = await secretary.notes(NOTES[0], "Решили:", NOTES[2])

    assert ru("item-note-empty") in shown
    assert f"{NOTES[2]}</textarea>" in secretary.page.html
    assert f"{NOTES[0]}</textarea>" not in secretary.page.html
    assert "доклад о работе за год" in shown


async def test_issue_opens_its_form_once_an_item_is_considered(secretary: Secretary):
    await secretary.notes(NOTES[0])
    await secretary.page.opens("/meetings/1")
    await secretary.presses("minutes-issue")

    assert "/forms/minutes_issue" in secretary.page.url


async def test_member_does_not_read_the_draft(world: World, secretary: Secretary):
    await secretary.notes(*NOTES)
    member = await telegram_user_browser(world, CHAIR + 1)

    assert "выставку" not in await member.opens("/minutes/1")


async def test_chat_offers_the_typed_numbers_too(world: World, meeting: Meeting):
    await open_item(world, meeting)
    await world.says(ORGANISER, NOTES[1])

    review = await world.presses_keys(ORGANISER, "typed-record-vote")
    assert has_text(review, "typed-vote-left-out", words="6 за, 1 воздержался")
    await world.presses_keys(ORGANISER, "form-send-paper_count")

    assert "«за» — 6" in " ".join(await read_minutes(world, meeting))
