"""What waits in the outbox is asked, as it goes out, whether it still holds."""

from __future__ import annotations

from collections.abc import AsyncIterator, Sequence
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from bot.core.delivery.outbox import OutboxWorker
from bot.sandbox.telegram.faults import Fault
from bot.ui.feature import Feature
from bot.ui.rendering import RenderedScreen
from bot.ui.request import Context
from bot.ui.screen import Screen, Text, screen
from storage.database import open_database
from tests.support.outbox import BEGINNING, HOUSE, Post

ANN, BORIS = 101, 102


@pytest.fixture
async def post(tmp_path: Path) -> AsyncIterator[Post]:
    database = await open_database(tmp_path / "veche.db")
    yield Post(database, tmp_path / "veche.db")
    await database.close()


async def test_what_has_become_needless_is_dropped_and_the_next_one_goes(post: Post) -> None:
    def is_wanted(_context: Context, _person_id: int, about: str) -> bool:
        return about != "Проголосуйте"

    ann = await post.know(ANN)
    postman = post.hire(house=replace(HOUSE, features=Feature(before_send={"reminder": is_wanted})))
    await post.plan(ann, "Проголосуйте", kind="reminder")
    await post.plan(ann, "Итоги", kind="reminder")
    await postman.deliver_due()
    assert post.got(ANN) == ["Итоги"]
    assert await post.rows("SELECT state, why FROM deliveries WHERE id = 1") == [
        ("expired", "needless")
    ]


async def test_it_is_asked_with_the_store_open_for_each_person(post: Post) -> None:
    def is_russian(context: Context, person_id: int, _about: str) -> bool:
        return context.store.people.get(person_id).language == "ru"

    ann, boris = await post.know(ANN), await post.know(BORIS, language="en")
    postman = post.hire(house=replace(HOUSE, features=Feature(before_send={"news": is_russian})))
    for person in (ann, boris):
        await post.plan(person, "Новость")
    await postman.deliver_due()
    assert (post.got(ANN), post.got(BORIS)) == (["Новость"], [])


async def test_a_question_that_fails_keeps_nothing_back(post: Post) -> None:
    def fails(_context: Context, _person_id: int, _about: str) -> bool:
        raise ZeroDivisionError

    ann = await post.know(ANN)
    postman = post.hire(house=replace(HOUSE, features=Feature(before_send={"news": fails})))
    await post.plan(ann, "Новость", expires_at=post.clock.now() + timedelta(minutes=1))
    await postman.deliver_due()
    assert post.got(ANN) == ["Новость"]


async def test_words_that_are_not_true_any_more_are_said_anew_and_kept(post: Post) -> None:
    def say(context: Context, _person_id: int, _about: str) -> Screen | bool:
        is_late = context.now >= BEGINNING + timedelta(days=1)
        return screen(Text("menu-desk")) if is_late else True

    ann = await post.know(ANN)
    postman = post.hire(house=replace(HOUSE, features=Feature(before_send={"reminder": say})))
    await post.plan(ann, "Сегодня срок", kind="reminder")
    post.clock.seconds += 24 * 3600
    await postman.deliver_due()
    [read] = post.got(ANN)
    assert read != "Сегодня срок"
    [(kept,)] = await post.rows("SELECT body FROM deliveries")
    assert RenderedScreen.from_json(kept).html == read


def hire_gatherer(post: Post) -> OutboxWorker:
    def list_all(_context: Context, _person_id: int, abouts: Sequence[str]) -> Screen:
        return screen(Text.of("fault-notice", code=", ".join(abouts), kind=""))

    def is_open(_context: Context, _person_id: int, about: str) -> bool:
        return about != "закрыто"

    app_context = replace(
        HOUSE, features=Feature(before_send={"reminder": is_open}, digests={"reminder": list_all})
    )
    return post.hire(house=app_context)


async def test_several_reminders_for_one_person_come_as_one_message(post: Post) -> None:
    postman = hire_gatherer(post)
    ann, boris = await post.know(ANN), await post.know(BORIS)
    for about in ("первое", "закрыто", "второе"):
        await post.plan(ann, about, kind="reminder")
    await post.plan(ann, "Итоги")
    await post.plan(boris, "одно", kind="reminder")
    await postman.deliver_due()
    both, results = post.got(ANN)
    assert "первое, второе" in both
    assert results == "Итоги"
    assert post.got(BORIS) == ["одно"]
    assert await post.states() == ["sent", "expired", "sent", "sent", "sent"]


async def test_what_did_not_arrive_together_goes_together_again(post: Post) -> None:
    postman = hire_gatherer(post)
    ann = await post.know(ANN)
    for about in ("первое", "второе"):
        await post.plan(ann, about, kind="reminder")
    post.telegram.faults.add(Fault("lost", method="sendMessage"))
    await postman.deliver_due()
    post.clock.seconds += 10
    await postman.deliver_due()
    first, again = post.got(ANN)
    assert first in again
    assert again.startswith("Повтор")
    assert await post.states() == ["sent", "sent"]
