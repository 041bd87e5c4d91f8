"""What the Word files of minutes say."""

from __future__ import annotations

import re

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.models import BallotKind, PaperCount, Procedure, Threshold, VotingTerms
from bot.features.assembly.operations.ballots import add_next_round, open_ballot
from bot.features.assembly.operations.votes import enter_paper_count
from bot.framework.i18n import Language
from bot.framework.request import Request
from tests.support.labels import ru
from tests.support.samples import minutes as samples
from tests.support.samples.minutes import CHAIR, hold_meeting, name_of, vote_by_hands
from tests.support.steps import assembly as steps
from tests.support.steps.callbacks import press
from tests.support.steps.documents import last_file
from tests.support.steps.minutes import issue_minutes, open_minutes, read_minutes, sign_minutes
from tests.support.steps.people import as_organiser
from tests.support.steps.records import file_names
from tests.support.users import ORGANISER
from tests.support.word_text import text_lines
from tests.support.world import World

TWO_THIRDS = VotingTerms(threshold=Threshold.TWO_THIRDS)


@pytest.fixture(autouse=True)
async def members(world: World) -> None:
    await samples.add_members(world)


def lines_after(lines: list[str], heading: str, count: int) -> list[str]:
    start = lines.index(heading) + 1
    return lines[start : start + count]


async def test_show_of_hands_reads_like_a_secretarys_minutes(world: World) -> None:
    meeting = await samples.ordinary_meeting(world)
    await issue_minutes(world, meeting)
    lines = await read_minutes(world, meeting, CHAIR)

    assert lines[:10] == [
        "Медико-технологический кластер",
        "Общее собрание участников",
        "ПРОТОКОЛ № 1",
        "Годовое собрание участников",
        "Дата и время\t2 марта 2026 г., 10:00–12:00 (НСК)",
        "Место проведения\tНовосибирск, ул. Николаева, 12, Технопарк, зал 2",
        f"Председатель\tДемидова Анна Павловна, директор {name_of(1)}",
        "Секретарь\tОльга Секретарёва",
        "Подсчёт голосов\tОльга Секретарёва",
        (
            "Присутствовали представители 7 из 8 организаций с правом голоса (приложение № 1). "
            "Кворум имеется."
        ),
    ]
    assert lines_after(lines, "О плане работы на 2026 год", 6) == [
        (
            "СЛУШАЛИ: Проект плана работы, разосланный участникам с извещением. "
            "Докладчик — Лугов Е. В."
        ),
        "ВЫСТУПИЛИ:",
        "Орлова М. И. предложила включить в план обучение по регистрации изделий.",
        "Ким Д. С. поддержал план с этим дополнением.",
        "РЕШИЛИ: Утвердить план работы на 2026 год с учётом предложения Орловой М. И.",
        "Голосовали: «за» — 6, «против» — 0, «воздержались» — 1. Решение принято.",
    ]
    action = f"Подать заявку на стенд. Ответственный — {name_of(4)}, срок — 20 марта 2026 г."
    assert f"ПОРУЧИЛИ: {action}" in lines
    assert "Председатель\t\t\tДемидова А. П." in lines
    assert "доверенность № 7 от 12 января 2026 г." in lines
    assert f"Отсутствовали: {name_of(8)}." in lines
    assert lines_after(lines, "«против»", 2) == ["1", name_of(7)]
    assert not re.search(r"SHA|[0-9a-f]{16}|поднятой руке|единолично|\*", " ".join(lines))
    assert [line for line in lines if re.search(r"[0-9A-F]{4}-[0-9A-F]{4}", line)] == lines[-1:]


