"""Per-user throttling: one warning, then no replies until the token bucket refills."""

from __future__ import annotations

from bot.runtime.inbound.events import IncomingUpdate
from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.labels import ru
from tests.support.presses import press_label
from tests.support.steps.application_form import chat_transcript, fill_application
from tests.support.steps.people import register_organisers, submit_applications
from tests.support.world import World

WARNING = "Слишком много действий подряд. Подождите минуту: до тех пор ответа не будет."
USER = users.STRANGER


async def test_commands_over_the_limit_get_one_warning_and_no_replies(world: World) -> None:
    await start_and_consent(world, USER)
    world.clock.tick(minutes=2)
    before = len(world.messages(USER))
    for _ in range(30):
        await world.says(USER, "/help")
    answers = [m["text"] for m in world.messages(USER)[before:]]
    assert len(answers) == 21
    assert answers.count(WARNING) == 1
    assert answers[-1] == WARNING


async def test_bucket_refills_over_time(world: World) -> None:
    await start_and_consent(world, USER)
    for _ in range(30):
        await world.says(USER, "/help")
    world.clock.tick(seconds=4)
    assert "Как здесь всё устроено" in await world.says(USER, "/help")
    before = len(world.messages(USER))
    await world.says(USER, "/help")
    assert len(world.messages(USER)) == before, "only one token was refilled"
    world.clock.tick(minutes=1)
    for _ in range(20):
        assert "Как здесь всё устроено" in await world.says(USER, "/help")
    assert await world.says(USER, "/help") == WARNING, "a new minute, a new warning"


async def test_burst_of_commands_gets_one_warning(world: World) -> None:
    await start_and_consent(world, USER)
    world.clock.tick(minutes=2)
    before = len(world.messages(USER))
    for _ in range(40):
        world.telegram.say(USER, "/menu")
    await world.settle()
    menu, *other_menus, last = [m["text"] for m in world.messages(USER)[before:]]
    assert ru("menu-newcomer") in menu
    assert last == WARNING
    assert len(other_menus) < 20, "a newer menu replaces an unsent one"


async def test_valid_form_answers_are_not_throttled(world: World) -> None:
    await register_organisers(world)
    await fill_application(world)
    await world.presses(users.APPLICANT, ru("label-applicant_address"))
    await world.says(users.APPLICANT, "Бердск")
    assert "Заявка отправлена" in await world.presses(users.APPLICANT, ru("form-send-application"))
    assert WARNING not in chat_transcript(world)


async def test_form_can_be_answered_with_an_empty_bucket(world: World) -> None:
    await start_and_consent(world, USER)
    await world.presses(USER, ru("newcomer-apply"))
    prompt = await world.says(USER, users.participant(2).inn)
    for _ in range(25):
        await world.says(USER, "/help")
    world.clock.tick(seconds=4)
    await world.says(USER, "/menu")
    assert await world.presses(USER, ru("form-resume")) == prompt, (
        "the first callback from a new screen"
    )
    assert "Какая у неё роль" in await world.says(USER, users.participant(2).short_name)


async def test_repeated_invalid_answers_are_throttled(world: World) -> None:
    await start_and_consent(world, USER)
    await world.presses(USER, ru("newcomer-apply"))
    before = len(world.messages(USER))
    for _ in range(60):
        await world.says(USER, "5499000019")
    answers = [m["text"] for m in world.messages(USER)[before:]]
    assert answers.count(WARNING) == 1
    assert len(answers) < 45


async def test_repeated_stale_callbacks_get_one_warning_alert(world: World) -> None:
    await start_and_consent(world, USER)
    world.clock.tick(minutes=2)
    old_message_id = world.messages(USER)[-1]["message_id"]
    await world.says(USER, "/help")
    queries = [world.telegram.press(USER, old_message_id, "x") for _ in range(60)]
    await world.settle()
    answers = [world.telegram.callback_answer(query) for query in queries]
    assert answers.count(None) >= 19, "twenty are answered, plus twenty from new screens"
    assert [a["text"] for a in answers if a].count(WARNING) == 1


async def test_menu_navigation_is_not_throttled(world: World) -> None:
    await start_and_consent(world, USER)
    for _ in range(25):
        await world.presses(USER, ru("menu-help"), ru("menu-button"))
    assert WARNING not in chat_transcript(world, USER) + world.alert(USER)


async def test_flooding_does_not_affect_other_users(world: World) -> None:
    await start_and_consent(world, USER)
    for _ in range(30):
        world.telegram.say(USER, "/menu")
    world.telegram.start(users.APPLICANT)
    await world.settle()
    assert "находят партнёров" in world.screen(users.APPLICANT)


async def test_nothing_is_stored_about_strangers(world: World) -> None:
    tables = ("people", "identities", "consents", "drafts", "applications", "outbox", "journal")
    tables += ("typed_messages",)
    before = [await world.rows(f"SELECT * FROM {table}") for table in tables]
    for text in ("/start", "/help", "привет", "/start КОД", "/menu"):
        await world.says(USER, text)
    world.telegram.send_sticker(USER)
    await world.settle()
    await world.presses(USER, ru("consent-refuse"))
    assert [await world.rows(f"SELECT * FROM {table}") for table in tables] == before
    handled = await world.rows("SELECT * FROM handled_updates")
    assert str(USER) not in str([row[2:] for row in handled])
    assert IncomingUpdate.__dataclass_fields__.keys() == {
        *("update_id", "chat_id", "sender", "event", "is_from_web", "message_id")
    }


async def test_organiser_can_accept_many_applications_quickly(world: World) -> None:
    await register_organisers(world)
    await submit_applications(world, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 12, 13)
    await world.says(users.ORGANISER, *["/help"] * 15)
    for message in world.messages(users.ORGANISER):
        if "Заявка №" in message["text"]:
            press_label(
                world.telegram, users.ORGANISER, message["message_id"], ru("application-accept")
            )
    await world.settle()
    assert await world.rows("SELECT COUNT(*) FROM organisations") == [(12,)]
    assert WARNING not in chat_transcript(world, users.ORGANISER)
