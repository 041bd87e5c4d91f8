"""A new edition starts from the settled one, and changes only what staff have corrected."""

from __future__ import annotations

import re
from datetime import UTC, datetime, time, timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.models import Meeting
from bot.features.home import time_zone
from bot.features.minutes.callbacks import FixMinutesTypo, ShowMinutesFiles
from tests.support.labels import has_text, ru
from tests.support.samples import minutes as samples
from tests.support.samples.minutes import CHAIR, hold_meeting, vote_by_hands
from tests.support.snapshots import cached_step
from tests.support.steps import assembly as steps
from tests.support.steps.callbacks import press
from tests.support.steps.minutes import (
    answer_questions,
    issue_minutes,
    load_content,
    open_minutes,
    person_id,
    read_minutes,
    review_replacement,
    sign_minutes,
)
from tests.support.steps.people import as_organiser
from tests.support.steps.records import texts, wait
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

MEMBER = CHAIR + 1
LATER_CHANGES = (
    "UPDATE listings SET position = 'Советник', power_number = 'Б-8'",
    "UPDATE people SET name = 'Иная Фамилия', full_name = 'Иная Фамилия'",
    "UPDATE listings SET name = 'Иная Фамилия'",
    "UPDATE organisations SET short_name = 'Новое имя ' || id",
    "UPDATE bodies SET name = 'Правление', quorum = 'two_thirds' WHERE id = 2",
    "UPDATE cluster_settings SET name = 'Другой кластер', time_zone = 'Pacific/Honolulu'",
    "UPDATE action_items SET due = '2026-12-01', organisation_id = 3, assignee_id = NULL",
)
"""None of them is a correction of the meeting."""


@pytest.fixture
@cached_step
async def meeting(world: World) -> Meeting:
    """A council's minutes are signed. They have typos, and an action item for MEMBER."""
    await samples.add_members(world)
    body_id = await steps.add_body(world, "Совет кластера", samples.IDS)
    held = await hold_meeting(world, title="Годовое сабрание", place="Малый зал", body_id=body_id)
    await vote_by_hands(world, held, "Утвердить плам работы", "+-+++++")
    await samples.assign(world, held, 1, "Разослать плам", to=2)
    await world.execute(f"UPDATE action_items SET assignee_id = {await person_id(world, MEMBER)}")
    await issue_minutes(world, held)
    await sign_minutes(world, held, CHAIR)
    return held


async def replace_words(world: World, meeting: Meeting, wrong: str, right: str) -> str:
    await open_minutes(world, meeting)
    await review_replacement(world, wrong, right)
    return await world.presses_keys(ORGANISER, "form-send-minutes_typo")


async def reissue(world: World, meeting: Meeting, choice_key: str) -> tuple[str, str]:
    """Issue an edition with this answer, and return the question and the review."""
    question = await press(world, ORGANISER, callbacks.IssueMinutes(meeting.id))
    await world.presses_keys(ORGANISER, choice_key)
    review = await answer_questions(world)
    await world.presses_keys(ORGANISER, "form-send-minutes_issue")
    return question, review


async def read_paper(world: World, meeting: Meeting) -> str:
    return "\n".join(await read_minutes(world, meeting))


async def change_everything_else(world: World) -> World:
    for statement in LATER_CHANGES:
        await world.execute(statement)
    return await world.restart()


async def test_replacing_words_changes_nothing_else(world: World, meeting: Meeting):
    signed = await read_minutes(world, meeting)
    world = await change_everything_else(world)
    assert ru("minutes-state-edited") not in await open_minutes(world, meeting)

    await replace_words(world, meeting, "сабрание", "собрание")

    paper = await read_minutes(world, meeting)
    assert [line for line in paper if line not in signed] == [
        "Годовое собрание",
        "Редакция 2 от 2 марта 2026 г.",
        ru("minutes-edition-changes", topics=ru("minutes-topic-title")),
    ]


async def test_changed_records_come_alone_unless_she_takes_more(world: World, meeting: Meeting):
    signed = await read_minutes(world, meeting)
    world = await change_everything_else(world)
    await world.execute("UPDATE meetings SET place = 'Большой зал'")

    await issue_minutes(world, meeting)

    paper = await read_minutes(world, meeting)
    _edition, heading, place = (line for line in paper if line not in signed)
    assert heading == ru("minutes-edition-changes", topics=ru("minutes-topic-place"))
    assert place.endswith("Большой зал")


async def test_minutes_that_needed_no_signature_are_kept_too(world: World):
    await samples.add_members(world)
    vote = await samples.absentee_vote(world)
    await world.execute(LATER_CHANGES[0])

    await replace_words(world, vote, "летний", "осенний")

    assert "Советник" not in await read_paper(world, vote)


async def test_cards_do_not_outdate_an_edition_that_follows_a_signed_one(world, meeting):
    await replace_words(world, meeting, "сабрание", "собрание")
    await world.execute(LATER_CHANGES[0])

    assert "✓ Демидова" in await sign_minutes(world, meeting, CHAIR)


