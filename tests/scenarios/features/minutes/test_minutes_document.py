"""What the Word files of minutes say."""

from __future__ import annotations

import re
from collections.abc import Sequence

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.models import (
    Ballot,
    BallotKind,
    Bilingual,
    Dissent,
    Option,
    PaperCount,
    Procedure,
    Threshold,
    VotingTerms,
)
from bot.features.assembly.operations.ballots import add_next_round, open_ballot
from bot.features.assembly.operations.votes import enter_paper_count
from bot.framework.i18n import Language
from bot.framework.request import Request
from tests.support.labels import ru
from tests.support.samples import minutes as samples
from tests.support.samples.minutes import CHAIR, hold_meeting, name_of, vote_by_hands
from tests.support.steps import assembly as steps
from tests.support.steps.callbacks import press
from tests.support.steps.files import last_file
from tests.support.steps.minutes import (
    issue_minutes,
    open_minutes,
    person_id,
    read_minutes,
    sign_minutes,
)
from tests.support.steps.people import as_organiser
from tests.support.steps.records import file_names
from tests.support.users import ORGANISER
from tests.support.word_text import text_lines
from tests.support.world import World

ITEM = "1.\tО плане работы"
TWO_THIRDS = VotingTerms(threshold=Threshold.TWO_THIRDS)


@pytest.fixture(autouse=True)
async def members(world: World) -> None:
    await samples.add_members(world)


def lines_after(lines: list[str], heading: str, count: int) -> list[str]:
    start = lines.index(heading) + 1
    return lines[start : start + count]


async def test_show_of_hands_reads_like_a_secretarys_minutes(world: World) -> None:
    meeting = await samples.ordinary_meeting(world)
    world.clock.tick(minutes=25)
    await issue_minutes(world, meeting)
    lines = await read_minutes(world, meeting, CHAIR)

    assert lines[:12] == [
        "Медико-технологический кластер",
        "Общее собрание участников",
        "ПРОТОКОЛ",
        "Годовое собрание участников",
        "2 марта 2026 г.\t№ 1",
        "Время\t10:00–10:25 (НСК)",
        "Место\tНовосибирск, ул. Николаева, 12, Технопарк, зал 2",
        "Извещение\tнаправлено 02.03.2026, 10:00 (НСК)",
        f"Председатель\tДемидова Анна Павловна, директор {name_of(1)}",
        "Секретарь\tОльга Секретарёва",
        "Подсчёт голосов\tОльга Секретарёва",
        (
            "Присутствовали представители 7 из 8 организаций с правом голоса (приложение № 1). "
            "Для кворума требуется не менее 4. Кворум имеется."
        ),
    ]
    assert lines_after(lines, "2.\tО плане работы на 2026 год", 8) == [
        "Докладчик — Лугов Е. В.",
        "СЛУШАЛИ: Проект плана работы, разосланный участникам с извещением.",
        "ВЫСТУПИЛИ:",
        "Орлова М. И. предложила включить в план обучение по регистрации изделий.",
        "Ким Д. С. поддержал план с этим дополнением.",
        "ГОЛОСОВАЛИ: «за» — 6, «против» — 0, «воздержались» — 1. Решение принято.",
        "РЕШИЛИ:",
        "2.1.\tУтвердить план работы на 2026 год с учётом предложения Орловой М. И.",
    ]
    action = f"Подать заявку на стенд. Ответственный — {name_of(4)}, срок — 20 марта 2026 г."
    assert f"ПОРУЧИЛИ: {action}" in lines
    assert "Председатель\t\t\tДемидова Анна Павловна" in lines
    assert "Лугов Евгений Викторович\nДиректор\nДоверенность № 7 от 12.01.2026" in lines
    assert f"Отсутствовали: {name_of(8)}." in lines
    assert lines_after(lines, "Против", 2) == ["1", name_of(7)]
    assert not re.search(r"SHA|[0-9a-f]{16}|поднятой руке|единолично|\*", " ".join(lines))
    assert [line for line in lines if re.search(r"[0-9A-F]{4}-[0-9A-F]{4}", line)] == lines[-1:]


