"""A user action is normally answered with at most two Bot API calls."""

from __future__ import annotations

from collections.abc import AsyncIterator

import pytest

from bot.sandbox.demo.cluster import requisites_text, start_and_consent
from tests.support import users
from tests.support.labels import en, ru
from tests.support.steps.application_form import fill_application
from tests.support.steps.live_cards import stop_redrawing
from tests.support.steps.people import (
    add_colleague,
    admit_organisation,
    open_organisation,
    open_person,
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

    async def asks_for_file(self, person: int, command: str) -> None:
        """Allow one more call: a file is sent apart from the message with the buttons."""
        self.call_limit += 1
        await self.says(person, command)
        self.call_limit -= 1

    async def presses(self, person: int, *labels: str) -> str:
        for label in labels:
            self.telegram.press(person, *await self._find_button(person, label))
            await self._settle_and_read(person)
        return self.screen(person)

    async def _settle_and_read(self, person: int) -> str:
        stop_redrawing(self)  # other cards are redrawn after the reply, and nobody waits for them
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


async def test_application_with_buttons(counting: CallCountingWorld) -> None:
    await register_organisers(counting)
    await start_and_consent(counting, APPLICANT)
    await counting.presses(APPLICANT, ru("newcomer-apply"))
    await counting.says(APPLICANT, requisites_text(users.participant(2)))
    await counting.presses(APPLICANT, ru("cluster-role-supplier"))
    await counting.says(APPLICANT, "Борис Заречный, директор")
    await counting.says(APPLICANT, "+7 383 000-00-02")
    await counting.presses(
        APPLICANT, ru("form-send-application"), ru("application-open"), ru("menu-button")
    )
    await counting.says(users.ORGANISER, "/applications")
    await counting.presses(users.ORGANISER, "Имплант", ru("application-accept"))


async def test_changing_the_people_of_an_organisation(counting: CallCountingWorld) -> None:
    participant = users.participant(2)
    await register_organisers(counting)
    await admit_organisation(counting, participant)
    await add_colleague(counting, participant)
    await open_person(counting, participant.short_name, "Напарник", ru("listing-make-main"))
    await open_organisation(counting, participant.short_name, ru("listing-add"))
    await counting.says(users.ORGANISER, "Ким Олег, kim@example.org")
    await counting.presses(users.ORGANISER, ru("listing-role-choice-representative"))
    await counting.presses(users.ORGANISER, ru("form-send-listing"), ru("invitation-button"))


async def test_invalid_answers_going_back_and_cancelling(counting: CallCountingWorld) -> None:
    await fill_application(counting)
    await counting.presses(APPLICANT, ru("label-applicant_phone"))
    await counting.says(APPLICANT, "+7 383 OOO-OO-O2", ru("form-back"))
    await counting.presses(APPLICANT, ru("label-applicant_phone"))
    await counting.says(APPLICANT, "/menu")
    await counting.presses(APPLICANT, ru("form-resume"))
    await counting.says(APPLICANT, "отмена")
    await counting.presses(APPLICANT, ru("form-restore"))
    await counting.says(APPLICANT, "/start")
    await counting.presses(APPLICANT, ru("newcomer-apply"), ru("form-resume"))
    await counting.says(APPLICANT, "+7 383 000-00-02")
    await counting.presses(APPLICANT, ru("label-applicant_inn"))
    await counting.says(APPLICANT, "5499OOOO25")
    await counting.presses(APPLICANT, ru("form-accept-suggestion", value="5499000025"))
    await counting.says(APPLICANT, "ещё что-нибудь", "/cancel", "вне анкеты", "/nonsense")


async def test_application_question_refusal_and_withdrawal(counting: CallCountingWorld) -> None:
    await register_organisers(counting)
    await submit_application(counting, users.participant(2))
    await counting.presses(users.ORGANISER, ru("application-write"))
    await counting.says(users.ORGANISER, "Где ваш участок?")
    await counting.presses(users.ORGANISER, ru("application-refuse"))
    await counting.says(users.ORGANISER, "Нет адреса")
    await counting.presses(users.ORGANISER, ru("form-send-application_refusal"))
    await counting.presses(APPLICANT, ru("application-edit"), ru("label-applicant_address"))
    await counting.says(APPLICANT, "630001, г. Новосибирск")
    await counting.presses(
        APPLICANT, ru("form-send-application"), ru("application-open"), ru("application-withdraw")
    )
    await counting.presses(users.ORGANISER, ru("application-accept"))


async def test_organisers_languages_and_personal_data(counting: CallCountingWorld) -> None:
    await register_organisers(counting)
    await counting.says(users.ORGANISER, "/organisers", "/participants", "/help", "/language")
    await counting.presses(users.ORGANISER, ru("language-en"))
    await counting.asks_for_file(users.ORGANISER, "/mydata")
    await counting.says(users.ORGANISER, "/organisers")
    await counting.presses(users.ORGANISER, en("staff-step-down"))
    await start_and_consent(counting, users.STRANGER)
    await counting.asks_for_file(users.STRANGER, "/mydata")
    await counting.says(users.STRANGER, "/forget")
    await counting.presses(users.STRANGER, ru("erase-yes"))


async def test_longest_application_card_needs_no_extra_call(counting: CallCountingWorld) -> None:
    await register_organisers(counting)
    name = "Яков" * 18 + ", председатель правления"
    await fill_application(counting, organisation="Щука" * 25, name=name)
    await counting.presses(APPLICANT, ru("label-applicant_address"))
    await counting.says(APPLICANT, "Эхом" * 75)
    await counting.presses(APPLICANT, ru("form-send-application"))
    await counting.presses(users.ORGANISER, ru("application-refuse"))
    await counting.says(users.ORGANISER, "Нет" * 333)
    card = await counting.presses(users.ORGANISER, ru("form-send-application_refusal"))
    assert "Эхом" * 75 in card
    assert "Нет" * 333 in card
