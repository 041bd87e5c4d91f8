"""End-to-end replay of 2016, from the notice of the July assembly to the dossier in December."""

from __future__ import annotations

from collections import Counter
from collections.abc import AsyncIterator
from hashlib import sha256
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

import pytest

from bot.admin.checks import verify_journal
from bot.admin.exports import export_dossier
from bot.sandbox.demo.cluster import apply_for, start_and_consent
from tests.support import users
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
    assert_text_matches_reference,
    enter_reference_minutes,
)
from tests.support.steps import formalisation_of_2016 as formalisation
from tests.support.steps.meetings import docx_text, open_meeting_controls
from tests.support.steps.people import register_organisers
from tests.support.steps.roadmap import HEAD, METHODIST, complete_milestone, fill_roadmap_template
from tests.support.world import Clock, World, make_settings


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[World]:
    """Twenty voters and three observers, admitted before the meeting notice."""
    world = await create_cluster(tmp_path)
    yield world
    await world.app.close()


async def create_cluster(folder: Path) -> World:
    """Return a new world with all members admitted; the caller closes its app."""
    world = await World.open(
        make_settings(folder), clock=Clock(novosibirsk_time("2016-06-13 09:00"))
    )
    for account, (first, last, language) in users.NAMES.items():
        world.telegram.add_person(first, last_name=last, language_code=language, person_id=account)
    await register_organisers(world)
    for member in members():
        world.telegram.add_person(member.name, person_id=member.person)
        await start_and_consent(world, member.person)
        await apply_for(world, member, user_id=member.person)
        decision = ("Принять",) if member.voting else ("Принять как", "Наблюдателем")
        await world.presses(users.ORGANISER, *decision)
        world.clock.tick(hours=1)
    return world


async def test_2016_from_the_notice_to_the_dossier(cluster: World, tmp_path: Path) -> None:
    with ZipFile(BytesIO(await play_2016(cluster))) as archive:
        files = {name: archive.read(name) for name in archive.namelist()}
    assert Counter(name.partition("/")[0] for name in files) == {
        "1 Справка.docx": 1,
        "2 Реестр участников.xlsx": 1,
        "3 Матрица связанности.xlsx": 1,
        "4 Паспорта проектов": 8,
        "5 Принятые документы": 3,
        "6 Протоколы": 1,
        "7 Файлы голосований": 10,
    }
    summary = files.pop("1 Справка.docx")
    assert sum("word/media/" in name for name in ZipFile(BytesIO(summary)).namelist()) == 2
    text = docx_text(summary)
    for expected in ("не официальная форма", "Ассоциация (решение № 4", *formalisation.COUNCIL):
        assert expected in text
    for content in files.values():
        assert sha256(content).hexdigest() in text
    strategy = files["5 Принятые документы/Стратегия кластера, редакция 2.docx"]
    assert "составляет 50 тыс." in docx_text(strategy)
    assert sha256(strategy).hexdigest() in files["7 Файлы голосований/ballot-7.json"].decode()
    assert_docx_matches_reference(files["6 Протоколы/2016-07-05 Протокол № 1.docx"])

    exported = export_dossier(cluster.settings, tmp_path / "dossier.zip", lambda *_: None)
    assert (exported.file_count, exported.missing) == (len(files) + 1, [])
    assert verify_journal(cluster.settings) == []


async def play_2016(cluster: World) -> bytes:
    """Play the year and return the dossier."""
    query = "SELECT status, COUNT(*) FROM organisations GROUP BY status ORDER BY status"
    assert await cluster.rows(query) == [("observes", 3), ("votes", 20)]
    await send_notice_and_rsvps(cluster)
    for ballot in MEETING_BALLOTS:
        await prepare_item_ballot(cluster, ballot)
    await check_in_attendees(cluster)
    for ballot in MEETING_BALLOTS:
        await vote_on_item(cluster, ballot)
        await check_item_result(cluster, ballot)
    minutes = await close_and_approve_minutes(cluster)
    await create_assembly_roadmap(cluster)
    await hold_first_round(cluster)
    await check_first_round_result(cluster)
    await hold_run_off(cluster)
    await formalisation.collect_links_and_projects(cluster)
    await check_september_roadmap(cluster)
    await formalisation.review_and_adopt_strategy(cluster)
    await formalisation.adopt_founding_documents(cluster)
    await formalisation.close_the_remaining_gaps(cluster)
    assert await read_minutes(cluster) == minutes
    return await formalisation.download_dossier(cluster)


async def send_notice_and_rsvps(world: World) -> None:
    await send_notice(world)
    await submit_rsvps(world)