async def test_minutes_and_extract_read_in_english(world: World) -> None:
    meeting = await samples.ordinary_meeting(world)
    await issue_minutes(world, meeting)
    await sign_minutes(world, meeting, CHAIR)
    await world.presses(CHAIR, ru("minutes-files"), ru("minutes-in-en"))
    lines = text_lines(last_file(world, CHAIR))

    assert file_names(world, CHAIR) == ["Minutes No. 1 of 2026-03-02, signed.docx"]
    turnout = "7 of the 8 voting organisations were represented"
    assert f"{turnout} (Appendix 1). The quorum is 4. There was a quorum." in lines
    assert "VOTED: for – 7, against – 0, abstained – 0. Carried unanimously." in lines
    extract = text_lines(await samples.render(world, meeting, Language.EN, item=3))
    assert extract[2] == "EXTRACT FROM THE MINUTES"
    assert extract[4] == "2 March 2026\tNo. 1"
    assert f"{turnout}. The quorum is 4. There was a quorum." in extract
    assert "VOTED: for – 5, against – 1, abstained – 1. Carried." in extract
    signer = f"Демидова Анна Павловна, {samples.name_of(1)}"
    assert f"The minutes were signed in Veche on 2 March 2026 by {signer}." in extract


async def test_extract_has_one_item_under_its_own_number(world: World) -> None:
    meeting = await samples.ordinary_meeting(world)
    await issue_minutes(world, meeting)
    await world.presses(ORGANISER, ru("minutes-files"), "О размере")
    lines = text_lines(last_file(world, ORGANISER))

    assert "3.\tО размере членского взноса" in lines
    assert len([line for line in lines if line.startswith("РЕШИЛИ")]) == 1
    assert lines[-3:-1] == ["Протокол ещё не подписан.", "Выписка верна."]


async def test_draft_is_marked_and_is_only_for_those_who_run_the_meeting(world: World) -> None:
    meeting = await samples.ordinary_meeting(world)
    for account in (ORGANISER, CHAIR):
        assert "ПРОЕКТ ПРОТОКОЛА" in await read_minutes(world, meeting, account)
        assert file_names(world, account) == ["Проект протокола от 2026-03-02.docx"]

    member = CHAIR + 1
    assert "Принято единогласно" in await open_minutes(world, meeting, member)
    assert world.labels(member) == [ru("form-back")]
    await press(world, member, callbacks.GetMinutesFile(meeting.id, 0, Language.RU))
    assert file_names(world, member) == []


async def test_only_adopted_motions_are_resolutions(world: World) -> None:
    meeting = await samples.council_meeting(world)
    await issue_minutes(world, meeting)
    lines = await read_minutes(world, meeting)

    assert lines[1] == "Совет кластера"
    assert lines_after(lines, "1.\tО закупке томографа", 14) == [
        (
            "ГОЛОСОВАЛИ по предложению «Заменить „май“ на „июнь“»: «за» — 3, «против» — 1, "
            "«воздержались» — 0. Предложение принято."
        ),
        (
            "ГОЛОСОВАЛИ по предложению «Закупить томограф в июне»: «за» — 1, «против» — 2, "
            "«воздержались» — 1. Решение не принято."
        ),
        "2.\tО договоре аренды",
        (
            "ГОЛОСОВАЛИ по предложению «Арендовать зал за 500 000»: «за» — 4, «против» — 0, "
            "«воздержались» — 0. Голосование отменено. Причина: опечатка в сумме."
        ),
        "ГОЛОСОВАЛИ: «за» — 3, «против» — 0, «воздержались» — 0. Решение принято единогласно.",
        (
            f"К голосованию по этому вопросу не допускались: {name_of(4)}. "
            "Основание: сторона договора."
        ),
        "РЕШИЛИ:",
        "2.1.\tАрендовать зал за 50 000 рублей в год.",
        "3.\tО сайте кластера",
        "РЕШИЛИ (без голосования):",
        "3.1.\tПринять информацию к сведению.",
        "4.\tРазное",
        "Вопрос не рассматривался.",
        "Решения носят рекомендательный характер.",
    ]
    assert "3.\tО сайте кластера (включён или изменён после извещения)." in lines


