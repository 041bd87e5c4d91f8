"""Plays 2016 in the chat, from the notice of the July assembly to the road map in September."""

from __future__ import annotations

import re
from collections import Counter
from pathlib import Path

from bot.sandbox.demo.cluster import apply_for, start_and_consent
from tests.support import users
from tests.support.labels import ru
from tests.support.samples.assembly_of_2016 import (
    ABSENT,
    AGENDA,
    CHOICE_LABELS,
    LEGAL_FORM_BALLOT,
    LINK,
    MEETING_BALLOTS,
    ONLINE,
    PLACE,
    RSVP_LABELS,
    TITLE,
    ReferenceBallot,
    members,
    novosibirsk_time,
    rsvp_of,
)
from tests.support.samples.minutes_of_2016 import (
    assert_docx_matches_reference,
    enter_reference_notes,
)
from tests.support.steps.absentee import let_assembly_vote, tick_legal_forms
from tests.support.steps.files import last_file
from tests.support.steps.meetings import fill_meeting_form, open_meeting
from tests.support.steps.people import register_organisers
from tests.support.steps.roadmap import (
    HEAD,
    MARK_DONE,
    METHODIST,
    STAFF,
    add_item,
    complete_milestone,
    fill_roadmap_template,
    open_milestone,
)
from tests.support.web_client import telegram_user_browser
from tests.support.word_text import text_lines
from tests.support.world import Clock, World, make_settings

SHORT_TITLE = TITLE[:30]
LEGAL_FORM_CITATION = "протокол № 3 от 29.07.2016, п. 1.1"


async def create_cluster(folder: Path) -> World:
    """Return a new world with all members admitted; the caller closes its app."""
    world = await World.open(
        make_settings(folder), clock=Clock(novosibirsk_time("2016-06-13 09:00"))
    )
    users.add_accounts(world.telegram)
    await register_organisers(world)
    for member in members():
        world.telegram.add_person(member.name, person_id=member.person)
        await start_and_consent(world, member.person)
        await apply_for(world, member, user_id=member.person)
        decision = [ru("application-accept")]
        if member.cluster_role == "authority":
            vote = "application-accept-voter" if member.voting else "application-accept-observer"
            decision = [ru(vote)]
        elif not member.voting:
            decision = [ru("application-accept-as"), ru("application-as-observer")]
        await world.presses(users.ORGANISER, *decision)
        world.clock.tick(hours=1)
    return world


async def play_until_august(cluster: World) -> list[str]:
    """Play the assembly and the vote on the legal form; return the lines of the first minutes."""
    query = "SELECT status, COUNT(*) FROM organisations GROUP BY status ORDER BY status"
    assert await cluster.rows(query) == [("observes", 3), ("votes", 20)]
    await send_notice(cluster)
    await submit_rsvps(cluster)
    for ballot in MEETING_BALLOTS:
        await prepare_item_ballot(cluster, ballot)
    await check_in_attendees(cluster)
    await go_through_agenda(cluster)
    minutes = await issue_and_sign_minutes(cluster)
    await create_assembly_roadmap(cluster)
    await hold_first_round(cluster)
    await check_first_round_result(cluster)
    await hold_run_off(cluster)
    return minutes


async def send_notice(world: World) -> None:
    world.clock.current_time = novosibirsk_time("2016-06-21 10:00")
    await fill_meeting_form(
        world, title=TITLE, when="05.07.2016 10:00", place=PLACE, link=LINK, agenda=AGENDA
    )
    await world.presses(
        users.ORGANISER, ru("label-meeting_chair"), members()[0].name, ru("form-send-meeting")
    )
    received = world.screen(members()[0].person)
    assert TITLE in received
    assert "Вторник, 5 июля, 10:00–12:30" in received


async def submit_rsvps(world: World) -> None:
    world.clock.current_time = novosibirsk_time("2016-06-28 12:00")
    for member in members():
        rsvp = rsvp_of(member)
        if rsvp is not None:
            await world.presses(member.person, RSVP_LABELS[rsvp])
    rsvp_counts = Counter(rsvp_of(member) for member in members() if member.voting)
    assert rsvp_counts == {"in_person": 12, "online": 4, "declined": 2, None: 2}
    card = await open_meeting(world, title=SHORT_TITLE)
    assert "Обещали быть 16 из 20\nДля кворума достаточно." in card


