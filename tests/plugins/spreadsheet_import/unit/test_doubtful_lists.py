"""Lists in which a careless reading would merge strangers, invent voters or lose people."""

from __future__ import annotations

from itertools import permutations

import pytest

from bot.plugins.spreadsheet_import.models import Layout, NoteKind, ParsedList
from bot.plugins.spreadsheet_import.parser import parse_sheets
from bot.plugins.spreadsheet_import.rules import Plan, Register, plan_import
from tests.plugins.spreadsheet_import.unit.test_import_plan import people
from tests.plugins.spreadsheet_import.unit.test_spreadsheet_parser import (
    parse_lines,
    parse_rows,
    paste,
    row_parser,
)
from tests.unit.features.people.test_organisations import organisation
from tests.unit.features.people.test_sameness import find

KIM = "Ким Олег, kim@one.ru"
LI = "Ли Ян, li@two.ru"


def to_plan(parsed: ParsedList) -> Plan:
    return plan_import(parsed.entries, Register(), {})


def voters(plan: Plan) -> list[str]:
    return [each.organisation.name for each in plan.new if each.organisation.votes]


@pytest.mark.parametrize(
    "text",
    [
        "ООО «Дента»\nООО «Дента +»",
        f"ООО «Вектор» — {KIM}\nООО «Вектор» — {LI}",
        f"Городская больница — {KIM}\nГородская больница — {LI}",
        "Acme Ltd — Bob Ray, ray@acme.co.uk\nAcme Ltd — Ann Lee, lee@other.co.uk",
        "АО «НПП Луч»\nАО «ТД Луч»",
        f"ООО «Вектор» — {KIM}\nООО «ГК Вектор» — {LI}",
        f"Институт травматологии — {KIM}\nНИИТО — {LI}",
        f"ООО «Эйдос» — {KIM}\nООО «Эйдос-Медицина»",
        f"ООО «Эйдос» — {KIM}\nООО «Эйдос-Медицина» — Ким Олег, oleg@two.ru",
        f"ООО «Эйдос» — {KIM}\nООО «Эйдос-Медицина» — Ли Ян, kim@one.ru",
        f"ООО «Эйдос» — {KIM}, 8 913 111-22-33\nООО «Эйдос-Медицина» — {LI}, +79131112233",
    ],
)
def test_conflicting_rows_are_asked_about_and_not_merged(text: str) -> None:
    plan = to_plan(paste(text))
    assert [question.is_same for question in plan.sameness_questions] == [False]
    assert [each.organisation.status for each in plan.new] == ["votes", "observes"]


@pytest.mark.parametrize("other_person", [LI, "Ли Ян, li@one.ru"])
@pytest.mark.parametrize(
    "names",
    [
        ("КНИТУ", "КНИТУ-КАИ"),
        ("ООО «Эйдос»", "ООО «Эйдос-Медицина»"),
        (
            "ГАУЗ «Республиканская клиническая больница МЗ РТ»",
            "ГАУЗ «Детская республиканская клиническая больница МЗ РТ»",
        ),
        ("АО «НПО Сибирь»", "АО «ТД Сибирь»"),
        ("ООО «Альфа»", "ООО «Альфа+»"),
        ("Acme Ltd", "Acme Medical Ltd"),
    ],
)
def test_part_alike_rows_with_their_own_people_both_vote(
    names: tuple[str, str], other_person: str
) -> None:
    for one, other in permutations(names):
        entries = paste(f"{one} — {KIM}\n{other} — {other_person}").entries
        plan = plan_import(entries, Register(), {})
        assert voters(plan) == [one, other]
        assert plan.new[1].possible_duplicate_of is None
        [question] = plan.sameness_questions
        assert voters(plan_import(entries, Register(), {}, {str(question.digest): True})) == [one]


@pytest.mark.parametrize("first_line", ["", f"ООО «Эйдос-Медицина Урал» — {KIM}\n"])
def test_a_row_that_is_part_alike_with_a_participant_observes(first_line: str) -> None:
    entries = paste(f"{first_line}ООО «Эйдос-Медицина» — {LI}").entries
    plan = plan_import(entries, Register([organisation(1, "ООО «Эйдос»")]), {})
    assert plan.new[-1].organisation.status == "observes"
    assert plan.new[-1].possible_duplicate_of == 1