async def test_minutes_explain_every_kind_of_result(world: World) -> None:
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

    expected = [
        (
            "ГОЛОСОВАЛИ по предложению «Принять устав»: «за» — 4, «против» — 2, "
            "«воздержались» — 0, не голосовали — 1. Для принятия решения требуется не менее двух "
            "третей голосов участвовавших, то есть не менее 5. Решение не принято."
        ),
        "ГОЛОСОВАЛИ открыто по вопросу: «Площадка»",
        *("Вариант", "Голосов", "Лад", "3", "Луч", "3", "Обь", "1"),
        *("Против всех", "0", "Воздержались", "0"),
        (
            "Для принятия решения требуется более половины голосов участвовавших, то есть не менее "
            "4. Ни один вариант не получил необходимого числа голосов. Во второй тур выходят "
            "варианты: Лад; Луч."
        ),
        "ГОЛОСОВАЛИ открыто по вопросу: «Проекты»",
        *("Место", "Вариант", "Первых предпочтений"),
        *("1", "Луч", "7", "2", "Лад", "0", "3", "Обь", "0"),
        (
            "«Воздержались» — 0. Места определены по методу Шульце, попарным сравнением вариантов. "
            "Решение принято."
        ),
        "РЕШИЛИ:",
        "1.1.\tПо вопросу «Проекты» установить очерёдность: 1) Луч; 2) Лад; 3) Обь.",
        (
            "ГОЛОСОВАЛИ тайно, бюллетенями, по предложению «Избрать директором: Орлова М. И.»: "
            "«за» — 5, «против» — 1, «воздержались» — 0. "
            "Выдано бюллетеней — 7, недействительных — 1. Решение принято."
        ),
        "РЕШИЛИ:",
        "1.2.\tИзбрать директором: Орлова М. И.",
    ]
    assert lines_after(await read_minutes(world, meeting), ITEM, len(expected)) == expected
    assert await samples.render(world, meeting, Language.EN)


async def test_meeting_without_a_quorum_resolves_nothing(world: World) -> None:
    meeting = await hold_meeting(world, present=3)
    await vote_by_hands(world, meeting, "Утвердить план", "+++")
    await samples.take_notes(world, meeting, 1, decided="Собраться в мае")
    await issue_minutes(world, meeting)
    text = " ".join(await read_minutes(world, meeting))

    assert "Кворум отсутствует." in text
    assert "Участвовали — 3, для кворума требуется не менее 4. Кворум отсутствует." in text
    assert "договорились: Собраться в мае. Кворум отсутствовал, поэтому" in text
    assert "РЕШИЛИ" not in text


async def test_absentee_vote_has_its_own_wording(world: World) -> None:
    meeting = await samples.absentee_vote(world)
    shown = await open_minutes(world, meeting)
    assert "обрани" not in shown.replace(ru("body-assembly"), "")
    lines = await read_minutes(world, meeting)
    text = " ".join(lines[2:])

    assert "Приём голосов\tс 02.03.2026, 10:00, по 09.03.2026, 10:00 (НСК)" in lines
    assert "В голосовании приняли участие 7 из 8 организаций" in text
    assert "2.1.\tПо вопросу «Где провести летний форум?» выбрать: Академпарк." in lines
    assert f"{name_of(7)}*" in text
    assert "подписи не требует" not in text
    assert "Секретарь\t\t\tОльга Секретарёва" in lines
    assert ru("minutes-doc-chair") not in text
    assert not re.search("обрани|рисутств|СЛУШАЛИ", text)


async def test_secret_election_names_no_votes(world: World) -> None:
    lines = await read_minutes(world, await samples.secret_election(world))

    winners = "; ".join(map(name_of, (1, 2, 3)))
    assert f"1.1.\tИзбрать совет кластера: {winners}." in lines
    assert "Результаты поимённого голосования" not in lines


