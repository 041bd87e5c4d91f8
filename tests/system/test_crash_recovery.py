"""The process is killed at the worst moments and started again: nothing is lost or done twice."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import httpx
import pytest
import pytest_asyncio

from bot.sandbox.demo.cluster import enter
from tests.support import fork_server, users
from tests.support.bot_process import Outside, Prepared, ended, outside, until
from tests.support.steps.application_form import walk_to_review
from tests.support.steps.people import seat_organisers
from tests.support.timeouts import HANG_TIMEOUT_SECONDS
from tests.support.world import TOKEN, World, settings_for

ME = users.APPLICANT
KILLED = 137


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def prepared(tmp_path_factory: pytest.TempPathFactory) -> Prepared:
    """An applicant has the whole form before them."""
    world = await World.open(settings_for(tmp_path_factory.mktemp("prepared")))
    for account, (first, last, language) in users.NAMES.items():
        world.telegram.add_person(first, last_name=last, language_code=language, person_id=account)
    await seat_organisers(world)
    await walk_to_review(world)
    await enter(world, users.STRANGER)
    await world.app.close()
    return Prepared(world)


@pytest.fixture
async def place(prepared: Prepared, tmp_path: Path) -> AsyncIterator[Outside]:
    """The applicant has not yet sent it, and nobody serves the cluster."""
    folder = tmp_path / "data"
    async with outside(prepared.copy_to(folder)) as place:
        yield place
    assert TOKEN not in place.written()
    assert TOKEN.partition(":")[2] not in place.written()
    kept = b"".join(path.read_bytes() for path in folder.iterdir() if path.is_file())
    assert TOKEN.encode() not in kept


def send(place: Outside) -> None:
    """Press Send on the review card."""
    place.telegram.press_label(ME, place.world._with_button(ME, "Отправить"), "Отправить")


def sent(place: Outside) -> list[str]:
    return [text for text in place.texts(ME) if "отправлена на проверку" in text]


def cards(place: Outside, organiser: int) -> list[str]:
    return [text for text in place.texts(organiser) if "Заявка № 1" in text]


async def test_killed_before_the_commit_nothing_is_kept_and_telegram_brings_it_again(
    place: Outside,
) -> None:
    dying = place.start(FAIL_POINT="before-commit")
    send(place)
    assert await ended(dying) == KILLED
    assert place.rows("SELECT * FROM applications") == []
    place.start()
    await until(lambda: sent(place) and cards(place, users.ORGANISER))
    assert place.rows("SELECT id, status FROM applications") == [(1, "sent")]
    assert len(sent(place)) == 1


async def test_killed_between_commit_and_answer_the_receipt_comes_and_nothing_is_done_twice(
    place: Outside,
) -> None:
    dying = place.start(FAIL_POINT="committed-not-answered")
    send(place)
    assert await ended(dying) == KILLED
    assert place.rows("SELECT id, status FROM applications") == [(1, "sent")]
    assert sent(place) == []
    place.start()
    await until(lambda: any("Заявка № 1: на проверке" in text for text in place.texts(ME)))
    to_come = (
        users.ORGANISER,
        users.SECOND_ORGANISER,
    )  # the kill may have caught a card on its way
    await until(lambda: place.tick(seconds=1) or all(cards(place, o) for o in to_come))
    place.tick(seconds=30)
    await until(lambda: sent(place))
    assert len(sent(place)) == 1
    assert [len(cards(place, o)) for o in (users.ORGANISER, users.SECOND_ORGANISER)] == [1, 1]
    assert place.rows("SELECT COUNT(*) FROM applications") == [(1,)]
    assert place.rows("SELECT COUNT(*) FROM journal WHERE entry LIKE '%application sent%'") == [
        (1,)
    ]


@pytest.mark.parametrize(("point", "copies"), [("attempt-recorded", 1), ("sent-not-recorded", 2)])
async def test_killed_while_sending_the_card_arrives_and_a_repeat_says_so(
    place: Outside, point: str, copies: int
) -> None:
    dying = place.start(FAIL_POINT=point)
    send(place)
    assert await ended(dying) == KILLED
    place.start()
    await until(lambda: place.tick(seconds=1) or _states(place) == {"sent"})
    arrived = [cards(place, o) for o in (users.ORGANISER, users.SECOND_ORGANISER)]
    assert all(arrived)
    most = max(arrived, key=len)
    assert len(most) == copies
    assert "Повтор: возможно, вы уже получили это сообщение." in most[-1]
    for of_one in arrived:
        assert all("Повтор" in text for text in of_one[1:]), "no repeat is undeclared"


def _states(place: Outside) -> set[object]:
    rows = place.rows("SELECT state FROM deliveries WHERE kind = 'application'")
    return {state for (state,) in rows}


async def test_sigterm_under_load_exits_cleanly_and_repeats_no_answer(place: Outside) -> None:
    working = place.start()
    for number in range(12):
        place.telegram.say(users.STRANGER, f"/menu {number}")
        place.telegram.say(ME, "/help")
    place.telegram.say(ME, "/language")
    before = len(place.texts(ME))
    await until(lambda: len(place.texts(ME)) > before)
    working.terminate()
    assert await ended(working) == 0
    place.start()
    await until(lambda: "Выберите язык" in place.texts(ME)[-1])
    assert len(place.texts(ME)) <= before + 13, "no answer is given twice"


async def test_a_second_process_in_the_same_folder_refuses_to_start(place: Outside) -> None:
    place.start()
    await until(lambda: "Veche serves" in place.written())
    before = len(place.written())
    second = place.start(HTTP_PORT="29999")
    assert await ended(second) == 1
    said = place.written()[before:].strip().splitlines()
    [sentence] = [line for line in said if "another Veche" in line]
    assert str(place.folder) in sentence
    assert "Traceback" not in "".join(said)


async def test_updates_come_by_a_webhook_too_and_only_with_its_secret(place: Outside) -> None:
    hook = f"http://127.0.0.1:{place.port}/hook"
    place.start(fork_server.python_veche, WEBHOOK_URL=hook)
    send(place)
    await until(lambda: sent(place) and cards(place, users.ORGANISER))
    forged = {"update_id": 1, "message": {"text": "/forget"}}
    async with httpx.AsyncClient(timeout=HANG_TIMEOUT_SECONDS) as stranger:
        for headers in ({}, {"X-Telegram-Bot-Api-Secret-Token": "wrong"}):
            answer = await stranger.post(hook, json=forged, headers=headers)
            assert answer.status_code == 403
        assert (await stranger.get(hook)).status_code == 405
        assert (await stranger.get(f"http://127.0.0.1:{place.port}/readyz")).status_code == 200
    assert place.rows("SELECT COUNT(*) FROM inbox WHERE update_id = 1") == [(0,)]