async def test_minutes_and_extract_read_in_english(world: World) -> None:
    meeting = await samples.ordinary_meeting(world)
    await issue_minutes(world, meeting)
    await sign_minutes(world, meeting, CHAIR)
    await world.presses(CHAIR, ru("minutes-files"), ru("minutes-in-en"))
    lines = text_lines(last_file(world, CHAIR))

    assert file_names(world, CHAIR) == ["Minutes No. 1 of 2026-03-02.docx"]
    turnout = "7 of the 8 voting organisations were represented"
    assert f"{turnout} (Appendix 1). There was a quorum." in lines
    assert "Votes: for – 7, against – 0, abstained – 0. Carried unanimously." in lines
    extract = text_lines(await samples.render(world, meeting, Language.EN, item=3))
    assert extract[2] == "EXTRACT FROM MINUTES No. 1"
    assert f"{turnout}. There was a quorum." in extract
    assert "Votes: for – 5, against – 1, abstained – 1. Carried." in extract
    assert "The minutes were signed in Veche by Демидова Анна Павловна on 2 March 2026." in extract


async def test_extract_has_one_item_under_its_own_number(world: World) -> None:
    meeting = await samples.ordinary_meeting(world)
    await issue_minutes(world, meeting)
    await world.presses(ORGANISER, ru("minutes-files"), "3. О размере")
    lines = text_lines(last_file(world, ORGANISER))

    assert "3. О размере членского взноса" in lines
    assert len([line for line in lines if line.startswith("РЕШИЛИ")]) == 1
    assert lines[-3:-1] == ["Протокол ещё не подписан.", "Выписка верна."]


async def test_draft_is_marked_and_is_only_for_those_who_run_the_meeting(world: World) -> None:
    meeting = await samples.ordinary_meeting(world)
    for account in (ORGANISER, CHAIR):
        assert "ПРОЕКТ ПРОТОКОЛА" in await read_minutes(world, meeting, account)
        assert file_names(world, account) == ["Проект протокола от 2026-03-02.docx"]

    member = CHAIR + 1
    assert "«за» — 7" in await open_minutes(world, meeting, member)
    assert world.labels(member) == [ru("form-back")]
    await press(world, member, callbacks.GetMinutesFile(meeting.id, 0, Language.RU))
    assert file_names(world, member) == []


async def test_only_adopted_motions_are_resolutions(world: World) -> None:
    meeting = await samples.council_meeting(world)
    await issue_minutes(world, meeting)
    lines = await read_minutes(world, meeting)

    assert lines[1] == "Совет кластера"
    assert lines_after(lines, "О закупке томографа", 15) == [
        "ПРЕДЛОЖЕНО: Заменить «май» на «июнь».",
        "Голосовали: «за» — 3, «против» — 1, «воздержались» — 0. Предложение принято.",
        "ПРЕДЛОЖЕНО: Закупить томограф в июне.",
        "Голосовали: «за» — 1, «против» — 2, «воздержались» — 1. Решение не принято.",
        "О договоре аренды",
        "ПРЕДЛОЖЕНО: Арендовать зал за 500 000.",
        (
            "Голосовали: «за» — 4, «против» — 0, «воздержались» — 0. Голосование отменено. "
            "Причина: опечатка в сумме."
        ),
        "РЕШИЛИ: Арендовать зал за 50 000 рублей в год.",
        "Голосовали: «за» — 3, «против» — 0, «воздержались» — 0. Решение принято единогласно.",
        (
            f"К голосованию по этому вопросу не допускались: {name_of(4)}. "
            "Основание: сторона договора."
        ),
        "О сайте кластера",
        "РЕШИЛИ: Принять информацию к сведению.",
        "Разное",
        "Вопрос не рассматривался.",
        "Решения носят рекомендательный характер.",
    ]
    assert "О сайте кластера (включён в повестку дополнительно)." in lines


