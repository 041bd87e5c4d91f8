"""Where messages go, and which two people may become one."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest

from bot.address import EMAIL, TELEGRAM, Address
from bot.people.accounts.rules import (
    Identity,
    check_can_merge,
    check_channel_verified,
    is_placeholder_name,
    notification_channel,
    unlinked_channels,
)
from bot.refusal import Refusal

NOW = datetime(2026, 12, 24, tzinfo=UTC)
CHAT = Identity(TELEGRAM, "201", NOW, None)
MAIL = Identity(EMAIL, "anna@example.org", NOW, None)
CHOSEN = Identity(EMAIL, "anna@example.org", NOW, None, is_preferred=True)
CLOSED = Identity(EMAIL, "anna@example.org", None, None)
DEAF = Identity(TELEGRAM, "201", NOW, NOW, is_preferred=True)


@pytest.mark.parametrize(
    ("doors", "where"),
    [
        ([], ""),
        ([CLOSED], ""),
        ([CHAT, MAIL], TELEGRAM),
        ([CHAT, CHOSEN], EMAIL),
        ([DEAF, MAIL], EMAIL),
        ([DEAF], TELEGRAM),
    ],
)
def test_messages_go_to_the_chosen_door_as_long_as_it_takes_them(doors, where):
    assert notification_channel(doors) == where


def test_only_a_door_by_which_somebody_has_come_is_chosen():
    check_channel_verified([CHAT, MAIL], EMAIL)
    with pytest.raises(Refusal, match="door-not-open"):
        check_channel_verified([CHAT, CLOSED], EMAIL)


def test_two_become_one_where_one_of_them_has_less_and_another_door():
    check_can_merge([CHAT], [MAIL], priorities=[2, 0])
    check_can_merge([CHAT], [MAIL], priorities=[0, 0])
    for other, parts in (([MAIL], [1, 1]), ([CHAT], [1, 0])):
        with pytest.raises(Refusal, match="door-two-people"):
            check_can_merge([CHAT], other, priorities=parts)


def test_a_door_that_the_cluster_has_is_missing_until_it_is_known():
    assert unlinked_channels([CHAT], [TELEGRAM, EMAIL]) == [EMAIL]
    assert unlinked_channels([CHAT], [TELEGRAM]) == []


def test_somebody_of_whom_an_address_alone_is_known_has_no_name():
    assert is_placeholder_name("anna", Address(EMAIL, "anna@example.org"))
    assert not is_placeholder_name("Анна Демидова", Address(EMAIL, "anna@example.org"))