async def test_secret_ballot_without_a_quorum_has_no_numbers(world: World) -> None:
    meeting = await samples.secret_election(world, voters=2)
    lines = await read_minutes(world, meeting)

    body = " ".join(lines[lines.index("ПОВЕСТКА ДНЯ") + 2 :])
    assert "Кворум отсутствует. Голосование не состоялось. Голоса не оглашаются." in body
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
    assert re.search(r"1\.1\. Принято.*\nВвести взнос\.", shown)
    assert "\nСнизить вдвое (поправка" in shown
    text = " ".join(await read_minutes(world, meeting))
    assert text.index("по предложению «Снизить вдвое»") < text.index("1.1.\tВвести взнос.")


async def test_election_has_its_rounds_and_a_clause_for_each(world: World) -> None:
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
    assert "1.1. Принято тайным голосованием\nИзбрать совет: Лад." in shown
    assert "1.2. Принято тайным голосованием\nИзбрать совет: Обь." in shown

    header = ("№", "Вариант", "Голосов", "Выбран")
    needed = (
        "«Против всех» — 0, «воздержались» — 0. Для принятия решения требуется более половины "
        "голосов участвовавших, то есть не менее 4."
    )
    expected = [
        "Первый тур.",
        (
            "ГОЛОСОВАЛИ тайно, бюллетенями, по вопросу: «Избрать совет». Мест — 2, вариантов — 3, "
            "голосовавших — 7. Выдано бюллетеней — 7, недействительных — 0."
        ),
        *header,
        *("1", "Лад", "6", "да"),
        *("2", "Луч", "4", "следующий тур"),
        *("3", "Обь", "4", "следующий тур"),
        f"{needed} Поровну голосов получили: Луч; Обь. Незаполненных мест — 1.",
        "РЕШИЛИ:",
        "1.1.\tИзбрать совет: Лад.",
        "Второй тур.",
        (
            "ГОЛОСОВАЛИ тайно, бюллетенями, по вопросу: «Избрать совет». Мест — 1, вариантов — 2, "
            "голосовавших — 7. Выдано бюллетеней — 7, недействительных — 1."
        ),
        *header,
        *("1", "Обь", "5", "да"),
        *("2", "Луч", "1", "нет"),
        f"{needed} Заполнены все места.",
        "РЕШИЛИ:",
        "1.2.\tИзбрать совет: Обь.",
    ]
    assert lines_after(await read_minutes(world, meeting), ITEM, len(expected)) == expected


async def test_vote_that_a_latecomer_missed_says_so(world: World) -> None:
    meeting = await hold_meeting(world, present=5)
    await vote_by_hands(world, meeting, "Утвердить план", "+++++")
    await steps.check_in(world, meeting, [6])
    await vote_by_hands(world, meeting, "Утвердить смету", "++++++")
    await issue_minutes(world, meeting)
    lines = await read_minutes(world, meeting)

    note = f"Из участников заседания во время этого голосования отсутствовали: {name_of(6)}."
    assert lines_after(lines, ITEM, 4)[1:] == [note, "РЕШИЛИ:", "1.1.\tУтвердить план."]
    assert lines.count(note) == 1


async def test_absentee_minutes_name_the_question_without_a_quorum(world: World) -> None:
    vote = await steps.add_meeting(world, "План", "Смета", is_remote=True)
    for item, voters in ((1, range(1, 6)), (2, [1])):
        ballot = await steps.add_ballot(world, vote, item=item)
        await steps.enter_hands(world, ballot, dict.fromkeys(voters, "for"))
    await samples.close(world, vote)

    assert "по всем вопросам, кроме вопроса № 2." in " ".join(await read_minutes(world, vote))


async def vote_on_legal_form(world: World, choices: Sequence[str], **fields: object) -> Ballot:
    """Hold an absentee vote on the legal form, and issue its minutes if they are not automatic."""
    words = Bilingual("Создать ассоциацию.", "To create an association.")
    options = (
        Option("association", "Ассоциация", resolution=words),
        Option("existing_organisation", "Действующая организация"),
        Option("ooo", "ООО"),
        Option("fund", "Фонд"),
    )
    if "previous_id" in fields:  # a run-off has only the two leaders
        options = options[:2]
    vote = await steps.add_meeting(world, "Форма", is_remote=True)
    ballot = await steps.add_ballot(
        world, vote, "Какую форму выбрать?", kind=BallotKind.CHOICE, options=options, **fields
    )
    for number, choice in enumerate(choices):
        await steps.cast_vote(world, ballot, CHAIR + number, choice)
    await samples.close(world, vote)
    if not await world.rows(f"SELECT 1 FROM minutes WHERE meeting_id = {vote.id}"):
        await issue_minutes(world, vote)
    return ballot


