"""When people hear of an edited meeting, and what a move does to their answers."""

from __future__ import annotations

import pytest

from bot.features.assembly.operations import meetings
from bot.framework.records import copies
from bot.framework.records.callbacks import EditRecord
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.agenda import open_item
from tests.support.steps.callbacks import press
from tests.support.steps.meetings import PLACE, TITLE, call_meeting, edit_meeting, open_meeting
from tests.support.steps.people import as_organiser
from tests.support.steps.records import attach, file_names, texts, wait
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER
from tests.support.world import World

FIRST, SECOND, THIRD = (VOTER_BASE + number for number in (2, 3, 4))
START = ru("label-meeting_start")


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """It is 11:00 on 2 March, and a meeting has been called for 10:00 on the 16th."""
    await add_voters(world, 2, 3, 4)
    await call_meeting(world, guests="Вера Гостева")
    await wait(world, hours=1)
    return world


async def review_edit(world: World, label: str, text: str) -> str:
    await open_meeting(world, ORGANISER, ru("record-edit"), label)
    return await world.says(ORGANISER, text)


@pytest.mark.parametrize(
    ("hours_later", "label", "text", "news"),
    [
        (334, ru("label-meeting_link"), "https://example.org/new", "Новая ссылка"),
        (334, START, "23.03.2026 10:00", "Собрание перенесено"),
        (0, START, "02.03.2026 12:30", "Собрание перенесено"),
    ],
    ids=["link", "old start", "new start"],
)
async def test_correction_near_the_start_goes_at_once(
    cluster: World, hours_later: int, label: str, text: str, news: str
) -> None:
    await wait(cluster, hours=hours_later)
    assert ", сразу." in await review_edit(cluster, label, text)
    await cluster.presses(ORGANISER, ru("record-save"))
    await wait(cluster)
    assert cluster.screen(FIRST).startswith(news)


@pytest.mark.parametrize("is_moved", [False, True])
async def test_added_files_and_other_corrections_make_one_message(
    cluster: World, *, is_moved: bool
) -> None:
    names = ["1.pdf", "2.pdf", "3.pdf"]
    for name in names:
        await open_meeting(cluster, ORGANISER, ru("record-edit"))
        await attach(cluster, name)
        assert "правках уйдёт в" in await cluster.presses(ORGANISER, ru("record-save"))
        await wait(cluster, minutes=1)
    if is_moved:
        await edit_meeting(cluster, START, "17.03.2026 10:00")
    assert file_names(cluster, FIRST) == []

    await wait(cluster, minutes=10)

    assert file_names(cluster, FIRST) == names
    [message] = texts(cluster, FIRST, TITLE)
    assert message.startswith("Собрание перенесено") == is_moved


async def list_rsvps(world: World) -> list[object]:
    """Return the answers of the organisations in order, and then the guest's."""
    seats = await world.rows("SELECT rsvp FROM seats ORDER BY organisation_id")
    return [rsvp for (rsvp,) in seats + await world.rows("SELECT rsvp FROM meeting_guests")]


async def test_new_day_asks_again_only_those_who_declined_the_old_one(cluster: World) -> None:
    await cluster.all_press({FIRST: ru("rsvp-coming"), SECOND: ru("rsvp-not_coming")})
    await cluster.execute("UPDATE meeting_guests SET rsvp = 'not_coming', rsvp_at = 1")
    assert "спросим заново (2)" in await review_edit(cluster, START, "17.03.2026 10:00")
    await cluster.presses(ORGANISER, ru("record-save"))
    await wait(cluster, minutes=1)
    await cluster.presses(THIRD, ru("rsvp-not_coming"))
    await wait(cluster, minutes=10)

    assert await list_rsvps(cluster) == ["coming", None, "not_coming", None]
    assert ru("rsvp-receipt-coming") in cluster.screen(FIRST)
    assert ru("rsvp-question") in cluster.screen(SECOND)
    count = len(cluster.messages(SECOND))
    await wait(cluster, days=9)
    assert len(cluster.messages(SECOND)) > count, "she is reminded to answer"


