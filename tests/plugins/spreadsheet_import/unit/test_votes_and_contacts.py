"""What a list says about votes is followed or asked about, and its contacts are not lost."""

from __future__ import annotations

import pytest

from bot.plugins.spreadsheet_import.models import NoteKind, StatusAnswer
from bot.plugins.spreadsheet_import.rules import Register, plan_import
from tests.plugins.spreadsheet_import.unit.test_doubtful_lists import to_plan, voters
from tests.plugins.spreadsheet_import.unit.test_spreadsheet_parser import (
    names,
    parse_lines,
    paste,
)

LAD = "ООО «Лад»"
YUG = "АО «Юг»"
PHONE = "+79131112233"
OTHER_PHONE = "+79134445566"


@pytest.mark.parametrize(
    ("heading", "first", "second"),
    [
        ("Статус", "действующий", "исключен"),
        ("Статус участника", "в силе", "на паузе"),
        ("Членство", "полное", "неполное"),
        ("Право голоса (да/нет)", "+", "-"),
        ("Status", "Active", "Resigned"),
        ("Membership type", "Gold", "Friend"),
    ],
)
def test_each_unknown_status_is_asked_about_once(heading: str, first: str, second: str) -> None:
    parsed = parse_lines(
        f"Название;{heading}", f"{LAD};{first}", f"АО «Обь»;{first.upper()}", f"{YUG};{second}"
    )
    plan = to_plan(parsed)
    asked = [(each.words, each.names) for each in plan.unanswered_statuses]
    assert asked == [(first, [LAD, "АО «Обь»"]), (second, [YUG])]
    assert voters(plan) == []

    one, other = (str(each.digest) for each in plan.status_questions)
    answers = {one: StatusAnswer.VOTE, other: StatusAnswer.LEAVE_OUT}
    plan = plan_import(parsed.entries, Register(), {}, {}, answers)
    assert [each.organisation.status for each in plan.new] == ["votes", "votes"]
    assert [row for row, _note in plan.skipped] == [4]


@pytest.mark.parametrize(
    ("text", "asked"),
    [
        (f"{LAD}\n{YUG}, наблюдатель", []),
        (f"{LAD}\n{YUG} (наблюдатель)", []),
        (f"{LAD}\n{YUG} - Observer", []),
        (f"{LAD}\n{YUG} — Ким Олег, без права голоса, kim@yug.ru", []),
        (f"{LAD}\n{YUG} — Ким Олег, исключен", ["исключен"]),
        (f"{LAD}\n{YUG}, kim@yug.ru, Resigned", ["Resigned"]),
        (f"{LAD}\tучастник\n{YUG}\tкандидат", ["кандидат"]),
        (f"Наблюдатели:\n{YUG}\nУчастники:\n{LAD}", ["Наблюдатели"]),
        (f"Название\tФИО\n{LAD}\tЛи Ян\nВыбывшие\t\n{YUG}\tКим Олег", ["Выбывшие"]),
        (f"Название\tФИО\n{LAD}\tЛи Ян\n{YUG} (наблюдатель)\tКим Олег", []),
        (f"Название\tПримечание\n{LAD}\tзвонить утром\n{YUG}\tвышло в мае", ["вышло в мае"]),
        (f"Название\tНаблюдатель\n{LAD}\tнет\n{YUG}\tда", ["Наблюдатель: да"]),
        (f"Название\tРоль\n{LAD}\tнаука\n{YUG}\tнаблюдатель", ["наблюдатель"]),
        (f"Название\tГолос\tСтатус\n{LAD}\tда\tв силе\n{YUG}\tда\tисключен", ["исключен"]),
    ],
)
def test_a_status_counts_wherever_it_stands(text: str, asked: list[str]) -> None:
    plan = to_plan(paste(text))
    assert sorted(each.organisation.name for each in plan.new) == [YUG, LAD]
    assert voters(plan) == [LAD]
    assert [each.words for each in plan.unanswered_statuses] == asked