@pytest.mark.parametrize(
    ("one", "other", "count"),
    [
        ("Томск, Ленина 1", "Бердск, Ленина 1", 2),
        ("Новосибирская область, г. Обь", "Новосибирская область, г. Искитим", 2),
        ("г. Томск, Ленина 1", "634000, Томская обл., Томск, Мира 5", 1),
        ("Томск", "", 1),
    ],
)
def test_towns_tell_namesakes_apart(one: str, other: str, count: int) -> None:
    plan = to_plan(parse_rows(("Название", "Адрес"), ("ЦРБ", one), ("ЦРБ", other)))
    assert (len(plan.new), len(plan.sameness_questions)) == (count, count - 1)


@pytest.mark.parametrize(
    "rest",
    [
        "\nООО «Лад» — Ли Ян, li@one.ru",
        "\nООО «Лад» — Ли Ян, li@lab.one.com",
        "\nООО «Лад» — Ли Ян, li@mail.ru",
        "\nООО «Лад» — Ли Ян, 8 913 111-22-33",
        f"\n{LI}".replace("Ян", "Ян Петрович"),
        f"; {LI}",
    ],
)
def test_colleagues_raise_no_question(rest: str) -> None:
    plan = to_plan(paste(f"ООО «Лад» — {KIM}{rest}"))
    assert (len(plan.new), plan.new_people_count, plan.sameness_questions) == (1, 2, [])


def test_a_row_under_a_merged_cell_is_a_colleague_at_any_domain() -> None:
    plan = to_plan(parse_lines("Название;ФИО;Почта", "Лад;Ким Олег;k@one.ru", ";Ли Ян;l@two.ru"))
    assert (len(plan.new), plan.sameness_questions) == (1, [])


def test_each_namesake_gets_its_own_people() -> None:
    plan = to_plan(paste(f"ООО Лад — {KIM}\nООО Лад — {LI}\nООО Лад — Сомов Пётр, s@one.ru"))
    assert [len(each.people) for each in plan.new] == [2, 1]


@pytest.mark.parametrize("form", ["Inc.", "Ltd", "LLC", "S.A.", "GmbH", "Co., Ltd.", "ООО", "B.V."])
def test_a_legal_form_after_a_comma_belongs_to_the_name(form: str) -> None:
    plan = to_plan(paste(f"Acme, {form} — Bob Ray, ray@a.com\nDaisy, {form}, Ann Lee, ann@dy.com"))
    assert voters(plan) == [f"Acme, {form}", f"Daisy, {form}"]
    assert people(plan, 1) == [("Ann Lee", "main", "ann@dy.com")]


@pytest.mark.parametrize(
    "line",
    [
        "Промышленные предприятия",
        "Вузы и НИИ",
        "ВУЗЫ",
        "Секция «Наука»",
        "Manufacturers",
        "НИИ и вузы",
        "Субъекты МСП",
        "НАУКА И ОБРАЗОВАНИЕ",
        "III. Научные организации",
        "Медицинские расходные материалы",
        "Service Providers",
        "С уважением, Мария",
        "Best regards, Mary",
        "Kind regards, Mary Lee, +7 913 111-22-33",
    ],
)
def test_a_subheading_or_signature_is_counted_and_does_not_vote(line: str) -> None:
    plan = to_plan(paste(f"ООО «Лад» — {KIM}\n{line}\nООО «Юг» — {LI}"))
    asked_names = [name for question in plan.unanswered_statuses for name in question.names]
    is_unknown = line in {"Медицинские расходные материалы", "Service Providers"}
    assert asked_names == (["ООО «Юг»"] if is_unknown else [])
    assert voters(plan) + asked_names == ["ООО «Лад»", "ООО «Юг»"]
    assert [note.key for _, note in plan.unread_rows] == [NoteKind.DOUBTFUL]


@pytest.mark.parametrize("layout", ["Лад\nЗаря\n{}\nКедр\nDaisy", "1. Лад\n2. {}\n3. Кедр"])
@pytest.mark.parametrize(
    "line", ["Промышленные предприятия", "Вузы и НИИ", "Manufacturers", "С уважением, Мария"]
)
def test_a_plain_subheading_is_asked_about_in_any_list(layout: str, line: str) -> None:
    plan = to_plan(paste(layout.format(line)))
    assert [row.name for row in plan.doubtful_rows] == [line]
    assert line not in voters(plan)


