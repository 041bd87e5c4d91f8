"""Invitation codes, removing organisers and finding people for staff roles."""

from __future__ import annotations

import re
from dataclasses import replace
from datetime import UTC, datetime

import pytest

from bot.people.staff.rules import (
    Organiser,
    RoleCandidate,
    check_not_last_organiser,
    generate_link_code,
    get_candidate,
    hash_link_code,
    search_candidates,
)
from bot.refusal import Refusal

FIRST = Organiser(
    person_id=1,
    ref="p-first",
    name="Секретарь",
    language="ru",
    since=datetime(2026, 11, 25, tzinfo=UTC),
)

ANNA = RoleCandidate(1, "Анна Демидова", "ru", "ООО «Обь-Имплант»", has_account=True)
PETER = RoleCandidate(2, "Пётр Кластеров", "ru", "", has_account=False)
SECOND = replace(FIRST, person_id=2, ref="p-second")


def test_codes_are_unique_and_fit_a_deep_link():
    codes = {generate_link_code() for _ in range(100)}

    assert len(codes) == 100
    assert all(re.fullmatch("[A-Za-z0-9_-]{22,64}", code) for code in codes)


def test_code_is_hashed_with_sha256():
    assert (
        hash_link_code("abc") == "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"
    )


def test_last_organiser_cannot_leave():
    check_not_last_organiser([FIRST, SECOND], 1)
    check_not_last_organiser([FIRST], 2)
    with pytest.raises(Refusal, match="organisers-last"):
        check_not_last_organiser([FIRST], 1)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("демидова", [ANNA]),
        ("имплант анна", [ANNA]),
        ("Петр", [PETER]),
        ("Анна Кластеров", []),
        (" ", [ANNA, PETER]),
    ],
)
def test_people_are_found_by_part_of_their_name_or_organisation(
    text: str, expected: list[RoleCandidate]
):
    assert search_candidates([ANNA, PETER], text, actor_id=2) == expected


def test_erased_person_cannot_be_selected():
    assert get_candidate([ANNA, PETER], 2) is PETER
    with pytest.raises(Refusal, match="roles-nobody"):
        get_candidate([ANNA], 2)
