"""Export and erasure of personal data."""

from __future__ import annotations

from bot.sandbox.demo.cluster import start_and_consent
from bot.sandbox.telegram.faults import Fault
from tests.support import users
from tests.support.steps.announcements import (
    ANNA,
    ORGANISER,
    correct_announcement,
    send_announcement,
    set_up_audience,
)
from tests.support.steps.ballots import cast_vote, open_ballot
from tests.support.steps.live_cards import advance_time
from tests.support.steps.people import (
    admit_organisation,
    download_personal_data,
    register_organisers,
    submit_application,
)
from tests.support.world import World


async def test_data_export_is_human_readable(
    world: World,
) -> None:
    await register_organisers(world)
    participant = users.participant(3)
    await admit_organisation(world, participant)
    assert "В файле всё, что о вас хранится" in await world.says(users.APPLICANT, "/mydata")
    export = await download_personal_data(world, users.APPLICANT)
    assert f"Имя: {participant.name}" in export
    assert f"Номер учётной записи Telegram: {users.APPLICANT}" in export
    assert "Согласие на обработку персональных данных, версия 2026-11" in export
    assert "org03@example.org" in export
    assert participant.full_name in export
    for artefact in ("{", "null", "&amp;", "\\n", "accepted", "buttons"):
        assert artefact not in export


async def test_data_export_includes_votes(world: World) -> None:
    await register_organisers(world)
    await admit_organisation(world, users.participant(3))
    await open_ballot(world)
    await cast_vote(world, users.APPLICANT, "За")
    export = await download_personal_data(world, users.APPLICANT)
    assert f"{users.participant(3).short_name}: За, 2 марта 2026 г." in export
    assert "Что вы сообщали о вехах" not in export


async def test_data_export_omits_unsent_and_recalled_announcements(world: World) -> None:
    await set_up_audience(world)
    delivered, scheduled, stopped, recalled = "Субботник в мае", "Ждёт утра", "Не то", "Секретно"
    await send_announcement(world, delivered)
    await send_announcement(world, recalled)
    await world.presses(ORGANISER, "Удалить", "Да, удалить")
    await advance_time(world, minutes=1)
    world.telegram.faults.add(Fault("429", method="sendmessage", chat_id=ANNA, retry_after=600))
    await send_announcement(world, stopped)
    await world.presses(ORGANISER, "Удалить", "Да, удалить")
    await advance_time(world, hours=11)
    await send_announcement(world, scheduled)
    export = await download_personal_data(world, ANNA)
    assert delivered in export
    assert "Объявление: сообщение отозвано" in export
    for text in (scheduled, stopped, recalled):
        assert text not in export


async def test_data_export_lists_what_a_person_wrote_edited_and_answered(world: World) -> None:
    await set_up_audience(world)
    await send_announcement(world, "Субботник в мае", "С отметкой")
    await correct_announcement(world, "Субботник в июне")
    await world.presses(ANNA, "Прочитано")
    authors, members = [await download_personal_data(world, each) for each in (ORGANISER, ANNA)]
    assert "создано «Субботник в июне»" in authors
    assert "изменено «Субботник в июне»" in authors
    assert "ответ на «Субботник в июне»" in members
    assert "ответ на «" not in authors
    assert "создано «" not in members


async def test_erasure_reaches_announcements_and_their_history(world: World) -> None:
    await set_up_audience(world)
    name = users.participant(2).name
    await send_announcement(world, f"Докладчик: {name}", "С отметкой")
    await correct_announcement(world, f"Ведущий: {name}")
    await world.presses(ANNA, "Прочитано")
    await world.says(ANNA, "/forget")
    await world.presses(ANNA, "Да, стереть")
    await world.says(ORGANISER, "/menu")
    card = await world.presses(ORGANISER, "Объявления", "Ведущий")
    assert "Ответили: 1 из 2" in card, "the response is the organisation's"
    history = await world.presses(ORGANISER, "История")
    assert "Докладчик" in history
    assert name not in card + history
    assert name not in str(await world.rows("SELECT body FROM outbox"))