@pytest.mark.parametrize("hour", ["10:00", "16:00"])
async def test_move_back_to_the_same_day_loses_no_answer(cluster: World, hour: str) -> None:
    await cluster.presses(FIRST, ru("rsvp-not_coming"))
    await edit_meeting(cluster, START, "17.03.2026 10:00")
    assert "сотрём" not in await review_edit(cluster, START, f"16.03.2026 {hour}")
    await cluster.presses(ORGANISER, ru("record-save"))
    await wait(cluster, minutes=10)
    assert await list_rsvps(cluster) == ["not_coming", None]


async def test_without_the_hall_those_coming_in_person_are_asked_again(cluster: World) -> None:
    await cluster.all_press({FIRST: ru("rsvp-coming"), SECOND: ru("rsvp-online")})
    await open_meeting(cluster, ORGANISER, ru("record-edit"), ru("label-meeting_format"))
    await cluster.presses_keys(ORGANISER, "meeting-mode-online", "meeting-as-before", "record-save")
    await wait(cluster, minutes=10)
    assert await list_rsvps(cluster) == [None, "online", None]
    assert ru("rsvp-question") in cluster.screen(FIRST)


@pytest.mark.parametrize(
    ("start", "present_count"), [("10:15", 3), ("16:00", 0), ("23.03.2026 10:00", 0)]
)
async def test_move_that_closes_check_in_clears_it(
    cluster: World, start: str, present_count: int
) -> None:
    await wait(cluster, hours=334, minutes=30)
    meeting = await cluster.app.database.read(lambda store: store.meetings.get(1))
    await assembly.check_in(cluster, meeting)
    review = await review_edit(cluster, START, start)
    assert ("Отметки о приходе сотрём (3)" in review) == (present_count == 0)
    await cluster.presses(ORGANISER, ru("record-save"))
    assert len(await cluster.rows("SELECT 1 FROM seats WHERE is_present = 1")) == present_count


async def test_new_hall_does_not_read_as_the_old_one(cluster: World) -> None:
    await edit_meeting(cluster, START, "17.03.2026 10:00")
    await edit_meeting(cluster, ru("label-meeting_place"), "Министерство")
    await wait(cluster, minutes=10)
    assert cluster.screen(FIRST).splitlines()[:6] == [
        "Собрание перенесено на вторник, 17 марта, 10:00",
        "Новое место: Министерство",
        "",
        TITLE,
        f"Было: понедельник, 16 марта, 10:00; {PLACE}",
        "Онлайн: meet.example.org/assembly",
    ]


async def test_card_does_not_call_a_waiting_correction_delivered(cluster: World) -> None:
    card = await edit_meeting(cluster, START, "17.03.2026 10:00")
    assert ru("record-delivered-to-all") not in card
    assert ru("record-changes-told-at", time="11:10") in card

    await wait(cluster, minutes=11)
    assert ru("record-delivered-to-all") in await open_meeting(cluster, ORGANISER)


async def test_correcting_a_finished_meeting_tells_and_recalls_nothing(cluster: World) -> None:
    await wait(cluster, hours=334, minutes=5)
    meeting = await as_organiser(cluster, lambda request: request.store.meetings.get(1))
    await assembly.check_in(cluster, meeting)
    await open_item(cluster, meeting)
    await cluster.says(ORGANISER, "Решили: Утвердить план")
    await add_voters(cluster, 5)
    await as_organiser(cluster, lambda request: copies.send_notice_to_newcomers(request, meeting))
    await as_organiser(cluster, lambda request: meetings.close_meeting(request, meeting))
    await wait(cluster, minutes=1)
    newcomer = VOTER_BASE + 5
    counts = [len(texts(cluster, person)) for person in (FIRST, newcomer)]
    assert any(TITLE in text for text in texts(cluster, newcomer))

    await press(cluster, ORGANISER, EditRecord.at(meeting, "meeting_place"))
    await cluster.says(ORGANISER, "Зал 2")
    assert "Зал 2" in await cluster.presses(ORGANISER, ru("record-save"))
    await wait(cluster, minutes=15)
    assert [len(texts(cluster, person)) for person in (FIRST, newcomer)] == counts
    assert any(TITLE in text for text in texts(cluster, newcomer))