async def prepare_item_ballot(world: World, ballot: ReferenceBallot) -> None:
    title = AGENDA.splitlines()[ballot.item - 1][:20]
    await open_meeting(world, users.ORGANISER, ru("label-meeting_agenda"), title, title=SHORT_TITLE)
    await world.presses(users.ORGANISER, ru("item-add-vote"), ru("ballot-kind-motion"))
    await world.says(users.ORGANISER, ballot.question)
    await world.presses(users.ORGANISER, ru("label-ballot_majority"))
    await world.says(users.ORGANISER, ballot.threshold_label)  # a share of all has no button
    saved = await world.presses(users.ORGANISER, ru("form-send-ballot"))
    assert "Проект сохранён" in saved


async def check_in_attendees(world: World) -> None:
    world.clock.current_time = novosibirsk_time("2016-07-05 09:30")
    await world.settle()
    for member in members():
        if member.number not in ABSENT:
            button = (
                ru("attendance-here-online")
                if member.number in ONLINE
                else ru("attendance-here-in_person")
            )
            await open_meeting(world, member.person, button, title=SHORT_TITLE)
            world.clock.tick(minutes=1)
    card = await open_meeting(world, title=SHORT_TITLE)
    assert "Присутствуют 16 из 20\nКворум есть." in card


async def go_through_agenda(world: World) -> None:
    ballots = {ballot.item: ballot for ballot in MEETING_BALLOTS}
    await open_meeting(world, users.ORGANISER, ru("item-run"), title=SHORT_TITLE)
    for number in range(1, len(AGENDA.splitlines()) + 1):
        if number > 1:
            await world.presses(users.ORGANISER, ru("item-next"))
        if ballot := ballots.get(number):
            world.clock.current_time = ballot.opens_at
            result = await vote_on_item(world, ballot)
            assert "Рекомендация принята" in result
            check_numbers(result, ballot)
        await enter_reference_notes(world, number)


async def vote_on_item(world: World, ballot: ReferenceBallot) -> str:
    """Send the current item's prepared ballot to the hall, and return the screen of its count."""
    await world.presses(users.ORGANISER, ru("item-put"), ru("hall-vote"))
    await _cast_votes(world, ballot.votes())
    return await world.presses(users.ORGANISER, ru("hall-refresh"), ru("hall-close"))


def check_numbers(result: str, ballot: ReferenceBallot) -> None:
    expected = ballot.expected
    for choice, votes in expected["tallies"].items():
        label = "Воздержались" if choice == "abstain" else CHOICE_LABELS[choice]
        bars = re.findall(rf"[■□] {label} — (\d+)", result)
        assert sum(map(int, bars)) == votes
    assert f"{expected['participated']} из {expected['eligible']}" in result
    assert f"нужно было {expected['votes_needed']}" in result


async def _cast_votes(world: World, choices: dict[int, str]) -> None:
    persons = {member.number: member.person for member in members()}
    for number, choice in choices.items():
        await world.presses(persons[number], CHOICE_LABELS[choice])


async def issue_and_sign_minutes(world: World) -> list[str]:
    """Return the paragraphs of the signed minutes. Only the signature registers the decisions."""
    world.clock.current_time = novosibirsk_time("2016-07-05 12:30")
    await open_meeting(world, users.ORGANISER, ru("item-run"), title=SHORT_TITLE)
    await world.presses(users.ORGANISER, ru("item-issue"), members()[0].name)
    await world.says(users.ORGANISER, "10:00–12:30")
    await world.presses(users.ORGANISER, ru("form-send-minutes_issue"))
    assert await world.rows("SELECT id FROM decisions") == []
    await world.presses(members()[0].person, ru("minutes-sign"))
    minutes = await download_minutes(world)
    assert_docx_matches_reference(minutes)
    return text_lines(minutes)


async def download_minutes(world: World) -> bytes:
    person = members()[1].person
    await open_meeting(world, person, ru("minutes-get-file"), title=SHORT_TITLE)
    return last_file(world, person)


