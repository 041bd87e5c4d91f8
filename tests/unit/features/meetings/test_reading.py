"""What an invitation or a move fills in, offers and asks. For the day, see `read_text`."""

from __future__ import annotations

import re

import pytest

from bot.features.meetings.agenda_question import AGENDA
from bot.features.meetings.keys import END, FORMAT, LINK, PLACE, REPLY_BY, START, TITLE
from bot.lib.parsing.sentences import list_dates, to_sentences
from bot.lib.parsing.spoken_dates import list_days
from bot.lib.parsing.unused_words import select_reason
from tests.support.read_text import ASKED, NOW, READERS, list_offered, outcome
from tests.support.typed_texts import FIXTURES, load_cases

read_invitation = READERS["meeting"]
read_move = READERS["move"]


@pytest.mark.parametrize(
    ("text", "start"),
    [
        ("Совет 17 февраля в 14:00", "17.02.2027 14:00"),
        ("Совет не 17 февраля, а 18 февраля в 14:00", "18.02.2027 14:00"),
        ("Не забудьте про совет 17 февраля в 14:00, не опаздывайте", "17.02.2027 14:00"),
        ("Совет 19 марта в 11:00 не в технопарке, а в мэрии", "19.03.2027 11:00"),
        ("Давайте лучше 19-го\n> 17 февраля в 14:00", "19.02.2027"),
        ("> Hello. We meet on 17 February at 14:00.", ASKED),
        ("Давайте лучше 19-го\nСовет 17 февраля в 14:00", ASKED),
        ("Совет 17 февраля в 14:00 отменяется", ASKED),
        ("Council on 17 February at 14:00 (cancelled)", ASKED),
        ("Council, but not on 17 or 18 February", ASKED),
        ("Совет 19 марта (четверг) в 11:00", ["19.03.2027 11:00"]),
        ("Council on 2 or 4 March at 10", ["02.03.2027 10:00", "04.03.2027 10:00"]),
        ("Board on 3 March at 10. Doors: 9:30. We finish at noon.", "03.03.2027 10:00-12:00"),
        ("Совет 3 марта в 10. Займёт два часа", "03.03.2027 10:00 for два часа"),
        ("Совет 10 февраля в 11:00 (15:00 по Новосибирску)", "10.02.2027 11:00"),
        ("Members' evening on 4 March at 6pm", "04.03.2027 18:00"),
        ("Форум будет 12 мая. Оргкомитет собираем 10 февраля в 11:00", "10.02.2027 11:00"),
        ("Совет 17 февраля в 14:00 переносится, дату сообщу", ASKED),
        ("Совет 25 февраля в 14:00 по переносу производства", "25.02.2027 14:00"),
        ("Family day, room 5", None),
        ("Совет на той неделе в среду в 10", ASKED),
        ("Совет был назначен на 2 марта в 10:00, но пройдёт 4 марта в малом зале", ASKED),
        ("2 марта в 10:00 у директора суд, поэтому совет 4 марта", ASKED),
        ("Совет 2 марта в 10:00 сорвался. Новая попытка 4 марта", ASKED),
        ("Forget 2 March at 10am. Board meeting is on 4 March.", ASKED),
        ("Board on 2 March at 10am is out of the question, let's do Thursday", ASKED),
        ("2 марта в 10:00 нельзя, совет 4 марта", "04.03.2027"),
        ("No meeting on 2 March at 10am. Next one 9 March", "09.03.2027"),
        ("Собрание 3 марта в 11:00, нет, в 12:00", ASKED),
        ("Board on 4 March, 10:00 MSK / 11:00 CET", "04.03.2027 10:00"),
        ("As discussed on Friday, the board meets on 4 March at 10am", "04.03.2027 10:00"),
    ],
)
def test_the_start_of_an_invitation(text: str, start: object):
    assert outcome(read_invitation(text), START) == start


@pytest.mark.parametrize(
    "text",
    [
        "Council on 16 March at 10:00. The hall is ours until 14:00.",
        "Council on 16 March at 10:00, it takes about ninety minutes",
        "Council on 16 March at 10:00. Hard stop at 11:15.",
        "Council on 16 March at 10:00. We'll be out by 11.",
        "Council on 16 March at 10:00. Expect to leave around 1.",
        "Council on 16 March at 10:00. It'll take the whole morning.",
        "Совет 16 марта в 10:00. К обеду разойдёмся.",
        "Совет 16 марта в 10:00, до шести",
        "Совет 16 марта в 10:00. Просидим до самого обеда",
        "16 марта в 10:00 короткий созвон минут на 40 по заявке на субсидию",
        "Стратсессия 16 марта в 10:00, два дня",
        "Конференция 16–17 марта, начало в 10:00",
        "Конференция с 16 по 17 марта в 10:00",
        "Конференция 16.03 - 17.03. Начало в 10:00",
        "Conference March 16-17 at 10am",
        "Conference on 16 March at 10:00. We finish on Wednesday 17 March.",
        "Семинар 16 марта\n10:00–10:30 Открытие\n10:30–12:00 Доклады",
        "Семинар 16 марта 10:00–10:30 открытие, 10:30–12:00 доклады",
    ],
)
def test_an_end_that_she_may_have_stated_is_asked(text: str):
    reading = read_invitation(text)
    assert (outcome(reading, START), outcome(reading, END)) == ("16.03.2027 10:00", ASKED)


