"""A hall meeting, a council, an absentee vote and a secret election, ready for minutes."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

from bot.features.assembly.models import Ballot, BallotKind, Meeting, Procedure
from bot.features.assembly.operations import attendance
from bot.features.assembly.operations.ballots import cancel_ballot
from bot.features.assembly.operations.meetings import close_meeting
from bot.features.assembly.operations.roll import fix_roll, list_seats
from bot.features.minutes import files
from bot.features.minutes.services import issue_automatically
from bot.features.roadmap.models import ActionItem
from bot.features.roadmap.services import create
from bot.framework.i18n import Language
from bot.framework.request import Request
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps import assembly as steps
from tests.support.steps.minutes import person_id
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.world import World

CHAIR = VOTER_BASE + 1
NAMES = (
    "Демидова Анна Павловна",
    "Лугов Евгений Викторович",
    "Орлова Мария Игоревна",
    "Ким Денис Сергеевич",
    "Полевая Вера Семёновна",
    "Садовый Илья Андреевич",
    "Ершов Павел Олегович",
    "Белова Нина Юрьевна",
)
IDS = range(1, len(NAMES) + 1)
"""Of the organisations, whose representatives have the accounts `VOTER_BASE + id`."""


@cached_step
async def add_members(world: World) -> None:
    """Add eight voters. The representative of the second has a power of attorney."""
    for number, name in zip(IDS, NAMES, strict=True):
        await add_voters(world, number, until=date(2026, 12, 31) if number == 2 else None)
        id_ = await person_id(world, VOTER_BASE + number)
        await as_organiser(world, lambda r, id_=id_, name=name: r.store.people.rename(id_, name))


def name_of(organisation_id: int) -> str:
    return users.participant(organisation_id).short_name


async def hold_meeting(world: World, *titles: str, present: int = 7, **fields: object) -> Meeting:
    """Add a meeting chaired by CHAIR, at which staff have entered the first organisations."""
    fields = {"chair_id": await person_id(world, CHAIR), **fields}
    meeting = await steps.add_meeting(world, *titles, **fields)

    def enter(request: Request) -> None:
        listings = request.store.listings.list_by_organisation()
        seats = [
            replace(seat, is_entered=True, attendee_id=listings[seat.organisation_id][0].person_id)
            for seat in list_seats(request, meeting)
            if seat.organisation_id <= present
        ]
        attendance.check_in(request, meeting, seats)

    await as_organiser(world, enter)
    return meeting


async def take_notes(world: World, meeting: Meeting, number: int, **fields: object) -> None:
    def save(request: Request) -> None:
        item = request.store.agenda.list_for(meeting.id)[number - 1]
        request.store.agenda.update(replace(item, **fields))
        fix_roll(request, meeting.id)

    await as_organiser(world, save)


async def vote_by_hands(
    world: World, meeting: Meeting, question: str, hands: str, **fields: object
) -> Ballot:
    """Count a ballot; `hands` has "+", "-", "0" or, for no hand, " " for each organisation."""
    choices = {"+": "for", "-": "against", "0": "abstain"}
    ballot = await steps.add_ballot(world, meeting, question, **fields)
    entered = {id_: choices.get(hand, hand) for id_, hand in enumerate(hands, 1) if hand != " "}
    await steps.enter_hands(world, ballot, entered)
    return await steps.close_ballot(world, ballot)


async def cancel(world: World, ballot: Ballot, reason: str) -> None:
    await as_organiser(world, lambda r: cancel_ballot(r, r.store.ballots.get(ballot.id), reason))


async def assign(world: World, meeting: Meeting, number: int, text: str, to: int | None) -> None:
    def save(request: Request) -> None:
        item_id = request.store.agenda.list_for(meeting.id)[number - 1].id
        due = date(2026, 3, 20)
        item = ActionItem(
            agenda_item_id=item_id,
            text=text,
            due=due,
            organisation_id=to,
            is_for_everybody=to is None,
        )
        create(request, item, is_published=False)

    await as_organiser(world, save)


async def ordinary_meeting(world: World) -> Meeting:
    """Four items with notes, each decided by a show of hands."""
    meeting = await hold_meeting(
        world,
        "Об итогах работы кластера в 2025 году",
        "О плане работы на 2026 год",
        "О размере членского взноса",
        "Об участии в выставке «Здравоохранение-2026»",
        title="Годовое собрание участников",
        place="Новосибирск, ул. Николаева, 12, Технопарк, зал 2",
    )
    notes = (
        {
            "speaker": "Демидова А. П.",
            "heard": "Отчёт о работе за год: выручка участников выросла на 12 %, запущены три "
            "совместных проекта, в кластер вступили две организации",
        },
        {
            "speaker": "Лугов Е. В.",
            "heard": "Проект плана работы, разосланный участникам с извещением",
            "spoke": "Орлова М. И. предложила включить в план обучение по регистрации изделий\n"
            "Ким Д. С. поддержал план с этим дополнением",
        },
        {"speaker": "Орлова М. И.", "spoke": "Ершов П. О. возразил против повышения взноса"},
        {"speaker": "Ким Д. С.", "heard": "Условия участия и смета коллективного стенда"},
    )
    motions = {
        "Утвердить отчёт о работе кластера за 2025 год": "+++++++",
        "Утвердить план работы на 2026 год с учётом предложения Орловой М. И.": "++++++0",
        "Установить членский взнос на 2026 год в размере 50 000 рублей": "+++++0-",
        "Принять участие в выставке с коллективным стендом": "+++++++",
    }
    for number, (question, hands) in enumerate(motions.items(), 1):
        await take_notes(world, meeting, number, **notes[number - 1])
        await vote_by_hands(world, meeting, question, hands, item=number)
    await assign(world, meeting, 4, "подать заявку на стенд", to=4)
    return meeting


async def council_meeting(world: World) -> Meeting:
    """An amendment, a rejected motion, a cancelled ballot, a late item and one never reached."""
    body_id = await steps.add_body(world, "Совет кластера", IDS[:5])
    meeting = await hold_meeting(
        world,
        "О закупке томографа",
        "О договоре аренды",
        "О сайте кластера",
        "Разное",
        title="Заседание совета",
        body_id=body_id,
        present=4,
    )
    await vote_by_hands(world, meeting, "Заменить «май» на «июнь»", "+++-", is_procedural=True)
    await vote_by_hands(world, meeting, "Закупить томограф в июне", "+--0")
    mistyped = await vote_by_hands(world, meeting, "Арендовать зал за 500 000", "++++", item=2)
    await cancel(world, mistyped, "опечатка в сумме")
    await vote_by_hands(
        world,
        meeting,
        "Арендовать зал за 50 000 рублей в год?",
        "+++",
        item=2,
        left_out_ids=(4,),
        left_out_reason="сторона договора",
    )
    await take_notes(world, meeting, 3, is_late=True, decided="Принять информацию к сведению")
    return meeting


async def close(world: World, meeting: Meeting) -> None:
    """Close an absentee vote as its deadline would."""

    def work(request: Request) -> None:
        issue_automatically(request, close_meeting(request, request.store.meetings.get(meeting.id)))

    world.clock.tick(days=8)
    await as_organiser(world, work)


async def absentee_vote(world: World) -> Meeting:
    """Two questions that the members' own votes decide."""
    questions = ("Утвердить смету на 2026 год", "Где провести летний форум?")
    meeting = await steps.add_meeting(world, *questions, is_remote=True, title="Смета и форум")
    motion = await steps.add_ballot(world, meeting, questions[0])
    places = steps.options("Академпарк", "Экспоцентр")
    choice = await steps.add_ballot(
        world, meeting, questions[1], item=2, kind=BallotKind.CHOICE, options=places
    )
    for number in IDS[:6]:
        await steps.cast_vote(
            world, motion, VOTER_BASE + number, "for" if number < 6 else "against"
        )
        await steps.cast_vote(world, choice, VOTER_BASE + number, "A" if number > 2 else "B")
    await steps.enter_hands(world, motion, {7: "for"})
    await close(world, meeting)
    return meeting


async def secret_election(world: World, *, voters: int = 7) -> Meeting:
    question = "Избрать совет кластера"
    meeting = await steps.add_meeting(world, question, is_remote=True, title="Выборы совета")
    ballot = await steps.add_ballot(
        world,
        meeting,
        question,
        kind=BallotKind.CHOICE,
        procedure=Procedure.SECRET,
        options=steps.options(*map(name_of, IDS[:4])),
        seats=3,
        max_marks=3,
    )
    marks = ("ABC", "ABC", "ABD", "ABC", "AC", "BCD", "against_all")
    for number, choice in enumerate(marks[:voters], 1):
        await steps.cast_vote(world, ballot, VOTER_BASE + number, choice)
    await close(world, meeting)
    return meeting


async def render(world: World, meeting: Meeting, language: Language, item: int = 0) -> bytes:
    """Return the Word file of the latest edition or, given an item's number, its extract."""

    def build(request: Request):
        edition = request.store.minutes.find_latest(meeting.id)
        if not item:
            return files.minutes_file(request, edition, language)
        item_id = request.store.agenda.list_for(meeting.id)[item - 1].id
        return files.extract_file(request, edition, item_id, language)

    return (await as_organiser(world, build)).render()
