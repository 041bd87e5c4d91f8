"""The fake Telegram's update queue: offsets, filters and expiry."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from bot.sandbox.telegram.fake import FakeTelegram
from bot.sandbox.telegram.models import Json, Person
from tests.support.fake_telegram import Clock

CallApi = Callable[..., Any]
CallExpectingError = Callable[..., str]


def texts(updates: list[Json]) -> list[str]:
    return [update["message"]["text"] for update in updates]


def test_update_repeats_until_a_higher_offset_confirms_it(
    telegram: FakeTelegram, anna: Person, call_api: CallApi
) -> None:
    for word in ("раз", "два", "три"):
        telegram.say(anna.id, word)
    first = call_api("getUpdates", limit=2)
    assert texts(first) == ["раз", "два"]
    assert call_api("getUpdates", limit=2) == first
    assert texts(call_api("getUpdates", offset=first[0]["update_id"] + 1)) == ["два", "три"]
    assert call_api("getWebhookInfo")["pending_update_count"] == 2


def test_update_ids_are_consecutive(
    telegram: FakeTelegram, anna: Person, call_api: CallApi
) -> None:
    for word in ("раз", "два", "три"):
        telegram.say(anna.id, word)
    update_ids = [update["update_id"] for update in call_api("getUpdates")]
    assert update_ids == list(range(update_ids[0], update_ids[0] + 3))


def test_negative_offset_drops_all_but_the_latest_updates(
    telegram: FakeTelegram, anna: Person, call_api: CallApi
) -> None:
    for word in ("раз", "два", "три"):
        telegram.say(anna.id, word)
    assert texts(call_api("getUpdates", offset=-1)) == ["три"]
    assert texts(call_api("getUpdates")) == ["три"]


def test_allowed_updates_persist_until_changed(
    telegram: FakeTelegram, anna: Person, call_api: CallApi
) -> None:
    call_api("getUpdates", allowed_updates=["callback_query"])
    telegram.say(anna.id, "не слышно")
    telegram.press(anna.id, 1, "x")
    call_api("getUpdates")
    telegram.say(anna.id, "и это")
    assert [list(u) for u in call_api("getUpdates")] == [["update_id", "callback_query"]]
    call_api("getUpdates", allowed_updates=[])
    telegram.say(anna.id, "а это слышно")
    assert texts(call_api("getUpdates")[1:]) == ["а это слышно"]


def test_callbacks_expire_after_150_seconds_and_messages_after_a_day(
    telegram: FakeTelegram, anna: Person, call_api: CallApi, clock: Clock
) -> None:
    telegram.say(anna.id, "слово")
    telegram.press(anna.id, 1, "x")
    clock.tick(seconds=150)
    assert len(call_api("getUpdates")) == 2
    clock.tick(seconds=1)
    assert texts(call_api("getUpdates")) == ["слово"]
    clock.tick(days=1)
    assert call_api("getUpdates") == []


def test_polling_is_rejected_while_a_webhook_is_set(
    telegram: FakeTelegram, anna: Person, call_api: CallApi, api_error: CallExpectingError
) -> None:
    telegram.say(anna.id, "слово")
    call_api("setWebhook", url="https://veche.ru/hook", secret_token="s-1_A", max_connections=7)
    info = call_api("getWebhookInfo")
    assert (info["url"], info["max_connections"]) == ("https://veche.ru/hook", 7)
    assert info["pending_update_count"] == 1
    assert api_error("getUpdates") == (
        "Conflict: can't use getUpdates method while webhook is active; "
        "use deleteWebhook to delete the webhook first"
    )
    call_api("deleteWebhook")
    assert texts(call_api("getUpdates")) == ["слово"]


def test_pending_updates_are_dropped_only_on_request(
    telegram: FakeTelegram, anna: Person, call_api: CallApi
) -> None:
    telegram.say(anna.id, "слово")
    call_api("deleteWebhook", drop_pending_updates=False)
    assert len(call_api("getUpdates")) == 1
    call_api("deleteWebhook", drop_pending_updates=True)
    assert call_api("getUpdates") == []


def test_empty_url_removes_the_webhook(call_api: CallApi) -> None:
    call_api("setWebhook", url="https://veche.ru/hook")
    call_api("setWebhook", url="")
    assert call_api("getWebhookInfo")["url"] == ""