def test_a_status_word_in_a_name_or_a_position_is_no_status() -> None:
    text = "Observer Media Ltd\nООО «Наблюдатель»\nAcme Ltd, Bob Ray, former CEO, b@acme.com"
    assert len(voters(to_plan(paste(text)))) == 3


def test_a_subheading_that_fills_its_row_is_asked_about() -> None:
    parsed = parse_lines("Название;ФИО;Почта", "Оптика;Оптика;Оптика", f"{LAD};Ли Ян;li@lad.ru")
    plan = to_plan(parsed)
    assert [(each.words, each.names) for each in plan.unanswered_statuses] == [("Оптика", [LAD])]
    assert [row.name for row in plan.doubtful_rows] == ["Оптика"]


@pytest.mark.parametrize(
    ("lines", "column", "expected"),
    [
        (("Название;Телефон;Сотовый", f"Лад;{PHONE};", f"Юг;;{OTHER_PHONE}"), "phone", OTHER_PHONE),
        (("Название;Телефон;Телефон 2", f"Юг;12;{OTHER_PHONE}"), "phone", OTHER_PHONE),
        (("Название;Почта;Запасная", "Лад;a@lad.ru;", "Юг;;b@yug.ru"), "email", "b@yug.ru"),
        ((f"{LAD};a@lad.ru;", f"{YUG};;b@yug.ru"), "email", "b@yug.ru"),
        (("Название;Почта;Почта 2", *["Лад;a@lad.ru;"] * 70, "Юг;;b@yug.ru"), "email", "b@yug.ru"),
        (("Название;Телефон;Факс", f"Лад;{PHONE};", f"Юг;;{OTHER_PHONE}"), "phone", None),
    ],
)
def test_a_further_column_of_contacts_stands_in(
    lines: tuple[str, ...], column: str, expected: str | None
) -> None:
    assert parse_lines(*lines).entries[-1].values.get(column) == expected


def test_the_director_is_listed_where_no_contact_person_is() -> None:
    parsed = parse_lines(
        "Название;Руководитель;Телефон;Контактное лицо;Телефон",
        f"Лад;Ким Олег;{PHONE};;",
        f"Юг;Ли Ян;{PHONE};Цой Анна;",
        f"Обь;Пак Иван;{PHONE};;{OTHER_PHONE}",
    )
    people = [(each.values["name"], each.values.get("phone")) for each in parsed.entries]
    assert people == [("Ким Олег", PHONE), ("Цой Анна", None), ("Пак Иван", PHONE)]
    assert parsed.entries[-1].notes[-1].values["cell"] == OTHER_PHONE
    assert [note.key for note in parsed.left_out] == [NoteKind.OTHER_PEOPLE]


def test_no_column_is_called_left_out_if_all_its_people_are_listed() -> None:
    parsed = parse_lines("Название;Директор;Контактное лицо", "Лад;Ким Олег;", "Юг;;Цой Анна")
    assert names(parsed) == ["Лад", "Юг"]
    assert [each.values["name"] for each in parsed.entries] == ["Ким Олег", "Цой Анна"]
    assert not parsed.left_out


@pytest.mark.parametrize(
    ("lines", "asked"),
    [
        (("Название;Статус", f"{LAD};участник", f"{YUG};"), ["Статус: —"]),
        (("Name;Voting", f"{LAD};Yes", f"{YUG};"), ["Voting: —"]),
        (("Название;Статус;ФИО", f"{LAD};участник;Ли Ян", f"{LAD};;Ким Олег"), []),
        (("Название;Статус", f"{LAD};"), []),
    ],
)
def test_a_blank_status_among_filled_ones_is_asked_about(
    lines: tuple[str, ...], asked: list[str]
) -> None:
    plan = to_plan(parse_lines(*lines))
    assert [each.words for each in plan.unanswered_statuses] == asked
    assert voters(plan) == [LAD]