@pytest.mark.parametrize(
    "name",
    [
        "КНИТУ",
        "НГУ",
        "СибГУТИ",
        "ИЯФ СО РАН",
        "Технопарк «Идея»",
        'Санаторий "Сосны"',
        "Торгово-промышленная палата Республики Татарстан",
        "Корпорация развития Республики Татарстан",
        "Сбербанк",
        "Leeds Chamber of Commerce",
    ],
)
def test_a_sign_of_an_organisation_is_enough(name: str) -> None:
    pasted = paste(f"ООО «Лад» — {KIM}\n{name}\nООО «Юг» — {LI}")
    sheet = parse_rows(("Название", "ФИО"), ("Лад", "Ким Олег"), (name, ""), ("Юг", "Ли Ян"))
    assert len(voters(to_plan(pasted))) == 3
    assert len(voters(to_plan(sheet))) == 3


@pytest.mark.parametrize("name", ["Роснано", "Siemens Healthineers", "Leeds Teaching Hospitals"])
def test_a_row_with_its_own_number_is_a_participant(name: str) -> None:
    pasted = paste(f"1. ООО «Лад» — {KIM}\n2) {name}\nВузы\n3. ООО «Юг» — {LI}")
    sheet = parse_lines(
        "№;Название;ФИО",
        "1;ООО «Лад»;Ким Олег",
        f"2;{name};",
        ";Вузы;",
        "3;ООО «Юг»;Ли Ян",
    )
    assert voters(to_plan(pasted)) == ["ООО «Лад»", name, "ООО «Юг»"]
    assert voters(to_plan(sheet)) == ["ООО «Лад»", name, "ООО «Юг»"]


@pytest.mark.parametrize("ditto", ["то же", "То же.", "—//—", "-//-", "— » —", "same", "Ditto"])
def test_ditto_is_the_organisation_above(ditto: str) -> None:
    pasted = paste(f"ООО «Лад» — {KIM}\n{ditto} — {LI}\n{ditto}, Сомов Пётр, s@three.ru")
    sheet = parse_rows(
        ("№", "Название", "ИНН", "ФИО", "Почта"),
        ("1", "ООО «Лад»", "5499000018", "Ким Олег", "kim@one.ru"),
        ("2", ditto, ditto, "Ли Ян", "li@two.ru"),
        ("3", ditto, "", "Сомов Пётр", "s@three.ru"),
    )
    for plan in (to_plan(pasted), to_plan(sheet)):
        assert [each.organisation.name for each in plan.new] == ["ООО «Лад»"]
        assert (plan.new_people_count, plan.unread_count, plan.sameness_questions) == (3, 0, [])


def test_ditto_with_nothing_above_is_no_name() -> None:
    plan = to_plan(paste(f"то же — {KIM}\nSame Day Couriers — {LI}"))
    assert voters(plan) == ["Same Day Couriers"]
    assert [note.key for _, note in plan.unread_rows] == [NoteKind.NO_NAME]


@pytest.mark.parametrize(
    "names",
    [
        ["Лад", "Заря", "Daisy"],
        ["Лад", "Заря", "ООО «Юг»"],
        ["НГУ", "Институт катализа", "ООО «Юг»", "ООО «Лад»"],
    ],
)
def test_bare_names_are_imported(names: list[str]) -> None:
    assert voters(to_plan(paste("\n".join(names)))) == names


@pytest.mark.parametrize(
    ("one", "other"),
    [
        ("ИП Ким Олег Ильич", "ИП Ким О.И."),
        ("ИП Орлова Вера Павловна", "ИП Орлова В. П."),
        ("ГБУЗ НСО «Городская клиническая больница № 1»", "ГКБ №1"),
        ("ГБУЗ ТО «Детская городская поликлиника № 12»", "ДГП 12"),
        ("Биосенсор", "Биосенсро"),
        ("ООО «Кардиопротез»", "Кардиапротез"),
        ("Northwind Ltd", "Nortwind"),
        ("НГУ", "Новосибирский госуниверситет"),
        ("Бердский химический завод", "Бердский химзавод"),
        ("Технопарк Академгородка", "АО «Технопарк Новосибирского Академгородка»"),
        ("ФГБУ «НМИЦ им. ак. Е.Н. Мешалкина»", "Клиника Мешалкина"),
        ("ИЯФ им. Г.И. Будкера", "Институт Будкера"),
        ("St Mary's Hospital", "Saint Marys Hospital"),
        ("Acme International Inc.", "Acme Intl"),
        ("Daisy Manufacturing", "Daisy Mfg Ltd"),
        ("Müller GmbH", "Mueller GmbH"),
        ("Schön AG", "Schoen AG"),
    ],
)
def test_another_spelling_is_a_likely_match(one: str, other: str) -> None:
    assert find(one, organisation(1, other))
    assert find(other, organisation(1, one))


