"""Fault injection, rate limits and the call log of the fake Telegram."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest

from bot.sandbox.telegram.fake import FakeTelegram
from bot.sandbox.telegram.faults import Fault
from bot.sandbox.telegram.models import Person
from tests.support.fake_telegram import TOKEN, Clock

CallApi = Callable[..., Any]


def send(telegram: FakeTelegram, person: Person, text: str = "x") -> int:
    return telegram.call("sendMessage", {"chat_id": person.id, "text": text}).status


@pytest.mark.parametrize(
    ("kind", "description"),
    [
        ("403", "Forbidden: bot was blocked by the user"),
        ("400", "Bad Request: chat not found"),
        ("500", "Internal Server Error"),
    ],
)
def test_injected_error_fails_one_call_without_sending(
    telegram: FakeTelegram, anna: Person, kind: Any, description: str
) -> None:
    telegram.faults.add(Fault(kind))
    response = telegram.call("sendMessage", {"chat_id": anna.id, "text": "x"})
    assert (response.status, response.body["description"]) == (int(kind), description)
    assert telegram.accepted_messages == []
    assert send(telegram, anna) == 200


def test_injected_429_includes_retry_after(telegram: FakeTelegram, anna: Person) -> None:
    telegram.faults.add(Fault("429", retry_after=7))
    response = telegram.call("sendMessage", {"chat_id": anna.id, "text": "x"})
    assert response.status == 429
    assert response.body["description"] == "Too Many Requests: retry after 7"
    assert response.body["parameters"] == {"retry_after": 7}


def test_fault_affects_only_matching_calls(
    telegram: FakeTelegram, anna: Person, ivan: Person
) -> None:
    telegram.start(ivan.id)
    telegram.faults.add(Fault("500", method="sendMessage", chat_id=ivan.id, text="важно", times=2))
    assert send(telegram, anna, "важно") == 200
    assert send(telegram, ivan, "пустяк") == 200
    assert telegram.call("getMe", {}).status == 200
    assert [send(telegram, ivan, "это важно") for _ in range(3)] == [500, 500, 200]


@pytest.mark.parametrize("method", ["getUpdates", "getMe"])
def test_fault_affects_an_idle_bot_only_when_it_names_the_method(
    telegram: FakeTelegram, method: str
) -> None:
    telegram.faults.add(Fault("500"))
    assert telegram.call(method, {}).status == 200
    telegram.faults.add(Fault("500", method=method))
    assert telegram.call(method, {}).status == 500


def test_lost_response_sends_the_message_and_dropped_call_does_not(
    telegram: FakeTelegram, anna: Person
) -> None:
    telegram.faults.add(Fault("lost"))
    telegram.faults.add(Fault("drop"))
    responses = [
        telegram.call("sendMessage", {"chat_id": anna.id, "text": text})
        for text in ("дошло", "не дошло")
    ]
    assert [response.lost for response in responses] == [True, True]
    assert [accepted.text for accepted in telegram.accepted_messages] == ["дошло"]


def test_slow_call_sends_the_message_and_reports_its_delay(
    telegram: FakeTelegram, anna: Person
) -> None:
    telegram.faults.add(Fault("slow", seconds=31))
    assert telegram.call("sendMessage", {"chat_id": anna.id, "text": "x"}).delay == 31
    assert len(telegram.accepted_messages) == 1


def test_faults_can_be_cleared(telegram: FakeTelegram, anna: Person) -> None:
    telegram.faults.add(Fault("500", times=100))
    telegram.faults.clear()
    assert send(telegram, anna) == 200


def test_private_chat_is_rate_limited_after_a_short_burst(
    telegram: FakeTelegram, anna: Person, clock: Clock
) -> None:
    telegram.rate_limits.enabled = True
    assert [send(telegram, anna) for _ in range(4)] == [200, 200, 200, 429]
    clock.tick(seconds=3)
    assert send(telegram, anna) == 200


def test_group_is_limited_to_twenty_messages_a_minute(
    telegram: FakeTelegram, anna: Person, clock: Clock
) -> None:
    group = telegram.add_group("Кластер", [anna.id])
    telegram.rate_limits.enabled = True
    for _ in range(20):
        telegram.call("sendMessage", {"chat_id": group.id, "text": "x"})
        clock.tick(seconds=1)
    response = telegram.call("sendMessage", {"chat_id": group.id, "text": "x"})
    assert response.body["parameters"] == {"retry_after": 40}


def test_bot_is_limited_to_thirty_messages_a_second(telegram: FakeTelegram) -> None:
    people = [telegram.add_person(f"Участник {n}") for n in range(31)]
    for person in people:
        telegram.start(person.id)
    telegram.rate_limits.enabled = True
    statuses = [send(telegram, person) for person in people]
    assert statuses == [200] * 30 + [429]


def test_log_redacts_the_token(telegram: FakeTelegram, anna: Person) -> None:
    send(telegram, anna, f"мой токен {TOKEN}")
    call = telegram.log[-1]
    assert (call.method, call.status) == ("sendMessage", 200)
    assert call.params["text"] == "мой токен <token>"


def test_log_has_the_last_500_calls_and_an_idle_bot_does_not_fill_it(
    telegram: FakeTelegram, anna: Person, call_api: CallApi
) -> None:
    for _ in range(510):
        send(telegram, anna)
    for method in ("getUpdates", "getMe") * 3:
        call_api(method)
    assert len(telegram.log) == 500
    assert [call.method for call in telegram.log][-2:] == ["sendMessage", "getMe"]