@pytest.mark.parametrize(
    ("text", "asked"),
    [
        (f"Организация Статус\n{LAD} участник\n{YUG} исключен", ["исключен"]),
        (f"Организация Статус\n{LAD} участник\n{YUG}", ["Статус: —"]),
        (
            f"Организация Статус Почта\n{LAD} участник a@lad.ru\n{YUG} на паузе b@yug.ru",
            ["на паузе"],
        ),
        (f"Company Status Email\n{LAD} Member a@lad.ru\n{YUG} Paused b@yug.ru", ["Paused"]),
        (
            f"Организация Право голоса Телефон\n{LAD} да {PHONE}\n{YUG} нет {OTHER_PHONE}",
            ["Право голоса: —"],
        ),
        (f"{LAD}\n{YUG} наблюдатель", []),
        (f"{LAD}\n{YUG} исключен b@yug.ru", ["исключен"]),
        (f"1. {LAD} — участник\n2. {YUG} — кандидат", ["кандидат"]),
    ],
)
def test_a_status_counts_in_lines_that_have_lost_their_tabs(text: str, asked: list[str]) -> None:
    plan = to_plan(paste(text))
    assert sorted(each.organisation.name for each in plan.new) == [YUG, LAD]
    assert voters(plan) == [LAD]
    assert [each.words for each in plan.unanswered_statuses] == asked


def test_a_telephone_after_a_status_is_kept() -> None:
    [entry] = paste(f"{YUG}, исключен 8 913 111-22-33").entries
    assert (entry.status_words, entry.values["phone"]) == ("исключен", PHONE)


def test_one_observer_does_not_make_the_other_lines_remarks_statuses() -> None:
    plan = to_plan(paste(f"{LAD} — оптика\nАО «Обь» — торговля\n{YUG}, наблюдатель"))
    assert [each.remarks for each in plan.unanswered_statuses] == [["оптика", "торговля"]]


def test_the_person_after_a_status_is_kept() -> None:
    text = f"Организация Статус Руководитель\n{YUG} на паузе Ким Олег Ильич"
    [entry] = paste(text).entries
    assert (entry.status_words, entry.values["name"]) == ("на паузе", "Ким Олег Ильич")


def test_a_first_name_of_two_headings_is_no_header() -> None:
    assert names(paste(f"Компания Статус\n{LAD}")) == ["Компания Статус", LAD]


@pytest.mark.parametrize(
    "line",
    [
        f"{YUG} — кандидат",
        f"{YUG} — ждём документы",
        f"{YUG} — Резерв",
        f"{YUG} — нет",
        f"{YUG} (ждём документы)",
        f"{YUG} в резерве",
        f"{YUG} — ждём решения директора",
        f"{YUG} — Ким Олег, в резерве",
        f"{YUG} — Ким Олег, директор (в резерве)",
        f"{YUG}, в резерве до 01-03, www.yug.ru",
        f"{YUG}\nКим Олег, kim@yug.ru, в резерве",
        f"Кандидаты:\n{YUG}",
        "АО Юг, в резерве",
        "Beta Ltd — on hold",
        "Beta Ltd - Under Review",
        "АО Юг — Заморожено",
        "Beta Ltd, Bob Ray, b@beta.com, awaiting approval",
        "Beta Ltd, Under Review, x@y.com",
        "Beta Ltd, Pending, x@y.com",
        f"{YUG}, Заморожено, {PHONE}",
        "Beta Ltd (Frozen), Bob Ray, b@beta.com",
        f"{YUG} (Ждём документы)",
        "ООО Бета в резерве",
        "ООО Бета ждёт решения",
        "ООО Сибирские приборы на рассмотрении",
        f"Исключен: {YUG}",
        f"Ожидают решения:\n{YUG}",
        f"Потенциальные участники\n{YUG}",
        "Still thinking:\nBeta Ltd",
        f"Резерв\n{YUG}",
        f"Думают о вступлении\n{YUG}",
        "Friends Of The Cluster\nBeta Ltd",
        f"Приглашённое {YUG}",
        "Former member Beta Ltd, b@beta.com",
        "Beta Ltd, Fees Overdue, b@beta.com",
        "ООО «Юг», Взносы Просрочены, b@yug.ru",
        f"Должники\n{YUG}",
        "Lapsed\nBeta Ltd",
    ],
)
def test_no_remark_gives_a_vote_unasked(line: str) -> None:
    plan = to_plan(paste(f"{LAD}\n{line}"))
    assert voters(plan) == [LAD]
    assert len(plan.unanswered_statuses) == 1


