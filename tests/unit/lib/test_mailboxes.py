"""Which spellings of an address are one mailbox."""

from __future__ import annotations

import pytest

from bot.lib.mailboxes import is_same_mailbox


@pytest.mark.parametrize(
    ("one", "other"),
    [
        ("name@ya.ru", "name@yandex.ru"),
        ("Ivan-Petrov@Yandex.com", "ivan.petrov@yandex.kz"),
        ("ivan+cluster@ya.ru", "ivan@yandex.by"),
        ("i.van@googlemail.com", "ivan+a.b@gmail.com"),
        ("vera@me.com", "vera@icloud.com"),
        ("vera@mac.com", "VERA@me.com"),
        ("ve_ra@pm.me", "ve.ra@protonmail.com"),
        ("info@xn--e1afmkfd.xn--p1ai", "Info@Пример.рф"),
    ],
)
def test_documented_spellings_are_one_mailbox(one: str, other: str) -> None:
    assert is_same_mailbox(one, other)


@pytest.mark.parametrize(
    ("one", "other"),
    [
        ("name@mail.ru", "name@bk.ru"),
        ("name@list.ru", "name@inbox.ru"),
        ("ivan.petrov@yandex.ru", "ivanpetrov@yandex.ru"),
        ("ivan-petrov@gmail.com", "ivan.petrov@gmail.com"),
        ("i.van@lad.example", "ivan@lad.example"),
        ("ivan+a@lad.example", "ivan@lad.example"),
        ("ve.ra@icloud.com", "vera@icloud.com"),
        ("name@outlook.com", "name@hotmail.com"),
        ("name@yandex.ru", "name@yandex.ru.evil.example"),
        ("name@yandex.ru", "name@yandex-team.ru"),
        (None, None),
    ],
)
def test_other_addresses_stay_apart(one: str | None, other: str | None) -> None:
    assert not is_same_mailbox(one, other)