@pytest.mark.parametrize(
    ("words", "start", "end"),
    [
        ("Закончим к 12", "10:00-12:00", None),
        ("Парковка закрывается в 19:00", "10:00", ASKED),
        ("Регистрация с 9:30. Вход до 20 человек. Хорошего дня!", "10:00", None),
        ("Управимся за час", "10:00", ["in час"]),
        ("Минут на 40", "10:00", ["in 40 Минут"]),
        ("Управимся за 20 минут", "10:00", ASKED),
        ("Работаем весь день", "10:00", ASKED),
    ],
)
def test_the_end_of_an_invitation(words: str, start: str, end: object):
    reading = read_invitation(f"Совет 16 марта в 10:00. {words}")
    assert (outcome(reading, START), outcome(reading, END)) == (f"16.03.2027 {start}", end)


@pytest.mark.parametrize(
    ("words", "reply_by"),
    [
        ("Подтвердите участие до 15 марта", "15.03.2027"),
        ("Повестка: 1. Устав 2. Взносы. Подтвердите участие до 15 марта", "15.03.2027"),
        ("Срок ответа 15 марта", ["15.03.2027"]),
        ("Proxy forms must reach us by 15 March", ["15.03.2027"]),
        ("Ответьте до конца недели", ASKED),
        ("Регистрация с 1 по 10 марта", ASKED),
        ("Договор действует до 31 марта", None),
        ("I need names on 10 March for the passes", ASKED),
        ("Материалы разошлю 10 марта", None),
        ("Nominations close on 31 March", None),
    ],
)
def test_the_reply_date(words: str, reply_by: object):
    assert outcome(read_invitation(f"Совет 19 марта в 11:00. {words}"), REPLY_BY) == reply_by


@pytest.mark.parametrize(
    ("text", "place"),
    [
        ("Совет 19 марта в 11:00\nМесто: зал 2", "зал 2"),
        ("Совет 19 марта в 11:00\n📍 Кафе «Лад»", "Кафе «Лад»"),
        (
            "Совет 19 марта в 11:00. Адрес: Приборный проезд, корпус Б. Вход со двора",
            "Приборный проезд, корпус Б",
        ),
        ("Совет 19 марта в 11:00 в технопарке, конференц-зал", ["технопарк, конференц-зал"]),
        ("AGM on 21 April at 6pm in the conference room", ["conference room"]),
        ("Board on 21 April at 6pm, Riverside", ["Riverside"]),
        ("Совет 19 марта в 11:00, ул. Мира, д. 17, корп. 2", ["ул. Мира, д. 17, корп. 2"]),
        ("Совет 19 марта в 11:00, ул. Мира, 12. Повестка: план; взносы", ["ул. Мира, 12"]),
        ("> 18 марта в 12:00 в министерстве\nНет, 19 марта в 16:00, в технопарке", ["технопарк"]),
        ("Совет 19 марта в 11:00 не в технопарке, а в мэрии", ["мэрия"]),
        ("Совет 19 марта в 11:00, зал занят, поэтому онлайн", None),
        ("Совет 19 марта в 11:00, Захар скажет точнее", None),
        ("Университет приглашает на совет 19 марта в 11:00", None),
    ],
)
def test_the_place_of_an_invitation(text: str, place: object):
    assert outcome(read_invitation(text), PLACE) == place


@pytest.mark.parametrize(
    ("text", "title"),
    [
        ("Тема: RE: экспорт\n19 марта в 11:00", "Экспорт"),
        ("Позвать технологов на круглый стол по сварке 19 марта", ["Круглый стол по сварке"]),
        ("О проведении очередного общего собрания 19 марта", ["Очередное общее собрание"]),
        ("After our phone call, I confirm the briefing on 17 March", ["Briefing"]),
        ("субботник 24 апреля", ["Субботник"]),
        ("Собираемся 25.02 в 14-00. Кто не сможет — дайте знать до понедельника", None),
        ("25.02 в 14:00 в технопарке. Просьба подтвердить участие", None),
        ("собери юристов 17 февраля", None),
        ("Давайте лучше 19-го", None),
    ],
)
def test_the_title(text: str, title: object):
    assert outcome(read_invitation(text), TITLE) == title