async def test_taking_the_cards_shows_each_difference_and_can_be_taken_back(world, meeting):
    await world.execute("UPDATE listings SET position = 'Советник' WHERE organisation_id = 2")
    await world.execute("UPDATE listings SET name = 'Иная Фамилия' WHERE organisation_id = 3")

    for shown in await reissue(world, meeting, "minutes-cards-take"):
        [difference] = [line for line in shown.splitlines() if "→" in line]
        assert "Лугов Евгений Викторович: Директор" in difference
        assert "→ Советник" in difference
    paper = await read_paper(world, meeting)
    assert "Советник" in paper
    assert "Иная" not in paper
    assert ru("minutes-edition-changes", topics=ru("minutes-topic-credentials")) in paper

    await replace_words(world, meeting, "сабрание", "собрание")
    assert "Советник" in await read_paper(world, meeting)

    await reissue(world, meeting, "minutes-cards-keep")
    paper = await read_paper(world, meeting)
    assert "Советник" not in paper
    assert ru("minutes-changes-since", edition=1, topics=ru("minutes-topic-title")) in paper


async def test_the_cards_are_taken_on_the_website(world: World, meeting: Meeting):
    await world.execute("UPDATE listings SET position = 'Советник' WHERE organisation_id = 2")
    browser = await telegram_user_browser(world, ORGANISER)
    await browser.opens(f"/minutes/{meeting.id}")
    await browser.presses(ru("minutes-correct"))

    assert "→ Советник" in await browser.presses(ru("minutes-reissue"))
    review = await browser.fills(minutes_cards="take", minutes_tell="no")
    assert "→ Советник" in review
    await browser.presses(ru("form-send-minutes_issue"))

    assert "Советник" in await read_paper(world, meeting)


async def test_a_moved_action_item_is_printed_only_by_choice(world: World, meeting: Meeting):
    await world.execute("UPDATE action_items SET due = '2026-12-01'")
    await samples.assign(world, meeting, 1, "Забытое поручение", to=3)

    question, _review = await reissue(world, meeting, "minutes-action-items-keep")
    assert "20 марта" in question
    assert "1 декабря" in question
    paper = await read_paper(world, meeting)
    assert "Забытое поручение" in paper
    assert "1 декабря" not in paper

    await reissue(world, meeting, "minutes-action-items-take")
    assert "1 декабря" in await read_paper(world, meeting)


async def test_replacing_words_mends_the_action_item_and_names_what_changed(world, meeting):
    await wait(world, minutes=15)
    told_count = len(texts(world, MEMBER))

    page = await replace_words(world, meeting, "плам", "план")
    await wait(world, minutes=15)

    topics = f"{ru('minutes-topic-wording')}, {ru('minutes-topic-action-items')}"
    assert has_text(page, "minutes-edition-changes", topics=topics)
    assert "Разослать план" in await read_paper(world, meeting)
    assert await world.rows("SELECT text FROM action_items") == [("Разослать план",)]
    [notice] = texts(world, MEMBER)[told_count:]
    assert "Разослать план" in notice
    assert ru("minutes-your-action-items") in notice
    assert ru("news-action-assigned", count=1) not in notice


async def test_a_misspelt_name_in_signed_minutes_is_mended_by_replacing_words(world, meeting):
    await press(world, ORGANISER, FixMinutesTypo(meeting.id))
    await world.says(ORGANISER, "Лугов", "Луговой")
    assert "Луговой Евгений Викторович" in await answer_questions(world)
    await world.presses_keys(ORGANISER, "form-send-minutes_typo")
    await issue_minutes(world, meeting)

    paper = await read_paper(world, meeting)
    assert "Луговой Евгений Викторович\nДиректор" in paper
    assert "Лугов Е" not in paper


async def test_page_and_file_give_an_edition_the_same_day_in_a_new_zone(world, meeting):
    zone = ZoneInfo((await load_content(world, meeting)).time_zone)
    await as_organiser(world, lambda staff: time_zone.change(staff, ZoneInfo("Pacific/Honolulu")))
    day = world.clock.now().date() + timedelta(days=3)
    world.clock.current_time = datetime.combine(day, time(9), zone).astimezone(UTC)
    await issue_minutes(world, meeting)

    page = await press(world, ORGANISER, ShowMinutesFiles(meeting.id))
    paper = "\n".join(await read_minutes(world, meeting))

    for words in (page, paper):
        assert re.search(rf"(?i)редакция\s2\D+{day.day}\s", words)


async def test_a_held_meeting_and_its_ballot_keep_the_bodys_name(world: World, meeting: Meeting):
    await world.execute("UPDATE bodies SET name = 'Правление' WHERE id = 2")
    browser = await telegram_user_browser(world, ORGANISER)

    for path in (f"/meetings/{meeting.id}", "/meetings/past", "/ballots/1"):
        page = await browser.opens(path)
        assert "Совет кластера" in page
        assert "Правление" not in page