async def test_line_of_numbers_explains_every_kind_of_result(world: World) -> None:
    meeting = await hold_meeting(world)
    three = {"options": steps.options("Лад", "Луч", "Обь")}
    await vote_by_hands(world, meeting, "Принять устав", "++++--", terms=TWO_THIRDS)
    await vote_by_hands(world, meeting, "Площадка", "AAABBBC", kind=BallotKind.CHOICE, **three)
    ranking = await steps.add_ballot(
        world, meeting, "Проекты", kind=BallotKind.RANKING, seats=0, max_marks=3, **three
    )
    await steps.enter_hands(world, ranking, dict.fromkeys(range(1, 8), "BAC"))
    await steps.close_ballot(world, ranking)
    paper = await steps.add_ballot(
        world,
        meeting,
        "Избрать директором",
        kind=BallotKind.CHOICE,
        procedure=Procedure.PAPER,
        options=steps.options("Орлова М. И."),
    )
    count = PaperCount(issued=7, invalid=1, totals={"for": 5, "against": 1})
    await as_organiser(world, lambda request: enter_paper_count(request, paper, count))
    await issue_minutes(world, meeting)

    assert lines_after(await read_minutes(world, meeting), "О плане работы", 8) == [
        "ПРЕДЛОЖЕНО: Принять устав.",
        (
            "Голосовали: «за» — 4, «против» — 2, «воздержались» — 0, не голосовали — 1. "
            "Решение не принято (требовалось голосов: 5)."
        ),
        "ПРЕДЛОЖЕНО: Площадка.",
        (
            "Голосовали: Лад — 3; Луч — 3; Обь — 1; «против всех» — 0; «воздержались» — 0. "
            "Необходимого большинства нет; во второй тур выходят: Лад; Луч."
        ),
        "РЕШИЛИ: По вопросу «Проекты» установить очерёдность: 1) Луч; 2) Лад; 3) Обь.",
        (
            "Голосовали (первые предпочтения): Луч — 7; Лад — 0; Обь — 0; «воздержались» — 0. "
            "Решение принято; места определены методом Шульце."
        ),
        "РЕШИЛИ: Избрать директором: Орлова М. И.",
        (
            "Голосовали тайно, бюллетенями (выдано — 7, недействительных — 1): "
            "«за» — 5, «против» — 1, «воздержались» — 0. Решение принято."
        ),
    ]
    assert await samples.render(world, meeting, Language.EN)


async def test_meeting_without_a_quorum_resolves_nothing(world: World) -> None:
    meeting = await hold_meeting(world, present=3)
    await vote_by_hands(world, meeting, "Утвердить план", "+++")
    await issue_minutes(world, meeting)
    text = " ".join(await read_minutes(world, meeting))

    assert "Кворум отсутствует." in text
    assert "нет кворума (участвовали 3, требовалось 4)" in text
    assert "РЕШИЛИ" not in text


async def test_absentee_vote_has_its_own_wording(world: World) -> None:
    meeting = await samples.absentee_vote(world)
    assert "обрани" not in await open_minutes(world, meeting)
    lines = await read_minutes(world, meeting)
    text = " ".join(lines[2:])

    assert "Срок голосования\tс 2 марта 2026 г., 10:00, по 9 марта 2026 г., 10:00 (НСК)" in lines
    assert "В голосовании приняли участие 7 из 8 организаций" in text
    assert "РЕШИЛИ: По вопросу «Где провести летний форум?» выбрать: Академпарк." in lines
    assert f"{name_of(7)}*" in text
    assert "подписи не требует" in text
    assert not re.search("обрани|рисутств|СЛУШАЛИ", text)


async def test_secret_election_names_no_votes(world: World) -> None:
    lines = await read_minutes(world, await samples.secret_election(world))

    winners = "; ".join(map(name_of, (1, 2, 3)))
    assert f"РЕШИЛИ: Избрать совет кластера: {winners}." in lines
    assert "Результаты поимённого голосования" not in lines


async def test_secret_ballot_without_a_quorum_has_no_numbers(world: World) -> None:
    meeting = await samples.secret_election(world, voters=2)
    lines = await read_minutes(world, meeting)

    body = " ".join(lines[lines.index("По вопросу 1") + 1 :])
    assert "Тайное голосование не состоялось: нет кворума." in body
    assert not re.search(r"\d", body)
    assert "Лугов" not in " ".join(lines)