def test_the_words_before_a_length_are_left_out_visibly():
    reading = read_invitation("Call on 19 March at 10 about the grant application, half an hour")
    assert reading.unused == ["about the grant application"]


def test_a_link_with_a_label_of_its_own_is_not_for_joining():
    assert outcome(read_invitation("Совет 19 марта. Фото: https://example.org/a"), LINK) is None


def test_an_agenda_item_may_have_a_deadline():
    reading = read_invitation("Совет 19 марта\nПовестка:\nУстав\nОтчёт до 1 апреля\nВзносы")
    assert outcome(reading, AGENDA) == "1. Устав\n2. Отчёт до 1 апреля\n3. Взносы"


@pytest.mark.parametrize(
    "words",
    ["Nominations close on 31 March.", "The show is open 1–26 March.", "Reply by 1 or 2 March."],
)
def test_a_sentence_that_fills_nothing_is_left_out_as_she_typed_it(words: str):
    assert read_invitation(f"AGM on 21 April at 6pm. {words}").unused == [words]


@pytest.mark.parametrize(
    ("text", "start"),
    [
        ("Переносим с 18 на 25 февраля", "25.02.2027 15:00"),
        ("с 18.02 на 25.02", "25.02.2027 15:00"),
        ("from 18 to 25 February", "25.02.2027 15:00"),
        ("с 15:00 на 17:00", "18.02.2027 17:00"),
        ("начнём в 16:30 а не в 15", "18.02.2027 16:30"),
        ("на 25 февраля, закончим в 18:00", "25.02.2027 15:00-18:00"),
        ("на неделю позже, в 11:00", "25.02.2027 11:00"),
        ("директор в отпуске до 25 февраля, переносим на 1 марта", "01.03.2027 15:00"),
        ("Давайте лучше 19-го\n> 17 февраля в 14:00", "19.02.2027 15:00"),
        ("в зал 5", "18.02.2027 15:00"),
        ("на неделю, потому что 19 февраля у директора суд", ["25.02.2027 15:00"]),
        ("на пятницу", ["19.02.2027 15:00", "05.02.2027 15:00"]),
        ("на 25 февраля на час позже", "25.02.2027 16:00"),
        ("на два часа позже", "18.02.2027 17:00"),
        ("сдвигаем на 2 часа вперёд", "18.02.2027 17:00"),
        ("на 25 февраля около 11", ASKED),
        ("Хотели перенести на 25 февраля, но там занято", ASKED),
        ("Думали сдвинуть на 25 февраля, да зал уже забронирован", ASKED),
        ("на 25 февраля, но не в зале 3", "25.02.2027 15:00"),
        ("The review is pushed back an hour, same room", "18.02.2027 16:00"),
        ("на час раньше, в 14:00", "18.02.2027 14:00"),
        ("Работаем до 18:00", ["18.02.2027 15:00-18:00", "18.02.2027 18:00"]),
        ("на 25 февраля, до 18:00", ["25.02.2027 15:00-18:00", "25.02.2027 18:00"]),
        ("Переносим окончание на 18:00", "18.02.2027 15:00-18:00"),
        ("Until 6pm", ["18.02.2027 15:00-18:00", "18.02.2027 18:00"]),
        ("на 25 февраля утром", "25.02.2027"),
        ("25 февраля подходит", "25.02.2027 15:00"),
        ("На 25 февраля, приходите на 15 минут раньше", ASKED),
        ("Закончим на час позже", ASKED),
        ("Продлеваем на час", ASKED),
        ("на 25 февраля после 16:00", "25.02.2027"),
        ("Move it from 15:00 to 16:30", ["18.02.2027 15:00-16:30", "18.02.2027 16:30"]),
        ("на час раньше, в 16:00", ASKED),
        ("25 февраля неудобно", ASKED),
        ("на неделю позже, на 4 марта", ASKED),
        ("на неделю позже и на час раньше", ASKED),
        ("на 25 или 26 февраля", ASKED),
        ("с 18 на 25", ASKED),
        ("с 18 февраля на 20", ASKED),
        ("только не 25 февраля", ASKED),
        ("19 февраля у директора суд, переносим", ASKED),
        ("The chair is away until 25 February", ASKED),
        ("на апрель, зал 5", ASKED),
        ("after 1 March", ASKED),
    ],
)
def test_the_start_of_a_move(text: str, start: object):
    assert outcome(read_move(text), START) == start


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ("Зал занят. Переносим на пятницу, 26-е, на два часа дня, место то же", "Зал занят."),
        ("на 26 февраля, директор заболел", "директор заболел"),
        ("на 26 февраля, Иванов в Москве", "Иванов в Москве"),
        ("на 26 февраля там же, в зале ремонт", "в зале ремонт"),
        ("Совет по уставу и взносам откладываем на 26 февраля, все в отпуске", "все в отпуске"),
        ("Room 3 is booked, so we move to 26 February", "Room 3 is booked"),
        ("Из-за ремонта в большом зале переносим на 26 февраля", "Из-за ремонта в большом зале"),
        ("Совет переносим на 26 февраля потому что не готов устав", "потому что не готов устав"),
    ],
)
def test_the_reason_for_a_move_is_left_whole_and_is_no_place(text: str, reason: str):
    reading = read_move(text)
    assert (outcome(reading, PLACE), reading.unused) == (None, [reason])