async def send_notice(world: World) -> None:
    world.clock.current_time = novosibirsk_time("2016-06-21 10:00")
    await world.says(users.ORGANISER, "/meetings")
    await world.presses(users.ORGANISER, "Созвать собрание")
    await world.says(users.ORGANISER, TITLE, "05.07.2016 10:00")
    await world.presses(users.ORGANISER, "Очно и онлайн")
    await world.says(users.ORGANISER, PLACE, LINK, AGENDA)
    await world.presses(users.ORGANISER, "Созвать собрание")
    received = world.screen(members()[0].person)
    assert TITLE in received
    assert "5 июля 2016 г., вторник, 10:00 (НСК)" in received


async def submit_rsvps(world: World) -> None:
    world.clock.current_time = novosibirsk_time("2016-06-28 12:00")
    for member in members():
        rsvp = rsvp_of(member)
        if rsvp is not None:
            await world.presses(member.person, RSVP_LABELS[rsvp])
    rsvp_counts = Counter(rsvp_of(member) for member in members() if member.voting)
    assert rsvp_counts == {"in_person": 12, "online": 4, "declined": 2, None: 2}
    assert "Обещали участвовать: 16 из 20, для кворума нужно 10" in await _open_meeting_panel(world)


async def _open_meeting_panel(world: World) -> str:
    return await open_meeting_controls(world, label=TITLE[:30])


async def prepare_item_ballot(world: World, ballot: ReferenceBallot) -> None:
    await world.says(users.ORGANISER, "/ballots")
    await world.presses(users.ORGANISER, "Новое голосование")
    await world.says(
        users.ORGANISER,
        "Предложение",
        ballot.title,
        ballot.question,
        ballot.threshold_label,
        "На собрании",
    )
    minutes = (ballot.closes_at - ballot.opens_at).seconds // 60
    await world.presses(users.ORGANISER, f"{ballot.item}. ", f"{minutes} минут", "Поимённо")
    assert f"Вопрос {ballot.item} повестки" in world.screen(users.ORGANISER)


async def check_in_attendees(world: World) -> None:
    world.clock.current_time = novosibirsk_time("2016-07-05 09:30")
    await world.settle()
    await _open_meeting_panel(world)
    await world.presses(users.ORGANISER, "Открыть регистрацию")
    for member in members():
        if member.number not in ABSENT:
            button = "Я на связи" if member.number in ONLINE else "Я на месте"
            await world.presses(member.person, "Карточка собрания", button)
            world.clock.tick(minutes=1)
    roll = await world.presses(users.ORGANISER, "Обновить")
    assert "Зарегистрировано 16 из 20 участников с правом голоса (80 %). Кворум есть." in roll


async def vote_on_item(world: World, ballot: ReferenceBallot) -> None:
    expected = ballot.expected
    world.clock.current_time = ballot.opens_at
    await _open_meeting_panel(world)
    await world.presses(users.ORGANISER, "Другой пункт", f"{ballot.item}. ", "Голосовать")
    await _cast_votes(world, ballot.votes())
    panel = await _open_meeting_panel(world)
    assert f"Проголосовало {expected['votes_cast']}, на собрании присутствует 16 из 20" in panel


async def check_item_result(world: World, ballot: ReferenceBallot) -> None:
    expected = ballot.expected
    world.clock.current_time = ballot.closes_at
    world.clock.tick(seconds=1)
    await world.settle()
    for person in (members()[0].person, users.ORGANISER):
        result = world.screen(person)
        assert f"«{ballot.title}» завершено: решение принято" in result
        for choice, votes in expected["tallies"].items():
            label = "Воздержались" if choice == "abstain" else CHOICE_LABELS[choice]
            assert f"{label}: {votes}" in result
        took_part = f"{expected['participated']} из {expected['eligible']}"
        voted = f"проголосовало {expected['votes_cast']}"
        assert f"Присутствовало на собрании {took_part}, {voted}." in result
        assert f"нужно было {expected['votes_needed']}." in result
        assert f"(всего {expected['threshold_base']})" in result


async def _cast_votes(world: World, choices: dict[int, str]) -> None:
    persons = {member.number: member.person for member in members()}
    for number, choice in choices.items():
        await world.presses(persons[number], CHOICE_LABELS[choice], "Подтвердить голос")