@pytest.mark.parametrize("pause_minutes", [0, 1])
async def test_amendment_is_printed_before_its_motion(world: World, pause_minutes: int) -> None:
    meeting = await hold_meeting(world)
    motion = await steps.add_ballot(world, meeting, "Ввести взнос")
    world.clock.tick(minutes=pause_minutes)
    await vote_by_hands(world, meeting, "Снизить вдвое", "+++++++", is_procedural=True)
    world.clock.tick(minutes=pause_minutes)
    await steps.enter_hands(world, motion, dict.fromkeys(range(1, 8), "for"))
    await steps.close_ballot(world, motion)

    shown = await issue_minutes(world, meeting)
    assert "1.1. Ввести взнос." in shown
    assert "• Снизить вдвое (поправка" in shown
    lines = await read_minutes(world, meeting)
    assert lines.index("ПРЕДЛОЖЕНО: Снизить вдвое.") < lines.index("РЕШИЛИ: Ввести взнос.")


async def test_election_has_its_rounds_and_ends_with_all_the_elected(world: World) -> None:
    meeting = await hold_meeting(world)
    first = await steps.add_ballot(
        world,
        meeting,
        "Избрать совет",
        kind=BallotKind.CHOICE,
        procedure=Procedure.PAPER,
        options=steps.options("Лад", "Луч", "Обь"),
        seats=2,
        max_marks=2,
    )

    def hold_both_rounds(request: Request) -> None:
        tied = enter_paper_count(request, first, PaperCount(7, 0, {"A": 6, "B": 4, "C": 4}))
        second = open_ballot(request, add_next_round(request, tied))
        enter_paper_count(request, second, PaperCount(7, 1, {"A": 1, "B": 5}))

    await as_organiser(world, hold_both_rounds)
    shown = await issue_minutes(world, meeting)
    assert "1.1. Избрать совет: Лад." in shown
    assert "1.2. Избрать совет: Обь." in shown

    assert lines_after(await read_minutes(world, meeting), "О плане работы", 4) == [
        "ПРЕДЛОЖЕНО: Избрать совет.",
        (
            "Первый тур. Число мест — 2. Голосовали тайно, бюллетенями (выдано — 7, "
            "недействительных — 0): Лад — 6; Луч — 4; Обь — 4; «против всех» — 0; "
            "«воздержались» — 0. Голоса разделились поровну, нужен следующий тур: Луч; Обь. "
            "Прошли в этом туре: Лад."
        ),
        (
            "Второй тур. Число мест — 1. Голосовали тайно, бюллетенями (выдано — 7, "
            "недействительных — 1): Обь — 5; Луч — 1; «против всех» — 0; «воздержались» — 0. "
            "Решение принято. Прошли в этом туре: Обь."
        ),
        "РЕШИЛИ: Избрать совет: Лад; Обь.",
    ]


async def test_vote_that_a_latecomer_missed_says_so(world: World) -> None:
    meeting = await hold_meeting(world, present=5)
    await vote_by_hands(world, meeting, "Утвердить план", "+++++")
    await steps.check_in(world, meeting, [6])
    await vote_by_hands(world, meeting, "Утвердить смету", "++++++")
    await issue_minutes(world, meeting)
    lines = await read_minutes(world, meeting)

    note = f"Из участников заседания во время этого голосования отсутствовали: {name_of(6)}."
    assert lines_after(lines, "РЕШИЛИ: Утвердить план.", 2)[1] == note
    assert lines.count(note) == 1


async def test_absentee_minutes_name_the_question_without_a_quorum(world: World) -> None:
    vote = await steps.add_meeting(world, "План", "Смета", is_remote=True)
    for item, voters in ((1, range(1, 6)), (2, [1])):
        ballot = await steps.add_ballot(world, vote, item=item)
        await steps.enter_hands(world, ballot, dict.fromkeys(voters, "for"))
    await samples.close(world, vote)

    assert "по всем вопросам, кроме вопроса № 2." in " ".join(await read_minutes(world, vote))
