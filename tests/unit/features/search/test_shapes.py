"""What grammar alone tells of a typed text."""

from __future__ import annotations

import pytest

from bot.features.search.shapes import Reading, Shape, read


@pytest.mark.parametrize(
    "text",
    [
        *("устав", "Анна Демидова", "протокол № 8 за 2022 год", "minutes no. 1 of 2023"),
        *("производители материалов", "электронная подпись", "томографов?", "И.О. Орлова"),
        *("IT services", "me@example.org", "ООО «Ну-и-Ну»", "5499000071", "+7 (383) 200-00-00"),
        *("про стерилизацию", "совет (исполнительный орган)", "Добрый день!"),
    ],
)
def test_a_name_or_a_topic_is_a_phrase(text: str) -> None:
    assert read(text) == Reading(Shape.PHRASE)


@pytest.mark.parametrize(
    "text",
    [
        *("буду", "Меня не будет на собрании", "I won’t come", "Я не опоздал?", "НЕ СМОГУ"),
        *(
            "на больничном",
            "доверенность завтра курьером",
            "смета 👍",
            "отличный доклад)",
            "+",
            "2",
        ),
        *("Здравствуйте, вопрос по взносам", "Смета готова. Скан почтой", "Иванов\nПетров"),
        *("почему меня не позвали", "парковка есть?", "either is fine", "thx"),
    ],
)
def test_what_is_said_to_somebody_is_a_statement(text: str) -> None:
    assert read(text).shape is Shape.STATEMENT


@pytest.mark.parametrize(
    ("text", "shape"),
    [
        ("кто у нас занимается стерилизацией", Shape.LOOKUP),
        ("Hello! Who makes implants?", Shape.LOOKUP),
        ("а во сколько начало", Shape.QUESTION),
        ("how do I vote?", Shape.QUESTION),
    ],
)
def test_a_question_is_known_by_its_opening(text: str, shape: Shape) -> None:
    assert read(text).shape is shape


@pytest.mark.parametrize(
    "text",
    ["подтверждаю", "участвуем", "оплатили взнос", "ознакомлен", "исправьте адрес", "Received"],
)
def test_a_verb_keeps_a_text_from_being_a_phrase(text: str) -> None:
    assert not read(text).is_phrase_in("взнос, адрес, оплата, участие, подтверждение")


def test_a_noun_that_ends_like_a_verb_is_known_by_the_text_that_has_it() -> None:
    assert read("персонал").is_phrase_in("Обучить персонал")