async def close_and_approve_minutes(world: World) -> str:
    """Close the assembly, complete and approve the minutes, and return their text."""
    world.clock.current_time = novosibirsk_time("2016-07-05 12:30")
    await _open_meeting_panel(world)
    await world.presses(users.ORGANISER, "Закрыть собрание", "Да, закрыть собрание")
    draft = "".join(m["text"] for m in world.messages(users.ORGANISER)[-4:])
    for ballot in MEETING_BALLOTS:
        assert f"РЕШИЛИ: {ballot.question.rstrip('?')}.\n{ballot.vote_line}" in draft
    await enter_reference_minutes(world)
    await world.presses(users.ORGANISER, "Проект протокола", "Председатель и секретарь")
    await world.says(users.ORGANISER, "Первая А. А., генеральный директор\nСекретарёва О. И.")
    await world.presses(users.ORGANISER, "Утвердить протокол", "Да, утвердить")
    files = [m["document"] for m in world.messages(members()[0].person) if m.get("document")]
    assert_docx_matches_reference(world.telegram.find_file(files[-1]["file_id"]).content)
    minutes = await read_minutes(world)
    assert_text_matches_reference(minutes)
    return minutes


async def read_minutes(world: World) -> str:
    """Return the text of the minutes, joined from all the messages that carry it."""
    person = members()[0].person
    await world.says(person, "/meetings")
    await world.presses(person, TITLE[:30])
    before = len(world.messages(person))
    await world.presses(person, "Протокол")
    return "\n\n".join(m["text"] for m in world.messages(person)[before:])


async def create_assembly_roadmap(world: World) -> None:
    world.clock.current_time = novosibirsk_time("2016-07-05 13:00")
    await fill_roadmap_template(world)
    roadmap = await world.presses(users.ORGANISER, "Составить")
    assert "До официального оформления 178 дней: 30 декабря 2016 г." in roadmap
    assert "\n\n• № 4. Общее собрание потенциальных участников" in roadmap
    assert "Просрочено" not in roadmap
    await complete_milestone(world, HEAD, 4)


async def hold_first_round(world: World) -> None:
    world.clock.current_time = novosibirsk_time("2016-07-11 09:00")
    form = "Организационно-правовая форма"
    await world.says(users.ORGANISER, "/ballots")
    await world.presses(users.ORGANISER, "Новое голосование")
    await world.says(users.ORGANISER, form, "Большинство", "Сразу", "22.07.2016 18:00", "Поимённо")
    await world.presses(users.ORGANISER, "Открыть сейчас")
    await _cast_votes(world, LEGAL_FORM_BALLOT.votes())
    world.clock.current_time = novosibirsk_time("2016-07-20 11:00")
    await world.settle()
    roadmap = await world.says(METHODIST, "/roadmap")
    assert "\n• № 5. Опрос об организационно-правовой форме" in roadmap
    assert roadmap.index("№ 5.") < roadmap.index("№ 6.")
    assert "Просрочено" not in roadmap


async def check_first_round_result(world: World) -> None:
    world.clock.current_time = novosibirsk_time("2016-07-22 18:01")
    await world.settle()
    result = world.screen(members()[0].person)
    assert "Ассоциация: 8\nАНО: 6\nООО: 2" in result
    assert "Второй тур откроется 25 июля 2016 г., понедельник, 09:00 (НСК)" in result
    assert "закроется 29 июля 2016 г., пятница, 18:00 (НСК)" in result
    assert "рекомендательный" not in result, "nothing is decided yet"


async def hold_run_off(world: World) -> None:
    world.clock.current_time = novosibirsk_time("2016-07-25 09:00")
    assert world.clock.current_time.utcoffset() != novosibirsk_time("2016-07-22 18:00").utcoffset()
    await world.settle()
    await _cast_votes(world, LEGAL_FORM_BALLOT.votes(2))
    world.clock.current_time = novosibirsk_time("2016-07-29 18:01")
    await world.settle()
    head = members()[0].person
    result = world.screen(head)
    assert "Победил вариант: Ассоциация" in result
    assert "Ассоциация: 11\nАНО: 7\nВоздержались: 1" in result
    await world.says(head, "/ballots")
    register = await world.presses(head, "Решения")
    assert "• Организационно-правовая форма · № 4 · 29 июля 2016 г. · Рекомендовать" in register
    for number, ballot in enumerate(MEETING_BALLOTS, 1):
        topic = AGENDA.splitlines()[ballot.item - 1].partition(" — ")[0]
        assert f"{topic} · № {number} · 5 июля 2016 г." in register


async def check_september_roadmap(world: World) -> None:
    for person, number in ((METHODIST, 5), (METHODIST, 6), (HEAD, 7)):
        await complete_milestone(world, person, number)
    world.clock.current_time = novosibirsk_time("2016-09-10 11:00")
    await world.settle()
    roadmap = await world.says(METHODIST, "/roadmap")
    assert "Просрочено: 1" in roadmap
    assert "\n• № 9. Устав и пакет учредительных документов" in roadmap
    assert "№ 8. Проект программы (стратегии) развития кластера · 9 сентября 2016 г." in roadmap
    assert "просрочена" in roadmap