@pytest.mark.parametrize(
    ("one", "other"),
    [
        ("ООО «Сибирь»", "ООО «Фарм-Сибирь»"),
        ("ООО «Урал»", "ООО «Урал-Оптика»"),
        ("АО «Томск»", "АО «Томск Кабель»"),
        ("ГКБ № 2", "Городская клиническая больница № 1"),
        ("ИП Ким Олег Ильич", "ИП Ким А.И."),
        ("Томский политехнический университет", "Омский политехнический университет"),
        ("Томский государственный университет", "Томский государственный аграрный университет"),
        ("АО «Вектор-Бест»", "АО «Вектор-Медика»"),
        ("University of Oxford", "Oxford Instruments plc"),
        ("ООО «Медтех»", "ООО «Медтекс»"),
    ],
)
def test_common_words_are_no_evidence(one: str, other: str) -> None:
    assert find(one, organisation(1, other)) is None
    assert find(other, organisation(1, one)) is None


@pytest.mark.parametrize("separator", [", ", "; ", "\n", " и ", " / "])
def test_the_contacts_of_several_people_are_not_paired_by_guess(separator: str) -> None:
    row = ("Лад", f"Иванов Иван{separator}Петрова Мария", "petrova@lad.ru, ivanov@lad.ru")
    plan = to_plan(parse_rows(("Название", "ФИО", "Почта"), row))
    assert people(plan) == [("Иванов Иван", "main", None)]
    [(_row, note, _person)] = plan.new[0].unread
    assert "Петрова Мария; petrova@lad.ru, ivanov@lad.ru" in note.values["cell"]


def test_nor_are_they_in_a_pasted_line() -> None:
    plan = to_plan(paste("ООО Лад — Иванов Иван, Петрова Мария, ivanov@lad.ru, petrova@lad.ru"))
    assert people(plan) == [
        ("Иванов Иван", "main", None),
        ("Петрова Мария", "representative", None),
    ]
    assert plan.unread_count == 1


@pytest.mark.parametrize(
    ("heading", "cell"),
    [
        ("Почта", "a@lad.ru; b@lad"),
        ("Телефон", "89131112234 / 89131112235"),
        ("Телефон", "222-33-44, 8 913 111-22-33"),
    ],
)
def test_a_second_contact_is_counted(heading: str, cell: str) -> None:
    assert to_plan(parse_rows(("Название", heading), ("Лад", cell))).unread_count == 1


@pytest.mark.parametrize("address", ["somov@kp,ru", "somov@mail.kp,ru", "somov@kp,com"])
def test_a_comma_in_an_address_is_one_typo(address: str) -> None:
    [entry] = paste(f"ООО «Лад» — Сомов Пётр, {address}").entries
    assert [note.values["value"] for note in entry.notes] == [address.replace(",", ".")]


@pytest.mark.parametrize(
    ("rows", "count"),
    [
        ([("Организация", "ФИО"), ("НГУ", "Ли Ян")], 1),
        ([("ООО «Юг»",), ("АО «Заря»",)], 1),
        ([("Заполните первый лист",)], 0),
    ],
)
def test_another_sheet_with_participants_is_noted(rows: list[tuple[str, ...]], count: int) -> None:
    sheets = {"1": [(1, ("Название",)), (2, ("Лад",))], "2": list(enumerate(rows, 1))}
    parsed = parse_sheets(sheets, Layout(), row_parser())
    assert len(ParsedList.from_json(parsed.to_json()).left_out) == count


@pytest.mark.parametrize("heading", ["Руководитель", "ФИО руководителя", "Директор"])
def test_a_second_column_of_people_is_noted(heading: str) -> None:
    parsed = parse_lines(f"Название;{heading};Контактное лицо", "Лад;Ким Олег;Ли Яна")
    assert [note.key for note in parsed.left_out] == [NoteKind.OTHER_PEOPLE]
