"""Deciding, correcting and withdrawing applications."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.labels import ru
from tests.support.steps.application_form import chat_transcript, fill_application
from tests.support.steps.assembly import as_person
from tests.support.steps.inbox import let_staff_hear
from tests.support.steps.people import (
    add_by_name,
    admit_organisation,
    list_by_email,
    register_organisers,
    submit_application,
)
from tests.support.users import APPLICANT, COLLEAGUE, ORGANISER, SECOND_ORGANISER, STRANGER
from tests.support.web_client import telegram_user_browser
from tests.support.world import EDIT, World

MAKER = users.participant(2)
AS_LISTED = ru("application-as-listed")
ORGANISATIONS = "SELECT short_name, inn, status FROM organisations ORDER BY id"
LISTINGS = """SELECT p.name, l.role FROM listings l JOIN people p ON p.id = l.person_id
    WHERE l.ended_at IS NULL ORDER BY l.id"""


@pytest.fixture
async def cluster(world: World) -> World:
    await register_organisers(world)
    return world


def find_button(world: World, person: int, label: str) -> tuple[int, str]:
    """Return the message id and data of a button, to press it when it is out of date."""
    message = world.messages(person)[-1]
    [data] = [b["data"] for row in message["buttons"] for b in row if b["text"] == label]
    return message["message_id"], data


async def press(world: World, person: int, button: tuple[int, str]) -> None:
    world.telegram.press(person, *button)
    await world.settle()


async def let_cards_update(world: World) -> None:
    world.clock.tick(minutes=1)
    await world.settle()


async def correct_address(world: World) -> None:
    await world.says(APPLICANT, "/menu")
    await world.presses(
        APPLICANT, ru("menu-own-application"), ru("application-edit"), ru("label-applicant_address")
    )
    await world.says(APPLICANT, "г. Бердск, ул. Новая, 5")
    await world.presses(APPLICANT, ru("form-send-application"))


@pytest.mark.essential
async def test_accepting_gives_the_vote_at_once(cluster: World) -> None:
    assert "ООО «Обь-Имплант» · заявка № 1" in await submit_application(cluster, MAKER)
    card = cluster.screen(ORGANISER)
    assert MAKER.inn in card
    assert "+7 383 000-00-02" in card
    assert cluster.screen(SECOND_ORGANISER) == card
    assert "ООО «Обь-Имплант» хочет вступить" in await cluster.says(ORGANISER, "/desk")

    assert ru("application-toast") in await cluster.presses(
        ORGANISER, "хочет вступить", ru("application-accept")
    )

    assert await cluster.rows(ORGANISATIONS) == [(MAKER.short_name, MAKER.inn, "votes")]
    assert await cluster.rows("SELECT full_name, ogrn, kpp, legal_form FROM organisations") == [
        (MAKER.full_name, MAKER.ogrn, MAKER.kpp, "ooo")
    ]
    assert await cluster.rows(LISTINGS) == [("Борис Заречный", "main")], "not the Telegram name"
    assert "с правом голоса" in cluster.screen(APPLICANT)
    assert ru("label-organisation_offers") in await cluster.presses(
        APPLICANT, ru("application-describe")
    )
    assert "хочет вступить" not in await cluster.says(ORGANISER, "/desk")
    await let_cards_update(cluster)
    assert ru("application-toast") in cluster.screen(SECOND_ORGANISER)
    assert ru("application-accept") not in cluster.labels(SECOND_ORGANISER)


async def test_an_accepted_application_names_who_accepted_it(cluster: World) -> None:
    await submit_application(cluster, MAKER)
    await cluster.presses(SECOND_ORGANISER, ru("application-accept"))
    await let_cards_update(cluster)
    name = await as_person(cluster, SECOND_ORGANISER, lambda request: request.actor.name)
    for reader in (ORGANISER, SECOND_ORGANISER):
        assert f"с правом голоса\n{name} · 2 марта" in cluster.unfolded(reader)


async def test_two_organisers_accepting_at_once_add_one_organisation(cluster: World) -> None:
    await submit_application(cluster, MAKER)
    await cluster.all_press(dict.fromkeys((ORGANISER, SECOND_ORGANISER), ru("application-accept")))
    assert len(await cluster.rows(ORGANISATIONS)) == 1
    assert "уже принята" in cluster.alert(ORGANISER) + cluster.alert(SECOND_ORGANISER)
    assert chat_transcript(cluster).count("Заявка принята") == 1


@pytest.mark.parametrize("listed_as", ["ООО «Обь-Имплант»", "Обь-Имплант", 'ооо "обь-имплант"'])
async def test_organisation_listed_without_an_inn_does_not_get_a_second_vote(
    cluster: World, listed_as: str
) -> None:
    await list_by_email(cluster, "Вера Главная", "director@example.org", organisation=listed_as)
    [(main, _)] = await cluster.rows(LISTINGS)
    await submit_application(cluster, MAKER)
    assert f"Эта организация уже есть: {listed_as}, без ИНН" in cluster.screen(ORGANISER)

    await cluster.presses(ORGANISER, ru("application-accept-representative"))

    assert "добавлен человек" in cluster.screen(ORGANISER)
    assert await cluster.rows(ORGANISATIONS) == [(listed_as, MAKER.inn, "votes")]
    assert await cluster.rows(LISTINGS) == [(main, "main"), (MAKER.name, "representative")]


async def test_known_organisation_keeps_its_details_and_is_told(cluster: World) -> None:
    await admit_organisation(cluster, MAKER, person=COLLEAGUE)
    before = await cluster.rows("SELECT * FROM organisations")
    await submit_application(cluster, replace(MAKER, short_name="ООО «ОИ»", name="Анна Новая"))
    await cluster.presses(ORGANISER, ru("application-accept-as"))
    assert cluster.labels(ORGANISER) == [ru("application-as-person"), AS_LISTED, ru("form-back")]

    await cluster.presses(ORGANISER, ru("form-back"), ru("application-accept-representative"))

    assert await cluster.rows("SELECT * FROM organisations") == before
    assert "ООО «Обь-Имплант» новый представитель — Анна Новая" in cluster.screen(COLLEAGUE)


async def test_applicant_becomes_main_if_there_is_none_and_a_former_participant_returns(
    cluster: World,
) -> None:
    await list_by_email(
        cluster, "Вера Главная", "director@example.org", organisation=MAKER.short_name
    )
    await cluster.execute("UPDATE listings SET role = 'contact'")
    await cluster.execute("UPDATE organisations SET status = 'former'")
    await submit_application(cluster, MAKER)
    assert "вернётся в него с правом голоса" in cluster.screen(ORGANISER)
    assert "он станет основным" in cluster.screen(ORGANISER)
    await cluster.presses(ORGANISER, ru("application-accept-representative"))
    assert await cluster.rows(ORGANISATIONS) == [(MAKER.short_name, MAKER.inn, "votes")]
    assert (await cluster.rows(LISTINGS))[-1] == (MAKER.name, "main")


async def test_button_from_before_a_match_appeared_asks_again(cluster: World) -> None:
    await submit_application(cluster, MAKER)
    accept = find_button(cluster, ORGANISER, ru("application-accept"))
    await submit_application(cluster, MAKER, person=STRANGER)
    await cluster.presses(ORGANISER, ru("application-accept"))
    await press(cluster, ORGANISER, accept)
    assert "Список организаций изменился" in cluster.alert(ORGANISER)
    assert "Эта организация уже есть" in chat_transcript(cluster, ORGANISER)
    assert len(await cluster.rows(ORGANISATIONS)) == len(await cluster.rows(LISTINGS)) == 1


@pytest.mark.essential
async def test_applicant_is_accepted_as_an_observer(cluster: World) -> None:
    await submit_application(cluster, MAKER)
    await cluster.presses(ORGANISER, ru("application-accept-as"), ru("application-as-observer"))
    assert await cluster.rows(ORGANISATIONS) == [(MAKER.short_name, MAKER.inn, "observes")]
    assert "как наблюдатель" in cluster.screen(APPLICANT)


def has_blue_button(world: World, person: int) -> bool:
    rows = world.messages(person)[-1]["buttons"]
    return any(button.get("style") == "primary" for row in rows for button in row)


@pytest.mark.parametrize(
    ("was_member", "label", "status"),
    [
        (False, "application-accept-observer", "observes"),
        (False, "application-accept-voter", "votes"),
        (True, "application-return-observer", "observes"),
    ],
)
async def test_the_vote_of_an_authority_is_asked(
    cluster: World, was_member: bool, label: str, status: str
) -> None:
    if was_member:
        await add_by_name(cluster, MAKER.short_name)
        await cluster.execute("UPDATE organisations SET status = 'former'")
    await submit_application(cluster, replace(MAKER, cluster_role="authority"))
    assert not has_blue_button(cluster, ORGANISER)
    await cluster.presses(ORGANISER, ru(label))
    assert await cluster.rows(ORGANISATIONS) == [(MAKER.short_name, MAKER.inn, status)]
    assert await cluster.rows(LISTINGS) == [(MAKER.name, "main")]


async def test_whether_a_further_applicant_may_vote_is_asked(cluster: World) -> None:
    await admit_organisation(cluster, MAKER, person=COLLEAGUE)
    await submit_application(cluster, replace(MAKER, name="Анна Новая"))
    assert "Сможет ли заявитель голосовать" in cluster.unfolded(ORGANISER)
    assert not has_blue_button(cluster, ORGANISER)

    receipt = await cluster.presses(ORGANISER, ru("application-accept-contact"))

    assert "заявитель — контактное лицо" in receipt
    assert (await cluster.rows(LISTINGS))[-1] == ("Анна Новая", "contact")
    assert "Вы контактное лицо" in cluster.screen(APPLICANT)
    assert "новое контактное лицо — Анна Новая" in cluster.screen(COLLEAGUE)


async def test_namesake_can_be_accepted_separately(cluster: World) -> None:
    await list_by_email(cluster, "Вера Главная", "director@example.org", organisation="Обь-Имплант")
    await submit_application(cluster, MAKER)
    await cluster.presses(ORGANISER, ru("application-accept-as"), ru("application-as-other-voter"))
    assert [inn for _, inn, _ in await cluster.rows(ORGANISATIONS)] == [None, MAKER.inn]


async def test_applicant_is_accepted_for_another_participant(cluster: World) -> None:
    other = users.participant(3)
    await admit_organisation(cluster, other, person=COLLEAGUE)
    await admit_organisation(cluster, users.participant(4), person=STRANGER)
    before = await cluster.rows(ORGANISATIONS)
    await submit_application(cluster, MAKER)
    await cluster.presses(
        ORGANISER, ru("application-accept-as"), ru("application-as-person"), other.short_name
    )
    review = await cluster.presses(ORGANISER, ru("listing-role-choice-representative"))
    await cluster.presses(ORGANISER, ru("form-send-application_participant"))
    assert await cluster.rows(ORGANISATIONS) == before
    assert (await cluster.rows(LISTINGS))[-1] == (MAKER.name, "representative")
    assert MAKER.name in cluster.screen(COLLEAGUE)
    assert cluster.screen(COLLEAGUE) in review
    assert cluster.screen(APPLICANT) in review


@pytest.mark.parametrize("organisation", [MAKER.short_name, "ООО «Другое название»"])
async def test_applicant_takes_the_place_of_a_listed_person(
    cluster: World, organisation: str
) -> None:
    await list_by_email(cluster, "Вера Главная", None, organisation=organisation)
    await list_by_email(
        cluster, "Гущин Павел Ильич", "pavel@example.org", organisation=organisation
    )
    cluster.clock.tick(days=1)
    await submit_application(cluster, replace(MAKER, name="Павел Гущин"))
    assert f"уже есть Гущин Павел Ильич ({organisation})" in cluster.screen(ORGANISER)
    assert cluster.labels(ORGANISER)[0] == AS_LISTED
    assert not has_blue_button(cluster, ORGANISER)

    await cluster.presses(ORGANISER, AS_LISTED)
    assert "Гущин" in cluster.labels(ORGANISER)[0]
    await cluster.presses(ORGANISER, "Гущин")
    await cluster.presses(ORGANISER, ru("application-accept"))

    assert await cluster.rows(LISTINGS) == [
        ("Вера Главная", "main"),
        ("Гущин Павел Ильич", "representative"),
    ]
    assert len(await cluster.rows(ORGANISATIONS)) == 1
    assert ru("application-accepted") in cluster.screen(APPLICANT)
    newest = """SELECT l.position, i.channel FROM listings l
        JOIN identities i ON i.person_id = l.person_id
        WHERE l.listed_at > (SELECT min(listed_at) FROM listings)"""
    assert await cluster.rows(newest) == [(MAKER.position, "telegram")], "no address has moved"


async def test_listed_person_who_has_signed_in_is_told_of_losing_the_place(cluster: World) -> None:
    await admit_organisation(cluster, MAKER, person=COLLEAGUE)
    await submit_application(cluster, replace(MAKER, name="Совсем Другой"))
    assert "⚠️" not in cluster.screen(ORGANISER)
    browser = await telegram_user_browser(cluster, ORGANISER)
    await browser.opens("/applications/1")

    review = await browser.presses(AS_LISTED)
    assert "уже пользуется другой учётной записью" in review
    await browser.presses(ru("application-accept"))
    await cluster.settle()

    assert [role for _name, role in await cluster.rows(LISTINGS)] == ["main"]
    assert "Вы больше не в списке" in cluster.screen(COLLEAGUE)
    assert ru("application-accepted") in cluster.screen(APPLICANT)


async def test_name_of_somebody_who_was_listed_is_not_overwritten(cluster: World) -> None:
    await admit_organisation(cluster, users.participant(3))
    [(listed_name, _)] = await cluster.rows(LISTINGS)
    await cluster.execute("UPDATE listings SET ended_at = listed_at")
    await cluster.says(APPLICANT, "/menu")
    await submit_application(cluster, MAKER)
    await cluster.presses(ORGANISER, ru("application-accept"))
    assert await cluster.rows(LISTINGS) == [(listed_name, "main")]


@pytest.mark.essential
async def test_refused_application_is_corrected_and_sent_again(cluster: World) -> None:
    await submit_application(cluster, MAKER)
    await cluster.presses(ORGANISER, ru("application-refuse"))
    review = await cluster.says(ORGANISER, "Неверный адрес")
    assert ru("application-status-refused") in await cluster.presses(
        ORGANISER, ru("form-send-application_refusal")
    )
    assert "Причина: Неверный адрес" in cluster.screen(APPLICANT)
    assert cluster.screen(APPLICANT) in review
    assert MAKER.inn in await cluster.presses(APPLICANT, ru("application-edit"))
    await cluster.presses(APPLICANT, EDIT, ru("label-applicant_address"))
    await cluster.says(APPLICANT, "г. Бердск, ул. Новая, 5")
    assert "заявка № 2" in await cluster.presses(APPLICANT, ru("form-send-application"))
    await cluster.presses(ORGANISER, ru("application-accept"))
    assert await cluster.rows("SELECT address FROM organisations") == [("г. Бердск, ул. Новая, 5",)]


async def test_correction_updates_the_one_message_and_outdates_its_buttons(cluster: World) -> None:
    await submit_application(cluster, MAKER)
    accept, count = (
        find_button(cluster, ORGANISER, ru("application-accept")),
        len(cluster.messages(ORGANISER)),
    )
    await correct_address(cluster)
    await let_cards_update(cluster)
    assert len(cluster.messages(ORGANISER)) == count
    assert "Бердск" in cluster.screen(ORGANISER)
    await press(cluster, ORGANISER, accept)
    assert "Заявитель исправил заявку" in cluster.alert(ORGANISER)
    assert await cluster.rows(ORGANISATIONS) == []
    assert ru("application-toast") in await cluster.presses(ORGANISER, ru("application-accept"))


async def test_refusal_begun_before_a_correction_is_not_applied(cluster: World) -> None:
    await submit_application(cluster, MAKER)
    await cluster.presses(ORGANISER, ru("application-refuse"))
    await cluster.says(ORGANISER, "Неверный адрес")
    await correct_address(cluster)
    shown = await cluster.presses(ORGANISER, ru("form-send-application_refusal"))
    assert "Заявитель исправил заявку" in shown + cluster.alert(ORGANISER)
    assert "Бердск" in shown
    assert await cluster.rows("SELECT status FROM applications") == [("pending",)]


async def test_correction_sent_after_acceptance_changes_nothing(cluster: World) -> None:
    await submit_application(cluster, MAKER)
    await cluster.presses(
        APPLICANT, ru("application-open"), ru("application-edit"), ru("label-applicant_address")
    )
    await cluster.says(APPLICANT, "г. Бердск, ул. Новая, 5")
    await cluster.presses(ORGANISER, ru("application-accept"))
    shown = await cluster.presses(APPLICANT, ru("form-send-application"))
    assert "уже принята" in shown + cluster.alert(APPLICANT)
    assert await cluster.rows("SELECT status FROM applications") == [("accepted",)]


async def test_withdrawn_application_cannot_be_accepted(cluster: World) -> None:
    await submit_application(cluster, MAKER)
    accept = find_button(cluster, ORGANISER, ru("application-accept"))
    assert ru("application-status-withdrawn") in await cluster.presses(
        APPLICANT, ru("application-open"), ru("application-withdraw")
    )
    await press(cluster, ORGANISER, accept)
    assert "отозвана" in cluster.alert(ORGANISER)
    assert await cluster.rows(ORGANISATIONS) == []


async def test_question_to_the_applicant_is_answered_through_the_inbox(cluster: World) -> None:
    await submit_application(cluster, MAKER)
    await cluster.presses(ORGANISER, ru("application-write"))
    await cluster.says(ORGANISER, "Где ваш участок?")
    await cluster.presses(ORGANISER, ru("form-send-application_message"))
    question = cluster.messages(APPLICANT)[-1]
    assert "Где ваш участок?" in question["text"]
    cluster.telegram.say(APPLICANT, "В Бердске", reply_to=question["message_id"])
    await cluster.settle()
    assert "В Бердске" in await let_staff_hear(cluster, SECOND_ORGANISER)
    assert "Заявка" in cluster.screen(SECOND_ORGANISER)


async def test_staff_find_pending_applications_under_a_tab_that_counts_them(cluster: World) -> None:
    await cluster.says(ORGANISER, "/participants")
    assert ru("applications-none") in await cluster.presses(ORGANISER, ru("menu-applications"))
    await submit_application(cluster, MAKER)
    await cluster.says(ORGANISER, "/participants")
    tab = f"{ru('menu-applications')} · 1"
    assert MAKER.inn in await cluster.presses(ORGANISER, tab, MAKER.short_name)


async def test_only_staff_decide_and_others_cannot_read_or_withdraw(cluster: World) -> None:
    await admit_organisation(cluster, users.participant(3), person=COLLEAGUE)
    await submit_application(cluster, MAKER)
    _, accept = find_button(cluster, ORGANISER, ru("application-accept"))
    _, show = find_button(cluster, APPLICANT, ru("application-open"))
    await cluster.presses(APPLICANT, ru("application-open"))
    _, withdraw = find_button(cluster, APPLICANT, ru("application-withdraw"))
    await start_and_consent(cluster, STRANGER)
    await cluster.says(COLLEAGUE, "/menu")
    forged = [
        (person, data) for person in (STRANGER, COLLEAGUE) for data in (accept, show, withdraw)
    ]
    for person, data in [*forged, (APPLICANT, accept), (ORGANISER, withdraw)]:
        await press(cluster, person, (cluster.messages(person)[-1]["message_id"], data))
    assert await cluster.rows("SELECT status FROM applications") == [("pending",)]
    assert "Имплант" not in chat_transcript(cluster, STRANGER) + chat_transcript(cluster, COLLEAGUE)


async def test_fourth_application_of_a_day_stays_a_draft(cluster: World) -> None:
    await submit_application(cluster, MAKER)
    for _ in range(3):
        await cluster.presses(
            APPLICANT, ru("application-open"), ru("application-withdraw"), ru("application-edit")
        )
        shown = await cluster.presses(APPLICANT, ru("form-send-application"))
    assert ru("application-review") in shown
    assert "Суточный предел" in cluster.alert(APPLICANT)
    cluster.clock.tick(days=1, minutes=1)
    assert "№ 4" in await cluster.presses(APPLICANT, ru("form-send-application"))


async def test_daily_limit_on_applications_survives_erasure(cluster: World) -> None:
    await submit_application(cluster, MAKER)
    for _ in range(2):
        await cluster.presses(
            APPLICANT, ru("application-open"), ru("application-withdraw"), ru("application-edit")
        )
        await cluster.presses(APPLICANT, ru("form-send-application"))
    await cluster.says(APPLICANT, "/forget")
    await cluster.presses(APPLICANT, ru("erase-yes"))
    cluster.clock.tick(minutes=5)
    await start_and_consent(cluster, APPLICANT)
    await fill_application(cluster)
    await cluster.presses(APPLICANT, ru("form-send-application"))
    assert "Суточный предел" in cluster.alert(APPLICANT)
    assert await cluster.rows("SELECT id FROM applications WHERE status = 'pending'") == []


async def test_answers_of_closed_applications_are_erased_after_thirty_days(cluster: World) -> None:
    await submit_application(cluster, users.participant(3), person=STRANGER)
    await submit_application(cluster, users.participant(4), person=COLLEAGUE)
    await cluster.presses(COLLEAGUE, ru("application-open"), ru("application-withdraw"))
    await submit_application(cluster, MAKER)
    await cluster.presses(ORGANISER, ru("application-refuse"))
    await cluster.says(ORGANISER, "Не наш профиль")
    await cluster.presses(ORGANISER, ru("form-send-application_refusal"))
    kept = "SELECT status FROM applications WHERE answers <> '{}' OR reason IS NOT NULL ORDER BY id"
    for days, statuses in ((29, ["pending", "withdrawn", "refused"]), (2, ["pending"])):
        cluster.clock.tick(days=days)
        await cluster.app.cleanup.purge_expired()
        assert [status for (status,) in await cluster.rows(kept)] == statuses
    assert ru("application-status-refused") in await cluster.presses(
        APPLICANT, ru("application-open")
    )
    assert ru("application-edit") not in cluster.labels(APPLICANT)


async def test_journal_records_the_decision_without_personal_data(cluster: World) -> None:
    await submit_application(cluster, MAKER)
    await cluster.presses(ORGANISER, ru("application-accept"))
    journal = str(await cluster.rows("SELECT * FROM journal"))
    assert "application sent" in journal
    assert "application accepted" in journal
    assert "Заречный" not in journal
    assert "3830000002" not in journal


async def test_markup_in_a_name_is_escaped_everywhere(cluster: World) -> None:
    name = '<b>ООО</b> & "Рога"'
    assert name in await fill_application(cluster, organisation=name, name=name)
    assert f"{name} · заявка № 1" in await cluster.presses(APPLICANT, ru("form-send-application"))
    assert f"{name} хочет вступить" in cluster.screen(ORGANISER)
    await cluster.presses(ORGANISER, ru("application-write"))
    await cluster.says(ORGANISER, name)
    await cluster.presses(ORGANISER, ru("form-send-application_message"))
    assert name in cluster.screen(APPLICANT)
    await cluster.says(ORGANISER, "/participants")
    await cluster.presses(ORGANISER, ru("menu-applications"), name, ru("application-accept"))
    assert f"{name} — участник" in cluster.screen(APPLICANT)