async def read_minutes_of(world: World, ballot: Ballot) -> list[str]:
    vote = await as_organiser(world, lambda request: request.store.meetings.get(ballot.meeting_id))
    return await read_minutes(world, vote)


async def test_second_round_on_the_legal_form_reads_as_a_decision(world: World) -> None:
    first = await vote_on_legal_form(world, "AABBC")
    assert "РЕШИЛИ:" not in await read_minutes_of(world, first)
    second = await vote_on_legal_form(world, "BAAA", previous_id=first.id)
    lines = await read_minutes_of(world, second)

    expected = [
        "1.\tОб организационно-правовой форме специализированной организации кластера.",
        "Второй тур. Итоги первого тура — в протоколе № 1 от 9 марта 2026 г.",
        "ГОЛОСОВАЛИ по вопросу: «Какую форму выбрать?»",
        *("Вариант", "Голосов", "Ассоциация", "3", "Действующая организация", "1"),
        *("Против всех", "0", "Воздержались", "0"),
        (
            "Для принятия решения требуется более половины голосов участвовавших, то есть не менее "
            "3. Решение принято."
        ),
        "РЕШИЛИ:",
        "1.1.\tСоздать ассоциацию.",
        (
            "Решение носит рекомендательный характер. Оно не заменяет решения об учреждении "
            "юридического лица, которое учредители принимают отдельно и единогласно (статья 50.1 "
            "Гражданского кодекса Российской Федерации)."
        ),
        "Приложение: список участников и результаты поимённого голосования.",
    ]
    assert lines_after(lines, "ПОВЕСТКА ДНЯ", len(expected)) == expected
    assert lines_after(lines, name_of(1), 3) == [
        "Демидова Анна Павловна\nДиректор",
        "Действующая организация",
        "10.03.2026",
    ]


@pytest.mark.parametrize(
    ("choices", "sentence"),
    [
        ("BBBA", "Решение носит рекомендательный характер. Приложение"),
        (["against_all"] * 3 + ["A"], "Большинство голосов подано против всех вариантов."),
        (["abstain"] * 3 + ["A"], "необходимого числа голосов. Решение не принято."),
        ("ABCD", "Голоса разделились поровну. Решение не принято."),
        ("AA", "Кворум отсутствует. Голосование не состоялось."),
    ],
)
async def test_legal_form_vote_that_founds_nothing(
    world: World, choices: Sequence[str], sentence: str
) -> None:
    text = " ".join(await read_minutes_of(world, await vote_on_legal_form(world, choices)))
    assert sentence in text
    assert "50.1" not in text


async def test_dissent_to_a_typed_resolution_follows_it(world: World) -> None:
    meeting = await hold_meeting(world)
    await samples.take_notes(world, meeting, 1, decided="Ввести взнос")
    author_id = await person_id(world, CHAIR)

    def object_to_it(request: Request) -> None:
        [item] = request.store.agenda.list_for(meeting.id)
        dissent = Dissent(None, 1, name_of(1), "Дорого.", author_id, False, request.now, item.id)
        request.store.dissents.save(dissent)

    await as_organiser(world, object_to_it)
    await issue_minutes(world, meeting)

    assert lines_after(await read_minutes(world, meeting), ITEM, 3) == [
        "РЕШИЛИ (без голосования):",
        "1.1.\tВвести взнос.",
        f"Особое мнение ({name_of(1)}): «Дорого».",
    ]


async def test_options_without_votes_share_a_row(world: World) -> None:
    lines = await read_minutes_of(world, await vote_on_legal_form(world, "BAAA"))
    assert lines_after(lines, "ООО; Фонд", 1) == ["по 0"]