async def create_assembly_roadmap(world: World) -> None:
    world.clock.current_time = novosibirsk_time("2016-07-05 13:00")
    await fill_roadmap_template(world)
    roadmap = await world.presses(users.ORGANISER, ru("form-send-roadmap_template"))
    assert "1 пункт уже позади" in roadmap
    assert "30 декабря" in await open_milestone(world, HEAD, 14)
    for key, day in (
        ("template-founding_decision", "09.12.2014"),
        ("template-initiative_group", "17.06.2016"),
        ("template-register", "01.07.2016"),
    ):
        await add_item(world, ru(key), STAFF, day, ru("phase-initiation"))
        await world.presses(users.ORGANISER, *MARK_DONE)


async def hold_first_round(world: World) -> None:
    world.clock.current_time = novosibirsk_time("2016-07-11 09:00")
    await world.says(users.ORGANISER, "/ballots")
    shown = await world.presses(users.ORGANISER, ru("guide"), ru("guide-put-to-vote"))
    await let_assembly_vote(world, shown)
    await tick_legal_forms(world)
    await world.presses(users.ORGANISER, ru("label-absentee_open_until"))
    await world.says(users.ORGANISER, "22.07.2016 18:00")
    await world.presses(users.ORGANISER, ru("form-send-absentee_vote"))
    await _cast_votes(world, LEGAL_FORM_BALLOT.votes())
    world.clock.current_time = novosibirsk_time("2016-07-20 11:00")
    await world.settle()
    roadmap = await world.says(METHODIST, "/roadmap")
    assert roadmap.index("Голосование об организационно-правовой форме") < roadmap.index("Матрица")
    assert "Срок прошёл" not in roadmap


def _latest_message(world: World, person: int, phrase: str) -> str:
    """News of the road map may have come after it."""
    texts: list[str] = [each["text"] for each in world.messages(person)]
    return [text for text in texts if phrase in text][-1]


async def check_first_round_result(world: World) -> None:
    world.clock.current_time = novosibirsk_time("2016-07-22 18:01")
    await world.settle()
    result = _latest_message(world, members()[0].person, "Нужен второй тур")
    for tally in ("Ассоциация — 8", "АНО — 6", "ООО — 2"):
        assert tally in result
    assert "рекомендательный" not in result, "nothing is decided yet"


async def hold_run_off(world: World) -> None:
    world.clock.current_time = novosibirsk_time("2016-07-25 09:00")
    assert world.clock.current_time.utcoffset() != novosibirsk_time("2016-07-22 18:00").utcoffset()
    await world.settle()
    await world.presses(
        users.ORGANISER,
        ru("absentee-next-round", number=1, count=1),
        ru("label-absentee_open_until"),
    )
    await world.says(users.ORGANISER, "29.07.2016 18:00")
    await world.presses(users.ORGANISER, ru("form-send-absentee_vote"))
    assert "до 29 июля, 18:00" in world.screen(members()[0].person)
    await _cast_votes(world, LEGAL_FORM_BALLOT.votes(2))
    world.clock.current_time = novosibirsk_time("2016-07-29 18:01")
    await world.settle()
    head = members()[0].person
    result = _latest_message(world, head, "Рекомендация принята")
    for line in ("Ассоциация — 11", "АНО — 7", "Воздержались — 1"):
        assert line in result
    browser = await telegram_user_browser(world, head)
    register = await browser.opens("/decisions")
    assert f"в форме ассоциации (союза). {LEGAL_FORM_CITATION.capitalize()}" in register
    assert "к сведению. Протокол № 1 от 05.07.2016, п. 3.1 · без голосования" in register
    for ballot in MEETING_BALLOTS:
        assert f"{ballot.question.rstrip('?')}. Протокол № 1 от 05.07.2016, п. " in register


async def check_september_roadmap(world: World) -> None:
    assert LEGAL_FORM_CITATION in await open_milestone(world, METHODIST, 5)
    for person, number in ((METHODIST, 6), (HEAD, 7)):
        await complete_milestone(world, person, number)
    world.clock.current_time = novosibirsk_time("2016-09-10 11:00")
    await world.settle()
    roadmap = await world.says(users.ORGANISER, "/roadmap")
    assert roadmap.count("Срок прошёл") == 1
    assert "Устав и пакет учредительных документов" in roadmap
    assert re.search(r"развития кластера\W+Срок прошёл 9 сентября", roadmap)
