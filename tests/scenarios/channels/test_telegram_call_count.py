"""Every screen is answered with at most two calls of the Bot API, all the way through."""

from __future__ import annotations

from collections.abc import AsyncIterator

import pytest

from bot.sandbox.demo.cluster import enter
from bot.sandbox.telegram.models import Message
from tests.support import users
from tests.support.steps.application_form import answers_of, kept, step_of, walk_to_review
from tests.support.steps.people import accepted, apply, join, seat_organisers
from tests.support.world import World

ME = users.APPLICANT
ONCE_A_ROLE = {"setmycommands"}


class Counting(World):
    """Refuses an act that is answered with more calls than it may."""

    may = 2
    most = 0

    async def _after(self, person: int, _act: Message | str | None) -> str:
        last = self.telegram.log[-1].number if self.telegram.log else 0
        await self.settle()
        own = [
            f"{call.method} {call.params.get('text', '')[:40]}"
            for call in self.telegram.log
            if call.number > last
            and call.method.lower() not in ONCE_A_ROLE | {"getupdates"}
            and call.params.get("chat_id", str(person)) == str(person)
        ]
        assert len(own) <= self.may, own
        self.most = max(self.most, len(own))
        return self.screen(person)


@pytest.fixture
async def counting(world: World) -> AsyncIterator[Counting]:
    """The same cluster, counted."""
    counted = Counting(world.app, world.telegram)
    counted.clock, counted.settings = world.clock, world.settings
    yield counted
    assert counted.most


async def test_a_registration_by_buttons_and_contact(counting: Counting) -> None:
    await seat_organisers(counting)
    await accepted(counting, users.participant(1))
    await join(counting, users.participant(1))
    await counting.presses(ME, "Принять")
    await counting.presses(users.COLLEAGUE, "Моя организация", "История", "Назад", "Представители")


async def test_a_registration_typed_with_a_proxy_and_a_scan(counting: Counting) -> None:
    await seat_organisers(counting)
    await enter(counting, ME)
    await counting.presses(ME, "Подать заявку")
    answers = answers_of(users.participant(2)) | {"position": "Главный инженер"}
    while (asked := await step_of(counting, ME)) != "scan":
        await counting.says(ME, answers[asked])
    await counting.sends_file(ME, "scan.pdf", b"%PDF", mime="application/pdf")
    await counting.says(ME, answers["phone"], answers["email"])
    await counting.presses(ME, "Отправить", "Карточка заявки", "Меню")
    await counting.says(users.ORGANISER, "/applications")
    await counting.presses(users.ORGANISER, "№ 1", "Скан доверенности", "Карточка заявки")
    await counting.presses(users.ORGANISER, "Все заявки", "№ 1", "Принять")


async def test_wrong_answers_going_back_and_leaving(counting: Counting) -> None:
    await walk_to_review(counting)
    await counting.presses(ME, "Исправить", "Телефон")
    await counting.says(ME, "+7 383 OOO-OO-O2", "Назад")
    await counting.presses(ME, "Исправить", "Телефон")
    await counting.says(ME, "/menu")
    await counting.presses(ME, "Продолжить")
    await counting.says(ME, "отмена", "/start")
    await counting.presses(ME, "Подать заявку", "Продолжить")
    await counting.says(ME, "+7 383 000-00-02")
    await counting.presses(ME, "Исправить", "ИНН")
    await counting.says(ME, "5499OOOO25")
    await counting.presses(ME, "Да, 5499000025")
    await counting.says(ME, "ещё что-нибудь", "/cancel", "вне анкеты", "/nonsense")


async def test_questions_returns_refusals_and_withdrawals(counting: Counting) -> None:
    await seat_organisers(counting)
    await apply(counting, users.participant(2))
    await counting.presses(users.ORGANISER, "Задать вопрос")
    await counting.says(users.ORGANISER, "Где ваш участок?")
    await counting.presses(ME, "Ответить")
    await counting.says(ME, "В Бердске")
    await counting.presses(users.ORGANISER, "Карточка заявки", "Вернуть на доработку")
    await counting.says(users.ORGANISER, "Адрес")
    await counting.presses(ME, "Исправить", "Исправить", "Адрес")
    await counting.says(ME, "630001, г. Новосибирск")
    await counting.presses(ME, "Отправить", "Карточка заявки", "Отозвать заявку", "Да, отозвать")
    await counting.presses(users.ORGANISER, "Принять")


async def test_organisers_languages_and_personal_data(counting: Counting) -> None:
    await seat_organisers(counting)
    await counting.says(users.ORGANISER, "/organisers", "/participants", "/help", "/language")
    await counting.presses(users.ORGANISER, "English")
    await counting.says(users.ORGANISER, "/mydata", "/organisers")
    await counting.presses(users.ORGANISER, "Step down")
    await enter(counting, users.STRANGER)
    await counting.says(users.STRANGER, "/mydata", "/forget")
    await counting.presses(users.STRANGER, "Да, стереть")


async def test_the_longest_card_that_can_be_takes_a_message_more(counting: Counting) -> None:
    await seat_organisers(counting)
    long = {
        "full_name": "Кооператив " + "Ыж" * 144,
        "short_name": "Щука" * 25,
        "legal_form": "Другая",
        "specialisation": "Жуки" * 50 + "\n" + "Юг" * 250,
        "address": "Эхом" * 75,
        "name": "Яков" * 25,
        "position": "Председатель правления " + "Ширь" * 19,
    }
    await walk_to_review(counting, **long)
    await counting.presses(ME, "Отправить")
    await counting.presses(users.ORGANISER, "Задать вопрос")
    await counting.says(users.ORGANISER, "В" * 1000)
    await counting.presses(ME, "Ответить")
    await counting.says(ME, "О" * 1000)
    counting.may = 3
    await counting.presses(users.ORGANISER, "Карточка заявки")
    assert "О" * 1000 in counting.screen(users.ORGANISER)
    await counting.presses(users.ORGANISER, "Отклонить")
    counting.may = 2
    await counting.says(users.ORGANISER, "Р" * 1000)
    assert "Р" * 1000 in counting.screen(users.ORGANISER)
    await counting.says(ME, "/organisation")
    assert "Предложения: " + "Юг" * 250 in kept(counting)