@pytest.mark.parametrize(
    ("text", "places"),
    [
        ("26 February, Room 4 at the same address", ["12 Mill Lane, Room 4"]),
        ("Зал 3 занят, переносим в зал 5", ["12 Mill Lane, зал 5", "зал 5"]),
        ("Переносим из зала 3 в зал 5", ["12 Mill Lane, зал 5", "зал 5"]),
        ("Moved to the conference room, 2nd floor", ["conference room, 2nd floor"]),
        ("22 февраля в 12:00 в музее связи", ["в музее связи"]),
        ("26 февраля\nМесто: там же", None),
        ("26 February. The venue is unchanged.", None),
    ],
)
def test_the_place_of_a_move(text: str, places: object):
    assert outcome(read_move(text), PLACE) == places


@pytest.mark.parametrize(
    ("words", "key"), [("до обеда", END), ("на часок", END), ("по видео", FORMAT)]
)
def test_a_move_asks_what_else_it_may_change(words: str, key: str):
    reading = read_move(f"на 4 марта в 10, {words}")
    assert (outcome(reading, START), outcome(reading, key)) == ("04.03.2027 10:00", ASKED)


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ("Thursday is off. We meet on 25 February", []),
        ("на 25 февраля, так как проф. Иванов заболел.", ["так как проф. Иванов заболел."]),
        (
            "на 25 февраля, так как проф. Иванов в г. Томске до 20-го.",
            ["так как проф. Иванов в г. Томске до 20-го."],
        ),
        ("> давайте на 24 февраля\nЛучше 25 февраля", []),
        ("Anna is ill, so the yearly review moves from 18 Feb to 25 Feb", ["Anna is ill"]),
        ("на 25 февраля, в зуме, т.к. в зале ремонт", ["т.к. в зале ремонт"]),
    ],
)
def test_only_words_that_can_stand_alone_are_offered_as_a_reason(text: str, reason: list[str]):
    assert select_reason(text, read_move(text).unused) == reason


def test_a_reply_date_in_a_move_is_not_its_new_day():
    reading = read_move("на 25 февраля, подтвердите до 20 февраля")
    assert reading.values == {START: "25.02.2027 15:00", REPLY_BY: "20.02.2027"}


def _rule_out(line: str, day: str, way: str) -> str:
    """Deny each mention of a day in a line, or quote the line if it has one."""
    dates = list_dates(to_sentences([" ".join(line.split())]))
    mentions = [each.text for each in dates if day in list_days([each], NOW)]
    if mentions and way == ">":
        return f"> {line}"
    for mention in mentions:
        words = r"\s+".join(map(re.escape, mention.rstrip(".!?").split()))
        line = re.sub(words, way.format(r"\g<0>"), line, count=1)
    return line


@pytest.mark.parametrize(
    "ways",
    [
        {"ru": ">", "en": ">"},
        {"ru": "не {}", "en": "not {}"},
        {"ru": "{} не получится", "en": "{} won't work"},
        {"ru": "{} (отменено)", "en": "{} (cancelled)"},
    ],
    ids=["quoted", "denied before", "denied after", "cancelled"],
)
def test_no_labelled_invitation_starts_on_a_day_that_is_ruled_out(ways: dict[str, str]):
    tried = 0
    for case in (case for path in FIXTURES.iterdir() for case in load_cases(path)):
        if case["job"] != "meeting" or "start" not in case["want"]:
            continue
        day = ".".join(reversed(case["want"]["start"][:10].split("-")))
        lines = case["text"].splitlines()
        changed = [_rule_out(line, day, ways[case["lang"]]) for line in lines]
        if changed != lines:
            tried += 1
            reading = read_invitation("\n".join(changed))
            starts = [reading.values.get(START, ""), *list_offered(reading, START)]
            assert day not in " ".join(starts), "\n".join(changed)
    assert tried > 120