@pytest.mark.parametrize(
    ("text", "asked"),
    [
        (f"Производители:\n{LAD}\nВузы:\n{YUG}", []),
        (f"Список участников:\n{LAD}\nВузы:\n{YUG}", []),
        (f"Думают:\n{LAD}\nУчастники:\n{YUG}", ["Думают"]),
        (f"Название\tФИО\n{LAD}\tЛи Ян\nЖдут решения:\t\n{YUG}\tКим Олег", ["Ждут решения"]),
    ],
)
def test_only_an_unknown_subheading_is_asked_about(text: str, asked: list[str]) -> None:
    assert [each.words for each in to_plan(paste(text)).unanswered_statuses] == asked


def test_a_status_before_a_name_is_taken_out_of_it() -> None:
    plan = to_plan(paste(f"Участник {LAD}\nНаблюдатель — {YUG}"))
    assert [each.organisation.name for each in plan.new] == [LAD, YUG]
    assert voters(plan) == [LAD]


def test_a_remark_in_a_table_without_a_header_is_asked_about() -> None:
    assert voters(to_plan(paste(f"{LAD}\tЛи Ян\t\n{YUG}\tКим Олег\tв резерве"))) == [LAD]


@pytest.mark.parametrize(
    "line",
    [
        f"{YUG} (Томск)",
        f"{YUG}, г. Томск, ул. Ленина, 5",
        f"{YUG}, www.yug.ru, kim@yug, тел. 22-33",
        f"{YUG} — Ким Олег, директор по развитию, kim@yug.ru",
        f"{YUG} — Ким Олег, кандидат технических наук",
        "ФГБУ «НИИТО» им. Я. Л. Цивьяна",
        "Институт химии, биологии и физики",
        "ООО Тайный участник",
        "ООО Сибирские приборы",
        "ООО Центр новых технологий",
        "Торговое представительство в Сибири",
        "Новосибирский государственный университет (НГУ)",
        f"{YUG}, Нино Беридзе, beridze@yug.ru",
        f"{YUG}, Екатерина, {PHONE}",
        "Beta Ltd, Chidi Okafor, c.okafor@beta.com",
        f"Добавьте, пожалуйста:\n{YUG}",
    ],
)
def test_names_people_and_addresses_are_no_remarks(line: str) -> None:
    assert len(voters(to_plan(paste(line)))) == 1


@pytest.mark.parametrize("name", [YUG, "АО Юг", "Beta Ltd", "Beta Trading"])
@pytest.mark.parametrize(
    "end", [" участник", " (участник)", ", member", " — Участник", " кандидат", " (on hold)"]
)
def test_a_status_does_not_stay_in_a_name(name: str, end: str) -> None:
    assert names(paste(f"{LAD}\n{name}{end}")) == [LAD, name]


def test_one_answer_settles_the_descriptions_but_no_status_or_later_line() -> None:
    text = f"{LAD} — оптика\nАО «Обь» — торговля\nАО «Луч» — протезы\n{YUG} — кандидат"
    shared, own = to_plan(paste(text)).unanswered_statuses
    assert (shared.remarks, own.words) == (["оптика", "торговля", "протезы"], "кандидат")
    answers = {str(shared.digest): StatusAnswer.VOTE}
    assert len(voters(plan_import(paste(text).entries, Register(), {}, {}, answers))) == 3
    longer = paste(f"{text}\nАО «Яр» — в резерве")
    assert voters(plan_import(longer.entries, Register(), {}, {}, answers)) == []
