"""A user action is normally answered with at most two Bot API calls."""

from __future__ import annotations

from collections.abc import AsyncIterator

import pytest

from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.steps.application_form import (
    application_answers,
    chat_transcript,
    current_question,
    fill_application,
)
from tests.support.steps.people import (
    admit_organisation,
    add_colleague,
    register_organisers,
    submit_application,
)
from tests.support.world import World

APPLICANT = users.APPLICANT
ROLE_SETUP_METHODS = {"setmycommands"}


class CallCountingWorld(World):
    """Fails the test if one user action causes more than `call_limit` Bot API calls."""

    call_limit = 2
    peak_calls = 0

    async def says(self, person: int, *texts: str) -> str:
        for text in texts:
            self.telegram.say(person, text)
            await self._settle_and_read(person)
        return self.screen(person)

    async def presses(self, person: int, *labels: str) -> str:
        for label in labels:
            self.telegram.press(person, *await self._find_button(person, label))
            await self._settle_and_read(person)
        return self.screen(person)

    async def _settle_and_read(self, person: int) -> str:
        last = self.telegram.log[-1].number if self.telegram.log else 0
        await self.settle()
        calls = [
            f"{call.method} {call.params.get('text', '')[:40]}"
            for call in self.telegram.log
            if call.number > last
            and call.method.lower() not in ROLE_SETUP_METHODS | {"getupdates", "getfile"}
            and call.params.get("chat_id", str(person)) == str(person)
        ]
        assert len(calls) <= self.call_limit, calls
        self.peak_calls = max(self.peak_calls, len(calls))
        return self.screen(person)


@pytest.fixture
async def counting(world: World) -> AsyncIterator[CallCountingWorld]:
    counted = CallCountingWorld(world.app, world.telegram)
    counted.clock, counted.settings = world.clock, world.settings
    yield counted
    assert counted.peak_calls


async def test_registration_with_buttons_and_a_shared_contact(counting: CallCountingWorld) -> None:
    await register_organisers(counting)
    await admit_organisation(counting, users.participant(1))
    await add_colleague(counting, users.participant(1))
    await counting.presses(APPLICANT, "Принять")
    await counting.presses(users.COLLEAGUE, "Моя организация", "История", "Назад", "Представители")


async def test_typed_registration_with_a_power_of_attorney_scan(
    counting: CallCountingWorld,
) -> None:
    await register_organisers(counting)
    await start_and_consent(counting, APPLICANT)
    await counting.presses(APPLICANT, "Подать заявку")
    answers = application_answers(users.participant(2)) | {"position": "Главный инженер"}
    while (step := await current_question(counting, APPLICANT)) != "scan":
        await counting.says(APPLICANT, answers[step])
    await counting.sends_file(APPLICANT, "scan.pdf", b"%PDF", mime="application/pdf")
    await counting.says(APPLICANT, answers["phone"], answers["email"])
    await counting.presses(APPLICANT, "Отправить", "Карточка заявки", "Меню")
    await counting.says(users.ORGANISER, "/applications")
    await counting.presses(users.ORGANISER, "№ 1", "Скан доверенности", "Карточка заявки")
    await counting.presses(users.ORGANISER, "Все заявки", "№ 1", "Принять")


async def test_invalid_answers_going_back_and_cancelling(counting: CallCountingWorld) -> None:
    await fill_application(counting)
    await counting.presses(APPLICANT, "Исправить", "Телефон")
    await counting.says(APPLICANT, "+7 383 OOO-OO-O2", "Назад")
    await counting.presses(APPLICANT, "Исправить", "Телефон")
    await counting.says(APPLICANT, "/menu")
    await counting.presses(APPLICANT, "Продолжить")
    await counting.says(APPLICANT, "отмена", "/start")
    await counting.presses(APPLICANT, "Подать заявку", "Продолжить")
    await counting.says(APPLICANT, "+7 383 000-00-02")
    await counting.presses(APPLICANT, "Исправить", "ИНН")
    await counting.says(APPLICANT, "5499OOOO25")
    await counting.presses(APPLICANT, "Да, 5499000025")
    await counting.says(APPLICANT, "ещё что-нибудь", "/cancel", "вне анкеты", "/nonsense")


async def test_application_question_return_and_withdrawal(counting: CallCountingWorld) -> None:
    await register_organisers(counting)
    await submit_application(counting, users.participant(2))
    await counting.presses(users.ORGANISER, "Задать вопрос")
    await counting.says(users.ORGANISER, "Где ваш участок?")
    await counting.presses(APPLICANT, "Ответить")
    await counting.says(APPLICANT, "В Бердске")
    await counting.presses(users.ORGANISER, "Карточка заявки", "Вернуть на доработку")
    await counting.says(users.ORGANISER, "Адрес")
    await counting.presses(APPLICANT, "Исправить", "Исправить", "Адрес")
    await counting.says(APPLICANT, "630001, г. Новосибирск")
    await counting.presses(
        APPLICANT, "Отправить", "Карточка заявки", "Отозвать заявку", "Да, отозвать"
    )
    await counting.presses(users.ORGANISER, "Принять")


async def test_organisers_languages_and_personal_data(counting: CallCountingWorld) -> None:
    await register_organisers(counting)
    await counting.says(users.ORGANISER, "/organisers", "/participants", "/help", "/language")
    await counting.presses(users.ORGANISER, "English")
    await counting.says(users.ORGANISER, "/mydata", "/organisers")
    await counting.presses(users.ORGANISER, "Step down")
    await start_and_consent(counting, users.STRANGER)
    await counting.says(users.STRANGER, "/mydata", "/forget")
    await counting.presses(users.STRANGER, "Да, стереть")


async def test_longest_application_card_needs_one_extra_call(counting: CallCountingWorld) -> None:
    await register_organisers(counting)
    longest_answers = {
        "full_name": "Кооператив " + "Ыж" * 144,
        "short_name": "Щука" * 25,
        "legal_form": "Другая",
        "specialisation": "Жуки" * 50 + "\n" + "Юг" * 250,
        "address": "Эхом" * 75,
        "name": "Яков" * 25,
        "position": "Председатель правления " + "Ширь" * 19,
    }
    await fill_application(counting, **longest_answers)
    await counting.presses(APPLICANT, "Отправить")
    await counting.presses(users.ORGANISER, "Задать вопрос")
    await counting.says(users.ORGANISER, "В" * 1000)
    await counting.presses(APPLICANT, "Ответить")
    await counting.says(APPLICANT, "О" * 1000)
    counting.call_limit = 3
    await counting.presses(users.ORGANISER, "Карточка заявки")
    first_part, _ = counting.messages(users.ORGANISER)[-2:]
    assert "О" * 1000 in first_part["text"]
    await counting.presses(users.ORGANISER, "Отклонить")
    counting.call_limit = 2
    await counting.says(users.ORGANISER, "Р" * 1000)
    assert "Р" * 1000 in counting.screen(users.ORGANISER)
    await counting.says(APPLICANT, "/organisation")
    assert "Предложения: " + "Юг" * 250 in chat_transcript(counting)