async def test_history_does_not_name_an_erased_author(world: World) -> None:
    await set_up_audience(world)
    await send_announcement(world, "Субботник")
    await world.says(ORGANISER, "/forget")
    await world.presses(ORGANISER, "Да, стереть")
    await world.says(users.SECOND_ORGANISER, "/menu")
    history = await world.presses(users.SECOND_ORGANISER, "Объявления", "Субботник", "История")
    assert "Создано" in history
    assert "Секретарёва" not in history
    assert "None" not in history


async def test_data_export_in_english(world: World) -> None:
    await start_and_consent(world, users.STRANGER)
    await world.says(users.STRANGER, "/language")
    await world.presses(users.STRANGER, "English")
    assert "Your personal data" in await download_personal_data(world, users.STRANGER)


async def test_erasure_needs_confirmation_and_removes_all_personal_data(world: World) -> None:
    await register_organisers(world)
    await admit_organisation(world, users.participant(3))
    confirmation = await world.says(users.APPLICANT, "/forget")
    assert "Вернуть их будет нельзя" in confirmation
    assert "Меню" in world.labels(users.APPLICANT)
    receipt = await world.presses(users.APPLICANT, "Да, стереть")
    assert "ваши данные стёрты" in receipt

    tables = await world.rows("SELECT name FROM sqlite_master WHERE type = 'table'")
    table_rows = [await world.rows(f"SELECT * FROM {table}") for (table,) in tables]
    dump = str(table_rows)
    for personal in ("Вера", "Полевая", "org03@example.org", "+73830000003"):
        assert personal not in dump
    assert (str(users.APPLICANT),) not in await world.rows("SELECT address FROM identities")
    assert "Приобская биокерамика" in dump
    assert await world.rows("SELECT COUNT(*) FROM consents WHERE withdrawn_at IS NULL") == [(2,)]


async def test_erased_person_can_register_again(world: World) -> None:
    await start_and_consent(world, users.STRANGER)
    await world.says(users.STRANGER, "/forget")
    await world.presses(users.STRANGER, "Да, стереть")
    assert "ничего о вас не сохраняем" in await world.says(users.STRANGER, "/menu")
    await start_and_consent(world, users.STRANGER)
    assert "пока без организации" in world.screen(users.STRANGER)


async def test_erasure_withdraws_a_pending_application(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(3))
    await world.says(users.APPLICANT, "/forget")
    await world.presses(users.APPLICANT, "Да, стереть")
    card = await world.presses(users.ORGANISER, "Принять")
    assert "отозвана" in world.alert(users.ORGANISER)
    assert "Полевая" not in card
    assert await world.rows("SELECT COUNT(*) FROM organisations") == [(0,)]


async def test_last_organiser_cannot_be_erased(world: World) -> None:
    await start_and_consent(world, users.ORGANISER)
    await world.says(users.ORGANISER, "/forget")
    await world.presses(users.ORGANISER, "Да, стереть")
    assert "Единственный организатор уйти не может" in world.alert(users.ORGANISER)
    await world.says(users.ORGANISER, "/menu")
    assert "Заявки" in await world.all_labels(users.ORGANISER)


async def test_erase_button_replayed_by_another_account_does_not_erase_its_owner(
    world: World,
) -> None:
    await start_and_consent(world, users.STRANGER)
    await world.says(users.STRANGER, "/forget")
    message = world.messages(users.STRANGER)[-1]
    data = message["buttons"][0][0]["data"]
    active_people = "SELECT id FROM people WHERE erased_at IS NULL"
    [owner] = await world.rows(active_people)

    world.telegram.press(users.COLLEAGUE, message["message_id"], data)  # not registered
    await world.settle()
    assert await world.rows(active_people) == [owner]

    await start_and_consent(world, users.APPLICANT)
    world.telegram.press(users.APPLICANT, world.messages(users.APPLICANT)[-1]["message_id"], data)
    await world.settle()
    assert await world.rows(active_people) == [owner], "only the sender is erased"
