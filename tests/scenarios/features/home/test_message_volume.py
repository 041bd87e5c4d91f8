"""How many messages come unasked in twelve ordinary weeks and the nine idle months after them."""

from __future__ import annotations

import re
from datetime import date, timedelta

from bot.features.assembly import callbacks
from tests.support.labels import ru
from tests.support.steps import absentee, agenda, attendance, meetings, minutes, polls, roadmap
from tests.support.steps.announcements import send_announcement
from tests.support.steps.callbacks import send_callback
from tests.support.steps.live_cards import stop_redrawing
from tests.support.steps.people import as_organiser
from tests.support.steps.records import wait
from tests.support.steps.roadmap import MARK_DONE
from tests.support.steps.unasked_messages import Chat, live_until
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.steps.voting import vote
from tests.support.users import ORGANISER
from tests.support.world import World

DIRECTOR = VOTER_BASE + 2
VOTERS = (DIRECTOR, roadmap.HEAD, VOTER_BASE + 3)
SOON = "Скоро срок"
LATE = "Срок прошёл"
LAST_DEADLINE = date(2026, 9, 17)
"""Of the template's last milestone, for an assembly on 23 March."""
FORGOTTEN = "подготовить справку о формах"


async def hold_assembly(world: World, director: Chat, secretary: Chat) -> None:
    """Adopt a motion by hands, give the director an action item, and have the minutes signed."""
    meeting = await as_organiser(world, lambda request: request.store.meetings.get(1))
    with director.acting():
        for account in VOTERS:
            await attendance.check_in_by_qr_code(world, meeting, account)
    [_, item, _] = await agenda.list_items(world, meeting)
    with secretary.acting():
        await agenda.open_item(world, meeting, 2)
        await agenda.adopt_unanimously(world, "Создать кластер")
        await send_callback(world, ORGANISER, callbacks.NewActionItems(item.id))
        await world.says(ORGANISER, f"Обь-Имплант — {FORGOTTEN} — 3 апреля")
        await minutes.issue_minutes(world, meeting)
    await wait(world)
    await minutes.sign_minutes(world, meeting, roadmap.HEAD)


async def live_twelve_weeks(world: World, director: Chat, secretary: Chat) -> None:
    """A poll, an assembly, a ballot, three announcements and the road map's template.

    The director answers the poll, comes and votes, but forgets the action item.
    """

    async def announce(day: date, text: str) -> None:
        await live_until(world, day)
        with secretary.acting():
            await send_announcement(world, text)

    async def close_milestone(day: date, number: int) -> None:
        await live_until(world, day)
        with secretary.acting():
            await roadmap.open_milestone(world, ORGANISER, number)
            await world.presses(ORGANISER, *MARK_DONE)

    with secretary.acting():
        await roadmap.fill_roadmap_template(world, day="23.03.2026")
        await world.presses(ORGANISER, ru("form-send-roadmap_template"))
        await polls.send_poll(world)
    await live_until(world, date(2026, 3, 3))
    with director.acting():
        await world.presses(DIRECTOR, "В зале")

    await live_until(world, date(2026, 3, 10))
    with secretary.acting():
        await meetings.call_meeting(world, when="23.03.2026 10:00")
    await live_until(world, date(2026, 3, 11))
    with director.acting():
        await world.presses(DIRECTOR, ru("rsvp-coming"))
    await close_milestone(date(2026, 3, 19), 3)
    await live_until(world, date(2026, 3, 23), hour=10)
    await hold_assembly(world, director, secretary)
    await announce(date(2026, 3, 30), "Открыт приём заявок на выставку.")

    await live_until(world, date(2026, 4, 6))
    with secretary.acting():
        [ballot] = (await absentee.send_vote(world)).ballots
    await live_until(world, date(2026, 4, 7))
    with director.acting():
        for account in VOTERS:
            await vote(world, account, ballot, ru("ballot-choice-for"))
    await close_milestone(date(2026, 4, 16), 5)
    await announce(date(2026, 4, 20), "Министерство объявило конкурс субсидий.")

    await close_milestone(date(2026, 5, 7), 6)
    await announce(date(2026, 5, 18), "Опубликован каталог продукции кластера.")
    await live_until(world, date(2026, 5, 25))


def read_news(text: str) -> str:
    """Return a message's first line up to its date."""
    return re.split(r":? \d|\n", text)[0]


async def test_a_director_gets_few_messages_and_the_secretary_no_echo(world: World) -> None:
    stop_redrawing(world)  # count the messages as they came
    await roadmap.add_responsible_organisations(world)
    await add_voters(world, 2, 3)
    await wait(world, hours=1)
    director, secretary = Chat(world, DIRECTOR), Chat(world, ORGANISER)

    await live_twelve_weeks(world, director, secretary)
    unasked = director.take_unasked()
    assert len(unasked) <= 18, unasked
    assert sum(text.startswith("Напоминаем") and FORGOTTEN in text for text in unasked) == 2
    assert sum(text.startswith("Ждём вас") and meetings.TITLE in text for text in unasked) == 1
    assert FORGOTTEN in await world.says(DIRECTOR, "/desk")
    others = [text for text in secretary.take_unasked() if SOON not in text and LATE not in text]
    assert [text.splitlines()[0] for text in others] == [
        "Опрос закрыт",
        "Протокол № 1 подписан",
        ru("ballot-verdict-advisory-adopted"),
    ]
    assert director.note_count == 0
    assert 0 < secretary.note_count <= 12

    director = Chat(world, DIRECTOR)
    await live_until(world, LAST_DEADLINE + timedelta(days=1))  # it is told as overdue
    assert director.take_unasked() == [], "the deadlines are other people's"
    for_observer = "Напоминаем о сроке"  # staff get it in the observer's place
    assert {read_news(text) for text in secretary.take_unasked()} == {SOON, LATE, for_observer}

    await live_until(world, date(2027, 2, 25))
    assert director.take_unasked() == []
    assert secretary.take_unasked() == []
    assert FORGOTTEN in await world.says(ORGANISER, "/desk")
