"""Search shows and counts only what the person may open."""

from __future__ import annotations

import re
from dataclasses import replace
from itertools import chain

import pytest

from bot.features.assembly.models import FOR
from bot.features.people.models import ListingRole, OrganisationStatus
from bot.features.roadmap.models import ActionItem
from bot.framework.request import Request
from bot.plugins.search.callbacks import SearchForItem
from bot.sandbox.demo.cluster import start_and_consent
from tests.plugins.search.steps import search_in_chat
from tests.support.labels import ru
from tests.support.plugins import collect
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.announcements import schedule_announcement, send_announcement
from tests.support.steps.callbacks import press_old
from tests.support.steps.minutes import issue_minutes, person_id
from tests.support.steps.people import (
    as_organiser,
    change_status,
    list_by_email,
    submit_application,
)
from tests.support.steps.voters import add_voters
from tests.support.users import APPLICANT, COLLEAGUE, ORGANISER, STRANGER, participant
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

MEMBER, OTHER_MEMBER, FORMER, GUEST = 502, 507, 513, COLLEAGUE
OWN_NAME = participant(2).short_name
STAFF = {ORGANISER}
MEMBERS = STAFF | {MEMBER, OTHER_MEMBER}
READERS = {
    **dict.fromkeys(("абрикос", "базилик", "виноград"), MEMBERS | {GUEST}),
    **dict.fromkeys(("горчица", "дуриан", "ежевика", "женьшень", "хурма"), MEMBERS),
    "изумруд": STAFF | {MEMBER},
    **dict.fromkeys(("мандарин", "нектарин", "Петрушкина", "НИИ ВХ", "тыква"), STAFF),
    **dict.fromkeys(("шпинат", "смородина", "73", "фасоль", "укроп"), frozenset()),
    **dict.fromkeys(chain(*collect("searched", "WORDS_FOR_MEMBERS")), MEMBERS),
    **dict.fromkeys(chain(*collect("searched", "WORDS_FOR_OWNER")), STAFF | {MEMBER}),
    **dict.fromkeys(chain(*collect("searched", "WORDS_FOR_STAFF")), STAFF),
}
"""A word that `cluster` puts in one place -> who finds it."""


async def hold_meeting(
    world: World, item: str, decision: str, note: str, action: str, *, is_issued: bool
) -> int:
    meeting = await assembly.add_meeting(world, item)
    await assembly.check_in(world, meeting)
    ballot = await assembly.add_ballot(world, meeting, decision)
    await assembly.enter_hands(world, ballot, dict.fromkeys((1, 2), FOR))
    await assembly.finalise(world, await assembly.close_ballot(world, ballot))

    def take_note(request: Request) -> None:
        [saved] = request.store.agenda.list_for(meeting.id)
        request.store.agenda.update(replace(saved, heard=note))
        task = ActionItem(text=action, due=request.today, agenda_item_id=saved.id)
        request.store.action_items.add(task)

    await as_organiser(world, take_note)
    if is_issued:
        await issue_minutes(world, meeting)
    return meeting.id


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, 2, 7, 13)
    await start_and_consent(world, STRANGER)
    await start_and_consent(world, GUEST)
    await submit_application(world, replace(participant(5), short_name="ООО «Укроп»"))
    await change_status(world, "НИИ ВХ", OrganisationStatus.FORMER, "Шпинат")
    await list_by_email(
        world,
        "Петрушкина Анна",
        "тыква@example.org",
        organisation=OWN_NAME,
        role=ListingRole.CONTACT,
    )
    await world.execute("UPDATE organisations SET cluster_share = 73")

    meeting_id = await hold_meeting(
        world, "Абрикос", "Базилик", "Виноград", "Сдать", is_issued=True
    )
    await world.execute(
        "INSERT INTO meeting_guests (meeting_id, person_id, listed_at) VALUES (:id, :guest, 0)",
        id=meeting_id,
        guest=await person_id(world, GUEST),
    )
    await hold_meeting(world, "Горчица", "Дуриан", "Ежевика", "Хурма", is_issued=True)
    await hold_meeting(world, "Разное", "Принять", "Смородина", "Фасоль", is_issued=False)
    unsent = await assembly.add_meeting(world, is_remote=True, called_at=None)
    await assembly.add_ballot(world, unsent, "Мандарин", is_open=False)

    world.clock.tick(minutes=1)
    await send_announcement(world, "Женьшень")
    await send_announcement(
        world,
        "Изумруд",
        ru("label-announcement_audience"),
        ru("announcement-audience-0"),
        OWN_NAME,
        ru("form-complete"),
    )
    await schedule_announcement(world, "20.03.2026 10:00", "Нектарин")

    world.clock.tick(minutes=1)
    for add_words in collect("searched", "add_words"):
        await add_words(world, MEMBER, OWN_NAME)
    return world


@pytest.mark.parametrize("person", [*sorted(MEMBERS), FORMER, GUEST, APPLICANT, STRANGER])
async def test_the_chat_finds_only_what_the_person_may_open(cluster: World, person: int) -> None:
    found = set()
    for word in READERS:
        cluster.clock.tick(minutes=3)
        results = await search_in_chat(cluster, person, word)
        is_found = re.search(r"(?m) \(\d+\)$", results) is not None
        if is_found:
            found.add(word)
        else:
            assert len(cluster.labels(person)) <= 2
    assert found == {word for word, readers in READERS.items() if person in readers}


@pytest.mark.parametrize("person", [*sorted(MEMBERS), GUEST])
async def test_every_result_on_the_website_opens(cluster: World, person: int) -> None:
    browser = await telegram_user_browser(cluster, person)
    await browser.opens("/meetings")
    await browser.searches("нигде")
    frame = {link.action for link in browser.links}
    for word, readers in READERS.items():
        page = await browser.searches(word)
        paths = {link.action for link in browser.links} - frame
        assert bool(paths) == (person in readers) == ("Ничего не нашлось" not in page), word
        for path in paths:
            if not path.startswith("mailto:"):
                await browser.opens(path)


@pytest.mark.parametrize("person", [FORMER, APPLICANT, STRANGER])
async def test_an_outsider_opens_no_section_of_the_members(cluster: World, person: int) -> None:
    for text in ("когда собрание?", "повестка", "участники", "протоколы", "решения", "проекты"):
        assert ru("search-none") in await search_in_chat(cluster, person, text)
    browser = await telegram_user_browser(cluster, person)
    await browser.opens("/")
    assert not [form for form in browser.forms if "q" in form.inputs]
    assert "Женьшень" not in await browser.opens("/search?q=женьшень", status=403)


async def test_a_forged_button_does_not_read_what_another_person_typed(cluster: World) -> None:
    await cluster.says(MEMBER, "Личное дело")
    [(item_id,)] = await cluster.rows("SELECT max(id) FROM inbox_items")
    button = SearchForItem(item_id)
    assert "Личное дело" in await press_old(cluster, MEMBER, button)
    for person in (OTHER_MEMBER, ORGANISER):
        assert "Личное" not in await press_old(cluster, person, button)
