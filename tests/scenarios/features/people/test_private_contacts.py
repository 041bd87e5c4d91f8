"""A telephone or email that is typed beside a name never becomes part of what others see."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest

from bot.features.meetings.attendance.forms import ATTENDEE_FORM, GUEST_FORM
from bot.features.meetings.forms import GUESTS, MEETING_FORM
from bot.features.people.accounts.forms import OWN_NAME_FORM
from bot.features.people.applications import forms as application_forms
from bot.features.people.listings import forms as listing_forms
from bot.framework.forms.engine import parse_answers
from bot.framework.forms.phone_question import COUNTRY
from bot.framework.forms.question_types import ParseContext, Question
from bot.lib.refusal import Refusal
from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.labels import ru
from tests.support.steps.application_form import fill_application_until
from tests.support.steps.people import register_organisers
from tests.support.users import APPLICANT, ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

NAME = "Орлова Вера Андреевна"
PHONE = "+79130000002"
EMAIL = "vera@example.org"
LISTED = "SELECT p.name, l.position, l.phone FROM listings l JOIN people p ON p.id = l.person_id"
CONTEXT = ParseContext({COUNTRY: "RU"}, datetime(2026, 3, 2, tzinfo=UTC))
APPLICATION = application_forms.APPLICATION_FORM.questions_by_key
LISTING = listing_forms.LISTING_FORM.questions_by_key


@pytest.mark.parametrize(
    "messages",
    [
        [f"{NAME}, директор, 8 913 000-00-02, {EMAIL}"],
        [f"{NAME}, директор, {EMAIL}", "8 913 000-00-02"],
        [f"{NAME}, директор", f"8 913 000-00-02, {EMAIL}"],
        [f"{NAME}, директор", f"Почта {EMAIL}\nтел. +7 (913) 000-00-02"],
    ],
)
async def test_only_staff_see_an_applicants_contacts(world: World, messages: list[str]) -> None:
    await register_organisers(world)
    await fill_application_until(world, "name")

    assert EMAIL in await world.says(APPLICANT, *messages)
    await world.presses(APPLICANT, ru("form-send-application"))

    assert f"+7 913 000-00-02 · {EMAIL}" in world.screen(ORGANISER)
    await world.presses(ORGANISER, ru("application-accept"))
    assert await world.rows(LISTED) == [(NAME, "директор", PHONE)]
    assert await world.rows("SELECT address FROM identities WHERE channel = 'email'") == []


async def test_the_website_takes_contacts_out_of_a_name_too(world: World) -> None:
    await register_organisers(world)
    await start_and_consent(world, APPLICANT)
    browser = await telegram_user_browser(world, APPLICANT)
    await browser.opens("/")
    await browser.presses(ru("menu-apply"))
    maker = users.participant(2)

    await browser.fills(
        applicant_inn=maker.inn,
        applicant_organisation=maker.short_name,
        applicant_role=maker.cluster_role,
        applicant_name=f"{NAME}, директор, 8 913 000-00-02, {EMAIL}",
    )
    await browser.fills()
    await world.settle()

    assert EMAIL in world.screen(ORGANISER)
    await world.presses(ORGANISER, ru("application-accept"))
    assert await world.rows(LISTED) == [(NAME, "директор", PHONE)]


@pytest.mark.parametrize("question", [APPLICATION["applicant_name"], LISTING["listing_name"]])
@pytest.mark.parametrize(
    "text",
    [
        f"{NAME}, директор, тел. 8 (913) 000-00-02, e-mail: {EMAIL}",
        f"{NAME}\nдиректор\n+7\xa0913\xa0000–00–02\n{EMAIL}",
        f"{NAME} директор 89130000002 {EMAIL}",
        f"{NAME} <{EMAIL}>, директор (8.913.000.00.02)",
        f"{EMAIL}; моб.: +7-913-000-00-02; директор {NAME}",
    ],
)
def test_contacts_go_to_their_own_fields(question: Question, text: str) -> None:
    answers = parse_answers(question, text, CONTEXT)
    assert set(answers.values()) == {NAME, "директор", PHONE, EMAIL}


@pytest.mark.parametrize(
    "question",
    [
        APPLICATION["applicant_position"],
        LISTING["listing_position"],
        OWN_NAME_FORM.questions[0],
        ATTENDEE_FORM.questions[0],
        GUEST_FORM.questions[0],
        MEETING_FORM.questions_by_key[GUESTS],
    ],
)
def test_a_public_field_refuses_a_telephone_but_not_other_numbers(question: Question) -> None:
    for phone in ("8 913 000-00-02", "222-33-44", "8.913.000.00.02"):
        with pytest.raises(Refusal) as refusal:
            parse_answers(question, f"Вера Орлова, тел. {phone}", CONTEXT)
        assert refusal.value.key == "answers-public-contact"
    for text in ("Ким, командир в/ч 12345", "Ким, по доверенности № 12-2026 от 01.02.2026"):
        assert parse_answers(question, text, CONTEXT) == {question.key: text}
